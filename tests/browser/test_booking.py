"""A head teacher books a meeting, another answers from the email, the meeting moves and is cancelled."""

import re
from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from playwright.sync_api import expect

from clusters.permissions.table import Job
from meetings import actions
from meetings.models import Meeting, OwnCalendar
from outbox.models import Email
from outbox.rendering import text_of
from tests import factories
from tests.browser.axe import DESKTOP, PHONE, assert_keyboard_reaches_everything, assert_summary_links_focus, look
from tests.browser.clicks import follow, press, stay_and_click
from tests.meetings.calendars.test_busy import calendar

pytestmark = pytest.mark.django_db(transaction=True)


def answer_link(email, live_server):
    return live_server.url + re.search(r"http://localhost:8000(/answer/\S+answer=coming)", text_of(email.body))[1]


def choose(page, name):
    """Press one of the buttons that stand for a choice."""
    stay_and_click(page.get_by_role("radio", name=name, exact=True))


def test_a_meeting_from_booking_to_cancelling_on_a_phone(open_page, sign_in_page, live_server, cast):
    page = sign_in_page(open_page(PHONE), cast.organiser)
    page.goto(reverse("book_meeting", args=[cast.cluster.slug]))
    look(page)

    # Three presses: a day, a time, and the button that sends.
    last_day = page.locator("#days input[type=radio]").nth(-2)
    day = date.fromisoformat(last_day.get_attribute("value"))
    stay_and_click(last_day)
    expect(page.locator("#sum")).to_contain_text(f"{day:%a} {day.day} {day:%b}")
    choose(page, "9am to 11am")
    expect(page.locator("#look")).to_contain_text("9am to 11am")
    assert not Meeting.objects.exists()
    press(page, "Send 2 invitations")
    expect(page.get_by_text("The meeting is booked")).to_be_visible()
    look(page)
    meeting = Meeting.objects.get()
    assert meeting.hours == "9am to 11am"

    reader = open_page(PHONE)
    reader.goto(answer_link(Email.objects.get(recipient=cast.member), live_server))
    press(reader, "Yes, we’re coming")
    expect(reader.get_by_role("heading", name="You’re coming")).to_be_visible()

    follow(page, "Move or change the meeting")
    look(page)
    # Two presses move it.
    choose(page, "1:30pm to 3:30pm")
    expect(
        page.get_by_text("Brook Lane counts as coming. Every other school will be asked to reply again")
    ).to_be_visible()
    press(page, "Move it and tell 2 people")
    expect(page.get_by_text("1 of 2 schools is coming")).to_be_visible()

    follow(page, "Cancel the meeting")
    look(page)
    page.get_by_label("Tell them why").fill("Snow")
    press(page, "Cancel and tell 2 people")
    expect(page.get_by_text("The meeting is cancelled.")).to_be_visible()
    look(page)
    reader.reload()
    expect(reader.get_by_role("heading", name="This link no longer works")).to_be_visible()


def test_days_say_when_one_is_busy_and_the_calendar_is_read_once(open_page, sign_in_page, cast, internet):
    daily = f"DTSTART:{timezone.now():%Y}0101T133000\nDURATION:PT1H\nRRULE:FREQ=DAILY"
    internet.pages["/me.ics"] = (200, {}, [calendar(daily)])
    own = OwnCalendar(user=cast.organiser)
    own.address = "https://calendar.example/me.ics"
    own.save()
    page = sign_in_page(open_page(PHONE), cast.organiser)

    page.goto(reverse("book_meeting", args=[cast.cluster.slug]))
    stay_and_click(page.locator("#month-after"))
    days = page.locator(".cal__pick")
    expect(days.last).to_contain_text("You’re busy 1:30pm to 2:30pm")
    expect(page.locator("#days")).to_contain_text("Only you see this")
    look(page)
    asked = len(internet.asked)
    stay_and_click(days.last.locator("input"))
    expect(page.locator("#sum")).to_contain_text("2 schools free")
    expect(days.last).to_contain_text("You’re busy")

    choose(page, "9am to 11am")
    expect(page.locator("#days")).to_contain_text("you’re free on all these dates")
    expect(days.last).not_to_contain_text("You’re busy")
    assert len(internet.asked) == asked + 1


def test_after_back_the_page_is_as_it_was_left_and_knows_that_it_was_sent(open_page, sign_in_page, cast):
    other = factories.cluster("South cluster", factories.school("Dale Primary School"), factories.school("Elm School"))
    factories.post(cast.organiser, other, Job.ORGANISER)
    page = sign_in_page(open_page(PHONE), cast.organiser)
    page.goto(reverse("book_meeting", args=[cast.cluster.slug]))
    stay_and_click(page.locator(f"#group-{other.pk}"))
    expect(page.locator("#look")).to_contain_text("Dale")
    month = page.locator("#days h3").inner_text()
    stay_and_click(page.locator("#month-after"))
    expect(page.locator("#days h3")).not_to_have_text(month)
    day = date.fromisoformat(page.locator("#id_day_7").get_attribute("value"))
    stay_and_click(page.locator("#id_day_7"))
    choose(page, "9am to 11am")
    page.get_by_label("Host school").select_option(label="Elm School")
    expect(page.locator("#sum-more")).to_contain_text("9am to 11am, Elm")
    page.get_by_label("Agenda").fill("Transition")

    page.goto(reverse("meetings:list"))
    page.go_back()

    expect(page.locator("#sum-more")).to_contain_text("9am to 11am, Elm")
    expect(page.locator("#sum")).to_contain_text(f"{day:%a} {day.day} {day:%b}")
    press(page, "Send 1 invitation")
    meeting = Meeting.objects.get(group=other, starts_at__date=day)
    assert [str(item) for item in meeting.agenda.all()] == ["Transition"]

    page.go_back()
    expect(page.locator("#warnings")).to_contain_text("another meeting at that time")
    press(page, "Send 1 invitation")
    expect(page.get_by_text("You’ve already saved a meeting with this form")).to_be_visible()


def test_a_refused_form_outlasts_a_reload_and_a_failed_attempt_to_draw_it(open_page, sign_in_page, cast):
    page = sign_in_page(open_page(PHONE), cast.organiser)
    page.goto(reverse("book_meeting", args=[cast.cluster.slug]))
    page.get_by_label("Agenda").fill("Transition")
    page.get_by_label("Title").fill("")
    press(page, "Send 2 invitations")

    page.route(
        "**/meetings/new/", lambda route: route.abort() if "hx-request" in route.request.headers else route.fallback()
    )
    page.reload()
    expect(page.get_by_text("We couldn’t bring back what you typed")).to_be_visible()
    page.unroute_all()
    page.reload()

    expect(page.get_by_label("Agenda")).to_have_value("Transition")


def test_a_summary_that_could_not_be_fetched_is_not_left_standing(open_page, sign_in_page, cast):
    page = sign_in_page(open_page(PHONE), cast.organiser)
    page.goto(reverse("book_meeting", args=[cast.cluster.slug]))
    notice = page.get_by_text("We couldn’t update the summary")
    expect(notice).to_be_hidden()

    page.context.set_offline(True)
    choose(page, "9am to 11am")
    expect(notice).to_be_visible()
    expect(page.locator("#sum-more")).to_be_hidden()

    page.context.set_offline(False)
    choose(page, "4pm to 5pm")
    expect(page.locator("#sum-more")).to_contain_text("4pm to 5pm")
    expect(notice).to_be_hidden()


@pytest.mark.parametrize("width", [PHONE, DESKTOP])
def test_a_warning_that_is_out_of_sight_is_one_press_from_the_button(open_page, sign_in_page, cast, width):
    page = sign_in_page(open_page(width), cast.organiser)
    page.goto(reverse("book_meeting", args=[cast.cluster.slug]))
    warning = page.locator("#warnings").get_by_text("We don’t have the term dates")
    page.get_by_role("button", name="Book a series of meetings instead").scroll_into_view_if_needed()
    expect(warning).not_to_be_in_viewport()

    stay_and_click(page.get_by_role("link", name="Check it’s term time"))

    expect(warning).to_be_in_viewport()


def test_it_is_booked_without_scripts(open_page, sign_in_page, cast):
    page = sign_in_page(open_page(java_script_enabled=False), cast.organiser)
    page.goto(reverse("book_meeting", args=[cast.cluster.slug]))

    choose(page, "9am to 11am")
    press(page, "Update this", exact=True)
    expect(page.locator("#look")).to_contain_text("9am to 11am")
    press(page, "Send 2 invitations")

    assert Meeting.objects.get().hours == "9am to 11am"


def test_every_error_of_the_booking_form_leads_to_its_field(page, sign_in_page, cast):
    sign_in_page(page, cast.organiser).goto(reverse("book_meeting", args=[cast.cluster.slug]))
    choose(page, "Another time")
    page.get_by_label("From").fill("half one")
    page.get_by_label("Title").fill("")
    press(page, "Send 2 invitations")

    assert_summary_links_focus(page)
    look(page)


@pytest.mark.trial
def test_lists_and_the_calendar_address(page, sign_in_page, cast):
    starts_at = timezone.now() + timedelta(days=30)
    for number in range(3):
        meeting = Meeting(group=cast.cluster, title=f"Meeting {number}", place="Hall", starts_at=starts_at)
        meeting.ends_at = starts_at + timedelta(hours=1)
        meeting = actions.schedule(meeting, agenda=["Transition"], by=cast.organiser)
    actions.cancel(meeting, reason="Snow", by=cast.organiser)
    sign_in_page(page, cast.organiser)

    page.goto(reverse("meetings:list"))
    look(page)
    assert_keyboard_reaches_everything(page)
    page.goto(reverse("meetings:calendar_settings"))
    press(page, "Add my meetings")
    expect(page.get_by_role("link", name="iPhone, iPad or Mac")).to_be_visible()
    look(page)


def test_the_focus_stays_with_the_months_at_the_earliest_one(page, sign_in_page, cast):
    sign_in_page(page, cast.organiser).goto(reverse("book_meeting", args=[cast.cluster.slug]))

    def turn(button):
        """The page may open with a month before its own already, so only the heading shows that it has turned."""
        month = page.locator(".cal-head h3").inner_text()
        stay_and_click(page.locator(button))
        expect(page.locator(".cal-head h3")).not_to_have_text(month)

    turn("#month-after")
    while page.locator("#month-before").count():
        turn("#month-before")

    expect(page.locator("#month-after")).to_be_focused()


def test_the_keyboard_goes_from_the_next_month_into_its_first_day(page, sign_in_page, cast):
    sign_in_page(page, cast.organiser).goto(reverse("book_meeting", args=[cast.cluster.slug]))
    for _ in range(2):  # the next month may begin with the last days of this one
        month = page.locator("#which-month").inner_text()
        page.locator("#month-after").press("Enter")
        expect(page.locator("#which-month")).not_to_have_text(month)
    below_heading = "table => table.offsetTop - document.querySelector('.cal-head').offsetTop"
    before = page.locator(".cal--pick").evaluate(below_heading)

    page.locator("#month-after").press("Tab")
    expect(page.locator("#id_day_elsewhere_1")).to_be_focused()
    page.keyboard.press("ArrowRight")

    expect(page.locator(".cal--pick input").first).to_be_checked()
    expect(page.locator("#id_day_elsewhere_1")).to_have_count(0)
    assert page.locator(".cal--pick").evaluate(below_heading) == before


def test_screen_readers_hear_the_weekday_and_each_warning_once(page, sign_in_page, cast):
    sign_in_page(page, cast.organiser).goto(reverse("book_meeting", args=[cast.cluster.slug]))
    expect(page.get_by_role("radio", name=re.compile(r"^\w+day \d+ \w+ ?,"), checked=True)).to_have_count(1)
    warning = page.locator("#warnings").get_by_text("We don’t have the term dates").element_handle()

    page.locator("#id_title").fill("Moderation")
    page.keyboard.press("Tab")

    expect(page.locator("#look")).to_contain_text("Moderation")
    assert warning.evaluate("warning => warning.isConnected")


def test_papers_outlast_other_choices_and_are_uploaded_only_by_the_green_button(open_page, sign_in_page, cast):
    other = factories.cluster("South cluster", cast.brook_lane, cast.moss_bank)
    page, sent = sign_in_page(open_page(PHONE), cast.organiser), []
    page.goto(reverse("book_meeting", args=[cast.cluster.slug]))
    page.on("request", lambda request: sent.append(request))

    files = [{"name": name, "mimeType": "text/plain", "buffer": b"Line 7"} for name in ("Routes.txt", "Fares.txt")]
    page.get_by_label("Papers").set_input_files(files)
    stay_and_click(page.locator(f"#group-{other.pk}"))
    expect(page.get_by_label("Title")).to_have_value("South cluster meeting")
    stay_and_click(page.get_by_role("button", name="Offer several dates"))
    expect(page.get_by_label("Papers")).to_be_hidden()
    stay_and_click(page.get_by_role("button", name="Choose one day instead"))
    expect(page.get_by_text("browsers don’t keep")).to_have_count(0)
    press(page, "Send 2 invitations")

    expect(page.get_by_role("link", name="Fares", exact=True)).to_be_visible()
    assert sum("multipart" in each.headers["content-type"] for each in sent if each.method == "POST") == 1
