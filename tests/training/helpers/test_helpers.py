"""A cluster's business manager books training for a small school, and may do nothing else there."""

from datetime import timedelta
from functools import partial

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from accounts.models import User
from clusters.models import HistoryLine, Qualification
from clusters.permissions.people import people_with
from clusters.permissions.roles import roles_of
from clusters.permissions.table import WHO_MAY, Permission, Role
from outbox.models import Email
from tests import factories
from tests.leaving import school_leaves
from tests.pages import press, send, text
from tests.together import overlapping
from tests.training.changing import fresh
from training import actions as courses
from training import home
from training.helpers import actions
from training.places import actions as places
from training.swaps import actions as swaps


@pytest.fixture
def manager(cast):
    """Business manager of the cluster, who works at none of its schools."""
    return cast.of_cluster.cluster_sbm


@pytest.fixture
def ferndale(cast):
    """The membership of a small school, whose head teacher has no business manager."""
    cast.third  # noqa: B018 because the school needs a head teacher
    return cast.cluster.memberships.get(school=cast.ferndale)


@pytest.fixture
def helped(cast, ferndale, manager):
    actions.ask(ferndale, by=cast.third)
    actions.accept(ferndale, by=manager)
    return cast.ferndale


def again(user):
    """`user` as the next request knows them."""
    return User.objects.get(pk=user.pk)


def test_the_head_asks_and_the_business_manager_agrees(cast, ferndale, manager, course, sign_in, told):
    told()
    head, page = sign_in(cast.third), reverse("training:let_book", args=[cast.ferndale.pk])

    send(head, page, post=manager.posts.get().pk)

    assert told() == {manager.email: ["Can you book training for Ferndale Primary School?"]}
    assert not again(manager).has_perm(Permission.PLACE_RESERVE, cast.ferndale)
    (asked,) = home.waiting_for(again(manager))
    assert asked.text == "Book training for Ferndale?"
    assert asked.due_at  # so that it stands among what has a last day
    assert home.waiting_for(cast.outsider) == []
    client = sign_in(manager)
    send(client, asked.url)
    assert again(manager).has_perm(Permission.PLACE_RESERVE, cast.ferndale)
    assert "You book training for" in text(client.get("/training/"))
    assert home.waiting_for(again(manager)) == []
    assert "You book training for" not in text(sign_in(cast.outsider).get("/training/"))


def test_nobody_helps_a_school_that_did_not_ask(cast, ferndale, manager, sign_in):
    page = reverse("training:book_for", args=[ferndale.pk])

    assert "no longer needs this" in text(sign_in(manager).get(page))
    sign_in(manager).post(page)
    assert not fresh(ferndale).training_help_accepted_at


def test_she_reserves_names_and_cancels_for_the_school(cast, helped, manager, course, sign_in):
    client = sign_in(manager)
    shown = client.get(course.get_absolute_url())
    assert "Who is going from Ferndale?" in text(shown)

    names = reverse("training:names", args=[course.pk])
    client.post(f"{names}?school={helped.pk}", {"person_new0": cast.third.pk, "form_key": "1"})

    place = course.places.get()
    assert (place.school, place.person) == (helped, cast.third)
    press(client, client.get(reverse("training:cancel_place", args=[place.pk])))
    assert fresh(place).cancelled_at


def test_she_sees_its_staffs_qualifications(cast, helped, manager, sign_in):
    Qualification.objects.create(user=cast.third, title="First aid", awarded_on="2026-01-01")

    shown = sign_in(manager).get(reverse("training:qualifications", args=[helped.pk]))

    assert "First aid" in text(shown)


MAY = {Permission.PLACE_RESERVE, Permission.PLACE_CANCEL, Permission.COURSE_VIEW}
MAY |= {Permission.QUALIFICATION_VIEW, Permission.QUALIFICATION_RECORD}


def test_it_gives_her_nothing_else_at_the_school_or_in_its_groups(cast, ferndale, manager):
    """Her roles, what she may do, and who counts as the school's people, before and after."""
    other = cast.partnership
    other.memberships.create(school=cast.ferndale, starts_on="2024-09-01")
    rows = [cast.ferndale, cast.cluster, cast.governors, other, *cast.ferndale.posts.all()]

    def facts():
        person = again(manager)
        may = {(row, permission) for row in rows for permission in Permission if person.has_perm(permission, row)}
        return may, roles_of(person).jobs, roles_of(person).budgets, roles_of(person).seats

    may, *own = facts()
    actions.ask(ferndale, by=cast.third)
    actions.accept(ferndale, by=manager)
    may_now, *own_now = facts()

    assert {permission for _, permission in may_now - may} == MAY
    assert own_now == own
    assert {permission for permission, roles in WHO_MAY.items() if Role.HELPER in roles} == MAY
    assert manager not in people_with({Role.COLLEAGUE, Role.HEAD, Role.SBM}, on=cast.ferndale)


@pytest.mark.parametrize("side", ["third", "manager"])
def test_either_side_ends_it(cast, ferndale, helped, manager, sign_in, side):
    person = manager if side == "manager" else cast.third
    page = ["book_for", ferndale.pk] if side == "manager" else ["let_book", helped.pk]

    shown = send(sign_in(person), reverse(f"training:{page[0]}", args=[page[1]]))

    assert "It has ended." in text(shown)
    assert not again(manager).has_perm(Permission.PLACE_RESERVE, helped)


def test_each_school_asks_is_accepted_and_ends_it_by_itself(cast, ferndale, manager):
    memberships = cast.cluster.memberships
    moss_bank = memberships.get(school=cast.moss_bank)
    actions.ask(moss_bank, by=cast.member)
    actions.ask(ferndale, by=cast.third)

    actions.accept(ferndale, by=manager)
    actions.ask(ferndale, by=cast.third)
    assert HistoryLine.objects.filter(text__startswith="asked the business manager").count() == 2
    assert memberships.with_training_help().get() == ferndale

    for _ in range(2):
        actions.end(moss_bank, by=cast.member)
    with pytest.raises(ValidationError, match="no longer needs this"):
        actions.accept(moss_bank, by=manager)
    assert memberships.with_training_help().get() == ferndale
    assert HistoryLine.objects.filter(text__startswith="stopped the business manager").count() == 1


def test_it_ends_when_the_school_leaves_the_group(ferndale, helped, manager):
    ferndale.ends_on = "2026-11-23"
    ferndale.save()

    assert not again(manager).has_perm(Permission.PLACE_RESERVE, helped)


def test_she_still_names_people_on_a_course_of_a_group_that_the_school_has_left(
    cast, helped, manager, opened, on, sign_in
):
    factories.membership(cast.partnership, helped)
    course, other = (opened(on(day), group=cast.partnership, minimum=1, by=cast.lead) for day in (14, 21))
    places.reserve(course, helped, by=cast.third)
    courses.confirm(course, by=cast.lead)
    school_leaves(helped, cast.partnership, by=cast.third)
    client, (to_do,) = sign_in(manager), home.waiting_for(again(manager))

    for url in (to_do.url, course.get_absolute_url()):
        assert "Who is going from Ferndale?" in text(client.get(url))
    assert "can’t reserve more places" in text(client.get(reverse("training:reserve", args=[course.pk])))
    assert list(client.get(reverse("training:list")).context["page"]) == [course]
    assert client.get(other.get_absolute_url()).status_code == 404


def test_whom_it_does_not_concern_needs_no_more_queries(cast, helped, course, django_assert_num_queries):
    places.reserve(course, helped, by=cast.third)
    person = again(cast.sbm)
    roles_of(person)

    with django_assert_num_queries(0):
        assert not person.has_perm(Permission.PLACE_RESERVE, helped)


def test_the_choice_names_every_business_manager_of_the_group(cast, ferndale, manager, sign_in):
    factories.post(cast.lender, cast.cluster, "cluster_sbm")

    form = sign_in(cast.third).get(reverse("training:let_book", args=[cast.ferndale.pk])).context["form"]

    ((_, label),) = form.fields["post"].choices
    assert str(manager) in label
    assert str(cast.lender) in label


def test_agreeing_in_a_second_tab_does_not_end_it(cast, ferndale, manager, sign_in):
    actions.ask(ferndale, by=cast.third)
    client, page = sign_in(manager), reverse("training:book_for", args=[ferndale.pk])

    _, second = (press(client, tab) for tab in [client.get(page), client.get(page)])

    assert "This has changed since you opened the page" in text(second)
    assert again(manager).has_perm(Permission.PLACE_RESERVE, cast.ferndale)


def test_they_hear_of_offers_to_the_school(cast, helped, manager, reserve, emails_to):
    (place,) = reserve(cast.moss_bank)

    swap = swaps.offer(place, helped, by=cast.sbm)

    assert swap.get_absolute_url() in emails_to(manager)[-1].text
    assert swap.get_absolute_url() in [each.url for each in home.waiting_for(again(manager))]


def test_a_business_manager_who_declined_by_mistake_is_asked_again(cast, emails_to, news_to, now):
    manager, membership = cast.of_cluster.cluster_sbm, cast.moss_bank.memberships.get(group=cast.cluster)
    actions.ask(membership, by=cast.member)
    Email.objects.update(state="sent", sent_at=timezone.now())
    now.shift(timedelta(minutes=10))
    actions.end(membership, by=manager)
    actions.ask(membership, by=cast.member)
    assert len(emails_to(manager)) == 2


@pytest.mark.django_db(transaction=True)
def test_two_who_ask_at_once_ask_once(cast, ferndale, manager, emails_to):
    ask = partial(actions.ask, ferndale, by=cast.third)

    overlapping(ask, ask)

    assert HistoryLine.objects.count() == len(emails_to(manager)) == 1


def test_whoever_books_for_a_school_hears_of_new_courses_and_of_its_places(cast, helped, manager, opened, on, told):
    told()
    (place,) = places.reserve(opened(on()), helped, by=cast.third)
    assert len(told()[manager.email]) == 2

    places.cancel(place, by=cast.third)

    assert [line.partition(" cancelled")[0] for line in told()[manager.email]] == [str(helped)]
