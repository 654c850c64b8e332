"""From a register file to a reminder: the whole main job, in a real browser, with a real worker and real mail."""

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from clusters.models import School
from clusters.permissions.table import Job
from meetings import tasks
from meetings.models import Answer, Meeting, Reminder
from tests import factories, register_files
from tests.browser import post_office
from tests.browser.axe import PHONE, assert_summary_links_focus, look
from tests.browser.clicks import follow, press, stay_and_click

pytestmark = pytest.mark.django_db(transaction=True)

PASSWORD = "three words and a tree"
SCHOOLS = [
    register_files.school(900101, "Moss Bank Primary School", Easting="370174", Northing="407787"),
    register_files.school(900102, "Brook Lane Primary School", Easting="371900", Northing="408900"),
]


@pytest.fixture
def officer(db):
    """The governance officer of Ashworth, whose schools are not in the portal yet."""
    officer = factories.person("officer@ashworth.example", "Governance officer, Ashworth")
    factories.post(officer, factories.authority())
    return officer


def test_a_head_teacher_books_a_cluster_meeting(open_page, sign_in_page, mail, officer, tmp_path):
    officers_page, head = open_page(), open_page(PHONE)
    sign_in_page(officers_page, officer)

    bring_in_the_register(officers_page, tmp_path / "edubasealldata20261101.csv")
    make_the_cluster(officers_page)
    invite_the_head_teacher(officers_page)
    accept_the_invitation(head, mail)
    other = factories.person("head@brooklane.example", "Head teacher, Brook Lane")
    factories.post(other, School.objects.get(urn=900102), Job.HEAD)

    starts_at = book_the_meeting(head)
    invitation = read_the_invitation(mail, starts_at)
    the_other_school_answers(open_page(PHONE), invitation)
    move_the_meeting(head, mail, invitation, starts_at)
    the_reminder_arrives(mail)


def bring_in_the_register(page, file):
    file.write_bytes(register_files.written(SCHOOLS))
    page.goto("/area/801/register/")
    look(page)
    press(page, "See what would change")
    assert_summary_links_focus(page)

    page.get_by_label("Register file").set_input_files(file)
    press(page, "See what would change")
    expect(page.get_by_role("button", name="Import these changes")).to_be_visible(timeout=post_office.PATIENCE * 1000)
    press(page, "Import these changes")

    expect(page.get_by_role("heading", name="What edubasealldata20261101.csv changed")).to_be_visible()
    expect(page.locator("dl.figures")).to_contain_text("2", timeout=post_office.PATIENCE * 1000)
    look(page)
    assert School.objects.count() == 2


def make_the_cluster(page):
    page.goto("/area/801/clusters/new/")
    page.get_by_label("Name").fill("North primary cluster")
    page.get_by_label("Primary", exact=True).check()
    press(page, "Set up the cluster")

    page.goto("/groups/north-primary-cluster/schools/add/")
    page.get_by_label("Other schools").fill("900101\nBrook Lane Primary School\n")
    press(page, "Continue")
    press(page, "Add 2 schools")

    expect(page.get_by_role("main")).to_contain_text("Brook Lane Primary School")


def invite_the_head_teacher(page):
    page.goto(School.objects.get(urn=900101).get_absolute_url())
    follow(page, "Invite someone")
    look(page)
    page.get_by_label("Full name").fill("Head teacher, Moss Bank")
    page.get_by_label("Email address").fill("head@mossbank.example")
    page.get_by_label("Role").select_option("Head teacher")
    press(page, "Continue")
    look(page)
    press(page, "Send the invitation")

    expect(page.get_by_role("main")).to_contain_text("hasn’t accepted yet")


def accept_the_invitation(page, mail):
    email = mail.wait_for("head@mossbank.example", "Invitation: head teacher at Moss Bank")
    page.goto(post_office.link_in(email, "/account/invitation/"))
    page.get_by_label("Choose a password").fill(PASSWORD)
    press(page, "Accept and join")

    expect(page.get_by_role("heading", name="Good ")).to_be_visible()


def book_the_meeting(page):
    """The moment at which the meeting starts."""
    follow(page, "Book a meeting")
    page.get_by_label("Title").fill("Head teachers’ meeting")
    page.get_by_label("Agenda").fill("Welcome\nShared training")
    assert not Meeting.objects.exists()
    press(page, "Send 2 invitations")

    expect(page.get_by_role("heading", name="Head teachers’ meeting")).to_be_visible()
    return Meeting.objects.get().starts_at


def read_the_invitation(mail, starts_at):
    """The email to the other head teacher, whose calendar file an independent library can read."""
    email = mail.wait_for("head@brooklane.example", ": is Brook Lane coming?")
    calendar = post_office.calendar_in(email)
    (event,) = calendar.walk("VEVENT")

    assert calendar["METHOD"] == "REQUEST"
    assert event["SEQUENCE"] == 0
    assert event.start == starts_at
    assert [str(attendee) for attendee in [event["ATTENDEE"]]] == ["mailto:head@brooklane.example"]
    return email


def the_other_school_answers(page, invitation):
    page.goto(post_office.link_in(invitation, "/answer/"))
    press(page, "Can’t come")
    follow(page, "Send your view")
    look(page)
    page.get_by_label("Shared training").fill("We support the shared training.")
    press(page, "Send your view")

    assert Answer.objects.get(school__urn=900102).choice == "cant_come"
    page.goto("/meetings/")
    expect(page.get_by_role("heading", name="Sign in", exact=True)).to_be_visible()


def move_the_meeting(page, mail, invitation, starts_at):
    page.goto(Meeting.objects.get().get_absolute_url())
    expect(page.get_by_role("main")).to_contain_text("We support the shared training.")
    follow(page, "Move or change the meeting")
    stay_and_click(page.get_by_role("radio", name="4pm to 5pm"))
    expect(page.get_by_text("Every other school will be asked to reply again")).to_be_visible()
    press(page, "Move it and tell ")

    (before,) = post_office.calendar_in(invitation).walk("VEVENT")
    email = mail.wait_for("head@brooklane.example", "Changed: ")
    (after,) = post_office.calendar_in(email).walk("VEVENT")
    assert after["UID"] == before["UID"]
    assert after["SEQUENCE"] == 1
    assert after.start == Meeting.objects.get().starts_at != starts_at


def the_reminder_arrives(mail):
    """Days pass: the round of the day before falls due, and the worker's own task finds it."""
    Reminder.objects.filter(kind=Reminder.Kind.DAY).update(due_at=timezone.now())

    tasks.remind.delay()

    mail.wait_for("head@brooklane.example", "Tomorrow: ")
    subjects = [email["Subject"].strip() for email in mail.emails_to("head@brooklane.example")]
    assert len([subject for subject in subjects if subject.startswith(("Tomorrow: ", "Reminder: "))]) == 1
