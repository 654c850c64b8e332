"""The page that shows every component in every state, for those who build pages (DEBUG only)."""

from dataclasses import dataclass
from datetime import UTC, date, datetime
from types import SimpleNamespace

from django import forms
from django.contrib import messages
from django.contrib.auth import get_user_model
from django.shortcuts import render

from common.forms import Choice, DateField, TimeField
from common.guards import public
from common.pagination import page_of

ROOMS = [("hall", Choice("School hall", "Seats 120, with a stage")), ("library", "Library"), ("online", "Online only")]


@dataclass
class ExampleSchool:
    """What the kit needs of a school."""

    urn: int
    name: str
    easting: int = 0
    northing: int = 0

    def __str__(self):
        return self.name


NAMES = ["Brook Lane", "Harrow Edge", "Larkhill Community", "Moss Bank", "St Aidan’s CofE", "Upper Holme", "Whinfield"]
PLACES = [(0, 5), (4, 7), (9, 6), (5, 3), (1, 1), (8, 0), (6, 5)]
SCHOOLS = [
    ExampleSchool(urn, name, 400_000 + 1000 * east, 400_000 + 1000 * north)
    for urn, (name, (east, north)) in enumerate(zip(NAMES, PLACES, strict=True), 100000)
]
ROLL = list(zip(SCHOOLS, ["yes", "yes", "maybe", "yes", "wait", "no", "yes"], strict=True))
LONG_ROLL = [(SCHOOLS[0], answer) for answer in ["yes"] * 41 + ["no"] * 6 + ["wait"] * 17]
CLUSTERS = [{"short_name": name, "school_count": 7, "get_absolute_url": "#clusters"} for name in NAMES]
CELLS = [
    {"cluster": cluster, "starts_half_in": place == 0, "shade": shade}
    for place, (cluster, shade) in enumerate(zip(CLUSTERS, [2, 1, 3, 1, 3, 2, 1], strict=True))
]


class ExampleForm(forms.Form):
    """One field of every kind."""

    title = forms.CharField(help_text="Say what it is about, in a few words.", max_length=60)
    email = forms.EmailField(label="Email address", widget=forms.EmailInput({"class": "govuk-!-width-two-thirds"}))
    password = forms.CharField(widget=forms.PasswordInput)
    places = forms.IntegerField(min_value=1, widget=forms.NumberInput({"class": "govuk-input--width-3"}))
    notes = forms.CharField(widget=forms.Textarea({"rows": 3}), required=False)
    phase = forms.ChoiceField(choices=[("", "Choose a phase"), ("primary", "Primary"), ("secondary", "Secondary")])
    room = forms.ChoiceField(choices=ROOMS, widget=forms.RadioSelect)
    answer = forms.ChoiceField(choices=[("yes", "Yes"), ("no", "No")], widget=forms.RadioSelect)
    needs = forms.MultipleChoiceField(choices=ROOMS, widget=forms.CheckboxSelectMultiple, required=False)
    agreed = forms.BooleanField(label="The school agrees", help_text="You answer for the school.")
    on = DateField(label="Date", help_text="For example, 14 1 2027.", called="the date of the meeting")
    at = TimeField(label="Time", help_text="For example, 1:30pm.")
    paper = forms.FileField(required=False)
    version = forms.CharField(widget=forms.HiddenInput, initial="1")

    def clean(self):
        """Refuse, so that the page shows an error that belongs to no single field."""
        raise forms.ValidationError("The meeting clashes with another one of the same people.")


ExampleFormSet = forms.formset_factory(
    type("AgendaLineForm", (forms.Form,), {"line": forms.CharField(label="Agenda line")}), extra=2
)

TYPED = {"title": "x" * 70, "email": "head", "on_day": "31", "on_year": "2027", "at": "1:30", "version": "1"}


@public
def page(request):
    """Every component; `?state=errors` sends the example form, `?state=messages` shows the banners."""
    state = request.GET.get("state")
    if state == "messages":
        messages.success(request, "The meeting is in the diary.")
        messages.info(request, "The register was read this morning.")
        messages.error(request, "The email couldn’t be sent.")
    context = {
        "form": ExampleForm(TYPED if state == "errors" else None),
        "formset": ExampleFormSet(),
        "state": state,
        "page": page_of(range(1, 400), request),
        "cells": CELLS,
        "today": date(2027, 1, 14),
        "long_ago": date(2025, 9, 4),
        "dates": [date(2027, 1, day) for day in (12, 14, 20, 26)],
        "starts_at": datetime(2027, 1, 14, 13, 30, tzinfo=UTC),
        "ends_at": datetime(2027, 1, 14, 15, 0, tzinfo=UTC),
        "schools": SCHOOLS,
        "answers": ROLL,
        "many_answers": LONG_ROLL,
        "person": get_user_model()(pk=3, name="Ruth Ashworth"),
        "options": [("come", "Coming", "yes"), ("send", "Sending someone", "maybe"), ("no", "Can’t come", "no")],
        "money": SimpleNamespace(awarded=2_760_000, left=1_640_000, reserve_left=400_000),
        "amounts": [("Speech and language", 61200, "£61,200"), ("Autism", 46400, "£46,400")],
    }
    return render(request, "components.html", context)
