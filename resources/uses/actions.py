"""Agree how much of a booking or of cover was used, and charge it once a month."""

from datetime import timedelta

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history, members
from clusters.models import Group
from common import constraints, dates
from common.money import pounds
from ledger import actions as ledger
from ledger.models import CfrCode, SharedInvoice
from ledger.statements.statement import years
from resources.cover import emails as cover_emails
from resources.models import Booking, CoverRequest
from resources.staff.timetable import is_at_work
from resources.uses import emails
from resources.uses.models import first_of_month

MOST_PENCE = 1_000_000_00
"""For one booking or cover. Far larger sums wouldn't fit on the month's recharge."""
TWO_SCHOOLS = "The head teachers and business managers of the two schools agree this."
CFR_CODES = {
    "caretaker": CfrCode.PREMISES_STAFF,
    "teacher": CfrCode.SUPPLY_TEACHERS,
    "assistant": CfrCode.EDUCATION_SUPPORT,
}
"""By the kind of work that is covered. For the rest the school's own bookkeeper chooses."""


@transaction.atomic
def state(row, *, quantity, replaces_agreed=False, by):
    """Save that `quantity`, a Decimal in the unit of the price, was used of `row`, as the school of `by` says.

    If that is what the other school said, both have agreed; otherwise the other school is asked to confirm it. What is
    free needs no second word. Cover that is agreed before its last day ends then. Raises ValidationError if
    `why_not_used` says so, unless it `replaces_agreed` and `may_replace_figure` allows that.
    """
    row = type(row).objects.locked(row)
    if row.used_quantity == quantity and by in (row.stated_by, row.agreed_by):
        return row  # a second press
    if replaces_agreed and row.may_replace_figure(by):
        if row.used_quantity == quantity:
            return row
        emails.no_longer_agreed(row, by=by)
        row.stated_by = row.stated_for = row.agreed_by = row.agreed_at = None
    if row.why_not_used:
        raise ValidationError(row.why_not_used)
    if not row.sides_of(by):
        raise ValidationError(TWO_SCHOOLS)
    if row.cost_of(quantity)[0] > MOST_PENCE:
        raise ValidationError(f"That would cost more than {pounds(MOST_PENCE)}. Check the number", code="quantity")
    emails.stop_asking(row)
    school, is_early = row.answers_for(by), row.ends_at > timezone.now()
    is_agreed = row.is_free or (bool(school) and row.used_quantity == quantity)
    if not (school and is_agreed):
        school = side_of(by, row)
        row.used_quantity, row.stated_by, row.stated_for = quantity, by, school
    if is_agreed:
        row.agreed_by, row.agreed_at = by, timezone.now()
        if is_early:
            row.was_to_end_at, row.ends_at = row.ends_at, row.agreed_at
    constraints.save(row)
    text = f"{'confirmed' if is_agreed else 'recorded'} {row.used_amount}: {row}"
    for each in (row.school, row.lender):
        history.record(text, by=by, school=each, about=row)
    if is_early:  # only cover can be
        cover_emails.ends_early(row, by=by)
    else:
        emails.stated(row, school, by=by)
    return row


@transaction.atomic
def carry_on(cover, *, by):
    """Say that `cover` hasn't ended early after all, and tell those who heard that it had. Raises ValidationError if
    `why_not_carried_on_by` says so, and if its person is no longer free."""
    cover = CoverRequest.objects.locked(cover)
    if not cover.stated_for_id:
        return  # a second press
    if not cover.sides_of(by):
        raise ValidationError(TWO_SCHOOLS)
    if reason := cover.why_not_carried_on_by(by):
        raise ValidationError(reason)
    busy = ValidationError(f"{cover.who} is now booked elsewhere on some of those days. Ask for cover again instead.")
    if cover.was_to_end_at:
        if cover.person and is_at_work(cover.person, cover.ends_at, cover.was_to_end_at):
            raise busy
        cover.ends_at, cover.was_to_end_at = cover.was_to_end_at, None
    cover.used_quantity = cover.stated_by = cover.stated_for = cover.agreed_by = cover.agreed_at = None
    try:
        constraints.save(cover)
    except ValidationError as clash:  # with cover that was accepted since
        raise busy from clash
    for each in (cover.school, cover.lender):
        history.record(f"said that the cover is carrying on: {cover}", by=by, school=each, about=cover)
    cover_emails.carries_on(cover, by=by)


def side_of(user, row):
    """The school for which `user` speaks about `row`. Whoever leads both speaks for the one that leaves someone else to
    confirm it."""
    sides = row.sides_of(user)
    if answers := row.answers_for(user):
        return answers
    if len(sides) > 1 and members.budget_holders([row.school]) == [user]:
        return row.school
    return sides[0] if sides else row.school


@transaction.atomic
def charge(school):
    """Issue to `school` a recharge from each school whose rooms, things or people it used: one for all that both agreed
    before this month and that is on no recharge yet. Each group's accounts get their own, and so does what ended in
    an earlier financial year, or before a change of council that adds or removes VAT. Nobody is asked again.
    Return the shared invoices."""
    uses, year_began = {}, dates.midnight(years(school, _last_month())[0].starts_on)
    for model in (Booking, CoverRequest):
        for row in model.objects.to_charge().filter(school=school).for_charging():
            is_old = row.ends_at <= year_began
            uses.setdefault((row.lender, row.group, is_old, row.is_by_journal), []).append(row)
    list(Group.objects.locked().filter(pk__in=[group.pk for _, group, *_ in uses]).order_by("pk"))
    return [_charge(school, lender, rows, is_old=is_old) for (lender, _, is_old, _), rows in uses.items()]


def _last_month():
    """The last day of last month."""
    return first_of_month() - timedelta(days=1)


def _charge(school, lender, rows, *, is_old):
    """One recharge from `lender` to `school` for all `rows`, in the name of those who agreed the latest of them. One
    that `is_old` counts among the accruals of the year in which they were used."""
    rows.sort(key=lambda row: row.starts_at)
    month, latest = _last_month(), max(rows, key=lambda row: row.agreed_at)
    delivered_on = dates.in_london(rows[-1].starts_at).date() if is_old else None
    items = [
        {"text": row.charged_as, "net_pence": net, "vat_pence": vat}
        for row in rows
        for net, vat in [row.cost_of(row.used_quantity)]
    ]
    codes = {CFR_CODES.get(getattr(row, "work", ""), "") for row in rows}
    people = {latest.stated_for: latest.stated_by, latest.other_side(latest.stated_for): latest.agreed_by}
    invoice = issue(
        items,
        to=school,
        lender=lender,
        agreed_by=people,
        by=people[lender],
        group=rows[0].group,
        title=f"Cover and bookings, {delivered_on or month:%B %Y}",
        weights_source="what both schools agreed",
        used_on=rows[0].used_on,
        invoiced_on=month,
        delivered_on=delivered_on,
        cfr_code=codes.pop() if len(codes) == 1 else "",
    )
    recharge = invoice.recharges.get()
    for row in rows:
        row.recharge = recharge
        row.save(update_fields=["recharge"])
    return invoice


def issue(items, *, to, lender, agreed_by, used_on, by, title, **said):
    """Issue to the school `to` one recharge from `lender` for `items`: the text, net_pence and vat_pence of each.
    `agreed_by` is who agreed for which school, and `said` the rest of the shared invoice, which is returned.

    Its author, who can correct it, is `by` or, if they have left, someone who leads `lender` now."""
    if (leaders := members.budget_holders([lender])) and by not in leaders:
        by = leaders[0]
    net, vat = (sum(item[name] for item in items) for name in ("net_pence", "vat_pence"))
    # The group's lists have one for each school that used the same.
    said["title"] = f"{title}, for {to.short_name}"[: SharedInvoice._meta.get_field("title").max_length]
    invoice = SharedInvoice(net_pence=net, vat_pence=vat, split=SharedInvoice.Split.EXACT, items=items, **said)
    parts, payers = {to: (net, vat)}, {lender: (net, vat)}
    return ledger.issue_agreed(invoice, parts=parts, payers=payers, agreed_by=agreed_by, used_on=used_on, by=by)
