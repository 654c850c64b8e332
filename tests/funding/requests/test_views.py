"""A school writes a request, saves it for later, and sends it."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from funding.actions import set_up
from funding.models import Budget, FundingRequest, Question, Round
from funding.questions import actions as questions
from funding.requests.actions import send_back
from tests import factories
from tests.funding.conftest import WORDS
from tests.pages import follow, hidden, pages_in, press, text, words

at = pages_in("funding")
COSTS = {"line-TOTAL_FORMS": "2", "line-INITIAL_FORMS": "0", "line-0-what": "Teaching assistant, hours"}
COSTS |= {"line-0-number": "72", "line-0-each_pence": "15.50"}
TYPED = WORDS | COSTS | {"kind": "several", "pupils": "9", "terms": "2", "own_share_pence": "232", "step": "save"}


def test_a_head_asks_for_two_terms_and_sees_the_sum_first(money, cast, sign_in, news_to):
    head, page = sign_in(cast.member), f"/funding/{money.budget.pk}/ask/"

    seen = text(head.post(page, TYPED | {"step": "look"}))
    head.post(page, TYPED)

    assert "£2,000" in seen
    request = FundingRequest.objects.get()
    assert (request.asked_pence, request.round, request.school) == (200_000, money.round, cast.moss_bank)
    assert news_to(cast.organiser)[-1] == "SEND money: Moss Bank asks for £2,000.00"


def test_a_draft_is_seen_by_its_school_alone_and_sent_once_nothing_is_missing(money, cast, sign_in):
    head, page = sign_in(cast.member), f"/funding/{money.budget.pk}/ask/"
    head.post(f"{page}?later=yes", TYPED | {"plan": ""})
    draft = FundingRequest.objects.get()

    refused = head.post(draft.get_absolute_url(), TYPED | {"plan": ""})

    assert "Say what you will do" in text(refused)
    assert sign_in(cast.organiser).get(draft.get_absolute_url()).status_code == 404
    head.post(draft.get_absolute_url(), TYPED)
    assert FundingRequest.objects.sent().get().plan == WORDS["plan"]


def test_a_childs_name_is_asked_about_before_anything_is_saved(money, cast, sign_in):
    head, page = sign_in(cast.member), f"/funding/{money.budget.pk}/ask/"
    typed = TYPED | {"difficulty": "Callum and Makena hit out. Our Callum goes quiet."}

    asked = text(head.post(page, typed))
    replaced = text(head.post(page, typed | {"step": "", "child": "Callum"}))

    assert "Is “Callum” a child?" in asked
    assert not FundingRequest.objects.exists()
    assert "One child and Makena hit out. Our one child goes quiet." in replaced
    in_costs = text(head.post(page, TYPED | {"line-0-what": "Hours with Callum", "step": "", "child": "Callum"}))
    assert "Hours with one child" in in_costs
    assert "Is “Callum” a child?" in text(head.post(page, TYPED | {"line-0-what": "Hours with Callum"}))
    head.post(page, typed | {"not_names": "Callum"})
    assert FundingRequest.objects.get().not_names == ["Callum"]


@pytest.mark.parametrize("has_moved", [False, True])
def test_no_copy_is_offered_once_the_school_has_left_the_group(money, cast, sign_in, has_moved):
    earlier = money.award(money.request(), by=cast.organiser)
    factories.post(cast.member, cast.ferndale if has_moved else cast.cluster)
    assert "with a copy" in words(sign_in(cast.member).get(earlier.get_absolute_url()))

    cast.moss_bank.memberships.update(ends_on="2026-11-01")

    client = sign_in(cast.member)
    assert client.get(at("ask", money.budget), {"copy": earlier.pk}).status_code == (404 if has_moved else 403)
    assert "with a copy" not in words(client.get(earlier.get_absolute_url()))


def test_no_copy_of_a_left_over_draft_is_offered_once_the_school_has_left_the_group(money, cast, sign_in):
    draft = money.draft()
    following = Budget(group=cast.cluster, name="Next", amount_pence=100)
    following.first_day, following.last_day = money.budget.first_day, money.budget.last_day
    set_up(following, by=cast.organiser)
    Budget.objects.filter(pk=money.budget.pk).update(last_day="2027-01-01")
    factories.post(cast.member, cast.ferndale)
    assert "with a copy" in words(sign_in(cast.member).get(at("write", draft)))

    cast.moss_bank.memberships.update(ends_on="2026-11-01")

    client = sign_in(cast.member)
    assert client.get(at("ask", following), {"copy": draft.pk}).status_code == 404
    assert "with a copy" not in words(client.get(at("write", draft)))


def test_last_terms_request_is_copied(money, cast, sign_in):
    earlier = money.request()

    page = text(sign_in(cast.member).get(f"/funding/{money.budget.pk}/ask/?copy={earlier.pk}"))

    assert WORDS["plan"] in page
    assert "Therapist, visits" in page
    assert sign_in(cast.organiser).get(f"/funding/{money.budget.pk}/ask/?copy={earlier.pk}").status_code == 404


def test_a_request_that_is_sent_twice_is_there_once(money, cast, sign_in):
    head, page = sign_in(cast.member), f"/funding/{money.budget.pk}/ask/"
    typed = hidden(head.get(page)) | TYPED

    answers = [head.post(page, typed) for _ in range(3)]

    assert len({answer.url for answer in answers}) == 1
    assert FundingRequest.objects.count() == 1


@pytest.mark.parametrize("changed", ["lines", "answers", "urgency", "partners"])
def test_what_a_colleague_changed_meanwhile_is_not_replaced_without_a_warning(money, cast, sign_in, changed):
    asks, client = money.request() if changed == "urgency" else money.draft(), sign_in(cast.member)
    opened = client.get(reverse("funding:write", args=[asks.pk]))
    if changed == "lines":
        asks.lines.update(what="Books")
    elif changed == "answers":
        FundingRequest.objects.update(answers=[["Who else helps?", "Nobody"]])
    elif changed == "urgency":
        FundingRequest.objects.update(round=None)
    else:
        asks.partners.add(cast.brook_lane)

    assert "This request has changed since you opened it" in text(press(client, opened, "save"))


def test_a_request_that_becomes_urgent_is_sent_to_who_awards_the_reserve(money, cast, sign_in, emails_to):
    money.sits(cast.organiser, cast.brook_lane, awards_reserve=True)
    request, head = money.request(), sign_in(cast.member)
    press(head, head.get(at("write", request)), "save", is_urgent="on")
    assert FundingRequest.objects.get().is_urgent
    assert [e.subject for e in emails_to(cast.organiser)] == ["Moss Bank asks for £1,000.00, which can’t wait"]


def test_the_answer_to_a_removed_question_stays(money, cast, sign_in):
    question = Question.objects.create(authority=cast.ashworth, text="Who else helps?")
    request, head = money.request(answers=[["Who else helps?", "The outreach team"]]), sign_in(cast.member)
    questions.remove(question, by=cast.officer)
    press(head, head.get(at("write", request)), "save", title="Talking groups")
    request.refresh_from_db()
    assert request.title == "Talking groups"
    assert request.answers == [["Who else helps?", "The outreach team"]]


def test_a_copy_shows_no_request_that_one_may_not_read(cast, money, sign_in):
    sent, days = money.request(), {"first_day": money.budget.first_day, "last_day": money.budget.last_day}
    cast.governors.features = cast.cluster.features
    cast.governors.save()
    other = set_up(Budget(group=cast.governors, name="For governors", amount_pence=100_000, **days), by=cast.officer)
    client, url = sign_in(cast.governor), reverse("funding:ask", args=[other.pk])

    assert client.get(url).status_code == 200
    assert client.get(url, {"copy": sent.pk}).status_code == 404


def test_another_cost_line_survives_a_forged_count(cast, money, sign_in):
    sent = {"step": "line", "line-TOTAL_FORMS": "x"}

    assert sign_in(cast.member).post(reverse("funding:ask", args=[money.budget.pk]), sent).status_code == 200


@pytest.mark.parametrize(
    "hidden",
    [
        {"kind": "pupil", "case_reference": "AB12", "title": "Support for Callum"},
        {"kind": "advice", "worked_if": "Callum stays in class", "line-0-number": ""},
        {"kind": "project", "pupils": "about 30"},
    ],
)
def test_a_box_that_the_kind_of_request_hides_does_not_stop_it(money, cast, sign_in, hidden):
    sign_in(cast.member).post(f"/funding/{money.budget.pk}/ask/?later=yes", TYPED | hidden)

    assert "Callum" not in str(FundingRequest.objects.values().get())


def test_one_empty_box_in_a_cost_line_is_one_thing_to_put_right(money, cast, sign_in):
    sent = TYPED | {"line-1-each_pence": "8", "line-1-number": "3"}

    shown = words(sign_in(cast.member).post(at("ask", money.budget), sent))

    assert "One thing to put right Enter what the cost is for" in shown
    assert not FundingRequest.objects.exists()


def test_after_the_last_day_to_ask_a_school_can_still_withdraw(money, cast, sign_in, time_machine):
    request = money.request()
    time_machine.move_to("2027-01-27T09:00Z")
    head = sign_in(cast.member)

    page = press(head, follow(head, head.get(at("request", request)), "Withdraw this request"))

    assert "The request is withdrawn" in text(page)
    assert "The panel meets on Monday 1 February." in text(page)


def test_those_who_heard_of_a_request_hear_that_it_is_withdrawn(money, cast, sign_in, told):
    chair, head = cast.of_cluster.chair, sign_in(cast.member)
    decider = factories.post(factories.person(), cast.brook_lane, "sbm").user
    money.sits(decider, cast.brook_lane, awards_reserve=True)
    draft, urgent = money.draft(), money.request(is_urgent=True)
    told()

    press(head, head.get(at("withdraw", draft)))
    assert told() == {}
    press(head, head.get(at("withdraw", urgent)))

    heard = told()
    assert heard[chair.email] == heard[decider.email] == ["Moss Bank withdrew a request"]


def test_a_request_that_cant_wait_is_not_said_to_need_a_panel(money, cast, sign_in):
    money.budget.rounds.all().delete()

    shown = words(sign_in(cast.member).post(at("ask", money.budget), TYPED | {"step": "look", "is_urgent": "on"}))

    assert "From the reserve, without a panel" in shown
    assert "No panel is planned yet" not in shown


def test_a_request_for_advice_goes_to_the_panel_even_if_it_was_urgent_before(money, cast, sign_in):
    sign_in(cast.member).post(at("ask", money.budget), TYPED | {"kind": "advice", "is_urgent": "on"})

    assert FundingRequest.objects.get().round


def test_a_school_can_answer_the_panel_after_the_budget_has_ended(money, cast, sign_in):
    asks = send_back(money.request(), question="How often?", by=cast.organiser)
    following = Budget(group=cast.cluster, name="Next", amount_pence=100)
    following.first_day, following.last_day = money.budget.first_day, money.budget.last_day
    set_up(following, by=cast.organiser)
    Budget.objects.filter(pk=money.budget.pk).update(last_day="2027-01-01")

    assert "you can still answer its panel" in words(sign_in(cast.member).get(at("write", asks)))


@pytest.mark.parametrize("is_draft", [False, True])
def test_a_request_does_not_go_to_a_later_panel_unread(money, cast, sign_in, is_draft):
    days = {name: getattr(money.round, name) + timedelta(weeks=13) for name in ("closes_on", "panel_on")}
    later, client = Round.objects.create(budget=money.budget, **days), sign_in(cast.member)
    opened = client.get(at("write", money.draft()) if is_draft else at("ask", money.budget))
    Round.objects.filter(pk=money.round.pk).update(closes_on=timezone.localdate() - timedelta(days=1))

    stopped = press(client, opened, **TYPED)

    assert "The next panel that takes requests is now on Monday 3 May" in words(stopped)
    assert not FundingRequest.objects.exclude(sent_at=None).exists()
    press(client, stopped, "save")
    assert FundingRequest.objects.get().round == later


def test_a_change_that_comes_too_late_can_be_copied(money, cast, sign_in):
    request, client = money.request(), sign_in(cast.member)
    opened = client.get(at("write", request))
    Round.objects.update(closes_on=timezone.localdate() - timedelta(days=1))

    said = words(press(client, opened, "save", plan="Ten minutes of typing"))

    assert ("What you sent wasn’t saved" in said, "Ten minutes of typing" in said) == (True, True)


def test_a_request_does_not_go_unread_to_a_panel_that_has_moved(money, cast, sign_in):
    client = sign_in(cast.member)
    opened = client.get(at("ask", money.budget))
    Round.objects.update(panel_on=money.round.panel_on + timedelta(weeks=13))

    assert "is now on Monday 3 May" in words(press(client, opened, **TYPED))


@pytest.mark.parametrize("how", ["urgent", "later"])
def test_what_goes_to_no_panel_is_not_stopped_by_the_last_day_to_ask(money, cast, sign_in, how):
    Budget.objects.update(reserve_pence=300_000)
    client, url = sign_in(cast.member), at("ask", money.budget)
    typed = hidden(client.get(url)) | TYPED | ({"is_urgent": "on"} if how == "urgent" else {})
    Round.objects.update(closes_on=timezone.localdate() - timedelta(days=1))

    client.post(f"{url}?{how}", typed)

    assert bool(FundingRequest.objects.get().sent_at) == (how == "urgent")
