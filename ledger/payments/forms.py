"""Record a payment, undo one, and read what a bank says."""

from django import forms
from django.utils import timezone

from common.forms import DateField, PoundsField, ReasonField
from ledger.payments import bank_file


class PaymentForm(forms.Form):
    pence = PoundsField(label="Amount paid", called="the amount paid", at_least=1)
    paid_on = DateField(label="Date of the payment", initial=timezone.localdate)
    reference = forms.CharField(
        label="Journal or invoice reference",
        max_length=80,
        help_text="So that both schools can find it in their finance systems",
        error_messages={"required": "Enter the journal or invoice reference"},
    )


class UndoForm(forms.Form):
    reason = ReasonField(
        label="Why are you undoing the payment?",
        help_text="Anyone who opens the recharge can read this. For example, the journal was returned",
        missing="Enter why the payment is undone",
    )


class BankFileForm(forms.Form):
    """An export of a bank or finance system. Its value is the Lines it has; the file isn't kept."""

    file = forms.FileField(
        label="Export from your bank or finance system",
        help_text="CSV or XLSX, up to 5 MB. We read only the first sheet that has payments, and don’t keep the file",
        widget=forms.FileInput({"accept": ".csv,.txt,.tsv,.xlsx"}),
        error_messages={"required": "Choose the file", "empty": "The file is empty. Choose another one"},
    )

    left_out = ()
    """The numbers of the lines that were left out because they have no date, or an error in place of the amount."""

    def clean_file(self):
        lines, self.left_out = bank_file.read(self.cleaned_data["file"])
        return lines
