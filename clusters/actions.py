"""What can be done with groups: make, change, close and reopen them; put schools in, invite them, take them out."""

from dataclasses import dataclass, field
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import F, Q
from django.utils import timezone
from django.utils.text import slugify

from clusters import emails, history, leaving, members
from clusters.grants import actions as grants
from clusters.models import Group, LocalAuthority, Membership, School, SchoolInvitation, Succession
from clusters.periods import TIME_TO_ACCEPT
from clusters.permissions.roles import roles_of
from clusters.permissions.table import Job, Permission, Role
from clusters.requests import actions as requests
from common import constraints, dates, editing
from common.wording import count
from outbox import actions as outbox


def lock_addresses():
    """Let whoever else makes a group wait until the transaction ends: all authorities share the addresses of groups."""
    list(LocalAuthority.objects.select_for_update(no_key=True).order_by("pk"))


@transaction.atomic
def create(group, *, by):
    """Make `group`, a Group without an address yet. Raises ValidationError for a name that is taken."""
    lock_addresses()
    if closed := Group.objects.of_authority(group.authority).closed().filter(name__iexact=group.name).first():
        said = f"“{closed}” is a group that has closed. Choose another name, or ask a governance officer to reopen it."
        raise ValidationError(said, code="name")
    stem = slugify(group.name)[:120] or "group"
    taken = set(Group.objects.filter(slug__startswith=stem).values_list("slug", flat=True))
    candidates = [stem, *(f"{stem}-{number}" for number in range(2, len(taken) + 2))]
    group.slug = next(slug for slug in candidates if slug not in taken)
    constraints.save(group)
    history.record(f"made the {group.get_kind_display().lower()} “{group}”", by=by, group=group, about=group)
    return group


@transaction.atomic
def establish(group, *, with_schools, asked=None, by):
    """Make the governor group `group`; with `with_schools`, put the schools of its cluster in it from today. Whoever
    asked for it is told.

    `asked` is the request that an officer answers with it: then the people of the cluster are told too, and it raises
    ValidationError once another officer has decided.
    """
    cluster = group.matched_cluster
    if asked:
        requests.refuse_if_decided(asked)
    create(group, by=by)
    if asked:
        Group.objects.lock_open(cluster)
        requests.refuse_if_decided(asked)  # again, now that nobody else can decide it
        emails.group_established(group, members.who_is_told(cluster), by=by)
    if asked or (cluster and group.state != Group.State.PROPOSED):
        requests.answer_with(group, by=by)
    if cluster and with_schools:
        put_in(group, members.member_schools(cluster).not_closed(), starts_on=timezone.localdate(), by=by)
        _copy_moves(cluster, group, by=by)
    return group


def _copy_moves(cluster, group, *, by):
    """Let schools that are due to join or leave `cluster`, such as academies, join or leave the new `group` too."""
    today, links = timezone.localdate(), Succession.objects.confirmed().filter(successor__authority=group.authority_id)
    planned = cluster.memberships.of_schools().not_ended().not_called_off().select_related("school")
    for each in planned.exclude(school__status=School.Status.CLOSED).order_by("starts_on", "pk"):
        if each.is_to_come and links.filter(successor=each.school).exists():
            group.memberships.create(school=each.school, starts_on=each.starts_on)
            text = f"put {each.school} into {group} from {dates.short_day(each.starts_on)}, when it joins {cluster}"
            history.record(text, by=by, group=group, school=each.school)
        elif each.is_to_come:
            put_in(group, [each.school], starts_on=each.starts_on, by=by)
        same = group.memberships.filter(school=each.school, starts_on=max(each.starts_on, today))
        end = {name: getattr(each, name) for name in ("ends_on", "would_end_on", "ended_with_school")}
        if each.ends_on and same.update(**end):
            text = f"took {each.school} out of {group} from {dates.short_day(each.ends_on)}, when it leaves {cluster}"
            history.record(text, by=by, group=group, school=each.school)


@transaction.atomic
def change(group, *, seen, by):
    """Save what was changed on `group` since its version `seen`. Whoever asked for a governor group for the cluster
    that it is now matched to is told. Raises ValidationError, or editing.Overtaken."""
    # Names and matched clusters are taken once in an authority, so its groups wait for each other here.
    LocalAuthority.objects.select_for_update(no_key=True).get(pk=group.authority_id)
    stored = editing.claim(group, seen=seen)
    changed = [
        str(field.verbose_name)
        for field in group._meta.concrete_fields
        if field.name != "version" and getattr(group, field.attname) != getattr(stored, field.attname)
    ]
    if not changed:
        return group
    if set(group.seats) - set(stored.seats):
        group.seats_added_on = timezone.localdate()
    constraints.save(group)
    history.record(f"changed the group’s {', '.join(changed)}", by=by, group=group, about=group)
    for news in _news_for_members(group, stored):
        outbox.tell(f"{by} {news}", to=members.who_is_told(group), about=group, by=by)
    if set(stored.seats) - set(group.seats):
        _tell_who_has_no_seat(group, stored, by=by)
    if stored.matched_cluster_id not in (None, group.matched_cluster_id):
        grants.end_between(group, stored.matched_cluster, by=by)
    if group.matched_cluster and group.state != Group.State.PROPOSED:
        requests.answer_with(group, by=by)
    return group


def _tell_who_has_no_seat(group, before, *, by):
    gone = set(members.who_is_told(before)) - set(members.who_is_told(group))
    line = f"{by} changed who its members are, so you’re no longer one. Now: {group.seats_in_text}"
    outbox.tell(line, to=gone, about=group, must_act=True, by=by)


def _news_for_members(group, before):
    if set(group.seats) - set(before.seats):
        yield f"added members, who can read its earlier meetings and documents too. Now: {group.seats_in_text}"
    if group.profile != before.profile:
        yield f"changed the rules that it follows. Now: {group.get_profile_display()}"
    if group.constitution != before.constitution:
        yield "changed the constitution"


@transaction.atomic
def use(group, features, *, by):
    """Let `features` be what `group` uses, and nothing else. What it has on record stays."""
    Group.objects.lock_open(group)
    Group.objects.filter(pk=group.pk).update(features=features, version=F("version") + 1)
    names = ", ".join(features) or "nothing"
    history.record(f"chose what the group uses: {names}", by=by, group=group, about=group)


@transaction.atomic
def close(group, *, reason, by):
    """Close `group` from this moment and tell its people why; memberships, posts and the record stay as they are.
    Returns the group. Raises ValidationError if it is closed."""
    group = Group.objects.lock_open(group)
    group.closed_at, group.version = timezone.now(), group.version + 1
    group.save(update_fields=["closed_at", "version"])
    history.record(f"closed the group: {reason}", by=by, group=group, about=group)
    emails.group_closed(group, reason=reason, by=by)
    return group


@transaction.atomic
def reopen(group, *, by):
    """Open `group` again with the schools and people it has on record, and tell them. Returns the group. Raises
    ValidationError if it is open."""
    group = _locked(group)
    if not group.closed_at:
        raise ValidationError(f"{group} is already open.")
    group.closed_at, group.version = None, group.version + 1
    group.save(update_fields=["closed_at", "version"])
    history.record("opened the group again", by=by, group=group, about=group)
    emails.group_reopened(group, by=by)
    return group


@dataclass(frozen=True)
class Plan:
    """What putting schools in a group from a day does."""

    starts_on: date
    new: list[School] = field(default_factory=list)
    """Those for which whoever does it may agree: they are in it from that day."""
    invited: list[School] = field(default_factory=list)
    """The others, whose own side is asked first."""
    already: list[Membership] = field(default_factory=list)
    """Memberships of those that are in it on that day, or join later."""
    waiting: list[School] = field(default_factory=list)
    """Those that were invited before and have not answered."""
    asked: list[SchoolInvitation] = field(default_factory=list)
    """The last invitations of those that are `new` or `invited`, if they are open or were declined."""

    @property
    def declined(self):
        """The schools among those `new` or `invited` that declined their last invitation."""
        return [each.school for each in self.asked if each.declined_at]

    @property
    def members(self):
        """The schools of `already` that aren't among those `joining_later`."""
        return [each.school for each in self.already if not self._is_later(each)]

    @property
    def joining_later(self):
        """A sentence for each school that was already added from a later day."""
        return [f"{each.school} joins on {dates.day(each.starts_on)}" for each in self.already if self._is_later(each)]

    def _is_later(self, membership):
        return membership.is_to_come and membership.starts_on > self.starts_on

    @property
    def why_nothing_changes(self):
        """For a plan without a `button`."""
        if self.joining_later:
            return f"{'. '.join(self.joining_later)}. For a school to join earlier, remove it and add it again."
        if leaving := [each for each in self.already if each.ends_on and not each.ended_with_school]:
            said = ". ".join(f"{each.school} leaves on {dates.day(each.ends_on)}" for each in leaving)
            return f"{said}. For a school to stay, choose “Keep it after all” in the list of members."
        return "These schools are already members, or have been invited."

    @property
    def button(self):
        """ "Add 5 schools and invite 1 school"; empty if there is nothing to do."""
        add = f"add {count(len(self.new), 'school')}" if self.new else ""
        invite = f"invite {count(len(self.invited), 'school')}" if self.invited else ""
        text = " and ".join(filter(None, [add, invite]))
        return text[:1].upper() + text[1:]

    @property
    def done(self):
        """ "5 schools are added. 1 school is invited." """
        done = [(len(self.new), "added"), (len(self.invited), "invited")]
        said = [
            f"{count(number, 'school')} {'is' if number == 1 else 'are'} {what}." for number, what in done if number
        ]
        return " ".join(said)


def plan(group, schools, *, starts_on, by):
    """The Plan of putting `schools` in `group` from the day `starts_on`."""
    schools = list(dict.fromkeys(schools))
    memberships = Membership.objects.filter(group=group, school__in=schools).for_listing()
    already = list(memberships.filter(Q(ends_on=None) | Q(ends_on__gt=starts_on)))
    invitations = SchoolInvitation.objects.filter(group=group, school__in=schools).for_listing()
    found, latest = Plan(starts_on, already=already), {each.school: each for each in invitations.reverse()}
    staffed = members.with_people([school for school in schools if school.is_partner])
    members_by_then = {membership.school_id for membership in already}
    for school in schools:
        if school.pk in members_by_then:
            continue
        last = latest.get(school)
        is_open = last and not last.problem
        if _may_agree(school, staffed, by=by):
            found.new.append(school)
        else:
            (found.waiting if is_open else found.invited).append(school)
        if last and (last.declined_at or is_open) and school not in found.waiting:
            found.asked.append(last)
    return found


def _may_agree(school, staffed, *, by):
    """Whether `by` may put `school` in a group. A partner isn't the council's: only its leader agrees for it, who may
    have to be found first. While it isn't among those `staffed` by anyone, it takes part by its name alone."""
    if school.is_partner:
        return school.pk not in staffed or leads(school, by)
    return by.has_perm(Permission.SCHOOL_JOIN_GROUP, school)


def leads(school, user):
    """Whether `user` is the head teacher of `school`, whose own word lets its silence count as agreement."""
    return Role.HEAD in roles_of(user).school.get(school.pk, ())


@transaction.atomic
def put_in(group, schools, *, starts_on, by):
    """Put `schools` in `group` from the day `starts_on`: at once where `by` may agree for the school, by an invitation
    where its own side must. Returns the Plan that was carried out. Raises ValidationError for a closed group or
    school."""
    Group.objects.lock_open(group)
    planned = plan(group, schools, starts_on=starts_on, by=by)
    if closed := [str(school) for school in planned.new + planned.invited if school.is_closed]:
        raise ValidationError(f"A closed school can’t be put in a group. Leave out: {', '.join(closed)}.")
    for school in planned.new:
        _add(group, school, starts_on=starts_on, by=by)
    for invitation in planned.asked:
        if invitation.school in planned.new:
            emails.school_added_instead(invitation, starts_on, by=by)
    _invite(group, planned.invited, starts_on=starts_on, by=by)
    return planned


@transaction.atomic
def take_out(membership, *, ends_on, by):
    """Take a member out of its group: `ends_on` is the first day on which it is no longer in. A day to come can be
    brought forward; to stay longer, see `keep_in`. A membership that never began is deleted, and so is that
    of an academy which was to take its place."""
    group = _locked(membership.group)
    try:
        membership.refresh_from_db(fields=["starts_on", "ends_on", "ended_with_school"])
    except Membership.DoesNotExist:
        raise ValidationError(f"{membership.school} has already been removed from the group.") from None
    if membership.ends_on and (membership.is_over or membership.ends_on <= ends_on):
        leaves = f"{membership.school} is already leaving the group on {dates.day(membership.ends_on)}"
        advice = "" if membership.why_not_kept else " To stay longer, it must be kept in the group first."
        raise ValidationError(f"{leaves}.{advice}")
    if ends_on < membership.starts_on:
        raise ValidationError("The end date must be the same as or after the start date.")
    for each in leaving.taking_its_place(membership):
        history.record(f"took {each.school} out of {group} before it joined", by=by, group=group, school=each.school)
        each.delete()
    if any(each.is_to_stay for each in group.school_invitations.unanswered().filter(school=membership.school)):
        stop_inviting(group, membership.school)  # accepting it would now leave a gap
    membership.ends_on, membership.ended_with_school = ends_on, False  # so no successor takes its place
    if membership.is_to_come and ends_on == membership.starts_on:
        membership.delete()
    else:
        constraints.save(membership)
    emails.take_back_school_stays(membership)
    text = f"took {membership.school} out of {group} from {dates.day(ends_on)}"
    history.record(text, by=by, group=group, school=membership.school, about=group)
    if membership.is_over:
        relink_news(membership)


@transaction.atomic
def keep_in(membership, *, by):
    """Let a member that was to leave stay: at once where `by` may agree for it, or else by an invitation. Raises
    ValidationError if its `why_not_kept` says so."""
    group = Group.objects.lock_open(membership.group)
    membership.refresh_from_db(fields=["ends_on", "ended_with_school"])
    if membership.why_not_kept:
        raise ValidationError(membership.why_not_kept)
    put_in(group, [membership.school], starts_on=membership.ends_on, by=by)


@transaction.atomic
def relink_news(membership):
    """Now that `membership` is over, link waiting news that its school's people can't open to the group's page."""
    emails.relink_news(membership.group, [membership.school])


@transaction.atomic
def leave(membership, *, ends_on, by):
    """Take a school out of its group as `take_out` does, and tell the organisers and the school's people."""
    seated = members.seated_posts(membership.group, schools=[membership.school])[membership.school]
    take_out(membership, ends_on=ends_on, by=by)
    emails.own_school_left(membership, [post.user for post in seated if post.accepted_at], by=by)
    emails.school_left(membership, by=by)


@transaction.atomic
def accept(invitation, *, by):
    """Make the invited school a member, from the day that was proposed or today, and tell whoever sent the invitation;
    return its Membership. Accepted twice, it joins once. Raises ValidationError once the invitation was declined or
    withdrawn or has expired."""
    group, invitation = _locked_with_group(invitation)
    if invitation.accepted_at:
        return Membership.objects.not_ended().filter(group=group, school=invitation.school).latest("starts_on")
    if reason := group.why_closed or why_not_answered(invitation, by=by):
        raise ValidationError(reason)
    _answer(invitation, "accepted_at", by=by)
    starts_on = max(invitation.starts_on, timezone.localdate())
    emails.school_accepted(invitation, by=by)
    return _add(group, invitation.school, starts_on=starts_on, by=by)


@transaction.atomic
def decline(invitation, *, by):
    """Turn the invitation down for the school, and tell whoever sent it. Raises ValidationError once it was answered or
    withdrawn or has expired."""
    group, invitation = _locked_with_group(invitation)
    if reason := why_not_answered(invitation, by=by):
        raise ValidationError(reason)
    _answer(invitation, "declined_at", by=by)
    text = f"declined the invitation of {invitation.school} to {group}"
    history.record(text, by=by, group=group, school=invitation.school, about=invitation)
    emails.school_declined(invitation, by=by)


def why_not_answered(invitation, *, by):
    """Why `by`, who may see `invitation`, can't accept or decline it; empty if they can."""
    if invitation.school.is_partner and not leads(invitation.school, by):
        return f"{invitation.school} isn’t run by the council. Only its own leader can answer."
    return invitation.problem


@transaction.atomic
def withdraw(invitation, *, by):
    """Take the invitation back; nobody is told. Raises ValidationError once it was answered or has expired."""
    group, invitation = _locked_with_group(invitation)
    _answer(invitation, "withdrawn_at", by=by)
    history.record(f"withdrew the invitation of {invitation.school}", by=by, group=group, about=invitation)


def _add(group, school, *, starts_on, by):
    """Make `school` a member of `group` on the word of `by`, who may agree for it. One that was to leave on that day
    stays instead."""
    if membership := group.memberships.of_school(school).leaving_on(starts_on).first():
        emails.school_stays(membership, by=by)
        membership.ends_on = None
    else:
        membership = Membership(group=group, school=school, starts_on=starts_on, added_at=timezone.now())
    membership.accepted_at = (membership.accepted_at or timezone.now()) if leads(school, by) else None
    constraints.save(membership)
    stop_inviting(group, school)
    emails.take_back_own_school_left(membership)
    text = f"put {school} in {group} from {dates.day(starts_on)}"
    history.record(text, by=by, group=group, school=school, about=group)
    return membership


def stop_inviting(group, school):
    """Withdraw the invitation of `school` to `group`, which no longer applies. The caller has locked the group."""
    invitations = SchoolInvitation.objects.unanswered().filter(group=group, school=school)
    for invitation in invitations:
        outbox.withdraw(about=invitation)
    invitations.update(withdrawn_at=timezone.now())


def _invite(group, schools, *, starts_on, by):
    """Invite each of `schools`, and tell its head teacher or, where none has joined, its authority's officers, who
    don't answer for partners. Whoever joins later finds the invitation on their home page. Those that expired make room
    for new ones."""
    SchoolInvitation.objects.unanswered().filter(group=group, school__in=schools).update(withdrawn_at=timezone.now())
    heads, until = members.holders_of([Job.HEAD], schools), timezone.localdate() + TIME_TO_ACCEPT
    for school in schools:
        invitation = SchoolInvitation(group=group, school=school, starts_on=starts_on, expires_on=until, invited_by=by)
        constraints.save(invitation)
        history.record(f"invited {school} to {group}", by=by, group=group, about=invitation)
        if heads[school.pk]:
            emails.school_invited(invitation, heads[school.pk], by=by)
        elif not school.is_partner:
            emails.school_without_head_invited(invitation, by=by)


def _answer(invitation, moment, *, by):
    """Note when and by whom it was accepted, declined or withdrawn. Raises ValidationError if that is no longer
    possible."""
    if invitation.problem:
        raise ValidationError(invitation.problem)
    setattr(invitation, moment, timezone.now())
    invitation.answered_by = by
    invitation.save(update_fields=[moment, "answered_by"])
    outbox.withdraw(about=invitation)


def _locked(group):
    """`group` as it is now. Whoever changes its schools locks it first."""
    return Group.objects.locked().get(pk=group.pk)


def _locked_with_group(invitation):
    """(the group, the invitation) as they are now."""
    group = _locked(invitation.group)
    return group, SchoolInvitation.objects.for_listing().get(pk=invitation.pk)
