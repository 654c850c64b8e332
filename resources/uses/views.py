"""The page on which either school says how much was used, and the other confirms or corrects it."""

from django.utils import timezone

from clusters import members
from common.pages import form_page
from ledger.parties import is_deserted
from resources.prices import Unit, amount
from resources.uses import actions
from resources.uses.forms import UsedForm

USUAL_MILES, HOURS_A_DAY = 500, 10
ALONE = "Only you lead these two schools, and a second person has to confirm this. Invite a business manager first."
DESERTED = "{} has closed, so nobody there can confirm your own figure. Arrange payment with its council or trust."


def used_page(request, row, *, title, rows):
    """Say how much of `row` was used, or confirm with the same button what the other school said."""
    answers = row.answers_for(request.user)
    may_change = row.may_replace_figure(request.user)
    other = row.other_side(actions.side_of(request.user, row))
    refusal = "" if may_change else row.why_not_used
    if refusal and row.is_figure_open:
        refusal += f" If that’s wrong, ask {row.lender} to change it."
    leads_both = len(row.sides_of(request.user)) > 1
    is_alone = leads_both and not (answers or row.is_free) and members.budget_holders([other]) == [request.user]
    warnings = [ALONE] if is_alone else []
    happens = [f"{other} confirms it or enters its own figure. Nothing is charged until you both agree"]
    if answers:
        happens = [
            "It goes on this month’s recharge between the two schools, which is issued on the 1st of next month",
            f"If you change it, {other} is asked to confirm that",
        ]
    if not (row.is_free or refusal) and is_deserted(other):
        warnings = [DESERTED.format(other)]
        if answers:
            happens = [happens[0], "If you change it, nothing at all is charged in the portal"]
        else:
            happens = ["Nothing is charged in the portal"]
    elif not (row.is_free or answers) and (nobody := members.why_not_told(other)):
        warnings = [f"{nobody}."]
    if row.is_free:
        happens = ["Nothing is charged"]
    if row.ends_at > timezone.now():  # only cover can be agreed before its end
        happens.append("The cover then ends early, and nobody comes on the remaining days")

    def check(form):
        quantity, planned, is_in_miles = form.cleaned_data["quantity"], row.planned_quantity, row.rate_unit == Unit.MILE
        days = (min(row.ends_at, timezone.now()) - row.starts_at).days + 1
        usual = 2 * planned if planned else USUAL_MILES if is_in_miles else days * HOURS_A_DAY
        if row.is_free or quantity <= usual or quantity == row.used_quantity:
            return None
        said = [("You entered", amount(quantity, row.rate_unit)), ("Cost", row.to_pay_for(quantity))]
        if is_in_miles:
            return {"title": "That’s a long way", "lead": "Enter the distance, not the odometer reading.", "rows": said}
        if not planned:
            return {"title": f"That’s more than {HOURS_A_DAY} hours a day", "rows": said}
        return {
            "title": "That’s far more than was planned",
            "rows": [("Planned", amount(planned, row.rate_unit)), *said],
        }

    shown = row.used_amount if row.stated_for else "nothing"
    their_figure = f"{other} says it was {row.used_amount}. That comes to {row.used_cost}." if answers else ""
    return form_page(
        request,
        UsedForm(request.POST or None, row=row),
        lambda form: actions.state(row, **form.cleaned_data, replaces_agreed=may_change, by=request.user),
        title=title,
        lead=row.why_not_used if may_change else their_figure,
        shows=(f"{shown}, agreed" if may_change else shown, "Someone has changed or confirmed the figure. Check it."),
        rows=rows,
        warnings=warnings,
        happens=happens,
        button="Confirm" if answers else "Save",
        check=check,
        refusal=refusal,
        done=lambda row: _what_was_saved(row, other),
        back=row,
    )


def _what_was_saved(row, other):
    if row.is_free:
        return "Saved."
    if row.agreed_at:
        return "Both schools have agreed it."
    if is_deserted(other):
        return f"Saved. {DESERTED.format(other)}"
    nobody = members.why_not_told(other)
    return f"Saved. {nobody}." if nobody else f"Saved. {other} is asked to confirm it."
