"""The emails about minutes: who is told what."""

from collections import defaultdict

from django.utils import timezone

from clusters.permissions.table import Permission
from meetings.invited import invited_to, who_may_see, who_runs
from outbox import actions as outbox
from outbox.models import Email

TAKE_NOTES = "meetings/minutes/emails/take_notes"


def take_notes(meeting, *, by):
    """Ask whoever is to take the notes, who may have to do it today."""
    outbox.send(TAKE_NOTES, to=[meeting.note_taker], about=meeting, by=by, meeting=meeting)
    outbox.take_back(_no_notes(meeting.note_taker), about=meeting)


def unsent_request(meeting):
    """The Email that asks its note taker, if that hasn't gone out and they haven't left; otherwise None."""
    to = who_may_see(meeting, [meeting.note_taker])
    return Email.objects.about(meeting).not_sent().filter(template=TAKE_NOTES, recipient__in=to).last()


def no_longer_takes_notes(meeting, *, by):
    """The note taker who is about to be replaced, in their summary, unless they have left. A request that hasn't
    gone out is withdrawn."""
    Email.objects.about(meeting).filter(template=TAKE_NOTES).withdraw()
    outbox.take_back(_has_gone(meeting.note_taker), about=meeting)
    line, to = _no_notes(meeting.note_taker), who_may_see(meeting, [meeting.note_taker])
    outbox.tell(line, to=to, about=meeting, must_act=True, by=by)


def note_taker_has_gone(meeting):
    """Those who run `meeting`. They decide: the note taker may be about to come back with an academy."""
    line, day = _has_gone(meeting.note_taker), timezone.localdate(meeting.starts_at)
    outbox.take_back(line, about=meeting)  # from the reminder before
    outbox.tell(line, to=who_runs(meeting), about=meeting, must_act=True, day=day, expires_at=meeting.ends_at)


def _has_gone(person):
    return f"{person} was to take the notes, but isn’t in the group now. Check whether someone else should"


def _no_notes(person):
    return f"{person} no longer needs to take the notes"


def who_is_told(meeting):
    """Who gets the minutes of `meeting`: everyone invited, and others with an action in them who haven't left."""
    invited = list(invited_to(meeting).people)
    owners = dict.fromkeys(followup.owner for followup in meeting.followups.select_related("owner"))
    return invited + who_may_see(meeting, [owner for owner in owners if owner not in invited])


def sent(minutes, *, except_to=(), by):
    """Ask people to read the minutes, and name what each of them has taken on. Those who know already, `except_to`,
    get nothing."""
    meeting, own = minutes.meeting, defaultdict(list)
    for followup in meeting.followups.all():
        own[followup.owner_id].append(followup)
    outbox.send(
        "meetings/minutes/emails/sent",
        to=[person for person in who_is_told(meeting) if person not in except_to],
        about=meeting,
        by=by,
        each=lambda user: {"own": own[user.pk]},
        meeting=meeting,
        minutes=minutes,
        decisions=list(meeting.decisions.all()),
    )


def suggested(correction, *, by):
    """Tell whoever wrote the minutes what is wrong in them or, once they have left, those who run the meeting."""
    minutes, meeting = correction.minutes, correction.minutes.meeting
    has_left = not minutes.taken_by.has_perm(Permission.MEETING_RECORD, meeting)
    to = who_runs(meeting) if has_left else [minutes.taken_by]
    outbox.tell(f"{by} suggested a correction: {correction}", to=to, about=minutes, must_act=has_left, by=by)


def answered(correction, *, by):
    """Tell whoever found something wrong what became of it, unless they have left. If it's accepted, everyone who got
    the minutes hears of it."""
    to = who_may_see(correction.minutes.meeting, [correction.made_by])
    what = "accepted your correction" if correction.accepted_at else f"left the minutes as they are: {correction.reply}"
    outbox.tell(f"{by} {what}", to=to, about=correction.minutes, by=by)
    if correction.accepted_at:
        others = set(who_is_told(correction.minutes.meeting)) - {correction.made_by}
        outbox.tell(f"A correction was added: {correction}", to=others, about=correction.minutes, by=by)
