"""Ask schools which dates suit them, answer, and choose one."""

from datetime import timedelta

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history, members
from clusters.models import Group
from common import dates
from common.facts import simple_fields
from common.wording import cut, listed
from meetings import actions as meetings
from meetings.answers.models import FRESH
from meetings.invited import school_counted_in
from meetings.models import Answer, Meeting, Poll, PollAnswer, PollDate
from meetings.polls import emails
from meetings.polls.grid import Grid
from outbox import actions as outbox

MOST_DATES = 10
LATEST = timedelta(days=366)
"""So far ahead a school can suggest a date."""
REMIND_BEFORE = timedelta(hours=39)  # at 9 in the morning of the day before the last
CARRIED_OVER = {PollAnswer.Choice.YES: Answer.Choice.COMING, PollAnswer.Choice.NO: Answer.Choice.CANT_COME}
"""What an answer to the date that is chosen means for the meeting. "If need be" isn't among them: such a school has to
rearrange something first, so it is asked whether it could."""


@transaction.atomic
def ask(meeting, *, times, answer_by, agenda=(), by):
    """Ask the schools of the group of `meeting`, which isn't saved, which of the `times` suit them: (start, end) each.
    All of them suit the school of whoever asks.

    Raises ValidationError for times that have gone, for a last day to answer that has gone or isn't before the first
    date, for a closed group and for a host school from outside it.
    """
    group = Group.objects.lock_open(meeting.group)
    first = min((dates.in_london(start).date() for start, _ in times), default=None)
    if not 2 <= len(times) <= MOST_DATES:
        raise ValidationError({"day": f"Choose from 2 to {MOST_DATES} days"})
    if any(start <= timezone.now() for start, _ in times):
        raise ValidationError({"day": "The meeting must start in the future"})
    if answer_by < timezone.localdate():
        raise ValidationError({"answer_by": "The last day to answer must be today or later"})
    if answer_by >= first:
        raise ValidationError({"answer_by": f"Schools must answer before the first date, {dates.near_day(first)}"})
    if meeting.host_school:
        members.refuse_outsiders(group, [meeting.host_school], field="host_school")
    closes_at = dates.midnight(answer_by + timedelta(days=1))
    remind_at = closes_at - REMIND_BEFORE
    poll = Poll.objects.create(
        group=group,
        title=meeting.title,
        host_school=meeting.host_school,
        place=meeting.place,
        facts={name: getattr(meeting, name) for name in simple_fields(Meeting)},
        agenda=list(agenda),
        asked_by=by,
        closes_at=closes_at,
        remind_at=remind_at if remind_at > timezone.now() else None,
    )
    now = timezone.now()
    offered = PollDate.objects.bulk_create(
        PollDate(poll=poll, starts_at=start, ends_at=end, offered_at=now) for start, end in sorted(times)
    )
    _count_in(offered, by)
    history.record(f"asked which dates suit the schools for “{poll}”", by=by, group=group, about=poll)
    emails.asked(poll, by=by)
    return poll


@transaction.atomic
def answer(date, school, *, choice, by):
    """Keep whether `date` suits `school`, in place of what it answered before. Whoever asked is told once every school
    has answered every date. Raises ValidationError once the poll has closed."""
    poll = _locked_open(date.poll)
    if choice not in PollAnswer.Choice.values:
        raise ValidationError("Choose yes, if need be or no.")
    given = {"choice": choice, "given_by": by, "given_at": timezone.now()}
    PollAnswer.objects.update_or_create(date=date, school=school, defaults=given)
    if not poll.told_at and not Grid(poll).waiting:
        _tell(poll)


@transaction.atomic
def say_all_suit(poll, school, *, seen, by):
    """Say yes to every date for `school`. Raises ValidationError unless the number of dates is the one `seen`, if it
    has said anything else of one, and once the poll has closed."""
    poll = _locked_open(poll)
    if seen != str(poll.dates.to_answer().count()):
        raise ValidationError("The dates have just changed, so nothing was saved. Please look at them again.")
    if other := _answers_of(school, poll).exclude(choice=PollAnswer.Choice.YES).first():
        raise ValidationError(f"{other.given_by} has just answered for {school.short_name}, so nothing was changed.")
    for date in poll.dates.to_answer():
        answer(date, school, choice=PollAnswer.Choice.YES, by=by)


@transaction.atomic
def undo(poll, school, *, by):
    """Take back what `by` has just answered for `school`. Raises ValidationError later, and once the poll has
    closed."""
    poll = _locked_open(poll)
    answers = _answers_of(school, poll)
    if answers.exclude(given_by=by, given_at__gt=timezone.now() - FRESH).exists():
        raise ValidationError(f"It’s too late to undo this. You can change each answer on the page of “{poll}”.")
    removed, _ = answers.delete()
    if removed and poll.told_at:
        poll.told_at = None
        poll.save(update_fields=["told_at"])
        emails.undone(poll, school, by=by)


@transaction.atomic
def suggest(poll, school, *, starts_at, by):
    """Suggest another date, as long as the others are, to whoever asked. It suits `school`. Raises ValidationError for
    one that has gone or that was suggested before, and once the poll has closed."""
    poll = _locked_open(poll)
    if starts_at <= timezone.now():
        raise ValidationError({"date": "The meeting must start in the future"})
    if starts_at > timezone.now() + LATEST:
        raise ValidationError({"date": "Suggest a date within a year"})
    if poll.dates.filter(starts_at=starts_at).exists():
        raise ValidationError("That time has already been suggested or offered.")
    first = poll.dates.offered().first()
    date = PollDate(poll=poll, starts_at=starts_at, ends_at=starts_at + (first.ends_at - first.starts_at))
    date.suggested_by = school
    date.save()
    PollAnswer.objects.create(date=date, school=school, choice=PollAnswer.Choice.YES, given_by=by)
    outbox.tell(f"{school.short_name} suggests {date}", to=emails.who_chooses(poll), about=poll, by=by)
    return date


@transaction.atomic
def offer(date, *, by):
    """Ask all schools about a `date` that one of them suggested. Raises ValidationError once it has gone."""
    poll = _locked_open(date.poll)
    if date.has_gone:
        raise ValidationError(f"{date} has passed.")
    if PollDate.objects.filter(pk=date.pk, offered_at=None).update(offered_at=timezone.now()):
        poll.told_at = None
        poll.save(update_fields=["told_at"])
        _count_in([date], by)
        emails.added(poll, date, by=by)


@transaction.atomic
def remind_schools(poll, *, by=None):
    """Ask the schools that haven't answered every date once more, and return how many people are asked. Each gets one
    such email a day."""
    poll = _locked_open(poll)
    if poll.remind_at and poll.remind_at <= timezone.now():
        poll.remind_at = None
        poll.save(update_fields=["remind_at"])
    return emails.please_answer(poll, by=by)


@transaction.atomic
def ask_newcomers(poll):
    """Ask those who came into the group of `poll`, or joined the portal, after the others were asked."""
    poll = Poll.objects.locked(poll)
    if not poll.why_closed:
        emails.asked_later(poll)
        if poll.told_at and Grid(poll).waiting:  # whoever asked hears again once these have answered
            poll.told_at = None
            poll.save(update_fields=["told_at"])


@transaction.atomic
def tell_it_closed(poll):
    """Tell whoever asked that it's time to choose, once."""
    poll = Poll.objects.locked(poll)
    if not poll.told_at and not poll.meeting:
        _tell(poll)


@transaction.atomic
def cancel(poll, *, by):
    """Stop looking for a date. Raises ValidationError once one is chosen."""
    poll = Poll.objects.locked(poll)
    if poll.meeting:
        raise ValidationError(poll.why_closed)
    if not poll.cancelled_at:
        poll.cancelled_at = timezone.now()
        poll.save(update_fields=["cancelled_at"])
        outbox.withdraw(about=poll)
        history.record(f"stopped looking for a date for “{poll}”", by=by, group=poll.group, about=poll)
        line = f"The dates that were offered on {dates.day(poll.asked_at)} have been withdrawn"
        outbox.tell(line, to=members.who_is_told(poll.group), about=poll, by=by)


@transaction.atomic
def choose(date, *, reason="", by):
    """Book the meeting for `date`, as someone does on the booking page, and return it. What the schools answered
    counts for it, but schools that said "if need be", or have converted since, are asked again.

    A `reason`, which everyone reads, is needed for a date that a school ruled out. Raises ValidationError without it,
    and if a colleague has just chosen another date.
    """
    poll = Poll.objects.locked(date.poll)
    if poll.meeting:
        if poll.meeting.starts_at == date.starts_at:
            return poll.meeting  # a second press
        raise ValidationError(f"{poll.why_closed} To hold the meeting on another day, move it.")
    if poll.cancelled_at or date.has_gone:
        raise ValidationError(poll.why_closed if poll.cancelled_at else "That date has gone. Choose another.")
    of_members = date.answers.filter(school__in=members.member_schools(poll.group))
    answers = list(of_members.select_related("school", "given_by").order_by("school__name"))
    ruled_out = [school.short_name for column in Grid(poll).columns if column.date == date for school in column.no]
    if ruled_out and not reason:
        raise ValidationError({"reason": f"Give a reason for choosing this date, as {listed(ruled_out)} can’t come"})
    meeting = Meeting(
        group=poll.group,
        title=poll.title,
        host_school=poll.host_school,
        place=poll.place,
        starts_at=date.starts_at,
        ends_at=date.ends_at,
        # The poll may come from another release, whose meetings had other fields.
        **{name: poll.facts[name] for name in simple_fields(Meeting) if name in poll.facts},
    )
    if has_lost_host(poll):
        meeting.place = cut(meeting.where_with_postcode, Meeting._meta.get_field("place").max_length)
        meeting.host_school = None
    poll.chosen_by, poll.reason = by, reason
    meeting.poll = poll
    outbox.withdraw(about=poll)
    said = {each.school: (CARRIED_OVER[each.choice], each.given_by) for each in answers if each.choice in CARRIED_OVER}
    meetings.schedule(meeting, agenda=poll.agenda, said=said, by=by)
    poll.meeting = meeting
    poll.save()
    return meeting


def has_lost_host(poll):
    """Whether its host school has left the group since. It's then only the meeting's place."""
    return bool(poll.host_school) and poll.host_school not in members.member_schools(poll.group)


def _locked_open(poll):
    poll = Poll.objects.locked(poll)
    if poll.why_closed:
        raise ValidationError(poll.why_closed)
    return poll


def _answers_of(school, poll):
    """Without its yes to a date that it has only suggested."""
    return PollAnswer.objects.filter(date__in=poll.dates.to_answer(), school=school)


def _tell(poll):
    poll.told_at = timezone.now()
    poll.save(update_fields=["told_at"])
    emails.time_to_choose(poll)


def _count_in(offered, person):
    """The dates suit the school of `person`, who offers them."""
    if school := school_counted_in(offered[0].poll.group_id, person):
        PollAnswer.objects.bulk_create(
            [PollAnswer(date=date, school_id=school, choice="yes", given_by=person) for date in offered],
            ignore_conflicts=True,
        )
