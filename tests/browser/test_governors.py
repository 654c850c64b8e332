"""A governor declares interests and books a course; the officer sees who came, beside their term of office."""

from datetime import timedelta

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from clusters.models import Declaration
from common import dates, school_days
from tests.browser.axe import DESKTOP, PHONE, assert_tables_fit, look
from tests.browser.clicks import follow, go_by, press
from training import actions
from training.models import Course, Session

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db(transaction=True)]

TITLE = "Safeguarding for governors"


def test_a_governor_books_a_course_and_an_officer_sees_it(open_page, sign_in_page, cast):
    open_a_course(cast)
    governor = sign_in_page(open_page(PHONE), cast.governor)
    officer = sign_in_page(open_page(DESKTOP), cast.officer)

    has_nothing_to_declare(governor)
    book_a_place(governor)
    record_who_came(officer)
    find_it_beside_their_term(officer)
    read_the_register_of_interests(officer, cast)


def open_a_course(cast):
    day = school_days.after(timezone.localdate(), 20)
    session = Session(
        starts_at=dates.midnight(day) + timedelta(hours=18),
        ends_at=dates.midnight(day) + timedelta(hours=20),
        host_school=cast.moss_bank,
        capacity=20,
    )
    before = school_days.after(timezone.localdate(), 10)
    course = Course(group=cast.governors, title=TITLE, provider="Ashworth Council", net_pence=0)
    course.places_per_school, course.minimum, course.maximum = 3, 1, 20
    course.decide_on = course.free_until = before
    actions.commission(course, sessions=[session], by=cast.officer)
    actions.open_for_places(course, by=cast.officer)


def has_nothing_to_declare(page):
    page.goto("/")
    look(page)
    follow(page, "Your interests as a governor")
    look(page)
    page.goto("/")
    press(page, "Nothing to declare")

    expect(page.get_by_text("You have nothing to declare. Thank you.")).to_be_visible()
    assert Declaration.objects.get().interests == []


def book_a_place(page):
    go_by(page.get_by_role("main").get_by_role("link", name="Training"))
    follow(page, TITLE)
    press(page, "Book my place")
    look(page)
    press(page, "Book my place")

    expect(page.get_by_role("heading", name="You have a place")).to_be_visible()


def record_who_came(page):
    """Weeks pass, and the session is over."""
    Session.objects.update(starts_at=timezone.now() - timedelta(minutes=1), ends_at=timezone.now())
    page.goto(Course.objects.get().get_absolute_url())
    expect(page.get_by_role("table")).to_contain_text("Governor, Moss Bank")
    follow(page, "Record who came")
    page.get_by_role("radio", name="Attended", exact=True).check()
    press(page, "Save")


def find_it_beside_their_term(page):
    page.goto("/area/801/governor-groups/")

    expect(page.locator("tbody tr").filter(has_text="Moss Bank")).to_contain_text(TITLE)
    look(page)
    assert_tables_fit(page)
    follow(page, "import terms and certificates")
    year = timezone.localdate().year + 3
    page.get_by_label("Paste your list").fill(f"School\tName\tTerm ends\nMoss Bank\tGovernor, Moss Bank\t31/8/{year}")
    press(page, "Continue")
    look(page)
    press(page, "Save 1 term")

    expect(page.locator("tbody tr").filter(has_text="Moss Bank")).to_contain_text(f"Term ends on 31 August {year}")


def read_the_register_of_interests(page, cast):
    page.goto(cast.moss_bank.get_absolute_url())
    follow(page, "Register of interests")

    expect(page.get_by_role("table")).to_contain_text("Nothing to declare")
    look(page)
