"""How much a group can award, and where the money lies."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from common import dates
from funding import actions
from funding.formula import work_out
from funding.models import Budget
from funding.payments.actions import pay
from ledger.actions import cancel
from ledger.payments.actions import record
from tests import factories
from tests.funding.conftest import give_money
from tests.pages import confirm, day_in, press, queries, submit, text
from tests.together import overlapping


def test_the_money_lies_in_a_fund_of_the_group_and_follows_a_change(money, cast):
    assert money.budget.fund.balance() == 1_000_000
    assert (money.budget.purse().left, money.budget.purse().reserve_left) == (900_000, 100_000)

    money.budget.amount_pence = 800_000
    actions.change(money.budget, seen=1, by=cast.officer)

    assert money.budget.fund.balance() == 800_000


def test_a_formula_counts_schools_pupils_and_those_with_free_meals():
    schools = [
        factories.School(name="A", pupils=100, fsm_percent=20),
        factories.School(name="B", pupils=51, fsm_percent=10),
    ]

    pence, how = work_out(schools, per_school=50_000, per_pupil=1_000, per_disadvantaged=3_000)

    assert pence == 2 * 50_000 + 151 * 1_000 + 25 * 3_000
    assert how == "2 schools at £500.00, 151 pupils at £10.00 and 25 pupils eligible for free school meals at £30.00"


def test_an_officer_enters_it_by_formula_after_seeing_what_it_comes_to(cast, sign_in):
    cast.cluster.features = ["funding"]
    cast.cluster.save()
    officer, page = sign_in(cast.officer), f"/groups/{cast.cluster.slug}/funding/new/"
    typed = {"name": "SEND money", "per_school": "500", "reserve_pence": "100", "has_votes": "on"}
    typed |= day_in("first_day", date(2026, 9, 1)) | day_in("last_day", date(2027, 8, 31))

    seen = text(officer.post(page, typed))
    saved = text(officer.post(page, typed | {"step": "save"}, follow=True))

    assert "2 schools at £500.00" in seen
    assert "Next, the chair or an organiser plans when the panel meets." in saved
    assert (Budget.objects.get().amount_pence, Budget.objects.get().reserve_pence) == (100_000, 10_000)


def test_a_group_that_awards_no_money_gets_none(cast, sign_in):
    budget = Budget(group=cast.cluster, name="SEND money", amount_pence=100)

    with pytest.raises(ValidationError, match="doesn’t award money yet"):
        actions.set_up(budget, by=cast.officer)
    assert "doesn’t award money yet" in text(sign_in(cast.officer).get(f"/groups/{cast.cluster.slug}/funding/new/"))


@pytest.mark.parametrize("requests", [1, 5])
def test_queries_of_the_page_of_a_budget(money, cast, sign_in, requests):
    for _ in range(requests):
        money.request()
        money.draft()

    assert queries(sign_in(cast.member), money.budget.get_absolute_url()) <= 12


def test_an_officer_gives_several_clusters_money_by_one_formula(cast, sign_in, news_to):
    other = factories.cluster("South cluster", factories.school(pupils=100, fsm_percent=None), area=cast.ashworth)
    officer, page = sign_in(cast.officer), f"/area/{cast.ashworth.code}/funding/give/"
    typed = {"groups": [cast.cluster.pk, other.pk], "name": "SEND money", "per_school": "500", "per_pupil": "1"}
    typed |= {"reserve_percent": "10"} | day_in("first_day", date(2026, 9, 1)) | day_in("last_day", date(2027, 8, 31))

    seen = text(officer.post(page, typed))
    officer.post(page, typed | {"step": "save"})

    assert "1 school at £500.00 and 100 pupils at £1.00" in seen
    budget = Budget.objects.get(group=other)
    assert (budget.amount_pence, budget.reserve_pence, budget.fund.balance()) == (60_000, 6_000, 60_000)
    assert Budget.objects.count() == 2
    assert "The group can award" in news_to(cast.organiser)[-2]


def test_whoever_is_said_to_hold_the_money_hears_of_it(cast, told):
    budget = give_money(cast).budget
    assert "Ashworth holds £10,000.00 that North cluster can award" in told()[cast.officer.email][-1]
    fields = {"first_day": budget.first_day, "last_day": budget.last_day, "amount_pence": 100}

    actions.set_up(Budget(group=cast.cluster, name="More", holder=cast.moss_bank, **fields), by=cast.organiser)

    assert "Moss Bank Primary School holds £1.00" in told()[cast.sbm.email][-1]


def test_a_college_is_no_school_in_the_formula(cast):
    assert work_out([cast.moss_bank, cast.brook_lane, cast.college], per_school=50_000) == (
        100_000,
        "2 schools at £500.00",
    )


def test_a_budget_keeps_its_holder_when_that_school_has_left(money, cast, sign_in):
    Budget.objects.update(holder=cast.moss_bank)
    cast.moss_bank.memberships.update(ends_on=timezone.localdate())
    client = sign_in(cast.organiser)

    confirm(client, submit(client, "funding:change_budget", money.budget.pk, conditions="Send receipts"))

    assert Budget.objects.values_list("conditions", "holder").get() == ("Send receipts", cast.moss_bank.pk)


def test_those_told_of_a_wrong_amount_are_told_of_the_right_one(cast, money, sign_in, news_to):
    client = sign_in(cast.officer)

    confirm(client, submit(client, "funding:change_budget", money.budget.pk, amount_pence="480000"))

    assert "can now award £480,000" in news_to(cast.organiser)[-1]


def test_the_fund_takes_the_new_name_of_its_budget(money, cast):
    cast.cluster.funds.create(name="Fees")
    money.budget.name = "Fees"
    with pytest.raises(ValidationError, match="already has a fund with this name"):
        actions.change(money.budget, seen=1, by=cast.officer)

    money.budget.name = "Inclusion money"
    actions.change(money.budget, seen=1, by=cast.officer)

    assert Budget.objects.get().fund.name == "Inclusion money"


def test_neither_the_amount_nor_the_reserve_falls_below_what_was_awarded(money, cast):
    money.sits(cast.organiser, cast.brook_lane, awards_reserve=True)
    money.award(money.request(100_000), by=cast.organiser)
    money.award(money.request(50_000, is_urgent=True), by=cast.organiser)

    for amount, reserve, refusal in [(150_000, 49_999, "£500.00 of the reserve"), (149_999, 50_000, "be £1,500.00")]:
        money.budget.amount_pence, money.budget.reserve_pence = amount, reserve
        with pytest.raises(ValidationError, match=refusal):
            actions.change(money.budget, seen=1, by=cast.organiser)


@pytest.mark.django_db(transaction=True)
def test_a_change_at_the_same_moment_does_not_put_back_money_that_was_cut(money, cast, sign_in):
    client = sign_in(cast.officer)
    cut = submit(client, "funding:change_budget", money.budget.pk, amount_pence="8000")
    other = submit(client, "funding:change_budget", money.budget.pk, conditions="Infants")

    _, refused = overlapping(lambda: confirm(client, cut), lambda: confirm(client, other))

    assert money.budget.fund.balance() == 800_000
    confirm(client, press(client, refused))
    assert Budget.objects.values_list("conditions", "amount_pence").get() == ("Infants", 800_000)


def begins(day, *, by):
    budget = Budget.objects.get()
    budget.first_day, budget.last_day = day, day.replace(year=day.year + 1)
    actions.change(budget, seen=budget.version, by=by)


def test_awards_follow_a_first_day_that_is_corrected_either_way(money, cast, news_to):
    award = money.award(money.request(terms=2), by=cast.organiser)
    planned = list(award.instalments.for_listing().values_list("due_on", "school", "pence"))
    review_on = award.review_on

    begins(date(2027, 9, 1), by=cast.organiser)
    assert not award.instalments.due()
    assert "your award of £2,000.00 is now paid from Wednesday 1 September 2027" in news_to(cast.member)[-1]

    begins(date(2026, 9, 1), by=cast.organiser)
    award.refresh_from_db()
    assert list(award.instalments.for_listing().values_list("due_on", "school", "pence")) == planned
    assert award.review_on == review_on


def test_an_award_of_which_something_was_paid_keeps_its_days(money, cast):
    award = money.award(money.request(terms=2), by=cast.organiser)
    pay(money.budget, by=cast.organiser)
    days = set(award.instalments.values_list("due_on"))

    begins(date(2027, 9, 1), by=cast.organiser)

    assert set(award.instalments.values_list("due_on")) == days


def test_the_officer_who_sends_the_money_sees_what_each_school_is_still_to_get(money, cast, sign_in):
    client, page, chair = sign_in(cast.officer), money.budget.get_absolute_url(), cast.of_cluster.chair
    money.award(money.request(), by=chair)
    assert "To send to schools" not in text(client.get(page))
    first = pay(money.budget, by=cast.organiser)
    money.award(money.request(50_000, school=cast.ferndale, by=cast.third), by=chair)
    second = pay(money.budget, by=cast.organiser)

    shown = text(client.get(page))
    assert "£1,000.00 to Moss Bank Primary School" in shown
    assert "£500.00 to Ferndale Primary School" in shown
    assert "To send to schools" not in text(sign_in(cast.third).get(page))
    Budget.objects.update(holder=cast.ferndale)
    assert "To send to schools" not in text(client.get(page))
    Budget.objects.update(holder=None)

    record(first.recharges.get(), reference="BACS", by=cast.organiser)
    cancel(second, reason="Too early", by=cast.organiser)
    assert "To send to schools" not in text(client.get(page))


def test_whoever_enters_money_in_the_fund_of_a_budget_is_sent_to_the_budget(money, cast, sign_in):
    shown = text(sign_in(cast.organiser).get(reverse("ledger:enter_fund", args=[money.budget.fund_id])))

    assert "Money that you enter here doesn’t raise the budget" in shown


def test_a_budget_that_is_over_says_how_to_hand_back_the_rest(money, cast, sign_in):
    Budget.objects.update(last_day=timezone.localdate() - timedelta(days=1))

    shown = text(sign_in(cast.organiser).get(money.budget.get_absolute_url()))

    assert "To hand back what wasn’t awarded, lower the amount" in shown
    assert "left to award" not in shown


def test_schools_hear_the_day_on_which_they_are_paid_and_only_if_it_changes(money, cast, news_to):
    award = money.award(money.request(), by=cast.organiser)

    begins(date(2027, 8, 1), by=cast.organiser)
    begins(date(2027, 8, 2), by=cast.organiser)

    (line,) = [each for each in news_to(cast.member) if "is now paid from" in each]
    assert line.endswith(dates.day(award.instalments.get().due_on))


@pytest.mark.django_db(transaction=True)
def test_an_award_that_is_paid_while_the_first_day_moves_keeps_its_days(money, cast):
    award = money.award(money.request(terms=2), by=cast.organiser)
    days = set(award.instalments.values_list("due_on"))

    overlapping(lambda: pay(money.budget, by=cast.organiser), lambda: begins(date(2027, 9, 1), by=cast.officer))

    assert Budget.objects.get().first_day == date(2027, 9, 1)
    assert set(award.instalments.values_list("due_on")) == days


def test_a_budget_that_is_too_small_for_its_reserve_says_so(money, cast):
    money.award(money.request(), by=cast.organiser)
    budget = Budget.objects.get()
    budget.amount_pence = 100_000

    with pytest.raises(ValidationError, match=r"£1,000.00 is left in the reserve. Enter £2,000.00 or more, or lower"):
        actions.change(budget, seen=budget.version, by=cast.officer)
