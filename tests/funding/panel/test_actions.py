"""Who decides, and how much there is to award."""

from decimal import Decimal
from functools import partial

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from clusters.models import HistoryLine, Post
from clusters.permissions.table import Job
from funding.actions import change
from funding.models import CostLine, FundingRequest
from funding.panel import actions
from funding.panel.actions import choose
from funding.requests import actions as requests
from funding.requests.actions import send_back
from ledger.funds.actions import enter
from outbox.models import Email
from tests import factories
from tests.pages import hidden, submit, text
from tests.together import overlapping


def test_nobody_puts_themselves_on_a_panel_and_others_are_asked_first(money, cast, emails_to):
    own, other = cast.organiser.posts.get(school=cast.brook_lane), cast.member.posts.get()

    with pytest.raises(ValidationError, match="Only the chair or another organiser"):
        actions.choose(money.budget, [own, other], seen=1, by=cast.organiser)
    on_panel = money.sits(cast.organiser, cast.brook_lane)
    with pytest.raises(ValidationError, match="let you award from the reserve"):
        actions.choose(money.budget, [own, other], reserve=[own], seen=1, by=cast.organiser)
    on_panel.delete()
    actions.choose(money.budget, [other], reserve=[other], seen=1, by=cast.organiser)

    member = money.budget.panel.get()
    assert (member.person, member.accepted_at, member.awards_reserve) == (cast.member, None, True)
    assert emails_to(cast.member)[-1].subject == "Will you join the panel for SEND money?"
    actions.accept(member)
    assert money.budget.panel.accepted().exists()


def test_the_chair_can_put_themselves_on_the_panel(money, cast):
    chair = cast.of_cluster.chair
    post = factories.post(chair, cast.ferndale, Job.HEAD)

    choose(money.budget, [post], reserve=[post], seen=1, by=chair)

    assert money.budget.panel.accepted().get().awards_reserve


def test_whoever_works_at_a_school_that_asks_neither_votes_nor_decides(money, cast):
    request = money.request(school=cast.brook_lane, by=cast.organiser)
    money.sits(cast.organiser, cast.brook_lane)

    with pytest.raises(ValidationError, match="takes no part in this: It’s their school’s request"):
        actions.vote(request, person=cast.organiser, is_for=True, by=cast.organiser)
    money.sits(cast.member)
    with pytest.raises(ValidationError, match="You can only answer for yourself"):
        actions.vote(request, person=cast.member, is_for=True, by=cast.organiser)
    with pytest.raises(ValidationError, match="You work at Brook Lane, which would get the money"):
        actions.decide(request, outcome="all", reason="Good", by=cast.organiser)


def test_a_member_of_the_panel_neither_votes_for_another_nor_decides(money, cast):
    request = money.request(school=cast.brook_lane, by=cast.organiser)
    money.sits(cast.member)
    money.sits(cast.sbm)

    with pytest.raises(ValidationError, match="You can only answer for yourself"):
        actions.vote(request, person=cast.sbm, is_for=True, by=cast.member)
    with pytest.raises(ValidationError, match="The chair or an organiser of the group records"):
        money.award(request, by=cast.member)


def test_a_declared_interest_ends_a_vote(money, cast):
    request, chair = money.request(), cast.of_cluster.chair
    money.sits(cast.organiser, cast.brook_lane)
    actions.vote(request, person=cast.organiser, is_for=True, by=cast.organiser)

    actions.declare(request, person=cast.organiser, interest="The therapist is her sister", by=chair)

    with pytest.raises(ValidationError, match="takes no part in this: The therapist is her sister"):
        actions.vote(request, person=cast.organiser, is_for=True, by=chair)
    with pytest.raises(ValidationError, match="You have an interest"):
        actions.decide(request, outcome="all", reason="Good", by=cast.organiser)

    declared = request.votes.get()
    money.sits(cast.third, cast.ferndale)
    actions.vote(request, person=cast.third, is_for=True, by=cast.third)
    actions.decide(request, outcome="all", reason="Good", by=chair)
    assert request.votes.get(person=cast.organiser) == declared


def test_where_the_panel_votes_more_must_be_for_it(money, cast, emails_to):
    request, chair = money.request(), cast.of_cluster.chair
    with pytest.raises(ValidationError, match="Nobody who can vote on this has joined the panel"):
        actions.decide(request, outcome="all", reason="A clear plan", by=chair)
    money.sits(cast.organiser, cast.brook_lane)

    with pytest.raises(ValidationError, match="The panel hasn’t agreed to this: 0 for, 0 against"):
        actions.decide(request, outcome="all", reason="A clear plan", by=chair)
    actions.vote(request, person=cast.organiser, is_for=True, by=cast.organiser)
    request = actions.decide(request, outcome="part", pence=40_000, reason="A clear plan", by=chair)

    with pytest.raises(ValidationError, match="This has already been decided"):
        actions.vote(request, person=cast.organiser, is_for=False, by=cast.organiser)
    assert (request.awarded_pence, money.budget.purse().left) == (40_000, 860_000)
    assert "A clear plan" in emails_to(cast.member)[-1].body
    assert "clear plan" not in " ".join(HistoryLine.objects.values_list("text", flat=True))


def test_no_award_exceeds_what_is_left_and_the_reserve_stays_apart(money, cast, emails_to):
    money.award(money.request(850_000), by=cast.organiser)

    with pytest.raises(ValidationError, match=r"SEND money has £500\.00 left, which is less than £600\.00"):
        money.award(money.request(60_000), by=cast.organiser)

    urgent = money.request(60_000, is_urgent=True)
    with pytest.raises(ValidationError, match="Only people chosen by the group can award from the reserve"):
        actions.decide(urgent, outcome="all", reason="Today", by=cast.organiser)
    money.sits(cast.organiser, cast.brook_lane, awards_reserve=True)
    money.request(1, is_urgent=True)
    assert emails_to(cast.organiser)[-1].subject == "Moss Bank asks for £0.01, which can’t wait"
    actions.decide(urgent, outcome="all", reason="Today", by=cast.organiser)
    purse = money.budget.purse()
    assert (purse.left, purse.reserve_left, purse.awarded) == (50_000, 40_000, 910_000)


def test_the_panel_sends_a_request_back_with_a_question(money, cast, emails_to):
    request = send_back(money.request(), question="How often does she come?", by=cast.organiser)
    send_back(request, question="How often does she come?", by=cast.organiser)

    assert (request.sent_at, request.round, request.status[0]) == (None, None, "The panel asks something")
    assert "How often does she come?" in emails_to(cast.member)[-1].text
    assert HistoryLine.objects.filter(text__startswith="sent a request back").count() == 1


def test_a_sum_that_a_school_changes_meanwhile_is_not_awarded(money, cast, sign_in):
    urgent = money.request(1_000, is_urgent=True)
    money.sits(cast.organiser, cast.brook_lane, awards_reserve=True)
    organiser = sign_in(cast.organiser)
    page = organiser.get(urgent.get_absolute_url())
    urgent.refresh_from_db()
    line = CostLine(what="Therapist, visits", number=Decimal(1), each_pence=90_000)

    requests.save(urgent, lines=[line], is_urgent=True, by=cast.member)
    said = hidden(page) | {"outcome": "all", "reason": "It can’t wait"}
    decided = organiser.post(f"/funding/requests/{urgent.pk}/decide/", said)

    assert "Moss Bank asks for £900.00. Read it in another tab" in text(decided)
    with pytest.raises(ValidationError, match="Read it again before you decide"):  # changed after the form's check
        actions.decide(urgent, outcome="all", reason="It can’t wait", seen=said["seen"], by=cast.organiser)
    assert not FundingRequest.objects.decided().exists()


def test_who_leaves_their_school_leaves_the_panel(money, cast):
    urgent = money.request(1_000, is_urgent=True)
    money.sits(cast.organiser, cast.brook_lane, awards_reserve=True)

    cast.organiser.posts.filter(school=cast.brook_lane).update(ends_on=timezone.localdate())

    assert not money.budget.panel.accepted().exists()
    with pytest.raises(ValidationError, match="Only people chosen by the group"):
        actions.decide(urgent, outcome="all", reason="Today", by=cast.organiser)


def test_nothing_is_awarded_that_was_taken_out_of_the_fund(money, cast):
    enter(money.budget.fund, pence=-950_000, text="Moved", by=cast.organiser)

    with pytest.raises(ValidationError, match=r"Only £500\.00 can be awarded"):
        money.award(money.request(60_000), by=cast.organiser)


def test_whoever_left_the_school_gets_no_email_about_its_pupil(money, cast, emails_to, news_to):
    senco = factories.person("senco@elsewhere.example")
    post = factories.post(senco, cast.moss_bank, Job.HEAD)
    request = money.request(kind="pupil", case_reference="EH-4471", by=senco)
    Post.objects.filter(pk=post.pk).update(ends_on="2027-01-10")
    factories.post(senco, cast.far_away, Job.HEAD)
    actions.remark(request, text="Since when?", by=cast.organiser)
    money.award(request, by=cast.organiser, reason="He needs a specialist")
    assert news_to(senco) == []
    assert "wrote a question or an answer" in news_to(cast.sbm)[0]
    assert emails_to(senco) == []
    assert "EH-4471" in emails_to(cast.sbm)[-1].subject


def test_only_those_who_can_decide_an_urgent_request_are_sent_it(cast, money, told):
    senco = factories.person()
    factories.post(senco, cast.ferndale, "senco")  # a job that has no seat in the group any more
    for person, school in ((cast.member, cast.moss_bank), (cast.third, cast.ferndale), (senco, cast.ferndale)):
        money.sits(person, school, awards_reserve=True)
    told()

    money.request(50_000, is_urgent=True, by=cast.sbm)

    assert told().keys() - {cast.organiser.email} == {cast.third.email}


def test_only_the_school_that_asked_reads_that_it_can_disagree(cast, money, emails_to):
    asks = money.request(kind="project", partners=[cast.ferndale])
    people = cast.member, cast.third

    money.award(asks, by=cast.organiser, outcome="part", pence=100)

    assert ["If you disagree" in emails_to(person)[-1].text for person in people] == [True, False]


def test_someone_taken_off_the_panel_before_they_answer_is_told_and_not_invited(cast, money, emails_to, news_to):
    third, member = cast.third.posts.get(), cast.member.posts.get()
    choose(money.budget, [third, member], seen=money.budget.version, by=cast.organiser)

    choose(money.budget, [member], seen=money.budget.version, by=cast.organiser)

    assert emails_to(cast.third)[-1].state != Email.State.QUEUED
    assert "invitation to the panel was withdrawn" in news_to(cast.third)[-1]


def test_the_organisers_are_emailed_an_urgent_request_that_nobody_can_decide(cast, money, emails_to):
    money.sits(cast.member, awards_reserve=True)

    money.request(50_000, is_urgent=True, by=cast.sbm)

    assert "Choose who decides" in emails_to(cast.organiser)[-1].text


def test_the_page_of_a_budget_says_what_was_taken_out_of_the_fund(money, cast, sign_in):
    money.award(money.request(60_000), by=cast.organiser)
    client, page = sign_in(cast.member), money.budget.get_absolute_url()
    assert "taken out of the fund" not in text(client.get(page))

    enter(money.budget.fund, pence=-250_000, text="Moved", by=cast.organiser)

    assert "Only £6,900 can be awarded" in text(client.get(page))
    clerk = sign_in(cast.of_cluster.clerk).get(page)
    assert (clerk.status_code, "taken out of the fund" in text(clerk)) == (200, False)


def test_one_email_says_that_nobody_is_left_to_decide_urgent_requests(money, cast, told):
    last = money.sits(cast.third, cast.ferndale, awards_reserve=True)
    for title in "a quiet room", "speech therapy":
        money.request(is_urgent=True, title=title)
    warnings = Email.objects.to(cast.organiser).filter(template="funding/emails/nobody_decides")
    assert warnings.count() == 0

    actions.decline(last, by=last.person)

    assert warnings.count() == 1
    told()
    actions.decline(last, by=last.person)
    assert told() == {}


def test_a_refused_award_keeps_the_balance_from_those_who_may_not_see_the_fund(money, cast):
    enter(money.budget.fund, pence=-950_000, text="Moved", by=cast.organiser)

    with pytest.raises(ValidationError, match=r"^[^£]*enough[^£]*$"):
        money.award(money.request(60_000), by=cast.of_cluster.vice_chair)


def test_a_refused_cut_keeps_the_balance_from_those_who_may_not_see_the_fund(money, cast, sign_in):
    enter(money.budget.fund, pence=-950_000, text="Moved", by=cast.organiser)
    money.budget.amount_pence -= 60_000
    assert sign_in(cast.officer).get(money.budget.fund.get_absolute_url()).status_code == 404

    with pytest.raises(ValidationError, match=r"^[^£]*enough[^£]*$"):
        change(money.budget, seen=1, by=cast.officer)


def test_a_request_is_decided_once_and_gets_no_more_than_it_asks(money, cast):
    asks = money.request(100_000)
    with pytest.raises(ValidationError, match="Enter less than £1,000"):
        money.award(asks, outcome="part", pence=100_001, by=cast.organiser)

    money.award(asks, by=cast.organiser)
    money.award(asks, by=cast.organiser)

    with pytest.raises(ValidationError, match="already recorded a decision"):
        money.award(asks, outcome="no", by=cast.organiser)
    with pytest.raises(ValidationError, match="This is decided"):
        send_back(asks, question="How many hours?", by=cast.organiser)
    with pytest.raises(ValidationError, match="This is decided"):
        requests.save(asks, lines=list(asks.lines.all()), by=cast.member)
    with pytest.raises(ValidationError, match="This is decided"):
        requests.withdraw(asks, by=cast.member)
    assert asks.instalments.get().pence == 100_000


def test_what_was_just_sent_back_gets_no_vote_and_no_decision(money, cast):
    request = money.request()
    money.sits(cast.organiser, cast.brook_lane)
    send_back(request, question="For how long?", by=cast.organiser)

    with pytest.raises(ValidationError, match="just been sent back"):
        actions.vote(request, person=cast.organiser, is_for=True, by=cast.organiser)
    with pytest.raises(ValidationError, match="just been sent back"):
        actions.decide(request, outcome=request.Outcome.ALL, reason="It’s needed", by=cast.organiser)


@pytest.mark.django_db(transaction=True)
def test_whoever_leaves_while_the_panel_is_being_saved_stays_off_it(money, cast):
    member = money.sits(cast.member)

    overlapping(
        lambda: actions.decline(member, by=cast.member),
        lambda: choose(money.budget, [cast.member.posts.get()], seen=money.budget.version, by=cast.organiser),
    )

    assert not money.budget.panel.accepted().exists()


@pytest.mark.django_db(transaction=True)
def test_a_panel_saved_at_the_same_moment_does_not_let_someone_award_from_the_reserve_again(money, cast, sign_in):
    money.sits(cast.member, awards_reserve=True)
    save = partial(submit, sign_in(cast.organiser), "funding:choose_panel", money.budget.pk)

    _, refused = overlapping(partial(save, reserve=[]), save)

    assert not money.budget.panel.get().awards_reserve
    assert "Someone else saved this at the same moment" in text(refused)
