"""Figures as people type them: what is not published stays apart from zero."""

from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction

from partnerships.measures import figures
from partnerships.models import Figure, Measure


@pytest.mark.parametrize(
    ("text", "status", "value"),
    [
        ("-0.20", "published", "-0.20"),
        ("−0.20", "published", "-0.20"),
        ("0", "published", "0"),
        (" 63.1% ", "published", "63.1"),
        ("-£1,250.50", "published", "-1250.50"),
        (".5", "published", "0.5"),
        ("1,204", "published", "1204"),
        ("0.05 provisional", "provisional", "0.05"),
        ("63.1% (provisional)", "provisional", "63.1"),
        ("0.05p", "provisional", "0.05"),
        ("Not published", "not_published", None),
        ("np", "not_published", None),
        ("SUPP", "suppressed", None),
        ("c", "suppressed", None),
    ],
)
def test_a_figure_is_read(text, status, value):
    figure = figures.read(text, decimals=2)

    assert (figure.status, figure.value) == (status, value and Decimal(value))


def test_an_empty_box_is_no_figure():
    assert figures.read("  ", decimals=2) is None


@pytest.mark.parametrize("text", ["about 3", "1£2", "0.205", "1e5", "NaN", "--1", "-", "0.05 maybe", "9" * 12])
def test_what_is_no_figure_is_refused(text):
    with pytest.raises(ValidationError, match="The figure must"):
        figures.read(text, decimals=2)


@pytest.mark.parametrize("text", ["-0.20", "0.05 provisional", "not published", "suppressed"])
def test_what_was_entered_stands_in_the_box_again(text):
    assert figures.typed(figures.read(text, decimals=2), decimals=2) == text


@pytest.mark.parametrize(
    "wrong",
    [
        {"status": "published", "value": None},
        {"status": "not_published", "value": 0},
        {"status": "guessed", "value": 1},
        {"year": 2023},
    ],
)
def test_the_database_keeps_a_value_or_a_reason_once_a_year(progress_8, wrong):
    line = progress_8.comparators.first()

    with pytest.raises(IntegrityError), transaction.atomic():
        Figure.objects.create(**{"comparator": line, "year": 2020, "value": 1, **wrong})


@pytest.mark.parametrize(("text", "decimals", "shown"), [("62.5", 0, "63"), ("-0.03", 1, "0.0")])
def test_with_fewer_decimal_places_halves_go_up_and_zero_has_no_sign(text, decimals, shown):
    figure = figures.read(text, decimals=2)

    assert Measure(decimals=decimals).format(figure.value) == figures.typed(figure, decimals=decimals) == shown


@pytest.mark.parametrize(("value", "shown"), [(1200, "£1,200"), (-5, "−£5")])
def test_the_pound_sign_comes_first(value, shown):
    assert Measure(decimals=0, unit="£").format(value) == shown
