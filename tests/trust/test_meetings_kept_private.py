"""What someone may not read on a meeting's pages doesn't reach them through a booking, a course or their own data."""

from datetime import UTC, datetime
from importlib import import_module

import pytest
from django.apps import apps
from django.urls import reverse

from clusters.permissions.table import Job
from meetings.actions import schedule
from meetings.models import Meeting, Minutes
from outbox.models import Email
from resources.bookings import rooms
from resources.models import Booking
from tests import factories
from tests.pages import press, submit, text
from tests.resources.conftest import share
from tests.training.conftest import draft, on, opened

__all__ = ["draft", "on", "opened", "share"]
PRIVATE = "A grievance"


@pytest.fixture
def hall(cast, share):
    return share(groups=[cast.governors], kind="room", name="Hall", needs_approval=True)


@pytest.fixture
def decision(cast):
    return factories.decision(cast.governors, cast.officer, PRIVATE)


def test_the_decision_behind_a_booking_or_a_course(cast, sign_in, hall, decision, opened, on):
    governor, head = sign_in(cast.governor), sign_in(cast.member)
    form = governor.get(hall.get_absolute_url(), {"date": "2027-01-14", "start": "10am", "end": "midday"})
    press(governor, form, purpose="Panel", decision=decision.pk)
    course = opened(on(), by=cast.officer, group=cast.governors, decision=decision)

    for url in (Booking.objects.get().get_absolute_url(), course.get_absolute_url()):
        assert PRIVATE in text(governor.get(url))
        assert PRIVATE not in (shown := text(head.get(url)))
        assert "Decided at a meeting" in shown


def test_the_title_of_a_meeting_for_which_a_room_is_booked(cast, sign_in, hall):
    factories.post(cast.governor, cast.governors, Job.CHAIR)
    meeting = factories.meeting(cast.governors, cast.governor, cast.brook_lane, "2027-01-14", PRIVATE)

    submit(sign_in(cast.governor), "hold_room", meeting.pk, room=hall.pk)

    assert Booking.objects.get().purpose == f"Meeting of {cast.governors}"
    assert PRIVATE not in Email.objects.to(cast.lender).get().text


def test_a_decision_in_the_data_of_someone_who_has_left(cast, sign_in, opened, on):
    opened(on(), by=cast.member, decision=factories.decision(cast.cluster, cast.organiser, PRIVATE))
    cast.member.posts.update(ends_on="2026-10-01")

    data = text(sign_in(cast.member).get(reverse("own_data")))

    assert "course: " in data
    assert "_pence" not in data
    assert PRIVATE not in data


def test_who_chairs_a_governor_group(cast, sign_in):
    factories.post(cast.governor, cast.governors, Job.CHAIR)
    membership = cast.governors.memberships.get(school=cast.moss_bank)

    for url in (reverse("report", args=[cast.governors.slug]), reverse("leave_group", args=[membership.pk])):
        assert str(cast.governor) in text(sign_in(cast.officer).get(url))
        assert str(cast.governors) in (shown := text(sign_in(cast.member).get(url)))
        assert str(cast.governor) not in shown


def test_a_decision_in_the_report_of_the_year(cast, sign_in, decision):
    url = reverse("report", args=[cast.governors.slug])

    assert PRIVATE in text(sign_in(cast.governor).get(url))
    assert PRIVATE not in text(sign_in(cast.member).get(url))


def test_a_governor_group_on_the_page_for_a_new_head(cast, sign_in, decision):
    clerk = factories.post(factories.person(), cast.governors, Job.CLERK).user
    factories.document(cast.governors, clerk, PRIVATE)
    url, head = reverse("handover", args=[cast.moss_bank.pk]), sign_in(cast.member)
    assert clerk.email not in text(head.get(url))

    factories.post(cast.member, cast.ashworth, Job.ADVISER)  # sees who is in the group, but no more

    assert clerk.email in (shown := text(head.get(url)))
    assert PRIVATE not in shown


def test_the_upgrade_takes_titles_out_of_earlier_bookings(cast, sign_in, hall):
    factories.post(cast.governor, cast.governors, Job.CHAIR)
    for day in ("2027-01-14", "2027-01-21", "2027-01-28"):
        meeting = factories.meeting(cast.governors, cast.governor, cast.brook_lane, day, PRIVATE)
        submit(sign_in(cast.governor), "hold_room", meeting.pk, room=hall.pk)
    Booking.objects.update(purpose=PRIVATE)
    Booking.objects.filter(starts_at__day=21).update(held_for="")  # as if someone had typed it
    rooms.release(meeting, reason=f"“{PRIVATE}” was moved.", by=cast.governor)

    import_module("resources.migrations.0012_remove_meeting_titles").remove_titles(apps, None)

    assert list(Booking.objects.order_by("starts_at").values_list("purpose", "reason")) == [
        (f"Meeting of {cast.governors}", ""),
        (PRIVATE, ""),
        ("Meeting", "The meeting was moved."),
    ]


def test_the_decision_on_the_page_that_changes_a_course(cast, sign_in, decision, opened, on):
    course = opened(on(), by=cast.member, group=cast.governors, decision=decision)
    url, head = reverse("training:change", args=[course.pk]), sign_in(cast.member)

    assert PRIVATE in text(sign_in(cast.officer).get(url))
    assert PRIVATE not in text(head.get(url))

    press(head, head.get(url), title="Safer recruitment", decision="")

    course.refresh_from_db()
    assert (course.title, course.decision) == ("Safer recruitment", decision)


def test_the_decisions_and_actions_of_draft_minutes(cast, sign_in):
    decision = factories.decision(cast.cluster, cast.organiser, PRIVATE)
    meeting, head = decision.meeting, sign_in(cast.member)
    meeting.attendances.create(school=cast.moss_bank, state="absent", recorded_by=cast.organiser)
    meeting.decisions.update(object_by="2026-11-30")
    action = meeting.followups.create(text=PRIVATE, owner=cast.member, due_on="2026-11-30", recorded_by=cast.organiser)
    pages = [
        *(row.get_absolute_url() for row in (meeting, decision, cast.cluster)),
        reverse("to_do"),
        reverse("handover", args=[cast.moss_bank.pk]),
        reverse("end_post", args=[cast.member.posts.get().pk]),
        reverse("meetings:reply", args=[decision.pk]),
        reverse("meetings:followup", args=[action.pk]),
    ]
    assert [url for url in pages if PRIVATE in text(head.get(url))] == pages

    Minutes.objects.update(sent_at=None)

    assert [url for url in pages if PRIVATE in text(head.get(url))] == []
    assert sign_in(cast.organiser).get(reverse("meetings:discuss_again", args=[decision.pk])).status_code == 404


@pytest.mark.parametrize("are_sent", [True, False])
def test_an_action_of_draft_minutes_in_the_next_invitation(cast, emails_to, are_sent):
    met = factories.decision(cast.cluster, cast.organiser).meeting
    met.followups.create(text=PRIVATE, owner=cast.member, due_on="2026-11-30", recorded_by=cast.organiser)
    Minutes.objects.update(sent_at=met.ends_at if are_sent else None)
    times = {"starts_at": datetime(2027, 1, 14, 13, tzinfo=UTC), "ends_at": datetime(2027, 1, 14, 15, tzinfo=UTC)}

    schedule(Meeting(group=cast.cluster, title="Spring meeting", place="Hall", **times), by=cast.organiser)

    assert (PRIVATE in emails_to(cast.member)[0].text) == are_sent
