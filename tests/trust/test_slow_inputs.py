"""What anyone may upload or paste doesn't keep the web server busy."""

import io
import time
from contextlib import contextmanager

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from openpyxl import Workbook

from clusters.forms import read_lines
from clusters.governors.forms import GovernorsForm
from clusters.lists.people import people_of
from funding.models import Question
from funding.requests.forms import QUESTION
from tests import factories
from tests.funding.conftest import give_money
from tests.pages import words

READ = "Nothing in this file matches"


@contextmanager
def quickly():
    started = time.process_time()
    yield
    assert time.process_time() - started < 8


def workbook(*sheets):
    file, book = io.BytesIO(), Workbook(write_only=True)
    for rows in sheets:
        sheet = book.create_sheet()
        for row in rows:
            sheet.append(row)
    book.save(file)
    return file.getvalue()


@pytest.fixture
def match(db, sign_in):
    """What the page says of a bank file to someone with no job."""
    client = sign_in(factories.person())
    return lambda content: words(client.post(reverse("ledger:match"), {"file": SimpleUploadedFile("bank", content)}))


def test_a_date_of_many_times(match):
    with quickly():
        assert "The file has no payments" in match(b'Date,Amount\n"' + b"T1:11" * 26_000 + b'\nx",\n')


@pytest.mark.parametrize(("columns", "is_refused"), [(30, False), (31, True)])
def test_many_columns_of_amounts(match, columns, is_refused):
    said = match(b"Date" + b",Credit" * columns + b"\n14/10/2026,186.00")

    assert ("more than 30 columns of amounts" in said, READ in said) == (is_refused, not is_refused)


@pytest.mark.parametrize(("sheets", "rows", "is_refused"), [(49, 1, False), (50, 1, True), (3, 3_500, True)])
def test_many_sheets_or_rows_before_the_payments(match, sheets, rows, is_refused):
    said = match(workbook(*[[["Notes"]] * rows] * sheets, [["Date", "Amount"], ["14/10/2026", 186]]))

    assert ("Save just the sheet you need" in said, READ in said) == (is_refused, not is_refused)


def test_a_schools_name_of_accents(cast):
    with quickly():
        (line,) = read_lines(cast.ashworth, "a" + "\u0301" * 60_000 + "\u0316" * 60_000)
        assert line.question.startswith("line-")


def test_a_very_long_name_of_a_school_in_a_list_of_people_is_still_asked_about(cast):
    (person,) = people_of([["Ann Lee", "No " * 500]], ["name", "school"], cast.ashworth, "head")

    assert person.line.problem == "No school matches exactly"


def test_a_long_heading_in_a_list_of_governors(cast):
    with quickly():
        assert not GovernorsForm(
            {"text": ",".join(["appoint " * 16_000 + "end"] * 19)}, authority=cast.ashworth
        ).is_valid()


def test_a_long_heading_above_term_dates(cast, sign_in):
    client, text = sign_in(cast.officer), "midterm start " * 700 + "\n" + "1 may\n" * 200

    with quickly():
        assert client.post(reverse("meetings:terms", args=[cast.ashworth.code]), {"text": text}).status_code == 200


def test_many_names_that_are_said_to_be_no_childs(cast, sign_in):
    client, url = sign_in(cast.member), reverse("funding:ask", args=[give_money(cast).budget.pk])

    with quickly():
        response = client.post(url, {"not_names": ",".join(f"n{number}" for number in range(50_000))})

    assert response.context["form"].cleaned_data["not_names"] == [f"n{number}" for number in range(49_800, 50_000)]


def test_a_long_answer_to_a_councils_own_question(cast, sign_in):
    question = Question.objects.create(authority=cast.ashworth, text="Who advised you?", kind=Question.Kind.TEXT)
    client, url = sign_in(cast.member), reverse("funding:ask", args=[give_money(cast).budget.pk])

    with quickly():
        response = client.post(url, {"step": "save", f"{QUESTION}{question.pk}": "report dated 01/02/2019 " * 10_000})

    assert response.context["form"].has_error(f"{QUESTION}{question.pk}", "max_length")


@pytest.mark.parametrize("name", ["a", "a " * 40_000 + "b"], ids=["short", "long"])
def test_a_childs_name_that_is_taken_out_of_a_long_text(cast, sign_in, name):
    client, url = sign_in(cast.member), reverse("funding:ask", args=[give_money(cast).budget.pk])

    with quickly():
        assert client.post(url, {"child": name, "plan": "a " * 500_000}).status_code == 200
