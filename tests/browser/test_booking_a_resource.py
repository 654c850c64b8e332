"""Sharing a minibus: offered, asked for from the week, approved, asked for by a third school, cancelled."""

from datetime import timedelta

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from common import dates
from common.school_days import bank_holidays
from resources.models import Resource
from tests.browser import post_office
from tests.browser.axe import PHONE, assert_keyboard_reaches_everything, assert_summary_links_focus, look
from tests.browser.clicks import follow, go_by, press, stay_and_click

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.trial
@pytest.mark.full_dose
def test_schools_share_a_minibus(open_page, sign_in_page, mail, cast):
    owner = sign_in_page(open_page(), cast.lender)
    borrower = sign_in_page(open_page(), cast.sbm)
    late = sign_in_page(open_page(PHONE), cast.third)
    day = a_tuesday()

    offer_the_minibus(owner, cast)
    ask_for_it_from_the_week(borrower, day)
    approve_it_from_the_email(owner, mail)
    read_the_approval(mail, day)
    a_third_school_is_offered_other_times(late, day)
    cancel_it(borrower, mail)


def test_a_minibus_is_booked_with_four_presses_on_a_phone(open_page, sign_in_page, cast):
    minibus = Resource.objects.create(owner=cast.brook_lane, kind="vehicle", name="Minibus", offered_by=cast.lender)
    minibus.shared_with.add(cast.cluster)
    page = sign_in_page(open_page(PHONE), cast.sbm)
    page.goto("/")

    follow(page, "Sharing")
    page.get_by_label("Day").fill(str(a_tuesday()))
    press(page, "Show")
    follow(page, "Ask for Minibus, Brook Lane")
    page.get_by_label("What is it for?").fill("Year 5 gala")
    press(page, "Ask Brook Lane")

    expect(page.get_by_role("main")).to_contain_text("Waiting for approval")


def test_the_time_beside_the_button_follows_a_box_before_it_is_left(open_page, sign_in_page, cast):
    minibus = Resource.objects.create(owner=cast.brook_lane, kind="vehicle", name="Minibus", offered_by=cast.lender)
    minibus.shared_with.add(cast.cluster)
    page = sign_in_page(open_page(PHONE), cast.sbm)
    page.goto(f"{minibus.get_absolute_url()}?date={a_tuesday()}&start=9am&end=10am")
    expect(page.locator("#sum")).to_contain_text("9am to 10am")

    page.locator("#id_end").fill("9:30")

    expect(page.locator("#sum")).to_contain_text("9am to 9:30am")
    expect(page.locator("#id_end")).to_be_focused()


def a_tuesday():
    """A Tuesday three weeks ahead, or four if that is a bank holiday."""
    day = timezone.localdate() + timedelta(weeks=3)
    day += timedelta(days=1 - day.weekday())
    return day + timedelta(weeks=1) if day in bank_holidays(day.year) else day


def tick(page, day, hour):
    """Choose the two hours of `day` that begin at `hour`."""
    page.get_by_role("checkbox", name=f"{dates.near_day(day)}, {hour}").check()


def offer_the_minibus(page, cast):
    page.goto("/resources/")
    expect(page.get_by_role("main")).to_contain_text("Nothing like that is free at that time")
    look(page)
    follow(page, "Share something from Brook Lane Primary School")
    look(page)
    page.get_by_label("Vehicle").check()
    press(page, "Continue")
    press(page, "Share it")
    assert_summary_links_focus(page)
    look(page)

    page.get_by_label("Name", exact=True).fill("Minibus")
    page.get_by_label("Where it is").fill("School yard")
    page.get_by_label("North cluster").check()
    page.get_by_label("Minutes between bookings").fill("30")
    page.get_by_label("Price (optional)", exact=True).fill("12.50")
    page.get_by_label("Price for").select_option("an hour")
    permit = timezone.localdate() + timedelta(days=365)
    for box in ("day", "month", "year"):
        page.locator(f"[name=permit_{box}]").fill(str(getattr(permit, box)))
    press(page, "Share it")

    expect(page.get_by_role("main")).to_contain_text("£12.50 an hour")
    expect(page.get_by_role("main")).to_contain_text("Section 19 permit")
    look(page)
    assert_keyboard_reaches_everything(page)
    assert list(Resource.objects.get().shared_with.all()) == [cast.cluster]


def ask_for_it_from_the_week(page, day):
    page.goto("/resources/")
    look(page)
    follow(page, "Minibus", exact=True)
    shown = page.locator("#week h2").inner_text()
    stay_and_click(page.get_by_role("link", name="Week after"))
    expect(page.locator("#week h2")).not_to_have_text(shown)
    expect(page.get_by_role("link", name="Week after")).to_be_focused()
    page.goto(f"{Resource.objects.get().get_absolute_url()}?week={day}")
    press(page, "Ask Brook Lane")
    assert_summary_links_focus(page)
    look(page)
    stay_and_click(page.get_by_text("Exact times"))
    page.locator("[name=start]").fill("11am")
    tick(page, day, "10am")
    expect(page.locator("#sum")).to_contain_text("about £12.50")
    page.locator("[name=start]").fill("9am")
    page.locator("[name=start]").blur()
    expect(page.locator("#sum")).to_contain_text("Check the exact times")
    page.locator("[name=start]").fill("")
    page.locator("[name=start]").blur()
    expect(page.locator("#sum")).to_contain_text("about £25.00")
    page.get_by_label("What is it for?").fill("Year 5 gala")
    press(page, "Ask Brook Lane")

    expect(page.get_by_role("main")).to_contain_text("Brook Lane Primary School has approved it")
    look(page)


def approve_it_from_the_email(page, mail):
    email = mail.wait_for("sbm@brooklane.example", "Approve or reject: Minibus for Moss Bank")
    page.goto(post_office.link_in(email, "/decide/"))
    look(page)
    page.get_by_label("Reject", exact=True).check()
    press(page, "Save the answer")
    assert_summary_links_focus(page)
    page.get_by_label("Approve", exact=True).check()
    press(page, "Save the answer")

    expect(page.get_by_role("main")).to_contain_text("Moss Bank Primary School gets an email")


def read_the_approval(mail, day):
    """The email to the school that asked, whose calendar file an independent library can read."""
    email = mail.wait_for("sbm@mossbank.example", "Approved: Minibus")
    calendar = post_office.calendar_in(email)
    (event,) = calendar.walk("VEVENT")

    assert (calendar["METHOD"], event["STATUS"]) == ("REQUEST", "CONFIRMED")
    start, end = timezone.localtime(event.start), timezone.localtime(event.end)
    assert (start.date(), start.hour, end.hour) == (day, 10, 12)


def a_third_school_is_offered_other_times(page, day):
    address = Resource.objects.get().get_absolute_url()
    page.goto(f"{address}?date={day}&start=11am&end=1pm")
    expect(page.locator(".cal__day--taken").first).to_contain_text("Moss Bank has it")
    expect(page.get_by_role("main")).not_to_contain_text("Year 5 gala")
    page.get_by_label("What is it for?").fill("Museum")
    press(page, "Ask Brook Lane")

    expect(page.get_by_role("alert")).to_contain_text("You chose 12:30pm to 2pm above")
    look(page)
    page.get_by_role("textbox", name="From").fill("1pm")
    page.get_by_role("textbox", name="Until").fill("2pm")
    press(page, "Ask Brook Lane")
    expect(page.get_by_role("main")).to_contain_text("Waiting for approval")


def cancel_it(page, mail):
    page.goto("/resources/")
    go_by(page.get_by_role("link", name="Minibus").last)
    follow(page, "Cancel it")
    look(page)
    page.get_by_label("Why are you cancelling the booking?").fill("The pool is closed")
    press(page, "Cancel the booking")

    expect(page.get_by_role("main")).to_contain_text("The pool is closed")
    look(page)
    email = mail.wait_for("sbm@brooklane.example", "Cancelled: Minibus for Moss Bank")
    (event,) = post_office.calendar_in(email).walk("VEVENT")
    assert event["STATUS"] == "CANCELLED"
    assert "The pool is closed" in email.get_body(("plain",)).get_content()
