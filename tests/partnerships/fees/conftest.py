"""A partnership of two schools, of 210 and 100 pupils, and a college; its fee."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from ledger import actions as ledger
from ledger.models import Agreement
from ledger.shares.table import key_of
from partnerships.fees import actions
from partnerships.models import FeeScheme
from tests import factories
from tests.pages import press


@pytest.fixture
def partnership(cast):
    for school, pupils in ((cast.moss_bank, 210), (cast.brook_lane, 100)):
        school.pupils, school.census_on = pupils, date(2026, 1, 15)
        school.save()
    factories.membership(cast.partnership, factories.partner("Ashworth College"))
    return cast.partnership


@pytest.fixture
def scheme(cast, partnership):
    scheme = FeeScheme(group=partnership, school_pence=15000, pupil_pence=50, partner_pence=30000)
    return actions.set_scheme(scheme, seen=1, by=cast.lead)


@pytest.fixture
def collect(cast, scheme):
    """Collect the fee of a school year, once the total was checked."""

    def collected(year=2026, seen_pence=45500):
        decision = factories.decision(cast.partnership, cast.lead)
        return actions.collect(cast.partnership, year=year, decision=decision, seen_pence=seen_pence, by=cast.lead)

    return collected


@pytest.fixture
def issue(cast):
    def issued(invoice):
        for share in invoice.shares.needing_agreement().unanswered():
            Agreement.objects.create(share=share, agreed_at=timezone.now(), given_by=cast.member)
        return ledger.issue(invoice, by=cast.lead)

    return issued


@pytest.fixture
def correct(cast, lead, issue):
    """Lower Brook Lane's part of an issued fee by £100, and return the issued correction."""

    def corrected(fee, **more):
        typed = {"reason": "Fewer pupils", "net": "355", f"figure_{key_of(cast.brook_lane)}": "100", **more}
        press(lead, press(lead, lead.get(reverse("ledger:correct", args=[fee.pk])), **typed))
        return issue(fee.corrections.get())

    return corrected
