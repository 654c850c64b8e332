"""Share what a course cost among its schools."""

from collections import Counter

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters.models import Group
from clusters.permissions.table import Permission
from common.wording import count
from ledger import actions as ledger
from ledger.models import SharedInvoice
from ledger.sources import Source
from outbox.models import label_of
from outbox.outgoing import row_of
from training.models import Course

BOOKED, ATTENDED = SharedInvoice.Split.PLACES.value, SharedInvoice.Split.ATTENDED.value


@transaction.atomic
def share_cost(course, *, split, payer, supplier="", by, **invoice):
    """Draft the shared invoice of `course`, split by places BOOKED or ATTENDED. `payer` is the school that pays the
    provider; `invoice` has the other fields, such as `net_pence`. No school is asked to agree yet. Schools pay
    for a course that took place, even if the group has closed since.

    Raises ValidationError if the course has a shared invoice already, or no school has a part in it.
    """
    Group.objects.locked().get(pk=course.group_id)
    if earlier := invoice_of(course):
        raise ValidationError(f"This course already has a shared invoice, number {earlier.number}. Change that one.")
    invoice = SharedInvoice(
        group=course.group,
        title=course.title,
        supplier=supplier or course.provider,
        split=split,
        weights_source=f"places {'attended' if split == ATTENDED else 'booked'} on {course}",
        weights_on=timezone.localdate(),
        cfr_code="E09",
        decision=course.decision,
        about=label_of(course),
        **invoice,
    )
    parts = places_by_school(course, split)
    return ledger.save_new(invoice, parts, {payer: (invoice.net_pence, invoice.vat_pence)}, by=by)


def places_by_school(course, split):
    """{school: number of places} by which the cost is split. Raises ValidationError if there is none."""
    places = _places_by_school(course, split)
    if not places:
        raise ValidationError(
            "Nobody is marked as having attended. Record attendance first."
            if split == ATTENDED
            else "No school has a place, so there is nobody to share the cost."
        )
    return dict(places)


def _places_by_school(course, split):
    places = course.places.held().attended() if split == ATTENDED else course.places.paid()
    return Counter(place.school for place in places.of_schools().for_listing())


def course_as_source(invoice):
    """The Source of `invoice` if it's that of a course: the schools with places, and what has changed since it was
    split. A correction holds only differences, so it isn't compared."""
    course = row_of(invoice.about) if invoice.about.startswith(f"{Course._meta.label_lower}:") else None
    if not course:
        return None
    places, warnings = _places_by_school(course, invoice.split), []
    if invoice.corrects_id:
        return Source(list(places))
    if course.cancelled_at:
        warnings.append(f"{course} has been cancelled. If nothing is owed for it, withdraw this invoice instead.")
    elif invoice.split in (BOOKED, ATTENDED):
        shared = Counter({share.school: share.weight for share in invoice.shares.by_member()})
        which = "attended" if invoice.split == ATTENDED else "to pay for"
        warnings = [
            f"{school} now has {count(places[school], 'place')} {which}, which isn’t what this invoice says."
            for school in shared | places
            if places[school] != shared[school]
        ]
    return Source(list(places), warnings)


def invoice_of(course):
    """The shared invoice of `course` that counts or may yet count, or None."""
    return SharedInvoice.objects.about(label_of(course)).not_cancelled().order_by("pk").first()


def same_invoices(supplier, reference, user):
    """Shared invoices that `user` may see of `supplier` with the invoice number `reference`."""
    invoice = SharedInvoice(supplier=supplier, invoice_reference=reference)
    return SharedInvoice.objects.where(user, may=Permission.INVOICE_VIEW).with_invoice_of(invoice)
