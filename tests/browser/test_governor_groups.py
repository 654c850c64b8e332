"""From a stranger's request to the officer's pages: a governor group's whole job, with a real worker and real mail."""

from datetime import timedelta

import pytest
from django.core.cache import cache
from django.utils import timezone
from playwright.sync_api import expect

from clusters.models import Group, GroupRequest
from meetings.models import Meeting
from outbox.models import News
from tests import factories
from tests.browser import post_office
from tests.browser.axe import PHONE, assert_fits, assert_summary_links_focus, look
from tests.browser.clicks import download, follow, go_by, press, stay_and_click

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db(transaction=True)]

PASSWORD = "three words and a tree"
STRANGER, GOVERNOR = "parent@home.example", "clerk@brooklane.example"


@pytest.fixture
def south(cast):
    """A cluster of both schools that has no governor group."""
    cache.clear()
    return factories.cluster("South cluster", cast.moss_bank, cast.brook_lane, slug="south-cluster")


def test_an_officer_manages_a_governor_group(open_page, sign_in_page, mail, cast, south):
    stranger, office, governor = open_page(PHONE), open_page(), open_page(PHONE)
    sign_in_page(office, cast.officer)

    a_stranger_asks(stranger, mail)
    the_officer_talks(office, mail)
    the_officer_establishes(office, mail)
    the_officer_invites(office)
    the_representative_joins(governor, mail)
    the_officer_convenes(office)
    the_representative_answers(governor, mail)
    the_officer_records_who_came(office)
    the_area_shows_it(office)
    neither_group_sees_the_other(open_page(), sign_in_page, cast)


def a_stranger_asks(page, mail):
    page.goto("/")
    follow(page, "South")
    follow(page, "Ask for a governor group")
    look(page)
    press(page, "Send the request")
    assert_summary_links_focus(page)
    look(page)
    page.get_by_label("Your name").fill("A parent governor")
    page.get_by_label("Your email address").fill(STRANGER)
    page.get_by_label("Your role and school").fill("Parent governor, Moss Bank Primary School")
    page.get_by_label("Why should").fill("Our governors want to compare policies.")
    press(page, "Send the request")

    expect(page.get_by_role("alert")).to_contain_text("Your request is on its way.")
    mail.wait_for(STRANGER, "Your request: a governor group for South cluster")


def the_officer_talks(page, mail):
    email = mail.wait_for("officer@ashworth.example", "Request for a governor group")
    page.goto(post_office.link_in(email, "/requests/"))
    assert_fits(page)
    page.get_by_label("Your message").fill("Which schools support it?")
    press(page, "Write to A parent governor")
    page.go_back()
    page.reload()

    expect(page.get_by_role("main")).to_contain_text("Which schools support it?")
    look(page)
    answer = mail.wait_for(STRANGER, "About your request")
    assert answer["Reply-To"] == "officer@ashworth.example"


def the_officer_establishes(page, mail):
    page.goto("/area/801/requests/")
    look(page)
    go_by(page.get_by_role("link", name="South cluster").first)
    press(page, "Decline")
    look(page)
    page.go_back()
    press(page, "Set up the group")
    look(page)
    expect(page.get_by_role("main")).to_contain_text("has the same 2 schools")
    press(page, "Set up the group")

    expect(page.get_by_role("heading", name="South governors")).to_be_visible()
    assert GroupRequest.objects.get().governor_group == Group.objects.governor_groups().get(name="South governors")
    mail.wait_for(STRANGER, "Agreed: a governor group for South cluster")
    assert News.objects.filter(reader__email="head@mossbank.example", title="South governors").exists()


def the_officer_invites(page):
    follow(page, "Invite representatives of Brook Lane Primary School")
    assert_fits(page)
    press(page, "Continue")
    look(page)
    page.locator("[name=governors_clerk_name]").fill("Clerk, Brook Lane")
    page.locator("[name=governors_clerk_email]").fill(GOVERNOR)
    for box, text in (("day", "31"), ("month", "8"), ("year", str(timezone.localdate().year + 3))):
        page.locator(f"[name=governors_clerk_last_on_{box}]").fill(text)
    press(page, "Continue")
    expect(page.get_by_role("main")).to_contain_text(GOVERNOR)
    look(page)
    press(page, "Send the invitations")

    expect(page.get_by_role("main")).to_contain_text("hasn’t accepted yet")


def the_representative_joins(page, mail):
    email = mail.wait_for(GOVERNOR, "Invitation: clerk to the governors at Brook Lane")
    page.goto(post_office.link_in(email, "/account/invitation/"))
    page.get_by_label("Choose a password").fill(PASSWORD)
    press(page, "Accept and join")

    expect(page.get_by_role("heading", name="Good ")).to_be_visible()


def the_officer_convenes(page):
    page.goto("/groups/south-governors/")
    follow(page, "Book a meeting")
    page.get_by_label("Title").fill("First meeting of South governors")
    press(page, "Send ")

    expect(page.get_by_role("heading", name="First meeting of South governors")).to_be_visible()


def the_representative_answers(page, mail):
    email = mail.wait_for(GOVERNOR, "First meeting of South governors")
    assert email["Subject"].endswith(": is Brook Lane coming?")
    (event,) = post_office.calendar_in(email).walk("VEVENT")
    assert event.start == Meeting.objects.get().starts_at
    page.goto(post_office.link_in(email, "/answer/"))
    press(page, "Yes, we’re coming")

    expect(page.get_by_role("heading", name="You’re coming")).to_be_visible()


def the_officer_records_who_came(page):
    """Days pass, and the meeting has just ended: whoever was invited today was there."""
    ended = timezone.now()
    Meeting.objects.update(starts_at=ended - timedelta(minutes=1), ends_at=ended)
    page.goto(Meeting.objects.get().get_absolute_url())
    press(page, "Write the minutes")
    expect(page.get_by_role("button", name="Clerk, Brook Lane")).to_have_attribute("aria-pressed", "true")
    stay_and_click(page.get_by_role("button", name="Save who is here"))
    expect(page.get_by_role("button", name="Save who is here")).to_have_count(0)
    follow(page, "First meeting of South governors")

    expect(page.get_by_role("main")).to_contain_text("1 of 2 schools came")


def the_area_shows_it(page):
    page.goto("/area/801/")
    follow(page, "Governor groups", exact=True)
    assert_fits(page)
    expect(page.get_by_role("main")).to_contain_text("Clerk, Brook Lane, clerk to the governors")
    page.get_by_label("Group").select_option(label="South governors")
    press(page, "Show")
    expect(page.locator("tbody tr")).to_have_count(2)
    expect(page.locator("tbody tr").filter(has_text="Brook Lane Primary School")).to_contain_text("1 of 1")

    assert "Moss Bank Primary School" in download(page, "Download").path().read_text(encoding="utf-8-sig")


def neither_group_sees_the_other(page, sign_in_page, cast):
    sign_in_page(page, cast.member)
    page.goto(Meeting.objects.get().get_absolute_url())
    expect(page.get_by_role("heading", name="This page isn’t here")).to_be_visible()
