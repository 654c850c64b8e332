"""Finding a school by its names without the words that nearly all have."""

import django.contrib.postgres.indexes
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("clusters", "0017_keep_name_of_reader"),
    ]

    operations = [
        migrations.AddIndex(
            model_name="school",
            index=django.contrib.postgres.indexes.GinIndex(
                django.contrib.postgres.indexes.OpClass(
                    models.Func(
                        models.F("names"),
                        models.Value("\\m(ACADEMY|PRIMARY|SCHOOL)\\M"),
                        models.Value(""),
                        models.Value("g"),
                        function="REGEXP_REPLACE",
                        output_field=models.TextField(),
                    ),
                    "gin_trgm_ops",
                ),
                name="school_bare_names_trgm",
            ),
        ),
    ]
