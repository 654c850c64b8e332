"""Finding a date on a phone: a head offers four, a school answers them from the email, and one is chosen."""

import re
from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from playwright.sync_api import expect

from meetings.models import Meeting, Poll, PollAnswer
from meetings.polls.actions import choose
from outbox.models import Email
from outbox.rendering import text_of
from tests import factories
from tests.browser.axe import PHONE, look
from tests.browser.clicks import follow, go_by, hold_back, press, stay_and_click

pytestmark = pytest.mark.django_db(transaction=True)


def test_from_four_dates_to_a_meeting_in_few_presses(open_page, sign_in_page, live_server, cast):
    page = sign_in_page(open_page(PHONE), cast.organiser)
    page.goto("/")

    # Seven presses from the home page: the day that suits best is ticked already.
    follow(page, "Book a meeting")
    stay_and_click(page.get_by_role("button", name="Offer several dates"))
    expect(page.get_by_role("heading", name="Which days could work?")).to_be_visible()
    expect(page.get_by_role("button", name="Choose one day instead")).to_be_focused()
    expect(page.get_by_role("button", name="Choose one day instead")).to_be_in_viewport()
    stay_and_click(page.get_by_role("button", name=re.compile("^[A-Z][a-z][a-z]$")).last)  # the next month
    for number in (2, 3, 4):
        stay_and_click(page.locator("#days input[type=checkbox]:not(:checked)").last)
        expect(page.locator("#sum")).to_contain_text(f"{number} dates")
    look(page)
    press(page, "Ask 2 schools")
    expect(page.get_by_text("We’re asking the schools")).to_be_visible()
    look(page)
    poll = Poll.objects.get()

    # Five presses answer all four: the link in the email, and one for each date.
    body = text_of(Email.objects.get(recipient=cast.member).body)
    reader = open_page(PHONE)
    reader.goto(live_server.url + re.search(r"http://localhost:8000(/answer/dates/\S+)", body)[1])
    look(reader)
    for date in poll.dates.offered():
        button = reader.locator(f"#date-{date.pk}-yes")
        stay_and_click(button)
        expect(reader.locator(f"#date-{date.pk}").get_by_role("status")).to_have_text("Saved")
        expect(button).to_be_focused()
    expect(reader.get_by_text("Moss Bank has answered every date")).to_be_visible()
    look(reader)
    assert PollAnswer.objects.filter(school=cast.moss_bank, choice="yes").count() == 4

    # Two presses choose: the link in the email, and the button.
    assert "everyone has answered" in Email.objects.filter(recipient=cast.organiser).latest("pk").subject
    page.goto(poll.get_absolute_url())
    go_by(page.get_by_role("button", name=re.compile("^Choose ")))
    expect(page.get_by_text("The meeting is booked")).to_be_visible()
    assert Meeting.objects.get().answers.count() == 2


def test_a_page_left_open_offers_nothing_more_once_the_date_is_chosen(open_page, sign_in_page, cast, poll):
    page = sign_in_page(open_page(PHONE), cast.member)
    page.goto(reverse("meetings:answer_poll", args=[poll.pk]))
    choose(poll.dates.first(), by=cast.organiser)

    stay_and_click(page.locator(f"#date-{poll.dates.last().pk}-yes"))

    expect(page.get_by_role("link", name="See the meeting")).to_be_visible()
    expect(page.get_by_text("You can change your answers")).to_have_count(0)
    expect(page.get_by_text("Suggest another time")).to_have_count(0)


def test_a_press_that_gets_lost_is_not_dropped_in_silence(open_page, sign_in_page, cast, poll):
    page = sign_in_page(open_page(PHONE), cast.member)
    page.goto(reverse("meetings:answer_poll", args=[poll.pk]))
    notice = page.get_by_text("may not have reached us")
    expect(notice).to_be_hidden()

    page.route("**/answer/**", lambda route: route.abort(), times=1)
    go_by(page.locator(f"#date-{poll.dates.last().pk}-yes"))

    expect(notice).to_be_in_viewport()
    page.reload()
    expect(notice).to_be_hidden()


def test_a_school_answers_without_scripts(open_page, sign_in_page, cast):
    page = sign_in_page(open_page(PHONE, java_script_enabled=False), cast.organiser)
    page.goto(f"/groups/{cast.cluster.slug}/meetings/new/")
    press(page, "Offer several dates")
    stay_and_click(page.locator("#days input[type=checkbox]:not(:checked)").last)
    press(page, "Ask 2 schools")

    assert Poll.objects.get().dates.count() == 2


@pytest.fixture
def poll(cast):
    return factories.poll(cast.cluster, cast.organiser, *(str(timezone.localdate() + timedelta(n)) for n in (30, 31)))


def test_the_home_page_leads_to_the_dates(open_page, sign_in_page, cast, poll):
    page = sign_in_page(open_page(PHONE), cast.member)
    page.goto("/")

    follow(page, "Choose dates")

    expect(page).to_have_url(re.compile(reverse("meetings:answer_poll", args=[poll.pk])))


def test_two_quick_presses_on_a_slow_line_both_show(open_page, sign_in_page, cast, poll):
    page = sign_in_page(open_page(PHONE), cast.member)
    page.goto(reverse("meetings:answer_poll", args=[poll.pk]))
    held = hold_back(page, 2)
    for date in poll.dates.offered():
        stay_and_click(page.locator(f"#date-{date.pk}-yes"))

    for number, said in enumerate(["1 date left", "Moss Bank has answered every date"]):
        held[number].continue_()
        expect(page.get_by_text(said)).to_be_visible()


def test_the_last_of_quick_presses_on_one_date_counts(open_page, sign_in_page, cast, poll):
    page = sign_in_page(open_page(PHONE), cast.member)
    page.goto(reverse("meetings:answer_poll", args=[poll.pk]))
    held, answers = hold_back(page, 1), page.locator(".slot").first.get_by_role("button")
    for answer in answers.all():
        stay_and_click(answer)

    held[0].continue_()

    expect(answers.last).to_have_attribute("aria-pressed", "true")
    assert PollAnswer.objects.get().choice == PollAnswer.Choice.NO


def test_a_press_that_gets_lost_after_another_was_saved_is_not_dropped_in_silence(open_page, sign_in_page, cast, poll):
    page = sign_in_page(open_page(PHONE), cast.member)
    page.goto(reverse("meetings:answer_poll", args=[poll.pk]))
    held = hold_back(page, 2)
    for date in poll.dates.offered():
        stay_and_click(page.locator(f"#date-{date.pk}-yes"))
    held[0].continue_()
    expect(page.get_by_text("1 date left")).to_be_visible()

    held[1].abort()

    expect(page.get_by_text("may not have reached us")).to_be_visible()
