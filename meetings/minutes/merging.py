"""Two people write into the same text at the same time."""

import re
from collections import Counter
from difflib import SequenceMatcher

MOST_WORDS = 4_000
"""As many as fit into a note. To compare texts of more, shorter ones can take minutes, so both are kept as they are."""
MOST_PAIRS = 20_000


def merge(base, stored, typed):
    """The text that holds both what others made of `base` (`stored`) and what one person made of it (`typed`).

    Word by word: what either took out is gone, what either put in stays as they typed it. Where both put something into
    the same place, what is stored comes first. If one of the two only continues the other, it stands there once: a save
    whose answer got lost is sent again like this.
    """
    base, stored, typed = (text.replace("\r\n", "\n") for text in (base, stored, typed))
    if stored == base or typed == stored:
        return typed
    words = _words(base)
    (added, gone), (also_added, also_gone) = (_changes(words, _words(text)) for text in (stored, typed))
    merged, gone = "", gone | also_gone
    for place, word in enumerate([*words, ""]):
        merged += _both(added.get(place, ""), also_added.get(place, ""))
        if place not in gone:
            merged += word
    return merged[1:]


def _words(text):
    """The words of `text`, each with the space before it; the first gets one, so that it's found again elsewhere."""
    return re.findall(r"\s*\S+|\s+", f" {text}")


def _changes(before, after):
    """({place: what was put in there}, the places of the words that were taken out)."""
    if max(len(before), len(after)) > MOST_WORDS or _is_repetitive(before, after):
        return {0: "".join(after)}, set(range(len(before)))
    added, gone = {}, set()
    for what, start, end, first, last in SequenceMatcher(None, before, after).get_opcodes():
        if what != "equal":
            added[start] = "".join(after[first:last])
            gone |= set(range(start, end))
    return added, gone


def _is_repetitive(before, after):
    """Whether a few words come so often that comparing takes long. From 200 words on, difflib skips those itself."""
    times = Counter(after)
    return len(after) < 200 and sum(times[word] for word in before) > MOST_PAIRS


def _both(theirs, yours):
    if yours.startswith(theirs):
        return yours
    return theirs if theirs.startswith(yours) else theirs + yours
