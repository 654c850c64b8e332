"""Who is told what about swapped places: whoever books training for either school."""

from common import dates
from outbox import actions as outbox
from training.helpers.emails import who_books


def offered(swap, *, by):
    """The school that may accept, until the session begins."""
    course, place = swap.place.course, swap.place
    outbox.send(
        "training/swaps/emails/offered",
        to=who_books([swap.to_school]),
        about=swap,
        by=by,
        expires_at=place.session and place.session.starts_at,
        day=place.session and dates.in_london(place.session.starts_at).date(),
        swap=swap,
        place=place,
        course=course,
    )


def accepted(swap, day, *, by):
    """Both schools. `day` is the session that the offered place was in."""
    outbox.send(
        "training/swaps/emails/accepted",
        to=who_books([swap.from_school, swap.to_school]),
        about=swap.place.course,
        by=by,
        may_repeat=True,  # the words are the same for a second place
        swap=swap,
        day_in_return=day,
        course=swap.place.course,
    )


def ended(swap, *, by):
    """Both schools, in their summary."""
    to = who_books([swap.from_school, swap.to_school])
    outbox.tell(f"No swap between {swap.from_school} and {swap.to_school}", to=to, about=swap.place.course, by=by)
