"""A list of people at schools, pasted or uploaded, and what must be asked about it."""

import zlib
from collections import Counter

from crispy_forms.layout import Row
from django import forms
from django.core.exceptions import ValidationError

from clusters.forms import LEAVE_OUT
from clusters.lists import people
from common.forms import Choice, FormLayout
from common.tables import HAS_HIDDEN_ROWS, has_hidden_rows, rows_of, tables_of


class ListForm(forms.Form):
    """A list about people at the schools of `authority`. What an uploaded file says goes into the box, to be corrected
    there. Columns are recognised; a row that isn't certain comes back as a question."""

    COLUMNS, HEADINGS, CONTENT = people.COLUMNS, people.HEADINGS, people.CONTENT
    MOST = 300
    marks_optional = False

    text = forms.CharField(
        label="Paste your list, one person on each line",
        required=False,
        strip=False,
        widget=forms.Textarea({"rows": 8, "class": "pasted", "wrap": "off", "spellcheck": "false"}),
        help_text="Copy the rows from your spreadsheet as they are: school or URN, name and email address",
    )
    file = forms.FileField(
        label="Or upload the spreadsheet",
        required=False,
        help_text="CSV or XLSX, up to 5 MB. We read its first sheet, and don’t keep it",
        widget=forms.FileInput({"accept": ".csv,.txt,.tsv,.xlsx"}),
    )

    def __init__(self, data=None, files=None, *, authority):
        self.people, self.unreadable, self.doubt, self.has_hidden_rows = [], None, "", False
        self.headings, self.name_heading, self.unread_headings = [], "", []
        if data is not None:
            try:
                data, rows = _rows(data, files)
                self.has_hidden_rows = "file" in (files or {}) and has_hidden_rows(files["file"])
            except ValidationError as error:
                self.unreadable, rows = {"file" if files else "text": error}, []
        super().__init__(data)  # what was in the file is in the text now
        self.authority = authority
        if data is not None and rows:
            self._read(rows[: 2 * self.MOST])  # enough to see that there are too many, even below a title

    def _read(self, rows):
        rows = people.without_title(rows, self.HEADINGS)
        seen, has_headings = people.kinds_of(rows, self.HEADINGS, self.CONTENT)
        self.headings = rows[0] if has_headings else []
        # Of two forenames, or a school's name and type, the first counts.
        kinds = [kind if kind not in seen[:number] else "" for number, kind in enumerate(seen)]
        asked_first = list(self.fields)
        are_shown = self._keep_columns_with(kinds)
        guessed_from = {} if has_headings else self.CONTENT
        self.doubt = "" if are_shown else people.doubt_about(seen, rows[has_headings:], guessed_from)
        for number, kind in enumerate(kinds):
            example = next((row[number] for row in rows[has_headings:] if len(row) > number and row[number]), "")
            name = f"column-{number}"
            self.data.setdefault(name, kind)
            label = f"Column with “{example[:40]}”" if example.strip() else f"Column {number + 1} (empty)"
            self.fields[name] = forms.ChoiceField(label=label, choices=self.COLUMNS.items(), required=False)
        columns = [f"column-{number}" for number in range(len(kinds))]
        self.helper = FormLayout(*asked_first, Row(*columns))
        kinds = [self.data[name] for name in columns]
        self.name_heading = dict(zip(kinds, self.headings, strict=False)).get("name", "").strip()
        self.unread_headings = [each for kind, each in zip(kinds, self.headings, strict=False) if each and not kind]
        self.people = people.people_of(rows[has_headings:][: self.MOST + 1], kinds, self.authority, self.usual_job)
        self._move_answers()
        for person in self.people:
            asked_before = len(self.fields)
            self.ask_about(person)
            if len(self.fields) > asked_before:
                self.data[f"row-{person.number}"] = _fingerprint(person)
                self.fields[f"row-{person.number}"] = forms.CharField(widget=forms.HiddenInput)

    def _keep_columns_with(self, kinds):
        """Forget what was chosen for each column if the list now seems to have other `kinds` of them. Returns whether
        these columns were shown before."""
        recognised = ",".join(kinds)
        are_shown = self.data.get("recognised") == recognised
        if self.data.get("recognised", recognised) != recognised:
            for name in [name for name in self.data if name.startswith("column-")]:
                del self.data[name]
        self.data["recognised"] = recognised
        self.fields["recognised"] = forms.CharField(required=False, widget=forms.HiddenInput)
        return are_shown

    def _move_answers(self):
        """Answers go by the row's number. If that row is now someone else, they follow their person, or are forgotten
        where it isn't clear who that is."""
        sent, numbers, moved = dict(self.data.items()), {}, {}
        times_sent = Counter(sent.values())
        for person in self.people:
            numbers.setdefault(_fingerprint(person), []).append(str(person.number))
        for name, answer in sent.items():
            question, _, number = name.rpartition("-")
            fingerprint = sent.get(f"row-{number}")
            rows = numbers.get(fingerprint, [])
            if fingerprint and question != "column" and number not in rows:
                del self.data[name]
                if len(rows) == 1 and times_sent[fingerprint] == 1:
                    moved[f"{question}-{rows[0]}"] = answer
        self.data.update(moved)

    @property
    def usual_job(self):
        """What people are where the list doesn't say it."""
        return ""

    def ask_about(self, person):
        """Add a field for each thing that isn't certain about a `person` of the list: which school it is."""
        line = person.line
        if not line.school:
            choices = [(str(each.pk), Choice(str(each), each.postcode)) for each in line.candidates]
            self.fields[f"school-{person.number}"] = forms.ChoiceField(
                label=f"Which school is {person.called} at?",
                help_text=f"{list_says(line.text)}. {line.problem}",
                choices=[*choices, (LEAVE_OUT, "Leave them out")],
                widget=forms.RadioSelect,
                error_messages={"required": f"Choose {person.called}’s school, or leave them out"},
            )

    def school_of(self, person):
        """The school that the list names for certain, or that was chosen; None for who is left out."""
        by_id = {str(school.pk): school for school in person.line.candidates}
        return person.line.school or by_id.get(self.data.get(f"school-{person.number}"))

    def clean(self):
        cleaned = super().clean()
        if self.has_hidden_rows:
            self.add_error("text", HAS_HIDDEN_ROWS)
        if self.unreadable:
            self.add_error(None, self.unreadable)
        elif self.headings and not self.people:
            self.add_error("text", "Your list only has headings. Add people below them, or choose another file")
        elif not self.people:
            self.add_error("text", "Paste a list, or choose a file")
        elif len(self.people) > self.MOST:
            self.add_error("text", f"Send {self.MOST} rows or fewer at a time")
        elif self.doubt:
            self.add_error(None, self.doubt)
        for school in {self.school_of(person) for person in self.people} - {None}:
            if school.authority_id != self.authority.pk:
                self.add_error("text", f"{school} isn’t a school of {self.authority}. Delete that line")
        return cleaned


def _as_pasted(cell):
    """On one line. A quotation mark at its start would open a cell that swallows the next rows."""
    text = " ".join(str(cell or "").split())
    return text.replace('"', "”") if text.startswith('"') else text


def _rows(data, files):
    """What was sent, with the text of an uploaded file in its place, and its rows."""
    data = data.copy()
    if file := (files or {}).get("file"):
        if data.get("text", "").strip() and "recognised" not in data:  # once it was read, a corrected file replaces it
            raise ValidationError("Use the box or a file, not both. Clear the box to use the file")
        table = next((rows for rows in tables_of(file) if any(map(any, rows))), None)
        if not table:
            raise ValidationError("The file is empty. Choose another one")
        lines = ("\t".join(map(_as_pasted, row)) for row in table)
        data["text"] = "\n".join(lines)
    rows = [row for row in rows_of(data.get("text", "").replace("\0", "")) if any(map(people.value_of, row))]
    return data, rows


def list_says(text):
    """How the hint of a question quotes a cell of the list."""
    return f"Your list says “{text[:100]}”" if text else "Your list doesn’t say"


def _fingerprint(person):
    """What tells a row from the others, wherever it is in the list."""
    return str(zlib.crc32("\t".join([person.name, person.email, person.line.text]).encode()))
