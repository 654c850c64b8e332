"""Pages of shared costs, statements and funds."""

from django.core.files.base import ContentFile

from ledger import actions
from ledger.funds.actions import open_fund
from ledger.models import Fund, InvoiceFile, SharedInvoice
from ledger.payments import actions as payments
from ledger.shares.actions import agree
from tests.matrix.outcomes import table

PAGES = table(
    """
                       anon out site gov sbm dep head lend org chair vice csbm clerk read audit adv off
ledger:accounts        in   -   -    -   yes no  yes  yes  yes yes   no   yes  no    no   yes   no  no
ledger:accounts_csv    in   -   -    -   yes no  yes  yes  yes yes   no   yes  no    no   yes   no  no
ledger:accounts_xlsx   in   -   -    -   yes no  yes  yes  yes yes   no   yes  no    no   yes   no  no
ledger:agree           in   -   -    -   yes -   yes  no   no  no    -    no   -     -    no    -   -
ledger:correct         in   -   -    -   yes -   no   no   yes no    -    yes  -     -    no    -   -
ledger:ask             in   -   -    -   yes -   no   no   yes no    -    yes  -     -    no    -   -
ledger:change          in   -   -    -   yes -   no   no   yes no    -    yes  -     -    no    -   -
ledger:detail          in   -   -    -   yes -   yes  yes  yes yes   -    yes  -     -    yes   -   -
ledger:draft           in   -   -    -   yes no  yes  yes  yes no    no   yes  no    no   no    no  no
ledger:enter_fund      in   -   -    -   no  -   no   no   yes no    -    yes  -     -    no    -   -
ledger:file            in   -   -    -   yes -   yes  yes  yes yes   -    yes  -     -    yes   -   -
ledger:fund            in   -   -    -   yes -   yes  yes  yes yes   -    yes  -     -    yes   -   -
ledger:group_owed      in   -   -    -   yes no  yes  yes  yes yes   no   yes  no    no   yes   no  no
ledger:owed            in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
ledger:list            in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
ledger:match           in   yes no   no  yes no  yes  yes  yes no    no   yes  no    no   no    no  no
ledger:issue           in   -   -    -   no  -   no   no   yes no    -    yes  -     -    no    -   -
ledger:cancel          in   -   -    -   yes -   yes  yes  yes no    -    yes  -     -    no    -   -
ledger:pay             in   -   -    -   yes -   yes  yes  yes no    -    yes  -     -    no    -   -
ledger:recharge        in   -   -    -   yes -   yes  yes  yes yes   -    yes  -     -    yes   -   -
ledger:recharge_csv    in   -   -    -   yes -   yes  yes  yes yes   -    yes  -     -    yes   -   -
ledger:recharge_pdf    in   -   -    -   yes -   yes  yes  yes yes   -    yes  -     -    yes   -   -
ledger:finance         in   no  no   no  yes no  yes  no   no  no    no   no   no    no   no    no  no
ledger:terms           in   -   -    -   no  no  no   no   yes no    no   yes  no    no   no    no  no
ledger:to_confirm      in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
ledger:silence         in   no  no   no  yes no  yes  no   no  no    no   no   no    no   no    no  no
ledger:statement       in   no  no   no  yes no  yes  no   no  no    no   no   no    no   no    no  no
ledger:statement_csv   in   no  no   no  yes no  yes  no   no  no    no   no   no    no   no    no  no
ledger:statement_xlsx  in   no  no   no  yes no  yes  no   no  no    no   no   no    no   no    no  no
ledger:trail           in   -   -    -   yes -   yes  yes  yes yes   -    yes  -     -    yes   -   -
ledger:trail_xlsx      in   -   -    -   yes -   yes  yes  yes yes   -    yes  -     -    yes   -   -
ledger:undo_payment    in   -   -    -   yes -   yes  yes  yes -     -    yes  -     -    -     -   -
ledger:remind          in   -   -    -   yes -   no   no   yes no    -    yes  -     -    no    -   -
ledger:reply           in   -   -    -   yes -   no   no   yes no    -    yes  -     -    no    -   -
ledger:why             in   -   -    -   yes -   yes  yes  yes yes   -    yes  -     -    yes   -   -
ledger:withdraw        in   -   -    -   yes -   no   no   yes no    -    yes  -     -    no    -   -
"""
)


def stage(cast):
    """A cost of the heads' cluster in Ashworth that Moss Bank's business manager drafted and Brook Lane paid, and a
    issued one like it. The outsider has no part in either."""
    drafted, issued = _invoice(cast), actions.ask(_invoice(cast), by=cast.organiser)
    for share in issued.shares.needing_agreement():
        agree(share, by=cast.member)
    recharge = actions.issue(issued, by=cast.organiser).recharges.get()
    payment = payments.record(recharge, reference="JNL 1", by=cast.member)
    share = drafted.shares.get(school=cast.moss_bank)
    fund = open_fund(Fund(group=cast.cluster, name="Training"), by=cast.organiser)
    pdf = ContentFile(b"%PDF-1.7", "invoice.pdf")
    file = InvoiceFile.objects.create(
        invoice=drafted, file=pdf, file_name="invoice.pdf", size=pdf.size, uploaded_by=cast.sbm
    )
    return {
        "slug": cast.cluster.slug,
        "school": cast.moss_bank.pk,
        "ledger": drafted.pk,
        "ledger:agree": share.pk,
        "ledger:why": share.pk,
        "ledger:file": file.pk,
        "ledger:recharge": recharge.pk,
        "ledger:recharge_pdf": recharge.pk,
        "ledger:recharge_csv": recharge.pk,
        "ledger:pay": recharge.pk,
        "ledger:undo_payment": payment.pk,
        "ledger:fund": fund.pk,
        "ledger:enter_fund": fund.pk,
    }


def _invoice(cast):
    invoice = SharedInvoice(group=cast.cluster, title="Training", net_pence=10_000, vat_pence=2_000, split="equal")
    parts, payers = {cast.moss_bank: 1, cast.brook_lane: 1}, {cast.brook_lane: (10_000, 2_000)}
    return actions.draft(invoice, parts=parts, payers=payers, by=cast.sbm)
