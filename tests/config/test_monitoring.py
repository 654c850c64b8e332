"""What Prometheus reads at /metrics, and what the log says."""

import json
import logging
import re
from datetime import timedelta
from pathlib import Path

import pytest
from django.conf import settings as portal
from django.utils import timezone
from django.utils.module_loading import import_string

from config import monitoring
from outbox import actions as outbox
from outbox.models import Email, Hold

TOKEN = {"Authorization": "Bearer only-for-prometheus"}


@pytest.fixture
def metrics(client, settings):
    """{name with labels: value} of /metrics."""
    settings.METRICS_TOKEN = "only-for-prometheus"

    def read():
        lines = client.get("/metrics", headers=TOKEN).text.splitlines()
        return {name: float(value) for name, value in (line.rsplit(" ", 1) for line in lines if line[0] != "#")}

    return read


def test_nobody_but_prometheus_reads_the_metrics(client, db, settings):
    assert client.get("/metrics", headers=TOKEN).status_code == 404

    settings.METRICS_TOKEN = "only-for-prometheus"

    assert client.get("/metrics", headers=TOKEN).status_code == 200
    assert client.get("/metrics", headers={"Authorization": "Bearer another"}).status_code == 404


def test_requests_are_counted_by_page_and_status(client, db, metrics):
    name = 'portal_request_seconds_count{page="privacy",status="200"}'
    before = metrics().get(name, 0)

    client.get("/privacy/")

    assert metrics()[name] == before + 1


def test_emails_that_are_late_are_counted(cast, metrics):
    outbox.send("outbox/emails/foot", to=[cast.member], about=cast.cluster)
    Email.objects.update(next_try_at=timezone.now() - timedelta(minutes=42))

    read = metrics()

    assert (read["portal_emails_due"], read['portal_problem{check="outbox"}']) == (1, 1)
    assert read["portal_emails_oldest_due_seconds"] // 60 == 42


@pytest.fixture
def log():
    """What is written in a real installation."""
    written = []
    configured = portal.LOGGING["formatters"]["json"]
    handler = logging.Handler()
    handler.setFormatter(import_string(configured["class"])(configured["format"], style=configured["style"]))
    handler.addFilter(import_string(portal.LOGGING["filters"]["request_id"]["()"])("request_id"))
    handler.emit = lambda record: written.append(json.loads(handler.format(record)))
    logging.getLogger().addHandler(handler)
    yield written
    logging.getLogger().removeHandler(handler)


def test_each_request_writes_a_line_with_its_id_and_without_its_address(client, db, log):
    response = client.get("/find-a-school/?q=Ada+Lowe", headers={"X-Request-ID": "0123456789abcdef0123456789abcdef"})

    (line,) = [line for line in log if line["logger"] == "config.monitoring"]
    assert re.fullmatch(r"GET clusters:find 200 in \d+ ms", line["message"])
    assert line["request_id"] == response["X-Request-ID"] == "0123456789abcdef0123456789abcdef"
    assert line["time"].endswith("+00:00")


def test_the_log_holds_no_email_address_and_no_secret(log):
    logging.getLogger("portal").error("Key (email)=(ada.lowe@schools.example) of /answer/secret/ exists")

    assert log[0]["message"] == "Key (email)=(…@…) of /answer/…/ exists"


@pytest.mark.parametrize("file", ["alerts.yml", "dashboard.json"])
def test_alerts_and_dashboard_ask_for_what_there_is(client, db, metrics, file):
    monitoring.FAULTS.labels("LockNotAvailable")
    client.get("/privacy/")
    known = {name.partition("{")[0] for name in metrics()}

    asked = set(re.findall(r"portal_\w+", (Path("deploy/monitoring") / file).read_text()))

    assert asked - known == set()


def test_what_can_wait_until_the_morning_is_a_metric_too(db, metrics):
    assert metrics()['portal_notice{notice="emails"}'] == 0
    Hold.objects.create()
    assert metrics()['portal_notice{notice="emails"}'] == 1
