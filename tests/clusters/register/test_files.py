"""From bytes to rows: encodings, headers, damage and the wrong kinds of file."""

import gzip
import io

import pytest

from clusters.register.files import LINKS, REGISTER, RegisterFile, WrongFile, date_in_name
from tests.register_files import HEADER, links, school, written


def read(content):
    return list(RegisterFile(io.BytesIO(content)).rows())


def names(content):
    return [row["EstablishmentName"] for _, row, _ in read(content)]


def refusal(content):
    with pytest.raises(WrongFile) as refused:
        read(content)
    return refused.value.messages[0]


@pytest.mark.parametrize("encoding", ["cp1252", "utf-8", "utf-8-sig"])
def test_reads_each_encoding(encoding):
    rows = [school(urn, "St Thomas à Becket") for urn in range(1, 4000)]

    assert set(names(written(rows, encoding=encoding))) == {"St Thomas à Becket"}


def test_reads_what_the_register_writes_oddly():
    """Columns in any order, blank lines, line breaks in quotation marks, and the ragged rows of a search's export."""
    reversed_columns = written([school(1, "Moss Bank\nPrimary")], header=list(reversed(HEADER)))
    header = ["URN", "LA (code)", "EstablishmentName", "EstablishmentStatus (name)", "Linked establishments"]
    export = written([school(1, "Far")], header) + b'2,801,Brook Lane,Open,"Predecessor 1","Predecessor 3"\r\n\r\n'

    assert names(reversed_columns) == ["Moss Bank\nPrimary"]
    assert names(export) == ["Far", "Brook Lane"]


def test_tells_schools_from_links_by_the_header():
    kinds = [RegisterFile(io.BytesIO(content)).kind for content in (written([school(1)]), links((1, 2, "Successor")))]

    assert kinds == [REGISTER, LINKS]


@pytest.mark.parametrize(
    ("content", "sentence"),
    [
        (b"", "The file is empty."),
        (b"  \r\n\r\n", "The file is empty."),
        (written([school(1)], encoding="utf-16"), "This is not a CSV file."),
        (b"PK\x03\x04[Content_Types].xml", "This is not a CSV file."),
        (b"PK\x03\x04edubasealldata20261101.csv", "The file is zipped. Unzip it"),
        (gzip.compress(written([school(1)])), "The file is zipped. Unzip it"),
        (b"<!DOCTYPE html><title>Sign in</title>", "This is not a CSV file."),
        (b"\xd0\xcf\x11\xe0" + b"\0" * 600 + b"A workbook of 2003", "This is not a CSV file."),
        (b"Group UID,Group ID,Group Name\r\n1,TR1,A Trust\r\n", "This is the register’s file of groups"),
        (b"GID,URN,Role,Appointing body\r\n1,2,Governor,\r\n", "This is the register’s file of governors"),
        (b"RECTYPE,LEA,ESTAB,URN,P8MEA\r\n1,350,2000,1,0.1\r\n", "This is a file of school performance figures"),
        (b"URN;LA (code);EstablishmentName\r\n1;350;A\r\n", "The columns are not separated by commas."),
        (b"URN,EstablishmentName,LA (code)\r\n1,A,350\r\n", "The file has no column “EstablishmentStatus (name)”"),
        (written([school(1), school(2)])[:-80], "The file is cut short: line 3, the last, ends in the middle."),
        (b"URN,LinkURN,LinkType\r\n" + b"x" * 200_000, "Line 2 can’t be read"),
    ],
)
def test_refuses_the_wrong_kind_of_file_by_a_sentence(content, sentence):
    assert refusal(content).startswith(sentence)


def test_goes_on_after_a_row_with_too_few_or_too_many_cells():
    lines = written([school(1), school(2), school(3), school(4)]).split(b"\r\n")
    lines[2] = lines[2].removesuffix(b",,")
    lines[3] = lines[3].replace(b"Moss Bank", b"Moss, Bank")

    assert [problem for _, _, problem in read(b"\r\n".join(lines))] == [
        "",
        "the row has 133 cells where the heading has 135",
        "the row has 1 cells too many: a comma in it may lack its quotation marks",
        "",
    ]


@pytest.mark.parametrize(
    ("name", "day"),
    [
        ("edubasealldata20261101.csv", "2026-11-01"),
        ("links_edubasealldata20261101 (1).csv", "2026-11-01"),
        ("edubasealldata20261341.csv", "None"),
        ("gias.csv", "None"),
    ],
)
def test_knows_the_date_in_a_name(name, day):
    assert str(date_in_name(name)) == day
