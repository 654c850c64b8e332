"""What happens by itself: contracts are invoiced and people reminded of them, and what was used is charged monthly."""

from celery import shared_task

from clusters.models import School
from common import tasks
from resources.actions import remind_to_renew, take_out_of_former_groups, withdraw_with_school
from resources.bookings import actions as bookings
from resources.contracts import actions
from resources.cover import actions as cover
from resources.models import (
    Booking,
    Contract,
    ContractMember,
    CoverRequest,
    Gate,
    Resource,
    SharedPerson,
    SharingSchool,
)
from resources.staff import actions as staff
from resources.uses.actions import charge


@shared_task(expires=3600)
def remind_of_contracts(after=0):
    """Remind people of days to give notice and of renewals, from 7am on."""
    if tasks.is_daytime():
        tasks.in_batches(Contract.objects.to_remind_of(), actions.remind, task=remind_of_contracts, after=after)


@shared_task(expires=3600)
def remind_of_papers(after=0):
    """Remind schools that the insurance or permit of what they lend runs out."""
    if tasks.is_daytime():
        tasks.in_batches(Gate.objects.running_out(), remind_to_renew, task=remind_of_papers, after=after)


@shared_task(expires=3600)
def invoice_contracts(after=0):
    """Add the yearly shared invoices of contracts on their first day, on their renewal day and every year after."""
    if tasks.is_daytime():
        if not after:
            tasks.for_each(ContractMember.objects.of_closed_schools().for_guard(), actions.end_with_school)
        tasks.in_batches(Contract.objects.to_invoice(), actions.invoice, task=invoice_contracts, after=after)


@shared_task(expires=3600)
def warn_of_closures(after=0):
    """Warn schools of bookings and cover for after either school has closed."""
    if tasks.is_daytime():
        if not after:
            tasks.for_each(CoverRequest.objects.whose_lender_closes(), cover.warn_of_closure)
            tasks.for_each(CoverRequest.objects.whose_school_closes(), cover.warn_of_closure)
        booked = Booking.objects.values("resource")
        affected = booked.after_owner_closes().union(booked.after_school_closes())
        resources = Resource.objects.filter(pk__in=affected)
        tasks.in_batches(resources, bookings.warn_of_closure, task=warn_of_closures, after=after)


@shared_task(expires=3600)
def withdraw_from_closed_schools():
    """Stop sharing what belonged to a school that has closed, and free what it had booked once nobody is left there."""
    if tasks.is_daytime():
        tasks.for_each(Resource.objects.of_closed_schools().for_guard(), withdraw_with_school)
        tasks.for_each(SharedPerson.objects.of_closed_schools(), staff.stop_with_school)
        tasks.for_each(SharingSchool.objects.of_closed_schools(), staff.leave_with_school)
        tasks.for_each(CoverRequest.objects.lent_by_closed_schools(), cover.withdraw_with_school)
        tasks.for_each(Booking.objects.of_deserted_schools().for_guard(), bookings.cancel_with_school)


@shared_task(expires=3600)
def withdraw_cover_of_leavers():
    """Ask again for cover that was promised with someone who will have left by then, or warn both schools."""
    if tasks.is_daytime():
        tasks.for_each(CoverRequest.objects.whose_person_leaves(), cover.withdraw_with_person)


@shared_task(expires=3600)
def warn_of_unqualified_cover():
    """Warn both schools if someone who is promised as cover no longer has the qualification that was asked for."""
    if tasks.is_daytime():
        tasks.for_each(CoverRequest.objects.whose_person_is_unqualified(), cover.warn_of_qualification)


@shared_task(expires=3600)
def withdraw_from_former_groups():
    """Stop sharing with groups that a school has left."""
    if tasks.is_daytime():
        tasks.for_each(Resource.objects.in_former_groups().for_guard(), take_out_of_former_groups)


@shared_task(expires=240)
def widen_cover(after=0):
    """Ask all schools of a group for cover that none of the nearest gave within an hour."""
    if tasks.is_daytime():
        tasks.in_batches(CoverRequest.objects.to_widen().for_guard(), cover.widen, task=widen_cover, after=after)


@shared_task(expires=3600)
def charge_for_the_month(after=0):
    """Issue the recharges for the cover and bookings that schools agreed before this month."""
    if tasks.is_daytime():
        due = [model.objects.to_charge().values("school") for model in (Booking, CoverRequest)]
        schools = School.objects.filter(pk__in=due[0].union(due[1]))
        tasks.in_batches(schools, charge, task=charge_for_the_month, after=after)


@shared_task(expires=3600)
def charge_for_shared_staff(after=0):
    """Issue the recharges for the staff that schools shared before this month."""
    if tasks.is_daytime():
        tasks.in_batches(SharedPerson.objects.to_charge(), staff.charge, task=charge_for_shared_staff, after=after)
