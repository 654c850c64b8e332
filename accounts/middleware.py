"""What people see while the cache can't be reached."""

import logging

from django.shortcuts import render
from kombu.exceptions import OperationalError as BrokerAway
from redis.exceptions import ConnectionError as CacheAway
from redis.exceptions import TimeoutError as CacheSlow

logger = logging.getLogger(__name__)


class CacheAwayMiddleware:
    """Shows a page of its own where a request failed because the cache or the broker can't be reached."""

    def __init__(self, get_response):
        self.get_response = get_response

    def __call__(self, request):
        return self.get_response(request)

    def process_exception(self, request, exception):
        """The page that says so, or None for any other exception."""
        if not isinstance(exception, CacheAway | CacheSlow | BrokerAway):
            return None
        logger.error("The cache is away: %s", exception)
        return render(request, "accounts/cache_away.html", status=503)
