"""A school corrects a qualification that it entered."""

from datetime import UTC, datetime

import pytest
from django.urls import reverse

from clusters.models import Qualification
from tests.pages import press
from training import tasks


@pytest.fixture
def correcting(cast):
    days = {"awarded_on": "2023-12-01", "renew_by": "2026-12-01"}
    entered = Qualification.objects.create(user=cast.deputy, school=cast.moss_bank, title="First aid", **days)
    return reverse("training:correct_qualification", args=[entered.pk])


def test_people_are_reminded_again_of_a_new_day(cast, sign_in, correcting, now, emails_to):
    tasks.remind_of_renewals()
    sbm = sign_in(cast.sbm)
    press(sbm, sbm.get(correcting), renew_by_year="2027")
    now.move_to(datetime(2027, 10, 5, 9, tzinfo=UTC))

    tasks.remind_of_renewals()

    assert len(emails_to(cast.deputy)) == 2


def test_of_two_who_correct_different_things_nothing_is_lost(cast, sign_in, correcting):
    sbm, head = sign_in(cast.sbm), sign_in(cast.member)
    opened = head.get(correcting)
    press(sbm, sbm.get(correcting), renew_by_year="2029")

    press(head, opened, number="C-1")

    assert Qualification.objects.values_list("renew_by__year", "number").get() == (2029, "C-1")
