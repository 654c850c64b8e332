"""A budget that was set up by mistake is removed, and its fund is closed."""

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from clusters.actions import close
from funding import actions
from funding.models import Budget, FundingRequest, PanelMember, Round
from funding.panel import actions as panel
from ledger.actions import draft
from ledger.funds.actions import enter
from ledger.models import Fund, SharedInvoice
from outbox.models import Email
from tests.cast import assemble
from tests.funding.conftest import give_money
from tests.pages import pages_in, press, words
from tests.together import overlapping

page = pages_in("funding")


def test_an_officer_removes_it_and_those_who_knew_of_it_are_told(cast, money, sign_in, news_to):
    panel.choose(money.budget, list(cast.member.posts.all()), seen=1, by=cast.organiser)
    client = sign_in(cast.officer)
    form = client.get(page("remove_budget", money.budget))

    for _ in range(2):
        assert "SEND money has been removed" in words(press(client, form))

    assert not any(model.objects.exists() for model in (Budget, Round, PanelMember))
    assert Fund.objects.get().balance() == 0
    for person in (cast.organiser, cast.member):
        assert news_to(person) == [
            f"{cast.cluster}: {cast.officer} removed SEND money, so its £10,000.00 won’t be awarded"
        ]
    assert not Email.objects.filter(template="funding/panel/emails/panel").withdraw()


def test_the_council_is_told_even_if_a_school_holds_the_money(cast, money, news_to):
    Budget.objects.update(holder=cast.moss_bank)

    actions.remove(money.budget, by=cast.organiser)

    assert "removed SEND money" in news_to(cast.officer)[-1]


def test_it_stays_while_its_group_is_closed(cast, money):
    close(cast.cluster, reason="Merged", by=cast.officer)

    with pytest.raises(ValidationError, match="closed"):
        actions.remove(money.budget, by=cast.officer)


def test_its_name_can_be_used_again_and_again(cast, money):
    actions.remove(money.budget, by=cast.organiser)
    actions.remove(give_money(cast).budget, by=cast.organiser)

    assert give_money(cast).budget.fund.name == "SEND money"


def test_its_fund_takes_no_more_money_and_is_not_offered(cast, money, sign_in):
    actions.remove(money.budget, by=cast.organiser)
    fund, client = Fund.objects.get(), sign_in(cast.organiser)

    with pytest.raises(ValidationError, match="is closed"):
        enter(fund, pence=100, text="A grant", by=cast.organiser)
    assert "No money to award after all" in words(client.get(fund.get_absolute_url()))
    assert "SEND money" not in words(client.get(reverse("ledger:draft", args=[cast.cluster.slug])))


def test_it_stays_once_a_school_has_begun_a_request(cast, money):
    money.draft()

    with pytest.raises(ValidationError, match="already written a request"):
        actions.remove(money.budget, by=cast.organiser)


def test_it_stays_if_its_fund_holds_other_money(cast, money):
    enter(money.budget.fund, pence=500, text="A gift", by=cast.organiser)

    with pytest.raises(ValidationError, match="used for something else"):
        actions.remove(money.budget, by=cast.organiser)


@pytest.mark.django_db(transaction=True)
def test_a_request_at_the_same_moment_keeps_it():
    money = give_money(assemble())

    _, removed = overlapping(money.draft, lambda: actions.remove(money.budget, by=money.cast.organiser))

    assert isinstance(removed, ValidationError)
    assert FundingRequest.objects.get().budget == money.budget


@pytest.mark.parametrize("way", ["from_fund", "into_fund"])
def test_it_stays_while_a_shared_invoice_that_is_not_issued_names_its_fund(cast, money, way):
    subsidy, payers = (100_00, {cast.brook_lane: (300_00, 0)}) if way == "from_fund" else (0, {})
    said = {"title": "Therapist", "net_pence": 300_00, "vat_pence": 0, "split": "equal", way: money.budget.fund}
    invoice = SharedInvoice(group=cast.cluster, subsidy_net_pence=subsidy, **said)
    draft(invoice, parts={cast.moss_bank: 1}, payers=payers, by=cast.organiser)

    with pytest.raises(ValidationError, match="used for something else"):
        actions.remove(money.budget, by=cast.organiser)
