"""What htmx sends and replaces: on a slow line, after an error, and where a button inherits from what is around it."""

from datetime import timedelta
from urllib.parse import parse_qs

import pytest
from django.urls import reverse
from django.utils import timezone
from playwright.sync_api import expect

from clusters.models import ImportRun
from clusters.permissions.table import Job
from funding.models import Budget, Vote
from meetings.models import Note
from resources.models import Resource
from tests import factories
from tests.browser.clicks import hold_back, press, stay_and_click
from tests.browser.test_booking_a_resource import a_tuesday, tick
from tests.documents.files import PDF
from tests.funding.conftest import give_money
from tests.ledger.conftest import assemble

pytestmark = pytest.mark.django_db(transaction=True)


def posted(page):
    """What `page` posts from now on."""
    sent = []
    page.on("request", lambda request: sent.append(request.post_data) if request.method == "POST" else None)
    return sent


@pytest.fixture
def minutes_page(page, sign_in_page, cast):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2026-01-14")
    meeting.agenda.create(text="Parking", position=1)
    sign_in_page(page, cast.organiser).goto(reverse("meetings:write_minutes", args=[meeting.pk]))
    return page


def test_no_part_of_an_error_page_is_shown(page, sign_in_page, cast):
    sign_in_page(page, cast.organiser).goto(reverse("book_meeting", args=[cast.cluster.slug]))
    error = '<div id="look">Broken</div><div id="days">Broken</div>'
    page.route("**/meetings/new/", lambda route: route.fulfill(status=500, content_type="text/html", body=error))

    stay_and_click(page.get_by_role("radio", name="9am to 11am", exact=True))

    expect(page.get_by_text("We couldn’t update the summary")).to_be_visible()
    expect(page.get_by_text("Broken")).to_have_count(0)


def test_a_preview_that_waited_its_turn_is_shown_and_takes_no_file_along(page, sign_in_page):
    seven = assemble()
    sign_in_page(page, seven.organiser).goto(reverse("ledger:draft", args=[seven.cluster.slug]))
    held, sent = hold_back(page, 1), posted(page)

    page.locator("#id_file").set_input_files({"name": "bill.pdf", "mimeType": "application/pdf", "buffer": PDF})
    page.locator("#id_net").fill("700")
    page.locator("#id_net").blur()
    held[0].continue_()

    expect(page.locator("#look")).to_contain_text("£100")
    assert [body for body in sent if "bill.pdf" in body or "%PDF" in body] == []


def test_a_save_that_waited_its_turn_sends_the_notes_as_they_are_by_then(minutes_page):
    note = minutes_page.get_by_role("textbox", name="Parking")
    held, sent = hold_back(minutes_page, 1), posted(minutes_page)
    with minutes_page.expect_request("**/write/"):
        note.fill("The gate is shut.")
    note.fill("The gate is open.")
    minutes_page.wait_for_timeout(2500)  # the next save is due, and waits
    note.fill("The gate is open now.")

    held[0].continue_()

    expect(minutes_page.locator("[name^=base-]")).to_have_value("The gate is open now.")
    assert parse_qs(sent[1])[note.get_attribute("name")] == ["The gate is open now."]
    assert Note.objects.get().text == "The gate is open now."


def test_a_name_pressed_twice_is_sent_once_and_without_the_notes(minutes_page, cast):
    held, sent = hold_back(minutes_page, 1), posted(minutes_page)

    for school in (cast.moss_bank, cast.moss_bank, cast.brook_lane):
        stay_and_click(minutes_page.locator(f"#here-{school.pk}"))
    held[0].continue_()

    expect(minutes_page.locator("#here [aria-pressed=true]")).to_have_count(2)
    assert [set(parse_qs(body)) for body in sent] == [{"csrfmiddlewaretoken", "do"}] * 2


@pytest.mark.parametrize("cookie", ["session", None], ids=["signed out", "refused"])
def test_notes_that_are_turned_away_stay_and_are_said_not_to_be_saved(minutes_page, cookie):
    minutes_page.context.clear_cookies(name=cookie)
    note = minutes_page.get_by_role("textbox", name="Parking")

    note.fill("The gate is shut.")

    expect(minutes_page.locator("#kept")).to_contain_text("Not saved yet.")
    expect(note).to_have_value("The gate is shut.")


def test_an_answer_after_the_session_has_ended_leads_to_signing_in_and_back(page, sign_in_page, cast):
    day = str(timezone.localdate() + timedelta(30))
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day=day)
    sign_in_page(page, cast.member).goto(meeting.get_absolute_url())
    page.context.clear_cookies(name="session")

    stay_and_click(page.locator("[name=answer][value=coming]").first)

    expect(page.get_by_role("heading", level=1)).to_have_text("Sign in")
    assert page.url.endswith(f"?next={meeting.get_absolute_url()}")


def test_a_part_does_not_vanish_when_it_finds_the_session_ended(page, sign_in_page, cast):
    sign_in_page(page, cast.member).goto(reverse("search"))
    page.context.clear_cookies(name="session")

    page.locator("#id_q").fill("Moss")

    expect(page.get_by_role("heading", level=1)).to_have_text("Sign in")


def test_back_leads_to_what_was_last_searched_for(page, sign_in_page, cast):
    sign_in_page(page, cast.member).goto(reverse("search"))
    page.locator("#id_q").fill("Moss")
    page.wait_for_url(lambda url: "q=Moss" in url)
    expect(page.locator("#how-many")).to_contain_text("result")

    page.goto("/")
    page.go_back()

    expect(page.locator("#found")).to_contain_text("Moss Bank")


def test_a_request_that_breaks_off_as_the_page_is_left_does_not_keep_people_there(page, sign_in_page, cast):
    """Firefox and Safari break it off at once, and Chromium is made to."""
    poll = factories.poll(cast.cluster, cast.organiser, *(str(timezone.localdate() + timedelta(n)) for n in (30, 31)))
    sign_in_page(page, cast.member).goto(reverse("meetings:answer_poll", args=[poll.pk]))
    page.evaluate("""() => {
        window.fetch = () => new Promise((_, reject) => {
            window.isAsking = true;
            addEventListener("beforeunload", () => setTimeout(() => reject(new TypeError("Load failed"))));
        });
    }""")
    page.evaluate("window.isAsking = false")
    stay_and_click(page.get_by_role("button", name="Yes").first)
    page.wait_for_function("() => window.isAsking")

    with page.expect_event("load"):
        stay_and_click(page.locator("footer").get_by_role("link", name="Privacy"))

    assert page.url.endswith(reverse("privacy"))


def test_a_search_that_breaks_off_says_so_and_does_not_reload_the_page(page, sign_in_page, cast):
    """Safari breaks it off at Back, before any event says that the page is being left. A reload would undo Back."""
    sign_in_page(page, cast.member).goto(reverse("search"))
    page.evaluate("window.isTheSamePage = true")
    page.route("**/search/?*", lambda route: route.abort(), times=1)
    with page.expect_event("requestfailed"):
        page.locator("#id_q").fill("Mos")
    expect(page.get_by_role("alert")).to_contain_text("We couldn’t search for that.")

    page.locator("#id_q").fill("Moss")

    expect(page.locator("#found")).to_contain_text("Moss Bank")
    expect(page.get_by_role("alert")).to_have_count(0)
    assert page.evaluate("window.isTheSamePage")


def test_fast_typing_is_noted_for_back_less_often_than_safari_allows(page, sign_in_page, cast):
    """It refuses more than 100 changes to the history in 30 seconds, or in 10 in newer versions."""
    sign_in_page(page, cast.organiser).goto(reverse("book_meeting", args=[cast.cluster.slug]))
    page.evaluate("""() => {
        let left = 100;
        const replaceState = history.replaceState.bind(history);
        history.replaceState = (...given) => left-- > 0 && replaceState(...given);
    }""")
    agenda = "Parking at the school gate. " * 5

    page.get_by_label("Agenda").press_sequentially(agenda)
    page.goto("/")
    page.go_back()

    expect(page.get_by_label("Agenda")).to_have_value(agenda)


def test_enter_updates_the_sums_of_a_request_for_money(page, sign_in_page, cast):
    sign_in_page(page, cast.member).goto(reverse("funding:ask", args=[give_money(cast).budget.pk]))
    for name, text in {"what": "Hours", "number": "10", "each_pence": "15"}.items():
        page.locator(f"[name=line-0-{name}]").fill(text)

    page.keyboard.press("Enter")

    expect(page.locator("#term-total")).to_contain_text("£150")
    expect(page.locator("[name=line-0-each_pence]")).to_be_focused()
    expect(page.locator("h1")).to_have_count(1)


def test_a_score_is_saved_as_it_is_chosen(page, sign_in_page, cast):
    money = give_money(cast)
    Budget.objects.update(has_scores=True)
    request, seat = money.request(), money.sits(cast.organiser, cast.brook_lane)
    sign_in_page(page, cast.of_cluster.chair).goto(request.get_absolute_url())

    stay_and_click(page.locator(f"#for-{seat.pk}"))
    page.locator(f"#score-{seat.pk}").select_option("4")

    expect(page.get_by_text("Average score: 4")).to_be_visible()  # once the votes have refreshed themselves
    assert Vote.objects.get().is_for


def test_all_dates_suit_with_one_press_on_the_home_page(page, sign_in_page, cast):
    factories.poll(cast.cluster, cast.organiser, *(str(timezone.localdate() + timedelta(n)) for n in (30, 31)))
    sign_in_page(page, cast.member).goto("/")
    suit = page.get_by_role("button", name="All 2 suit")

    stay_and_click(suit)
    stay_and_click(page.get_by_role("button", name="Undo your answer"))

    expect(suit).to_be_focused()


@pytest.fixture
def minibus(page, sign_in_page, cast):
    """Its page is open for someone who works at two schools."""
    minibus = Resource.objects.create(owner=cast.brook_lane, kind="vehicle", name="Minibus", offered_by=cast.lender)
    minibus.shared_with.add(cast.cluster)
    factories.post(cast.sbm, cast.brook_lane, Job.SBM)
    sign_in_page(page, cast.sbm).goto(f"{minibus.get_absolute_url()}?week={a_tuesday()}")
    return minibus


def test_the_button_that_books_follows_the_school_that_is_chosen(page, cast, minibus):
    tick(page, a_tuesday(), "10am")
    expect(page.locator("#sum")).to_contain_text("10am")

    for school, button in [(cast.moss_bank, "Ask Brook Lane"), (cast.brook_lane, "Book it")]:
        page.locator("#school select").select_option(str(school.pk))
        expect(page.locator("#send button")).to_have_text(button)

    expect(page.locator("#sum")).to_contain_text("10am")
    page.get_by_label("What is it for?").fill("Year 5 gala")
    press(page, "Book it")
    assert minibus.bookings.get().school == cast.brook_lane


def test_a_time_ticked_just_after_the_school_was_chosen_shows_beside_the_button(page, cast, minibus):
    page.locator("#school select").select_option(str(cast.moss_bank.pk))
    expect(page.locator("#send button")).to_have_text("Ask Brook Lane")
    held = hold_back(page, 2, method="GET")
    page.locator("#school select").select_option(str(cast.brook_lane.pk))
    tick(page, a_tuesday(), "10am")

    for route in held:
        route.continue_()
        expect(page.locator("#school.htmx-request")).to_have_count(0)

    expect(page.locator("#sum")).to_contain_text("10am")
    expect(page.locator("#send button")).to_have_text("Book it")


def test_the_button_follows_a_school_chosen_just_before_the_week_was_changed(page, cast, minibus):
    expect(page.locator("#book")).to_have_text("Ask Brook Lane")
    hold_back(page, 1, method="GET")

    page.locator("#school select").select_option(str(cast.brook_lane.pk))
    stay_and_click(page.locator("#week-after"))

    expect(page.locator("#book")).to_have_text("Book it")


def test_a_time_ticked_just_before_the_week_was_changed_does_not_show(page, minibus):
    week = page.locator("#which-week").inner_text()
    held = hold_back(page, 1, method="GET")
    tick(page, a_tuesday(), "10am")
    stay_and_click(page.locator("#week-after"))
    expect(page.locator("#which-week")).not_to_have_text(week)

    held[0].continue_()
    page.wait_for_timeout(1000)  # for an answer that mustn't come

    expect(page.locator("#sum")).to_have_text("Choose a time that is free")


def test_the_page_of_an_import_follows_it_to_its_end(page, sign_in_page, cast):
    run = ImportRun.objects.create(authority=cast.ashworth, kind="register", file_name="register.csv")
    sign_in_page(page, cast.officer).goto(reverse("clusters:register_run", args=[run.pk]))
    expect(page.locator("#run[hx-get]")).to_be_visible()

    ImportRun.objects.update(state=ImportRun.State.DONE)

    expect(page.locator("#run:not([hx-get])")).to_be_visible()
