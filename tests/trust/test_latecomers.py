"""Whoever joins after something was started hears of it, and pages say who couldn't be asked."""

from datetime import timedelta

import pytest
from django.urls import reverse

import ledger.tasks
import meetings.actions
import meetings.tasks
import training.tasks
from clusters import actions as groups
from clusters.models import Group
from clusters.people import actions as people
from ledger import actions as invoices
from ledger.models import SharedInvoice
from ledger.shares.models import with_silence
from outbox.models import Email
from tests import factories
from tests.pages import words
from tests.present import now
from tests.training.conftest import course, draft, on, opened
from training.places import actions as places

__all__ = ["course", "draft", "now", "on", "opened"]


@pytest.fixture
def quiet(cast):
    """A school of the cluster where nobody has signed up."""
    school = factories.school("Quiet Primary School")
    factories.membership(cast.cluster, school)
    return school


@pytest.fixture
def head_joins(cast, quiet, now):
    """Two days later its head teacher accepts."""

    def join():
        now.shift(timedelta(days=2))
        head = factories.person()
        people.accept(people.offer(quiet, job="head", email=head.email, name="New Head", by=cast.officer), by=head)
        return head

    return join


def subjects_after(task):
    """(address, subject) of the emails that `task` writes when it runs twice."""
    before = list(Email.objects.values_list("pk", flat=True))
    task()
    task()
    return list(Email.objects.exclude(pk__in=before).values_list("address", "subject"))


def test_a_new_head_is_told_once_of_a_course_that_is_open(cast, course, head_joins):
    head = head_joins()

    assert subjects_after(training.tasks.ask_newcomers) == [(head.email, f"Reserve places: {course} (North cluster)")]


def test_nobody_is_told_of_a_course_that_has_begun(cast, course, head_joins, now):
    now.move_to(course.sessions.get().starts_at)
    head_joins()

    assert subjects_after(training.tasks.ask_newcomers) == []


def test_a_new_head_is_asked_once_about_a_share_and_their_silence_doesnt_count(cast, quiet, head_joins, sign_in, now):
    invoice = SharedInvoice(group=cast.cluster, title="Doors", net_pence=900, split="equal", weights_source="equal")
    parts = dict.fromkeys([cast.moss_bank, cast.brook_lane, quiet], 1)
    invoice = invoices.add(invoice, parts=parts, payers={cast.brook_lane: (900, 0)}, by=cast.organiser)
    assert words(sign_in(cast.organiser).get(invoice.get_absolute_url())).count("nobody there can answer") == 1
    head = head_joins()

    ((address, subject),) = subjects_after(ledger.tasks.ask_newcomers)

    assert (address, subject[:27]) == (head.email, "Agree your share of “Doors”")
    now.shift(timedelta(days=30))
    assert not with_silence(invoice.shares.with_answers().filter(school=quiet))[0].is_agreed


def test_those_whose_role_gets_a_seat_are_invited_to_the_meetings_ahead(cast, now):
    now.shift(timedelta(days=10))
    factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2027-01-14")
    group = Group.objects.get(pk=cast.cluster.pk)
    group.seats = ["head", "sbm"]

    groups.change(group, seen=group.version, by=cast.officer)

    assert cast.sbm.email in dict(subjects_after(meetings.tasks.invite_newcomers))


def test_whoever_sends_minutes_reads_which_schools_wont_get_them(cast, quiet, sign_in):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2026-11-12")

    page = words(sign_in(cast.organiser).get(reverse("meetings:send_minutes", args=[meeting.pk])))

    assert "Quiet Primary School hasn’t signed up yet" in page


def test_a_new_business_manager_is_told_of_a_course_though_they_have_no_seat(cast, course, quiet, now):
    now.shift(timedelta(days=10))
    sbm = factories.person()
    people.accept(people.offer(quiet, job="sbm", email=sbm.email, name="New", by=cast.officer), by=sbm)

    assert list(dict(subjects_after(training.tasks.ask_newcomers))) == [sbm.email]


def test_nobody_is_asked_to_reserve_places_that_their_school_has(cast, course, head_joins, quiet):
    head = head_joins()
    places.reserve(course, quiet, by=head)
    Email.objects.to(head).delete()

    assert subjects_after(training.tasks.ask_newcomers) == []


def test_whoever_had_no_seat_while_a_meeting_moved_is_invited_again(cast, now):
    def seat(*jobs):
        now.shift(timedelta(days=1))
        group = Group.objects.get(pk=cast.cluster.pk)
        group.seats = list(jobs)
        groups.change(group, seen=group.version, by=cast.officer)
        return subjects_after(meetings.tasks.invite_newcomers)

    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2027-01-14")
    seat("head", "sbm")
    seat("head")
    meeting.refresh_from_db()
    meeting.place = "Library"
    meetings.actions.change(meeting, seen=meeting.version, by=cast.organiser)

    assert list(dict(seat("head", "sbm"))) == [cast.sbm.email]
