"""The page of a group's payment terms."""

from django.urls import reverse

from clusters.models import Group
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates
from common.pages import form_page
from ledger.models import PaymentTerms
from ledger.payment_terms import actions
from ledger.payment_terms.forms import TermsForm
from meetings.models import Decision


@requires(Permission.TERMS_SET, on=Group)
def terms(request, group):
    """Set how soon recharges are paid, how often schools are reminded, and up to when the books are closed."""
    terms = PaymentTerms.of_group(group)
    decisions = Decision.objects.recent_for(request.user, group)
    return form_page(
        request,
        TermsForm(request.POST or None, instance=terms, decisions=decisions),
        lambda form: actions.set_terms(form.instance, seen=form.seen, by=request.user),
        title="Days to pay, and closing the year",
        lead=f"For {group}. Amounts and due dates of recharges already issued won’t change.",
        happens=["If you change how members pay, their head teachers and business managers get an email"],
        done=lambda _: _what_is_saved(terms),
        back=reverse("ledger:accounts", args=[group.slug]),
        back_name="Costs",
    )


def _what_is_saved(terms):
    return f"Saved. The books are closed up to {dates.day(terms.closed_until)}." if terms.closed_until else "Saved."
