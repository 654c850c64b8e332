"""What a school adds to its answer."""

from django import forms

from common.editing import SharedForm
from meetings.answers.models import Answer


class SubstituteForm(SharedForm, forms.ModelForm):
    """Who comes instead."""

    class Meta:
        model = Answer
        fields = ["substitute"]
