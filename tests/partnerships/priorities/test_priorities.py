"""Shared priorities, by school year."""

import pytest
from django.db import IntegrityError, transaction

from partnerships import years
from partnerships.models import NeedsAudit, Priority
from partnerships.priorities import actions
from tests.pages import press, send, text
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


@pytest.fixture
def needs(cast):
    """Phonics is in a school's plan for this year, and Attendance in one for the next."""
    cast.moss_bank.plan_items.create(year=YEAR, text="Phonics")
    cast.moss_bank.plan_items.create(year=YEAR + 1, text="Attendance")


def test_a_priority_for_next_year_can_meet_a_need_of_that_year(lead, page, needs):
    form = lead.get(page("new_priority"))
    assert f"Attendance ({years.label(YEAR + 1)})" in text(form)

    press(lead, form, title="Every child in school", reason="Results", year=YEAR + 1, need="Attendance")

    assert Priority.objects.values_list("year", "need").get() == (YEAR + 1, "Attendance")


def test_a_need_of_another_year_is_refused(lead, page, needs):
    shown = text(send(lead, page("new_priority"), title="Reading", reason="Results", year=YEAR + 1, need="Phonics"))

    assert f"Choose a need of {years.label(YEAR + 1)}, or another school year" in shown


def test_a_priority_keeps_its_need_when_it_moves_to_next_year(lead, page, needs, reading):
    Priority.objects.update(need="Phonics")

    press(lead, lead.get(page("change_priority", reading)), year=YEAR + 1)

    assert Priority.objects.values_list("year", "need").get() == (YEAR + 1, "Phonics")


@pytest.mark.parametrize(("closes_on", "answers"), [("2026-11-01", 3), ("2026-11-01", 2), ("2099-01-01", 3)])
def test_needs_come_only_from_an_audit_whose_result_is_shared(cast, partnership, lead, page, closes_on, answers):
    audit = NeedsAudit.objects.create(group=partnership, year=YEAR + 1, closes_on=closes_on, opened_by=cast.lead)
    theme = audit.themes.create(text="Phonics", position=1)
    for school in (cast.moss_bank, cast.brook_lane, cast.ferndale)[:answers]:
        audit.answers.create(school=school, given_by=cast.lead).rankings.create(theme=theme, place=1)

    assert ("Phonics" in text(lead.get(page("new_priority")))) is ((closes_on, answers) == ("2026-11-01", 3))


def test_what_others_measure_or_plan_is_not_offered(cast, lead, page):
    cast.foreign_cluster.measures.create(title="Exclusions")
    cast.far_away.plan_items.create(year=YEAR, text="Bullying")

    shown = text(lead.get(page("new_priority")))

    assert "Exclusions" not in shown
    assert "Bullying" not in shown
