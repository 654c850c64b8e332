"""An employer or a school makes an everyday mistake about shared staff, and puts it right."""

from datetime import UTC, date, datetime

import pytest
from django.core.exceptions import ValidationError

from resources.models import Absence, SharedPerson, WeeklyTime
from resources.staff import absences, actions, emails
from tests.pages import day_in, press, text, words
from tests.resources.helpers import page

FRIDAYS = {"weekday": 4, "starts": "9am", "ends": "midday"}


@pytest.fixture
def thursdays(cast, add, agree):
    """Moss Bank has agreed to them."""
    time = add(cast.moss_bank)
    agree()
    return time


def fill_in(client, name, row, **typed):
    return press(client, client.get(page(name, row)), **typed)


def test_a_new_time_needs_its_first_day_while_another_is_ending(cast, therapist, thursdays, sign_in, now):
    now.move_to(datetime(2027, 1, 11, 9, tzinfo=UTC))
    actions.end(therapist, [thursdays], last_day=date(2027, 1, 31), by=cast.lender)

    asked = fill_in(sign_in(cast.lender), "add_weekly_time", therapist, schools=cast.moss_bank.pk, **FRIDAYS)

    assert "Enter the first day" in words(asked)
    assert "Only until Sunday 31 January" in words(asked)


@pytest.mark.parametrize(("ends", "advice"), [(True, "choose a first day after Sunday 31"), (False, "add it again")])
def test_a_time_that_is_taken_says_how_to_free_it(cast, therapist, thursdays, sign_in, ends, advice):
    if ends:
        actions.end(therapist, [thursdays], last_day=date(2027, 1, 31), by=cast.lender)
    typed = FRIDAYS | {"weekday": 3, "schools": cast.moss_bank.pk} | day_in("starts_on", date(2027, 1, 11))

    assert advice in words(fill_in(sign_in(cast.lender), "add_weekly_time", therapist, **typed))


def test_an_employer_that_forgets_to_ask_is_reminded_once(cast, therapist, add, news_to):
    def reminders():
        return [line for line in news_to(cast.lender) if emails.STILL_TO_ASK in line]

    add(cast.moss_bank)
    actions.ask(therapist, by=cast.lender)
    assert not reminders()

    add(cast.moss_bank, weekday=4)
    add(cast.moss_bank, weekday=2)

    assert len(reminders()) == 1


@pytest.mark.parametrize("last_day", [date(2027, 2, 12), date(2027, 7, 20)])
def test_the_last_day_changes_until_a_school_agrees(cast, therapist, add, sign_in, last_day):
    add(cast.moss_bank)
    actions.ask(therapist, by=cast.lender)

    fill_in(sign_in(cast.lender), "change_last_day", therapist, **day_in("last_day", last_day))

    assert (SharedPerson.objects.get().last_day, WeeklyTime.objects.get().last_day) == (last_day, last_day)
    assert not therapist.schools.get().asked_at


def test_the_last_day_stays_once_a_school_has_agreed(cast, therapist, thursdays, sign_in):
    refused = sign_in(cast.lender).post(page("change_last_day", therapist), day_in("last_day", date(2027, 7, 20)))

    assert "A school has agreed to these dates" in text(refused)
    assert SharedPerson.objects.get().last_day == therapist.last_day


def test_the_last_day_is_not_before_a_time_begins(cast, therapist, add, sign_in):
    add(cast.moss_bank, starts_on=date(2027, 2, 1))

    refused = fill_in(sign_in(cast.lender), "change_last_day", therapist, **day_in("last_day", date(2027, 1, 20)))

    assert "Choose a day from Monday 1 February" in text(refused)


def test_nothing_ends_without_a_day(cast, therapist, thursdays, sign_in):
    refused = fill_in(sign_in(cast.lender), "stop_sharing", therapist)

    assert not refused.redirect_chain
    assert WeeklyTime.objects.get().ends_on == therapist.ends_on


def test_stopping_says_when_it_deleted_everything(cast, therapist, sign_in):
    done = fill_in(sign_in(cast.lender), "stop_sharing", therapist)

    assert "deleted the price and timetable" in text(done)


def test_ending_the_only_time_does_not_say_that_the_sharing_is_over(cast, therapist, thursdays, emails_to):
    actions.end(therapist, [thursdays], last_day=date(2027, 1, 31), by=cast.lender)

    assert "the timetable changes" in emails_to(cast.sbm)[-1].subject


def test_past_visits_are_listed_before_they_are_lost(cast, therapist, thursdays, sign_in, now, news_to):
    now.move_to(datetime(2027, 1, 29, 9, tzinfo=UTC))
    client, days = sign_in(cast.lender), day_in("starts_on", date(2027, 1, 21)) | day_in("last_day", date(2027, 1, 28))

    asked = fill_in(client, "be_away", therapist, **days)

    assert "Thursday 21 January 9am to midday" in words(asked)
    assert not Absence.objects.exists()
    press(client, asked, "save")
    assert "recorded that you’re away" in news_to(therapist.person)[-1]


def test_an_absence_on_a_day_without_visits_is_refused(cast, therapist, thursdays, sign_in):
    refused = fill_in(sign_in(cast.lender), "be_away", therapist, **day_in("starts_on", date(2027, 1, 13)))

    assert "The timetable has no visit then" in text(refused)


def test_a_school_that_leaves_before_the_start_frees_its_time(cast, therapist, thursdays, add):
    actions.leave(therapist.schools.get(), by=cast.sbm)

    assert add(cast.ferndale) == WeeklyTime.objects.get()


def test_the_person_is_emailed_if_they_are_expected_today_after_all(cast, therapist, thursdays, now, emails_to):
    days = {"starts_on": date(2027, 1, 14), "ends_on": date(2027, 1, 15)}
    absence = absences.be_away(Absence(shared=therapist, school=cast.brook_lane, **days), by=cast.lender)
    now.move_to(datetime(2027, 1, 14, 7, 30, tzinfo=UTC))

    absences.come_after_all(absence, by=cast.lender)

    assert "no longer away" in emails_to(therapist.person)[-1].body


def test_a_sharing_that_is_over_is_not_brought_back(cast, therapist, add, now):
    add(cast.brook_lane)
    now.move_to(datetime(2027, 4, 1, 9, tzinfo=UTC))

    with pytest.raises(ValidationError, match="has ended"):
        actions.change_last_day(therapist, last_day=date(2027, 7, 1), by=cast.lender)


def test_a_job_title_is_corrected_and_the_schools_hear(cast, therapist, thursdays, sign_in, news_to):
    saved = fill_in(sign_in(cast.lender), "correct_name", therapist, job_title="Music therapist", person_name="Ann")

    assert "Bronwen Hughes" in words(saved)
    assert "“Bronwen Hughes, Speech therapist” to “Bronwen Hughes, Music therapist”" in news_to(cast.sbm)[-1]


def test_the_name_of_someone_without_an_account_is_corrected(cast, therapist, add, sign_in, news_to):
    SharedPerson.objects.update(person=None, person_name="Bronwin Hughes")
    add(cast.moss_bank)

    fill_in(sign_in(cast.lender), "correct_name", therapist, person_name="Bronwen Hughes")

    assert str(SharedPerson.objects.get()) == "Bronwen Hughes, Speech therapist"
    assert news_to(cast.sbm) == [], "its school hasn't been asked yet"


def test_a_name_cannot_be_corrected_to_that_of_someone_else_who_is_shared(cast, therapist):
    SharedPerson.objects.update(person=None, person_name="Ann Price")
    other = SharedPerson.objects.get()
    other.pk, other.person_name = None, "Ann Pryce"
    other.save()

    with pytest.raises(ValidationError, match="Someone with this name is already shared"):
        actions.correct(other, job_title="Speech therapist", person_name="Ann Price", by=cast.lender)
