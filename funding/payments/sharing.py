"""In which parts an award is paid."""

from common.money import pounds


def parts(pence, number):
    """`pence` in equal parts, the odd pennies in the first ones."""
    each, odd = divmod(pence, number)
    return [each + (at < odd) for at in range(number)]


def describe_parts(pence, terms):
    """ "£1,750.00 in spring, £1,750.00 in summer"."""
    return ", ".join(
        f"{pounds(part)} in {term.short_name}" for part, term in zip(parts(pence, len(terms)), terms, strict=True)
    )
