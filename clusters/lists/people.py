"""The people of a pasted list or a spreadsheet: who has which role at which school."""

import re
from dataclasses import dataclass

from django.core.exceptions import ValidationError
from django.core.validators import validate_email

from accounts.models import User
from clusters.forms import PastedLine, read_lines
from clusters.models import School
from clusters.permissions.table import SCHOOL_JOBS, Job

LONGEST_NAME = User._meta.get_field("name").max_length
COLUMNS = {
    "school": "School",
    "urn": "URN",
    "number": "DfE number",
    "name": "Full name",
    "first": "First name",
    "last": "Last name",
    "email": "Email address",
    "job": "Role",
    "": "Leave out",
}
HEADINGS = {
    "email": r"e-?mail",
    "urn": r"urn|seed",
    "number": r"dfe|laestab|(?<!phone )number",
    "first": r"first|forename|given",
    "last": r"last|surname|family",
    "job": r"role|post(?! code)|job|position",
    "school": r"school|academy|establishment|organisation",
    "": r"^(?!.*name).*title$",  # Mr or Mrs
    "name": r"name|head|head ?teacher|principal|contact",
}
"""What stands above a column, in small letters. The first that fits counts."""
CONTENT = {"email": r".+@.*", "urn": r"\d{5,7}|\d{3}-\d{4}", "number": r"(\d{3}/?)?\d{4}"}
"""What stands in most cells of a column without a heading."""
SCHOOLS = re.compile(
    r"school|primary|infant|junior|academy|high|college|nursery|c ?of ?e|catholic|\bst\b|saint|ysgol|s[cg]oil", re.I
)


@dataclass(frozen=True)
class Person:
    """One row of the list. `line` says which school it means, or asks; `job` is empty if the list says one that isn't
    known; `said` has its cells by the kind of column."""

    number: int
    name: str
    email: str
    job: str
    line: PastedLine
    said: dict[str, str]

    @property
    def called(self):
        """How questions name them."""
        return self.name or self.email or f"row {self.number}"

    @property
    def has_email(self):
        try:
            validate_email(self.email)
        except ValidationError:
            return False
        return True


def kinds_of(rows, headings=HEADINGS, content=CONTENT):
    """The kind of each column, and whether the first row holds headings."""
    width = max(map(len, rows), default=0)
    columns = [[row[number].strip() if number < len(row) else "" for row in rows] for number in range(width)]
    named = [_by_heading(cells[0], headings) for cells in columns]
    if sum(map(bool, named)) > 1 and not any("@" in cells[0] for cells in columns):
        for number, (heading, *cells) in enumerate(columns):
            if heading.lower() == "title" and "job" not in named:  # it may mean Mr or Mrs, or a job
                named[number] = _job_if_any(cells)
        # Of two forenames, or a school's name and type, the first counts.
        return [kind if kind not in named[:number] else "" for number, kind in enumerate(named)], True
    kinds = [_by_content([cell for cell in cells if cell], content) for cells in columns]
    names = [number for number, kind in enumerate(kinds) if kind == "name"]
    if len(names) > 1 and not {"school", "urn", "number"} & {*kinds}:
        kinds[names.pop(0)] = "school"
    if len(names) > 1:
        kinds[names[0]], kinds[names[1]] = "first", "last"
    return kinds, False


def is_in_doubt(first_row, headings=HEADINGS):
    """Whether two headings are of one kind, and it matters which counts: the office's address may stand before the
    head's."""
    named = [_by_heading(cell, headings) for cell in first_row]
    return any(named.count(kind) > 1 for kind in ("name", "email", "category", "certificate"))


def _by_heading(cell, headings):
    words = cell.lower()
    return next((kind for kind, pattern in headings.items() if re.search(rf"\b({pattern})\b", words)), "")


def _by_content(cells, content):
    if not cells:
        return ""
    for kind, pattern in content.items():
        if sum(bool(re.fullmatch(pattern, cell)) for cell in cells) > len(cells) / 2:
            return kind
    is_school = sum(bool(SCHOOLS.search(cell)) for cell in cells) > len(cells) / 3
    return _job_if_any(cells) or ("school" if is_school else "name")


def _job_if_any(cells):
    return "job" if sum(cell.lower() in JOBS for cell in cells) > len(cells) / 2 else ""


def people_of(rows, kinds, authority, job):
    """The Person of each row that says anything, with `job` where no column says another."""
    empty = dict.fromkeys(kinds, "")  # a row may end early
    cells = [empty | dict(zip(kinds, (" ".join(cell.split()) for cell in row), strict=False)) for row in rows]
    schools = School.objects.of_authority(authority).open()
    urns = dict(schools.exclude(establishment_number="").values_list("establishment_number", "urn"))
    own_numbers = set(schools.filter(urn=None).values_list("register_number", flat=True))
    jobs = JOBS | {name.lower(): name for name in authority.added_jobs}
    found, texts = [], []
    for number, row in enumerate(cells, start=1):
        if any(row.values()):
            digits = row.get("number", "").replace("/", "")
            urn = row.get("urn") or (urns.get(digits[-4:], "") if digits[:-4] in ("", authority.code) else "")
            urn = urn or (digits if digits in own_numbers else "")
            texts.append(" ".join(f"{urn} {row.get('school', '')}".split()))
            found.append((number, row))
    lines = {line.text: line for line in read_lines(authority, "\n".join(texts))}
    return [
        Person(
            number=number,
            name=(row.get("name") or f"{row.get('first', '')} {row.get('last', '')}".strip())[:LONGEST_NAME],
            email=User.objects.normalize_email(row.get("email", "")),
            job=jobs.get(ACTING.sub("", said), "") if (said := row.get("job", "").lower()) else job,
            line=lines.get(text) or PastedLine(text or f"row {number}", problem="No school is given"),
            said=row,
        )
        for (number, row), text in zip(found, texts, strict=True)
    ]


JOBS = {job.label.lower(): job for job in SCHOOL_JOBS}
JOBS |= {"head": Job.HEAD, "headteacher": Job.HEAD, "principal": Job.HEAD, "head of school": Job.HEAD}
JOBS |= {"deputy head": Job.DEPUTY, "deputy headteacher": Job.DEPUTY, "assistant head": Job.DEPUTY}
JOBS |= {"depute head": Job.DEPUTY, "depute head teacher": Job.DEPUTY}
JOBS |= {"business manager": Job.SBM, "chair": Job.CHAIR_OF_GOVERNORS, "clerk": Job.GOVERNORS_CLERK}
JOBS |= {"dsl": Job.SAFEGUARDING, "safeguarding lead": Job.SAFEGUARDING, "caretaker": Job.SITE_MANAGER}
ACTING = re.compile(r"^(acting|executive|interim) ")
