"""What is asked when councils are reorganised: the day, who takes over which schools, and where groups go."""

import re
from collections import Counter, defaultdict

from django import forms
from django.core.exceptions import ValidationError
from django.core.validators import RegexValidator
from django.utils.functional import SimpleLazyObject

from clusters.forms import LEAVE_OUT, URN, question_about, read_lines, school_meant, urns_alone_in
from clusters.models import LocalAuthority, Post, School
from clusters.people.forms import AddressField, NameField
from clusters.permissions.table import Job
from common.editing import SharedForm
from common.forms import Choice, DateField, ReasonField
from common.tables import HAS_HIDDEN_ROWS, has_hidden_rows, tables_of
from common.validators import refuse_links
from common.wording import count, short_school_name

MOST = 1_000
MOST_AREAS = 40
SCHOOL_WORDS = re.compile(r"\b(school|primary|academy|college|infants?|junior|nursery)\b", re.IGNORECASE)
NAME_OR_NUMBER = re.compile(r"[^\W\d]|\d{4}")
"""What may stand for a school, unlike a count of schools."""
ABOUT_AN_AREA = re.compile(r".* council|[ESW]\d{8}|(all|\d+) schools|all|yes", re.IGNORECASE)
"""What a list of whole districts may say beside each, such as its ONS code."""
HEADING = re.compile(
    r"urn|(school|establishment)? ?names?|schools?|district|town|(dfe|laestab) ?(number|no\.?)?", re.IGNORECASE
)


class DayForm(forms.Form):
    takes_effect_on = DateField(
        label="From which day?",
        called="the day",
        help_text="For example, 1 4 2027. Everything moves at midnight, as that day begins",
    )


class TakeBackForm(forms.Form):
    reason = ReasonField(
        label="What’s wrong with the plan?",
        help_text="The governance officers of both councils get this by email",
        missing="Enter what’s wrong with the plan",
    )


class CouncilForm(forms.Form):
    """Which council takes over which schools of the authority of `plan`; for a change, of the `part` of the plan.

    Whole areas are ticked; a list may name schools, and also areas. What an uploaded file says goes into the box, to be
    corrected there. A line that isn't certain comes back as a question."""

    marks_optional = False

    council = forms.ModelChoiceField(
        LocalAuthority.objects.none(), required=False, label="Which council?", empty_label="A new council"
    )
    name = forms.CharField(label="Name of the new council", max_length=120, required=False, validators=[refuse_links])
    code = forms.CharField(
        label="Its code",
        required=False,
        validators=[RegexValidator(r"^[0-9]{3}$", "The code must be three digits, such as 941")],
        widget=forms.TextInput({"class": "govuk-input--width-3", "inputmode": "numeric"}),
        help_text="Three digits, from the Department for Education",
    )
    officer_name = NameField(label="Who will be its first governance officer?", required=False)
    officer_email = AddressField(
        label="Their email address",
        required=False,
        help_text="They check the plan, agree for the new council and invite their colleagues. It can’t be you",
    )
    which = forms.ChoiceField(
        label="Which schools does it take over?",
        choices=[
            ("named", Choice("Some", "Tick areas, paste a list, or both")),
            (
                "rest",
                Choice("All others", "Every school that isn’t going to another council. Leave the list below empty"),
            ),
        ],
        widget=forms.RadioSelect,
    )
    areas = forms.MultipleChoiceField(
        label="Areas", required=False, widget=forms.CheckboxSelectMultiple({"class": "govuk-checkboxes--small"})
    )
    text = forms.CharField(
        label="List of schools",
        required=False,
        strip=False,
        widget=forms.Textarea({"rows": 8, "class": "pasted", "wrap": "off", "spellcheck": "false"}),
        help_text="One on each line: a URN, a name, a district, a town or the first half of a postcode",
    )
    file = forms.FileField(
        label="Or upload a list",
        required=False,
        help_text="CSV or XLSX, up to 5 MB. We read every visible sheet, and don’t keep the file",
        widget=forms.FileInput({"accept": ".csv,.txt,.tsv,.xlsx"}),
    )

    def __init__(self, data=None, files=None, *, plan, part=None):
        unreadable, self.has_hidden_rows = None, False
        if data is not None:
            try:
                data = _with_file(data, files)
                self.has_hidden_rows = "file" in (files or {}) and has_hidden_rows(files["file"])
            except ValidationError as error:
                unreadable = error
        super().__init__(data)  # what was in the file is in the text now
        self.unreadable, self.plan, self.part = unreadable, plan, part
        self.schools = list(School.objects.of_authority(plan.authority).schools().order_by("name", "urn"))
        self.area_schools = _areas_of(self.schools)
        self._ask_which_council()
        self.fields["areas"].choices = [
            (name, Choice(name, count_open(schools))) for name, schools in self.area_schools.items()
        ]
        if not self.area_schools:
            del self.fields["areas"]
            self.fields["which"].choices = [
                ("named", Choice("Some", "List them below")),
                *self.fields["which"].choices[1:],
            ]
        self.planned = list(plan.parts.filter(is_own=False).values_list("authority", "authority__name", "schools"))
        self.initial["which"] = "rest" if self.planned else "named"
        if part:
            self._show(part)
        self.lines, self.found = self._read() if self.is_bound else ([], [])
        for line in self.lines:
            if not line.school:
                self.fields[line.question] = question_about(line)

    def _ask_which_council(self):
        others = LocalAuthority.objects.not_ended().exclude(parts__reorganisation=self.plan)
        others = others.exclude(pk=self.plan.authority_id)
        self.fields["council"].queryset = others
        if self.part or not others.exists():
            del self.fields["council"]
        if self.part:
            del self.fields["code"]
            self._ask_what_can_be_corrected(self.part.authority)

    def _ask_what_can_be_corrected(self, council):
        """A council that this plan added can get another name and officer, until an officer has accepted."""
        officers = list(_officers_of(council))
        self.initial["name"] = council.name
        if not self.part.can_be_corrected() or any(post.accepted_at for post in officers):
            del self.fields["name"]
        if officers and "name" not in self.fields:
            del self.fields["officer_name"], self.fields["officer_email"]
        elif officers:
            invited = f"{officers[0].user.email} hasn’t accepted yet. Leave this empty unless you want someone else"
            self.fields["officer_name"].help_text = invited

    def _show(self, part):
        """Tick the areas that `part` takes whole, and list its other schools."""
        taken = set(part.schools.all())
        whole = [name for name, schools in self.area_schools.items() if taken.issuperset(schools)]
        others = taken.difference(*(self.area_schools[name] for name in whole))
        lines = [f"{school.number} {school.name}" for school in self.schools if school in others]
        self.initial |= {"which": "rest" if part.takes_rest else "named", "areas": whole, "text": "\n".join(lines)}

    def _council_names(self):
        names = [self.data.get("name", "").strip(), *LocalAuthority.objects.values_list("name", flat=True)]
        return {name.casefold() for name in names}

    def _read(self):
        """(the lines that name one school each, the schools of the areas that other lines name)."""
        by_area = defaultdict(list)
        for school in self.schools:
            for name in {school.district, school.town, school.postcode.partition(" ")[0]} - {""}:
                by_area[name.casefold()].append(school)
        names = {name.casefold() for each in self.schools for name in (each.name, short_school_name(each.plain_name))}
        urns = {f"{self.plan.authority.code}/{school.establishment_number}": school.number for school in self.schools}
        councils = SimpleLazyObject(self._council_names)

        def school_in(row):
            """The cell that names a school, if any. Known names come first: another cell may only say "Primary"."""
            cells = [" ".join(cell.split()) for cell in row.split("\t") if cell.strip().casefold() not in by_area]
            known = [cell for cell in cells if cell.casefold() in names]
            numbered = [urns[cell] for cell in cells if cell in urns]
            likely = [cell for cell in cells if SCHOOL_WORDS.search(cell)]
            possible = [cell for cell in cells if NAME_OR_NUMBER.search(cell) and cell.casefold() not in councils]
            possible = [cell for cell in possible if not ABOUT_AN_AREA.fullmatch(cell)]
            return max(known or numbered or likely or possible[:1], key=len, default="")

        lines, found = [], []
        for number, row in enumerate(self.data.get("text", "").replace("\0", "").splitlines()):
            text = row if urns_alone_in(row) else _telling_cell(row.split("\t"))
            if text.casefold() in by_area:  # "Cedar, Wood Lane Primary" is one school, not the whole district
                text = school_in(row) or text
            if text.casefold() in by_area:
                found += by_area[text.casefold()]
            elif number or not HEADING.fullmatch(text):
                lines.append(text)
        return read_lines(self.plan.authority, "\n".join(lines), most=MOST), found

    def clean(self):
        """Collect what `actions.give` takes, in `settled`."""
        cleaned = super().clean()
        if self.has_hidden_rows:
            self.add_error("text", HAS_HIDDEN_ROWS)
        if self.unreadable:
            self.add_error("file", self.unreadable)
        if len(self.lines) > MOST:
            self.add_error("text", f"Enter {MOST:,} lines or fewer")
        takes_rest, chosen = cleaned.get("which") == "rest", {}
        if takes_rest and (cleaned.get("areas") or cleaned.get("text", "").strip()):
            self.add_error("which", "Choose “Some” to give it the schools that you’ve ticked or listed, or clear them")
        elif not takes_rest:
            named = [*self.area_schools[name] for name in cleaned.get("areas", ())]
            named += [*self.found, *(school_meant(line, cleaned) for line in self.lines)]
            chosen = dict.fromkeys(filter(None, named))
            if strangers := [str(each) for each in chosen if each.authority_id != self.plan.authority_id]:
                self.add_error("text", f"{strangers[0]} isn’t a school of {self.plan.authority}. Delete that line")
            if not chosen and not self.errors:
                self.add_error("text", "Tick an area, or enter a list of schools")
        self.settled = {
            "authority": self._council(cleaned),
            "schools": list(chosen),
            "takes_rest": takes_rest,
            "officer": self._officer(cleaned),
            "name": " ".join(cleaned.get("name", "").split()) if self.part else "",
        }
        return cleaned

    def _council(self, cleaned):
        if self.part:
            return self.part.authority
        name, code = " ".join(cleaned.get("name", "").split()), cleaned.get("code", "")
        if council := cleaned.get("council"):
            if name or code:
                self.add_error("name" if name else "code", "Choose “A new council”, or clear the name and code")
            return council
        if not name and "name" not in self.errors:
            self.add_error("name", "Enter the name of the new council")
        if not code and "code" not in self.errors:
            self.add_error("code", "Enter the code of the new council")
        if code and (known := LocalAuthority.objects.filter(code=code).first()):
            self.add_error("code", f"This is the code of {known}. Check it")
        return LocalAuthority(name=name, code=code)

    def _officer(self, cleaned):
        council = self.part.authority if self.part else cleaned.get("council")
        name, email = cleaned.get("officer_name"), cleaned.get("officer_email")
        if council and _officers_of(council).exists() and not (self.part and (name or email)):
            if name or email:
                problem = f"{council} already has a governance officer. Clear this name and email address"
                self.add_error("officer_name", problem)
            return None
        if not name and "officer_name" not in self.errors:
            self.add_error("officer_name", "Enter the name of the first governance officer")
        if not email and "officer_email" not in self.errors:
            self.add_error("officer_email", "Enter the email address of the first governance officer")
        return name, email

    @property
    def taken_from(self):
        """{name of another council: how many of the chosen schools the plan names for it}."""
        own, chosen = self.settled["authority"].pk, {school.pk for school in self.settled["schools"]}
        return Counter(name for council, name, school in self.planned if council != own and school in chosen)

    @property
    def left_out(self):
        """The lines that are not to count."""
        return [line.text for line in self.lines if self.cleaned_data.get(line.question) == LEAVE_OUT]


def count_open(schools):
    """Such as "3 schools", without those that have closed."""
    return count(sum(not school.is_closed for school in schools), "school")


def _officers_of(authority):
    """With those who are invited."""
    return Post.objects.of_council(authority).filter(job=Job.OFFICER)


def _areas_of(schools):
    """{name: its schools} of the districts of an authority, or of its towns where the register gave no districts. None
    where there are too many to tick."""
    for kind in ("district", "town"):
        numbers = Counter(getattr(school, kind) for school in schools)
        if 1 < len(numbers) <= MOST_AREAS:
            return {
                name: [school for school in schools if getattr(school, kind) == name]
                for name in sorted(filter(None, numbers))
            }
    return {}


def _with_file(data, files):
    """What was sent, with the text of an uploaded file behind what was typed."""
    data = data.copy()
    if file := (files or {}).get("file"):
        rows = [row for table in tables_of(file) for row in table]
        lines = ("\t".join(" ".join(str(cell or "").split()) for cell in row) for row in rows)
        data["text"] = "\n".join(filter(str.strip, [data.get("text", ""), *lines]))
    return data


def _telling_cell(cells):
    """What names the school in a row of a table: its URN, or else the first cell with a letter."""
    cells = [" ".join(cell.split()) for cell in cells]
    urn = next((cell for cell in cells if URN.fullmatch(cell)), None)
    return urn or next((cell for cell in cells if any(map(str.isalpha, cell))), "".join(cells[:1]))


class GroupsForm(SharedForm, forms.Form):
    """Where each group goes whose schools part, as `division` found."""

    def __init__(self, *args, division, **kwargs):
        super().__init__(*args, **kwargs)
        self.groups = {f"group-{group.pk}": group for group in division.divided}
        self.parts = {str(part.pk): part for part in division.parts}
        for name, group in self.groups.items():
            shares = [f"{count(number, 'school')} to {part.authority}" for part, number in group.shares]
            self.fields[name] = forms.ChoiceField(
                label=str(group),
                help_text=", ".join(shares),
                choices=[(pk, str(part.authority)) for pk, part in self.parts.items()],
                widget=forms.RadioSelect,
                initial=str(group.part.pk),
                error_messages={"required": f"Choose where {group} goes"},
            )

    @property
    def placed(self):
        """{group: the part of the plan that it goes to}."""
        return {group: self.parts[self.cleaned_data[name]] for name, group in self.groups.items()}
