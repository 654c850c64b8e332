from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("outbox", "0005_keep_email_statistics_fresh")]

    operations = [
        migrations.AddField(
            model_name="email",
            name="unconfirmed_attempts",
            field=models.SmallIntegerField(
                db_default=0, default=0, help_text="The mail server didn’t answer, so each may have delivered a copy"
            ),
        ),
    ]
