"""What becomes of requests, awards and panels when a person or a school leaves, or the group closes."""

from datetime import date, timedelta

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from accounts.models import User
from clusters.actions import close
from clusters.permissions.table import Profile
from funding.actions import change
from funding.home import waiting_for
from funding.models import Budget, Disagreement, Round
from funding.panel import actions as panel
from funding.requests import actions as requests
from funding.results import actions as results
from funding.rounds.actions import plan
from funding.tasks import tell_panels
from outbox.models import News
from tests.leaving import person_leaves, school_leaves, takes_over
from tests.pages import confirm, pages_in, press, send, submit, text, words

page = pages_in("funding")


def test_a_school_that_left_sees_its_own_request_and_no_other(cast, money, sign_in):
    own, other = (
        money.request(by=cast.deputy),
        money.request(school=cast.brook_lane, by=cast.organiser, title="A quiet room"),
    )
    school_leaves(cast.moss_bank, cast.cluster, by=cast.member)
    head = sign_in(cast.member)

    shown = text(head.get(own.get_absolute_url()))

    assert own.title in shown
    assert other.title not in shown
    assert f'"{money.budget.get_absolute_url()}"' not in shown
    assert head.get(other.get_absolute_url()).status_code == 404
    assert sign_in(cast.deputy).get(own.get_absolute_url()).status_code == 200
    assert "The request is withdrawn" in text(send(head, page("withdraw", own)))


def test_a_school_that_left_can_disagree_and_say_what_came_of_its_award(cast, money, sign_in):
    asks = money.award(money.request(), by=cast.organiser)
    school_leaves(cast.moss_bank, cast.cluster, by=cast.member)

    assert [sign_in(cast.member).get(page(name, asks)).status_code for name in ("disagree", "review")] == [200, 200]
    assert "has left North cluster" in text(sign_in(cast.officer).get(page("pay", money.budget)))


def test_who_has_left_gets_no_answer_to_the_schools_disagreement(cast, money, told):
    results.disagree(
        money.award(money.request(), outcome="no", by=cast.organiser), text="It can’t wait", by=cast.member
    )
    person_leaves(cast.member, cast.moss_bank)
    told()

    results.answer(Disagreement.objects.get(), text="The plan pays for this", is_decided_again=False, by=cast.officer)

    assert list(told()) == [cast.sbm.email]


def test_who_moved_to_another_school_is_not_asked_to_read_for_the_panel(cast, money):
    money.sits(cast.member)
    person_leaves(cast.member, cast.moss_bank)
    mover = takes_over(cast.ferndale, cast.member, by=cast.officer)

    money.request(school=cast.brook_lane, by=cast.organiser)

    assert waiting_for(mover) == []


@pytest.mark.parametrize(("profile", "is_told"), [(Profile.INFORMAL, True), (Profile.STATUTORY, False)])
def test_a_deputy_without_a_seat_is_sent_only_requests_they_can_open(cast, money, sign_in, told, profile, is_told):
    money.sits(cast.deputy, awards_reserve=True)
    cast.cluster.profile = profile
    cast.cluster.save()

    asks = money.request(school=cast.brook_lane, by=cast.organiser, is_urgent=True)

    assert (sign_in(cast.deputy).get(asks.get_absolute_url()).status_code == 200) == is_told
    assert (cast.deputy.email in told()) == is_told


def test_a_closed_group_awards_nothing_and_asks_nobody_to_read_or_to_pay(cast, money, told, sign_in):
    money.sits(cast.third, cast.ferndale)
    money.award(money.request(), by=cast.organiser)
    asks = money.request(title="A quiet room")
    close(cast.cluster, reason="It merges", by=cast.officer)
    told()

    with time_machine.travel(timezone.now() + timedelta(days=15)):
        tell_panels()

    assert not told()
    assert waiting_for(User.objects.get(pk=cast.organiser.pk)) == []
    with pytest.raises(ValidationError, match="was closed on"):
        money.award(asks, by=cast.organiser)
    client = sign_in(cast.organiser)
    assert "Pay it" not in words(client.get(reverse("funding:pay", args=[money.budget.pk])))
    shown = words(client.get(money.budget.get_absolute_url()))
    for untrue in ("Pay what is due", "Plan panels", "Plan one more", "The panel meets", "nothing can be added"):
        assert untrue not in shown
    for name in ("plan_rounds", "new_round"):
        assert "was closed on" in words(send(client, page(name, money.budget), often="term", step="save"))
    with pytest.raises(ValidationError, match="was closed on"):  # it closed just after the page had checked
        plan([Round(budget=money.budget, closes_on=date(2027, 3, 1), panel_on=date(2027, 3, 8))], by=cast.organiser)
    assert money.budget.rounds.count() == 1

    officer = sign_in(cast.officer)  # takes back what wasn't awarded
    confirm(officer, submit(officer, "funding:change_budget", money.budget.pk, amount_pence="2000"))
    assert money.budget.fund.balance() == 200_000


def test_an_invitation_to_the_panel_of_a_closed_group_cannot_be_accepted(cast, money, sign_in):
    member, client = money.sits(cast.third, cast.ferndale, accepted_at=None), sign_in(cast.third)
    close(cast.cluster, reason="It merges", by=cast.officer)

    refused = send(client, page("answer_panel", member))

    assert not money.budget.panel.get(pk=member.pk).accepted_at
    assert "was closed on" in words(refused)


def test_panels_of_a_closed_group_and_their_members_can_only_be_removed(cast, money, sign_in):
    money.sits(cast.third, cast.ferndale)
    client, round = sign_in(cast.organiser), money.budget.rounds.get()
    left_open = client.get(page("change_round", round))
    close(cast.cluster, reason="It merges", by=cast.officer)

    assert "can’t be moved" in words(press(client, left_open, panel_on_day=round.panel_on.day + 1))
    assert money.budget.rounds.get().panel_on == round.panel_on
    assert "Choose who decides" not in words(client.get(money.budget.get_absolute_url()))
    submit(client, "funding:choose_panel", money.budget.pk, posts=[cast.member.posts.get(school=cast.moss_bank).pk])
    assert money.budget.panel.get().person == cast.third

    submit(client, "funding:choose_panel", money.budget.pk, posts=[])
    submit(client, "funding:change_round", round.pk)
    assert (money.budget.panel.count(), money.budget.rounds.count()) == (0, 0)
    told, reader = News.objects.filter(reader=cast.third, line__contains="no longer"), sign_in(cast.third)
    assert [reader.get(news.url).status_code for news in told] == [200, 200]


def test_news_of_a_closed_groups_budget_links_to_a_page_that_its_reader_can_open(cast, money, sign_in):
    Budget.objects.update(holder=cast.ferndale)
    money.sits(cast.third, cast.ferndale)
    asks = money.request()
    panel.vote(asks, person=cast.third, is_for=True, by=cast.third)
    close(cast.cluster, reason="It merges", by=cast.officer)
    News.objects.all().delete()
    budget = Budget.objects.get()
    budget.amount_pence, asks = 900_000, budget.requests.get()
    asks.title = "A quiet room"

    change(budget, seen=budget.version, by=cast.officer)
    requests.save(asks, lines=list(asks.lines.all()), by=cast.member)
    panel.remark(asks, text="What happens now?", by=cast.organiser)

    assert set(News.objects.values_list("reader", "url")) == {
        (cast.organiser.pk, budget.get_absolute_url()),
        *((person.pk, cast.cluster.get_absolute_url()) for person in (cast.member, cast.sbm, cast.third)),
    }
