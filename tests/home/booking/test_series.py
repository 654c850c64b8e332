"""Whoever changes from one meeting to a series keeps what they typed."""

from datetime import date

import pytest
from django.urls import reverse

from meetings.models import Meeting
from tests.pages import day_in, press, text

LINK = "https://meet.example/north"


@pytest.fixture
def instead(cast, sign_in):
    """Type into the booking form and ask for a series instead; the page that follows."""
    client, url = sign_in(cast.organiser), reverse("book_meeting", args=[cast.cluster.slug])
    return lambda **typed: press(client, client.get(url), "series", **typed)


def shown(page, *names):
    return [page.context["form"][name].value() for name in names]


def test_the_series_begins_with_what_was_typed(cast, instead):
    typed = {"title": "Heads", "agenda": "Transition\nBudget", "start": "2pm", "end": "3:15pm", "join_link": LINK}

    page = instead(**typed, time="other", where="online")

    assert page.wsgi_request.path == reverse("meetings:book_series", args=[cast.cluster.slug])
    assert shown(page, *typed, "host") == [*typed.values(), "online"]
    assert not Meeting.objects.exists()
    assert "Online" in text(press(page.client, page, which="2", weekday="1", each="month")).partition("<dl")[2]


def test_a_time_and_a_host_that_were_chosen_stay(cast, instead):
    page = instead(time="16:00-17:00", host_school=cast.moss_bank.pk, join_link=LINK)

    assert shown(page, "start", "end", "host") == ["4pm", "5pm", str(cast.moss_bank.pk)]
    assert LINK not in text(page)  # it was hidden, because the meeting was at a school only


def test_schools_take_turns_if_the_suggested_host_was_left(instead):
    assert shown(instead(), "host") == [None]


def test_a_form_with_mistakes_can_be_left(instead):
    assert shown(instead(title="Heads", time="other", start="soon", day="x"), "title", "start") == ["Heads", "soon"]


def test_a_series_that_is_begun_afresh_has_none_of_it(cast, instead):
    page = instead(title="Heads")

    assert shown(page.client.get(page.wsgi_request.path), "title") == ["North cluster meeting"]


@pytest.mark.parametrize(("day", "weekday"), [(7, 0), (10, 3), (12, 1)])
def test_the_weekday_that_was_chosen_stays_unless_it_is_at_the_weekend(instead, day, weekday):
    page = instead(title="", day="other", **day_in("date", date(2026, 12, day)))

    assert int(*shown(page, "weekday")) == weekday
