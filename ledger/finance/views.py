"""How a school's finance system wants its recharges."""

from django.urls import reverse

from clusters.models import School
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.pages import form_page
from ledger.finance import actions
from ledger.finance.forms import FinanceForm
from ledger.models import FinanceSettings


@requires(Permission.FINANCE_SET, on=School)
def finance(request, school):
    """What the school's finance system needs: its own columns and codes, and how others pay the school."""
    return form_page(
        request,
        FinanceForm(request.POST or None, instance=FinanceSettings.of_school(school)),
        lambda form: actions.save_settings(
            form.instance, form.cleaned_data.get("codes", []), seen=form.seen, by=request.user
        ),
        title="Finance settings",
        lead=f"For {school}",
        happens=[
            "If you change how others pay you, your school’s leaders and the schools that have to pay it get an email"
        ],
        done="The settings are saved.",
        back=reverse("ledger:statement", args=[school.pk]),
        back_name="Statement",
    )
