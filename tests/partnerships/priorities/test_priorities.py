"""Shared priorities, by school year."""

import pytest
from django.db import IntegrityError, transaction

from partnerships import years
from partnerships.models import Priority
from partnerships.priorities import actions
from tests.pages import send, text
from tests.present import NOW

YEAR = years.year_of(NOW)


@pytest.fixture
def reading(cast, partnership):
    priority = Priority(group=partnership, title="Reading", reason="Results", year=YEAR)
    return actions.agree(priority, by=cast.lead)


def test_a_priority_is_set_changed_and_removed(cast, lead, page, history):
    typed = {"title": "Reading", "reason": "Results in year 3", "year": YEAR}

    assert "Results in year 3" in text(send(lead, page("new_priority"), **typed))
    priority = Priority.objects.get()
    assert "Results in year 4" in text(
        send(lead, page("change_priority", priority), **typed | {"reason": "Results in year 4"})
    )
    send(lead, page("remove_priority", priority))

    assert not Priority.objects.exists()
    label = years.label(YEAR)
    assert history() == [f"{verb} the priority “Reading” for {label}" for verb in ("set", "changed", "removed")]


def test_each_year_keeps_an_order_of_its_own(cast, partnership, lead, page, reading):
    def agree(title, year=YEAR):
        return actions.agree(Priority(group=partnership, title=title, reason="Results", year=year), by=cast.lead)

    earlier, sums, attendance = agree("Sums", YEAR - 1), agree("Sums"), agree("Attendance")

    for _ in range(3):
        lead.post(page("move_priority", attendance))

    assert list(partnership.priorities.in_order()) == [attendance, reading, sums, earlier]
    assert agree("Behaviour") == partnership.priorities.of_year(YEAR).in_order().last()


def test_a_priority_is_set_once_a_year(lead, page, reading):
    shown = text(send(lead, page("new_priority"), title="Reading", reason="Again", year=YEAR))

    assert "This is already a priority for that year." in shown


def test_the_database_keeps_no_year_that_nobody_can_mean(reading):
    with pytest.raises(IntegrityError), transaction.atomic():
        Priority.objects.update(year=26)
