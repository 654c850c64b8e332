"""What two meetings leave behind: a cluster prepares, decides and acts on its phones, and finds it a year later."""

import re
from datetime import UTC, datetime, timedelta

import pytest
from playwright.sync_api import expect

from meetings import actions
from meetings.models import Meeting
from outbox.models import Email
from outbox.rendering import text_of
from tests.browser.axe import PHONE, assert_fits, look
from tests.browser.clicks import follow, go_by, press, stay_and_click

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def phone(open_page, sign_in_page, time_machine):
    """The home page on the phone of `user`, at a moment: `phone(cast.member, "2027-01-14T13:40Z")`."""

    def opened(user, moment):
        time_machine.move_to(moment)
        page = sign_in_page(open_page(PHONE), user)
        page.goto("/")
        return page

    return opened


@pytest.fixture
def meetings(cast, time_machine):
    """Two of the cluster, one term apart, to which everyone is invited."""
    time_machine.move_to("2027-01-04T08:00Z")
    for title, month, day in [("Spring meeting", 1, 14), ("Summer meeting", 5, 13)]:
        starts_at = datetime(2027, month, day, 13, 30, tzinfo=UTC)
        times = {"starts_at": starts_at, "ends_at": starts_at + timedelta(hours=2)}
        meeting = Meeting(group=cast.cluster, title=title, host_school=cast.brook_lane, **times)
        actions.schedule(meeting, by=cast.organiser)


def test_a_cluster_finds_a_year_later_what_it_agreed(cast, meetings, phone):
    put_on_the_agenda(phone(cast.organiser, "2027-01-04T09:00Z"))
    send_a_view_instead_of_coming(phone(cast.member, "2027-01-05T09:00Z"))
    write_the_minutes(phone(cast.organiser, "2027-01-14T13:40Z"), cast)
    object_from_the_email(phone(cast.member, "2027-01-15T08:00Z"), cast.member)
    do_one_action(phone(cast.organiser, "2027-01-21T16:00Z"))
    drop_the_other(phone(cast.member, "2027-01-22T16:00Z"))
    agree_the_minutes(phone(cast.organiser, "2027-05-13T13:40Z"))
    find_the_decision(phone(cast.member, "2028-02-01T09:00Z"))


def put_on_the_agenda(page):
    follow(page, "Spring meeting", exact=True)
    follow(page, "Add an item")
    page.get_by_label("Item").fill("Speech and language therapist")
    paper = {"name": "Prices.txt", "mimeType": "text/plain", "buffer": b"240 pounds a day"}
    page.get_by_label("Add a paper").set_input_files(paper)
    press(page, "Add it")
    expect(page.get_by_role("link", name="Prices")).to_be_visible()


def send_a_view_instead_of_coming(page):
    stay_and_click(page.get_by_role("button", name="Can’t come").first)
    follow(page, "Send your view")
    page.get_by_label("Speech and language therapist").fill("Two days a week would do.")
    press(page, "Send your view")


def write_the_minutes(page, cast):
    """While the meeting runs."""
    follow(page, "Spring meeting", exact=True)
    press(page, "Write the minutes")
    expect(page.get_by_text("Two days a week would do.")).to_be_visible()
    page.get_by_label("Speech and language therapist").fill("We compared the prices.")
    press(page, "Decision on")
    page.get_by_label("Decision", exact=True).fill("We share a speech therapist from April")
    press(page, "Save", exact=True)
    for action, owner in [("Ask for three quotes", cast.organiser), ("Find a room", cast.member)]:
        press(page, "Action on")
        page.get_by_label("Action", exact=True).fill(action)
        page.get_by_label("Who", exact=True).select_option(str(owner))
        page.get_by_label("By", exact=True).fill("2027-01-29")
        press(page, "Save", exact=True)
    look(page)
    press(page, "Finish and send for corrections")
    press(page, "Send them")


def object_from_the_email(page, head):
    """The school that couldn't come."""
    missed = text_of(Email.objects.get(recipient=head, subject__startswith="What you missed").body)
    page.goto(re.search(r"http://localhost:8000(/answer/decision/\S+reply=object)", missed)[1])
    page.get_by_label("If you object: why?").fill("We need one before April")
    press(page, "Send")


def do_one_action(page):
    go_by(page.get_by_role("button", name="Ask for three quotes"))


def drop_the_other(page):
    follow(page, "Find a room")
    follow(page, "It’s no longer needed")
    page.get_by_label("Why is it no longer needed?").fill("She comes to each school")
    press(page, "Drop it")
    expect(page.get_by_text("1 of 1 done")).to_be_visible()


def agree_the_minutes(page):
    """At the next meeting, whose minutes begin with the question."""
    follow(page, "Summer meeting", exact=True)
    press(page, "Write the minutes")
    press(page, "Agree them")
    press(page, "Agree them")
    expect(page.get_by_text("The minutes are agreed.")).to_be_visible()

    follow(page, "Summer meeting", exact=True)
    follow(page, "Last meeting")
    follow(page, "Read the minutes")
    expect(page.get_by_text("Agreed on Thursday 13 May")).to_be_visible()
    expect(page.get_by_role("link", name="Correct them")).to_be_hidden()


def find_the_decision(page):
    follow(page, "Search")
    page.get_by_role("searchbox").fill("speech therapy")  # it finds while one types
    expect(page).to_have_url(re.compile("speech"))
    look(page)
    go_by(page.get_by_role("main").locator("h3 a").first)
    expect(page.get_by_role("heading", name="We share a speech therapist from April")).to_be_visible()
    for said in ["We need one before April", "Done", "Dropped: She comes to each school"]:
        expect(page.get_by_role("main")).to_contain_text(said)
    assert_fits(page)
