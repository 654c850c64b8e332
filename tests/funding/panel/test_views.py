"""The panel's page."""

import pytest

from funding.models import Budget
from tests.pages import confirm, press, queries, send, text


@pytest.mark.parametrize("requests", [1, 5])
def test_queries_of_the_panels_page(money, cast, sign_in, requests):
    money.sits(cast.organiser, cast.brook_lane)
    asked = [money.request() for _ in range(requests)]

    assert queries(sign_in(cast.of_cluster.chair), asked[0].get_absolute_url()) <= 12


def test_the_chair_records_votes_and_the_decision_and_goes_on_to_the_next(money, cast, sign_in):
    first, second = money.request(title="First"), money.request(title="Second")
    money.sits(cast.organiser, cast.brook_lane)
    chair = sign_in(cast.of_cluster.chair)

    chair.post(f"/funding/requests/{first.pk}/vote/", {"person": cast.organiser.pk, "answer": "for"})
    page = chair.get(first.get_absolute_url())
    after = chair.post(f"/funding/requests/{first.pk}/decide/", {"outcome": "all", "reason": "A clear plan"})

    assert "1 for, 0 against" in text(page)
    assert "£9,000 left" in text(page).replace("</b>", "")
    assert after.url == second.get_absolute_url()
    assert "£1,000 awarded" in text(sign_in(cast.member).get(first.get_absolute_url()))


def test_a_vote_that_cannot_be_read_is_not_dropped_in_silence(money, cast, sign_in):
    page = sign_in(cast.of_cluster.chair).post(f"/funding/requests/{money.request().pk}/vote/", follow=True)

    assert "That vote couldn’t be read" in text(page)


def test_only_the_panel_sees_who_voted_how(money, cast, sign_in):
    request = money.request()
    money.sits(cast.organiser, cast.brook_lane)

    assert "Only the panel sees" not in text(sign_in(cast.member).get(request.get_absolute_url()))
    assert "Only the panel sees" in text(sign_in(cast.organiser).get(request.get_absolute_url()))


def test_someone_accepts_to_be_on_the_panel(money, cast, sign_in):
    member = money.sits(cast.member, accepted_at=None)
    client = sign_in(cast.member)

    press(client, client.get(member.get_absolute_url()))

    assert money.budget.panel.accepted().get() == member


def test_a_vote_can_be_changed_until_the_decision(money, cast, sign_in):
    request, member = money.request(), money.sits(cast.organiser, cast.brook_lane)
    client, vote = sign_in(cast.organiser), f"/funding/requests/{request.pk}/vote/"

    against = text(client.post(vote, {"person": cast.organiser.pk, "answer": "against"}, follow=True))
    client.post(vote, {"person": cast.organiser.pk, "answer": "for"})

    assert f'id="against-{member.pk}" hx-post="{vote}" name="answer" value="against" aria-pressed="true"' in against
    assert f'id="for-{member.pk}" hx-post="{vote}" name="answer" value="for" aria-pressed="false"' in against
    assert request.votes.get().is_for


def test_all_of_it_is_not_awarded_while_a_part_is_typed(money, cast, sign_in):
    request, chair = money.request(), sign_in(cast.of_cluster.chair)
    money.sits(cast.organiser, cast.brook_lane)
    chair.post(f"/funding/requests/{request.pk}/vote/", {"person": cast.organiser.pk, "answer": "for"})
    decide, typed = f"/funding/requests/{request.pk}/decide/", {"pence": "200", "reason": "A clear plan"}

    refused = chair.post(decide, typed | {"outcome": "all"})
    saved = chair.post(decide, typed | {"outcome": "part"}, follow=True)

    assert "or leave the amount empty" in refused.context["form"].errors["pence"][0]
    assert "£200.00 is awarded." in text(confirm(chair, saved))


def test_a_score_is_saved_by_itself_and_the_vote_stays(money, cast, sign_in):
    request, chair = money.request(), sign_in(cast.of_cluster.chair)
    money.sits(cast.organiser, cast.brook_lane)
    vote = f"/funding/requests/{request.pk}/vote/"

    chair.post(vote, {"person": cast.organiser.pk, "answer": "for", "score": 4})
    page = text(chair.post(vote, {"person": cast.organiser.pk, "score": 2}, follow=True))

    assert "1 for, 0 against" in page
    assert 'Average score: <b class="num">2</b>' in page


def test_a_member_of_the_panel_whose_school_asks_does_not_see_who_voted_how(money, cast, sign_in):
    request = money.request()
    money.sits(cast.member)
    money.sits(cast.organiser, cast.brook_lane)

    assert "Only the panel sees" not in text(sign_in(cast.member).get(request.get_absolute_url()))


def test_part_of_an_amount_is_checked_before_the_school_is_told(money, cast, sign_in):
    request, chair = money.request(), sign_in(cast.of_cluster.chair)
    Budget.objects.update(has_votes=False)

    checked = send(chair, f"/funding/requests/{request.pk}/decide/", outcome="part", pence="48", reason="For one term")

    assert checked.context["rows"] == [("They asked for", "£1,000.00"), ("You award", "£48.00")]
    assert "£48.00 is awarded" in text(confirm(chair, checked))
