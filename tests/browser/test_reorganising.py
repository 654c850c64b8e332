"""A county of 400 schools becomes two councils: the officer's part takes a few ticks, in a real browser."""

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from clusters.models import LocalAuthority, Reorganisation
from config.tasks import reorganise
from tests.browser.axe import look
from tests.browser.clicks import follow, press
from tests.home.reorganising.conftest import EAST, build, join

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db(transaction=True)]


def test_an_officer_plans_how_a_county_splits_and_the_new_councils_agree(open_page, sign_in_page):
    county, page = build(), open_page()
    sign_in_page(page, county.officer)
    page.goto("/")
    follow(page, "Reorganisation")
    look(page)
    day = timezone.localdate().replace(month=1, day=1)
    for part, value in [("Day", 1), ("Month", 4), ("Year", day.year + 1)]:
        page.get_by_label(part).fill(str(value))
    press(page, "Continue")

    for name, code in [("East Wood", "991"), ("West Wood", "992")]:
        press(page, "Add a council")
        page.get_by_label("Name of the new council").fill(name)
        page.get_by_label("Its code").fill(code)
        page.get_by_label("Who will be its first governance officer?").fill(f"Officer, {name}")
        page.get_by_label("Their email address").fill(f"officer@{code}.example")
        for district in EAST if code == "991" else ():
            page.get_by_label(district).check()
        look(page)
        press(page, "Continue")
        look(page)
        press(page, "Save")
    follow(page, "Check where they go")
    look(page)
    press(page, "Save")
    look(page)
    press(page, "Ask the councils to agree")
    expect(page.get_by_role("alert")).to_contain_text("We’re asking the councils.")

    for code in ("991", "992"):
        officer = sign_in_page(open_page(), join(LocalAuthority.objects.get(code=code)))
        officer.goto("/")
        follow(officer, "Check")
        look(officer)
        press(officer, "Agree")
    Reorganisation.objects.update(takes_effect_on=timezone.localdate())
    reorganise()

    officer.goto("/area/990/")
    expect(officer.get_by_role("heading", level=1)).to_have_text("West Wood")
    officer.goto("/grouping-model/?authority=990")
    look(officer)
    follow(officer, "East Wood")
    expect(officer.get_by_role("heading", level=1)).to_have_text("Clusters and schools in East Wood")
