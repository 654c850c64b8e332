"""What the tests of accounts share: someone with a password, and emails that go out at once."""

import pytest

from accounts.models import User
from tests import factories


@pytest.fixture(autouse=True)
def usual(emails_go_out_at_once, no_earlier_attempts):
    """What every test here needs."""


@pytest.fixture
def head(db):
    """A head teacher who has joined and has a password."""
    return User.objects.create_user("head@mossbank.example", factories.PASSWORD, name="Head teacher, Moss Bank")
