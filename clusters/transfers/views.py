"""Deciding whether a school moves to another authority."""

from clusters.models import Transfer
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from clusters.transfers import actions
from common import dates
from common.pages import form_page


@requires(Permission.SCHOOL_TRANSFER, on=Transfer)
def transfer(request, transfer):
    """Agree that a school moves to another authority, or keep it."""
    school, to = transfer.school, transfer.to_authority
    return form_page(
        request,
        None,
        lambda _: actions.agree(transfer, by=request.user),
        title=f"Should {school} move to {to}?",
        lead=f"{transfer.asked_by} uploaded a register file on {dates.day(transfer.asked_at)} that shows this move.",
        happens=[
            f"If you agree, the governance officers of {to} look after the school, and you no longer do",
            "The school stays in its groups",
            f"You can decide until {dates.day(transfer.last_day)}",
        ],
        refusal=transfer.problem,
        button="Agree",
        instead=(
            "Keep the school",
            lambda _: actions.decline(transfer, by=request.user),
            f"{school} stays with {transfer.from_authority}.",
        ),
        done=f"{school} belongs to {to} now.",
        back="home",
    )
