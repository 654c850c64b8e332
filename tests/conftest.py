"""Fixtures that every test may ask for."""

import gc
import socket
import sys
from unittest.mock import patch

import pytest
import time_machine
from django.core.cache import cache
from django.db import connection, transaction
from django.db.models import Model
from django.test import Client, override_settings
from oidc_provider_mock import User as Account
from oidc_provider_mock import run_server_in_thread

from config.celery import app
from outbox.models import Email, News
from tests.cast import assemble
from tests.internet import Internet
from tests.locks import Locks
from tests.present import NOW


@pytest.fixture
def cast(db):
    """The fixed cast of tests/cast.py."""
    return assemble()


@pytest.fixture
def sign_in():
    """A client in which `user` is signed in: `sign_in(cast.member).get(...)`."""

    def signed_in_as(user):
        client = Client()
        client.force_login(user)
        return client

    return signed_in_as


@pytest.fixture(scope="session", autouse=True)
def media_root(tmp_path_factory):
    """Keep what tests upload away from the files of the portal that runs here."""
    folder = tmp_path_factory.getbasetemp() / "media"
    with override_settings(MEDIA_ROOT=folder):
        yield folder


@pytest.fixture(autouse=True)
def each_test_begins_on_the_same_day(request):
    """Begin each test at the moment of tests/present.py, so that a day which it names is never suddenly past.

    Three folders keep the real time, which their tests share with the programs that they start."""
    if request.path.parent.name in ("browser", "devtools", "trials"):
        yield
    else:
        with time_machine.travel(NOW):
            yield


@pytest.fixture(autouse=True)
def no_column_is_forgotten():
    """Fail a test whose code read a column that `only()` or `defer()` left out. Django fetches it for each row."""
    refresh, forgotten = Model.refresh_from_db, set()

    def watched(row, *args, fields=None, **kwargs):
        forgotten.update(f"{row._meta.label}.{name}" for name in row.get_deferred_fields() & set(fields or ()))
        refresh(row, *args, fields=fields, **kwargs)

    with patch.object(Model, "refresh_from_db", watched):
        yield
    assert not forgotten


@pytest.fixture(autouse=True)
def locks_are_taken_in_order(request):
    """Fail a test whose code locked rows in another order than that of tests/locks.py, or outside a transaction."""
    locks = Locks()
    with connection.execute_wrapper(locks):
        yield locks
    assert not locks.out_of_order
    marker = request.node.get_closest_marker("django_db")
    commits = "transactional_db" in request.fixturenames or (marker and marker.kwargs.get("transaction"))
    assert commits or not locks.outside_a_transaction


def pytest_collection_finish():
    """Spare the garbage collector from looking at everything that was imported, and let it run as seldom as
    in the web server."""
    gc.collect()
    gc.freeze()
    gc.set_threshold(20_000)


@pytest.fixture
def emails_go_out_at_once(monkeypatch):
    """Emails are sent when they are written: a test's transaction never commits, and no worker runs."""
    monkeypatch.setitem(app.conf, "task_always_eager", True)
    monkeypatch.setattr(transaction, "on_commit", lambda call, **options: call())


@pytest.fixture
def in_batches():
    """Run a task one row at a time. Fails unless it finds a row and queues itself for the rest."""

    def run(task):
        queued = []
        with patch("common.tasks.BATCH_ROWS", 1), patch.object(task, "delay", lambda after: queued.append(after)):
            task(after=sys.maxsize)
            assert not queued, "It ignores `after`."
            task()
            assert len(queued) == 1, "It doesn't queue itself after a batch."
            while queued:
                task(after=queued.pop())

    return run


@pytest.fixture
def no_earlier_attempts():
    """Rate limits count in the cache, which outlives a test."""
    cache.clear()


@pytest.fixture
def emails_to():
    """The emails to one person, oldest first: `emails_to(cast.member)`."""
    return lambda user: list(Email.objects.to(user).order_by("pk"))


@pytest.fixture
def news_to():
    """What the next daily summary of one person says, line by line."""
    return lambda user: [f"{news.title}: {news.line}" for news in News.objects.filter(reader=user).order_by("pk")]


@pytest.fixture
def told():
    """{address: the subjects of their emails and the lines of their summary} since the test last looked."""
    seen = {Email: 0, News: 0}

    def since():
        found = {}
        for email in Email.objects.filter(pk__gt=seen[Email]).order_by("pk"):
            seen[Email] = email.pk
            found.setdefault(email.address, []).append(email.subject)
        for news in News.objects.filter(pk__gt=seen[News]).order_by("pk"):
            seen[News] = news.pk
            found.setdefault(news.reader.email, []).append(news.line)
        return found

    return since


@pytest.fixture
def internet(monkeypatch, tmp_path):
    """What tests/internet.py describes, with the names calendar.example and other.example."""
    made = Internet(tmp_path, ["calendar.example", "other.example"])
    monkeypatch.setenv("SSL_CERT_FILE", str(made.authority))
    monkeypatch.setattr(socket, "getaddrinfo", made.look_up)
    monkeypatch.setattr(socket, "create_connection", made.connect)
    yield made
    made.server.shutdown()
    made.server.server_close()


@pytest.fixture
def provider(settings, monkeypatch):
    """Make the provider of Northmoor Council, with one account that says `claims` of its person."""
    monkeypatch.setenv("AUTHLIB_INSECURE_TRANSPORT", "1")
    running = []

    def run(domains=(), sub="17", **claims):
        server = run_server_in_thread(user_claims=[Account(sub=sub, claims=claims)])
        running.append(server)
        address = f"http://localhost:{server.__enter__().server_port}"
        own = {"server_url": address, "oauth_pkce_enabled": True, "two_steps": "amr=mfa"}
        own["domains"] = domains
        council = {"provider_id": "council", "name": "Northmoor Council", "client_id": "portal", "secret": "secret"}
        settings.ORGANISATIONS = [{**council, "settings": own}]
        settings.SOCIALACCOUNT_PROVIDERS = {"openid_connect": {"APPS": settings.ORGANISATIONS}}

    yield run
    for server in running:
        server.__exit__(None, None, None)
