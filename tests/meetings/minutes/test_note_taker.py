"""Whoever runs a meeting asks someone who is invited to take the notes."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from accounts.models import User
from clusters.models import HistoryLine
from common.editing import Overtaken
from common.todo import AT_MOST
from meetings import home
from meetings.minutes.actions import accept_correction, name_note_taker, send, suggest_correction, write
from meetings.models import Meeting, Minutes
from outbox.models import Email
from tests import factories
from tests.meetings.changing import change
from tests.pages import press, press_after, queries, submit, text


def to_do(user):
    """What the home page says `user` has to do after and before meetings, and where it leads."""
    return [(each.text, each.url) for each in home.waiting_for(User.objects.get(pk=user.pk))]


def address(page, meeting):
    return reverse(f"meetings:{page}", args=[meeting.pk])


def test_one_person_is_asked_and_finds_it_on_their_home_page(cast, sign_in, meeting, emails_to, now):
    client, page = sign_in(cast.organiser), address("note_taker", meeting)
    assert page in text(client.get(meeting.get_absolute_url()))

    press(client, client.get(page), person=cast.member.pk)

    assert f"{cast.member} takes the notes" in text(client.get(meeting.get_absolute_url()))
    assert emails_to(cast.member)[-1].subject == "Can you take the notes? Spring meeting, Thursday 14 January"
    assert to_do(cast.member) == [("Take the notes", meeting.get_absolute_url())]
    now.move_to(meeting.starts_at)
    assert to_do(cast.member) == [("Write the minutes", address("write_minutes", meeting))]
    assert to_do(cast.organiser) == []

    press(client, client.get(page), person="")

    assert to_do(cast.member) == []
    assert to_do(cast.organiser) == [("Write the minutes", address("write_minutes", meeting))]


def test_they_write_and_send_out_these_minutes_and_no_others(cast, sign_in, begun, now):
    name_note_taker(begun, cast.member, by=cast.organiser)
    other = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2027-01-13")
    client = sign_in(cast.member)

    press(client, client.get(address("write_minutes", begun)), do="save", item="Snow")
    press(client, client.get(address("send_minutes", begun)))

    begun = Meeting.objects.get(pk=begun.pk)
    assert begun.minutes.sent_at
    assert f"Notes: {cast.member}" in text(client.get(address("minutes", begun)))
    assert to_do(cast.member) == []
    assert client.get(address("write_minutes", other)).status_code == 403


def test_they_hold_over_nothing_that_was_only_suggested(cast, sign_in, begun):
    name_note_taker(begun, cast.member, by=cast.organiser)
    begun.agenda.create(text="Buses", brought_by=cast.sbm)

    assert "Buses" in text(sign_in(cast.organiser).get(address("send_minutes", begun)))
    assert "Buses" not in text(sign_in(cast.member).get(address("send_minutes", begun)))


def test_only_who_is_invited_can_be_asked(cast, meeting):
    for stranger in (cast.outsider, cast.governor):
        with pytest.raises(ValidationError, match="isn’t invited"):
            name_note_taker(meeting, stranger, by=cast.organiser)


def test_who_has_left_the_group_no_longer_writes_them(cast, begun):
    earlier, at = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, "2026-10-01"), timezone.now()
    Minutes.objects.create(meeting=earlier, started_by=cast.organiser, sent_at=at, agreed_at=at)
    name_note_taker(begun, cast.member, by=cast.organiser)
    cast.member.posts.update(ends_on="2027-01-01")

    assert to_do(cast.member) == []


@pytest.mark.parametrize("who", ["organiser", "of_cluster.clerk"])
def test_without_one_the_clerk_and_the_organiser_write_them_until_they_are_sent(cast, begun, now, who):
    person = cast.of_cluster.clerk if "." in who else cast.organiser
    assert to_do(person) == [("Write the minutes", address("write_minutes", begun))]

    now.shift(5 * 7 * 24 * 60 * 60)
    assert to_do(person) == []  # nobody will
    write(begun, {begun.agenda.first().pk: ("", "Tom spoke.")}, by=person)
    assert to_do(person) == [("Write the minutes", address("write_minutes", begun))]

    send(begun, by=person)
    assert to_do(person) == []


@pytest.mark.parametrize("has_note_taker", [False, True])
def test_corrections_wait_for_whoever_writes_the_minutes(cast, sign_in, begun, now, has_note_taker):
    writer, other = (cast.member, cast.organiser) if has_note_taker else (cast.organiser, cast.member)
    if has_note_taker:
        name_note_taker(begun, writer, by=other)
    send(begun, by=writer)
    now.shift(timedelta(days=10) if has_note_taker else timedelta(weeks=6))
    minutes, client = Meeting.objects.get(pk=begun.pk).minutes, sign_in(writer)
    before = queries(client, reverse("to_do"))

    corrections = [suggest_correction(minutes, said, by=cast.sbm) for said in ("It was £40", "I wasn’t there")]

    assert to_do(writer) == [("Answer corrections to the minutes", minutes.get_absolute_url())]
    assert to_do(other) == to_do(cast.sbm) == []
    assert queries(client, reverse("to_do")) == before
    for correction in corrections:
        accept_correction(correction, by=writer)
    assert to_do(writer) == []


def test_corrections_go_to_the_organisers_once_the_note_taker_has_left(cast, begun, now, news_to):
    name_note_taker(begun, cast.member, by=cast.organiser)
    send(begun, by=cast.member)
    now.shift(timedelta(weeks=3))
    cast.member.posts.update(ends_on=timezone.localdate())
    minutes = Meeting.objects.get(pk=begun.pk).minutes

    suggest_correction(minutes, "It was £40", by=cast.sbm)

    assert ["It was £40" in str(news_to(each)) for each in (cast.member, cast.organiser)] == [False, True]
    assert to_do(cast.organiser) == [("Answer corrections to the minutes", minutes.get_absolute_url())]


def test_minutes_that_are_two_weeks_late_wait_for_the_organiser_too(cast, begun, now):
    name_note_taker(begun, cast.member, by=cast.organiser)
    now.shift(timedelta(days=13))
    assert to_do(cast.organiser) == []

    now.shift(timedelta(days=2))

    assert to_do(cast.organiser) == to_do(cast.member) == [("Write the minutes", address("write_minutes", begun))]


def test_late_minutes_wait_for_the_chair_until_they_are_sent(cast, begun, now):
    chair = cast.of_cluster.chair
    assert to_do(chair) == []
    now.shift(timedelta(days=15))
    assert to_do(chair) == [("Write the minutes", address("write_minutes", begun))]

    send(begun, by=chair)

    assert to_do(chair) == []


def test_whoever_no_longer_takes_the_notes_is_told(cast, meeting, sign_in, told):
    client = sign_in(cast.organiser)
    submit(client, "meetings:note_taker", meeting.pk, person=cast.member.pk)
    assert cast.member.email in told()
    submit(client, "meetings:note_taker", meeting.pk, person=cast.third.pk)
    meeting.refresh_from_db()
    assert meeting.note_taker == cast.third
    assert cast.member.email in told()


def test_whoever_takes_the_notes_after_all_does_not_read_that_they_need_not(cast, meeting, sign_in, news_to):
    client = sign_in(cast.organiser)
    for person in (cast.member, cast.third, cast.member):
        submit(client, "meetings:note_taker", meeting.pk, person=person.pk)
    assert not [line for line in news_to(cast.member) if "no longer need" in line]


@pytest.mark.parametrize(("left_on", "lines"), [(None, 1), ("2026-11-01", 0)])
def test_whoever_is_replaced_is_told_unless_their_school_has_left(cast, meeting, news_to, left_on, lines):
    name_note_taker(meeting, cast.member, by=cast.organiser)
    cast.moss_bank.memberships.update(ends_on=left_on)

    for _ in range(2):
        name_note_taker(meeting, None, by=cast.organiser)

    assert len(news_to(cast.member)) == lines
    assert HistoryLine.objects.filter(text__startswith="asked nobody else").count() == 1


def test_a_move_replaces_the_request_only_if_it_had_not_gone_out(cast, meeting):
    name_note_taker(meeting, cast.member, by=cast.organiser)
    waiting = Email.objects.not_sent().filter(subject__startswith="Can you take the notes?")

    change(meeting, place="Library", by=cast.officer)
    assert [(email.recipient, email.sender) for email in waiting] == [(cast.member, cast.organiser)]

    waiting.update(state=Email.State.SENT, sent_at=timezone.now())
    change(meeting, place="Hall", by=cast.officer)
    assert not waiting.exists()


def test_an_unsent_request_goes_only_to_whoever_takes_the_notes_now(cast, meeting):
    for person in (cast.member, cast.third, cast.member):
        name_note_taker(meeting, person, by=cast.organiser)

        assert Email.objects.not_sent().get(subject__startswith="Can you take the notes?").recipient == person


def test_minutes_left_behind_in_another_group_do_not_hide_those_to_write(cast, begun):
    former = factories.cluster("Former cluster", cast.ferndale)
    for day in range(1, AT_MOST + 1):
        factories.meeting(former, cast.organiser, cast.ferndale, day=f"2027-01-{day:02}")
    former.meetings.update(note_taker=cast.member)
    name_note_taker(begun, cast.member, by=cast.organiser)

    assert to_do(cast.member) == [("Write the minutes", address("write_minutes", begun))]


def test_a_page_left_open_doesnt_remove_whoever_was_asked_since(cast, sign_in, meeting):
    url = reverse("meetings:note_taker", args=[meeting.pk])

    press_after(sign_in(cast.organiser), sign_in(cast.organiser), url, {"person": cast.member.pk})

    meeting.refresh_from_db()
    assert meeting.note_taker == cast.member


def test_a_change_at_the_same_moment_does_not_forget_who_takes_the_notes(cast, meeting):
    name_note_taker(meeting, cast.member, by=cast.organiser)

    with pytest.raises(Overtaken):
        change(meeting, title="Another name", seen=meeting.version, by=cast.organiser)
