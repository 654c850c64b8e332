"""What people were trained in, for those who look after their groups."""

from collections import defaultdict

from clusters.models import Qualification
from common import dates, school_days
from outbox.models import label_of
from training.places.models import Place


def taken_by(people):
    """{person's id: ["Safeguarding for governors, 3 October 2026"]}: the courses that each of `people`, given by their
    ids, attended this school year, and what else they are certified for today. Two queries."""
    since = dates.midnight(school_days.first_of_year())
    found, sources = defaultdict(list), []
    attended = Place.objects.attended().filter(person__in=people, session__starts_at__gte=since)
    attended = attended.select_related("course", "session").only("person", "course__title", "session__starts_at")
    for place in attended.order_by("session__starts_at"):
        found[place.person_id].append(f"{place.course}, {dates.short_day(place.session.starts_at)}")
        sources.append(label_of(place))
    for each in Qualification.objects.in_force().filter(user__in=people).exclude(source__in=sources).order_by("pk"):
        said = f"{each}, {dates.short_day(each.awarded_on)}"
        if said not in found[each.user_id]:  # two schools may have entered it
            found[each.user_id].append(said)
    return found
