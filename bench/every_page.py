"""How many rows PostgreSQL reads for each kind of page that the demo's people reach by following links.

Timing them all would take hours. A page that reads many more rows in a nation than in a borough grows with the country.
"""

import re
from html import unescape

from django.db import connection, transaction
from django.test import Client
from django.urls import is_valid_path

from accounts.models import User

PEOPLE = ("head", "sbm", "officer", "governor", "lead")
LINK = re.compile(r'(?:href|hx-get)="(/[^"#]*)')
MANY_ROWS = 10_000
"""So many take a few milliseconds."""


def run():
    """Open each kind of page as each person. Returns a function that opens them again and names those that grew."""
    borough = {person: dict(_follow_links(_signed_in(person))) for person in PEOPLE}
    return lambda: _compare(borough)


def _compare(borough):
    print(f"Of {sum(map(len, borough.values()))} pages, these read {MANY_ROWS:,} rows more than in a borough:")
    for person, pages in borough.items():
        client = _signed_in(person)
        for address, before in pages.items():
            rows, _ = _open(client, address)
            if rows > before + MANY_ROWS:
                print(f"{person:10}{address:60}{before:>10,}{rows:>12,}", flush=True)
    print()


def _follow_links(client):
    """(address, rows read) of the first page of each kind."""
    addresses, seen = ["/"], set()
    for address in addresses:
        page = is_valid_path(address.partition("?")[0])
        if page and page.view_name not in seen:
            seen.add(page.view_name)
            rows, text = _open(client, address)
            addresses += map(unescape, LINK.findall(text))
            yield address, rows


def _signed_in(person):
    client = Client(headers={"host": "localhost"})
    client.force_login(User.objects.get(email=f"{person}@demo.example"))
    return client


@transaction.atomic
def _open(client, address):
    """(rows read, what the page says)."""
    before = _rows_read()
    response = client.get(address, follow=True)
    if not response.wsgi_request.user.is_authenticated:
        raise RuntimeError(f"Signed out at {address}.")
    if response.status_code != 200:
        print(f"A link leads to {address}, which answers {response.status_code}.")
    text = response.getvalue().decode(errors="replace")
    return _rows_read() - before, text


def _rows_read():
    """From the portal's tables and indexes, by this transaction. The bench's PostgreSQL has no parallel workers."""
    with connection.cursor() as cursor:
        ours = "pg_class WHERE relnamespace = 'public'::regnamespace"
        cursor.execute(f"SELECT sum(pg_stat_get_xact_tuples_returned(oid)) FROM {ours}")
        return cursor.fetchone()[0]
