"""How a school's finance system wants its recharges."""

from django import forms

from common.editing import SharedForm
from common.forms import LinesField
from ledger.codes import CfrCode
from ledger.finance.files import USUAL, columns_for
from ledger.finance.models import FinanceSettings, OwnCode

LONGEST_CODE = 30


class FinanceForm(SharedForm, forms.ModelForm):
    columns = forms.MultipleChoiceField(
        label="Columns of your file",
        widget=forms.CheckboxSelectMultiple,
        error_messages={"required": "Choose at least one column"},
    )
    codes = LinesField(
        label="Your own codes",
        required=False,
        longest=80,
        most=60,
        help_text="One on each line: CFR code, your code, cost centre. For example, E09, 4310, Staff training",
    )

    class Meta:
        model = FinanceSettings
        fields = ["pay_to", "vat_number", "columns"]
        widgets = {"pay_to": forms.Textarea({"rows": 3})}

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        school = self.instance.school
        self.fields["columns"].choices = [(name, heading) for name, (heading, _) in columns_for(school).items()]
        self.initial["columns"] = self.instance.columns or USUAL
        if school.is_partner:
            del self.fields["codes"]  # they are those of the schools' returns
        own = OwnCode.objects.filter(school=school).order_by("cfr_code")
        self.initial["codes"] = [", ".join([code.cfr_code, code.code, code.cost_centre]) for code in own]

    def clean_codes(self):
        """The OwnCodes that the lines say, not saved."""
        found = {}
        for line in self.cleaned_data["codes"]:
            cfr, code, centre = ([part.strip() for part in line.split(",", 2)] + ["", ""])[:3]
            cfr = next((each for each in CfrCode.values if each.lower() == cfr.lower()), cfr)  # E20A, but E28a
            if cfr not in CfrCode.values:
                raise forms.ValidationError(
                    f"“{cfr}” isn’t a CFR code. Begin each line with one and a comma: E09, 4310"
                )
            if max(len(code), len(centre)) > LONGEST_CODE:
                raise forms.ValidationError(f"The codes for {cfr} must be {LONGEST_CODE} characters or fewer")
            if cfr in found:
                raise forms.ValidationError(f"{cfr} is in the list twice. Delete one of the lines")
            found[cfr] = OwnCode(school=self.instance.school, cfr_code=cfr, code=code, cost_centre=centre)
        return list(found.values())
