"""The IOSH course of schools in two authorities: two people on one form, a swap, a small school that gets help, and
certificates."""

from datetime import datetime, time, timedelta

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from clusters.permissions.table import Job
from common import dates, school_days
from tests import factories
from tests.browser.axe import PHONE, assert_fits, look
from tests.browser.clicks import follow, press, stay_and_click
from training import actions
from training.models import Course, Session

pytestmark = [pytest.mark.trial, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def partnership(cast):
    """Three schools of one authority and one of the next. The business manager of Moss Bank is that of the cluster too;
    Ferndale has none."""
    factories.post(cast.sbm, cast.cluster, Job.CLUSTER_SBM)
    factories.post(factories.person("site@mossbank.example", "Ray Tomlinson"), cast.moss_bank, Job.SITE_MANAGER)
    cast.third  # noqa: B018 because Ferndale needs its head teacher
    schools = (cast.moss_bank, cast.brook_lane, cast.ferndale, cast.far_away)
    return factories.partnership("Catholic Schools Partnership", *schools)


@pytest.fixture
def course(cast, partnership):
    """Two places for each school, on two days."""
    today = timezone.localdate()
    course = Course(
        group=partnership,
        title="IOSH Managing Safely",
        provider="Beacon Safety Training",
        award="IOSH Managing Safely",
        renew_after_months=36,
        pass_mark=60,
        places_per_school=2,
        minimum=2,
        maximum=8,
        decide_on=today + timedelta(days=10),
        free_until=today + timedelta(days=10),
        net_pence=840_000,
    )
    return actions.open_for_places(
        actions.commission(course, sessions=[session_on(20), session_on(27)], by=cast.sbm), by=cast.sbm
    )


def session_on(number):
    """Of a whole day, so many days from now."""
    day = school_days.after(timezone.localdate(), number)
    begins, ends = (datetime.combine(day, time(hour), dates.LONDON) for hour in (9, 16))
    return Session(starts_at=begins, ends_at=ends, room="Diocesan centre", capacity=4)


def test_the_iosh_course(open_page, sign_in_page, cast, course):
    sbm, small_head, far_head = [
        sign_in_page(open_page(PHONE), person) for person in (cast.sbm, cast.third, cast.outsider)
    ]
    first, second = course.sessions.order_by("starts_at")

    name_two_people(sbm, course, first)
    ask_for_help(small_head, cast.ferndale)
    help_the_small_school(sbm, course, second)
    ask_to_swap_days(far_head, course, second)
    agree_to_swap(sbm, first, second)
    record_who_came(sbm, course, first)
    enter_results(sbm, course)
    see_who_is_certified(sbm, course)


@pytest.mark.parametrize("place", ["Place 1", "Place 2"])
def test_back_and_save_again_reserves_no_second_place_for_the_same_name(page, sign_in_page, cast, course, place):
    sign_in_page(page, cast.member).goto(course.get_absolute_url())
    page.get_by_label(place, exact=True).select_option(label="Someone else")
    page.get_by_label(f"Name and job for {place.lower()}").fill("Sam Fox, caretaker")
    press(page, "Save")
    expect(page.get_by_text("Going: Sam Fox")).to_be_visible()

    page.go_back()
    expect(page.get_by_label("Name and job for place 1")).to_have_value("Sam Fox, caretaker")
    press(page, "Save")

    assert [each.typed_name for each in course.places.all()] == ["Sam Fox"]


def choose(page, place, person, session):
    """Say on the phone who takes a place and on which day."""
    page.get_by_label(place, exact=True).select_option(label=person)
    sessions = page.get_by_role("group", name=f"Session for {place.lower()}")
    sessions.get_by_role("radio", name=dates.near_day(session.starts_at)).check()


def name_two_people(page, course, first):
    page.goto(course.get_absolute_url())
    look(page)
    choose(page, "Place 1", "Ray Tomlinson, site manager", first)
    choose(page, "Place 2", "Someone else", first)
    page.get_by_label("Name and job for place 2").fill("Joan Field, deputy head")
    press(page, "Save both places")

    expect(page.get_by_text("Going: Ray Tomlinson; Joan Field, deputy head.")).to_be_visible()
    assert_fits(page)


def ask_for_help(page, school):
    """The head teacher of a small school lets the cluster's business manager book its training."""
    page.goto("/training/")
    follow(page, "Choose whether your cluster’s business manager books it")
    look(page)
    press(page, "Ask them")

    expect(page.get_by_text("We’re asking them.")).to_be_visible()


def help_the_small_school(page, course, second):
    page.goto("/")
    follow(page, "Book training for Ferndale?")
    look(page)
    press(page, "Agree")
    page.goto(course.get_absolute_url())
    follow(page, "Ferndale", exact=True)
    expect(page.get_by_role("heading", name="Who is going from Ferndale?")).to_be_visible()
    choose(page, "Place 1", "Head teacher, Ferndale, head teacher", second)
    press(page, "Save both places")

    expect(page.get_by_text("Going: Head teacher, Ferndale.")).to_be_visible()


def ask_to_swap_days(page, course, second):
    """A school of the next authority has a place on the second day, and would rather come on the first."""
    page.goto(course.get_absolute_url())
    choose(page, "Place 1", "Head teacher, Far Away, head teacher", second)
    press(page, "Save both places")
    follow(page, "Swap days")
    look(page)
    page.get_by_label("Whose day would suit you?").select_option(index=1)
    press(page, "Ask them")

    expect(page.get_by_role("link", name="Offered to Moss Bank")).to_be_visible()


def agree_to_swap(page, first, second):
    page.goto("/training/")
    follow(page, "Far Away asks Moss Bank to swap days")
    look(page)
    page.get_by_role("radio", name="Joan Field, deputy head").check()
    press(page, "Swap days")

    expect(page.get_by_text("We’re telling both schools.")).to_be_visible()
    days = {place.who: place.session for place in first.course.places.for_listing()}
    assert days["Head teacher, Far Away"] == first
    assert days["Joan Field, deputy head"] == second
    look(page)


def record_who_came(page, course, first):
    """Weeks pass, and the first day is over."""
    past = timezone.now() - timedelta(days=1)
    Session.objects.filter(pk=first.pk).update(starts_at=past, ends_at=past + timedelta(hours=7))
    page.goto(course.get_absolute_url())
    follow(page, "Record who came")
    look(page)
    press(page, "Everyone attended")

    expect(page.get_by_text("2 people attended. If someone didn’t, correct it here.")).to_be_visible()


def enter_results(page, course):
    """One passed, and one didn't."""
    page.goto(course.get_absolute_url())
    follow(page, "Results and certificates")
    stay_and_click(page.get_by_text("Paste a list"))
    page.get_by_label("Paste the list from the training company").fill(
        "Ray Tomlinson\t72%\tC-1\nHead teacher, Far Away\t58%"
    )
    look(page)
    press(page, "Save")

    expect(page.get_by_text("Saved.")).to_be_visible()


def see_who_is_certified(page, course):
    page.goto(f"/groups/{course.group.slug}/qualifications/")
    expect(page.get_by_text("1 person in 1 of 4 schools")).to_be_visible()
    stay_and_click(page.get_by_text("Which schools"))

    expect(page.get_by_text("Ray Tomlinson, until")).to_be_visible()
    look(page)
