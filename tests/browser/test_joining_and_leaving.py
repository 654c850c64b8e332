"""A council’s first morning, and a head teacher’s last: people join from one list and leave nothing undone."""

import re

import pytest
from django.urls import reverse
from django.utils import timezone
from playwright.sync_api import expect

from clusters.models import Post
from clusters.permissions.table import Job
from outbox.models import Email
from tests import factories
from tests.browser.axe import PHONE, look
from tests.browser.clicks import follow, go_by, press

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db(transaction=True)]


def test_117_head_teachers_are_invited_from_one_spreadsheet(cast, page, sign_in_page):
    """Four presses, and an answer for each of two rows that could mean several schools."""
    schools = [factories.school(f"Beacon {number} Primary School") for number in range(115)]
    twins = [factories.school("St Anne’s Primary School", postcode=postcode) for postcode in ("AA1 1AA", "BB2 2BB")]
    rows = [f"{school.name},Head of {school.name},head{school.urn}@schools.example" for school in [*schools, *twins]]
    file = {"name": "heads.csv", "mimeType": "text/csv", "buffer": "\n".join(["School,Name,Email", *rows]).encode()}

    sign_in_page(page, cast.officer).goto("/")
    press(page, "Invite from a list")
    look(page)
    page.get_by_label("Or upload the spreadsheet").set_input_files(file)
    press(page, "Continue")
    questions = page.get_by_role("group", name="Which school is")
    expect(questions).to_have_count(2)
    for number in range(2):
        questions.nth(number).get_by_role("radio").nth(number).check()
    press(page, "Continue")
    look(page)
    press(page, "Send 117 invitations")

    expect(page.get_by_role("alert")).to_contain_text("117 invitations are on the way.")
    expect(page.get_by_role("main")).to_contain_text("2 of 119 head teachers have joined")
    assert Post.objects.offered().filter(job=Job.HEAD).count() == 117


@pytest.fixture
def busy_head(cast):
    """The head teacher of Moss Bank is in three groups and a working party, chairs one, organises another, and has
    promised something."""
    party = factories.working_party(cast.partnership)
    factories.membership(party, cast.moss_bank)
    factories.cluster("Catholic schools", cast.moss_bank)
    factories.post(cast.member, cast.cluster, Job.CHAIR)
    factories.post(cast.member, party, Job.ORGANISER)
    decision = factories.decision(cast.cluster, cast.organiser, text="Share one speech therapist")
    decision.meeting.followups.create(
        text="Find a room for the therapist", owner=cast.member, due_on=timezone.localdate(), recorded_by=cast.organiser
    )
    return party


def test_a_head_teacher_leaves_everything_to_a_successor_who_finds_it(cast, busy_head, open_page, sign_in_page):
    deputy, party = cast.deputy, busy_head
    phone = sign_in_page(open_page(PHONE), cast.member)
    phone.goto(reverse("end_post", args=[cast.member.posts.get(school=cast.moss_bank).pk]))
    look(phone)
    phone.get_by_label("Who is the next head teacher?").fill(deputy.name)
    phone.get_by_label("Their email address").fill(deputy.email)
    phone.get_by_label("What should the next person know?").fill("The minibus key hangs in the office.")
    for choice in phone.get_by_role("main").get_by_role("combobox").all():
        choice.select_option(value=str(deputy.pk))
    press(phone, "Leave")
    expect(phone.get_by_role("alert")).to_contain_text("Your last day as head teacher")
    phone.goto(cast.cluster.get_absolute_url())
    expect(phone.get_by_role("heading", name="Members")).to_have_count(0)

    office = sign_in_page(open_page(), cast.officer)
    suggestion = Email.objects.get(template="clusters/people/emails/successor", recipient=cast.officer)
    office.goto(re.search(r"/schools/\d+/people/new/\S+", suggestion.text)[0].rstrip(")"))
    press(office, "Continue")
    press(office, "Send the invitation")

    successor = sign_in_page(open_page(PHONE), deputy)
    for question in (
        f"Will you be chair of {cast.cluster}",
        f"Will you be organiser of {party}",
        "Are you head teacher at",
    ):
        successor.goto("/to-do/")
        go_by(successor.locator("li", has_text=question).get_by_role("link", name="Reply"))
        press(successor, "Accept")
    successor.goto("/")
    expect(successor.locator("#groups")).to_contain_text("Catholic schools")
    expect(successor.locator("#groups")).to_contain_text(str(party))
    follow(successor, "See what was agreed, what’s outstanding and who can help")
    look(successor)
    for found in (
        "The minibus key hangs in the office.",
        "Share one speech therapist",
        "Find a room for the therapist",
    ):
        expect(successor.get_by_role("main")).to_contain_text(found)
