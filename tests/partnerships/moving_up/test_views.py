"""Two schools see together to the pupils who move from one to the other."""

import pytest
from django.urls import reverse

from clusters.permissions.table import Job
from outbox import actions as outbox
from partnerships.models import Move
from tests import factories
from tests.pages import pages_in, press, send, text

at = pages_in("partnerships")


@pytest.fixture
def move(cast, sign_in):
    """From Moss Bank to Brook Lane."""
    schools = {"school": cast.moss_bank.pk, "next_school": cast.brook_lane.pk}
    send(sign_in(cast.member), at("add_move", cast.cluster), **schools)
    return Move.objects.get()


def test_a_step_is_done_once_both_schools_have_ticked_it(cast, move, sign_in):
    first, second = sign_in(cast.member), sign_in(cast.organiser)
    step = move.ticks.first()

    send(first, at("move", move), steps=step.pk)
    assert "0 of 5 done" in text(first.get(at("moves", cast.cluster)))
    assert f"Moss Bank has ticked “{step}”" in text(second.get(at("move", move)))
    send(second, at("move", move), steps=step.pk)

    assert "1 of 5 done" in text(first.get(at("moves", cast.cluster)))


def test_who_leads_both_schools_ticks_for_both(cast, move, sign_in):
    factories.post(cast.member, cast.brook_lane, Job.HEAD)
    head, step = sign_in(cast.member), move.ticks.first()

    send(head, at("move", move), steps=step.pk)

    assert "1 of 5 done" in text(head.get(at("moves", cast.cluster)))


def test_the_page_says_whether_the_other_school_is_told(cast, sign_in):
    def add(school, next_school):
        schools = {"school": school.pk, "next_school": next_school.pk}
        return text(send(sign_in(cast.member), at("add_move", cast.cluster), **schools))

    assert "We’re telling the other school" in add(cast.moss_bank, cast.brook_lane)
    assert "The head teacher of Ferndale hasn’t signed up yet" in add(cast.ferndale, cast.moss_bank)
    factories.post(cast.member, cast.ferndale, Job.HEAD)
    assert "We’re telling" not in add(cast.moss_bank, cast.ferndale)


def test_nobody_speaks_for_two_other_schools(cast, sign_in):
    schools = {"school": cast.ferndale.pk, "next_school": cast.brook_lane.pk}

    page = send(sign_in(cast.member), at("add_move", cast.cluster), **schools)

    assert "One of the two must be your own school." in text(page)


def test_the_list_can_be_removed(cast, move, sign_in):
    head = sign_in(cast.organiser)

    press(head, head.get(at("remove_move", move)))

    assert not Move.objects.exists()


def test_a_page_that_was_open_does_not_remove_a_colleagues_tick(cast, move, sign_in):
    sbm, step = sign_in(cast.sbm), move.ticks.first()
    opened = sbm.get(at("move", move))
    send(sign_in(cast.member), at("move", move), steps=step.pk)

    press(sbm, opened, steps=move.ticks.last().pk)

    assert set(move.ticks.filter(school_ticked=True)) == {step, move.ticks.last()}


def test_who_leads_both_schools_keeps_what_one_has_ticked(cast, move, sign_in):
    factories.post(cast.member, cast.brook_lane, Job.HEAD)
    first, second, *_ = move.ticks.all()
    send(sign_in(cast.sbm), at("move", move), steps=first.pk)
    assert move.ticks.get(pk=first.pk).school_ticked
    send(sign_in(cast.member), at("move", move), steps=second.pk)
    assert move.ticks.get(pk=first.pk).school_ticked


def test_a_list_that_is_removed_at_once_is_not_announced(cast, move, sign_in, news_to):
    assert news_to(cast.organiser)

    send(sign_in(cast.member), reverse("partnerships:remove_move", args=[move.pk]))

    assert not news_to(cast.organiser)


def test_the_other_school_is_told_even_if_its_head_teacher_gets_no_summary(cast, sign_in, news_to):
    outbox.choose_summary(cast.organiser.pk, is_wanted=False)

    send(sign_in(cast.member), at("add_move", cast.cluster), school=cast.moss_bank.pk, next_school=cast.brook_lane.pk)

    assert "started the list for pupils who move up" in news_to(cast.organiser)[0]
