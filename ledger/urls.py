"""Addresses of shared invoices, payments, statements and funds."""

from django.urls import path

from ledger import views
from ledger.corrections import views as corrections
from ledger.finance import views as finance
from ledger.funds import views as funds
from ledger.lists import views as lists
from ledger.payment_terms import views as payment_terms
from ledger.payments import views as payments
from ledger.recharges import views as recharges
from ledger.shares import views as shares
from ledger.statements import views as statements

app_name = "ledger"
urlpatterns = [
    path("costs/", lists.list_, name="list"),
    path("costs/<int:pk>/", views.detail, name="detail"),
    path("costs/files/<int:pk>/", views.file, name="file"),
    path("costs/<int:pk>/trail/", views.trail, name="trail"),
    path("costs/<int:pk>/trail.xlsx", views.trail_xlsx, name="trail_xlsx"),
    path("costs/<int:pk>/change/", views.change, name="change"),
    path("costs/<int:pk>/ask/", views.ask, name="ask"),
    path("costs/<int:pk>/withdraw/", views.withdraw, name="withdraw"),
    path("costs/<int:pk>/issue/", views.issue, name="issue"),
    path("costs/<int:pk>/cancel/", views.cancel, name="cancel"),
    path("costs/<int:pk>/correct/", corrections.correct, name="correct"),
    path("costs/<int:pk>/reply/", shares.reply, name="reply"),
    path("costs/<int:pk>/remind/", shares.remind, name="remind"),
    path("costs/shares/<int:pk>/agree/", shares.agree, name="agree"),
    path("costs/shares/<int:pk>/why/", shares.why, name="why"),
    path("costs/owed/", recharges.owed, name="owed"),
    path("groups/<slug:slug>/costs/owed/", recharges.group_owed, name="group_owed"),
    path("groups/<slug:slug>/costs/terms/", payment_terms.terms, name="terms"),
    path("costs/recharges/<int:pk>/", recharges.recharge, name="recharge"),
    path("costs/recharges/<int:pk>.pdf", recharges.recharge_pdf, name="recharge_pdf"),
    path("costs/recharges/<int:pk>.csv", recharges.recharge_csv, name="recharge_csv"),
    path("costs/recharges/<int:pk>/pay/", payments.pay, name="pay"),
    path("costs/payments/", payments.to_confirm, name="to_confirm"),
    path("costs/payments/match/", payments.match, name="match"),
    path("costs/payments/<int:pk>/undo/", payments.undo_payment, name="undo_payment"),
    path("costs/funds/<int:pk>/", funds.fund, name="fund"),
    path("costs/funds/<int:pk>/enter/", funds.enter, name="enter_fund"),
    path("groups/<slug:slug>/costs/", lists.accounts, name="accounts"),
    path("groups/<slug:slug>/costs.csv", lists.accounts_csv, name="accounts_csv"),
    path("groups/<slug:slug>/costs.xlsx", lists.accounts_xlsx, name="accounts_xlsx"),
    path("groups/<slug:slug>/costs/new/", views.draft, name="draft"),
    path("schools/<int:pk>/silence/", shares.silence, name="silence"),
    path("schools/<int:pk>/statement/", statements.statement, name="statement"),
    path("schools/<int:pk>/finance/", finance.finance, name="finance"),
    path("schools/<int:pk>/statement.csv", statements.statement_csv, name="statement_csv"),
    path("schools/<int:pk>/statement.xlsx", statements.statement_xlsx, name="statement_xlsx"),
]
