"""Costs on pages: statuses, figures, and the sums of two amounts."""

from django import template
from django.utils.html import format_html

from common.money import pounds
from common.templatetags.kit import state
from common.templatetags.portal import unbroken
from ledger.vat import cost_of

register = template.Library()

KINDS = {
    "Waiting for replies": "wait",
    "Question": "wait",
    "Agreed": "yes",
    "Issued": "info",
    "Paid": "yes",
    "Cancelled": "away",
    "Paid, then cancelled": "away",
    "Credit": "away",
    "Late": "wait",
    "To be confirmed": "info",
}

register.filter("size", lambda pence: abs(pence))
register.filter("cost_of", cost_of)


@register.simple_tag
def status(row):
    """How far a shared invoice (which needs `with_status`) or a recharge has come."""
    return state(row.status, KINDS.get(row.status, "none"))


@register.simple_tag
def amount(net, vat):
    """ "£214.28", and under it "£178.57 + £35.71 VAT" if there is VAT."""
    if not vat:
        return unbroken(pounds(net))
    html = '{}<br><span class="small">{} {} {} VAT</span>'
    return format_html(
        html, unbroken(pounds(net + vat)), unbroken(pounds(net)), "−" if vat < 0 else "+", pounds(abs(vat))
    )


@register.filter
def figure(weight):
    """A weight as people write it: "2", "12.5"."""
    return f"{weight.normalize():,f}"
