"""Write the minutes of a meeting, send them out for corrections, and agree them."""

from django.core.exceptions import ValidationError
from django.core.files.base import ContentFile
from django.db import transaction
from django.utils import timezone

from accounts.models import User
from clusters import history, members
from clusters.models import Group, Post
from clusters.permissions.people import jobs_by_seat, people_with
from clusters.permissions.table import GROUP_ROLES, Role
from common import dates, editing
from documents import actions as documents
from documents import uploads
from documents.models import Document
from meetings.agenda import actions as agenda
from meetings.decisions import actions as decisions
from meetings.followups import actions as followups
from meetings.invited import invited_to
from meetings.minutes import emails
from meetings.minutes.drafts import keep_answers, lock_minutes
from meetings.minutes.merging import merge
from meetings.minutes.models import ConfidentialPart, Correction, Minutes, Note
from meetings.models import AgendaItem, Meeting
from meetings.schools import rows_of
from meetings.terms.closures import school_day_for_all
from outbox import actions as outbox

DAYS_TO_CORRECT = 10
"""School days in which people say what is wrong."""
FINISH_ACTIONS = "Go back to the minutes and choose who does each action and by when. Then they can go out."
HELD_OVER = "Held over to the next meeting"
LONGEST_NOTE = Note._meta.get_field("text").max_length
ITEM_HAS_MOVED = "Someone has removed this item, or held it over to the next meeting. Put “{}” under another."


@transaction.atomic
def begin(meeting, *, by):
    """Keep which schools are there, as they answered, without writing anything yet. Raises ValidationError before the
    meeting, and if it was cancelled."""
    lock_minutes(meeting, by=by)


@transaction.atomic
def name_note_taker(meeting, person, *, by):
    """Let `person` write the minutes of `meeting` in place of whoever else did; None leaves them to those who run it.
    Raises ValidationError if it was cancelled or its minutes are agreed, and for someone who isn't invited."""
    meeting = Meeting.objects.locked(meeting)
    if person == meeting.note_taker:
        return  # a second press
    if meeting.cancelled_at:
        raise ValidationError(meeting.why_closed)
    if Minutes.objects.filter(meeting=meeting, agreed_at__isnull=False).exists():
        raise ValidationError("The minutes have been agreed, and say who took the notes.")
    if person and person not in invited_to(meeting).people:
        raise ValidationError({"person": f"{person} isn’t invited to this meeting. Choose someone else."})
    if meeting.note_taker:
        emails.no_longer_takes_notes(meeting, by=by)
    meeting.note_taker, meeting.version = person, meeting.version + 1
    meeting.save(update_fields=["note_taker", "version"])
    history.record(
        f"asked {person or 'nobody else'} to take the notes at “{meeting}”", by=by, group=meeting.group, about=meeting
    )
    if person:
        emails.take_notes(meeting, by=by)


def release(person, group, *, since):
    """Leave the minutes that `person` was to write to those who run `group`, for meetings that haven't sent theirs by
    the day `since`, on which `person` leaves it."""
    theirs = Meeting.objects.filter(note_taker=person, minutes__sent_at=None, group=group)
    if since > timezone.localdate():
        theirs = theirs.filter(starts_at__gte=dates.midnight(since))
    theirs.update(note_taker=None)


@transaction.atomic
def write(meeting, notes, *, unanswered=(), by):
    """Keep the `notes` that `by` typed: {id of the agenda item: (its text when the page showed it, its text now)}. What
    others have written in the meantime stays in the text. Returns whether anything was typed.

    `unanswered` has (id, text) of what the page sent before without hearing back. If that is stored, it's their own.

    Raises ValidationError once the minutes are agreed, for a note that is too long, and for an item that has gone.
    """
    typed = {pk: texts for pk, texts in notes.items() if texts[0] != texts[1]}
    if not typed:
        return False
    if any(len(text.replace("\r\n", "\n")) > LONGEST_NOTE for _, text in typed.values()):
        raise ValidationError(f"A note can have {LONGEST_NOTE:,} characters. Shorten it, or put the rest into a paper.")
    meeting = lock_minutes(meeting, by=by)
    items = meeting.agenda.accepted().select_related("note").in_bulk(typed)
    if lost := [typed[pk][1] for pk in typed if pk not in items and typed[pk][1].strip()]:
        raise ValidationError(ITEM_HAS_MOVED.format(lost[0]))
    for item in items.values():
        note = item.note if hasattr(item, "note") else Note(item=item)
        shown, text = typed[item.pk]
        is_own = (item.pk, note.text) in unanswered
        merged = merge(note.text if is_own else shown, note.text, text)
        if merged != note.text:
            _record_late_change(note, meeting.minutes, by=by)
            note.text, note.changed_by, note.changed_at = merged, by, timezone.now()
            note.full_clean()
            note.save()
    return True


def _record_late_change(note, minutes, *, by):
    """People may have read what `note` said. Once a day for each person, because it is saved while they type."""
    if not minutes.sent_at:
        return
    since = max(minutes.sent_at, dates.midnight(timezone.localdate()))
    if not (note.pk and note.changed_by == by and note.changed_at > since):
        _record(f"changed “{note.item}” in the minutes of “{minutes.meeting}” after they went out", minutes, by=by)


@transaction.atomic
def take_over(meeting, notes, found, *, by):
    """Add what was written elsewhere: `notes`, {item: text}, below what is there, and the decisions and actions that
    were `found`. Raises ValidationError once the minutes are agreed or, if any were found, have gone out."""
    stored = dict(Note.objects.filter(item__in=notes).values_list("item", "text"))
    before = {item: stored.get(item.pk, "") for item in notes}
    new = {item: text for item, text in notes.items() if not _has_lines(before[item], text)}
    write(meeting, {item.pk: (before[item], f"{before[item]}\n{text}".strip()) for item, text in new.items()}, by=by)
    for each in found:
        (followups if "owner" in each else decisions).record(meeting, **each, by=by)


def _has_lines(note, text):
    """Whether `note` has every line of `text`, as when the same file is added twice."""
    return set(text.splitlines()) <= set(note.splitlines())


@transaction.atomic
def write_confidential_part(part, *, title, text, readers, before="", seen=(), by):
    """Keep what only its `readers` and `by` may know. `before` is the text that `by` was shown: what others have
    written in the meantime stays. Nobody is told, and no history says so.

    Raises ValidationError once the minutes are agreed, and editing.Overtaken if its readers are no longer those `seen`.
    """
    lock_minutes(part.meeting, by=by)
    _check_readers(part, seen, by=by)
    stored = ConfidentialPart.objects.filter(pk=part.pk).first()
    part.title, part.text = title, merge(before, stored.text if stored else "", text)
    part.changed_by, part.changed_at = by, timezone.now()
    part.full_clean()
    part.save()
    part.readers.set({*readers, by})
    return part


@transaction.atomic
def set_readers(part, *, readers, seen, by):
    """Choose who else reads `part`, also once the minutes are agreed. Raises editing.Overtaken if its readers are no
    longer those `seen`."""
    Meeting.objects.locked(part.meeting)
    _check_readers(part, seen, by=by)
    part.readers.set({*readers, by})


def _check_readers(part, seen, *, by):
    """A part has no version to claim, because the database refuses changes to its row once the minutes are agreed."""
    if part.pk and set(part.readers.all()) != {*seen, by}:
        raise editing.Overtaken(ConfidentialPart.objects.get(pk=part.pk))


def possible_readers(part, *, by):
    """Whom `by` may choose to read a confidential part: those who were there, those who run the group, and those who
    read it already. A stand-in is only a typed name, so anyone who could have stood in for that school is offered."""
    group, rows = part.meeting.group, rows_of(part.meeting)
    came = [person.pk for _, person, _ in (row.came for row in rows) if person]
    sent_someone = [row.school for row in rows if row.is_here and not row.came[1]]
    day = timezone.localdate(part.meeting.starts_at)
    posts = Post.objects.on(day).current().accepted().filter(school__in=sent_someone)
    came += posts.filter(job__in=jobs_by_seat({Role.DELEGATE}, group)).values_list("user", flat=True)
    running = people_with(GROUP_ROLES, on=group).values_list("pk", flat=True)
    readers = part.readers.values_list("pk", flat=True) if part.pk else []
    people = User.objects.who_joined().filter(pk__in=[*came, *running, *readers])
    return people.exclude(pk=by.pk).by_name()


@transaction.atomic
def add_item(meeting, text, *, by):
    """Add what was talked about without being on the agenda; nobody sees it before the minutes are sent out. Raises
    ValidationError once they are agreed."""
    meeting = lock_minutes(meeting, by=by)
    if same := meeting.agenda.accepted().filter(text=text).first():
        return same  # a second press
    item = AgendaItem(meeting=meeting, text=text, position=meeting.agenda.next_position(), is_unplanned=True)
    item.full_clean()
    item.save()
    return item


@transaction.atomic
def remove_item(meeting, pk, *, by):
    """Take out the item `pk` that `add_item` made. Raises ValidationError while anything is written under it, and once
    the minutes have gone out."""
    meeting = lock_minutes(meeting, by=by)
    item = meeting.agenda.select_related("note").filter(pk=pk, is_unplanned=True).first()
    if not item:
        return  # a second press
    if meeting.minutes.sent_at:
        raise ValidationError("The minutes have gone out, so their items stay.")
    if (hasattr(item, "note") and item.note.text.strip()) or item.decisions.exists() or item.followups.exists():
        raise ValidationError(f"First remove the notes, decisions and actions under “{item}”.")
    item.delete()
    agenda.renumber(meeting.agenda.accepted())


@transaction.atomic
def add_guest(meeting, name, *, by):
    """Write down that someone was there who comes from none of the group's schools."""
    minutes = lock_minutes(meeting, by=by).minutes
    minutes.guests = "\n".join(dict.fromkeys([*minutes.guests.splitlines(), name]))
    minutes.full_clean()
    minutes.save()


@transaction.atomic
def remove_guest(meeting, name, *, by):
    """Write down that they weren't there after all."""
    minutes = lock_minutes(meeting, by=by).minutes
    minutes.guests = "\n".join(guest for guest in minutes.guests.splitlines() if guest != name)
    minutes.save()


@transaction.atomic
def send(meeting, *, held_over=(), by):
    """Let everyone who may see `meeting` read its minutes, and ask what is wrong in them. The schools that weren't
    there may reply to its decisions. The items `held_over` move to the next meeting, and the minutes say so.

    Raises ValidationError before the meeting, while an action isn't finished, and if an item to hold over has notes.
    """
    if held_over:
        Group.objects.lock_open(meeting.group)
    meeting = lock_minutes(meeting, by=by)
    minutes = meeting.minutes
    if minutes.sent_at:
        return minutes  # a second press
    if meeting.followups.unfinished().exists():
        raise ValidationError(FINISH_ACTIONS)
    if held_over:
        _hold_over(meeting, held_over, by=by)
    keep_answers(meeting, by=by)  # a school may have been put into the group since they were begun
    minutes.sent_at = timezone.now()
    minutes.correct_by = last_day_to_correct(meeting.group)
    minutes.save()
    told = decisions.open_for_replies(meeting, by=by)
    emails.sent(minutes, except_to=told, by=by)
    _record(f"sent out the minutes of “{meeting}” for corrections", minutes, by=by)
    return minutes


def is_anything_minuted(meeting):
    """Whether the minutes of `meeting` have a note, a decision or an action. One query."""
    notes = Note.objects.filter(item__meeting=meeting).exclude(text="")
    return notes.values("pk").union(meeting.decisions.values("pk"), meeting.followups.values("pk")).exists()


def _hold_over(meeting, chosen, *, by):
    items = list(meeting.agenda.not_minuted().filter(pk__in=[item.pk for item in chosen]))
    if len(items) < len(chosen):
        raise ValidationError("Someone has just written about one of these items. Check the minutes first.")
    Note.objects.filter(item__in=items).delete()  # they are empty
    agenda.carry_over(meeting, items, by=by)
    last = meeting.agenda.create(text=HELD_OVER, position=meeting.agenda.next_position(), is_unplanned=True)
    Note.objects.create(item=last, text="\n".join(item.text for item in items), changed_by=by)


def last_day_to_correct(group):
    """Until when people say what is wrong in minutes of `group` that go out today. One query."""
    return school_day_for_all(timezone.localdate(), DAYS_TO_CORRECT, group=group)


@transaction.atomic
def suggest_correction(minutes, text, *, by):
    """Say what is wrong in the minutes, also after they are agreed. Raises ValidationError while they are a draft."""
    if not minutes.sent_at:
        raise ValidationError("These minutes are still being written.")
    if same := minutes.corrections.open().filter(text=text, made_by=by).first():
        return same  # a second press
    correction = Correction(minutes=minutes, text=text, made_by=by)
    correction.full_clean()
    correction.save()
    emails.suggested(correction, by=by)
    return correction


@transaction.atomic
def accept_correction(correction, *, reply="", by):
    """Let a correction stand below the minutes with its date. Raises ValidationError if it was declined."""
    _answer(correction, "accepted_at", reply, by=by)


@transaction.atomic
def decline_correction(correction, *, reply, by):
    """Leave the minutes as they are, and say why. Raises ValidationError without a reason, and if it was accepted."""
    if not reply:
        raise ValidationError({"reply": "Say why the minutes are right"})
    _answer(correction, "declined_at", reply, by=by)


def _answer(correction, how, reply, *, by):
    correction = Correction.objects.select_for_update(no_key=True).get(pk=correction.pk)
    if getattr(correction, how):
        return  # a second press
    if correction.accepted_at or correction.declined_at:
        raise ValidationError("Someone else has answered this correction.")
    setattr(correction, how, timezone.now())
    correction.reply = reply
    correction.full_clean()
    correction.save()
    emails.answered(correction, by=by)


@transaction.atomic
def agree(minutes, *, at, by):
    """Close the minutes because the meeting `at` agreed them: nothing in them changes any more.

    Raises ValidationError while they are a draft, or a correction isn't answered, and for a meeting that isn't a later
    one of the same group or hasn't begun.
    """
    minutes = Meeting.objects.locked(minutes.meeting).minutes
    if minutes.agreed_at:
        return minutes  # a second press
    if not minutes.sent_at:
        raise ValidationError("Send the minutes out before they are agreed.")
    if minutes.corrections.open().exists():
        raise ValidationError("Someone has suggested a correction. Answer that first.")
    Meeting.objects.locked(at)  # so that nobody records meanwhile that it didn't take place
    if not Meeting.objects.begun_after(minutes.meeting).filter(pk=at.pk).exists():
        raise ValidationError("Minutes are agreed at a later meeting of the same group.")
    minutes.agreed_at, minutes.agreed_by, minutes.agreed_in = timezone.now(), by, at
    minutes.save()
    _record(f"agreed the minutes of “{minutes.meeting}”", minutes, by=by)
    return minutes


@transaction.atomic
def share_with_governors(meeting, pdf, *, by):
    """Keep `pdf`, the minutes of `meeting`, among the documents of its group, where the governors of its schools can
    read it, and tell them; return the Document. What was shared earlier becomes its first version."""
    Group.objects.lock_open(meeting.group)
    meeting = Meeting.objects.locked(meeting)
    upload = uploads.check(ContentFile(pdf, f"minutes-{dates.in_london(meeting.starts_at).date()}.pdf"))
    if document := shared_copy_of(meeting):
        document = Document.objects.locked(document)
        documents.replace(document, upload, seen=document.versions.first().number, is_quiet=True, by=by)
        if document.reach == Document.Reach.MEMBERS:
            document.reach = Document.Reach.GOVERNORS
            documents.change(document, seen=document.version, by=by)
    else:
        is_taken = meeting.group.documents.not_withdrawn().filter(title=_title(meeting)).exists()
        title = _title(meeting, when=dates.moment if is_taken else dates.day)
        document = Document(group=meeting.group, title=title, kind=Document.Kind.MINUTES, reach="governors")
        documents.add(document, upload, is_quiet=True, by=by)
    meeting.shared_minutes = document
    meeting.save(update_fields=["shared_minutes"])
    line = f"{by} shared these minutes with the governors of {meeting.group}"
    outbox.tell(line, to=members.governors_near(meeting.group), about=document, by=by)
    return document


def shared_copy_of(meeting):
    """The Document in which governors read its minutes, or None. One that no meeting names is known by its title."""
    kept = meeting.group.documents.not_withdrawn()
    if meeting.shared_minutes_id:
        return kept.filter(pk=meeting.shared_minutes_id).first()
    named = Meeting.objects.filter(group=meeting.group, shared_minutes__isnull=False).values("shared_minutes")
    return kept.filter(title=_title(meeting)).exclude(pk__in=named).first()


def _title(meeting, when=dates.day):
    return f"Minutes of {when(meeting.starts_at)}: {meeting}"[: Document._meta.get_field("title").max_length]


def _record(text, minutes, *, by):
    history.record(text, by=by, group=minutes.meeting.group, about=minutes.meeting)
