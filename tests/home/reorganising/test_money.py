"""Money that is under way when councils are reorganised on 1 April."""

from datetime import date, timedelta
from decimal import Decimal

import pytest

from clusters.models import School
from clusters.reorganisations import actions
from config.tasks import reorganise
from funding.models import Budget
from funding.payments import actions as payments
from ledger.models import Recharge
from meetings.terms.models import Term
from resources import tasks
from resources.cover import actions as cover
from resources.models import SharedPerson
from resources.staff import actions as staff
from resources.uses import actions as uses
from tests.funding.conftest import give_money
from tests.pages import words
from tests.present import now
from tests.resources.conftest import need, site_manager, third
from tests.resources.staff.conftest import add, agree, therapist

__all__ = ["add", "agree", "need", "now", "site_manager", "therapist", "third"]

JOURNAL, INVOICE = Recharge.Route.JOURNAL, Recharge.Route.INVOICE


def plan_for(cast, day=date(2027, 4, 1), **takes):
    """A plan by which Elsewhere takes over from Ashworth, to which it has agreed."""
    plan = actions.plan(cast.ashworth, takes_effect_on=day, by=cast.officer)
    plan = actions.ask(actions.give(plan, cast.elsewhere, **takes, by=cast.officer), by=cast.officer)
    actions.agree(plan.parts.get(is_own=False), seen=plan.asked_at.isoformat(), by=cast.outsider)
    return plan


def move_on(now, day="2027-04-01"):
    now.move_to(f"{day}T08:00Z")
    reorganise()


@pytest.fixture
def covered(cast, need, site_manager, now):
    """Brook Lane covers at Moss Bank on a Thursday in March, and both confirm its hours the day after."""

    def covered(day):
        now.move_to(f"2027-03-{day - 1:02}T09:00Z")
        wanted = need()
        later = timedelta(days=(date(2027, 3, day) - wanted.starts_at.date()).days)
        wanted.starts_at, wanted.ends_at = wanted.starts_at + later, wanted.ends_at + later
        wanted = cover.ask(wanted, by=cast.sbm)
        cover.accept(wanted, school=cast.brook_lane, person=site_manager, by=cast.lender)
        now.move_to(f"2027-03-{day + 1:02}T09:00Z")
        for person in cast.lender, cast.sbm:
            uses.state(wanted, quantity=Decimal("3.5"), by=person)
        return wanted

    return covered


def charged():
    return [(each.route, each.payable_pence) for each in Recharge.objects.order_by("pk")]


def test_cover_before_a_split_is_charged_by_journal_as_it_was_agreed(cast, covered, now, sign_in, emails_to):
    used = covered(11)
    plan_for(cast, schools=[cast.moss_bank])
    move_on(now)

    tasks.charge_for_the_month()

    assert charged() == [(JOURNAL, 52_54)]
    assert "£52.54 by journal (no VAT)" in words(sign_in(cast.sbm).get(used.get_absolute_url()))
    assert "Ask both councils how to move the amount" in emails_to(cast.sbm)[-1].text


def test_cover_before_a_merger_is_charged_with_its_vat(cast, covered, now):
    School.objects.filter(pk=cast.moss_bank.pk).update(authority=cast.elsewhere)
    covered(11)
    plan_for(cast, takes_rest=True)
    move_on(now)

    tasks.charge_for_the_month()

    assert charged() == [(INVOICE, 63_05)]


def test_cover_before_and_after_a_move_in_one_month_gets_a_recharge_each(cast, covered, now):
    covered(11)
    plan_for(cast, date(2027, 3, 15), schools=[cast.moss_bank])
    move_on(now, "2027-03-15")
    covered(18)
    now.move_to("2027-04-01T08:00Z")

    tasks.charge_for_the_month()

    assert sorted(charged()) == [(INVOICE, 63_05), (JOURNAL, 52_54)]


def test_shared_staff_are_charged_by_the_terms_and_councils_of_their_month(cast, therapist, add, agree, now):
    Term.objects.all().delete()
    for authority, last_day, back in (cast.ashworth, 25, "2027-04-12"), (cast.elsewhere, 12, "2027-03-30"):
        Term.objects.create(authority=authority, first_day="2027-01-04", last_day=date(2027, 3, last_day))
        Term.objects.create(authority=authority, first_day=back, last_day="2027-07-20")
    SharedPerson.objects.update(vat_percent=20, charged_until="2027-03-01", ends_on="2027-07-01")
    add(cast.moss_bank)
    agree()
    plan_for(cast, schools=[cast.moss_bank])
    move_on(now)

    for day in "2027-04-09", "2027-05-10":
        now.move_to(f"{day}T09:00Z")
        staff.charge(therapist)

    assert charged() == [(JOURNAL, 4 * 114_00), (INVOICE, 5 * 136_80)]


def test_a_move_that_is_taken_back_changes_nothing_that_came_before(cast, covered, now):
    covered(11)
    now.move_to("2027-03-22T09:00Z")
    for authority in cast.elsewhere, cast.ashworth:
        School.objects.filter(pk=cast.moss_bank.pk).move_to(authority)
    now.move_to("2027-04-01T08:00Z")

    tasks.charge_for_the_month()

    assert charged() == [(JOURNAL, 52_54)]


def test_shared_staff_before_and_after_a_move_in_one_month_get_a_recharge_each(cast, therapist, add, agree, now):
    SharedPerson.objects.update(vat_percent=20)
    add(cast.moss_bank)
    agree()
    plan_for(cast, date(2027, 1, 11), schools=[cast.moss_bank])
    move_on(now, "2027-01-11")
    now.move_to("2027-02-09T09:00Z")

    staff.charge(therapist)

    assert charged() == [(JOURNAL, 114_00), (INVOICE, 3 * 136_80)]
    assert "from 14 January 2027" in Recharge.objects.get(route=INVOICE).invoice.title


@pytest.fixture
def money(cast, now):
    """A budget that ends the day before the move, with an award of £3,000."""
    now.move_to("2027-01-11T09:00Z")
    money = give_money(cast)
    money.award(money.request(300_000, kind="project"), by=cast.organiser)
    return money


@pytest.mark.parametrize(
    ("ended_on", "is_issued"), [("2027-03-31", False), ("2027-03-01", False), ("2027-03-01", True)]
)
def test_a_council_reads_that_it_takes_over_what_an_ended_budget_owes(cast, money, now, sign_in, ended_on, is_issued):
    now.move_to("2027-03-15T09:00Z")
    if is_issued:
        payments.pay(money.budget, by=cast.organiser)
    Budget.objects.update(last_day=ended_on)
    part = plan_for(cast, takes_rest=True).parts.get()

    assert "Ashworth holds money" in words(sign_in(cast.outsider).get(part.get_absolute_url()))


def test_an_ended_budget_that_owes_nothing_is_not_mentioned(cast, now, sign_in):
    now.move_to("2027-01-11T09:00Z")
    give_money(cast)
    Budget.objects.update(last_day="2027-01-10")
    part = plan_for(cast, takes_rest=True).parts.get()

    assert "holds money" not in words(sign_in(cast.outsider).get(part.get_absolute_url()))


def test_both_councils_hear_of_a_payment_that_is_under_way(cast, money, now, emails_to):
    plan_for(cast, takes_rest=True)
    now.move_to("2027-03-30T09:00Z")
    payments.pay(money.budget, by=cast.organiser)

    move_on(now)

    old, new = (emails_to(officer)[-1].text for officer in (cast.officer, cast.outsider))
    assert "If you’ve already sent any, tell them" in old
    assert "check that Ashworth hasn’t already" in new
    assert all("North cluster" in each and "£3,000.00" in each for each in (old, new))
