"""Figures are right, and give no school away."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import School
from funding.results.area import Totals
from partnerships.audits import actions as audits
from partnerships.models import NeedsAudit
from partnerships.plans.needs import Needs
from tests.closing import converts
from tests.funding.conftest import give_money
from tests.pages import queries, words
from tests.present import now

__all__ = ["now"]


@pytest.fixture
def audit(cast):
    closes_on = timezone.localdate() + timedelta(days=14)
    audit = NeedsAudit(group=cast.cluster, year=2026, closes_on=closes_on, opened_by=cast.organiser)
    return audits.open_audit(audit, ["Reading", "Staff conduct"], by=cast.organiser)


@pytest.fixture
def answer(cast, audit):
    def answered(*schools):
        for school in schools:
            audits.answer(audit, school, themes=[audit.themes.get(text="Staff conduct")], by=cast.organiser)

    return answered


def test_only_organisers_see_the_result_of_two_answers(cast, audit, answer, sign_in, news_to):
    answer(cast.moss_bank, cast.brook_lane)

    audits.close(audit, by=cast.officer)

    organiser, officer = (words(sign_in(each).get(audit.get_absolute_url())) for each in (cast.organiser, cast.officer))
    assert "What is needed most" in organiser
    assert "Staff conduct" not in officer + news_to(cast.member)[-1]
    assert not Needs(cast.cluster, 2026).rows


@pytest.mark.parametrize("answers_again", [True, False])
def test_a_school_that_converts_counts_once_in_an_audit(cast, audit, answer, now, answers_again):
    answer(cast.moss_bank, cast.brook_lane, cast.ferndale)
    academy = converts(cast.moss_bank, by=cast.officer)
    now.shift(timedelta(days=2))
    if answers_again:
        answer(academy)

    audits.close(audit, by=cast.officer)

    assert [(theme.text, theme.schools) for theme in audit.themes.ranked()] == [("Staff conduct", 3)]
    assert Needs(cast.cluster, 2026).called("Staff conduct").among_first == 3


def test_free_school_meals_are_a_part_of_all_pupils(cast, sign_in):
    School.objects.filter(pk=cast.moss_bank.pk).update(pupils=40, fsm_percent=5)
    School.objects.filter(pk=cast.brook_lane.pk).update(pupils=960, fsm_percent=55)

    assert "1,000 53%" in words(sign_in(cast.officer).get(reverse("reach", args=[cast.ashworth.code])))


@pytest.mark.parametrize("conversions", [1, 2])
def test_an_award_counts_for_the_academy_that_its_school_became(cast, now, sign_in, conversions):
    money, school = give_money(cast), cast.moss_bank
    money.award(money.request(500_000), by=cast.organiser)
    for _ in range(conversions):
        school = converts(school, by=cast.officer)
        now.shift(timedelta(days=2))
    School.objects.update(pupils=100)

    totals = Totals.of_year(cast.ashworth, 2026)

    assert totals.never_asked() == [cast.brook_lane]
    assert totals.by_school()[0][1][0][2] == "£25"
    assert queries(sign_in(cast.officer), reverse("funding:area", args=[cast.ashworth.code])) == 11 + conversions
