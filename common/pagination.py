"""Long lists in pages: numbered ones of 20 rows, and "show more" for those that only grow."""

from dataclasses import dataclass

from django.core.paginator import Page, Paginator
from django.db.models import F

ROWS = 20
HIGHEST = 2**63 - 1
"""Above every key."""


def id_in(text):
    """The id that an address or a form names, or None."""
    return int(text) if text.isdecimal() and len(text) < 19 else None


def page_of(rows, request, size=ROWS):
    """The page of `rows` that the address asks for (`?page=2`); a number out of range gives the last page.

    Rows are counted only where there are more than the first page shows, so that most lists take one query.
    """
    if "page" in request.GET:
        return Paginator(rows, size).get_page(request.GET["page"])
    first = list(rows[: size + 1])
    return Page(first[:size], 1, Paginator(first if len(first) <= size else rows, size))


@dataclass(frozen=True)
class Slice:
    """Some rows of a long list, and the key after which the next ones begin (None at the end)."""

    rows: list
    next_key: int | None
    is_later: bool
    """Whether newer rows were left out: `?before=` asked for older ones."""

    @property
    def next_url(self):
        """The query that shows the next rows; empty at the end."""
        return f"?before={self.next_key}" if self.next_key is not None else ""


def newest_first(queryset, request, size=ROWS, *, is_scattered=False):
    """The newest rows of `queryset`, or those older than `?before=<pk>`. Costs the same however far one goes.

    `is_scattered`: no index has these rows in order, as when they are of several groups. Then they are sorted by an
    expression, or PostgreSQL would look for them by reading the whole table from its end.
    """
    before = id_in(request.GET.get("before", ""))
    is_later = before is not None
    key = F("pk") + 0 if is_scattered else F("pk")
    rows = list(queryset.filter(pk__lt=before if is_later else HIGHEST).order_by(key.desc())[: size + 1])
    more = len(rows) > size
    return Slice(rows[:size], rows[size - 1].pk if more else None, is_later)
