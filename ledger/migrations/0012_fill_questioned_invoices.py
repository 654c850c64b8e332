from django.db import migrations

FILL = """
    INSERT INTO ledger_questionedinvoice (invoice_id, school_id, ends_at)
    SELECT invoice_id, school_id, queried_at + interval '365 days'
    FROM ledger_agreement JOIN ledger_share ON ledger_share.id = share_id
    WHERE queried_at IS NOT NULL ON CONFLICT DO NOTHING
"""


class Migration(migrations.Migration):
    dependencies = [("ledger", "0011_add_questioned_invoices")]

    operations = [migrations.RunSQL(FILL, migrations.RunSQL.noop)]
