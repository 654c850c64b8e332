"""/healthz and /readyz, and /robots.txt."""

from datetime import timedelta

import pytest
from django.core.cache import caches
from django.utils import timezone

from common.tasks import WORKER_SEEN, worker_is_here
from outbox import actions as outbox
from outbox.models import Email


@pytest.fixture(autouse=True)
def no_backup_is_due():
    """Another test may have asked first, on an earlier day."""
    caches["notices"].delete("no-backup-since")


def test_healthz_needs_no_database(client, django_assert_num_queries):
    response = client.get("/healthz")

    assert response.json()["status"] == "alive"


def test_search_engines_are_asked_to_leave_addresses_for_one_person_alone(client):
    response = client.get("/robots.txt")

    assert response["Content-Type"] == "text/plain; charset=utf-8"
    assert {"Disallow: /account/", "Disallow: /answer/", "Disallow: /calendar/"} <= set(response.text.splitlines())


def test_readyz_answers_when_all_is_well(client, db):
    response = client.get("/readyz")

    assert (response.status_code, response.json()) == (200, {"status": "ready"})


def test_readyz_says_that_the_broker_is_away(client, db, settings):
    settings.REDIS_URL = "unix:///nowhere/valkey.sock"

    response = client.get("/readyz")

    assert response.status_code == 503
    assert response.json() == {"status": "not ready", "broker": "The broker does not answer: ConnectionError."}


def test_readyz_says_that_emails_are_stuck(client, cast):
    outbox.send("outbox/emails/foot", to=[cast.member], about=cast.cluster)
    Email.objects.update(next_try_at=timezone.now() - timedelta(minutes=42))

    response = client.get("/readyz")

    assert response.json() == {"status": "not ready", "outbox": "An email has been due for 42 minutes."}


def test_readyz_says_that_no_worker_works(client, db):
    caches["sessions"].set(WORKER_SEEN, timezone.now() - timedelta(minutes=11))
    assert "No worker has done anything since" in client.get("/readyz").json()["worker"]

    worker_is_here()

    assert client.get("/readyz").json() == {"status": "ready"}
