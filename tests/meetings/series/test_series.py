"""Booking meetings by a pattern."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from icalendar import Calendar

from clusters.models import School
from meetings import actions
from meetings.models import Meeting, Term
from meetings.series.actions import book
from meetings.series.pattern import HALF_TERM, MONTH, Pattern
from tests import factories
from tests.meetings.changing import move
from tests.pages import confirm, day_in, press, submit, text, words
from tests.together import at_once

TERMS = [
    (date(2026, 10, 31), date(2026, 12, 18)),
    (date(2027, 1, 4), date(2027, 2, 12)),
    (date(2027, 2, 22), date(2027, 2, 26)),
]


@pytest.fixture
def terms(cast):
    """The half terms of Ashworth: the last is only a week long."""
    for first, last in TERMS:
        cast.ashworth.terms.create(first_day=first, last_day=last)


@pytest.fixture
def dates(cast, terms, sign_in):
    """The page that shows the dates of "second Tuesday of each half term", and whose browser it is in."""
    client = sign_in(cast.organiser)
    page = client.get(reverse("meetings:book_series", args=[cast.cluster.slug]))
    typed = {"title": "Heads", "which": "2", "weekday": "1", "each": HALF_TERM, "start": "1:30pm", "end": "3pm"}
    return client, press(client, page, **typed, host="turns", agenda="Transition")


def test_the_dates_come_first_with_what_is_left_out_and_why(dates):
    _, page = dates

    shown = text(page)

    assert "Second Tuesday of each half term" in shown
    assert "Tuesday 12 January 2027" in shown
    assert "The half term from Monday 22 February has no second Tuesday" in shown
    assert "Book 1 meeting" in shown
    assert not Meeting.objects.exists()


def test_where_no_date_is_left_the_form_stays(cast, terms, sign_in):
    client = sign_in(cast.organiser)
    page = client.get(reverse("meetings:book_series", args=[cast.cluster.slug]))

    refused = press(client, page, title="Heads", start="1:30pm", end="3pm", until_year="2025")

    assert "No dates are left" in refused.context["form"].errors["until"][0]
    assert 'value="Heads"' in text(refused)


def test_a_fact_that_is_added_to_meetings_is_asked_for_kept_and_sent(cast, terms, sign_in, emails_to, monkeypatch):
    monkeypatch.setattr(Meeting, "FACTS", [*Meeting.FACTS, "place"])
    client = sign_in(cast.organiser)
    page = client.get(reverse("meetings:book_series", args=[cast.cluster.slug]))
    assert "Room or place" in text(page)

    checked = press(client, page, start="1:30pm", end="3pm", place="Behind the gym")
    confirm(client, checked)

    assert "Room or place, each time Behind the gym" in words(checked)
    assert Meeting.objects.get().place == "Behind the gym"
    assert "Room or place: Behind the gym" in emails_to(cast.member)[0].body


def test_holidays_are_left_out():
    first_friday = Pattern(1, 4, MONTH)

    days, left_out = first_friday.days(
        date(2026, 12, 1), date(2027, 2, 28), terms=[], closed={date(2027, 1, 1): "bank holiday"}
    )

    assert days == [date(2026, 12, 4), date(2027, 2, 5)]
    assert left_out == ["Friday 1 January: bank holiday"]


@pytest.mark.parametrize(("which", "day"), [(1, 5), (4, 26), (-1, 9)])
def test_a_week_is_counted_within_the_half_term(which, day):
    last = date(2027, 2, 12) if which == -1 else date(2027, 1, 31)

    assert Pattern(which, 1, HALF_TERM).in_period(date(2027, 1, 4), last).day == day


def test_schools_take_turns_and_each_person_gets_one_email(cast, sign_in, terms, told, emails_to):
    client = sign_in(cast.organiser)
    page = client.get(reverse("meetings:book_series", args=[cast.cluster.slug]))
    typed = {"which": "1", "weekday": "2", "each": MONTH, "start": "1:30pm", "end": "3pm", "host": "turns"}
    until = {"until_day": "28", "until_month": "2", "until_year": "2027"}

    booked = confirm(client, press(client, page, title="Heads", **typed, **until))

    assert "everyone gets one email with all of them" in text(booked)
    first, second, third = Meeting.objects.order_by("starts_at")
    assert first.host_school != second.host_school != third.host_school
    assert told() == {user.email: ["Heads: 3 dates"] for user in (cast.organiser, cast.member)}
    asked = [emails_to(user)[0].body.count("Are you coming?") for user in (cast.organiser, cast.member)]
    assert asked == [0, 3]
    assert ["we’ll ask again" in emails_to(user)[0].body for user in (cast.organiser, cast.member)] == [False, True]
    assert "because you booked the meetings" in emails_to(cast.organiser)[0].body
    assert emails_to(cast.member)[0].expires_at == third.ends_at
    ((_, _, file),) = emails_to(cast.member)[0].attachments
    assert [event["UID"] for event in Calendar.from_ical(file).walk("VEVENT")] == [
        str(each.uid) for each in (first, second, third)
    ]

    move(first, by=cast.organiser)
    third.refresh_from_db()
    assert third.version == 1
    told()
    actions.invite_newcomers(second)
    assert told() == {}


def test_a_second_series_warns_of_the_first_and_its_hosts_still_take_turns(cast, sign_in, terms):
    client, url = sign_in(cast.organiser), reverse("meetings:book_series", args=[cast.cluster.slug])
    typed = {"which": "1", "weekday": "2", "each": MONTH, "start": "1:30pm", "end": "3pm", "host": "turns"}
    typed |= {"until_day": "28", "until_month": "2", "until_year": "2027"}
    confirm(client, press(client, client.get(url), **typed))

    again = press(client, client.get(url), **typed | {"start": "2pm"})

    assert "2 schools have another meeting at that time on Wednesday 6 January." in text(again)
    first, second, third = (where for _, where in again.context["rows"])
    assert first != second != third


def test_a_longer_series_books_only_the_new_dates(cast, sign_in):
    client = sign_in(cast.organiser)
    typed = {"which": "3", "weekday": "1", "each": MONTH, "start": "1:30pm", "end": "3pm", "host": "turns"}
    for until in (date(2027, 1, 31), date(2027, 3, 31)):
        checked = submit(client, "meetings:book_series", cast.cluster.slug, **typed, **day_in("until", until))
        confirm(client, checked)

    assert "Left out. Tuesday 19 January: the group already meets at that time" in words(checked)
    assert [each.starts_at.month for each in Meeting.objects.order_by("starts_at")] == [12, 1, 2, 3]


def test_a_school_that_is_proposed_to_close_takes_no_turn_afterwards(cast, sign_in):
    School.objects.filter(pk=cast.moss_bank.pk).update(status="closing", closes_on=date(2026, 12, 31))
    client = sign_in(cast.organiser)
    typed = {"each": MONTH, "start": "1:30pm", "end": "3pm", "host": "turns", **day_in("until", date(2027, 4, 30))}

    confirm(client, submit(client, "meetings:book_series", cast.cluster.slug, **typed))

    assert {each.host_school for each in Meeting.objects.filter(starts_at__year=2027)} == {cast.brook_lane}
    always = shown(client, cast.cluster, host=str(cast.moss_bank.pk))
    assert "Moss Bank Primary School is due to close before Tuesday 19 January." in always


@pytest.mark.django_db(transaction=True)
def test_two_people_who_book_the_same_series_at_once_book_it_once(cast, draft):
    people = [cast.organiser, cast.of_cluster.chair]

    at_once(*[lambda by=by: book([draft()], pattern="Monthly", by=by) for by in people])

    assert Meeting.objects.count() == 1


def shown(client, group, **typed):
    """What the page says of the third Tuesday of each month, or what else is `typed`."""
    usual = {"title": "Heads", "which": "3", "weekday": "1", "each": MONTH, "start": "1:30pm", "end": "3pm"}
    return words(press(client, client.get(reverse("meetings:book_series", args=[group.slug])), **usual | typed))


def test_a_college_that_stays_open_brings_no_meeting_into_the_holidays(cast, terms, sign_in):
    assert cast.college

    assert "Left out. Tuesday 16 February" in shown(sign_in(cast.organiser), cast.cluster)


def test_a_long_weekend_does_not_end_a_half_term():
    terms = [Term(first_day=date(2027, 4, 12), last_day=date(2027, 4, 29))]
    terms += [Term(first_day=date(2027, 5, 4), last_day=date(2027, 5, 28))]

    found = Pattern(2, 1, HALF_TERM).days(date(2027, 4, 1), date(2027, 5, 28), terms=terms, closed={})

    assert found == ([date(2027, 4, 20)], [])


def test_the_page_says_that_it_has_no_term_dates(cast, sign_in):
    assert "We don’t have the term dates. Choose “Each month”" in shown(
        sign_in(cast.organiser), cast.cluster, each=HALF_TERM
    )


def test_the_page_says_where_the_term_dates_end(cast, terms, sign_in):
    said = shown(sign_in(cast.organiser), cast.cluster, each=HALF_TERM, until_month=7)

    assert "We don’t have the term dates after Friday 26 February 2027" in said


def test_a_host_where_nobody_has_signed_up_is_named_once(cast, terms, sign_in):
    factories.membership(cast.cluster, factories.school("Dale Primary School"))

    page = shown(sign_in(cast.organiser), cast.cluster, host="turns")

    assert page.count("gets an invitation yet") == 1
    assert "Nobody at Dale Primary School" in page


def test_without_schools_nobody_takes_turns(cast, sign_in):
    party = factories.working_party(cast.partnership)
    factories.post(cast.lead, party)

    assert "Schools take turns" not in shown(sign_in(cast.lead), party, host="turns")


def test_a_february_break_of_two_days_ends_a_half_term():
    terms = [Term(first_day=date(2027, 1, 4), last_day=date(2027, 2, 10))]
    terms += [Term(first_day=date(2027, 2, 15), last_day=date(2027, 3, 24))]

    found = Pattern(2, 1, HALF_TERM).days(date(2027, 1, 1), date(2027, 3, 24), terms=terms, closed={})

    assert found == ([date(2027, 1, 12), date(2027, 2, 23)], [])


@pytest.mark.parametrize(
    ("first", "said"),
    [(date(2026, 11, 24), ["We don’t have the term dates before Monday 12 April 2027"]), (date(2027, 3, 27), [])],
)
def test_terms_that_are_missing_before_the_first_are_named_but_not_holidays(first, said):
    terms = [Term(first_day=date(2027, 4, 12), last_day=date(2027, 5, 28))]

    assert Pattern(2, 1, HALF_TERM).days(first, date(2027, 5, 28), terms=terms, closed={})[1] == said


def test_a_term_that_is_missing_between_two_others_is_named():
    terms = [Term(first_day=date(2026, 11, 2), last_day=date(2026, 12, 18))]
    terms += [Term(first_day=date(2027, 4, 12), last_day=date(2027, 5, 28))]

    _, left_out = Pattern(2, 1, HALF_TERM).days(date(2026, 11, 1), date(2027, 5, 28), terms=terms, closed={})

    assert left_out == ["We don’t have the term dates between Friday 18 December 2026 and Monday 12 April 2027"]


@pytest.mark.parametrize(
    ("ends", "begins", "meetings", "sentences"),
    [
        pytest.param(date(2027, 4, 30), date(2027, 5, 4), 1, 0, id="May Day"),
        pytest.param(date(2027, 5, 27), date(2027, 6, 1), 1, 0, id="two days in May"),
        pytest.param(date(2027, 2, 12), date(2027, 2, 16), 2, 0, id="one day in February"),
        pytest.param(date(2025, 10, 29), date(2025, 11, 3), 2, 0, id="Halloween in Northern Ireland"),
        pytest.param(date(2027, 2, 12), date(2027, 4, 12), 2, 1, id="a half term is missing"),
        pytest.param(date(2027, 6, 30), date(2027, 9, 1), 2, 0, id="a long summer"),
    ],
)
def test_what_lies_between_two_terms(ends, begins, meetings, sentences):
    first, last = ends - timedelta(weeks=5), begins + timedelta(weeks=7)
    terms = [Term(first_day=first, last_day=ends), Term(first_day=begins, last_day=last)]

    days, left_out = Pattern(2, 1, HALF_TERM).days(first, last, terms=terms, closed={})

    assert (len(days), len(left_out)) == (meetings, sentences)


def test_a_school_that_is_leaving_takes_no_turn_afterwards(cast, sign_in):
    cast.moss_bank.memberships.filter(group=cast.cluster).update(ends_on=date(2027, 1, 1))
    client = sign_in(cast.organiser)
    typed = {"each": "month", "start": "1:30pm", "end": "3pm", "host": "turns", **day_in("until", date(2027, 4, 30))}
    shown = submit(client, "meetings:book_series", cast.cluster.slug, **typed)
    confirm(client, shown)
    assert Meeting.objects.count() == 5
    assert not Meeting.objects.filter(host_school=cast.moss_bank, starts_at__year=2027)
    typed |= {"start": "2pm", "host": str(cast.moss_bank.pk)}
    always = submit(client, "meetings:book_series", cast.cluster.slug, **typed)
    assert "Moss Bank Primary School will have left the group by" in words(always)


def test_a_series_in_the_night_is_queried(cast, terms, sign_in):
    client = sign_in(cast.organiser)
    typed = {"title": "Heads", "which": "2", "weekday": "1", "each": HALF_TERM, "start": "1:30am", "end": "3pm"}

    page = press(client, client.get(reverse("meetings:book_series", args=[cast.cluster.slug])), **typed, host="turns")

    assert "starts at 1:30am. Check that this is the time you mean" in text(page)
