"""The page on which either school says how much was used, and the other confirms or corrects it."""

from common.pages import form_page
from resources.prices import amount
from resources.uses import actions
from resources.uses.forms import UsedForm

USUAL_MILES = 500


def used_page(request, row, *, title, rows):
    """Say how much of `row` was used, or confirm with the same button what the other school said."""
    answers = row.answers_for(request.user)
    own = answers or next(iter(row.sides_of(request.user)), row.school)
    other = row.other_side(own)
    happens = [f"{other} confirms it or enters its own figure. Nothing is charged until you both agree"]
    if answers:
        happens = [
            "It goes on this month’s recharge between the two schools, which is issued on the 1st of next month",
            f"If you change it, {other} is asked to confirm that",
        ]

    def check(form):
        quantity, planned = form.cleaned_data["quantity"], row.planned_quantity
        if row.is_free or quantity <= (2 * planned if planned else USUAL_MILES) or quantity == row.used_quantity:
            return None
        said = [("You entered", amount(quantity, row.rate_unit)), ("Cost", row.cost_in_text(quantity))]
        if not planned:
            return {"title": "That’s a long way", "lead": "Enter the distance, not the odometer reading.", "rows": said}
        return {
            "title": "That’s far more than was planned",
            "rows": [("Planned", amount(planned, row.rate_unit)), *said],
        }

    return form_page(
        request,
        UsedForm(request.POST or None, row=row),
        lambda form: actions.state(row, **form.cleaned_data, by=request.user),
        title=title,
        lead=f"{other} says it was {row.used_amount}. That comes to {row.used_cost}." if answers else "",
        shows=(row.used_amount if row.stated_for else "nothing", "Someone has entered another figure since. Check it."),
        rows=rows,
        happens=["Nothing is charged"] if row.is_free else happens,
        button="Confirm" if answers else "Save",
        check=check,
        refusal=row.why_not_used,
        done=lambda row: "Both schools have agreed it." if row.agreed_at else f"Saved. {other} is asked to confirm it.",
        back=row,
    )
