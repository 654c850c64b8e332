"""How a cost is split, to the penny: `allocate` splits an amount, `split` a shared invoice among schools, and `Working`
says why a share is that many pence."""

from collections.abc import Hashable, Mapping
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction

from django.core.exceptions import ValidationError

from common.money import pounds

Weight = int | Decimal | Fraction
FINEST = Decimal("0.000001")  # as weights are stored
LARGEST = 10**12


def allocate(total_pence: int, weights: Mapping[Hashable, Weight], turn: int = 0) -> dict:
    """Split `total_pence` in proportion to `weights`; every key of `weights` comes back, with whole pence.

    Largest remainder: each share is rounded down, and the pence left over go, one each, to the largest remainders.
    Equal remainders take turns over the sorted keys, by `turn`, the number of the invoice within its group: over as
    many equal invoices as there are keys, nobody pays a penny more than another. The sign is applied last, so that a
    negative total is the exact mirror of a positive one. The shares add up to the total, each is less than a penny
    from exact, and a weight of 0 gets 0.

    Raises ValueError for weights that are empty, all zero, negative or not finite, and TypeError for floats and for
    keys that can't be sorted.
    """
    exact = {key: _exact(weight) for key, weight in weights.items()}
    taking_part = sorted(key for key, weight in exact.items() if weight)
    whole = sum(exact.values())
    if not whole:
        raise ValueError("There is nothing to split by: give at least one weight above 0.")
    pence, sign = abs(total_pence), -1 if total_pence < 0 else 1
    parts = {key: divmod(pence * exact[key], whole) for key in taking_part}
    left = pence - sum(share for share, _ in parts.values())
    place = {key: (index - turn) % len(taking_part) for index, key in enumerate(taking_part)}
    first = sorted(taking_part, key=lambda key: (-parts[key][1], place[key]))[:left]
    shares = {key: share + (key in first) for key, (share, _) in parts.items()}
    return {key: sign * shares.get(key, 0) for key in weights}


def _exact(weight):
    if isinstance(weight, float):
        raise TypeError(f"The weight {weight} is a float, which is not exact: give an int, a Decimal or a Fraction.")
    try:
        exact = Fraction(weight)
    except OverflowError as infinite:
        raise ValueError(f"The weight {weight} is not finite.") from infinite
    if exact < 0:
        raise ValueError(f"The weight {weight} is negative: give 0 or more.")
    return exact


def place_of(school):
    """The order in which schools take turns with odd pennies: by URN, then partners. The id of a school without a
    URN may be another's URN."""
    return school.is_partner, school.urn or school.pk, school.pk


def split(invoice, parts):
    """Split `invoice` into `parts`, {school: weight}; return {school: (weight, net pence, VAT pence)}.

    For exact amounts a weight is the net pence, with VAT in proportion, or a pair of net and VAT pence. Needs the
    invoice's amounts, `split` and `number`. Raises ValidationError for parts that don't split it.
    """
    if not parts:
        raise ValidationError("Choose the schools that share the cost.")
    totals = (invoice.shared_net_pence, invoice.shared_vat_pence)
    if invoice.split == invoice.Split.EXACT:
        shares = _exact_amounts(invoice, parts)
    else:
        weights = {school: _weight(part) for school, part in parts.items()}
        if invoice.split == invoice.Split.PERCENT and sum(weights.values()) != 100:
            raise ValidationError(
                f"The percentages must add up to 100. The current total is {sum(weights.values()):f}."
            )
        nets, vats = (_by_weight(total, weights, invoice.number) for total in totals)
        shares = {school: (weight, nets[school], vats[school]) for school, weight in weights.items()}
    return {school: shares[school] for school in sorted(shares, key=place_of)}


def _exact_amounts(invoice, parts):
    if not all(isinstance(part, tuple) for part in parts.values()):
        vats = _by_weight(invoice.shared_vat_pence, {school: abs(net) for school, net in parts.items()}, invoice.number)
        parts = {school: (net, vats[school]) for school, net in parts.items()}
    check_sum((invoice.shared_net_pence, invoice.shared_vat_pence), parts.values(), "shares")
    return {school: (_weight(abs(net)), net, vat) for school, (net, vat) in parts.items()}


def _by_weight(total, weights, turn):
    schools = {place_of(school): school for school in weights}
    try:
        shares = allocate(total, {place: weights[school] for place, school in schools.items()}, turn)
    except ValueError as nothing:
        raise ValidationError("Give at least one school a part above 0.") from nothing
    return {school: shares[place] for place, school in schools.items()}


def _weight(part):
    weight = Decimal(part)
    if not weight.is_finite() or weight < 0:
        raise ValidationError("A school’s part must be 0 or more.")
    if weight >= LARGEST:
        raise ValidationError("A school’s part is too large. Give all parts in a larger unit.")
    if weight != weight.quantize(FINEST):
        raise ValidationError("Enter each part with six decimals at most.")
    return weight


def check_sum(totals, amounts, what):
    """Raise ValidationError unless `amounts`, pairs of net and VAT pence, add up to `totals` and none of them is a
    credit among costs or a cost among credits. `what` names them: "shares" or "payments"."""
    is_credit = min(totals) < 0
    if any(amount > 0 if is_credit else amount < 0 for pair in amounts for amount in pair):
        must = "credits, below £0.00" if is_credit else "£0.00 or more"
        raise ValidationError(f"The {what} must be {must}, like the cost.")
    sums = [sum(column) for column in zip(*amounts, strict=True)]
    for name, got, wanted in zip((f"The {what}", f"The VAT of the {what}"), sums, totals, strict=True):
        if got != wanted:
            rest = f"{pounds(abs(wanted - got))} too {'little' if abs(got) < abs(wanted) else 'much'}"
            raise ValidationError(
                f"{name} must add up to {pounds(wanted)}. The current total is {pounds(got)}, {rest}."
            )


@dataclass(frozen=True)
class Working:
    """How `amount` came out of `total`, both in pence, for a school that has `weight` of all `weights` together."""

    total: int
    weight: Weight
    weights: Weight
    amount: int

    @property
    def exact(self):
        """The share to the last fraction of a penny, without its sign."""
        return abs(self.total) * Fraction(self.weight) / Fraction(self.weights)

    @property
    def rounded_down(self):
        return int(self.exact)

    @property
    def has_odd_penny(self):
        """Whether the school pays one of the pennies that were left over."""
        return abs(self.amount) == self.rounded_down + 1 and self.exact != self.rounded_down

    @property
    def is_by_weight(self):
        """Whether the amount follows from the weights. An exact amount needn't."""
        return abs(self.amount) == self.rounded_down or self.has_odd_penny

    @property
    def exact_pounds(self):
        """ "£178.57 and 1/7 of a penny"."""
        rest = self.exact - self.rounded_down
        return pounds(self.rounded_down) + (f" and {rest} of a penny" if rest else "")


def workings(invoice, share, shares):
    """The Working of the net amount and of the VAT of `share`, one of the `shares` of `invoice`."""
    weights = sum(each.weight for each in shares) or 1
    pairs = (invoice.shared_net_pence, share.net_pence), (invoice.shared_vat_pence, share.vat_pence)
    return [Working(total, share.weight, weights, amount) for total, amount in pairs]


def pennies_left(total, weights):
    """How many pennies of `total` are left over when each share is rounded down."""
    whole = sum(map(Fraction, weights)) or 1
    return abs(total) - sum(abs(total) * Fraction(weight) // whole for weight in weights)
