"""Nothing waits without someone being told who can act on it."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from accounts.models import User
from clusters.models import Post
from funding.panel import actions as panel
from funding.payments import actions as awards
from funding.results import actions as results
from funding.rounds import actions as rounds
from home import area, person
from ledger import actions as ledger
from ledger.models import SharedInvoice
from ledger.payments import actions as payments
from ledger.shares import actions as shares
from meetings.invited import who_runs
from meetings.models import Meeting
from resources.bookings import actions as bookings
from tests import factories
from tests.funding.conftest import give_money
from tests.pages import words
from tests.present import now
from tests.resources.conftest import draft, minibus, share

__all__ = ["draft", "minibus", "now", "share"]


def to_do(user):
    user = User.objects.get(pk=user.pk)
    return [each.text for each in [*person.to_do_of(user), *(row for of in area.areas_of(user) for row in of.to_do)]]


def leave(**which):
    Post.objects.filter(**which).update(ends_on=timezone.localdate())


@pytest.fixture
def money(cast):
    return give_money(cast)


def test_awards_that_an_officer_pays_wait_for_whoever_records_them(cast, money, told):
    money.award(money.request(), by=cast.organiser)
    told()

    invoice = awards.pay(money.budget, by=cast.officer)

    line = "£1,000.00 of awards is to be sent to the schools, and then recorded as paid, unless that’s been done"
    assert line in told()[cast.organiser.email]
    assert "Record £1,000.00 once it has gone to the schools" in to_do(cast.organiser)
    payments.record(invoice.recharges.get(), reference="J1", by=cast.organiser)
    assert not any(text.startswith("Record") for text in to_do(cast.organiser))


@pytest.mark.parametrize("leaves", [True, False])
def test_the_organiser_hears_when_nobody_is_left_to_decide_an_urgent_request(cast, money, told, leaves):
    money.sits(cast.third, cast.ferndale, awards_reserve=True)
    request = money.request(50_000, is_urgent=True)
    told()

    if leaves:
        panel.decline(money.budget.panel.get(person=cast.third), by=cast.third)
    else:
        panel.declare(request, person=cast.third, interest="My sister works there", by=cast.third)

    assert told()[cast.organiser.email][0].startswith("Nobody can decide an urgent request")


@pytest.mark.parametrize(
    ("school", "asker", "is_told"), [("brook_lane", "organiser", True), ("moss_bank", "sbm", False)]
)
def test_a_sole_organiser_hears_that_someone_else_must_record_a_decision(cast, money, told, school, asker, is_told):
    money.sits(cast.third, cast.ferndale)
    money.request(school=getattr(cast, school), by=getattr(cast, asker))
    told()

    rounds.tell_panel(money.round)

    assert any("Nobody can record" in subject for subject in told().get(cast.organiser.email, [])) == is_told


def test_a_disagreement_waits_for_those_who_can_answer_it(cast, money, told):
    chair = cast.of_cluster.chair
    factories.post(cast.member, cast.cluster)  # an organiser at the school that disagrees
    request = money.award(money.request(), outcome="no", by=chair)
    told()

    results.disagree(request, text="It’s unfair", by=cast.sbm)

    def waits_for():
        people = (chair, cast.member, cast.organiser, cast.officer, cast.outsider)
        return {each.email for each in people if "Moss Bank disagrees with a decision" in to_do(each)}

    assert set(told()) == waits_for() == {cast.organiser.email, cast.officer.email}
    request.refresh_from_db()
    results.answer(request.disagreement, text="It stands", is_decided_again=False, by=cast.officer)
    assert not waits_for()


def test_whoever_asked_a_school_something_reads_of_the_answer(cast, money, told):
    money.sits(cast.third, cast.ferndale)
    request = panel.remark(money.request(), text="How many?", by=cast.third)
    told()

    panel.remark(request, text="Nine", by=cast.member)

    assert cast.third.email in told()


def shared(cast, group, *schools, by):
    invoice = SharedInvoice(group=group, title="Choir bus", net_pence=30_000, vat_pence=0, split="equal")
    return ledger.add(invoice, parts=dict.fromkeys(schools, 1), payers={cast.moss_bank: (30_000, 0)}, by=by)


def test_the_officer_hears_that_nobody_can_issue_recharges(cast, sign_in, news_to):
    invoice = shared(cast, cast.partnership, cast.moss_bank, cast.brook_lane, by=cast.member)
    shares.agree(invoice.shares.get(school=cast.brook_lane), by=cast.organiser)

    assert "nobody can issue the recharges" in news_to(cast.officer)[0]
    assert "Ask its chair or a governance officer" in words(sign_in(cast.member).get(invoice.get_absolute_url()))


def test_the_organiser_sees_a_shared_invoice_that_nobody_can_answer(cast, now, sign_in):
    invoice = shared(cast, cast.cluster, cast.moss_bank, cast.brook_lane, cast.ferndale, by=cast.organiser)
    assert "Choir bus: not every school has replied" not in to_do(cast.organiser)

    now.shift(timedelta(days=60))

    assert "Choir bus: not every school has replied" in to_do(cast.organiser)
    assert "nobody there can answer" in words(sign_in(cast.organiser).get(invoice.get_absolute_url()))


def test_nobody_waits_for_a_booking_that_nobody_can_approve(cast, draft):
    booking = bookings.book(draft(day=21), by=cast.sbm)
    booking.ends_at += timedelta(hours=1)
    leave(school=cast.brook_lane)

    with pytest.raises(ValidationError, match="can approve this now"):
        bookings.book(draft(), by=cast.sbm)
    with pytest.raises(ValidationError, match="can approve this now"):
        bookings.move(booking, seen=booking.version, by=cast.sbm)


def test_officers_run_a_meeting_of_governors_once_its_booker_has_left(cast):
    meeting = factories.meeting(cast.governors, cast.officer, cast.moss_bank)
    successor = factories.post(factories.person(), cast.ashworth).user

    leave(user=cast.officer)

    assert list(who_runs(Meeting.objects.get(pk=meeting.pk))) == [successor]


def test_an_officer_who_also_runs_the_group_has_a_disagreement_once_unless_they_decided(cast, money):
    factories.post(cast.officer, cast.cluster)
    for by in cast.organiser, cast.officer:
        results.disagree(money.award(money.request(), outcome="no", by=by), text="It’s unfair", by=cast.sbm)

    assert to_do(cast.officer).count("Moss Bank disagrees with a decision") == 1
