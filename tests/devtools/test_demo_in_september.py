"""The demo at the start of a school year, when all that it did earlier belongs to the year before."""

import pytest

from devtools import demo
from funding.models import Instalment

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db]


@pytest.mark.parametrize("day", ["2027-09-01", "2027-09-02"])
def test_what_was_awarded_before_the_summer_is_paid_once_the_year_has_begun(
    settings, locks_are_taken_in_order, time_machine, day
):
    time_machine.move_to(f"{day}T11:00Z")
    locks_are_taken_in_order.own_savepoints = 1  # the demo is one transaction of many actions
    settings.DEBUG = True

    demo.load()

    assert Instalment.objects.get().invoice
