"""Replace words wherever they stand in a column."""

import re

from django.db import models
from django.db.models import Func, Value
from django.db.models.functions import Cast, Left

TEXTS = (models.CharField, models.TextField, models.JSONField)
WORD_BEGINS = r"(?:(?<!\w)(?!(?<=\\)[nrt])|(?<=\\[nrt]))"
"""Where a word begins. JSON writes a line break or a tab as a backslash and a letter, which is no part of a word."""


def text_fields(model):
    """The columns of `model` that hold what people typed."""
    fields = (field for field in model._meta.concrete_fields if isinstance(field, TEXTS))
    return [field for field in fields if not (field.choices or field.unique)]


def by_itself(text):
    """The pattern of `text` in any capitals where it stands by itself: "head@moss.example" is no part of
    "deputy.head@moss.example", nor "Ann Lee" of "Ann Lee-Jones"."""
    if " " in text:  # no part of an address, so a dash or a full stop may touch it
        return rf"(?i){WORD_BEGINS}(?<!\w-){re.escape(text)}(?!-?\w)"
    return rf"(?i)(?<![\w.+-]){re.escape(text)}(?!\.?[\w-])"


def replaced(field, pattern, new):
    """The expression `field` with `new` wherever `pattern` matches."""
    said = Func(Cast(field.name, models.TextField()), Value(pattern), Value(new), Value("g"), function="REGEXP_REPLACE")
    if isinstance(field, models.JSONField):
        return Cast(said, models.JSONField())
    return Left(said, field.max_length) if field.max_length else said
