"""Form fields of the portal (a date in three boxes, a time, a reason, a list of lines, a formatted text, an amount of
pounds, a choice with a hint) and their layout."""

import re
from datetime import date, datetime, time
from urllib.parse import parse_qs, urlsplit

from crispy_forms.helper import FormHelper
from crispy_forms.layout import Fieldset, Layout
from django import forms
from django.core.exceptions import ValidationError
from django.core.validators import validate_email
from django.utils import timezone

from common import dates, money
from common.links import LONGEST_LINK
from common.markdown import refuse_if_long
from common.wording import bare_address

MONTHS = ("january", "february", "march", "april", "may", "june", "july")
MONTHS += ("august", "september", "october", "november", "december")
CLOCK = re.compile(r"(?P<hour>\d{1,2})(?:[:.]?(?P<minute>\d{2}))?(?P<half>am|pm)?")

MOST_YEARS_AHEAD = 30
"""Longer than any contract lasts, and less than 2072 typed for 2027."""
FIRST_YEAR = 1950


class IfAsked(Layout):
    """In a FormLayout, the place of a field that the form leaves out where there is nothing to choose."""

    def render(self, form, *args, **kwargs):
        return super().render(form, *args, **kwargs) if self.fields[0] in form.fields else ""


class FormLayout(FormHelper):
    """The layout of a form whose order of fields isn't enough. The page adds the form's tags.

    helper = FormLayout("title", Fieldset("When", "date", "start", "end"), "notes")
    """

    form_tag = False
    disable_csrf = True
    render_unmentioned_fields = True

    def __init__(self, *fields):
        super().__init__()
        self.layout = Layout(*fields)


class Details(Fieldset):
    """Fields that most people leave as they are, behind a line to open. They stay open where one has a mistake."""

    template = "%s/layout/details.html"


class Choice(str):
    """A radio's or checkbox's label that carries a hint under it."""

    hint = ""

    def __new__(cls, label, hint=""):
        choice = super().__new__(cls, label)
        choice.hint = hint
        return choice


OWN_NAME = forms.TextInput({"autocomplete": "name"})
OWN_EMAIL = forms.EmailInput({"autocomplete": "email"})
"""For what people say of themselves, which their browser may fill in."""


class EmailField(forms.EmailField):
    """An email address, without what was copied with it."""

    def to_python(self, value):
        return bare_address(super().to_python(value))

    def validate(self, value):
        """Django accepts some addresses that it can't send to, and sends "=?utf-8?q?ann?=@…" to ann@…."""
        super().validate(value)
        if not (value.isascii() and value.isprintable()) or "=?" in value:
            raise ValidationError(validate_email.message, code="invalid")


class LinkField(forms.URLField):
    """A web address. One that is typed without https:// gets it."""

    def __init__(self, **kwargs):
        super().__init__(**{"assume_scheme": "https", **kwargs})

    def to_python(self, value):
        """The address itself, where Outlook has wrapped it in one that is far longer and names whoever copied it."""
        if len(value or "") > LONGEST_LINK:
            raise ValidationError("This link is too long. Enter a shorter one")
        link = super().to_python(value and value.strip().removeprefix("<").removesuffix(">"))
        try:
            parts = urlsplit(link)
        except ValueError as broken:  # such as for "[to follow]"
            raise ValidationError(self.error_messages["invalid"], code="invalid") from broken
        if parts.netloc.endswith(".safelinks.protection.outlook.com"):
            return parse_qs(parts.query).get("url", [link])[0]
        return link


class DateWidget(forms.MultiWidget):
    """Three boxes: `<name>_day`, `<name>_month` and `<name>_year`."""

    template_name = "govuk/date_input.html"
    use_fieldset = True
    boxes = {"day": 2, "month": 2, "year": 4}

    def __init__(self, attrs=None):
        super().__init__(dict.fromkeys(self.boxes, forms.TextInput), attrs)

    def decompress(self, value):
        """The three texts of a date."""
        if isinstance(value, date):
            return [str(value.day), str(value.month), str(value.year)]
        return ["", "", ""]

    def get_context(self, name, value, attrs):
        """Django's context; each box knows its label and width."""
        context = super().get_context(name, value, attrs)
        for box, (label, width) in zip(context["widget"]["subwidgets"], self.boxes.items(), strict=True):
            box |= {"label": label.capitalize(), "width": width, "invalid": "aria-invalid" in box["attrs"]}
        return context

    def value_from_datadict(self, data, files, name):
        """The three typed texts without the spaces round them."""
        return [(text or "").strip() for text in super().value_from_datadict(data, files, name)]


class DayInput(forms.DateInput):
    """A date of which the browser shows a calendar."""

    input_type = "date"

    def __init__(self, attrs=None):
        super().__init__(attrs, format="%Y-%m-%d")


class DateField(forms.Field):
    """A `datetime.date` from three boxes. `called`, by default the label, names it in errors: "The date must include a
    month"."""

    widget = DateWidget

    def __init__(self, *, called="", **kwargs):
        label = kwargs.get("label") or "date"
        called = called or (
            "the date" if label.endswith(("?", " on", " by")) else f"the {label[:1].lower()}{label[1:]}"
        )
        self.called = called[:1].upper() + called[1:]
        kwargs.setdefault("error_messages", {}).setdefault("required", f"Enter {called}")
        super().__init__(**kwargs)

    def clean(self, value):
        """The date that the boxes say; None when all three are empty and it may be left out."""
        texts = value or ["", "", ""]
        if not any(texts):
            super().validate(None)
            return None
        parsed = self._read(texts)
        self.run_validators(parsed)
        if parsed.year > timezone.localdate().year + MOST_YEARS_AHEAD:
            raise ValidationError(f"Check the year: {parsed.year} is too far ahead", code="year")
        if parsed.year < FIRST_YEAR:
            raise ValidationError(f"Check the year: {parsed.year} is too long ago", code="year")
        return parsed

    def has_changed(self, initial, data):
        """Whether the boxes say another date than `initial`."""
        if self.disabled:
            return False
        if isinstance(initial, datetime):
            initial = dates.in_london(initial).date()
        try:
            return initial != (self._read(data) if any(data or []) else None)
        except ValidationError:
            return True

    def _read(self, texts):
        missing = [name for name, text in zip(DateWidget.boxes, texts, strict=True) if not text]
        if missing:
            raise ValidationError(f"{self.called} must include a {' and a '.join(missing)}", code="incomplete")
        if texts[2].isdecimal() and len(texts[2]) != 4:
            raise ValidationError(f"{self.called} must have a year of four figures, such as 2027", code="year")
        try:
            return date(_year(texts[2]), _month(texts[1]), int(texts[0]))
        except (ValueError, OverflowError) as impossible:
            raise ValidationError(
                f"{self.called} must be a real date, such as 14 1 2027", code="invalid"
            ) from impossible


class TimeField(forms.Field):
    """A `datetime.time` from one box that takes 13:30, 1:30pm, 1.30, 1pm, midday and midnight. From 1 to 6 is in the
    afternoon unless it says am: schools do nothing so early."""

    widget = forms.TextInput

    def __init__(self, *, called="the time", **kwargs):
        self.called = called
        kwargs.setdefault("error_messages", {}).setdefault("required", f"Enter {called}, such as 1:30pm")
        kwargs.setdefault("widget", forms.TextInput({"class": "govuk-input--width-5"}))
        super().__init__(**kwargs)

    def prepare_value(self, value):
        """What the box shows: "1:30pm" for a time, and a typed text as it was typed."""
        return dates.clock(value) if isinstance(value, time) else value

    def to_python(self, value):
        """The time that the text says; None for an empty box."""
        text = re.sub(r"\s|(?<=[ap])\.|(\.|hrs)$", "", str(value or "").strip().lower())
        text = re.sub(r"^(12([:.]00)?)?(noon|midday)$", "midday", text)
        if not text:
            return None
        if text in {"midday", "midnight"}:
            return time(12 if text == "midday" else 0)
        found = CLOCK.fullmatch(text)
        if not found:
            raise ValidationError(f"Enter {self.called} like 1:30pm or 13:30", code="invalid")
        return self._time(found, text)

    def has_changed(self, initial, data):
        """Whether the box says another time than `initial`."""
        try:
            return not self.disabled and initial != self.to_python(data)
        except ValidationError:
            return True

    def _time(self, found, text):
        hour, minute, half = int(found["hour"]), int(found["minute"] or 0), found["half"]
        if not half and hour in range(1, 7) and not text.startswith("0"):
            half = "pm"
        if half and hour not in range(1, 13):
            raise ValidationError(f"Enter {self.called} like 1:30pm or 13:30", code="invalid")
        try:
            return time(hour % 12 + (12 if half == "pm" else 0) if half else hour, minute)
        except ValueError as impossible:
            raise ValidationError(f"Enter {self.called} like 1:30pm or 13:30", code="invalid") from impossible


class ReasonField(forms.CharField):
    """A reason, 300 characters at most, in three rows. `missing` is said of one that is left out."""

    widget = forms.Textarea({"rows": 3})

    def __init__(self, *, missing="Enter the reason", max_length=300, **kwargs):
        super().__init__(max_length=max_length, error_messages={"required": missing}, **kwargs)


class LinesField(forms.CharField):
    """A list of texts from one box, one on each line: `most` of them, each of `longest` characters at most."""

    widget = forms.Textarea
    QUOTED_CELL = re.compile(r'(?<![^\t\n])"([^"\t\n]*+\n[^"\t]*+)"(?![^\t\r\n])')
    """How Excel copies a cell that has a line break."""

    def __init__(self, *, longest, most=200, **kwargs):
        super().__init__(**kwargs)
        self.longest, self.most = longest, most

    def line_of(self, cells):
        """The text of a row, which has several `cells` if it was pasted from a table."""
        return " ".join(cells)

    def prepare_value(self, value):
        """What stands in the box."""
        return "\n".join(value) if isinstance(value, list | tuple) else value

    def to_python(self, value):
        """The lines that say something."""
        text = super().to_python(value).replace("\0", "")  # Django's own check doesn't find them in a list
        only_cell = self.QUOTED_CELL.fullmatch(text)  # which then holds the whole list
        text = only_cell[1] if only_cell else self.QUOTED_CELL.sub(lambda cell: " ".join(cell[1].split()), text)
        lines = [" ".join(self.line_of(row.split("\t")).split()) for row in text.splitlines()]
        lines = [line for line in lines if line]
        if len(lines) > self.most:
            raise ValidationError(f"Enter {self.most} lines or fewer. You entered {len(lines)}")
        for number, line in enumerate(lines, start=1):
            if len(line) > self.longest:
                raise ValidationError(f"Shorten line {number} to {self.longest} characters or fewer")
        return lines

    def has_changed(self, initial, data):
        """Whether the box says other lines than `initial`."""
        try:
            return super().has_changed(self.to_python(self.prepare_value(initial)), data)
        except ValidationError:  # what is saved is more than the box takes
            return True


class MarkdownField(forms.CharField):
    """A text with headings, lists and links, which the `markdown` filter shows on a page."""

    def __init__(self, *, rows=10, **kwargs):
        super().__init__(
            **{
                "widget": forms.Textarea({"rows": rows}),
                "help_text": "Leave an empty line between paragraphs. Start a line with # for a heading or - for a "
                "list. Write [words](https://address) for a link",
                **kwargs,
            }
        )

    def clean(self, value):
        text = super().clean(value)
        refuse_if_long(text)  # as a validator, it would also parse a text far beyond `max_length`
        return text


class PoundsField(forms.Field):
    """Whole pence from one box that takes 1,250, £1250.00 and 1250.5. `called` names it in errors.

    `at_least` and `at_most` are in pence; by default nothing negative is accepted.
    """

    widget = forms.TextInput

    def __init__(self, *, called="the amount", at_least=0, at_most=money.LARGEST - 1, **kwargs):
        self.called, self.at_least, self.at_most = called, at_least, at_most
        kwargs.setdefault("error_messages", {}).setdefault("required", f"Enter {called} in pounds, such as 1,250.00")
        box = {"class": "govuk-input--width-10", "inputmode": "decimal", "spellcheck": "false"}
        kwargs.setdefault("widget", forms.TextInput(box))
        super().__init__(**kwargs)

    def prepare_value(self, value):
        """What the box shows: "1250.00" for 125000 pence, and a typed text as it was typed."""
        return money.plain_pounds(value) if isinstance(value, int) else value

    def to_python(self, value):
        """The pence that the text says; None for an empty box."""
        text = str(value or "").strip()
        if not text:
            return None
        try:
            return money.pence_of(text)
        except money.TooFine as refusal:
            problem = f"{self._begun} must be in pounds and whole pence, such as 1,250.50"
            raise ValidationError(problem, code="too_fine") from refusal
        except money.NotAnAmount as refusal:
            example = "0.75 for 75p" if re.search(r"\d ?p(ence)?$", text.lower()) else "1,250.00"
            raise ValidationError(f"{self._begun} must be in pounds, such as {example}", code="invalid") from refusal

    def validate(self, value):
        """Refuse an empty box that must be filled, and an amount outside the bounds."""
        super().validate(value)
        if value is None:
            return
        if value < self.at_least:
            raise ValidationError(f"{self._begun} must be {money.pounds(self.at_least)} or more", code="too_little")
        if value > self.at_most:
            raise ValidationError(f"{self._begun} must be {money.pounds(self.at_most)} or less", code="too_much")

    def has_changed(self, initial, data):
        """Whether the box says another amount than `initial`."""
        try:
            return not self.disabled and initial != self.to_python(data)
        except ValidationError:
            return True

    @property
    def _begun(self):
        return self.called[:1].upper() + self.called[1:]


class VatField(PoundsField):
    """VAT in pence. No VAT is an empty box: on a phone, what is typed would land behind a "0.00"."""

    def __init__(self):
        super().__init__(label="VAT", called="the VAT", required=False)

    def prepare_value(self, value):
        return super().prepare_value(value or None)

    def to_python(self, value):
        return super().to_python(value) or 0


def _month(text):
    if text.isdigit():
        return int(text)
    named = [number for number, name in enumerate(MONTHS, start=1) if len(text) >= 3 and name.startswith(text.lower())]
    return named[0] if named else 0


def _year(text):
    """The year that `text` says; two figures are no year, so that 27 never means the year 27."""
    return int(text) if len(text) == 4 else 0
