"""What was decided, reported or accounted for says the same after people and schools have come and gone."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from clusters import actions as groups
from clusters.models import Succession
from clusters.successions import actions as successions
from funding.models import Budget
from funding.panel import actions as panel
from home.plan import impact_of
from meetings.attendance import actions as attendance
from meetings.decisions import actions as decisions
from meetings.minutes import actions as minutes
from meetings.models import Decision
from meetings.polls import actions as polls
from meetings.schools import rows_of
from partnerships.tallies import actions as tallies
from tests import factories
from tests.funding.conftest import give_money
from tests.ledger.conftest import seven
from tests.pages import words
from tests.present import now

__all__ = ["now", "seven"]


@pytest.fixture
def decision(cast, now):
    """Ferndale wasn't there and objects. The minutes are agreed."""
    meeting, later = (
        factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day=day)
        for day in ("2026-11-24", "2027-01-12")
    )
    objector = cast.third
    now.move_to("2026-11-24T17:00Z")
    for school in cast.moss_bank, cast.brook_lane:
        attendance.record(meeting, school, is_here=True, by=cast.organiser)
    decisions.record(meeting, text="We buy a minibus", by=cast.organiser)
    sent = minutes.send(meeting, by=cast.organiser)
    decisions.reply(Decision.objects.get(), cast.ferndale, choice="object", reason="Too dear", by=objector)
    now.move_to("2027-01-12T17:00Z")
    later.refresh_from_db()
    minutes.agree(sent, at=later, by=cast.organiser)
    return Decision.objects.get()


def test_a_decision_keeps_its_schools_and_objections_when_memberships_are_backdated(cast, sign_in, decision):
    groups.take_out(cast.ferndale.memberships.get(), ends_on=date(2026, 11, 1), by=cast.officer)
    groups.put_in(cast.cluster, [factories.school("Newcomer School")], starts_on=date(2026, 9, 1), by=cast.officer)

    said = words(sign_in(cast.member).get(decision.get_absolute_url()))

    assert "2 of 3 schools were there" in said
    assert "Too dear" in said
    assert "Newcomer" not in said


def test_agreed_minutes_keep_their_note_taker(cast, decision):
    with pytest.raises(ValidationError, match="have been agreed"):
        minutes.name_note_taker(decision.meeting, cast.third, by=cast.organiser)


def test_the_votes_of_an_award_stay_when_the_panel_changes(cast, sign_in):
    money = give_money(cast)
    Budget.objects.update(has_scores=True)
    money.sits(cast.organiser, cast.brook_lane)
    money.sits(cast.third, cast.ferndale)
    money.sits(cast.member)
    request = money.request()
    panel.vote(request, person=cast.organiser, is_for=True, score=5, by=cast.organiser)
    panel.vote(request, person=cast.third, is_for=False, score=1, by=cast.third)
    panel.decide(request, outcome="no", reason="Not this year", by=cast.organiser)

    panel.choose(
        money.budget,
        [cast.organiser.posts.get(job="head"), cast.sbm.posts.get()],
        seen=money.budget.version,
        by=cast.organiser,
    )
    panel.accept(money.budget.panel.get(person=cast.sbm))

    said = words(sign_in(cast.organiser).get(request.get_absolute_url()))
    assert f"{cast.third} Score 1 Against" in said
    assert "Average score: 3 " in said
    assert f"{cast.member} It’s their school’s request" in said
    assert str(cast.sbm) not in said.partition("who voted how")[2]
    for outsider in cast.third, cast.member:
        assert "Score 1" not in words(sign_in(outsider).get(request.get_absolute_url()))


def test_a_poll_that_has_ended_keeps_the_answers_of_its_time(cast, sign_in, now):
    poll = factories.poll(cast.cluster, cast.organiser, "2026-12-08", "2026-12-09")
    first, _ = poll.dates.offered()
    polls.answer(first, cast.ferndale, choice="no", by=cast.third)
    polls.choose(first, reason="Most can come", by=cast.organiser)
    now.move_to("2027-01-05T09:00Z")
    groups.leave(cast.ferndale.memberships.get(), ends_on=timezone.localdate(), by=cast.third)
    newcomer, school = factories.person(), factories.school("Newcomer School")
    factories.membership(cast.cluster, school, starts_on="2027-01-04")
    factories.post(newcomer, school)

    for reader in cast.organiser, newcomer:
        assert "Ferndale" in words(sign_in(reader).get(poll.get_absolute_url()))


def test_the_report_of_a_year_leaves_out_later_results(cast):
    measure = cast.partnership.measures.create(title="Attendance", unit="%", decimals=1, source="DfE")
    ours = measure.comparators.create(name="Ours", is_ours=True)
    for year, value in (2024, 93), (2025, 91), (2026, 95):
        ours.figures.create(year=year, value=value)

    priority = cast.partnership.priorities.create(year=2025, title="Attendance", reason="Low", measure=measure)

    assert impact_of(priority).endswith("to 91.0% (2025/26)")


def test_what_is_no_longer_counted_stays_in_earlier_years(cast, sign_in):
    group = cast.partnership
    tallies.choose(group, ["Exclusions"], by=cast.lead)
    tallies.enter(group, cast.moss_bank, {(group.tallies.get(), "autumn"): 17}, year=2025, by=cast.member)
    tallies.choose(group, ["Breakfast club"], by=cast.lead)

    client, page = sign_in(cast.member), reverse("partnerships:numbers", args=[group.slug])
    assert "Exclusions" in words(client.get(f"{page}?year=2025"))
    assert "Exclusions" not in words(client.get(page))


def test_a_statement_can_be_opened_six_years_later(seven, sign_in, now):
    invoice = seven.issued()
    now.move_to("2033-03-31T09:00Z")
    client, page = sign_in(seven.heads[1]), reverse("ledger:statement", args=[seven.schools[1].pk])

    assert "April 2026 to March 2027" in words(client.get(f"{page}?year=2027-04"))
    assert str(invoice) in words(client.get(f"{page}?year=2026-04"))


def test_a_school_that_is_put_in_while_the_minutes_are_a_draft_is_still_asked(cast, now, emails_to):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2026-11-24")
    now.move_to("2026-11-24T17:00Z")
    decisions.record(meeting, text="We buy a minibus", by=cast.organiser)
    school, head = factories.school("Late School"), factories.person()
    factories.post(head, school)
    groups.put_in(cast.cluster, [school], starts_on=date(2026, 11, 1), by=cast.officer)

    minutes.send(meeting, by=cast.organiser)

    assert emails_to(head)[-1].subject.startswith("What you missed")


def test_a_school_that_came_counts_once_after_a_backdated_conversion(cast, now):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2026-11-24")
    now.move_to("2026-11-24T17:00Z")
    attendance.record(meeting, cast.moss_bank, is_here=True, by=cast.organiser)
    academy = factories.school("Moss Bank Academy", opened_on=date(2026, 11, 1))
    link = Succession.objects.create(predecessor=cast.moss_bank, successor=academy, successor_urn=academy.urn)

    successions.confirm(link, by=cast.officer)

    meeting.refresh_from_db()
    assert {row.school for row in rows_of(meeting)} == {cast.brook_lane, cast.moss_bank}
