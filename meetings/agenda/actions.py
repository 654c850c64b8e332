"""Prepare a meeting: say what it talks about, add papers, and what schools that can't come think."""

import re
from contextlib import suppress
from functools import partial
from itertools import groupby

from django.core.exceptions import SuspiciousFileOperation, ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from clusters.models import Group
from clusters.permissions.table import Permission
from common import editing
from common.forms import MONTHS
from common.wording import count, without_bullet
from documents.text import text_of
from meetings.agenda.models import AgendaItem, Paper, View
from meetings.invited import who_booked, who_may_see, who_runs
from meetings.models import Meeting
from outbox import actions as outbox

HOURS = r"\ ?(?:hours?|(?-i:h|[Hh]rs?))\ ?(?:and\ )?"  # but "HR" is human resources
WITH_MINUTES = re.compile(
    r"(\W*\w.*?) [\s,:;(–-]+ (?<!\d[–-]) (?!\d\ minutes(?<=(?:term|part)\ \d\ minutes))"
    rf"(?: (\d){HOURS} | \d?[05][–-] )? (\d{{1,3}}) \ ?min(?:s|utes?)? \)?\.?",
    re.IGNORECASE | re.VERBOSE,
)
"""A line that ends in "10 min", "1 hr 30 min" or "(10-15 mins)", but not in "2025-26 minutes" or "Term 1 minutes"."""
ABOUT_MINUTES = re.compile(
    rf"""\b(?: (?:by|for|of|than|to)\ (?:\d{HOURS})? \d+\ ?min\w*
    | \d{HOURS},\ ?\d+\ ?min\w*\)?
    | (?:moved?|put|push|shift|bring)\ (?:.*\ )?(?:back|forward)\ \d+\ minutes
    | (?<!in\ )(?<!for\ )(?:{"|".join(MONTHS)})\ \d+\ minutes )\.?$""",
    re.IGNORECASE | re.VERBOSE,
)
"""Where the minutes belong to the words, or may: "Extend the day by 15 minutes", "Directed time: 5 hours, 10 min",
"Move lunch forward 15 minutes", "Approve December 18 minutes"."""
PAPERS = "Papers to read"
"""The item for papers that come with the booking."""


def write(meeting, lines):
    """Begin the agenda of the new `meeting`: an item for each of `lines`."""
    items = []
    for position, (text, minutes) in enumerate(map(_text_and_minutes, lines), start=1):
        items.append(AgendaItem(meeting=meeting, text=text, minutes=minutes, position=position))
    AgendaItem.objects.bulk_create(items)


def take_waiting(meeting, *, is_new=False):
    """Add to the agenda of `meeting`, which is new or has moved to a later time, what was put off until the next one.
    The caller's transaction locks those items, so that only one meeting takes them."""
    waiting = AgendaItem.objects.filter(meeting__group=meeting.group).put_off().select_related("meeting")
    if not is_new:  # it doesn't replace a later one that was cancelled
        waiting = waiting.filter(meeting__starts_at__lt=meeting.starts_at)
    waiting = waiting.select_for_update(no_key=True, of=["self"])
    waiting = [item for item in waiting if _is_next_after(meeting, item.meeting)]
    for _, of_one_meeting in groupby(waiting, key=lambda item: item.meeting_id):
        planned = list(meeting.agenda.accepted())
        for item in of_one_meeting:
            if _is_repeated(item, planned):
                item.delete()
            else:
                _put_last(item, meeting)


def with_papers_item(lines):
    """The `lines` of a new agenda, followed by PAPERS unless that is one of them."""
    has_it = any(text.lower() == PAPERS.lower() for text, _ in map(_text_and_minutes, lines))
    return lines if has_it else [*lines, PAPERS]


def _text_and_minutes(line):
    line = without_bullet(line)
    found = not ABOUT_MINUTES.search(line) and WITH_MINUTES.fullmatch(line)
    if not found:
        return line, None
    text, hours, minutes = found.groups()
    return text, 60 * int(hours or 0) + int(minutes)


def _is_next_after(meeting, former):
    """Whether `meeting` takes what was put off at `former`: it comes later, or replaces that cancelled one."""
    if former.starts_at < meeting.starts_at:
        return True
    between = Meeting.objects.following(meeting).filter(starts_at__lt=former.starts_at)
    return bool(former.cancelled_at) and not between.exists()


@transaction.atomic
def add(item, *, paper=None, by):
    """Put `item` on the agenda, with a checked upload as its first `paper`. Where `by` only takes part in the meeting,
    it is a suggestion, and the organisers are told. Raises ValidationError once the meeting has begun."""
    meeting = _locked(item.meeting)
    item.meeting, item.brought_by = meeting, by
    is_accepted = by.has_perm(Permission.MEETING_MOVE, meeting)
    item.position = meeting.agenda.next_position() if is_accepted else None
    item.full_clean()
    item.save()
    if is_accepted:
        _record(f"put “{item}” on the agenda of “{meeting}”", meeting, by=by)
    else:
        _record(f"suggested “{item}” for “{meeting}”", meeting, by=by)
        outbox.tell(_suggestion(item), to=who_runs(meeting), about=meeting, by=by)
    if paper:
        _store(item, paper, by=by)
    return item


@transaction.atomic
def add_paper(meeting, upload, *, by):
    """Put a checked `upload` under the item PAPERS of `meeting`, which is added if the agenda lacks it. Raises
    ValidationError if the file can't be stored."""
    meeting = _locked(meeting)
    item = meeting.agenda.accepted().filter(text__iexact=PAPERS).first()
    item = item or meeting.agenda.create(text=PAPERS, position=meeting.agenda.next_position())
    _store(item, upload, by=by)


@transaction.atomic
def accept(item, *, by):
    """Put a suggested `item` at the end of the agenda, and tell who suggested it."""
    meeting = _locked(item.meeting)
    item = _read_again(item)
    if item.is_accepted or item.meeting_id != meeting.pk:
        return  # a second press
    _put_last(item, meeting)
    _record(f"put “{item}” on the agenda of “{meeting}”", meeting, by=by)
    _tell_who_brought(item, f"“{item}” is on the agenda", by=by)


@transaction.atomic
def put_off(item, *, by):
    """Move `item` to the agenda of the group's next meeting, with all that hangs on it; return that meeting. While none
    is booked, the item waits for it."""
    Group.objects.locked().get(pk=item.meeting.group_id)  # so that nobody books or puts off meanwhile
    meeting = _locked(item.meeting)
    item = _read_again(item)
    if item.put_off_at or item.meeting_id != meeting.pk:
        return None  # a second press
    return _put_off(item, meeting, by=by)


def _put_off(item, meeting, *, by):
    if following := _following(meeting):
        _put_last(item, following)
    else:
        item.position, item.put_off_at = None, timezone.now()
        item.save()
    renumber(meeting.agenda.accepted())
    _record(f"moved “{item}” from the agenda of “{meeting}” to the next meeting", meeting, by=by)
    _tell_who_brought(item, f"“{item}” has been moved to the next meeting", by=by)
    return following


def carry_over(meeting, items, *, by):
    """Put off these `items` of `meeting`, except lines that the next meeting has too, such as "Apologies". The caller's
    transaction has locked the group and the meeting."""
    following = _following(meeting)
    planned = list(following.agenda.accepted()) if following else []
    for item in items:
        if not _is_repeated(item, planned):
            _put_off(item, meeting, by=by)


def _following(meeting):
    """The group's next meeting, locked so that nobody adds to it or cancels it meanwhile; None if none is booked."""
    return Meeting.objects.following(meeting).select_for_update(no_key=True).first()


def _is_repeated(item, planned):
    """Whether `item` is only a title, and one of the `planned` items has the same."""
    is_there = any(each.text.lower() == item.text.lower() for each in planned)
    return is_there and not (item.brought_by_id or item.detail or item.papers.exists() or item.views.exists())


@transaction.atomic
def change(item, *, place=None, paper=None, seen, by):
    """Save what `item` says now, as number `place` of the agenda, with a checked upload as one more `paper`.

    Raises common.editing.Overtaken if someone changed it after version `seen`, and ValidationError once the meeting
    has begun.
    """
    meeting = _locked(item.meeting)
    before = editing.claim(item, seen=seen)
    item.meeting, item.position, item.put_off_at = before.meeting, before.position, before.put_off_at
    item.full_clean()
    item.save()
    if place and item.is_accepted:
        others = list(meeting.agenda.accepted().exclude(pk=item.pk))
        renumber([*others[: place - 1], item, *others[place - 1 :]])
    to_new = f" to “{item}”" if item.text != before.text else ""
    _record(f"changed “{before}”{to_new} on the agenda of “{meeting}”", meeting, by=by)
    if to_new and outbox.take_back(_suggestion(before), about=meeting):
        outbox.tell(_suggestion(item), to=who_runs(meeting), about=meeting, by=item.brought_by)
    if to_new and item.is_accepted:
        gave_views = who_may_see(meeting, [view.given_by for view in item.views.select_related("given_by")])
        line = f"{by} changed “{before}”{to_new} on the agenda"
        outbox.tell(line, to=[*who_booked(meeting), *gave_views], about=meeting, by=by)
    if paper and not any(each.is_same_as(paper) for each in item.papers.all()):
        _store(item, paper, by=by)


@transaction.atomic
def remove(item, *, by):
    """Delete `item` with its papers. Raises ValidationError where a school has given its view on it, and once the
    meeting has begun."""
    meeting = _locked(item.meeting)
    if not AgendaItem.objects.filter(pk=item.pk).exists():
        return  # someone else has just removed it
    if why_kept := why_kept_of(item):
        raise ValidationError(why_kept)
    _forget_files(item.papers.all())
    outbox.take_back(_suggestion(item), about=meeting)
    AgendaItem.objects.filter(pk=item.pk).delete()
    renumber(meeting.agenda.accepted())
    _record(f"removed “{item}” from the agenda of “{meeting}”", meeting, by=by)
    _tell_who_brought(item, f"“{item}” won’t be on the agenda", by=by)


def _suggestion(item):
    return f"{item.brought_by} suggested “{item}” for the agenda"


def why_kept_of(item):
    """Why `item` can't be removed; empty where it can."""
    return "Schools have given their views on it, so it can only be moved." if item.views.exists() else ""


@transaction.atomic
def remove_paper(paper, *, by):
    """Delete `paper`, also after the meeting: a wrong one is often noticed there. Its name may be what was wrong.
    Raises ValidationError if `why_paper_stays` says so."""
    meeting = Meeting.objects.locked(paper.item.meeting)
    if refusal := why_paper_stays(meeting, by=by):
        raise ValidationError(refusal)
    if Paper.objects.filter(pk=paper.pk).delete()[0]:
        _forget_files([paper])
        _record(f"removed a paper from “{paper.item}”", meeting, by=by)


def why_paper_stays(meeting, *, by):
    """Why `by` can't remove a paper of `meeting`; empty if they can. Afterwards, only those who run it do."""
    if meeting.why_closed and not by.has_perm(Permission.MEETING_MOVE, meeting):
        return "Only those who run the meeting can remove a paper now. Ask its organiser."
    return ""


def read_paper(paper):
    """Keep what `paper` says, for the search. Tried once: a file that stops a worker must not stop the next one.
    Raises FilesAwayError if it can't be fetched, which isn't a try."""
    row = Paper.objects.filter(pk=paper.pk)
    with suppress(OSError, SuspiciousFileOperation):  # `text_of` logs these
        paper.file.open()  # before it is marked: the task's time may run out while it waits for the bucket
    with paper.file:
        if row.unread().update(read_at=timezone.now()):
            row.update(text=text_of(paper))


@transaction.atomic
def give_views(meeting, school, texts, *, by):
    """Keep what `school` thinks of items of `meeting`: {item's id: text}. An empty text takes a view back. Whoever
    booked the meeting is told. Raises ValidationError once it has begun."""
    meeting = _locked(meeting)
    given = 0
    for item in meeting.agenda.accepted().filter(pk__in=texts):
        if text := texts[item.pk].strip():
            now = {"text": text, "given_by": by, "given_at": timezone.now()}
            View.objects.update_or_create(item=item, school=school, defaults=now)
            given += 1
        else:
            View.objects.filter(item=item, school=school).delete()
    if given:
        items = count(given, "item")
        _record(f"sent what {school.short_name} thinks of {items} of “{meeting}”", meeting, by=by)
        outbox.tell(f"{school.short_name} sent its view on {items}", to=who_booked(meeting), about=meeting, by=by)


def _locked(meeting):
    meeting = Meeting.objects.locked(meeting)
    if meeting.why_closed:
        raise ValidationError(meeting.why_closed)
    return meeting


def _read_again(item):
    if item := AgendaItem.objects.filter(pk=item.pk).first():
        return item
    raise ValidationError("Someone has just removed this item.")


def _put_last(item, meeting):
    item.meeting, item.position, item.put_off_at = meeting, meeting.agenda.next_position(), None
    item.save()
    _has_changed(meeting)


def _has_changed(meeting):
    """Let calendars that people subscribed to show its new agenda."""
    Meeting.objects.filter(pk=meeting.pk).update(changed_at=timezone.now())


def renumber(items):
    """Let `items` be numbers 1, 2, 3 of their agenda."""
    for position, item in enumerate(items, start=1):
        if item.position != position:
            item.position = position
            item.save(update_fields=["position"])


def _store(item, upload, *, by):
    """The item's second paper called "Budget" becomes "Budget (2)"."""
    name, taken = upload.name.rpartition(".")[0], set(item.papers.values_list("title", flat=True))
    title, number = name, 1
    while title in taken:
        number += 1
        title = f"{name} ({number})"
    return Paper.store(upload, by=by, item=item, title=title)


def _forget_files(papers):
    for paper in papers:
        transaction.on_commit(partial(paper.file.storage.delete, paper.file.name))


def _tell_who_brought(item, text, *, by):
    if to := who_may_see(item.meeting, [item.brought_by]):
        outbox.tell(text, to=to, about=item.meeting, by=by)


def _record(text, meeting, *, by):
    history.record(text, by=by, group=meeting.group, about=meeting)
    _has_changed(meeting)
