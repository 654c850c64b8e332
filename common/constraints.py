"""Violated database constraints as ValidationErrors: what only the database notices when two people save at once."""

from contextlib import contextmanager

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction


@contextmanager
def checked(*models):
    """Turn a violated constraint of `models` into a ValidationError with its message and code. The transaction is
    rolled back: whoever catches the error inside it can write no more."""
    try:
        with transaction.atomic(savepoint=False):
            yield
    except IntegrityError as error:
        name = error.__cause__.diag.constraint_name
        for constraint in [*model._meta.constraints for model in models]:
            if constraint.name == name:
                message, code = constraint.get_violation_error_message(), constraint.violation_error_code
                raise ValidationError(message, code=code) from error
        raise


def save(row, **options):
    """Check and save `row`. Raises ValidationError for a broken constraint, also where only the database notices it."""
    row.full_clean()
    with checked(type(row)):
        row.save(**options)
