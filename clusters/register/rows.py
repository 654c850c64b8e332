"""What one row of the register's file of establishments says about a school, column by column.

Head teachers' names and everything about governance are never looked at.
"""

import re
from datetime import datetime
from decimal import Decimal, InvalidOperation
from functools import partial

from django.core.exceptions import ValidationError
from django.core.validators import URLValidator

from clusters.models import School
from common.dates import short_day

STATUSES = {status.label: status for status in School.Status if status != School.Status.OTHER}
PHASES = {"Nursery", "Primary", "Middle deemed primary", "Secondary", "Middle deemed secondary", "16 plus"}
PHASES |= {"All-through", "Not applicable", ""}
DIGITS = re.compile("[0-9]{1,10}")
POSTCODE = re.compile(r"([A-Z]{1,2}\d[A-Z\d]?)(\d[A-Z]{2})")
SCHEME = re.compile(r"^(https?\s*:?/+|https?:)+", re.IGNORECASE)
CYRILLIC = re.compile("[\u0400-\u04ff]")


class BadRow(Exception):
    """The row can't be used at all; the message says why."""


def urn(cell):
    """A school's number in the register. Raises BadRow."""
    if not DIGITS.fullmatch(cell) or not 0 < int(cell) <= 2_147_483_647:
        raise BadRow(f"the URN “{cell[:20]}” is not a number")
    return int(cell)


def text(cell, *, longest):
    """`cell` without spare spaces, and with apostrophes as the portal writes them."""
    cell = " ".join(cell.split()).replace("'", "’")
    if len(cell) > longest:
        raise ValueError(f"is longer than {longest} characters")
    return cell


def day(cell):
    """A date written dd-mm-yyyy or, as Excel saves it, dd/mm/yyyy. None if it is not known."""
    cell = cell.replace("/", "-")
    if cell in {"", "01-01-1900"}:
        return None
    try:
        found = datetime.strptime(cell, "%d-%m-%Y").date()  # noqa: DTZ007 - a day, not a moment
    except ValueError:
        raise ValueError("is not a date like 31-08-2026") from None
    if found.year > 2200:
        raise ValueError("is too far in the future")
    return found


def number(cell, *, largest):
    if not cell:
        return None
    if not DIGITS.fullmatch(cell) or int(cell) > largest:
        raise ValueError(f"is not a whole number up to {largest:,}")
    return int(cell)


def position(cell):
    """Metres on the National Grid, None if the register has none: blank or 0."""
    return number(cell, largest=1_300_000) or None


def percentage(cell):
    if not cell:
        return None
    try:
        value = Decimal(cell).quantize(Decimal("0.1"))
    except InvalidOperation:
        raise ValueError("is not a percentage") from None
    if value.is_nan() or not 0 <= value <= 100:
        raise ValueError("is not between 0 and 100")
    return value


def postcode(cell):
    """A postcode in capitals with its space."""
    bare = "".join(cell.upper().split())
    if bare and not POSTCODE.fullmatch(bare):
        raise ValueError("is not a postcode")
    return POSTCODE.sub(r"\1 \2", bare)


def website(cell):
    """A web address with its scheme; https if the register leaves it out."""
    cell = cell.replace("\\", "/")
    if not cell:
        return ""
    found = SCHEME.match(cell)
    scheme = "http" if found and not found[0].lower().startswith("https") else "https"
    address = f"{scheme}://{SCHEME.sub('', cell)}"
    try:
        URLValidator(schemes=["http", "https"])(address)
    except ValidationError:
        raise ValueError("is not a web address") from None
    return text(address, longest=300)


COLUMNS = {
    "establishment_number": ("EstablishmentNumber", partial(text, longest=4)),
    "name": ("EstablishmentName", partial(text, longest=200)),
    "phase": ("PhaseOfEducation (name)", partial(text, longest=60)),
    "type": ("TypeOfEstablishment (name)", partial(text, longest=80)),
    "status_text": ("EstablishmentStatus (name)", partial(text, longest=60)),
    "opened_on": ("OpenDate", day),
    "closes_on": ("CloseDate", day),
    "religious_character": ("ReligiousCharacter (name)", partial(text, longest=80)),
    "trust_code": ("Trusts (code)", partial(text, longest=10)),
    "trust": ("Trusts (name)", partial(text, longest=200)),
    "street": ("Street", partial(text, longest=150)),
    "town": ("Town", partial(text, longest=100)),
    "district": ("DistrictAdministrative (name)", partial(text, longest=100)),
    "postcode": ("Postcode", postcode),
    "website": ("SchoolWebsite", website),
    "telephone": ("TelephoneNum", partial(text, longest=30)),
    "easting": ("Easting", position),
    "northing": ("Northing", position),
    "low_age": ("StatutoryLowAge", partial(number, largest=99)),
    "high_age": ("StatutoryHighAge", partial(number, largest=99)),
    "pupils": ("NumberOfPupils", partial(number, largest=99_999)),
    "fsm_percent": ("PercentageFSM", percentage),
    "census_on": ("CensusDate", day),
}


def read(row):
    """({field: value} for every column that the file has and the row fills readably, [what is odd about the row]).

    Raises BadRow if its name or authority can't be used.
    """
    values, notes = {}, []
    if not re.fullmatch(r"\d{3}", row["LA (code)"]):
        raise BadRow(f"the authority’s code “{row['LA (code)']}” is not three digits")
    if re.search(r"[\r\n].*,", row.get("EstablishmentName", "")):
        raise BadRow("the name runs on into the next rows: a quotation mark may be missing")
    for name, (column, read_cell) in COLUMNS.items():
        if column in row:
            try:
                values[name] = read_cell(row[column])
            except ValueError as fault:
                notes.append(f"{column} “{row[column][:60]}” {fault}: left as it was")
    if not values.get("name"):
        raise BadRow("the school has no name, or one that is too long")
    if CYRILLIC.search(values["name"]):
        notes.append(f"the name “{values['name']}” holds a letter of another alphabet")
    status = values.setdefault("status_text", "")
    values["status"] = STATUSES.get(status, School.Status.OTHER)
    if status not in STATUSES:
        notes.append(f"the status “{status}” is not one that the portal knows")
    if values["status"] == School.Status.PROPOSED_TO_CLOSE:
        when = f"on {short_day(values['closes_on'])}" if values.get("closes_on") else "on a day not given"
        notes.append(f"{values['name']} is proposed to close {when}")
    if values.get("phase", "") not in PHASES:
        notes.append(f"the phase “{values['phase']}” is not one that the portal knows")
    if not ("easting" in values and "northing" in values):
        values.pop("easting", None)
        values.pop("northing", None)
    elif not (values["easting"] and values["northing"]):
        values["easting"] = values["northing"] = None
        notes.append("the register gives no position, so it is not on the map")
    if values.get("postcode") == "":
        notes.append("the register gives no postcode")
    return values, notes
