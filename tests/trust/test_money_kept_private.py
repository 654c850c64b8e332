"""Whoever has no say over a school's money doesn't read what it owes."""

import pytest
from django.urls import reverse

from resources.models import Contract, ContractMember
from tests import factories
from tests.pages import today_in, words
from tests.trust.costs import Costs


def test_an_officer_who_takes_a_school_out_of_a_group_does_not_read_its_debts(here, sign_in):
    debtor, creditor = here.schools[1:]
    organiser = Costs(sign_in(here.organiser))
    invoice = organiser.record(here.cluster, {debtor: 4321}, creditor)
    organiser.ask(invoice)
    Costs(sign_in(here.heads[1])).agree(invoice)
    organiser.post(invoice)
    leave = reverse("leave_group", args=[here.cluster.memberships.get(school=debtor).pk])

    assert "£4,321.00" in words(sign_in(here.heads[1]).get(leave))
    assert "£4,321.00" not in words(sign_in(here.officer).get(leave))


@pytest.fixture
def left(here, sign_in):
    """The second school has left a contract of £9,000.00 a year early."""
    terms = {"alone_pence": 900_000, "together_pence": 900_000, "starts_on": "2026-09-01"}
    signed = {"title": "Software", "supplier": "Larchwood", "signed_by": "The organiser", "ends_on": "2099-09-01"}
    contract = Contract.objects.create(group=here.cluster, recorded_by=here.organiser, **terms, **signed)
    member = ContractMember.objects.create(contract=contract, school=here.schools[1], **terms)
    leave = reverse("resources:leave_contract", args=[member.pk])
    sign_in(here.heads[1]).post(leave, today_in("last_day") | {"step": "save"})


def test_the_history_does_not_say_what_a_school_owes_for_a_contract(here, left, sign_in):
    teacher = factories.person()
    factories.post(teacher, here.schools[1], "teacher")
    of_school = reverse("clusters:school_history", args=[here.schools[1].pk])
    of_group = reverse("clusters:group_history", args=[here.cluster.slug])

    for person, page in ((teacher, of_school), (here.officer, of_group)):
        history = words(sign_in(person).get(page))
        assert "left the contract “Software from Larchwood”" in history
        assert "£" not in history
