"""Notes that were written elsewhere: decisions and actions in them become suggestions."""

from datetime import date

import pytest
from django.urls import reverse

from meetings.minutes import actions, reading
from meetings.minutes.reading import Suggestion
from meetings.models import AgendaItem
from meetings.schools import rows_of
from tests.documents import files
from tests.pages import press, send, text

NOTES = """1. Transition
Tom spoke.
Agreed: We share a therapist.
Ask for three quotes. Action: Moss Bank, by 15 January
Moderation
Action: Organiser to book the hall by Friday 5 February 2027
"""


def word(text):
    """A Word document with a paragraph for each line."""
    lines = "".join(f"<w:p><w:r><w:t>{line}</w:t></w:r></w:p>" for line in text.splitlines())
    names = 'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"'
    return files.docx(parts={"word/document.xml": f"<w:document {names}>{lines}</w:document>"})


def test_lines_become_notes_decisions_and_actions(cast, begun):
    items = list(begun.agenda.accepted())

    read = reading.read(NOTES.splitlines(), items, rows_of(begun), day=date(2027, 1, 14))

    assert read.about == {items[0]: ["Tom spoke."]}
    assert read.suggestions == [
        Suggestion(items[0], "We share a therapist."),
        Suggestion(items[0], "Ask for three quotes.", True, cast.member, date(2027, 1, 15)),
        Suggestion(items[1], "Organiser to book the hall", True, None, date(2027, 2, 5)),
    ]


@pytest.mark.parametrize(
    ("said", "day"),
    [
        ("by 15 January", date(2027, 1, 15)),
        ("by 3rd Nov", date(2027, 11, 3)),
        ("by 3rd Jan", None),  # it has just passed
        ("by 1/2/2027", date(2027, 2, 1)),
        ("by 31 February", None),
        ("by the way", None),
    ],
)
def test_days_are_found_as_people_write_them(begun, said, day):
    items = list(begun.agenda.accepted())

    read = reading.read([f"Action: Ask for quotes, {said}"], items, [], day=date(2027, 1, 14))

    assert read.suggestions[0].due_on == day


def test_in_the_autumn_january_is_next_years(begun):
    read = reading.read(["Action: Get quotes by 3rd Jan"], list(begun.agenda.accepted()), [], day=date(2027, 11, 4))

    assert read.suggestions[0].due_on == date(2028, 1, 3)


def test_what_was_found_is_put_right_before_it_is_added(cast, sign_in, begun):
    client, page = sign_in(cast.organiser), reverse("meetings:notes_from_word", args=[begun.pk])
    actions.write(begun, {begun.agenda.first().pk: ("", "Priya asked why.")}, by=cast.organiser)

    found = client.post(page, {"file": files.upload("notes.docx", word(NOTES))})
    missing = press(client, found, **{"found-2-text": ""})
    assert "Tom spoke." in text(missing)
    assert not begun.decisions.exists()
    for _ in range(2):  # a second press adds nothing
        added = press(client, missing, **{"found-2-text": "Read the policy"})
        assert added.redirect_chain == [(reverse("meetings:write_minutes", args=[begun.pk]), 302)]

    assert begun.agenda.first().note.text == "Priya asked why.\nTom spoke."
    assert [str(decision) for decision in begun.decisions.all()] == ["We share a therapist."]
    assert [followup.owner for followup in begun.followups.order_by("pk")] == [cast.member, None]


def test_more_than_anyone_confirms_stays_in_the_notes(begun):
    items = list(begun.agenda.accepted())

    read = reading.read(["Agreed: Yes"] * 101, items, [], day=date(2027, 1, 14))

    assert len(read.suggestions) == 100
    assert read.about == {items[0]: ["Agreed: Yes"]}


@pytest.mark.parametrize(
    ("line", "note", "suggested"),
    [
        ("Prices are up by 12%. Action: Get three quotes", "Prices are up by 12%.", ["Get three quotes"]),
        ("12 schools object (action - get three quotes", "12 schools object", ["get three quotes"]),
        ("Decision-making stays with each school.", "Decision-making stays with each school.", []),
        ("All have sent their action-plans.", "All have sent their action-plans.", []),
        pytest.param(f"Action: {'Go on ' * 60}now", f"Action: {'Go on ' * 60}now", ["Go on " * 50], id="too long"),
    ],
)
def test_nothing_that_was_pasted_is_lost(begun, line, note, suggested):
    items = list(begun.agenda.accepted())

    read = reading.read([line], items, [], day=date(2027, 1, 14))

    assert read.about == {items[0]: [note]}
    assert [each.text for each in read.suggestions] == suggested


@pytest.mark.parametrize("heading", ["2027 budget", "3. 2027 Budget"])
def test_an_item_may_begin_with_a_number(cast, begun, heading):
    budget = actions.add_item(begun, "2027 budget", by=cast.organiser)

    read = reading.read([heading, "It adds up."], list(begun.agenda.accepted()), [], day=date(2027, 1, 14))

    assert read.about == {budget: ["It adds up."]}


@pytest.mark.parametrize(
    ("line", "note"),
    [
        ("3 quotes are needed. Action: Moss Bank, by 15 January", "3 quotes are needed."),
        ("2 TAs to be trained. Action: Moss Bank", "2 TAs to be trained."),
        ("1. 2nd quote is needed. Action: Moss Bank", "1. 2nd quote is needed."),
        ("30-minute slots to be booked. Action: Moss Bank", "30-minute slots to be booked."),
        ("1,000 leaflets to print. Action: Moss Bank", "1,000 leaflets to print."),
        ("The hall is cold. Action: Investigate", "The hall is cold. Action: Investigate"),
        ("It leaks. Action: Moss Bank - insurers", "It leaks. Action: Moss Bank - insurers"),
        ("Action: Send the figures by 8 January 2027", "Action: Send the figures by 8 January 2027"),
    ],
)
def test_what_an_action_has_no_place_for_stays_in_the_notes(begun, line, note):
    items = list(begun.agenda.accepted())

    read = reading.read([line], items, rows_of(begun), day=date(2027, 1, 14))

    assert read.about == {items[0]: [note]}


def test_a_second_date_stays_in_the_action(begun):
    line = "Action: Send the draft by 20 January and the plan by 30 January"

    (found,) = reading.read([line], list(begun.agenda.accepted()), [], day=date(2027, 1, 14)).suggestions

    assert (found.text, found.due_on) == ("Send the draft and the plan by 30 January", date(2027, 1, 20))


def test_a_second_school_with_its_own_date_stays_in_the_notes(begun):
    line, items = "Send it. Action: Moss Bank by 20 January, Ferndale by 30 January", list(begun.agenda.accepted())

    read = reading.read([line], items, rows_of(begun), day=date(2027, 1, 14))

    assert ([each.text for each in read.suggestions], read.about) == (["Send it."], {items[0]: [line]})


@pytest.mark.parametrize("number", ["3.", "4.2", "12.10", "1)", "•"])
def test_a_numbered_action_is_not_a_note_as_well(begun, number):
    line = f"{number} Ask for quotes. Action: Moss Bank, by 15 January"

    read = reading.read([line], list(begun.agenda.accepted()), rows_of(begun), day=date(2027, 1, 14))

    assert ([each.text for each in read.suggestions], read.about) == (["Ask for quotes."], {})


@pytest.mark.parametrize(
    "first",
    [
        pytest.param(["Send the figures.", "Action: Clerk"], id="below it"),
        pytest.param(["The hall roof leaks.", "2. Send the figures. Action: Clerk"], id="beside it"),
        pytest.param(["The hall roof leaks.", "Send the figures. Action: Moss Bank"], id="beside it, with an owner"),
    ],
)
def test_two_actions_for_one_sentence_both_say_it(begun, first):
    lines = [*first, "Action: Moss Bank by 20 January"]

    read = reading.read(lines, list(begun.agenda.accepted()), rows_of(begun), day=date(2027, 1, 14))

    assert [each.text for each in read.suggestions] == ["Send the figures."] * 2


def test_a_label_before_one_action_is_not_what_the_next_says(begun):
    lines = ["Send the figures.", "Follow up action: Clerk", "Action: Moss Bank by 20 January"]

    read = reading.read(lines, list(begun.agenda.accepted()), rows_of(begun), day=date(2027, 1, 14))

    assert read.suggestions[1].text == "Send the figures."


def read(begun, *lines):
    return reading.read(lines, list(begun.agenda.accepted()), rows_of(begun), day=date(2027, 1, 14))


@pytest.mark.parametrize("heading", ["2. Moderation:", "Item 4 – Moderation", "5. Moderation (JS)", "b) Moderation"])
def test_headings_as_clerks_write_them(begun, heading):
    assert read(begun, heading, "• Transition", "Tom spoke.").about == {
        begun.agenda.last(): ["• Transition", "Tom spoke."]
    }


@pytest.mark.parametrize(
    "line", ["No further action - it was withdrawn.", "Possible strike action: March", "Action: None"]
)
def test_not_every_action_is_one(begun, line):
    notes = read(begun, line)

    assert (notes.suggestions, list(notes.about.values())) == ([], [[line]])


@pytest.mark.parametrize(
    ("line", "says", "due_on"),
    [
        (
            "Action: JS to send the audit to Moss Bank by 15/01/28",
            "JS to send the audit to Moss Bank",
            date(2028, 1, 15),
        ),
        ("Send the dates. Action: Mr Jones, by 3 Sept", "Send the dates.", date(2027, 9, 3)),
        ("Send the dates. Action: All heads, by 29.01.27", "Send the dates.", date(2027, 1, 29)),
        ("Action: Lengthen it by 1/2 a day", "Lengthen it by 1/2 a day", None),
        ("Action: Cut agency spend by 1/3.", "Cut agency spend by 1/3", None),
        ("Action: Cut agency spend by 1/3/27", "Cut agency spend", date(2027, 3, 1)),
        ("Ask for quotes. Action: Mr Jones, by 1/3", "Ask for quotes.", date(2027, 3, 1)),
        ("Action: Cut agency spend by 12/3", "Cut agency spend", date(2027, 3, 12)),
        ("Action: Chase what was due by 18 December", "Chase what was due by 18 December", None),
    ],
)
def test_what_is_to_be_done_and_by_when(begun, line, says, due_on):
    assert read(begun, line).suggestions == [Suggestion(begun.agenda.first(), says, True, None, due_on)]


def test_what_is_hidden_or_struck_out_in_word_is_not_taken_over(cast, sign_in, begun):
    looks = {"vanish": "Mr X is ill. ", "strike": "£500 ", 'strike w:val="0"': "Confidential: £300"}
    runs = "".join(f"</w:t></w:r><w:r><w:rPr><w:{look}/></w:rPr><w:t>{words}" for look, words in looks.items())
    upload = files.upload("notes.docx", word(runs))

    found = sign_in(cast.organiser).post(reverse("meetings:notes_from_word", args=[begun.pk]), {"file": upload})

    assert found.context["forms"][1][0]["text"].value() == "Confidential: £300"
    assert "add it to the minutes as a confidential part" in text(found)


def test_a_file_without_text_is_refused_in_words(cast, sign_in, begun):
    upload = files.upload("scan.docx", word(""))

    refused = sign_in(cast.organiser).post(reverse("meetings:notes_from_word", args=[begun.pk]), {"file": upload})

    assert "We couldn’t read any text in this file" in text(refused)


def test_an_action_goes_to_the_namesake_whose_town_it_says(cast, begun):
    for school, town in ((cast.moss_bank, "Bury"), (cast.brook_lane, "Leigh")):
        school.name, school.told_apart_by = "St Ann’s Primary School", town
        school.save()
    lines, items = ["Ask for quotes. Action: St Ann’s (Bury), by 15 January"], list(begun.agenda.accepted())

    (found,) = reading.read(lines, items, rows_of(begun), day=date(2027, 1, 14)).suggestions

    assert found == Suggestion(items[0], "Ask for quotes.", True, cast.member, date(2027, 1, 15))


def test_an_action_can_be_due_on_29_february_of_next_year():
    lines = ["Action: get quotes by 29 February"]

    (found,) = reading.read(lines, [AgendaItem(pk=1, text="Transport")], [], day=date(2027, 11, 23)).suggestions

    assert (found.text, found.due_on) == ("get quotes", date(2028, 2, 29))


def test_notes_about_an_item_that_was_held_over_meanwhile_can_go_under_another(cast, begun, sign_in):
    client, (first, second) = sign_in(cast.organiser), begun.agenda.all()
    actions.write(begun, {first.pk: ("", "Opened.")}, by=cast.organiser)
    notes = "1. Transition\nTom spoke.\n2. Moderation\nAnn spoke."
    found = send(client, reverse("meetings:notes_from_word", args=[begun.pk]), text=notes)
    actions.send(begun, held_over=[second], by=cast.organiser)

    refused = press(client, found)
    assert "This item has left the agenda" in text(refused)
    press(client, refused, **{"notes-1-item": first.pk})

    assert begun.agenda.get(pk=first.pk).note.text.endswith("Tom spoke.\nAnn spoke.")


def test_notes_that_are_added_twice_are_there_once(cast, sign_in, begun):
    client, page = sign_in(cast.organiser), reverse("meetings:notes_from_word", args=[begun.pk])

    for _ in range(2):
        press(client, client.post(page, {"file": files.upload("notes.docx", word("Tom spoke.\nPriya asked why."))}))

    assert begun.agenda.first().note.text.splitlines() == ["Tom spoke.", "Priya asked why."]


@pytest.mark.parametrize(("line", "is_said"), [("Present: Ruth, Daniel", True), ("Present the budget", False)])
def test_notes_do_not_say_who_was_there(cast, sign_in, begun, line, is_said):
    page = reverse("meetings:notes_from_word", args=[begun.pk])

    found = sign_in(cast.organiser).post(page, {"file": files.upload("notes.docx", word(line))})

    assert ("We don’t record attendance from them" in text(found)) == is_said


def test_only_the_meetings_own_items_and_people_are_offered(cast, sign_in, begun, foreign_item):
    found = text(send(sign_in(cast.organiser), reverse("meetings:notes_from_word", args=[begun.pk]), text=NOTES))

    assert "Moderation</option>" in found
    assert foreign_item.text not in found
    assert f"{cast.member}</option>" in found
    assert str(cast.outsider) not in found
