"""The files that belong to a shared invoice."""

from django.db import models
from django.urls import reverse

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from documents.models import StoredFile


class InvoiceFile(StoredFile):
    """The supplier's invoice or credit note as a file. Whoever may see the shared invoice may open it."""

    SCOPE = Scope(
        author="invoice__drafted_by_id",
        group="invoice__group_id",
        shared_by=("invoice__shares", "invoice__paid_lines"),
        insiders_need=Permission.ACCOUNTS_VIEW,
    )
    MAY_SEE = Permission.INVOICE_VIEW

    invoice = models.ForeignKey("ledger.SharedInvoice", on_delete=models.CASCADE, related_name="files")

    objects = ScopedQuerySet.as_manager()

    class Meta:
        ordering = ["pk"]

    def __str__(self):
        return self.file_name

    def get_absolute_url(self):
        return reverse("ledger:file", args=[self.pk])
