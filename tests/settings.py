"""The settings of an installation, without what only costs tests time."""

import os

from config.settings import *  # noqa: F403

# openpyxl prefers lxml, which only the tools of `make check` need: tests read files as an installation does.
os.environ["OPENPYXL_LXML"] = "False"

INSTALLED_APPS = ["tests", *INSTALLED_APPS, "devtools", "django_migration_linter"]  # noqa: F405
PASSWORD_HASHERS = ["django.contrib.auth.hashers.MD5PasswordHasher"]
# Nobody in the cast has set up two-step verification; the tests of that rule switch it on.
REQUIRE_SECOND_FACTOR = False
# Pages name static files as they were built, and WhiteNoise looks for one only when it is asked for.
STORAGES = {**STORAGES, "staticfiles": {"BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"}}  # noqa: F405
WHITENOISE_AUTOREFRESH = True
# What visitors share outlives a test; the test of that keeps it in memory.
CACHES = {**CACHES, "template_fragments": {"BACKEND": "django.core.cache.backends.dummy.DummyCache"}}  # noqa: F405
# A layout that names a missing field would only log a traceback for every page.
CRISPY_FAIL_SILENTLY = False
