"""The history of groups, schools and authorities. A database trigger keeps its lines from being changed or deleted."""

from clusters.models import HistoryLine
from common.wording import cut
from outbox.models import label_of

LONGEST = HistoryLine._meta.get_field("text").max_length


def record(text, *, by, group=None, school=None, authority=None, about=None):
    """Add the line that `by` (a User, or None for the portal itself) did `text`. `about` is the row that it was done
    to. A text that is too long is cut. The caller opens the transaction.

    Everyone at the place and the council's officers read it, for good. So leave out what the row's own page keeps
    from some of them, such as what a school owes, or why someone can't come."""
    line = HistoryLine(actor=by, about=label_of(about), group=group, school=school, authority=authority)
    line.text = cut(text, LONGEST)
    if by:
        line.actor_name = str(by)
    line.save()
    return line


def record_each(text, *, schools=(), groups=(), about=None):
    """Add the line that the portal did `text` to each of `schools` and `groups`, in one query."""
    places = [*({"school": school} for school in schools), *({"group": group} for group in groups)]
    said = {"text": text[:LONGEST], "about": label_of(about)}
    HistoryLine.objects.bulk_create(HistoryLine(**said, **place) for place in places)
