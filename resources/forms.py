"""The forms of resources, and what several forms of this app ask."""

from crispy_forms.layout import Fieldset
from django import forms

from common import dates
from common.editing import SharedForm
from common.facts import simple_fields
from common.forms import Choice, DateField, DayInput, FormLayout, PoundsField, ReasonField, TimeField
from common.money import short_pounds
from common.validators import refuse_unlikely
from meetings.terms import closures
from resources.bookings import times
from resources.models import Gate, Resource
from resources.prices import Unit
from resources.schools import groups_of

KINDS = {
    Resource.Kind.ROOM: "A hall, a classroom, a pitch or a pool",
    Resource.Kind.VEHICLE: "A minibus, a van or a car",
    Resource.Kind.EQUIPMENT: "Staging, a marquee, a kiln, a set of tablets",
    Resource.Kind.PERSON: "A specialist teacher, a caretaker, a technician",
    Resource.Kind.SERVICE: "Something you do for others",
}
NAMES = {
    Resource.Kind.ROOM: "School hall",
    Resource.Kind.VEHICLE: "Minibus with 16 seats",
    Resource.Kind.EQUIPMENT: "Kiln",
    Resource.Kind.PERSON: "Spanish teacher",
    Resource.Kind.SERVICE: "Payroll",
}
SEVERAL = {
    "": "Everything",
    "room": "Rooms",
    "vehicle": "Vehicles",
    "equipment": "Equipment",
    "person": "People",
    "service": "Services",
}
NUMBER = forms.NumberInput({"class": "govuk-input--width-4"})
MOST_PENCE_A_MILE = 10_00


class RateField(PoundsField):
    """A price up to £10,000; empty for nothing."""

    def __init__(self, **kwargs):
        hint = "Without VAT. Leave this empty if there’s no charge"
        super().__init__(required=False, called="the price", at_least=1, at_most=1_000_000, help_text=hint, **kwargs)


class ReasonForm(forms.Form):
    """Asks `question`, and others read the answer."""

    reason = ReasonField(help_text="Everyone we tell will see this, and it may show on its page")

    def __init__(self, *args, question, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["reason"].label = question


class TimeForm(forms.ModelForm):
    """Asks for a day, from when and until when, and puts that into `starts_at` and `ends_at` of its row."""

    date = DateField(label="Date", help_text="For example, 14 1 2027")
    start = TimeField(label="From", called="the start time", help_text="For example, 1:30pm")
    end = TimeField(label="Until", called="the end time", help_text="For example, 3pm")

    def clean(self):
        cleaned = super().clean()
        day = cleaned.get("date")
        starts_at, ends_at = self._moment(day, "start"), self._moment(cleaned.get("last_day") or day, "end")
        if starts_at and ends_at and ends_at <= starts_at:
            self.add_error("end", "The end must be after the start")
        elif starts_at and ends_at:
            self.instance.starts_at, self.instance.ends_at = starts_at, ends_at
        return cleaned

    def _moment(self, day, name):
        time = self.cleaned_data.get(name)
        if not (day and time):
            return None
        moments = dates.instants(day, time)
        if not moments:
            self.add_error(name, f"The clocks go forward that night. Enter a time other than {dates.clock(time)}")
        return moments[0] if moments else None


def ask_which_school(form, schools, *, name="school"):
    """Let the field `name` of `form` ask for one of `schools`; the only one is taken without asking."""
    if len(schools) == 1:
        setattr(form.instance, name, schools[0])
        del form.fields[name]
    else:
        form.fields[name].queryset = schools
        form.fields[name].empty_label = "Choose a school"


class KindForm(forms.Form):
    kind = forms.ChoiceField(
        label="What is it?",
        choices=[(kind, Choice(kind.label, hint)) for kind, hint in KINDS.items()],
        widget=forms.RadioSelect,
        error_messages={"required": "Choose what you would like to share"},
    )


class ResourceForm(forms.ModelForm):
    """Something that a school shares, with the papers that its kind needs."""

    rate_pence = RateField(label="Price")

    class Meta:
        model = Resource
        fields = [
            "name",
            "shared_with",
            *simple_fields(Resource),
            "opens_at",
            "closes_at",
            "at_weekends",
            "rate_pence",
            "rate_unit",
            "vat_percent",
        ]
        labels = {"at_weekends": "At weekends and in school holidays too"}
        field_classes = {"opens_at": TimeField, "closes_at": TimeField}
        error_messages = {
            "opens_at": {"required": "Enter the earliest time it can be booked"},
            "closes_at": {"required": "Enter the latest time it can be booked"},
        }
        widgets = {
            "shared_with": forms.CheckboxSelectMultiple,
            "description": forms.Textarea({"rows": 4}),
            **dict.fromkeys(["capacity", "notice_hours", "gap_minutes"], NUMBER),
        }

    helper = FormLayout(
        "name",
        "shared_with",
        *[name for name in simple_fields(Resource) if name not in Resource.BEFORE_BOOKING],
        Fieldset("Price", "rate_pence", "rate_unit", "vat_percent"),
        Fieldset("Booking", "opens_at", "closes_at", "at_weekends", "notice_hours", "gap_minutes", "needs_approval"),
    )

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        resource = self.instance
        self.fields["name"].help_text = f"For example, {NAMES[resource.kind]}. Leave out people’s names"
        self.fields["shared_with"].queryset = groups_of(resource.owner)
        self.fields["shared_with"].required = not (resource.pk and resource.shared_with.closed().exists())
        held = {gate.kind: gate.valid_until for gate in resource.gates.all()} if resource.pk else {}
        for kind in Gate.ASKED_OF.get(resource.kind, []):
            self.fields[kind] = DateField(
                label=f"Last day of the {kind.label.lower()}",
                required=False,
                help_text="Nobody can book beyond this day. Leave it empty if none is needed",
                initial=held.get(kind),
            )

    def clean(self):
        cleaned = super().clean()
        if cleaned.get("rate_unit") == Unit.MILE and (cleaned.get("rate_pence") or 0) > MOST_PENCE_A_MILE:
            self.add_error("rate_pence", f"Enter at most {short_pounds(MOST_PENCE_A_MILE)} a mile. For 45p, enter 0.45")
        return cleaned

    @property
    def gates(self):
        """{kind: last day that counts} of its papers."""
        return {kind: self.cleaned_data[kind] for kind in Gate.ASKED_OF.get(self.instance.kind, [])}


class ChangeForm(SharedForm, ResourceForm):
    """The same for what is shared already, with what a colleague changed meanwhile."""

    def clean(self):
        """Emptying the price is enough to make it free."""
        cleaned = super().clean()
        if self.initial["rate_pence"] and "rate_pence" in cleaned and not cleaned["rate_pence"]:
            cleaned |= {"rate_unit": "", "vat_percent": None}
        return cleaned


class FindForm(forms.Form):
    """What people look for, and when."""

    marks_optional = False
    what = forms.CharField(
        label="What do you need?",
        required=False,
        max_length=100,
        help_text="For example, minibus, hall or caretaker",
    )
    day = forms.DateField(widget=DayInput, validators=[refuse_unlikely], error_messages={"required": "Choose a day"})
    part = forms.TypedChoiceField(label="Time", choices=times.Part, coerce=times.Part)
    kind = forms.ChoiceField(required=False, choices=list(SEVERAL.items()), widget=forms.HiddenInput)
    group = forms.ModelChoiceField(None, required=False, to_field_name="slug", widget=forms.HiddenInput)

    def __init__(self, data, *, groups, school):
        day = {} if "day" in data else {"day": closures.next_school_day(school).isoformat()}
        super().__init__({"part": "morning"} | day | data.dict())
        self.fields["group"].queryset = groups
