from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [
        ("clusters", "0034_add_school_moves"),
    ]

    operations = [
        migrations.AlterModelOptions(
            name="school",
            options={"ordering": ["name", "urn", "pk"]},
        ),
    ]
