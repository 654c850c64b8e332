"""What people agreed to doesn't become something else without their hearing of it."""

from datetime import UTC, date, datetime, timedelta

import pytest
from django.core.exceptions import ValidationError

from clusters.models import HistoryLine
from funding.panel import actions as panel
from home.actions import close_group
from home.rooms import actions as rooms
from ledger import actions as ledger
from ledger.funds.actions import open_fund
from ledger.models import Fund, SharedInvoice
from ledger.shares import actions as shares
from meetings.agenda import actions as agenda
from meetings.attendance import actions as attendance
from meetings.minutes import actions as minutes
from outbox.actions import choose_summary
from partnerships.models import Story
from partnerships.stories import actions as stories
from resources.bookings import actions as bookings
from resources.models import Booking, Resource
from tests import factories
from tests.funding.conftest import give_money
from tests.pages import day_in, submit, words
from tests.present import now
from tests.resources.conftest import minibus, share
from tests.resources.helpers import at
from tests.training.conftest import course, draft, on, opened, reserve, session
from tests.training.events.typed import publish
from training import actions as courses
from training.costs import actions as costs
from training.places import actions as places
from training.sessions import actions as session_actions
from training.tickets import actions as tickets

__all__ = ["course", "draft", "minibus", "now", "on", "opened", "reserve", "session", "share"]

AFTER_THE_FREE_DAY = datetime(2026, 12, 12, 9, tzinfo=UTC)


@pytest.fixture
def story(cast):
    new = Story(group=cast.partnership, kind="problem", title="Our trouble", text="A colleague is off sick")
    return stories.share(new, by=cast.member)


@pytest.fixture
def item(cast):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2027-01-14")
    return meeting.agenda.create(text="Share a minibus", position=1)


def test_only_its_author_makes_a_story_public(cast, sign_in, client, story):
    refused = submit(sign_in(cast.lead), "partnerships:change_story", story.pk, reach="public")
    assert f"Only {cast.member}, who shared it" in words(refused)
    assert client.get(story.get_absolute_url()).status_code == 302

    submit(sign_in(cast.member), "partnerships:change_story", story.pk, reach="public")
    assert client.get(story.get_absolute_url()).status_code == 200


def test_nobody_else_makes_a_story_public_while_its_group_is_closed(cast, story):
    story.group, story.reach = close_group(cast.partnership, reason="A pause", by=cast.lead), "public"

    with pytest.raises(ValidationError, match="can make it public"):
        stories.change(story, seen=story.version, by=cast.lead)


def test_the_author_hears_that_someone_changed_their_story(cast, sign_in, story, news_to):
    submit(sign_in(cast.lead), "partnerships:change_story", story.pk, text="We failed")

    assert news_to(cast.member)[-1].endswith("changed your story")


def test_a_school_keeps_the_last_free_day_that_it_was_promised(cast, sign_in, opened, on, now):
    course = opened(on(14), on(21))
    session = course.sessions.earliest("starts_at")
    (place,) = places.reserve(course, cast.moss_bank, session=session, by=cast.sbm)

    submit(sign_in(cast.organiser), "training:change", course.pk, **day_in("free_until", date(2026, 11, 1)))
    session_actions.cancel_session(session, reason="Snow", by=cast.organiser)
    now.move_to(datetime(2026, 12, 11, 9, tzinfo=UTC))

    assert "for free until Friday 11 December" in words(sign_in(cast.sbm).get(course.get_absolute_url()))
    assert not places.cancel(place, by=cast.sbm).still_pays


def test_a_higher_price_lets_a_school_cancel_free(cast, sign_in, course, reserve, now, emails_to):
    (place,) = reserve(cast.moss_bank)
    now.move_to(AFTER_THE_FREE_DAY)

    submit(sign_in(cast.organiser), "training:change", course.pk, net_pence="5000", vat_pence="1000")

    assert "for free until Wednesday 16 December" in emails_to(cast.sbm)[-1].text
    assert not places.cancel(place, by=cast.sbm).still_pays


def test_but_not_after_the_course(cast, sign_in, course, reserve, now, news_to):
    reserve(cast.moss_bank)
    course.places.update(session=None)
    now.move_to(datetime(2027, 2, 1, 9, tzinfo=UTC))

    submit(sign_in(cast.organiser), "training:change", course.pk, net_pence="1260")

    assert "for free" not in news_to(cast.sbm)[-1]
    assert not course.places.get().is_free_to_cancel


@pytest.mark.parametrize(("typed", "is_free"), [(day_in("date", date(2027, 3, 10)), True), ({"room": "Gym"}, False)])
def test_so_does_another_day(cast, sign_in, session, reserve, now, emails_to, typed, is_free):
    (place,) = reserve(cast.moss_bank)
    now.move_to(AFTER_THE_FREE_DAY)

    submit(sign_in(cast.organiser), "training:change_session", session.pk, **typed)

    assert ("cancel for free by Wednesday 16 December" in emails_to(cast.sbm)[-1].text) == is_free
    assert places.cancel(place, by=cast.sbm).still_pays != is_free


def test_whoever_booked_hears_that_it_is_something_else_now(cast, sign_in, minibus, news_to):
    booking = Booking(resource=minibus, school=cast.moss_bank, purpose="Swim", starts_at=at(14, 10), ends_at=at(14, 12))
    bookings.book(booking, by=cast.sbm)
    lender = sign_in(cast.lender)

    submit(lender, "resources:change", minibus.pk, name="Car", shared_with=[cast.cluster.pk])

    assert news_to(cast.sbm)[-1].endswith("changed what Moss Bank booked: “Name” is now Car")


def test_a_request_for_more_money_is_announced_again(cast, sign_in, news_to):
    money = give_money(cast)
    money.sits(cast.third, cast.ferndale)
    request = money.request(1000_00, kind="project", partners=[cast.brook_lane])
    panel.vote(request, person=cast.third, is_for=True, by=cast.third)
    typed = {"line-0-each_pence": "8000", "partners": [cast.brook_lane.pk]}
    submit(sign_in(cast.member), "funding:write", request.pk, step="save", partners=typed["partners"])
    assert request.votes.exists()  # nothing has changed

    submit(sign_in(cast.member), "funding:write", request.pk, step="save", **typed)

    choose_summary(cast.third.pk, is_wanted=False)
    assert news_to(cast.third)[-1].endswith("Please vote again")
    assert "£8,000.00. If Brook Lane doesn’t take part" in news_to(cast.organiser)[-1]
    assert HistoryLine.objects.latest("pk").text.startswith("changed a request")


def test_whoever_gave_a_view_hears_that_the_item_is_reworded(cast, sign_in, item, news_to):
    agenda.give_views(item.meeting, cast.moss_bank, {item.pk: "We are in favour"}, by=cast.member)

    submit(sign_in(cast.organiser), "meetings:change_item", item.pk, text="Join the trust")

    assert "changed “Share a minibus” to “Join the trust”" in news_to(cast.member)[-1]


def test_minutes_show_what_changed_after_they_went_out(cast, sign_in, item, now, news_to):
    now.move_to(datetime(2027, 1, 14, 16, tzinfo=UTC))
    minutes.write(item.meeting, {item.pk: ("", "No.")}, by=cast.organiser)
    page = minutes.send(item.meeting, by=cast.organiser).get_absolute_url()
    assert "after the minutes went out" not in words(sign_in(cast.member).get(page))
    now.move_to(datetime(2027, 3, 1, 9, tzinfo=UTC))

    for texts in (("No.", "Yes"), ("Yes", "Yes, gladly.")):
        minutes.write(item.meeting, {item.pk: texts}, by=cast.organiser)
    attendance.record(item.meeting, cast.moss_bank, is_here=True, by=cast.organiser)

    assert "after the minutes went out" in words(sign_in(cast.member).get(page))
    assert HistoryLine.objects.filter(text__endswith="after they went out").count() == 1
    assert "now say that Moss Bank was there" in news_to(cast.member)[-1]
    attendance.record(item.meeting, cast.moss_bank, is_here=False, by=cast.organiser)
    assert "was there" not in str(news_to(cast.member))


def test_members_hear_of_new_readers_and_of_a_new_constitution(cast, sign_in, news_to):
    submit(sign_in(cast.officer), "clusters:edit_group", cast.cluster.slug, seats=["head", "governor"])
    submit(sign_in(cast.lead), "partnerships:constitution", cast.partnership.slug, constitution="Two years’ notice")

    readers, constitution = news_to(cast.member)[-2:]
    assert "who can read its earlier meetings" in readers
    assert constitution.endswith("changed the constitution")


def test_a_higher_price_can_be_refused_while_the_invoice_is_a_draft(cast, sign_in, course, reserve, now, emails_to):
    (place,) = reserve(cast.moss_bank)
    now.move_to(AFTER_THE_FREE_DAY)
    cost = {"net_pence": 10_000, "vat_pence": 0}
    invoice = costs.share_cost(course, split=costs.BOOKED, payer=cast.brook_lane, by=cast.organiser, **cost)

    submit(sign_in(cast.organiser), "training:change", course.pk, net_pence="5000", vat_pence="1000")
    assert "changed the course" in emails_to(cast.sbm)[-1].text
    assert "for free until" not in emails_to(cast.sbm)[-1].text  # not while the invoice names its place
    ledger.withdraw(invoice, by=cast.organiser)

    assert not places.cancel(place, by=cast.sbm).still_pays


def test_the_others_are_asked_again_if_an_organiser_lowers_their_own_schools_fee(cast, told):
    fund = open_fund(Fund(group=cast.cluster, name="Cluster fund"), by=cast.organiser)
    fee = SharedInvoice(group=cast.cluster, title="Fee", net_pence=200_000, split="equal", into_fund=fund)
    fee = ledger.add(fee, parts={cast.moss_bank: 1, cast.brook_lane: 1}, payers={}, by=cast.organiser)
    shares.agree(fee.shares.for_guard().get(school=cast.moss_bank), by=cast.sbm)
    told()

    fee.net_pence = 100_000
    ledger.redraft(fee, parts={cast.moss_bank: 1}, payers={}, by=cast.organiser)

    assert cast.sbm.email in told()
    with pytest.raises(ValidationError, match="Wait for"):
        ledger.issue(fee, by=cast.organiser)


def test_a_booking_is_not_made_longer_at_a_price_that_no_longer_holds(cast, share):
    bus = share(rate_pence=None, rate_unit="", needs_approval=False)
    booking = Booking(resource=bus, school=cast.moss_bank, purpose="Trip", starts_at=at(14, 10), ends_at=at(14, 11))
    booking = bookings.book(booking, by=cast.sbm)
    Resource.objects.update(rate_pence=5000, rate_unit="hour")

    booking.starts_at, booking.ends_at = at(28, 8), at(28, 9)
    booking = bookings.move(booking, seen=booking.version, by=cast.sbm)
    booking.ends_at = at(28, 17)
    with pytest.raises(ValidationError, match="The price has risen"):
        bookings.move(booking, seen=booking.version, by=cast.sbm)


def test_another_school_does_not_get_a_hall_without_approval_by_moving_its_meeting(cast, share):
    meeting = factories.meeting(cast.cluster, cast.member, cast.brook_lane, day="2027-01-14")
    rooms.hold(meeting, share(kind="room", name="Hall", needs_approval=True), by=cast.organiser)

    meeting.refresh_from_db()
    meeting.ends_at -= timedelta(minutes=15)
    rooms.change(meeting, seen=meeting.version, by=cast.member)
    assert Booking.objects.live().exists()

    meeting.refresh_from_db()
    meeting.starts_at, meeting.ends_at = at(21, 8), at(21, 17)
    rooms.change(meeting, seen=meeting.version, by=cast.member)

    assert not Booking.objects.live().exists()


def test_a_further_session_goes_to_the_waiting_list_first(cast, opened, on, now):
    course = opened(on(14), maximum=2, minimum=1)
    places.reserve(course, cast.brook_lane, number=2, by=cast.organiser)
    (waiting,) = places.reserve(course, cast.moss_bank, by=cast.sbm)
    now.move_to("2027-01-15T09:00Z")
    course.maximum = 3
    courses.change(course, seen=course.version, by=cast.organiser)

    session_actions.add_session(on(28, course=course), by=cast.organiser)

    waiting.refresh_from_db()
    assert waiting.is_held


def test_a_stranger_gets_no_ticket_once_an_event_is_private(cast, sign_in):
    event = publish(cast.cluster, by=cast.organiser, is_public="on", programme="")
    addresses = "stranger@private.example", cast.outsider.email
    asked = [tickets.ask(event, [], name="A Stranger", email=email) for email in addresses]
    submit(sign_in(cast.organiser), "training:change_event", event.pk, is_public="")

    for ticket in asked:
        with pytest.raises(ValidationError, match="now only for"):
            tickets.confirm(ticket)
