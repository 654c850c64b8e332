"""Import a plain list of what the Department for Education's register doesn't have: schools of Scotland, Wales and
Northern Ireland, nurseries and colleges. Each is known by the number that it has there, such as a SEED code."""

import re

from clusters.models import School
from clusters.register import rows
from clusters.register.rows import BadRow
from clusters.register.schools import SchoolImport

PHASES = {"nurser": "Nursery", "early": "Nursery", "secondary": "Secondary", "post-primary": "Secondary"}
PHASES |= {"post primary": "Secondary", "high": "Secondary", "primary": "Primary", "infant": "Primary"}
PHASES |= {"junior": "Primary", "all": "All-through"}
"""What stands in a cell of the phase, in small letters, and the register's word for it. The first counts."""
COLLEGE = re.compile("college|further education", re.IGNORECASE)
NO_NUMBER = "it has no number, such as a SEED code or a UKPRN, by which the next list would find it again"


class ListImport(SchoolImport):
    """As for the register, with the same report. A college becomes a partner."""

    column = "register_number"
    written = [*SchoolImport.written, "register_number"]

    def __init__(self, run, report):
        super().__init__(run, report)
        self.by_name = {_bare(authority.name): code for code, authority in self.authorities.items()}
        with_urn = School.objects.schools().exclude(urn=None).values_list("authority__code", "name", "urn")
        self.registered = {(code, name.casefold()): urn for code, name, urn in with_urn}

    def read(self, file):
        """Bring in `file`, which may have no column for the status."""
        self.has_status = "EstablishmentStatus (name)" in file.header
        super().read(file)

    def prepare(self, row):
        """Put `row` in the register's words."""
        row["URN"] = " ".join(row.get("URN", "").split())
        row["LA (code)"] = self._code(row.get("LA (code)", ""), row.get("LA (name)", ""))
        closed = row.get("EstablishmentStatus (name)", "").lower().startswith("close")
        row["EstablishmentStatus (name)"] = "Closed" if closed else "Open"
        if kind := row.get("PhaseOfEducation (name)"):
            row.setdefault("TypeOfEstablishment (name)", kind)
            row["PhaseOfEducation (name)"] = next((PHASES[word] for word in PHASES if word in kind.lower()), "")
        super().prepare(row)

    def _code(self, code, name):
        """The code of the authority that a row names by its code or its name; where it names none, of the only one that
        is read."""
        codes = self.run.authority_codes
        if not code and not name and len(codes) == 1:
            return codes[0]
        return code if code in self.authorities else self.by_name.get(_bare(name or code), code)

    def read_row(self, row):
        """As for the register. Raises BadRow for what a second list couldn't find again, and for what has a URN."""
        number = row["URN"]
        if not number or len(number) > School._meta.get_field("register_number").max_length:
            raise BadRow(NO_NUMBER)
        values, notes = rows.read(row)
        if urn := self.registered.get((row["LA (code)"], values["name"].casefold())):
            raise BadRow(f"{values['name']} is in the school register already, with the URN {urn}")
        kind = row.get("TypeOfEstablishment (name)") or values["name"]
        values |= {"kind": School.Kind.COLLEGE if COLLEGE.search(kind) else School.Kind.SCHOOL}
        if values["kind"] == School.Kind.COLLEGE and not row.get("TypeOfEstablishment (name)"):
            notes.append(f"by its name, {kind} is a college. If it’s a school, give its phase before you import it")
        return number, (values | {"register_number": number}, notes)

    def held(self, batch):
        """{number: the school or college that has it}, and colleges that someone typed without their number."""
        found, places = {}, {number: self.authorities.get(row["LA (code)"]) for number, (row, _) in batch.items()}
        for school in School.objects.defer("names").select_related("authority").filter(register_number__in=batch):
            place = places[school.register_number]
            is_here = school.authority == place
            if is_here or (place and not school.is_partner and school.authority.nation == place.nation):
                found[school.register_number] = school if is_here else found.get(school.register_number, school)
        unnumbered = School.objects.partners().filter(register_number="", kind=School.Kind.COLLEGE)
        typed = {(each.authority_id, each.name.casefold()): each for each in unnumbered.select_related("authority")}
        for number, (_, values) in batch.items():
            college = typed.get((places[number] and places[number].pk, values["name"].casefold()))
            if college and number not in found:
                found[number] = college
        return found

    def values_for(self, school, values):
        """A list without a status reopens nothing, and no list turns a college into a school."""
        kept = ["kind"] if self.has_status else ["kind", "status", "status_text"]
        return values | {name: getattr(school, name) for name in kept}

    def store(self, schools):
        """Save `schools`, new ones among them."""
        School.objects.bulk_create([school for school in schools if not school.pk])
        School.objects.bulk_update([school for school in schools if school.pk], self.written)


def _bare(name):
    """ "glasgow" for Glasgow City Council."""
    return re.sub(r"\b(city|council|county|borough|of|the|and|&)\b|[^\w]", "", name.casefold())
