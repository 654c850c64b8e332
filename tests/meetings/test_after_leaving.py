"""A head teacher who has left stays on as a governor, and the governors are allowed to read the cluster's papers."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import Grant
from meetings.followups.actions import drop
from meetings.models import Minutes
from tests import factories
from tests.pages import text


@pytest.fixture
def governor(cast, begun, sign_in):
    Minutes.objects.create(meeting=begun, started_by=cast.organiser, sent_at=timezone.now())
    cast.member.posts.update(ends_on=timezone.localdate())
    factories.post(cast.member, cast.moss_bank, "governor")
    Grant.objects.create(group=cast.cluster, what="papers", to_group=cast.governors, granted_by=cast.organiser)
    return sign_in(cast.member)


@pytest.fixture
def followup(cast, begun):
    return begun.followups.create(
        text="Quotes", owner=cast.member, due_on=date(2027, 1, 28), recorded_by=cast.organiser
    )


def test_the_grant_does_not_give_a_confidential_part_back(cast, begun, governor):
    begun.confidential_parts.create(title="A complaint", changed_by=cast.organiser).readers.add(cast.member)

    minutes = governor.get(reverse("meetings:minutes", args=[begun.pk]))

    assert minutes.status_code == 200
    assert "A complaint" not in text(minutes)


def test_an_action_is_passed_on_only_to_an_organiser(cast, followup, governor):
    newcomer = cast.third

    said = text(governor.get(reverse("meetings:followup", args=[followup.pk])))

    assert str(cast.organiser) in said
    assert str(newcomer) not in said


@pytest.mark.parametrize(("minutes_later", "is_open"), [(1, True), (11, False)])
def test_an_action_is_reopened_only_straight_away(cast, followup, governor, now, minutes_later, is_open):
    drop(followup, reason="The council pays", by=cast.organiser)
    now.shift(timedelta(minutes=minutes_later))

    governor.post(reverse("meetings:tick", args=[followup.pk]), {"press": "undo"})

    followup.refresh_from_db()
    assert followup.is_open == is_open
