"""Everyone opens every page of the matrix, and meets what it says."""

import re
from operator import attrgetter

import pytest
from django.urls import NoReverseMatch, resolve, reverse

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
from tests.matrix.outcomes import HIDDEN, NO, SIGN_IN, YES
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
    return {403: NO, 404: HIDDEN, 200: YES, 301: YES, 302: YES, 405: YES}[response.status_code]


def links_on(response):
    """What a page links to or fetches that needs a permission. Nothing for a page with a token, whose links are for
    whoever got the email."""
    is_page = response.status_code == 200 and "text/html" in response["Content-Type"]
    if not is_page or "token" in response.resolver_match.kwargs:
        return []
    return [url for url in LINK.findall(response.text) if getattr(resolve(url).func, "guard", None) in WHO_MAY]


def surprises_of(who, client, pages, stage):
    """Where `who` meets something other than the matrix says, or is offered a link that they can't open."""
    met, linked_from = {}, {}
    for page, row in pages.items():
        url = address(page, stage)
        response = client.get(url)
        met[url] = outcome(response)
        linked_from |= dict.fromkeys(links_on(response), page)
        if met[url] != row[who]:
            yield f"{who} {met[url]} at {page}, where the matrix says: {row[who]}"
    for url, page in linked_from.items():
        if (met.get(url) or outcome(client.get(url))) in (NO, HIDDEN):
            yield f"{who} can't open {url}, which {page} links to"


@pytest.mark.parametrize("app", APPS, ids=lambda app: app.__name__.rpartition(".")[2])
def test_each_page_opens_for_those_the_matrix_names_and_so_do_its_links(cast, sign_in, client, app):
    """The stage is set once for all pages of an app, because opening a page changes nothing."""
    stage, people = app.stage(cast), next(iter(app.PAGES.values()))
    clients = {who: client if who == "nobody" else sign_in(attrgetter(who)(cast)) for who in people}

    assert [each for who in people for each in surprises_of(who, clients[who], app.PAGES, stage)] == []


def test_every_page_is_in_the_matrix():
    assert {name for name, _ in every_view()} - PAGES == set()
