"""A school that splits and stays open, and a chain of schools that is confirmed from its end."""

from datetime import UTC, date, datetime, timedelta

import pytest
from django.db import transaction

from clusters.models import School, SchoolInvitation, Succession
from clusters.successions import actions, register
from meetings.attendance.register import asked_afterwards
from tests import factories
from tests.closing import follows
from tests.clusters.conftest import AUTUMN
from tests.clusters.successions.test_actions import BOTH_GROUPS, periods
from tests.pages import send, words

NEXT_AUTUMN = date(2027, 9, 1)


def splits_from(school, successor):
    link = follows(successor, school)
    link.link_type = "Successor - Split School"
    link.save()
    return link


def test_a_school_that_splits_and_stays_open_stays_in_its_groups(academy, cast, sign_in, news_to):
    head, before = factories.post(factories.person(), academy, "head").user, periods(cast.moss_bank)
    client, page = sign_in(cast.officer), splits_from(cast.moss_bank, academy).get_absolute_url()
    shown = words(client.get(page))

    confirmed = words(send(client, page))

    assert (periods(cast.moss_bank), periods(academy)) == (before, BOTH_GROUPS)
    assert f"Does {academy} split from {cast.moss_bank}?" in shown
    assert f"The register says that {cast.moss_bank} stays open, so it stays in its groups" in shown
    assert f"Confirmed. {cast.moss_bank} stays in its groups." in confirmed
    line = f"{academy} splits from {cast.moss_bank} and joins North cluster from 1 September 2026"
    assert [line in " ".join(news_to(person)) for person in (cast.organiser, head)] == [True, True]


def test_a_head_who_moves_from_a_school_that_stays_open_leaves_it_on_the_day(academy, cast):
    post = cast.member.posts.get(school=cast.moss_bank)

    actions.confirm(splits_from(cast.moss_bank, academy), people=[post], by=cast.officer)

    post.refresh_from_db()
    assert (post.job, post.ends_on) == ("head", AUTUMN)


def test_a_school_that_splits_goes_on_until_it_is_to_close(academy, cast):
    actions.confirm(splits_from(cast.moss_bank, academy), by=cast.officer)
    assert cast.moss_bank in School.objects.going_on()

    School.objects.filter(pk=cast.moss_bank.pk).update(closes_on=NEXT_AUTUMN)

    assert cast.moss_bank not in School.objects.going_on()


def test_a_school_that_splits_and_is_going_to_close_leaves_its_groups(academy, cast):
    School.objects.filter(pk=cast.moss_bank.pk).update(status=School.Status.PROPOSED_TO_CLOSE)

    actions.confirm(splits_from(cast.moss_bank, academy), by=cast.officer)

    assert {ends_on for *_, ends_on in periods(cast.moss_bank)} == {AUTUMN}


def test_a_school_that_splits_and_also_converts_leaves_its_groups(academy, cast):
    follows(academy, cast.moss_bank)

    actions.confirm(splits_from(cast.moss_bank, cast.far_away), on=AUTUMN, by=cast.officer)

    assert {ends_on for *_, ends_on in periods(cast.moss_bank)} == {AUTUMN}


def test_a_school_that_splits_off_joins_no_foreign_group_and_none_that_the_old_one_is_leaving(academy, cast):
    cast.moss_bank.memberships.filter(group=cast.governors).update(ends_on=NEXT_AUTUMN)
    factories.membership(factories.cluster("Over the border", area=cast.elsewhere), cast.moss_bank)
    before = periods(cast.moss_bank)

    actions.confirm(splits_from(cast.moss_bank, academy), by=cast.officer)

    assert (periods(cast.moss_bank), periods(academy)) == (before, [("North cluster", AUTUMN, None)])


def test_a_school_that_splits_off_into_another_council_is_only_invited(cast):
    actions.confirm(splits_from(cast.moss_bank, cast.far_away), on=NEXT_AUTUMN, by=cast.officer)

    assert not cast.far_away.memberships.filter(group=cast.cluster).exists()
    assert SchoolInvitation.objects.open().filter(school=cast.far_away, group=cast.cluster).exists()


@pytest.fixture
def merging(academy):
    """The academy, which is to close after one year."""
    academy.status, academy.closes_on = School.Status.PROPOSED_TO_CLOSE, date(2027, 8, 31)
    academy.save()
    return academy


@pytest.mark.parametrize("order", [1, -1])
def test_a_chain_of_schools_is_confirmed_in_either_order(old, merging, cast, order):
    second = factories.school("Second", opened_on=NEXT_AUTUMN, closes_on=date(2028, 8, 31))
    last = factories.school("Last")

    for link in [follows(merging, old), follows(second, merging), follows(last, second)][::order]:
        actions.confirm(link, by=cast.officer)

    assert [period[1:] for period in periods(merging)] == [(AUTUMN, NEXT_AUTUMN)] * 2
    assert [period[1:] for period in periods(second)] == [(NEXT_AUTUMN, date(2028, 9, 1))] * 2
    assert [period[1:] for period in periods(last)] == [(date(2028, 9, 1), None)] * 2


def test_groups_are_not_handed_on_to_a_school_that_nobody_has_confirmed(old, merging, cast):
    last = follows(factories.school("Last"), merging).successor

    actions.confirm(follows(merging, old), by=cast.officer)

    assert (periods(merging), periods(last)) == (BOTH_GROUPS, [])


def test_a_school_of_another_council_at_the_end_of_a_chain_is_only_invited(old, merging, cast, sign_in):
    actions.confirm(follows(cast.far_away, merging), by=cast.officer)
    client, page = sign_in(cast.officer), follows(merging, old).get_absolute_url()
    assert f"{merging} is closing too" in words(client.get(page))

    send(client, page)

    assert not cast.far_away.memberships.filter(group=cast.cluster).exists()
    assert SchoolInvitation.objects.open().filter(school=cast.far_away, group=cast.cluster).exists()


def test_groups_are_not_handed_back_round_a_circle(merging, cast):
    School.objects.filter(pk=cast.moss_bank.pk).update(closes_on=date(2026, 8, 31))
    actions.confirm(follows(cast.moss_bank, merging), by=cast.officer)

    actions.confirm(follows(merging, cast.moss_bank), by=cast.officer)

    assert periods(merging) == BOTH_GROUPS


def test_a_school_that_split_off_earlier_does_not_take_the_place_of_the_old_one(academy, cast, news_to, time_machine):
    school = cast.moss_bank
    actions.confirm(splits_from(school, academy), by=cast.officer)
    closing = School.objects.filter(pk=school.pk)
    closing.update(status="closing", closes_on=date(2027, 8, 31))
    before = closing.get()
    closing.update(closes_on=date(2027, 12, 31))

    with transaction.atomic():
        register.follow_changes({school.pk: before}, report=None, by=None)

    assert not any("takes the place" in line for line in news_to(cast.officer))
    time_machine.move_to(datetime(2028, 1, 10, 9, tzinfo=UTC))
    assert asked_afterwards({closing.get(): False}) == [school]


@pytest.mark.parametrize("opens_on", [AUTUMN, NEXT_AUTUMN])
def test_a_governor_who_moved_with_the_first_school_of_a_split_can_be_invited_to_the_second(cast, sign_in, opens_on):
    School.objects.filter(pk=cast.moss_bank.pk).update(closes_on=opens_on - timedelta(days=1))
    term_ends_on, client = date(2029, 4, 1), sign_in(cast.officer)
    cast.governor.posts.update(ends_on=term_ends_on)
    post = cast.governor.posts.get()
    later = Succession.objects.create(predecessor=cast.moss_bank, successor_urn=140_000)
    first = splits_from(cast.moss_bank, factories.school("Infants", opened_on=opens_on))
    send(client, first.get_absolute_url(), people=post.pk)
    later.successor = factories.school("Juniors", urn=140_000, opened_on=opens_on + timedelta(days=7))
    later.save()
    assert f"{cast.governor}, governor until" not in words(client.get(later.get_absolute_url()))

    send(client, later.get_absolute_url(), people=post.pk)

    assert list(cast.governor.posts.order_by("pk").values_list("school", "ends_on", "notice_at")) == [
        (cast.moss_bank.pk, opens_on, None),
        (first.successor_id, term_ends_on, None),
        (later.successor_id, term_ends_on, None),
    ]
