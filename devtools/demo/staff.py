"""A speech therapist whom Harrow Edge employs and other schools of North cluster share."""

from datetime import time

from clusters.permissions.table import Job
from devtools.demo.lookup import heads, holder, on, put_in_post, school, school_day, school_day_in, schools
from resources.models import Absence, SharedPerson, WeeklyTime
from resources.staff import absences, actions
from resources.staff.models import DAY
from resources.staff.timetable import visits
from resources.uses.models import first_of_month

EMPLOYER = 990003
# (day of the week, from, until, which weeks, URNs)
TIMES = [
    (0, time(9), time(12), "every", [990001]),
    (0, time(13), time(15), "every", [990002]),
    (1, time(9), time(12), "every", [990004]),
    (2, time(9), time(15), "first", [990005]),
    (2, time(9), time(15), "second", [990007]),
    (3, time(10), time(11, 30), "every", [990001, 990002]),
]


def build(group):
    """Share her from this month on. She is away for her first visit after the next school day."""
    employer, head, starts_on = school(EMPLOYER), holder(EMPLOYER), first_of_month()
    with on(starts_on - 10 * DAY):
        person = put_in_post(employer, "therapist@demo.example", "Layla Hassan", Job.OTHER, by=head)
        shared = SharedPerson(
            group=group,
            employer=employer,
            person=person,
            job_title="Speech therapist",
            work="specialist",
            starts_on=starts_on,
            ends_on=school_day_in(190) + DAY,
            rate_pence=38_00,
            rate_unit="hour",
        )
        actions.share(shared, by=head)
        for weekday, starts, ends, weeks, urns in TIMES:
            those = schools(urns)
            when = {"weekday": weekday, "starts": starts, "ends": ends, "weeks": weeks, "starts_on": starts_on}
            actions.add_time(WeeklyTime(shared=shared, place=those[0], **when), schools=those, by=head)
        actions.ask(shared, by=head)
        leaders = {at.pk: leader for at, leader in heads({urn for *_, urns in TIMES for urn in urns})}
        for sharing in shared.schools.all():
            actions.agree(sharing, asked_at=sharing.asked_at.isoformat(), by=leaders[sharing.school_id])
    coming = visits(SharedPerson.objects.for_guard().get(pk=shared.pk), school_day(2), shared.last_day)
    away = next(visit.day for visit in coming if not visit.missed)  # she has none on Fridays
    absences.be_away(Absence(shared=shared, school=employer, starts_on=away, ends_on=away + DAY), by=head)
