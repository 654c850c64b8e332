"""A course from commissioning to its cost: one school waits until another cancels, and its site manager qualifies."""

from datetime import timedelta

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from clusters.models import Qualification
from clusters.permissions.table import Job
from common import school_days
from ledger.models import SharedInvoice
from outbox.models import Email
from tests import factories
from tests.browser.axe import DESKTOP, PHONE, assert_fits, assert_summary_links_focus, look
from tests.browser.clicks import follow, press
from training.models import Course, Place, Session

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db(transaction=True)]

CALLED = "IOSH Managing Safely (North cluster)"


def fill_in_day(page, field, day):
    for box in ("day", "month", "year"):
        page.locator(f"[name={field}_{box}]").fill(str(getattr(day, box)))


def subjects_to(user):
    return list(Email.objects.to(user).order_by("pk").values_list("subject", flat=True))


@pytest.fixture
def site_manager(cast):
    """Site manager of Brook Lane."""
    person = factories.person("site@brooklane.example", "Site manager, Brook Lane")
    factories.post(person, cast.brook_lane, Job.SITE_MANAGER)
    return person


def test_a_shared_course(open_page, sign_in_page, cast, site_manager):
    organiser, moss_bank, brook_lane = [
        sign_in_page(open_page(width), person)
        for width, person in [(DESKTOP, cast.organiser), (PHONE, cast.sbm), (DESKTOP, cast.lender)]
    ]

    commission(organiser)
    add_a_session(organiser)
    open_for_places(organiser)
    reserve(moss_bank, cast.sbm)
    wait(brook_lane)
    cancel_the_place(moss_bank, cast.lender)
    name_someone(brook_lane)
    confirm(organiser, cast.lender, site_manager)
    record_who_came(organiser)
    see_staff_qualifications(brook_lane, cast)
    share_the_cost(organiser)


def commission(page):
    today = timezone.localdate()
    page.goto("/training/")
    look(page)
    follow(page, "Course for North cluster")
    press(page, "Save the course")
    assert_summary_links_focus(page)
    look(page)
    page.get_by_label("Name of the course").fill("IOSH Managing Safely")
    page.get_by_label("Provider").fill("Safety Trainers")
    page.get_by_label("Qualification (optional)").fill("IOSH Managing Safely")
    page.get_by_label("Months until it must be renewed").fill("36")
    page.get_by_label("Places for each school").fill("1")
    page.get_by_label("Minimum number").fill("1")
    page.get_by_label("Maximum number").fill("1")
    fill_in_day(page, "decide_on", school_days.after(today, 2))
    fill_in_day(page, "free_until", school_days.after(today, 1))
    page.get_by_label("Expected price without VAT").fill("1,250")
    page.get_by_label("VAT (optional)", exact=True).fill("250")
    press(page, "Save the course")

    expect(page.get_by_text("Nobody has been told about this course.")).to_be_visible()
    look(page)


def add_a_session(page):
    press(page, "Add a session")
    look(page)
    press(page, "Add the session")
    assert_summary_links_focus(page)
    fill_in_day(page, "date", school_days.after(timezone.localdate(), 20))
    page.get_by_label("Start time").fill("9am")
    page.get_by_label("End time").fill("4pm")
    page.get_by_label("Host school").select_option(label="Brook Lane Primary School")
    page.get_by_label("Room for how many people").fill("20")
    press(page, "Add the session")

    expect(page.get_by_role("listitem").filter(has_text="9am to 4pm, Brook Lane")).to_contain_text("1 left")


def open_for_places(page):
    press(page, "Open for places")
    expect(page.get_by_role("main")).to_contain_text("Business manager, Moss Bank")
    look(page)
    assert not Email.objects.exists()
    press(page, "Open the course")

    expect(page.get_by_text("we’re telling the schools.")).to_be_visible()


def reserve(page, sbm):
    assert subjects_to(sbm) == [f"Reserve places: {CALLED}"]
    page.goto(Course.objects.get().get_absolute_url())
    assert_fits(page)
    follow(page, "Reserve now, name later")
    look(page)
    press(page, "Reserve")
    assert_summary_links_focus(page)
    page.get_by_role("radio", name="1").check()
    press(page, "Reserve")

    expect(page.get_by_text("Moss Bank Primary School has 1 more place.")).to_be_visible()


def wait(page):
    page.goto(Course.objects.get().get_absolute_url())
    follow(page, "Join the waiting list")
    expect(page.get_by_text("The course is full,")).to_be_visible()
    page.get_by_role("radio", name="1").check()
    press(page, "Join the waiting list")

    expect(page.get_by_text("Brook Lane Primary School is on the waiting list for 1.")).to_be_visible()


def cancel_the_place(page, next_in_line):
    follow(page, "Cancel place")
    expect(page.get_by_text("The first school on the waiting list gets it")).to_be_visible()
    look(page)
    press(page, "Cancel the place")

    expect(page.get_by_text("The place is cancelled.")).to_be_visible()
    assert f"You have a place now: {CALLED}" in subjects_to(next_in_line)


def name_someone(page):
    page.reload()
    expect(page.get_by_text("From the waiting list. You can cancel for free until")).to_be_visible()
    page.get_by_label("Place 1", exact=True).select_option(label="Site manager, Brook Lane, site manager")
    press(page, "Save")

    expect(page.get_by_text("Going: Site manager, Brook Lane.")).to_be_visible()


def confirm(page, sbm, site_manager):
    page.goto(Course.objects.get().get_absolute_url())
    press(page, "Confirm the course")
    look(page)
    press(page, "Confirm the course")

    expect(page.get_by_text("Confirmed", exact=True)).to_be_visible()
    look(page)
    assert subjects_to(site_manager) == [f"Your place: {CALLED}"]
    assert f"Confirmed: {CALLED}" in subjects_to(sbm)
    ((_, _, calendar),) = Email.objects.get(recipient=site_manager).attachments
    assert "METHOD:REQUEST" in calendar


def record_who_came(page):
    """Weeks pass, and the session is over."""
    past = timezone.now() - timedelta(days=1)
    Session.objects.update(starts_at=past, ends_at=past + timedelta(hours=7))
    page.reload()
    follow(page, "Record who came")
    assert_fits(page)
    page.get_by_role("radio", name="Attended", exact=True).check()
    press(page, "Save")

    expect(page.get_by_text("New qualifications: 1.")).to_be_visible()
    assert Place.objects.held().get().attendance == "attended"


def see_staff_qualifications(page, cast):
    page.goto(f"/schools/{cast.brook_lane.pk}/qualifications/")

    expect(page.get_by_role("table")).to_contain_text("Site manager, Brook Lane")
    renew_by = Qualification.objects.get().renew_by
    expect(page.get_by_role("table")).to_contain_text(f"{renew_by.day} {renew_by:%B %Y}")
    look(page)


def share_the_cost(page):
    follow(page, "Shared invoice")
    look(page)
    page.get_by_label("Which school pays the provider?").select_option(label="Moss Bank Primary School")
    press(page, "Continue")
    expect(page.get_by_role("main")).to_contain_text("Moss Bank Primary School pays Safety Trainers.")
    look(page)
    press(page, "Save the invoice")

    invoice = SharedInvoice.objects.get()
    assert [(line.school.name, line.net_pence) for line in invoice.shares.all()] == [
        ("Brook Lane Primary School", 125_000)
    ]
    expect(page.get_by_role("heading", name="IOSH Managing Safely")).to_be_visible()
