"""Rows in an order that people choose, kept in their `position`."""

LAST = 32_767
"""The position of new rows, which come after those that were moved, in the order in which they were made."""


def move_up(row, rows):
    """Exchange `row` with the one above it among `rows`, which are in order. The caller locks what they belong to."""
    rows = list(rows)
    if row not in rows:  # someone has just taken it away
        return
    at = rows.index(row)
    if at:
        rows[at - 1], rows[at] = rows[at], rows[at - 1]
    for position, each in enumerate(rows, start=1):
        each.position = position
    type(row).objects.bulk_update(rows, ["position"])
