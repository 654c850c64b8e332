"""What is counted, and /metrics, where Prometheus reads it."""

import logging
import os
import time
from datetime import timedelta

from django.conf import settings
from django.db import DatabaseError
from django.http import HttpResponse, HttpResponseNotFound
from django.utils import timezone
from django.utils.crypto import constant_time_compare
from prometheus_client import CONTENT_TYPE_LATEST, REGISTRY, CollectorRegistry, Counter, Histogram, generate_latest
from prometheus_client.core import GaugeMetricFamily
from prometheus_client.multiprocess import MultiProcessCollector

from common.guards import public
from config import health, notices
from outbox.models import Email

logger = logging.getLogger(__name__)

SECONDS = Histogram(
    "portal_request_seconds",
    "How long answers took, by page and status",
    ["page", "status"],
    buckets=(0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30),
)
FAULTS = Counter("portal_database_faults", "Requests that the database refused, by fault", ["fault"])


class CountRequests:
    """Writes a line for each request and counts it, by the name of its page: addresses may hold names and secrets."""

    def __init__(self, get_response):
        self.get_response = get_response

    def __call__(self, request):
        began = time.perf_counter()
        response = self.get_response(request)
        seconds = time.perf_counter() - began
        page = request.resolver_match.view_name if request.resolver_match else "none"
        SECONDS.labels(page, response.status_code).observe(seconds)
        logger.info("%s %s %s in %.0f ms", request.method, page, response.status_code, seconds * 1000)
        return response


@public
def metrics(request):
    """For Prometheus alone: the page is there if METRICS_TOKEN is set, for whoever sends it."""
    sent = request.headers.get("Authorization", "")
    if not (settings.METRICS_TOKEN and constant_time_compare(sent, f"Bearer {settings.METRICS_TOKEN}")):
        return HttpResponseNotFound()
    counted, now = REGISTRY, CollectorRegistry()
    if "PROMETHEUS_MULTIPROC_DIR" in os.environ:  # gunicorn's processes count together
        counted = CollectorRegistry()
        MultiProcessCollector(counted)
    now.register(Now())
    return HttpResponse(generate_latest(counted) + generate_latest(now), content_type=CONTENT_TYPE_LATEST)


class Now:
    """What is looked up whenever Prometheus asks."""

    def collect(self):
        problems = health.problems()
        named = GaugeMetricFamily("portal_problem", "1 for what /readyz complains of", labels=["check"])
        for name in health.CHECKS:
            named.add_metric([name], name in problems)
        yield named
        if "database" not in problems:
            yield from self._emails()
            yield from self._notices()

    def _notices(self):
        try:
            found = notices.notices()
        except DatabaseError:
            return
        named = GaugeMetricFamily("portal_notice", "1 for what /readyz lists under notices", labels=["notice"])
        for name in notices.NOTICES:
            named.add_metric([name], name in found)
        yield named

    def _emails(self):
        try:
            waiting, since = Email.objects.due().count(), Email.objects.due_since()
            failed = Email.objects.failed().count()
        except DatabaseError:
            return
        late = timezone.now() - since if since else timedelta(0)
        yield GaugeMetricFamily("portal_emails_due", "Emails that should have gone out by now", waiting)
        yield GaugeMetricFamily("portal_emails_oldest_due_seconds", "How late the oldest is", late.total_seconds())
        yield GaugeMetricFamily("portal_emails_failed", "Emails of the last month that didn't arrive", failed)
