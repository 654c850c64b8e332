"""When one school follows another: memberships move when a person says so, on the day the register gives."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from clusters import actions as groups
from clusters.models import HistoryLine, Membership, Post, School, Succession
from clusters.people import actions as people
from clusters.successions import actions
from outbox.models import Email
from tests import factories
from tests.closing import converts, follows
from tests.clusters.conftest import AUTUMN, SUMMER
from tests.together import at_once

BOTH_GROUPS = [("North cluster", AUTUMN, None), ("North governors", AUTUMN, None)]


def periods(school):
    """(group, from, until) of each membership of `school`."""
    return sorted(Membership.objects.filter(school=school).values_list("group__name", "starts_on", "ends_on"))


def test_confirming_moves_memberships_on_the_day_the_new_school_opened(old, academy, cast):
    succession = follows(academy, old)

    actions.confirm(succession, by=cast.officer)

    began = date(2024, 9, 1)
    assert periods(old) == [("North cluster", began, AUTUMN), ("North governors", began, AUTUMN)]
    assert periods(academy) == BOTH_GROUPS
    assert not academy.posts.exists()
    assert HistoryLine.objects.filter(group=cast.cluster).count() == 2
    with pytest.raises(ValidationError, match="already decided this"):
        actions.confirm(succession, by=cast.officer)


def test_people_who_were_ticked_are_invited_to_the_same_posts(old, academy, cast):
    spring = date(2027, 4, 1)
    cast.governor.posts.update(ends_on=spring)
    cast.sbm.posts.update(ends_on=SUMMER)
    factories.post(factories.person(), academy, "governor")

    actions.confirm(follows(academy, old), people=old.posts.all(), by=cast.officer)

    offered = Post.objects.offered().filter(school=academy).values_list("user", "job", "starts_on", "ends_on")
    assert set(offered) == {(cast.member.pk, "head", AUTUMN, None), (cast.governor.pk, "governor", AUTUMN, spring)}
    assert not Post.objects.filter(school=old, ends_on=None).exists()


def test_closed_schools_on_the_way_are_passed_over(old, cast):
    between = factories.school("Between", status="closed", closes_on="2026-12-31", opened_on=AUTUMN)
    last = factories.school("Last", opened_on=date(2027, 1, 1))
    succession = follows(between, old)
    follows(last, between)
    unrelated = follows(factories.school(), cast.brook_lane).successor

    actions.confirm(succession, by=cast.officer)

    assert periods(between) == []
    assert [period[1:] for period in periods(last)] == [(date(2027, 1, 1), None)] * 2
    assert periods(unrelated) == []


def test_a_circle_of_closed_schools_ends(old, cast):
    other = factories.school("Other", status="closed", closes_on=SUMMER)
    succession = follows(other, old)
    follows(old, other)

    with pytest.raises(ValidationError, match="Other has closed, and no open school follows it"):
        actions.confirm(succession, by=cast.officer)


def test_a_split_gives_the_groups_to_each_school_from_its_own_day(old, academy, cast):
    later = factories.school("Moss Bank Juniors", opened_on=date(2026, 10, 1))
    for successor in (later, academy):
        actions.confirm(follows(successor, old), by=cast.officer)

    assert periods(academy) == BOTH_GROUPS
    assert [period[1:] for period in periods(later)] == [(date(2026, 10, 1), None)] * 2


def test_a_merger_makes_the_new_school_a_member_once(old, academy, cast):
    for predecessor in (old, cast.brook_lane):
        actions.confirm(follows(academy, predecessor), by=cast.officer)

    assert periods(academy) == BOTH_GROUPS
    assert {period[2] for period in periods(cast.brook_lane)} == {AUTUMN}


def test_where_the_register_gives_no_day_someone_enters_it(cast):
    successor = factories.school("No day")
    succession = follows(successor, cast.moss_bank)

    with pytest.raises(ValidationError, match="Enter the day"):
        actions.confirm(succession, by=cast.officer)
    actions.confirm(succession, on=AUTUMN, by=cast.officer)

    assert periods(successor) == BOTH_GROUPS


@pytest.mark.parametrize("opened_on", [date(1990, 9, 1), None])
def test_a_school_that_was_there_before_takes_over_when_the_other_closes(old, cast, opened_on):
    """Not on the day it opened itself: the old school's years in the group stay on record."""
    left = factories.cluster("Left long ago")
    factories.membership(left, old, starts_on="2012-09-01", ends_on="2015-09-01")
    neighbour = factories.school("Neighbour", opened_on=opened_on)

    actions.confirm(follows(neighbour, old), by=cast.officer)

    assert periods(neighbour) == BOTH_GROUPS
    assert {period[1:] for period in periods(old) if "North" in period[0]} == {(date(2024, 9, 1), AUTUMN)}


def test_without_a_closing_date_only_a_new_school_gives_the_day(cast):
    new, older = factories.school(opened_on=AUTUMN), factories.school(opened_on=date(1990, 9, 1))

    days = [
        actions.plan(follows(each, old), by=cast.officer).successors
        for each, old in ((new, cast.moss_bank), (older, cast.ferndale))
    ]

    assert days == [{new: AUTUMN}, {older: None}]


def test_an_end_that_was_planned_goes_with_the_membership(old, academy, cast):
    """Someone took the school out of its groups; its successor doesn't bring it back."""
    spring = date(2027, 4, 1)
    old.memberships.update(ends_on=spring)
    next_year = factories.school("Opens in September", opened_on=date(2027, 9, 1))

    for successor in (next_year, academy):
        actions.confirm(follows(successor, old), by=cast.officer)

    assert periods(next_year) == []
    assert [period[1:] for period in periods(academy)] == [(AUTUMN, spring)] * 2


def test_only_schools_with_groups_or_people_are_proposed(old, academy, cast):
    follows(academy, old)
    assert Succession.objects.with_something_to_move().exists()

    old.memberships.update(ends_on=date(2025, 9, 1))
    assert Succession.objects.with_something_to_move().exists()

    old.posts.update(ends_on=date(2025, 9, 1))
    assert not Succession.objects.with_something_to_move().exists()


def test_dismissing_lets_a_closed_school_leave(old, cast):
    succession = Succession.objects.create(predecessor=old, successor_urn=7)
    with pytest.raises(ValidationError, match="The new school is not in the portal yet"):
        actions.confirm(succession, by=cast.officer)

    actions.dismiss(succession, by=cast.officer)

    assert {period[2] for period in periods(old)} == {AUTUMN}
    with pytest.raises(ValidationError, match="already decided this"):
        actions.confirm(succession, by=cast.officer)


@pytest.mark.django_db(transaction=True)
def test_two_schools_that_merge_are_confirmed_at_once(old, academy, cast):
    successions = [follows(academy, school) for school in (old, cast.brook_lane)]

    outcomes = at_once(*[lambda each=each: actions.confirm(each, by=cast.officer) for each in successions])

    assert outcomes == [None, None]
    assert periods(academy) == BOTH_GROUPS


@pytest.mark.django_db(transaction=True)
def test_confirming_and_taking_out_at_once_leave_no_gap(old, academy, cast):
    succession, membership = follows(academy, old), old.memberships.get(group=cast.cluster)

    at_once(
        lambda: actions.confirm(succession, by=cast.officer),
        lambda: groups.take_out(membership, ends_on=AUTUMN + timedelta(days=200), by=cast.officer),
    )

    membership.refresh_from_db()
    assert (membership.ends_on, academy.memberships.get(group=cast.cluster).starts_on) == (AUTUMN, AUTUMN)


def test_those_who_led_the_old_school_have_time_to_finish_its_business(old, academy, cast):
    actions.confirm(follows(academy, old), people=old.posts.exclude(user=cast.sbm), by=cast.officer)

    ends = dict(old.posts.values_list("user", "ends_on"))
    assert ends[cast.governor.pk] == AUTUMN
    assert ends[cast.member.pk] == ends[cast.sbm.pk] == max(AUTUMN, timezone.localdate()) + timedelta(days=120)


def test_those_who_lead_a_school_that_stays_open_keep_their_posts(old, academy, cast):
    School.objects.filter(pk=old.pk).update(status=School.Status.OPEN, closes_on=None)

    actions.confirm(follows(academy, old), by=cast.officer)

    assert cast.member.posts.get(school=old).ends_on is None


def test_a_split_is_confirmed_once_and_each_school_gets_its_people_for_their_whole_terms(old, academy, cast):
    junior, spring = factories.school("Junior", opened_on=AUTUMN), date(2028, 4, 1)
    cast.governor.posts.update(ends_on=spring)
    first, _ = follows(academy, old), follows(junior, old)

    people = actions.plan(first, by=cast.officer).people.filter(user__in=[cast.governor, cast.member])
    actions.confirm(first, people=people, by=cast.officer)

    for school in (academy, junior):
        assert set(school.posts.values_list("job", "ends_on")) == {("head", None), ("governor", spring)}
    assert not Succession.objects.undecided().exists()


def test_a_school_of_a_split_that_is_imported_later_gets_its_head_without_an_end(old, academy, cast):
    later = Succession.objects.create(predecessor=old, successor_urn=140_000)
    actions.confirm(follows(academy, old), people=old.posts.all(), by=cast.officer)
    later.successor = factories.school("Junior", urn=140_000, opened_on=AUTUMN)
    later.save()

    actions.confirm(later, people=actions.plan(later, by=cast.officer).people, by=cast.officer)

    assert later.successor.posts.get(job="head").ends_on is None


def test_a_school_that_merges_into_a_young_one_stays_until_it_closes(cast):
    School.objects.filter(pk=cast.moss_bank.pk).update(closes_on="2027-08-31")
    young = factories.school("Junior Academy", opened_on=date(2026, 10, 1))

    actions.confirm(follows(young, cast.moss_bank), by=cast.officer)

    assert {ends_on for *_, ends_on in periods(cast.moss_bank)} == {date(2027, 9, 1)}


def test_a_governor_who_moves_across_is_the_same_type_of_governor(old, academy, cast):
    cast.governor.posts.update(category="parent")

    actions.confirm(follows(academy, old), people=old.posts.all(), by=cast.officer)

    assert academy.posts.get(user=cast.governor).category == "parent"


def test_a_governor_who_has_resigned_is_still_leaving_at_the_new_school(old, academy, cast):
    people.end(cast.governor.posts.get(), ends_on=date(2027, 4, 1), by=cast.governor)

    actions.confirm(follows(academy, old), people=old.posts.all(), by=cast.officer)

    assert academy.posts.exclude(notice_at=None).get().user == cast.governor


def test_organisers_hear_which_school_follows_one_of_theirs(cast, news_to):
    converts(cast.moss_bank, by=cast.officer)

    assert "is followed by Moss Bank Academy from 24 November 2026" in news_to(cast.organiser)[0]


def test_the_head_of_a_school_that_takes_in_another_hears_which_groups_it_joins(old, academy, cast, news_to):
    head = factories.post(factories.person(), academy, "head").user
    factories.membership(cast.governors, academy)

    actions.confirm(follows(academy, old), by=cast.officer)

    line = f"Your school takes the place of {old} in North cluster from Tuesday 1 September 2026"
    assert news_to(head) == [f"{academy}: {line}"]


@pytest.mark.parametrize("is_second", [False, True])
def test_that_head_hears_if_the_old_school_was_leaving_a_group(old, academy, cast, news_to, is_second):
    head = factories.post(factories.person(), academy, "head").user
    old.memberships.filter(group=cast.cluster).update(ends_on=date(2027, 4, 1))
    if is_second:
        actions.confirm(follows(academy, cast.brook_lane), by=cast.officer)

    actions.confirm(follows(academy, old), by=cast.officer)

    line = f"{old} was leaving North cluster, so your school’s last day there is Wednesday 31 March 2027"
    assert news_to(head).count(f"{academy}: {line}") == 1


@pytest.mark.parametrize("order", [1, -1])
@pytest.mark.parametrize("notice", [None, date(2027, 4, 1)])
def test_schools_that_merge_on_different_days_are_confirmed_in_either_order(old, cast, order, notice):
    School.objects.filter(pk=cast.brook_lane.pk).update(closes_on=date(2027, 8, 31))
    old.memberships.update(ends_on=notice)
    neighbour = factories.school("Neighbour")

    for school in [old, cast.brook_lane][::order]:
        actions.confirm(follows(neighbour, school), by=cast.officer)

    expected = [(AUTUMN, notice), (date(2027, 9, 1), None)] if notice else [(AUTUMN, None)]
    assert [period[1:] for period in periods(neighbour)] == expected * 2


def test_a_school_that_joins_a_group_by_itself_does_not_leave_it_with_the_old_one(old, academy, cast):
    old.memberships.filter(group=cast.cluster).update(ends_on=date(2027, 4, 1))
    groups.put_in(cast.cluster, [academy], starts_on=date(2027, 1, 1), by=cast.officer)

    actions.confirm(follows(academy, old), by=cast.officer)

    assert periods(academy) == BOTH_GROUPS


@pytest.mark.parametrize(("month", "ends"), [(12, "ends on Monday 30 November"), (11, "ended on Saturday 31 October")])
def test_the_invitation_to_the_academy_says_that_the_old_role_ends(cast, month, ends):
    academy = factories.school("Moss Bank Academy", opened_on=date(2026, month, 1))
    School.objects.filter(pk=cast.moss_bank.pk).update(closes_on=academy.opened_on - timedelta(days=1))
    link = Succession.objects.get(pk=follows(academy, cast.moss_bank).pk)

    actions.confirm(link, people=[cast.governor.posts.get()], by=cast.officer)

    said = Email.objects.get(address=cast.governor.email).text
    assert f"Your role at Moss Bank Primary School {ends} 2026, so accept" in said
    assert "ignore it" not in said
