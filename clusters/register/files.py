"""The files of the register: which kind a file is, and its rows, streamed."""

import codecs
import csv
import io
import re
from datetime import date

from django.core.exceptions import ValidationError

from clusters.models import ImportRun

REGISTER, LINKS, LIST = ImportRun.Kind.REGISTER, ImportRun.Kind.LINKS, ImportRun.Kind.LIST
NEEDED = {
    LINKS: ["URN", "LinkURN", "LinkType"],
    REGISTER: ["URN", "EstablishmentName", "LA (code)", "EstablishmentStatus (name)"],
}
CHOOSE = "Choose the file of all establishments (edubasealldata…csv), or the links file."
A_LIST = "A list of your own needs the columns Name and Number."
AS_CSV = "In a spreadsheet program, save it as “CSV UTF-8 (comma delimited)” and try again."
OTHER_FILES = [  # a column, and what a file with it is
    ("Group UID", "the register’s file of groups, such as trusts"),
    ("Appointing body", "the register’s file of governors"),
    ("RECTYPE", "a file of school performance figures"),
]
IN_A_LIST = {
    "URN": r"(seed|de|ofsted|school|centre|establishment|institution)( reference)?( number| no| code| urn| id)"
    r"|seed|ukprn|(de )?ref(erence)?( number| no)?|number",
    "EstablishmentName": r"((school|centre|establishment|institution|nursery|college) )*name"
    r"|school|establishment|nursery|college",
    "LA (code)": r"(la|local authority|authority|council) code",
    "LA (name)": r"(la|local authority|authority|council)( name)?",
    "PhaseOfEducation (name)": r"phase|sector|stage|(school |centre )?type",
    "EstablishmentStatus (name)": r"status",
    "ReligiousCharacter (name)": r"denomination|religious character",
    "Street": r"street|address( line)?",
    "Town": r"town|city",
    "Postcode": r"post ?code",
    "SchoolWebsite": r"web( ?(site|page|address))?|url",
    "TelephoneNum": r"(tele)?phone( number| no)?|tel",
    "NumberOfPupils": r"(number of |total )?pupils( on roll)?|(pupil |school )?roll|enrolment",
}
"""The register's columns that a plain list may have, and what stands above them there, in small letters."""
OVERFLOWS = "Linked establishments"
"""The last column of the search-results export: further links spill into cells without a heading."""
MOST_COLUMNS, LONGEST_LINE = 500, 1_000_000
CUT_SHORT = "The file is cut short: line {}, the last, ends in the middle. Download the file again."

# The register writes cp1252. Its few letters that are not in ASCII make no valid UTF-8, so they are told apart one by
# one.
codecs.register_error(
    "cp1252", lambda fault: (fault.object[fault.start : fault.end].decode("cp1252", "replace"), fault.end)
)


class WrongFile(ValidationError):
    """The whole file is refused; the message says what it is and what to do."""


class RegisterFile:
    """An open binary `file` of the register, whose `kind` its header shows. Raises WrongFile for any other file."""

    def __init__(self, file):
        file.seek(0)
        start = file.read(4096)
        file.seek(0)
        if not start.strip():
            raise WrongFile("The file is empty. Choose one with something in it.")
        if start.startswith(b"\x1f\x8b") or (start.startswith(b"PK") and not re.search(rb"Content_Types|xl/", start)):
            raise WrongFile("The file is zipped. Unzip it, and choose the CSV file inside.")
        if start.startswith((b"PK", b"%PDF", b"<")) or b"\0" in start:
            raise WrongFile(f"This is not a CSV file. {AS_CSV}")
        self.text = io.TextIOWrapper(file, "utf-8-sig", errors="cp1252", newline="")
        self.reader = csv.reader(self._lines())
        try:
            self.header = [cell.strip() for cell in next(self.reader)]
        except (csv.Error, StopIteration) as fault:
            raise WrongFile(f"The first line can’t be read. {AS_CSV}") from fault
        if len(self.header) > MOST_COLUMNS:
            raise WrongFile(f"The file has more than {MOST_COLUMNS} columns. Delete those that you don’t need.")
        self.kind = self._kind()

    def _lines(self):
        while line := self.text.readline(LONGEST_LINE):
            if len(line) == LONGEST_LINE:
                raise WrongFile(f"Line {self.reader.line_num + 1} is too long to be a school. {AS_CSV}")
            yield line.replace("\0", "")

    def _kind(self):
        for kind, needed in NEEDED.items():
            if set(needed) <= set(self.header):
                return kind
        if "URN" not in self.header and {"URN", "EstablishmentName"} <= set(in_a_list := _columns(self.header)):
            self.header = in_a_list
            return LIST
        if len(self.header) == 1:
            raise WrongFile(f"The columns are not separated by commas. {AS_CSV}")
        for column, what in OTHER_FILES:
            if column in self.header:
                raise WrongFile(f"This is {what}. {CHOOSE}")
        missing = " or ".join(f"“{name}”" for name in NEEDED[REGISTER] if name not in self.header)
        raise WrongFile(f"The file has no column {missing}, so no schools can be read from it. {CHOOSE} {A_LIST}")

    def rows(self):
        """(number of the line, {column: text}, what is wrong with the row or "") for each row. Raises WrongFile if the
        file turns out to be cut short."""
        short = None
        while True:
            line = self.reader.line_num + 1
            try:
                cells = next(self.reader, None)
            except csv.Error as fault:
                raise WrongFile(f"Line {line} can’t be read: {fault}. Download the file again.") from fault
            if short and cells is None:
                raise WrongFile(CUT_SHORT.format(short[0]))
            if short:
                yield short
                short = None
            if cells is None:
                return
            row = {name: cell.strip() for name, cell in zip(self.header, cells, strict=False)}
            extra = len(cells) - len(self.header)
            if cells and extra < 0:
                short = (line, row, f"the row has {len(cells)} cells where the heading has {len(self.header)}")
            elif extra > 0 and self.header[-1] != OVERFLOWS:
                yield line, row, f"the row has {extra} cells too many: a comma in it may lack its quotation marks"
            elif cells:
                yield line, row, ""

    def close(self):
        """Let go of the file without closing it."""
        self.text.detach()


def _columns(header):
    """The `header` of a plain list in the register's words, as far as it has them."""
    found = []
    for cell in header:
        words = " ".join(re.findall("[a-z]+", cell.lower()))
        names = (name for name, pattern in IN_A_LIST.items() if name not in found and re.fullmatch(pattern, words))
        found.append(next(names, cell))
    return found


def date_in_name(name):
    """The day in a name like edubasealldata20261101.csv, or None."""
    found = re.search(r"(20\d\d)(\d\d)(\d\d)(?: ?\(\d+\))?\.csv$", name, re.IGNORECASE)
    try:
        return date(*map(int, found.groups())) if found else None
    except ValueError:
        return None


class Report:
    """What an import finds: how many rows are what, why rows were skipped, and lines to read."""

    MOST_LINES = 500
    """Of each kind."""

    def __init__(self):
        self.counts, self.skipped_because, self.lines = {}, {}, {}

    def count(self, what):
        self.counts[what] = self.counts.get(what, 0) + 1

    def add(self, kind, text, *, line=None, urn=None):
        self.lines.setdefault(kind, []).append({"kind": kind, "line": line, "urn": urn, "what": text})

    def skip(self, reason):
        """Leave out one row for a reason that needs no line of its own."""
        self.count("skipped")
        self.skipped_because[reason] = self.skipped_because.get(reason, 0) + 1

    def refuse(self, problem, *, line, urn):
        """Leave out one row because something is wrong with it."""
        self.skip("Something was wrong with the row")
        self.add("problem", problem, line=line, urn=urn)

    def kept_lines(self):
        """The lines to keep, and how many more there were of each kind."""
        for kind, lines in self.lines.items():
            yield from lines[: self.MOST_LINES]
            more = len(lines) - self.MOST_LINES
            if more > 0:
                yield {"kind": kind, "line": None, "urn": None, "what": f"and {more:,} more", "more": more}
