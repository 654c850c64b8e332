"""What lending costs: an amount for each hour, day, mile or use, and the VAT on it."""

from decimal import ROUND_HALF_UP, Decimal

from django.db import models
from django.db.models import Q

from common.money import pounds, short_pounds


class Unit(models.TextChoices):
    """What a price is for."""

    HOUR = "hour", "an hour"
    DAY = "day", "a day"
    MILE = "mile", "a mile"
    USE = "use", "each use"

    __empty__ = "It’s free"


class Vat(models.IntegerChoices):
    """Rates of VAT in per cent."""

    STANDARD = 20, "20%"
    REDUCED = 5, "5%"
    ZERO = 0, "0%"

    __empty__ = "No VAT"


USUAL_OR_CHOSEN_VAT = [("", "The usual rate"), *((rate.value, rate.label) for rate in Vat)]
"""The choices where the kind of work decides, unless someone chooses a rate."""


class Priced(models.Model):
    """A row with a price; without one it's free."""

    rate_pence = models.PositiveIntegerField("price", null=True, blank=True)
    rate_unit = models.CharField("price for", max_length=4, choices=Unit, blank=True)
    vat_percent = models.PositiveSmallIntegerField(
        "VAT", choices=Vat, null=True, blank=True, help_text="If you’re not sure, ask whoever advises you on VAT"
    )

    class Meta:
        abstract = True
        constraints = [
            models.CheckConstraint(
                condition=Q(rate_pence__isnull=True, rate_unit="", vat_percent__isnull=True)
                | Q(rate_pence__isnull=False, rate_pence__gt=0, rate_unit__in=["hour", "day", "mile", "use"]),
                name="%(class)s_price_is_whole",
                violation_error_message="Enter the price and choose what it’s for. If it’s free, leave out VAT too.",
            ),
            models.CheckConstraint(
                condition=Q(vat_percent__isnull=True) | Q(vat_percent__in=[0, 5, 20]), name="%(class)s_vat_is_known"
            ),
        ]

    @property
    def is_free(self):
        return self.rate_pence is None

    @property
    def price(self):
        """ "£12 an hour plus 20% VAT", or "No charge"."""
        if self.is_free:
            return "No charge"
        return f"{self.net_price} plus {self.vat_percent}% VAT" if self.vat_percent else self.net_price

    @property
    def net_price(self):
        """ "£12 an hour", if it isn't free."""
        return f"{short_pounds(self.rate_pence)} {self.get_rate_unit_display()}"

    def cost_of(self, quantity):
        """(net, VAT) in pence for a Decimal `quantity` of the unit, each rounded half up."""
        net = ((self.rate_pence or 0) * Decimal(quantity)).quantize(Decimal(1), ROUND_HALF_UP)
        vat = (net * (self.vat_percent or 0) / 100).quantize(Decimal(1), ROUND_HALF_UP)
        return int(net), int(vat)

    def cost_in_text(self, quantity):
        """ "£24.00 plus £4.80 VAT"."""
        net, vat = map(pounds, self.cost_of(quantity))
        return f"{net} plus {vat} VAT" if self.vat_percent else net


def amount(quantity, unit):
    """ "3.5 hours", "1 day" or "42 miles", for a Decimal."""
    return f"{quantity.normalize():,f} {unit}{'' if quantity == 1 else 's'}"
