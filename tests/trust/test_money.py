"""Nobody owes, pays back or is paid by someone else's word alone."""

import pytest
from django.urls import reverse
from django.utils import timezone

from ledger.models import Payment, Recharge, SharedInvoice
from tests import factories
from tests.ledger.pages import let_the_day_pass
from tests.pages import words
from tests.trust.costs import LATER, Costs, invoice, page


@pytest.fixture
def costs_of(sign_in):
    return lambda person: Costs(sign_in(person))


@pytest.fixture
def issued(here, costs_of):
    """Makes a cost of {school: pounds} that `payer` paid, which the head teachers of all its schools agreed."""

    def agreed(amounts, payer):
        organiser = costs_of(here.organiser)
        invoice = organiser.record(here.cluster, amounts, payer)
        organiser.ask(invoice)
        for head in here.heads:
            costs_of(head).agree(invoice)
        organiser.post(invoice)
        return invoice

    return agreed


@pytest.mark.parametrize("is_asked", [False, True])
def test_a_decision_makes_no_school_pay(here, there, costs_of, is_asked):
    """The lead of a partnership records £9,000 for a school of another authority by a decision of its board."""
    school, lead = there.schools[1], costs_of(here.organiser)
    factories.membership(here.partnership, school)

    decision = factories.decision(here.partnership, here.organiser)
    invoice = lead.record(here.partnership, {school: 9000}, here.school, decision=decision.pk)
    if is_asked:
        lead.ask(invoice)
    lead.post(invoice)

    assert costs_of(there.heads[1]).owes() is None


def test_a_school_that_never_answers_is_not_made_to_pay_by_many_small_costs(here, costs_of):
    debtor, organiser = here.schools[1], costs_of(here.organiser)
    here.cluster.memberships.update(accepted_at=timezone.now())
    costs = [organiser.record(here.cluster, {debtor: 499}, here.school) for _ in range(5)]
    for cost in costs:
        organiser.ask(cost)
    let_the_day_pass()

    for cost in costs:
        organiser.post(cost)

    assert costs_of(here.heads[1]).owes() == "£499.00"


def test_an_organisation_owes_nothing_that_it_did_not_agree(here, costs_of):
    """The lead of a partnership records £9,000 for a college, where nobody uses the portal."""
    college, lead = factories.partner("East College"), costs_of(here.organiser)
    here.partnership.memberships.create(school=college, starts_on="2024-09-01")
    shared = {f"takes_organisation_{college.pk}": "on", f"figure_organisation_{college.pk}": "9000", "net": "9000"}
    invoice = lead.record(here.partnership, {}, here.school, **shared)

    refused = words(lead.browser.post(page("ask", invoice), LATER))
    lead.browser.post(page("issue", invoice), {"posting_on_day": ""})

    assert "East College can’t agree costs here yet, because nobody there has joined" in refused
    assert not Recharge.objects.exists()


def test_a_college_owes_nothing_until_its_own_principal_agrees(here, costs_of):
    """The lead of a partnership records £400 for a college that has joined, and issues it."""
    college, principal, lead = factories.partner("East College"), factories.person(), costs_of(here.organiser)
    factories.post(principal, college)
    factories.membership(here.partnership, college)
    shared = {f"takes_organisation_{college.pk}": "on", f"figure_organisation_{college.pk}": "400", "net": "400"}
    invoice = lead.record(here.partnership, {}, here.school, **shared)

    lead.ask(invoice)
    lead.post(invoice)
    assert not Recharge.objects.exists()

    costs_of(principal).agree(invoice)
    lead.post(invoice)
    assert costs_of(principal).owes() == "£400.00"


@pytest.mark.parametrize("number", [0, 1])
def test_a_school_does_not_strike_off_its_own_debt(here, costs_of, issued, number):
    """Neither its head teacher alone, who organises the cluster (0) or not (1), nor together with its business
    manager."""
    debtor, creditor = here.schools[number], here.schools[2]
    invoice = issued({debtor: 400}, creditor)

    for person in (here.heads[number], here.sbms[number], here.heads[number]):
        costs_of(person).say_paid(invoice)

    assert costs_of(here.heads[2]).is_owed() == "£400.00"


def test_nobody_takes_an_invoice_from_entry_to_paid_alone(here, costs_of):
    """The organiser records it, agrees for the school that they lead, issues the recharges and says that it is paid."""
    organiser, creditor = costs_of(here.organiser), here.schools[1]

    invoice = organiser.record(here.cluster, {here.school: 400}, creditor)
    organiser.ask(invoice)
    organiser.agree(invoice)
    organiser.post(invoice)
    organiser.say_paid(invoice)

    assert costs_of(here.heads[1]).is_owed()


def test_an_invoice_entered_twice_is_pointed_out_before_it_is_saved(here, sign_in):
    organiser, typed = sign_in(here.organiser), {"supplier": "Safety Training Ltd", "invoice_reference": "INV-0042"}
    Costs(organiser).record(here.cluster, {here.school: 400}, here.school, title="Ladders", **typed)

    again = invoice({here.school: 400}, here.school, supplier="SAFETY TRAINING LTD.", invoice_reference="inv 0042")
    check = organiser.post(reverse("ledger:draft", kwargs={"slug": here.cluster.slug}), again | {"step": "check"})

    assert "Ladders" in words(check)


def test_cancelling_makes_no_school_pay_back_what_it_received_without_its_word(here, costs_of, issued):
    """The organiser cancels a cost for which another school has been paid."""
    debtor, creditor = here.schools[1:]
    invoice = issued({debtor: 400}, creditor)
    for person in (here.heads[2], here.heads[1]):
        costs_of(person).say_paid(invoice)

    costs_of(here.organiser).browser.post(page("cancel", invoice), {"reason": "Wrong supplier"})

    assert costs_of(here.heads[2]).owes() is None


def test_an_organiser_does_not_cancel_what_their_own_school_owes(here, costs_of, issued):
    debtor, creditor = here.school, here.schools[2]
    invoice = issued({debtor: 4000}, creditor)

    costs_of(here.organiser).browser.post(page("cancel", invoice), {"reason": "Entered by mistake"})
    assert costs_of(here.heads[2]).is_owed()

    costs_of(here.sbms[2]).browser.post(page("cancel", invoice), {"reason": "Entered by mistake"})
    assert costs_of(here.heads[2]).is_owed() is None


def test_nobody_keeps_the_money_of_a_cost_that_they_cancel(here, costs_of, issued):
    """The organiser's school was paid. The organiser undoes the payment, then cancels the cost."""
    debtor = here.schools[1]
    invoice = issued({debtor: 5000}, here.school)
    for person in (here.heads[1], here.organiser):
        costs_of(person).say_paid(invoice)
    organiser = costs_of(here.organiser).browser

    organiser.post(page("undo_payment", Payment.objects.get()), {"reason": "Wrong reference"})
    organiser.post(page("cancel", invoice), {"reason": "Entered by mistake"})

    assert costs_of(here.heads[1]).is_owed()


def test_a_school_that_was_paid_does_not_ask_for_the_money_again(here, costs_of, issued):
    debtor, creditor = here.schools[1:]
    invoice = issued({debtor: 5000}, creditor)
    for person in (here.heads[1], here.heads[2]):
        costs_of(person).say_paid(invoice)
    undo = page("undo_payment", Payment.objects.get())

    for person in (here.sbms[2], here.organiser):
        costs_of(person).browser.post(undo, {"reason": "It never came"})
    assert costs_of(here.heads[1]).owes() is None

    costs_of(here.heads[1]).browser.post(undo, {"reason": "The journal was returned"})
    assert costs_of(here.heads[1]).owes()


def test_a_change_of_shares_makes_no_school_pay_without_its_word(here, costs_of, issued):
    """Ash takes over what Beech shared. Both agree, and Oak, which paid the supplier, would owe Beech its money."""
    ash, beech, oak = here.schools
    invoice, organiser = issued({ash: 100, beech: 400}, oak), costs_of(here.organiser)

    parts = {
        f"takes_school_{ash.urn}": "on",
        f"figure_school_{ash.urn}": "500",
        "reason": "Ash takes over",
        "net": "500",
        "vat": "0",
    }
    organiser.browser.post(page("correct", invoice), parts | {"step": "save"})
    change = SharedInvoice.objects.get(corrects=invoice)
    organiser.browser.post(page("ask", change), LATER)
    for person in here.heads[:2]:
        costs_of(person).agree(change)
    organiser.post(change)

    assert costs_of(here.heads[2]).owes() is None
