"""Links of the register: who follows whom is proposed, and nothing moves."""

from datetime import date

import pytest

from clusters.models import Membership, Succession
from clusters.successions import actions as successions
from tests import factories, register_files
from tests.clusters.conftest import AUTUMN, SUMMER
from tests.register_files import closed, school

pytestmark = pytest.mark.django_db


def pairs():
    return set(Succession.objects.values_list("predecessor__urn", "successor_urn"))


def test_proposes_a_successor_and_moves_nothing(read_links, old, academy):
    run = read_links((old.urn, academy.urn, "Successor", "31-08-2026"))

    proposed = Succession.objects.get()
    assert (proposed.predecessor, proposed.successor, proposed.linked_on) == (old, academy, SUMMER)
    assert not Membership.objects.filter(school=academy).exists()
    assert run.counts == {"new": 1}


def test_the_same_file_twice_changes_nothing(read_links, old, academy):
    rows = [(old.urn, academy.urn, "Successor"), (academy.urn, old.urn, "Predecessor", "31-08-2026")]
    read_links(*rows)

    run = read_links(*rows)

    assert run.counts == {"unchanged": 1, "skipped": 1}
    assert Succession.objects.get().linked_on == SUMMER


def test_a_link_named_from_the_other_side_alone_counts(read_links, old, academy):
    read_links((academy.urn, old.urn, "Predecessor - merged"))

    assert pairs() == {(old.urn, academy.urn)}


def test_a_result_of_amalgamation_follows_the_closed_school(read_links, old, academy):
    run = read_links((old.urn, academy.urn, "Result of Amalgamation"), (1, 2, "Result of Amalgamation"))

    assert pairs() == {(old.urn, academy.urn)}
    assert run.counts == {"new": 1, "skipped": 1}


def test_sixth_form_centres_and_schools_not_held_are_skipped(read_links, old, academy):
    run = read_links(
        (old.urn, academy.urn, "Sixth Form Centre Link"), (old.urn, academy.urn, "Other"), (1, 2, "Successor")
    )

    assert pairs() == set()
    assert run.skipped_because == {
        "Neither successor nor predecessor, such as a sixth form centre": 2,
        "Of a school that the portal does not hold, or of another authority": 1,
    }


def test_bad_rows_are_reported_while_the_rest_goes_on(read_links, old, academy):
    run = read_links(
        ("x", 2, "Successor"), (old.urn, old.urn, "Successor"), (old.urn, academy.urn, "Successor", "2026-08-31")
    )

    assert [(line["kind"], line["line"], line["what"]) for line in run.report] == [
        ("problem", 2, "the URN “x” is not a number"),
        ("problem", 3, "the school is linked to itself"),
        ("note", 4, "LinkEstablishedDate “2026-08-31” is not a date like 31-08-2026: read as not known"),
        ("new", 4, f"{academy.urn} follows {old.urn}"),
    ]


def test_reads_only_the_links_of_the_authorities_asked_for(read_links, cast, academy):
    read_links((cast.far_away.urn, 5, "Successor"), (cast.moss_bank.urn, 6, "Successor"), authority=["801"])

    assert pairs() == {(cast.moss_bank.urn, 6)}


def test_a_dry_run_proposes_nothing(read_links, old, academy):
    run = read_links((old.urn, academy.urn, "Successor"), dry_run=True)

    assert (pairs(), run.counts) == (set(), {"new": 1})


def test_a_circle_in_the_file_is_pointed_out(read_links, cast):
    a, b = cast.moss_bank.urn, cast.brook_lane.urn

    run = read_links((a, b, "Successor"), (b, a, "Successor"))

    assert [line["what"] for line in run.report if line["kind"] == "note"] == [f"{b} and {a} each follow the other"]
    assert pairs() == {(a, b), (b, a)}


def test_a_closed_school_stays_in_its_groups_until_its_successor_appears(read_links, bring_in, cast):
    urn = cast.moss_bank.urn
    read_links((urn, 7, "Successor"))

    waiting = bring_in(register_files.closed(urn))

    assert not Membership.objects.filter(school=cast.moss_bank, ends_on__isnull=False).exists()
    assert [line["what"] for line in waiting.report if line["kind"] == "gap"] == [
        "Moss Bank Primary School stays in North cluster until its successor 7 is in the register",
        "Moss Bank Primary School stays in North governors until its successor 7 is in the register",
    ]

    bring_in(register_files.closed(urn), register_files.school(7, OpenDate="01-09-2026"))

    assert Membership.objects.filter(school=cast.moss_bank, ends_on=AUTUMN).count() == 2


def test_links_read_after_the_closing_take_the_ending_back_while_the_successor_is_awaited(read_links, bring_in, cast):
    cast.far_away.successions.create(successor_urn=8)
    cast.far_away.memberships.update(ends_on=AUTUMN, ended_with_school=True)
    urn = cast.moss_bank.urn
    bring_in(register_files.closed(urn))
    assert Membership.objects.filter(school=cast.moss_bank, ends_on=AUTUMN).count() == 2

    run = read_links((urn, 7, "Successor"))

    assert not Membership.objects.filter(school=cast.moss_bank, ends_on__isnull=False).exists()
    assert len([line for line in run.report if line["kind"] == "gap"]) == 2
    assert cast.far_away.memberships.get().ends_on == AUTUMN


def test_a_split_school_stays_out_of_its_groups_once_one_successor_has_its_place(cast, bring_in, read_links):
    urn = cast.moss_bank.urn
    links = [(urn, 7, "Successor - Split School"), (urn, 8, "Successor - Split School")]
    bring_in(closed(urn), school(7, "New", OpenDate="01-09-2026"))
    read_links(*links)
    successions.confirm(Succession.objects.get(successor_urn=7), by=cast.officer)

    read_links(*links)

    assert not cast.moss_bank.memberships.filter(ends_on=None).exists()


def test_notice_to_leave_a_group_outlasts_the_closing_of_the_school(cast, bring_in, read_links):
    urn, spring = cast.moss_bank.urn, date(2099, 4, 1)
    cast.moss_bank.memberships.filter(group=cast.cluster).update(ends_on=spring)
    bring_in(closed(urn), school(7, "Academy", OpenDate="01-09-2026"))
    read_links((urn, 7, "Successor"))

    successions.confirm(Succession.objects.get(), by=cast.officer)

    taken_over = Membership.objects.filter(school__urn=7).values_list("group", "ends_on")
    assert dict(taken_over) == {cast.cluster.pk: spring, cast.governors.pk: None}


def test_support_reads_the_report_of_links_that_the_command_read_for_all(cast, read_links, sign_in):
    run = read_links((cast.moss_bank.urn, 7, "Successor"))

    assert sign_in(factories.person(is_superuser=True)).get(run.get_absolute_url()).status_code == 200


@pytest.mark.parametrize("order", ["predecessor", "-predecessor"])
def test_the_notice_of_one_of_two_schools_that_merge_stands(cast, bring_in, read_links, order):
    urns, spring = (cast.moss_bank.urn, cast.brook_lane.urn), date(2099, 4, 1)
    cast.moss_bank.memberships.filter(group=cast.cluster).update(ends_on=spring)
    bring_in(*map(closed, urns), school(7, "Merged", OpenDate="01-09-2026"))
    read_links(*[(urn, 7, "Successor - amalgamated") for urn in urns])

    for succession in Succession.objects.order_by(f"{order}__urn"):
        successions.confirm(succession, by=cast.officer)

    assert cast.cluster.memberships.get(school__urn=7).ends_on == spring


@pytest.mark.parametrize("order", [1, -1])
def test_a_result_of_amalgamation_follows_a_school_that_is_about_to_close(bring_in, read_links, cast, order):
    closing = {"EstablishmentStatus (name)": "Open, but proposed to close", "CloseDate": "31-12-2026"}
    bring_in(school(1, **closing), school(2, OpenDate="01-01-2027"))

    read_links((*[1, 2][::order], "Result of Amalgamation"))

    assert pairs() == {(1, 2)}
