"""No decision is added to minutes that a meeting agreed, whoever writes to the database."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("meetings", "0007_add_shared_minutes")]

    operations = [
        migrations.RunSQL(
            "CREATE TRIGGER no_decision_added BEFORE INSERT ON meetings_decision "
            "FOR EACH ROW EXECUTE FUNCTION meetings_row_stays()",
            "DROP TRIGGER no_decision_added ON meetings_decision",
        )
    ]
