"""The people of a pasted list or a spreadsheet: who has which role at which school."""

import re
from dataclasses import dataclass
from itertools import takewhile, zip_longest

from django.core.exceptions import ValidationError
from django.core.validators import validate_email

from accounts.models import User
from clusters.forms import PastedLine, as_read, read_lines
from clusters.models import School
from clusters.permissions.table import SCHOOL_JOBS, Job
from common.wording import bare_address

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
NAMES = {"name", "first", "last"}
HEADINGS = {
    "email": r"e-?mail",
    "urn": r"urn|seed",
    "number": r"dfe|laestab|(?<!phone )number",
    "first": r"first(name)?|forenames?|given",
    "last": r"surname|(last|family)([ -]?names?|$)",
    "job": r"roles?|post(?! code)|job|position|designation|responsibility",
    "school": r"(?<!head of )(school|academy)|establishment|organisation",
    "": r"^(?!.*name).*title$",  # Mr or Mrs
    "name": r"name|head|head ?teacher|principal|contact",
}
"""What stands above a column, in small letters. The first that fits counts."""
CONTENT = {"email": r".+@.*", "urn": r"\d{5,7}|\d{3}-\d{4}", "number": r"(\d{3}/?)?\d{4}"}
"""What stands in most cells of a column without a heading."""
NUMBER_OR_TITLE = re.compile(r"[\W\d]+|(mr|mrs|ms|miss|mx|dr)\.?", re.I)
"""A cell such as a phone number or "Mrs"."""
EXCEL_ERROR = re.compile(r"#(N/A|[A-Z/0]+[!?])")
TWO_WORDS = re.compile(r"[^\W\d]\S*\s+[^\W\d]")
"""How a name begins, unlike "Yes" or a phone number."""
MAILBOX = re.compile(r"^[^(]*\b(office|admin|enquiries|school|primary|academy|head ?teacher)\b", re.I)
"""What Outlook calls a shared address, unlike "Ann Lee (Moss Bank Primary)"."""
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


def value_of(cell):
    """The text of `cell` on one line; empty for an error such as #N/A or #SPILL!."""
    text = " ".join(cell.split())
    return "" if EXCEL_ERROR.fullmatch(text) else text


def without_title(rows, headings=HEADINGS):
    """`rows` without the short lines that stand above their headings."""
    widths = [sum(bool(value_of(cell)) for cell in row) for row in rows]
    title = list(takewhile(lambda width: width < min(3, max(widths)), widths))
    table = rows[len(title) :]
    is_title = not any("@" in cell for row in rows[: len(title)] for cell in row)
    return table if is_title and _are_headings(table[0], headings) else rows


def kinds_of(rows, headings=HEADINGS, content=CONTENT):
    """The kind of each column, and whether the first row holds headings. Several columns may be of one kind."""
    width = max(map(len, rows), default=0)
    columns = [[value_of(row[number]) if number < len(row) else "" for row in rows] for number in range(width)]
    if _are_headings(rows[0], headings):
        return _kinds_by_heading(columns, headings), True
    kinds = [_by_content([cell for cell in cells if cell], content) for cells in columns]
    while kinds.count("ends") > 1:  # a term begins before it ends
        kinds[kinds.index("ends")] = ""
    names = [number for number, kind in enumerate(kinds) if kind == "name"]
    pasted_name = _name_beside_address(columns[kinds.index("email")][0]) if "email" in kinds else ""
    words = set(pasted_name.partition("(")[0].lower().split())
    has_other_name = len(names) > 1 or (names and words and words.isdisjoint(columns[names[0]][0].lower().split()))
    if has_other_name and not {"school", "urn", "number"} & {*kinds}:
        kinds[names.pop(0)] = "school"
    if len(names) > 1 and sum(" " in cell for cell in columns[names[0]]) <= len(rows) / 2:
        kinds[names[0]], kinds[names[1]] = "first", "last"
    return kinds, False


def doubt_about(kinds, rows, content):
    """Why someone must check the `kinds` of the columns of `rows`; empty if they are clear. The office's address may
    stand before the head's, and a column of roles may say whom people report to. `content` is what the kinds were
    guessed from: empty if the list has headings."""
    only_one = ("name", "email", "job", "category", "certificate", "starts", "ends", "awarded", "renew")
    if any(kinds.count(kind) > 1 for kind in only_one):
        return "Your list has several columns of one kind. Check below which are used"
    columns = list(zip_longest(*rows, fillvalue=""))
    if [_by_content([*filter(None, map(value_of, cells))], content) for cells in columns].count("ends") > 1:
        return "Your list has several columns of dates and no headings. Check below what each of them is"
    if "job" not in kinds and any(map(_job_if_any, columns)):
        return "Your list seems to have a column of roles. If they are these people’s own, choose “Role” for it below"
    return ""


def _are_headings(row, headings):
    return sum(bool(_by_heading(cell.strip(), headings)) for cell in row) > 1 and not any("@" in cell for cell in row)


def _kinds_by_heading(columns, headings):
    kinds = [_by_heading(cells[0], headings) for cells in columns]
    has_names = NAMES & {*kinds}
    owner = role_in(columns[kinds.index("email")][0]) if "email" in kinds else None
    for number, (heading, *cells) in enumerate(columns):
        if heading.lower() == "title" and "job" not in kinds:  # it may mean Mr or Mrs, or a job
            kinds[number] = _job_if_any(cells)
        elif kinds[number] in NAMES:
            if owner and role_in(heading) not in (None, owner):  # "Head" beside "SBM email"
                kinds[number] = ""
        elif ROLE_HEADING.fullmatch(heading):
            is_theirs = role_in(heading) == owner and "last" not in kinds if owner else not has_names
            kinds[number] = "name" if is_theirs and any(map(TWO_WORDS.match, cells)) else ""
    if "email" not in kinds and kinds.count("name") == 1:
        number = kinds.index("name")
        if all("@" in cell for cell in columns[number][1:] if cell):
            kinds[number] = "email"
    return kinds


def role_in(heading):
    """The Job that a heading such as "Head teacher’s email" names, or None."""
    named = ROLE.search(heading.lower())
    return named and JOBS[named[1]]


def _by_heading(cell, headings):
    words = cell[:200].lower()  # the patterns are slow on a very long cell
    return next((kind for kind, pattern in headings.items() if re.search(rf"\b({pattern})\b", words)), "")


def _by_content(cells, content):
    if not cells:
        return ""
    for kind, pattern in content.items():
        if sum(bool(re.fullmatch(pattern, cell)) for cell in cells) > len(cells) / 2:
            return kind
    if all(NUMBER_OR_TITLE.fullmatch(cell) for cell in cells):
        return ""
    is_school = sum(bool(SCHOOLS.search(cell)) for cell in cells) > len(cells) / 3
    return _job_if_any(cells) or ("school" if is_school else "name")


def _job_if_any(cells):
    return "job" if sum(cell.lower() in JOBS for cell in cells) > len(cells) / 2 else ""


def people_of(rows, kinds, authority, job):
    """The Person of each row that says anything, with `job` where no column says another."""
    empty = dict.fromkeys(kinds, "")  # a row may end early
    cells = [empty | _by_kind(row, kinds) for row in rows]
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
            texts.append(as_read(f"{urn} {row.get('school', '')}"))
            found.append((number, row))
    lines = {line.text: line for line in read_lines(authority, "\n".join(texts))}
    return [
        Person(
            number=number,
            name=(_name_in(row) or _name_beside_address(row.get("email", "")))[:LONGEST_NAME],
            email=User.objects.normalize_email(bare_address(row.get("email", ""))),
            job=jobs.get(ACTING.sub("", said), "") if (said := row.get("job", "").lower()) else job,
            line=lines.get(text) or PastedLine(text or f"row {number}", problem="No school is given"),
            said=row,
        )
        for (number, row), text in zip(found, texts, strict=True)
    ]


def _by_kind(row, kinds):
    """An error in place of a role is kept, to be asked about: an empty cell would mean the usual role."""
    cells = zip(kinds, row, strict=False)
    return {kind: " ".join(cell.split()) if kind == "job" else value_of(cell) for kind, cell in cells}


def _name_in(row):
    """Beside "Surname", a column "Name" holds the first name or the whole."""
    name, last = row.get("name") or row.get("first", ""), row.get("last", "")
    is_whole = f" {last} ".casefold() in f" {row.get('name', '')} ".casefold()
    return name if is_whole else f"{name} {last}".strip()


def _name_beside_address(cell):
    """ "Ann Lee" for "Ann Lee <ann@…>" or "Lee, Ann <ann@…>", as Outlook copies them."""
    named = re.match(r"([^<@]+)<.+@", cell)
    name = named[1].strip(" '\"“”") if named else ""
    if name.lower() in JOBS or MAILBOX.search(name):
        return ""
    return re.sub(r"^(\S+), (\S+)$", r"\2 \1", name)


JOBS = {job.label.lower(): job for job in SCHOOL_JOBS}
JOBS |= {"head": Job.HEAD, "headteacher": Job.HEAD, "principal": Job.HEAD, "head of school": Job.HEAD}
JOBS |= {"deputy head": Job.DEPUTY, "deputy headteacher": Job.DEPUTY, "assistant head": Job.DEPUTY}
JOBS |= {"depute head": Job.DEPUTY, "depute head teacher": Job.DEPUTY}
JOBS |= {"business manager": Job.SBM, "chair": Job.CHAIR_OF_GOVERNORS, "clerk": Job.GOVERNORS_CLERK}
JOBS |= {"dsl": Job.SAFEGUARDING, "safeguarding lead": Job.SAFEGUARDING, "caretaker": Job.SITE_MANAGER}
JOBS |= {"ht": Job.HEAD, "co-headteacher": Job.HEAD, "sbm": Job.SBM, "bursar": Job.SBM}
JOBS |= {"deputy head teacher": Job.DEPUTY, "assistant headteacher": Job.DEPUTY, "assistant head teacher": Job.DEPUTY}
JOBS |= {"clerk to governors": Job.GOVERNORS_CLERK}
ACTING = re.compile(r"^(acting|executive|interim) ")
ROLE = re.compile(rf"\b({'|'.join(JOBS)})s?\b")
ROLE_HEADING = re.compile(rf"(name of )?(school |academy )?({'|'.join(JOBS)}|contact)(['’]?s)?( name)?", re.I)
"""A heading such as "Business manager", whose column may hold names."""
