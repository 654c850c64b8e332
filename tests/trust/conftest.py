"""The two authorities that every test here starts from, and a browser for each person."""

import pytest

from tests import factories
from tests.trust import areas


@pytest.fixture
def here(db):
    """The attacker's authority."""
    return areas.build("801", "Ashworth")


@pytest.fixture
def there(db):
    """The authority that is attacked."""
    return areas.build("802", "Elsewhere")


@pytest.fixture
def change_address(sign_in):
    """Has support, which believes whoever telephoned, give someone another email address."""

    def change(person):
        support = factories.person("support@portal.example", "Support", is_staff=True, is_superuser=True)
        page = f"/admin/accounts/user/{person.pk}/change/"
        sign_in(support).post(page, {"email": "new@mossbank.example", "name": person.name, "is_active": "on"})

    return change
