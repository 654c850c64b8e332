"""Each kind of page that visitors and the demo's people reach by links: which are slowest, and how many rows they read.

Timing them all under load would take hours. A page that reads many more rows in a nation than in a borough grows
with the country.
"""

import re
import time
from html import unescape

from django.contrib.auth import SESSION_KEY
from django.db import connection, reset_queries, transaction
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import is_valid_path

from accounts.models import User

PEOPLE = ("visitor", "head", "sbm", "officer", "governor", "lead")
LINK = re.compile(r'(?:href|hx-get)="(/[^"#]*)')
SEARCH = "/search/?q=smith"
"""No link has words to search for. With one that finds nothing, the search also tries other spellings."""
MANY_ROWS = 10_000
"""So many take a few milliseconds."""
SLOWEST = 15


def run():
    """Open each kind of page as each person. Returns a function that opens them again and names those that grew."""
    borough = {person: dict(_follow_links(_client_of(person))) for person in PEOPLE}
    _name_the_slowest(borough)
    return lambda: _compare(borough)


def _name_the_slowest(borough):
    """Each kind of page for the person for whom it takes longest."""
    found = {}
    for person, pages in borough.items():
        client = _client_of(person)
        for address in pages:
            kind = is_valid_path(address.partition("?")[0]).view_name
            timed = (*min(_timed(client, address) for _ in range(2)), person, address)
            found[kind] = max(found.get(kind, timed), timed)
    print(f"The slowest of {len(found)} kinds of pages and files, without a web server:")
    for seconds, queries, person, address in sorted(found.values(), reverse=True)[:SLOWEST]:
        print(f"{person:10}{address:60}{seconds * 1000:>7.0f} ms{queries:>6} queries", flush=True)
    print()


def _timed(client, address):
    """(seconds, queries)."""
    reset_queries()  # once Django's log of queries is full, every page would count as 0
    with CaptureQueriesContext(connection) as queries:
        begun = time.perf_counter()
        client.get(address).getvalue()
        return time.perf_counter() - begun, len(queries)


def _compare(borough):
    print(f"Of {sum(map(len, borough.values()))} pages, these read {MANY_ROWS:,} rows more than in a borough:")
    for person, pages in borough.items():
        client = _client_of(person)
        for address, before in pages.items():
            rows, _ = _open(client, address)
            if rows > before + MANY_ROWS:
                print(f"{person:10}{address:60}{before:>10,}{rows:>12,}", flush=True)
    print()


def _follow_links(client):
    """(address, rows read) of the first page of each kind."""
    addresses, seen = ["/", SEARCH], set()
    for address in addresses:
        page = is_valid_path(address.partition("?")[0])
        if page and page.view_name not in seen:
            seen.add(page.view_name)
            rows, text = _open(client, address)
            addresses += map(unescape, LINK.findall(text))
            yield address, rows


def _client_of(person):
    client = Client(headers={"host": "localhost"})
    if person != "visitor":
        client.force_login(User.objects.get(email=f"{person}@demo.example"))
    return client


@transaction.atomic
def _open(client, address):
    """(rows read, what the page says)."""
    before, was_signed_in = _rows_read(), SESSION_KEY in client.session
    response = client.get(address, follow=True)
    if was_signed_in and not response.wsgi_request.user.is_authenticated:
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
