"""Places go to those who ask first, and to those who wait as soon as one is free."""

from datetime import timedelta
from functools import partial

import pytest
from django.core.exceptions import ValidationError
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from accounts import actions as accounts
from clusters.actions import close
from clusters.permissions.table import Job
from common.editing import Overtaken
from home.actions import close_group
from home.personal_data.export import data_of
from tests import factories
from tests.pages import send, text
from tests.together import at_once
from training import home
from training.events import actions as events
from training.models import Choice, Course, Event, Place, Ticket
from training.tasks import clear_places
from training.tickets import actions as tickets


def test_whoever_waits_gets_what_becomes_free(cast, event, choices, told):
    small, _ = choices
    first, second, third = (tickets.book(event, [small], by=by) for by in (cast.member, cast.sbm, cast.site_manager))
    assert [bool(ticket.place) for ticket in (first, second, third)] == [True, True, False]
    assert list(Choice.objects.order_by("pk").values_list("is_waiting", flat=True)) == [False, True, True]
    told()

    tickets.cancel(first)

    assert Ticket.objects.get(pk=third.pk).place
    assert list(Choice.objects.order_by("pk").values_list("is_waiting", flat=True)) == [False, True]
    became_free = ["A place has come up for you: Every child talks, Thursday 11 March"]
    assert told() == {
        cast.member.email: ["Your place is cancelled: Every child talks, Thursday 11 March"],
        cast.sbm.email: became_free,
        cast.site_manager.email: became_free,
    }
    assert len(data_of(cast.sbm)["choice at an event"]) == 1


@pytest.mark.django_db(transaction=True)
def test_two_people_who_want_the_last_place_at_once(cast, plan):
    event = plan(maximum="1")
    people = [cast.member, cast.sbm]

    booked = at_once(*[lambda by=by: tickets.book(Event.objects.find(event.pk), [], by=by) for by in people])

    assert sorted(bool(ticket.place) for ticket in booked) == [False, True]


@pytest.mark.django_db(transaction=True)
def test_two_people_who_want_the_last_place_in_a_part_of_the_day(cast, event, choices):
    people = [cast.member, cast.sbm]

    at_once(*[lambda by=by: tickets.book(Event.objects.find(event.pk), choices[:1], by=by) for by in people])

    assert sorted(Choice.objects.values_list("is_waiting", flat=True)) == [False, True]


def test_a_press_that_comes_twice_books_once(cast, event, now):
    assert tickets.book(event, [], by=cast.member) == tickets.book(event, [], by=cast.member)
    first = tickets.confirm(tickets.ask(event, [], name="Pat", email="pat@parents.example"))
    now.shift(timedelta(minutes=1))
    assert tickets.confirm(first).confirmed_at == first.confirmed_at
    with pytest.raises(ValidationError, match="was published on"):
        events.publish(event, by=cast.organiser)


def test_who_gets_a_place_while_they_leave_the_waiting_list_leaves_it_free(cast, event):
    first, _, waits = (tickets.book(event, [], by=by) for by in (cast.member, cast.sbm, cast.site_manager))
    tickets.cancel(first)

    tickets.cancel(waits)

    assert Place.objects.count() == 1
    with pytest.raises(ValidationError, match="This ticket was cancelled"):
        tickets.change(waits, [], needs="")


def test_who_books_with_their_account_before_they_confirm_has_one_place(cast, event):
    asked = tickets.ask(event, [], name="A member", email=cast.member.email)
    booked = tickets.book(event, [], by=cast.member)

    assert tickets.confirm(asked) == booked
    assert Place.objects.count() == 1


def test_what_someone_needs_is_on_their_own_ticket_only(event):
    pat = tickets.confirm(tickets.ask(event, [], name="Pat", email="pat@parents.example"))
    tickets.ask(event, [], name="Sam", email="sam@parents.example", needs="A ramp")

    tickets.change(pat, [], needs="No nuts")

    assert dict(event.tickets.values_list("name", "needs")) == {"Pat": "No nuts", "Sam": "A ramp"}


def test_nobody_books_what_a_closed_group_runs(cast, event):
    close(cast.cluster, reason="The schools merge", by=cast.officer)
    event = Event.objects.get(pk=event.pk)

    with pytest.raises(ValidationError, match="North cluster was closed"):
        tickets.book(event, [], by=cast.member)
    with pytest.raises(ValidationError, match="North cluster was closed"):
        tickets.ask(event, [], name="Pat Rowe", email="pat@parents.example")


def test_nobody_hears_of_an_event_or_books_it_before_it_is_published(cast, event, told):
    Course.objects.update(opened_at=None, confirmed_at=None)
    factories.membership(cast.partnership, cast.far_away)
    told()

    events.invite(event, [cast.partnership], by=cast.organiser)

    assert told() == {}
    with pytest.raises(ValidationError, match="Nobody can book yet"):
        tickets.ask(Event.objects.get(), [], name="Pat Rowe", email="pat@parents.example")


def test_only_those_it_is_for_book(cast, plan):
    event = plan(is_public="", jobs=["site_manager"])

    with pytest.raises(ValidationError, match="This event is for: Site manager in North cluster"):
        tickets.book(event, [], by=cast.member)

    assert tickets.book(event, [], by=cast.site_manager).place


def test_more_room_and_another_place_are_told(cast, event, told):
    for by in (cast.member, cast.sbm, cast.site_manager):
        tickets.book(event, [], by=by)
    told()
    event = Event.objects.find(event.pk)
    event.course.maximum, event.session.room = 3, "The town hall"

    events.change(event, list(event.items.all()), seen=event.course.version, by=cast.organiser)

    assert Place.objects.count() == 3
    assert told() == {
        cast.member.email: ["Changed: Every child talks, Thursday 11 March"],
        cast.sbm.email: ["Changed: Every child talks, Thursday 11 March"],
        cast.site_manager.email: [
            "Changed: Every child talks, Thursday 11 March",
            "A place has come up for you: Every child talks, Thursday 11 March",
        ],
    }
    with pytest.raises(Overtaken):
        events.change(event, [], seen=event.course.version - 1, by=cast.officer)
    event.course.maximum = 2
    with pytest.raises(ValidationError, match="3 people already have a place"):
        events.change(event, [], seen=event.course.version, by=cast.organiser)


def test_who_chose_what_is_no_more_is_told(cast, event, choices, told):
    tickets.book(event, choices[:1], by=cast.member)
    tickets.ask(event, choices[:1], name="Pat", email="pat@parents.example")  # not confirmed, so perhaps not theirs
    told()

    events.change(event, choices[1:], seen=event.course.version, by=cast.organiser)

    assert told() == {cast.member.email: ["Changed: Every child talks, Thursday 11 March"]}


def test_a_cancelled_event_is_told_and_closed(cast, event, told):
    tickets.book(event, [], by=cast.member)
    told()

    events.cancel(event, reason="Snow", by=cast.organiser)

    without_ticket = {each.email: ["This event is cancelled: Snow"] for each in (cast.sbm, cast.governor)}
    assert told() == {cast.member.email: ["Cancelled: Every child talks, Thursday 11 March"], **without_ticket}
    with pytest.raises(ValidationError, match="cancelled"):
        tickets.book(event, [], by=cast.sbm)


def test_once_an_event_has_begun_its_tickets_stay_as_they_are(cast, event, now):
    ticket = tickets.book(event, [], by=cast.member)
    asked = tickets.ask(event, [], name="Pat", email="pat@parents.example")
    now.move_to(event.session.starts_at)

    for attempt in (
        lambda: tickets.ask(event, [], name="Sam", email="sam@parents.example"),
        lambda: tickets.confirm(asked),
        lambda: tickets.change(ticket, [], needs="A ramp"),
        lambda: tickets.cancel(ticket),
    ):
        with pytest.raises(ValidationError, match="has begun"):
            attempt()


def test_once_an_event_is_over_it_stays_as_it_is(cast, event, now):
    now.move_to(event.session.ends_at)

    with pytest.raises(ValidationError, match="is over"):
        events.change(event, [], seen=event.course.version, by=cast.organiser)
    with pytest.raises(ValidationError, match="is over"):
        events.cancel(event, reason="Snow", by=cast.organiser)


def test_someone_with_other_training_that_day_may_come_too(cast, event, plan):
    other = plan(title="Another day")

    for each in (event, other):
        tickets.book(each, [], by=cast.member)

    assert Place.objects.count() == 2
    assert home.waiting_for(cast.member) == []


def test_other_training_is_looked_up_with_a_number_of_the_type_that_its_index_has(cast, event):
    with CaptureQueriesContext(connection) as queries:
        tickets.book(event, [], by=cast.member)

    (clash,) = [query["sql"] for query in queries if "&&" in query["sql"]]
    assert f"= ({cast.member.pk})::bigint" in clash


def test_an_event_can_move_to_a_day_on_which_someone_has_other_training(cast, event, plan):
    other = plan(title="Another day", date_day="12")
    for each in (event, other):
        tickets.book(each, [], by=cast.member)
    other.session.starts_at, other.session.ends_at = event.session.starts_at, event.session.ends_at

    events.change(other, [], seen=other.course.version, by=cast.organiser)

    assert set(Place.objects.values_list("person", flat=True)) == {cast.member.pk, None}


def test_organisers_do_not_check_themselves_in(cast, event):
    ticket = tickets.book(event, [], by=cast.organiser)

    with pytest.raises(ValidationError, match="You can’t check yourself in"):
        tickets.check_in(ticket, has_come=True, by=cast.organiser)


@pytest.mark.parametrize(("later", "stays"), [(timedelta(hours=1), True), (timedelta(days=1), False)])
def test_whoever_is_checked_in_early_stays_so_unless_the_day_changes(cast, event, later, stays):
    tickets.check_in(tickets.book(event, [], by=cast.member), has_come=True, by=cast.organiser)
    event.session.starts_at += later
    event.session.ends_at += later

    events.change(event, [], seen=event.course.version, by=cast.organiser)

    assert Place.objects.attended().exists() == stays


def test_a_place_is_passed_on_only_during_the_event_by_someone_absent_to_someone_waiting(cast, event, now):
    absent, present, waiting = (tickets.book(event, [], by=by) for by in (cast.member, cast.sbm, cast.site_manager))
    let_in = partial(tickets.let_in, by=cast.organiser)
    with pytest.raises(ValidationError, match=tickets.NOT_UNDER_WAY):
        let_in(waiting, instead_of=absent)
    now.move_to(event.session.starts_at)
    tickets.check_in(present, has_come=True, by=cast.organiser)

    with pytest.raises(ValidationError, match="already has a place"):
        let_in(present, instead_of=absent)
    with pytest.raises(ValidationError, match="has been checked in"):
        let_in(waiting, instead_of=present)


@pytest.mark.django_db(transaction=True)
def test_two_organisers_who_pass_on_the_same_place_at_once(cast, plan, now):
    event = plan(maximum=1)
    absent, *waiting = (tickets.book(event, [], by=by) for by in (cast.member, cast.sbm, cast.site_manager))
    now.move_to(event.session.starts_at)

    at_once(*(partial(tickets.let_in, each, instead_of=absent, by=cast.organiser) for each in waiting))

    assert Place.objects.get().ticket in waiting
    assert event.tickets.waiting().count() == 2


def test_closing_a_group_cancels_its_courses_and_events(cast, course, event, emails_to):
    tickets.book(event, [], by=cast.member)

    close_group(cast.cluster, reason="The schools merge", by=cast.officer)

    assert list(cast.cluster.courses.values_list("cancel_reason", flat=True)) == [f"{cast.cluster} has closed"] * 2
    assert any(email.subject.startswith("Cancelled: Every child talks") for email in emails_to(cast.member))


def test_the_ticket_link_of_a_closed_account_does_nothing(cast, plan):
    ticket = tickets.book(plan(), [], needs="Coeliac", by=cast.member)
    accounts.close_account(cast.member, by=cast.officer)

    shown = Client().get(ticket.get_absolute_url()).content.decode()
    send(Client(), reverse("training:cancel_ticket", args=[ticket.token]))

    assert ("Coeliac" in shown, Ticket.objects.exists()) == (False, True)


def test_a_free_place_does_not_go_to_a_closed_account(cast, plan):
    event = plan()
    first, _, closed, waiting = (
        tickets.book(event, [], by=each) for each in (cast.organiser, cast.sbm, cast.member, cast.governor)
    )
    assert [closed.place, waiting.place] == [None, None]
    accounts.close_account(cast.member, by=cast.officer)

    tickets.cancel(first)

    waiting.refresh_from_db()
    assert waiting.place


def test_who_booked_as_a_guest_and_then_has_that_address_gets_no_second_place(cast, plan, sign_in):
    event = plan()
    as_guest = tickets.confirm(tickets.ask(event, [], name="Head teacher", email="head@trust.example"))
    accounts.correct_address(cast.member, "head@trust.example")
    cast.member.refresh_from_db()

    assert "Book my place" not in text(sign_in(cast.member).get(event.get_absolute_url()))
    assert tickets.book(event, [], by=cast.member) == as_guest
    assert event.session.places.count() == 1


@pytest.mark.parametrize(
    ("is_public", "moves_on", "keeps"), [(False, False, False), (True, False, True), (False, True, True)]
)
def test_whoever_leaves_their_school_loses_a_ticket_that_is_only_for_members(cast, event, is_public, moves_on, keeps):
    leaver, _, waiting = (tickets.book(event, [], by=by) for by in (cast.sbm, cast.member, cast.site_manager))
    Event.objects.update(is_public=is_public)
    cast.sbm.posts.update(ends_on=timezone.localdate())
    if moves_on:
        factories.post(cast.sbm, cast.brook_lane, Job.SBM, starts_on="2027-01-04")

    clear_places()
    tickets.cancel_with_job(leaver)  # a second worker

    assert Ticket.objects.filter(pk=leaver.pk).exists() == keeps
    assert Ticket.objects.waiting().filter(pk=waiting.pk).exists() == keeps


def test_whoever_runs_an_event_keeps_their_ticket_when_they_leave_their_school(cast, plan):
    ticket = tickets.book(plan(is_public=""), [], by=cast.organiser)
    cast.organiser.posts.filter(school=cast.brook_lane).update(ends_on=timezone.localdate())

    clear_places()

    assert Ticket.objects.get() == ticket


def test_an_address_that_was_never_confirmed_is_not_told_of_its_cancelled_ticket(event, told):
    ticket = tickets.ask(event, [], name="Pat", email="pat@parents.example")
    told()

    tickets.cancel(ticket, is_removed=True)

    assert not Ticket.objects.exists()
    assert told() == {}
