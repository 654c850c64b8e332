"""A secondary school and its feeder primary: what they turn on, a shared therapist, club places, pupils who move up."""

import pytest
from playwright.sync_api import expect

from clusters.models import Group
from clusters.permissions.table import Job
from resources.models import SupplyPerson
from tests import factories
from tests.browser.axe import PHONE, look
from tests.browser.clicks import follow, press, stay_and_click

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def people(db):
    """The heads of the high school, who runs the cluster, and of the primary school, and its speech therapist."""
    schools = [factories.school("Highfell High School", phase="Secondary"), factories.school("Low Fold Primary School")]
    cluster = factories.cluster("Highfell cluster", *schools, phase="all")
    heads = [factories.person(name=f"Head teacher, {school}") for school in schools]
    for head, school in zip(heads, schools, strict=True):
        factories.post(head, school)
    factories.post(heads[0], cluster)
    therapist = factories.person(name="Bronwen Hughes")
    factories.post(therapist, schools[1], Job.OTHER)
    return *heads, therapist


def test_a_year_of_a_secondary_school_with_its_feeder(open_page, sign_in_page, people, time_machine):
    time_machine.move_to("2026-09-07T09:00Z")
    high, primary, therapist = (sign_in_page(open_page(PHONE), person) for person in people)

    turn_on_what_they_need(high)
    share_the_therapist(primary, therapist, high)
    time_machine.move_to("2026-12-14T09:00Z")
    count_club_places(high, primary)
    time_machine.move_to("2027-05-10T09:00Z")
    prepare_those_who_move_up(primary, high)


def open_from_the_group(page, link):
    page.goto(Group.objects.get().get_absolute_url())
    follow(page, link)


def turn_on_what_they_need(page):
    """Until then the cluster's page doesn't speak of it."""
    page.goto(Group.objects.get().get_absolute_url())
    expect(page.get_by_role("link", name="Pupils who move up")).to_have_count(0)
    stay_and_click(page.get_by_text("Manage this group"))
    follow(page, "Choose what this group uses")
    page.get_by_label("Numbers that schools count").check()
    page.get_by_label("Lists for pupils who move up").check()
    press(page, "Save")

    expect(page.get_by_role("link", name="Pupils who move up")).to_be_visible()


def share_the_therapist(primary, therapist, high):
    open_from_the_group(primary, "Cover")
    follow(primary, "Supply and specialist staff")
    press(primary, "Add someone")
    primary.get_by_label("Who is it?").select_option(
        label="Bronwen Hughes, other member of staff at Low Fold Primary School"
    )
    primary.get_by_label("Specialist in SEND or EAL").check()
    primary.get_by_label("What they can do").fill("Speech therapy")
    primary.get_by_label("Thursday").check()
    for box, value in {"Day": "1", "Month": "9", "Year": "2026"}.items():
        primary.get_by_label(box, exact=True).fill(value)
    look(primary)
    press(primary, "Ask them")
    expect(primary.get_by_role("main")).to_contain_text("Hasn’t answered yet")

    therapist.goto(SupplyPerson.objects.get().get_absolute_url())
    look(therapist)
    press(therapist, "Put me on the list")
    expect(therapist.get_by_role("main")).to_contain_text("You’re on the list.")

    open_from_the_group(high, "Cover")
    follow(high, "Supply and specialist staff")
    expect(high.get_by_role("main")).to_contain_text("Thursday. DBS certificate checked by Low Fold on 1 September")
    look(high)


def count_club_places(high, primary):
    open_from_the_group(high, "Numbers that schools count")
    follow(high, "Choose what your schools count")
    high.get_by_label("What do your schools count each term?").fill("Breakfast club places\nPermanent exclusions")
    press(high, "Save")
    open_from_the_group(primary, "Numbers that schools count")
    follow(primary, "Enter numbers for Low Fold")
    primary.get_by_label("Breakfast club places, Autumn").fill("24")
    press(primary, "Save")

    high.reload()
    expect(high.get_by_role("row", name="Low Fold").first).to_contain_text("24")


def prepare_those_who_move_up(primary, high):
    """A step is done once both schools say so."""
    open_from_the_group(primary, "Pupils who move up")
    press(primary, "Add schools")
    primary.get_by_label("From which school?").select_option("Low Fold Primary School")
    primary.get_by_label("To which school?").select_option("Highfell High School")
    press(primary, "Add them")
    for page in (primary, high):
        open_from_the_group(page, "Pupils who move up")
        follow(page, "Tick")
        page.get_by_label("Day at the new school booked").check()
        press(page, "Save")

    expect(high.get_by_role("main")).to_contain_text("1 of 5 done")
