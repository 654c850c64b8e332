"""The page on which a school says what is in its development plan."""

import pytest
from django.urls import reverse

from partnerships.models import PlanItem
from partnerships.plans.forms import PlanForm
from partnerships.years import year_of
from tests import factories
from tests.pages import press, text


@pytest.mark.parametrize(("who", "status"), [("site_manager", 403), ("governor", 403), ("deputy", 200)])
def test_only_who_answers_for_a_school_says_what_is_in_its_plan(cast, sign_in, who, status):
    """Others meet their like for it: they would change what all its groups read."""
    group = factories.cluster(None, cast.moss_bank, seats=["site_manager", "governor", "head"])
    PlanItem.objects.create(school=cast.moss_bank, year=year_of(), text="Reading")

    answer = sign_in(getattr(cast, who)).get(reverse("partnerships:enter_plan", args=[group.slug]))

    assert answer.status_code == status


def test_a_long_list_of_what_others_work_on_is_cut_and_nothing_of_ones_own_is_lost(cast, sign_in):
    for number in range(20):
        PlanItem.objects.create(school=cast.brook_lane, year=year_of(), text=f"Theme {number:02}")
    PlanItem.objects.create(school=cast.moss_bank, year=year_of(), text="Zebra crossing")
    head, page = sign_in(cast.member), reverse("partnerships:enter_plan", args=[cast.cluster.slug])

    shown = head.get(page)
    press(head, shown)

    assert text(shown).count('name="shared"') == 15
    assert cast.moss_bank.plan_items.get().text == "Zebra crossing"


def test_what_a_colleague_saved_meanwhile_is_named_before_it_is_replaced(cast, sign_in):
    head, sbm = sign_in(cast.member), sign_in(cast.sbm)
    page = reverse("partnerships:enter_plan", args=[cast.cluster.slug])
    opened = sbm.get(page)
    press(head, head.get(page), own="Reading\nAttendance")

    warned = press(sbm, opened, own="New boiler")

    assert "A colleague has just saved “Attendance” and “Reading”." in text(warned)
    assert "New boiler" in text(warned)
    assert cast.moss_bank.plan_items.count() == 2


def test_a_plan_can_be_saved_when_what_was_ticked_is_no_longer_offered():
    entered = [f"Priority {number}" for number in range(13)]

    assert PlanForm({"own": "\n".join(entered)}, themes=[], entered=entered).is_valid()


def test_nobody_opens_the_plan_of_another_school_of_the_group(cast, sign_in):
    client, page = sign_in(cast.member), reverse("partnerships:enter_plan", args=[cast.cluster.slug])

    answers = [client.get(page, {"school": school.pk}) for school in (cast.moss_bank, cast.brook_lane)]

    assert [answer.status_code for answer in answers] == [200, 403]
