"""Import a plain list of what the Department for Education's register doesn't have: schools of Scotland, Wales and
Northern Ireland, nurseries and colleges. Each is known by the number that it has there, such as a SEED code."""

import re

from clusters.models import School
from clusters.partners.actions import ADDRESS
from clusters.register import rows
from clusters.register.rows import BadRow
from clusters.register.schools import SchoolImport

PHASES = {"secondary": "Secondary", "post-primary": "Secondary", "post primary": "Secondary", "high": "Secondary"}
PHASES |= {"primary": "Primary", "infant": "Primary", "junior": "Primary"}
PHASES |= {"nurser": "Nursery", "early": "Nursery", r"\ball": "All-through"}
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
        partners = School.objects.partners().values_list("authority__code", "name", "register_number", "kind")
        self.partners = {(code, _comparable(name)): (number, kind) for code, name, number, kind in partners}
        """{(authority's code, name): (number, kind)}. An authority has each name once."""
        self.without_status = set()
        """The numbers of rows that don't say whether their school is open."""

    def prepare(self, row):
        """Put `row` in the register's words."""
        row["URN"] = " ".join(row.get("URN", "").split())
        row["LA (code)"] = self._code(row.get("LA (code)", ""), row.get("LA (name)", ""))
        renumbered = f"{row['LA (code)']}/{row['URN']}"
        if (renumbered, row["LA (code)"]) in self.moved:  # its number was taken at its new council
            row["URN"] = renumbered
        if not (status := row.get("EstablishmentStatus (name)", "")):
            self.without_status.add(row["URN"])
        row["EstablishmentStatus (name)"] = "Closed" if status.lower().startswith("close") else "Open"
        if kind := row.get("PhaseOfEducation (name)"):
            row.setdefault("TypeOfEstablishment (name)", kind)
            phases = (phase for words, phase in PHASES.items() if re.search(words, kind.lower()))
            row["PhaseOfEducation (name)"] = next(phases, "")
        if pupils := row.get("NumberOfPupils"):
            row["NumberOfPupils"] = re.sub(r",(?=\d{3}$)", "", pupils)
        super().prepare(row)

    def _code(self, code, name):
        """The code of the authority that a row names by its code or its name; where it names none, of the only one that
        is read."""
        codes = self.run.authority_codes
        if not code and not name and len(codes) == 1:
            return codes[0]
        if code in self.authorities and _bare(self.authorities[code].name) == _bare(name):
            return code
        # Otherwise the name counts first: Scotland gives its councils codes that English ones have too.
        return self.by_name.get(_bare(name or code), code)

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
        code = row["LA (code)"]
        is_partner = any(key[0] == code and known == number for key, (known, _) in self.partners.items())
        if is_partner or values["kind"] == School.Kind.COLLEGE:
            self._take_name(code, values["name"], number, is_known=is_partner)
        return number, (values | {"register_number": number}, notes)

    def _take_name(self, code, name, number, *, is_known):
        """Keep `name` for the college with `number`. Raises BadRow if another organisation has it. A college that
        someone typed without its number is the same one, unless the number `is_known`."""
        other, kind = self.partners.get((code, _comparable(name)), (number, School.Kind.COLLEGE))
        if other != number and (other or is_known or kind != School.Kind.COLLEGE):
            raise BadRow(f"another organisation is called {name}. Give one of them another name")
        self.partners[code, _comparable(name)] = (number, kind)

    def held(self, batch):
        """{number: the school or college that has it}, and colleges that someone typed without their number."""
        found, places = {}, {number: self.authorities.get(row["LA (code)"]) for number, (row, _) in batch.items()}
        for school in School.objects.defer("names").select_related("authority").filter(register_number__in=batch):
            place = places[school.register_number]
            _, values = batch[school.register_number]
            is_here = school.authority == place
            if is_here or _has_moved(school, place, values):
                found[school.register_number] = school if is_here else found.get(school.register_number, school)
        unnumbered = School.objects.partners().filter(register_number="", kind=School.Kind.COLLEGE)
        typed = {(each.authority_id, _comparable(each.name)): each for each in unnumbered.select_related("authority")}
        for number, (_, values) in batch.items():
            college = typed.get((places[number] and places[number].pk, _comparable(values["name"])))
            if college and number not in found:
                found[number] = college
        return found

    def values_for(self, school, values):
        """A row without a status reopens nothing, and no list turns a college into a school. Nor does an empty cell
        remove a college's address, which its own people may have typed."""
        kept = ["kind", "status", "status_text"] if values["register_number"] in self.without_status else ["kind"]
        if school.is_partner:
            kept += [name for name in ADDRESS if not values.get(name)]
        return values | {name: getattr(school, name) for name in kept}

    def store(self, schools):
        """Save `schools`, new ones among them."""
        School.objects.bulk_create([school for school in schools if not school.pk])
        School.objects.bulk_update([school for school in schools if school.pk], self.written)


def _has_moved(school, authority, values):
    """Whether `school`, which another council has, is the one that `authority` lists with `values`. Its number isn't
    enough: councils give the same numbers to different schools."""
    if not authority or school.is_partner or school.authority.nation != authority.nation:
        return False
    if school.postcode and values.get("postcode"):
        return school.postcode == values["postcode"]
    return _comparable(values["name"]) in map(_comparable, [school.name, *school.former_names])


def _comparable(name):
    """The same for names that differ only in capitals and apostrophes."""
    return name.casefold().replace("'", "’")


def _bare(name):
    """ "glasgow" for Glasgow City Council."""
    return re.sub(r"\b(city|council|county|borough|of|the|and|&)\b|[^\w]", "", name.casefold())
