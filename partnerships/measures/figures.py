"""How people type a figure: "−0.20", "63.1%", "£1,250", "0.05 provisional", "not published", "suppressed"."""

import re
from decimal import Decimal

from django.core.exceptions import ValidationError
from django.template.defaultfilters import floatformat

from common.wording import count
from partnerships.measures.models import Figure

NUMBER = re.compile(
    r"(?P<value>[+-]?(?:\d+|\d*\.\d+))\s*%?\s*(?P<provisional>p|provisional|\(provisional\))?", re.IGNORECASE
)
WITHOUT_VALUE = {
    "not published": Figure.Status.NOT_PUBLISHED,
    "np": Figure.Status.NOT_PUBLISHED,
    "suppressed": Figure.Status.SUPPRESSED,
    "supp": Figure.Status.SUPPRESSED,
    "c": Figure.Status.SUPPRESSED,
}
THOUSANDS = re.compile(r"(?<!\b0),(?=\d{3}(?!\d))")
LARGEST = Decimal(10) ** 9


def read(text, *, decimals, called="The figure"):
    """The Figure that `text` says, without its line and year; None for an empty text.

    Raises ValidationError for anything else, also for more than `decimals` places: published figures aren't rounded.
    """
    text = " ".join(text.split()).lower()
    if not text:
        return None
    if text in WITHOUT_VALUE:
        return Figure(status=WITHOUT_VALUE[text])
    text = re.sub(r"^([+-]?)£", r"\1", text.replace("−", "-").replace("–", "-"))
    found = NUMBER.fullmatch(THOUSANDS.sub("", text))
    if not found or abs(Decimal(found["value"])) >= LARGEST:
        raise ValidationError(f"{called} must be a number, “not published” or “suppressed”")
    value = Decimal(found["value"])
    if value != round(value, decimals):
        limit = f"have at most {count(decimals, 'decimal place')}" if decimals else "be a whole number"
        raise ValidationError(f"{called} must {limit}")
    status = Figure.Status.PROVISIONAL if found["provisional"] else Figure.Status.PUBLISHED
    return Figure(status=status, value=round(value, decimals))


def typed(figure, *, decimals):
    """The text that `read` makes into `figure`."""
    if not figure.has_value:
        return figure.get_status_display().lower()
    return f"{floatformat(figure.value, decimals)}{' provisional' if figure.is_provisional else ''}"
