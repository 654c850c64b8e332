"""What schools choose when they swap places."""

from django import forms

from common import dates


class OfferForm(forms.Form):
    """One of `offers`, pairs of a school and a session: None to give the place away."""

    chosen = forms.ChoiceField(error_messages={"required": "Choose a school"})

    def __init__(self, *args, offers, label, **kwargs):
        super().__init__(*args, **kwargs)
        self.offers = {f"{school.pk}-{session.pk if session else ''}": (school, session) for school, session in offers}
        names = [
            (key, f"{school}, {dates.near_day(session.starts_at)}" if session else school)
            for key, (school, session) in self.offers.items()
        ]
        self.fields["chosen"].label = label
        self.fields["chosen"].choices = [("", "Choose a school"), *names]

    @property
    def offer(self):
        """The school, and the session into which one wants to go instead."""
        return self.offers[self.cleaned_data["chosen"]]


class InReturnForm(forms.Form):
    """Which of a school's `places` goes to the other day."""

    place = forms.ChoiceField(widget=forms.RadioSelect, error_messages={"required": "Choose who goes"})

    def __init__(self, *args, places, label, **kwargs):
        super().__init__(*args, **kwargs)
        self.places = {str(place.pk): place for place in places}
        self.fields["place"].label = label
        self.fields["place"].choices = [(key, place.who or "Nobody named yet") for key, place in self.places.items()]
        if len(self.places) == 1:
            self.initial["place"] = next(iter(self.places))

    @property
    def chosen(self):
        """The place."""
        return self.places[self.cleaned_data["place"]]
