"""The sentence that says what the boxes of a table add up to."""

import pytest

from ledger import totals
from ledger.totals import RULES


@pytest.mark.parametrize(
    ("typed", "figure"),
    [
        ("1,250", 125000),
        ("£1250.00", 125000),
        ("1250.5", 125050),
        ("33.33%", 3333),
        (" 2 ", 200),
        ("", 0),
        (None, 0),
        ("two", 0),
        ("-5", 0),
        ("1.234", 0),
        ("²", 0),
    ],
)
def test_what_was_typed_is_read_in_hundredths(typed, figure):
    assert totals.hundredths(typed) == figure


@pytest.mark.parametrize(
    ("split", "got", "wanted", "sentence"),
    [
        ("exact", 120000, 125000, "£1,200.00 of £1,250.00 so far: £50.00 still to share out."),
        ("exact", 125000, 125000, "£1,250.00 of £1,250.00: it adds up."),
        ("exact", 125001, 125000, "£1,250.01 of £1,250.00: £0.01 too much."),
        ("percent", 3333, 10000, "33.33% of 100% so far: 66.67% still to share out."),
        ("places", 140000, None, "Total places: 1,400."),
        ("use", 1250, None, "Total: 12.5."),
    ],
)
def test_the_sentence_says_what_is_missing_or_too_much(split, got, wanted, sentence):
    assert totals.sentence(RULES[split], got, wanted) == sentence
