"""Visits of someone who comes on Thursday mornings, for £114, that don't take place."""

from datetime import UTC, date, datetime

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from home.actions import set_closed_days
from resources.models import Absence
from resources.staff import absences, actions
from resources.staff.timetable import coming_months, is_at_work
from tests.pages import submit, text, words
from tests.resources.helpers import at, page


@pytest.fixture
def away(cast, therapist):
    """Say that the person doesn't come from one day in January until before another."""

    def said(first, after, *, school=cast.brook_lane, by=cast.lender):
        days = {"starts_on": date(2027, 1, first), "ends_on": date(2027, 1, after)}
        return absences.be_away(Absence(shared=therapist, school=school, **days), by=by)

    return said


def charged_for_january(therapist, now):
    now.move_to(datetime(2027, 2, 8, 9, tzinfo=UTC))
    return sum(each.net_pence for each in actions.charge(therapist))


def test_a_school_cannot_stop_paying_for_more_than_two_weeks_day_by_day(cast, add, agree, away):
    add(cast.moss_bank)
    agree()
    for day in (7, 14):
        away(day, day + 1, school=cast.moss_bank, by=cast.sbm)

    with pytest.raises(ValidationError, match="up to 2 weeks"):
        away(21, 22, school=cast.moss_bank, by=cast.sbm)


def test_a_school_that_agrees_in_the_evening_does_not_pay_for_that_morning(cast, therapist, add, agree, now):
    add(cast.moss_bank)
    now.move_to(at(28, 17))

    agree()

    assert charged_for_january(therapist, now) == 0


def test_coming_after_all_leaves_out_a_morning_that_is_over(cast, therapist, add, agree, away, now):
    add(cast.moss_bank)
    agree()
    absence = away(28, 31)
    now.move_to(at(28, 17))

    absences.come_after_all(absence, by=cast.lender)

    assert charged_for_january(therapist, now) == 3 * 11_400


def test_nobody_is_said_to_come_after_all_while_still_away(cast, add, agree, away, emails_to):
    add(cast.moss_bank)
    agree()
    short = away(14, 15)
    away(11, 23)

    absences.come_after_all(short, by=cast.lender)

    assert not [email for email in emails_to(cast.sbm) if "coming after all" in email.subject]


def test_they_are_at_work_during_cover_that_begins_before_they_are_shared(cast, therapist, add, agree):
    add(cast.moss_bank)
    agree()

    assert is_at_work(therapist.person, datetime(2026, 12, 14, 8, tzinfo=UTC), at(29, 15))


def test_visits_during_notice_cost_nothing_if_the_person_is_shared_for_free(cast, therapist, add, agree, sign_in):
    actions.change_price(therapist, rate_pence=None, vat_percent=therapist.vat_percent, by=cast.lender)
    add(cast.moss_bank)
    agree()

    shown = text(sign_in(cast.sbm).get(page("leave_shared_person", therapist.schools.get())))

    assert "You keep your times until then" in shown
    assert "You pay" not in shown


def test_a_missed_last_visit_can_be_entered_until_it_is_charged(cast, therapist, add, agree, now, sign_in):
    add(cast.moss_bank, weekday=2)
    agree()
    now.move_to(datetime(2027, 3, 25, 9, tzinfo=UTC))
    client = sign_in(cast.sbm)

    assert "already been charged" not in text(client.get(page("be_away", therapist)))
    assert page("be_away", therapist) in text(client.get(therapist.get_absolute_url()))
    leave = page("leave_shared_person", therapist.schools.get())
    assert leave not in text(client.get(therapist.get_absolute_url()))
    assert "This has ended." in text(client.get(leave))


@pytest.mark.parametrize("host", ["moss_bank", "brook_lane"])
def test_a_school_hears_that_the_place_of_its_lesson_is_closed(cast, therapist, add, agree, third, told, host):
    add(cast.ferndale, place=getattr(cast, host))
    agree()
    told()

    set_closed_days(getattr(cast, host), {date(2027, 1, 14): "INSET"}, by=cast.officer)

    assert {third.email, therapist.person.email} <= told().keys()


def test_an_employer_tells_its_own_staff_that_it_is_closed(cast, add, told):
    add(cast.brook_lane)
    told()

    set_closed_days(cast.brook_lane, {date(2027, 1, 14): "INSET"}, by=cast.lender)

    assert not told()


def test_a_school_is_warned_before_it_agrees_to_weeks_without_term_dates(cast, sign_in, therapist, add):
    cast.ashworth.terms.create(first_day=date(2027, 1, 4), last_day=date(2027, 2, 12))
    add(cast.moss_bank)
    sharing = actions.ask(therapist, by=cast.lender).schools.get()

    page = sign_in(cast.sbm).get(reverse("resources:agree_to_share", args=[sharing.pk]))

    assert "We don’t have the term dates for Thursday 18 February to Thursday 18 March" in words(page)


def test_nobody_is_shared_beyond_their_last_day_at_the_employer(cast, therapist):
    therapist.person.posts.update(ends_on=date(2027, 6, 1))
    therapist.pk, therapist.starts_on, therapist.ends_on = None, date(2027, 4, 12), date(2027, 6, 2)

    with pytest.raises(ValidationError, match="Bronwen Hughes will have left"):
        actions.share(therapist, by=cast.lender)


@pytest.mark.parametrize(
    ("payer", "hour", "is_refused"), [("ferndale", 17, True), ("ferndale", 8, False), ("moss_bank", 17, False)]
)
def test_a_host_cannot_open_after_all_once_another_school_has_missed_its_visit(
    cast, therapist, add, agree, now, sign_in, payer, hour, is_refused
):
    add(getattr(cast, payer), place=cast.moss_bank)
    agree()
    set_closed_days(cast.moss_bank, {date(2027, 1, 28): "Snow"}, by=cast.sbm)
    now.move_to(at(28, hour))

    answer = submit(sign_in(cast.sbm), "closed_days", cast.moss_bank.pk, closed="")

    assert charged_for_january(therapist, now) == (3 if is_refused else 4) * 11_400
    assert ("Keep today as a closed day" in words(answer)) == is_refused


def test_a_visit_is_not_called_off_on_a_day_without_one(cast, therapist, add, agree):
    add(cast.moss_bank)
    add(cast.ferndale, weekday=4)
    agree()
    friday = Absence(shared=therapist, school=cast.moss_bank, starts_on=date(2027, 1, 22), ends_on=date(2027, 1, 23))

    with pytest.raises(ValidationError, match="has no visit then"):
        absences.be_away(friday, by=cast.sbm)


def test_a_visit_that_is_over_is_not_quoted(cast, therapist, add, now):
    add(cast.moss_bank)
    now.move_to(datetime(2027, 1, 14, 17, tzinfo=UTC))

    assert coming_months(therapist, therapist.schools.get())[date(2027, 1, 1)].visits == 2
