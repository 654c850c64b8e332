"""The sentence under a table of boxes that says what they add up to so far, and what is missing or too much.

Figures are counted in hundredths (pence, hundredths of a percent), never in floats.
"""

from dataclasses import dataclass

from common import money

SENTENCES = {
    "under": "{got} of {wanted} so far: {rest} still to share out.",
    "over": "{got} of {wanted}: {rest} too much.",
    "even": "{got} of {wanted}: it adds up.",
}


@dataclass(frozen=True)
class Rule:
    """What is added up for one way to split: the `schools` that are ticked, their `pupils`, or the typed `figures`."""

    heading: str = ""
    unit: str = ""
    """£ and % have to reach a total."""
    counts: str = "figures"
    sentence: str = ""
    """Said where there is no total to reach."""


RULES = {
    "equal": Rule(counts="schools", sentence="Sharing equally: {got}."),
    "places": Rule("Places", sentence="Total places: {got}."),
    "attended": Rule("Places", sentence="Total places: {got}."),
    "pupils": Rule(counts="pupils", sentence="Total pupils: {got}."),
    "percent": Rule("Percent", unit="%"),
    "exact": Rule("Amount without VAT", unit="£"),
    "use": Rule("Hours, days or miles", sentence="Total: {got}."),
}


def hundredths(text):
    """What someone typed, such as "1,250.5" or "33.33%", in hundredths; 0 if it is no such figure."""
    try:
        return max(money.pence_of(str(text or "").replace("%", "")), 0)
    except money.NotAnAmount:
        return 0


def sentence(rule, got, wanted=None):
    """What `got` means by `rule`, beside the `wanted` total if there is one, both in hundredths."""
    if wanted is None:
        return rule.sentence.format(got=_written(got, rule.unit))
    how = "even" if got == wanted else "under" if got < wanted else "over"
    figures = {"got": got, "wanted": wanted, "rest": abs(wanted - got)}
    return SENTENCES[how].format(**{name: _written(figure, rule.unit) for name, figure in figures.items()})


def _written(figure, unit):
    """ "£1,250.00", "33.33%", "12.5", "14"."""
    whole, part = divmod(figure, 100)
    if unit == "£":
        return f"£{whole:,}.{part:02}"
    return f"{whole:,}{f'.{part:02}'.rstrip('0') if part else ''}{unit}"
