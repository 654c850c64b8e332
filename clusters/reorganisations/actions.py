"""Plan how an authority splits or merges, agree to it, and carry it out.

Whoever changes a plan locks the authority first. A change after the others were asked asks them again.
"""

from datetime import timedelta

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import F, Q
from django.db.models.functions import Greatest
from django.urls import reverse
from django.utils import timezone

from clusters import history, members
from clusters.models import (
    Group,
    ImportRun,
    LocalAuthority,
    Post,
    Reorganisation,
    ReorganisationPart,
    School,
    Transfer,
)
from clusters.people import actions as people
from clusters.permissions.table import Job
from clusters.reorganisations import emails
from clusters.reorganisations.division import Division
from common import constraints, dates
from outbox import actions as outbox

AT_MOST = timedelta(days=3 * 365)
"""Reorganisations are decided two years ahead."""
HAS_CHANGED = (
    "The plan has changed since you opened this page, or an agreement was taken back. Check it again, then agree."
)


@transaction.atomic
def plan(authority, *, takes_effect_on, by):
    """Begin a plan for `authority`, which keeps everything until the plan names others; return it. Where there is one
    already, it gets the new day. Raises ValidationError if `why_not_reorganised` says so."""
    _lock(authority)
    if refusal := why_not_reorganised(authority):
        raise ValidationError(refusal)
    refuse_day(takes_effect_on)
    found = Reorganisation.objects.of_authority(authority).open().first()
    if not found:
        found = Reorganisation(authority=authority, takes_effect_on=takes_effect_on, planned_by=by)
        constraints.save(found)
        found.parts.create(authority=authority, is_own=True, takes_rest=True)
        _record(f"began to plan a reorganisation on {dates.day(takes_effect_on)}", found, by=by)
    elif found.takes_effect_on != takes_effect_on:
        found.takes_effect_on = takes_effect_on
        found.save(update_fields=["takes_effect_on"])
        _record(f"moved the reorganisation to {dates.day(takes_effect_on)}", found, by=by)
        _ask_again(found, by=by)
    return found


def why_not_reorganised(authority):
    """Why `authority` can have no plan; empty if it can. A plan of its own would keep the officers of a new council in
    post when the plan that made it is withdrawn."""
    others = Reorganisation.objects.open().exclude(authority=authority)
    if LocalAuthority.objects.only_planned().filter(pk=authority.pk, parts__reorganisation__in=others).exists():
        return f"{authority} is only planned so far. It can be reorganised once it has taken over its schools."
    return ""


def refuse_day(day):
    """Raise ValidationError for a day on which nothing can be reorganised."""
    if not timezone.localdate() < day <= timezone.localdate() + AT_MOST:
        raise ValidationError({"takes_effect_on": "The day must be tomorrow or later, within the next three years"})


@transaction.atomic
def give(plan, authority, *, schools=(), takes_rest=False, officer=None, name="", by):
    """Let `authority`, which may be new to the portal, take over `schools`, or all that the plan doesn't name. Return
    the plan.

    `officer` is (name, address) of the person invited as its first governance officer, who agrees for it, in place of
    whoever was invited before. `name` corrects that of a new council. Raises ValidationError where a council with
    schools has no officer: only whoever runs the portal appoints the first one there."""
    plan = _locked(plan)
    if officer and authority.pk and (authority.schools.exists() or authority.groups.exists()):
        raise ValidationError(
            f"Nobody at {authority} could agree. Ask whoever runs the portal to appoint its first governance officer."
        )
    if is_new := not authority.pk:
        authority.nation, authority.is_from_plan = plan.authority.nation, True
        constraints.save(authority)
    part = plan.parts.filter(authority=authority).first() or ReorganisationPart(
        reorganisation=plan, authority=authority, is_new=is_new
    )
    is_same = part.pk and part.takes_rest == takes_rest and set(part.schools.all()) == set(schools)
    if officer and part.agreed_at:
        is_same = False  # whoever agreed has gone
    if name and name != authority.name and part.can_be_corrected():
        is_same = False
        _record(f"corrected the name of {authority} to {name}", plan, by=by)
        authority.name = name
        authority.save(update_fields=["name"])
    part.takes_rest = takes_rest
    if takes_rest:
        plan.parts.filter(is_own=True).delete()
    constraints.save(part)
    _keep_rest(plan)
    named = ReorganisationPart.schools.through.objects.filter(reorganisationpart__reorganisation=plan)
    named.filter(school__in=schools).exclude(reorganisationpart=part).delete()
    part.schools.set(schools)
    if not is_same:
        _record(f"planned what {authority} takes over", plan, by=by)
        _ask_again(plan, by=by)
    if officer:
        LocalAuthority.objects.filter(pk=authority.pk).update(is_from_plan=True)
        _withdraw_invitations([authority], by=by)
        officer_name, email = officer
        people.offer(authority, job=Job.OFFICER, name=officer_name, email=email, by=by)
    return plan


@transaction.atomic
def leave_out(part, *, by):
    """Take an authority out of the plan. Raises ValidationError for the only one."""
    plan = _locked(part.reorganisation)
    if not plan.parts.filter(pk=part.pk).exists():
        return  # someone else has just left it out
    if not plan.parts.filter(is_own=False).exclude(pk=part.pk).exists() and plan.asked_at:
        raise ValidationError("A plan needs at least one other council. Withdraw the plan instead.")
    if plan.asked_at or part.is_new:
        outbox.withdraw(about=part)
        line = f"{by} took {part.authority} out of the plan for {plan.authority}"
        outbox.tell(line, to=members.officers_of(part.authority), about=part.authority, url=reverse("home"), by=by)
    plan.parts.filter(pk=part.pk).delete()
    _keep_rest(plan)
    _dismiss_officers(plan, [part.authority_id], by=by)
    _record(f"took {part.authority} out of the plan", plan, by=by)
    _ask_again(plan, by=by)


@transaction.atomic
def place_groups(plan, placed, *, by):
    """Decide where groups go whose schools part: {group: its part of the plan}."""
    plan = _locked(plan)
    before = Division(plan).where_groups_go
    for part in plan.parts.all():
        part.groups.set([group for group, chosen in placed.items() if chosen.pk == part.pk])
    _record("decided where groups go whose schools part", plan, by=by)
    if Division(plan).where_groups_go != before:
        _ask_again(plan, by=by)


@transaction.atomic
def ask(plan, *, by):
    """Ask the officers of each authority to agree to what it takes over; return the plan. Raises ValidationError if
    there is none."""
    plan = _locked(plan)
    if not plan.parts.filter(is_own=False).exists():
        raise ValidationError("First choose which council takes over the schools.")
    refuse_day(plan.takes_effect_on)
    _ask(plan, by=by)
    _record("asked the other councils to agree to the reorganisation", plan, by=by)
    return plan


@transaction.atomic
def agree(part, *, seen, by):
    """Agree for the authority to what it takes over, as it was asked at the moment `seen`, in ISO format. Agreed twice,
    it counts once. Raises ValidationError if the plan has changed since, or its day has come."""
    plan = _locked(part.reorganisation)
    part = plan.parts.for_guard().get(pk=part.pk)
    if part.agreed_at:
        return
    if not plan.asked_at or plan.asked_at.isoformat() != seen:
        raise ValidationError(HAS_CHANGED)
    if plan.has_come:
        raise ValidationError(f"The day has passed. Ask {plan.planned_by} to choose another one.")
    part.agreed_at, part.agreed_by = timezone.now(), by
    part.save(update_fields=["agreed_at", "agreed_by"])
    _record(f"agreed to what {part.authority} takes over", plan, by=by, authority=part.authority)
    emails.agreed(part, by=by)


@transaction.atomic
def take_back(part, *, reason, by):
    """Take back the authority's agreement, so that nothing moves, and say why. Raises ValidationError once the
    plan is over or its day has come."""
    plan = _locked(part.reorganisation)
    if plan.why_agreements_stand:
        raise ValidationError(plan.why_agreements_stand)
    if not plan.parts.of_others().filter(pk=part.pk).exclude(agreed_at=None).update(agreed_at=None, agreed_by=None):
        return  # a second press, or a change has asked them again
    plan.asked_at = timezone.now()  # it's asked again, so nobody can agree on a page that they opened before
    plan.save(update_fields=["asked_at"])
    _record(f"took back the agreement of {part.authority}", plan, by=by, authority=part.authority)
    emails.taken_back(part, reason=reason, by=by)


@transaction.atomic
def withdraw(plan, *, by):
    """Give the plan up. Whoever was asked is told, and so are the officers of the councils that it added."""
    plan = _locked(plan)
    plan.withdrawn_at = timezone.now()
    plan.save(update_fields=["withdrawn_at"])
    others = plan.parts.for_listing().filter(is_own=False)
    for part in others if plan.asked_at else others.filter(is_new=True):
        outbox.withdraw(about=part)
        outbox.tell(
            f"{by} withdrew the plan", to=members.officers_of(part.authority), about=part, url=reverse("home"), by=by
        )
    _dismiss_officers(plan, plan.parts.filter(is_own=False).values("authority"), by=by)
    _record("withdrew the plan for a reorganisation", plan, by=by)


@transaction.atomic
def tell_that_nothing_moved(plan):
    """Tell every council in `plan`, once, that its day came without everyone's agreement."""
    _lock(plan.authority)
    if plan := Reorganisation.objects.just_missed().for_guard().filter(pk=plan.pk).first():
        emails.missed(plan)


def _lock(authority):
    LocalAuthority.objects.select_for_update(no_key=True).get(pk=authority.pk)


def _locked(plan):
    """`plan` as it is now, while others wait who would change it. Raises ValidationError if it is over."""
    _lock(plan.authority)
    plan = Reorganisation.objects.for_guard().select_related("planned_by").get(pk=plan.pk)
    if plan.why_closed:
        raise ValidationError(plan.why_closed)
    return plan


def _keep_rest(plan):
    """The authority keeps what nobody else takes."""
    if not plan.parts.filter(takes_rest=True).exists():
        plan.parts.create(authority=plan.authority, is_own=True, takes_rest=True)


def _ask_again(plan, *, by):
    """Whoever was asked agreed to something else."""
    if plan.asked_at:
        _ask(plan, by=by)


def _ask(plan, *, by):
    plan.asked_at = timezone.now()
    plan.save(update_fields=["asked_at"])
    for part in plan.parts.for_listing().filter(is_own=False):
        emails.asked(part, by=by)
    plan.parts.filter(is_own=False).update(agreed_at=None, agreed_by=None)
    plan.parts.filter(is_own=True).update(agreed_at=plan.asked_at, agreed_by=by)


def _withdraw_invitations(authorities, *, by):
    for post in Post.objects.offered().filter(authority__in=authorities).order_by("pk"):
        people.withdraw(post, by=by)


def _dismiss_officers(plan, authorities, *, by):
    """End every post at those of `authorities` that there were only by this plan, whatever they have made meanwhile."""
    others = Reorganisation.objects.open().exclude(pk=plan.pk)
    only_here = LocalAuthority.objects.only_planned().filter(pk__in=authorities)
    only_here = only_here.exclude(parts__reorganisation__in=others)
    _withdraw_invitations(only_here, by=by)
    posts = Post.objects.not_ended().filter(authority__in=only_here)
    posts.update(ends_on=Greatest(F("starts_on"), timezone.localdate()))


def _record(text, plan, *, by, authority=None):
    history.record(text, by=by, authority=authority or plan.authority, about=plan)


# --- carrying it out --------------------------------------------------------------------------------------


def carry_out(plan):
    """Move everything of `plan` that the clusters app keeps, and return the Division that was carried out; None if it
    isn't due, or another worker was quicker. The caller opens the transaction."""
    there = ReorganisationPart.objects.filter(reorganisation=plan).values("authority")
    concerned = LocalAuthority.objects.select_for_update(no_key=True).order_by("pk")
    list(concerned.filter(Q(pk=plan.authority_id) | Q(pk__in=there)))
    if not Reorganisation.objects.due().filter(pk=plan.pk).update(done_at=timezone.now()):
        return None
    list(
        Transfer.objects.select_for_update(no_key=True).undecided().filter(from_authority=plan.authority).order_by("pk")
    )
    list(Group.objects.locked().of_authority(plan.authority).values_list("pk"))
    list(School.objects.select_for_update(no_key=True).of_authority(plan.authority).order_by("pk").values_list("pk"))
    division = Division(plan)
    for model, kind, things in (Group, "group", "its_groups"), (School, "school", "its_partners"):
        renamed = [thing for part in division.moving for thing in getattr(part, things) if thing.new_name]
        for thing in renamed:
            thing.former_name, thing.name = thing.name, thing.new_name
            text = f"renamed it from “{thing.former_name}”, because another has this name where it goes"
            history.record(text, by=None, about=plan, **{kind: thing})
        model.objects.bulk_update(renamed, ["name"])
    for part in division.moving:
        _move(part, plan.authority)
        jobs = part.authority.added_jobs
        part.authority.added_jobs = [*jobs, *(job for job in plan.authority.added_jobs if job not in jobs)]
        part.authority.save(update_fields=["added_jobs"])
    _keep_record(division)
    others = Reorganisation.objects.open().filter(authority__in=[part.authority for part in division.moving])
    for other in others.filter(parts__is_own=False, parts__takes_rest=True):
        officers = list(members.officers_of(other.authority))
        by = officers[0] if officers and other.planned_by not in officers else other.planned_by
        _ask_again(other, by=by)  # about more than was agreed
    if division.ends:
        outbox.take_back_all(about=plan)  # its officers can no longer open it
        _end(plan.authority, followed_by=next(part.authority for part in division.moving if part.takes_rest))
    return division


def _move(part, authority):
    """Give the schools and groups of `part`, and requests about them that nobody decided, to its authority."""
    members_ = [*part.its_schools, *part.its_partners]
    waiting = Transfer.objects.undecided().filter(school__in=members_)
    waiting.exclude(from_authority=authority).delete()  # the school has changed council since it was asked for
    waiting.filter(to_authority=part.authority).delete()
    waiting.update(from_authority=part.authority)
    groups = Group.objects.filter(pk__in=[group.pk for group in part.its_groups])
    groups.update(authority=part.authority, version=F("version") + 1)
    moving = School.objects.filter(pk__in=[member.pk for member in members_])
    # Each council numbers its own schools. The next register file brings a new number.
    taken = part.authority.schools.values("establishment_number")
    moving.filter(establishment_number__in=taken).update(establishment_number="")
    # Two councils may both list one college.
    numbers = part.authority.schools.values("register_number")
    moving.partners().filter(register_number__in=numbers).update(register_number="")
    moving.move_to(part.authority)
    text = f"moved it from {authority} to {part.authority}, because councils were reorganised"
    history.record_each(text, schools=members_, groups=part.its_groups, about=part)


def _keep_record(division):
    """Let the plan name all that went to each authority."""
    for table, column, things in [
        (ReorganisationPart.schools.through, "school", lambda part: [*part.its_schools, *part.its_partners]),
        (ReorganisationPart.groups.through, "group", lambda part: part.its_groups),
    ]:
        table.objects.filter(reorganisationpart__in=division.parts).delete()
        table.objects.bulk_create(
            table(reorganisationpart=part, **{column: thing}) for part in division.moving for thing in things(part)
        )


def _end(authority, *, followed_by):
    """Nothing is left at `authority`: the posts of its officers and advisers end, and its register files are with
    `followed_by`."""
    today = timezone.localdate()
    Transfer.objects.undecided().filter(to_authority=authority).delete()
    ImportRun.objects.filter(authority=authority).update(authority=followed_by)
    Post.objects.not_ended().filter(authority=authority).update(ends_on=Greatest(F("starts_on"), today))
    LocalAuthority.objects.filter(pk=authority.pk).update(ended_on=today)
    history.record(f"ended {authority}: all that it had is at other councils", by=None, authority=authority)
