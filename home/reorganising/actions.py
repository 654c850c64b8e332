"""An authority splits or merges: its schools and groups go to others, with all that the apps keep for them."""

from django.db import transaction
from django.db.models import Q

from clusters import members
from clusters.models import Post, Reorganisation
from clusters.permissions.people import people_with
from clusters.permissions.table import Role
from clusters.reorganisations import actions as reorganisations
from clusters.reorganisations import emails
from clusters.reorganisations.division import Division
from clusters.transfers import actions as transfers
from common.money import pounds
from funding.payments.actions import to_send_by_council
from funding.questions import actions as questions
from meetings.terms import actions as terms
from outbox import actions as outbox
from partnerships.notices import actions as notices


@transaction.atomic
def take_effect(plan):
    """Carry out `plan` once its day has come, and tell the officers of all sides. However many workers try, it happens
    once."""
    officers, advisers = set(members.officers_of(plan.authority)), set(people_with({Role.ADVISER}, on=plan.authority))
    division = reorganisations.carry_out(plan)
    if division is None:
        return
    parts = division.moving
    there_now = [part.authority for part in parts]
    terms.copy_terms(plan.authority, to=there_now)
    for part in parts:
        terms.change_calendar(part.open_schools, groups=part.its_groups, old=plan.authority, new=part.authority)
    # A council that had groups before has its own form, which its schools know.
    new = [part.authority for part in parts if part.authority.groups.count() == len(part.its_groups)]
    questions.copy_questions(plan.authority, to=new)
    if division.ends:
        rest = next(part.authority for part in parts if part.takes_rest)
        notices.follow_groups(plan.authority, otherwise=rest)
    to_send = to_send_by_council([group for part in parts for group in part.its_groups])
    for part in parts:
        part.to_send = [(group, pounds(to_send[group.pk])) for group in part.its_groups if group.pk in to_send]
        there = set(members.officers_of(part.authority))
        emails.done(part, officers=there, to_invite=_to_invite_again(part, old=plan.authority))
        officers, advisers = officers - there, advisers - there
    emails.ended(division, officers=officers | advisers if division.ends else officers)


def _to_invite_again(part, *, old):
    """The offers of posts in `part` that have lapsed, because people of the `old` authority made them."""
    there = Q(school__in=[*part.its_schools, *part.its_partners]) | Q(group__in=part.its_groups)
    offers = Post.objects.not_expired().filter(there, offered_by__in=old.posts.values("user"))
    offers = offers.select_related("user", "school", "group").prefetch_related("offered_by").order_by("pk")
    return [post for post in offers if not post.place.is_closed and members.why_not_in_force(post)]


@transaction.atomic
def agree_transfer(transfer, *, by):
    """Move one school to another authority, and to its term dates. A council that was asked to take it over is told."""
    part = part_that_loses(transfer)
    if not transfers.agree(transfer, by=by) or transfer.school.is_closed:
        return
    terms.change_calendar([transfer.school], old=transfer.from_authority, new=transfer.to_authority)
    if part:
        line = f"{transfer.school} has moved to {transfer.to_authority}, so it’s no longer in the plan"
        outbox.tell(line, to=members.officers_of(part.authority), about=part, must_act=True, by=by)


def part_that_loses(transfer):
    """The part of a reorganisation by which a third council was asked to take over the open school of `transfer`; None
    if there is none."""
    plan = Reorganisation.objects.of_authority(transfer.from_authority).open().first()
    parts = Division(plan).moving if plan and plan.asked_at else []
    others = (part for part in parts if part.authority != transfer.to_authority)
    return next((part for part in others if transfer.school in part.open_schools), None)
