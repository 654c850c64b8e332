"""The demo's shared invoices in every state: a draft, asked, with a question, agreed, issued, paid, cancelled.

Days are school days from today.
"""

from datetime import timedelta

from devtools.demo import catholic
from devtools.demo.lookup import (
    day,
    due_in_term,
    heads,
    holder,
    on,
    organiser,
    school,
    school_day,
    school_day_from,
    schools,
)
from devtools.demo.minutes import THERAPIST
from ledger import actions
from ledger.models import PaymentTerms, SharedInvoice
from ledger.payments import actions as payments
from ledger.shares import actions as shares
from meetings.models import Decision
from training.costs.actions import ATTENDED, BOOKED, share_cost

QUESTION = "We booked two places but one of ours is ill. Could another school take it before we agree?"


def build(made):
    """Record the shared invoices of North cluster, of the Catholic schools and of Westfold."""
    north, catholics = made["North primary cluster"], made[catholic.NAME]
    _paid(north, made["Paediatric first aid"])
    _issued(north)
    _cancelled(north)
    _draft(
        north, "Reading boxes for year 3", 842_50, 0, split=SharedInvoice.Split.PUPILS, payer=990001, ago=7, agreed=5
    )
    _draft(north, "Coach to the science fair", 390_00, 0, payer=990005, ago=1)
    _first_aid(made["First aid"])
    _managing_safely(made["Managing safely"])
    visited = dict.fromkeys(schools(catholic.AREAS["St Oswald’s area"]), 1)
    visits = {"payer": 990023, "parts": visited, "by": holder(990009, "sbm"), "cfr_code": "E28a"}
    _draft(catholics, "Safety visits to seven sites", 1_365_00, 273_00, ago=6, agreed=4, **visits)
    _westfold(made["Westfold cluster"])


def _journal(recharge):
    return f"Journal 2{recharge.pk % 1000:03d}"


def _paid(group, course):
    """Two that are paid, but for a payment of the second that Moss Bank has still to confirm."""
    head = organiser(group)
    with on(school_day(-36)):
        first_aid = share_cost(course, **_invoice(980_00, 196_00, ATTENDED), payer=school(990003), by=head)
        _agree_all(first_aid)
    moderation = _draft(group, "Writing moderation", 455_00, 0, payer=990001, ago=70, agreed=66, cfr_code="E09")
    for invoice, issued in (first_aid, -33), (moderation, -62):
        with on(school_day(issued)), due_in_term(group):
            actions.issue(invoice, by=head)
        recharges = list(invoice.recharges.order_by("debtor_school__urn"))
        with on(school_day(issued + 6)):
            for recharge in recharges if invoice == first_aid else recharges[:-1]:
                payment = payments.record(recharge, reference=_journal(recharge), by=holder(_payer(recharge)))
                payments.confirm(payment, by=holder(recharge.creditor_school.urn))
    with on(school_day(-2)):
        payments.record(recharges[-1], reference="Journal 2107", by=holder(_payer(recharges[-1])))


def _payer(recharge):
    return recharge.debtor_school.urn


def _issued(group):
    """Moss Bank paid the therapist on whom a meeting decided, and owes its share of the visits."""
    decided = Decision.objects.get(text=THERAPIST)
    _issue(
        group, "Speech therapist, autumn term", 2_450_00, 0, payer=990001, about=-14, decision=decided, cfr_code="E27"
    )
    _issue(group, "Phonics screening visits", 630_00, 126_00, payer=990002, about=-12)


def _issue(group, *invoice, about, decision=None, **more):
    """Issue a shared invoice on the school day nearest to `about` from which its recharges fall due on a school day,
    and if possible on one to come. It is added 12 school days before, and after its `decision`."""
    to_pay = timedelta(days=PaymentTerms.of_group(group).days_to_pay)
    due = {number: school_day(number) + to_pay for number in range(-40, 0)}
    suitable = [number for number, last in due.items() if last == school_day_from(last)]
    if decision:
        suitable = [number for number in suitable if school_day(number - 12) > decision.meeting.starts_at.date()]
    issued = min(suitable, key=lambda number: (due[number] < day(0), abs(number - about)), default=-2)
    drafted = _draft(group, *invoice, ago=12 - issued, agreed=8 - issued, decision=decision, **more)
    with on(school_day(issued)), due_in_term(group):
        actions.issue(drafted, by=organiser(group))


def _cancelled(group):
    """The theatre cancelled, so what the schools owed was credited."""
    theatre = _draft(group, "Theatre visit, years 5 and 6", 720_00, 0, payer=990004, ago=34, agreed=30)
    with on(school_day(-28)), due_in_term(group):
        actions.issue(theatre, by=organiser(group))
    with on(school_day(-21)), due_in_term(group):
        actions.cancel(theatre, reason="The theatre cancelled and is refunding the tickets.", by=holder(990004))


def _first_aid(course):
    """£1,500.00 with VAT over 14 places: four schools agree, Harrow Edge asks, Moss Bank hasn't answered."""
    payer = holder(990002)
    with on(school_day(-3)):
        invoice = share_cost(course, **_invoice(1_250_00, 250_00, BOOKED), payer=school(990002), by=payer)
        actions.ask(invoice, by=payer)
    with on(school_day(-1)):
        _agree(invoice, [990004, 990005, 990007])
        shares.query(_share(invoice, 990003), reason=QUESTION, by=holder(990003))


def _managing_safely(course):
    """Every school but St Brigid's has agreed, whose business manager then issues the recharges."""
    payer = holder(990023)
    with on(school_day(-5)):
        invoice = share_cost(course, **_invoice(6_250_00, 1_250_00, BOOKED), payer=school(990023), by=payer)
        actions.ask(invoice, by=payer)
        _agree(invoice, [urn for urn in catholic.MEMBERS if urn not in (990009, 990023)])


def _westfold(group):
    swimming = _draft(group, "Swimming teacher, this term", 1_140_00, 0, payer=990026, ago=8)
    with on(school_day(-6)):
        actions.ask(swimming, by=organiser(group))


def _invoice(net_pence, vat_pence, split):
    return {"net_pence": net_pence, "vat_pence": vat_pence, "split": split, "invoiced_on": school_day(0)}


def _draft(
    group,
    title,
    net,
    vat,
    *,
    payer,
    ago,
    agreed=None,
    split=SharedInvoice.Split.EQUAL,
    parts=None,
    by=None,
    cfr_code="E19",
    decision=None,
):
    """A shared invoice of `group`, added so many school days `ago`, which the school `payer` paid. It's shared among
    `parts` or all members whose head teacher has signed up, since the others can't agree. So many school days ago all
    of them `agreed`, unless it's only a draft."""
    urns = group.memberships.of_schools().values("school__urn")
    members = [at for at, _ in heads(urns)]
    if split == SharedInvoice.Split.PUPILS:
        parts = {each: each.pupils for each in members}
    invoice = SharedInvoice(
        group=group,
        title=title,
        net_pence=net,
        vat_pence=vat,
        split=split,
        invoiced_on=school_day(-ago),
        cfr_code=cfr_code,
        decision=decision,
        weights_source="pupils on roll, school census" if split == SharedInvoice.Split.PUPILS else "",
        weights_on=members[0].census_on if split == SharedInvoice.Split.PUPILS else None,
    )
    parts = parts or dict.fromkeys(members, 1)
    with on(school_day(-ago)):
        actions.draft(invoice, parts=parts, payers={school(payer): (net, vat)}, by=by or organiser(group))
    if agreed:
        with on(school_day(-agreed)):
            _agree_all(invoice)
    return invoice


def _agree_all(invoice):
    """Ask every school that shares it, and let it agree."""
    actions.ask(invoice, by=invoice.drafted_by)
    _agree(invoice, invoice.shares.needing_agreement().values("school__urn"))


def _agree(invoice, urns):
    for at, head in heads(urns):
        shares.agree(_share(invoice, at.urn), by=head)


def _share(invoice, urn):
    return invoice.shares.select_related("invoice", "school").get(school__urn=urn)
