"""Shared invoices, recharges, payments and funds, for support staff to look at. Nothing is changed here."""

from django.contrib import admin

from common.admin import ReadOnlyAdmin
from ledger.models import Fund, Payment, Recharge, SharedInvoice
from ledger.recharges.models import PARTIES

OF_RECHARGE = [f"recharge__{party}" for party in PARTIES]


@admin.register(SharedInvoice)
class SharedInvoiceAdmin(ReadOnlyAdmin):
    """What a group bought together."""

    list_display = ["title", "group", "number", "net_pence", "vat_pence", "issued_at"]
    list_select_related = ["group"]
    search_fields = ["title", "invoice_reference", "group__name"]


@admin.register(Recharge)
class RechargeAdmin(ReadOnlyAdmin):
    """Who owes whom for an invoice."""

    list_display = ["invoice", "debtor", "creditor", "net_pence", "vat_pence", "route", "cancelled_at"]
    list_select_related = ["invoice", *PARTIES]
    search_fields = ["invoice__title"]


@admin.register(Payment)
class PaymentAdmin(ReadOnlyAdmin):
    """Someone's word that a recharge was paid."""

    list_display = ["recharge", "reference", "recorded_by", "recorded_at", "confirmed_by", "undone_by"]
    list_select_related = ["recorded_by", "confirmed_by", "undone_by", *OF_RECHARGE]
    search_fields = ["reference", "recharge__invoice__title"]


@admin.register(Fund)
class FundAdmin(ReadOnlyAdmin):
    """Money that a group holds together."""

    list_display = ["name", "group"]
    list_select_related = ["group"]
    search_fields = ["name", "group__name"]
