"""Who is told about shared invoices and recharges. A school reads of its own share and its own payments alone."""

from django.urls import reverse
from django.utils import timezone

from clusters import members
from clusters.emails import tell_members
from clusters.permissions.people import people_with
from clusters.permissions.table import MONEY_MANAGERS, WHO_MAY, Permission
from common.money import pounds
from ledger.recharges.calculation import instead_of_refunds, next_steps
from ledger.vat import cost_of
from outbox import actions as outbox

FUND_HOLDERS = []
"""Who holds the money of a fund, which only apps above the ledger know. Each adds a function of a fund, which returns
pairs of people and the row under which they read news of it."""


def asked(invoice, shares, recharges, *, only, by, before=None, why="", once="", but=()):
    """The schools of the shares `only` agree theirs, or ask a question. `recharges` are what would be owed. `why` they
    are asked again: "Changed", from the shares `before` ({school: share}), or "Reminder". The people with the ids
    `but` get nothing."""
    asked = [share.school for share in only if share.needs_agreement]
    told = {school: own for school, own in _by_school(shares, recharges).items() if school in asked}
    for school in told:
        told[school]["before"] = (before or {}).get(school)
        told[school]["steps"] += instead_of_refunds(invoice, recharges, school)
    _send("asked", invoice, told, by=by, once=once, why=why, but=but, hides_vat=_nobody_pays_vat(invoice, recharges))


def nobody_issues(invoice):
    """Those who can invite an organiser, in their summary. They may not see the shared invoice, so it isn't named."""
    group = invoice.group
    line = "Its schools are sharing a cost, and nobody can issue the recharges. Invite an organiser"
    url = reverse("clusters:invite_to_group", args=[group.slug])
    to = people_with(WHO_MAY[Permission.GROUP_INVITE_PEOPLE], on=group)
    outbox.take_back(line, about=group)  # once in a summary
    outbox.tell(line, to=to, about=group, url=url, must_act=True)


def withdrawn(invoice, *, by):
    """The schools that were asked read in their daily summary that there is nothing to pay, and those that paid the
    supplier that nobody pays them."""
    shares = list(invoice.shares.by_member())
    schools = [share.school for share in shares if share.needs_agreement]
    line = "Withdrawn: there is nothing to agree or pay for this one"
    if invoice.corrects_id:
        schools += [share.school for share in shares if _rises_unasked(share)]
        line = "The correction was withdrawn. The shared invoice stays as it was issued"
    outbox.tell(line, to=members.budget_holders(schools), about=invoice, by=by)
    if schools and not invoice.corrects_id:
        payers = [paid.school for paid in invoice.paid_lines.by_member() if paid.school not in schools]
        line = "Withdrawn: the other schools won’t pay you for this one"
        outbox.tell(line, to=members.budget_holders(payers), about=invoice, must_act=True, by=by)


def lowered(invoice, shares, before, *, by):
    """The schools whose `shares` are less than those `before` ({school: share}), in their daily summary. An unsent line
    about an earlier amount is taken back."""
    now = {share.school: share.gross_pence for share in shares}
    changed = [school for school, old in before.items() if old.needs_agreement and now.get(school) != old.gross_pence]
    for school in changed:
        outbox.take_back(_was_lowered(school, before[school].gross_pence), about=invoice)
    less = [share.school for share in shares if share.school in changed and _is_less(share, before[share.school])]
    for school, leaders in members.budget_holders_by_school(less):
        outbox.tell(_was_lowered(school, now[school]), to=leaders, about=invoice, by=by)


def _is_less(share, before):
    return share.gross_pence < before.gross_pence and cost_of(share) <= cost_of(before)


def _was_lowered(school, pence):
    return f"The share of {school} was lowered to {pounds(pence)}, including any VAT"


def changed_for_payers(invoice, shares, before, *, by):
    """A school that paid the supplier agrees nothing, so it reads in its daily summary that its own share changed."""
    was = {school: share.gross_pence for school, share in before.items()}
    now = {share.school: share.gross_pence for share in shares}
    payers = {share.school for share in [*before.values(), *shares] if not share.needs_agreement}
    changed = [school for school in payers if was.get(school, 0) != now.get(school, 0)]
    for school, leaders in members.budget_holders_by_school(changed):
        line = f"{by} changed the share of {school} from {pounds(was.get(school, 0))} to {pounds(now.get(school, 0))}"
        line += ", including any VAT"
        has_risen = now.get(school, 0) > was.get(school, 0)
        outbox.tell(line, to=leaders, about=invoice, url=invoice.shares_url, must_act=has_risen, by=by)


def corrected_for_payers(correction, *, by):
    """A school that paid the supplier reads in its daily summary that `correction` would raise its own share."""
    costs = {share.school: cost_of(share) for share in correction.shares.by_member() if _rises_unasked(share)}
    for school, leaders in members.budget_holders_by_school(list(costs)):
        line = f"A correction would add {pounds(costs[school])} to the share of {school}"
        outbox.tell(line, to=leaders, about=correction, must_act=True, by=by)


def _rises_unasked(share):
    """Whether `share`, of a correction, costs its school more although the school isn't asked."""
    return cost_of(share) > 0 and not share.needs_agreement


def left_out(invoice, shares, *, by):
    """The schools whose `shares` were taken off `invoice`, in their daily summary. They may no longer open it, so the
    line leads to the group."""
    for school, leaders in members.budget_holders_by_school([each.school for each in shares if each.needs_agreement]):
        outbox.tell(_no_longer_shares(school, invoice), to=leaders, about=invoice.group, by=by)


def put_back(invoice, schools):
    """Take back that `schools`, which share `invoice` again, were left out."""
    for school in schools:
        outbox.take_back(_no_longer_shares(school, invoice), about=invoice.group)


def _no_longer_shares(school, invoice):
    return f"{school} no longer shares “{invoice}”: there is nothing to agree or pay"


def issued(invoice, shares, recharges, *, by):
    """Each school that shares the invoice, or is paid for it, learns what it does next. For the month's automatic
    recharges (`by` is None), the lender gets a line in its summary: it may have lent to many schools."""
    told = _by_school(shares, recharges)
    lenders = [] if by else [school for school, own in told.items() if not own["share"]]
    for school, leaders in members.budget_holders_by_school(lenders):
        for step in told.pop(school)["steps"]:
            outbox.tell(step, to=leaders, about=invoice, must_act=True)
    is_backdated = invoice.posting_on != timezone.localdate()
    _send("issued", invoice, told, by=by, is_backdated=is_backdated, hides_vat=_nobody_pays_vat(invoice, recharges))


def cancelled(invoice, mirror, shares, recharges, *, by):
    """The same schools learn why it is cancelled. The `recharges` of its `mirror` say what is paid back."""
    said = {"mirror": mirror, "is_backdated": mirror.posting_on != timezone.localdate()}
    said["hides_vat"] = _nobody_pays_vat(invoice, recharges)
    _send("cancelled", invoice, _by_school(shares, recharges), by=by, **said)
    if fund := invoice.into_fund if invoice.is_payout else invoice.from_fund:
        _fund_no_longer_pays(fund, invoice, recharges, by=by)
    elif invoice.is_fee:
        what = "a correction of " if invoice.corrects_id else ""
        line = f"{by} cancelled {what}“{invoice}”, which changes what is in {invoice.into_fund}"
        outbox.tell(line, to=people_with(MONEY_MANAGERS, on=invoice.group), about=invoice, by=by)


def _nobody_pays_vat(invoice, recharges):
    """Whether it is or corrects a monthly one, which has no supplier, and is paid by journal."""
    return bool((invoice.corrects or invoice).items) and all(each.route == each.Route.JOURNAL for each in recharges)


def _fund_no_longer_pays(fund, invoice, credits, *, by):
    """Whoever holds or manages the money of `fund`, in their summary. Holders hear only of payouts, which they
    were told to send."""
    line = f"{by} cancelled the fund’s payment for “{invoice}”. Don’t send any money for it"
    if refund := sum(abs(each.left_pence) for each in credits if each.payee == fund):
        line += f". {pounds(refund)} was already paid, and is to be refunded"
    managers = set(people_with(MONEY_MANAGERS, on=invoice.group))
    for find in FUND_HOLDERS if invoice.is_payout else ():
        for holders, about in find(fund):
            tell_members(line, to=set(holders) - managers, about=about, must_act=True, by=by)
    outbox.tell(line, to=managers, about=invoice, must_act=True, by=by)


def schools_told(shares, recharges=()):
    """The schools that share something, and then those that only pay or are paid."""
    schools = [share.school for share in shares if share.needs_agreement or share.gross_pence]
    schools += [school for recharge in recharges for school in (recharge.debtor_school, recharge.creditor_school)]
    return list(dict.fromkeys(filter(None, schools)))


def _by_school(shares, recharges):
    """{school: what its email says}."""
    own = {share.school: share for share in shares if share.needs_agreement or _has_cost(share)}
    return {
        school: {
            "school": school,
            "share": own.get(school),
            "part": _part(own[school], shares) if school in own else "",
            "steps": next_steps(recharges, school) + _closed_payees(recharges, school),
        }
        for school in schools_told(shares, recharges)
    }


def _closed_payees(recharges, school):
    """A warning for each closed school that `school` is to pay."""
    return sorted({each.payee_has_closed for each in recharges if each.payer == school and each.payee_has_closed})


def _has_cost(share):
    """Whether `share` is a cost, or a change to one. What a fund pays out is neither."""
    return share.gross_pence > 0 or bool(share.gross_pence and share.invoice.corrects_id)


def _part(share, shares):
    """ "2 of 14": the weight of `share` among all `shares`. Empty for an exact amount and for a change of shares."""
    if share.invoice.corrects_id or share.invoice.split == share.invoice.Split.EXACT:
        return ""
    return f"{share.weight.normalize():,f} of {sum(each.weight for each in shares).normalize():,f}"


def _send(template, invoice, told, *, by, but=(), **context):
    """One email to each head teacher and business manager, about all their schools in `told`."""
    own = {}
    for school, leaders in members.budget_holders_by_school(told):
        for person in leaders:
            own.setdefault(person, []).append(told[school])
    outbox.send(
        f"ledger/emails/{template}",
        to=[person for person in own if person.pk not in but],
        about=invoice,
        by=by,
        include_by=True,
        each=lambda person: {"schools": own[person]},
        invoice=invoice,
        # These two begin with why it is corrected.
        facts=[fact for fact in invoice.facts() if template == "cancelled" or fact.name != "reason_for_the_correction"],
        **context,
    )
