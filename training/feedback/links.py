"""Links by which people say what they thought of a course or an event, without signing in."""

from django.core import signing
from django.urls import reverse

from common.links import absolute
from outbox.tokens import is_signed_by
from training.models import Place


def link_to_answer(place):
    """The address of the questions for whoever had `place`. It works while they have the same `link_salt`."""
    return absolute(reverse("training:feedback", args=[_signer(place).sign(place.pk)]))


def place_of(token):
    """The place to which such a link belongs; None if it doesn't work (any more)."""
    number = token.partition(":")[0]
    places = Place.objects.select_related("person", "ticket__user", "course__group", "session", "feedback")
    places = places.exclude(person__is_active=False).exclude(ticket__user__is_active=False)
    place = places.filter(pk=number).first() if number.isdecimal() and len(number) < 19 else None
    return place if place and is_signed_by(_signer(place), token) else None


def _signer(place):
    salt = place.person.link_salt if place.person else place.guest_email
    return signing.Signer(salt=f"training.feedback{salt}")
