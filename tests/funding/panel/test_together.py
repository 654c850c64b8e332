"""Many awards at the same moment: real threads on the real database."""

import pytest
from django.core.exceptions import ValidationError

from funding.models import Instalment
from tests.cast import assemble
from tests.funding.conftest import give_money
from tests.together import at_once

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize("number", [10, pytest.param(100, marks=pytest.mark.trial)])
def test_simultaneous_awards_never_exceed_the_last_thousand_pounds(number):
    money = give_money(assemble(), pence=100_000, reserve_pence=0)
    requests = [money.request(30_000) for _ in range(number)]

    outcomes = at_once(*[lambda each=each: money.award(each, by=money.cast.organiser) for each in requests])

    refused = [outcome for outcome in outcomes if isinstance(outcome, ValidationError)]
    assert len(refused) == number - 3
    assert all("has £100.00 left" in refusal.messages[0] for refusal in refused)
    assert sum(Instalment.objects.values_list("pence", flat=True)) == 90_000
