"""Forms that people come back to: with Back, by reloading, or after they were refused."""

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from accounts.models import User
from funding.models import FundingRequest
from ledger.models import SharedInvoice
from tests.browser.clicks import follow, hold_back, press, sign_in_by_form, sign_out, stay_and_click
from tests.documents.files import PDF
from tests.factories import PASSWORD
from tests.funding.conftest import WORDS, give_money
from tests.ledger.conftest import assemble

pytestmark = [pytest.mark.trial, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def invoice_page(page, sign_in_page):
    seven = assemble()
    sign_in_page(page, seven.organiser).goto(reverse("ledger:draft", args=[seven.cluster.slug]))
    return page


@pytest.mark.parametrize("form", ["request for money", "request for cover"])
def test_the_next_person_at_a_computer_does_not_get_what_was_typed(page, sign_in_page, cast, form):
    if form == "request for money":
        url, box = reverse("funding:ask", args=[give_money(cast).budget.pk]), page.locator("[name=difficulty]")
    else:
        url, box = reverse("resources:ask_cover", args=[cast.cluster.slug]), page.locator("[name=location]")
    sign_in_page(page, cast.member).goto(url)
    box.fill("Only for Moss Bank")
    sign_out(page)
    sign_in_page(page, cast.organiser)

    page.evaluate("history.back()")

    expect(page.get_by_role("heading", name="Good ")).to_be_visible()
    assert "Only for Moss Bank" not in page.evaluate("JSON.stringify(history.state)") + page.content()


def test_after_a_draft_was_refused_the_green_button_still_asks_the_schools(invoice_page):
    press(invoice_page, "save it as a draft")
    invoice_page.locator("#id_title").fill("Coach")
    invoice_page.locator("#id_net").fill("700")
    invoice_page.locator("#id_net").blur()

    press(invoice_page, "schools to agree")

    assert SharedInvoice.objects.get().is_asked


def test_after_saving_for_later_was_refused_the_green_button_still_sends(page, sign_in_page, cast):
    sign_in_page(page, cast.member).goto(reverse("funding:ask", args=[give_money(cast).budget.pk]))
    page.get_by_label("A project").check()
    for name in ("title", "difficulty", "tried", "plan", "worked_if"):
        page.locator(f"[name={name}]").fill(WORDS[name])
    for name in ("need", "support"):
        page.locator(f"[name={name}]").select_option(WORDS[name])
    for name, text in {
        "years": "Year 3",
        "line-0-what": "Hours",
        "line-0-number": "10",
        "line-0-each_pence": "x",
    }.items():
        page.locator(f"[name={name}]").fill(text)
    press(page, "save it for later")
    page.locator("[name=line-0-each_pence]").fill("15")

    press(page, "Send to the panel")

    assert FundingRequest.objects.get().sent_at


def test_a_file_that_the_browser_has_lost_is_asked_for_until_it_is_chosen(invoice_page):
    bill = {"name": "bill.pdf", "mimeType": "application/pdf", "buffer": PDF}
    reminder = invoice_page.get_by_text("Choose bill.pdf again")
    invoice_page.locator("#id_file").set_input_files(bill)
    press(invoice_page, "save it as a draft")

    for title in ("Coach", "Coach hire"):
        invoice_page.reload()
        expect(reminder).to_be_visible()
        invoice_page.locator("#id_title").fill(title)

    invoice_page.locator("#id_file").set_input_files(bill | {"name": "right.pdf"})
    expect(reminder).to_have_count(0)
    invoice_page.reload()
    expect(invoice_page.get_by_text("Choose right.pdf again")).to_be_visible()


def test_a_file_that_was_refused_is_not_asked_for_again(invoice_page):
    invoice_page.locator("#id_file").set_input_files({"name": "bill.exe", "mimeType": "text/plain", "buffer": b"MZ"})
    press(invoice_page, "save it as a draft")

    press(invoice_page, "save it as a draft")

    expect(invoice_page.get_by_text("to put right")).to_be_visible()
    expect(invoice_page.get_by_text("bill.exe")).to_have_count(0)


def test_the_browser_keeps_no_copy_of_what_a_search_found(page, sign_in_page, cast):
    sign_in_page(page, cast.member).goto(reverse("search") + "?q=exclusion")

    page.locator("#id_q").fill("transition")

    page.wait_for_url(lambda url: "q=transition" in url)
    assert "Signed in as" not in page.evaluate("JSON.stringify(sessionStorage)")


@pytest.fixture
def contact_page(page, cast):
    """A public form that is being filled in. Signing in by the form gives the browser its CSRF cookie too."""
    sign_in_by_form(page, User.objects.create_user("asha@example.org", PASSWORD, name="Asha Patel"))
    page.goto(reverse("clusters:contact", args=[cast.cluster.slug]))
    page.locator("main textarea").fill("Only for the organisers")
    return page


@pytest.mark.parametrize("has_timed_out", [False, True])
def test_what_was_typed_on_a_public_page_is_gone_after_signing_out(contact_page, has_timed_out):
    if has_timed_out:
        contact_page.context.clear_cookies(name="session")
    sign_out(contact_page)

    with contact_page.expect_response(lambda response: response.url.endswith("/contact/")):
        contact_page.evaluate("history.back()")

    expect(contact_page).to_have_url("/")
    expect(contact_page.locator("textarea")).to_have_count(0)


def test_what_was_typed_on_a_public_page_is_kept_when_the_session_runs_out(contact_page):
    follow(contact_page, "Privacy", exact=True)
    contact_page.context.clear_cookies(name="session")

    contact_page.go_back()

    expect(contact_page.get_by_text("Signed in as")).to_have_count(0)
    expect(contact_page.locator("main textarea")).to_have_value("Only for the organisers")


@pytest.mark.parametrize("who_is_next", ["visitor", "someone signed in"])
def test_text_that_was_kept_after_a_timeout_is_still_its_writers(contact_page, sign_in_page, cast, who_is_next):
    follow(contact_page, "Privacy", exact=True)
    contact_page.context.clear_cookies(name="session")
    contact_page.go_back()
    other_tab = contact_page.context.new_page()
    sign_in_page(other_tab, cast.member).goto("/")
    if who_is_next == "visitor":
        sign_out(other_tab)
    follow(contact_page, "Privacy", exact=True)

    with contact_page.expect_response(lambda response: response.url.endswith("/contact/")):
        contact_page.evaluate("history.back()")

    expect(contact_page).to_have_url("/")


def test_after_the_session_has_ended_a_reload_leads_to_signing_in(invoice_page):
    invoice_page.locator("#id_title").fill("Coach")
    invoice_page.context.clear_cookies()

    invoice_page.reload()

    expect(invoice_page.get_by_label("Password", exact=True)).to_be_visible()


def test_a_refused_form_that_is_sent_again_shows_what_was_typed_only_to_its_writer(page, sign_in_page, cast):
    sign_in_page(page, cast.member).goto(reverse("resources:ask_cover", args=[cast.cluster.slug]))
    page.locator("[name=location]").fill("Only for Moss Bank")
    page.locator("[name=location]").press("Enter")
    expect(page.get_by_text("to put right")).to_be_visible()
    other_tab = page.context.new_page()
    other_tab.goto("/")
    sign_out(other_tab)

    page.reload()
    expect(page.get_by_text("If that’s you, sign in")).to_be_visible()
    assert "Only for Moss Bank" not in page.content()

    sign_in_page(page, cast.member).reload()
    expect(page.get_by_text("Only for Moss Bank")).to_be_visible()


def test_back_fills_in_a_form_that_the_browser_has_forgotten(page, sign_in_page, cast):
    """Firefox forgets every form on a page that mustn't be stored; Chromium does with autocomplete="off"."""
    sign_in_page(page, cast.organiser).goto(reverse("documents:add", args=[cast.cluster.slug]))
    title, everyone = page.locator("#id_title"), page.get_by_role("radio", name="Everyone")
    title.fill("Terms of reference")
    everyone.check()

    for _ in range(2):
        title.evaluate("box => box.form.setAttribute('autocomplete', 'off')")
        follow(page, "Privacy", exact=True)
        page.go_back()

        expect(title).to_have_value("Terms of reference")
        expect(everyone).to_be_checked()

    page.reload()
    expect(title).to_have_value("")


def test_the_history_keeps_nothing_that_a_visitor_types_and_no_password(page, sign_in_page, cast):
    def noted_after_typing(autocomplete):
        page.goto(reverse("clusters:contact", args=[cast.cluster.slug]))
        page.locator("main textarea").evaluate("(box, said) => (box.autocomplete = said)", autocomplete)
        page.locator("main textarea").fill("purple otter")
        stay_and_click(page.locator("h1"))  # what was typed last is noted now
        return "purple otter" in page.evaluate("JSON.stringify(history.state)")

    assert not noted_after_typing("on")
    sign_in_page(page, cast.outsider)
    assert noted_after_typing("on")
    assert not noted_after_typing("new-password")


def test_enter_updates_the_shares_and_keeps_the_file(invoice_page):
    page = invoice_page
    page.locator("[name=file]").set_input_files({"name": "inv.pdf", "mimeType": "application/pdf", "buffer": PDF})
    page.locator("[name=net]").fill("700")

    page.locator("[name=net]").press("Enter")

    expect(page.locator("#look")).not_to_contain_text("Enter the amount")
    assert page.locator("[name=file]").input_value().endswith("inv.pdf")


def test_a_slow_click_on_the_green_button_counts(invoice_page):
    page = invoice_page
    page.locator("[name=net]").fill("700")
    page.locator("#send .btn--go").hover()

    with page.expect_event("load"):
        page.mouse.down()
        page.wait_for_timeout(1000)  # long enough for a preview, if one were asked for
        page.mouse.up()

    expect(page.get_by_role("link", name="Enter what was bought")).to_be_visible()


def test_the_boxes_of_another_split_arrive_whatever_is_changed_meanwhile(invoice_page):
    page = invoice_page
    held = hold_back(page, 1)

    stay_and_click(page.get_by_role("radio", name="By percentages"))
    page.locator("[name=title]").fill("First aid")
    page.locator("[name=title]").blur()
    held[0].continue_()

    expect(page.locator("#boxes [name^=figure_]").first).to_be_visible()
