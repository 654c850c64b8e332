"""Finding a school by the words of its name that few others have."""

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
                        models.Value(
                            "\\m(ACADEMY|AND|C|CATHOLIC|CE|CHURCH|COFE|COMMUNITY|E|ENGLAND|HIGH|INFANTS?|JUNIOR|OF|PRIMARY|RC|ROMAN|SAINT|SCHOOLS?|SECONDARY|ST|THE|VA|VC)\\M"
                        ),
                        models.Value(""),
                        models.Value("g"),
                        function="REGEXP_REPLACE",
                        output_field=models.TextField(),
                    ),
                    "gin_trgm_ops",
                ),
                name="school_telling_names_trgm",
            ),
        ),
    ]
