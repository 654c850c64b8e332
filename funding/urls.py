"""Addresses of money that groups award."""

from django.urls import path

from funding import views
from funding.panel import views as panel
from funding.payments import views as payments
from funding.questions import views as questions
from funding.requests import views as requests
from funding.results import views as results
from funding.rounds import views as rounds

app_name = "funding"
urlpatterns = [
    path("groups/<slug:slug>/funding/", views.group, name="group"),
    path("groups/<slug:slug>/funding/new/", views.new_budget, name="new_budget"),
    path("funding/<int:pk>/", views.budget, name="budget"),
    path("funding/<int:pk>/change/", views.change_budget, name="change_budget"),
    path("funding/<int:pk>/remove/", views.remove_budget, name="remove_budget"),
    path("funding/<int:pk>/panels/", rounds.plan_rounds, name="plan_rounds"),
    path("funding/<int:pk>/panels/new/", rounds.new_round, name="new_round"),
    path("funding/panels/<int:pk>/", rounds.change_round, name="change_round"),
    path("funding/<int:pk>/panel/", panel.choose_panel, name="choose_panel"),
    path("funding/panel-members/<int:pk>/", panel.answer_panel, name="answer_panel"),
    path("funding/<int:pk>/pay/", payments.pay, name="pay"),
    path("funding/<int:pk>/ask/", requests.ask, name="ask"),
    path("funding/requests/<int:pk>/write/", requests.write, name="write"),
    path("funding/requests/<int:pk>/withdraw/", requests.withdraw, name="withdraw"),
    path("funding/requests/<int:pk>/", panel.request, name="request"),
    path("funding/requests/<int:pk>/vote/", panel.vote, name="vote"),
    path("funding/requests/<int:pk>/interest/", panel.declare, name="declare"),
    path("funding/requests/<int:pk>/take-back/", panel.take_back, name="take_back"),
    path("funding/requests/<int:pk>/remark/", panel.remark, name="remark"),
    path("funding/requests/<int:pk>/up/", panel.move_request, name="move_request"),
    path("funding/requests/<int:pk>/decide/", panel.decide, name="decide"),
    path("funding/requests/<int:pk>/move/", payments.move_award, name="move_award"),
    path("funding/requests/<int:pk>/review/", results.review, name="review"),
    path("funding/requests/<int:pk>/review/remove/", results.remove_review, name="remove_review"),
    path("funding/requests/<int:pk>/disagree/", results.disagree, name="disagree"),
    path("funding/requests/<int:pk>/disagreement/", results.answer_disagreement, name="answer_disagreement"),
    path("groups/<slug:slug>/funding/what-worked/", results.what_worked, name="what_worked"),
    path("groups/<slug:slug>/funding/remove-name/", requests.remove_name, name="remove_name"),
    path("area/<slug:code>/funding/", results.area, name="area"),
    path("area/<slug:code>/funding/give/", views.give, name="give"),
    path("area/<slug:code>/funding.csv", results.area_csv, name="area_csv"),
    path("area/<slug:code>/funding/questions/", questions.questions, name="questions"),
    path("funding/questions/<int:pk>/remove/", questions.remove_question, name="remove_question"),
]
