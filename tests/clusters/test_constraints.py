"""What the database itself refuses, whoever asks."""

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, connection, transaction

from clusters import history
from clusters.models import HistoryLine, Membership, Post, School
from clusters.permissions.table import Job
from tests import factories

FIRST, SECOND, THIRD = "2026-01-01", "2026-06-01", "2026-09-01"


@pytest.fixture(params=["school", "partner", "post"])
def row(request, cast):
    """Make what holds for a while: a school's membership, a partner's, or a post in a group."""
    if request.param == "post":
        return lambda **period: Post(user=cast.member, group=cast.cluster, job=Job.ORGANISER, **period)
    member = factories.partner() if request.param == "partner" else cast.moss_bank
    return lambda **period: Membership(group=cast.foreign_cluster, school=member, **period)


@pytest.mark.parametrize(
    ("earlier", "later"),
    [
        ({"starts_on": SECOND}, {"starts_on": FIRST}),
        ({"starts_on": FIRST, "ends_on": THIRD}, {"starts_on": SECOND}),
    ],
)
def test_two_overlapping_periods_are_refused_in_words_and_by_the_database(row, earlier, later):
    row(**earlier).save()

    with pytest.raises(ValidationError, match=r"already (has this role|in the group) on those dates"):
        row(**later).validate_constraints()
    with pytest.raises(IntegrityError), transaction.atomic():
        row(**later).save()


def test_the_next_period_may_begin_on_the_day_the_last_one_ends(row):
    row(starts_on=FIRST, ends_on=FIRST).save()
    row(starts_on=FIRST, ends_on=SECOND).save()
    row(starts_on=SECOND).save()


def test_a_period_does_not_end_before_it_begins(row):
    with pytest.raises(IntegrityError, match="ends_after_it_starts"), transaction.atomic():
        row(starts_on=SECOND, ends_on=FIRST).save()


def test_another_job_or_another_place_is_no_overlap(cast):
    factories.post(cast.member, cast.far_away)
    factories.post(cast.member, cast.far_away, Job.GOVERNOR)
    factories.post(cast.member, cast.brook_lane)
    factories.post(cast.member, cast.cluster)
    factories.post(cast.member, cast.cluster, job="chair")
    factories.post(cast.sbm, cast.cluster)

    assert cast.member.posts.count() == 6


@pytest.mark.parametrize("wrong", [{"job": "organiser"}, {"group": "cluster"}, {"school": None}])
def test_a_job_is_at_one_place_that_has_it(cast, wrong):
    wrong = {name: getattr(cast, value) if name == "group" else value for name, value in wrong.items()}
    with pytest.raises(IntegrityError, match="post_at_one_place_that_has_the_job"), transaction.atomic():
        Post.objects.create(**{"user": cast.member, "school": cast.far_away, "job": Job.HEAD, **wrong})


@pytest.mark.parametrize(("kind", "urn"), [("school", None), ("college", 100001)])
def test_a_school_has_a_urn_and_a_partner_none(cast, kind, urn):
    with pytest.raises(IntegrityError, match="school_has_one_number"), transaction.atomic():
        School.objects.create(name="East", kind=kind, urn=urn, authority=cast.ashworth)


# --- history is append-only -------------------------------------------------------------------------


def test_a_line_that_long_names_make_too_long_is_cut(cast):
    line = history.record("put " + "a" * 500, by=cast.member, school=cast.moss_bank)

    assert (len(line.text), line.text[-2:]) == (400, "a…")


@pytest.fixture
def line(cast):
    return history.record("booked a meeting", by=cast.member, group=cast.cluster)


@pytest.mark.parametrize(
    "sql",
    [
        "UPDATE clusters_historyline SET text = 'did nothing' WHERE id = %s",
        "UPDATE clusters_historyline SET actor_id = NULL WHERE id = %s",
        "DELETE FROM clusters_historyline WHERE id = %s",
    ],
)
def test_a_line_of_history_is_neither_changed_nor_deleted(line, sql):
    with (
        pytest.raises(IntegrityError, match="never changed or deleted"),
        transaction.atomic(),
        connection.cursor() as cursor,
    ):
        cursor.execute(sql, [line.pk])

    assert HistoryLine.objects.get().text == "booked a meeting"


def test_the_portals_own_code_cannot_change_or_delete_it_either(line):
    with pytest.raises(IntegrityError), transaction.atomic():
        HistoryLine.objects.update(text="did nothing")
    with pytest.raises(IntegrityError), transaction.atomic():
        line.delete()

    assert HistoryLine.objects.count() == 1
