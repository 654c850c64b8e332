"""A contract: recorded, joined, left."""

from datetime import timedelta

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from outbox.models import News
from resources.models import Contract
from tests.browser.axe import PHONE, assert_keyboard_reaches_everything, assert_summary_links_focus, look
from tests.browser.clicks import follow, press

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db(transaction=True)]


def test_a_contract_saves_until_a_school_leaves(open_page, sign_in_page, mail, cast):
    organiser = sign_in_page(open_page(), cast.organiser)
    member = sign_in_page(open_page(PHONE), cast.third)

    record_a_contract(organiser, cast)
    join_it(member)
    leave_it(member, mail)


def fill_in_a_date(page, name, day):
    for box in ("day", "month", "year"):
        page.locator(f"[name={name}_{box}]").fill(str(getattr(day, box)))


def record_a_contract(page, cast):
    page.goto(cast.cluster.get_absolute_url())
    follow(page, "Contracts", exact=True)
    look(page)
    press(page, "Record a contract")
    press(page, "Continue")
    assert_summary_links_focus(page)
    look(page)
    page.get_by_label("What it is for").fill("Phonics software")
    page.get_by_label("Supplier", exact=True).fill("Reading Company")
    today = timezone.localdate()
    days = {"starts_on": 0, "last_day": 364, "notice_on": 270, "renews_on": 365}
    for name, ahead in days.items():
        fill_in_a_date(page, name, today + timedelta(days=ahead))
    page.get_by_label("Price for one school alone, a year").fill("900")
    page.get_by_label("Price for each school together, a year").fill("600")
    page.get_by_label("Who signs for the group").fill("Head teacher of Brook Lane")
    page.get_by_label("Moss Bank Primary School").check()
    page.get_by_label("Brook Lane Primary School").check()
    press(page, "Continue")
    expect(page.get_by_role("main")).to_contain_text("Business manager, Moss Bank, Moss Bank Primary School")
    look(page)
    press(page, "Record the contract")

    expect(page.get_by_role("main")).to_contain_text("No school is in it yet.")
    look(page)
    assert_keyboard_reaches_everything(page)
    press(page, "Join it")
    press(page, "Continue")
    press(page, "Join the contract")
    expect(page.get_by_role("main")).to_contain_text("£300.00 a year in total.")


def join_it(page):
    page.goto(Contract.objects.get().get_absolute_url())
    press(page, "Join it")
    look(page)
    page.get_by_label("What your school would pay alone, a year").fill("1,000")
    press(page, "Continue")
    expect(page.get_by_role("main")).to_contain_text("£400.00 a year")
    press(page, "Join the contract")
    expect(page.get_by_role("main")).to_contain_text("£700.00 a year in total.")
    expect(page.get_by_role("main")).to_contain_text("£1,900")
    look(page)


def leave_it(page, mail):
    follow(page, "Leave")
    look(page)
    press(page, "Continue")
    assert_summary_links_focus(page)
    fill_in_a_date(page, "last_day", timezone.localdate() + timedelta(days=291))
    press(page, "Continue")
    expect(page.get_by_role("main")).to_contain_text("£120.00")
    look(page)
    press(page, "Leave the contract")

    expect(page.get_by_role("main")).to_contain_text("Ferndale Primary School leaves the contract.")
    line = News.objects.get(
        reader__email="head@brooklane.example", line__startswith="Ferndale Primary School is leaving"
    )
    assert "It still owes £120.00" in line.line
