"""Who is told how much was used."""

from clusters import members
from outbox import actions as outbox


def stated(row, school, *, by):
    """The leaders of the other school read what `school` said in their daily summary, and find it on their home page
    if they have to confirm it."""
    line = f"{school} confirmed {_figure(row)}" if row.agreed_at else _question(row)
    outbox.tell(line, to=members.budget_holders([row.other_side(school)]), about=row, must_act=not row.agreed_at, by=by)


def no_longer_agreed(row, *, by):
    """The school that pays hears which figure the lender replaces. Call it before the figure changes."""
    outbox.take_back_ending(f" confirmed {_figure(row)}", about=row)
    line = f"{row.lender} no longer thinks that it was {row.used_amount}, as you had both agreed"
    outbox.tell(line, to=members.budget_holders([row.school]), about=row, must_act=True, by=by)


def stop_asking(row):
    """Take the request to confirm `row` out of unsent summaries. Call it before the figure changes."""
    if row.stated_for_id:
        outbox.take_back(_question(row), about=row)


def _question(row):
    return f"{row.stated_for} says it was {_figure(row)}. Please confirm it, or enter your own figure"


def _figure(row):
    return f"{row.used_amount} for {row.used_cost}" if any(row.cost_of(row.used_quantity)) else row.used_amount
