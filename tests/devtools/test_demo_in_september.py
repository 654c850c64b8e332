"""The demo on the first day of a school year, when all that it did earlier belongs to the year before."""

import pytest
import time_machine

from devtools import demo
from funding.models import Instalment

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db]


@time_machine.travel("2027-09-01T11:00Z")
def test_what_was_awarded_before_the_summer_is_paid_once_the_year_has_begun(settings, locks_are_taken_in_order):
    locks_are_taken_in_order.own_savepoints = 1  # the demo is one transaction of many actions
    settings.DEBUG = True

    demo.load()

    assert Instalment.objects.get().invoice
