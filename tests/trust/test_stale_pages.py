"""Nobody agrees to something that changed after they read it."""

import re

import pytest
from django.urls import reverse

from funding.models import FundingRequest
from ledger.shares import actions as shares
from partnerships.models import Story
from partnerships.stories import actions as stories
from resources.models import Booking, Resource
from tests import factories
from tests.funding.conftest import give_money
from tests.ledger.conftest import seven
from tests.pages import hidden, press, submit, text, words
from tests.present import now
from tests.resources.conftest import share
from tests.training.changing import change
from tests.training.conftest import course, draft, on, opened
from tests.training.events.typed import publish
from training.models import Event
from training.tickets import actions as tickets

__all__ = ["course", "draft", "now", "on", "opened", "seven", "share"]


def test_nothing_is_awarded_to_a_request_that_was_rewritten_at_the_same_sum(cast, sign_in):
    money = give_money(cast)
    money.sits(cast.organiser, cast.brook_lane, awards_reserve=True)
    request, organiser = money.request(90_000, is_urgent=True), sign_in(cast.organiser)
    said = {
        "seen": hidden(organiser.get(request.get_absolute_url()))["seen"],
        "outcome": "all",
        "reason": "A good plan",
    }
    FundingRequest.objects.update(plan="Buy tablets")

    response = organiser.post(reverse("funding:decide", args=[request.pk]), said)

    assert "The request has changed" in words(response)
    assert not FundingRequest.objects.get().decided_at
    press(organiser, press(organiser, response), "save")
    assert FundingRequest.objects.get().reason == "A good plan"


def test_fetching_the_votes_again_doesnt_count_as_reading_the_request(cast, sign_in):
    money = give_money(cast)
    money.sits(cast.organiser, cast.brook_lane)
    request, organiser = money.request(), sign_in(cast.organiser)
    page = organiser.get(request.get_absolute_url())
    FundingRequest.objects.update(plan="Buy tablets")

    votes = organiser.get(re.search(r'id="votes"[^>]*hx-get="([^"]+)"', text(page))[1], headers={"HX-Request": "true"})

    assert hidden(votes)["seen"] == hidden(page)["seen"] != hidden(organiser.get(request.get_absolute_url()))["seen"]


def test_a_room_isnt_booked_at_a_price_that_nobody_saw(cast, sign_in, share):
    meeting = factories.meeting(cast.cluster, cast.member, cast.moss_bank, day="2027-01-14")
    hall = share(kind="room", name="Hall", needs_approval=False)
    factories.post(cast.member, cast.cluster)
    head = sign_in(cast.member)
    form = head.get(reverse("hold_room", args=[meeting.pk]))
    Resource.objects.update(rate_pence=20_000)

    assert "This has changed" in words(press(head, form, room=hall.pk))
    assert not Booking.objects.exists()


@pytest.mark.parametrize("changes", [{"net_pence": 300_000}, {"minimum": 1}])
def test_places_arent_reserved_at_another_price_for_each(cast, course, sign_in, changes):
    sbm = sign_in(cast.sbm)
    form = sbm.get(reverse("training:reserve", args=[course.pk]))
    change(course, by=cast.organiser, **changes)

    assert "have just changed" in words(press(sbm, form, number=1))
    assert not course.places.exists()


def test_a_guest_sees_a_price_that_was_set_after_they_asked(cast, client):
    event = publish(cast.cluster, by=cast.organiser, is_public="on", programme="")
    ticket = tickets.ask(event, [], name="A Guest", email="guest@private.example")
    form = client.get(reverse("training:ticket", args=[ticket.token]))
    Event.objects.update(price="£45 each")

    assert "£45 each" in words(press(client, form))
    assert not event.tickets.confirmed().exists()


def test_an_author_doesnt_publish_what_someone_else_wrote_meanwhile(cast, sign_in):
    story = Story(group=cast.partnership, title="Reading", text="It works.", school=cast.moss_bank)
    stories.share(story, by=cast.member)
    form = sign_in(cast.member).get(reverse("partnerships:change_story", args=[story.pk]))
    submit(sign_in(cast.lead), "partnerships:change_story", story.pk, text="It failed.")

    assert "It failed." in words(press(sign_in(cast.member), form, reach="public"))
    assert not Story.objects.get().is_public


def test_an_answer_doesnt_go_to_another_question(seven, sign_in, now):
    invoice = seven.asked()
    asked = invoice.shares.get(school=seven.schools[1])
    shares.query(asked, reason="Is VAT included?", by=seven.heads[1])
    organiser = sign_in(seven.organiser)
    seen = re.search(r'name="seen" value="([^"]+)"', text(organiser.get(invoice.get_absolute_url())))[1]
    now.shift(60)
    shares.query(asked, reason="May we pay nothing?", by=seven.heads[1])

    response = organiser.post(
        reverse("ledger:reply", args=[invoice.pk]), {"share": asked.pk, "seen": seen, "reply": "Yes"}
    )

    assert "now asks: “May we pay nothing?”" in words(response)

    shares.query(asked, reason="Will you pay ours?", by=seven.heads[1])
    response = press(organiser, response)
    assert "asks: “Will you pay ours?”" in words(response)
    assert not invoice.shares.get(pk=asked.pk).answer.reply
    press(organiser, response, reply="No")
    assert invoice.shares.get(pk=asked.pk).answer.reply == "No"


def test_a_version_that_was_uploaded_meanwhile_isnt_made_public(cast, sign_in):
    document, organiser = factories.document(cast.cluster, cast.organiser), sign_in(cast.organiser)
    form = organiser.get(reverse("documents:change", args=[document.pk]))
    document.versions.update(number=2)

    assert "This has changed" in words(press(organiser, form, reach="public"))
    document.refresh_from_db()
    assert not document.is_public
