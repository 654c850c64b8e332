"""The one who books or answers isn't always the one who goes."""

from datetime import UTC, date, datetime, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.permissions.table import Job
from meetings import actions
from meetings.answers.actions import answer
from meetings.models import Answer
from meetings.series import actions as series
from tests import factories
from tests.meetings.changing import change, move
from tests.pages import text


def test_a_business_manager_who_books_does_not_answer_for_the_head_teacher(cast, draft):
    factories.post(cast.sbm, cast.cluster)
    meeting = actions.schedule(draft(), by=cast.sbm)
    assert not meeting.answers.exists()

    move(meeting, by=cast.sbm, hours=24)

    assert not meeting.answers.exists()


@pytest.mark.parametrize("overlap", [0, 3])
def test_a_new_head_teacher_is_asked_although_the_last_one_could_not_come(cast, meeting, now, emails_to, overlap):
    answer(meeting, cast.moss_bank, choice="cant_come", by=cast.member)
    now.shift(timedelta(days=1))
    cast.member.posts.update(ends_on=timezone.localdate() + timedelta(days=overlap))
    factories.post(successor := factories.person(), cast.moss_bank, Job.HEAD, starts_on=timezone.localdate())

    actions.invite_newcomers(meeting)

    assert "is Moss Bank coming?" in emails_to(successor)[-1].subject


def test_a_new_head_teacher_is_asked_about_every_date_of_a_series_after_the_last_one_leaves(cast, draft, now):
    starts = [datetime(2027, month, 14, 13, tzinfo=UTC) for month in (1, 4, 6)]
    first, *later = booked = [draft(starts_at=each, ends_at=each + timedelta(hours=2)) for each in starts]
    series.book(booked, pattern="termly", by=cast.organiser)
    for each in booked:
        answer(each, cast.moss_bank, choice="cant_come", by=cast.member)
    now.shift(timedelta(days=1))
    cast.member.posts.update(ends_on=date(2027, 2, 1))
    factories.post(factories.person(), cast.moss_bank, Job.HEAD, starts_on=timezone.localdate())

    actions.invite_newcomers(first)

    assert first.answers.of_school(cast.moss_bank).exists()
    assert not Answer.objects.to(later).of_school(cast.moss_bank).exists()


def test_a_new_head_teacher_who_was_invited_before_the_apologies_is_asked(cast, meeting, now):
    answer(meeting, cast.moss_bank, choice="cant_come", by=cast.member)
    now.shift(timedelta(hours=1))
    cast.member.posts.update(ends_on=timezone.localdate())
    factories.post(factories.person(), cast.moss_bank, Job.HEAD, accepted_at=timezone.now())

    actions.invite_newcomers(meeting)

    assert not meeting.answers.of_school(cast.moss_bank).exists()


def test_a_leavers_apologies_stand_until_someone_takes_over(cast, meeting):
    answer(meeting, cast.moss_bank, choice="cant_come", by=cast.member)
    cast.member.posts.update(ends_on=date(2027, 1, 1))
    cast.member.email = "new@mossbank.example"
    cast.member.save()

    actions.invite_newcomers(meeting)

    assert meeting.answers.of_school(cast.moss_bank).exists()


def test_apologies_stand_when_only_whoever_sent_them_for_the_head_teacher_has_left(cast, meeting):
    answer(meeting, cast.moss_bank, choice="cant_come", by=cast.sbm)
    cast.sbm.posts.update(ends_on=timezone.localdate())
    cast.member.email = "new@mossbank.example"
    cast.member.save()

    actions.invite_newcomers(meeting)

    assert meeting.answers.of_school(cast.moss_bank).exists()


def test_a_school_that_sends_someone_is_asked_to_tell_them(cast, meeting, emails_to):
    answer(meeting, cast.moss_bank, choice="sending", substitute="Kasia Nowak", by=cast.member)

    change(meeting, by=cast.organiser, title="Spring meeting")
    assert "Please tell them" not in emails_to(cast.member)[-1].text
    move(meeting, by=cast.organiser, hours=24)
    assert "Moss Bank planned to send Kasia Nowak. Please tell them." in emails_to(cast.member)[-1].text
    actions.cancel(meeting, reason="Snow", by=cast.organiser)
    assert "Moss Bank planned to send Kasia Nowak. Please tell them." in emails_to(cast.member)[-1].text

    assert not any("Please tell them" in each.body for each in emails_to(cast.organiser))


def test_a_deputy_who_answered_is_told_when_their_own_head_teacher_moves_it(cast, draft, told):
    factories.post(cast.member, cast.cluster)
    meeting = actions.schedule(draft(), by=cast.member)
    answer(meeting, cast.moss_bank, choice="sending", by=cast.deputy)
    told()

    move(meeting, by=cast.member, hours=24)

    assert cast.deputy.email in told()


def test_whoever_runs_a_small_meeting_can_remind_those_who_have_not_answered(cast, meeting, sign_in):
    remind = reverse("meetings:remind", args=[meeting.pk])

    assert remind in text(sign_in(cast.organiser).get(meeting.get_absolute_url()))
    assert remind not in text(sign_in(cast.member).get(meeting.get_absolute_url()))


def test_whoever_cannot_come_is_not_counted_in_for_mending_the_link_but_for_moving_it(cast, draft):
    factories.post(cast.member, cast.cluster)
    meeting = actions.schedule(draft(), by=cast.member)
    answer(meeting, cast.moss_bank, choice="cant_come", by=cast.member)

    for link in ("https://teams.example.org/first", "https://teams.example.org/second"):
        change(meeting, by=cast.member, join_link=link)
        assert not meeting.answers.up_to_date().exists()

    move(meeting, by=cast.member, hours=24)
    assert meeting.answers.up_to_date().get().choice == "coming"
