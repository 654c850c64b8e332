"""Promise an award in parts, pay what is due through the ledger, and let payments follow a pupil who moves."""

from collections import Counter

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Min
from django.utils import timezone

from clusters import history, members
from clusters.permissions.roles import roles_of
from common import dates
from common.money import pounds
from common.wording import listed
from funding.emails import to_be_sent
from funding.models import Budget, FundingRequest, Instalment
from funding.panel.seats import OWN_SCHOOL
from funding.payments import emails
from funding.payments.sharing import parts
from funding.terms import terms_from
from ledger import actions as ledger
from ledger.models import Recharge, SharedInvoice
from ledger.parties import works_at, you_work_at
from ledger.statements.statement import years
from outbox.models import label_of


def promise(request, pence):
    """Let `request` get `pence` in equal parts, one each term once its budget has begun. The money of a project goes to
    its first school at once. The caller has locked the budget, and saves `request`.

    An award that is decided again keeps its terms and its school, and what was paid comes off its first parts."""
    first = max(timezone.localdate(), request.budget.first_day)
    began = request.instalments.aggregate(day=Min("due_on"))["day"] or first
    terms = terms_from(request.budget.group.authority, began, request.terms)
    request.review_on = max(terms[-1].last_day, first) if pence else None
    school = school_paid_for(request)
    request.instalments.unpaid().delete()
    paid = request.instalments.paid_pence()
    request.awarded_pence = max(pence, paid)
    days = [first] if request.kind == request.Kind.PROJECT else [max(term.first_day, first) for term in terms]
    for day, part in zip(days, parts(request.awarded_pence, len(days)), strict=True):
        if part > paid:
            request.instalments.create(school=school, due_on=day, pence=part - paid)
        paid = max(paid - part, 0)


def follow_first_day(budget, *, by):
    """Move the awards of `budget` to the terms from its new first day, and tell the schools. Sums and schools stay, and
    so does an award of which something was paid. The caller has locked and saved the budget."""
    first = max(timezone.localdate(), budget.first_day)
    budget.requests.lock_all()
    for request in budget.requests.awarded():
        instalments = list(request.instalments.for_listing())
        before = sorted({each.due_on for each in instalments})
        terms = terms_from(budget.group.authority, first, max(len(before), request.terms))
        days = [max(term.first_day, first) for term in terms[: len(before)]]
        if request.kind == request.Kind.PROJECT and len(days) == 1:
            days = [first]
        if days == before or any(each.is_paid for each in instalments):
            continue
        for each in instalments:
            each.due_on = days[before.index(each.due_on)]
        Instalment.objects.bulk_update(instalments, ["due_on"])
        request.review_on = max(terms[-1].last_day, first)
        request.save(update_fields=["review_on"])
        text = f"{pounds(request.awarded_pence)} is now paid from {dates.day(days[0])}"
        history.record(f"changed an award: {text}", by=by, group=budget.group, about=request)
        emails.award_follows(budget, schools_of(instalments), text, by=by)


def school_paid_for(request):
    """The school that asked, or the one to which the award was last moved."""
    last = request.instalments.order_by("due_on", "pk").last()
    return last.school if last else request.school


def schools_of(instalments):
    """The schools that get `instalments`. An award has several if a payment was cancelled after the pupil moved."""
    return list(dict.fromkeys(each.school for each in instalments))


def still_to_send(budget):
    """The recharges by which `budget` pays schools, as far as nobody has recorded that the money has gone."""
    return Recharge.objects.about(label_of(budget)).payable_by_funds_of([budget.group_id]).unrecorded().for_listing()


def to_send_by_council(groups):
    """{group's id: pence} of what `still_to_send` finds for the budgets of `groups` that the council holds."""
    return _to_send(Budget.objects.filter(group__in=groups).paid_by_council())


def groups_paid_by_council(groups):
    """The ids of those `groups` for whose awards the council holds or owes money, even if the budget has ended."""
    budgets = Budget.objects.filter(group__in=groups).paid_by_council().with_sums().select_related("group")
    today, found, ended = timezone.localdate(), set(), []
    for budget in budgets:
        if budget.purse().promised or (budget.last_day >= today and not budget.group.is_closed):
            found.add(budget.group_id)
        else:
            ended.append(budget)
    return found.union(_to_send(ended))


def _to_send(budgets):
    found, groups = Counter(), [budget.group_id for budget in budgets]
    recharges = Recharge.objects.about(*map(label_of, budgets)).payable_by_funds_of(groups).unrecorded()
    for recharge in recharges.select_related("invoice"):
        found[recharge.invoice.group_id] += recharge.unrecorded_pence
    return found


def why_not_paid_by(user, due):
    """Why `user` can't pay the instalments that are `due`; empty if they can."""
    if own := [each.school for each in due if works_at(each.school, user)]:
        return (
            f"{you_work_at(own[0], user)}, which gets some of this money. Someone else who manages the group’s money, "
            "or the council’s officer, must pay it."
        )
    return "" if due else "Nothing is due now."


@transaction.atomic
def pay(budget, *, by):
    """Let the fund pay all that is due now: issue one recharge to each school for each financial year. Whoever manages
    the group's money then records the payments, and the schools confirm them. Returns the latest SharedInvoice."""
    budget = Budget.objects.locked(budget)
    due = list(Instalment.objects.of_budget(budget).due().for_paying())
    if refusal := why_not_paid_by(by, due):
        raise ValidationError(refusal)
    invoices = [_issue(budget, of_year, by=by) for of_year in by_financial_year(due)]
    to_be_sent(budget, sum(each.pence for each in due), by=by)
    return invoices[-1]


def by_financial_year(instalments):
    """`instalments`, which are `for_paying`, in lists of one financial year. Maintained schools and academies begin
    theirs in different months, so a list ends where the year of any of the schools does."""
    schools, found = schools_of(instalments), {}
    for each in instalments:
        found.setdefault(frozenset(years(school, each.due_on)[0] for school in schools), []).append(each)
    return list(found.values())


def _issue(budget, due, *, by):
    owed = Counter()
    for each in due:
        owed[each.school] -= each.pence
    due_on = max(each.due_on for each in due)
    (term,) = terms_from(budget.group.authority, due_on, 1)
    invoice = SharedInvoice(
        group=budget.group,
        title=f"{budget}, {term.name.lower()}",
        delivered_on=due_on,  # so that it counts in that year, however late it is paid
        net_pence=sum(owed.values()),
        vat_pence=0,
        split=SharedInvoice.Split.EXACT,
        into_fund=budget.fund,
        about=label_of(budget),
    )
    invoice = ledger.issue(ledger.draft(invoice, parts=dict(owed), payers={}, by=by), by=by)
    Instalment.objects.filter(pk__in=[each.pk for each in due]).update(invoice=invoice)
    return invoice


@transaction.atomic
def move(request, *, school, by):
    """Pay what is left of an award to `school`, to which the pupil has moved, or to nobody if that is None: the money
    can then be awarded again."""
    budget = Budget.objects.locked(request.budget)
    request = FundingRequest.objects.locked(request)
    if not request.instalments.unpaid().exists():
        raise ValidationError("It’s all been paid.")
    if request.votes.filter(person=by).exclude(interest__in=["", OWN_SCHOOL]).exists():
        raise ValidationError("You have an interest in this request, so someone else must record this.")
    left = request.instalments.unpaid().exclude(school=school).for_listing()
    pence, before = sum(each.pence for each in left), schools_of(left)
    if not left:
        return request  # someone else has just moved it there
    if school:
        if school.pk in roles_of(by).jobs:
            problem = f"You work at {school}, which would get the money, so someone else must record this."
            raise ValidationError({"school": problem})
        members.refuse_outsiders(budget.group, [school], field="school")
        left.update(school=school)
        text = f"{pounds(pence)} of an award now goes from {listed(map(str, before))} to {school}"
    else:
        left.delete()
        request.awarded_pence -= pence
        request.save(update_fields=["awarded_pence"])
        text = f"{pounds(pence)} awarded to {listed(map(str, before))} is no longer needed"
    history.record(f"changed an award: {text}", by=by, group=budget.group, about=request)
    emails.award_changed(request, {request.school, *before, school} - {None}, text, by=by)
    return request
