"""By default PostgreSQL renews a table's statistics when a tenth of its rows have changed. A day's emails are far less
than that, so it would take a long queue for an empty one, and read all of it for every email that is sent."""

from django.db import migrations

OFTEN = "ALTER TABLE outbox_email SET (autovacuum_analyze_scale_factor = 0, autovacuum_analyze_threshold = 1000)"
AS_USUAL = "ALTER TABLE outbox_email RESET (autovacuum_analyze_scale_factor, autovacuum_analyze_threshold)"


class Migration(migrations.Migration):
    dependencies = [("outbox", "0004_mark_news_to_act_on")]

    operations = [migrations.RunSQL(OFTEN, AS_USUAL)]
