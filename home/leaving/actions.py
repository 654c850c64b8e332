"""Someone leaves a school: their job there ends, and what they do for its groups goes to others."""

from django.db import transaction
from django.utils import timezone

from clusters import leaving, members
from clusters.models import Group, Post
from clusters.people import actions as people
from clusters.people import emails
from clusters.periods import TIME_TO_ACCEPT
from clusters.permissions.table import Job, Permission
from meetings.followups import actions as followups
from meetings.invited import who_runs
from meetings.minutes import actions as minutes
from meetings.models import Followup
from outbox import actions as outbox
from resources.models import SharedPerson
from resources.staff import actions as staff


def followups_left_by(post):
    """The open actions of the person of `post` in groups that they leave with it, except those that are due while
    another job still keeps them there."""
    open_ = Followup.objects.announced().open().filter(owner=post.user_id)
    left = open_.filter(meeting__group__in=leaving.groups_left_with(post)).select_related("meeting__group")
    return [each for each in left if not _is_due_before(each, leaving.other_jobs_end_on(each.meeting.group, post))]


def _is_due_before(followup, day):
    return bool(followup.due_on and day) and timezone.localdate() <= followup.due_on < day


@transaction.atomic
def leave(post, *, ends_on, successors, owners, next_name="", next_email="", note=None, by):
    """End `post` at a school. `successors` is {post in a group: who is asked to take it over}, `owners` {action: who
    does it instead}. Whoever runs the meeting hears of the other actions, which `by` may not pass on.

    Whoever may invite head teachers invites the next one by this; others suggest one to those who may."""
    # What the steps below lock, in the order of tests/locks.py.
    list(SharedPerson.objects.of_person(post.user_id).order_by("pk").select_for_update(no_key=True))
    list(Group.objects.locked().filter(pk__in=leaving.groups_left_with(post)))
    for followup, owner in owners.items():
        followups.pass_on(followup, owner=owner, by=by)
    for followup in followups_left_by(post):
        _ask_for_new_owner(followup, post, by=by)
    offices = {office: office.ends_on for office in leaving.offices_that_end_with(post)}
    people.leave(post, ends_on=ends_on, successors=successors, note=note, by=by)
    post.refresh_from_db(fields=["ends_on"])
    for office, before in offices.items():
        office.refresh_from_db(fields=["starts_on", "ends_on"])
        if office.ends_on != before and not office.successors.not_ended().exists():
            verb = "have left" if post.is_over else "are leaving"
            emails.ended_with_job(office, because=f"they {verb} {post.school}", by=by)
    for group in leaving.groups_left_with(post):
        minutes.release(post.user, group, since=leaving.gone_from(group, post))
    for group in leaving.seats_lost_with(post):
        minutes.release(post.user, group, since=post.ends_on)
    staff.stop_with_job(post.user, post.school, ends_on=ends_on, by=by)
    if next_email and by.has_perm(Permission.LEADER_INVITE, post.school):
        people.offer(post.school, job=Job.HEAD, email=next_email, name=next_name, starts_on=ends_on, by=by)
    elif next_email:
        emails.successor_suggested(post, next_name, next_email, by=by)


def _ask_for_new_owner(followup, post, *, by):
    """Ask the others who run the group and can pass `followup` on or, if there are none, the officers."""
    others = set(who_runs(followup.meeting)) - {post.user}
    to = [person for person in others if person.has_perm(Permission.FOLLOWUP_ANSWER, followup)]
    to = to or members.officers_of(followup.meeting.group.authority)
    line = f"{post.user} is leaving {post.school}. Choose who does this instead"
    outbox.take_back(line, about=followup)  # the leaving may have been saved before
    outbox.tell(line, to=to, about=followup, must_act=True, by=by)


@transaction.atomic
def end(post, *, leaves_nobody=False, by):
    """End `post` in a group or at a council today. Whoever is then out of the group no longer takes its notes."""
    if post.authority_id and post.accepted_at:
        _leave_council(post, by=by)
        return
    people.end(post, leaves_nobody=leaves_nobody, by=by)
    if post.group_id:
        _release_minutes(post)


def _leave_council(post, *, by):
    """End `post`, and what its person does in the council's groups because of it."""
    offices = list(leaving.offices_that_end_with(post))
    people.leave(post, successors={}, by=by)
    for office in offices:
        office.refresh_from_db(fields=["starts_on", "ends_on"])
        if office.is_over:
            _release_minutes(office)
            emails.ended_with_job(office, because="their role at the council has ended", by=by)


def _release_minutes(office):
    if office.user not in members.who_is_told(office.group):
        minutes.release(office.user, office.group, since=timezone.localdate())


@transaction.atomic
def end_after_closure(office):
    """Warn that `office`, a job in a group, will end because its person's school has closed, and end it four weeks
    later. If the register was wrong, or they have a new school by then, it goes on. A second run does nothing."""
    group = Group.objects.locked().get(pk=office.group_id)
    office, today = Post.objects.locked(office), timezone.localdate()
    if not office.is_held:
        return
    school = None if group.is_closed else leaving.closed_school_of(office)
    if not school:
        Post.objects.filter(pk=office.pk).exclude(lapses_on=None).update(lapses_on=None)
    elif not office.lapses_on:
        office.lapses_on = today + TIME_TO_ACCEPT
        office.save(update_fields=["lapses_on"])
        if not office.is_given_up_by(office.lapses_on):
            emails.lapses(office, school)
    elif office.lapses_on <= today:
        end(office, leaves_nobody=True, by=None)
        office.refresh_from_db(fields=["ends_on"])
        emails.ended_with_job(office, because=f"{school} has closed", by=None)


@transaction.atomic
def write_note(post, *, note):
    """Keep what the next person who has the job of `post` should know. It stays out of the school's history:
    colleagues may not know yet that someone is leaving."""
    post = Post.objects.locked(post)
    post.note = note
    post.save(update_fields=["note"])
