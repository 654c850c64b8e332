"""The agenda of a meeting, as its page shows it."""

from dataclasses import dataclass

from clusters.models import School
from meetings.agenda.models import AgendaItem
from meetings.answers.models import Answer
from meetings.invited import takes_part


@dataclass(frozen=True)
class AgendaLine:
    item: AgendaItem
    school: School | None
    """Of whoever brings it."""
    may_change: bool
    views: list
    """(what a school thinks, "Moss Bank, can't come") each."""


class Agenda:
    """What `meeting` talks about, for `reader`. `rows`: its schools, as `rows_of` gives them. Three queries."""

    def __init__(self, meeting, rows, reader, *, may_arrange):
        self._meeting, self._reader, self._may_arrange = meeting, reader, may_arrange
        self._takes_part = takes_part(reader, meeting)
        self._schools = {post.user_id: row.school for row in rows for post in row.posts}
        self._answers = {row.school.pk: row.answer for row in rows}
        lines = [self._line(item) for item in meeting.agenda.for_listing()]
        self.items = [line for line in lines if line.item.is_accepted]
        self.suggested = [line for line in lines if not line.item.is_accepted]

    @property
    def pack_name(self):
        """What the pack holds: papers that aren't PDFs are only named in it."""
        are_pdfs = [paper.kind == "PDF" for line in self.items for paper in line.item.papers.all()]
        if not any(are_pdfs):
            return "Agenda as a PDF"
        return "All papers in one PDF" if all(are_pdfs) else "Agenda with the PDF papers"

    @property
    def overrun(self):
        """How many minutes the items take longer than the meeting; 0 if they don't."""
        planned = sum(line.item.minutes or 0 for line in self.items)
        length = (self._meeting.ends_at - self._meeting.starts_at).total_seconds() // 60
        return max(planned - int(length), 0)

    def _line(self, item):
        may_change = self._may_arrange or (self._takes_part and item.brought_by_id == self._reader.pk)
        views = [(view, self._from(view.school)) for view in item.views.all()]
        return AgendaLine(item, self._schools.get(item.brought_by_id), may_change and self._meeting.is_open, views)

    def _from(self, school):
        answer = self._answers.get(school.pk)
        is_away = answer and answer.choice == Answer.Choice.CANT_COME
        return f"{school.short_name}, can’t come" if is_away else school.short_name
