"""Whoever says when they are away is reminded of their places on courses."""

from datetime import UTC, date, datetime

from meetings.models import Answer
from tests import factories
from tests.pages import confirm, day_in, send, words
from tests.training.conftest import draft, now, on, opened
from tests.training.named_place import place
from training.models import Place

__all__ = ["draft", "now", "on", "opened", "place"]

STAYS = "Managing safely, Thursday 21 January: your place stays booked."


def away(client, first, last):
    days = day_in("first", date(2027, 1, first)) | day_in("last", date(2027, 1, last))
    return send(client, "/meetings/away/", **days)


def test_a_place_is_named_beside_the_meetings_and_stays(cast, sign_in, place):
    factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2027-01-20")
    client = sign_in(cast.member)

    asked = away(client, 18, 21)
    confirm(client, asked)

    assert "You’ll miss 1 meeting" in words(asked)
    assert STAYS in words(asked)
    assert Answer.objects.get().choice == "cant_come"
    assert Place.objects.held().get().person == cast.member


def test_a_place_is_named_without_any_meeting(cast, sign_in, place):
    said = words(away(sign_in(cast.member), 21, 21))

    assert STAYS in said
    assert "You’re not expected at any meetings" in said
    assert "Check the dates" not in said


def test_other_days_and_other_peoples_places_are_not(cast, sign_in, place):
    assert "Managing safely" not in words(away(sign_in(cast.member), 15, 20))
    assert "Managing safely" not in words(away(sign_in(cast.sbm), 14, 21))


def test_a_day_that_is_over_is_not_named_and_a_course_that_has_begun_cannot_be_cancelled(cast, sign_in, place, now):
    now.move_to(datetime(2027, 1, 15, 9, tzinfo=UTC))

    said = words(away(sign_in(cast.member), 11, 22))

    assert f"{STAYS} Tell whoever booked it." in said
    assert "Cancel it" not in said
    assert "Managing safely" not in words(away(sign_in(cast.member), 11, 15))


def test_a_place_can_be_opened_from_here(cast, sign_in, place):
    client, url = sign_in(cast.member), place.get_absolute_url()

    assert f'<a href="{url}">See your place</a>' in away(client, 21, 21).text
    assert client.get(url).status_code == 200
