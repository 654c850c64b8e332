from django.contrib.postgres.constraints import ExclusionConstraint
from django.contrib.postgres.fields import RangeBoundary
from django.db import migrations, models
from django.db.models.functions import Cast, Lower

from resources.bookings.models import MomentRange


class Migration(migrations.Migration):
    dependencies = [("resources", "0012_remove_meeting_titles")]

    # The columns are bigint already, so the constraints in the database stay as they are.
    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RemoveConstraint(
                    model_name="booking",
                    name="booking_once_at_a_time",
                ),
                migrations.RemoveConstraint(
                    model_name="coverrequest",
                    name="cover_one_person_at_one_place",
                ),
                migrations.RemoveConstraint(
                    model_name="coverrequest",
                    name="cover_one_name_at_one_place",
                ),
                migrations.AddConstraint(
                    model_name="booking",
                    constraint=ExclusionConstraint(
                        condition=models.Q(("state__in", ["asked", "booked"])),
                        expressions=[(Cast("resource", models.BigIntegerField()), "="), ("period", "&&")],
                        name="booking_once_at_a_time",
                        violation_error_code="taken",
                        violation_error_message="That slot has just been taken. Choose another time.",
                    ),
                ),
                migrations.AddConstraint(
                    model_name="coverrequest",
                    constraint=ExclusionConstraint(
                        condition=models.Q(("cancelled_at__isnull", True), ("person__isnull", False)),
                        expressions=[
                            (Cast("person", models.BigIntegerField()), "="),
                            (MomentRange("starts_at", "ends_at", RangeBoundary()), "&&"),
                        ],
                        name="cover_one_person_at_one_place",
                        violation_error_message="This person is covering at another school at that time. Choose someone else.",
                    ),
                ),
                migrations.AddConstraint(
                    model_name="coverrequest",
                    constraint=ExclusionConstraint(
                        condition=models.Q(
                            ("cancelled_at__isnull", True), ("lender__isnull", False), ("person__isnull", True)
                        ),
                        expressions=[
                            (Cast("lender", models.BigIntegerField()), "="),
                            (Lower("person_name"), "="),
                            (MomentRange("starts_at", "ends_at", RangeBoundary()), "&&"),
                        ],
                        name="cover_one_name_at_one_place",
                        violation_error_message="This person is covering at another school at that time. Choose someone else.",
                    ),
                ),
            ]
        )
    ]
