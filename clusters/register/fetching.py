"""Fetch the Department for Education's register by itself, once a week, if the council turns that on."""

import shutil
import tempfile
from datetime import timedelta
from pathlib import Path
from urllib.error import HTTPError
from urllib.request import urlopen

from django.conf import settings
from django.db.models import Exists, OuterRef
from django.utils import timezone

from clusters.models import ImportRun, LocalAuthority, School
from clusters.register import actions

A_WEEK = timedelta(days=7)
DAYS_BACK = 3
"""The file of a day appears during that day, and not on every one."""
PATIENCE = 60


def update():
    """Queue an import of the latest file for each authority whose last one is a week old, with a report for each.
    What the portal can't decide is left to officers, as after an upload."""
    today = timezone.localdate()
    due = _due(today)
    for day in [today - timedelta(days=back) for back in range(DAYS_BACK)] if due else []:
        with tempfile.TemporaryDirectory() as folder:
            path = Path(folder) / f"edubasealldata{day:%Y%m%d}.csv"
            if _download(settings.REGISTER_URL.replace("YYYYMMDD", f"{day:%Y%m%d}"), path):
                actions.bring_in_later(path, authorities=due, file_on=day)
                return


def _due(today):
    """The authorities with schools in the register for which no file of the last week was brought in or is waiting.
    An authority whose file was refused is tried again a day later."""
    fetched = ImportRun.objects.automatic().filter(asked_at__gt=timezone.now() - timedelta(days=1))
    tried = fetched.filter(state__in=[ImportRun.State.WAITING, ImportRun.State.REFUSED])
    recent = ImportRun.objects.imported().filter(file_on__gt=today - A_WEEK) | tried
    done = {code for run in recent.values_list("authority_codes", flat=True) for code in run}
    in_register = Exists(School.objects.filter(authority=OuterRef("pk"), urn__isnull=False))
    return list(LocalAuthority.objects.with_an_area().filter(in_register).exclude(code__in=done).order_by("code"))


def _download(url, path):
    """Save what is at `url`, an address from the settings; say whether there was anything."""
    try:
        with urlopen(url, timeout=PATIENCE) as response, path.open("wb") as file:  # noqa: S310
            shutil.copyfileobj(response, file)
            if file.tell() < int(response.headers.get("Content-Length", 0)):
                raise ConnectionError("The download of the register broke off.")
    except HTTPError as error:
        if error.code == 404:
            return False
        raise
    return True
