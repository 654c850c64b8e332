"""The emails about meetings: who is told what."""

from django.conf import settings
from django.utils import timezone
from django.utils.text import capfirst

from clusters import members
from common import calendars, dates
from common.facts import facts
from common.wording import listed
from meetings.answers.links import answer_link, reply_address
from meetings.answers.questions import choices
from meetings.calendars.events import event_of
from meetings.invited import invited_to, who_may_see, who_runs
from meetings.models import Answer, Followup, Meeting
from meetings.schools import by_answer, rows_of
from outbox import actions as outbox
from outbox.models import Email

WITH_CALENDAR_ENTRY = ["meetings/emails/invitation", "meetings/emails/changed", "meetings/series/emails/invitation"]
MOST_NAMES = 7
"""Whoever comes is named while no more are coming."""


def invitation(meeting, invited=None, *, to=None, by):
    """Invite the people `to`, by default everyone, each with buttons by which they answer for their school. `invited`:
    who is, where that is known already."""
    _send("invitation", meeting, invited, to=to, by=by)


def who_else_goes(meeting):
    """The answers by which someone who isn't invited may be going: a deputy who gave one, or a substitute."""
    return list(meeting.answers.exclude(choice=Answer.Choice.CANT_COME).select_related("given_by"))


def changed(meeting, changes, going, *, by):
    """Say what changed; after another time, place or link, the schools are asked again. `going`: `who_else_goes`."""
    is_moved = not meeting.ASKED_AGAIN_ABOUT.isdisjoint(changes)
    _send("changed", meeting, by=by, going=going if is_moved else (), changes=changes.values())
    said = [f"{by} changed this meeting", *(f"{each.label}: {each.after or 'none'}" for each in changes.values())]
    if meeting.schedule_version == meeting.sequence:
        said.insert(1, "Your answer no longer counts: please check who is going")
    _tell_deputies(". ".join(said), meeting, going, by=by)


def cancelled(meeting, *, moves_agenda=False, by):
    """Say that the meeting won’t take place, and remove it from calendars."""
    going = who_else_goes(meeting)
    _send("cancelled", meeting, by=by, going=going, moves_agenda=moves_agenda)
    why = f": {meeting.cancel_reason}" if meeting.cancel_reason else ""
    _tell_deputies(f"{by} cancelled the meeting of {dates.moment(meeting.starts_at)}{why}", meeting, going, by=by)
    _tell_closed_schools(meeting)


def _tell_closed_schools(meeting):
    """People who were invited before their school closed may be about to join again with its academy, and still have
    `meeting` in their calendars. They're outside the group for now, so they hear only that it's cancelled."""
    posts = members.posts_at_closure(meeting.group)
    had_it = Email.objects.about(*filter(None, [meeting, meeting.series]))
    had_it = had_it.filter(template__in=WITH_CALENDAR_ENTRY, recipient__in=posts.values("user"))
    if people := {email.recipient for email in had_it.select_related("recipient")}:
        event = calendars.event(meeting, group=meeting.group, summary=f"{meeting.group} meeting", status="CANCELLED")
        outbox.send(
            "meetings/emails/cancelled_after_closure",
            to=people - set(invited_to(meeting).people),
            about=meeting,
            each=lambda user: {
                "attachments": [calendars.invitation(event, to=user, replies_to=reply_address(meeting, user))]
            },
            expires_at=meeting.ends_at,
            meeting=meeting,
        )


def _tell_deputies(line, meeting, going, *, by):
    """Email deputies and business managers who said that their school takes part. They aren't invited, but may be the
    ones who go."""
    to = who_may_see(meeting, {each.given_by for each in going} - set(invited_to(meeting).people))
    if to:
        today = timezone.localdate()
        outbox.tell(line, to=to, about=meeting, must_act=True, day=today, expires_at=meeting.ends_at, by=by)


def not_held(meeting, what, *, moves_agenda, by):
    """Everyone who was invited, in their summary: they know better if it did take place. Before its end, people may be
    on their way, so they get an email."""
    if meeting.is_over:
        outbox.tell(f"{by} {what}", to=invited_to(meeting).people, about=meeting, must_act=True, by=by)
    else:
        cancelled(meeting, moves_agenda=moves_agenda, by=by)


def please_answer(meeting, *, to, once, by=None):
    """Ask the schools that haven’t answered once more. `once` names the round."""
    _send("please_answer", meeting, to=to, once=once, by=by)


def reminder(meeting, *, to):
    """The day before, remind everyone who may come."""
    day = timezone.localdate(meeting.starts_at)
    is_today = day == timezone.localdate()  # after an outage
    expires_at = None if is_today else dates.midnight(day)  # "Tomorrow" would then name the wrong day
    _send("reminder", meeting, to=to, once="the day before", expires_at=expires_at, is_today=is_today)


def host_leaves(membership, *, by):
    """Those who run a meeting that the school was to host after its `membership` ends, in their daily summary."""
    school = membership.school
    line = f"{school} was to host this, but won’t be in the group then. Check that it can still host"
    for meeting in membership.group.meetings.open().filter(host_school=school, starts_at__date__gte=membership.ends_on):
        outbox.tell(line, to=who_runs(meeting), about=meeting, must_act=True, by=by)


def host_closed(school, closed, opened, *, by):
    """Those who run a meeting at `school` on one of the days that are now `closed`, or `opened` again."""
    for meeting in Meeting.objects.open().filter(host_school=school, starts_at__date__in=[*closed, *opened]):
        day = timezone.localdate(meeting.starts_at)
        line = f"{school} is now closed on {dates.day(day)}. Check that it can still host"
        if day in opened:
            outbox.take_back(line, about=meeting)
            line = f"{school} is open on {dates.day(day)} after all"
        outbox.tell(
            line, to=who_runs(meeting), about=meeting, must_act=True, day=day, expires_at=meeting.ends_at, by=by
        )


def host_is_gone(meeting):
    """Those who run `meeting`, once: the school that was to host it has closed for good, or will have."""
    outbox.send(
        "meetings/emails/host_is_gone",
        to=who_runs(meeting),
        about=meeting,
        once=f"host {meeting.host_school_id}",
        expires_at=meeting.starts_at,
        meeting=meeting,
    )


def _send(template, meeting, invited=None, *, to=None, by=None, once="", expires_at=None, going=(), **context):
    """Send a `template`, by default to everyone invited, also to whoever did it: the meeting goes into calendars."""
    agenda = meeting.agenda.accepted()
    invited, event = invited or invited_to(meeting), event_of(meeting, agenda)
    rows = rows_of(meeting, None if meeting.has_begun else invited.posts)
    to = invited.people if to is None else to
    followups = Followup.objects.open_in(meeting.group, to)
    answers = {row.school: row.answer for row in rows}
    sending = {each.school_id: each.substitute or "someone" for each in going if each.choice == Answer.Choice.SENDING}
    booker = meeting.booked_by
    contact = booker if booker in invited.people else who_runs(meeting).first() or booker
    sender = by if by and by != booker else contact

    def each(user):
        schools = invited.schools_of.get(user.pk, [])
        reason = f"you are {invited.job_of(user)}" if schools else f"you have a role in {meeting.group}"
        return {
            "questions": [(school, answers.get(school), answer_link(meeting, school, user)) for school in schools],
            "ask": _ask([school.short_name for school in schools if not answers.get(school)]),
            "substitutes": [(school, sending[school.pk]) for school in schools if school.pk in sending],
            "followups": followups.get(user.pk, []),
            "reason": "you booked the meeting" if user == meeting.booked_by else reason,
            "attachments": []
            if once
            else [calendars.invitation(event, to=user, replies_to=reply_address(meeting, user))],
        }

    outbox.send(
        f"meetings/emails/{template}",
        to=to,
        about=meeting,
        by=by,
        include_by=True,
        reply_to=contact.email,
        each=each,
        once=once and f"{once}, {meeting.schedule_version}",
        expires_at=expires_at or meeting.ends_at,
        day=dates.in_london(meeting.starts_at).date(),
        meeting=meeting,
        facts=facts(meeting),
        agenda=agenda,
        choices=choices(meeting),
        by_calendar=bool(settings.REPLY_ADDRESS),
        coming=_coming([str(row.who or row.school) for row in by_answer(rows)["yes"]]),
        sender=sender,
        sender_is=", ".join(filter(None, [capfirst(invited.job_of(sender)), f"for {meeting.group}"])),
        **context,
    )


def _ask(schools):
    """ "is Moss Bank coming?"; empty when no school has still to answer."""
    return f"{'is' if len(schools) == 1 else 'are'} {listed(schools)} coming?" if schools else ""


def _coming(people):
    """ "Daniel Okafor and Priya Nair are", or how many schools are."""
    if len(people) > MOST_NAMES:
        return f"{len(people)} schools are"
    people = list(dict.fromkeys(people))  # someone may come for two schools
    return f"{listed(people)} {'is' if len(people) == 1 else 'are'}" if people else ""
