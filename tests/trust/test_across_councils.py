"""Members of another council, partners, and schools whose council changes, are treated by their own calendar."""

from datetime import date, timedelta

import pytest
from django.urls import reverse

from clusters.models import Group, School, Succession
from clusters.reorganisations import actions as reorganisations
from config.tasks import reorganise
from funding import actions as budgets
from funding.requests import actions as requests
from ledger.funds.actions import enter
from meetings.decisions import actions as decisions
from meetings.models import Term
from meetings.terms.actions import set_terms
from resources.staff import actions as staff
from tests import factories
from tests.closing import converts
from tests.funding.conftest import give_money
from tests.home.reorganising.conftest import build, split
from tests.home.reorganising.test_taking_effect import merge, midnight
from tests.ledger.conftest import seven
from tests.pages import submit, words
from tests.present import in_days, now
from tests.resources.conftest import third
from tests.resources.staff.conftest import add, agree, therapist

__all__ = ["add", "agree", "now", "seven", "therapist", "third"]


def terms(*days):
    return [Term(first_day=date.fromisoformat(first), last_day=date.fromisoformat(last)) for first, last in days]


def test_a_school_with_a_later_half_term_gets_its_five_days_to_object(cast, now):
    set_terms(cast.ashworth, terms(("2027-01-04", "2027-02-12"), ("2027-02-22", "2027-03-25")), by=cast.officer)
    set_terms(cast.elsewhere, terms(("2027-01-04", "2027-02-19"), ("2027-03-01", "2027-03-25")), by=cast.officer)
    factories.membership(cast.cluster, cast.far_away)
    now.move_to("2027-02-19T16:00Z")
    decision = factories.decision(cast.cluster, cast.organiser)

    decisions.open_for_replies(decision.meeting, by=cast.organiser)

    decision.refresh_from_db()
    assert decision.object_by == date(2027, 3, 5)


def test_the_organiser_hears_when_the_hosts_own_council_makes_the_day_a_holiday(cast, news_to):
    set_terms(cast.elsewhere, terms(("2027-01-04", "2027-02-12"), ("2027-02-22", "2027-03-25")), by=cast.officer)
    factories.membership(cast.cluster, cast.far_away)
    factories.meeting(cast.cluster, cast.organiser, cast.far_away, "2027-02-11")

    set_terms(cast.elsewhere, terms(("2027-01-04", "2027-02-05"), ("2027-02-15", "2027-03-25")), by=cast.officer)

    assert "this is now in the holidays" in str(news_to(cast.organiser))


def test_a_partner_does_not_take_a_turn_at_hosting_a_series(cast, sign_in):
    factories.membership(cast.cluster, factories.partner("Ashworth Diocese", "diocese"))
    pattern = {"start": "1pm", "end": "3pm", "host": "turns", "weekday": "3", "week": "2"}

    page = submit(sign_in(cast.organiser), "meetings:book_series", cast.cluster.slug, **pattern)

    places = str([value for _, value in page.context["rows"]])
    assert "Moss Bank" in places
    assert "Diocese" not in places


@pytest.mark.parametrize(
    ("school", "leader", "warning"),
    [
        ("college", "principal", "charged for visits in the school holidays too"),
        ("far_away", "outsider", "Enter your holidays as closed days"),
    ],
)
def test_whoever_would_pay_for_shared_staff_in_the_holidays_is_warned(
    cast, therapist, add, sign_in, school, leader, warning
):
    factories.membership(cast.cluster, cast.far_away)
    add(getattr(cast, school))
    sharing = staff.ask(therapist, by=cast.lender).schools.get(school=getattr(cast, school))

    assert warning in words(sign_in(getattr(cast, leader)).get(reverse("resources:agree_to_share", args=[sharing.pk])))


def test_a_payer_that_cannot_reclaim_vat_reads_that_the_fund_does_not_pay_it(seven, sign_in):
    fund = seven.fund()
    enter(fund, pence=200_000, text="Grant", by=seven.organiser)
    url = seven.issued(from_fund=fund, subsidy_net_pence=100_000).get_absolute_url()
    assert "The fund doesn’t pay" not in words(sign_in(seven.heads[0]).get(url))

    School.objects.filter(pk=seven.schools[0].pk).update(type="Other independent school")

    assert "The fund doesn’t pay the £200.00 VAT" in words(sign_in(seven.heads[0]).get(url))


def test_a_merger_does_not_charge_shared_staff_for_the_old_councils_holidays(cast, therapist, add, agree, now, news_to):
    set_terms(cast.ashworth, terms(("2027-01-04", "2027-03-12"), ("2027-04-12", "2027-07-20")), by=cast.officer)
    set_terms(cast.elsewhere, terms(("2027-01-04", "2027-03-25"), ("2027-04-12", "2027-07-16")), by=cast.officer)
    add(cast.moss_bank)
    agree()
    merge(cast, date(2027, 4, 1))
    now.move_to("2027-03-09T09:00Z")
    staff.charge(therapist)
    staff.charge(therapist)

    now.move_to("2027-04-01T09:00Z")
    reorganise()

    assert "19 to 20 July, now holidays" in str(news_to(cast.sbm))
    now.move_to("2027-04-09T09:00Z")
    assert [invoice.net_pence for invoice in staff.charge(therapist)] == [22_800]


def test_a_working_party_goes_with_its_partnership_when_the_council_splits(db):
    county, partnership = build(40), Group.objects.get(kind="partnership")
    party = Group.objects.create(
        kind=Group.Kind.WORKING_PARTY, name="Reading", slug="r", authority=county.authority, managed_by=partnership
    )
    split(county, in_days(1))

    midnight()

    assert Group.objects.get(pk=party.pk).authority == Group.objects.get(pk=partnership.pk).authority


def test_a_closed_school_goes_with_its_academy_when_the_council_splits(cast):
    School.objects.filter(pk=cast.moss_bank.pk).update(status=School.Status.CLOSED, closes_on=in_days(-10))
    academy = factories.school("Moss Academy", opened_on=in_days(-9))
    Succession.objects.create(predecessor=cast.moss_bank, successor=academy, successor_urn=academy.urn)
    plan = reorganisations.plan(cast.ashworth, takes_effect_on=in_days(1), by=cast.officer)
    reorganisations.give(plan, cast.elsewhere, schools=[academy, cast.brook_lane, cast.ferndale], by=cast.officer)
    plan = reorganisations.ask(plan, by=cast.officer)
    reorganisations.agree(plan.parts.get(is_own=False), seen=plan.asked_at.isoformat(), by=cast.outsider)

    midnight()

    assert School.objects.get(pk=cast.moss_bank.pk).authority == cast.elsewhere


def test_a_school_that_has_converted_can_answer_the_panels_question(cast, now):
    request = give_money(cast).request()
    converts(cast.moss_bank, by=cast.officer)
    now.shift(timedelta(days=3))
    request = requests.send_back(request, question="Why?", by=cast.organiser)

    requests.save(request, lines=list(request.lines.all()), sends=True, by=cast.member)

    request.refresh_from_db()
    assert request.sent_at


def test_a_school_that_comes_to_hold_a_budget_is_told_how_much(cast, news_to):
    budget = give_money(cast).budget
    budget.holder = cast.moss_bank

    budgets.change(budget, seen=1, by=cast.organiser)

    assert f"{cast.moss_bank} holds {budget.amount}" in str(news_to(cast.member))
