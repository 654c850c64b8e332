"""The panel's page."""

import pytest
import time_machine
from django.core.exceptions import ValidationError

from clusters.models import Membership, School
from clusters.permissions.table import Job
from funding.models import Budget, Disagreement, FundingRequest, Vote
from funding.panel import actions as panel
from funding.panel.actions import vote
from funding.panel.forms import PanelForm
from funding.payments.actions import move, pay
from funding.requests.actions import save, send_back
from funding.results import actions as results
from ledger import actions as ledger
from tests import factories
from tests.leaving import person_leaves
from tests.pages import confirm, hidden, pages_in, press, queries, send, submit, text, words

at = pages_in("funding")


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
    checked = {"outcome": "all", "reason": "A clear plan", "step": "save"}
    after = chair.post(f"/funding/requests/{first.pk}/decide/", checked)

    assert "1 for, 0 against" in text(page)
    assert "£9,000 left" in text(page).replace("</b>", "")
    assert after.url == second.get_absolute_url()
    assert "£1,000 awarded" in text(sign_in(cast.member).get(first.get_absolute_url()))


def test_a_vote_that_cannot_be_read_is_not_dropped_in_silence(money, cast, sign_in):
    page = sign_in(cast.of_cluster.chair).post(f"/funding/requests/{money.request().pk}/vote/", follow=True)

    assert "That vote couldn’t be read" in text(page)
    assert "#" not in page.redirect_chain[0][0]  # which would scroll past it


def test_only_the_panel_sees_who_voted_how(money, cast, sign_in):
    request = money.request()
    money.sits(cast.organiser, cast.brook_lane)

    assert "see who voted how" not in text(sign_in(cast.member).get(request.get_absolute_url()))
    assert "see who voted how" in text(sign_in(cast.organiser).get(request.get_absolute_url()))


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
    url = f"/funding/requests/{request.pk}/vote/"

    chair.post(url, {"person": cast.organiser.pk, "answer": "for", "score": 4})
    page = text(chair.post(url, {"person": cast.organiser.pk, "score": 2}, follow=True))

    assert "1 for, 0 against" in page
    assert 'Average score: <b class="num">2</b>' in page


def test_a_member_of_the_panel_whose_school_asks_does_not_see_who_voted_how(money, cast, sign_in):
    request = money.request()
    money.sits(cast.member)
    money.sits(cast.organiser, cast.brook_lane)

    assert "see who voted how" not in text(sign_in(cast.member).get(request.get_absolute_url()))


def test_part_of_an_amount_is_checked_before_the_school_is_told(money, cast, sign_in):
    request, chair = money.request(), sign_in(cast.of_cluster.chair)
    Budget.objects.update(has_votes=False)

    checked = send(chair, f"/funding/requests/{request.pk}/decide/", outcome="part", pence="48", reason="For one term")

    assert checked.context["rows"] == [("They asked for", "£1,000.00"), ("You award", "£48.00")]
    assert "£48.00 is awarded" in text(confirm(chair, checked))


def test_nobody_votes_on_what_their_school_asked_before_it_became_an_academy(money, cast):
    request, academy = money.request(), factories.school("Moss Bank Academy")
    School.objects.filter(pk=cast.moss_bank.pk).update(closes_on="2026-12-31")
    cast.moss_bank.successions.create(successor=academy, successor_urn=academy.urn)
    factories.membership(cast.cluster, academy)
    cast.member.posts.update(school=academy)
    money.sits(cast.member, academy)

    with pytest.raises(ValidationError, match="takes no part in this"):
        vote(request, person=cast.member, is_for=True, by=cast.member)


def test_an_award_that_is_decided_again_stays_in_view_and_goes_where_it_was_moved(money, cast, sign_in, emails_to):
    chair = cast.of_cluster.chair
    request = money.award(money.request(), by=cast.organiser)
    results.disagree(request, text="Too little", by=cast.member)
    results.answer(Disagreement.objects.get(), text="We’ll look again", is_decided_again=True, by=chair)
    move(request, school=cast.brook_lane, by=chair)

    page = text(sign_in(chair).get(request.get_absolute_url()))
    with pytest.raises(ValidationError, match="You work at Brook Lane"):
        money.award(request, by=cast.organiser)
    money.sits(cast.organiser, cast.brook_lane)
    with pytest.raises(ValidationError, match="takes no part in this"):
        vote(request, person=cast.organiser, is_for=True, by=cast.organiser)
    money.award(request, by=chair)

    assert "£1,000.00 stays promised" in page
    assert "We’ll look again" in page
    assert {each.school for each in request.instalments.all()} == {cast.brook_lane}
    assert emails_to(cast.organiser)[-1].subject.startswith("£1,000 awarded")


def test_nobody_decides_again_for_the_school_that_was_paid_the_last_part(money, cast):
    chair = cast.of_cluster.chair
    request = money.award(money.request(), by=cast.organiser, outcome="part", pence=20_000)
    results.disagree(request, text="Too little", by=cast.member)
    results.answer(Disagreement.objects.get(), text="We’ll look again", is_decided_again=True, by=chair)
    move(request, school=cast.brook_lane, by=chair)
    pay(money.budget, by=chair)

    with pytest.raises(ValidationError, match="You work at Brook Lane"):
        money.award(request, by=cast.organiser)


def test_a_vote_does_not_count_for_another_sum_than_was_read(money, cast, sign_in):
    money.sits(cast.organiser, cast.brook_lane)
    request, client = money.request(), sign_in(cast.organiser)
    said = {
        "person": cast.organiser.pk,
        "answer": "for",
        "seen": hidden(client.get(request.get_absolute_url()))["seen"],
    }
    FundingRequest.objects.update(asked_pence=800_000)

    refused = client.post(f"/funding/requests/{request.pk}/vote/", said, follow=True)

    assert "Read it again before you vote" in text(refused)
    assert not request.votes.exists()
    client.post(f"/funding/requests/{request.pk}/vote/", said | {"seen": hidden(refused)["seen"]})
    assert request.votes.get().is_for


def test_someone_who_is_now_at_another_school_is_not_ticked_for_the_panel(money, cast):
    money.sits(cast.member, cast.moss_bank)
    assert PanelForm(budget=money.budget).initial["posts"] == [cast.member.posts.get().pk]

    cast.member.posts.update(school=cast.ferndale)

    assert PanelForm(budget=money.budget).initial["posts"] == []


def test_an_interest_refuses_a_date_of_birth(money, cast, sign_in):
    money.sits(cast.organiser, cast.brook_lane)
    request, client = money.request(), sign_in(cast.organiser)
    refused = send(
        client, at("declare", request), person=cast.organiser.pk, interest="my nephew, born 03/04/2019, A801200001015"
    )
    assert "Remove the pupil number" in text(refused)
    assert not Vote.objects.exists()


def test_an_urgent_request_is_set_against_the_reserve(money, cast, sign_in):
    money.sits(cast.organiser, cast.brook_lane, awards_reserve=True)
    page = words(sign_in(cast.organiser).get(at("request", money.request(80_000, is_urgent=True))))
    assert "£200 after that" in page


def test_the_count_of_a_decision_stays(money, cast, sign_in):
    fourth = factories.person("deputy@ferndale.example")
    factories.post(fourth, cast.ferndale, Job.DEPUTY)
    request = money.request()
    for person, school, is_for in (
        (cast.third, cast.ferndale, True),
        (fourth, cast.ferndale, True),
        (cast.organiser, cast.brook_lane, False),
    ):
        money.sits(person, school)
        panel.vote(request, person=person, is_for=is_for, by=person)
    panel.decide(request, outcome="all", reason="Clear", by=cast.organiser)
    Membership.objects.filter(school=cast.ferndale).update(ends_on="2027-01-11")
    page = words(sign_in(cast.member).get(at("request", request)))
    assert "2 for and 1 against" in page


def test_a_vote_for_someone_else_tells_neither_their_name_nor_their_interest(cast, money, sign_in):
    asks, stranger = money.request(), factories.person("x@far.example", "Zebedee Stranger")
    money.sits(cast.third, cast.ferndale)
    panel.declare(asks, person=cast.third, interest="The therapist is my sister", by=cast.third)

    def answer(person, by):
        return words(sign_in(by).post(at("vote", asks), {"person": person.pk, "answer": "for"}, follow=True))

    assert "Zebedee" not in answer(stranger, cast.organiser)
    assert "my sister" not in answer(cast.third, cast.member)


def test_whoever_runs_the_panel_must_choose_who_has_the_interest(cast, money, sign_in):
    request = money.request()
    for person in (cast.organiser, cast.lender):
        money.sits(person, cast.brook_lane)

    said = submit(sign_in(cast.organiser), "funding:declare", request.pk, interest="Her sister runs it")

    assert "Choose who has the interest" in words(said)
    assert "Only the people deciding it" in words(sign_in(cast.member).get(at("declare", request)))


def test_the_invitation_does_not_show_the_budget_to_someone_who_has_left(cast, money, sign_in):
    url = money.sits(cast.member).get_absolute_url()
    assert "It can award" in text(sign_in(cast.member).get(url))

    person_leaves(cast.member, cast.moss_bank)

    assert "It can award" not in text(sign_in(cast.member).get(url))


def test_moving_a_request_up_leaves_decided_ones_in_their_place(money, cast, sign_in):
    first, second, third = (money.request() for _ in range(3))
    money.award(first, by=cast.organiser)

    sign_in(cast.organiser).post(at("move_request", third))

    assert list(money.round.requests.for_listing()) == [first, third, second]


def test_sending_back_what_is_decided_again_announces_no_award(money, cast, sign_in):
    joint = money.request(kind="project", partners=[cast.ferndale])
    asks = money.award(joint, outcome="part", pence=5_000, by=cast.organiser)
    submit(sign_in(cast.member), "funding:disagree", asks.pk, text="It isn’t enough")
    results.answer(Disagreement.objects.get(), text="We’ll look again", is_decided_again=True, by=cast.of_cluster.chair)
    organiser, form = sign_in(cast.organiser), at("decide", asks)
    assert "The school can’t disagree again" in text(organiser.get(form))

    done = submit(organiser, "funding:decide", asks.pk, outcome="back", reason="How many hours?")

    assert "Saved. Moss Bank will get an email." in text(done)


def test_other_schools_do_not_read_why_a_school_disagrees(money, cast, sign_in):
    asks = money.award(money.request(), outcome="no", by=cast.organiser)
    results.disagree(asks, text="It isn’t fair", by=cast.member)

    for person, reads in [(cast.organiser, True), (cast.lender, False)]:
        assert ("It isn’t fair" in text(sign_in(person).get(asks.get_absolute_url()))) == reads
    assert "Disagree with the decision" not in text(sign_in(cast.member).get(asks.get_absolute_url()))


def test_disagreeing_is_offered_until_its_last_day(money, cast, sign_in):
    asks = money.award(money.request(), by=cast.organiser)

    for day, is_offered in [("2027-01-25", True), ("2027-01-26", False)]:
        with time_machine.travel(f"{day}T12:00Z"):
            head = sign_in(cast.member)
            assert ("Disagree with the decision" in text(head.get(asks.get_absolute_url()))) == is_offered
            assert ("You could disagree until" in text(head.get(at("disagree", asks)))) != is_offered
            assert queries(head, asks.get_absolute_url()) <= 12


def test_a_reconsidered_request_comes_last_at_its_next_panel(money, cast):
    again = money.award(money.request(), outcome="no", by=cast.organiser)
    panel.move_up([money.request() for _ in range(2)][1])
    later = money.budget.rounds.create(closes_on="2027-03-01", panel_on="2027-03-08")
    money.budget.rounds.exclude(pk=later.pk).update(closes_on="2026-11-20")
    second, first = money.request(), money.request()
    panel.move_up(first)

    results.disagree(again, text="We need it", by=cast.member)
    results.answer(Disagreement.objects.get(), text="We’ll look again", is_decided_again=True, by=cast.of_cluster.chair)

    assert list(later.requests.for_listing()) == [first, second, again]


def test_a_request_that_was_sent_back_comes_last_when_it_is_sent_again(money, cast):
    other, again = money.request(), money.request()
    panel.move_up(again)
    again = send_back(again, question="How many hours?", by=cast.organiser)

    save(again, lines=list(again.lines.all()), sends=True, by=cast.member)

    assert list(other.round.requests.for_listing()) == [other, again]


def test_nobody_joins_the_panel_for_a_school_that_has_left_the_group(money, cast, sign_in):
    money.sits(cast.organiser, cast.brook_lane)
    member = money.sits(cast.member, accepted_at=None)
    Membership.objects.filter(school=cast.moss_bank).delete()

    assert "You can’t join this panel" in words(sign_in(cast.member).post(member.get_absolute_url(), follow=True))
    assert money.budget.panel.get(person=cast.member).accepted_at is None


def test_the_page_of_a_request_that_was_sent_back_leads_its_school_to_the_question(money, cast, sign_in):
    page = at("request", send_back(money.request(), question="How many hours?", by=cast.organiser))

    assert "How many hours?" in text(sign_in(cast.member).get(page, follow=True))
    money.draft(school=cast.ferndale)
    shown = words(sign_in(cast.organiser).get(at("budget", money.budget)))
    assert "A request of Moss Bank Sent back" in shown
    assert not any(each in shown for each in ("Talking groups", "Ferndale", "No school has asked"))


@pytest.mark.parametrize(("amount", "why"), [("48", "0 for, 0 against"), ("4800", "Enter less than £1,000.00")])
def test_a_part_that_cannot_be_awarded_is_refused_before_it_is_checked(money, cast, sign_in, amount, why):
    request, chair = money.request(), sign_in(cast.of_cluster.chair)
    money.sits(cast.organiser, cast.brook_lane)

    assert why in text(submit(chair, "funding:decide", request.pk, outcome="part", pence=amount, reason="One term"))


def test_a_question_asks_about_every_word_that_may_be_a_childs_name(money, cast, sign_in):
    head, page = sign_in(cast.member), at("remark", money.request())

    assert "Is “Callum” a child?" in words(send(head, page, text="Would it help Callum?"))
    both = words(send(head, page, text="Would more of Little Wandle help Callum?"))
    assert "Is “Little Wandle” or “Callum” a child?" in both
    assert "None of them is a child" in both


@pytest.mark.parametrize("outcome", ["", "awarded", "sent back"])
def test_a_page_that_fetches_the_votes_is_loaded_again_once_they_are_over(money, cast, sign_in, outcome):
    asks = money.request()
    money.sits(cast.organiser, cast.brook_lane)
    address = asks.get_absolute_url()
    if outcome == "awarded":
        vote(asks, person=cast.organiser, is_for=True, by=cast.organiser)
        money.award(asks, by=cast.organiser)
    elif outcome:
        send_back(asks, question="How often?", by=cast.organiser)

    fetched = sign_in(cast.organiser).get(address, headers={"HX-Request": "true"})

    assert ("HX-Refresh" in fetched) == bool(outcome)


def test_the_panel_is_told_that_a_request_was_sent_back_but_reads_no_draft(money, cast, sign_in):
    asks, client = money.request(plan="Buy tablets"), sign_in(cast.organiser)
    send_back(asks, question="How often?", by=cast.organiser)

    shown = text(client.get(at("request", asks), follow=True))

    assert "This request has been sent back to Moss Bank for more detail." in shown
    assert "Buy tablets" not in shown
    assert client.get(at("request", money.draft())).status_code == 404


@pytest.fixture
def paid_by_mistake(money, cast):
    """£1,000 was awarded and paid. The request is now decided again."""
    request = money.award(money.request(), by=cast.of_cluster.chair)
    pay(money.budget, by=cast.organiser)
    results.disagree(request, text="That’s the wrong sum", by=cast.member)
    return results.answer(Disagreement.objects.get(), text="Sorry", is_decided_again=True, by=cast.organiser)


def test_less_than_was_paid_is_awarded_only_once_the_payment_is_cancelled(money, cast, paid_by_mistake):
    less = {"outcome": "part", "pence": 40_000, "by": cast.of_cluster.chair}
    with pytest.raises(ValidationError, match=r"£1,000.00 is already paid"):
        money.award(paid_by_mistake, **less)

    ledger.cancel(paid_by_mistake.instalments.get().invoice, reason="Wrong sum", by=cast.organiser)

    assert money.award(paid_by_mistake, **less).instalments.get().pence == 40_000


def test_all_of_a_request_that_was_lowered_is_not_less_than_was_paid(money, cast, paid_by_mistake):
    FundingRequest.objects.update(asked_pence=40_000)

    with pytest.raises(ValidationError, match=r"£1,000.00 is already paid"):
        money.award(paid_by_mistake, by=cast.of_cluster.chair)


@pytest.mark.parametrize("reason", ["It was a mistake", "It was meant for Callum"])
def test_whoever_says_no_after_a_payment_reads_that_the_school_keeps_it(cast, paid_by_mistake, sign_in, reason):
    client = sign_in(cast.of_cluster.chair)

    asked = client.post(at("decide", paid_by_mistake), {"outcome": "no", "reason": reason})
    done = press(client, asked, step="save")

    assert "Paid or being paid £1,000.00" in words(asked)
    assert "this stays theirs" in words(asked)
    assert FundingRequest.objects.get().outcome == "no"
    assert "is awarded" not in words(done)


def test_the_next_request_to_open_is_one_that_the_reader_can_decide(money, cast, sign_in):
    money.request(school=cast.brook_lane, by=cast.organiser)
    second, third = money.request(title="Second"), money.request(title="Third")

    sent = sign_in(cast.organiser).post(at("decide", second), {"outcome": "no", "reason": "Not this year"})

    assert sent.url == third.get_absolute_url()


def test_the_panel_reads_the_question_that_it_sent_a_request_back_with(money, cast, sign_in):
    request = money.request()
    FundingRequest.objects.update(panel_asks="Why two therapists?")

    shown = [words(sign_in(each).get(at("request", request))) for each in (cast.organiser, cast.member, cast.third)]

    assert ["Why two therapists?" in page for page in shown] == [True, True, False]


def test_the_budgets_page_lists_nobody_who_has_lost_their_seat(money, cast, sign_in):
    money.sits(cast.member, cast.moss_bank)
    client, page = sign_in(cast.organiser), money.budget.get_absolute_url()
    assert "The panel decides:" in text(client.get(page))

    Membership.objects.filter(school=cast.moss_bank).update(ends_on="2026-11-01")

    assert "Nobody is on it yet" in text(client.get(page))
