"""What the minutes say, item by item."""

from collections import defaultdict
from dataclasses import dataclass

from django.db.models import Prefetch, prefetch_related_objects

from common import dates
from meetings.decisions.models import Decision, Reply
from meetings.followups.models import Followup
from meetings.models import AgendaItem, View


@dataclass(frozen=True)
class Part:
    """One item of the agenda with what was said, decided and taken on. Without an `item`: what belongs to none."""

    item: AgendaItem | None
    views: list[View]
    decisions: list[Decision]
    followups: list[Followup]

    @property
    def note(self):
        """The Note on the item, or None."""
        return getattr(self.item, "note", None)

    @property
    def text(self):
        return self.note.text if self.note else ""

    @property
    def late_change(self):
        """A sentence if the note was changed, or a decision or action added, after the minutes went out; else empty."""
        moments = [each.recorded_at for each in (*self.decisions, *self.followups)]
        if self.note:
            moments.append(self.note.changed_at)
        sent_at = moments and self.item and self.item.meeting.minutes.sent_at
        if not sent_at or max(moments) <= sent_at:
            return ""
        return f"Changed on {dates.day(max(moments))}, after the minutes went out."


def parts_of(meeting):
    """The parts of the minutes of `meeting`, in the order of its agenda. Four queries."""
    rows = [
        View.objects.filter(item__meeting=meeting).select_related("school", "given_by"),
        meeting.decisions.all(),
        meeting.followups.select_related("owner", "first_owner"),
    ]
    found = [defaultdict(list) for _ in rows]
    for by_item, those in zip(found, rows, strict=True):
        for row in those:
            by_item[row.item_id].append(row)
    items = meeting.agenda.accepted().select_related("note__changed_by")
    parts = [Part(item, *(by_item.pop(item.pk, []) for by_item in found)) for item in items]
    others = [by_item.pop(None, []) for by_item in found]
    return [*parts, Part(None, *others)] if any(others) else parts


def add_objections(parts):
    """Give each decision of `parts` its `objections`: the replies of absent schools that are against it. One query."""
    against = Reply.objects.filter(choice=Reply.Choice.OBJECT).select_related("school").order_by("school__name")
    decisions = [*part.decisions for part in parts]
    prefetch_related_objects(decisions, Prefetch("replies", against, to_attr="objections"))
