"""What tests of the ledger's pages say often."""

import re
from datetime import timedelta

from django.utils import timezone

from ledger.models import SharedInvoice
from outbox.models import Email
from tests.pages import pages_in, text

page = pages_in("ledger")


def row_of(response, name):
    """What the table says about the school `name`."""
    row = next(row for row in re.findall(r"<tr.*?</tr>", text(response)) if name in row)
    return " ".join(re.sub(r"<[^>]+>", " ", row).split())


def share_of(invoice, school):
    return invoice.shares.get(school=school)


def let_the_day_pass():
    """Let the last day to answer of every invoice be yesterday, and the emails have arrived by then."""
    Email.objects.filter(state="queued").update(state="sent", sent_at=timezone.now() - timedelta(days=2))
    SharedInvoice.objects.filter(asked_at__isnull=False, issued_at=None).update(
        answer_by=timezone.localdate() - timedelta(days=1)
    )


def of(invoice, school):
    """The recharge that `school` owes for `invoice`."""
    return invoice.recharges.for_guard().get(debtor_school=school)
