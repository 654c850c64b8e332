"""Everyone opens every page of the matrix, and meets what it says."""

import re
from operator import attrgetter

import pytest
from django.urls import NoReverseMatch, resolve, reverse
from django.utils import timezone

from clusters.models import Membership
from clusters.permissions.table import WHO_MAY
from tests.matrix import (
    clusters,
    documents,
    funding,
    governors,
    home,
    ledger,
    meetings,
    open_pages,
    partners,
    partnerships,
    reorganising,
    resources,
    training,
)
from tests.matrix.outcomes import EXPIRED, HIDDEN, NO, SIGN_IN, YES
from tests.test_every_view_is_guarded import every_view

APPS = (
    clusters,
    documents,
    funding,
    governors,
    home,
    ledger,
    meetings,
    open_pages,
    partners,
    partnerships,
    reorganising,
    resources,
    training,
)
PAGES = {name.partition("@")[0] for app in APPS for name in app.PAGES}
LINK = re.compile(r'(?:<a [^>]*href|hx-get)="(/[^"#?]*)')


def address(name, stage):
    """The address of the page `name` with the stage's rows filled in: the row that the stage names for the page, or
    for its app, or one of the places by their slug or code, or a link's token. Pages of schools are of its school. What
    follows "@" tells apart the lines of one page that is tried with several rows."""
    row, token = stage.get(name) or stage.get(name.partition(":")[0]), stage.get(name)
    name = name.partition("@")[0]
    candidates = [
        {},
        *({key: stage[key]} for key in ("slug", "code", "provider_id") if key in stage),
        {"pk": stage.get("school") if _is_of_a_school(name) else row},
        {"token": token},
    ]
    for kwargs in candidates:
        try:
            return reverse(name, kwargs=kwargs)
        except NoReverseMatch:
            continue
    raise AssertionError(f"Say in stage() which row {name} names.")


def _is_of_a_school(name):
    try:
        return reverse(name, kwargs={"pk": 1}).startswith("/schools/")
    except NoReverseMatch:
        return False


def outcome(response):
    """What the person met, in the matrix's words."""
    if response.status_code == 302 and response.url.startswith(reverse("account_login")):
        return SIGN_IN
    outcomes = {403: NO, 404: HIDDEN, 410: EXPIRED, 200: YES, 301: YES, 302: YES, 405: YES}
    assert response.status_code in outcomes, f"{response.wsgi_request.path}: {response.text[:200]}"
    return outcomes[response.status_code]


def links_on(response):
    """What a page links to or fetches that needs a permission. Nothing for a page with a token, whose links are for
    whoever got the email."""
    is_page = response.status_code == 200 and "text/html" in response["Content-Type"]
    if not is_page or "token" in response.resolver_match.kwargs:
        return []
    return [url for url in LINK.findall(response.text) if getattr(resolve(url).func, "guard", None) in WHO_MAY]


def visit(client, pages, stage):
    """{page: what the person meets there}, and the links on those pages that they can't open."""
    responses = {page: client.get(address(page, stage)) for page in pages}
    opened = {each.wsgi_request.path: each for each in responses.values()}
    links = {url: page for page, response in responses.items() for url in links_on(response)}
    refused = [url for url in links if outcome(opened.get(url) or client.get(url)) in (NO, HIDDEN)]
    return {page: outcome(each) for page, each in responses.items()}, [f"{url} on {links[url]}" for url in refused]


def name_of(app):
    return app.__name__.rpartition(".")[2]


@pytest.mark.parametrize("app", APPS, ids=name_of)
def test_each_page_opens_for_those_the_matrix_names_and_so_do_its_links(cast, sign_in, client, app):
    """The stage is set once for all pages of an app, because opening a page changes nothing."""
    stage, people = app.stage(cast), next(iter(app.PAGES.values()))
    clients = {who: client if who == "nobody" else sign_in(attrgetter(who)(cast)) for who in people}

    surprises = []
    for who in people:
        met, refused = visit(clients[who], app.PAGES, stage)
        surprises += [f"{who} can't open {link}" for link in refused]
        surprises += [
            f"{who} {met[page]} at {page}, where the matrix says: {row[who]}"
            for page, row in app.PAGES.items()
            if met[page] != row[who]
        ]

    assert surprises == []


@pytest.mark.parametrize("app", [funding, ledger, partnerships, resources, training], ids=name_of)
def test_what_a_school_keeps_when_it_leaves_has_no_links_into_the_group(cast, sign_in, app):
    stage, today = app.stage(cast), timezone.localdate()
    Membership.objects.filter(starts_on__lt=today).update(ends_on=today)

    for who in ("member", "lender"):
        pages = [page for page, row in app.PAGES.items() if row[who] == YES]
        met, refused = visit(sign_in(getattr(cast, who)), pages, stage)

        assert HIDDEN in met.values()
        assert refused == []


def test_every_page_is_in_the_matrix():
    assert {name for name, _ in every_view()} - PAGES == set()
