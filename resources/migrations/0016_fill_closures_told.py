from django.db import migrations

# Schools that were taken out of a contract on closing: their managers have been told.
FILL = """
    UPDATE resources_contractmember SET closure_told_at = now()
    FROM clusters_school school
    WHERE school.id = school_id AND ends_on = school.closes_on + 1 AND school.closes_on < current_date AND (
        school.status = 'closed'
        OR EXISTS (SELECT FROM clusters_succession WHERE predecessor_id = school.id AND confirmed_at IS NOT NULL)
    )
"""


class Migration(migrations.Migration):
    dependencies = [("resources", "0015_tell_of_closed_leavers")]

    operations = [migrations.RunSQL(FILL, migrations.RunSQL.noop)]
