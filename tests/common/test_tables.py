"""Uploaded spreadsheets are read without trusting them."""

import io
import tracemalloc
import zipfile

import pytest
from django.core.exceptions import ValidationError
from openpyxl import Workbook

from common import tables
from common.tables import tables_of
from tests.documents.files import WITH_PASSWORD, package, spreadsheet, upload


def with_part(name, change):
    """A spreadsheet of one cell, whose part `name` is what `change` makes of it."""
    with zipfile.ZipFile(spreadsheet([["Moss Bank"]])) as packed:
        parts = {each: packed.read(each) for each in packed.namelist()}
    return upload("list.xlsx", package(parts | {name: change(parts.get(name))}))


@pytest.mark.parametrize(
    "change",
    [
        lambda xml: xml.replace(b"</worksheet>", b'<w xmlns="%s"/></worksheet>' % (b"u" * 301)),
        lambda xml: xml.replace(b"<worksheet", b'<!DOCTYPE w [<!ATTLIST p a CDATA "1">]><worksheet'),
    ],
    ids=["a long namespace", "default attributes"],
)
def test_a_sheet_that_could_grow_as_it_is_read_is_refused(change):
    with pytest.raises(ValidationError, match="Choose a CSV or XLSX file"):
        tables_of(with_part("xl/worksheets/sheet1.xml", change))


def test_a_picture_doesnt_stop_a_sheet_being_read():
    assert list(tables_of(with_part("xl/media/logo.png", lambda _: b"\x89PNG\r\n"))) == [[("Moss Bank",)]]


@pytest.mark.parametrize("method", [zipfile.ZIP_DEFLATED, zipfile.ZIP_BZIP2])
def test_a_part_that_lies_about_its_size_is_not_unpacked(method):
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", method) as packed:
        packed.writestr("[Content_Types].xml", bytes(30_000_000))
        packed.infolist()[0].file_size = 10

    with pytest.raises(ValidationError, match="Choose a CSV or XLSX file"):
        tables_of(upload("list.xlsx", file.getvalue()))
    tracemalloc.start()  # it can't see into the process that `tables_of` starts
    try:
        with pytest.raises(ValidationError, match="Choose a CSV or XLSX file"):
            tables._sheets(file.getvalue())
        assert tracemalloc.get_traced_memory()[1] < 10_000_000
    finally:
        tracemalloc.stop()


def with_rows(rows):
    return with_part("xl/worksheets/sheet1.xml", lambda xml: xml.replace(b"</sheetData>", rows + b"</sheetData>"))


def test_a_small_file_with_millions_of_cells_is_refused():
    with pytest.raises(ValidationError, match="more in it than we can read"):
        list(tables_of(with_rows(b'<row><c r="XFD2"><v>1</v></c></row>' * 10_000)))


def test_a_sheet_that_takes_too_long_is_refused(monkeypatch):
    monkeypatch.setattr(tables, "MOST_SECONDS", 1)

    with pytest.raises(ValidationError, match="more in it than we can read"):
        tables_of(with_rows(b'<row><c r="XFD2"/></row>' * 10_000))


def test_a_large_second_sheet_doesnt_stop_the_first_being_read():
    book, file = Workbook(), io.BytesIO()
    book.active.append(["Moss Bank"])
    book.create_sheet().append(["x" * 30_000] * 200)
    book.save(file)

    assert next(tables_of(upload("list.xlsx", file.getvalue()))) == [("Moss Bank",)]


@pytest.mark.parametrize(("text", "times", "refusal"), [(b"a,", 201, "200 columns"), (b"a\n", 11_000, "5,000 rows")])
def test_a_csv_file_has_limits_too(text, times, refusal):
    with pytest.raises(ValidationError, match=refusal):
        tables_of(upload("list.csv", text * times))


def test_empty_cells_at_the_end_of_a_row_are_left_out():
    file = with_rows(b'<row><c r="B2"><v>0</v></c><c r="XFD2"/></row>')

    assert list(tables_of(file)) == [[("Moss Bank",), (None, 0)]]


def test_a_logo_from_illustrator_doesnt_stop_a_sheet_being_read():
    logo = b'<!DOCTYPE svg [<!ENTITY ns_ai "adobe">]><svg/>'

    assert list(tables_of(with_part("xl/media/logo.svg", lambda _: logo))) == [[("Moss Bank",)]]


def test_a_csv_file_may_begin_with_the_same_letters_as_a_workbook():
    file = upload("list.csv", b"PK,Name")

    assert (tables_of(file), tables.has_hidden_rows(file)) == ([[["PK", "Name"]]], False)


def test_only_empty_lines_may_go_beyond_the_most_rows():
    assert len(tables.rows_of("a,b\n\n" * 5_000)) == 10_000
    with pytest.raises(ValidationError, match="more than 5,000 rows"):
        tables.rows_of("a,b\n" * 10_000)


def test_a_windows_line_break_in_a_cell_is_not_read_as_letters():
    assert list(tables_of(spreadsheet([["Ann Lee_x000D_\n"]]))) == [[("Ann Lee\r\n",)]]


def test_a_quotation_mark_that_is_never_closed_doesnt_swallow_the_rows_below():
    with pytest.raises(ValidationError, match="Row 2 has a quotation mark that isn’t closed"):
        tables_of(upload("bank.csv", b'Amount,Details\n186.00,"Hall\n20.00,Bus\n'))


@pytest.mark.parametrize("below", ['20.00,"Bus"', '"1,250.00",Bus'])
def test_a_quotation_mark_isnt_closed_by_one_that_opens_a_cell_below(below):
    with pytest.raises(ValidationError, match="Row 2 has a quotation mark that isn’t closed"):
        tables.rows_of(f'Amount,Details\n186.00,"Hall\n{below}\n')


@pytest.mark.parametrize(
    "row", ['"Hall\nhire" ,5', '5,"Hall\nhire" ', '"Ann" <a@b.example>,"A\nB"', '12" rule,"A\nB"', 'a; "b,5']
)
def test_a_closed_cell_with_a_line_break_is_read_whatever_stands_beside_it(row):
    assert [len(each) for each in tables.rows_of(f"{row}\nBus,6")] == [2, 2]


@pytest.mark.parametrize("text", ['"Hall,186.00\nMonitor 24"; stand,20.00', '"Ann\ta@b.example\nCat", Dr\tc@b.example'])
def test_a_quotation_mark_isnt_closed_by_one_before_another_kind_of_separator(text):
    with pytest.raises(ValidationError, match="Row 1 has a quotation mark that isn’t closed"):
        tables.rows_of(text)


def test_a_cell_may_have_line_breaks_and_a_name_may_be_quoted():
    rows = tables.rows_of('"Hall\nand 12"" ruler",5\n"Ann Lee" <ann@school.example>,6')

    assert rows == [['Hall\nand 12" ruler', "5"], ["Ann Lee <ann@school.example>", "6"]]


def test_a_workbook_with_a_password_is_refused_for_that_reason():
    with pytest.raises(ValidationError, match="The file needs a password"):
        tables_of(upload("list.xlsx", WITH_PASSWORD))


def test_a_workbook_that_is_cut_short_is_said_to_be_damaged():
    with pytest.raises(ValidationError, match="may be damaged"):
        tables_of(upload("list.xlsx", spreadsheet([["Moss Bank"]]).read()[:900]))
