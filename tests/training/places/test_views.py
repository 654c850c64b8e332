"""The pages on which schools reserve, fill in and cancel places."""

from datetime import UTC, datetime, timedelta

import pytest
import time_machine
from django.db import connection
from django.urls import reverse

from clusters.permissions.table import Job
from tests import factories
from tests.pages import hidden, pages_in, press, send, submit, text, words
from tests.together import at_once
from tests.training.changing import fresh, name, numbers
from training import actions as courses
from training.places import actions
from training.places.models import Place
from training.sessions import actions as session_actions

page = pages_in("training")


def test_reserving_says_what_it_costs_and_then_what_came_of_it(cast, course, reserve, sign_in):
    reserve(cast.brook_lane, 2)
    client = sign_in(cast.sbm)

    asked = text(client.get(page("reserve", course)))
    done = text(send(client, page("reserve", course), number=2))

    assert "1 place left. If others are quicker, you join the waiting list" in asked
    assert "You can cancel for free until Friday 11 December 2026." in asked
    assert "£500.00" in asked
    assert "Moss Bank Primary School has 1 more place and is on the waiting list for 1." in done
    refused = text(client.get(page("reserve", course)))
    assert "Moss Bank Primary School has all the places it can have: 2. Once the course is confirmed" in refused


def test_nobody_is_asked_who_goes_once_the_course_is_over(cast, course, session, reserve, sign_in, now):
    reserve(cast.moss_bank)
    courses.confirm(course, by=cast.organiser)
    client, url = sign_in(cast.sbm), course.get_absolute_url()

    before = text(client.get(url))
    now.move_to(session.ends_at)

    assert "Who is going from Moss Bank?" in before
    assert "Who is going from Moss Bank?" not in text(client.get(url))


def test_reserving_twice_by_one_page_reserves_once(cast, course, sign_in):
    client = sign_in(cast.sbm)
    typed = hidden(client.get(page("reserve", course))) | {"number": "1"}

    for _ in range(2):
        client.post(page("reserve", course), typed)

    assert numbers(course) == (1, 0)


def test_a_full_course_offers_the_waiting_list(cast, course, reserve, sign_in):
    reserve(cast.brook_lane, 2)
    (place,) = reserve(cast.moss_bank)
    client = sign_in(cast.sbm)

    asked = text(client.get(page("reserve", course)))
    send(client, page("reserve", course), number=1)
    waits = Place.objects.waiting().get()
    leaving = text(client.get(page("cancel_place", waits)))
    cancelling = text(client.get(page("cancel_place", place)))

    assert "The course is full," in asked
    assert "Join the waiting list" in asked
    assert "You’ll lose your place in the queue" in leaving
    assert "Moss Bank is first on the waiting list, so it gets this place back" in cancelling
    theirs = Place.objects.filter(school=cast.brook_lane).first()
    assert "The first school on the waiting list gets it" in text(
        sign_in(cast.organiser).get(page("cancel_place", theirs))
    )


def test_someone_with_two_schools_chooses_one_on_the_courses_page(cast, course, sign_in):
    factories.post(cast.sbm, cast.brook_lane, Job.SBM)
    client, link = sign_in(cast.sbm), f"{page('reserve', course)}?school="

    shown = client.get(page("reserve", course), follow=True)
    client.post(f"{link}{cast.far_away.pk}", {"number": "1"})
    client.post(f"{link}{cast.brook_lane.pk}", {"number": "1"})

    assert f"{link}{cast.brook_lane.pk}" in text(shown)
    assert Place.objects.get().school == cast.brook_lane


def test_two_people_are_named_on_one_form_which_reserves_both_places(cast, course, sign_in):
    client, person = sign_in(cast.sbm), cast.site_manager
    shown = client.get(course.get_absolute_url())
    assert "Who is going from Moss Bank?" in text(shown)
    assert f"{person}, site manager" in text(shown)
    assert "Head teacher, Brook Lane, head teacher" not in text(shown)

    typed = hidden(shown) | {"person_new0": person.pk, "person_new1": "else", "typed_new1": "Sam Fox, cook"}
    answers = [client.post(page("names", course), typed, follow=True) for _ in range(2)]

    assert f"Going: {person}; Sam Fox, cook." in text(answers[0])
    assert [(place.person, place.typed_name, place.job) for place in course.places.order_by("pk")] == [
        (person, "", ""),
        (None, "Sam Fox", "cook"),
    ]


def test_of_several_sessions_each_person_gets_their_own_and_two_can_change_places(cast, opened, on, sign_in):
    course = opened(on(14), on(21, capacity=1))
    first, second = course.sessions.order_by("starts_at")
    client, person = sign_in(cast.sbm), cast.site_manager
    names = {"person_new0": person.pk, "person_new1": cast.member.pk}
    send(client, page("names", course), session_new0=first.pk, session_new1=second.pk, **names)
    one, other = course.places.order_by("pk")
    assert [one.session, other.session] == [first, second]

    sessions = {f"session_{one.pk}": second.pk, f"session_{other.pk}": first.pk}
    send(client, page("names", course), **sessions, **{f"person_{one.pk}": person.pk, f"person_{other.pk}": ""})

    assert [(fresh(place).session, fresh(place).person) for place in (one, other)] == [(second, person), (first, None)]


def test_more_people_can_be_named_than_the_only_session_has_room_for(cast, opened, on, sign_in):
    course = opened(on(capacity=1))
    names = {"person_new0": cast.member.pk, "person_new1": "else", "typed_new1": "Sam Fox"}

    done = send(sign_in(cast.sbm), page("names", course), **names)

    assert "No session has room yet for Sam Fox. Ask the organiser for one." in text(done)
    assert [place.session for place in course.places.order_by("pk")] == [course.sessions.get(), None]


def test_a_session_that_is_chosen_for_too_many_says_how_many_it_takes(cast, opened, on, sign_in):
    course = opened(on(14, capacity=1), on(21))
    small = course.sessions.earliest("starts_at")
    names = {"person_new0": cast.member.pk, "person_new1": cast.sbm.pk}

    refused = send(sign_in(cast.sbm), page("names", course), session_new0=small.pk, session_new1=small.pk, **names)

    assert "has 1 place left. Choose another" in text(refused)


def test_sessions_at_the_same_time_are_told_apart_by_where_they_are(cast, opened, on, sign_in):
    course = opened(on(14), on(14, host_school=cast.moss_bank), on(21))

    shown = words(sign_in(cast.sbm).get(page("names", course)))

    assert "14 January 9am, Hall, Moss Bank Primary School" in shown
    assert "21 January 9am, Hall" not in shown
    assert sign_in(cast.sbm).get(course.get_absolute_url()).text.count("?date=2027-01-14") == 1  # to ask for cover


def test_what_colleagues_name_at_once_is_kept(cast, course, reserve, sign_in):
    first, second = reserve(cast.moss_bank, 2)
    client = sign_in(cast.sbm)
    shown = client.get(page("names", course))
    caretaker = {f"person_{first.pk}": "else", f"typed_{first.pk}": "Caretaker"}
    name(second, typed_name="Cook", by=cast.member)

    press(client, shown, **caretaker)
    assert [fresh(place).who for place in (first, second)] == ["Caretaker", "Cook"]

    asked = press(client, shown, **{f"person_{second.pk}": str(cast.sbm.pk)})
    assert "Someone else changed this while you had it open" in text(asked)
    actions.cancel(second, by=cast.member)
    corrected = press(client, shown, **caretaker | {f"typed_{first.pk}": "Site manager"})
    assert "A place was cancelled while you had this page open" in text(corrected)


def test_nothing_typed_is_lost_when_a_name_is_refused(cast, course, reserve, sign_in):
    reserve(cast.brook_lane, 2)
    client, address = sign_in(cast.sbm), page("names", course)
    typed = {"person_new0": "else", "typed_new0": "Sam Fox, cook", "person_new1": "else"}

    nameless = text(send(client, address, **typed))
    too_many = text(send(client, address, **typed, typed_new1="Ann Lee"))

    assert "Enter who’s going" in nameless
    assert "Places left: 1." in too_many
    assert "Sam Fox, cook" in nameless
    assert "Sam Fox, cook" in too_many
    assert not course.places.of_school(cast.moss_bank).exists()


def test_naming_someone_says_first_that_it_is_too_late_to_cancel_for_free(cast, course, sign_in, now):
    now.move_to(datetime(2026, 12, 12, 9, tzinfo=UTC))
    client = sign_in(cast.sbm)

    for address in (course.get_absolute_url(), page("names", course)):
        assert "too late to cancel for free" in text(client.get(address))


def test_cancelling_says_first_whether_it_costs_anything(cast, reserve, sign_in, now):
    (place,) = reserve(cast.moss_bank)
    client, address = sign_in(cast.sbm), page("cancel_place", place)

    free = text(client.get(address))
    now.move_to(datetime(2026, 12, 12, 9, tzinfo=UTC))
    late = text(client.get(address))
    done = text(send(client, address))

    assert "It costs nothing until Friday 11 December 2026" in free
    assert "Moss Bank pays for it until another school takes it" in late
    assert "The place is cancelled. Moss Bank pays for it until another school takes it." in done


@pytest.mark.django_db(transaction=True)
def test_of_many_who_reserve_the_last_place_at_once_one_has_it_and_the_others_wait(cast, opened, on, sign_in):
    course, clients = opened(on(), maximum=1, minimum=1, places_per_school=1), []
    for _ in range(8):
        school, manager = factories.school(), factories.person()
        factories.membership(cast.cluster, school)
        factories.post(manager, school, Job.SBM)
        clients.append(sign_in(manager))

    answers = at_once(*[lambda each=each: each.post(page("reserve", course), {"number": "1"}) for each in clients])

    assert [answer.status_code for answer in answers] == [302] * 8
    assert numbers(course) == (1, 7)


def test_a_governor_books_and_cancels_their_own_place(cast, sign_in, on, opened):
    governors = factories.governor_group(None, cast.moss_bank, area=cast.ashworth)
    course = opened(on(), group=governors, by=cast.officer)
    client, page = sign_in(cast.governor), course.get_absolute_url()
    assert "Book my place" in text(client.get(page))

    booked = text(send(client, reverse("training:take", args=[course.pk])))
    send(client, reverse("training:take", args=[course.pk]))

    assert "You have a place" in booked
    place = course.places.not_cancelled().get()
    assert (place.person, place.school) == (cast.governor, cast.moss_bank)
    send(client, reverse("training:cancel_place", args=[place.pk]))
    assert not course.places.not_cancelled().exists()


def test_a_governor_who_cancels_late_reads_who_can_send_someone_else(cast, sign_in, on, opened, now):
    course = opened(on(), group=cast.governors, by=cast.officer)
    address = page("cancel_place", actions.take(course, by=cast.governor))
    now.move_to(datetime(2026, 12, 12, 9, tzinfo=UTC))

    assert "Your head teacher or business manager can send someone" in text(sign_in(cast.governor).get(address))
    assert "Someone else can go instead" in text(sign_in(cast.member).get(address))


def test_nobody_cancels_a_colleagues_place_who_does_not_reserve_for_the_school(cast, sign_in, course, reserve):
    (place,) = reserve(cast.moss_bank)

    assert sign_in(cast.governor).get(reverse("training:cancel_place", args=[place.pk])).status_code == 404


def test_whoever_waits_joins_the_list_once_and_takes_the_place_that_comes_free(cast, on, opened):
    governors = factories.governor_group(None, cast.moss_bank, cast.brook_lane, area=cast.ashworth)
    course = opened(on(), group=governors, by=cast.officer, maximum=1, minimum=1, places_per_school=1)
    (taken,) = actions.reserve(course, cast.brook_lane, by=cast.officer)

    assert actions.take(course, by=cast.governor) == actions.take(course, by=cast.governor)
    assert course.places.waiting().count() == 1
    actions.cancel(taken, by=cast.officer)
    assert actions.take(course, by=cast.governor).person == cast.governor


def test_a_governors_place_is_one_of_the_school_they_govern(cast, opened, on, sign_in):
    factories.post(cast.governor, cast.brook_lane, Job.TEACHER)
    course, client = opened(on(), group=cast.governors, by=cast.officer), sign_in(cast.governor)

    shown = client.get(page("take", course))
    press(client, shown)

    assert "The place counts for Moss Bank" in text(shown)
    assert Place.objects.get().school == cast.moss_bank


def test_a_governor_sees_that_they_wait_and_leaves_the_list(cast, opened, on, sign_in):
    course = opened(on(), group=cast.governors, by=cast.officer, minimum=1, maximum=1, places_per_school=1)
    actions.reserve(course, cast.brook_lane, by=cast.organiser)
    courses.confirm(course, by=cast.officer)
    actions.reserve(course, cast.moss_bank, by=cast.sbm)
    client = sign_in(cast.governor)

    assert page("stop_waiting", course) in text(send(client, page("take", course)))
    assert "Book my place" in text(send(client, page("stop_waiting", course)))
    assert "Your school may have the place now" in text(send(client, page("stop_waiting", course)))
    assert [place.asked_by for place in Place.objects.waiting()] == [cast.sbm]


def test_the_price_of_a_place_counts_those_cancelled_too_late(cast, course, reserve, now, sign_in):
    reserve(cast.brook_lane, 2)
    (place,) = reserve(cast.moss_bank)
    now.move_to(datetime(2026, 12, 20, 9, tzinfo=UTC))
    actions.cancel(place, by=cast.sbm)

    for address in (course.get_absolute_url(), page("confirm", course)):
        assert "as things stand today £500.00" in words(sign_in(cast.organiser).get(address))
    now.move_to(datetime(2027, 6, 1, 9, tzinfo=UTC))
    assert "at the expected price £500.00" in words(sign_in(cast.organiser).get(course.get_absolute_url()))


def test_a_day_that_filled_up_meanwhile_is_not_replaced_by_the_other(cast, opened, on, sign_in):
    course, client = opened(on(14), on(21, capacity=1)), sign_in(cast.sbm)
    second, shown = course.sessions.get(capacity=1), client.get(page("names", course))
    actions.reserve(course, cast.brook_lane, session=second, by=cast.organiser)

    refused = press(client, shown, person_new0=str(cast.member.pk), session_new0=str(second.pk))

    assert "This session was cancelled or is full" in text(refused)
    assert not cast.moss_bank.places.exists()


def test_a_day_that_was_cancelled_meanwhile_is_not_replaced_by_the_other(cast, opened, on, sign_in):
    course, client = opened(on(14), on(21, capacity=1)), sign_in(cast.sbm)
    second, shown = course.sessions.get(capacity=1), client.get(page("reserve", course))
    session_actions.cancel_session(second, reason="Ill", by=cast.organiser)

    refused = press(client, shown, number="1", session=str(second.pk))

    assert "This session was cancelled or has begun" in text(refused)
    assert not cast.moss_bank.places.exists()


def test_a_school_that_left_the_group_does_not_move_up(cast, course, reserve, sign_in):
    reserve(cast.brook_lane, 2)
    (place,) = reserve(cast.moss_bank)
    (waits,) = actions.reserve(course, cast.ferndale, by=cast.third)
    cast.ferndale.memberships.update(ends_on="2026-11-23")

    actions.cancel(place, by=cast.sbm)

    assert fresh(waits).is_waiting
    assert "First in the queue" not in text(sign_in(cast.sbm).get(course.get_absolute_url()))


def test_a_governor_of_two_schools_books_for_the_one_that_has_a_place_left(cast, opened, on, sign_in):
    factories.post(cast.governor, cast.brook_lane, "governor")
    course = opened(on(), group=cast.governors, by=cast.officer, places_per_school=1)
    actions.reserve(course, cast.brook_lane, by=cast.organiser)

    submit(sign_in(cast.governor), "training:take", course.pk)

    assert course.places.get(person=cast.governor).school == cast.moss_bank


def test_a_date_without_a_person_reserves_no_place(cast, opened, on, sign_in):
    course = opened(on(14), on(21))

    send(sign_in(cast.sbm), page("names", course), session_new0=course.sessions.first().pk)

    assert not course.places.exists()


def test_a_course_that_is_under_way_offers_no_places(cast, course, session, sign_in):
    with time_machine.travel(session.starts_at + timedelta(minutes=5)):
        client = sign_in(cast.sbm)

        assert "To reserve a place" not in text(client.get(course.get_absolute_url()))
        assert "Every session of this course has begun" in text(client.get(page("reserve", course)))


@pytest.mark.parametrize(("view", "who"), [("reserve", "sbm"), ("take", "governor")])
def test_joining_the_waiting_list_takes_no_place_that_has_come_free(cast, opened, on, sign_in, view, who):
    group = cast.governors if view == "take" else cast.cluster
    course = opened(on(), group=group, by=cast.officer, places_per_school=3)
    place, *_ = actions.reserve(course, cast.brook_lane, number=3, by=cast.organiser)
    client = sign_in(getattr(cast, who))
    old = client.get(page(view, course))
    actions.cancel(place, by=cast.organiser)

    again = press(client, old, number=1)

    assert numbers(course) == (2, 0)
    assert "A place has just come free" in words(again)
    press(client, again)
    assert numbers(course) == (3, 0)


def test_a_school_joins_the_waiting_list_if_others_were_quicker(cast, course, reserve, sign_in):
    client = sign_in(cast.sbm)
    old = client.get(page("reserve", course))
    reserve(cast.brook_lane, 2)
    reserve(cast.moss_bank)

    press(client, old, number=1)

    assert numbers(course) == (3, 1)


def test_cancelling_a_free_course_late_costs_only_if_it_gets_a_cost(cast, opened, on, sign_in, now, news_to):
    course = opened(on(), net_pence=0, vat_pence=0)
    (place,) = actions.reserve(course, cast.moss_bank, by=cast.sbm)
    assert "If there is one, your school pays for a place cancelled after Friday 11" in course.terms_of_cancelling
    now.move_to(datetime(2026, 12, 12, 9, tzinfo=UTC))
    client = sign_in(cast.sbm)

    asked = client.get(page("cancel_place", place))
    done = press(client, asked)

    assert "No cost is expected. If there is one, your school pays even if you cancel" in words(done)
    for said in words(asked), words(done), news_to(cast.member)[-1]:
        assert "takes it, but only if the course turns out to have a cost" in said


@pytest.mark.parametrize(("view", "who"), [("reserve", "sbm"), ("take", "governor")])
def test_joining_the_waiting_list_takes_no_place_that_comes_free_at_that_moment(cast, opened, on, sign_in, view, who):
    course = opened(on(), group=cast.governors if view == "take" else cast.cluster, by=cast.officer, maximum=2)
    place, _ = actions.reserve(course, cast.brook_lane, number=2, by=cast.organiser)
    client, to_cancel = sign_in(getattr(cast, who)), [place]

    def cancel_before_the_lock(execute, sql, *args):
        if to_cancel and "training_course" in sql and "UPDATE" in sql:
            actions.cancel(to_cancel.pop(), by=cast.organiser)
        return execute(sql, *args)

    with connection.execute_wrapper(cancel_before_the_lock):
        again = press(client, client.get(page(view, course)), number=1)

    assert not course.places.of_school(cast.moss_bank).exists()
    assert "A place has just come free" in words(again)


def test_a_course_for_one_person_has_1_place(cast, opened, on, sign_in):
    course = opened(on(), minimum=1, maximum=1, places_per_school=1)

    assert "0 of 1 place taken" in words(sign_in(cast.sbm).get(course.get_absolute_url()))


def test_the_form_shows_the_only_date_that_has_room(cast, opened, on, sign_in):
    course = opened(on(14, capacity=1), on(21))
    actions.reserve(course, cast.brook_lane, number=1, session=course.sessions.get(capacity=1), by=cast.organiser)

    assert "Session for place 1 Thursday 21 January" in words(sign_in(cast.sbm).get(page("names", course)))


def test_a_school_that_waits_is_offered_another_place(cast, opened, on, sign_in):
    course = opened(on(), maximum=2)
    actions.reserve(course, cast.brook_lane, number=2, by=cast.organiser)
    actions.reserve(course, cast.moss_bank, number=1, by=cast.sbm)

    shown = text(sign_in(cast.sbm).get(course.get_absolute_url()))

    assert "Join the waiting list" not in shown
    assert "Need another place?" in shown
    assert "Ask for another place" in shown


def test_after_naming_one_more_the_page_lists_everyone_who_is_going(cast, course, sign_in):
    client = sign_in(cast.sbm)
    press(client, client.get(page("names", course)), person_new0="else", typed_new0="Sam Fox")
    form = client.get(page("names", course))
    (empty,) = [key for key in form.context["form"].places if key.startswith("new")]

    saved = press(client, form, **{f"person_{empty}": "else", f"typed_{empty}": "Ann Lee"})

    assert "Saved. Going: Sam Fox; Ann Lee." in text(saved)


def test_no_place_is_reserved_in_the_session_of_another_course(cast, course, opened, on, sign_in):
    foreign = opened(on(host_school=cast.far_away), group=cast.foreign_cluster, by=cast.outsider).sessions.get()

    send(sign_in(cast.sbm), page("reserve", course), number=1, session=foreign.pk)

    assert not Place.objects.exists()


def test_a_school_neither_reads_nor_reserves_the_places_of_another(cast, course, reserve, sign_in):
    name(reserve(cast.brook_lane)[0], typed_name="Jo Hill", by=cast.organiser)
    client, theirs = sign_in(cast.sbm), f"?school={cast.brook_lane.pk}"

    send(client, page("reserve", course) + theirs, number=1)

    assert Place.objects.count() == 1
    for address in (course.get_absolute_url(), page("names", course)):
        assert "Jo Hill" not in text(client.get(address + theirs, follow=True))
