"""What a school's own finance system needs to know about its recharges."""

from django.contrib.postgres.fields import ArrayField
from django.db import models

from ledger.codes import CfrCode


class FinanceSettings(models.Model):
    """How a school is paid, and what its files for finance look like. A school without a row has the usual ones."""

    school = models.OneToOneField("clusters.School", on_delete=models.CASCADE, related_name="finance")
    pay_to = models.CharField(
        "how others pay you",
        max_length=200,
        blank=True,
        help_text="Printed on your invoices. For example, account name, sort code and account number",
    )
    vat_number = models.CharField("VAT registration number", max_length=20, blank=True)
    columns = ArrayField(models.CharField(max_length=20), default=list, blank=True)
    version = models.PositiveIntegerField(default=1, db_default=1, editable=False)

    def __str__(self):
        return f"Finance settings of {self.school}"

    @classmethod
    def of_school(cls, school):
        """Those of `school`, or the usual ones, not saved."""
        return cls.objects.filter(school=school).first() or cls(school=school)


class OwnCode(models.Model):
    """What a school's own ledger calls a CFR code, with the cost centre that pays for it."""

    school = models.ForeignKey("clusters.School", on_delete=models.CASCADE, related_name="finance_codes")
    cfr_code = models.CharField(max_length=4, choices=CfrCode)
    code = models.CharField(max_length=30, blank=True)
    cost_centre = models.CharField(max_length=30, blank=True)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["school", "cfr_code"], name="own_code_once_per_school")]

    def __str__(self):
        return f"{self.cfr_code}: {self.code}"
