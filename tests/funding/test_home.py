"""What waits for people of groups that award money, and that nobody else's page looks for it."""

from datetime import timedelta

import pytest
import time_machine
from django.db import connection
from django.test.utils import CaptureQueriesContext

from clusters.permissions.roles import roles_of
from common import dates
from funding.home import waiting_for
from funding.panel import actions as panel
from funding.requests.actions import send_back
from tests import factories
from tests.closing import converts
from tests.pages import pages_in, press, words


def said(user):
    del user.roles_today
    return [thing.text for thing in waiting_for(user)]


def test_each_reads_what_waits_for_them(money, cast):
    money.sits(cast.organiser, cast.brook_lane)
    money.sits(cast.member, accepted_at=None)
    money.request()
    send_back(money.request(title="Stairs"), question="How often?", by=cast.organiser)
    award = money.award(money.request(), by=cast.of_cluster.chair)
    for person in (cast.member, cast.organiser):
        roles_of(person)

    assert said(cast.organiser) == ["Read 1 request for money", "Pay £1,000.00 to schools"]
    assert said(cast.member) == ["Will you join the panel for SEND money?", "The panel has a question about “Stairs”"]
    with time_machine.travel(f"{award.review_on}T10:00Z"):
        assert "What came of “Talking groups for reception”?" in said(cast.member)


def test_nobody_else_is_asked_about(cast):
    roles_of(cast.member)

    with CaptureQueriesContext(connection) as queries:
        assert waiting_for(cast.member) == []
    assert len(queries) == 0


def test_someone_whose_school_is_paid_is_asked_to_find_a_colleague(money, cast):
    for school in (cast.moss_bank, cast.brook_lane):
        money.award(money.request(school=school), by=cast.of_cluster.chair)
    roles_of(cast.organiser)

    assert said(cast.organiser) == ["Ask a colleague to pay £2,000.00 to schools"]


@pytest.mark.parametrize("steps", [1, 2])
def test_someone_whose_school_follows_one_that_is_paid_is_asked_to_find_a_colleague(money, cast, sign_in, steps):
    money.award(money.request(), by=cast.of_cluster.chair)
    school = cast.moss_bank
    for _ in range(steps):
        school = converts(school, by=cast.officer)
    factories.post(cast.organiser, school, "sbm")
    client = sign_in(cast.organiser)

    assert "Ask a colleague to pay £1,000.00 to schools" in words(client.get("/"))
    refusal = words(client.get(pages_in("funding")("pay", money.budget)))
    assert "Your school took the place of Moss Bank Primary School, which gets some of this money" in refusal


def test_someone_whose_school_doesnt_follow_the_closed_one_can_pay_it(money, cast, sign_in):
    money.award(money.request(), by=cast.of_cluster.chair)
    converts(cast.moss_bank, by=cast.officer)

    assert "Pay £1,000.00 to schools" in words(sign_in(cast.organiser).get("/"))


def test_an_urgent_request_waits_for_a_decision_after_a_vote_but_not_after_an_interest(money, cast):
    money.sits(cast.third, cast.ferndale, awards_reserve=True)
    request = money.request(50_000, is_urgent=True)
    roles_of(cast.third)

    panel.vote(request, person=cast.third, is_for=True, by=cast.third)
    assert said(cast.third) == ["Decide an urgent request"]

    panel.declare(request, person=cast.third, interest="I know the family", by=cast.third)
    assert said(cast.third) == []


def test_a_request_that_the_panel_left_undecided_is_not_forgotten(money, cast, sign_in):
    request = money.request()
    day = request.round.panel_on
    roles_of(cast.organiser)
    assert said(cast.organiser) == []

    with time_machine.travel(day + timedelta(days=1)):
        assert said(cast.organiser) == [f"The panel of {dates.short_day(day)} left a request undecided"]
        assert "No decision has been recorded yet" in words(sign_in(cast.member).get(request.get_absolute_url()))


def test_the_award_of_a_closed_school_waits_to_be_moved(money, cast, sign_in):
    money.award(money.request(terms=3), by=cast.of_cluster.chair)
    academy = converts(cast.moss_bank, by=cast.officer)
    roles_of(cast.organiser)
    (thing,) = [each for each in waiting_for(cast.organiser) if "closed" in each.text]
    assert thing.text == "Moss Bank has closed: move its award"

    with time_machine.travel(academy.opened_on + timedelta(hours=36)):
        client = sign_in(cast.organiser)
        page = client.get(thing.url)
        assert "Moss Bank Primary School has closed. £1,000.00 was due before then." in words(page)
        press(client, page, school=academy.pk)

        assert thing.text not in said(cast.organiser)


def test_whoever_works_at_the_academy_is_asked_to_find_a_colleague_to_move_it(money, cast):
    money.award(money.request(terms=2), by=cast.of_cluster.chair)
    factories.post(cast.organiser, converts(cast.moss_bank, by=cast.officer), "sbm")
    roles_of(cast.organiser)

    assert "Moss Bank has closed: ask a colleague to move its award" in said(cast.organiser)


def test_what_was_due_before_a_school_closed_is_only_to_be_paid(money, cast):
    money.award(money.request(terms=1), by=cast.of_cluster.chair)
    converts(cast.moss_bank, by=cast.officer)
    roles_of(cast.organiser)

    assert said(cast.organiser) == ["Pay £1,000.00 to schools"]
