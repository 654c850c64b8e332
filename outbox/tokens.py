"""Tokens in links to one person, which let them do one thing without signing in."""

from django.contrib.auth import get_user_model
from django.core import signing


def token_for(person, what, *, purpose):
    """A signed token for a link to `person` that carries the list `what`. It stops working once their `link_salt`
    changes, as it does with their email address."""
    return f"{person.pk}:{signing.dumps(what, salt=_salt(person, purpose))}"


def read_token(token, *, purpose, max_age=None):
    """(the person, the list) of such a token. Raises `django.core.signing.BadSignature` if it doesn't work (any
    more)."""
    number, _, signed = token.partition(":")
    person = get_user_model().objects.filter(pk=number).first() if number.isdecimal() else None
    if person is None:
        raise signing.BadSignature
    return person, signing.loads(signed, salt=_salt(person, purpose), max_age=max_age)


def is_signed_by(signer, token):
    """Whether `signer` made `token`, also with one of SECRET_KEY_FALLBACKS. Unlike `==`, it takes the same time however
    much of a guess is right."""
    try:
        signer.unsign(token)
    except signing.BadSignature:
        return False
    return True


def _salt(person, purpose):
    """With the person's number, because an address such as head@ passes to the next head teacher."""
    return f"{purpose} {person.pk} {person.link_salt}"
