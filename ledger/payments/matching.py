"""Which line of a bank's or finance system's export pays which recharge."""

from collections import Counter, defaultdict
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import pairwise

from django.core import signing
from django.core.exceptions import ValidationError
from django.utils import timezone

from common import dates
from ledger.models import Payment, Recharge
from ledger.parties import is_member, plain_name_of
from ledger.payments.bank_file import BankLine, words_of
from ledger.recharges.models import PARTIES

SALT = "ledger.payments.matches"
NEAR = timedelta(days=14)
"""How far the date that someone typed for a payment may be from the bank's."""
CATCHING_UP = timedelta(days=62)
"""How much later it may be if they left it at the day on which they recorded it."""
ORDINARY = {"academy", "and", "catholic", "ce", "church", "cofe", "college", "community", "england", "federation"}
ORDINARY |= {"first", "high", "infant", "infants", "junior", "nursery", "of", "primary", "rc", "school", "the"}
"""Words that a bank may leave out of a school's name."""
PHASES = {"high", "infant", "junior", "nursery", "primary"}
"""Those of them that tell two schools of one name apart."""
FAITHS = {"catholic": "rc", "rc": "rc", "ce": "ce", "cofe": "ce", "england": "ce"}
"""These do too, and are written in several ways."""


@dataclass(frozen=True)
class Match:
    """`line` pays `pence` of `recharge`."""

    line: BankLine
    recharge: Recharge
    other: object
    """The school, partner or fund on the other side."""
    pence: int
    doubt: str
    """Why someone should look before they tick it; empty if it's certain."""

    @property
    def signed(self):
        """What the box on the page sends back, so that the file needn't be kept."""
        said = [self.recharge.pk, self.pence, str(self.line.day), self.line.reference, self.recharge.unrecorded_pence]
        return signing.dumps(said, salt=SALT)


def payments_near(lines, recharges):
    """The payments of `recharges` that are recorded for about the time of `lines`."""
    days = [line.day for line in lines]
    near = Payment.objects.not_undone().filter(paid_on__range=(min(days) - NEAR, max(days) + CATCHING_UP))
    return near.filter(recharge__in=recharges).select_related("recharge").order_by("paid_on", "pk")


def match(lines, recharges, *, own=(), payments=(), neighbours=()):
    """A Match for each of the open `recharges` that any of `lines` pays, in the order of `lines`.

    A line pays the recharge whose reference it says; without one, that of the school it names, if the amount fits. What
    is among the `payments` already is left out, and what may be is in doubt. `own`: the schools whose account it is.
    `neighbours`: the schools of their groups, one of which a line may name better.
    """
    open_, today = _Open(recharges, own, neighbours), timezone.localdate()
    said, recorded = {(line.day, line.reference) for line in lines}, Counter()
    others, together = defaultdict(list), defaultdict(list)
    for payment in payments:
        if (payment.paid_on, payment.reference) in said:
            recorded[payment.paid_on, payment.reference] += abs(payment.amount_pence)
        else:  # someone typed it, or took it from another file
            others[abs(payment.amount_pence)].append(payment)
            together[(*_parties(payment.recharge), payment.paid_on, payment.reference)].append(payment)
    for parts in together.values():  # one transfer for several recharges
        total = sum(part.amount_pence for part in parts)
        others[abs(total)] += [part for part in parts if (part.amount_pence < 0) == (total < 0)][:1]
    went = {}
    for line in lines:
        went[line.pence] = max(line.day, went.get(line.pence, line.day))
    to_match = []
    for line in lines:
        known = min(abs(line.pence), recorded[line.day, line.reference])
        recorded[line.day, line.reference] -= known
        if (pence := abs(line.pence) - known) and line.day <= today:
            to_match.append((line, pence))
    found = {}
    for find, is_named in ((open_.by_reference, True), (open_.by_name, False), (open_.by_amount, False)):
        for place, (line, pence) in enumerate(to_match):
            if place in found:
                continue
            paid, doubt = find(line, pence)
            doubt = doubt or open_.why_another(line)
            back = went.get(-line.pence)
            if back and back >= line.day:
                doubt = f"The same amount went the other way on {dates.short_day(back)}"
            for recharge, part in open_.take(paid, pence):
                again = _why_again(line, recharge, others[part], is_named=is_named, own=open_.own)
                why = open_.why_unlikely(line, recharge) or again or doubt
                found.setdefault(place, []).append(Match(line, recharge, open_.others[recharge], part, why))
    return [*found[place] for place in sorted(found)]


def _why_again(line, recharge, payments, *, is_named, own):
    """Why `line` may be one of the `payments` of its amount over again; empty otherwise. Unless it `is_named` by the
    reference of `recharge`, that may have been for another one between the same two, or of another `own` school: a
    file doesn't say whose account it is."""
    has_fund = not (is_member(recharge.payer) and is_member(recharge.payee))
    is_direction_known = has_fund or (recharge.payer in own) != (recharge.payee in own)
    for payment in payments:
        if is_direction_known and (payment.amount_pence < 0) != recharge.is_credit:
            continue  # a refund isn't the payment that it gives back
        is_between_same = _parties(payment.recharge, own) == _parties(recharge, own)
        is_alike = payment.recharge == recharge or (not is_named and is_between_same)
        latest = CATCHING_UP if payment.paid_on == timezone.localdate(payment.recorded_at) else NEAR
        if is_alike and -NEAR <= payment.paid_on - line.day <= latest:
            return f"The same amount is already recorded as paid on {dates.short_day(payment.paid_on)}"
    return ""


def _other_side(recharge, own):
    """Who a line for `recharge` would name. If none of the schools `own` is in it, the account may be a fund's."""
    is_own_fund = not is_member(recharge.payer) and recharge.payee not in own
    return recharge.payee if recharge.payer in own or is_own_fund else recharge.payer


def _parties(recharge, own=()):
    """The ids of who owes and is owed, with "own" for any of the schools `own`."""
    ids, own = {party: getattr(recharge, f"{party}_id") for party in PARTIES}, {school.pk for school in own}
    return ["own" if party.endswith("school") and pk in own else pk for party, pk in ids.items()]


def ticked(values, recharges):
    """The lines for `record_lines` of the Matches whose `signed` came back, as far as they pay any of `recharges`, a
    queryset. Raises ValidationError if none does, and for values that we didn't sign."""
    try:
        said = [signing.loads(value, salt=SALT) for value in values]
    except signing.BadSignature:
        raise ValidationError("That didn’t work. Choose the file again.") from None
    known = recharges.in_bulk([pk for pk, *_ in said])
    if not known:
        raise ValidationError("Nothing was ticked, so nothing is recorded. Choose the file again.")
    return [(known[pk], pence, date.fromisoformat(day), *more) for pk, pence, day, *more in said if pk in known]


class _Open:
    """Recharges with what is left of them while lines are matched, those to be paid first before the others."""

    def __init__(self, recharges, own, neighbours):
        self.own = own = set(own)
        self.left = {recharge: recharge.unrecorded_pence for recharge in recharges}
        self.by_code = {"".join(words_of(recharge.reference)): recharge for recharge in recharges}
        self.others = {recharge: _other_side(recharge, own) for recharge in recharges}
        self.names = {recharge: set(words_of(plain_name_of(other))) for recharge, other in self.others.items()}
        schools = {*neighbours, *filter(is_member, self.others.values())} - own  # one that owes may have left its group
        self.own_names = [set(words_of(school.plain_name)) for school in own]
        self.neighbours = {school: set(words_of(school.plain_name)) for school in schools}

    def by_reference(self, line, pence):
        """Those whose reference the line says, with or without the hyphen."""
        named = [self.by_code[code] for code in _codes(line) if code in self.by_code]
        paid = [recharge for recharge in named if self.left[recharge]]
        if pence > self._total(paid):
            return paid, "It’s more than is left to pay"
        return paid, "It may name another school than its reference does" if self._names_another(line, named) else ""

    def _names_another(self, line, recharges):
        """Whether `line` says a neighbour's name better than that of anyone who pays or is paid for `recharges`."""
        parties = {party for recharge in recharges for party in (recharge.payer, recharge.payee)}
        words = set(line.words)
        best = max((_fit(set(words_of(plain_name_of(party))), words) for party in parties), default=())
        return any(_fit(name, words) > best for name in self.neighbours.values())

    def by_name(self, line, pence):
        """What the school owes that the line names: one recharge of this amount, or all together."""
        named = self._named(line)
        same = [recharge for recharge in named if self.left[recharge] == pence]
        if not same and pence == self._total(named):
            return named, self._why_not_by_name(line, named)
        return same[:1], "Another recharge also matches" if len(same) > 1 else self._why_not_by_name(line, same)

    def _why_not_by_name(self, line, recharges):
        """Why `line` may not pay the `recharges` although it has their school's name; empty otherwise."""
        if len({self.others[recharge] for recharge in recharges}) > 1:
            return "Several schools have that name"
        words = set(line.words)
        for recharge in recharges:
            fits = (_fit(name, words) for school, name in self.neighbours.items() if school != self.others[recharge])
            if _differ(words, self.names[recharge]) or any(fit >= _fit(self.names[recharge], words) for fit in fits):
                return "It may be from another school of that name"
            if any(_fit(name, words) and self.names[recharge] & words <= name for name in self.own_names):
                return "It may only name your own school"
            if len(self.names[recharge]) > 1 and len(self.names[recharge] & words) == 1:
                return "Only the amount and one word of the name match"
            if self.own and not is_member(recharge.payer) and recharge.payee not in self.own:
                return "The fund owes this, but the payment may be your school’s own"
            if not {recharge.payer, recharge.payee} & self.own and is_member(recharge.payer):
                if line.pence < 0:
                    return "Money went out, but this school is to pay"
                if self.own and is_member(recharge.payee):
                    return "Money came in, but this is owed to another school"
        return ""

    def by_amount(self, line, pence):
        """The only one of this amount, unless the line names a school."""
        same = [recharge for recharge, left in self.left.items() if left == pence]
        return same if len(same) == 1 and not self._named(line) else [], "Only the amount matches"

    def _named(self, line):
        """The recharges of the school whose name the line says best. Between namesakes, the town decides."""
        words, fits = set(line.words), {}
        for recharge, name in self.names.items():
            if self.left[recharge] and (fit := _fit(name, words)):
                fits[recharge] = (fit, _says_town(line, self.others[recharge]))
        best = max(fits.values(), default=None)
        named = [recharge for recharge, number in fits.items() if number == best]
        return [recharge for recharge in named if not self.why_unlikely(line, recharge)] or named

    def why_unlikely(self, line, recharge):
        """Why `line` probably doesn't pay `recharge`, whatever it says; empty if it may."""
        pays, gets = recharge.payer in self.own, recharge.payee in self.own
        if gets and not pays and line.pence < 0:
            return "Money went out, but this is owed to you"
        if not is_member(recharge.payee) and not pays and line.pence < 0:
            return "Money went out, but this is owed to the fund"
        if pays and not gets and line.pence > 0:
            return "Money came in, but you owe this"
        if not is_member(recharge.payer) and not gets and line.pence > 0:
            return "Money came in, but the fund owes this"
        return "It was paid before this was issued" if line.day < recharge.invoice.posting_on else ""

    def why_another(self, line):
        """Why `line` may be for a recharge that was paid before: it says a reference like the open ones, but none of
        them. Empty otherwise."""
        beginnings = {code[:-4] for code in self.by_code}
        said = [code for code in _codes(line) if code[:-4] in beginnings and code[-4:].isdigit()]
        is_other = said and not any(code in self.by_code for code in said)
        return "Its reference is that of a recharge that isn’t waiting to be paid" if is_other else ""

    def take(self, recharges, pence):
        """Use up `pence` for `recharges`: (recharge, its part) each."""
        for recharge in recharges:
            part = min(pence, self.left[recharge])
            self.left[recharge] -= part
            pence -= part
            if part:
                yield recharge, part

    def _total(self, recharges):
        return sum(self.left[recharge] for recharge in recharges)


def _fit(name, words):
    """How well the `words` of a line say `name`, to compare with others; empty if they don't say it."""
    is_said = name & words and (name - ORDINARY or name) <= words
    return (len(name - ORDINARY), len(name & words)) if is_said else ()


def _says_town(line, party):
    """Whether `line` says what tells `party` from its namesakes. That's no proof: a trip may have gone to that town.
    Only the reference is read, because another column may name the bank's branch."""
    town = set(words_of(party.told_apart_by)) if is_member(party) else set()
    return bool(town) and town <= set(words_of(line.reference))


def _differ(words, others):
    """Whether two names say different phases, or different faiths."""
    return any(kinds(words) and kinds(others) and not kinds(words) & kinds(others) for kinds in (_phases, _faiths))


def _phases(words):
    return {word.removesuffix("s") for word in words} & PHASES


def _faiths(words):
    return {FAITHS[word] for word in words if word in FAITHS}


def _codes(line):
    """What in `line` could be a reference without its hyphen, each once."""
    return dict.fromkeys([*line.words, *(one + two for one, two in pairwise(line.words))])
