"""The forms that ask who came."""

from django import forms

from training.attendance.actions import OWN_PLACE
from training.places.models import Place

LIST_CHANGED = (
    "The course or the people on this list have changed since you opened the page. Check it, then save again."
)
CAME_ANYWAY = [("", "Not in this session"), (Place.Attendance.ATTENDED, "Came to this session anyway")]


class AttendanceForm(forms.Form):
    """One question for each place, and a box for a name where there is none. What stays as it was when the page was
    opened leaves a colleague's later marks alone."""

    marks_optional = False

    def __init__(self, *args, session, places, by, **kwargs):
        super().__init__(*args, **kwargs)
        self.places = places
        for place in places:
            is_own, is_booked = place.person == by, place.session_id == session.pk
            mark = place.attendance if is_booked else ""
            self.fields[f"mark_{place.pk}"] = forms.ChoiceField(
                label=f"{place.school}: {place.who or 'nobody named'}",
                choices=Place.Attendance.choices if is_booked else CAME_ANYWAY,
                required=False,
                disabled=is_own,
                help_text=OWN_PLACE if is_own else "",
                initial=mark,
                widget=forms.RadioSelect,
            )
            was = forms.CharField(required=False, initial=mark, widget=forms.HiddenInput)
            self.fields[f"was_{place.pk}"] = was
            if not place.is_named:
                label = f"Who came for {place.school}?"
                self.fields[f"name_{place.pk}"] = forms.CharField(label=label, required=False, max_length=120)

    def clean(self):
        cleaned = super().clean()
        for place in self.places:
            if (name := cleaned.get(f"name_{place.pk}")) and not cleaned.get(f"mark_{place.pk}"):
                self.add_error(f"mark_{place.pk}", f"Choose whether {name} attended")
        return cleaned

    @property
    def marks(self):
        """{place: (its attendance, the name typed for it)} of those that were marked."""
        marks = {}
        for place in self.places:
            mark, was, name = (self.cleaned_data.get(f"{each}_{place.pk}", "") for each in ("mark", "was", "name"))
            if mark and (name or mark != was):
                marks[place] = mark, name
        return marks


class StandInForm(forms.Form):
    """For which of `places` someone else came, and who."""

    place = forms.ModelChoiceField(None, label="Who was booked?", empty_label="Choose one")
    name = forms.CharField(label="Who came instead?", max_length=Place._meta.get_field("typed_name").max_length)

    def __init__(self, *args, places, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["place"].queryset = places
        self.fields["place"].label_from_instance = lambda place: f"{place.school}: {place.who}"
