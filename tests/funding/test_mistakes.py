"""Everyday mistakes about a group's money, and how people notice them or put them right."""

from datetime import timedelta

import pytest
from django.utils import timezone

from funding.home import waiting_for
from funding.models import Budget, FundingRequest, Round, Vote
from funding.requests import actions as requests
from funding.results import actions as results
from tests.funding.conftest import written
from tests.pages import day_in, pages_in, press, words
from tests.present import in_days

page = pages_in("funding")


@pytest.fixture
def chair(cast, sign_in):
    return sign_in(cast.organiser)


def fill_in(client, name, row, **typed):
    return press(client, client.get(page(name, row)), **typed)


def close(round):
    round.closes_on = in_days(-1)
    round.save()


def test_a_yes_is_checked_before_it_is_final(money, chair):
    asks = money.request()
    Budget.objects.update(has_votes=False)

    checked = fill_in(chair, "decide", asks, outcome="all", reason="A clear plan")

    assert "You award £1,000.00" in words(checked)
    assert not FundingRequest.objects.decided().exists()


def test_sending_back_from_the_last_panel_warns(money, chair):
    asks = money.request()
    close(money.round)

    assert "No other panel is planned" in words(fill_in(chair, "decide", asks, outcome="back", reason="How many?"))


def test_whoever_pays_learns_that_an_award_is_decided_again(cast, money, chair, news_to):
    asks = results.disagree(money.award(money.request(), by=cast.organiser), text="Meant no", by=cast.member)
    assert "decided again" not in words(chair.get(page("pay", money.budget)))

    results.answer(
        FundingRequest.objects.get(pk=asks.pk).disagreement, text="Yes", is_decided_again=True, by=cast.officer
    )

    assert "is for a request that is being decided again" in words(chair.get(page("pay", money.budget)))
    assert "asked for this to be decided again" in news_to(cast.organiser)[-1]


def test_a_request_names_its_own_panel_though_an_earlier_one_opens_again(cast, money, sign_in):
    close(money.round)
    Round.objects.create(budget=money.budget, closes_on=in_days(90), panel_on=in_days(100))
    asks = money.request()
    Round.objects.filter(pk=money.round.pk).update(closes_on=in_days(3))

    assert "The panel meets on Wednesday 21 April" in words(sign_in(cast.member).get(page("write", asks)))


def test_a_panel_is_not_moved_into_last_year(money, chair):
    day = timezone.localdate() - timedelta(days=340)

    refused = fill_in(
        chair, "change_round", money.round, **day_in("closes_on", day - timedelta(7)), **day_in("panel_on", day)
    )

    assert "must be today or later" in words(refused)


@pytest.mark.parametrize("interest", ["A relative teaches there", "Her sister Sarah is the therapist"])
def test_an_interest_names_its_person_first_and_tells_them(cast, money, chair, news_to, interest):
    money.sits(cast.organiser, cast.brook_lane)
    money.sits(cast.third, cast.ferndale)

    checked = fill_in(chair, "declare", money.request(), person=cast.third.pk, interest=interest)

    assert f"Who {cast.third}" in words(checked)
    assert "Any vote that they gave no longer counts" in words(checked)
    assert not Vote.objects.exists()
    press(chair, checked, "save")
    assert "recorded that you have an interest" in news_to(cast.third)[-1]


def test_people_hear_that_a_partner_is_dropped_and_that_it_can_wait(cast, money, news_to):
    money.sits(cast.organiser, cast.brook_lane, awards_reserve=True)
    assert cast.third
    asks = money.request(kind="project", partners=[cast.ferndale], is_urgent=True)

    requests.save(asks, lines=list(asks.lines.all()), by=cast.member)

    assert "no longer names Ferndale" in news_to(cast.third)[-1]
    assert "can wait for the panel" in news_to(cast.organiser)[-1]


def test_changing_a_budget_shows_its_formula_and_what_it_was(money, chair):
    Budget.objects.update(how_worked_out="2 schools at £500")
    form = chair.get(page("change_budget", money.budget))

    assert "It was worked out from: 2 schools at £500" in words(form)
    assert "It was £10,000.00" in words(press(chair, form, per_pupil="10"))


def test_giving_money_again_for_the_same_days_warns(cast, money, sign_in):
    days = day_in("first_day", money.budget.first_day) | day_in("last_day", money.budget.last_day)

    checked = fill_in(sign_in(cast.officer), "give", cast.ashworth, groups=cast.cluster.pk, per_school="500", **days)

    assert "already has £10,000.00 for some of these days" in words(checked)


def test_a_request_that_was_sent_back_from_the_last_panel_asks_for_another(cast, money):
    def to_do():
        return [thing.text for thing in waiting_for(cast.organiser)]

    requests.send_back(money.request(), question="How many?", by=cast.organiser)
    assert to_do() == []

    close(money.round)
    Budget.objects.update(last_day=in_days(-1))
    assert to_do() == ["Plan a panel for a request that was sent back"]

    Round.objects.create(budget=money.budget, closes_on=in_days(30), panel_on=in_days(35))
    assert to_do() == []


def test_a_review_on_the_wrong_award_is_removed_and_the_real_one_is_asked_for(cast, money, sign_in):
    asks = written(money, money.request())
    FundingRequest.objects.update(review_on=in_days(0))
    client = sign_in(cast.member)
    assert "Remove what you wrote" in words(client.get(asks.get_absolute_url()))

    removed = fill_in(client, "remove_review", asks)

    assert "They speak more" not in words(removed)
    assert list(FundingRequest.objects.to_review()) == [asks]


def test_an_officer_gives_no_money_to_a_cluster_of_another_council(cast, money, sign_in):
    typed = {"groups": cast.foreign_cluster.pk, "per_school": "500"}

    refused = fill_in(sign_in(cast.officer), "give", cast.ashworth, **typed)

    assert "One thing to put right" in words(refused)
    assert "Far cluster" not in words(refused)


def test_no_school_outside_the_group_holds_its_money(cast, money, chair):
    refused = fill_in(chair, "change_budget", money.budget, holder=cast.far_away.pk)

    assert "One thing to put right" in words(refused)
    assert Budget.objects.get().holder is None
