"""Requests for a governor group that nobody decides."""

from datetime import timedelta
from io import StringIO

from django.core.management import call_command
from django.utils import timezone

from clusters.models import GroupRequest


def test_they_are_deleted_two_years_after_the_last_word(cast):
    for name, asked, answered in [("old", 731, []), ("silent", 900, [800]), ("new", 729, []), ("live", 900, [800, 9])]:
        said = {"name": name, "email": f"{name}@schools.example", "role": "Governor", "why": "We never meet"}
        asked_at = timezone.now() - timedelta(days=asked)
        request = GroupRequest.objects.create(cluster=cast.cluster, asked_at=asked_at, **said)
        for days in answered:
            request.messages.create(text="Any news?", sent_at=timezone.now() - timedelta(days=days))

    call_command("retention", "--apply", stdout=StringIO())

    assert set(GroupRequest.objects.values_list("name", flat=True)) == {"new", "live"}
