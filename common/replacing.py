"""Replace words wherever they stand in a column."""

import re

from django.db import IntegrityError, models, transaction

TEXTS = (models.CharField, models.TextField, models.JSONField)
WORD_BEGINS = r"(?:(?<!\w)(?!(?<=\\)[nrt])|(?<=\\[nrt]))"
"""Where a word begins. JSON writes a line break or a tab as a backslash and a letter, which is no part of a word."""


def text_fields(model):
    """The columns of `model` that hold what people typed, also in lists."""
    kinds = {field: getattr(field, "base_field", field) for field in model._meta.concrete_fields}
    return [field for field, kind in kinds.items() if isinstance(kind, TEXTS) and not (kind.choices or field.unique)]


def with_either_apostrophe(name):
    """`name` as it is, as keyboards type it (O'Neil) and as phones do (O’Neil)."""
    return {name, name.replace("’", "'"), name.replace("'", "’")}


def by_itself(text):
    """The pattern of `text` in any capitals where it stands by itself: "head@moss.example" is no part of
    "deputy.head@moss.example", nor "Ann Lee" of "Ann Lee-Jones"."""
    if " " in text:  # no part of an address, so a dash or a full stop may touch it
        return rf"(?i){WORD_BEGINS}(?<!\w-){re.escape(text)}(?!-?\w)"
    return rf"(?i)(?<![\w.+-]){re.escape(text)}(?!\.?[\w-])"


def replace(rows, field, pattern, new):
    """Write `new` wherever `pattern` matches in the column `field` of `rows`; return in how many it did.

    Nothing else is lost by it: a text that would get too long has "…" instead, and a title that another row has by now
    gets a number."""
    number = 0
    for pk, before in rows.values_list("pk", field.name):
        row = field.model.objects.filter(pk=pk)
        longest = getattr(field, "base_field", field).max_length
        after = _replaced(before, pattern, new, longest)
        if after == before:
            continue
        try:
            with transaction.atomic():
                number += row.update(**{field.name: after})
        except IntegrityError:
            number += row.update(**{field.name: _replaced(before, pattern, new, longest, behind=f" ({pk})")})
    return number


def _replaced(value, pattern, new, longest, behind=""):
    if isinstance(value, list):
        return [_replaced(each, pattern, new, longest) for each in value]
    if isinstance(value, dict):
        return {key: _replaced(each, pattern, new, longest) for key, each in value.items()}
    if not isinstance(value, str):
        return value
    said = re.sub(pattern, lambda _: new + behind, value)
    return re.sub(pattern, f"…{behind}", value)[:longest] if longest and len(said) > longest else said
