"""The pages on which officers paste term dates, and schools say when they are closed."""

import os
from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from meetings.models import ClosedDay, Term
from meetings.terms import actions
from tests.pages import confirm, hidden, press, send, text, words
from tests.together import overlapping

EVENT = "BEGIN:VEVENT\nDTSTART;VALUE=DATE:20280110\nDTEND;VALUE=DATE:20280212\nSUMMARY:Spring term\nEND:VEVENT"
CALENDAR = f"BEGIN:VCALENDAR\n{EVENT}\nEND:VCALENDAR"


@pytest.fixture
def terms_page(cast):
    return reverse("meetings:terms", args=[cast.ashworth.code])


@pytest.fixture
def closed_days_page(cast):
    return reverse("closed_days", args=[cast.moss_bank.pk])


# --- term dates ------------------------------------------------------------------------------------


def test_one_date_can_be_corrected_without_typing_the_year_again(cast, sign_in, terms_page):
    days = [("2026-09-01", "2026-10-23"), ("2026-11-02", "2026-12-18"), ("2027-01-05", "2027-02-12")]
    days += [("2027-09-01", "2027-10-22")]
    Term.objects.bulk_create(Term(authority=cast.ashworth, first_day=first, last_day=last) for first, last in days)
    client = sign_in(cast.officer)
    assert '<a href="?correct=2026">Correct 2026/27' in text(client.get(terms_page))
    page = client.get(f"{terms_page}?correct=2026")
    assert "October 2027" not in text(page)

    typed = page.context["form"]["text"].value().replace("12 February", "11 February")
    confirm(client, press(client, page, text=typed))

    assert [str(term.last_day) for term in Term.objects.all()] == [
        "2026-10-23",
        "2026-12-18",
        "2027-02-11",
        "2027-10-22",
    ]


@pytest.mark.parametrize(("typed", "left"), [("", []), ("1 September to 22 October 2027", ["2027-09-01"])])
def test_terms_that_were_saved_for_the_wrong_year_are_removed(cast, sign_in, terms_page, typed, left):
    Term.objects.create(authority=cast.ashworth, first_day="2028-09-01", last_day="2028-10-20")
    client = sign_in(cast.officer)

    checked = press(client, client.get(f"{terms_page}?correct=2028"), text=typed)
    confirm(client, checked)

    assert "20 October 2028" in words(checked)
    assert [str(term.first_day) for term in Term.objects.all()] == left


def test_nobody_hears_of_a_year_that_is_emptied_and_entered_again(cast, meeting, news_to):
    days = {"first_day": date(2027, 1, 4), "last_day": date(2027, 2, 12)}
    actions.set_terms(cast.ashworth, [], seen=[Term.objects.create(authority=cast.ashworth, **days)], by=cast.officer)
    assert "no term dates at the moment" in news_to(cast.member)[0]

    actions.set_terms(cast.ashworth, [Term(**days)], by=cast.officer)

    assert not news_to(cast.member) + news_to(cast.organiser)


def test_a_year_that_is_emptied_while_another_comes_back_is_told_of(cast, news_to):
    this, following = ({"first_day": date(year, 11, 2), "last_day": date(year, 12, 17)} for year in (2026, 2027))
    saved = [Term.objects.create(authority=cast.ashworth, **days) for days in (this, following)]
    actions.set_terms(cast.ashworth, [], seen=saved[1:], by=cast.officer)

    actions.set_terms(cast.ashworth, [Term(**following)], seen=saved[:1], by=cast.officer)

    (line,) = news_to(cast.member)
    assert "2027" not in line


def test_nobody_hears_of_a_slip_that_is_put_right_before_the_summary(cast, news_to):
    Term.objects.create(authority=cast.ashworth, first_day="2026-11-02", last_day="2026-12-18")
    Term.objects.create(authority=cast.ashworth, first_day="2027-01-04", last_day="2027-02-12")
    heard = []

    for day in (14, 4):
        days = [(date(2026, 11, 2), date(2026, 12, 18)), (date(2027, 1, day), date(2027, 2, 12))]
        actions.set_terms(cast.ashworth, [Term(first_day=one, last_day=two) for one, two in days], by=cast.officer)
        heard.append(len(news_to(cast.member)))

    assert heard == [1, 0]


@pytest.mark.parametrize("is_checked", [False, True])
def test_a_correction_left_open_warns_once_of_a_colleagues(cast, sign_in, terms_page, is_checked):
    days = [("2026-11-02", "2026-12-18"), ("2027-01-05", "2027-02-12")]
    Term.objects.bulk_create(Term(authority=cast.ashworth, first_day=first, last_day=last) for first, last in days)
    client = sign_in(cast.officer)
    page = client.get(f"{terms_page}?correct=2026")
    typed = page.context["form"]["text"].value().replace("12 February", "11 February")
    checked = press(client, page, text=typed)
    Term.objects.filter(last_day="2026-12-18").update(last_day="2026-12-17")

    warned = confirm(client, checked) if is_checked else press(client, page, text=typed)

    assert "It now has: Autumn term: 2 November 2026 to 17 December 2026" in words(warned)
    assert warned.context["form"]["text"].value() == typed
    confirm(client, press(client, warned, text=typed.replace("18 December", "17 December")))
    assert [str(term.last_day) for term in Term.objects.all()] == ["2026-12-17", "2027-02-11"]


@pytest.mark.django_db(transaction=True)
def test_a_correction_does_not_undo_one_that_is_saved_at_the_same_moment(cast, sign_in, terms_page):
    Term.objects.create(authority=cast.ashworth, first_day="2027-01-05", last_day="2027-02-12")
    client, theirs = sign_in(cast.officer), Term(first_day=date(2027, 1, 4), last_day=date(2027, 2, 12))
    checked = press(client, client.get(f"{terms_page}?correct=2026"), text="5 January to 11 February 2027")

    _, refused = overlapping(
        lambda: actions.set_terms(cast.ashworth, [theirs], by=cast.officer), lambda: confirm(client, checked)
    )

    assert Term.objects.get().days == theirs.days
    assert "Someone else has just corrected this year" in words(refused)


def test_term_dates_are_checked_before_they_are_saved(cast, sign_in, terms_page):
    client = sign_in(cast.officer)

    checked = send(client, terms_page, text="1 September to 18 December 2026\nHalf term: 26 to 30 October\nINSET 4 May")
    shown = text(checked)
    assert "Tuesday 1 September to Friday 23 October 2026" in shown
    assert "Half term" in shown
    assert "26 to 30 October" in shown
    assert "“INSET 4 May”: Each school adds its own INSET days" in shown
    assert not Term.objects.exists()
    confirm(client, checked)

    assert Term.objects.count() == 2


@pytest.mark.parametrize("days", ["26 October ot 30 October", "26th ot Friday 30th October", "26 Oct untill 30 Oct"])
def test_a_mistyped_to_does_not_turn_a_week_into_single_days(cast, sign_in, terms_page, days):
    checked = send(sign_in(cast.officer), terms_page, text=f"1 September to 18 December 2026\nHalf term: {days}")

    assert "between two days. Write “to” or “and”" in text(checked)
    assert checked.context["rows"] == [("Autumn term", "Tuesday 1 September to Friday 18 December 2026")]


def test_a_term_that_a_later_line_overlaps_is_named_as_left_out(cast, sign_in, terms_page):
    typed = "Autumn term: 1 September to 18 December 2026\nSpring term: 4 December 2026 to 25 March 2027"

    shown = text(send(sign_in(cast.officer), terms_page, text=typed))

    assert "“Tuesday 1 September to Friday 18 December 2026”: It overlaps Friday 4 December 2026 to Thursday" in shown


def test_going_back_keeps_what_was_typed(cast, sign_in, terms_page):
    client = sign_in(cast.officer)
    checked = send(client, terms_page, text="1 September to 18 December 2026\nSomething else")

    corrected = client.post(terms_page, {**hidden(checked), "step": "edit"})

    assert "1 September to 18 December 2026 Something else" in text(corrected)


def test_the_dates_of_next_year_remove_none_of_this_year(cast, sign_in, terms, terms_page):
    client = sign_in(cast.officer)

    assert "</textarea>" in text(client.get(terms_page))
    checked = send(client, terms_page, text="Spring term: 10 January to 31 March 2028\n" + str(terms[-1]))
    assert "will be removed" not in text(checked)
    assert terms[-1].when in text(checked)
    confirm(client, checked)

    assert Term.objects.count() == len(terms) + 1


def test_what_a_paste_removes_is_said_before_what_it_adds(cast, sign_in, terms, terms_page):
    client = sign_in(cast.officer)
    first, second, third, *others = map(str, terms)

    checked = send(client, terms_page, text="\n".join([first, second.replace("18 Dec", "17 Dec"), *others]))
    assert "We left out 1 line" in text(checked)  # 17 December is a Thursday
    corrected = second.replace("Friday 18", "Thursday 17")
    checked = send(client, terms_page, text="\n".join([first, corrected, *others]))
    removed, added = text(checked).split("Replace the term dates")[0].split("<dl")
    assert f"<li>{third}</li>" in removed
    assert corrected.partition(": ")[2] in added
    confirm(client, checked)

    assert list(map(str, Term.objects.all())) == [first, corrected, *others]


def test_what_is_saved_already_is_said(cast, sign_in, terms, terms_page):
    checked = send(sign_in(cast.officer), terms_page, text="\n".join(map(str, terms)))

    assert "These dates have already been saved." in text(checked)


def test_a_calendar_file_adds_lines_to_the_text(cast, sign_in, terms, terms_page):
    client = sign_in(cast.officer)

    checked = send(client, terms_page, text=str(terms[-1]), file=SimpleUploadedFile("terms.ics", CALENDAR.encode()))
    confirm(client, checked)

    assert Term.objects.count() == len(terms) + 1
    assert str(Term.objects.last()) == "Spring term: Monday 10 January to Friday 11 February 2028"


@pytest.mark.parametrize(
    ("typed", "problem"),
    [
        ({"text": "See our website"}, "We found no terms"),
        ({"text": ""}, "We found no terms"),
        ({"text": "4 Septmber to 19 December 2028"}, "We can’t read “4 Septmber”"),
        ({"text": "", "file": SimpleUploadedFile("terms.pdf", b"%PDF")}, "This isn’t a calendar file"),
        ({"text": "", "file": SimpleUploadedFile("big.ics", b" " * 1_000_001)}, "This file is too big"),
    ],
)
def test_what_holds_no_terms_is_refused(cast, sign_in, terms_page, typed, problem):
    assert problem in text(send(sign_in(cast.officer), terms_page, **typed))


@pytest.mark.parametrize(
    ("inside", "problem"),
    [
        ("BEGIN:VTIMEZONE\nTZID:A\nTZID:B\nEND:VTIMEZONE\n", "This isn’t a calendar file"),
        (f"BEGIN:VEVENT\nDTSTART:20270701T100000Z\nSUMMARY:{'1,' * 100}\nEND:VEVENT\n" * 500, "too many events"),
    ],
    ids=["damaged", "long"],
)
def test_a_calendar_that_cant_be_read_is_refused(cast, sign_in, terms_page, inside, problem):
    file = SimpleUploadedFile("terms.ics", f"BEGIN:VCALENDAR\n{inside}END:VCALENDAR\n".encode())

    assert problem in text(send(sign_in(cast.officer), terms_page, file=file))


@pytest.mark.trial
def test_a_calendar_that_is_made_to_be_slow_is_given_up_after_5_seconds(cast, sign_in, terms_page):
    rule = "DTSTART:19700101T000000\nRRULE:FREQ=SECONDLY\nTZOFFSETFROM:+0100\nTZOFFSETTO:+0000"
    seasons = f"BEGIN:STANDARD\n{rule}\nEND:STANDARD\nBEGIN:DAYLIGHT\n{rule}\nEND:DAYLIGHT"
    zone = f"BEGIN:VTIMEZONE\nTZID:A\n{seasons}\nEND:VTIMEZONE"
    event = "BEGIN:VEVENT\nDTSTART;TZID=A:20270701T100000\nEND:VEVENT"
    file = SimpleUploadedFile("terms.ics", CALENDAR.replace(EVENT, f"{zone}\n{event}").encode())
    client, began = sign_in(cast.officer), os.times().elapsed  # a clock that tests don't stop

    assert "This isn’t a calendar file" in text(send(client, terms_page, file=file))
    assert os.times().elapsed - began < 10


# --- closed days -----------------------------------------------------------------------------------


def test_a_school_adds_changes_and_removes_closed_days(cast, sign_in, terms, closed_days_page):
    client = sign_in(cast.sbm)

    school = send(client, closed_days_page, closed="4 January, 12 February INSET")
    assert school.redirect_chain == [(cast.moss_bank.get_absolute_url(), 302)]  # at the top, where the message is
    assert "<li>Monday 4 January, INSET</li>" in text(school)
    assert "Monday 4 January 2027, INSET Friday 12 February 2027, INSET" in text(client.get(closed_days_page))
    send(client, closed_days_page, closed="Monday 4 January 2027, new boiler")

    assert list(ClosedDay.objects.values_list("day", "reason")) == [(date(2027, 1, 4), "new boiler")]


@pytest.mark.parametrize(
    ("typed", "problem"),
    [("5 January 2026", "Monday 5 January 2026 has passed. Check the year"), ("Soon", "We can’t read the day")],
)
def test_a_day_that_cannot_be_is_refused_and_kept(cast, sign_in, closed_days_page, typed, problem):
    shown = text(send(sign_in(cast.member), closed_days_page, closed=typed))

    assert problem in shown
    assert f"{typed}</textarea>" in shown


def test_only_those_who_may_are_offered_to_change_them(cast, sign_in, terms, closed_days_page):
    pages = {
        who: text(sign_in(getattr(cast, who)).get(cast.moss_bank.get_absolute_url())) for who in ("sbm", "officer")
    }

    assert all("21 December to 1 January, Christmas holidays" in page for page in pages.values())
    assert [closed_days_page in page for page in pages.values()] == [True, False]


@pytest.mark.parametrize("count", [1, 5])
def test_the_pages_take_few_queries(
    cast, sign_in, terms, terms_page, closed_days_page, count, django_assert_num_queries
):
    for day in range(4, 4 + count):
        ClosedDay.objects.create(school=cast.moss_bank, day=date(2027, 1, day), reason="INSET")

    client = sign_in(cast.officer)
    with django_assert_num_queries(4):
        client.get(terms_page)
    client = sign_in(cast.member)
    with django_assert_num_queries(5):
        client.get(closed_days_page)


def test_a_closed_day_far_ahead_has_its_year_once(cast, closed_days_page, sign_in):
    cast.moss_bank.closed_days.create(day=date(2027, 10, 22), reason="INSET")

    assert "Friday 22 October 2027, INSET</textarea>" in text(sign_in(cast.member).get(closed_days_page))


def upload_event(client, authority, event):
    content = f"BEGIN:VCALENDAR\nBEGIN:VEVENT\n{event}\nSUMMARY:Summer term\nEND:VEVENT\nEND:VCALENDAR"
    file = SimpleUploadedFile("terms.ics", content.encode())
    return text(send(client, reverse("meetings:terms", args=[authority.code]), text="", file=file))


def test_an_event_that_ends_at_midnight_ends_the_day_before(cast, sign_in):
    event = "DTSTART;TZID=Europe/London:20270607T000000\nDTEND;TZID=Europe/London:20270721T000000"

    assert "Tuesday 20 July" in upload_event(sign_in(cast.officer), cast.ashworth, event)


def test_a_time_zone_that_does_not_exist_is_taken_for_londons(cast, sign_in):
    event = "DTSTART;TZID=Europe:20270607T233000\nDTEND;TZID=Europe:20270720T233000"

    assert "Monday 7 June to Tuesday 20 July" in upload_event(sign_in(cast.officer), cast.ashworth, event)


@pytest.mark.parametrize(
    "event", ["DTSTART;TZID=Europe/London:20270607T250000", "DTSTART;VALUE=DATE:00010101\nDTEND;VALUE=DATE:00010101"]
)
def test_a_calendar_file_with_impossible_times_gets_a_sentence(cast, sign_in, event):
    assert "This isn’t a calendar file" in upload_event(sign_in(cast.officer), cast.ashworth, event)


def test_a_holiday_of_another_century_is_not_moved_into_this_year(cast, sign_in, terms_page):
    old = "BEGIN:VEVENT\nDTSTART;VALUE=DATE:19720124\nDTEND;VALUE=DATE:19720125\nSUMMARY:Schools closed\nEND:VEVENT"
    file = SimpleUploadedFile("terms.ics", CALENDAR.replace(EVENT, f"{EVENT}\n{old}").encode())

    checked = text(send(sign_in(cast.officer), terms_page, text="", file=file))

    assert "Monday 10 January to Friday 11 February 2028" in checked
    assert "Check the year 1972" in checked


def test_an_event_with_further_dates_is_not_read_as_just_its_first(cast, sign_in):
    event = "DTSTART;VALUE=DATE:20270419\nDTEND;VALUE=DATE:20270529\nRDATE;VALUE=DATE:20270607"

    assert "We can’t read dates that repeat" in upload_event(sign_in(cast.officer), cast.ashworth, event)


def test_whoever_has_a_damaged_calendar_file_is_told_to_paste_the_dates(cast, sign_in):
    assert "or paste the dates" in upload_event(sign_in(cast.officer), cast.ashworth, "DTSTART;VALUE=DATE:20280230")
