"""Minutes are written while the meeting runs, by several people at once, with and without JavaScript."""

import io
import re
from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone
from pypdf import PdfReader

from home.search.results import Search
from meetings.decisions import actions as decisions
from meetings.followups import actions as followups
from meetings.minutes.actions import accept_correction, add_item, remove_item, send, suggest_correction, write
from meetings.models import Meeting, Note
from tests.pages import hidden, press, queries, text, words
from tests.together import at_once


@pytest.fixture
def page(begun):
    return reverse("meetings:write_minutes", args=[begun.pk])


def note_of(item):
    return Note.objects.get(item=item).text


def test_any_button_keeps_the_notes_and_a_decision_takes_one_more(cast, sign_in, begun, page):
    client, item = sign_in(cast.organiser), begun.agenda.first()

    opened = press(client, client.get(page), do=f"decision-{item.pk}", **{f"note-{item.pk}": "Tom \0spoke."})
    saved = press(client, opened, do="save", **{"line-text": "We share a therapist."})

    assert note_of(item) == "Tom spoke."
    assert begun.decisions.get().item == item
    assert "<b>Decision.</b> We share a therapist." in text(saved)


def test_an_action_is_kept_without_a_person_and_a_day_until_the_minutes_go_out(cast, sign_in, begun, page):
    client, item = sign_in(cast.organiser), begun.agenda.first()

    opened = press(client, client.get(page), do=f"action-{item.pk}")
    saved = press(client, opened, do="save", **{"line-text": "Ask for quotes"})
    followup = begun.followups.get()
    assert "Ask for quotes: still needs a person and a day" in text(saved)

    refused = text(press(client, saved, do="finish"))
    assert "Ask for quotes" in refused
    assert "Still needs a person and a day" in refused
    with pytest.raises(ValidationError, match="Go back to the minutes and choose who does each action"):
        send(begun, by=cast.organiser)

    change = press(client, saved, do=f"action-{item.pk}-{followup.pk}")
    press(client, change, do="save", **{"line-owner": cast.member.pk, "line-due_on": "2027-01-28"})
    assert begun.followups.get().in_minutes == f"Ask for quotes: {cast.member}, by Thursday 28 January"
    assert send(begun, by=cast.organiser).sent_at


def test_what_is_refused_stays_in_its_box(cast, sign_in, begun, page):
    client = sign_in(cast.organiser)
    opened = press(client, client.get(page), do=f"action-{begun.agenda.first().pk}")

    refused = text(press(client, opened, do="save", **{"line-text": "Ask for quotes", "line-due_on": "2027-01-13"}))

    assert "Choose a day after the meeting" in refused
    assert 'value="Ask for quotes"' in refused


def test_what_is_decided_can_be_put_into_other_words_and_taken_out(cast, sign_in, begun, page):
    client, item = sign_in(cast.organiser), begun.agenda.first()
    decision = begun.decisions.create(item=item, text="We share a bus.", recorded_by=cast.organiser)

    change = press(client, client.get(page), do=f"decision-{item.pk}-{decision.pk}")
    changed = press(client, change, do="save", **{"line-text": "We share two."})
    assert begun.decisions.get().text == "We share two."

    press(client, press(client, changed, do=f"decision-{item.pk}-{decision.pk}"), do="remove")
    assert not begun.decisions.exists()


def test_who_is_here_is_one_press_each(cast, sign_in, begun, page):
    client = sign_in(cast.organiser)

    press(client, client.get(page), do=f"here-{cast.moss_bank.pk}")
    press(client, client.get(page), do="guest", guest="Dr Lee", guest_of="")

    assert begun.attendances.get(school=cast.moss_bank).person == cast.member
    assert 'value="gone-Dr Lee"' in text(client.get(page))


def test_what_was_not_on_the_agenda_is_added_and_nobody_else_reads_it_before_the_minutes(cast, sign_in, begun, page):
    client, reader = sign_in(cast.organiser), sign_in(cast.member)

    def seen():
        places = begun.get_absolute_url(), reverse("meetings:ics", args=[begun.pk]), "/search/?q=snow"
        return ["Snow" in re.sub("</?mark>", "", text(reader.get(place))) for place in places]

    press(client, client.get(page), do="item", item="Snow")

    assert [str(item) for item in begun.agenda.accepted()] == ["Transition", "Moderation", "Snow"]
    assert seen() == [False, False, False]
    minutes = send(begun, by=cast.organiser)
    assert seen() == [False, False, True]
    assert "Snow" in text(reader.get(minutes.get_absolute_url()))


def test_the_enter_key_adds_whoever_and_whatever_was_typed(cast, sign_in, begun, page):
    """It presses the first button of the page, which is "Save"."""
    client = sign_in(cast.organiser)

    press(client, client.get(page), do="save", item="Snow", guest="Dr Lee", guest_of="")

    assert begun.agenda.accepted().last().text == "Snow"
    assert 'value="gone-Dr Lee"' in text(client.get(page))


def test_a_name_stays_while_an_action_is_refused(cast, sign_in, begun, page):
    client, item = sign_in(cast.organiser), begun.agenda.first()
    opened = press(client, client.get(page), do=f"action-{item.pk}")

    refused = text(press(client, opened, do="guest", guest="Dr Lee", **{"line-due_on": "2027-01-28"}))

    assert "Enter the action" in refused
    assert 'value="Dr Lee"' in refused


def test_a_note_that_is_too_long_stays_in_its_box(cast, sign_in, begun, page):
    client, item = sign_in(cast.organiser), begun.agenda.first()

    refused = press(client, client.get(page), do="save", **{f"note-{item.pk}": "a" * 20_001})

    assert "Not saved: A note can have 20,000 characters." in text(refused)
    assert "a" * 20_001 in text(refused)
    assert not Note.objects.exists()


def test_someone_else_sees_who_is_writing(cast, sign_in, begun, page, now):
    client = sign_in(cast.organiser)
    press(client, client.get(page), do="save", **{f"note-{begun.agenda.first().pk}": "Tom spoke."})

    assert "is writing too." not in text(client.get(page))
    assert f"{cast.organiser} is writing too." in text(sign_in(cast.of_cluster.clerk).get(page))
    now.shift(180)
    assert "is writing too." not in text(sign_in(cast.of_cluster.clerk).get(page))


@pytest.mark.django_db(transaction=True)
def test_two_people_at_the_same_moment_lose_nothing(cast, begun):
    item = begun.agenda.first()
    write(begun, {item.pk: ("", "Tom spoke.")}, by=cast.organiser)

    at_once(
        lambda: write(begun, {item.pk: ("Tom spoke.", "Tom spoke. We agreed.")}, by=cast.organiser),
        lambda: write(begun, {item.pk: ("Tom spoke.", "Tom spoke. Priya asked why.")}, by=cast.member),
    )

    assert note_of(item) in (
        "Tom spoke. We agreed. Priya asked why.",
        "Tom spoke. Priya asked why. We agreed.",
    )


def test_an_action_due_on_a_closed_day_is_saved_and_stays_open_with_a_warning(cast, sign_in, begun, page):
    client = sign_in(cast.organiser)
    cast.moss_bank.closed_days.create(day="2027-02-01", reason="INSET")
    typed = {"do": "save", "line-text": "Ask", "line-owner": cast.member.pk, "line-due_on": "2027-02-01"}

    warned = client.post(page, typed | {"line": f"action-{begun.agenda.first().pk}"}, follow=True)

    assert f"{cast.moss_bank} is closed on Monday 1 February: INSET. The action is saved." in words(warned)
    assert b'aria-describedby="line-warning"' in warned.content
    assert "Check the year" in words(client.post(page, hidden(warned) | typed | {"line-due_on": "9999-02-01"}))
    kept = client.post(page, hidden(warned) | typed, follow=True)
    assert not kept.context["line"]
    assert str(begun.followups.get().due_on) == "2027-02-01"


def test_the_page_takes_few_queries_however_much_there_is(cast, sign_in, begun, page, more_schools):
    client, item = sign_in(cast.organiser), begun.agenda.first()

    def say(number):
        for each in range(number):
            begun.decisions.create(item=item, text=f"Number {each}", recorded_by=cast.organiser)
            begun.followups.create(
                item=item, text="Ask", owner=cast.member, due_on="2027-02-01", recorded_by=cast.organiser
            )
        more_schools(number)

    say(1)
    few = queries(client, page)
    say(4)
    assert queries(client, page) == few <= 12


def test_while_the_meeting_runs_its_page_leads_there(cast, sign_in, begun, page):
    assert page in text(sign_in(cast.organiser).get(begun.get_absolute_url()))
    assert page not in text(sign_in(cast.member).get(begun.get_absolute_url()))


def test_a_line_that_is_removed_twice_is_removed_once(cast, begun, page, sign_in):
    client, item = sign_in(cast.organiser), begun.agenda.first()
    decision = decisions.record(begun, item=item, text="We share", by=cast.organiser)
    opened = client.get(f"{page}?line=decision-{item.pk}-{decision.pk}")

    assert [press(client, opened, do="remove").status_code for _ in range(2)] == [200, 200]
    assert not begun.decisions.exists()


@pytest.mark.parametrize(("kind", "rows"), [("decision", "decisions"), ("action", "followups")])
def test_back_opens_a_new_line_as_the_one_that_was_saved(cast, begun, page, sign_in, kind, rows):
    client, button = sign_in(cast.organiser), f"{kind}-{begun.agenda.first().pk}"
    opened = press(client, client.get(page), do=button)
    for _ in range(2):
        saved = press(client, opened, do="save", **{"line-text": "The fee is £200"})

    back = client.get(opened.wsgi_request.get_full_path())
    press(client, back, do="save", **{"line-text": "The fee is £250"})
    press(client, press(client, saved, do=button), do="save", **{"line-text": "We meet at Moss Bank"})

    assert [each.text for each in getattr(begun, rows).order_by("pk")] == ["The fee is £250", "We meet at Moss Bank"]


def test_the_action_of_someone_who_has_left_can_be_corrected(cast, begun, page, sign_in):
    client, item, today = sign_in(cast.organiser), begun.agenda.first(), timezone.localdate()
    followup = followups.record(begun, item=item, text="Get qoutes", owner=cast.member, due_on=today, by=cast.organiser)
    send(begun, by=cast.organiser)
    cast.member.posts.update(ends_on=today)

    press(client, client.get(f"{page}?line=action-{item.pk}-{followup.pk}"), do="save", **{"line-text": "Get quotes"})

    assert list(begun.followups.values_list("text", "owner")) == [("Get quotes", cast.member.pk)]


@pytest.mark.parametrize(("do", "kept"), [("finish", []), ("save", ["We share"])])
def test_only_save_brings_back_a_line_that_someone_else_removed(cast, begun, page, sign_in, do, kept):
    client, item = sign_in(cast.organiser), begun.agenda.first()
    decision = decisions.record(begun, item=item, text="We share", by=cast.organiser)
    opened = client.get(f"{page}?line=decision-{item.pk}-{decision.pk}")
    decisions.remove(decision, by=cast.organiser)

    press(client, opened, do=do)

    assert [each.text for each in begun.decisions.all()] == kept


def test_words_typed_into_a_line_that_someone_else_removed_are_shown_again(cast, begun, page, sign_in):
    client, item = sign_in(cast.organiser), begun.agenda.first()
    decision = decisions.record(begun, item=item, text="We share", by=cast.organiser)
    opened = client.get(f"{page}?line=decision-{item.pk}-{decision.pk}")
    decisions.remove(decision, by=cast.organiser)

    asked = press(client, opened, do="finish", **{"line-text": "We share from Easter"})

    assert "Someone has removed the open line" in text(asked)
    assert "We share from Easter" in text(asked)
    assert "Remove it</button>" in text(asked)
    assert "from Easter" not in text(press(client, asked, do="remove", item="Car park"))
    assert begun.agenda.filter(text="Car park").exists()


def test_a_removed_line_cannot_be_kept_once_the_minutes_have_gone_out(cast, begun, page, sign_in):
    client, item = sign_in(cast.organiser), begun.agenda.first()
    decision = decisions.record(begun, item=item, text="We share", by=cast.organiser)
    opened = client.get(f"{page}?line=decision-{item.pk}-{decision.pk}")
    decisions.remove(decision, by=cast.organiser)
    send(begun, by=cast.organiser)

    refused = press(client, opened, do="finish")

    assert "and the minutes have gone out. Press “Remove it” to go on." in text(refused)
    assert "When you save" not in text(refused)
    assert "We share" not in text(press(client, refused, do="remove"))


def test_someone_who_came_for_a_school_is_still_theirs_after_a_refusal(cast, begun, page, sign_in):
    client, item = sign_in(cast.organiser), begun.agenda.first()
    opened = press(client, client.get(page), do=f"action-{item.pk}")
    without_words = {"line-due_on": "2027-01-28"}
    refused = press(client, opened, do="guest", guest="Dr Lee", guest_of=cast.moss_bank.pk, **without_words)

    press(client, refused, do="save", **{"line-text": "Ask for quotes"})

    came = begun.attendances.get(school=cast.moss_bank)
    assert (came.name, came.state) == ("Dr Lee", "present")


def test_a_note_that_is_corrected_after_a_refusal_is_not_kept_twice(cast, begun, page, sign_in):
    client, item = sign_in(cast.organiser), begun.agenda.first()
    decision = decisions.record(begun, item=item, text="We share", by=cast.organiser)
    opened = client.get(f"{page}?line=decision-{item.pk}-{decision.pk}")
    decisions.remove(decision, by=cast.organiser)
    refused = press(client, opened, do="finish", **{f"note-{item.pk}": "It costs £500."})

    press(client, refused, do="remove", **{f"note-{item.pk}": "It costs £600."})

    assert Note.objects.get(item=item).text == "It costs £600."


@pytest.mark.parametrize("typed", [{"do": "save", "line-text": "Ask for three quotes"}, {"do": "finish"}])
def test_an_open_action_keeps_what_a_colleague_changed(cast, sign_in, begun, page, typed):
    item, day = begun.agenda.first(), date(2027, 1, 28)
    action = followups.record(begun, item=item, text="Ask for quotes", by=cast.organiser)
    client = sign_in(cast.organiser)
    opened = press(client, client.get(page), do=f"action-{item.pk}-{action.pk}")
    followups.change(action, text=action.text, owner=cast.member, due_on=day, by=cast.of_cluster.clerk)
    press(client, opened, **typed)
    action.refresh_from_db()
    assert (action.text, action.owner, action.due_on) == (typed.get("line-text", "Ask for quotes"), cast.member, day)


def test_two_who_change_one_decision_are_asked_what_to_keep(cast, sign_in, begun, page):
    client, item = sign_in(cast.organiser), begun.agenda.first()
    decision = decisions.record(begun, item=item, text="We pay £400.", by=cast.organiser)
    opened = client.get(f"{page}?line=decision-{item.pk}-{decision.pk}")
    decisions.change(decision, text="We pay £40.", by=cast.of_cluster.clerk)

    asked = press(client, opened, do="save", **{"line-text": "We pay £400 a year."})

    assert "Someone else changed this while you had it open" in text(asked)
    assert begun.decisions.get().text == "We pay £40."
    press(client, asked, do="save")
    assert begun.decisions.get().text == "We pay £400 a year."


def test_an_item_that_was_added_by_mistake_is_removed_once_it_is_empty(cast, sign_in, begun, page):
    client, planned = sign_in(cast.organiser), list(begun.agenda.accepted())
    wrong, right = (add_item(begun, text, by=cast.organiser) for text in ("Busses", "Buses"))
    assert add_item(begun, "Buses", by=cast.organiser) == right
    other_window = client.get(page)

    refused = press(client, client.get(page), do=f"drop-{wrong.pk}", **{f"note-{wrong.pk}": "Too few."})
    assert "First remove the notes, decisions and actions" in text(refused)
    press(client, refused, do=f"drop-{wrong.pk}", **{f"note-{wrong.pk}": ""})
    client.post(page, {"do": f"drop-{planned[0].pk}"})

    assert list(begun.agenda.accepted()) == [*planned, right]
    assert begun.agenda.accepted().last().position == len(planned) + 1
    late = press(client, other_window, do="save", **{f"note-{wrong.pk}": "And late."})
    assert "Put “And late.” under another" in text(late)


def test_an_added_item_stays_with_its_action_and_once_the_minutes_have_gone_out(cast, begun):
    item, empty = (add_item(begun, text, by=cast.organiser) for text in ("Buses", "Snow"))
    followups.record(begun, text="Ask", owner=cast.member, due_on=date(2027, 2, 1), item=item, by=cast.organiser)

    with pytest.raises(ValidationError, match="First remove"):
        remove_item(begun, item.pk, by=cast.organiser)
    send(begun, by=cast.organiser)
    with pytest.raises(ValidationError, match="have gone out"):
        remove_item(begun, empty.pk, by=cast.organiser)


def test_the_minutes_say_who_sent_apologies_and_who_objected(cast, sign_in, begun):
    decision = decisions.record(begun, text="We share a therapist.", by=cast.organiser)
    begun.attendances.filter(school=cast.moss_bank).update(state="apologies")
    send(begun, by=cast.organiser)
    decision.refresh_from_db()
    decisions.reply(decision, cast.moss_bank, choice="object", reason="Too dear", by=cast.member)
    client = sign_in(cast.member)

    shown = words(client.get(reverse("meetings:minutes", args=[begun.pk])))
    printed = PdfReader(io.BytesIO(client.get(reverse("meetings:minutes_pdf", args=[begun.pk])).content))

    for said in (shown, " ".join(printed.pages[0].extract_text().split())):
        assert "Moss Bank objected afterwards." in said
        assert re.search(r"Apologies\b.{0,9} Moss Bank", said)


def test_only_an_accepted_correction_is_found(cast, sign_in, begun, minutes):
    correction = suggest_correction(minutes, "We also decided to buy minibuses.", by=cast.member)

    def is_found():
        return bool(Search(cast.member, "minibus", show=9).results), Meeting.objects.mentioning("minibus").exists()

    assert is_found() == (False, False)
    accept_correction(correction, by=cast.organiser)
    assert is_found() == (True, True)


def test_a_decision_that_was_saved_by_a_refused_press_can_be_removed_at_once(cast, sign_in, begun, page):
    client, item = sign_in(cast.organiser), add_item(begun, "Busses", by=cast.organiser)
    opened = press(client, client.get(page), do=f"decision-{item.pk}")
    refused = press(client, opened, do=f"drop-{item.pk}", **{"line-text": "We share a bus."})
    assert begun.decisions.exists()

    press(client, refused, do="remove")

    assert not begun.decisions.exists()


@pytest.mark.parametrize(("kind", "rows"), [("decision", "decisions"), ("action", "followups")])
def test_a_line_of_another_meeting_is_neither_read_nor_changed(cast, sign_in, begun, page, foreign_item, kind, rows):
    theirs = getattr(foreign_item.meeting, rows)
    row = theirs.create(item=foreign_item, text="Suspend Mr Grey", recorded_by=cast.outsider)
    client, line = sign_in(cast.organiser), f"{kind}-{begun.agenda.first().pk}-{row.pk}"

    assert "Mr Grey" not in text(client.get(page, {"line": line}))
    for do in ("save", "remove"):
        client.post(page, {"do": do, "line": line, "line-text": "Keep him"})

    assert theirs.get().text == "Suspend Mr Grey"


@pytest.mark.parametrize("forged", ["note", "decision", "drop"])
def test_an_item_of_another_meeting_is_neither_written_about_nor_removed(cast, sign_in, page, foreign_item, forged):
    sent = {
        "note": {"do": "save", f"note-{foreign_item.pk}": "Forged"},
        "decision": {"do": "save", "line": f"decision-{foreign_item.pk}", "line-text": "Forged"},
        "drop": {"do": f"drop-{foreign_item.pk}"},
    }

    sign_in(cast.organiser).post(page, sent[forged])

    assert foreign_item.meeting.agenda.not_put_off().filter(note=None, decisions=None).exists()


def test_nobody_outside_the_group_is_offered_for_an_action_or_the_notes(cast, sign_in, begun, page):
    client, item = sign_in(cast.organiser), begun.agenda.first()
    action = press(client, client.get(page), do=f"action-{item.pk}")

    for shown in (action, client.get(reverse("meetings:note_taker", args=[begun.pk]))):
        assert str(cast.member) in text(shown)
        assert str(cast.outsider) not in text(shown)
