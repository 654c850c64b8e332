"""Money as people write it. Inside the portal it is whole pence, never a float."""

import re

MINUS = "−"
NEGATIVE = re.compile(rf"{MINUS}£[\d,.]*\d")
"""Such an amount in a text. Browsers may break a line between its two signs, unless its markup forbids that."""
LARGEST = 10**11
"""In pence. A thousand million pounds: more than any school is asked for, and less than the database can hold."""
TYPED = re.compile(r"(?P<sign>[-−]?)(?P<pounds>(?!0,)\d{1,3}(?:,\d{3})+|\d*)(?:\.(?P<pence>\d*))?")
SPACE = re.compile(r"(?<![\d\s])\s+|\s+(?![\d\s])|(?<!\b0)\s(?=\d{3}\b)")
"""Spaces to ignore. The one in "12 50" or "0 125" stays, so that it's refused: it may stand for a decimal point."""


class NotAnAmount(ValueError):
    """The text is not an amount in pounds."""


class TooFine(NotAnAmount):
    """The text is an amount with parts of a penny."""


def pounds(pence):
    """ "£1,250.00" for 125000; "−£20.00" for −2000."""
    sign = MINUS if pence < 0 else ""
    whole, rest = divmod(abs(pence), 100)
    return f"{sign}£{whole:,}.{rest:02}"


def short_pounds(pence):
    """As people say it: "£1,250", "£1,250.50", "45p"."""
    return f"{pence}p" if 0 < pence < 100 else pounds(pence).removesuffix(".00")


def plain_pounds(pence):
    """ "1250.00" for 125000: what stands in a box or in a file."""
    sign = "-" if pence < 0 else ""
    whole, rest = divmod(abs(pence), 100)
    return f"{sign}{whole}.{rest:02}"


def pence_of(text):
    """The pence of an amount that someone typed: "1,250", "£1250.00", "1250.5", "-£20".

    Raises TooFine for more than two decimals and NotAnAmount for anything else that is no amount.
    """
    found = len(text) <= 100 and TYPED.fullmatch(SPACE.sub("", text).replace("£", "", 1))  # SPACE is slow on long text
    if not found or not (found["pounds"] or found["pence"]):
        raise NotAnAmount(text)
    rest = found["pence"] or ""
    if len(rest) > 2:
        raise TooFine(text)
    pence = int(found["pounds"].replace(",", "") or 0) * 100 + int(rest.ljust(2, "0"))
    if pence >= LARGEST:
        raise NotAnAmount(text)
    return -pence if found["sign"] else pence
