"""One shared invoice as someone sees it: its status, each school's share, and what they may answer."""

from dataclasses import dataclass, replace

from django.utils.functional import cached_property

from clusters import members
from clusters.permissions.people import people_with
from clusters.permissions.roles import BUDGET_HOLDERS, roles_of
from clusters.permissions.table import MONEY_MANAGERS, Permission
from clusters.schools.models import in_number
from common import dates
from common.money import pounds
from common.wording import listed
from ledger.corrections.actions import shares_now
from ledger.models import Recharge, Share
from ledger.parties import manages_money, paid_supplier, speaks_for, works_at
from ledger.payments.actions import asked_to_confirm_for
from ledger.recharges.calculation import new_recharges
from ledger.shares.asking import who_pays_more_than_asked
from ledger.shares.models import with_silence
from ledger.templatetags.ledger import KINDS
from ledger.vat import cost_of, reclaims


@dataclass
class ShareLine:
    """A school's share with how it stands, in words and as a kind of state."""

    share: Share
    says: str
    kind: str
    is_own: bool
    may_answer: bool
    cost: int
    """What it costs the school's budget or, where a fund pays, what the school gets; in pence."""
    cost_now: int
    """The same with all corrections that were issued."""
    has_vat: bool
    """Whether that includes VAT, because the school can't reclaim it."""


class Overview:
    """`invoice`, from for_guard(), as `user` may see it."""

    def __init__(self, invoice, user, corrections=()):
        self.invoice, self.user, self.corrections = invoice, user, corrections
        self.sees_all = user.has_perm(Permission.INVOICE_SEE_LINES, invoice)
        self.shares = list(invoice.shares.all())
        # Until the last day to answer is over, only a school's own people read whether its silence would count.
        own = (share for share in self.shares if user.has_perm(Permission.SHARE_AGREE, share))
        with_silence(self.shares if invoice.is_past_answers else own, check_delivery=True)
        self.paid = list(invoice.paid_lines.all())
        recharges = list(invoice.recharges.for_listing()) if invoice.is_issued else []
        changes = [*corrections, *(each.credit_note for each in corrections if each.is_cancelled)]
        related = list(Recharge.objects.filter(invoice__in=[invoice, *changes]).for_listing()) if changes else recharges
        unpaid = [each for each in related if each.left_pence]
        self.refunds = list(invoice.credit_note.recharges.unrecorded().for_listing()) if invoice.is_cancelled else []
        self.recharges, self.unpaid = self._seen(recharges), self._seen(unpaid)
        later = [each.included_in_id for each in related if (each.included_in_id or 0) > each.pk]
        self.is_carried_forward = not unpaid and bool(Recharge.objects.still_owed(later))
        invoice.is_unpaid = bool(unpaid) or self.is_carried_forward

    @property
    def left_with_vat(self):
        """The schools that paid the supplier and can't reclaim the VAT on the fund's part, which no fund pays."""
        has_vat = self.invoice.subsidy_vat_pence > 0
        payers = [line for line in self.paid if has_vat and not reclaims(line.school)]
        return [line.school for line in payers if self.sees_all or works_at(line.school, self.user)]

    def _seen(self, recharges):
        return [each for each in recharges if self.sees_all or self.user.has_perm(Permission.RECHARGE_VIEW, each)]

    @cached_property
    def _most_urgent(self):
        """{school's id: its most urgent recharge}. The last one wins."""
        unpaid = sorted(self.unpaid, key=lambda recharge: (bool(recharge.unrecorded_pence), recharge.days_late))
        return {recharge.debtor_school_id: recharge for recharge in [*self.recharges, *unpaid]}

    @cached_property
    def lines(self):
        """The shares of all schools, for who sees them, or else those of one's own."""
        found = []
        for share in self.shares:
            is_own = self.user.has_perm(Permission.SHARE_AGREE, share)
            if not self.sees_all and not is_own:
                continue
            may_answer = is_own and share.needs_agreement and self.invoice.is_asked and not self.invoice.why_closed
            says, kind = self._standing(share, may_answer)
            now = self.shares_now.get(share.school, share)
            costs = self._sign * cost_of(share), self._sign * cost_of(now)
            found.append(ShareLine(share, says, kind, is_own, may_answer, *costs, cost_of(now) != now.net_pence))
        return sorted(found, key=lambda line: not line.is_own)

    @property
    def joined(self):
        """(ShareNow, how it stands, its kind) of each school that shares it only since a correction, for who sees all
        shares."""
        before = {share.school for share in self.shares}
        new = [now for school, now in self.shares_now.items() if school not in before and now.takes_part]
        nothing_left = "Nothing left to pay", "yes"
        return [(now, *(self._payment(now.school) or nothing_left)) for now in new] if self.sees_all else []

    @property
    def net_now(self):
        """The whole invoice without VAT, with all corrections that were issued; in pence."""
        return self._sign * (self.invoice.net_pence + sum(each.net_pence for each in self._issued_corrections))

    @property
    def facts(self):
        """The invoice's facts. Its total leaves out corrections, so the label says when one has changed it."""
        total = "Original total" if any(each.total for each in self._issued_corrections) else self.invoice.total_label
        return [replace(fact, label=total) if fact.name == "total" else fact for fact in self.invoice.facts()]

    @property
    def _sign(self):
        return -1 if self.invoice.is_payout else 1

    @property
    def _issued_corrections(self):
        return [each for each in self.corrections if each.is_issued and not each.is_cancelled]

    @cached_property
    def shares_now(self):
        """{school: ShareNow} if the invoice was corrected."""
        return shares_now(self.invoice) if self._issued_corrections else {}

    def _payment(self, school):
        """(words, kind) of what `school` has to pay or receive; None if it has no recharge."""
        recharge = self._most_urgent.get(school.pk)
        if refund := next((each for each in self.refunds if each.debtor_school_id == school.pk), None):
            return f"{'Still to receive' if refund.is_credit else 'To pay back'}: {refund.left}", "none"
        owing = [each.unrecorded_pence for each in self.unpaid if each.payer == school and each.unrecorded_pence]
        if recharge and recharge.is_credit and recharge.unrecorded_pence:
            credits = [each for each in self.unpaid if each.is_credit and each.debtor_school_id == school.pk]
            pays = f". To pay: {pounds(sum(owing))}" if owing else ""
            return f"Still to receive: {pounds(sum(each.unrecorded_pence for each in credits))}{pays}", "none"
        if recharge and len(owing) > 1 and not recharge.days_late:
            return f"{pounds(sum(owing))} left", "none"
        if recharge:
            return recharge.status, KINDS.get(recharge.status, "none")
        return None

    def _standing(self, share, may_answer):
        if payment := self._payment(share.school):
            return payment
        if not share.needs_agreement:
            paid = any(line.school_id == share.school_id for line in self.paid)
            if self.invoice.corrects_id and not paid:
                return "No need to agree", "none"
            return ("Paid the supplier", "yes") if paid else ("Nothing to pay", "none")
        if share.answer and share.answer.is_agreed:
            return "Agreed", "yes"
        if share.answer and share.answer.is_question:
            return "Has a question", "away"
        if share.is_agreed:
            return "No reply, which counts as agreement", "yes"
        if not self.invoice.is_asked:
            return "Not asked yet", "none"
        if share.email_is_lost and not may_answer:
            return "No reply: our email didn’t reach its current leaders in time", "away"
        if not may_answer and share.school_id not in self._with_leaders:
            return "No reply: nobody there can answer", "away"
        return ("Your turn", "wait") if may_answer else ("No reply yet", "none")

    @cached_property
    def _with_leaders(self):
        return members.with_budget_holders([share.school_id for share in self.shares])

    @property
    def may_cancel(self):
        """Whether the person may be among those who cancel it: they manage the group's money, or their school is paid
        or paid the supplier. `refusals.why_not_cancelled` decides."""
        paid = (each.debtor if each.payable_pence < 0 else each.creditor for each in self.recharges)
        if manages_money(self.invoice.group_id, self.user) or any(speaks_for(each, self.user) for each in paid):
            return True
        return not self.recharges and paid_supplier(self.invoice, self.user)

    @property
    def to_confirm(self):
        """The payments of it and of its corrections that the person is asked to confirm."""
        return asked_to_confirm_for([*self.recharges, *self.unpaid], self.user)

    @property
    def to_pay(self):
        """The recharges and refunds that the person's own schools have to pay by a day."""
        owed = (each for each in {*self.unpaid, *self.refunds} if each.unrecorded_pence and each.due_on)
        return [each for each in owed if speaks_for(each.payer, self.user)]

    @property
    def who_issues(self):
        """ "Daniel Okafor or Priya Nair"."""
        return " or ".join(map(str, people_with(MONEY_MANAGERS, on=self.invoice)))

    @cached_property
    def to_ask_again(self):
        """ "Moss Bank and Brook Lane", if all have agreed but these would now pay more; otherwise empty."""
        if self.invoice.status != "Agreed":
            return ""
        if not any(share.vat_pence for share in self.shares):
            return ""  # only VAT can raise a share, and a correction takes 4 queries to check
        recharges = new_recharges(self.invoice, self.shares, self.paid)
        schools = [str(school) for school in who_pays_more_than_asked(self.shares, recharges)]
        return listed(schools) if schools else ""

    @property
    def to_answer(self):
        """One's own shares that wait for an answer."""
        return [line for line in self.lines if line.may_answer and not line.share.is_agreed]

    @property
    def questions(self):
        return [line for line in self.lines if line.share.answer and line.share.answer.queried_at]

    @property
    def summary(self):
        """ "Larkhill Community paid £1,500.00 for 7 schools."; empty for a correction and a credit."""
        schools = in_number([share for share in self.shares if share.gross_pence])
        if self.invoice.corrects_id or self.invoice.is_credit_note or not self.shares:
            return ""
        if self.invoice.is_payout:
            return f"{self.invoice.into_fund} pays {self.invoice.total} to {schools}."
        corrected = f", since corrected to {pounds(self.net_now)}" if self.net_now != self.invoice.net_pence else ""
        if self.invoice.is_fee:
            return f"{self.invoice.into_fund} gets {pounds(self.invoice.gross_pence)} from {schools}{corrected}."
        payers = listed(str(line.school) for line in self.paid)
        if self.invoice.items:
            borrowers = listed(str(share.school) for share in self.shares)
            return f"{borrowers} pays {payers} for what it used. Both agreed it before."
        return f"{payers} paid {pounds(self.invoice.net_pence)} for {schools}{corrected}."

    @cached_property
    def asked(self):
        return [share for share in self.shares if share.needs_agreement]

    @cached_property
    def to_remind(self):
        """ "3 schools", which were asked and haven't answered; empty without any. One's own isn't among them, nor one
        where nobody can answer."""
        if not self.invoice.is_asked or self.invoice.why_closed:
            return ""
        waiting = [share.school for share in self.shares if share.awaits_school]
        led = members.with_budget_holders(waiting) - set(roles_of(self.user).places_with("school", BUDGET_HOLDERS))
        others = [school for school in waiting if school.pk in led]
        return in_number(others) if others else ""

    @cached_property
    def agreed(self):
        return [share for share in self.asked if share.is_agreed or self.invoice.is_issued]

    @property
    def steps(self):
        """(title, detail) of each step from the supplier's invoice to the last payment."""
        invoice = self.invoice
        agreed = (
            f"{len(self.agreed)} of {len(self.asked)}" if invoice.is_asked or invoice.is_issued else "Not asked yet"
        )
        if invoice.is_asked and not invoice.is_issued:
            agreed += f", by {dates.short_day(invoice.answer_by)}"
        if not self.asked and (invoice.is_asked or invoice.is_issued):
            agreed = "Nobody needs to"
        settled = "With later recharges" if self.is_carried_forward else "All paid"
        if invoice.is_issued and invoice.is_cancelled:
            settled = "Cancelled"
        elif invoice.is_issued and invoice.is_unpaid and not self.is_carried_forward:
            settled = "Not all paid yet"  # for a reader who sees only their own school's recharges
        if invoice.is_payout:
            left = len({recharge.debtor for recharge in self.unpaid})
            paid = f"{left} still to be paid" if left else settled
            return [("Added", dates.short_day(invoice.drafted_at)), ("Issued", self._issued), ("The fund pays", paid)]
        paid = self._left_to_settle or settled
        return [
            ("Added", dates.short_day(invoice.drafted_at)),
            ("Shares agreed", agreed),
            ("Recharges issued", self._issued),
            ("Paid", paid if invoice.is_issued else "By journal transfer or invoice"),
        ]

    @property
    def _issued(self):
        """The day of issue, with the posting date if someone chose another."""
        if not self.invoice.is_issued:
            return "Then it’s final"
        issued, posted = dates.short_day(self.invoice.issued_at), dates.short_day(self.invoice.posting_on)
        return issued if issued == posted else f"{issued}, with the posting date {posted}"

    @property
    def _left_to_settle(self):
        """ "2 still to pay, 1 to be refunded", counting schools; empty once all is paid."""
        owed = [each for each in self.unpaid if each.unrecorded_pence]
        schools = {
            "still to pay": {each.debtor for each in owed if not each.is_credit},
            "to be refunded": {each.debtor for each in owed if each.is_credit},
            "to be confirmed": {each.debtor for each in self.unpaid if not each.unrecorded_pence},
        }
        return ", ".join(f"{len(those)} {state}" for state, those in schools.items() if those)

    @property
    def step(self):
        """Which of them is now, from 1, and one more once all is paid."""
        if self.invoice.is_payout:
            return 2 + self.invoice.is_issued + (self.invoice.is_issued and not self.invoice.is_unpaid)
        if self.invoice.is_issued:
            return 4 if self.invoice.is_unpaid else 5
        return 3 if len(self.agreed) == len(self.asked) and not self.to_ask_again else 2
