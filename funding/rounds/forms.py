"""When panels meet."""

from datetime import timedelta

from django import forms
from django.utils import timezone

from common import dates
from common.editing import SharedForm
from common.forms import DateField
from common.validators import refuse_unlikely
from funding.models import Round
from meetings.models import Meeting


class PlanForm(forms.Form):
    often = forms.ChoiceField(
        label="How often does the panel meet?",
        choices=[("term", "Once a term"), ("half", "Each half term")],
        widget=forms.RadioSelect,
        initial="term",
    )


class RoundForm(SharedForm, forms.ModelForm):
    closes_on = DateField(label="Last day to ask", validators=[refuse_unlikely])
    panel_on = DateField(label="The panel meets on", called="the day of the panel", validators=[refuse_unlikely])

    class Meta:
        model = Round
        fields = ["closes_on", "panel_on", "meeting"]
        labels = {"meeting": "Which meeting is it?"}

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        meetings = Meeting.objects.of_group(self.instance.budget.group)
        chosen = meetings.not_cancelled().filter(pk=self.instance.meeting_id)  # it may be over
        self.fields["meeting"].queryset = meetings.upcoming() | chosen
        self.fields["meeting"].label_from_instance = lambda meeting: f"{dates.near_day(meeting.starts_at)}: {meeting}"
        if self.instance.pk:
            self.initial["panel_on"] = self.instance.meets_on
        self.fields["meeting"].empty_label = "None in the diary yet"

    def clean_closes_on(self):
        """Yesterday takes no more requests from now on. An earlier day is more likely a mistake."""
        day = self.cleaned_data["closes_on"]
        if day != self.initial.get("closes_on") and day < timezone.localdate() - timedelta(days=1):
            raise forms.ValidationError("The last day to ask must be yesterday or later. Check the year")
        return day

    def clean(self):
        cleaned = super().clean()
        meeting, closes_on = cleaned.get("meeting"), cleaned.get("closes_on")
        meets_on = timezone.localdate(meeting.starts_at) if meeting else cleaned.get("panel_on")
        if meeting and "panel_on" in self.changed_data and cleaned.get("panel_on") not in (None, meets_on):
            problem = f"The panel meets when its meeting does: {dates.day(meets_on)}. For another day, "
            problem += "move the meeting or choose “None in the diary yet”"
            self.add_error("panel_on", problem)
        elif meeting and "panel_on" in cleaned:
            cleaned["panel_on"] = meets_on
        if meets_on and meets_on != self.initial.get("panel_on") and meets_on < timezone.localdate():
            self.add_error("panel_on", "The day of the panel must be today or later")
        if closes_on and closes_on == meets_on:
            self.add_error("closes_on", "Choose an earlier day, so that the panel has time to read")
        return cleaned
