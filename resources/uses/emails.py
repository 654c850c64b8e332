"""Who is told how much was used."""

from clusters import members
from outbox import actions as outbox


def stated(row, school, *, by):
    """The leaders of the other school read what `school` said in their daily summary, and find it on their home page
    if they have to confirm it."""
    cost = f" for {row.used_cost}" if any(row.cost_of(row.used_quantity)) else ""
    line = f"{school} says it was {row.used_amount}{cost}. Please confirm it, or enter your own figure"
    if row.agreed_at:
        line = f"{school} confirmed {row.used_amount}{cost}"
    outbox.tell(line, to=members.budget_holders([row.other_side(school)]), about=row, by=by)
