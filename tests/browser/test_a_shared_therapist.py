"""A therapist whom one school employs and seven others share on different days: agreed, away for a day, charged."""

import pytest
from playwright.sync_api import expect

from clusters.models import School
from clusters.permissions.table import Job
from ledger.models import Recharge
from resources import tasks
from resources.models import SharedPerson, SharingSchool
from resources.staff import actions
from tests import factories
from tests.browser.axe import PHONE, look
from tests.browser.clicks import follow, press

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db(transaction=True)]

NAMES = ["Ashfield", "Birch Lane", "Canalside", "Dale Top", "Elm Park", "Fell View", "Greenbank"]
WEEK = [
    ("Monday", "9am", "midday"),
    ("Monday", "1pm", "3pm"),
    ("Tuesday", "9am", "midday"),
    ("Tuesday", "1pm", "3pm"),
    ("Wednesday", "9am", "3pm"),
    ("Thursday", "9am", "11:30am"),
    ("Friday", "9am", "midday"),
]


@pytest.fixture
def employer(db):
    """The head teacher of Highfell, which employs the therapist and is in a cluster with the seven schools."""
    schools = [factories.school(f"{name} Primary School") for name in ("Highfell", *NAMES)]
    factories.cluster("Highfell cluster", *schools)
    for school in schools:
        factories.post(factories.person(name=f"Head teacher, {school}"), school)
    factories.post(factories.person(name="Bronwen Hughes"), schools[0], Job.OTHER)
    return head_of("Highfell")


def head_of(name):
    return School.objects.get(name=f"{name} Primary School").posts.get(job=Job.HEAD).user


def test_seven_schools_share_a_therapist(open_page, sign_in_page, employer, time_machine):
    time_machine.move_to("2027-01-04T09:00Z")
    office = sign_in_page(open_page(), employer)
    phone = sign_in_page(open_page(PHONE), head_of("Greenbank"))

    share_her(office)
    say_when_she_is_where(office)
    agree_on_the_phone(phone)
    the_others_agree()
    time_machine.move_to("2027-01-14T07:00Z")
    say_that_she_is_away(office)
    ask_for_cover(phone)
    time_machine.move_to("2027-02-08T09:00Z")
    pay_for_what_took_place(phone)


def fill_in_a_date(page, name, *numbers):
    for box, number in zip(("day", "month", "year"), numbers, strict=True):
        page.locator(f"[name={name}_{box}]").fill(str(number))


def share_her(page):
    page.goto(employer_group().get_absolute_url())
    follow(page, "Cover", exact=True)
    follow(page, "Shared staff")
    look(page)
    press(page, "Share someone")
    page.get_by_label("Who is it?").select_option(
        label="Bronwen Hughes, other member of staff at Highfell Primary School"
    )
    page.get_by_label("What do they do?").fill("Speech therapist")
    page.get_by_label("Specialist in SEND or EAL").check()
    fill_in_a_date(page, "starts_on", 4, 1, 2027)
    fill_in_a_date(page, "last_day", 23, 7, 2027)
    page.get_by_label("Price per hour").fill("37.35")
    look(page)
    press(page, "Continue")


def employer_group():
    return School.objects.get(name="Highfell Primary School").memberships.get().group


def say_when_she_is_where(page):
    follow(page, "Add a time")
    for name, (day, start, end) in zip(NAMES, WEEK, strict=True):
        page.get_by_label(day).check()
        page.get_by_label("From", exact=True).fill(start)
        page.get_by_label("Until", exact=True).fill(end)
        page.get_by_label(f"{name} Primary School").check()
        press(page, "Add this time")
    look(page)
    page.goto(SharedPerson.objects.get().get_absolute_url())
    press(page, "Ask them to agree")
    look(page)
    press(page, "Ask them")
    expect(page.get_by_role("main")).to_contain_text("We’re asking the schools.")
    look(page)


def agree_on_the_phone(page):
    page.goto("/")
    follow(page, "Will Greenbank share someone?")
    expect(page.get_by_role("main")).to_contain_text("3 hours at £37.35 an hour: £112.05")
    look(page)
    press(page, "Agree", exact=True)
    expect(page.get_by_role("main")).to_contain_text("Greenbank Primary School shares Bronwen Hughes.")
    look(page)


def the_others_agree():
    for sharing in SharingSchool.objects.filter(agreed_at=None):
        actions.agree(sharing, asked_at=sharing.asked_at.isoformat(), by=sharing.school.posts.get().user)


def say_that_she_is_away(page):
    """On a Thursday morning, for two days."""
    page.goto(SharedPerson.objects.get().get_absolute_url())
    follow(page, "They’re away")
    fill_in_a_date(page, "last_day", 15, 1, 2027)
    look(page)
    press(page, "Save")
    expect(page.get_by_role("main")).to_contain_text("Away 14 to 15 January")


def ask_for_cover(page):
    """What the school needs is filled in."""
    page.goto(SharedPerson.objects.get().get_absolute_url())
    look(page)
    follow(page, "Away: ask for cover")
    expect(page.get_by_label("Specialist in SEND or EAL")).to_be_checked()
    expect(page.get_by_label("From", exact=True)).to_have_value("9am")
    expect(page.locator("[name=date_day]")).to_have_value("15")
    press(page, "Ask them now")
    expect(page.get_by_role("main")).to_contain_text("We’re asking the schools that could help.")


def pay_for_what_took_place(page):
    """£37.35 an hour, in January on four days of each week, but on three Thursdays and three Fridays."""
    tasks.charge_for_shared_staff()
    tasks.charge_for_shared_staff()

    owed = {each.debtor.short_name: each.net_pence for each in Recharge.objects.all()}
    assert owed == dict(zip(NAMES, [448_20, 298_80, 448_20, 298_80, 896_40, 280_14, 336_15], strict=True))
    page.goto(SharedPerson.objects.get().get_absolute_url())
    follow(page, "January 2027: £336.15")
    expect(page.get_by_role("main")).to_contain_text(
        "Fridays, 9am to midday, Greenbank Primary School: 3 times, 9 hours"
    )
    look(page)
