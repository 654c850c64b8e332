"""A head teacher of two schools in one cluster always reads which of them is meant."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from meetings.attendance.actions import record
from meetings.decisions import actions as decisions
from meetings.models import Minutes
from partnerships.audits import actions as audits
from partnerships.models import NeedsAudit
from resources.cover import actions as cover
from tests import factories
from tests.pages import press, submit, words
from tests.resources.conftest import need
from tests.training.conftest import draft, on, opened

__all__ = ["draft", "need", "on", "opened"]


@pytest.fixture
def head(cast):
    """Of Moss Bank and Ferndale."""
    factories.post(cast.member, cast.ferndale)
    return cast.member


def test_the_home_page_counts_a_reply_for_each_school(cast, head, sign_in):
    for day in range(11, 15):
        factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, f"2027-01-{day}")

    said = words(sign_in(head).get("/"))

    assert "Waiting for your reply 8" in said
    assert "2 more in your meetings" in said


def test_a_course_comes_back_to_the_school_whose_place_was_reserved_or_cancelled(cast, head, sign_in, opened, on):
    course, client = opened(on()), sign_in(head)
    form = client.get(reverse("training:reserve", args=[course.pk], query={"school": cast.moss_bank.pk}))

    assert "Who is going from Moss Bank?" in words(press(client, form, number="2"))
    assert "Who is going from Moss Bank?" in words(submit(client, "training:cancel_place", course.places.first().pk))


def test_whoever_accepts_cover_reads_which_school_sends_someone(cast, head, sign_in, need, emails_to):
    asked = cover.ask(need(qualification=""), by=cast.sbm)

    assert "We’re asking Ferndale." in emails_to(head)[-1].text
    assert f"Sent by {cast.ferndale}" in words(sign_in(head).get(reverse("resources:offer_cover", args=[asked.pk])))


def test_the_reminder_of_an_audit_names_the_school_that_has_not_answered(cast, head, emails_to):
    factories.membership(cast.partnership, cast.ferndale)
    audit = NeedsAudit(group=cast.partnership, year=2027, opened_by=cast.lead, closes_on=date(2026, 12, 18))
    audits.open_audit(audit, ["Reading", "Maths"], by=cast.lead)
    audits.answer(audit, cast.moss_bank, themes=list(audit.themes.all()), by=head)

    audits.remind(audit)

    assert "There’s no answer from Ferndale yet" in emails_to(head)[-1].text


def test_a_late_decision_names_the_school_that_was_not_there(cast, head, emails_to, time_machine):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, "2027-01-14")
    time_machine.move_to(meeting.ends_at)
    record(meeting, cast.moss_bank, is_here=True, by=cast.organiser)
    record(meeting, cast.ferndale, is_here=False, by=cast.organiser)
    Minutes.objects.update(sent_at=timezone.now())

    decision = decisions.add_late(meeting, text="Share a bus", by=cast.organiser)
    decisions.change(decision, text="Share a van", by=cast.organiser)

    added, corrected = emails_to(head)[-2:]
    assert "Ferndale wasn’t there" in added.text
    assert "Please reply for Ferndale by" in corrected.text
