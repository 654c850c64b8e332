"""What came of an award, and what a school does that disagrees."""

import pytest
import time_machine
from django.core.exceptions import ValidationError

from common.money import short_pounds
from funding.models import Disagreement, FundingRequest
from funding.panel import actions as panel
from funding.payments.actions import move, pay
from funding.requests import actions as requests
from funding.requests import removing
from funding.results import actions
from funding.results.worked import kinds_of, readable, reviews_in
from funding.tasks import ask_for_reviews
from tests.funding.conftest import written


def test_a_school_is_asked_once_at_the_end_of_the_last_term(money, cast, emails_to, in_batches):
    request = money.award(money.request(), by=cast.organiser)
    ask_for_reviews()
    assert not FundingRequest.objects.to_review().exists()

    with time_machine.travel(f"{request.review_on}T10:00Z"):
        in_batches(ask_for_reviews)
        ask_for_reviews()
        assert FundingRequest.objects.to_review().get() == request

    subjects = [email.subject for email in emails_to(cast.member)]
    assert subjects.count("What came of “Talking groups for reception”?") == 1


def test_a_disagreement_is_answered_by_someone_who_did_not_decide(money, cast, emails_to):
    request = money.request()
    with pytest.raises(ValidationError, match="This isn’t decided yet"):
        actions.disagree(request, text="It can’t wait", by=cast.member)
    request = money.award(request, outcome="no", by=cast.organiser)

    actions.disagree(request, text="It can’t wait", by=cast.member)

    assert emails_to(cast.officer)[-1].subject == "Moss Bank disagrees with a decision"
    assert not [email for email in emails_to(cast.organiser) if "Nobody" in email.subject]
    answer = {"text": "You are right", "is_decided_again": True}
    with pytest.raises(ValidationError, match="someone else must answer"):
        actions.answer(Disagreement.objects.get(), **answer, by=cast.organiser)
    actions.answer(Disagreement.objects.get(), **answer, by=cast.officer)
    again = panel.decide(request, outcome="all", reason="Now we see", by=cast.organiser)
    assert again.awarded_pence == 100_000
    with pytest.raises(ValidationError, match="Someone has already answered"):
        actions.answer(Disagreement.objects.get(), **answer, by=cast.officer)


def test_nothing_is_decided_again_without_a_panel_to_come(money, cast):
    request = money.award(money.request(), outcome="no", by=cast.organiser)
    actions.disagree(request, text="It can’t wait", by=cast.member)

    with time_machine.travel("2027-02-02T10:00Z"), pytest.raises(ValidationError, match="There’s no panel planned"):
        actions.answer(Disagreement.objects.get(), text="You are right", is_decided_again=True, by=cast.officer)


def test_the_organiser_hears_that_nobody_can_answer_a_disagreement(money, cast, emails_to):
    request = money.award(money.request(), outcome="no", by=cast.organiser)
    cast.ashworth.posts.update(ends_on="2026-11-01")
    cast.cluster.posts.exclude(user=cast.organiser).update(ends_on="2026-11-01")

    actions.disagree(request, text="It can’t wait", by=cast.member)

    email = emails_to(cast.organiser)[-1]
    assert email.subject.startswith("Nobody can answer Moss Bank")
    assert "It can’t wait" not in email.text


def test_two_years_later_nothing_is_left_of_what_was_written_about_pupils(money, cast):
    request = money.award(money.request(), outcome="no", reason="They can wait", by=cast.organiser)
    actions.disagree(request, text="They can’t speak", by=cast.member)

    removing.forget(FundingRequest.objects.get())

    request = FundingRequest.objects.get()
    assert (request.difficulty, request.tried, request.reason) == ("", "", "")
    assert not Disagreement.objects.exists()
    assert request.title == "Talking groups for reception"


def test_what_is_removed_from_other_requests_stays_in_this_one(money, cast):
    request = money.award(money.request(), outcome="no", by=cast.organiser)
    actions.disagree(request, text="It can’t wait until June", by=cast.member)

    removing.forget(money.request(title="Reading groups"))
    removing.remove("June", group=cast.foreign_cluster, by=cast.outsider)

    assert Disagreement.objects.get().text == "It can’t wait until June"


def test_after_ten_school_days_a_decision_stands(money, cast):
    request = money.award(money.request(), outcome="no", by=cast.organiser)

    with time_machine.travel("2027-01-26T10:00Z"), pytest.raises(ValidationError, match="until Monday 25 January"):
        actions.disagree(request, text="It can’t wait", by=cast.member)


def test_what_worked_is_counted_and_a_few_pupils_are_no_figure_elsewhere(money, cast):
    for pupils, reached in (9, "yes"), (6, "no"):
        written(money, money.request(pupils=pupils), reached=reached)
    written(money, money.request(pupils=3, need="autism"), reached="yes")

    reviews = reviews_in(cast.ashworth)
    speech, autism = kinds_of(reviews)

    assert (speech.reached, speech.pupils, short_pounds(speech.per_pupil)) == ("1 of 2", 15, "£133")
    assert autism.is_small
    assert (len(readable(reviews, cast.cluster)), len(readable(reviews, cast.foreign_cluster))) == (3, 2)
    assert len(reviews_in(cast.ashworth, q="coach")) == 0


def test_a_request_with_promised_money_cannot_become_one_for_advice(money, cast):
    request = money.award(money.request(pupils=9), outcome="part", pence=50_000, by=cast.organiser)
    actions.disagree(request, text="Too little", by=cast.member)
    request = actions.answer(Disagreement.objects.get(), text="Yes", is_decided_again=True, by=cast.officer)

    request.kind = request.Kind.ADVICE
    with pytest.raises(ValidationError, match="Money is already promised"):
        requests.save(request, lines=[], by=cast.member)
    with pytest.raises(ValidationError, match="Money has been promised for this"):
        requests.withdraw(request, by=cast.member)


def test_a_school_whose_pupil_moved_before_any_payment_is_not_asked_what_came_of_it(money, cast):
    stayed, moved = [
        money.award(money.request(title=title), by=cast.organiser) for title in ("a quiet room", "speech therapy")
    ]
    move(moved, school=cast.ferndale, by=cast.organiser)

    with time_machine.travel(f"{moved.review_on}T10:00Z"):
        assert list(FundingRequest.objects.to_review()) == [stayed]


def refuse_after_all(money, cast, request):
    actions.disagree(request, text="Too little", by=cast.member)
    actions.answer(Disagreement.objects.get(), text="Again", is_decided_again=True, by=cast.officer)
    money.award(request, by=cast.organiser, outcome="no", reason="It does not meet the criteria")


def test_a_refusal_after_a_first_payment_is_not_called_an_award(money, cast, emails_to):
    request = money.award(money.request(terms=3), by=cast.organiser, outcome="part", pence=150_000)
    pay(money.budget, by=cast.organiser)

    refuse_after_all(money, cast, request)

    email = emails_to(cast.member)[-1]
    assert email.subject.startswith("Decided")
    assert "Nothing more is awarded" in email.text
    assert "£500.00 for Moss Bank Primary School, paid or being paid" in email.text
    assert "This replaces the earlier decision" in email.text
    request.refresh_from_db()
    assert request.awarded_pence == 50_000


def test_the_school_to_which_an_award_was_moved_is_told_that_it_has_gone(money, cast, emails_to):
    asked, head = money.request(terms=3, kind="pupil", case_reference="AB12"), cast.third
    request = money.award(asked, by=cast.organiser, outcome="part", pence=150_000)
    move(request, school=cast.ferndale, by=cast.organiser)

    refuse_after_all(money, cast, request)

    said = emails_to(head)[-1].text
    assert f"{cast.ferndale} no longer gets the money" in said
    assert "criteria" not in said
