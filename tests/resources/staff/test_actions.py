"""Nobody pays for a shared person before agreeing, nor for more than took place."""

from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from clusters.actions import close
from clusters.models import School
from clusters.permissions.table import Permission
from clusters.transfers import actions as transfers
from common.school_days import weekdays
from home.actions import set_closed_days
from home.leaving import actions as leaving
from home.personal_data.export import data_of
from ledger.actions import cancel
from ledger.models import Recharge, SharedInvoice
from meetings.terms.actions import set_terms
from meetings.terms.models import ClosedDay, Term
from outbox.models import Email
from resources import tasks
from resources.cover import actions as cover
from resources.models import Absence, SharedPerson, WeeklyTime
from resources.staff import absences, actions
from resources.tasks import charge_for_shared_staff
from resources.uses import actions as uses
from tests import factories
from tests.leaving import person_leaves
from tests.ledger.recharges.test_recharges import on_paper
from tests.pages import press, submit, text
from tests.resources.helpers import at, refusal_of


def charged_in(now, month, day=8):
    """{school: net pence} of the recharges issued until that day of 2027."""
    now.move_to(datetime(2027, month, day, 9, tzinfo=UTC))
    tasks.charge_for_shared_staff()
    return {str(each.debtor): each.net_pence for each in Recharge.objects.all()}


def away(shared, school, first, last, **fields):
    days = {"starts_on": date(2027, 1, first), "ends_on": date(2027, 1, last + 1)}
    return Absence(shared=shared, school=school, **days, **fields)


# --- agreeing --------------------------------------------------------------------------------------


def test_a_school_pays_only_once_it_has_agreed(cast, add, agree, now):
    add(cast.moss_bank)
    assert charged_in(now, 2) == {}
    now.move_to(datetime(2027, 2, 9, 9, tzinfo=UTC))
    agree()

    assert charged_in(now, 3) == {"Moss Bank Primary School": 3 * 3 * 3800}


def test_nobody_agrees_to_a_timetable_that_has_changed(cast, therapist, add, now):
    add(cast.moss_bank)
    (sharing,) = actions.ask(therapist, by=cast.lender).schools.all()
    asked_at = sharing.asked_at.isoformat()
    add(cast.moss_bank, weekday=4)

    assert "has changed the timetable" in refusal_of(actions.agree, sharing, asked_at=asked_at, by=cast.sbm)
    now.shift(60)
    actions.ask(therapist, by=cast.lender)
    assert "has changed the timetable" in refusal_of(actions.agree, sharing, asked_at=asked_at, by=cast.sbm)
    assert "have been asked" in refusal_of(actions.ask, therapist, by=cast.lender)


def test_a_second_answer_or_the_same_price_changes_nothing(cast, therapist, add, told):
    add(cast.moss_bank)
    (sharing,) = actions.ask(therapist, by=cast.lender).schools.all()
    actions.change_price(therapist, rate_pence=3800, vat_percent=None, by=cast.lender)
    actions.agree(sharing, asked_at=sharing.asked_at.isoformat(), by=cast.sbm)
    told()

    actions.agree(sharing, asked_at=sharing.asked_at.isoformat(), by=cast.member)
    actions.decline(sharing, by=cast.member)

    assert therapist.schools.values_list("agreed_by", "declined_at").get() == (cast.sbm.pk, None)
    assert told() == {}


def test_only_schools_of_an_open_group_are_asked_and_agree(cast, therapist, add):
    add(cast.moss_bank)
    (sharing,) = actions.ask(therapist, by=cast.lender).schools.all()
    answer = {"asked_at": sharing.asked_at.isoformat(), "by": cast.sbm}

    cast.cluster.memberships.filter(school=cast.moss_bank).update(ends_on=timezone.localdate())
    assert "isn’t in North cluster" in refusal_of(actions.agree, sharing, **answer)
    assert "isn’t in North cluster" in refusal_of(add, cast.moss_bank, weekday=4)

    close(cast.cluster, reason="Merged", by=cast.organiser)
    assert "closed" in refusal_of(actions.agree, sharing, **answer)
    assert "closed" in refusal_of(actions.ask, therapist, by=cast.lender)


def test_more_times_need_another_word_and_those_before_go_on(cast, therapist, add, agree, now):
    add(cast.moss_bank)
    agree()
    add(cast.moss_bank, weekday=4)
    actions.ask(therapist, by=cast.lender)

    assert [each.status[0] for each in therapist.schools.order_by("pk")] == ["Agreed", "Not answered yet"]
    assert charged_in(now, 2) == {"Moss Bank Primary School": 4 * 3 * 3800}


def test_the_employer_and_the_person_read_what_schools_answer(cast, therapist, add, agree, news_to):
    add(cast.moss_bank)
    agree()

    for person in (cast.organiser, therapist.person):
        assert news_to(person)[-1] == "Bronwen Hughes, Speech therapist: Moss Bank Primary School agreed"


def test_nobody_agrees_with_themselves(cast, therapist, add):
    """Someone who leads both schools."""
    add(cast.moss_bank)
    (sharing,) = actions.ask(therapist, by=cast.sbm).schools.all()

    assert "Someone else there" in refusal_of(
        actions.agree, sharing, asked_at=sharing.asked_at.isoformat(), by=cast.sbm
    )


# --- one place at a time ---------------------------------------------------------------------------


def test_nobody_is_at_two_places_at_once(cast, add):
    add(cast.moss_bank)

    assert "somewhere else at that time" in refusal_of(add, cast.ferndale, starts=11, ends=13)
    add(cast.ferndale, starts=12, ends=13)


def test_of_several_days_the_one_that_is_taken_is_named_once(cast, therapist, add):
    add(cast.moss_bank, weekday=3)
    weekly = WeeklyTime(
        shared=therapist, place=cast.ferndale, starts_on=therapist.starts_on, starts=time(11), ends=time(13)
    )

    with pytest.raises(ValidationError) as refusal:
        actions.add_times(weekly, weekdays=[2, 3], schools=[cast.ferndale], by=cast.lender)

    (message,) = refusal.value.messages
    assert message.startswith("Thursday: This person is somewhere else at that time. Choose another time. To change")
    assert WeeklyTime.objects.count() == 1


def test_two_places_take_turns_every_other_week(cast, therapist, add):
    first = add(cast.moss_bank, weeks="first")
    second = add(cast.ferndale, weeks="second")

    days = [date(2027, 1, day) for day in (7, 14, 21)]
    assert [first.is_on(day, since=therapist.starts_on) for day in days] == [True, False, True]
    assert [second.is_on(day, since=therapist.starts_on) for day in days] == [False, True, False]
    assert "somewhere else" in refusal_of(add, cast.ferndale, weeks="every")


def test_one_person_has_one_timetable_in_a_group_of_their_employer(cast, therapist):
    again = SharedPerson(group=cast.cluster, employer=cast.brook_lane, person=therapist.person, work="specialist")
    again.job_title, again.starts_on, again.ends_on = "Therapist", date(2027, 3, 24), date(2027, 7, 1)

    assert "is already shared" in refusal_of(actions.share, again, by=cast.lender)
    again.group = cast.foreign_cluster
    assert "isn’t in" in refusal_of(actions.share, again, by=cast.lender)


def test_nobody_covers_while_they_work_at_a_school(cast, therapist, add, agree, need):
    """On Thursday 14 January from 9am to midday."""
    add(cast.moss_bank)
    agree()
    asked = [cover.ask(need(start=start, end=end, qualification=""), by=cast.third) for start, end in [(8, 9), (8, 10)]]

    fits, clashes = ({"cover": each, "school": cast.brook_lane, "person": therapist.person} for each in asked)
    cover.accept(**fits, by=cast.lender)
    assert "works at another school then" in refusal_of(cover.accept, **clashes, by=cast.lender)


def test_cover_does_not_carry_on_once_its_person_works_at_a_school(cast, therapist, add, agree, need, now):
    free = cover.ask(need(ends_at=at(29, 15), rate=None, qualification=""), by=cast.third)
    cover.accept(free, school=cast.brook_lane, person=therapist.person, by=cast.lender)
    now.move_to(at(15, 16))
    uses.state(free, quantity=Decimal(12), by=cast.lender)
    add(cast.ferndale)
    agree()

    assert "is now booked elsewhere" in refusal_of(uses.carry_on, free, by=cast.lender)


# --- who pays what ---------------------------------------------------------------------------------


def test_a_lesson_for_several_schools_is_shared_to_the_penny(cast, therapist, add, agree, now):
    """£38.00 each week; the employer bears a third, and odd pennies take turns."""
    add(cast.moss_bank, cast.ferndale, cast.brook_lane, starts=9, ends=10)
    agree()

    assert sorted(charged_in(now, 2).values()) == [5066, 5067]


def test_a_schools_part_does_not_rise_when_another_declines(cast, therapist, add, now):
    add(cast.moss_bank, cast.ferndale)
    ours, theirs = actions.ask(therapist, by=cast.lender).schools.order_by("-school__name")
    actions.decline(theirs, by=cast.third)
    actions.agree(ours, asked_at=ours.asked_at.isoformat(), by=cast.sbm)

    assert charged_in(now, 2) == {"Moss Bank Primary School": 4 * 3 * 3800 // 2}


def test_holidays_closed_days_and_days_away_cost_nothing(cast, therapist, add, agree, now):
    """Thursdays in January are the 7th, 14th, 21st and 28th."""
    add(cast.moss_bank)
    add(cast.ferndale, starts=13, ends=15)
    agree()
    for first, last in [((2026, 9, 1), (2026, 12, 18)), ((2027, 1, 11), (2027, 3, 25))]:
        Term.objects.create(authority=cast.ashworth, first_day=date(*first), last_day=date(*last))
    ClosedDay.objects.create(school=cast.moss_bank, day=date(2027, 1, 14), reason="INSET")
    absences.be_away(away(therapist, cast.brook_lane, 21, 22), by=cast.lender)
    absences.be_away(away(therapist, cast.ferndale, 28, 28), by=cast.third)

    assert charged_in(now, 2) == {"Moss Bank Primary School": 3 * 3800, "Ferndale Primary School": 2 * 3800}


def test_a_month_is_charged_once_a_week_later(cast, therapist, add, agree, now, sign_in):
    SharedPerson.objects.update(vat_percent=20)
    School.objects.filter(pk=cast.moss_bank.pk).update(type="Academy converter")
    add(cast.moss_bank)
    agree()

    assert charged_in(now, 2, day=7) == {}
    assert charged_in(now, 2) == charged_in(now, 2, day=9) == {"Moss Bank Primary School": 4 * 3 * 3800}
    invoice = SharedInvoice.objects.get()
    assert (str(invoice), invoice.state) == ("Speech therapist, January 2027, for Moss Bank", "Issued")
    assert invoice.items[0]["text"] == "Thursdays, 9am to midday, Moss Bank Primary School: 4 times, 12 hours"

    cancel(invoice, reason="It was free", by=cast.lender)
    assert "£547.20 (cancelled)" in text(sign_in(cast.sbm).get(therapist.get_absolute_url()))


def test_vat_that_is_rounded_for_each_visit_still_has_its_rate(cast, add, agree, now):
    SharedPerson.objects.update(rate_pence=1567, vat_percent=20)
    School.objects.filter(pk=cast.moss_bank.pk).update(type="Academy converter")
    for weekday in range(5):
        add(cast.moss_bank, weekday=weekday)
    agree()

    assert charged_in(now, 2) == {"Moss Bank Primary School": 940_20}
    assert "VAT at 20% £188.00" in on_paper(Recharge.objects.get())


def test_a_month_that_costs_one_school_nothing_is_still_charged_to_the_other(cast, therapist, add, agree, now):
    therapist.rate_pence = 1
    therapist.save()
    add(cast.moss_bank, ends=9, minutes=5)
    add(cast.ferndale, weekday=1)
    agree()

    assert charged_in(now, 2) == {"Ferndale Primary School": 4 * 3}


# --- away ------------------------------------------------------------------------------------------


def test_the_schools_of_those_days_learn_who_covers_or_where_to_ask(cast, therapist, add, agree, emails_to):
    add(cast.moss_bank)
    add(cast.ferndale, weekday=0)
    agree()
    absences.be_away(away(therapist, cast.brook_lane, 12, 15), by=cast.lender)

    email = emails_to(cast.sbm)[-1]
    assert email.subject == "Speech therapist is away: Thursday 14 January 2027"
    assert "/cover/ask/?work=specialist&date=2027-01-14&start=9am&end=midday" in email.body.replace("\\", "")
    assert "away" not in emails_to(cast.third)[-1].subject

    absences.be_away(away(therapist, cast.brook_lane, 21, 21, covered_by="Yasmin Akhtar"), by=cast.lender)
    assert "Who covers: Yasmin Akhtar" in emails_to(cast.sbm)[-1].body


def test_what_is_charged_cannot_be_corrected(cast, therapist, add, agree, now):
    add(cast.moss_bank)
    agree()
    absence = absences.be_away(away(therapist, cast.moss_bank, 14, 14), by=cast.sbm)
    charged_in(now, 2)

    assert "already been charged" in refusal_of(absences.come_after_all, absence, by=cast.sbm)
    assert "already been charged" in refusal_of(
        absences.be_away, away(therapist, cast.brook_lane, 21, 21), by=cast.lender
    )


# --- leaving and ending ----------------------------------------------------------------------------


def test_a_school_leaves_at_the_end_of_the_next_month(cast, therapist, add, agree, now):
    add(cast.moss_bank)
    agree()
    now.move_to(datetime(2027, 1, 12, 9, tzinfo=UTC))
    sharing = therapist.schools.get()
    actions.leave(sharing, by=cast.sbm)

    assert therapist.schools.get().last_day == date(2027, 2, 28)
    assert "already leaving" in refusal_of(actions.leave, sharing, by=cast.sbm)
    charged_in(now, 2)
    charged_in(now, 3)
    charged_in(now, 4)
    assert SharedInvoice.objects.count() == 2


def test_the_other_school_stays_when_one_leaves(cast, therapist, add, agree):
    add(cast.moss_bank, cast.ferndale)
    agree()

    actions.leave(therapist.schools.get(school=cast.moss_bank), by=cast.sbm)

    assert therapist.schools.get(ends_on=None).school == cast.ferndale


def test_the_employer_ends_a_time_and_what_nobody_agreed_to_is_gone(cast, therapist, add, agree, now, emails_to):
    thursday = add(cast.moss_bank)
    agree()
    friday = add(cast.moss_bank, weekday=4)
    now.move_to(datetime(2027, 1, 12, 9, tzinfo=UTC))

    assert "today or later" in refusal_of(actions.end, therapist, [thursday], last_day=date(2027, 1, 6), by=cast.lender)
    actions.end(therapist, [thursday, friday], last_day=date(2027, 1, 15), by=cast.lender)

    assert list(WeeklyTime.objects.values_list("weekday", "ends_on")) == [(3, date(2027, 1, 16))]
    assert "the timetable changes after Friday 15 January 2027" in emails_to(cast.sbm)[-1].subject
    assert charged_in(now, 2) == {"Moss Bank Primary School": 2 * 3 * 3800}


def test_the_employers_own_time_lasts_until_its_end(cast, therapist, add, now):
    thursday = add(cast.brook_lane)
    now.move_to(datetime(2027, 1, 12, 9, tzinfo=UTC))

    actions.end(therapist, [thursday], last_day=date(2027, 1, 29), by=cast.lender)

    assert WeeklyTime.objects.get().last_day == date(2027, 1, 29)


def test_nobody_reads_again_that_a_time_has_ended(cast, therapist, add, agree, now, emails_to):
    thursday = add(cast.moss_bank)
    agree()
    now.move_to(datetime(2027, 1, 12, 9, tzinfo=UTC))
    actions.end(therapist, [thursday], last_day=date(2027, 1, 15), by=cast.lender)
    told = len(emails_to(cast.sbm))

    actions.stop(therapist, last_day=date(2027, 1, 29), by=cast.lender)

    assert len(emails_to(cast.sbm)) == told


@pytest.mark.parametrize("has_agreed", [False, True])
def test_nothing_is_left_of_someone_who_never_came(cast, therapist, add, agree, has_agreed):
    add(cast.moss_bank)
    if has_agreed:
        agree()

    actions.stop(therapist, last_day=date(2026, 11, 30), by=cast.lender)

    assert not SharedPerson.objects.exists()


def test_a_time_lasts_and_lies_within_the_sharing(cast, therapist, add):
    assert "must be after the start" in refusal_of(add, cast.moss_bank, starts=12, ends=9)
    for day in date(2027, 1, 3), therapist.ends_on:
        assert "Choose a day from" in refusal_of(add, cast.moss_bank, starts_on=day)


def test_nobody_pays_for_days_on_which_they_were_told_that_nobody_comes(cast, therapist, add, agree, now, emails_to):
    """The therapist was to be away all January, and is back on the 19th. Thursdays are the 7th, 14th, 21st and 28th."""
    add(cast.moss_bank)
    agree()
    absence = absences.be_away(away(therapist, cast.brook_lane, 4, 30), by=cast.lender)
    now.move_to(datetime(2027, 1, 19, 9, tzinfo=UTC))
    absences.come_after_all(absence, by=cast.lender)

    assert emails_to(cast.sbm)[-1].subject == "Speech therapist is coming after all: Thursday 21 January 2027"
    assert charged_in(now, 2) == {"Moss Bank Primary School": 2 * 3 * 3800}


def test_whoever_leaves_the_school_that_employs_them_is_no_longer_shared(cast, therapist, add, agree, now, emails_to):
    add(cast.moss_bank)
    agree()
    now.move_to(datetime(2027, 1, 12, 9, tzinfo=UTC))
    leaves = {"ends_on": date(2027, 1, 15), "successors": {}, "owners": {}}

    leaving.leave(therapist.person.posts.get(), **leaves, by=cast.organiser)

    assert "no longer shared after Thursday 14 January 2027" in emails_to(cast.sbm)[-1].subject
    assert charged_in(now, 2) == {"Moss Bank Primary School": 2 * 3 * 3800}


def test_a_school_does_not_stop_paying_for_long_on_its_own_word(cast, therapist, add, agree, now):
    add(cast.moss_bank)
    agree()
    late = Absence(shared=therapist, school=cast.moss_bank, starts_on=date(2027, 3, 18), ends_on=date(2027, 3, 26))
    assert "when the sharing ends" in refusal_of(absences.be_away, late, by=cast.sbm)
    assert "Enter up to 2 weeks" in refusal_of(absences.be_away, away(therapist, cast.moss_bank, 4, 29), by=cast.sbm)
    absence = absences.be_away(away(therapist, cast.moss_bank, 4, 15), by=cast.sbm)
    assert "Enter up to 2 weeks" in refusal_of(absences.be_away, away(therapist, cast.moss_bank, 18, 29), by=cast.sbm)
    factories.post(cast.lender, cast.moss_bank, "governor")
    now.move_to(datetime(2027, 1, 11, 9, tzinfo=UTC))

    assert cast.lender.has_perm(Permission.STAFF_ANSWER, absence)
    absences.come_after_all(absence, by=cast.lender)

    assert Absence.objects.get().last_day == date(2027, 1, 10)


def test_people_download_only_their_own_timetable_and_days_away(cast, therapist, add, agree):
    add(cast.moss_bank)
    agree()
    absences.be_away(away(therapist, cast.moss_bank, 4, 15), by=cast.sbm)

    assert {"weekly time", "days away"} <= data_of(therapist.person).keys()
    assert not {"weekly time", "days away"} & data_of(cast.member).keys()


def test_sharing_ends_only_with_the_persons_own_job_at_the_employer(cast, therapist, add, agree):
    add(cast.moss_bank)
    agree()
    day = date(2027, 2, 1)

    actions.stop_with_job(factories.person(), cast.brook_lane, ends_on=day, by=cast.organiser)
    actions.stop_with_job(therapist.person, cast.moss_bank, ends_on=day, by=cast.member)
    assert SharedPerson.objects.get().ends_on == date(2027, 3, 25)

    therapist.person.posts.update(ends_on=day)
    factories.post(therapist.person, cast.moss_bank, "other")
    actions.stop_with_job(therapist.person, cast.brook_lane, ends_on=day, by=cast.organiser)
    assert SharedPerson.objects.get().ends_on == day


@pytest.mark.parametrize("who", ["moss_bank", "brook_lane"])
@pytest.mark.parametrize(("status", "visits"), [(School.Status.CLOSED, 2), (School.Status.PROPOSED_TO_CLOSE, 4)])
def test_nothing_is_charged_for_days_after_a_school_has_closed(cast, add, agree, now, news_to, who, status, visits):
    time = add(cast.moss_bank, cast.ferndale)
    agree()
    School.objects.filter(pk=getattr(cast, who).pk).update(status=status, closes_on="2027-01-14")
    now.move_to("2027-01-29T09:00Z")
    for _ in range(2):
        tasks.withdraw_from_closed_schools()

    assert charged_in(now, 2) == {str(school): visits * 3 * 1900 for school in (cast.moss_bank, cast.ferndale)}
    has_left = (who, status) == ("moss_bank", School.Status.CLOSED)
    assert time.schools.get(school=cast.moss_bank).last_day == (date(2027, 1, 14) if has_left else None)
    for person in (cast.lender, time.shared.person, cast.third):
        assert sum("aren’t charged after Thursday 14 January 2027" in line for line in news_to(person)) == has_left


@pytest.mark.parametrize("who", ["moss_bank", "brook_lane"])
@pytest.mark.parametrize(("closes_on", "is_overcharged"), [("2027-01-14", True), ("2027-01-22", False)])
def test_the_employer_hears_of_days_that_were_charged_before_the_register_said_closed(
    cast, add, agree, now, news_to, emails_to, who, closes_on, is_overcharged
):
    ClosedDay.objects.create(school=cast.moss_bank, day="2027-01-28", reason="INSET")
    add(cast.moss_bank)
    agree()
    charged_in(now, 2)
    School.objects.filter(pk=getattr(cast, who).pk).update(status=School.Status.CLOSED, closes_on=closes_on)

    tasks.withdraw_from_closed_schools()

    said = news_to(cast.lender)[-1] if who == "moss_bank" else " ".join(emails_to(cast.lender)[-1].text.split())
    assert "has closed" in said
    assert ("Days up to Sunday 31 January 2027 were charged before we knew" in said) is is_overcharged


def test_a_school_is_not_said_to_be_overcharged_because_another_closed_before_it(cast, add, agree, now, news_to):
    add(cast.moss_bank)
    add(cast.ferndale, weekday=1, place=cast.ferndale)
    agree()
    School.objects.filter(pk=cast.moss_bank.pk).update(status=School.Status.CLOSED, closes_on="2027-01-14")
    now.move_to("2027-01-15T09:00Z")
    tasks.withdraw_from_closed_schools()
    charged_in(now, 2)
    School.objects.filter(pk=cast.ferndale.pk).update(status=School.Status.CLOSED, closes_on="2027-01-27")

    tasks.withdraw_from_closed_schools()

    said = news_to(cast.lender)[-1]
    assert (f"{cast.ferndale} has closed" in said, "before we knew" in said) == (True, False)


def test_a_school_that_leaves_gives_up_the_times_that_were_added_later_too(cast, therapist, add, agree, now):
    for weekday in (3, 1):
        add(cast.moss_bank, weekday=weekday)
        agree()
    now.move_to(datetime(2027, 1, 12, 9, tzinfo=UTC))

    actions.leave(therapist.schools.first(), by=cast.sbm)

    assert [each.last_day for each in therapist.schools.all()] == [date(2027, 2, 28)] * 2


def test_both_schools_see_a_past_absence_until_it_is_charged(cast, therapist, add, agree, now, sign_in):
    add(cast.moss_bank)
    agree()
    now.move_to(datetime(2027, 1, 25, 9, tzinfo=UTC))

    absences.be_away(away(therapist, cast.moss_bank, 11, 22), by=cast.sbm)

    for person in (cast.sbm, cast.lender):
        assert "says Moss Bank" in sign_in(person).get(therapist.get_absolute_url()).content.decode()


@pytest.mark.parametrize("said_by", ["moss_bank", "brook_lane"])
def test_a_morning_that_is_over_is_not_charged_because_a_visit_is_still_to_come(
    cast, therapist, add, agree, now, said_by
):
    add(cast.moss_bank)
    add(cast.ferndale, starts=13, ends=15)
    agree()
    by = cast.sbm if said_by == "moss_bank" else cast.lender
    absence = absences.be_away(away(therapist, getattr(cast, said_by), 14, 21), by=by)
    now.move_to(datetime(2027, 1, 14, 14, tzinfo=UTC))

    absences.come_after_all(absence, by=cast.lender)

    assert charged_in(now, 2)["Moss Bank Primary School"] == 3 * 114_00


def test_a_school_that_was_asked_hears_when_that_is_off(cast, therapist, add, emails_to, news_to):
    add(cast.moss_bank)
    actions.ask(therapist, by=cast.lender)

    actions.stop(therapist, last_day=timezone.localdate(), by=cast.lender)

    assert emails_to(cast.member)[-1].state != Email.State.QUEUED
    assert "has withdrawn its request" in news_to(cast.member)[-1]


def test_whoever_alone_leads_the_school_that_they_would_ask_is_warned(cast, therapist, add, sign_in):
    factories.post(cast.organiser, cast.ferndale)
    add(cast.ferndale)

    shown = sign_in(cast.organiser).get(reverse("resources:ask_to_share", args=[therapist.pk]))

    assert "Only you can agree for Ferndale" in text(shown)


def test_the_month_is_charged_though_those_who_agreed_it_have_left(cast, therapist, add, now):
    leaders = {cast.moss_bank: cast.sbm, cast.college: cast.principal}
    for weekday, school in enumerate(leaders):
        add(school, weekday=weekday)
    for sharing in actions.ask(therapist, by=cast.lender).schools.filter(agreed_at=None):
        actions.agree(sharing, asked_at=sharing.asked_at.isoformat(), by=leaders[sharing.school])
    now.move_to("2027-01-29T09:00Z")
    person_leaves(cast.principal, cast.college)
    person_leaves(cast.lender, cast.brook_lane)
    now.move_to("2027-02-08T09:00Z")

    charge_for_shared_staff()

    assert {each.debtor for each in Recharge.objects.all()} == set(leaders)
    # Its author can correct it, so that is someone who still leads the employer.
    assert {each.drafted_by for each in SharedInvoice.objects.all()} == {cast.organiser}


def test_shared_staff_download_where_they_work_and_when_they_were_away(cast, therapist, add, agree, sign_in):
    add(cast.moss_bank)
    agree()
    day = date(2027, 1, 14)
    absences.be_away(
        Absence(shared=therapist, school=cast.brook_lane, starts_on=day, ends_on=day + timedelta(days=1)),
        by=cast.lender,
    )
    Email.objects.all().delete()

    assert "2027-01-14" in sign_in(therapist.person).get("/your-data.json").text


def test_the_employer_hears_of_closed_days_for_which_it_is_not_paid(cast, therapist, add, agree, emails_to):
    closed = dict.fromkeys(weekdays(date(2027, 1, 4), date(2027, 1, 15)), "Building work")
    add(cast.moss_bank)
    set_closed_days(cast.moss_bank, closed, by=cast.sbm)
    assert not emails_to(cast.lender)  # it hasn't agreed yet
    agree()

    set_closed_days(cast.moss_bank, {}, before=closed, by=cast.sbm)
    set_closed_days(cast.moss_bank, closed, by=cast.sbm)

    opened, closed_again = emails_to(cast.lender)
    assert "is open after all" in opened.subject
    assert "pay for a visit:\n\n- Thursday 7 January\n- Thursday 14 January\n" in closed_again.text


def test_a_school_that_changes_council_is_not_charged_for_its_old_holidays(cast, add, agree, now, sign_in, news_to):
    Term.objects.all().delete()
    for authority, back in (cast.ashworth, "2027-01-11"), (cast.elsewhere, "2027-01-04"):
        Term.objects.create(authority=authority, first_day="2026-09-01", last_day="2026-12-18")
        Term.objects.create(authority=authority, first_day=back, last_day="2027-03-25")
    add(cast.moss_bank)
    agree()
    now.move_to(datetime(2027, 2, 2, 9, tzinfo=UTC))
    transfers.ask([cast.moss_bank], to=cast.elsewhere, by=cast.outsider)

    submit(sign_in(cast.officer), "transfer", cast.moss_bank.transfers.get().pk)

    assert f"Its council is now {cast.elsewhere}" in news_to(cast.sbm)[-1]
    assert charged_in(now, 2) == {str(cast.moss_bank): 342_00}


def test_a_forged_form_changes_no_closed_day_of_the_past(cast, now, sign_in):
    snow = ClosedDay.objects.create(school=cast.moss_bank, day="2027-01-21", reason="Snow")
    now.move_to(datetime(2027, 2, 2, 9, tzinfo=UTC))
    client = sign_in(cast.sbm)
    forged = {"before": "14 January 2027, Ice\n21 January 2027, Snow", "closed": "14 January 2027, Flood"}

    saved = press(client, client.get(reverse("closed_days", args=[cast.moss_bank.pk])), "save", **forged)

    assert saved.redirect_chain
    assert list(cast.moss_bank.closed_days.all()) == [snow]


def test_schools_hear_of_other_term_dates_for_a_month_that_is_not_charged_yet(cast, now, news_to):
    now.move_to(datetime(2027, 2, 1, 9, tzinfo=UTC))

    for day in 11, 4:
        set_terms(cast.ashworth, [Term(first_day=date(2027, 1, day), last_day=date(2027, 3, 25))], by=cast.officer)

    assert "4 to 8 January, now in term" in news_to(cast.sbm)[-1]


def test_a_school_that_is_shown_a_new_price_agrees_with_its_next_press(cast, sign_in, therapist, add):
    add(cast.moss_bank)
    sharing, client = actions.ask(therapist, by=cast.lender).schools.get(), sign_in(cast.sbm)
    old = client.get(reverse("resources:agree_to_share", args=[sharing.pk]))
    actions.change_price(therapist, rate_pence=50_00, vat_percent=None, by=cast.lender)
    actions.ask(therapist, by=cast.lender)

    new = press(client, old)
    assert not therapist.schools.get().agreed_at
    press(client, new)
    assert therapist.schools.get().agreed_at


@pytest.mark.parametrize(("who", "may_know"), [("officer", False), ("organiser", True)])
def test_emails_about_a_leaver_are_only_on_behalf_of_those_who_may_know(cast, therapist, add, agree, who, may_know):
    add(cast.moss_bank)
    agree()
    by = getattr(cast, who)

    leaving.leave(therapist.person.posts.get(), ends_on=date(2027, 1, 15), successors={}, owners={}, by=by)

    assert Email.objects.sent_by(by).filter(subject__contains="shared").exists() is may_know
    assert "ended this" in Email.objects.to(cast.sbm).latest("pk").text


def test_an_agreed_price_stays_and_a_month_is_charged_once(cast, therapist, add, agree, now):
    add(cast.moss_bank)
    agree()
    refusal = refusal_of(actions.change_price, therapist, rate_pence=50_00, vat_percent=None, by=cast.lender)
    now.move_to("2027-02-15")

    assert refusal == actions.PRICE_IS_AGREED
    assert [len(actions.charge(therapist)) for _ in range(2)] == [1, 0]
