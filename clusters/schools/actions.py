"""What the portal's people correct about a school. The register's own values belong to the register."""

from django.db import transaction

from clusters import history
from clusters.models import School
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


@transaction.atomic
def tell_namesakes_apart():
    """Bring every school's `told_apart_by` up to date. One that someone else has locked waits for the next time."""
    outdated = {school.pk: school for school in namesakes.outdated()}
    locked = School.objects.filter(pk__in=outdated).select_for_update(no_key=True, skip_locked=True)
    schools = [outdated[pk] for pk in locked.values_list("pk", flat=True)]
    School.objects.bulk_update(schools, ["told_apart_by"], batch_size=500)
