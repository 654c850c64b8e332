"""One page that says all about an event."""

import re
from datetime import datetime

from crispy_forms.layout import Fieldset, Row
from django import forms
from django.core.exceptions import ValidationError
from django.utils import timezone

from clusters.permissions.table import job_name
from common import dates
from common.editing import SharedForm
from common.forms import DateField, FormLayout, IfAsked, LinesField, LinkField, TimeField
from common.hours import HoursMixin, in_the_evening, in_the_morning
from common.validators import refuse_unlikely
from training.forms import FIGURES, ask_which_priority
from training.models import Course, ProgrammeItem


class PartsField(LinesField):
    """Lines whose parts are separated by commas, or are the cells of a pasted table."""

    WORD = re.compile(r"\b(?!(?:mrs|miss|prof|mins?)\b)[^\W\d]{3}", re.IGNORECASE)

    def line_of(self, cells):
        """Join the cells with commas. A time, a bullet or "Mrs" at the start is followed by a space instead."""
        cells = [cell for cell in (cell.strip().strip(",") for cell in cells) if cell]
        first = next((at for at, cell in enumerate(cells) if self.WORD.search(cell)), len(cells))
        return " ".join([*cells[:first], re.sub(r"(?<![:–-])\t(?![–-])", ", ", "\t".join(cells[first:]))])


class ProgrammeField(PartsField):
    """A line for each part of the day, as ProgrammeItems that aren't saved yet."""

    start = end = None
    """The event's times, once the form has read them."""
    saved = ()
    """The event's items. A line that still says one of them isn't read again."""

    def line_of(self, cells):
        """A table has the start in its first column, and may have the end in its second."""
        if len(cells) > 2 and all(re.fullmatch(ProgrammeItem.TIME, cell.strip(), re.IGNORECASE) for cell in cells[:2]):
            cells = [" to ".join(cells[:2]), *cells[2:]]
        return super().line_of(cells)

    def clean(self, value):
        items = [self._read(line, number) for number, line in enumerate(super().clean(value), start=1)]
        if len({(item.at, item.title) for item in items}) < len(items):
            raise ValidationError(
                "Two lines have the same time and title. Remove one, or begin each with its own title"
            )
        return sorted(items, key=lambda item: item.at)

    def _read(self, line, number):
        if same := next((item for item in self.saved if item.line == line), None):
            return ProgrammeItem(at=same.at, title=same.title, detail=same.detail, capacity=same.capacity)
        said = ProgrammeItem.LINE.fullmatch(line)
        if not said:
            raise ValidationError(f"Start line {number} with a time, such as 9:30am, then say what happens")
        try:
            at = TimeField(called=f"the time in line {number}").clean(said["at"])
        except ValidationError as error:
            raise ValidationError(error.messages) from error
        evening = re.fullmatch(r"(\d\d?)(?:[:.]\d\d)? ?p.*", said["until"] or "", re.IGNORECASE)
        if evening and said["at"].strip()[-1].isdigit() and 7 <= at.hour <= int(evening[1]) < 12:
            at = at.replace(hour=at.hour + 12)  # "7 to 8pm"
        if self.start and self.start.hour >= 12 and (later := in_the_evening(at, said["at"])) <= self.end:
            at = later
        elif self.start and self.start <= (earlier := in_the_morning(at, said["at"])) and self.end < at:
            at = earlier
        capacity = int(said["capacity"]) if said["capacity"] else None
        item = ProgrammeItem(at=at, title=said["title"].strip(), detail=said["detail"] or "", capacity=capacity)
        try:
            item.clean_fields(exclude=["event"])
        except ValidationError as error:
            raise ValidationError(f"Shorten line {number}, or put a comma after its title") from error
        return item


class EventForm(HoursMixin, forms.ModelForm):
    """All that an organiser says of `event`. Once the form is valid, the event carries it, but for the programme."""

    kind = forms.CharField(
        label="What kind of event is it?", max_length=80, help_text="For example, Conference for heads"
    )
    date = DateField(label="Date", help_text="For example, 11 3 2027", validators=[refuse_unlikely])
    start = TimeField(label="Start time", called="the start time", help_text="For example, 9am")
    end = TimeField(label="End time", called="the end time", help_text="For example, 3:15pm")
    room = forms.CharField(
        label="Where is it?", max_length=200, required=False, help_text="For example, Northmoor College, NM1 2AB"
    )
    join_link = LinkField(
        label="Link to join online", max_length=500, required=False, help_text="Only people with a place see it"
    )
    jobs = forms.MultipleChoiceField(
        label="Who is it for?",
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text="Leave these unticked if it’s for everyone at your schools",
    )
    is_public = forms.BooleanField(
        label="Anyone else can book too, even without an account",
        required=False,
        help_text="The page will be public, for example for parents",
    )
    price = forms.CharField(
        label="What does it cost?",
        max_length=150,
        required=False,
        help_text="For example, Free for our schools and parents, £45 for others. Leave this empty if it’s free",
    )
    programme = ProgrammeField(
        label="Programme",
        longest=350,
        most=60,
        required=False,
        widget=forms.Textarea({"rows": 9}),
        help_text="Begin each line with a time: 11am Twenty words a week, Kasia Nowak, room 4 (24 places). Where "
        "several start at the same time, people choose one",
    )
    speakers = PartsField(
        label="Who is speaking?",
        longest=300,
        most=30,
        required=False,
        widget=forms.Textarea({"rows": 4}),
        help_text="One on each line: Beth Lawson, reads with children in Northmoor",
    )

    helper = FormLayout(
        "title",
        IfAsked("priority"),
        "kind",
        "description",
        Fieldset("When and where", "date", Row("start", "end"), "room", "join_link"),
        Fieldset("Who can come", "jobs", "is_public", "maximum", "price"),
        Fieldset("The day", "programme", "speakers"),
    )

    class Meta:
        model = Course
        fields = ["title", "description", "maximum", "priority"]
        labels = {
            "title": "What is it called?",
            "description": "What is it about?",
            "maximum": "How many people can come?",
        }
        help_texts = {"maximum": "After that people join a waiting list"}
        widgets = {"description": forms.Textarea({"rows": 4}), "maximum": FIGURES}

    def __init__(self, *args, event, **kwargs):
        self.event = event
        super().__init__(*args, instance=event.course, **kwargs)
        ask_which_priority(self)
        authority = event.course.group.authority
        self.fields["jobs"].choices = {job: job_name(job) for job in [*authority.school_jobs, *event.jobs]}
        if event.pk:
            session, start, end = event.session, *map(dates.in_london, (event.session.starts_at, event.session.ends_at))
            self.initial |= {name: getattr(event, name) for name in ("kind", "jobs", "is_public", "price", "speakers")}
            self.initial |= {"date": start.date(), "start": start.time(), "end": end.time()}
            self.initial |= {"room": session.room, "join_link": session.join_link}
            saved = self.fields["programme"].saved = list(event.items.with_taken())
            self.initial["programme"] = [item.line for item in saved]

    def clean_end(self):
        end, programme = super().clean_end(), self.fields["programme"]
        programme.start, programme.end = self.cleaned_data.get("start"), end
        return end

    def clean_programme(self):
        items = self.cleaned_data["programme"]
        if [item.line for item in items] == self.initial.get("programme"):
            return items
        times = [item.at for item in items]
        for item in items:
            if item.capacity is not None and times.count(item.at) == 1:
                raise ValidationError(
                    f"Nothing else starts at {dates.clock(item.at)}, so everyone goes to “{item}”. "
                    "Remove its number in brackets, or add another choice at that time"
                )
        return items

    def clean(self):
        cleaned = super().clean()
        event, session = self.event, self.event.session
        day, start, end = (cleaned.get(name) for name in ("date", "start", "end"))
        if day and start and end:
            under_way_since = session.starts_at if event.pk and event.is_published and event.is_under_way else None
            session.starts_at, session.ends_at = (datetime.combine(day, time, dates.LONDON) for time in (start, end))
            if session.starts_at <= timezone.now() and session.starts_at != under_way_since:
                self.add_error("date", "The event must start in the future")
            elif end <= start:
                self.add_error("end", "The event must end after it starts")
            elif session.ends_at <= timezone.now():
                self.add_error("end", "That time has passed. Enter a later one")
            elif late := [item for item in cleaned.get("programme") or [] if item.at > end]:
                self.add_error("programme", f"“{late[0].title}” starts after the event has ended. Check its time")
        if not cleaned.get("room") and not cleaned.get("join_link"):
            self.add_error("room", "Enter where it is, or a link to join online")
        if cleaned.get("maximum") == 0:
            self.add_error("maximum", "Enter 1 or more")
        session.room, session.join_link = cleaned.get("room", ""), cleaned.get("join_link", "")
        for name in ("kind", "jobs", "is_public", "price", "speakers"):
            setattr(event, name, cleaned.get(name))
        return cleaned


class ChangeEventForm(SharedForm, EventForm):
    """The same for an event that is there, with what someone else changed meanwhile."""
