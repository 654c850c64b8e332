"""What the portal's people correct about a school. The register's own values belong to the register."""

from django.db import transaction

from clusters import history
from clusters.schools import namesakes
from common import editing


@transaction.atomic
def rename(school, *, seen, by):
    """Keep the name used locally that was set on `school` since its version `seen`. Raises editing.Overtaken."""
    stored = editing.claim(school, seen=seen)
    if school.local_name == stored.local_name:
        return
    school.told_apart_by = ""  # that was for its old name
    school.save(update_fields=["local_name", "told_apart_by", "version"])
    text = f"changed the name used locally from “{stored}” to “{school}”"
    history.record(text, by=by, school=school)


def tell_namesakes_apart():
    """Bring every school's `told_apart_by` up to date. Each is saved alone, so that no lock is held while waiting for
    another."""
    for school in namesakes.outdated():
        school.save(update_fields=["told_apart_by"])
