"""How many presses it takes to share an invoice, agree a share, and record and confirm payments, on a phone."""

import re

import pytest
from django.urls import reverse
from django.utils import timezone
from playwright.sync_api import expect

from ledger.models import Payment, Recharge, SharedInvoice
from tests.browser.axe import PHONE, assert_fits, look
from tests.browser.clicks import follow, go_by, press, stay_and_click
from tests.documents.files import PDF
from tests.ledger.conftest import assemble

pytestmark = pytest.mark.django_db(transaction=True)

COUNT = "addEventListener('pointerdown', () => sessionStorage.presses = 1 + Number(sessionStorage.presses || 0), true)"


@pytest.fixture
def seven():
    return assemble()


@pytest.fixture
def phone(open_page, sign_in_page):
    """`phone(user)` is on the home page, and from there counts what is pressed."""

    def at_home(user):
        page = sign_in_page(open_page(PHONE), user)
        page.add_init_script(COUNT)
        page.goto("/")
        return page

    return at_home


def presses(page):
    return int(page.evaluate("sessionStorage.presses"))


def test_sharing_a_course_takes_three_presses_and_agreeing_a_share_two(seven, phone):
    page = phone(seven.organiser)
    follow(page, "Costs", exact=True)
    press(page, "Add a shared invoice")
    page.get_by_label("What was bought").fill("First aid training")
    page.get_by_label("Cost without VAT").fill("1500")
    page.get_by_label("Cost without VAT").blur()
    press(page, "Ask 6 schools to agree")

    expect(page.get_by_role("heading", name="First aid training")).to_be_visible()
    assert presses(page) == 3
    assert [share.net_pence for share in SharedInvoice.objects.get().shares.all()].count(214_29) == 4
    assert_fits(page)

    head = phone(seven.heads[1])
    go_by(head.locator("main").get_by_role("link", name=re.compile("^Reply")).first)
    press(head, "Agree £214")
    expect(head.get_by_text("Agreed").first).to_be_visible()
    assert presses(head) == 2


@pytest.mark.trial
def test_seventeen_payments_take_four_presses_to_record_and_two_to_confirm(seven, phone):
    seven.issued()
    seven.issued(title="First aid")
    seven.issued(title="Fire safety", parts=dict.fromkeys(seven.schools[:6], 1))
    page = phone(seven.organiser)
    follow(page, "Costs", exact=True)
    look(page)
    follow(page, "to receive")
    look(page)
    page.get_by_label("Journal or bank reference").fill("Journal 17")
    stay_and_click(page.get_by_role("link", name="Tick all"))
    expect(page.get_by_label("Journal or bank reference")).to_have_value("Journal 17")
    press(page, "Mark as paid")

    expect(page.get_by_text("is marked as paid")).to_be_visible()
    assert Payment.objects.to_confirm().count() == 17
    assert presses(page) == 4

    colleague = phone(seven.heads[0])
    go_by(colleague.locator("main").get_by_role("link", name=re.compile("^Check")).first)
    assert_fits(colleague)
    press(colleague, "Confirm", exact=True)
    expect(colleague.get_by_text("Confirmed: ")).to_be_visible()
    assert not Recharge.objects.unpaid().exists()
    assert presses(colleague) == 2


def test_back_keeps_each_schools_figure_and_does_not_add_the_invoice_twice(seven, phone):
    page = phone(seven.organiser)
    page.goto(reverse("ledger:draft", args=[seven.cluster.slug]))
    for name, typed in {"title": "Coach", "supplier": "Acme", "net": "700"}.items():
        page.locator(f"#id_{name}").fill(typed)
    stay_and_click(page.locator("[name=split][value=places]"))
    figures = page.locator("#boxes input[type=text]")
    expect(figures).to_have_count(7)
    for figure in figures.all():
        figure.fill("3")
    page.locator("#id_file").set_input_files({"name": "bill.pdf", "mimeType": "application/pdf", "buffer": PDF})
    press(page, "Ask 6 schools to agree")
    expect(page.get_by_role("heading", name="Coach")).to_be_visible()

    page.go_back()
    expect(figures.last).to_have_value("3")
    expect(page.get_by_text("Choose bill.pdf again")).to_be_visible()
    page.locator("#id_net").fill("770")
    press(page, "Ask 6 schools to agree")

    expect(page.get_by_text("it may be the same one")).to_be_visible()
    assert SharedInvoice.objects.count() == 1


def test_the_sum_beside_the_button_follows_an_amount_before_its_box_is_left(seven, phone):
    page = phone(seven.organiser)
    page.goto(reverse("ledger:draft", args=[seven.cluster.slug]))
    page.get_by_label("What was bought").fill("Coach")
    box = page.get_by_label("Cost without VAT")
    box.press_sequentially("700")
    expect(page.locator("#send")).to_contain_text("£700.00")

    box.press("0")

    expect(page.locator("#send")).to_contain_text("£7,000.00")
    expect(box).to_be_focused()


@pytest.mark.parametrize("slides_off", [False, True])
def test_a_preview_that_arrives_during_a_press_waits_until_it_is_over(seven, phone, slides_off):
    page = phone(seven.organiser)
    page.goto(reverse("ledger:draft", args=[seven.cluster.slug]))
    page.get_by_label("What was bought").fill("Coach")
    page.get_by_label("Cost without VAT").fill("70")
    expect(page.locator("#send")).to_contain_text("£70.00")
    page.get_by_role("button", name="Ask 6 schools to agree").hover()
    page.mouse.down()
    page.keyboard.press("0")
    for _ in range(2):  # the second is asked for once the first has been put aside
        page.wait_for_event("request", lambda request: "net=700" in (request.post_data or ""))

    if slides_off:
        page.mouse.move(0, 0)
    page.mouse.up()

    expect(page.locator("#send" if slides_off else "h1")).to_contain_text("£700.00" if slides_off else "Coach")


def test_a_preview_also_waits_for_a_button_that_is_held_but_not_active(seven, phone):
    """That is how Firefox has it."""
    page = phone(seven.organiser)
    page.goto(reverse("ledger:draft", args=[seven.cluster.slug]))
    button = page.locator("#send .btn--go").element_handle()
    button.dispatch_event("pointerdown")
    page.get_by_label("Cost without VAT").fill("700")
    for _ in range(2):
        page.wait_for_event("request", lambda request: "net=700" in (request.post_data or ""))
    assert button.is_visible()

    button.dispatch_event("pointerup")

    expect(page.locator("#send")).to_contain_text("£700.00")


def test_choosing_several_payers_opens_their_boxes(seven, phone):
    page = phone(seven.organiser)
    page.goto(reverse("ledger:draft", args=[seven.cluster.slug]))
    page.locator("#id_net").fill("700")
    box = page.locator("#several input").first
    expect(box).to_be_hidden()

    page.get_by_label("Who paid the supplier?").select_option("Several of them")

    box.fill("700")
    page.locator("#id_vat").fill("140")
    expect(box).to_have_value("700")
    expect(page.locator("#id_net")).to_have_value("700")


PREVIEW_ARRIVES_ON_SENDING = """
const box = document.querySelector("#id_net");
addEventListener("click", () => box.dispatchEvent(new Event("change", { bubbles: true })));
addEventListener("submit", () => { for (const end = Date.now() + 2000; Date.now() < end; ); });
"""
"""Ask for a preview with the press, and keep the page busy until it has come, as a slow phone does."""


def test_back_leads_to_the_form_even_if_a_preview_arrived_just_as_it_was_sent(seven, phone):
    page = phone(seven.organiser)
    page.goto(reverse("ledger:draft", args=[seven.cluster.slug]))
    page.get_by_label("What was bought").fill("Coach")
    page.get_by_label("Cost without VAT").fill("700")
    page.get_by_label("Cost without VAT").blur()
    expect(page.locator("#look")).to_contain_text("£100")
    page.evaluate(PREVIEW_ARRIVES_ON_SENDING)
    press(page, "Ask 6 schools to agree")

    page.go_back()

    expect(page.get_by_label("What was bought")).to_have_value("Coach")


def test_payments_are_found_in_a_bank_file(seven, phone):
    recharges = list(seven.issued().recharges.for_listing())
    today = f"{timezone.localdate():%d/%m/%Y}"
    lines = [*(f"{today},{recharge.reference},{recharge.left}" for recharge in recharges[:2]), f"{today},BACS,178.57"]
    page = phone(seven.organiser)
    page.goto("/costs/payments/match/")
    look(page)
    file = {"name": "bank.csv", "mimeType": "text/csv", "buffer": "\n".join(["Date,Text,Amount", *lines]).encode()}
    page.get_by_label("Export from your bank").set_input_files(file)
    press(page, "Show the payments")
    expect(page.get_by_role("checkbox", checked=True)).to_have_count(2)
    assert_fits(page)
    press(page, "Mark as paid")

    expect(page.get_by_text("£357.15 is marked as paid")).to_be_visible()


def test_links_that_take_two_lines_dont_run_together(seven, phone):
    page = phone(seven.organiser)
    page.goto(reverse("ledger:statement", args=[seven.schools[0].pk]))
    link = page.get_by_role("link", name="Xero")

    text_height = link.evaluate(
        "a => { const text = new Range(); text.selectNode(a.lastChild); return text.getBoundingClientRect().height }"
    )

    assert link.bounding_box()["height"] - text_height >= 8
