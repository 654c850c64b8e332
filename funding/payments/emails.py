"""The email about money that was awarded."""

from clusters import members
from outbox import actions as outbox


def award_changed(request, schools, text, *, by):
    """The `schools` that get more or less now, or get it at another time."""
    to = members.budget_holders(schools)
    outbox.send("funding/payments/emails/moved", to=to, about=request, by=by, request=request, text=text)
