"""Choose what the schools of a group count, and enter a school's numbers."""

import re
from difflib import ndiff

from django.db import transaction
from django.utils import timezone

from clusters import history, members
from clusters.models import Group
from partnerships.tallies.models import Tally, TermNumber

LONGEST_ABBREVIATION = 5


@transaction.atomic
def choose(group, titles, *, by):
    """Let the schools of `group` count `titles` from now on, in this order, and nothing else. What they counted before
    keeps its numbers, and comes back with them."""
    Group.objects.lock_open(group)
    _correct_spelling(group, titles)
    group.tallies.current().exclude(title__in=titles).update(ended_at=timezone.now())
    for position, title in enumerate(titles):
        Tally.objects.update_or_create(group=group, title=title, defaults={"position": position, "ended_at": None})
    history.record(f"chose what the schools count: {', '.join(titles) or 'nothing'}", by=by, group=group, about=group)


def _correct_spelling(group, titles):
    """A title that changes by a letter or two is the same thing, and keeps its numbers."""
    new = set(titles) - set(group.tallies.values_list("title", flat=True))
    for tally in group.tallies.current().exclude(title__in=titles):
        like = [title for title in new if _is_respelt(tally.title, title)]
        if len(like) == 1:
            Tally.objects.filter(pk=tally.pk).update(title=like[0])
            new.remove(like[0])


def _is_respelt(before, now):
    """Not “Year 5” and “Year 6”, “Authorised” and “Unauthorised”, or “CiN” and “CiC”."""
    changes = sum(letter[0] != " " for letter in ndiff(before.casefold(), now.casefold()))
    return _run_together(before) == _run_together(now) or (changes <= 2 and _must_stay(before) == _must_stay(now))


def _run_together(title):
    """“After-school”, “After school” and “Afterschool” are the same."""
    return re.sub(r"(?<=[a-z])[ -](?=[a-z])", "", title.casefold())


def _must_stay(title):
    """What no correction of spelling changes: figures, signs, the starts of words, and abbreviations."""
    words = [word.removesuffix("s") for word in re.findall(r"\w+", title)]
    short = [word.casefold() for word in words if len(word) <= LONGEST_ABBREVIATION and sum(map(str.isupper, word)) > 1]
    return re.findall(r"[\d<>≤≥%+]|\b\w\w?", title.casefold()), short


@transaction.atomic
def enter(group, school, numbers, *, year, by):
    """Save the `numbers` of `school` for a school year: {(tally, term): a number, or None where there is none}."""
    Group.objects.lock_open(group)
    members.refuse_outsiders(group, [school])
    for tally, term in numbers:
        TermNumber.objects.of_school(school, year).filter(tally=tally, term=term).delete()
    TermNumber.objects.bulk_create(
        TermNumber(tally=tally, school=school, year=year, term=term, number=number)
        for (tally, term), number in numbers.items()
        if number is not None
    )
    history.record("entered the school’s numbers", by=by, group=group, school=school, about=group)
