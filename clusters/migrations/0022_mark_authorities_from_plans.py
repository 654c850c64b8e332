from django.db import migrations


def mark(apps, schema_editor):
    apps.get_model("clusters", "LocalAuthority").objects.filter(parts__is_new=True).update(is_from_plan=True)


class Migration(migrations.Migration):
    dependencies = [("clusters", "0021_add_authority_is_from_plan")]

    operations = [migrations.RunPython(mark, migrations.RunPython.noop)]
