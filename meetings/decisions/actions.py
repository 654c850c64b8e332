"""Record what a meeting decides. Once the minutes have gone out, the schools that weren't there may reply. Until the
minutes are agreed, its words can be corrected, and one that was forgotten can be added."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history
from clusters.models import Succession
from meetings.agenda import actions as agenda
from meetings.attendance.register import own_last_days, schools_away
from meetings.decisions import emails
from meetings.decisions.models import Decision, Reply
from meetings.minutes.drafts import lock_draft, lock_minutes, lock_sent
from meetings.models import AgendaItem, Meeting
from meetings.terms import closures

DAYS_TO_REPLY = 5  # school days


@transaction.atomic
def record(meeting, *, text, item=None, by):
    """Add a decision to the draft of the minutes, under `item` of the agenda. Raises ValidationError once they have
    gone out."""
    meeting = lock_draft(meeting, by=by)
    if same := meeting.decisions.filter(item=item, text=text).first():
        return same  # a second press
    decision = Decision(meeting=meeting, item=item, text=text, recorded_by=by)
    decision.full_clean()
    decision.save()
    return decision


@transaction.atomic
def add_late(meeting, *, text, item=None, by):
    """Add a decision that minutes which have gone out lack. Everyone is told and the schools that weren't there are
    asked, unless the group has closed. Raises ValidationError for a draft, and once the minutes are agreed."""
    meeting = lock_sent(meeting, by=by)
    if same := meeting.decisions.filter(item=item, text=text).first():
        return same  # a second press
    decision = Decision(meeting=meeting, item=item, text=text, object_by=last_day_to_reply(meeting), recorded_by=by)
    decision.full_clean()
    decision.save()
    added = f"added the decision “{text}” after the minutes went out"
    history.record(added, by=by, group=meeting.group, about=decision)
    emails.added(decision, _schools_to_ask(meeting), by=by)
    return decision


def _schools_to_ask(meeting):
    return [] if meeting.group.is_closed else schools_away(meeting)


@transaction.atomic
def change(decision, *, text, by):
    """Put a decision into other words. If the minutes have gone out, everyone is told and the schools that weren't
    there are asked again, unless the group has closed. Their objections stay, but not their agreement to the old words.
    Raises ValidationError once the minutes are agreed."""
    meeting = lock_minutes(decision.meeting, by=by)
    decision = meeting.decisions.get(pk=decision.pk)
    before, decision.text = decision.text, text
    if before == text:
        return  # a second press
    decision.full_clean()
    if meeting.minutes.sent_at:
        decision.object_by = last_day_to_reply(meeting)
        decision.replies.filter(choice=Reply.Choice.AGREE).delete()
        history.record(f"corrected “{before}” to “{text}”", by=by, group=meeting.group, about=decision)
        emails.corrected(decision, before, _schools_to_ask(meeting), by=by)
    decision.save()


@transaction.atomic
def remove(decision, *, by):
    """Take a decision out of the draft. Raises ValidationError once the minutes have gone out."""
    lock_draft(decision.meeting, by=by)
    decision.delete()


@transaction.atomic
def discuss_again(decision, *, by):
    """Put `decision` last on the agenda of the group's next meeting, and return that meeting. Raises ValidationError if
    none is booked."""
    following = Meeting.objects.of_group(decision.meeting.group).open().first()
    if not following:
        raise ValidationError("No meeting is booked yet. Book one, then put this on its agenda.")
    subject = f"{decision.item}: " if decision.item and len(decision.text.split()) < 3 else ""  # "Approved"
    meeting, text = Meeting.objects.locked(following), f"Again: {subject}{decision}"[:300]
    if not meeting.agenda.filter(text=text).exists():
        agenda.add(AgendaItem(meeting=meeting, text=text), by=by)
    return meeting


@transaction.atomic
def open_for_replies(meeting, *, by):
    """Let the schools that weren't at `meeting` reply to its decisions, now that its minutes are sent out, and tell
    them what they missed. Returns the people who get that email: it leads to the minutes too.

    May be called again, after decisions were added: only schools that have something new to reply to are told.
    """
    meeting = Meeting.objects.locked(meeting)
    object_by = last_day_to_reply(meeting)
    decisions = list(meeting.decisions.filter(object_by=None))
    for decision in decisions:
        decision.object_by = object_by
    Decision.objects.bulk_update(decisions, ["object_by"])
    return emails.what_you_missed(meeting, decisions, schools_away(meeting), by=by)


def last_day_to_reply(meeting):
    """For a school that is asked today."""
    return closures.school_day_for_all(timezone.localdate(), DAYS_TO_REPLY, group=meeting.group)


def reply_of(school, *, to):
    """What `school` has said to a decision, or an empty Reply."""
    return to.replies.filter(school=school).first() or Reply(decision=to, school=school)


@transaction.atomic
def reply(decision, school, *, choice, reason="", by):
    """Keep what `school`, which wasn't there, says to `decision`; whoever runs the meeting is told if it objects,
    or no longer does.

    Raises ValidationError after the last day, for a school that was there, and for an objection without a reason."""
    meeting = Meeting.objects.locked(decision.meeting)
    if why := decision.why_closed(own_last_days(meeting).get(school)):
        raise ValidationError(why)
    away = schools_away(meeting)
    if school not in away:
        raise ValidationError(f"{school} was at the meeting, so it has had its say.")
    given = reply_of(school, to=decision)
    had_objected, reason = given.is_objection, reason if choice == Reply.Choice.OBJECT else ""
    if (given.choice, given.reason) == (choice, reason):
        return given  # a second press
    given.choice, given.reason, given.given_by, given.given_at = choice, reason, by, timezone.now()
    given.full_clean()
    given.save()
    replaced = _replaced_by(school, decision, away)
    had_objected = had_objected or any(each.is_objection for each in replaced)
    replaced.delete()
    verb = "objected to" if given.is_objection else "agreed with"
    history.record(f"{verb} “{decision}” for {school.short_name}", by=by, group=meeting.group, about=meeting)
    if given.is_objection:
        emails.objected(given, by=by)
    elif had_objected:
        emails.objects_no_more(given, by=by)
    return given


def _replaced_by(school, decision, away):
    """The replies of the closed schools for which `school` speaks now. After a split, the old school's reply stands
    until each new school among those `away` has given its own. A school that was itself invited to the meeting,
    and has taken in another since, replies only for itself."""
    links = Succession.objects.completed().exclude(successor__in=decision.meeting.attendances.values("school"))
    waiting = links.filter(successor__in=away).exclude(successor__in=decision.replies.values("school"))
    former = links.filter(successor=school).exclude(predecessor__in=waiting.values("predecessor"))
    return decision.replies.filter(school__in=former.values("predecessor"))
