"""What can be done with posts: invite people to them, accept or decline, hand over, end.

A post counts once its person accepts it, and nobody appoints themselves.
"""

from datetime import timedelta

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from accounts import actions as accounts
from clusters import history, leaving, members
from clusters.models import Group, LocalAuthority, Post
from clusters.people import emails
from clusters.periods import TIME_TO_ACCEPT, oldest_to_accept
from clusters.permissions.table import ACCOUNTABLE, Job, Permission
from common import constraints, dates
from outbox import actions as outbox

IN_CHARGE = (Job.HEAD, Job.CHAIR_OF_GOVERNORS, Job.CHAIR, Job.ORGANISER, Job.OFFICER)
RESEND_AFTER = timedelta(minutes=1)
NOT_YOURSELF = "You can’t appoint yourself. Ask a colleague who can, or the governance officer."


@transaction.atomic
def offer(
    place, *, job, email, name, starts_on=None, ends_on=None, notice_at=None, category="", for_group=None, by=None
):
    """Invite the person at `email` to do `job` at `place`, a School, a Group or a LocalAuthority, from the day
    `starts_on` (today) and before the day `ends_on`; return the Post. `category` says what type of governor they are.
    `notice_at` is for someone who moves across from a school that they have already said they’re leaving. `for_group`
    is the group for which a partner's leader is invited.

    Raises ValidationError for a closed place or account, for a job that the person has already, and for `by`. Only an
    officer puts a head teacher beside another: a chair of governors invites the next one.
    """
    if place.is_closed:
        raise ValidationError(f"{place} is closed, so nobody can be given a role there.")
    post = Post.at(place, job=job, starts_on=starts_on or timezone.localdate(), ends_on=ends_on, category=category)
    if other := _heads_in_the_way(post, by=by).first():
        problem = f"is {post.job_in_text} on this day. Choose a later one, or ask an officer"
        if other.starts_on > post.starts_on:
            day = dates.day(other.starts_on)
            problem = f"becomes {post.job_in_text} on {day}. Ask an officer about the time before"
        raise ValidationError({"starts_on": f"{other.user} {problem}"})
    post.user, post.name, post.notice_at = accounts.person_at(email, name), name.strip(), notice_at
    return _offer(post, for_group=for_group, by=by)


@transaction.atomic
def offer_all(school, invitations, *, by):
    """Invite several people to posts at `school`, or nobody. Each of `invitations` is what `offer` takes."""
    return [offer(school, **each, by=by) for each in invitations]


@transaction.atomic
def set_jobs(authority, jobs, *, by):
    """Let people at the schools of `authority` have `jobs` besides those that every school has. Whoever has one that is
    taken away keeps it."""
    if jobs != authority.added_jobs:
        authority.added_jobs = jobs
        authority.save(update_fields=["added_jobs"])
        text = f"changed the other roles at schools: {', '.join(jobs) or 'none'}"
        history.record(text, by=by, authority=authority, about=authority)


@transaction.atomic
def hand_over(post, to, *, note="", by):
    """Offer the group's `post` to the person `to`, who takes it over by accepting; return the offered Post.

    Raises ValidationError if it isn't held today or is on offer already, and for someone from outside the group.
    """
    post = Post.objects.locked(post)
    _refuse_unless_passes(post, to)
    expired = post.successors.offered().filter(offered_at__lt=oldest_to_accept())
    expired.update(ends_on=timezone.localdate())
    offered = _offer(Post(user=to, group=post.group, job=post.job, replaces=post, note=note), by=by)
    if by != post.user:
        emails.handed_over_for_you(offered, by=by)
    return offered


@transaction.atomic
def found(group, *, by):
    """Make `by`, who starts the new `group`, its organiser: until they leave, if they have given notice."""
    post = Post(group=group, user=by, job=Job.ORGANISER, accepted_at=timezone.now())
    until = f", until {dates.day(post.last_day)}" if _end_with_job(post) else ""
    constraints.save(post)
    _record(f"started the group as its organiser{until}", post, by=by)
    return post


@transaction.atomic
def accept(post, *, by):
    """Let `post`, which `by` was offered, count from now on; return it. Accepted twice, it is accepted once. A post
    that it replaces ends today. One in a group ends with the job at a school that its person is leaving.

    Raises ValidationError once it was withdrawn, has expired or is over, if whoever offered it no longer could, or if
    it can't be handed over any more.
    """
    former = Post.objects.locked(post.replaces) if post.replaces_id else None
    post = Post.objects.locked(post)
    if post.accepted_at:
        return post
    if problem := post.problem or members.why_not_in_force(post):
        raise ValidationError(problem)
    if is_overtaken(post):
        raise ValidationError(f"Someone else is now {post.title}. Ask the governance officer to invite you.")
    if former and former.is_given_up_by(post.starts_on):
        if refusal := why_outside(post):
            raise ValidationError(refusal)
        _refuse_second_successor(former)
        post.starts_on = max(post.starts_on, timezone.localdate())
    elif former:
        _refuse_unless_passes(former, post.user)
        someone_follows = former.successors.accepted().not_ended().exists()
        post.ends_on = former.ends_on if someone_follows else None
        post.starts_on = former.ends_on = timezone.localdate()
        former.save(update_fields=["ends_on"])
    post.accepted_at = timezone.now()
    is_cut_short = post.group_id and _end_with_job(post)
    post.save()
    outbox.withdraw(about=post)
    until = f", until {dates.day(post.last_day)}" if is_cut_short else ""
    if former:
        _record(f"took over as {post.title} from {former.user}{until}", post, by=by)
        emails.handed_over(post, f"{post.user} {post.news}, in place of {former.user}{until}", by=by)
    else:
        _record(f"accepted the role of {post.title}{until}", post, by=by)
    if post.job in {Job.ORGANISER, Job.CLUSTER_SBM}:
        emails.manager_joined(post, by=by)
    if post.authority_id:
        emails.joined_council(post, by=by)
    if post.job in ACCOUNTABLE:
        emails.leader_joined(post, members.leaders_of(post.school), by=by)
    if post.job in {Job.CHAIR_OF_GOVERNORS, Job.GOVERNORS_CLERK}:
        emails.shares_role(post)
    return post


def _end_with_job(post):
    """Let `post`, in a group, end when its person leaves its schools or council, as if they had accepted it before
    giving notice. Returns whether that shortens it. Raises ValidationError if no day would be left."""
    gone, place = leaving.end_of_offer(post)
    if not gone or (post.ends_on and post.ends_on <= gone):
        return False
    if gone <= max(post.starts_on, timezone.localdate()):
        raise ValidationError(
            f"This invitation ends with your job at {place}. After that, {post.group} can invite you again."
        )
    post.ends_on, post.term_told_on, post.notice_at = gone, gone, timezone.now()
    return True


@transaction.atomic
def decline(post, *, by):
    """Turn down `post`, which `by` was offered, and tell whoever offered it. Raises ValidationError once it was
    accepted, was withdrawn or is over."""
    post = _withdrawn(post)
    _record(f"took back the invitation of {post.holder}, who declined to be {post.title}", post, by=None)
    emails.declined(post, by=by)


@transaction.atomic
def withdraw(post, *, by):
    """Take back the offer of `post`. Raises ValidationError once it was accepted, or if it has ended."""
    post = _withdrawn(post)
    _record(f"withdrew the invitation of {post.holder} to be {post.title}", post, by=by)
    if post.replaces:
        line = f"{by or 'The portal'} withdrew the offer to {post.user} to become {post.title}"
        emails.handed_over(post, line, by=by)


@transaction.atomic
def resend(post, *, by):
    """Invite the person of `post` again. Links sent for it before stop working.

    Raises ValidationError once it was accepted, if it has ended, within a minute of the last invitation, and unless
    `by` could make the offer themselves.
    """
    post = Post.objects.locked(post)
    _refuse_unless_offered(post)
    if refusal := why_not_resent(post, by=by):
        raise ValidationError(refusal)
    if post.offered_at > timezone.now() - RESEND_AFTER:
        raise ValidationError(f"An invitation was sent to {post.holder} less than a minute ago.")
    if other := _heads_in_the_way(post, by=by).first():
        raise ValidationError(f"{other.user} is {post.title}. Only the governance officer can invite another one.")
    _withdraw_links(post)
    post.offered_at, post.offered_by = timezone.now(), by
    post.save(update_fields=["offered_at", "offered_by"])
    _record(f"invited {post.holder} again to be {post.title}", post, by=by)
    _invite(post, by=by)


@transaction.atomic
def renew(post):
    """Begin the time to accept `post` again, for a link that is passed on by hand; return it."""
    post.offered_at = timezone.now()
    post.save(update_fields=["offered_at"])
    _record(f"invited {post.holder} again to be {post.title}", post, by=None)
    return post


def why_not_resent(post, *, by):
    """Why `by` can't invite the person of `post` again; empty if they can."""
    if post.group and post.group.is_closed:
        return post.problem
    if by == post.user:
        return NOT_YOURSELF
    return "" if members.may_give(by, post) else "You can’t give this role. Ask the governance officer."


@transaction.atomic
def end(post, *, ends_on=None, leaves_nobody=False, next_terms=(), by):
    """End `post`: `ends_on` (today) is the first day on which the person no longer has the job, and they are told.
    The email also names the `next_terms` that were called off with it.

    One that was not accepted is withdrawn instead. Raises ValidationError if it ended, or ends by that day, already;
    and if its group would have no organiser, unless `leaves_nobody` says that an officer means it."""
    # So that of two last organisers or officers only one can leave.
    if post.group_id:
        Group.objects.locked().get(pk=post.group_id)
    elif post.authority_id:
        LocalAuthority.objects.select_for_update(no_key=True).get(pk=post.authority_id)
    post = Post.objects.locked(post)
    if not post.accepted_at:
        withdraw(post, by=by)
        return
    ends_on = max(ends_on or timezone.localdate(), post.starts_on)
    if post.ends_on and post.ends_on <= ends_on:
        raise ValidationError(already_ended(post))
    if post.job == Job.OFFICER and list(members.officers_of(post.authority)) == [post.user]:
        who_is = "You’re" if post.user == by else f"{post.user} is"
        raise ValidationError(f"{who_is} the last governance officer. Invite another one first.")
    if (needed := leaving.why_organiser_is_needed(post, reader=by)) and not leaves_nobody:
        raise ValidationError(
            f"{needed} Hand over, or appoint another organiser first. "
            "Only a governance officer can leave the group without one."
        )
    is_called_off = post.is_to_come and ends_on == post.starts_on
    _stop(post, ends_on, by=by)
    emails.ended(post, is_called_off=is_called_off, next_terms=next_terms, by=by)


@transaction.atomic
def leave(post, *, successors, ends_on=None, note=None, by):
    """End `post` at a school or council, as `end` does, and what its person does in groups because of it: that day, or
    from when they leave their last school in the group. Whoever leaves before a conversion doesn't move across.

    `successors` is {post in a group: who is asked to take it over}; `note` is for the next person at the school. Nobody
    loses a day over an answer: until someone accepts, the group's other organisers and the governance officers look
    after it."""
    if post.authority_id:
        LocalAuthority.objects.select_for_update(no_key=True).get(pk=post.authority_id)
    list(Group.objects.locked().filter(pk__in=post.user.posts.not_ended().values("group")).order_by("pk"))
    tomorrow = timezone.localdate() + timedelta(days=1)  # whoever leaves today has worked today
    moves = Post.objects.that_follow(post).filter(starts_on__gt=max(ends_on or tomorrow, tomorrow))
    next_terms = list(leaving.next_terms(post))
    for each in next_terms:
        _call_off(each, by=by)
    for each in moves:
        end(each, by=by)
    offices = list(leaving.offices_that_end_with(post))
    is_saved = ends_on and ends_on > timezone.localdate() and Post.objects.locked(post).ends_on == ends_on
    if is_saved:  # only the note or the successors change, or a governor leaves when their term ends
        if Post.objects.filter(pk=post.pk, notice_at=None).update(notice_at=timezone.now()):
            emails.ended(post, next_terms=next_terms, by=by)
    else:
        end(post, ends_on=ends_on, next_terms=next_terms, by=by)
    post = Post.objects.locked(post)
    if note is not None:
        post.note = note
        post.save(update_fields=["note"])
    for office in offices:
        office = Post.objects.locked(office)
        gone = leaving.gone_from(office.group, post)
        day = min(gone, office.ends_on or gone)
        if office.ends_on == day and office not in successors:
            continue
        day = max(day, office.starts_on)
        _stop(office, day, keeps_successor=office not in successors, by=by)
        if to := successors.get(office):
            _refuse_outsider(office.group, to)
            _refuse_second_successor(office)
            _offer(Post(user=to, group=office.group, job=office.job, starts_on=day, replaces=office), by=by)


def _call_off(term, *, by):
    """End `term` before it begins, without an email of its own. `term` itself keeps its first day."""
    term = Post.objects.locked(term)
    if not term.accepted_at:
        withdraw(term, by=by)
    elif not term.is_over:
        _stop(term, term.starts_on, by=by)


def _stop(post, ends_on, *, keeps_successor=False, by):
    """With `keeps_successor`, whoever has agreed to take over, or was asked to by `by`, follows on the new day."""
    post.ends_on = post.term_told_on = ends_on  # whoever resigns needs no email that a term of office ends
    if post.is_to_come and ends_on == post.starts_on:  # it never begins, so it's over today
        post.starts_on = post.ends_on = post.term_told_on = timezone.localdate()
    post.notice_at = timezone.now()
    post.full_clean()
    post.save(update_fields=["starts_on", "ends_on", "term_told_on", "notice_at"])
    what = "left" if by == post.user else f"removed {post.user}"
    _record(f"{what} as {post.title} from {dates.day(post.ends_on)}", post, by=by)
    for each in _offers_that_end_with(post):
        withdraw(each, by=by)
    for each in post.successors.offered():
        if not (keeps_successor and each.offered_by == by):
            withdraw(each, by=by)
    if keeps_successor:
        for each in post.successors.not_ended().filter(starts_on__gt=ends_on):
            _begin_earlier(each, ends_on, by=by)


def _offers_that_end_with(post):
    """What the person of `post` offered others at the same place rested on their word. It stands if it expires before
    they leave, or if they stay in charge there. An offer to take over from them goes with the post that it's for."""
    place = {"school": post.school, "group": post.group, "authority": post.authority}
    expiry = timezone.localdate() + TIME_TO_ACCEPT
    in_charge = Post.objects.on(expiry).accepted().filter(user=post.user, job__in=IN_CHARGE, **place)
    if post.ends_on > expiry or in_charge.exists():
        return []
    return Post.objects.offered().filter(offered_by=post.user, **place).exclude(replaces__user=post.user)


def _begin_earlier(post, day, *, by):
    """Let `post` begin on `day`, unless its person has the same job then anyway."""
    same = Post.objects.filter(user=post.user, group=post.group, job=post.job, ends_on__gt=day).exclude(pk=post.pk)
    if not same.exists():
        post.starts_on = day
        post.save(update_fields=["starts_on"])
        emails.begins_earlier(post, by=by)


def is_overtaken(post):
    """Whether someone else has become head teacher since `post` was offered, so that it can't be accepted."""
    return _heads_in_the_way(post, by=post.offered_by).filter(accepted_at__gte=post.offered_at).exists()


def _heads_in_the_way(post, *, by):
    """The posts of other head teachers, beside whom `by` may not put `post`."""
    if post.job != Job.HEAD or not by or by.has_perm(Permission.AREA_RUN, post.school.authority):
        return Post.objects.none()
    return Post.objects.accepted().filter(Q(ends_on=None) | Q(ends_on__gt=post.starts_on)).beside(post)


def _offer(post, *, for_group=None, by):
    if post.user == by:
        raise ValidationError(NOT_YOURSELF)
    if Post.objects.just_withdrawn(since=timezone.now() - RESEND_AFTER).filter(user=post.user).exists():
        raise ValidationError(
            f"An invitation was sent to {post.user.email} less than a minute ago. Try again in a minute."
        )
    post.offered_by = by
    constraints.save(post)
    _record(f"invited {post.holder} to be {post.title}", post, by=by)
    _invite(post, for_group=for_group, by=by)
    return post


def _invite(post, *, for_group=None, by):
    """Email the person of `post`; someone who has not joined gets a link to create their account."""
    person = post.user
    _, token = accounts.invite(person.email, person.name, purpose=post.title, about=post, by=by)
    emails.invitation(post, token=token, for_group=for_group, by=by)


def _withdrawn(post):
    """`post`, whose offer ends with this. One that was to begin later is over today too."""
    post = Post.objects.locked(post)
    _refuse_unless_offered(post)
    _withdraw_links(post)
    post.ends_on = timezone.localdate()
    post.starts_on = min(post.starts_on, post.ends_on)
    post.save(update_fields=["starts_on", "ends_on"])
    return post


def _withdraw_links(post):
    for invitation in post.user.invitations.unanswered(post):
        accounts.withdraw(invitation)
    outbox.withdraw(about=post)


def _refuse_unless_offered(post):
    if post.is_over:
        raise ValidationError(already_ended(post))
    if post.accepted_at:
        raise ValidationError(f"{post.holder} has already accepted, and is {post.title}.")


def _refuse_unless_passes(post, to):
    """Refuse to hand `post` over to the person `to` unless it is held today and they belong to the group."""
    if post.group.why_closed:
        raise ValidationError(post.group.why_closed)
    if not post.is_held:
        raise ValidationError(f"{post.user} isn’t {post.title} today, so nobody can take over.")
    _refuse_outsider(post.group, to)


def _refuse_second_successor(post):
    if taken := post.successors.accepted().not_ended().first():
        raise ValidationError(f"{taken.user} has already agreed to take over as {post.title}.")


def why_outside(post):
    """Says so if whoever was offered `post` has left its group, and won't be at one of its schools by then."""
    day = max(post.starts_on, timezone.localdate())
    then = post.user.posts.on(day).accepted().filter(school__in=members.member_schools(post.group, day))
    if members.people_near(post.group).filter(pk=post.user_id).exists() or then.exists():
        return ""
    return f"You’re no longer at a school in {post.group}. If you’ve been invited to one, accept that first."


def _refuse_outsider(group, to):
    if not members.people_near(group).filter(pk=to.pk).exists():
        raise ValidationError(
            f"{to} can’t take over: choose someone who has joined and is in {group} or works at one of its schools."
        )


def already_ended(post):
    """What someone reads who would change `post`, which is over or has its last day."""
    if not post.accepted_at:
        return f"This invitation to be {post.title} is no longer open."
    if post.is_over:
        return f"{post.user} is no longer {post.title}: it ended on {dates.day(post.ends_on)}."
    last_day = f"{post.user}’s last day as {post.title} is already {dates.day(post.last_day)}"
    if post.has_term:
        return f"{last_day}. If they’re staying longer, renew their term."
    return f"{last_day}. To stay longer, they need a new invitation from the day after."


def _record(text, post, *, by):
    history.record(text, by=by, about=post, school=post.school, group=post.group, authority=post.authority)
