"""A list of governors with their terms of office and certificates, and what must be asked about it."""

import re
from datetime import date, timedelta

from django import forms
from django.utils import timezone

from clusters.forms import LEAVE_OUT
from clusters.lists import people
from clusters.lists.forms import ListForm
from clusters.models import Post, Qualification, School
from clusters.people.forms import LONGEST_TERM
from clusters.people.models import Category
from clusters.permissions.table import BOARD
from common import dates
from common.forms import Choice
from common.wording import comparable

DAYS = {
    "starts": "Term of office begins",
    "ends": "Last day of the term",
    "awarded": "Date of the certificate",
    "renew": "Renew by",
}
TYPES = [
    (Category.ASSOCIATE, "associate"),
    (Category.CO_OPTED, "co.?opt"),
    (Category.FOUNDATION, r"foundation|dioces|parochial|\bpcc\b|bishop"),
    (Category.PARENT, "parent"),
    (Category.STAFF, "staff"),
    (Category.LOCAL_AUTHORITY, r"\bl\.?e?a\b|local authority|council"),
    (Category.PARTNERSHIP, "partnership"),
    (Category.TRUST, "trust|academy members"),
    (Category.CO_OPTED, "governing b|board"),
]
"""What a cell says about each type, in small letters: also as the Department for Education's register does, such as
“Nominated by LA and appointed by governing body”. The first that fits counts."""
TIME_OF_DAY = re.compile(r" \d\d?:\d\d(:\d\d(\.\d+)?)?$")
"""A cell may hold one even where Excel shows only the date."""
EARLIEST_YEAR = 1940
"""Spreadsheets and databases write 1899 or 1900 for a date that nobody entered."""
BY_NAME = "by-name"
MOST_PROBLEMS = 5


class GovernorsForm(ListForm):
    """What is new of people who are governors or clerks here already. Once it is valid, `terms` and `certificates` are
    what `actions.keep` takes, and `left_out` has a sentence about each date that was ignored."""

    COLUMNS = {
        **{kind: label for kind, label in people.COLUMNS.items() if kind},
        "category": "Type of governor",
        "certificate": "Certificate or course",
        "by": "Awarded by",
        **DAYS,
        "": "Leave out",
    }
    HEADINGS = {
        "by": r"awarded by|provider|trainer",
        "category": r"(?<!school )type(?! of school)|category|appointed by|appointing body",
        "renew": r"^(?!.*(term|appoint|office)).*(renew\w*|expir\w*|valid until)"
        r"|^(?!.*(term|appoint|office|\bend|dbs|declar)).*(valid (till|to)|\bdue)",
        "awarded": r"awarded|completed|attended|(course|training|certificate) date"
        r"|^date( of (the )?(course|training|certificate))?$",
        "certificate": r"certificate|qualification|course|training",
        "starts": r"(?<!end of )appoint\w*(?!.*(end|expir))|start\w*|beg[ia]n\w*|from|since",
        "ends": r"end\w*|expir\w*|until|term|^to$",
        **people.HEADINGS,
    }
    CONTENT = {**people.CONTENT, "ends": r"\d{1,4}[/.-]\d{1,2}[/.-]\d{1,4}( .*)?"}

    def __init__(self, data=None, files=None, *, authority):
        self.by_school, self.known, self.chosen, self.problems = {}, {}, {}, []
        for post in Post.objects.governors_of(authority) if data is not None else ():
            self.by_school.setdefault(post.school_id, []).append(post)
            for key in {post.user.email, comparable(post.holder)}:
                self.known.setdefault(key, []).append(post)
        self.going_on = School.objects.of_authority(authority).going_on().only("pk")
        super().__init__(data, files, authority=authority)
        self.fields["text"].help_text = "With headings such as school, name, type of governor, term ends, course, date"

    def ask_about(self, person):
        """Someone is known by their email address, or by their name at their school."""
        if not person.email and not person.name:
            self.problems.append(f"Row {person.number} has no name. Add one, or delete the row")
            return
        schools, same = [person.line.school] if person.line.school else person.line.candidates, []
        for key in filter(None, (person.email, comparable(person.name))):
            same = [post for post in self.known.get(key, []) if not schools or post.school in schools]
            if len(same) == 1 and not _may_be_another(person, by_email=key == person.email):
                self.chosen[person.number] = same[0]
                return
        if not same and not schools:
            same = self.known.get(person.email, [])
        if not same:
            super().ask_about(person)
            school = self.school_of(person)
            same = self.by_school.get(school.pk, []) if school else []
        if same or self.school_of(person):
            self._ask_who(person, same)

    def _ask_who(self, person, possible):
        name, choices = (
            f"person-{person.number}",
            [(str(post.pk), Choice(post.holder, _hint(post))) for post in possible],
        )
        if person.said.get("certificate") and person.name and self.school_of(person):
            choices.append((BY_NAME, "Someone else: keep the certificate under this name"))
        self.fields[name] = forms.ChoiceField(
            label=f"Who is {person.called}?",
            choices=[*choices, (LEAVE_OUT, "Leave them out")],
            widget=forms.RadioSelect,
            error_messages={"required": f"Choose who {person.called} is, or leave them out"},
        )
        self.chosen[person.number] = next((post for post in possible if str(post.pk) == self.data.get(name)), None)

    def clean(self):
        """Collect what the list says that isn't on record yet."""
        cleaned, self.terms, self.certificates, self.left_out = super().clean(), {}, [], []
        for person, post, days in self._rows():
            if post and self._is_leaving(post) and days.get("ends", post.last_day) > post.last_day:
                del days["ends"]
                last_day = dates.short_day(post.last_day)
                why = f"is leaving on {last_day}" if post.notice_at else "is at a school that closes or converts"
                self.left_out.append(f"{post.holder} {why}, so their term won’t be extended")
            if post and post.is_to_come and days.pop("starts", post.starts_on) != post.starts_on:
                self.left_out.append(f"{post.holder} was invited from {dates.short_day(post.starts_on)}")
            if post and (term := _new_in(post, person.said.get("category", ""), days)):
                self.terms[post] = self.terms.get(post, {}) | term
            if post and days.get("starts", post.starts_on) > max(post.starts_on, post.latest_start):
                self.left_out.append(f"{person.called} already had this role before {dates.short_day(days['starts'])}")
            if person.said.get("certificate") and (post or cleaned.get(f"person-{person.number}") == BY_NAME):
                self._add_certificate(person, post, days)
        self._keep_new_certificates()
        if self.problems:
            self.add_error("text", self.problems[:MOST_PROBLEMS])
        if not self.terms and not self.certificates and not self.errors:
            ignored = [*self.left_out, *self.unknown_types()]
            self.add_error(None, ignored[:MOST_PROBLEMS] or "Everything in the list is already on record")
        return cleaned

    def _rows(self):
        """(person, their post, days) of each row. A chair may have a second row as a governor: only that of their role
        here gives their term. Other rows that disagree about a term which isn't over are a problem."""
        rows = [(person, self.chosen.get(person.number), self._days_of(person)) for person in self.people]
        with_own_row, last_days = {post for person, post, _ in rows if post and person.job == post.job}, {}
        for person, post, days in rows:
            if post in with_own_row and person.job != post.job:
                days.pop("starts", None)
                days.pop("ends", None)
            elif post and days.get("ends", date.min) >= timezone.localdate():
                last_days.setdefault(post, set()).add(days["ends"])
        for post, days in last_days.items():
            if len(days) > 1:
                said = " and ".join(map(dates.short_day, sorted(days)))
                self.problems.append(f"The term of {post.holder} ends on {said}. Delete the wrong date")
        return rows

    def unknown_types(self):
        """A sentence about each type of governor that is ignored."""
        governors = {number for number, post in self.chosen.items() if post and post.job in BOARD}
        said = {person.said.get("category") for person in self.people if person.number in governors}
        unknown = sorted(text for text in said if text and not _type_in(text))
        return [f"“{text[:100]}” isn’t a type of governor that we know, so it’s left out" for text in unknown]

    def _days_of(self, person):
        days = {}
        for kind, label in DAYS.items():
            if text := person.said.get(kind):
                try:
                    days[kind] = dates.day_typed(TIME_OF_DAY.sub("", text))
                except ValueError:
                    self.problems.append(f"{label} of {person.called}: “{text}” isn’t a date like 31/8/2030")
        self._check_days(person, days)
        return days

    def _check_days(self, person, days):
        today = timezone.localdate()
        latest = {"ends": today + LONGEST_TERM, "awarded": today}
        for kind, day in list(days.items()):
            if day.year < EARLIEST_YEAR or day > latest.get(kind, day):
                self.problems.append(f"{DAYS[kind]} of {person.called}: check the year {day.year}")
                if kind == "ends":
                    del days[kind]  # the day after it is worked out next, and 31/12/9999 has none
        if days.get("ends", today) < today:
            self.left_out.append(f"The term of {person.called} ended on {dates.short_day(days['ends'])}")
        if "renew" in days and not person.said.get("certificate"):
            self.left_out.append(
                f"{person.called} has a day to renew by, but no certificate. If it’s the last day of their term, "
                "change the column’s heading to “Term ends”"
            )

    def _keep_new_certificates(self):
        """Leave out those that are on record, or that stand in the list twice."""
        people, schools = {each.user_id for each, _ in self.certificates}, {school for _, school in self.certificates}
        known, new = {_key(each): each for each in Qualification.objects.of_people(people, schools)}, {}
        for each, school in self.certificates:
            on_record = known.get(_key(each))
            # Each of their boards may have kept it under their name. Of equal ones, lists show one.
            by_name = each.user_id and _taken_over(each, school, known)
            if by_name and (not on_record or by_name.renew_by == on_record.renew_by):
                on_record = known[_key(each)] = by_name
                if earlier := new.pop(_key(each), None):
                    by_name.renew_by = by_name.renew_by or earlier[0].renew_by
                new[by_name.pk] = (by_name, school)
            elif not on_record:
                new.setdefault(_key(each), (each, school))
            if on_record and each.renew_by and each.renew_by != on_record.renew_by:
                self.left_out.append(f"{each.holder} already has “{each}”. Its renewal date won’t change")
        self.certificates = list(new.values())

    def _is_leaving(self, post):
        """Whether `post` can't simply be renewed: its holder has given notice, or its school closes or converts."""
        return post.ends_on and (post.notice_at or post.school not in self.going_on)

    def _add_certificate(self, person, post, days):
        if "awarded" not in days:
            self.problems.append(f"Say when {person.called} got “{person.said['certificate']}”")
            return
        if "renew" in days and days["renew"] <= days["awarded"]:
            self.problems.append(f"The renewal date of {person.called} must be after the date of the certificate")
            return
        if post and post.accepted_at:
            holder = {"user": post.user, "school": post.school}
        else:  # an invitation alone puts nothing on someone's own record
            holder = {
                "name": post.holder if post else person.name,
                "school": post.school if post else self.school_of(person),
            }
        certificate = Qualification(
            title=person.said["certificate"][:150],
            awarded_by=person.said.get("by", "")[:150],
            awarded_on=days["awarded"],
            renew_by=days.get("renew"),
            **holder,
        )
        self.certificates.append((certificate, post.school if post else certificate.school))


def _hint(post):
    later = f", from {dates.short_day(post.starts_on)}" if post.is_to_come else ""
    return f"{post.job_name}, {post.school}{later}"


def _new_in(post, category, days):
    """What `actions.set_term` should change of `post`. A term that is over is left out: the list may be old."""
    new, today = {}, timezone.localdate()
    if days.get("ends", today) < today:
        return new
    ends_on = days["ends"] + timedelta(days=1) if "ends" in days else post.ends_on
    if ends_on != post.ends_on:
        new["ends_on"] = ends_on
    starts_on = days.get("starts", post.starts_on)
    if starts_on != post.starts_on and starts_on <= post.latest_start:
        new["starts_on"] = starts_on
    known = _type_in(category) or post.category
    if known != post.category and post.job in BOARD:
        new["category"] = known
    return new


def _type_in(cell):
    return next((each for each, words in TYPES if re.search(words, cell.lower())), None)


def _may_be_another(person, *, by_email):
    """Whether a row has no school that we know, and says more than the name or address that fits: it may be about a
    namesake, or about the same person at another school."""
    says_more = (person.email and not by_email) or any(person.said.get(kind) for kind in ("school", "urn", "number"))
    return bool(says_more) and not (person.line.school or person.line.candidates)


def _taken_over(certificate, school, known):
    """The same `certificate`, now theirs, if it was entered under its holder's name before they joined `school`."""
    by_name = known.get(((school.pk, comparable(certificate.holder)), *_key(certificate)[1:]))
    if by_name is None or by_name.source:
        return None
    by_name.user, by_name.name, by_name.job = certificate.user, "", ""
    by_name.renew_by = by_name.renew_by or certificate.renew_by
    return by_name


def _key(certificate):
    holder = certificate.user_id or (certificate.school_id, comparable(certificate.name))
    return holder, certificate.title.casefold(), certificate.awarded_on
