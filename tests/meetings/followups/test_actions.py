"""Who does what is written into the draft of the minutes."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError

from meetings.followups.actions import change, record, remove
from meetings.models import Followup

BY = date(2027, 1, 28)


def test_an_action_is_recorded_once_however_often_it_is_pressed(cast, begun):
    given = {"text": "Ask for three quotes", "owner": cast.member, "due_on": BY, "by": cast.organiser}

    assert record(begun, **given) == record(begun, **given)
    assert Followup.objects.get().accepted_at is None


def test_whoever_takes_it_on_has_accepted_it(cast, begun, news_to):
    followup = record(begun, text="Ask for three quotes", owner=cast.organiser, due_on=BY, by=cast.organiser)
    assert followup.accepted_at

    change(followup, text="Ask for two quotes", owner=cast.member, due_on=BY, by=cast.organiser)

    followup.refresh_from_db()
    assert (followup.text, followup.owner, followup.accepted_at) == ("Ask for two quotes", cast.member, None)
    assert news_to(cast.member) == []
    assert change(followup, text="Ask for two quotes", by=cast.organiser).owner is None
    remove(followup, by=cast.organiser)
    assert not Followup.objects.exists()


@pytest.mark.parametrize(
    ("changed", "problem"),
    [({"owner": "outsider"}, "can’t see this meeting"), ({"due_on": date(2027, 1, 13)}, "a day after the meeting")],
)
def test_it_needs_someone_who_sees_the_meeting_and_a_day_after_it(cast, begun, changed, problem):
    given = {"owner": "member", "due_on": BY} | changed

    with pytest.raises(ValidationError, match=problem):
        record(begun, text="Ask", owner=getattr(cast, given["owner"]), due_on=given["due_on"], by=cast.organiser)


def test_an_action_that_is_due_far_ahead_has_its_year():
    assert Followup(due_on=date(2027, 1, 5)).state == "Due 5 January"
    assert Followup(due_on=date(2027, 11, 18)).state == "Due 18 November 2027"
