"""What waits for a person: bookings to approve, use to confirm, cover to give, staff to share, contracts to check."""

from django.urls import reverse

from clusters.permissions.roles import BUDGET_HOLDERS, roles_of
from clusters.permissions.table import MONEY_MANAGERS, Permission
from clusters.schools.models import school_names
from common import dates
from common.todo import AT_MOST, ToDo, soonest, soonest_by
from ledger.models import SharedInvoice
from resources.models import Booking, Contract, CoverRequest, SharingSchool

OF_USE = ["starts_at", "used_quantity", "rate_unit", *school_names("school", "stated_for")]
"""The columns that `_use` reads of a booking or of cover."""


def waiting_for(user):
    """The first ToDos of `user`. Only those who lead a school or manage a group's money have any."""
    if not (user.is_superuser or roles_of(user).anywhere(BUDGET_HOLDERS | MONEY_MANAGERS)):
        return []
    return soonest([*_bookings(user), *_cover(user), *_uses(user), *_staff(user), *_contracts(user)])


def from_decision(decision, user):
    """(booking, what it is, its state) of each booking that comes from `decision` and that `user` may see."""
    bookings = Booking.objects.where(user, may=Permission.BOOKING_VIEW).filter(decision=decision)
    for booking in bookings.for_listing():
        yield booking, f"Booking for {booking.school.short_name}", booking.get_state_display()


def _bookings(user):
    """Requests for what is the person's school's, due when they would begin."""
    bookings = Booking.objects.where(user, may=Permission.BOOKING_DECIDE).to_decide()
    bookings = bookings.select_related("resource", "school")
    for booking in bookings.only("purpose", "starts_at", "resource__name", *school_names("school"))[:AT_MOST]:
        text = f"{booking.resource}: can {booking.school.short_name} have it?"
        url = reverse("resources:decide", args=[booking.pk])
        yield ToDo(text, booking.purpose, "Reply", url, booking.starts_at, booking.school)


def _cover(user):
    """Requests that the person's school could accept, due when they begin."""
    schools = roles_of(user).places_with("school", BUDGET_HOLDERS)
    groups, columns = roles_of(user).budgets, ("work", "qualification", "starts_at", *school_names("school"))
    requests = CoverRequest.objects.of_others(schools, groups=groups).select_related("school").only(*columns)[:AT_MOST]
    # Who is qualified takes long to find out, so it's asked only where a request wants that.
    if any(cover.qualification for cover in requests):
        able = CoverRequest.objects.coverable_by(schools, groups=groups)
        requests = able.select_related("school").only(*columns)[:AT_MOST]
    for cover in requests:
        text, url = f"Can you cover at {cover.school.short_name}?", reverse("resources:offer_cover", args=[cover.pk])
        yield ToDo(text, cover.get_work_display(), "Reply", url, cover.starts_at, cover.school)


def _uses(user):
    """Bookings and cover that are over: how much was it? Then the other school confirms that."""
    bookings = Booking.objects.to_agree(user).select_related("resource", "school", "stated_for")
    for booking in bookings.only(*OF_USE, "resource__name")[:AT_MOST]:
        yield _use(booking, f"{booking.resource} for {booking.school.short_name}", "resources:used", booking.school)
    requests = CoverRequest.objects.to_agree(user).select_related("school", "lender", "stated_for")
    for cover in requests.only(*OF_USE, *school_names("lender"))[:AT_MOST]:
        yield _use(cover, f"Cover at {cover.school.short_name}", "resources:confirm_cover", cover.lender)


def _staff(user):
    """Questions whether the person's school shares someone, due when that begins."""
    sharing = SharingSchool.objects.to_answer(roles_of(user).places_with("school", BUDGET_HOLDERS))
    sharing = sharing.select_related("shared", "school")
    for each in sharing.only("shared__job_title", "shared__starts_on", *school_names("school"))[:AT_MOST]:
        text, url = (
            f"Will {each.school.short_name} share someone?",
            reverse("resources:agree_to_share", args=[each.pk]),
        )
        yield ToDo(text, each.shared.job_title, "Reply", url, each.shared.starts_on, each.school)


def _contracts(user):
    """Contracts that go on unless notice is given within a month, or were due to renew; and the yearly invoices that
    the portal added for them, until someone enters the supplier's invoice number."""
    if not (user.is_superuser or roles_of(user).anywhere(MONEY_MANAGERS)):
        return
    for contract in Contract.objects.where(user, may=Permission.CONTRACT_RECORD).needing_attention()[:AT_MOST]:
        text, day = "it continues unless you give notice", contract.notice_on
        if contract.is_over and contract.ends_at_renewal:
            text, day = "has it renewed?", contract.renews_on
        yield ToDo(f"{contract.title}: {text}", contract.supplier, "See", contract.get_absolute_url(), day, "file-text")
    invoices = (
        SharedInvoice.objects.where(user, may=Permission.INVOICE_CHANGE)
        .open()
        .filter(about__startswith="resources.contract:", corrects=None)
    )
    invoices = invoices.filter(invoice_reference="").select_related("group").order_by(*soonest_by("answer_by"))
    for invoice in invoices.only("title", "supplier", "answer_by", "group__name")[:AT_MOST]:
        text, url = f"{invoice}: check the supplier’s invoice", reverse("ledger:change", args=[invoice.pk])
        yield ToDo(text, invoice.supplier, "Check", url, invoice.answer_by, invoice.group)


def _use(row, what, page, asked_about):
    url, day = reverse(page, args=[row.pk]), dates.near_day(row.starts_at)
    if row.stated_for:
        return ToDo(f"{what}: was it {row.used_amount}?", day, "Confirm", url, about=row.stated_for)
    return ToDo(f"{what}: how much was it?", day, "Enter", url, about=asked_about)
