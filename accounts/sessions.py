"""How long a session lasts and where it is kept: in the database, with a copy in the cache while there is one."""

import logging
from datetime import datetime, timedelta

from django.conf import settings
from django.contrib.sessions.backends import cached_db
from django.contrib.sessions.backends.base import UpdateError
from django.core.cache import caches
from django.core.cache.backends.redis import RedisCache
from django.utils import timezone
from redis.exceptions import ConnectionError as CacheAway
from redis.exceptions import TimeoutError as CacheSlow

logger = logging.getLogger(__name__)

BEGAN, SEEN = "signed_in_at", "seen_at"
OFTEN_ENOUGH = timedelta(minutes=5)
"""So often a session notes that it's in use: not for every page, because each time costs a write."""


def begin(session):
    """Remember that someone has just signed in."""
    session[BEGAN] = session[SEEN] = timezone.now().isoformat()


class SessionStore(cached_db.SessionStore):
    """Django's cached sessions. They end once nobody has used them for SESSION_COOKIE_AGE seconds, and LONGEST_SESSION
    after signing in, however busy they are."""

    def load(self):
        """What the session holds. It will be saved again, with a later end, if that was last done some time ago."""
        data = super().load()
        now = timezone.now()
        if BEGAN in data and datetime.fromisoformat(data[BEGAN]) < now - settings.LONGEST_SESSION:
            return {}  # each save keeps it in the cache for another second
        if SEEN in data and datetime.fromisoformat(data[SEEN]) < now - OFTEN_ENOUGH:
            if not self.model.objects.filter(pk=self.session_key).exists():  # as after a backup was restored
                self.delete()
                return super().load()
            data[SEEN] = now.isoformat()
            self.modified = True
        return data

    def save(self, must_create=False):
        """Drop the cached copy if the database can't save it. A session that only the cache has fails on every page."""
        try:
            super().save(must_create)
        except UpdateError:
            caches[settings.SESSION_CACHE_ALIAS].delete(self.cache_key)
            raise

    def get_expiry_age(self, **kwargs):
        """Seconds from now; at least one, for a cache keeps for ever what it is told to keep for none."""
        age = super().get_expiry_age(**kwargs)
        if "expiry" in kwargs:  # asked while loading: the expiry that was stored holds already
            return age
        return max(1, min(age, int((self._ends_at() - timezone.now()).total_seconds())))

    def get_expiry_date(self, **kwargs):
        """The last moment at which the session counts."""
        return min(super().get_expiry_date(**kwargs), self._ends_at())

    def _ends_at(self):
        began = self.get(BEGAN)
        since = datetime.fromisoformat(began) if began else timezone.now()
        return since + settings.LONGEST_SESSION


class ForgivingCache(RedisCache):
    """A cache that seems to be empty while it can't be reached: sessions are then read from the database.

    A session that ended meanwhile may work again, for five minutes at most, once the cache is back. A closed account
    stays closed: that is looked up on every request.
    """

    def get(self, key, default=None, version=None):
        """The value, or `default` where there is none or no cache."""
        return self._unless_away(super().get, key, default, version, otherwise=default)

    def add(self, key, value, *args, **kwargs):
        """Keep `value` unless there is one; say whether there was none, as there is while the cache is away."""
        return self._unless_away(super().add, key, value, *args, otherwise=True, **kwargs)

    def set(self, key, value, *args, **kwargs):
        """Keep `value`, if there is a cache."""
        return self._unless_away(super().set, key, value, *args, **kwargs)

    def delete(self, key, version=None):
        """Forget `key`, if there is a cache; say whether it was there."""
        return self._unless_away(super().delete, key, version, otherwise=False)

    def has_key(self, key, version=None):
        """Whether the cache is there and has `key`."""
        return self._unless_away(super().has_key, key, version, otherwise=False)

    def _unless_away(self, method, *args, otherwise=None, **kwargs):
        try:
            return method(*args, **kwargs)
        except (CacheAway, CacheSlow) as away:
            logger.warning("The cache is away, sessions come from the database: %s", away)
            return otherwise
