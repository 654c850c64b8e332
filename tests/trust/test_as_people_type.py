"""What people type, or paste from Word, Excel and Outlook, is read as they mean it, or else they are asked."""

from datetime import date, datetime, time
from io import BytesIO

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.http import QueryDict
from django.utils.http import urlencode
from openpyxl import Workbook

from accounts.models import User
from clusters.forms import read_lines
from clusters.governors.forms import GovernorsForm
from clusters.joining.forms import InvitationsForm
from common import dates
from common.forms import EmailField, PoundsField, TimeField
from common.wording import has_last_name
from home.search.results import Search
from meetings.agenda import actions as agenda
from meetings.terms.days import closed_days_in
from meetings.terms.forms import TermsForm
from meetings.terms.reading import TermDates
from tests import factories
from tests.documents.files import spreadsheet
from training.events.forms import EventForm, ProgrammeField

TODAY = date(2026, 11, 23)
MOSS_BANK = "Moss Bank Primary School"
AUTUMN = "Autumn term: 1 September 2027 to 17 December 2027"


def invitations(cast, text):
    return InvitationsForm(QueryDict(urlencode({"job": "head", "text": text})), {}, authority=cast.ashworth)


@pytest.mark.parametrize(
    ("text", "job"),
    [
        (f"School\tName\tEmail\tDesignation\n{MOSS_BANK}\tAnn Lee\ta@b.uk\tBusiness manager", "sbm"),
        (f"School\tName\tEmail\tLast updated\n{MOSS_BANK}\tAnn Lee\ta@b.uk\tMay", "head"),
        (f"{MOSS_BANK}\tAnn Lee\tSBM\ta@b.uk", "sbm"),
        (f"{MOSS_BANK}\tAnn Lee\t01204 333444\ta@b.uk", "head"),
        (f"{MOSS_BANK}\tMrs\tAnn\tLee\ta@b.uk", "head"),
        (f"School\tName\tSurname\tEmail\n{MOSS_BANK}\tAnn\tLee\ta@b.uk", "head"),
        (f"Heads 2026\nSchool\tName\tEmail\n{MOSS_BANK}\tAnn Lee\ta@b.uk\u200b", "head"),
    ],
)
def test_the_columns_of_a_list_of_people(cast, text, job):
    form = invitations(cast, text)

    assert form.is_valid(), form.errors
    assert [(each["name"], each["job"], each["email"]) for each in form.invitations] == [("Ann Lee", job, "a@b.uk")]


@pytest.mark.parametrize("cells", ["Ann Lee\ta@b.uk\toffice@b.uk", "Ann Lee\tOffice Manager\ta@b.uk"])
def test_a_list_without_headings_is_asked_about_where_two_columns_look_alike(cast, cells):
    form = invitations(cast, f"{MOSS_BANK}\t{cells}")

    assert "several columns of one kind" in str(form.errors)
    assert [(person.name, person.email) for person in form.people] == [("Ann Lee", "a@b.uk")]


def test_each_urn_of_a_line_counts(cast):
    lines = read_lines(cast.ashworth, f"{cast.moss_bank.urn}, {cast.ferndale.urn}\nURN {cast.brook_lane.urn}")

    assert [line.school for line in lines] == [cast.moss_bank, cast.ferndale, cast.brook_lane]


@pytest.mark.parametrize("text", ["4/5 January", "4th/5th January INSET", "January 4-5", "January 4th and 5th"])
def test_two_closed_days(text):
    assert closed_days_in(text, today=TODAY) == {date(2027, 1, 4): "INSET", date(2027, 1, 5): "INSET"}


@pytest.mark.parametrize(
    "days",
    [
        "October 25-29",
        "w/b 25 October",
        "25 Oct. - 29 Oct.",
        "25 October (Mon) - 29 October (Fri)",
        "25 October through 29 October",
        "between 25 October and 29 October",
        "Monday the 25th to Friday the 29th of October",
        "25 Oct 27 - 29 Oct 27",
        "25 Oct 27 - 29 Oct 27 (5 days)",
        "Mon 25th Oct 27 - Fri 29th Oct 27",
        "25-Oct-27 to 29-Oct-27",
        "2027-10-25 to 2027-10-29",
    ],
)
def test_a_half_term(days):
    read = TermDates(f"{AUTUMN}\nHalf term: {days}", near=TODAY)

    assert [(term.first_day.day, term.last_day.day) for term in read.terms] == [(1, 22), (1, 17)]


def test_days_in_figures_without_a_year_are_not_taken_for_a_heading():
    [(_, why)] = TermDates(f"{AUTUMN}\nHalf term: 25/10 - 29/10", near=TODAY).left_out

    assert why == "Write the month of “25/10” in words, or add its year"


def test_a_week_in_a_calendar_is_no_holiday_unless_it_says_so():
    events = [("Autumn 1", "20270901", "20271218"), ("Anti-Bullying Week", "20271115", "20271120")]
    event = "BEGIN:VEVENT\nSUMMARY:{}\nDTSTART;VALUE=DATE:{}\nDTEND;VALUE=DATE:{}\nEND:VEVENT\n"
    text = f"BEGIN:VCALENDAR\n{''.join(event.format(*each) for each in events)}END:VCALENDAR\n"

    form = TermsForm(QueryDict("text="), {"file": SimpleUploadedFile("dates.ics", text.encode())}, nation="ENG")

    assert form.is_valid()
    assert (len(form.read.terms), len(form.read.left_out)) == (1, 1)


@pytest.mark.parametrize(
    ("line", "hour"),
    [("7 – 8pm Meal", 19), ("7.00 p.m. Meal", 19), ("12 noon Meal", 12), ("9 to 1pm Meal", 9), ("11-12pm Meal", 11)],
)
def test_a_line_of_a_programme(line, hour):
    [item] = ProgrammeField(longest=300).clean(line)

    assert (item.at.hour, item.title) == (hour, "Meal")


def test_the_minutes_of_an_earlier_meeting_are_not_how_long_an_item_takes(cast):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, "2027-02-11")

    agenda.write(meeting, ["Approval of 2025-26 minutes", "a) Term 1 minutes", "0.6 FTE post (10-15 mins)"])

    assert list(meeting.agenda.values_list("text", "minutes")) == [
        ("Approval of 2025-26 minutes", None),
        ("Term 1 minutes", None),
        ("0.6 FTE post", 15),
    ]


@pytest.mark.parametrize(
    ("line", "words", "minutes"),
    [
        ("Trips - 1 hr 30 min", "Trips", 90),
        ("TRIPS (2 HOURS AND 5 MINUTES)", "TRIPS", 125),
        ("Year 1 HR 10 min", "Year 1 HR", 10),
        ("Cover for 2 HLTAs 10 mins", "Cover for 2 HLTAs", 10),
        ("Directed time: 5 hours, 10 min", "Directed time: 5 hours, 10 min", None),
        ("Push the start back 10 minutes", "Push the start back 10 minutes", None),
        ("The way forward 15 minutes", "The way forward", 15),
        ("Plan for September 10 minutes", "Plan for September", 10),
        ("Report back 10 minutes", "Report back", 10),
        ("SATs in May 10 minutes", "SATs in May", 10),
        ("Extend the day by 1 hour 15 minutes", "Extend the day by 1 hour 15 minutes", None),
        ("Move lunch forward 15 minutes", "Move lunch forward 15 minutes", None),
        ("Approve December 18 minutes", "Approve December 18 minutes", None),
    ],
)
def test_how_long_an_item_takes_is_told_from_its_words(cast, line, words, minutes):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, "2027-02-11")

    agenda.write(meeting, [line])

    assert meeting.agenda.values_list("text", "minutes").get() == (words, minutes)


@pytest.mark.parametrize(
    ("field", "text", "meant"),
    [
        (EmailField(), "Ann O’Neill <ann.o’neill@b.uk>;", "ann.o'neill@b.uk"),
        (EmailField(), "mailto:a@b.uk\u202c", "a@b.uk"),
        (EmailField(), "a@b.uk<mailto:a@b.uk>", "a@b.uk"),
        (TimeField(), "12 noon", time(12)),
        (TimeField(), "2 p.m.", time(14)),
        (TimeField(), "14:00hrs", time(14)),
        (PoundsField(), "£ 1 250", 125_000),
    ],
)
def test_a_single_box(field, text, meant):
    assert field.clean(text) == meant


@pytest.mark.parametrize(
    ("field", "text"),
    [
        (PoundsField(), "12 50"),
        (PoundsField(), "0,125"),
        (PoundsField(), "0 125"),
        (EmailField(), "ann@b.uk; Office <office@b.uk>"),
    ],
)
def test_what_may_mean_two_things_is_refused(field, text):
    with pytest.raises(ValidationError):
        field.clean(text)


@pytest.mark.parametrize("text", ["31-Aug-30", "31st August 2030"])
def test_a_day_from_a_spreadsheet(text):
    assert dates.day_typed(text) == date(2030, 8, 31)


def test_the_date_of_a_certificate_may_hold_a_time_of_day(cast):
    completed = datetime.combine(date(2026, 8, 31), time(14, 3, 2, 5000))
    file = spreadsheet([["Email", "Course", "Completed"], [cast.governor.email, "Prevent", completed]])

    form = GovernorsForm(QueryDict(), {"file": file}, authority=cast.ashworth)

    assert form.errors == {}
    assert [each.awarded_on for each, _ in form.certificates] == [completed.date()]


def test_a_number_behind_a_month_is_not_always_a_year_or_a_day():
    [term] = TermDates("2026/27\nSpring 1: 4 January to 12 February 30 days", near=TODAY).terms

    assert term.days == (date(2027, 1, 4), date(2027, 2, 12))
    assert list(closed_days_in("March 5 - 12 noon closure", today=TODAY)) == [date(2027, 3, 5)]


def test_a_hidden_sheet_and_a_ditto_mark_do_not_change_who_is_invited(cast):
    book, file = Workbook(), BytesIO()
    book.active.append([MOSS_BANK, "Former Head", "old@b.uk"])
    book.create_sheet()["A3"].number_format = "0.00"  # emptied, but still formatted
    now = book.create_sheet()
    now.append(["School", "Name", "Email", "Notes"])
    now.append([MOSS_BANK, "Ann Lee", "a@b.uk", '"'])
    now.append([MOSS_BANK, "Tom Hill", "t@b.uk"])
    book.active, book.worksheets[0].sheet_state = now, "hidden"
    book.save(file)

    upload = {"file": SimpleUploadedFile("heads.xlsx", file.getvalue())}
    form = InvitationsForm(QueryDict("job=head"), upload, authority=cast.ashworth)

    assert [person.name for person in form.people] == ["Ann Lee", "Tom Hill"]


@pytest.mark.parametrize("typed", ["What was agreed about the minibus?", "mini bus", "IT"])
def test_a_decision_is_found_as_people_ask_for_it(cast, typed):
    decision = factories.decision(cast.cluster, cast.organiser, "We share a minibus and an IT technician")

    assert [str(each) for each in Search(cast.member, typed).results] == [decision.text]


def test_a_column_of_roles_under_an_unknown_heading_is_asked_about(cast):
    form = invitations(cast, f"School\tName\tEmail\tStaff type\n{MOSS_BANK}\tAnn Lee\ta@b.uk\tBursar")

    assert "seems to have a column of roles" in str(form.errors)


def test_a_name_that_begins_another_schools_name_is_asked_about(cast):
    schools = [factories.school(f"Sacred Heart Primary School{place}") for place in ("", ", Leigh")]

    [line] = read_lines(cast.ashworth, "Sacred Heart Primary School")

    assert (line.school, line.candidates) == (None, schools)


@pytest.mark.parametrize(
    ("has", "typed", "is_same"),
    [
        ("Sarah James", "James Brown", False),
        ("Ann Smith-Jones", "Tom Jones", False),
        ("Sarah Lord", "Mrs Lord", True),
        ("Al Day OBE", "Jo Fox OBE", False),
        ("Jo O’Neill", "O'Neill, Jo", True),
    ],
)
def test_whether_a_list_names_the_person_who_has_an_address(has, typed, is_same):
    assert has_last_name(User(name=has), typed) == is_same


@pytest.mark.parametrize("is_hidden", [True, False])
def test_people_in_hidden_rows_are_not_invited_without_a_warning(cast, is_hidden):
    rows = [["School", "Name", "Email"], [MOSS_BANK, "Ann Lee", "a@b.uk"], [MOSS_BANK, "Tom Hill", "t@b.uk"]]
    upload = {"file": spreadsheet(rows, hidden=[3] if is_hidden else [])}

    form = InvitationsForm(QueryDict("job=teacher"), upload, authority=cast.ashworth)

    assert ("hidden or filtered rows" in str(form.errors)) is is_hidden
    assert "Tom Hill" in form.data["text"]
    assert InvitationsForm(form.data, authority=cast.ashworth).errors == {}


def test_an_empty_spreadsheet_is_called_empty(cast):
    form = InvitationsForm(QueryDict("job=head"), {"file": spreadsheet([])}, authority=cast.ashworth)

    assert form.errors == {"file": ["The file is empty. Choose another one"]}


def test_a_link_in_a_pasted_name_is_not_sent_in_an_invitation(cast):
    form = invitations(cast, f"School,Name,Email\n{MOSS_BANK},Pay at www.fees.example,a@b.uk")
    [question] = form.errors

    form.data[question] = "Ann Lee"
    answered = InvitationsForm(form.data, authority=cast.ashworth)

    assert answered.is_valid()
    assert [each["name"] for each in answered.invitations] == ["Ann Lee"]


def test_a_list_with_hundreds_of_columns_is_refused(cast):
    form = InvitationsForm(QueryDict("job=teacher&text=" + "a," * 201), authority=cast.ashworth)

    assert "more than 200 columns" in str(form.errors)


def test_an_empty_column_is_called_so_and_those_at_the_end_are_left_out(cast):
    form = InvitationsForm(
        QueryDict(f"job=teacher&text={MOSS_BANK},,Ann Lee,a@b.uk{',' * 300}"), authority=cast.ashworth
    )

    labels = [field.label for field in form if field.name.startswith("column-")]

    assert labels[1:] == ["Column 2 (empty)", "Column with “Ann Lee”", "Column with “a@b.uk”"]


def test_an_excel_error_is_neither_a_name_nor_a_role(cast):
    rows = [["School", "Name", "Role", "Email"], [MOSS_BANK, "#SPILL!", "#N/A", "a@b.uk"], ["#N/A"] * 4]
    uploaded = InvitationsForm(QueryDict("job=head"), {"file": spreadsheet(rows)}, authority=cast.ashworth)

    for form in uploaded, invitations(cast, "\n".join(map("\t".join, rows))):
        assert form.errors == {"job-1": ["Choose a@b.uk’s role, or leave them out"]}


def test_a_list_with_only_headings_is_called_so(cast):
    upload = {"file": spreadsheet([["School", "Name", "Email"]])}

    form = InvitationsForm(QueryDict("job=head"), upload, authority=cast.ashworth)

    assert form.errors == {"text": ["Your list only has headings. Add people below them, or choose another file"]}


@pytest.mark.parametrize(
    ("line", "title", "detail", "places"),
    [
        ("9:30 – 10:30\tKeynote\tDr A Smith\tHall", "Keynote", "Dr A Smith, Hall", None),
        ("9:30\t10:30\tKeynote\t\t(20 places)", "Keynote", "", 20),
        ("9:30\t–\t10:30\tKeynote,\tDr A Smith", "Keynote", "Dr A Smith", None),
        ("9:30\tKeynote:\tReading\t-\tAnn Lee\tHall", "Keynote: Reading - Ann Lee", "Hall", None),
        ("9:30\tam\tKeynote", "Keynote", "", None),
        ("9:30 Workshop B, room 4 (max 20)", "Workshop B", "room 4", 20),
        ("9:30 Year 7, 8 and 9 readers, room 4", "Year 7, 8 and 9 readers", "room 4", None),
        ("9:30 Workshop 1, 2nd floor", "Workshop 1", "2nd floor", None),
    ],
)
def test_the_parts_of_a_line_of_a_programme(line, title, detail, places):
    [item] = ProgrammeField(longest=300).clean(line)
    [again] = ProgrammeField(longest=300).clean(item.line)

    for each in (item, again):
        assert (f"{each.at:%H:%M}", each.title, each.detail, each.capacity) == ("09:30", title, detail, places)


def test_speakers_can_be_pasted_from_a_table():
    pasted = "Dr A Smith\t\tLeeds\nMrs\tBeth Lawson\tNorthmoor"

    assert EventForm.base_fields["speakers"].clean(pasted) == ["Dr A Smith, Leeds", "Mrs Beth Lawson, Northmoor"]
