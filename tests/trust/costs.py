"""Shared costs as people handle them in a browser: what each test of money sends."""

import re
from dataclasses import dataclass

from django.test import Client
from django.urls import reverse

from ledger.models import Payment, Recharge, SharedInvoice
from tests.pages import pages_in, today_in, words

LATER = {"answer_by_day": "1", "answer_by_month": "2", "answer_by_year": "2027"}


page = pages_in("ledger")


def invoice(amounts, payer, **typed):
    """The boxes of a cost of `amounts`, {school: pounds}, that the school `payer` paid."""
    boxes = {"title": "Training", "net": sum(amounts.values()), "vat": "0", "payer": f"school_{payer.urn}"}
    boxes |= {"invoiced_on_day": "14", "invoiced_on_month": "1", "invoiced_on_year": "2027", "split": "exact"}
    for school, pounds in amounts.items():
        boxes |= {f"takes_school_{school.urn}": "on", f"figure_school_{school.urn}": pounds}
    return boxes | typed


@dataclass
class Costs:
    """What one person does about shared costs. `browser` is signed in as them."""

    browser: Client

    def record(self, group, amounts, payer, **typed):
        """Draft the cost; return it."""
        number = SharedInvoice.objects.next_number(group)
        data = invoice(amounts, payer, **typed) | {"number": number, "step": "save"}
        self.browser.post(reverse("ledger:draft", kwargs={"slug": group.slug}) + "?draft", data, follow=True)
        return SharedInvoice.objects.get(group=group, number=number)

    def ask(self, invoice):
        self.browser.post(page("ask", invoice), LATER)

    def agree(self, invoice):
        """Agree every share that this person may agree."""
        for share in invoice.shares.all():
            self.browser.post(page("agree", share), {"answer": "agree", "version": share.invoice.version})

    def post(self, invoice):
        self.browser.post(page("issue", invoice), {"posting_on_day": ""})

    def say_paid(self, invoice):
        """Record every payment of the invoice that this person may record, and try to confirm all of them."""
        paid = {**today_in("paid_on"), "reference": "Paid"}
        for recharge in Recharge.objects.filter(invoice=invoice):
            self.browser.post(page("pay", recharge), paid | {"pence": recharge.unrecorded_pence / 100})
        payments = Payment.objects.filter(recharge__invoice=invoice)
        self.browser.post(reverse("ledger:to_confirm"), {"payment": [payment.pk for payment in payments]})

    def owes(self):
        """What this person's schools are to pay, such as "£400.00", or nothing."""
        return self._figure("owe")

    def is_owed(self):
        """What they are to be paid."""
        return self._figure("owed")

    def _figure(self, show):
        said = words(self.browser.get(reverse("ledger:owed"), {"show": show}))
        assert "Who owes what" in said
        figure = re.search(r" owed (?:by|to) \d+ schools? (£[\d,.]+)", said)
        return figure[1] if figure else None
