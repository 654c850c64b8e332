"""What someone made is theirs while they belong to where it is, and no longer once they have left."""

import pytest
from django.urls import reverse
from django.utils import timezone

from accounts.models import User
from clusters.models import Grant
from clusters.permissions.table import Job, Permission
from home.actions import close_group
from ledger import actions
from ledger.models import SharedInvoice
from ledger.shares import actions as shares
from meetings.agenda import actions as agenda
from meetings.minutes import actions as minutes
from meetings.models import AgendaItem, ConfidentialPart, Meeting
from resources.models import Booking
from tests import factories
from tests.matrix.resources import stage
from tests.pages import submit, words


@pytest.fixture
def invoice(cast):
    """A cost of the cluster that the business manager of Moss Bank recorded."""
    invoice = SharedInvoice(group=cast.cluster, title="First aid", net_pence=10_000, vat_pence=0, split="equal")
    payers = {cast.moss_bank: (10_000, 0)}
    return actions.draft(invoice, parts={cast.moss_bank: 1, cast.brook_lane: 1}, payers=payers, by=cast.sbm)


@pytest.fixture
def left(cast, invoice):
    """The business manager, who has left the school since."""
    cast.sbm.posts.update(ends_on=timezone.localdate())
    return User.objects.get(pk=cast.sbm.pk)


def what_may(person, invoice):
    """The permissions that `person` has on the cost, which check and filter give alike."""
    asked = (Permission.INVOICE_VIEW, Permission.INVOICE_CHANGE, Permission.INVOICE_SEE_LINES)
    found = {permission for permission in asked if person.has_perm(permission, invoice)}
    assert found == {permission for permission in asked if SharedInvoice.objects.where(person, may=permission).exists()}
    return found


def test_who_recorded_a_cost_looks_after_it(cast, invoice):
    assert len(what_may(cast.sbm, invoice)) == 3


def test_who_has_left_no_longer_looks_after_what_they_recorded(left, invoice):
    assert what_may(left, invoice) == set()


def test_who_went_to_another_school_of_the_group_still_does(cast, left, invoice):
    factories.post(left, cast.brook_lane, Job.SBM)

    assert len(what_may(left, invoice)) == 3


@pytest.mark.parametrize(
    ("job", "is_told"), [(Job.HEAD, True), (Job.DEPUTY, False), (Job.TEACHER, False), (Job.GOVERNOR, False)]
)
def test_an_author_with_another_job_hears_only_of_what_they_can_open(cast, left, invoice, news_to, job, is_told):
    factories.post(left, cast.moss_bank, job)
    actions.ask(invoice, by=cast.member)

    shares.query(invoice.shares.get(school=cast.brook_lane), reason="We’re in deficit", by=cast.lender)

    assert bool(what_may(left, invoice)) == is_told
    assert ("in deficit" in str(news_to(left))) == is_told


def test_who_was_only_granted_the_accounts_since_reads_them_and_changes_nothing(cast, left, invoice):
    Grant.objects.create(group=cast.cluster, what="accounts", to_person=left, granted_by=cast.organiser)

    assert what_may(left, invoice) == {Permission.INVOICE_VIEW, Permission.INVOICE_SEE_LINES}


def test_who_booked_for_a_school_that_they_left_no_longer_changes_that(cast, left):
    """Although the school that lends it is theirs now."""
    stage(cast)
    factories.post(left, cast.brook_lane, Job.TEACHER)
    booking = Booking.objects.for_guard().get()

    assert booking.booked_by == left
    assert not left.has_perm(Permission.BOOKING_MOVE, booking)
    assert not Booking.objects.where(left, may=Permission.BOOKING_MOVE).exists()


@pytest.fixture(params=[True, False])
def is_still_clerk(request, cast):
    """The business manager of Moss Bank is the clerk of its governor group, or was until today."""
    factories.post(cast.sbm, cast.governors, Job.CLERK, ends_on=None if request.param else timezone.localdate())
    return request.param


def test_holding_a_budget_does_not_keep_a_confidential_part_open(cast, is_still_clerk, sign_in):
    meeting = factories.meeting(cast.governors, cast.sbm, cast.moss_bank, "2026-11-16")
    said = {"title": "Staffing", "text": "A grievance", "readers": [cast.sbm]}
    part = minutes.write_confidential_part(ConfidentialPart(meeting=meeting), **said, by=cast.officer)

    page = sign_in(cast.sbm).get(reverse("meetings:confidential_part", args=[part.pk]))

    assert ("A grievance" in page.text) == is_still_clerk
    assert Meeting.objects.where(cast.sbm, may=Permission.MEETING_RECORD).exists() == is_still_clerk


def test_who_booked_a_meeting_hears_of_it_only_while_they_can_open_it(cast, is_still_clerk, news_to):
    meeting = factories.meeting(cast.governors, cast.sbm, cast.moss_bank)

    agenda.add(AgendaItem(meeting=meeting, text="A grievance"), by=cast.governor)

    assert ("A grievance" in str(news_to(cast.sbm))) == is_still_clerk
    assert ("A grievance" in str(news_to(cast.officer))) != is_still_clerk


@pytest.mark.parametrize("is_closed", [False, True])
def test_an_author_reads_no_questions_of_other_schools_once_the_group_has_closed(cast, invoice, news_to, is_closed):
    actions.ask(invoice, by=cast.member)
    if is_closed:
        close_group(cast.cluster, reason="Merged", by=cast.officer)

    shares.query(invoice.shares.get(school=cast.brook_lane), reason="We’re in deficit", by=cast.lender)

    assert ("in deficit" in str(news_to(cast.sbm))) != is_closed
    assert "in deficit" in str(news_to(cast.organiser))


@pytest.mark.parametrize("is_closed", [False, True])
def test_who_booked_a_meeting_reads_no_corrections_once_the_group_has_closed(cast, news_to, is_closed):
    sent = minutes.send(factories.meeting(cast.cluster, cast.member, cast.moss_bank, "2026-11-16"), by=cast.member)
    if is_closed:
        close_group(cast.cluster, reason="Merged", by=cast.officer)

    minutes.suggest_correction(Meeting.objects.get(minutes=sent).minutes, "It was Tim.", by=cast.officer)

    assert ("It was Tim" in str(news_to(cast.member))) != is_closed
    assert ("It was Tim" in str(news_to(cast.organiser))) == is_closed


def test_a_school_reads_that_nobody_is_left_to_answer_its_question(cast, invoice, sign_in, news_to):
    actions.ask(invoice, by=cast.member)
    cast.cluster.posts.update(ends_on=timezone.localdate())
    close_group(cast.cluster, reason="Merged", by=cast.officer)
    share = invoice.shares.get(school=cast.brook_lane)

    page = submit(sign_in(cast.lender), "ledger:agree", share.pk, answer="query", reason="Why so much?")

    assert "nobody in North cluster can answer it" in words(page)
    assert "Invite an organiser" not in str(news_to(cast.officer))
