"""The forms of shared staff."""

from crispy_forms.layout import Fieldset, Row
from django import forms
from django.utils import timezone

from clusters import members
from clusters.models import Post, School
from clusters.permissions.table import GOVERNORS
from common import dates
from common.editing import SharedForm
from common.forms import DateField, Details, FormLayout, IfAsked, TimeField
from common.hours import may_be_early, read_working_hours
from common.validators import refuse_unlikely
from resources.cover.forms import STANDARD_RATED
from resources.cover.models import Weekday
from resources.forms import RateField, ask_which_school
from resources.models import Absence, SharedPerson, WeeklyTime
from resources.prices import USUAL_OR_CHOSEN_VAT, Unit, Vat
from resources.staff.models import DAY
from resources.supply.forms import StaffField, staff_of

USUAL_VAT = "The usual rate is 20% for site and office staff, and none for others"


class PeriodForm(forms.ModelForm):
    """Asks for the first and the last day, and puts them into its row."""

    starts_on = DateField(label="First day", validators=[refuse_unlikely])
    last_day = DateField(label="Last day", validators=[refuse_unlikely])

    def clean(self):
        cleaned = super().clean()
        first, last = cleaned.get("starts_on"), cleaned.get("last_day")
        if first and last and last < first:  # the check for overlaps would fail too, and blame something else
            self.add_error("last_day", "The last day must be on or after the first day")
        elif last:
            self.instance.ends_on = last + DAY
        return cleaned


class ShareForm(PeriodForm):
    """Someone who works at one of `schools`."""

    post = StaffField(Post.objects.none(), label="Who is it?", required=False, empty_label="Someone without an account")
    rate_pence = RateField(label="Price per hour")
    helper = FormLayout(
        IfAsked("employer"),
        "post",
        "person_name",
        "job_title",
        "work",
        "starts_on",
        "last_day",
        Fieldset("Price", "rate_pence", "vat_percent"),
        "covered_by",
    )

    class Meta:
        model = SharedPerson
        fields = [
            "employer",
            "person_name",
            "job_title",
            "work",
            "starts_on",
            "rate_pence",
            "vat_percent",
            "covered_by",
        ]
        widgets = {"work": forms.RadioSelect}
        labels = {"person_name": "Their name, if they have no account here", "job_title": "What do they do?"}
        help_texts = {"vat_percent": USUAL_VAT}

    def __init__(self, *args, schools, **kwargs):
        super().__init__(*args, **kwargs)
        ask_which_school(self, schools, name="employer")
        hint = "A school pays only for visits after it agrees. For earlier ones, add a shared invoice"
        self.fields["starts_on"].help_text = hint
        self.fields["post"].queryset = staff_of(schools).exclude(job__in=GOVERNORS)  # whom it doesn't employ
        self.fields["vat_percent"].choices = USUAL_OR_CHOSEN_VAT
        self.fields["work"].choices = self.fields["work"].choices[1:]

    def clean(self):
        cleaned = super().clean()
        shared, post = self.instance, cleaned.get("post")
        if post and cleaned.get("person_name"):
            self.add_error("person_name", f"Clear this name, or choose “{self.fields['post'].empty_label}”")
        if post:
            shared.person, cleaned["employer"], cleaned["person_name"] = post.user, post.school, ""
        if cleaned.get("rate_pence") is not None:
            shared.rate_unit = Unit.HOUR
        return cleaned | {"vat_percent": _vat_of(cleaned, cleaned.get("work"))}


class NameForm(SharedForm, forms.Form):
    """What someone who is `shared` is called and does. Whoever has an account changes their own name."""

    person_name = forms.CharField(label="Their name", max_length=120, error_messages={"required": "Enter their name"})
    job_title = SharedPerson._meta.get_field("job_title").formfield(label="What do they do?")

    def __init__(self, *args, shared, **kwargs):
        super().__init__(*args, initial={"person_name": shared.person_name, "job_title": shared.job_title}, **kwargs)
        if shared.person_id:
            del self.fields["person_name"]


class PriceForm(SharedForm, forms.Form):
    """Another price for someone who is `shared`."""

    rate_pence = RateField(label="Price per hour")
    vat_percent = forms.TypedChoiceField(
        label="VAT", choices=USUAL_OR_CHOSEN_VAT, coerce=int, empty_value=None, required=False, help_text=USUAL_VAT
    )

    def __init__(self, *args, shared, **kwargs):
        super().__init__(*args, initial={"rate_pence": shared.rate_pence, "vat_percent": shared.vat_percent}, **kwargs)
        self.work = shared.work

    def clean(self):
        cleaned = super().clean()
        return cleaned | {"vat_percent": _vat_of(cleaned, self.work)}


def _vat_of(cleaned, work):
    """The rate that was chosen, or else the usual one for the `work`. None on what is free."""
    if cleaned.get("rate_pence") is None:
        return None
    chosen = cleaned.get("vat_percent")
    return Vat.STANDARD if chosen is None and work in STANDARD_RATED else chosen


class WeeklyTimeForm(forms.ModelForm):
    """A time for one school, or a lesson for several, on one or more days of the week."""

    weekday = forms.TypedMultipleChoiceField(
        label="On which days?",
        coerce=int,
        choices=Weekday.choices,
        widget=forms.CheckboxSelectMultiple,
        error_messages={"required": "Choose at least one day"},
    )
    starts = TimeField(label="From", called="the start time", help_text="For example, 9am")
    ends = TimeField(label="Until", called="the end time", help_text="For example, midday")
    schools = forms.ModelMultipleChoiceField(
        queryset=School.objects.none(),
        label="For which school?",
        widget=forms.CheckboxSelectMultiple,
        help_text="If pupils of several schools come together, choose them all. They share the price equally",
        error_messages={"required": "Choose at least one school"},
    )
    starts_on = DateField(label="First day")
    helper = FormLayout(
        "weekday", Row("starts", "ends"), "schools", Details("More choices", "place", "weeks", "starts_on")
    )

    class Meta:
        model = WeeklyTime
        fields = ["starts", "ends", "place", "weeks", "starts_on"]
        widgets = {"weeks": forms.RadioSelect}
        labels = {"place": "Where do they meet?"}
        help_texts = {"place": "If you leave this empty, it’s at the first of these schools"}

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        shared, schools = self.instance.shared, members.member_schools(self.instance.shared.group)
        self.fields["schools"].queryset = schools
        self.fields["place"].queryset = schools
        self.fields["place"].required = False
        self.fields["place"].empty_label = "Choose a school"
        self.fields["weeks"].help_text = f"The first is the week of {dates.short_day(shared.starts_on)}"
        self.initial["starts_on"] = first = max(shared.starts_on, timezone.localdate())
        if any(first < time.ends_on < shared.ends_on for time in shared.times):
            self._ask_first_day()

    def _ask_first_day(self):
        """A new time may take the place of one that is ending. From today, the school would pay for both."""
        self.initial["starts_on"] = None
        self.fields["starts_on"].help_text = "If it replaces a time above that is ending, enter the day after that"
        usual = "weekday", Row("starts", "ends"), "schools"
        self.helper = FormLayout(*usual, "starts_on", Details("More choices", "place", "weeks"))

    def clean(self):
        cleaned = super().clean()
        if cleaned.get("starts") and cleaned.get("ends"):
            typed = self["starts"].data, self["ends"].data
            cleaned["starts"], cleaned["ends"] = read_working_hours(*typed)
            if may_be_early(*typed):
                self.add_error("starts", "Add am or pm to the start time")
        if cleaned.get("schools") and not cleaned.get("place"):
            cleaned["place"] = cleaned["schools"][0]
        return cleaned


class LastDayForm(forms.Form):
    last_day = DateField(label="Last day", help_text="For example, 31 3 2027")

    def __init__(self, *args, latest, **kwargs):
        super().__init__(*args, **kwargs)
        self.latest = latest

    def clean_last_day(self):
        day = self.cleaned_data["last_day"]
        if day > self.latest:
            raise forms.ValidationError(f"The last day is already {dates.day(self.latest)}. You can’t make it later")
        return day


class ChangeLastDayForm(SharedForm, forms.Form):
    """Another last day, also a later one, while no school has agreed."""

    last_day = DateField(label="Last day", validators=[refuse_unlikely])


class AwayForm(PeriodForm):
    """Days on which someone doesn't come, as one of `schools` says. Only the employer says who covers."""

    field_order = ["school", "starts_on", "last_day", "covered_by"]
    last_day = DateField(
        label="Last day",
        required=False,
        validators=[refuse_unlikely],
        help_text="Leave this empty if it’s the same day",
    )

    class Meta:
        model = Absence
        fields = ["school", "starts_on", "covered_by"]
        labels = {"school": "At which school?", "covered_by": "Who covers?"}
        help_texts = {"covered_by": "If you leave this empty, schools can ask the others for someone"}

    def __init__(self, *args, schools, **kwargs):
        super().__init__(*args, **kwargs)
        employer = self.instance.shared.employer
        if employer not in schools:
            del self.fields["covered_by"]
        elif len(schools) > 1:
            self.fields["covered_by"].label = "If it’s all schools, who covers?"
        self.fields["school"].label_from_instance = lambda school: "All schools" if school == employer else school
        ask_which_school(self, schools)
        self.initial["starts_on"] = max(timezone.localdate(), self.instance.shared.starts_on)

    def clean(self):
        if not self.cleaned_data.get("last_day"):
            self.cleaned_data["last_day"] = self.cleaned_data.get("starts_on")
        if self.cleaned_data.get("school") not in (None, self.instance.shared.employer):
            self.cleaned_data["covered_by"] = self.instance.covered_by = ""
        return super().clean()
