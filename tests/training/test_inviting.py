"""Several groups are invited to one course: their schools share its places, and one group runs it."""

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from clusters.permissions.table import Job, Permission
from outbox.models import Email
from tests import factories
from tests.pages import confirm, queries, send, text
from tests.training.changing import change_session
from training import actions
from training.models import Course
from training.places import actions as places
from training.places.actions import reserve
from training.sessions import actions as session_actions


@pytest.fixture
def south(cast):
    """A second governor group, of Brook Lane, with a governor who isn't in the first one."""
    cast.governors.memberships.filter(school=cast.brook_lane).delete()
    return factories.governor_group("South governors", cast.brook_lane, area=cast.ashworth)


@pytest.fixture
def governor(cast, south):
    person = factories.person("governor@brooklane.example", "Governor, Brook Lane")
    factories.post(person, cast.brook_lane, Job.GOVERNOR)
    return person


@pytest.fixture
def course(cast, on, opened):
    return opened(on(host_school=cast.moss_bank), group=cast.governors, by=cast.officer)


def test_an_officer_invites_another_group_and_its_governors_book(cast, sign_in, course, south, governor, told):
    told()
    officer, page = sign_in(cast.officer), reverse("training:invite", args=[course.pk])
    assert sign_in(governor).get(course.get_absolute_url()).status_code == 404

    checked = send(officer, page, groups=south.pk)
    assert "Governor, Brook Lane" in text(checked)
    confirm(officer, checked)

    subject = "Managing safely (North governors)"
    assert told() == {
        governor.email: [f"Book your place: {subject}"],
        cast.organiser.email: [f"Reserve places: {subject}"],
    }
    client = sign_in(governor)
    assert "Managing safely" in text(client.get("/training/"))
    send(client, reverse("training:take", args=[course.pk]))
    assert course.places.get().person == governor
    assert "Governor, Brook Lane" in text(officer.get(course.get_absolute_url()))


def test_those_who_hear_late_are_offered_only_sessions_ahead(cast, sign_in, course, south, governor, on, now):
    now.move_to(on(14).starts_at)
    officer, page = sign_in(cast.officer), reverse("training:invite", args=[course.pk])
    assert places.HAS_BEGUN in text(officer.get(page))
    with pytest.raises(ValidationError, match=places.HAS_BEGUN):
        actions.invite(course, [south], by=cast.officer)

    session_actions.add_session(on(21, course=course, host_school=cast.moss_bank), by=cast.officer)
    actions.invite(course, [south], by=cast.officer)

    email = Email.objects.to(governor).get()
    assert "21 January" in email.text
    assert "14 January" not in email.text


def test_schools_that_are_invited_to_a_confirmed_course_read_of_no_limit(cast, course, south, emails_to):
    Course.objects.update(confirmed_at=course.opened_at)

    actions.invite(course, [south], by=cast.officer)

    assert "You can reserve any places that are left" in emails_to(cast.organiser)[-1].text


def test_the_schools_of_all_groups_share_the_places(cast, course, south):
    actions.invite(course, [south], by=cast.officer)

    taken = places.reserve(course, cast.brook_lane, number=2, by=cast.organiser)
    taken += places.reserve(course, cast.moss_bank, number=2, by=cast.sbm)

    assert [place.is_held for place in taken] == [True, True, True, False]


def test_a_governor_isnt_told_to_name_other_people(cast, course, south, emails_to):
    actions.invite(course, [south], by=cast.officer)
    place, _ = places.reserve(course, cast.brook_lane, number=2, by=cast.organiser)
    places.reserve(course, cast.moss_bank, by=cast.sbm)
    places.take(course, by=cast.governor)

    places.cancel(place, by=cast.organiser)
    change_session(course.sessions.get(), room="Library", by=cast.officer)

    for person, books in ((cast.governor, False), (cast.sbm, True)):
        moved_up, changed = emails_to(person)[-2:]
        assert ("you can say who’s going" in moved_up.text) == books
        assert ("choose another session or name someone else" in changed.text) == books


def test_who_runs_an_invited_group_does_not_run_the_course(cast, course, south, governor):
    factories.post(governor, south)
    actions.invite(course, [south], by=cast.officer)
    course = Course.objects.for_guard().get()

    may = {permission for permission in Permission if governor.has_perm(permission, course)}
    assert Permission.COURSE_VIEW in may
    assert not may & {Permission.COURSE_RUN, Permission.COURSE_SEE_PLACES, Permission.INVOICE_DRAFT}


def test_schools_of_an_invited_group_make_no_invoice_of_the_group_that_runs_the_course(cast, sign_in, course, south):
    actions.invite(course, [south], by=cast.officer)
    places.reserve(course, cast.brook_lane, number=1, by=cast.organiser)
    head, page = sign_in(cast.organiser), reverse("training:share_cost", args=[course.pk])

    assert page not in text(head.get(course.get_absolute_url()))
    assert head.get(page).status_code == 403


def test_only_groups_that_one_commissions_courses_for_can_be_invited(cast, sign_in, course):
    far = factories.governor_group("Far governors", cast.far_away, area=cast.elsewhere)
    page = reverse("training:invite", args=[course.pk])

    refused = send(sign_in(cast.officer), page, groups=far.pk)

    assert "There are no other groups you can invite" in text(refused)
    assert course.groups == [cast.governors]


@pytest.mark.parametrize("number", [1, 5])
def test_the_page_of_a_course_takes_few_queries(cast, sign_in, course, governor, number):
    groups = [factories.governor_group(None, cast.brook_lane, area=cast.ashworth) for _ in range(number)]
    actions.invite(course, groups, by=cast.officer)

    assert queries(sign_in(governor), course.get_absolute_url()) == 6


def test_a_group_that_is_invited_to_a_full_course_is_told_of_the_waiting_list(cast, opened, on, emails_to):
    course, school, head = opened(on(), maximum=2), factories.school(area=cast.ashworth), factories.person()
    reserve(course, cast.moss_bank, number=2, by=cast.sbm)
    factories.post(head, school)

    actions.invite(course, [factories.cluster("South cluster", school, area=cast.ashworth)], by=cast.organiser)

    (email,) = emails_to(head)
    assert email.subject.startswith("Join the waiting list")
    assert "You can reserve" not in email.text
