"""Say what one thought of a course or an event, by the link in an email."""

from django.shortcuts import render
from django.views.decorators.cache import never_cache

from common.guards import public
from common.pages import form_page
from training.feedback import actions
from training.feedback.forms import HowItWasForm, WhatChangedForm
from training.feedback.links import place_of


@public
@never_cache
def feedback(request, token):
    """The questions of the last email that asked."""
    place = place_of(token)
    if place is None:
        return render(request, "training/feedback/gone.html", status=404)
    form, lead = HowItWasForm, "The organiser will see this without your name, and may quote it."
    if place.session.change_asked_at:
        form = WhatChangedForm
        lead = (
            f"Your words may appear in the plan and the yearly report of {place.course.group}, without your name. "
            "Everyone in the group and the council’s officers can read these, and pass them on."
        )
    lead += " If only a few people came, readers may guess who wrote it."
    return form_page(
        request,
        form(request.POST or None, instance=getattr(place, "feedback", None)),
        lambda form: actions.answer(place, **form.cleaned_data),
        title=str(place.course),
        lead=lead,
        button="Send",
        done="Thank you. You can use the same link to change your answers.",
        back=request.path,
    )
