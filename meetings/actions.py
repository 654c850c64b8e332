"""What can be done with meetings. Answers, reminders, attendance and calendar addresses have actions of their own."""

import copy
import re
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Max, Q
from django.utils import timezone

from clusters import history, members
from clusters.models import Group
from common import constraints, dates, editing
from common.facts import Change, changes, describe_changes, simple_fields
from common.wording import cut
from meetings import emails
from meetings.agenda import actions as agenda_actions
from meetings.answers.models import Answer
from meetings.invited import invited_to, school_counted_in, seated_since, takes_part
from meetings.minutes import emails as minutes_emails
from meetings.models import Meeting, Minutes
from meetings.reminders import actions as reminders
from meetings.schools import inherited_answers
from meetings.series import emails as series_emails
from outbox import actions as outbox
from outbox.models import Email


@transaction.atomic
def schedule(meeting, *, agenda=(), said=None, by):
    """Put `meeting` into its group's diary, with the lines `agenda`, and invite the group's people. The school of
    whoever books it is coming. `said`: {school: (choice, who said so)} of schools that have answered beforehand.

    Raises ValidationError for a time that has gone, a closed group or a host school from outside the group.
    """
    put_in_diary(meeting, agenda=agenda, said=said, by=by)
    emails.invitation(meeting, by=by)
    return meeting


@transaction.atomic
def repeat_for(groups, meeting, *, by):
    """Book a meeting like `meeting` for each of `groups`, at the same time and place and with the same agenda, and
    invite their people; return them. Each is answered, moved and minuted by itself.

    Raises ValidationError once `meeting` has begun or was cancelled, and for a closed group.
    """
    _refuse_unless_open(meeting)
    agenda = [f"{item} ({item.minutes} min)" if item.minutes else str(item) for item in meeting.agenda.accepted()]
    same = {name: getattr(meeting, name) for name in ("starts_at", "ends_at", *simple_fields(Meeting))}
    booked, elsewhere = [], cut(meeting.where_with_postcode, Meeting._meta.get_field("place").max_length)
    for group in sorted(groups, key=lambda group: group.pk):
        is_host_in_it = meeting.host_school in members.member_schools(group)
        where = {"host_school": meeting.host_school, "place": meeting.place} if is_host_in_it else {"place": elsewhere}
        title = _title_for(group, meeting)
        booked.append(schedule(Meeting(group=group, title=title, **same, **where), agenda=agenda, by=by))
    return booked


def _title_for(group, meeting):
    """ "South cluster meeting" for "North cluster meeting"."""
    title = re.sub(rf"(?<!\w){re.escape(str(meeting.group))}(?!\w)", lambda _: str(group), meeting.title)
    return cut(title, Meeting._meta.get_field("title").max_length)


def put_in_diary(meeting, *, agenda=(), said=None, by):
    """The same without telling anyone, for who books several and tells everyone at once, in one transaction."""
    meeting.group, meeting.booked_by = Group.objects.lock_open(meeting.group), by
    _refuse_unless_possible(meeting)
    meeting.clean_fields(exclude=["group", "booked_by", "host_school"])  # these have just been looked up
    with constraints.checked(Meeting):
        meeting.save()
    agenda_actions.write(meeting, agenda)
    agenda_actions.take_waiting(meeting, is_new=True)
    reminders.plan(meeting)
    if own := school_counted_in(meeting.group_id, by):
        _keep_answer(meeting, own, Answer.Choice.COMING, by=by)
    for school, (choice, person) in (said or {}).items():
        _keep_answer(meeting, school.pk, choice, by=person)
    _record(f"booked “{meeting}” for {dates.moment(meeting.starts_at)}", meeting, by=by)


@transaction.atomic
def change(meeting, *, seen, by):
    """Save the values that `meeting` carries, and tell everyone; return what changed.

    Another time, place or link asks the other schools again; another name or room leaves the answers as they are.
    Raises common.editing.Overtaken if it was changed after version `seen`, and ValidationError once it has begun.
    """
    before = Meeting.objects.locked(meeting)
    _refuse_unless_open(before)
    editing.claim(meeting, seen=seen)
    changed = differences(before, meeting)
    if not changed:
        return changed
    _refuse_unless_possible(meeting)
    is_asked_again = asks_again(before, meeting)
    counted_in = is_asked_again and school_still_coming(before, meeting, by=by)
    meeting.sequence, meeting.changed_at = before.sequence + 1, timezone.now()
    meeting.schedule_version = meeting.sequence if is_asked_again else before.schedule_version
    meeting.full_clean()
    meeting.save()
    if meeting.starts_at > before.starts_at:
        agenda_actions.take_waiting(meeting)
    if before.join_link and not meeting.join_link:
        meeting.answers.update(is_online=False)
    notes_request = is_asked_again and minutes_emails.unsent_request(meeting)
    going = emails.who_else_goes(meeting)  # before one of their answers is replaced
    if is_asked_again:
        meeting.reminders.waiting().delete()
        reminders.plan(meeting)
        outbox.withdraw(about=meeting, news_url=meeting.answers_url)
        if counted_in:
            _keep_answer(meeting, counted_in, Answer.Choice.COMING, by=by)
    _record(f"changed “{before}” of {dates.moment(before.starts_at)}: {describe_changes(changed)}", meeting, by=by)
    emails.changed(meeting, changed, going, by=by)
    if notes_request:  # withdrawn above, with all that may name the old time
        minutes_emails.take_notes(meeting, by=notes_request.sender or by)
    return changed


def name_room(meeting, room, *, by):
    """Make `room`, the name of a room at its host school, the place of `meeting`, and tell everyone. They still go to
    the same school, so their answers stand. The caller's transaction has locked `meeting`."""
    if meeting.place == room:
        return
    before = copy.copy(meeting)
    meeting.place, meeting.changed_at = room, timezone.now()
    meeting.sequence, meeting.version = meeting.sequence + 1, meeting.version + 1
    meeting.save()
    changed = differences(before, meeting)
    _record(f"changed “{meeting}” of {dates.moment(meeting.starts_at)}: {describe_changes(changed)}", meeting, by=by)
    emails.changed(meeting, changed, emails.who_else_goes(meeting), by=by)


def differences(before, after):
    """What differs between the meeting `before` and `after`: {name: Change}."""
    changed = {"title": Change("Title", before.title, after.title)} if before.title != after.title else {}
    changed |= changes(before, after)
    if where := changed.get("where"):
        changed["where"] = Change(where.label, where.before or "online", where.after or "online")
    if before.host_school and after.where == before.where_with_postcode:  # its host has left: the form wrote that out
        changed.pop("where", None)
    return changed


def asks_again(before, after):
    """Whether the schools have to answer again. They don't for another room at the same school."""
    changed = differences(before, after)
    if before.host_school_id and before.host_school_id == after.host_school_id:
        changed.pop("where", None)
    return not Meeting.ASKED_AGAIN_ABOUT.isdisjoint(changed)


def school_still_coming(before, after, *, by):
    """The id of the school that isn't asked again, because `by` makes the change; None if there is none. Someone who
    couldn't come themselves may only be mending the link for the others."""
    school = school_counted_in(before.group_id, by)
    apologies = before.answers.of_school(school).exclude(choice=Answer.Choice.COMING)
    return school if "when" in differences(before, after) or not apologies.exists() else None


@transaction.atomic
def cancel(meeting, *, reason, moves_agenda=False, by):
    """Cancel `meeting` and tell everyone invited, with the `reason` if there is one. With `moves_agenda` its agenda
    goes to the group's next meeting. Raises ValidationError once it has begun."""
    if moves_agenda:
        Group.objects.locked().get(pk=meeting.group_id)  # so that nobody books the next meeting meanwhile
    meeting = Meeting.objects.locked(meeting)
    _refuse_unless_open(meeting)
    _save_as_cancelled(meeting, reason, moves_agenda=moves_agenda, by=by)
    why = f": {reason}" if reason else ""
    _record(f"cancelled “{meeting}” of {dates.moment(meeting.starts_at)}{why}", meeting, by=by)
    emails.cancelled(meeting, moves_agenda=moves_agenda, by=by)
    return meeting


@transaction.atomic
def record_not_held(meeting, *, reason, moves_agenda=False, by):
    """Keep that `meeting` didn't take place, so that nobody is asked for its minutes. It then counts as cancelled.
    Raises ValidationError if `why_it_counts_as_held` says so."""
    Group.objects.locked().get(pk=meeting.group_id)  # as in `cancel`
    meeting = Meeting.objects.locked(meeting)
    if refusal := why_it_counts_as_held(meeting):
        raise ValidationError(refusal)
    _save_as_cancelled(meeting, reason, moves_agenda=moves_agenda, by=by)
    why = f": {reason}" if reason else ""
    text = f"recorded that “{meeting}” of {dates.moment(meeting.starts_at)} didn’t take place{why}"
    _record(text, meeting, by=by)
    emails.not_held(meeting, text, moves_agenda=moves_agenda, by=by)
    return meeting


def why_it_counts_as_held(meeting):
    """Why nobody can record that `meeting` didn't take place; empty if they can."""
    if meeting.cancelled_at:
        return meeting.why_closed
    if not meeting.has_begun:
        return "This meeting hasn’t begun. You can still cancel it."
    if Minutes.objects.filter(Q(meeting=meeting) | Q(agreed_in=meeting)).exists():
        return "Someone has recorded who came or what was agreed. Say in its minutes what happened."
    return ""


def _save_as_cancelled(meeting, reason, *, moves_agenda, by):
    outbox.withdraw(about=meeting)
    if moves_agenda:
        agenda_actions.carry_over(meeting, meeting.agenda.not_put_off(), by=by)
    meeting.cancelled_at = meeting.changed_at = timezone.now()
    meeting.cancelled_by, meeting.cancel_reason = by, reason
    meeting.sequence, meeting.version = meeting.sequence + 1, meeting.version + 1
    meeting.save()
    meeting.reminders.waiting().delete()


@transaction.atomic
def invite_newcomers(meeting):
    """Invite those who came into the group of `meeting`, or joined the portal, after the others were invited. Those
    who have come back since, missed a change, now answer for another school, or have another email address, are
    invited again. The unchanged dates of a series come in one email."""
    meeting = Meeting.objects.locked(meeting)
    if not meeting.is_open:
        return
    sent = Email.objects.about(*meeting.invited_by).filter(template__in=emails.WITH_CALENDAR_ENTRY)
    changes = sent.filter(template="meetings/emails/changed")
    changed_on = changes.aggregate(day=Max("created_at__date"))["day"] or date.min
    sent = sent.with_working_links().order_by().values_list("recipient")
    told_on = dict(sent.annotate(day=Max("created_at__date")))
    invited = invited_to(meeting)
    since = seated_since(meeting.group, invited)
    newcomers = [
        user
        for user in invited.people
        if user.pk not in told_on or told_on[user.pk] < max(changed_on, since.get(user.pk, date.min))
    ]
    if newcomers:
        by = meeting.booked_by if takes_part(meeting.booked_by, meeting) else None
        together = list(meeting.series.meetings.open().unchanged()) if meeting.is_unchanged_in_series else []
        posts = {school: invited.posts[school] for user in newcomers for school in invited.schools_of.get(user.pk, [])}
        _keep_answers_of_former_schools(together or [meeting], posts, in_group=invited.posts)
        _forget_apologies_of_leavers(together or [meeting], posts)
        if len(together) > 1:
            series_emails.invitation(meeting.series, together, to=newcomers, by=by)
        else:
            emails.invitation(meeting, invited, to=newcomers, by=by)
        names = ", ".join(map(str, newcomers)) if len(newcomers) <= 7 else f"{len(newcomers)} people"
        text = f"invited {names} to “{meeting}”, who came in, came back or needed new links after it was booked"
        _record(text, meeting, by=None)


def _keep_answers_of_former_schools(meetings, posts, *, in_group):
    """Copy to each school of `posts` the answers of the school that it replaced, unless it has answered itself or the
    old one is still `in_group`."""
    former = Answer.objects.to(meetings).up_to_date().exclude(school__in=in_group)
    kept = []
    for school, answer in inherited_answers(former, posts):
        answer.pk, answer.school, answer.is_first = None, school, False
        kept.append(answer)
    Answer.objects.bulk_create(kept, ignore_conflicts=True)


def _forget_apologies_of_leavers(meetings, posts):
    """A school that can't come is asked afresh if, by then, only people who came since it said so sit for it. `posts`:
    {school: those by which people sit for it now}."""
    apologies = Answer.objects.to(meetings).filter(school__in=posts, choice=Answer.Choice.CANT_COME)
    for given in apologies.select_related("school", "meeting__group"):
        meeting, given_on = given.meeting, timezone.localdate(given.given_at)
        day = timezone.localdate(meeting.starts_at)
        staying = [post for post in posts[given.school] if post.accepted_at and (post.ends_on or date.max) > day]
        sat_then = [post for post in staying if post.starts_on <= given_on and post.accepted_at <= given.given_at]
        if staying and not sat_then and all(post.user_id != given.given_by_id for post in staying):
            apologies.filter(pk=given.pk, given_at=given.given_at).delete()  # unless it has just answered again
            _record(f"asked {given.school} about “{meeting}” again, as someone new answers for it", meeting, by=None)


def _refuse_unless_open(meeting):
    if meeting.why_closed:
        raise ValidationError(meeting.why_closed)


def _refuse_unless_possible(meeting):
    if meeting.has_begun:
        raise ValidationError("The meeting must start in the future.")
    if meeting.host_school:
        members.refuse_outsiders(meeting.group, [meeting.host_school], field="host_school")


def _keep_answer(meeting, school, choice, *, by):
    """Save what `school` answers, in place of what it answered before."""
    given = {"schedule_version": meeting.schedule_version, "choice": choice, "given_by": by, "given_at": timezone.now()}
    given["substitute"] = ""
    given["is_first"] = False  # nobody pressed an answer, so there is none to undo
    Answer.objects.bulk_create(
        [Answer(meeting=meeting, school_id=school, **given)],
        update_conflicts=True,
        unique_fields=["meeting", "school"],
        update_fields=given,
    )


def _record(text, meeting, *, by):
    history.record(text, by=by, group=meeting.group, about=meeting)
