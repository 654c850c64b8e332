"""What /readyz names although the portal works: emails on hold, what doesn't add up, and backups that stopped."""

from datetime import timedelta

from django.core.cache import caches
from django.utils import timezone

from common import dates
from common.wording import count
from outbox.models import Hold

BACKUP_EVERY = timedelta(days=1, hours=6)


def backed_up(at):
    """Remember that a backup was finished."""
    caches["notices"].set("backed-up", at, timeout=None)


def reconciled(differences):
    """Remember how many `differences` were found last."""
    caches["notices"].set("differences", differences, timeout=None)


def notices():
    """{what: a sentence}; empty when there is nothing to look into."""
    return {name: sentence for name, notice in NOTICES.items() if (sentence := notice())}


def _emails():
    hold = Hold.objects.first()
    return f"On hold since {dates.moment(hold.since)}, until `portal manage release_emails`." if hold else ""


def _differences():
    number = caches["notices"].get("differences")
    return f"{count(number, 'thing')} didn’t add up at the last count: see `portal manage reconcile`." if number else ""


def _backup():
    last = caches["notices"].get("backed-up")
    since = last or caches["notices"].get_or_set("no-backup-since", timezone.now, timeout=None)
    if since > timezone.now() - BACKUP_EVERY:
        return ""
    return f"The last one is of {dates.moment(last)}." if last else f"None has finished since {dates.moment(since)}."


NOTICES = {"emails": _emails, "differences": _differences, "backup": _backup}
