"""Pages say the same, and read as many rows, when the portal also holds other councils and other groups.

Most tests have one group with one of everything, and would pass if a query forgot to say whose rows it wants. Here
the pages of the role matrix are opened twice: alone, and beside the demo."""

import itertools
import re
from operator import attrgetter
from unittest.mock import patch

import pytest
import time_machine
from django.core.cache import cache
from django.db import connection, transaction
from django.test import Client, override_settings
from django.utils.html import strip_tags

from clusters.models import LocalAuthority
from devtools import demo
from meetings.models import Term
from tests.cast import assemble
from tests.matrix.outcomes import YES
from tests.present import NOW
from tests.test_role_matrix import APPS, address

pytestmark = [pytest.mark.trial, pytest.mark.django_db]

FOR_ALL_COUNCILS = {
    "add_council",
    "clusters:clusters_and_schools",
    "partnerships:list",
    "sitemap",
    "training:events",
    "training:events_ics",
}
"""Pages that are meant to show or offer other councils."""
FOR_THE_COUNCIL = {
    "clusters:add_partner",
    "clusters:clusters_and_schools_csv",
    "clusters:put_in",
    "handover",
    "partnerships:add_schools",
}
"""Pages that are meant to show or offer the council's other schools, partners or officers."""


def read(client, url):
    """The lines of a page or a text file, and how many rows were read for it."""
    rows = []

    def count(execute, sql, params, many, context):
        result = execute(sql, params, many, context)
        rows.append(max(context["cursor"].rowcount, 0))
        return result

    with connection.execute_wrapper(count):
        response = client.get(url)
    is_text = not response.streaming and response["Content-Type"].startswith("text/")
    words = strip_tags(response.text) if is_text else ""
    lines = [line for line in re.findall(r"\S.*", words) if not line.startswith(("UID:", "URL:"))]  # a calendar's ids
    return [*lines, f"{sum(rows)} rows"]


def two_readers(row):
    """Two people who may open the page of a matrix row, a head teacher among them if possible."""
    may = [who for who in row if row[who] == YES]
    return [who for who in may if who in ("member" if "member" in may else may[0], may[-1])]


def pages_of(app):
    """{(page, person): what they `read`} for the pages of `app`. Leaves no rows behind."""
    cache.clear()
    same_names = patch("tests.factories._numbers", itertools.count(1))
    with time_machine.travel(NOW, tick=False), same_names, transaction.atomic():
        cast, found = assemble(), {}
        stage = app.stage(cast)
        clients = {who: Client() for who in next(iter(app.PAGES.values()))}
        for who, client in clients.items():
            if who != "nobody":
                client.force_login(attrgetter(who)(cast))
        for page, row in app.PAGES.items():
            if page not in FOR_ALL_COUNCILS:
                for who in two_readers(row):
                    found[page, who] = read(clients[who], address(page, stage))
        transaction.set_rollback(True)
    return found


def load_demo():
    with override_settings(DEBUG=True):
        demo.load()
    connection.check_constraints()  # defers them again: the demo ends by making them immediate


def load_demo_into_ashworth():
    load_demo()
    LocalAuthority.objects.filter(posts__user__email="officer@demo.example").update(code="801", name="Ashworth")
    Term.objects.all().delete()  # they would be the cast's too


def differences_after(change):
    """{(page, person): the lines that they `read` only before `change`, or only after it}."""
    before = {app: pages_of(app) for app in APPS}
    change()
    differences = {}
    for app in APPS:
        for key, lines in pages_of(app).items():
            if lines != before[app][key]:
                differences[key] = set(lines) ^ set(before[app][key])
    return differences


def test_other_councils_make_no_difference(locks_are_taken_in_order):
    locks_are_taken_in_order.own_savepoints = 1

    assert differences_after(load_demo) == {}


@pytest.mark.full_dose
def test_other_groups_of_the_council_make_a_difference_only_to_its_officer(locks_are_taken_in_order):
    locks_are_taken_in_order.own_savepoints = 1

    differences = differences_after(load_demo_into_ashworth)

    assert {page for page, who in differences if who != "officer"} == FOR_THE_COUNCIL
