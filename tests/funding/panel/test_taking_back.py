"""A vote or an interest that was recorded by mistake is taken back, but nobody gets round an interest that way."""

import pytest
from django.core.exceptions import ValidationError

from clusters.models import HistoryLine
from funding.models import Vote
from funding.panel import actions
from tests.pages import follow, pages_in, press, queries, words

page = pages_in("funding")
SISTER = "The therapist is her sister"


@pytest.fixture
def asks(cast, money):
    """Moss Bank's request. The organiser and the head teacher of Ferndale are on the panel."""
    money.sits(cast.organiser, cast.brook_lane)
    money.sits(cast.third, cast.ferndale)
    return money.request()


def test_an_interest_of_the_wrong_person_is_taken_back_and_they_vote(cast, asks, sign_in, news_to):
    actions.declare(asks, person=cast.third, interest=SISTER, by=cast.organiser)
    client = sign_in(cast.organiser)
    form = follow(client, client.get(asks.get_absolute_url()), "Take back a vote")
    assert f"Has an interest: {SISTER}" in words(form)

    for _ in range(2):
        assert "It has been taken back" in words(press(client, form))

    assert "took back the interest that was recorded for you" in news_to(cast.third)[-1]
    assert HistoryLine.objects.filter(text__contains="took back an interest", actor=cast.organiser).count() == 1
    actions.vote(asks, person=cast.third, is_for=True, by=cast.third)


def test_a_vote_for_someone_who_was_absent_no_longer_counts(cast, asks, sign_in, news_to):
    for person in (cast.organiser, cast.third):
        actions.vote(asks, person=person, is_for=True, by=cast.organiser)
    client = sign_in(cast.organiser)

    press(client, client.get(page("take_back", asks)), person=cast.third.pk)

    assert Vote.objects.get().person == cast.organiser
    assert "took back your vote" in news_to(cast.third)[-1]
    assert HistoryLine.objects.filter(text__startswith="took back a vote").exists()
    assert queries(client, page("take_back", asks)) <= 12


def test_a_vote_that_was_given_since_the_page_opened_stays(cast, asks, sign_in):
    actions.vote(asks, person=cast.third, is_for=True, by=cast.organiser)
    client = sign_in(cast.organiser)
    form = client.get(page("take_back", asks))
    actions.vote(asks, person=cast.third, is_for=False, by=cast.third)

    assert "The votes have changed" in words(press(client, form))
    assert Vote.objects.exists()


def test_whoever_declared_an_interest_in_the_wrong_request_takes_it_back(cast, asks, sign_in, news_to):
    actions.declare(asks, person=cast.third, interest=SISTER, by=cast.third)
    client = sign_in(cast.third)

    press(client, follow(client, client.get(asks.get_absolute_url()), "Take it back"))

    assert not Vote.objects.exists()
    assert "has no interest in this after all" in news_to(cast.organiser)[-1]


@pytest.mark.parametrize(("first", "other"), [("third", "organiser"), ("organiser", "third")])
def test_recording_an_interest_again_gives_no_right_to_take_it_back(cast, asks, first, other):
    first, other = getattr(cast, first), getattr(cast, other)
    for by in (first, other):
        actions.declare(asks, person=cast.third, interest=SISTER, by=by)

    with pytest.raises(ValidationError, match="You can’t take this back"):
        actions.take_back(asks, person=cast.third, by=other)


def test_an_organiser_cannot_take_back_what_was_recorded_about_them(cast, asks):
    actions.declare(asks, person=cast.organiser, interest=SISTER, by=cast.of_cluster.chair)

    with pytest.raises(ValidationError, match="You can’t take this back"):
        actions.take_back(asks, person=cast.organiser, by=cast.organiser)


@pytest.mark.parametrize("who", ["organiser", "third"])
def test_whoever_could_decide_alone_cannot_take_back_their_own_interest(cast, money, asks, who):
    person = getattr(cast, who)
    money.budget.panel.filter(person=cast.third).update(awards_reserve=True)
    actions.declare(asks, person=person, interest=SISTER, by=person)

    with pytest.raises(ValidationError, match="You can’t take this back"):
        actions.take_back(asks, person=person, by=person)


@pytest.mark.parametrize("who", ["third", "member"])
def test_others_neither_see_nor_take_back_a_vote(cast, asks, sign_in, who):
    actions.vote(asks, person=cast.organiser, is_for=False, by=cast.organiser)
    person = getattr(cast, who)

    assert "no vote or interest that you can take back" in words(sign_in(person).get(page("take_back", asks)))
    with pytest.raises(ValidationError, match="only answer for yourself"):
        actions.take_back(asks, person=cast.organiser, by=person)


def test_the_votes_that_decided_stay(cast, money, asks):
    actions.vote(asks, person=cast.third, is_for=True, by=cast.third)
    money.award(asks, by=cast.organiser)

    with pytest.raises(ValidationError, match="already been decided"):
        actions.take_back(asks, person=cast.third, by=cast.third)
