"""From a decision to its last payment: all that was ever done about a shared invoice, for auditors."""

from bisect import insort

from clusters.models import HistoryLine
from common import dates
from ledger.models import Recharge, SharedInvoice
from outbox.models import label_of

HEADER = ["When", "Who", "What", "Number"]
CHANGED_LATER = "added or reworded the decision after the minutes went out"


def trail(invoice):
    """(moment, who, what, number of the invoice) of each step, the earliest first: the decision, then what people did
    about `invoice`, its corrections and its credit notes."""
    original = invoice.cancels or invoice
    original = original.corrects or original
    invoices = list(SharedInvoice.objects.about_the_same(original))
    numbers = {label_of(each): each.number for each in invoices}
    steps, later = [], []
    if decision := original.decision:
        meeting = decision.meeting
        steps.append((meeting.starts_at, str(meeting.group), f"decided: {decision}", original.number))
        # Not their text: whoever may read only the accounts must not learn what was corrected out of the minutes.
        changes = HistoryLine.objects.about(decision).select_related("actor").order_by("pk")
        later = [(line.at, _who(line), CHANGED_LATER, original.number) for line in changes]
    lines = HistoryLine.objects.filter(about__in=numbers).select_related("actor").order_by("pk")
    steps += [(line.at, _who(line), line.text, numbers[line.about]) for line in lines]
    for step in [*later, *_carried_over(invoices)]:
        insort(steps, step, key=lambda step: step[0])
    return steps


def _carried_over(invoices):
    """A step for each small amount of `invoices` that is paid with a later recharge, whose history has the payment."""
    creditors = ("creditor_school", "creditor_fund", "included_in__creditor_school", "included_in__creditor_fund")
    recharges = Recharge.objects.filter(invoice__in=invoices).select_related(
        "invoice", "included_in__invoice", *creditors
    )
    for each in recharges.order_by("pk"):  # as a filter, the next line made PostgreSQL read every recharge
        if each.included_in_id and each.included_in_id > each.pk:
            text = f"included what was left of recharge {each.reference} in recharge {each.included_in.reference}"
            yield each.included_in.invoice.issued_at, "The portal", text, each.invoice.number


def _who(line):
    """People choose their own name, so someone could act under a colleague's and then change it back."""
    is_renamed = line.actor and str(line.actor) != line.actor_name
    return f"{line.actor_name} (now {line.actor})" if is_renamed else line.actor_name


def rows(invoice):
    """The same for a file."""
    return [[dates.moment(when), who, what, number] for when, who, what, number in trail(invoice)]
