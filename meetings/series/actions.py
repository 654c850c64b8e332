"""Book several meetings at once."""

from django.core.exceptions import ValidationError
from django.db import transaction

from clusters import history
from clusters.models import Group
from common.wording import count
from meetings import actions as meetings
from meetings.models import Series
from meetings.series import emails


@transaction.atomic
def book(drafts, *, pattern, agenda=(), by):
    """Put the meetings `drafts` of one group into its diary, each with the lines `agenda`, and invite everyone to all
    of them with one email. Returns the Series. Raises ValidationError as meetings.actions.schedule does, if there are
    none, and if the group already meets at one of their times."""
    if not drafts:
        raise ValidationError("No dates are left. Choose another week, day or end date.")
    group = Group.objects.lock_open(drafts[0].group)
    if group.meetings.open().filter(starts_at__in=[each.starts_at for each in drafts]).exists():
        raise ValidationError("Someone has just booked some of these dates. Check the dates again.")
    series = Series.objects.create(group=group, pattern=str(pattern), booked_by=by)
    for meeting in drafts:
        meeting.series = series
        meetings.put_in_diary(meeting, agenda=agenda, by=by)
    text = f"booked {count(len(drafts), 'meeting')}: {pattern}"
    history.record(text, by=by, group=series.group, about=series)
    emails.invitation(series, drafts, by=by)
    return series
