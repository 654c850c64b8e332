"""Schools swap places on a course: nothing changes until the other one accepts."""

from datetime import timedelta
from functools import partial

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from tests import factories
from tests.closing import converts
from tests.pages import send, text, words
from tests.together import at_once
from tests.training.changing import change, change_session, fresh, name, numbers
from training import actions as courses
from training import home
from training.models import Place, Swap
from training.places import actions as places
from training.swaps import actions


@pytest.fixture
def course(opened, on):
    """One given on 14 and on 21 January, with places for everyone."""
    return opened(on(14), on(21), maximum=9)


@pytest.fixture
def days(course):
    return list(course.sessions.order_by("starts_at"))


@pytest.fixture
def ours(cast, course, days, reserve):
    """The place of Moss Bank's site manager on the first day."""
    (place,) = reserve(cast.moss_bank, session=days[0])
    return name(place, person=cast.site_manager, by=cast.sbm)


@pytest.fixture
def theirs(cast, course, days, reserve):
    """The place of Brook Lane's cook on the second."""
    (place,) = reserve(cast.brook_lane, session=days[1])
    return name(place, typed_name="Cook", by=cast.organiser)


def test_two_schools_swap_days_once_the_other_accepts(cast, course, days, ours, theirs, sign_in, told):
    courses.confirm(course, by=cast.organiser)
    told()
    sbm, organiser = sign_in(cast.sbm), sign_in(cast.organiser)

    ask = reverse("training:swap_days", args=[ours.pk])
    assert "Each school pays as before" in text(sbm.get(ask))
    send(sbm, ask, chosen=f"{cast.brook_lane.pk}-{days[1].pk}")
    swap = Swap.objects.get()
    assert told() == {cast.organiser.email: ["Moss Bank asks Brook Lane to swap days: Managing safely"]}
    assert [fresh(place).session for place in (ours, theirs)] == days
    assert "Moss Bank asks Brook Lane to swap days" in text(organiser.get(course.get_absolute_url()))

    send(organiser, swap.get_absolute_url(), place=theirs.pk)

    assert [fresh(place).session for place in (ours, theirs)] == days[::-1]
    assert [fresh(place).who for place in (ours, theirs)] == [str(cast.site_manager), "Cook"]
    news = told()
    assert news[cast.sbm.email] == ["Days swapped: Managing safely"]
    subjects = [subject.partition(":")[0] for subject in news[cast.site_manager.email]]
    assert subjects == ["You’re in another session now", "Your place"]
    assert "accepted this on" in text(organiser.get(swap.get_absolute_url()))


def test_a_place_is_given_to_a_school_that_then_pays_and_says_who_goes(cast, course, ours, theirs, sign_in):
    give = reverse("training:give_place", args=[ours.pk])
    sbm, organiser = sign_in(cast.sbm), sign_in(cast.organiser)
    assert "They pay for it: £750.00 as things stand today" in text(sbm.get(give))

    send(sbm, give, chosen=f"{cast.brook_lane.pk}-")
    swap = Swap.objects.get()
    assert "Brook Lane Primary School pays for it: £750.00" in text(organiser.get(swap.get_absolute_url()))
    assert fresh(ours).school == cast.moss_bank
    send(organiser, swap.get_absolute_url())

    assert (fresh(ours).school, fresh(ours).who) == (cast.brook_lane, "")
    assert numbers(course) == (2, 0)


def test_only_the_school_that_was_asked_accepts(cast, ours, theirs, sign_in):
    swap = actions.offer(ours, cast.brook_lane, by=cast.sbm)
    assert actions.offer(ours, cast.brook_lane, by=cast.sbm) == swap

    shown = send(sign_in(cast.sbm), swap.get_absolute_url())

    assert "The offer has been withdrawn." in text(shown)
    assert fresh(ours).school == cast.moss_bank
    with pytest.raises(ValidationError, match="declined or withdrawn"):
        actions.accept(swap, by=cast.organiser)


def test_an_offer_ends_when_the_place_changes_or_its_session_begins(cast, course, days, ours, theirs, now):
    for_good, for_a_day = (actions.offer(ours, cast.brook_lane, session=day, by=cast.sbm) for day in (None, days[1]))
    assert Swap.objects.open().count() == 2

    name(ours, person=None, typed_name="Someone else", by=cast.sbm)

    assert not Swap.objects.open().exists()
    for swap in (for_good, for_a_day):
        with pytest.raises(ValidationError, match="has changed or cancelled this place since"):
            actions.accept(swap, own=theirs, by=cast.organiser)
    late = actions.offer(ours, cast.brook_lane, by=cast.sbm)
    now.move_to(days[0].starts_at)
    assert not Swap.objects.open().exists()
    with pytest.raises(ValidationError, match="has begun"):
        actions.accept(late, by=cast.organiser)


def test_what_cannot_be_offered(cast, course, days, ours, theirs, reserve):
    for school in cast.far_away, cast.moss_bank:
        with pytest.raises(ValidationError, match="Choose another school of North cluster"):
            actions.offer(ours, school, by=cast.sbm)
    with pytest.raises(ValidationError, match="has no place on Thursday 14 January 2027 any more"):
        actions.offer(ours, cast.brook_lane, session=days[0], by=cast.sbm)
    swap = actions.offer(ours, cast.brook_lane, by=cast.sbm)
    reserve(cast.brook_lane)
    with pytest.raises(ValidationError, match="has all the places it can have"):
        actions.offer(ours, cast.brook_lane, by=cast.sbm)
    with pytest.raises(ValidationError, match="can reserve no more: each school can have 2"):
        actions.accept(swap, by=cast.organiser)


def test_no_place_is_offered_to_an_academy_that_has_its_places_under_its_old_name(cast, theirs, reserve, now, sign_in):
    reserve(cast.moss_bank, 2)
    academy = converts(cast.moss_bank, by=cast.officer)
    now.move_to("2026-11-25T10:00Z")
    assert academy in theirs.course.schools()
    with pytest.raises(ValidationError, match="can reserve no more"):
        reserve(academy)

    page = sign_in(cast.organiser).get(reverse("training:give_place", args=[theirs.pk]))

    assert academy.name not in text(page)
    with pytest.raises(ValidationError, match="has all the places it can have"):
        actions.offer(theirs, academy, by=cast.organiser)


def test_nobody_is_passed_over_who_waits_for_a_place(cast, opened, on):
    course = opened(on(), maximum=2, places_per_school=2)
    place, _ = places.reserve(course, cast.moss_bank, number=2, by=cast.sbm)
    places.reserve(course, cast.brook_lane, by=cast.organiser)

    with pytest.raises(ValidationError, match="Schools are waiting for a place"):
        actions.offer(place, cast.brook_lane, by=cast.sbm)


def test_nobody_is_passed_over_who_waits_since_a_place_was_offered(cast, opened, on):
    course = opened(on(), maximum=2)
    place, _ = places.reserve(course, cast.moss_bank, number=2, by=cast.sbm)
    swap = actions.offer(place, cast.brook_lane, by=cast.sbm)
    places.reserve(course, cast.ferndale, by=cast.third)

    with pytest.raises(ValidationError, match="Schools are waiting for a place, so you can no longer take this one"):
        actions.accept(swap, by=cast.organiser)


def test_days_are_swapped_while_schools_wait_and_whatever_the_other_school_has(
    cast, course, days, ours, theirs, reserve
):
    (other_day,) = reserve(cast.brook_lane, session=days[0])
    change(course, maximum=3, by=cast.organiser)
    (waiting,) = reserve(cast.moss_bank)
    with pytest.raises(ValidationError, match="is on the waiting list"):
        actions.offer(waiting, cast.brook_lane, by=cast.sbm)

    swap = actions.offer(ours, cast.brook_lane, session=days[1], by=cast.sbm)
    with pytest.raises(ValidationError, match="Choose one of your places"):
        actions.accept(swap, own=other_day, by=cast.organiser)
    actions.accept(swap, own=theirs, by=cast.organiser)

    assert fresh(ours).session == days[1]


def test_a_school_that_left_the_group_takes_no_place(cast, ours):
    swap = actions.offer(ours, cast.ferndale, by=cast.sbm)
    cast.cluster.memberships.filter(school=cast.ferndale).update(ends_on="2026-11-23")

    with pytest.raises(ValidationError, match="no longer in North cluster"):
        actions.accept(swap, by=cast.third)


@pytest.mark.django_db(transaction=True)
def test_of_two_schools_that_accept_at_once_one_gets_the_place(cast, course, ours):
    cast.third  # noqa: B018 because both threads need the same
    offers = [actions.offer(ours, school, by=cast.sbm) for school in (cast.brook_lane, cast.ferndale)]

    outcomes = at_once(*[lambda swap=swap: actions.accept(swap, by=cast.organiser) for swap in offers])

    assert sorted(type(outcome).__name__ for outcome in outcomes) == ["Swap", "ValidationError"]
    assert Place.objects.get().school in (cast.brook_lane, cast.ferndale)


def test_an_offer_waits_on_the_other_schools_home_page(cast, ours):
    swap = actions.offer(ours, to_school=cast.brook_lane, by=cast.sbm)

    def waits_for(user):
        return swap.get_absolute_url() in [thing.url for thing in home.waiting_for(user)]

    assert (waits_for(cast.organiser), waits_for(cast.sbm)) == (True, False)


def test_an_offer_ends_when_one_of_its_days_moves(cast, days, ours, theirs, on):
    swap, later = actions.offer(ours, cast.brook_lane, session=days[1], by=cast.sbm), on(28)

    change_session(days[1], starts_at=later.starts_at, ends_at=later.ends_at, by=cast.organiser)

    with pytest.raises(ValidationError, match="or a session changed"):
        actions.accept(swap, own=theirs, by=cast.organiser)


def test_a_school_that_has_cancelled_its_own_place_can_still_decline(cast, days, ours, theirs, sign_in):
    swap = actions.offer(ours, cast.brook_lane, session=days[1], by=cast.sbm)
    places.cancel(theirs, by=cast.organiser)

    assert "You declined." in text(send(sign_in(cast.organiser), swap.get_absolute_url()))
    assert not Swap.objects.open().exists()


def test_the_offer_of_the_only_place_can_be_opened_after_that_was_cancelled(cast, reserve, sign_in):
    (place,) = reserve(cast.moss_bank)
    swap = actions.offer(place, cast.brook_lane, by=cast.sbm)
    places.cancel(place, by=cast.sbm)

    assert sign_in(cast.organiser).get(swap.get_absolute_url()).context["refusal"]


def test_a_refused_swap_names_nobody_of_the_other_school(cast, days, ours, theirs, opened, on, sign_in):
    swap = actions.offer(ours, cast.brook_lane, session=days[1], by=cast.sbm)
    other = opened(on(21), title="First aid")
    (place,) = places.reserve(other, cast.moss_bank, session=other.sessions.get(), by=cast.sbm)
    name(place, person=cast.site_manager, by=cast.sbm)

    page = text(send(sign_in(cast.organiser), swap.get_absolute_url(), place=theirs.pk))

    assert "Moss Bank Primary School can no longer come on that day" in page
    assert str(cast.site_manager) not in page
    assert [fresh(place).session for place in (ours, theirs)] == days


def test_a_refused_swap_does_not_say_who_has_left_the_other_school(cast, days, ours, theirs, sign_in):
    swap = actions.offer(ours, cast.brook_lane, session=days[1], by=cast.sbm)
    cast.site_manager.posts.update(ends_on=timezone.localdate())

    page = text(send(sign_in(cast.organiser), swap.get_absolute_url(), place=theirs.pk))

    assert "Moss Bank Primary School can no longer come on that day" in page
    assert str(cast.site_manager) not in page


@pytest.mark.parametrize("is_for_good", [False, True])
def test_who_accepts_a_swap_does_not_learn_whom_the_other_school_named(cast, opened, on, sign_in, is_for_good):
    course = opened(on(14), on(21), maximum=9)
    first, second = course.sessions.order_by("starts_at")
    teacher = factories.post(factories.person("tess@mossbank.example", "Tess Quill"), cast.moss_bank, "teacher").user
    (ours,) = places.reserve(course, cast.moss_bank, session=first, by=cast.sbm)
    ours = name(ours, person=teacher, by=cast.sbm)
    (theirs,) = places.reserve(course, cast.brook_lane, session=second, by=cast.lender)
    courses.confirm(course, by=cast.organiser)
    swap = actions.offer(ours, cast.brook_lane, session=None if is_for_good else second, by=cast.sbm)
    client = sign_in(cast.lender)
    assert all("Tess Quill" not in words(client.get(each.get_absolute_url())) for each in (course, swap))
    send(client, swap.get_absolute_url(), place=theirs.pk)
    swap.refresh_from_db()
    assert swap.accepted_at

    assert "Tess Quill" not in words(client.get(reverse("outbox:sent")))


def test_an_accepted_swap_is_neither_repeated_nor_withdrawn(cast, days, ours, theirs):
    swap = actions.offer(ours, cast.brook_lane, session=days[1], by=cast.sbm)

    actions.accept(swap, own=theirs, by=cast.organiser)
    actions.accept(swap, own=theirs, by=cast.organiser)

    with pytest.raises(ValidationError, match="accepted this on"):
        actions.end(swap, by=cast.sbm)
    assert [fresh(place).session for place in (ours, theirs)] == days[::-1]


def test_taking_back_a_swap_leaves_that_of_another_school(cast, days, ours, theirs):
    swap = actions.offer(ours, cast.brook_lane, session=days[1], by=cast.sbm)
    other = actions.offer(theirs, cast.moss_bank, session=days[0], by=cast.organiser)

    actions.end(swap, by=cast.sbm)

    assert Swap.objects.get(ended_at=None) == other


def test_swapping_is_offered_when_the_other_day_is_full(cast, course, ours, theirs, sign_in):
    course.sessions.update(capacity=1)

    assert "Swap days" in text(sign_in(cast.sbm).get(course.get_absolute_url()))


def test_who_offers_a_place_learns_that_nobody_there_gets_the_email(cast, ours, sign_in):
    page = send(sign_in(cast.sbm), reverse("training:give_place", args=[ours.pk]), chosen=f"{cast.ferndale.pk}-")

    assert "Ferndale hasn’t signed up yet, so we can’t email them" in text(page)
    form = sign_in(cast.sbm).get(reverse("training:give_place", args=[ours.pk]))
    assert "They get an email if they’ve signed up" in text(form)


def test_a_place_without_a_session_stays_once_the_last_one_has_begun(cast, course, days, reserve, now, sign_in):
    (place,) = reserve(cast.moss_bank)
    swap = actions.offer(place, cast.brook_lane, by=cast.sbm)
    now.move_to(days[0].ends_at)
    assert list(Swap.objects.open()) == [swap]

    now.move_to(days[1].ends_at)

    assert not Swap.objects.open().exists()
    assert "Give away" not in text(sign_in(cast.sbm).get(course.get_absolute_url()))
    with pytest.raises(ValidationError, match="Every session of this course has begun"):
        actions.accept(swap, by=cast.organiser)
    with pytest.raises(ValidationError, match="Every session of this course has begun"):
        actions.offer(place, cast.brook_lane, by=cast.sbm)


def test_a_school_reads_what_it_would_pay_for_before_it_takes_a_place(cast, days, ours, theirs, now, sign_in):
    now.move_to(days[0].starts_at - timedelta(days=2))
    places.cancel(theirs, by=cast.organiser)

    page = text(sign_in(cast.organiser).get(actions.offer(ours, cast.brook_lane, by=cast.sbm).get_absolute_url()))

    assert "It’s too late to cancel for free" in page
    assert f"{cast.brook_lane} also still pays for the place that it cancelled late" in page


@pytest.mark.parametrize(
    ("step", "line"),
    [
        ("swap", "Your session is now: Thursday 21 January 2027, 9am to 4pm"),
        ("give", "Your school gave your place to Brook Lane Primary School"),
        ("rename", "Your school has taken your name off your place"),
        ("cancel", "You’re no longer going: your school cancelled the place"),
    ],
)
@pytest.mark.parametrize("booked_it", [True, False])
def test_whoever_booked_their_own_place_hears_of_changes_before_the_course_is_confirmed(
    cast, days, ours, theirs, news_to, step, line, booked_it
):
    if booked_it:
        Place.objects.filter(pk=ours.pk).update(asked_by=cast.site_manager)
    offer = partial(actions.offer, ours, cast.brook_lane, by=cast.sbm)
    steps = {
        "swap": lambda: actions.accept(offer(session=days[1]), own=theirs, by=cast.organiser),
        "give": lambda: actions.accept(offer(), by=cast.organiser),
        "rename": lambda: name(ours, person=None, typed_name="Cook", by=cast.sbm),
        "cancel": lambda: places.cancel(ours, by=cast.sbm),
    }

    steps[step]()

    assert news_to(cast.site_manager) == ([f"Managing safely: {line}"] if booked_it else [])


def test_whoever_is_named_again_does_not_read_that_they_lost_their_place(cast, ours, news_to):
    Place.objects.filter(pk=ours.pk).update(asked_by=cast.site_manager)

    name(name(ours, person=None, by=cast.sbm), person=cast.site_manager, by=cast.sbm)

    assert news_to(cast.site_manager) == [f"Managing safely: Your session is now: {ours.session}"]


def test_an_offer_is_listed_neither_for_other_schools_nor_on_other_courses(cast, ours, opened, on, sign_in):
    swap = actions.offer(ours, cast.brook_lane, session=None, by=cast.sbm)
    other = opened(on(28), title="Ladders")
    link, listing = swap.get_absolute_url(), reverse("training:list")

    assert [link in text(sign_in(user).get(listing)) for user in (cast.organiser, cast.third)] == [True, False]
    assert link not in text(sign_in(cast.organiser).get(other.get_absolute_url()))


def test_a_school_cannot_give_the_place_of_a_third_in_return(cast, course, days, ours, theirs, sign_in):
    (place,) = places.reserve(course, cast.ferndale, session=days[1], by=cast.third)
    swap = actions.offer(ours, cast.brook_lane, session=days[1], by=cast.sbm)

    send(sign_in(cast.organiser), swap.get_absolute_url(), place=place.pk)

    assert fresh(place).session == days[1]
