"""Book several meetings at once."""

from django.core.exceptions import ValidationError
from django.db import transaction

from clusters import history
from common.wording import count
from meetings import actions as meetings
from meetings.models import Series
from meetings.series import emails


@transaction.atomic
def book(drafts, *, pattern, agenda=(), by):
    """Put the meetings `drafts` of one group into its diary, each with the lines `agenda`, and invite everyone to all
    of them with one email. Returns the Series. Raises ValidationError as meetings.actions.schedule does, and if there
    are none."""
    if not drafts:
        raise ValidationError("No dates are left. Choose another week, day or end date.")
    series = Series.objects.create(group=drafts[0].group, pattern=str(pattern), booked_by=by)
    for meeting in drafts:
        meeting.series = series
        meetings.put_in_diary(meeting, agenda=agenda, by=by)
    text = f"booked {count(len(drafts), 'meeting')}: {pattern}"
    history.record(text, by=by, group=series.group, about=series)
    emails.invitation(series, drafts, by=by)
    return series
