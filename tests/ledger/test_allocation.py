"""How a cost is split: to the penny, whatever the amount and the weights."""

import random
from decimal import Decimal
from fractions import Fraction

import pytest
from django.core.exceptions import ValidationError
from hypothesis import assume, given
from hypothesis import strategies as st

from clusters.models import School
from ledger import allocation
from ledger.allocation import allocate
from ledger.models import SharedInvoice

TOTALS = st.integers(min_value=-(10**12), max_value=10**12)
TURNS = st.integers(min_value=-5, max_value=10**6)
WEIGHT = st.one_of(
    st.integers(min_value=0, max_value=10**6),
    st.decimals(min_value=0, max_value=10**6, places=4),
    st.fractions(min_value=0, max_value=1000, max_denominator=97),
)
WEIGHTS = st.dictionaries(st.integers(min_value=1, max_value=10**6), WEIGHT, min_size=1, max_size=30).filter(
    lambda weights: any(weights.values())
)


def test_the_vector_of_the_first_course():
    """£1,250.00 and £250.00 VAT over seven schools with two places each, the group's first invoice."""
    schools = dict.fromkeys(range(101, 108), 2)

    net, vat = allocate(125_000, schools, turn=1), allocate(25_000, schools, turn=1)

    assert net == dict.fromkeys(range(101, 108), 17_857) | {102: 17_858}
    assert vat == dict.fromkeys(range(101, 108), 3_571) | {102: 3_572, 103: 3_572, 104: 3_572}


@given(TOTALS, WEIGHTS, TURNS)
def test_the_shares_add_up_and_every_key_comes_back(total, weights, turn):
    shares = allocate(total, weights, turn)

    assert sum(shares.values()) == total
    assert list(shares) == list(weights)
    assert all(type(share) is int for share in shares.values())


@given(TOTALS, WEIGHTS, TURNS)
def test_each_share_is_less_than_a_penny_from_exact(total, weights, turn):
    whole = sum(Fraction(weight) for weight in weights.values())

    for key, share in allocate(total, weights, turn).items():
        assert abs(share - Fraction(total) * Fraction(weights[key]) / whole) < 1


@given(TOTALS, WEIGHTS, TURNS)
def test_a_weight_of_nothing_pays_nothing(total, weights, turn):
    shares = allocate(total, weights, turn)

    assert not any(shares[key] for key, weight in weights.items() if not weight)


@given(TOTALS, WEIGHTS, TURNS)
def test_a_credit_is_the_exact_mirror(total, weights, turn):
    mirror = {key: -share for key, share in allocate(total, weights, turn).items()}

    assert allocate(-total, weights, turn) == mirror


@given(TOTALS, WEIGHTS, TURNS, st.randoms())
def test_the_order_of_the_weights_is_irrelevant(total, weights, turn, chance: random.Random):
    shuffled = list(weights.items())
    chance.shuffle(shuffled)

    assert allocate(total, dict(shuffled), turn) == allocate(total, weights, turn)


@given(TOTALS, WEIGHTS, TURNS, st.fractions(min_value=Fraction(1, 50), max_value=50, max_denominator=50))
def test_only_the_proportion_of_the_weights_counts(total, weights, turn, factor):
    scaled = {key: Fraction(weight) * factor for key, weight in weights.items()}

    assert allocate(total, scaled, turn) == allocate(total, weights, turn)


@given(TOTALS, WEIGHTS, TURNS)
def test_schools_that_take_no_part_change_nothing(total, weights, turn):
    taking_part = {key: weight for key, weight in weights.items() if weight}

    shares = allocate(total, weights, turn)

    assert {key: shares[key] for key in taking_part} == allocate(total, taking_part, turn)


@given(TOTALS, st.sets(st.integers(min_value=1, max_value=10**6), min_size=1, max_size=25), TURNS)
def test_over_as_many_equal_invoices_as_schools_nobody_pays_a_penny_more(total, schools, turn):
    paid = dict.fromkeys(schools, 0)
    for number in range(turn, turn + len(schools)):
        for school, share in allocate(total, dict.fromkeys(schools, 1), number).items():
            paid[school] += share

    assert set(paid.values()) == {total}


@given(TOTALS, WEIGHTS, TURNS)
def test_who_weighs_more_never_pays_less(total, weights, turn):
    shares = allocate(abs(total), weights, turn)

    for one, other in zip(sorted(weights, key=weights.get), sorted(weights, key=weights.get)[1:], strict=False):
        assume(weights[one] != weights[other])
        assert shares[one] <= shares[other]


def test_a_tie_takes_turns_over_the_sorted_keys():
    who_pays_more = [
        [key for key, share in allocate(100, {"c": 1, "a": 1, "b": 1}, turn).items() if share == 34]
        for turn in range(4)
    ]

    assert who_pays_more == [["a"], ["b"], ["c"], ["a"]]


def test_a_larger_remainder_goes_before_a_turn():
    assert allocate(100, {1: 1, 2: 1, 3: 4}, turn=0) == {1: 17, 2: 17, 3: 66}
    assert allocate(101, {1: 0, 2: 1, 3: 1}, turn=0) == {1: 0, 2: 51, 3: 50}
    assert allocate(100, {1: 1, 2: 1, 3: 998}, turn=0) == {1: 0, 2: 0, 3: 100}


def test_nothing_is_split_into_nothing():
    assert allocate(0, {1: 1, 2: 5}) == {1: 0, 2: 0}


@pytest.mark.parametrize(
    "weights",
    [{}, {1: 0}, {1: 0, 2: Decimal(0)}, {1: -1}, {1: 2, 2: Fraction(-1, 3)}, {1: Decimal("NaN")}, {1: Decimal("Inf")}],
)
def test_weights_that_split_nothing_are_refused(weights):
    with pytest.raises(ValueError):
        allocate(100, weights)


def test_floats_are_refused_because_they_are_not_exact():
    with pytest.raises(TypeError, match="not exact"):
        allocate(100, {1: 0.1})


# --- a shared invoice ---------------------------------------------------------------------------------

TRIO = [School(pk=number, urn=100 + number, name=f"School {number}") for number in (1, 2, 3)]


def shares(*parts, split=SharedInvoice.Split.EQUAL, net=10_000, vat=2_000, number=1):
    """[(net, VAT)] of an invoice split into `parts` among the first schools of TRIO."""
    invoice = SharedInvoice(split=split, net_pence=net, vat_pence=vat, number=number)
    return [amounts for _, *amounts in allocation.split(invoice, dict(zip(TRIO, parts, strict=False))).values()]


def test_odd_pennies_take_turns_by_the_number_of_the_invoice():
    assert shares(1, 1, 1) == [[3_333, 666], [3_334, 667], [3_333, 667]]
    assert shares(1, 1, 1, number=2) == [[3_333, 667], [3_333, 666], [3_334, 667]]


def test_a_school_with_no_part_pays_nothing_and_keeps_its_line():
    assert shares(2, 0, 1, vat=0) == [[6_667, 0], [0, 0], [3_333, 0]]


def test_partners_come_after_schools():
    college = School(pk=9, kind=School.Kind.COLLEGE, name="East College")
    invoice = SharedInvoice(split="equal", net_pence=100, vat_pence=0, number=3)

    assert list(allocation.split(invoice, {college: 1, **dict.fromkeys(TRIO, 1)})) == [*TRIO, college]


@pytest.mark.parametrize(
    ("parts", "found"),
    [
        ((5_000, 3_000, 2_000), [[5_000, 1_000], [3_000, 600], [2_000, 400]]),
        (((5_000, 0), (3_000, 1_500), (2_000, 500)), [[5_000, 0], [3_000, 1_500], [2_000, 500]]),
    ],
)
def test_exact_amounts_carry_vat_in_proportion_or_say_it(parts, found):
    assert shares(*parts, split="exact") == found


def test_exact_credits_are_negative():
    assert shares(-5_000, 0, -5_000, split="exact", net=-10_000, vat=0) == [[-5_000, 0], [0, 0], [-5_000, 0]]


@pytest.mark.parametrize(
    ("split", "parts", "problem"),
    [
        ("equal", (), "Choose the schools that share the cost."),
        ("equal", (0, 0, 0), "Give at least one school a part above 0."),
        ("equal", (1, -1, 1), "A school’s part must be 0 or more."),
        ("equal", (10**12, 1, 1), "A school’s part is too large. Give all parts in a larger unit."),
        ("equal", (Decimal("0.1234567"), 1, 1), "Enter each part with six decimals at most."),
        ("percent", (Decimal("45.5"), 25, 25), "The percentages must add up to 100. The current total is 95.5."),
        (
            "exact",
            (5_000, 3_000, 1_000),
            "The shares must add up to £100.00. The current total is £90.00, £10.00 too little.",
        ),
        (
            "exact",
            (5_000, 3_000, 3_000),
            "The shares must add up to £100.00. The current total is £110.00, £10.00 too much.",
        ),
        ("exact", (12_000, -2_000, 0), "The shares must be £0.00 or more, like the cost."),
        (
            "exact",
            ((5_000, 1_000), (5_000, 500), (0, 0)),
            "The VAT of the shares must add up to £20.00. The current total is £15.00, £5.00 too little.",
        ),
    ],
)
def test_parts_that_split_nothing_are_refused(split, parts, problem):
    with pytest.raises(ValidationError) as refusal:
        shares(*parts, split=split)

    assert refusal.value.messages == [problem]


# --- why a share is that many pence -------------------------------------------------------------------


@pytest.mark.parametrize(("amount", "has_odd_penny"), [(17857, False), (17858, True), (-17857, False), (-17858, True)])
def test_a_working_says_whether_the_odd_penny_is_in_it(amount, has_odd_penny):
    working = allocation.Working(125000 if amount > 0 else -125000, Fraction(2), Fraction(14), amount)

    assert working.exact_pounds == "£178.57 and 1/7 of a penny"
    assert working.has_odd_penny is has_odd_penny
    assert working.is_by_weight


def test_a_share_without_a_part_of_a_penny_says_only_the_pounds():
    assert allocation.Working(10000, Fraction(1), Fraction(4), 2500).exact_pounds == "£25.00"


@pytest.mark.parametrize(
    ("total", "weights", "pennies"), [(125000, [2] * 7, 1), (-25000, [2] * 7, 3), (100, [1, 0], 0), (0, [0, 0], 0)]
)
def test_the_pennies_that_are_left_over_are_counted(total, weights, pennies):
    assert allocation.pennies_left(total, weights) == pennies
