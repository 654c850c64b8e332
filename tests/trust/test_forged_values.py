"""Values that no page of ours sends don't cause an error page."""

import pytest
from django.urls import reverse

from tests import factories
from tests.meetings.changing import move
from tests.pages import press, text


@pytest.mark.django_db
def test_a_broken_address_to_go_to_after_signing_in(client):
    assert client.get(reverse("account_login"), {"next": "//["}).status_code == 200


@pytest.mark.parametrize("field", ["item", "guest"])
def test_a_null_character_in_the_minutes(cast, sign_in, field):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, "2026-11-20")
    url = reverse("meetings:write_minutes", args=[meeting.pk])

    assert "Rowan" in text(sign_in(cast.organiser).post(url, {"do": "save", field: "Ro\0wan"}, follow=True))


def test_a_null_character_in_a_list_of_lines(cast, sign_in):
    sign_in(cast.governor).post(reverse("clusters:declare"), {"interests": "Director of Ro\0wan Ltd since 2019"})

    assert cast.governor.declarations.get().interests == ["Director of Rowan Ltd since 2019"]


def test_a_very_long_number_of_an_agenda_item(cast, sign_in):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    url = reverse("meetings:arrange", args=[meeting.pk])

    assert sign_in(cast.organiser).post(url, {"accept": "9" * 5000}).url == meeting.get_absolute_url()


def test_an_unreadable_day_for_a_meeting_that_has_just_moved(cast, sign_in):
    meeting, client = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane), sign_in(cast.organiser)
    opened = client.get(reverse("move_meeting", args=[meeting.pk]))
    meeting.refresh_from_db()
    move(meeting, hours=24, by=cast.organiser)

    assert "Someone else changed this" in text(press(client, opened, "save", day="x"))
