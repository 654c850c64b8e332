"""A school leaves a group, and reads what it still owes there."""

import pytest
from django.urls import reverse

from ledger import actions
from ledger.models import SharedInvoice
from ledger.shares.actions import agree
from tests.pages import queries, send, text, today_in


@pytest.fixture
def membership(cast):
    return cast.cluster.memberships.get(school=cast.moss_bank)


@pytest.fixture
def page(membership):
    return reverse("leave_group", args=[membership.pk])


@pytest.fixture
def draft(cast):
    """Add a shared invoice that Brook Lane paid, and of which Moss Bank owes half."""

    def drafted(title="Training"):
        invoice = SharedInvoice(group=cast.cluster, title=title, net_pence=10_000, vat_pence=2_000, split="equal")
        parts, payers = {cast.moss_bank: 1, cast.brook_lane: 1}, {cast.brook_lane: (10_000, 2_000)}
        return actions.draft(invoice, parts=parts, payers=payers, by=cast.sbm)

    return drafted


@pytest.fixture
def issue(cast, draft):
    def issued():
        invoice = actions.ask(draft(), by=cast.organiser)
        for share in invoice.shares.needing_agreement():
            agree(share, by=cast.member)
        return actions.issue(invoice, by=cast.organiser)

    return issued


def test_a_school_leaves_and_reads_what_it_still_owes(cast, sign_in, membership, page, draft, issue):
    invoice = issue()
    draft("Library van")
    actions.ask(draft("Minibus"), by=cast.organiser)
    client = sign_in(cast.member)

    opened = text(client.get(page))
    left = text(send(client, page, **today_in("ends_on")))

    assert "to Brook Lane Primary School for" in opened
    assert "once the recharges are issued, for" in opened
    assert "Minibus" in opened
    assert "Library van" not in opened  # nobody was asked yet
    assert "Moss Bank Primary School is no longer in North cluster from" in left
    membership.refresh_from_db()
    assert membership.is_over
    assert client.get(invoice.get_absolute_url()).status_code == 200


@pytest.mark.parametrize("costs", [1, 5])
def test_the_page_takes_few_queries(cast, sign_in, page, issue, costs):
    for _ in range(costs):
        issue()

    assert queries(sign_in(cast.member), page) == 6
