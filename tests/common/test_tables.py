"""Uploaded spreadsheets are read without trusting them."""

import io
import tracemalloc
import zipfile

import pytest
from django.core.exceptions import ValidationError

from common.tables import tables_of
from tests.documents.files import package, spreadsheet, upload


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

    tracemalloc.start()
    try:
        with pytest.raises(ValidationError, match="Choose a CSV or XLSX file"):
            tables_of(upload("list.xlsx", file.getvalue()))
        assert tracemalloc.get_traced_memory()[1] < 10_000_000
    finally:
        tracemalloc.stop()
