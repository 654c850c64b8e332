"""The rows of a table that someone uploads as CSV or XLSX, or pastes."""

import csv
import io
import re
import zipfile
from itertools import islice
from xml.parsers.expat import ExpatError

from django.core.exceptions import ValidationError
from openpyxl import load_workbook

from common import separate, untrusted

MOST_BYTES, MOST_UNPACKED, MOST_ROWS = 5_000_000, 100_000_000, 5_100
MOST_COLUMNS, MOST_SHEETS, MOST_SECONDS = 200, 50, 20
TOO_MUCH = "The file has more in it than we can read. Save just the sheet you need as a CSV file, then choose that"
CHOOSE = "Choose a CSV or XLSX file. Most programs offer one as “export”, “download” or “save as”"
QUOTED = r'(?:^|[{separator}]) *+"((?:[^"]|"")*+)("(?= *+[{separator}\n]))?'
"""A cell in quotation marks: what it says, and its closing mark if that ends the cell."""
HIDDEN_ROW = re.compile(rb'<row\s[^<>]*\bhidden="(1|true)"')
HAS_HIDDEN_ROWS = (
    "Your file has hidden or filtered rows, which may be in the list below. "
    "Delete any you don’t want, or paste just the rows you need"
)


def tables_of(file, *, keep_width=False):
    """The rows of each visible sheet of an uploaded `file`, or of its only table. Raises ValidationError, also on
    reaching a sheet that is too long. `keep_width` is passed to `rows_of` for a CSV file."""
    if file.size > MOST_BYTES:
        raise ValidationError("The file is larger than 5 MB. Choose a smaller one")
    content = file.read()
    untrusted.refuse_password(content)
    if not content.startswith(untrusted.ZIP):
        text = untrusted.decode(content)
        if "\0" in text:
            raise ValidationError(CHOOSE)
        return [rows_of(text, keep_width=keep_width)]
    try:
        return map(_whole, separate.call(_sheets, content, seconds=MOST_SECONDS))
    except separate.StoppedError as stopped:
        raise ValidationError(TOO_MUCH) from stopped


def has_hidden_rows(file):
    """Whether a `file` that `tables_of` has read has rows that Excel doesn't show. They're read like any others, as
    openpyxl only says which they are if it loads the whole workbook."""
    file.seek(0)
    if file.read(len(untrusted.ZIP)) != untrusted.ZIP:
        return False
    with zipfile.ZipFile(file) as packed:
        sheets = [name for name in set(packed.namelist()) if name.startswith("xl/worksheets/")]
        return any(HIDDEN_ROW.search(untrusted.unpack(packed, name)) for name in sheets)


def separator_of(file):
    """What separates the columns of a `file` that `tables_of` has read; None for a workbook."""
    file.seek(0)
    content = file.read()
    return None if content.startswith(untrusted.ZIP) else _separator(untrusted.decode(content))


def rows_of(text, *, keep_width=False):
    """The rows of a `text`. Raises ValidationError if it is too long or too wide, or if a quotation mark is left
    open. With `keep_width`, a row keeps the empty cells at its end."""
    rows = (_without_empty_end(row, keep=MOST_COLUMNS if keep_width else 0) for row in _csv_rows(text))
    try:
        # Some programs leave every other line empty.
        return _whole(rows, most=2 * MOST_ROWS)
    except csv.Error as broken:
        raise ValidationError(CHOOSE) from broken


def _csv_rows(text):
    """Each row of `text`. A quotation mark that is left open swallows the lines below it, up to the next one. So the
    mark that closes a cell of several lines must also end it."""
    lines = io.StringIO(text.removesuffix("\n") + "\n", newline=None).readlines()
    separator = _separator(text)
    quoted = re.compile(QUOTED.format(separator=separator))
    reader, start = csv.reader(lines, delimiter=separator, skipinitialspace=True), 0
    for number, row in enumerate(reader, start=1):
        written, start = "".join(lines[start : reader.line_num]), reader.line_num
        if "\n" in "".join(row) and any("\n" in cell and not end for cell, end in quoted.findall(written)):
            raise ValidationError(f"Row {number} has a quotation mark that isn’t closed. Close it, or take it out")
        yield row


def _separator(text):
    """A tab if most lines of `text` have one, or else whatever it has most of."""
    lines = [line.strip() for line in text.splitlines() if line.strip()]
    has_tabs = sum("\t" in line for line in lines) > len(lines) / 2
    return "\t" if has_tabs else max("\t,;|", key=text.count)


def _without_empty_end(row, keep=0):
    """`row` up to its last cell with a value, or its first `keep` cells if that is more. Formatting a whole row can add
    thousands of empty ones."""
    end = len(row)
    while end > keep and row[end - 1] in (None, ""):
        end -= 1
    return row[:end]


def _sheets(content):
    try:
        with zipfile.ZipFile(io.BytesIO(content)) as packed:
            if sum(part.file_size for part in packed.infolist()) > MOST_UNPACKED:
                raise ValidationError(TOO_MUCH)
            book = load_workbook(_checked(packed), read_only=True, data_only=True)
        sheets = [sheet for sheet in book.worksheets if sheet.sheet_state == "visible"]
        for sheet in sheets:
            sheet.reset_dimensions()  # Some programs write wrong ones.
        return list(_tables_in(sheets))
    except ValidationError, MemoryError:
        raise
    except Exception as broken:  # openpyxl raises many kinds, whatever is wrong with the file
        raise ValidationError(f"The file may be damaged, or isn’t an Excel workbook. {CHOOSE}") from broken


def _tables_in(sheets):
    """The rows of each sheet, ending with None after too many sheets or rows, or more text than a CSV file may hold.
    The size of the file doesn't limit that: any number of cells can share one long text."""
    length = filled = 0
    for number, sheet in enumerate(sheets):
        if number == MOST_SHEETS or filled > 2 * MOST_ROWS:
            yield None
            return
        rows = []
        for row in islice(sheet.values, 2 * MOST_ROWS):
            rows.append(tuple(map(_with_line_breaks, _without_empty_end(row))))
            length += 1 + sum(1 + len(str(cell or "")) for cell in rows[-1])
            if length > MOST_BYTES:
                yield None
                return
        filled += sum(map(bool, rows))
        yield rows


def _with_line_breaks(cell):
    """Excel saves a carriage return as "_x000D_", and openpyxl leaves it so."""
    return cell.replace("_x000D_", "\r") if isinstance(cell, str) else cell


def _checked(packed):
    """A copy of the workbook `packed` that holds only XML which is safe to read. Other parts, such as pictures, are
    left empty, whatever they're called."""
    untrusted.refuse_other_compression(packed)
    checked = io.BytesIO()
    with zipfile.ZipFile(checked, "w") as copy:
        for name in set(packed.namelist()):
            part = b"" if name.startswith("xl/media/") else untrusted.unpack(packed, name)
            try:
                untrusted.xml_parser(refusal=CHOOSE).Parse(part, True)
            except ExpatError as problem:
                untrusted.raise_if_out_of_memory(problem)
                part = b""
            copy.writestr(name, part)
    return checked


def _whole(rows, most=MOST_ROWS):
    if rows is None:
        raise ValidationError(TOO_MUCH)
    rest = iter(rows)
    table = list(islice(rest, most))
    # Some programs write empty rows up to the millionth.
    if any(map(any, rest)) or sum(map(any, table)) > MOST_ROWS:
        raise ValidationError("The file has more than 5,000 rows. Choose a shorter one")
    if any(len(row) > MOST_COLUMNS for row in table):
        raise ValidationError(f"There are more than {MOST_COLUMNS} columns. Delete those that aren’t needed")
    return table
