"""The form that asks how much was used."""

from django import forms


class UsedForm(forms.Form):
    """How much of `row` was used: by default what the other school said, or what was planned."""

    def __init__(self, *args, row, **kwargs):
        super().__init__(*args, **kwargs)
        stored = row._meta.get_field("used_quantity")
        quantity = stored.formfield(min_value=0, required=True, validators=stored.validators)
        self.fields["quantity"] = quantity
        quantity.label = f"How many {row.rate_unit or 'hour'}s was it?"
        quantity.help_text = "Enter 0 if it didn’t happen" + ("" if row.is_free else ", and nothing is charged")
        initial = row.planned_quantity if row.used_quantity is None else row.used_quantity
        quantity.initial = initial and f"{initial.normalize():f}"
