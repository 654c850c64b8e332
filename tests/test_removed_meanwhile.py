"""Someone removes a thing while someone else is changing it."""

from copy import copy
from datetime import date
from functools import partial

import pytest
from django.urls import reverse

from clusters.models import HistoryLine, Qualification
from funding.models import Question as FundingQuestion
from funding.questions import actions as funding_questions
from funding.rounds import actions as rounds
from meetings.agenda import actions as agenda
from partnerships.measures import actions as measures
from partnerships.models import Measure, Move, Priority, Question
from partnerships.moving_up import actions as moving_up
from partnerships.priorities import actions
from partnerships.questions import actions as questions
from tests import factories
from tests.funding.conftest import give_money
from tests.matrix.partnerships import stage
from tests.pages import press, text
from tests.together import overlapping
from training.qualifications import actions as qualifications


@pytest.fixture
def priority(cast):
    return Priority.objects.create(group=cast.cluster, title="Reading", reason="Results", year=2026)


@pytest.fixture
def save(cast, sign_in, priority):
    """Opens the page that changes the priority; `save()` sends it later."""
    client = sign_in(cast.organiser)
    page = client.get(reverse("partnerships:change_priority", args=[priority.pk]))
    return lambda: press(client, page, reason="Ten minutes of typing")


def test_what_was_typed_can_be_copied(priority, save):
    priority.delete()

    answer = save()

    assert answer.status_code == 404
    assert "Ten minutes of typing" in text(answer)


def test_the_page_is_the_same_for_what_is_only_hidden(cast, priority, save):
    Priority.objects.update(group=cast.foreign_cluster)
    hidden = save()
    priority.delete()

    assert hidden.status_code == 404
    assert text(hidden).partition("<main")[2] == text(save()).partition("<main")[2] != ""


def test_it_is_removed_after_the_view_has_read_it(priority, save, monkeypatch):
    change = actions.change

    def too_late(*args, **kwargs):
        priority.delete()
        change(*args, **kwargs)

    monkeypatch.setattr(actions, "change", too_late)

    answer = save()

    assert answer.status_code == 404
    assert "Ten minutes of typing" in text(answer)


def test_another_missing_row_is_still_an_error(save, monkeypatch):
    monkeypatch.setattr(actions, "change", lambda *args, **kwargs: Priority.objects.get(pk=0))

    with pytest.raises(Priority.DoesNotExist):
        save()


def test_moving_it_up_does_nothing(priority):
    Priority.objects.all().delete()

    actions.move_up(priority)

    assert not Priority.objects.exists()


def test_what_two_people_remove_is_removed_once(cast):
    stage(cast)
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    paper = factories.paper(meeting.agenda.create(text="Buses", position=9, brought_by=cast.lead))
    removals = [
        (actions.remove, Priority.objects.get()),
        (questions.remove, Question.objects.get()),
        (measures.remove, Measure.objects.get()),
        (moving_up.remove, Move.objects.get()),
        (agenda.remove_paper, paper),
        (agenda.remove, paper.item),
        (rounds.remove, give_money(cast).round),
        (funding_questions.remove, FundingQuestion.objects.create(authority=cast.ashworth, text="Why now?")),
        (partial(qualifications.remove, school=cast.brook_lane), first_aid(cast)),
    ]

    for remove, row in removals:
        before = HistoryLine.objects.count()
        remove(copy(row), by=cast.organiser)
        remove(copy(row), by=cast.organiser)

        assert HistoryLine.objects.count() == before + 1, row


def first_aid(cast):
    said = {"name": "Ada Lowe", "title": "First aid", "awarded_on": date(2026, 1, 5)}
    return Qualification.objects.create(school=cast.brook_lane, **said)


def test_a_correction_does_not_bring_a_deleted_qualification_back(cast):
    qualification = first_aid(cast)
    qualifications.remove(qualification, school=cast.brook_lane, by=cast.lender)

    with pytest.raises(Qualification.DoesNotExist):
        qualifications.keep(qualification, school=cast.brook_lane, by=cast.organiser)


@pytest.mark.django_db(transaction=True)
def test_a_panel_stays_when_a_school_is_just_sending_it_a_request(cast):
    money = give_money(cast)

    _, refusal = overlapping(money.request, lambda: rounds.remove(money.round, by=cast.organiser))

    assert "Schools have already sent requests" in refusal.message
