"""A meeting that nobody cancelled here didn't take place."""

from datetime import timedelta

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.urls import reverse

from meetings import actions
from meetings.minutes import actions as minutes
from meetings.models import Meeting, Minutes
from tests.pages import press, submit, text, words
from tests.together import at_once


def test_nobody_is_asked_for_its_minutes_and_everyone_is_told(cast, begun, now, sign_in, news_to):
    now.shift(timedelta(days=15))
    organiser = sign_in(cast.organiser)
    assert Meeting.objects.with_late_minutes().get() == begun
    assert reverse("meetings:not_held", args=[begun.pk]) in text(organiser.get(begun.get_absolute_url()))

    page = submit(organiser, "meetings:not_held", begun.pk, reason="Snow")

    assert "that this meeting didn’t take place: Snow" in words(page)
    assert not Meeting.objects.with_late_minutes()
    assert news_to(cast.member)[-1].endswith("didn’t take place: Snow")


def test_its_agenda_can_go_to_the_next_meeting(cast, begun, draft):
    later = {name: getattr(begun, name) + timedelta(weeks=4) for name in ("starts_at", "ends_at")}
    following = actions.schedule(draft(**later), by=cast.organiser)

    actions.record_not_held(begun, reason="", moves_agenda=True, by=cast.organiser)

    assert [item.text for item in following.agenda.accepted()] == ["Transition", "Moderation"]
    with pytest.raises(ValidationError, match="was cancelled"):
        actions.record_not_held(begun, reason="Again", by=cast.officer)


def test_a_meeting_ahead_is_cancelled_instead(cast, meeting):
    with pytest.raises(ValidationError, match="You can still cancel it"):
        actions.record_not_held(meeting, reason="", by=cast.organiser)


def test_a_meeting_with_minutes_took_place(cast, begun):
    minutes.begin(begun, by=cast.organiser)

    with pytest.raises(ValidationError, match="Someone has recorded who came"):
        actions.record_not_held(begun, reason="", by=cast.organiser)


@pytest.mark.django_db(transaction=True)
def test_it_cant_get_minutes_at_the_same_moment(cast, begun):
    at_once(
        lambda: actions.record_not_held(begun, reason="", by=cast.organiser),
        lambda: minutes.begin(begun, by=cast.organiser),
    )

    assert Minutes.objects.exists() == Meeting.objects.not_cancelled().exists()


@pytest.mark.parametrize(("at", "emails"), [("13:31", 1), ("16:00", 0)])
def test_those_who_may_be_on_their_way_get_an_email(cast, meeting, emails_to, at, emails):
    with time_machine.travel(f"2027-01-14T{at}Z"):
        actions.record_not_held(meeting, reason="Flood", by=cast.organiser)

    assert sum("Flood" in email.text for email in emails_to(cast.member)) == emails


def test_notes_that_were_typed_meanwhile_are_shown_again(cast, begun, sign_in):
    client = sign_in(cast.organiser)
    page = client.get(reverse("meetings:write_minutes", args=[begun.pk]))
    actions.record_not_held(begun, reason="", by=cast.officer)

    shown = text(press(client, page, **{f"note-{begun.agenda.first().pk}": "Zebra crossing", "do": "save"}))

    assert "Zebra crossing" in shown
    assert "Not saved" in shown
