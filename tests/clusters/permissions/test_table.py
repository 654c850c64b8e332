"""Check and filter read the same table: they agree for every person, permission and row."""

from datetime import timedelta
from operator import attrgetter

import pytest
from django.apps import apps
from django.db.models import Value
from django.utils import timezone

from clusters.permissions.roles import roles_of
from clusters.permissions.table import WHO_MAY, Permission
from tests import factories
from tests.matrix.outcomes import PEOPLE as COLUMNS

PEOPLE = ["member", "organiser", "sbm", "governor", "officer", "outsider"]
UNLIKE = list({frozenset(roles): permission for permission, roles in WHO_MAY.items()}.values())
"""One permission for each set of roles: those that the same roles have are asked in the same words."""


@pytest.fixture
def meeting(cast):
    return factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2027-01-14", title="Autumn meeting")


def found(rows, user, permissions):
    """(permission, row) of all that the filter lets `user` do to `rows` of one model, in one query."""
    model, these = type(rows[0]), {"pk__in": [row.pk for row in rows]}
    wheres = [
        model.objects.where(user, may=each).filter(**these).order_by().values_list(Value(each), "pk")
        for each in permissions
    ]
    return set(wheres[0].union(*wheres[1:], all=True).order_by())


@pytest.mark.parametrize("one_in", [4, pytest.param(1, marks=pytest.mark.trial)])
def test_check_and_filter_agree(staged, one_in):
    """For every model that says where its rows hang, with all the rows that the role matrix puts on its stages. Each
    person is asked about one in so many permissions, the next person about the next."""
    names = [name for name in COLUMNS.values() if name != "nobody"]
    people = [(name, attrgetter(name)(staged), UNLIKE[turn % one_in :: one_in]) for turn, name in enumerate(names)]
    rows = {model: list(model.objects.for_guard()) for model in apps.get_models() if hasattr(model, "SCOPE")}

    assert [model.__name__ for model, found in rows.items() if not found] == []
    disagreements = [
        f"{name}, {permission}: {model.__name__} {pk}"
        for name, user, permissions in people
        for model in rows
        for permission, pk in found(rows[model], user, permissions)
        ^ {(permission, row.pk) for permission in permissions for row in rows[model] if user.has_perm(permission, row)}
    ]

    assert disagreements == []


@pytest.mark.parametrize(
    ("who", "may_see", "may_book", "may_cancel", "may_answer"),
    [
        ("member", True, True, False, True),
        ("organiser", True, True, True, True),
        ("sbm", True, False, False, True),
        ("governor", False, False, False, False),
        ("officer", True, True, True, False),
        ("outsider", False, False, False, False),
    ],
)
def test_who_may_do_what_with_a_heads_meeting(cast, meeting, who, may_see, may_book, may_cancel, may_answer):
    user = getattr(cast, who)

    assert user.has_perm(Permission.MEETING_VIEW, meeting) == may_see
    assert user.has_perm(Permission.MEETING_SCHEDULE, cast.cluster) == may_book
    assert user.has_perm(Permission.MEETING_CANCEL, meeting) == may_cancel
    assert user.has_perm(Permission.MEETING_ANSWER, meeting) == may_answer


@pytest.mark.parametrize("who", PEOPLE)
def test_roles_take_one_query(cast, who, django_assert_max_num_queries):
    user = getattr(cast, who)

    with django_assert_max_num_queries(1):
        roles_of(user)
    with django_assert_max_num_queries(1):
        user.has_perm(Permission.GROUP_VIEW, cast.cluster)


@pytest.mark.parametrize(
    ("periods", "is_closed", "is_in"),
    [
        ([(0, 1)], False, True),
        ([(1, 9)], False, False),
        ([(-9, 0)], False, False),
        ([(-9, -5), (-2, 9)], False, True),
        ([(-9, -5), (2, 9)], False, False),
        ([(-9, 9)], True, False),
    ],
)
def test_a_head_is_in_a_group_only_while_it_is_open_and_their_school_is_in_it(cast, periods, is_closed, is_in):
    group, today = factories.partnership(closed_at=timezone.now() if is_closed else None), timezone.localdate()
    for starts, ends in periods:
        factories.membership(group, cast.moss_bank, today + timedelta(starts), ends_on=today + timedelta(ends))

    assert cast.member.has_perm(Permission.MEETING_VIEW, group) == is_in


def test_a_post_that_ended_gives_nothing(cast):
    cast.member.posts.update(ends_on="2025-08-31")

    assert not cast.member.has_perm(Permission.GROUP_VIEW, cast.cluster)
