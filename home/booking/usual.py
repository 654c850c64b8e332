"""What the meetings of a group are usually like, so that a new one needs little typing."""

from django.utils import timezone

from common import dates
from home.booking.forms import MeetingForm
from meetings.models import Meeting

LOOKED_BACK_ON = 60


class Usual:
    """What the latest meetings of `group` were like. `schools` are those that may host, with whether they
    are led. One query."""

    def __init__(self, group, schools):
        self.group, self.schools = group, schools
        latest = Meeting.objects.of_group(group).not_cancelled().latest_first()
        latest = latest.only("title", "starts_at", "ends_at", "host_school", "place", "join_link")
        self.meetings = list(latest[:LOOKED_BACK_ON])
        self.last = self.meetings[0] if self.meetings else None
        self.hosted = {}
        """{school's id: the latest meeting there}."""
        for meeting in self.meetings:
            self.hosted.setdefault(meeting.host_school_id, meeting)
        is_elsewhere = self.last and not self.last.host_school_id
        self.next_host = None if is_elsewhere else min(schools, key=self._turn, default=None)
        """The school whose turn it is, which hosted longest ago or never; None where no school hosts."""

    def _turn(self, school):
        """Colleges and other partners come last, and before them schools where no head teacher has signed up: nobody
        there would know."""
        hosted = self.hosted.get(school.pk)
        return school.is_partner, not school.is_led, hosted.starts_at.timestamp() if hosted else 0

    @property
    def times(self):
        """[(start, end)] of the latest meeting; empty before the first."""
        last = [(self.last.starts_at, self.last.ends_at)] if self.last else []
        return [tuple(dates.in_london(moment).time() for moment in moments) for moments in last]

    @property
    def whose_turn(self):
        """ "We suggest Harrow Edge, which last hosted in March 2026"; empty while nobody has."""
        if not self.next_host or not self.last:
            return ""
        before = self.hosted.get(self.next_host.pk)
        if not before:
            return f"We suggest {self.next_host.short_name}, which hasn’t hosted yet"
        is_long_ago = before.has_begun and before.month != f"{timezone.localdate():%B %Y}"
        return f"We suggest {self.next_host.short_name}, which last hosted in {before.month}" if is_long_ago else ""

    def form(self, sent=None, *, title="", by, kind=MeetingForm, **more):
        """The form for the next meeting, filled in as far as it can be guessed; its day isn't. `more` is whatever else
        that `kind` of form takes."""
        there = self.hosted.get(self.next_host and self.next_host.pk)
        meeting = Meeting(
            group=self.group,
            booked_by=by,
            title=title or f"{self.group} meeting",
            host_school=self.next_host,
            place=there.place if there else "",
            join_link=self.last.join_link if self.last else "",
        )
        form = kind(sent, instance=meeting, schools=self.schools, usual_times=self.times, **more)
        form.fields["host_school"].help_text = self.whose_turn
        return form
