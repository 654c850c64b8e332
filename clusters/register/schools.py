"""Import the register's file of establishments, a thousand rows at a time."""

import copy
from decimal import Decimal

from django.db.models import Exists, OuterRef, Subquery
from django.utils import timezone
from pyproj import Transformer

from clusters import history, members
from clusters.models import LocalAuthority, Membership, ReorganisationPart, School, Succession
from clusters.register import rows
from clusters.register.files import WrongFile
from clusters.register.rows import COLUMNS, BadRow
from clusters.reorganisations.followers import codes_now
from clusters.successions import register as successions
from clusters.transfers import actions as transfers
from common.dates import short_day

BATCH = 1000
WRITTEN = [
    "authority",
    "former_names",
    "register_on",
    "status",
    "closing_is_assumed",
    "latitude",
    "longitude",
    *COLUMNS,
]
LABELS = {name: School._meta.get_field(name).verbose_name for name in [*COLUMNS, "authority"]} | {
    "status_text": "status",
    "register_number": "number",
    "opened_on": "day of opening",
    "closes_on": "day of closing",
    "fsm_percent": "percentage of free school meals",
    "census_on": "day of the pupils’ count",
}
NEWS = ["authority", "name", "status_text", "closes_on", "phase", "type", "trust", "postcode"]
"""Changes that the history of a school in a group keeps. New pupil figures are not news."""


class SchoolImport:
    """Brings in what a file says of the schools of `run`'s authorities."""

    column = "urn"
    """By which schools are found again."""
    written = WRITTEN

    def __init__(self, run, report):
        self.run, self.report, self.by = run, report, run.started_by
        self.authorities = {authority.code: authority for authority in LocalAuthority.objects.all()}
        self.moved, self.followed_by = codes_now()
        planned = LocalAuthority.objects.only_planned().filter(parts__in=ReorganisationPart.objects.to_come())
        self.planned = set(planned.values_list("code", flat=True))
        """The codes of councils that another one only plans. They may be those of councils that haven't joined yet."""
        self.has_officers = {}
        """{id of another authority: whether anyone there can be asked for a school}."""
        self.lines = {}
        """{URN: number of its line} of the rows that could be used."""
        self.codes = set()
        """The authorities of these rows."""
        self.mentioned = set()
        """The URNs of all rows, also of damaged ones, as they are written."""
        self.closed = []
        self.held_elsewhere = []
        self.before = {}
        """{id: the school as it was} of those that have another status, day of opening or day of closing now."""

    def read(self, file):
        """Bring in `file`. Raises WrongFile if it says nothing of these authorities."""
        codes, batch = set(self.run.authority_codes), {}
        if codes & self.planned:
            raise WrongFile("This council is only planned here. It gets its schools once the plan takes effect.")
        open_schools = School.objects.schools().exclude(status=School.Status.CLOSED)
        open_schools = open_schools.exclude(urn=None) if self.column == "urn" else open_schools.filter(urn=None)
        numbers = open_schools.filter(authority__code__in=codes).values_list(self.column, flat=True)
        ours = {str(number): number for number in numbers}
        for line, row, problem in file.rows():
            if not problem:
                self.prepare(row)
            urn = row.get("URN", "").strip(' "')
            self.mentioned.add(urn)
            if codes and not problem and row["LA (code)"] not in codes:
                self.report.skip("In another authority")
                if urn in ours:
                    closed = ", as closed" if row["EstablishmentStatus (name)"] == "Closed" else ""
                    note = f"the register has it in authority {row['LA (code)']} now{closed}. It stays as it is"
                    self.report.add("note", note, line=line, urn=ours[urn])
                continue
            if not problem and row["LA (code)"] in self.planned:
                self.report.skip("In a council that is only planned")
                continue
            if "Children's Centre" in row.get("TypeOfEstablishment (name)", ""):
                self.report.skip("A children’s centre, not a school")
                continue
            try:
                if problem:
                    raise BadRow(problem)
                number, (values, notes) = self.read_row(row)
                if self.lines.setdefault(number, line) != line:
                    raise BadRow(f"line {self.lines[number]} has this number already")
            except BadRow as fault:
                self.report.refuse(
                    str(fault), line=line, urn=int(urn) if urn.isdecimal() and len(urn) < 10 else urn[:20]
                )
                continue
            for note in notes:
                self.report.add("note", note, line=line, urn=number)
            batch[number] = (row, values)
            if len(batch) == BATCH:
                self._save(batch)
                batch = {}
        self._save(batch)
        if not self.lines:
            of = f" of authority {', '.join(sorted(codes))}" if codes else ""
            raise WrongFile(f"The file holds no school{of}. Check that it is the file you meant.")
        self._report_missing(open_schools, codes)
        self.run.authority_codes = self.run.authority_codes or sorted(self.codes)
        transfers.ask(self.held_elsewhere, to=self.run.authority, by=self.by)
        successor = School.objects.filter(urn=OuterRef("successor_urn"))
        arrived = Succession.objects.filter(Exists(successor), successor=None)
        arrived.update(successor=Subquery(successor.values("pk")))
        successions.follow_changes(self.before, report=self.report, by=self.by)
        successions.end_memberships(self.closed, report=self.report, by=self.by)

    def _report_missing(self, open_schools, codes):
        """Name the schools that are held as open and not in the file. Only a row that says Closed closes."""
        for urn, name in (
            open_schools.filter(authority__code__in=codes or self.codes)
            .order_by(self.column)
            .values_list(self.column, "name")
        ):
            if str(urn) not in self.mentioned:
                self.report.count("missing")
                self.report.add("missing", f"{name} is not in this file. It stays as it is", urn=urn)

    def _save(self, batch):
        """Save what is new or changed of the schools in `batch`, {URN: (row, values)}."""
        held = self.held(batch)
        changes = []
        """(school, {field: what it was}), None instead for a new school."""
        for urn, (row, values) in batch.items():
            school, authority = held.get(urn), self._authority(row)
            if school and self.run.authority and school.authority != authority:
                self._leave_to_its_authority(school)
                continue
            if school:
                values = self.values_for(school, values)
            is_new, school = school is None, school or School(**{self.column: urn}, authority=authority)
            values = {"authority": authority, **values, **_closing(values, school, self.run.file_on)}
            changed = {name: getattr(school, name) for name, value in values.items() if getattr(school, name) != value}
            if not is_new and changed.keys() & {"status", "opened_on", "closes_on"}:
                self.before[school.pk] = copy.copy(school)
            for name in changed:
                setattr(school, name, values[name])
            if school.is_closed:
                self.closed.append(school)
            if is_new or changed:
                changes.append((school, None if is_new else changed))
            self._report(school, None if is_new else changed)
        _set_latitudes([school for school, was in changes if was is None or {"easting", "northing"} & was.keys()])
        to_save = [school for school, _ in changes]
        for school in to_save:
            school.register_on = self.run.file_on or school.register_on
        self.store(to_save)
        if self.run.file_on:
            School.objects.filter(pk__in=[school.pk for school in held.values()]).exclude(
                register_on=self.run.file_on
            ).update(register_on=self.run.file_on)
        news = [(school, {name: was[name] for name in was if name in NEWS}) for school, was in changes if was]
        in_groups = Membership.objects.not_ended().filter(school__in=[school for school, was in news if was])
        in_groups = set(in_groups.values_list("school", flat=True))
        for school, was in news:
            if was and school.pk in in_groups:
                history.record(f"brought in from the register: {_describe(school, was)}", by=self.by, school=school)

    def prepare(self, row):
        """Give a `row` the authority that has its school now, where the file is older than a reorganisation."""
        code = row["LA (code)"]
        row["LA (code)"] = self.moved.get((row["URN"].strip(' "'), code)) or self.followed_by.get(code, code)

    def read_row(self, row):
        """(the school's number, (its values, what is odd about them)). Raises BadRow."""
        return rows.urn(row["URN"].strip(' "')), rows.read(row)

    def held(self, batch):
        """{number: school} of those in `batch` that the portal has."""
        return School.objects.defer("names").select_related("authority").in_bulk(list(batch), field_name=self.column)

    def values_for(self, school, values):
        """Which of a row's `values` count for a `school` that the portal has already."""
        return values

    def store(self, schools):
        """Save `schools`, new ones among them."""
        School.objects.bulk_create(
            schools, update_conflicts=True, unique_fields=[self.column], update_fields=self.written
        )

    def _place(self, school):
        """Where the file speaks of `school`, for the report."""
        number = getattr(school, self.column)
        return {"line": self.lines[number], "urn": number}

    def _authority(self, row):
        code = row["LA (code)"]
        if code not in self.authorities:
            name = row.get("LA (name)", "")[:120] or f"Authority {code}"
            is_welsh = "660" <= code <= "681"  # the register has their schools too
            nation = LocalAuthority.Nation.WALES if is_welsh else LocalAuthority.Nation.ENGLAND
            self.authorities[code] = LocalAuthority.objects.create(code=code, name=name, nation=nation)
        self.codes.add(code)
        return self.authorities[code]

    def _leave_to_its_authority(self, school):
        """An officer's file changes nothing of a school that another authority holds: its own officers are asked to let
        it go. The weekly fetch asks nobody, or it would do so every week. The server command moves it at once."""
        if not self.by:
            self.report.skip("Held by another authority")
            text = f"{school} belongs to {school.authority} here. To ask for it, upload the register yourself"
            self.report.add("note", text, **self._place(school))
            return
        self.report.count("asked")
        if school.authority_id not in self.has_officers:
            self.has_officers[school.authority_id] = bool(members.officers_of(school.authority))
        if self.has_officers[school.authority_id]:
            text = f"{school} belongs to {school.authority} here. Its governance officers are asked whether it moves"
        else:
            text = f"{school} belongs to {school.authority} here, which has no officer to agree that it moves"
            text += ". Ask whoever runs the portal"
        self.report.add("note", text, **self._place(school))
        self.held_elsewhere.append(school)

    def _report(self, school, changed):
        """Count a school and say what is new: `changed` is {field: what it was}, None for a new one."""
        if changed is None:
            kind, text = "new", f"{school.name}, {school.status_text or 'status not known'}"
        elif not changed:
            self.report.count("unchanged")
            return
        elif "status" in changed and school.is_closed:
            when = f"closed on {short_day(school.closes_on)}"
            assumed = ": assumed, because the register gives no date" if school.closing_is_assumed else ""
            kind, text = "closed", f"{school.name} {when}{assumed}"
        else:
            kind, text = "changed", f"{school.name}: {_describe(school, changed)}"
        self.report.count(kind)
        self.report.add(kind, text, **self._place(school))


def _closing(values, school, file_on):
    """The closing date of a school, assumed if the register gives none, and its former names."""
    found = {"closing_is_assumed": False}
    if values["status"] == School.Status.CLOSED and not values.get("closes_on"):
        if "closes_on" not in values and school.closes_on:  # the file has one that can't be read
            found["closing_is_assumed"] = school.closing_is_assumed
        else:
            assumed = school.closes_on if school.closing_is_assumed else None
            found = {"closes_on": assumed or file_on or timezone.localdate(), "closing_is_assumed": True}
    elif school.is_closed and values["status"] != School.Status.CLOSED and "closes_on" not in values:
        found["closes_on"] = None
    if school.name and school.name.casefold() != values["name"].casefold():
        earlier = [name for name in school.former_names if name not in (school.name, values["name"])]
        found["former_names"] = [*earlier, school.name]
    return found


def _set_latitudes(schools):
    """Work out latitude and longitude anew for `schools`, whose position is new."""
    placed = [school for school in schools if school.easting]
    for school in schools:
        school.latitude = school.longitude = None
    if placed:
        transformer = Transformer.from_crs("EPSG:27700", "EPSG:4326", always_xy=True)
        found = transformer.transform([each.easting for each in placed], [each.northing for each in placed])
        for school, longitude, latitude in zip(placed, *found, strict=True):
            school.latitude, school.longitude = (Decimal(f"{degrees:.5f}") for degrees in (latitude, longitude))


def _describe(school, changed):
    """ "name from “A” to “B”; postcode from …" for {field: what it was}."""
    parts = [
        f"{LABELS[name]} from {_show(was)} to {_show(getattr(school, name))}"
        for name, was in changed.items()
        if name in LABELS
    ]
    if school.closing_is_assumed and "closing_is_assumed" in changed:
        parts.append("the closing date is assumed")
    return "; ".join(parts) or "its position"


def _show(value):
    if value is None or value == "":
        return "nothing"
    if hasattr(value, "strftime"):
        return short_day(value)
    return f"“{value}”" if isinstance(value, str) else str(value)
