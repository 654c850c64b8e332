"""An authority splits or merges: its schools and groups go to others, with all that the apps keep for them."""

from django.db import transaction

from clusters import members
from clusters.permissions.people import people_with
from clusters.permissions.table import Role
from clusters.reorganisations import actions as reorganisations
from clusters.reorganisations import emails
from clusters.transfers import actions as transfers
from funding.questions import actions as questions
from meetings.terms import actions as terms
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
        terms.change_calendar(part.open_schools, old=plan.authority, new=part.authority)
    # A council that had groups before has its own form, which its schools know.
    new = [part.authority for part in parts if part.authority.groups.count() == len(part.its_groups)]
    questions.copy_questions(plan.authority, to=new)
    if division.ends:
        rest = next(part.authority for part in parts if part.takes_rest)
        notices.follow_groups(plan.authority, otherwise=rest)
    for part in parts:
        there = set(members.officers_of(part.authority))
        emails.done(part, officers=there)
        officers, advisers = officers - there, advisers - there
    emails.ended(division, officers=officers | advisers if division.ends else officers)


@transaction.atomic
def agree_transfer(transfer, *, by):
    """Move one school to another authority, and to its term dates."""
    if transfers.agree(transfer, by=by) and not transfer.school.is_closed:
        terms.change_calendar([transfer.school], old=transfer.from_authority, new=transfer.to_authority)
