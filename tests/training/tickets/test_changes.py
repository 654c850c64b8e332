"""What becomes of tickets when an event changes or is cancelled."""

from datetime import timedelta
from io import StringIO

from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from outbox.models import Email
from tests import factories
from tests.pages import press, send, text
from tests.training.changing import name
from training import actions as courses
from training.events import actions as events
from training.models import Choice
from training.places import actions as places
from training.tickets import actions


def change(client, event, **typed):
    press(client, client.get(reverse("training:change_event", args=[event.pk])), **typed)


def test_only_those_with_a_place_hear_of_a_new_link(cast, plan, sign_in):
    event = plan(maximum="1", join_link="https://meet.example/old")
    actions.book(event, [], by=cast.sbm)
    actions.confirm(actions.ask(event, [], name="A guest", email="guest@example.org"))

    change(sign_in(cast.organiser), event, join_link="https://meet.example/anew")

    assert [email.recipient for email in Email.objects.filter(body__contains="anew")] == [cast.sbm]
    assert not event.course.group.history.filter(text__contains="anew").exists()


def test_who_gets_an_added_place_is_not_told_that_someone_cancelled(cast, plan, sign_in, emails_to):
    event = plan(maximum="1")
    for person in (cast.sbm, cast.member):
        actions.book(event, [], by=person)

    change(sign_in(cast.organiser), event, maximum="2")

    assert "A place has come up. This is what you have now." in emails_to(cast.member)[-1].text


def test_of_a_workshop_that_runs_twice_the_nearest_is_the_one_that_moved(cast, plan, sign_in):
    event = plan(
        maximum="9", programme="11am Phonics, room 4\n11am Maths, room 5\n2pm Phonics, room 4\n2pm Art, room 5"
    )
    items = {(item.at.hour, item.title): item for item in event.items.all()}
    actions.book(event, [items[11, "Maths"], items[14, "Phonics"]], by=cast.member)

    programme = "11am Maths, room 5\n11am Music, room 6\n2:15pm Phonics, room 4\n2:15pm Art, room 5"
    change(sign_in(cast.organiser), event, programme=programme)

    assert {choice.item.title for choice in Choice.objects.all()} == {"Maths", "Phonics"}


def test_a_workshop_that_is_as_near_to_both_of_its_times_is_the_earlier_one(cast, plan, sign_in):
    event, client = plan(programme="2pm Phonics, room 4"), sign_in(cast.organiser)
    change(client, event, programme="10am Phonics, room 4\n2pm Phonics, room 4")
    earlier = event.items.earliest("at")
    earlier.save()  # an update moves it to the end of the table

    change(client, event, programme="12pm Phonics, room 4")

    assert event.items.get() == earlier


def test_a_cancelled_event_or_course_keeps_nobody_from_other_training(cast, plan, opened, on):
    event = plan(date_day="14", date_month="1")
    actions.book(event, [], by=cast.deputy)
    events.cancel(event, reason="The speaker is ill", by=cast.organiser)

    for _ in range(2):
        course = opened(on(14))
        (place,) = places.reserve(course, cast.moss_bank, by=cast.sbm)
        name(place, person=cast.deputy, by=cast.sbm)
        assert course.places.get().person == cast.deputy
        courses.cancel(course, reason="The trainer is ill", by=cast.organiser)


def test_whoever_has_other_training_is_named_again_once_the_event_moves_back(cast, plan, sign_in):
    event, client = plan(title="Another day", date_day="12"), sign_in(cast.organiser)
    for each in (plan(), event):
        actions.book(each, [], by=cast.member)
    change(client, event, date_day="11")
    assert event.course.places.get().person is None

    change(client, event, date_day="12")

    assert event.course.places.get().person == cast.member


def test_the_address_of_a_guest_who_never_confirmed_goes_from_the_emails_too(event, now):
    actions.ask(event, [], name="A guest", email="guest@example.org")
    Email.objects.update(state=Email.State.SENT, sent_at=timezone.now())
    now.move_to(timezone.now() + timedelta(days=29))

    call_command("retention", "--apply", stdout=StringIO())

    assert not Email.objects.filter(address="guest@example.org").exists()
    assert Email.objects.exists()


def test_whoever_booked_before_their_group_was_invited_counts_for_their_school(cast, event, emails_to):
    factories.post(early := factories.person(), school := factories.school())
    actions.book(event, [], by=early)

    events.invite(event, [factories.cluster("South", school)], by=cast.officer)

    assert event.session.places.get().school == school
    assert len(emails_to(early)) == 1


def test_whoever_books_again_is_told_that_what_they_entered_was_not_saved(event):
    guest = {"name": "A guest", "email": "guest@example.org"}
    actions.confirm(actions.ask(event, [], **guest))
    assert "already booked" not in Email.objects.latest("pk").body
    assert "Declining it in your calendar doesn’t cancel your place" in Email.objects.latest("pk").body

    actions.ask(event, [], **guest, needs="No nuts")

    assert "we haven’t saved what was entered" in Email.objects.latest("pk").body


def test_nobody_gives_up_a_session_for_one_that_has_just_filled_up(cast, event, choices, client):
    small, large = choices
    ticket = actions.book(event, [large], by=cast.member)
    opened = client.get(ticket.link)
    actions.book(event, [small], by=cast.sbm)

    again = press(client, opened, at_1100=str(small.pk))
    assert "that you chose has just filled up" in text(again)
    assert ticket.choices.get().item == large

    press(client, opened, needs="No nuts")
    assert event.tickets.get(pk=ticket.pk).needs == "No nuts"
    press(client, again)
    assert ticket.choices.get().item == small


def test_on_the_day_a_guest_can_be_removed_until_it_begins(cast, event, sign_in, now):
    ticket = actions.confirm(actions.ask(event, [], name="A guest", email="guest@example.org"))

    for hours, can in ((-1, True), (1, False)):
        now.move_to(event.session.starts_at + timedelta(hours=hours))
        shown = text(sign_in(cast.organiser).get(reverse("training:guests", args=[event.pk])))
        assert (f"?ticket={ticket.pk}" in shown, "guest@example.org" in shown) == (can, can)


def test_needs_are_deleted_when_the_event_is_cancelled(cast, event):
    actions.book(event, [], needs="No nuts", by=cast.member)

    events.cancel(event, reason="Snow", by=cast.organiser)

    assert event.tickets.get().needs == ""


def test_addresses_with_a_plus_count_as_one_mailbox(event, client, no_earlier_attempts, choices):
    for number in range(5):
        send(client, event.get_absolute_url(), name="Ann", email=f"ann+{number}@example.org", at_1100=choices[1].pk)

    assert Email.objects.filter(address__startswith="ann+").count() == 3


def test_whoever_booked_before_their_job_was_invited_counts_for_their_school(cast, plan, sign_in):
    event = plan(jobs=["head"])
    actions.book(event, [], by=cast.sbm)
    assert event.session.places.get().school is None

    change(sign_in(cast.organiser), event, jobs=["head", "sbm"])

    assert event.session.places.get().school == cast.moss_bank
