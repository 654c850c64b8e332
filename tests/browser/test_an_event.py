"""A conference from its plan to what people say of it: a parent books on a phone without an account, with real mail."""

from datetime import timedelta

import pytest
from django.core.cache import cache
from django.urls import reverse
from django.utils import timezone
from playwright.sync_api import expect

from common import school_days
from tests.browser.axe import PHONE, assert_fits, assert_summary_links_focus, look
from tests.browser.clicks import follow, press
from tests.browser.post_office import calendar_in, link_in
from training.feedback import actions as feedback
from training.models import Event, Session

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db(transaction=True)]

PROGRAMME = """9am Tea
11am Twenty words a week, Kasia Nowak, room 4 (24 places)
11am When a child says nothing, Hassan Ali, room 7 (12 places)"""
PARENT = "pat@parents.example"


def test_a_conference(open_page, sign_in_page, mail, cast):
    cache.clear()  # It counts the bookings of each address, and outlives a test.
    organiser, parent = sign_in_page(open_page(PHONE), cast.organiser), open_page(PHONE)

    plan(organiser, cast.cluster)
    publish(organiser, mail, cast.member)
    book(parent, mail)
    check_in(organiser)
    say_how_it_was(parent, mail)


def plan(page, group):
    day = school_days.after(timezone.localdate(), 20)
    page.goto(reverse("training:group", args=[group.slug]))
    press(page, "Plan an event")
    look(page)
    press(page, "See the page")
    assert_summary_links_focus(page)
    for label, text in {
        "What is it called?": "Every child talks",
        "What kind of event is it?": "Conference",
        "Day": str(day.day),
        "Month": str(day.month),
        "Year": str(day.year),
        "Start time": "9am",
        "End time": "3pm",
        "Where is it?": "Northmoor College",
        "How many people can come?": "80",
        "Programme": PROGRAMME,
        "Who is speaking?": "Kasia Nowak, Whinfield Academy",
    }.items():
        page.get_by_role("textbox", name=label).fill(text)
    page.get_by_role("checkbox", name="Anyone else can book too").check()
    press(page, "See the page")
    expect(page.get_by_role("main")).to_contain_text("Nobody has been told yet")
    look(page)


def publish(page, mail, member):
    press(page, "Publish")
    look(page)
    press(page, "Publish it")
    link_in(mail.wait_for(member.email, "Book your place: Every child talks"), "/events/")


def book(page, mail):
    page.goto(reverse("training:events"))
    look(page)
    follow(page, "Every child talks")
    press(page, "Book my place")
    assert_summary_links_focus(page)
    look(page)
    page.get_by_role("radio", name="When a child says nothing").check(force=True)
    page.get_by_label("Your name").fill("Pat Rowe")
    page.get_by_label("Email address").fill(PARENT)
    press(page, "Book my place")
    expect(page.get_by_text("Nearly done")).to_be_in_viewport()

    page.goto(link_in(mail.wait_for(PARENT, "Confirm your place"), "/answer/ticket/"))
    assert_fits(page)
    press(page, "Confirm my place")
    expect(page.get_by_role("main")).to_contain_text("You have a place")
    look(page)
    (event,) = calendar_in(mail.wait_for(PARENT, "Your ticket")).walk("VEVENT")
    assert event["SUMMARY"] == "Every child talks"


def check_in(page):
    now = timezone.now()
    Session.objects.update(starts_at=now - timedelta(minutes=5), ends_at=now + timedelta(hours=1))
    page.goto(Event.objects.get().get_absolute_url())
    press(page, "Check people in")
    look(page)
    press(page, "Pat Rowe")
    expect(page.get_by_text("1 of 1 is here")).to_be_visible()


def say_how_it_was(page, mail):
    yesterday = timezone.now() - timedelta(days=1)
    Session.objects.update(starts_at=yesterday - timedelta(hours=6), ends_at=yesterday)
    feedback.ask_how_it_was(Session.objects.get())
    page.goto(link_in(mail.wait_for(PARENT, "How was it?"), "/answer/feedback/"))
    look(page)
    page.get_by_role("radio", name="Partly").check(force=True)
    page.get_by_label("What will you use?").fill("Waiting for an answer")
    press(page, "Send")
    expect(page.get_by_role("main")).to_contain_text("Thank you")
