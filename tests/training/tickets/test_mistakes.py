"""Everyday mistakes about an event, and how its organiser puts them right."""

from datetime import UTC, datetime, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.core.management import call_command

from clusters.permissions.table import Job
from outbox.models import Email
from tests.pages import pages_in, press, text, words
from tests.together import at_once
from training.costs.actions import ATTENDED, BOOKED, places_by_school, share_cost
from training.models import Event
from training.tasks import ask_how_it_was
from training.tickets import actions

page = pages_in("training")
UNDER_WAY = datetime(2027, 3, 11, 9, 5, tzinfo=UTC)


@pytest.fixture
def on_the_day(cast, now, sign_in):
    """Go to five minutes after the start; the organiser's browser."""

    def begun():
        now.move_to(UNDER_WAY)
        return sign_in(cast.organiser)

    return begun


def share_by_places(cast, event):
    cost = {"net_pence": 900_00, "vat_pence": 0, "invoiced_on": event.course.opened_at.date()}
    share_cost(event.course, split=BOOKED, payer=cast.brook_lane, **cost, by=cast.organiser)


def change(client, event, **typed):
    return press(client, client.get(page("change_event", event)), **typed)


def test_those_it_is_now_for_are_invited(cast, plan, sign_in, told):
    event = plan(jobs=[Job.SBM])
    told()

    change(sign_in(cast.organiser), event, jobs=[Job.SBM, Job.HEAD])

    assert list(told()) == [cast.member.email]


def test_a_new_date_reaches_those_who_have_not_booked(cast, event, sign_in):
    change(sign_in(cast.organiser), event, date_day="18")

    first, second = Email.objects.filter(recipient=cast.member).order_by("pk")
    assert first.state == Email.State.WITHDRAWN
    assert second.subject.startswith("New date")
    assert "18 March" in second.subject


def test_so_does_a_cancellation(cast, event, sign_in, news_to):
    client = sign_in(cast.organiser)

    press(client, client.get(page("cancel_event", event)), reason="No speaker")

    assert "This event is cancelled: No speaker" in news_to(cast.member)[-1]


def test_a_later_start_warns_of_the_programme(cast, event, sign_in):
    assert "before the new start" in text(change(sign_in(cast.organiser), event, start="1pm"))


def test_a_wrong_link_is_corrected_while_it_is_under_way(cast, event, choices, on_the_day, emails_to):
    actions.book(event, choices[1:], by=cast.member)
    client = on_the_day()

    change(client, event, join_link="https://meet.example/right")

    assert "meet.example/right" in emails_to(cast.member)[-1].body.replace("\\", "")
    assert "can’t be moved" in text(change(client, event, date_day="18"))


@pytest.mark.parametrize("has_come", [False, True])
def test_it_is_cancelled_after_its_start_while_nobody_has_come(cast, event, choices, on_the_day, has_come):
    ticket = actions.book(event, choices[1:], by=cast.member)
    client = on_the_day()
    actions.check_in(ticket, has_come=has_come, by=cast.organiser)
    assert ("Cancel the event" in words(client.get(event.get_absolute_url()))) != has_come

    client.post(page("cancel_event", event), {"reason": "Snow"})

    assert Event.objects.published().exists() == has_come


def test_someone_who_came_without_booking_counts_for_their_school(cast, event, on_the_day):
    client = on_the_day()
    form = client.get(page("add_walk_in", event))

    for _ in range(2):
        guests = press(client, form, name="Tia Shah", school=cast.moss_bank.pk)

    assert "1 of 1 is here" in words(guests)
    assert places_by_school(event.course, ATTENDED) == {cast.moss_bank: 1}
    client.post(page("guests", event), {"remove": event.session.places.get().pk})
    assert not event.session.places.exists()


def test_their_name_is_forgotten_with_those_of_the_others(cast, event, now):
    now.move_to(UNDER_WAY)
    actions.add_walk_in(event, name="Tia Shah", school=cast.moss_bank, by=cast.organiser)
    now.shift(timedelta(days=30))

    call_command("retention", "--apply")

    assert event.session.places.attended().get().typed_name == ""


def test_nobody_walks_in_before_the_day(cast, event):
    with pytest.raises(ValidationError, match="from the day of the event"):
        actions.add_walk_in(event, name="Tia Shah", school=None, by=cast.organiser)


@pytest.mark.django_db(transaction=True)
def test_three_who_walk_in_at_once_are_all_recorded_though_it_is_full(cast, event, now):
    now.move_to(UNDER_WAY)

    at_once(
        *(lambda name=name: actions.add_walk_in(event, name=name, school=None, by=cast.organiser) for name in "ABC")
    )

    assert event.session.places.count() == Event.objects.get().course.maximum == 3


def test_whoever_shared_the_cost_hears_once_that_the_people_changed(cast, event, choices, news_to):
    ticket = actions.book(event, choices[1:], by=cast.member)
    share_by_places(cast, event)

    actions.cancel(ticket)
    actions.book(event, choices[1:], by=cast.sbm)

    assert sum("after the cost was shared" in line for line in news_to(cast.organiser)) == 1


def test_the_cost_says_how_many_count_for_no_school(cast, event, choices, sign_in):
    actions.book(event, choices[1:], by=cast.member)
    actions.confirm(actions.ask(event, choices[1:], name="Tia Shah", email="tia@mossbank.example"))
    client, typed = sign_in(cast.organiser), {"net_pence": "900", "supplier": "Hall", "payer": cast.brook_lane.pk}

    assert "1 person isn’t counted for any school" in text(
        press(client, client.get(page("share_cost", event)), **typed)
    )


def test_a_full_workshop_says_what_one_gives_up(cast, event, choices, sign_in):
    actions.book(event, choices[:1], by=cast.sbm)
    ticket = actions.book(event, choices[1:], by=cast.member)

    assert f"Full: you give up “{choices[1]}” and join" in text(sign_in(cast.member).get(ticket.get_absolute_url()))


def test_someone_who_is_removed_learns_that_the_organisers_did_it(cast, event, choices, emails_to):
    actions.remove(actions.book(event, choices[1:], by=cast.member), by=cast.organiser)

    assert "The organisers have cancelled your place" in emails_to(cast.member)[-1].body


@pytest.mark.parametrize(("who", "refusal"), [("member", "has booked"), ("organiser", "can’t check yourself in")])
def test_who_cannot_be_a_walk_in(cast, event, choices, now, who, refusal):
    actions.book(event, choices[1:], by=cast.member)
    now.move_to(UNDER_WAY)

    with pytest.raises(ValidationError, match=refusal):
        actions.add_walk_in(event, name=str(getattr(cast, who)), school=cast.moss_bank, by=cast.organiser)


def test_those_who_booked_are_asked_how_it_was_if_only_a_walk_in_is_recorded(cast, event, choices, now, emails_to):
    actions.book(event, choices[1:], by=cast.member)
    now.move_to(UNDER_WAY)
    actions.add_walk_in(event, name="Tia Shah", school=None, by=cast.organiser)
    now.shift(timedelta(days=1))

    ask_how_it_was()

    assert emails_to(cast.member)[-1].template.startswith("training/feedback/")


def test_a_walk_in_does_not_move_to_another_day(cast, event, now, sign_in):
    now.move_to(UNDER_WAY - timedelta(hours=1))
    actions.add_walk_in(event, name="Tia Shah", school=cast.moss_bank, by=cast.organiser)

    change(sign_in(cast.organiser), event, date_day="18")

    assert not event.session.places.exists()


def test_nobody_moves_up_once_it_has_begun(cast, plan, on_the_day):
    event = plan(maximum="1", programme="")
    _, waiting = (actions.book(event, [], by=person) for person in (cast.member, cast.sbm))

    change(on_the_day(), event, maximum="2")

    assert list(event.tickets.waiting()) == [waiting]


def test_it_does_not_end_in_the_past(event, on_the_day):
    assert "That time has passed" in text(change(on_the_day(), event, end="9:02am"))


def test_someone_who_waits_is_let_in_to_a_free_place_and_not_as_a_walk_in(cast, plan, on_the_day):
    event = plan(maximum="1", programme="")
    _, waiting = (actions.book(event, [], by=person) for person in (cast.member, cast.sbm))
    client = on_the_day()
    change(client, event, maximum="2")

    refused = press(client, client.get(page("add_walk_in", event)), name=str(cast.sbm), school=cast.moss_bank.pk)
    press(client, client.get(f"{page('let_in', event)}?ticket={waiting.pk}"))

    assert "is waiting. Go back and let them in" in text(refused)
    assert (event.session.places.count(), event.session.places.attended().get().person) == (2, cast.sbm)


def test_a_full_event_gets_no_more_places_before_its_start(cast, plan, now):
    event = plan(maximum="1", programme="")
    actions.book(event, [], by=cast.member)
    now.move_to(UNDER_WAY - timedelta(hours=1))

    with pytest.raises(ValidationError, match="Every place is taken"):
        actions.add_walk_in(event, name="Tia Shah", school=None, by=cast.organiser)


def test_someone_who_waited_and_came_is_recorded_afterwards(cast, plan, now, sign_in):
    event = plan(maximum="1", programme="")
    for person in (cast.member, cast.sbm):
        actions.book(event, [], by=person)
    now.move_to(event.session.ends_at)

    actions.add_walk_in(event, name=str(cast.sbm), school=cast.moss_bank, by=cast.organiser)

    assert places_by_school(event.course, ATTENDED) == {cast.moss_bank: 1}
    assert "Waiting for a place" not in words(sign_in(cast.organiser).get(page("guests", event)))


def test_a_school_hears_that_a_walk_in_was_counted_for_it(cast, event, on_the_day, news_to):
    on_the_day()

    places = [actions.add_walk_in(event, name=name, school=cast.moss_bank, by=cast.organiser) for name in ("Al", "Bo")]

    (line,) = [line for line in news_to(cast.sbm) if "without booking" in line]
    assert f"2 people from {cast.moss_bank} who came without booking" in line
    for place in places:
        actions.remove_walk_in(event, place, by=cast.organiser)
    (line,) = [line for line in news_to(cast.sbm) if "without booking" in line]
    assert "now has nobody from" in line


@pytest.mark.parametrize(("who", "is_told"), [("sbm", False), ("lender", True)])
def test_a_place_that_is_passed_on_matters_to_the_cost_if_it_changes_school(cast, plan, now, news_to, who, is_told):
    event = plan(maximum="1", programme="")
    absent, waiting = (actions.book(event, [], by=person) for person in (cast.member, getattr(cast, who)))
    share_by_places(cast, event)
    now.move_to(UNDER_WAY)

    actions.let_in(waiting, instead_of=absent, by=cast.organiser)

    assert any("after the cost was shared" in line for line in news_to(cast.organiser)) == is_told


def test_someone_who_came_without_booking_counts_for_no_school_from_outside(cast, event, on_the_day):
    client = on_the_day()

    press(client, client.get(page("add_walk_in", event)), name="Tia Shah", school=cast.far_away.pk)

    assert not event.session.places.exists()
