"""Every page of the role matrix as someone who may open it: at each width, with large text, and by keyboard."""

import os
from operator import attrgetter

import pytest

from tests.browser.axe import assert_fits_with_large_text, assert_keyboard_reaches_everything, look
from tests.matrix import home
from tests.matrix.outcomes import YES
from tests.present import NOW
from tests.test_role_matrix import APPS, address

pytestmark = [pytest.mark.trial, pytest.mark.django_db(transaction=True)]


def pages_of(app, cast, sign_in, client):
    """(who, address) of each page. Files, and addresses that only lead on, are left out."""
    stage, people = app.stage(cast), next(iter(app.PAGES.values()))
    clients = {who: client if who == "nobody" else sign_in(attrgetter(who)(cast)) for who in people}
    for name, row in app.PAGES.items():
        for who in [who for who, outcome in row.items() if outcome == YES]:
            response = clients[who].get(address(name, stage))
            if response.status_code == 200:
                if not response.streaming and response.content.lstrip().startswith(b"<!DOCTYPE html>"):
                    yield who, address(name, stage)
                break


@pytest.mark.parametrize(
    "app", APPS if os.environ.get("TRIALS") == "full" else [home], ids=lambda app: app.__name__.rpartition(".")[2]
)
def test_every_page_can_be_used(cast, sign_in, client, page, sign_in_page, app, time_machine):
    time_machine.move_to(NOW)  # the role matrix has fixed dates, which mustn't be past
    pages, problems = list(pages_of(app, cast, sign_in, client)), []

    for who, url in pages:
        page.context.clear_cookies()
        if who != "nobody":
            sign_in_page(page, attrgetter(who)(cast))
        page.goto(url)
        for check in (look, assert_keyboard_reaches_everything, assert_fits_with_large_text):
            try:
                check(page)
            except AssertionError as problem:
                problems.append(f"{url} for {who}, {check.__name__}: {problem}")

    assert pages
    assert not problems, "\n".join(problems)
