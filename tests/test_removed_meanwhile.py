"""Someone removes a thing while someone else is changing it."""

from copy import copy
from datetime import date
from functools import partial

import pytest
from django.core.exceptions import ValidationError
from django.http import QueryDict
from django.urls import reverse

from accounts import actions as accounts
from clusters.models import HistoryLine, Qualification
from clusters.people import actions as people
from clusters.permissions.table import Job
from funding.models import Budget, Disagreement
from funding.models import Question as FundingQuestion
from funding.questions import actions as funding_questions
from funding.results import actions as results
from funding.rounds import actions as rounds
from home.personal_data.actions import erase
from meetings.agenda import actions as agenda
from meetings.decisions import actions as decisions
from meetings.minutes.writing import line_of
from partnerships.fees import actions as fees
from partnerships.measures import actions as measures
from partnerships.models import FeeScheme, Figure, Measure, Move, Priority, Question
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


def test_it_is_removed_after_the_view_has_read_it(priority, save, monkeypatch, caplog):
    change = actions.change

    def too_late(*args, **kwargs):
        priority.delete()
        change(*args, **kwargs)

    monkeypatch.setattr(actions, "change", too_late)

    answer = save()

    assert answer.status_code == 404
    assert "Ten minutes of typing" in text(answer)
    assert "was deleted while its view was working" in caplog.text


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


@pytest.mark.django_db(transaction=True)
def test_a_panel_stays_when_it_is_just_asked_to_decide_again(cast):
    money = give_money(cast)
    results.disagree(money.award(money.request(), by=cast.organiser), text="Too little", by=cast.member)
    sooner = money.budget.rounds.create(closes_on=date(2026, 11, 24), panel_on=date(2026, 11, 30))

    _, refusal = overlapping(
        lambda: results.answer(Disagreement.objects.get(), text="Yes", is_decided_again=True, by=cast.of_cluster.chair),
        lambda: rounds.remove(sooner, by=cast.organiser),
    )

    assert "Schools have already sent requests" in refusal.message


@pytest.mark.django_db(transaction=True)
def test_a_new_request_does_not_wait_for_the_budget_while_it_holds_the_round(cast):
    money = give_money(cast)

    _, sent = overlapping(
        lambda: Budget.objects.locked(money.budget),
        money.request,
        meanwhile=lambda: money.budget.rounds.select_for_update(nowait=True).get(),
    )

    assert sent.round == money.round


@pytest.mark.django_db(transaction=True)
def test_a_correction_of_a_qualification_that_is_being_deleted_can_be_copied(cast, sign_in):
    qualification, client = first_aid(cast), sign_in(cast.organiser)
    page = client.get(reverse("training:correct_qualification", args=[qualification.pk]))
    save = partial(press, client, page, title="Fire warden")

    _, at_that_moment = overlapping(
        lambda: qualifications.remove(qualification, school=cast.brook_lane, by=cast.lender), save
    )

    for answer in at_that_moment, save():
        assert answer.status_code == 404
        assert "Fire warden" in text(answer)


@pytest.mark.django_db(transaction=True)
def test_a_measure_is_removed_with_the_figures_that_are_just_being_entered(cast):
    measure = Measure.objects.create(group=cast.partnership, title="Attendance", source="The register")
    figures = {(measure.comparators.create(name="Ours", is_ours=True).pk, 2025): Figure(value=95)}

    overlapping(
        lambda: measures.enter(measure, figures, seen=1, by=cast.lead), lambda: measures.remove(measure, by=cast.lead)
    )

    assert not Measure.objects.exists()


def test_a_fee_that_was_just_stopped_is_not_changed(cast):
    scheme = FeeScheme.objects.create(group=cast.partnership, school_pence=15_000)
    fees.stop_charging(cast.partnership, by=cast.lead)

    with pytest.raises(ValidationError, match="just stopped"):
        fees.set_scheme(scheme, seen=1, by=cast.lead)


@pytest.mark.parametrize("arrange", [agenda.accept, agenda.put_off])
def test_a_suggestion_that_was_just_removed_is_not_arranged(cast, arrange):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    item = meeting.agenda.create(text="Buses", brought_by=cast.member)
    agenda.remove(item, by=cast.member)

    with pytest.raises(ValidationError, match="just removed"):
        arrange(item, by=cast.organiser)


def test_a_decision_that_was_just_taken_out_stays_in_its_box(cast, time_machine):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    item = meeting.agenda.create(text="Buses", position=9)
    time_machine.move_to(meeting.starts_at)
    decision = decisions.record(meeting, text="Hire one", item=item, by=cast.organiser)
    line = line_of(meeting, f"decision-{item.pk}-{decision.pk}", QueryDict("line-text=Hire+two"))
    decisions.remove(decision, by=cast.organiser)

    assert not line.save(by=cast.organiser)
    assert "just removed" in line.form.non_field_errors()[0]


@pytest.mark.django_db(transaction=True)
def test_someone_who_is_being_erased_cannot_join(cast, client):
    post = people.offer(cast.moss_bank, job=Job.TEACHER, email="new@example.org", name="Ada Lowe", by=cast.member)
    _, token = accounts.invite(post.user.email, post.name, purpose=post.title, about=post, by=cast.member)
    page = client.get(reverse("clusters:open_invitation", args=[token]), follow=True)

    _, answer = overlapping(lambda: erase(post.user), lambda: press(client, page, password="three red herons fly"))

    assert accounts.NO_LONGER_OPEN in text(answer)
