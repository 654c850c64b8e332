"""A release widens a column of a busy table while people read it."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.trials.field import ask, sql

pytestmark = pytest.mark.trial


def test_no_request_fails_while_a_column_is_widened(own_field):
    _, web = own_field.start_web()

    with ThreadPoolExecutor(8) as people:
        pages = [people.submit(ask, web, "/find-a-school/?q=moss") for _ in range(400)]
        pages[100].result()
        sql(own_field.database_url, "ALTER TABLE clusters_school ALTER town TYPE varchar(200)")
        assert not pages[-1].done()

    assert {page.result()[0] for page in pages} == {200}
