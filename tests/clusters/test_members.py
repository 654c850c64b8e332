"""Who is in a group follows from memberships and posts."""

import pytest

from clusters import members
from clusters.models import School
from clusters.permissions.table import Job
from tests import factories


def seated(group):
    """{school: the people who sit in `group` for it}."""
    return {school: [post.user for post in posts] for school, posts in members.seated_posts(group).items()}


def test_every_member_school_has_its_seats(cast, django_assert_num_queries):
    lonely = factories.school("Lonely Primary School")
    factories.membership(cast.cluster, lonely)

    with django_assert_num_queries(2):
        found = seated(cast.cluster)

    assert found == {cast.brook_lane: [cast.organiser], lonely: [], cast.moss_bank: [cast.member]}


def test_a_successor_sits_there_from_the_day_the_post_passes(cast):
    cast.member.posts.update(ends_on="2026-01-05")
    successor = factories.person()
    factories.post(successor, cast.moss_bank, starts_on="2026-01-05")

    assert seated(cast.cluster)[cast.moss_bank] == [successor]


def test_seats_and_who_is_told_are_the_same_when_asked_together(cast):
    factories.post(factories.person(joined_at=None, is_active=False), cast.moss_bank)
    factories.post(factories.person(), cast.moss_bank, Job.GOVERNOR, accepted_at=None)
    factories.post(factories.person(is_active=False), cast.brook_lane)
    factories.post(factories.person(), cast.brook_lane, ends_on="2025-01-01")
    factories.post(factories.person(), cast.governors, Job.CLERK)

    for group in (cast.cluster, cast.governors, factories.cluster("Without schools")):
        assert members.seated_and_told(group) == (members.seated_posts(group), list(members.who_is_told(group)))


def test_someone_who_has_not_joined_is_shown_and_not_told(cast):
    invited = factories.person(joined_at=None, is_active=False)
    factories.post(invited, cast.moss_bank)

    assert invited in seated(cast.cluster)[cast.moss_bank]
    assert invited not in members.who_is_told(cast.cluster)


def test_the_people_of_several_groups_are_told_once_each(cast, django_assert_num_queries):
    clerk = factories.person("clerk@ashworth.example", "A clerk")
    factories.post(clerk, cast.foreign_cluster, Job.CLERK)
    factories.post(factories.person(), cast.moss_bank, Job.TEACHER)
    groups = [cast.cluster, cast.governors, cast.foreign_cluster]

    with django_assert_num_queries(1):
        told = list(members.who_is_told(*groups))

    assert told == [clerk, cast.officer, cast.governor, cast.organiser, cast.outsider, cast.member]
    assert set(told) == {person for group in groups for person in members.who_is_told(group)}


def test_officers_are_told_about_governor_groups_only(cast):
    assert cast.officer in members.who_is_told(cast.governors)
    assert cast.officer not in members.who_is_told(cast.cluster)


def test_a_school_that_left_has_no_seat(cast):
    cast.cluster.memberships.filter(school=cast.moss_bank).update(ends_on="2026-01-05")

    assert list(members.member_schools(cast.cluster)) == [cast.brook_lane]
    assert list(members.who_is_told(cast.cluster)) == [cast.organiser]


@pytest.mark.parametrize(
    ("person", "post", "has_head"),
    [
        ({}, {}, True),
        ({"is_active": False}, {}, False),
        ({}, {"starts_on": "2099-09-01"}, False),
        ({}, {"ends_on": "2025-09-01"}, False),
        ({}, {"job": Job.DEPUTY}, False),
    ],
    ids=["joined", "account closed", "begins later", "ended", "deputy"],
)
def test_the_pages_and_the_desk_agree_who_is_without_a_head_teacher(cast, sign_in, person, post, has_head):
    school = factories.school("Led Primary School")
    factories.membership(cast.cluster, school)
    factories.post(factories.person(**person), school, **post)
    officer = sign_in(cast.officer)

    pages = [officer.get(row.get_absolute_url()).content.decode() for row in (school, cast.cluster)]

    assert (school not in School.objects.of_authority(cast.ashworth).without_head()) is has_head
    assert ["No head teacher on record" not in page for page in pages] == [has_head, has_head]
