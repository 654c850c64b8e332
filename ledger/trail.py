"""From a decision to its last payment: all that was ever done about a shared invoice, for auditors."""

from clusters.models import HistoryLine
from common import dates
from ledger.models import SharedInvoice
from outbox.models import label_of

HEADER = ["When", "Who", "What", "Number"]


def trail(invoice):
    """(moment, who, what, number of the invoice) of each step, the earliest first: the decision, then what people did
    about `invoice`, its corrections and its credit notes."""
    original = invoice.cancels or invoice
    original = original.corrects or original
    numbers = {label_of(each): each.number for each in SharedInvoice.objects.about_the_same(original)}
    steps = []
    if decision := original.decision:
        meeting = decision.meeting
        steps.append((meeting.starts_at, str(meeting.group), f"decided: {decision}", original.number))
    lines = HistoryLine.objects.filter(about__in=numbers).select_related("actor").order_by("pk")
    return steps + [(line.at, _who(line), line.text, numbers[line.about]) for line in lines]


def _who(line):
    """People choose their own name, so someone could act under a colleague's and then change it back."""
    is_renamed = line.actor and str(line.actor) != line.actor_name
    return f"{line.actor_name} (now {line.actor})" if is_renamed else line.actor_name


def rows(invoice):
    """The same for a file."""
    return [[dates.moment(when), who, what, number] for when, who, what, number in trail(invoice)]
