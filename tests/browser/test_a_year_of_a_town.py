"""A town-wide partnership: what schools need, a training day about it, a conference, help between schools."""

import re
from datetime import date

import pytest
from playwright.sync_api import expect

from clusters.permissions.table import Job
from outbox.models import Email
from partnerships.audits import actions as audits
from partnerships.models import NeedsAudit
from tests import factories
from tests.browser.axe import PHONE, look
from tests.browser.clicks import follow, press, stay_and_click
from tests.training.events.typed import EVENT, publish
from training import tasks
from training.models import Event

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def heads(db):
    """Of three schools from nursery to secondary. The first runs the partnership."""
    names = {"Acorns Nursery School": "Nursery", "Low Fold Primary School": "Primary", "Highfell High": "Secondary"}
    schools = [factories.school(name, phase=phase) for name, phase in names.items()]
    heads = [factories.person(name=f"Head teacher, {school.short_name}") for school in schools]
    for head, school in zip(heads, schools, strict=True):
        factories.post(head, school)
    factories.post(heads[0], factories.partnership("Town partnership", *schools))
    return heads


@pytest.fixture
def partnership(heads):
    return heads[0].posts.in_groups().get().group


@pytest.fixture
def teacher(heads):
    teacher = factories.person(name="Grace Osei")
    factories.post(teacher, heads[1].posts.get().school, Job.TEACHER)
    return teacher


def test_a_year_of_a_town_wide_partnership(open_page, sign_in_page, heads, partnership, teacher, time_machine):
    time_machine.move_to("2026-09-07T09:00Z")
    office, primary, high = (sign_in_page(open_page(), head) for head in heads)
    phone = sign_in_page(open_page(PHONE), teacher)
    home = partnership.get_absolute_url()

    agree_the_constitution(office, home)
    say_what_schools_need(primary, home, partnership, heads)
    make_it_the_theme(office, home)
    plan_a_day_about_it(office, home)
    choose_a_session(phone)
    book_the_conference(high, partnership, heads[0])
    time_machine.move_to("2027-03-11T08:50Z")
    check_in(office)
    time_machine.move_to("2027-03-12T10:00Z")
    say_how_it_was(phone, teacher)
    help_each_other(primary, high, home)
    follow_the_line(office, home)


def agree_the_constitution(page, home):
    page.goto(home)
    stay_and_click(page.get_by_text("Manage this group"))
    follow(page, "Constitution", exact=True)
    page.get_by_label("Constitution").fill("# Voting\n\nEach member has one vote.")
    press(page, "Save")
    follow(page, "See the public page")
    follow(page, "Constitution, questions and documents")

    expect(page.get_by_text("Each member has one vote.")).to_be_visible()


def say_what_schools_need(page, home, partnership, heads):
    audit = NeedsAudit(group=partnership, year=2026, closes_on=date(2026, 10, 1), opened_by=heads[0])
    audits.open_audit(audit, ["Attendance", "Early language"], by=heads[0])
    language = audit.themes.get(text="Early language")
    for head in (heads[0], heads[2]):
        audits.answer(audit, head.posts.filter(group=None).get().school, themes=[language], by=head)
    page.goto(home)
    follow(page, "What does your school need most?")
    page.get_by_label("First choice").select_option("Early language")
    press(page, "Save the answer")
    audits.close(audit, by=heads[0])


def make_it_the_theme(page, home):
    page.goto(f"{home}plan/")
    follow(page, "Choose Early language")
    page.get_by_label("Why the schools share it").fill("All three need it most")
    press(page, "Set the priority")


def plan_a_day_about_it(page, home):
    page.goto(f"{home}plan/")
    press(page, "Plan an event")
    for name in ("title", "kind", "description", "room", "maximum", "programme", "start", "end"):
        page.locator(f"[name={name}]").fill(EVENT[name])
    for box in ("day", "month", "year"):
        page.locator(f"[name=date_{box}]").fill(EVENT[f"date_{box}"])
    page.get_by_label("priority").select_option("Early language")
    press(page, "See the page")
    press(page, "Publish")
    press(page, "Publish it")

    expect(page.get_by_role("main")).to_contain_text("It’s published")


def choose_a_session(page):
    page.goto(Event.objects.get().get_absolute_url())
    page.get_by_label("When a child says nothing").check()
    press(page, "Book my place")

    expect(page.get_by_role("main")).to_contain_text("You have a place")


def book_the_conference(page, partnership, lead):
    """Only heads are invited to it."""
    conference = publish(partnership, by=lead, title="Heads’ conference", jobs=["head"], programme="")
    page.goto(conference.get_absolute_url())
    press(page, "Book my place")

    expect(page.get_by_role("main")).to_contain_text("You have a place")


def check_in(page):
    page.goto(Event.objects.get(course__title=EVENT["title"]).get_absolute_url())
    press(page, "Check people in")
    press(page, "Grace Osei")

    expect(page.get_by_role("main")).to_contain_text("1 of 1 is here")


def say_how_it_was(page, teacher):
    tasks.ask_how_it_was()
    email = Email.objects.to(teacher).order_by("pk").last()
    page.goto(re.search(r"/answer/feedback/[^)\s]+", email.body.replace("\\", ""))[0])
    page.get_by_label("What will you use?").fill("Waiting ten seconds")
    press(page, "Send")


def help_each_other(primary, high, home):
    primary.goto(home)
    follow(primary, "Schools helping schools")
    follow(primary, "Ask for help")
    primary.get_by_label("Early language").check()
    primary.get_by_label("What would help").fill("Our new children hardly speak")
    primary.get_by_label("Highfell High").check()
    press(primary, "Continue")
    press(primary, "Ask 1 school")
    high.goto("/")
    follow(high, "Can you help with Early language?")
    high.get_by_label("What can you offer?").fill("Two mornings with our speech lead")
    press(high, "Offer help")
    primary.reload()
    follow(primary, "Accept")
    press(primary, "Accept")

    expect(primary.get_by_role("main")).to_contain_text("Next, agree a date.")


def follow_the_line(page, home):
    """From what schools needed to who came."""
    page.goto(f"{home}plan/")

    main = page.get_by_role("main")
    expect(main).to_contain_text("3 of the 3 who answered asked for it")
    expect(main).to_contain_text("1 person came to 1 event")
    page.evaluate("print = () => (document.title = 'Printed')")
    stay_and_click(page.get_by_role("button", name="Print or save as PDF"))
    expect(page).to_have_title("Printed")
    look(page)
