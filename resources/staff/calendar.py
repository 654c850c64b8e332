"""Where a shared person works, in their own calendar."""

from datetime import timedelta

from django.db.models import Exists, OuterRef
from django.utils import timezone

from common import calendars
from common.links import absolute
from resources.models import SharedPerson
from resources.staff.timetable import visits

BEFORE, AHEAD = timedelta(weeks=2), timedelta(weeks=8)


def with_is_shared(addresses):
    """Calendar `addresses`, each with `is_shared`: whether schools share its person. For most people this saves the
    query of `events_of`."""
    return addresses.annotate(is_shared=Exists(SharedPerson.objects.of_person(OuterRef("user")).not_ended()))


def events_of(user):
    """The events of all that takes place in these weeks. A day away is gone from the calendar at its next look."""
    today = timezone.localdate()
    for shared in SharedPerson.objects.of_person(user).not_ended().for_guard():
        for visit in visits(shared, today - BEFORE, today + AHEAD):
            if visit.takes_place:
                place = visit.time.place
                yield calendars.event(
                    visit,
                    group=shared.employer,
                    summary=f"{shared.job_title}: {place}",
                    location=place.name_and_address,
                    description="\n".join(map(str, visit.schools)),
                    url=absolute(shared.get_absolute_url()),
                )
