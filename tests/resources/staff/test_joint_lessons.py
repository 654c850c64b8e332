"""A lesson that one school hosts and another joins, and what becomes of the times of a school that leaves."""

from datetime import UTC, date, datetime

import pytest

from ledger.models import Recharge
from resources.models import Absence, WeeklyTime
from resources.staff import absences, actions


@pytest.fixture
def joint(cast, add, agree):
    """Thursday mornings at Moss Bank, for Ferndale too."""
    add(cast.moss_bank, cast.ferndale)
    agree()


def away(therapist, school, day, *, by):
    absence = Absence(shared=therapist, school=school, starts_on=date(2027, 1, day), ends_on=date(2027, 1, day + 1))
    return absences.be_away(absence, by=by)


def test_the_guest_hears_when_the_host_calls_a_visit_off(cast, therapist, joint, third, told):
    told()
    away(therapist, cast.ferndale, 14, by=third)
    assert cast.sbm.email not in told()

    away(therapist, cast.moss_bank, 21, by=cast.sbm)

    (line,) = told()[third.email]
    assert line.endswith("21 January. You join a lesson there then, and pay for it unless you say the same")


def test_the_guest_hears_when_the_host_gives_notice(cast, therapist, joint, third, news_to):
    actions.leave(therapist.schools.get(school=cast.moss_bank), by=cast.sbm)

    assert f"{cast.moss_bank} is leaving on Thursday 31 December 2026. The lessons" in news_to(third)[-1]


def test_the_price_says_that_the_lesson_is_shared(cast, therapist, joint, third, emails_to, now):
    now.move_to(datetime(2027, 2, 8, 10, tzinfo=UTC))

    actions.charge(therapist)

    assert "shared by 2 schools" in emails_to(third)[0].text
    assert [each.invoice.items[0]["text"].rpartition(", ")[2] for each in Recharge.objects.all()] == [
        "shared by 2 schools"
    ] * 2


def test_another_school_can_have_the_time_of_one_that_has_left(cast, therapist, add, agree, now):
    own = add(cast.moss_bank)
    agree()
    now.move_to(datetime(2026, 12, 10, 10, tzinfo=UTC))

    actions.leave(therapist.schools.get(), by=cast.sbm)

    own.refresh_from_db()
    assert own.ends_on == add(cast.ferndale, starts_on=date(2027, 2, 1)).starts_on


def test_a_time_ends_only_when_no_school_has_it_or_is_asked(cast, therapist, joint, add, third, now):
    lesson, asked = WeeklyTime.objects.get(), add(cast.moss_bank, weekday=4)
    now.move_to(datetime(2026, 12, 10, 10, tzinfo=UTC))
    ends = []

    for school, leader in (cast.moss_bank, cast.sbm), (cast.ferndale, third):
        actions.leave(therapist.schools.exclude(agreed_at=None).get(school=school), by=leader)
        ends.append([WeeklyTime.objects.get(pk=each.pk).ends_on for each in (lesson, asked)])

    assert ends == [[therapist.ends_on, therapist.ends_on], [date(2027, 2, 1), therapist.ends_on]]


def test_a_guest_that_stayed_away_too_hears_that_the_lesson_is_back_on(cast, therapist, joint, third, news_to):
    absence = away(therapist, cast.moss_bank, 21, by=cast.sbm)
    away(therapist, cast.ferndale, 21, by=third)

    absences.come_after_all(absence, by=cast.sbm)

    assert "has withdrawn this" in news_to(third)[-1]
