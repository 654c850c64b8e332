"""Emails claimed, sent and noted as sent in a second, by one process whose mail server always says yes."""

import time

from django.test.utils import override_settings

from outbox.delivery import deliver
from outbox.models import Email

EMAILS = 3_000
TARGET = 100


def run():
    """Queue the emails, send them all, print the rate."""
    Email.objects.bulk_create(
        Email(address=f"head{number}@demo.example", template="bench", subject="An email of the bench", body="Hello")
        for number in range(EMAILS)
    )
    number, began = Email.objects.due().count(), time.perf_counter()  # with those of the demo and of the bookings
    # A mail server would be measured too; this backend takes every message at once.
    with override_settings(MAILERS={"default": {"BACKEND": "django.core.mail.backends.dummy.EmailBackend"}}):
        while Email.objects.due().exists():
            deliver()
    rate = number / (time.perf_counter() - began)
    print(f"\nOutbox: {number:,} emails, {rate:,.0f} a second in one process; target {TARGET}: ", end="")
    print("met" if rate >= TARGET else "NOT met")
