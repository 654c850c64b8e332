"""A partnership from the day it is set up to its first fee, in a real browser, with a real worker and real mail."""

import pytest
from playwright.sync_api import expect

from clusters import actions as groups
from clusters.models import Group, SchoolInvitation
from documents.models import Document
from outbox.models import News
from partnerships import years
from tests import factories
from tests.browser.axe import PHONE, assert_fits, assert_summary_links_focus, look
from tests.browser.clicks import download, follow, press, stay_and_click
from tests.documents.files import EXE, PDF

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db(transaction=True)]


def test_a_partnership_is_set_up_and_collects_its_fee(open_page, sign_in_page, mail, cast):
    officers_page, office, street = open_page(), open_page(), open_page(PHONE)
    sign_in_page(officers_page, cast.officer)
    sign_in_page(office, factories.person("lead@partnership.example", "Partnership lead"))

    set_up(officers_page, mail)
    accept_the_office(office)
    describe(office)
    add_members(office, cast)
    add_documents(office)
    collect_the_fee(office)

    mail.wait_for("head@mossbank.example", "Will Moss Bank Primary School join Town partnership?")
    assert News.objects.filter(reader__email="head@mossbank.example", title="Constitution").exists()
    mail.wait_for("head@mossbank.example", "Fee for")
    read_as_a_member(sign_in_page(open_page(PHONE), cast.member))
    read_in_the_street(street)


def refuses(page):
    """The form came back with what is wrong, and each sentence leads to its box."""
    expect(page.get_by_role("heading", name="to put right")).to_be_visible()
    assert_summary_links_focus(page)


def set_up(page, mail):
    page.goto("/area/801/")
    follow(page, "Set up a partnership")
    press(page, "Set up the partnership")
    refuses(page)
    look(page)
    page.get_by_label("Name of the partnership").fill("Town partnership")
    page.get_by_label("Full name of the first organiser").fill("Partnership lead")
    page.get_by_label("Email address of the first organiser").fill("lead@partnership.example")
    press(page, "Set up the partnership")

    expect(page.get_by_role("main")).to_contain_text("The partnership is set up")
    expect(page.get_by_role("main")).to_contain_text("Town partnership")
    mail.wait_for("lead@partnership.example", "Invitation: organiser of Town partnership")


def accept_the_office(page):
    page.goto("/")
    follow(page, "Will you be organiser of Town partnership?")
    press(page, "Accept")


def describe(page):
    page.goto(Group.objects.partnerships().get().get_absolute_url())
    stay_and_click(page.get_by_text("Manage this group"))
    follow(page, "Purpose and values", exact=True)
    page.get_by_label("Purpose").fill("To raise standards for every child of the town")
    page.get_by_label("Values").fill("Trust\nCandour\nCourage\nKindness")
    look(page)
    press(page, "Save")

    expect(page.get_by_role("main")).to_contain_text("Courage")
    page.goto("/partnerships/town-partnership/questions/new/")
    page.get_by_label("Question").fill("Who may join?")
    page.get_by_label("Answer").fill("| School | Fee |\n|---|--:|\n| any | £150 |\n\n<script>alert(1)</script>")
    look(page)
    press(page, "Put it on the public page")


def add_members(page, cast):
    page.goto("/partnerships/town-partnership/membership/")
    press(page, "Add schools")
    look(page)
    page.get_by_label("Other schools").fill(f"{cast.moss_bank.urn}\n{cast.brook_lane.urn}")
    press(page, "Continue")
    look(page)
    press(page, "Invite 2 schools")
    for invitation in SchoolInvitation.objects.all():
        groups.accept(invitation, by=cast.member)
    press(page, "Add an organisation")
    assert_fits(page)
    page.get_by_label("Name of another organisation").fill("Ashworth Sixth Form College")
    page.get_by_label("What sort of organisation it is").select_option("College")
    press(page, "Add it")

    expect(page.get_by_role("main")).to_contain_text("Ashworth Sixth Form College is in Town partnership")


def add_documents(page):
    add_document(page, "Constitution", "Everyone", {"name": "rules.pdf", "mimeType": "application/pdf", "buffer": EXE})
    expect(page.get_by_role("main")).to_contain_text("it is not a PDF file")
    refuses(page)
    look(page)
    page.get_by_label("File", exact=True).set_input_files(
        {"name": "rules.pdf", "mimeType": "application/pdf", "buffer": PDF}
    )
    press(page, "Add it")
    expect(page.get_by_role("main")).to_contain_text("The document has been added.")
    add_document(page, "Minutes of May", "Members only", {"name": "m.txt", "mimeType": "text/plain", "buffer": b"May"})
    assert Document.objects.count() == 2


def add_document(page, title, reach, file):
    page.goto("/groups/town-partnership/documents/new/")
    page.get_by_label("Title").fill(title)
    page.get_by_label("Constitution" if reach == "Everyone" else "Minutes", exact=True).check()
    page.get_by_label(reach).check()
    page.get_by_label("File", exact=True).set_input_files(file)
    press(page, "Add it")


def collect_the_fee(page):
    page.goto("/partnerships/town-partnership/fee/rates/")
    look(page)
    page.get_by_label("For each school").fill("150")
    page.get_by_label("For each organisation").fill("300")
    press(page, "Save")
    press(page, "Collect a year’s fee")
    press(page, "Continue")
    expect(page.get_by_role("main")).to_contain_text("Invoice it for £300.00 yourself")
    look(page)
    press(page, f"Collect the {years.label(years.year_of())} fee")

    expect(page.get_by_role("main")).to_contain_text("We’re asking members")


def read_as_a_member(page):
    page.goto("/groups/town-partnership/")

    main = page.get_by_role("main")
    expect(main).to_contain_text("Minutes of May")
    # What everyone reads follows by itself.
    expect(main).to_contain_text("Each year they pay £150 for each school and £300 for each organisation")
    look(page)


def read_in_the_street(page):
    page.goto("/partnerships/")
    look(page)
    follow(page, "Town partnership")

    main = page.get_by_role("main")
    for words in ("To raise standards", "Kindness", "Moss Bank Primary School", "Ashworth Sixth Form College"):
        expect(main).to_contain_text(words)
    for words in ("Minutes of May", "Manage this group", "Partnership lead"):
        expect(main).not_to_contain_text(words)
    assert_fits(page)
    follow(page, "Constitution, questions and documents")
    expect(page.get_by_role("cell", name="£150")).to_be_visible()
    assert_fits(page)
    assert download(page, "Constitution (PDF").suggested_filename == "rules.pdf"
    follow(page, "Town partnership")
    follow(page, "Send a message to the organisers")
    expect(page.get_by_role("button", name="Send the message")).to_be_visible()
