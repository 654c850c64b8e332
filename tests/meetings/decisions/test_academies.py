"""An academy is reminded of the decisions that the school it replaced missed."""

from datetime import date, timedelta

import pytest
from django.urls import reverse

from clusters.models import Succession
from clusters.successions import actions as successions
from meetings.attendance import actions as attendance
from meetings.decisions import actions
from meetings.minutes import actions as minutes
from meetings.models import Decision
from tests import factories
from tests.closing import converts, follows
from tests.pages import send, text


@pytest.fixture
def decision(cast, begun):
    """Moss Bank and Ferndale missed it, and the minutes have gone out."""
    assert cast.third
    actions.record(begun, text="We share a therapist.", by=cast.organiser)
    minutes.send(begun, by=cast.organiser)
    return Decision.objects.get()


@pytest.fixture
def academy(cast, decision, now):
    """What Moss Bank has become since."""
    academy = converts(cast.moss_bank, by=cast.officer)
    now.shift(timedelta(days=3))
    return academy


def reply_page(decision, school):
    return reverse("meetings:reply", args=[decision.pk], query={"school": school.pk})


def test_it_is_on_the_academys_list_until_it_replies(cast, sign_in, decision, academy):
    head, url = sign_in(cast.member), reply_page(decision, academy)
    assert url in text(head.get("/"))

    send(head, url, choice="agree")

    assert "Decided:" not in text(head.get("/"))


def test_it_is_not_if_the_old_school_had_replied(cast, sign_in, decision, academy):
    decision.replies.create(school=cast.moss_bank, choice="agree", given_by=cast.member)

    assert "Decided:" not in text(sign_in(cast.member).get("/"))


def test_the_academy_has_the_longer_time_of_a_school_marked_as_away_later(cast, sign_in, decision, academy):
    Decision.objects.update(object_by=date(2027, 1, 15))
    decision.meeting.attendances.filter(school=cast.moss_bank).update(object_by=date(2027, 1, 21))
    head, url = sign_in(cast.member), reply_page(decision, academy)

    assert url in text(head.get("/"))
    assert "Your reply is saved" in text(send(head, url, choice="agree"))


@pytest.mark.parametrize(("was_there", "times"), [(True, 0), (False, 1)])
def test_a_school_that_takes_in_another_is_asked_only_for_itself(cast, sign_in, decision, now, was_there, times):
    attendance.record(decision.meeting, cast.ferndale, is_here=was_there, by=cast.organiser)
    cast.moss_bank.closes_on = date(2027, 1, 14)
    cast.moss_bank.save()
    successions.confirm(follows(cast.ferndale, cast.moss_bank), by=cast.officer)
    now.shift(timedelta(days=3))

    assert text(sign_in(cast.third).get("/")).count(reply_page(decision, cast.ferndale)) == times


def test_an_academy_of_two_schools_that_missed_it_is_asked_once(cast, sign_in, decision, academy):
    cast.ferndale.closes_on = date(2027, 1, 14)
    cast.ferndale.save()
    successions.confirm(follows(academy, cast.ferndale), by=cast.officer)

    assert text(sign_in(cast.member).get("/")).count(reply_page(decision, academy)) == 1


def test_the_head_of_both_schools_of_a_split_is_asked_until_both_have_replied(cast, sign_in, decision, academy):
    juniors = factories.school(opened_on=academy.opened_on)
    successions.confirm(follows(juniors, cast.moss_bank), by=cast.officer)
    factories.post(cast.member, juniors)

    actions.reply(decision, academy, choice="agree", by=cast.member)

    assert reply_page(decision, juniors) in text(sign_in(cast.member).get("/"))


def test_a_school_that_split_off_long_before_is_not_asked(cast, sign_in, decision, academy):
    Succession.objects.update(link_type="Successor - Split School")
    academy.opened_on = date(2026, 9, 1)
    academy.save()

    assert "Decided:" not in text(sign_in(cast.member).get("/"))
