"""The forms of requests for cover."""

from datetime import timedelta

from crispy_forms.layout import Row
from django import forms

from common.forms import Choice, DateField, Details, FormLayout, IfAsked
from common.hours import in_the_evening, in_the_morning, may_be_early, read_working_hours
from meetings.terms import closures
from resources.forms import RateField, TimeForm, ask_which_school
from resources.models import CoverRequest, Work
from resources.prices import USUAL_OR_CHOSEN_VAT, Vat

STANDARD_RATED = {Work.CARETAKER, Work.OTHER}
"""Lent site and office staff carry VAT; teachers and classroom assistants are exempt between eligible bodies (HMRC
VATEDU53600, VATGPB8860). The school that asks may say otherwise."""

LONGEST = timedelta(days=183)


class AskForm(TimeForm):
    """A request for cover at one of `schools`, filled in for the next school day unless `initial` says when; `titles`
    are the qualifications to choose from."""

    work = forms.ChoiceField(
        label="Who do you need?",
        choices=Work,
        widget=forms.RadioSelect,
        error_messages={"required": "Choose who you need"},
    )
    last_day = DateField(label="Last date", required=False, help_text="Leave this empty if it’s the same day")
    qualification = forms.ChoiceField(
        label="Qualification that the person must hold",
        required=False,
        help_text="Only schools with someone who holds it are asked",
        error_messages={"invalid_choice": "Choose a qualification from the list"},
    )
    rate_pence = RateField(label="What you offer for each hour")
    helper = FormLayout(
        IfAsked("school"),
        "work",
        "date",
        Row("start", "end"),
        "location",
        "note",
        Details("More choices", "last_day", "qualification", "rate_pence", "vat_percent"),
    )

    class Meta:
        model = CoverRequest
        fields = ["school", "work", "qualification", "location", "note", "rate_pence", "vat_percent"]
        widgets = {"note": forms.Textarea({"rows": 2})}
        help_texts = {"vat_percent": "The usual rate is 20% for site and office staff, and none for others"}

    def __init__(self, *args, schools, titles, initial, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["vat_percent"].choices = USUAL_OR_CHOSEN_VAT
        self.fields["qualification"].choices = [("", "None needed"), *((title, title) for title in titles)]
        tomorrow = closures.next_school_day(self.instance.school)
        usual = {"date": tomorrow, "start": "8am", "end": "3:30pm", "location": "Reception"}
        self.initial |= usual | initial
        ask_which_school(self, schools)

    @property
    def as_typed(self):
        """What was sent, without the school, as initial values for the form of another."""
        return {field.name: field.data for field in self if field.name != "school"}

    def clean(self):
        cleaned = self.cleaned_data
        if cleaned.get("start") and cleaned.get("end"):
            self._read_hours(cleaned["start"], cleaned["end"])
        cleaned = super().clean()
        if cleaned.get("date") and cleaned.get("last_day") and cleaned["last_day"] - cleaned["date"] > LONGEST:
            self.add_error("last_day", "You can ask for up to 6 months of cover. Check the year")
        usual = Vat.STANDARD if cleaned.get("work") in STANDARD_RATED else None
        vat = cleaned.get("vat_percent")
        self.instance.set_rate(cleaned.get("rate_pence"), usual if vat is None else vat)
        cleaned["vat_percent"] = self.instance.vat_percent
        return cleaned

    def _read_hours(self, start, end):
        """Settle or ask what was meant by times without am or pm. Over several days, "6pm" to "8" may be overnight."""
        cleaned, typed = self.cleaned_data, (self["start"].data, self["end"].data)
        if cleaned.get("last_day") in (None, cleaned.get("date")):
            if end < start and may_be_early(*typed):
                self.add_error("start", "Add am or pm to the start time")
            else:
                cleaned["start"], cleaned["end"] = read_working_hours(*typed)
        elif in_the_morning(start, typed[0]) != start or start < in_the_evening(start, typed[0]) < end:
            self.add_error("start", "Add am or pm to the start time")
        elif end <= start < in_the_evening(end, typed[1]) or in_the_morning(end, typed[1]) < end <= start:
            self.add_error("end", "Add am or pm to the end time")


class AcceptForm(forms.Form):
    """Who comes from which of `schools`: one of the `candidates`, or where none is asked for, a name."""

    school = forms.ChoiceField(label="From which school?")
    name = forms.CharField(
        label="Who will come?", max_length=120, help_text="First and last name. Only the school that asked will see it"
    )
    who = forms.ChoiceField(label="Who will come?", widget=forms.RadioSelect)
    checks = forms.BooleanField(
        label="We have made the safeguarding checks that the law requires for this person",
        error_messages={"required": "Confirm that your school has made the checks, or don’t send this person"},
    )

    def __init__(self, *args, schools, candidates, **kwargs):
        super().__init__(*args, **kwargs)
        self.schools = {str(school.pk): school for school in schools}
        self.candidates = {each.key: each for each in candidates}
        self.fields["school"].choices = [("", "Choose a school"), *self.schools.items()]
        has_several = len(schools) > 1
        self.fields["who"].choices = [
            (key, Choice(each.name, each.school if has_several else "")) for key, each in self.candidates.items()
        ]
        asked = {"who"} if candidates else {"school", "name"} if has_several else {"name"}
        for name in {"school", "name", "who"} - asked:
            del self.fields[name]

    @property
    def answer(self):
        """School, person and name, as `actions.accept` takes them."""
        if chosen := self.candidates.get(self.cleaned_data.get("who")):
            return {"school": chosen.school, "person": chosen.user, "name": "" if chosen.user else chosen.name}
        school = self.schools.get(self.cleaned_data.get("school")) or next(iter(self.schools.values()))
        return {"school": school, "name": self.cleaned_data["name"]}
