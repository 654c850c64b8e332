"""A learning partnership's year: secondary schools, a college and the council, from their plans to what changed."""

import pytest
from playwright.sync_api import expect

from clusters.models import Post
from ledger.payments import actions as payments
from ledger.shares import actions as shares
from partnerships.fees import actions as fees
from partnerships.measures import actions as measures
from partnerships.models import Comparator, FeeScheme, Figure, Measure
from partnerships.plans import actions as plans
from tests import factories
from tests.browser.axe import PHONE, look
from tests.browser.clicks import follow, go_by, press, stay_and_click
from tests.documents.files import photo

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def partnership(db):
    """Two schools, a college and a council, each with whoever leads it; Highfell's head runs the partnership."""
    schools = [factories.school(f"{name} High School", phase="Secondary") for name in ("Highfell", "Ridgeway")]
    partners = [factories.partner("East College"), factories.partner("Ashworth Council", kind="council")]
    for member in (*schools, *partners):
        factories.post(factories.person(name=f"Leader of {member}"), member)
    partnership = factories.partnership("Learning partnership", *schools, *partners)
    factories.post(leader("Highfell High School"), partnership)
    return partnership


def leader(name):
    return Post.objects.get(school__name=name).user


def test_a_year_of_a_learning_partnership(open_page, sign_in_page, partnership, time_machine):
    time_machine.move_to("2026-09-07T09:00Z")
    office = sign_in_page(open_page(), leader("Highfell High School"))
    college = sign_in_page(open_page(PHONE), leader("East College"))
    home = partnership.get_absolute_url()

    say_what_it_is_for(office, home)
    enter_the_colleges_plan(college, home, partnership)
    compare_with_others(partnership)
    choose_what_most_share(office, home)
    collect_the_fee(office, college, partnership)
    time_machine.move_to("2027-03-08T09:00Z")
    tell_a_story(college, home)
    time_machine.move_to("2027-07-12T09:00Z")
    report_the_year(office, home)
    read_in_the_street(open_page(PHONE), home)


def say_what_it_is_for(page, home):
    page.goto(home)
    stay_and_click(page.get_by_text("Manage this group"))
    follow(page, "Purpose and values")
    page.get_by_label("Purpose").fill("Every young person leaves us with a next step")
    page.get_by_label("Values").fill("Candour\nCourage")
    press(page, "Save")


def enter_the_colleges_plan(page, home, partnership):
    page.goto(home)
    go_by(page.get_by_role("link", name="Our plan for the year").first)
    follow(page, "Add East College’s priorities")
    page.get_by_label("What is in your school’s development plan?").fill("Attendance\nCatering")
    press(page, "Save")
    for name in ("Highfell High School", "Ridgeway High School", "Ashworth Council"):
        by = leader(name)
        plans.enter(by.posts.get(school__name=name).school, ["Attendance"], year=2026, by=by)


def compare_with_others(partnership):
    """Attendance is measured beside that of England."""
    measure = Measure(group=partnership, title="Attendance", unit="%", decimals=1, source="Registers", is_public=True)
    measures.choose(measure, ours="Ashworth", others=["England"], by=leader("Highfell High School"))
    figures = {"Ashworth": ["91.1", "92.4"], "England": ["91.5", "91.6"]}
    for line in Comparator.objects.all():
        for year, value in zip([2024, 2025], figures[line.name], strict=True):
            Figure.objects.create(comparator=line, year=year, value=value)


def choose_what_most_share(page, home):
    page.goto(f"{home}plan/")
    expect(page.get_by_role("row", name="Attendance")).to_contain_text("4")
    follow(page, "Choose Attendance")
    page.get_by_label("Why the schools share it").fill("All four plans name it")
    page.get_by_label("What should improve").select_option("Attendance")
    press(page, "Set the priority")


def collect_the_fee(office, college, partnership):
    """The college agrees and pays its part like a school."""
    lead = leader("Highfell High School")
    fees.set_scheme(FeeScheme(group=partnership, school_pence=250_00, partner_pence=500_00), seen=0, by=lead)
    fee = fees.collect(partnership, year=2026, seen_pence=1500_00, by=lead)
    college.goto("/")
    expect(college.get_by_role("main")).to_contain_text("Agree to spend £500.00?")
    follow(college, "share of Fee for 2026/27")
    press(college, "Agree £500.00")
    for share in fee.invoice.shares.exclude(school__name="East College").select_related("school"):
        shares.agree(share, by=leader(share.school.name))
    office.goto("/costs/")
    follow(office, "issue the recharges")
    press(office, "Issue the recharges")
    college.goto("/")
    follow(college, "Pay £500.00")
    press(college, "Record a payment")
    college.get_by_label("reference").fill("BACS 7")
    press(college, "Record the payment")
    payments.confirm(fee.invoice.recharges.get(debtor_school__name="East College").payments.get(), by=lead)


def tell_a_story(page, home):
    page.goto(home)
    follow(page, "Stories")
    press(page, "Share a story")
    page.get_by_label("Title").fill("Breakfast before every exam")
    page.get_by_label("Your story").fill("Our catering students cook it. Last summer they made 3,100.")
    page.get_by_label("Anyone, including the public").check()
    stay_and_click(page.get_by_text("Add a picture"))
    look(page)
    page.get_by_label("Picture").set_input_files({"name": "b.jpg", "mimeType": "image/jpeg", "buffer": photo()})
    page.get_by_label("What it shows").fill("Toast and a mug of tea")
    page.get_by_label("Nobody can be recognised").check()
    press(page, "Share it")

    expect(page.get_by_role("img", name="Toast and a mug of tea")).to_be_visible()
    look(page)


def report_the_year(page, home):
    page.goto(home)
    follow(page, "Annual report")

    for words in ("we start from 92.4% (2025/26)", "Breakfast before every exam", "Leader of Highfell"):
        expect(page.get_by_role("main")).to_contain_text(words)


def read_in_the_street(page, home):
    page.goto(home)

    main = page.get_by_role("main")
    for words in ("Every young person leaves us", "2025/26: Ashworth 92.4%, England 91.6%", "Ashworth Council"):
        expect(main).to_contain_text(words)
    expect(main.get_by_role("img", name="Toast and a mug of tea")).to_be_visible()
    expect(main).to_contain_text("Each year they pay £250 for each school and £500 for each organisation")
    expect(main).not_to_contain_text("Leader of")
    look(page)
