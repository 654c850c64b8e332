"""Which schools a pasted text means: never guessed."""

import pytest

from clusters.forms import read_lines
from clusters.models import School, Succession
from tests import factories


@pytest.fixture
def hill(cast):
    return factories.school(
        "Hill Top Primary School", local_name="The Hill School", former_names=["Hilltop Infant School"]
    )


def only(cast, text):
    (line,) = read_lines(cast.ashworth, text)
    return line


@pytest.mark.parametrize(
    "typed",
    [
        "hill top primary school",
        "  HILL   TOP\tPrimary School ",
        "Hill-Top Primary School,",
        "• The Hill School",
        "1.\tHill Top Primary School",
        "12) Hill Top",
        "Hilltop Infant School",
        "Hill Top",
        "hilltop",
        " 800900 ",
        "800900\thill top primary school",
        "Hill Top Primary School (800900)",
        "800900 Hill Top",
    ],
)
def test_a_name_or_a_number_is_certain_however_it_is_written(cast, hill, typed):
    School.objects.filter(pk=hill.pk).update(urn=800900)

    assert only(cast, typed).school == hill


@pytest.mark.parametrize("church", ["CE", "C of E", "C.E.", "Church of England"])
def test_church_schools_are_found_however_people_shorten_it(cast, church):
    school = factories.school("St Paul’s CofE Primary School")

    assert only(cast, f"St Paul's {church} Primary").school == school


def test_apostrophes_and_full_stops_are_not_told_apart(cast):
    school = factories.school("St. Mary’s CE Primary School")

    assert only(cast, "St Mary's CE Primary School").school == school


def test_a_school_of_another_authority_is_named_by_its_number_only(cast):
    assert only(cast, str(cast.far_away.urn)).school == cast.far_away
    assert only(cast, "Far Away Primary School").school is None


def test_a_name_that_several_open_schools_have_or_had_is_asked_back(cast, hill):
    other = factories.school("Valley Primary School", former_names=["Hill Top Primary School"])
    factories.school("Hill Top Primary School", status="closed")

    line = only(cast, "Hill Top Primary School")

    assert (line.school, line.problem) == (None, "2 schools have this name")
    assert set(line.candidates) == {hill, other}


def test_a_short_name_that_several_schools_have_is_asked_back(cast, hill):
    other = factories.school("Hill Top Infant School")

    assert set(only(cast, "Hill Top").candidates) == {hill, other}
    assert only(cast, "Primary School").school is None


def test_a_slip_in_a_short_name_is_asked_back(cast, hill):
    assert only(cast, "Hil Top").candidates == [hill]


def test_a_slip_in_a_name_is_asked_back_with_the_likeliest_first(cast, hill):
    factories.school("Mill Top Primary School")

    line = only(cast, "Hil Top Primry School")

    assert (line.school, line.candidates[0]) == (None, hill)


def test_a_number_that_contradicts_the_name_is_asked_back(cast, hill):
    line = only(cast, f"{hill.urn} Moss Bank Primary School")

    assert (line.school, line.problem, line.candidates) == (None, "This is the URN of The Hill School", [hill])


def test_the_number_of_a_closed_school_asks_for_those_that_follow_it(cast, hill):
    closed = factories.school("Hill Top Infant School", status="closed")
    Succession.objects.create(predecessor=closed, successor=hill, successor_urn=hill.urn)

    line = only(cast, str(closed.urn))

    assert (line.school, line.problem, line.candidates) == (None, "Hill Top Infant School is closed", [hill])


def test_a_line_pasted_twice_counts_once_and_nonsense_has_no_candidates(cast):
    assert only(cast, "qqq xyz\n\nqqq  xyz\0").candidates == []
