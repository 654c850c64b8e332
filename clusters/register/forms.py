"""The form that uploads a file of the register."""

from django import forms
from django.core.exceptions import ValidationError
from django.utils import timezone

from clusters.register.actions import refuse_older
from clusters.register.files import REGISTER, RegisterFile, date_in_name
from common.forms import DateField

MOST_MEGABYTES = 90


class RegisterForm(forms.Form):
    """A file of the register, or a plain list. What it is shows in its header, so nobody has to say."""

    file = forms.FileField(
        label="Register file",
        help_text="A CSV file from “Get information about schools”: all establishments, or links. For schools outside "
        "England, nurseries and colleges: a CSV list with the columns Name, Number, Phase, Town and Postcode",
    )
    file_on = DateField(
        required=False,
        called="the date of the file",
        label="Date of the file",
        help_text="Leave this empty if the date is in the file name, such as edubasealldata20261101.csv",
    )
    is_forced = forms.BooleanField(required=False, label="Read the file even if a newer one has already been imported")

    def __init__(self, *args, authority, **kwargs):
        super().__init__(*args, **kwargs)
        self.authority = authority

    def clean_file(self):
        """The file, once its size and first lines show that it is one of the register's."""
        file = self.cleaned_data["file"]
        if file.size > MOST_MEGABYTES * 1_000_000:
            raise ValidationError(
                f"The register’s largest file is about 60 MB. Choose one of up to {MOST_MEGABYTES} MB"
            )
        opened = RegisterFile(file)
        self.cleaned_data["kind"] = opened.kind
        opened.close()
        file.seek(0)
        return file

    def clean(self):
        """Take the date from the name of the file; it must be known for schools, so that an older file can't undo a
        newer one."""
        cleaned = super().clean()
        if "file" in cleaned and "file_on" in cleaned:
            cleaned["file_on"] = cleaned["file_on"] or date_in_name(cleaned["file"].name)
            if cleaned["file_on"] and cleaned["file_on"] > timezone.localdate():
                self.add_error("file_on", "The date of the file must be today or in the past")
            elif cleaned["kind"] == REGISTER and not cleaned["file_on"]:
                self.add_error("file_on", "Enter the date of the file, because it isn’t in the file name")
            elif cleaned["kind"] == REGISTER and not cleaned["is_forced"]:
                refuse_older([self.authority.code], cleaned["file_on"])
        return cleaned
