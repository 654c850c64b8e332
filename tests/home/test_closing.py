"""Closing a group, which cancels its meetings, and opening it again."""

import re
from datetime import UTC, datetime, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from accounts.models import User
from clusters import actions as groups
from clusters.models import Group
from clusters.people import actions as posts
from home.actions import close_group
from home.person import to_do_of
from meetings import actions
from meetings.attendance import actions as attendance
from meetings.decisions import actions as decisions
from meetings.models import Meeting
from outbox import actions as outbox
from outbox.models import News
from tests import factories
from tests.closing import converts
from tests.pages import press, queries, send, submit, text, words
from tests.together import at_once


@pytest.fixture
def book(cast):
    """Book a meeting of the cluster that starts so many hours from now."""

    def booked(hours=48):
        starts_at = timezone.now() + timedelta(hours=hours)
        meeting = Meeting(group=cast.cluster, title="Spring meeting", place="Hall")
        meeting.starts_at, meeting.ends_at = starts_at, starts_at + timedelta(hours=1)
        return actions.schedule(meeting, by=cast.organiser)

    return booked


@pytest.fixture
def page(cast):
    return reverse("close_group", args=[cast.cluster.slug])


def test_meetings_that_have_not_begun_are_cancelled(cast, sign_in, book, page):
    ahead, begun = book(), book()
    Meeting.objects.filter(pk=begun.pk).update(starts_at=timezone.now() - timedelta(minutes=5))
    client = sign_in(cast.officer)

    shown = text(client.get(page))
    cancelled, stops, carries_on = re.split("<h2[^>]*>What (?:is cancelled|stops|carries on)</h2>", shown)[1:]
    assert cancelled.count("Spring meeting") == 1
    assert "Borrowing and asking for cover" in stops
    assert "schools’ own bookings, accepted cover" in carries_on
    closed = send(client, page, reason="No longer needed")

    ahead.refresh_from_db()
    begun.refresh_from_db()
    assert (ahead.cancelled_by, ahead.cancel_reason) == (cast.officer, "North cluster has closed")
    assert begun.cancelled_at is None
    assert "North cluster is closed" in text(closed)


def test_nothing_leads_to_what_a_closed_group_no_longer_has(cast, sign_in, book, emails_to):
    meeting, held = book(), factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2026-11-19")
    elsewhere = factories.meeting(cast.partnership, cast.lead, cast.brook_lane)
    action = held.followups.create(text="Get quotes", owner=cast.member, recorded_by=cast.organiser)
    for each in (held, elsewhere, action):
        outbox.tell("Something changed", to=[cast.member, cast.organiser], about=each)

    close_group(cast.cluster, reason="No longer needed", by=cast.officer)

    links = News.objects.filter(line="Something changed").order_by("pk").values_list("url", flat=True)
    pages = {cast.member: (cast.cluster, elsewhere, cast.cluster), cast.organiser: (held, elsewhere, action)}
    for reader, rows in pages.items():
        assert list(links.filter(reader=reader)) == [each.get_absolute_url() for each in rows]
    cancellation = emails_to(cast.member)[-1]
    assert cancellation.subject.startswith("Cancelled: Spring meeting")
    assert "See the meeting" not in cancellation.body
    remove = reverse("take_out", args=[meeting.group.memberships.first().pk])
    assert remove not in text(sign_in(cast.officer).get(cast.cluster.get_absolute_url()))


@pytest.mark.parametrize("was_there", [True, False])
def test_minutes_sent_after_closing_have_no_links_that_schools_cannot_open(cast, sign_in, emails_to, was_there):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2026-11-19")
    attendance.record(meeting, cast.moss_bank, is_here=was_there, by=cast.organiser)
    decisions.record(meeting, text="We close the cluster", by=cast.organiser)
    close_group(cast.cluster, reason="No longer needed", by=cast.officer)
    client, page = sign_in(cast.organiser), reverse("meetings:send_minutes", args=[meeting.pk])
    said = words(client.get(page))

    send(client, page)

    email = emails_to(cast.member)[-1]
    assert sign_in(cast.member).get(reverse("meetings:minutes", args=[meeting.pk])).status_code == 404
    assert "We close the cluster" in email.text
    assert "](" not in email.body
    assert email.reply_to == cast.organiser.email
    assert "They can ask you for a copy" in said

    decisions.change(meeting.decisions.get(), text="We merge", by=cast.organiser)
    assert emails_to(cast.member)[-1] == email
    assert sign_in(cast.member).get(News.objects.get(reader=cast.member, title="We merge").url).status_code == 200


def test_the_page_asks_for_the_reason(cast, sign_in, page):
    assert "Enter a reason for closing the group" in text(send(sign_in(cast.officer), page, reason=""))


def test_a_group_that_is_closed_already_cancels_nothing(cast, sign_in, book, page):
    book()
    Group.objects.filter(pk=cast.cluster.pk).update(closed_at=datetime(2026, 9, 1, tzinfo=UTC))

    with pytest.raises(ValidationError, match="was closed on Tuesday 1 September 2026"):
        close_group(cast.cluster, reason="No longer needed", by=cast.officer)

    assert Meeting.objects.open().exists()
    assert "North cluster was closed on Tuesday 1 September 2026" in text(sign_in(cast.officer).get(page))


def test_a_closed_group_is_opened_again(cast, sign_in):
    client, page = sign_in(cast.officer), reverse("reopen_group", args=[cast.cluster.slug])
    assert "North cluster is open." in text(client.get(page))
    close_group(cast.cluster, reason="No longer needed", by=cast.officer)

    assert "2 people see this in their daily summary" in text(client.get(page))
    assert queries(client, page) == 5
    assert "North cluster is open again. We’re telling its members." in text(send(client, page))


@pytest.mark.django_db(transaction=True)
def test_booking_and_closing_at_once_leave_no_meeting_ahead_in_a_closed_group(cast, book):
    at_once(book, book, book, lambda: close_group(cast.cluster, reason="No longer needed", by=cast.officer))

    assert Group.objects.get(pk=cast.cluster.pk).closed_at
    assert not Meeting.objects.open().exists()


def test_an_invitation_to_a_closed_group_is_not_on_the_home_page(cast):
    school, head = factories.school("Hill Top Primary School"), factories.person()
    factories.post(head, school)
    groups.put_in(cast.cluster, [school], starts_on=timezone.localdate(), by=cast.organiser)
    posts.offer(cast.cluster, email=head.email, name=head.name, job="clerk", by=cast.organiser)
    assert len(to_do_of(User.objects.get(pk=head.pk))) == 2

    close_group(cast.cluster, reason="It merges", by=cast.officer)

    assert to_do_of(User.objects.get(pk=head.pk)) == []


def test_a_cluster_says_that_its_governor_group_is_closed(cast, sign_in):
    close_group(cast.governors, reason="Nobody came", by=cast.officer)
    client = sign_in(cast.member)

    assert "North governors (closed)" in words(client.get(cast.cluster.get_absolute_url()))
    assert "can reopen it" in words(client.get(reverse("clusters:request_group", args=[cast.cluster.slug])))


def test_a_partnership_keeps_a_closed_cluster_when_its_clusters_are_saved(cast, sign_in):
    Group.objects.filter(pk=cast.cluster.pk).update(managed_by=cast.partnership)
    close_group(cast.cluster, reason="It rests", by=cast.officer)

    submit(sign_in(cast.officer), "partnerships:clusters", cast.partnership.slug)

    assert Group.objects.get(pk=cast.cluster.pk).managed_by == cast.partnership


def test_the_page_names_the_working_parties_that_stay_open(cast, sign_in):
    part, page = factories.working_party(cast.partnership), reverse("close_group", args=[cast.partnership.slug])

    assert f"{part} stays open" in words(sign_in(cast.officer).get(page))


def test_nothing_is_closed_if_a_meeting_was_booked_while_the_page_was_open(cast, sign_in, book, page):
    client = sign_in(cast.officer)
    opened = client.get(page)
    book()

    again = words(press(client, opened, reason="It merges"))

    assert "What is cancelled" not in words(opened)
    assert "This has changed since you opened the page" in again
    assert "What is cancelled Spring meeting" in again
    assert not Group.objects.get(pk=cast.cluster.pk).is_closed


def test_closing_warns_of_a_school_that_was_going_to_join(cast, sign_in):
    day = timezone.localdate() + timedelta(days=30)
    groups.put_in(cast.cluster, [school := factories.school()], starts_on=day, by=cast.officer)

    said = text(sign_in(cast.officer).get(reverse("close_group", args=[cast.cluster.slug])))

    assert f"<p>{school} would have joined." in said


def test_a_conversion_is_no_news_in_a_closed_group(cast, news_to):
    close_group(cast.cluster, reason="Merged", by=cast.officer)

    academy = converts(cast.moss_bank, by=cast.officer)

    assert cast.cluster.memberships.filter(school=academy).exists()
    assert not any(str(academy) in line and str(cast.cluster) in line for line in news_to(cast.organiser))


def test_reopening_a_cluster_warns_of_schools_that_are_in_another(cast, sign_in):
    close_group(cast.cluster, reason="Merged", by=cast.officer)
    factories.cluster("South", cast.moss_bank)

    said = text(sign_in(cast.officer).get(reverse("reopen_group", args=[cast.cluster.slug])))

    assert f"<p>{cast.moss_bank} (now in South) will be in two clusters" in said
