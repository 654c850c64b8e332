"""Shared invoices of seven schools drafted and issued in a second, beside bare INSERTs of the same rows."""

import time

from django.db import connection, transaction

from accounts.models import User
from bench.shared import issue_invoice
from clusters.models import Group, HistoryLine
from clusters.permissions.table import Permission
from ledger.models import PaidLine, Recharge, Share, SharedInvoice
from outbox.models import Email, label_of

INVOICES = 100


def run():
    """Issue the invoices through the actions, then insert as many rows of the same content, one by one, into tables
    without keys, triggers or constraints, in a transaction for each invoice. Print both rates."""
    head = User.objects.get(email="head@demo.example")
    group = Group.objects.where(head, may=Permission.INVOICE_ISSUE).first()
    schools = [row.school for row in group.memberships.of_schools().select_related("school")]
    began = time.perf_counter()
    issued = [
        issue_invoice(group, schools, f"Cost {number} of the ledger’s bench", by=head) for number in range(INVOICES)
    ]
    rate = INVOICES / (time.perf_counter() - began)
    rows = [_rows_of(invoice) for invoice in issued]
    bare = INVOICES / _seconds_to_insert(rows)
    number = sum(map(len, rows)) / INVOICES
    print(f"\nLedger: {rate:,.0f} invoices of {len(schools)} schools issued per second in one process;", end=" ")
    print(f"bare INSERTs of the same {number:,.0f} rows: {bare:,.0f} per second ({bare / rate:.1f} ×)")


def _rows_of(invoice):
    """(table, row as text) of all that issuing `invoice` wrote."""
    found = [SharedInvoice.objects.filter(pk=invoice.pk), HistoryLine.objects.filter(about=label_of(invoice))]
    found += [model.objects.filter(invoice=invoice) for model in (PaidLine, Share, Recharge)]
    found += [Email.objects.about(invoice)]
    with connection.cursor() as cursor:
        return [*_as_text(cursor, rows.order_by()) for rows in found]


def _as_text(cursor, rows):
    table = rows.model._meta.db_table
    cursor.execute(f"SELECT t::text FROM {table} t WHERE id = ANY(%s)", [list(rows.values_list("pk", flat=True))])
    return [(table, text) for (text,) in cursor.fetchall()]


def _seconds_to_insert(invoices):
    """How long it takes to insert the rows of all `invoices`."""
    tables = {table for rows in invoices for table, _ in rows}
    with connection.cursor() as cursor:
        for table in tables:
            cursor.execute(f"CREATE TABLE bench_{table} (LIKE {table})")
        began = time.perf_counter()
        for rows in invoices:
            with transaction.atomic():
                for table, text in rows:
                    cursor.execute(f"INSERT INTO bench_{table} SELECT (%s::{table}).*", [text])
        seconds = time.perf_counter() - began
        for table in tables:
            cursor.execute(f"DROP TABLE bench_{table}")
    return seconds
