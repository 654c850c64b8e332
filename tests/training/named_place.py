"""A place on a course, for the tests of pages outside training that show one."""

import pytest
from django.utils import timezone

from training.models import Course
from training.places import actions as places


@pytest.fixture
def place(cast, opened, on):
    """The place of Moss Bank's head teacher on a confirmed course, on 14 and 21 January."""
    days = [[each.starts_at, each.ends_at] for each in (on(14), on(21))]
    course = opened(on(14, days=days, ends_at=days[1][1]), minimum=1)
    (place,) = places.reserve(course, cast.moss_bank, by=cast.sbm)
    place.person = cast.member
    places.name(place, by=cast.sbm)
    Course.objects.update(confirmed_at=timezone.now())
    return place
