"""Papers that were read earlier get the spaces around a slash that `read_paper()` now adds. The text is only kept for
the search, so the spaces can stay when this is reversed."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("meetings", "0009_add_attendance_object_by")]

    operations = [
        migrations.RunSQL(
            "UPDATE meetings_paper SET text = regexp_replace(text, '(?<=[[:alpha:]])/(?=[[:alpha:]])', ' / ', 'g') "
            "WHERE text ~ '[[:alpha:]]/[[:alpha:]]'",
            migrations.RunSQL.noop,
        )
    ]
