"""An officer makes a cluster, adds schools, and changes a group that someone else changed: in a real browser."""

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from clusters.models import Group
from tests import factories
from tests.browser.axe import PHONE, assert_fits, assert_keyboard_reaches_everything, assert_summary_links_focus, look
from tests.browser.clicks import press

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def area(cast):
    """Ashworth with schools that lack something, two of one name among them."""
    for name in ("Hill Top", "Dale", "Horwich St Catherine of Siena Church of England Voluntary Aided"):
        factories.school(f"{name} Primary School")
    for postcode in ("AA1 1AA", "BB2 2BB"):
        factories.school("St Thomas Primary School", postcode=postcode)
    invited = factories.person(None, "Head teacher, Beech", joined_at=None, is_active=False)
    factories.post(invited, factories.school("Beech Primary School"))
    return cast


def errors_lead_to_their_fields(page):
    expect(page.get_by_role("heading", name="to put right")).to_be_visible()
    assert_summary_links_focus(page)


@pytest.mark.trial
def test_an_officer_makes_a_cluster_and_adds_schools(area, page, sign_in_page):
    sign_in_page(page, area.officer)
    page.goto(reverse("clusters:areas"))
    look(page)
    press(page, "Set up a cluster")
    assert_fits(page)
    press(page, "Set up the cluster")
    errors_lead_to_their_fields(page)
    look(page)
    page.get_by_label("Name", exact=True).fill("South cluster")
    page.get_by_label("Primary", exact=True).check()
    press(page, "Set up the cluster")

    expect(page.get_by_role("heading", level=1)).to_have_text("Add schools to South cluster")
    look(page)
    page.get_by_label("Hill Top Primary School").check()
    page.get_by_label("Dale Primary School").check()
    page.get_by_label("Other schools").fill(f"{area.far_away.urn}\nSt Thomas Primary School\nMoss Bnk Primary")
    press(page, "Continue")

    errors_lead_to_their_fields(page)
    look(page)
    page.get_by_role("group", name="St Thomas Primary School").get_by_label("St Thomas").nth(1).check()
    page.get_by_role("group", name="Moss Bnk Primary").get_by_label("Leave this line out").check()
    press(page, "Continue")
    expect(page.get_by_role("heading", level=1)).to_have_text("Check before you add schools")
    look(page)
    press(page, "Go back and correct it")
    expect(page.get_by_label("Other schools")).to_contain_text("Moss Bnk Primary")
    press(page, "Continue")
    press(page, "Add 3 schools and invite 1 school")

    expect(page.get_by_role("alert").first).to_contain_text("3 schools are added. 1 school is invited.")
    assert Group.objects.clusters().get(name="South cluster").memberships.count() == 3


def test_the_later_of_two_sees_what_the_other_changed(area, open_page, sign_in_page):
    edit = reverse("clusters:edit_group", args=[area.cluster.slug])
    page, other = (sign_in_page(open_page(PHONE), person) for person in (area.officer, area.organiser))
    for each, words in ((page, "Mine"), (other, "Theirs")):
        each.goto(edit)
        each.get_by_label("Purpose").fill(words)
    press(other, "Save")
    press(page, "Save")

    look(page)
    changed = page.get_by_role("region", name="Someone else changed this while you had it open")
    expect(changed).to_contain_text("Theirs")
    expect(page.get_by_label("Purpose")).to_have_value("Mine")
    press(page, "Save")
    expect(page.get_by_role("alert")).to_contain_text("Saved.")


@pytest.mark.trial
def test_the_area_and_the_schools_work_by_keyboard(area, page, sign_in_page):
    sign_in_page(page, area.officer)
    for address in (
        reverse("clusters:area", args=[area.ashworth.code]),
        reverse("clusters:put_in", args=[area.cluster.slug]),
    ):
        page.goto(address)
        assert_keyboard_reaches_everything(page)
