"""Which passwords people may choose."""

import pytest
from django.contrib.auth.password_validation import validate_password
from django.core.exceptions import ValidationError

from accounts.models import User


@pytest.mark.parametrize(
    "password", ["1q2w3e4r5t6y", "Password1234", "qwertyuiop123", "Ruthashworth1", "Imtoooldforthis", "Northmoor2027!"]
)
def test_stolen_passwords_and_their_like_are_refused(password, settings):
    settings.COUNCIL = {**settings.COUNCIL, "name": "Northmoor Council"}
    with pytest.raises(ValidationError):
        validate_password(password, User(name="Ruth Ashworth", email="ruth@mossbank.example"))


def test_three_words_are_taken():
    validate_password("tumble orchid fridge", User(name="Ruth Ashworth", email="ruth@mossbank.example"))


def test_a_common_password_gets_advice_too():
    with pytest.raises(ValidationError, match="Try three random words"):
        validate_password("password1234")
