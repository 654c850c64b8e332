"""The email about money that was awarded."""

from clusters import members
from clusters.emails import tell_members
from outbox import actions as outbox


def award_changed(request, schools, text, *, by):
    """The `schools` that get more or less now."""
    to = members.budget_holders(schools)
    outbox.send("funding/payments/emails/moved", to=to, about=request, by=by, request=request, text=text)


def award_follows(budget, schools, text, *, by):
    """The `schools` whose award is paid at another time. They may not be able to read its request."""
    line = f"The budget has a new start date, so your award of {text}"
    tell_members(line, to=members.budget_holders(schools), about=budget, must_act=True, by=by)
