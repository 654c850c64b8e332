"""A school that wasn't there objects from its email, and the owner of an action passes it on or does it."""

import re
from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from playwright.sync_api import expect

from meetings.attendance import actions as attendance
from meetings.decisions import actions as decisions
from meetings.followups import actions as followups
from meetings.minutes import actions as minutes
from outbox.models import Email
from tests import factories
from tests.browser.axe import look
from tests.browser.clicks import follow, go_by, press

pytestmark = [pytest.mark.trial, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def decision(cast):
    """Of a meeting last week at which Moss Bank wasn't. Its head teacher is to do something."""
    day = timezone.localdate() - timedelta(days=7)
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day=str(day))
    meeting.refresh_from_db()
    item = meeting.agenda.create(text="Speech therapy", position=1)
    attendance.record(meeting, cast.moss_bank, is_here=False, by=cast.organiser)
    decision = decisions.record(meeting, text="We share a therapist.", item=item, by=cast.organiser)
    due_on = timezone.localdate() + timedelta(days=7)
    followups.record(
        meeting, text="Ask for three quotes", owner=cast.member, due_on=due_on, item=item, by=cast.organiser
    )
    minutes.send(meeting, by=cast.organiser)
    return decision


def test_a_school_objects_and_the_decision_is_talked_about_again(cast, page, sign_in_page, decision):
    following = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    body = Email.objects.to(cast.member).get().body.replace("\\", "")
    page.goto(re.search(r"/answer/decision/[^?\s]+\?reply=object", body)[0])
    page.get_by_label("If you object: why?").fill("We have our own")
    look(page)
    press(page, "Send")
    expect(page.get_by_text("Your reply is saved")).to_be_visible()

    sign_in_page(page, cast.organiser)
    page.goto(decision.get_absolute_url())
    expect(page.get_by_text("We have our own")).to_be_visible()
    look(page)
    press(page, "Put it on the next agenda")

    assert page.url.endswith(following.get_absolute_url())
    expect(page.get_by_role("heading", name="Again: We share a therapist.")).to_be_visible()


def test_an_action_is_ticked_off_on_the_page_of_its_meeting(cast, page, sign_in_page, decision):
    sign_in_page(page, cast.member)
    page.goto(decision.meeting.get_absolute_url())
    look(page)
    tick = page.get_by_role("button", name="Ask for three quotes")
    go_by(tick)
    expect(tick).to_have_attribute("aria-pressed", "true")
    go_by(tick)
    expect(tick).to_have_attribute("aria-pressed", "false")

    page.goto(reverse("home"))
    follow(page, "Ask for three quotes")
    look(page)
    follow(page, "It’s no longer needed")
    page.get_by_label("Why is it no longer needed?").fill("The council pays")
    look(page)
    press(page, "Drop it")
    expect(page.get_by_text("Dropped: The council pays")).to_be_visible()
