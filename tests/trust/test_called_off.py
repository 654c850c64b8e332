"""What was called off doesn't look as if it still held."""

from datetime import UTC, date, datetime

from django.urls import reverse

from funding.models import Round
from funding.payments.actions import move
from home.actions import close_group
from ledger import actions as ledger
from meetings import actions as meetings
from meetings.models import Meeting
from meetings.polls import actions as polls
from tests import factories
from tests.funding.conftest import give_money
from tests.ledger.conftest import seven
from tests.pages import text, words
from tests.present import now

__all__ = ["now", "seven"]


def found(client, asked):
    return words(client.get(reverse("search"), {"q": asked}))


def test_search_says_that_a_meeting_was_cancelled(cast, sign_in):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, title="Zebra crossing")
    assert "Cancelled" not in found(sign_in(cast.member), "zebra")

    meetings.cancel(meeting, reason="", by=cast.organiser)

    assert "Cancelled" in found(sign_in(cast.member), "zebra")


def test_search_tells_a_cancelled_invoice_from_its_credit_note(seven, sign_in):
    ledger.cancel(seven.issued(title="Zebra crossing"), reason="Entered twice", by=seven.organiser)

    page = found(sign_in(seven.organiser), "zebra")

    assert (page.count("Cancelled"), page.count("Credit note")) == (1, 1)


def test_an_award_that_was_stopped_says_so(cast):
    money = give_money(cast)
    request = money.award(money.request(), by=cast.organiser)

    move(request, school=None, by=cast.organiser)

    request.refresh_from_db()
    assert request.status == ("No longer needed", "away")


def test_a_panel_whose_meeting_didnt_take_place_can_get_a_new_day(cast, now, sign_in):
    money = give_money(cast)
    request = money.request()
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2026-12-01")
    Round.objects.update(meeting=meeting)
    now.move_to("2026-12-02T09:00Z")

    meetings.record_not_held(meeting, reason="Snow", by=cast.organiser)

    assert not Round.objects.open()
    assert "The panel’s meeting was cancelled" in words(sign_in(cast.member).get(request.get_absolute_url()))
    page = text(sign_in(cast.organiser).get(money.budget.get_absolute_url()))
    assert reverse("funding:change_round", args=[money.round.pk]) in page
    assert "Choose a new day for the panel" in words(sign_in(cast.organiser).get(reverse("to_do")))


def test_closing_a_group_ends_its_polls(cast, news_to):
    times = [(datetime(2027, 1, day, 13, tzinfo=UTC), datetime(2027, 1, day, 15, tzinfo=UTC)) for day in (20, 21)]
    meeting = Meeting(group=cast.cluster, title="Spring", place="Hall", starts_at=times[0][0], ends_at=times[0][1])
    poll = polls.ask(meeting, times=times, answer_by=date(2026, 12, 15), by=cast.organiser)

    close_group(cast.cluster, reason="Merged", by=cast.officer)

    poll.refresh_from_db()
    assert poll.cancelled_at
    assert len(news_to(cast.member)) == 1
