"""Answering a meeting on a phone: one press on the home page or the meeting's own, two from the email."""

import re

import pytest
from playwright.sync_api import expect

from meetings import emails
from meetings.models import Answer
from outbox.models import Email
from outbox.rendering import text_of
from tests import factories
from tests.browser.axe import look
from tests.browser.clicks import press, stay_and_click

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def meeting(cast):
    return factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)


@pytest.mark.parametrize(
    ("is_home", "said_beside"), [(True, "Your replies"), (False, "1 of 2 schools is coming")], ids=["home", "meeting"]
)
def test_one_press_answers_in_place_and_keeps_the_focus(open_page, sign_in_page, cast, meeting, is_home, said_beside):
    page = sign_in_page(open_page(390), cast.member)
    page.set_viewport_size({"width": 390, "height": 844})
    page.goto("/" if is_home else meeting.get_absolute_url())
    look(page)
    page.evaluate("window.isStillThisPage = true")

    coming = page.get_by_role("button", name="Coming", exact=True)
    expect(coming).to_be_in_viewport()
    stay_and_click(page.get_by_role("button", name="Can’t come"))
    stay_and_click(page.get_by_role("button", name="Undo your answer"))
    expect(coming).to_be_focused()
    assert not Answer.objects.exists()
    stay_and_click(coming)

    expect(page.get_by_role("status")).to_contain_text("You’re coming")
    expect(page.get_by_text(said_beside)).to_be_visible()
    expect(page.locator("summary", has_text="Change")).to_be_focused()
    assert page.evaluate("window.isStillThisPage")
    assert Answer.objects.get().choice == "coming"

    page.keyboard.press("Enter")
    stay_and_click(page.get_by_role("button", name="Can’t come"))
    expect(page.get_by_role("status")).to_contain_text("You can’t come")
    assert page.title().startswith("Home" if is_home else str(meeting))
    look(page)


def test_without_scripts_the_same_press_leads_back_to_the_card(open_page, sign_in_page, cast, meeting):
    page = sign_in_page(open_page(390, java_script_enabled=False), cast.member)
    page.goto("/")

    press(page, "Coming", exact=True)

    expect(page.get_by_role("status")).to_be_in_viewport()


def test_two_presses_answer_from_the_email(open_page, live_server, cast, meeting):
    meeting.refresh_from_db()
    emails.invitation(meeting, by=cast.organiser)
    text = text_of(Email.objects.get(recipient=cast.member).body)
    button = re.search(r"Sending someone: http://localhost:8000(\S+)", text)[1]
    page = open_page(390)

    page.goto(live_server.url + button)  # the first press
    look(page)
    press(page, "We’re sending someone")

    expect(page.get_by_role("heading", name="You’re sending someone")).to_be_visible()
    look(page)
    assert Answer.objects.get().choice == "sending"
