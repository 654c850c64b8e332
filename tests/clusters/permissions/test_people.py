"""Who has a role on something is what the roles of each person say."""

from operator import attrgetter

import pytest
from django.apps import apps
from django.utils import timezone

from accounts.models import User
from clusters.models import Group
from clusters.permissions.people import people_with
from clusters.permissions.roles import roles_of
from clusters.permissions.scope import ONLOOKERS
from clusters.permissions.table import MONEY_MANAGERS, Role
from tests.matrix.outcomes import PEOPLE


@pytest.mark.parametrize("groups_have_closed", [False, True])
def test_both_directions_agree(staged, groups_have_closed):
    if groups_have_closed:
        Group.objects.active().update(closed_at=timezone.now())
    known = [attrgetter(name)(staged).pk for name in PEOPLE.values() if name != "nobody"]
    people = set(User.objects.filter(pk__in=known))  # whose roles nobody has worked out yet
    rows = [model.objects.for_guard().first() for model in apps.get_models() if hasattr(model, "SCOPE")]

    disagreements = [
        f"{role} on {type(row).__name__}: {person}"
        for row in rows
        for role in set(Role) - ONLOOKERS
        for person in (people & set(people_with({role}, on=row)))
        ^ {person for person in people if role in row.SCOPE.roles_on(row, roles_of(person))}
    ]

    assert disagreements == []


def test_it_takes_one_query_and_names_everyone_once(cast, django_assert_num_queries):
    with django_assert_num_queries(1):
        assert list(people_with(MONEY_MANAGERS | {Role.MEMBER}, on=cast.cluster)) == [cast.organiser, cast.member]


def test_nobody_lists_those_who_only_look_on(cast):
    with pytest.raises(ValueError, match="look on"):
        people_with({Role.READER}, on=cast.cluster)
