"""The caretaker is ill at 7am: asked for from the home page, promised from a text, worked, and charged by itself."""

import re
from datetime import timedelta

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from outbox.models import Mobile, Text
from outbox.texts.delivery import deliver_texts
from resources.models import CoverRequest
from resources.uses.actions import charge
from tests.browser import post_office
from tests.browser.axe import PHONE, assert_summary_links_focus, look
from tests.browser.clicks import follow, go_by, press, stay_and_click

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db(transaction=True)]

COUNT = "addEventListener('click', () => { sessionStorage.presses = Number(sessionStorage.presses || 0) + 1 }, true)"


def test_a_neighbours_caretaker_opens_the_school(open_page, sign_in_page, mail, texts, cast):
    cast.third, cast.lender  # noqa: B018 - they work there from the start
    for number, person in enumerate([cast.member, cast.organiser]):
        Mobile.objects.create(user=person, number=f"+44770090012{number}", confirmed_at=timezone.now())
    host = sign_in_page(open_page(PHONE), cast.member)

    ask_in_a_few_presses(host)
    quick, late = open_page(PHONE), open_page(PHONE)
    quick.goto(link_texted_to("+447700900121", texts))
    late.goto(post_office.link_in(mail.wait_for(cast.third.email, "Can your school cover at Moss Bank"), "/answer/"))
    for page, name in ((late, "Relief caretaker"), (quick, "Caretaker of Brook Lane")):
        look(page)
        page.get_by_label("Who will come?").fill(name)
    accept(quick)
    come_too_late(late)
    everyone_is_told(mail, texts, cast)

    the_day_passes()
    say_the_hours(host)
    confirm_the_hours(sign_in_page(open_page(), cast.lender))
    the_month_ends(host, cast)


def ask_in_a_few_presses(page):
    """Four presses and a price: well under 45 seconds. Without a price it's three, and nothing to type."""
    page.add_init_script(COUNT)
    page.goto("/")
    follow(page, "Ask for cover")
    look(page)
    page.get_by_label("Caretaker or other site staff").check()
    stay_and_click(page.get_by_text("More choices"))
    page.get_by_label("What you offer for each hour").fill("16.35")
    press(page, "Ask them now")

    expect(page.get_by_role("main")).to_contain_text("You’ll get an email when one accepts.")
    assert page.evaluate("sessionStorage.presses") == "4"
    look(page)


def link_texted_to(number, texts):
    """The address at the end of the latest text to `number`. If the test runs at night, the morning has come."""
    Text.objects.filter(state="queued").update(next_try_at=timezone.now())
    deliver_texts.delay()
    text = post_office.wait_until(lambda: [each for each in texts if each["phone_number"] == number])[-1]
    return re.search(r"https?://\S+", text["personalisation"]["text"])[0]


def accept(page):
    press(page, "Accept")
    assert_summary_links_focus(page)
    look(page)
    page.get_by_label("We have made the safeguarding checks").check()
    press(page, "Accept")

    expect(page.get_by_role("main")).to_contain_text(
        "Brook Lane Primary School is sending Caretaker of Brook Lane. Thank you."
    )
    look(page)


def come_too_late(page):
    page.get_by_label("We have made the safeguarding checks").check()
    press(page, "Accept")

    expect(page.get_by_role("main")).to_contain_text("Another school has already accepted. Nobody else is needed.")
    expect(page.get_by_role("main")).not_to_contain_text("Caretaker of Brook Lane")


def everyone_is_told(mail, texts, cast):
    mail.wait_for(cast.member.email, "Brook Lane Primary School is covering at Moss Bank")
    mail.wait_for(cast.third.email, "Moss Bank Primary School has found someone")
    assert link_texted_to("+447700900120", texts).endswith(CoverRequest.objects.get().get_absolute_url())


def the_day_passes():
    cover, weeks = CoverRequest.objects.get(), timedelta(days=21)
    CoverRequest.objects.update(starts_at=cover.starts_at - weeks, ends_at=cover.ends_at - weeks)


def say_the_hours(page):
    page.goto("/")
    page.goto(CoverRequest.objects.get().get_absolute_url())
    press(page, "Say how many hours it was")
    look(page)
    page.get_by_label("How many hours was it?").fill("3.1")
    press(page, "Save")
    assert_summary_links_focus(page)
    page.get_by_label("How many hours was it?").fill("3.25")
    press(page, "Save")

    expect(page.get_by_role("main")).to_contain_text("Brook Lane Primary School is asked to confirm it")


def confirm_the_hours(page):
    page.goto(CoverRequest.objects.get().get_absolute_url())
    look(page)
    press(page, "Confirm 3.25 hours")

    expect(page.get_by_role("main")).to_contain_text("It will be on a recharge issued on")
    go_by(page.locator(".back"))
    expect(page.get_by_text("covered for each other for 3.25 hours")).to_be_visible()
    look(page)


def the_month_ends(page, cast):
    CoverRequest.objects.update(agreed_at=timezone.now() - timedelta(days=32))
    charge(cast.moss_bank)

    page.goto(CoverRequest.objects.get().get_absolute_url())
    follow(page, "On the recharge for")
    expect(page.get_by_role("main")).to_contain_text("£53.14")
