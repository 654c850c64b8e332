from django.db import migrations
from django.db.models import Exists, OuterRef

GIVEN_BACK = "^(The meeting is cancelled$|Another room was chosen$|“.*” (was moved|isn’t on that day))"
"""The reasons with which the portal cancelled a room. Such a booking no longer says which meeting it was for."""


def remove_titles(apps, schema_editor):
    """Before 1.27.0, a booking copied the title of its meeting, although its readers may not see the meeting."""
    bookings, meetings = apps.get_model("resources", "Booking").objects, apps.get_model("meetings", "Meeting").objects
    for pk, held_for in bookings.filter(held_for__startswith="meetings.meeting:").values_list("pk", "held_for"):
        group = meetings.filter(pk=held_for.partition(":")[2]).values_list("group__name", flat=True).first()
        bookings.filter(pk=pk).update(purpose=f"Meeting of {group}"[:200] if group else "Meeting")
    same_title = meetings.filter(group=OuterRef("group"), title=OuterRef("purpose"))
    given_back = bookings.filter(Exists(same_title), held_for="", reason__regex=GIVEN_BACK)
    for pk, title, reason in given_back.values_list("pk", "purpose", "reason"):
        bookings.filter(pk=pk).update(purpose="Meeting", reason=reason.replace(f"“{title}”", "The meeting")[:300])


class Migration(migrations.Migration):
    atomic = False  # each booking is locked only for a moment

    dependencies = [("meetings", "0007_add_shared_minutes"), ("resources", "0011_reword_labels_and_errors")]

    operations = [migrations.RunPython(remove_titles, migrations.RunPython.noop)]
