"""Two people write the same minutes at once, and members read them."""

import time

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from meetings.decisions.actions import record
from meetings.minutes.actions import add_item, remove_item, send, suggest_correction, write, write_confidential_part
from meetings.models import ConfidentialPart, Note
from tests import factories
from tests.browser.axe import PHONE, look
from tests.browser.clicks import go_by, hold_back, press, stay_and_click

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def meeting(cast):
    """One that has begun, with something to talk about."""
    held = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2026-01-14")
    held.agenda.create(text="Speech and language therapist", position=1, minutes=40)
    return held


def expect_soon(is_true):
    """What a page sends as it is left arrives after the next one has opened."""
    until = time.monotonic() + 30
    while not is_true():
        assert time.monotonic() < until
        time.sleep(0.1)


@pytest.mark.trial
def test_two_people_write_into_the_same_note(cast, open_page, sign_in_page, meeting):
    address = reverse("meetings:write_minutes", args=[meeting.pk])
    ours, theirs = sign_in_page(open_page(), cast.organiser), sign_in_page(open_page(PHONE), cast.of_cluster.clerk)
    for page in (ours, theirs):
        page.goto(address)
    note, their_note = [page.get_by_role("textbox", name="Speech and language") for page in (ours, theirs)]

    note.press_sequentially("Tom showed the timetable.")
    expect(ours.locator("#kept")).to_contain_text("Saved at")
    their_note.press_sequentially("Priya asked why.")
    expect(their_note).to_have_value("Tom showed the timetable. Priya asked why.")
    expect(theirs.locator("#kept")).to_contain_text(f"{cast.organiser} is writing too.")
    note.press_sequentially(" We agreed.")

    expect(note).to_have_value("Tom showed the timetable. Priya asked why. We agreed.")
    stay_and_click(ours.get_by_role("button", name="Head teacher, Moss Bank"))
    expect(ours.get_by_role("button", name="Head teacher, Moss Bank")).to_have_attribute("aria-pressed", "true")

    ours.context.set_offline(True)
    note.press_sequentially(" Next time: prices.")
    expect(ours.locator("#kept")).to_contain_text("Not saved yet.")
    ours.locator("footer").scroll_into_view_if_needed()
    expect(ours.locator("#kept")).to_be_in_viewport()
    ours.context.set_offline(False)
    note.press_sequentially(" And dates.")
    expect(ours.locator("#kept")).to_contain_text("Saved at")
    press(ours, "Decision")
    ours.keyboard.type("We share a therapist.")
    ours.goto(meeting.get_absolute_url())
    expect_soon(meeting.decisions.exists)
    ours.goto(address)
    press(ours, "Action")
    expect(ours.get_by_label("Action", exact=True)).to_be_focused()
    ours.keyboard.type("Ask for three quotes")
    look(ours)
    ours.goto(meeting.get_absolute_url())
    expect_soon(meeting.followups.filter(text="Ask for three quotes").exists)
    assert Note.objects.get().text.endswith("Priya asked why. We agreed. Next time: prices. And dates.")


@pytest.mark.trial
def test_the_pages_of_minutes(cast, page, sign_in_page, meeting):
    sign_in_page(page, cast.organiser)
    page.goto(reverse("meetings:notes_from_word", args=[meeting.pk]))
    page.get_by_label("Paste them").fill("Tom spoke.\nAgreed: We share a therapist.\nAction: Moss Bank, by 15 January")
    look(page)
    press(page, "Continue")
    look(page)
    press(page, "Add them to the minutes")
    press(page, "Finish and send for corrections")
    look(page)

    minutes = send(meeting, by=cast.organiser)
    suggest_correction(minutes, "It was Tim.", by=cast.member)
    write_confidential_part(
        ConfidentialPart(meeting=meeting), title="A complaint", text="To be heard", readers=[], by=cast.organiser
    )
    page.goto(minutes.get_absolute_url())
    expect(page.get_by_role("heading", name="A complaint")).to_be_visible()
    look(page)


def test_a_reload_asks_first_while_a_decision_is_not_saved(cast, page, sign_in_page, meeting):
    sign_in_page(page, cast.organiser).goto(reverse("meetings:write_minutes", args=[meeting.pk]))
    press(page, "Decision")
    page.get_by_label("Decision", exact=True).press_sequentially("We share")

    with page.expect_event("dialog") as asked:
        page.evaluate("setTimeout(() => location.reload())")
    asked.value.dismiss()
    press(page, "Save", exact=True)

    assert meeting.decisions.get().text == "We share"


def test_a_half_typed_correction_of_a_decision_is_not_saved_on_leaving(cast, page, sign_in_page, meeting):
    decision = record(meeting, text="We share a therapist.", item=meeting.agenda.get(), by=cast.organiser)
    send(meeting, by=cast.organiser)
    address = reverse("meetings:write_minutes", args=[meeting.pk])
    sign_in_page(page, cast.organiser).goto(f"{address}?line=decision-{decision.item_id}-{decision.pk}")

    page.get_by_label("Decision", exact=True).fill("We don’t")
    page.get_by_role("textbox", name="Speech and language").fill("Tom spoke.")
    page.goto(meeting.get_absolute_url())

    expect_soon(Note.objects.exists)
    page.wait_for_timeout(1000)  # the decision would follow the note
    assert meeting.decisions.get().text == "We share a therapist."


@pytest.mark.trial
@pytest.mark.parametrize("leaves_by", ["link", "button"])
def test_what_was_typed_last_is_sent_once_on_leaving(cast, page, sign_in_page, meeting, leaves_by):
    sign_in_page(page, cast.organiser).goto(reverse("meetings:write_minutes", args=[meeting.pk]))
    write(meeting, {meeting.agenda.get().pk: ("", "Theirs.")}, by=cast.organiser)
    page.get_by_role("textbox", name="Speech and language").fill("Mine.")

    if leaves_by == "link":
        page.goto("/privacy/")
    else:
        press(page, "Finish and send for corrections")

    expect_soon(Note.objects.filter(text__contains="Mine.").exists)
    page.wait_for_timeout(1000)  # for a second copy
    assert Note.objects.get().text.split() == ["Theirs.", "Mine."]


def test_quick_presses_on_the_register_all_count_on_a_slow_line(cast, page, sign_in_page, meeting):
    schools = [cast.moss_bank, cast.ferndale, cast.brook_lane]
    assert cast.third
    sign_in_page(page, cast.organiser).goto(reverse("meetings:write_minutes", args=[meeting.pk]))
    held = hold_back(page, 1)

    for school in schools:
        stay_and_click(page.locator(f"#here-{school.pk}[aria-pressed=false]"))
    held[0].continue_()

    expect(page.locator("#here [aria-pressed=true]")).to_have_count(3)
    assert meeting.attendances.filter(state="present").count() == 3


def test_a_name_that_did_not_arrive_says_so_until_it_is_pressed_again(cast, page, sign_in_page, meeting):
    sign_in_page(page, cast.organiser).goto(reverse("meetings:write_minutes", args=[meeting.pk]))
    lost, other = (page.locator(f"#here-{school.pk}") for school in (cast.moss_bank, cast.brook_lane))
    warning = page.get_by_text("We couldn’t save who is here.")
    page.route("**/write/", lambda route: route.abort(), times=1)

    stay_and_click(lost)
    stay_and_click(other)

    expect(other).to_have_attribute("aria-pressed", "true")
    expect(warning).to_be_visible()
    expect(page.get_by_role("button", name="Not saved yet")).to_have_id(f"here-{cast.moss_bank.pk}")
    stay_and_click(lost)
    expect(lost).to_have_attribute("aria-pressed", "true")
    expect(warning).to_be_hidden()


def test_a_word_corrected_after_a_save_whose_answer_got_lost_stands_there_once(cast, page, sign_in_page, meeting):
    sign_in_page(page, cast.organiser).goto(reverse("meetings:write_minutes", args=[meeting.pk]))
    note = page.get_by_role("textbox", name="Speech and language")

    def lose_the_answer(route):
        route.fetch()
        route.abort()

    page.route("**/write/", lose_the_answer)
    note.fill("Budget is tigt")
    expect(page.locator("#kept")).to_contain_text("Not saved yet.")
    page.unroute("**/write/")
    page.context.set_offline(True)
    with page.expect_event("requestfailed"):
        note.fill("Budget is tight")
    page.context.set_offline(False)
    note.fill("Budget is tight this year.")

    expect(page.locator("#kept")).to_contain_text("Saved at")
    assert Note.objects.get().text == "Budget is tight this year."


def test_saving_a_decision_stays_at_its_item(cast, page, sign_in_page, meeting):
    sign_in_page(page, cast.organiser).goto(reverse("meetings:write_minutes", args=[meeting.pk]))
    press(page, "Decision")
    page.keyboard.type("We share a therapist.")

    go_by(page.locator(".capture--new").get_by_role("button", name="Save"))

    assert page.url.endswith(f"#item-{meeting.agenda.get().pk}")


def test_a_name_pressed_while_the_notes_are_being_saved_counts(cast, page, sign_in_page, meeting):
    sign_in_page(page, cast.organiser).goto(reverse("meetings:write_minutes", args=[meeting.pk]))
    held = hold_back(page, 1)
    with page.expect_request("**/write/"):
        page.get_by_role("textbox", name="Speech and language").fill("Tom spoke.")

    stay_and_click(page.locator(f"#here-{cast.moss_bank.pk}"))
    with page.expect_event("load"):
        stay_and_click(page.get_by_role("button", name="Finish and send"))
        held[0].continue_()

    assert meeting.attendances.get(state="present").school == cast.moss_bank


def test_saving_by_itself_does_not_press_the_name_that_has_the_focus(cast, page, sign_in_page, meeting):
    sign_in_page(page, cast.organiser).goto(reverse("meetings:write_minutes", args=[meeting.pk]))
    name = page.locator(f"#here-{cast.moss_bank.pk}")
    stay_and_click(name)
    expect(name).to_have_attribute("aria-pressed", "true")
    expect(name).to_be_focused()

    with page.expect_response("**/write/"):
        page.locator("#minutes").dispatch_event("input")

    assert meeting.attendances.get(school=cast.moss_bank).state == "present"


def test_notes_are_still_saved_after_someone_else_removes_an_item(cast, open_page, sign_in_page, meeting):
    wrong, right = (add_item(meeting, text, by=cast.organiser) for text in ("Busses", "Parking"))
    write(meeting, {wrong.pk: ("", "Too few.")}, by=cast.organiser)
    page = sign_in_page(open_page(), cast.organiser)
    page.goto(reverse("meetings:write_minutes", args=[meeting.pk]))
    write(meeting, {wrong.pk: ("Too few.", "")}, by=cast.officer)
    remove_item(meeting, wrong.pk, by=cast.officer)

    page.locator(f"#note-{wrong.pk}").fill("")
    page.locator(f"#note-{right.pk}").fill("The gate is shut.")

    expect(page.locator(f"[name=base-{right.pk}]")).to_have_value("The gate is shut.", timeout=15_000)
    assert Note.objects.get().text == "The gate is shut."


@pytest.mark.parametrize("way_out", ["Save", "a link"])
def test_back_shows_a_new_decision_as_it_was_saved_and_changes_that_one(cast, page, sign_in_page, meeting, way_out):
    sign_in_page(page, cast.organiser).goto(reverse("meetings:write_minutes", args=[meeting.pk]))
    press(page, "Decision")
    box = page.locator("#id_line-text")
    box.fill("The fee is £200")
    go_by(page.locator(".capture--new button" if way_out == "Save" else ".kicker a").first)
    expect_soon(meeting.decisions.exists)

    page.go_back()

    expect(box).to_have_value("The fee is £200")
    box.fill("The fee is £250")
    press(page, "Finish and send")
    assert [decision.text for decision in meeting.decisions.all()] == ["The fee is £250"]
