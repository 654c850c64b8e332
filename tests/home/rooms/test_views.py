"""Rooms that meetings hold: they move with them, and are given back with them."""

import copy
from datetime import timedelta

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.urls import reverse

from home.rooms import actions
from meetings.answers.actions import answer
from meetings.models import Answer, Meeting
from outbox.models import Email
from resources import actions as resources
from resources.bookings import actions as bookings
from resources.bookings import rooms
from resources.models import Booking, Resource
from resources.tasks import withdraw_from_closed_schools
from tests import factories
from tests.closing import LATER, converts
from tests.pages import confirm, press, send, text, words


@pytest.fixture
def meeting(cast):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2027-01-14")
    meeting.refresh_from_db()
    return meeting


def room(cast, name="Hall", school=None, **more):
    hall = Resource(owner=school or cast.brook_lane, kind="room", name=name, **{"needs_approval": False, **more})
    return resources.offer(hall, groups=[cast.cluster], by=cast.lender)


def hold(client, meeting, room):
    return send(client, reverse("hold_room", args=[meeting.pk]), room=room.pk)


def test_a_meeting_takes_its_room_along_when_it_moves(cast, sign_in, meeting):
    client, hall = sign_in(cast.organiser), room(cast)
    hold(client, meeting, hall)
    assert "Hall is currently booked for it" in text(client.get(reverse("hold_room", args=[meeting.pk])))

    move = client.get(reverse("move_meeting", args=[meeting.pk]))
    press(client, move, "save", day="2027-01-21")

    meeting.refresh_from_db()
    booking = Booking.objects.live().get()
    assert (booking.starts_at, booking.ends_at) == (meeting.starts_at, meeting.ends_at)
    assert f"{booking.starts_at:%d}" == "21"


def test_a_room_is_held_for_the_time_to_which_a_colleague_moved_the_meeting(cast, meeting):
    moved = copy.copy(meeting)
    moved.starts_at, moved.ends_at = meeting.starts_at + timedelta(days=7), meeting.ends_at + timedelta(days=7)
    actions.change(moved, seen=meeting.version, by=cast.organiser)

    booking = actions.hold(meeting, room(cast), by=cast.organiser)

    assert booking.starts_at == moved.starts_at


def test_a_room_that_someone_has_then_is_given_back_and_the_mover_told(cast, sign_in, meeting):
    client, hall = sign_in(cast.organiser), room(cast)
    hold(client, meeting, hall)
    week = timedelta(days=7)
    taken = Booking(resource=hall, school=cast.brook_lane, purpose="Assembly", booked_by=cast.lender)
    taken.starts_at, taken.ends_at = meeting.starts_at + week, meeting.ends_at + week
    taken.copy_terms()
    taken.save()

    moved = press(client, client.get(reverse("move_meeting", args=[meeting.pk])), "save", day="2027-01-21")

    assert "We couldn’t move the booking of Hall. Book a room again." in text(moved)
    assert Booking.objects.live().get() == taken


def test_cancelling_the_meeting_frees_the_room_without_saying_why(cast, sign_in, meeting):
    client = sign_in(cast.organiser)
    hold(client, meeting, room(cast))

    send(client, reverse("cancel_meeting", args=[meeting.pk]), reason="The chair is ill")

    assert (Booking.objects.get().state, Booking.objects.get().reason) == ("cancelled", "The meeting is cancelled")
    with pytest.raises(ValidationError, match="was cancelled"):
        actions.hold(meeting, Resource.objects.get(), by=cast.organiser)


def test_a_room_at_another_school_moves_the_meeting_there(cast, sign_in, meeting):
    client, library = sign_in(cast.organiser), room(cast, "Library", cast.moss_bank)
    Email.objects.all().delete()

    hold(client, meeting, library)

    meeting.refresh_from_db()
    assert str(meeting.where) == "Library, Moss Bank Primary School"
    assert Email.objects.about(meeting).exists()


def test_only_rooms_that_are_free_then_are_offered(cast, sign_in, meeting):
    client, hall = sign_in(cast.organiser), room(cast)
    room(cast, "Gym", closes_at="09:00")
    room(cast, "Studio", cast.moss_bank).shared_with.set([cast.foreign_cluster])
    page = reverse("hold_room", args=[meeting.pk])
    offered = words(client.get(page))
    assert "Hall" in offered
    assert "Gym" not in offered
    assert "Studio" not in offered

    other = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2027-01-14")
    hold(client, other, hall)

    assert "No room that you can book is free then." in text(client.get(page))


@pytest.mark.parametrize(("before", "after"), [("The hall, by the door", "The hall, by the door"), ("Hall 2", "Hall")])
def test_booking_the_room_that_a_meeting_names_keeps_its_directions(cast, meeting, before, after):
    Meeting.objects.update(place=before)

    actions.hold(meeting, room(cast), by=cast.organiser)

    assert Meeting.objects.get().place == after


def test_a_room_that_is_given_back_is_not_taken_for_one_whose_name_it_begins_with(cast, meeting):
    actions.hold(meeting, room(cast, "Hall 2"), by=cast.organiser)

    actions.hold(meeting, room(cast, "Hall"), by=cast.organiser)

    assert Meeting.objects.get().place == "Hall"


def test_directions_to_a_room_that_must_be_approved_again_go_when_the_meeting_moves(cast, sign_in):
    meeting = factories.meeting(cast.cluster, cast.member, cast.brook_lane, day="2027-01-14")
    Meeting.objects.update(place="Library, first floor")
    booking = actions.hold(meeting, room(cast, "Library", needs_approval=True), by=cast.member)
    send(sign_in(cast.lender), reverse("resources:decide", args=[booking.pk]), decision="approve")
    client = sign_in(cast.member)

    press(client, client.get(reverse("move_meeting", args=[meeting.pk])), "save", day="2027-01-21")

    assert (Booking.objects.get().is_asked, Meeting.objects.get().place) == (True, "")


def test_another_room_at_the_same_school_is_named_and_the_answers_stand(cast, meeting, emails_to):
    actions.hold(meeting, room(cast), by=cast.organiser)
    answer(Meeting.objects.get(), cast.moss_bank, choice=Answer.Choice.COMING, by=cast.member)

    actions.hold(meeting, room(cast, "Library"), by=cast.organiser)

    meeting.refresh_from_db()
    assert meeting.where == "Library, Brook Lane Primary School"
    assert "Before: Hall, Brook Lane Primary School" in emails_to(cast.member)[-1].text
    assert meeting.answers.up_to_date().filter(school=cast.moss_bank).exists()


@pytest.fixture
def in_hall(cast, meeting):
    """The booking of the hall that the meeting names: Moss Bank asked for it, and Brook Lane has yet to approve it."""
    Meeting.objects.update(place="Hall")
    return actions.hold(meeting, room(cast, needs_approval=True), by=cast.member)


@pytest.mark.parametrize(("typed", "named"), [("Hall, by the side door", ""), ("Staff room", "Staff room")])
def test_a_meeting_that_moves_no_longer_names_the_room_it_loses(cast, sign_in, meeting, in_hall, typed, named):
    Meeting.objects.update(place="Hall, by the side door")
    Resource.objects.update(closes_at="17:00")
    client = sign_in(cast.organiser)
    Email.objects.all().delete()

    page = client.get(reverse("move_meeting", args=[meeting.pk]))
    press(client, page, "save", time="18:00-19:00", place=typed)

    assert not Booking.objects.live().exists()
    assert Meeting.objects.get().place == named
    assert Email.objects.about(meeting).filter(recipient=cast.member).count() == 1


@pytest.mark.parametrize(("decision", "is_named"), [("approve", True), ("reject", False)])
def test_a_room_is_announced_only_once_its_owner_approves(cast, sign_in, meeting, decision, is_named):
    Meeting.objects.update(booked_by=cast.member)
    booking = actions.hold(meeting, room(cast, "Library", needs_approval=True), by=cast.member)
    assert Meeting.objects.get().place == meeting.place
    assert not Email.objects.about(meeting).exists()

    reason = "Exams" if decision == "reject" else ""
    send(sign_in(cast.lender), reverse("resources:decide", args=[booking.pk]), decision=decision, reason=reason)

    assert (Meeting.objects.get().place == "Library") == Email.objects.about(meeting).exists() == is_named


@pytest.mark.parametrize("end", [bookings.reject, bookings.cancel])
def test_whoever_booked_a_room_that_its_owner_takes_away_is_led_to_the_meeting(cast, meeting, in_hall, emails_to, end):
    end(in_hall, reason="The roof leaks", by=cast.lender)

    told = emails_to(cast.member)[-1].text
    assert "The meeting still goes ahead, and those who are coming haven’t been told." in told
    assert meeting.get_absolute_url() in told
    assert "still goes ahead" not in emails_to(cast.lender)[-1].text


def test_nobody_is_asked_for_another_room_for_a_cancelled_meeting(cast, meeting, in_hall):
    actions.cancel(meeting, reason="Snow", by=cast.organiser)

    told = Email.objects.about(in_hall).filter(recipient=cast.member).latest("pk")
    assert told.subject.startswith("Cancelled")
    assert "still goes ahead" not in told.text


@pytest.mark.parametrize(("page", "said"), [("move", "stays at its time"), ("cancel", "still goes ahead")])
def test_the_pages_of_a_rooms_booking_say_that_its_meeting_does_not_follow(cast, sign_in, meeting, in_hall, page, said):
    shown = sign_in(cast.member).get(reverse(f"resources:{page}", args=[in_hall.pk]))

    assert f"The meeting {said}" in text(shown)


def test_a_room_at_another_school_is_not_named_before_it_is_approved(cast, meeting):
    actions.hold(meeting, room(cast, "Library", cast.moss_bank, needs_approval=True), by=cast.organiser)

    assert Meeting.objects.get().where == "Moss Bank Primary School"


@pytest.mark.parametrize(
    ("place", "starts", "ends", "named"),
    [
        ("The hall, by the side door", 0, 0, "The hall, by the side door"),
        ("Sports hall", 0, 0, "Hall"),
        ("Hallway", 0, 0, "Hall"),
        ("Staff room", -30, 30, "Hall"),
        ("Staff room", 30, 30, "Staff room"),
        ("Staff room", 0, -30, "Staff room"),
    ],
)
def test_approval_names_a_room_that_is_booked_for_the_whole_meeting(cast, meeting, in_hall, place, starts, ends, named):
    Meeting.objects.update(booked_by=cast.member, place=place)
    in_hall.starts_at += timedelta(minutes=starts)
    in_hall.ends_at += timedelta(minutes=ends)
    bookings.move(in_hall, seen=in_hall.version, by=cast.member)

    rooms.announce(bookings.approve(in_hall, by=cast.lender))

    assert Meeting.objects.get().place == named


def test_approval_changes_no_meeting_that_the_asker_may_not_change(cast, meeting, in_hall):
    Meeting.objects.update(place="Staff room")

    rooms.announce(bookings.approve(in_hall, by=cast.lender))

    assert Meeting.objects.get().place == "Staff room"


def test_a_meeting_no_longer_names_the_room_that_it_gave_back_to_ask_for_another(cast, meeting):
    Meeting.objects.update(booked_by=cast.member)
    given_back = actions.hold(meeting, room(cast, "Room 12"), by=cast.member)

    asked = actions.hold(meeting, room(cast, "Room 1", needs_approval=True), by=cast.member)

    assert Meeting.objects.get().where == "Brook Lane Primary School"
    assert not Booking.objects.get(pk=given_back.pk).held_for
    rooms.announce(bookings.approve(asked, by=cast.lender))
    assert Meeting.objects.get().place == "Room 1"


def test_moving_a_booking_begins_at_its_own_day(cast, sign_in, in_hall):
    form = sign_in(cast.member).get(reverse("resources:move", args=[in_hall.pk])).context["form"]

    assert str(form["date"].value()) == "2027-01-14"


def changed(meeting, *, by, **fields):
    """The booking of its room, after the meeting was given `fields`."""
    meeting = Meeting.objects.get(pk=meeting.pk)
    vars(meeting).update(fields)
    actions.change(meeting, seen=meeting.version, by=by)
    return Booking.objects.get()


def test_another_title_leaves_the_time_for_setting_up(cast, meeting):
    booking = actions.hold(meeting, room(cast), by=cast.organiser)
    booking.starts_at -= timedelta(hours=1)
    bookings.move(booking, seen=booking.version, by=cast.organiser)

    assert changed(meeting, title="Heads", by=cast.organiser).starts_at == booking.starts_at


def test_a_meeting_that_ends_earlier_keeps_its_room_without_notice_or_approval(cast, meeting):
    hall = room(cast, school=cast.moss_bank, needs_approval=True, notice_hours=48)
    bookings.approve(actions.hold(meeting, hall, by=cast.organiser), by=cast.sbm)
    earlier = meeting.ends_at - timedelta(minutes=30)

    with time_machine.travel(meeting.starts_at - timedelta(days=1)):
        booking = changed(meeting, ends_at=earlier, by=cast.organiser)

    assert (booking.state, booking.ends_at) == ("booked", earlier)


def test_a_room_is_booked_for_the_school_that_is_in_the_meetings_group(cast, sign_in):
    abbey = factories.school("Abbey Primary School")
    factories.post(cast.member, abbey)
    south = factories.cluster("South cluster", abbey, cast.brook_lane, phase="secondary")
    hall = Resource(
        owner=cast.brook_lane, kind="room", name="Hall", needs_approval=False, rate_pence=2000, rate_unit="hour"
    )
    resources.offer(hall, groups=[cast.cluster, south], by=cast.lender)
    meeting = factories.meeting(cast.cluster, cast.member, cast.brook_lane, day="2027-01-14")

    send(sign_in(cast.member), reverse("hold_room", args=[meeting.pk]), room=hall.pk)

    booking = Booking.objects.get()
    assert (booking.school, booking.group) == (cast.moss_bank, cast.cluster)


def test_a_meeting_that_ends_earlier_keeps_the_time_for_setting_up(cast, meeting):
    set_up_at = actions.hold(meeting, room(cast), by=cast.organiser).starts_at - timedelta(minutes=30)
    Booking.objects.update(starts_at=set_up_at)
    shorter = Meeting.objects.get()
    shorter.ends_at -= timedelta(minutes=30)

    actions.change(shorter, seen=shorter.version, by=cast.organiser)

    assert (Booking.objects.get().starts_at, Booking.objects.get().ends_at) == (set_up_at, shorter.ends_at)


@pytest.mark.parametrize(("later", "named"), [(timedelta(minutes=15), "Hall"), (timedelta(days=7), "")])
def test_a_meeting_that_is_put_off_while_its_room_is_set_up_names_it_only_if_it_has_it(cast, meeting, later, named):
    hall = room(cast)
    Booking.objects.filter(pk=actions.hold(meeting, hall, by=cast.organiser).pk).update(
        starts_at=meeting.starts_at - timedelta(minutes=30)
    )
    moved = Meeting.objects.get()
    moved.starts_at, moved.ends_at = meeting.starts_at + later, meeting.ends_at + later

    with time_machine.travel(meeting.starts_at - timedelta(minutes=10)):
        _, lost = actions.change(moved, seen=moved.version, by=cast.organiser)

    assert (Meeting.objects.get().place, lost) == (named, [] if named else [hall])


def test_a_moved_meeting_does_not_name_a_room_that_must_be_approved_again(cast, sign_in):
    meeting = factories.meeting(cast.cluster, cast.member, cast.brook_lane, day="2027-01-14")
    booking = actions.hold(meeting, room(cast, "Library", needs_approval=True), by=cast.member)
    send(sign_in(cast.lender), reverse("resources:decide", args=[booking.pk]), decision="approve")
    assert Meeting.objects.get().place == "Library"
    client = sign_in(cast.member)

    press(client, client.get(reverse("move_meeting", args=[meeting.pk])), "save", day="2027-01-21")

    assert (Booking.objects.get().is_asked, Meeting.objects.get().place) == (True, "")


def test_a_meeting_keeps_the_room_that_a_school_held_before_it_closed(cast):
    meeting = factories.meeting(cast.cluster, cast.member, cast.brook_lane, day="2027-05-13")
    actions.hold(meeting, room(cast), by=cast.member)
    converts(cast.moss_bank, by=cast.officer)

    with time_machine.travel(LATER):
        withdraw_from_closed_schools()

    assert Booking.objects.live().get().school == cast.moss_bank


def test_a_meeting_does_not_move_to_a_closed_school_without_a_warning(cast, sign_in, meeting):
    cast.moss_bank.closed_days.create(day="2027-01-14", reason="INSET")
    library = Resource(owner=cast.moss_bank, kind="room", name="Library", needs_approval=False)
    resources.offer(library, groups=[cast.cluster], by=cast.sbm)
    client = sign_in(cast.organiser)

    warned = hold(client, meeting, library)
    assert "Moss Bank Primary School is closed on Thursday 14 January: INSET." in text(warned)
    assert not Booking.objects.exists()

    confirm(client, warned)
    assert Booking.objects.get().resource == library
