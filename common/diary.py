"""Dates in a person's diary: each app's `home.py` finds them; the home page shows them beside a calendar."""

from dataclasses import dataclass
from datetime import datetime


@dataclass(frozen=True)
class Entry:
    """A meeting or a session of training: "Head teachers’ meeting", "1:30pm to 3pm, Brook Lane", and its `state` in a
    word: "Hosting". `kind` is that of the state (see the kit); "wait" where the person must reply."""

    title: str
    url: str
    starts_at: datetime
    summary: str
    state: str = ""
    kind: str = "yes"

    def __str__(self):
        return self.title

    def get_absolute_url(self):
        return self.url
