"""Forms about documents, and the field for uploads that forms of other apps use too."""

from django import forms
from django.core.exceptions import ValidationError

from common.editing import SharedForm
from common.forms import Choice
from common.wording import listed
from documents import pictures, uploads
from documents.models import Document

REACHES = [
    (
        Document.Reach.MEMBERS,
        Choice(
            "Members only",
            "Members, their deputies and business managers, whoever runs the group, and governance officers",
        ),
    ),
    (
        Document.Reach.GOVERNORS,
        Choice("Members and governors", "Also the governors and clerks of the member schools"),
    ),
    (Document.Reach.PUBLIC, Choice("Everyone", "Anyone can save it, and a partnership’s public page lists it")),
]


class UploadField(forms.FileField):
    """A file of a kind that is safe to open. Its value is the checked Upload."""

    def __init__(self, **kwargs):
        super().__init__(**{"label": "File", "help_text": f"{uploads.ENDINGS}, up to 20 MB", **kwargs})

    def clean(self, data, initial=None):
        file = super().clean(data, initial)
        return file and uploads.check(file)


class SeveralFilesInput(forms.FileInput):
    allow_multiple_selected = True


class UploadsField(UploadField):
    """An UploadField for several files. Its value is a list of checked Uploads."""

    MOST = 5
    """Five files of 20 MB fit within the upload limit in deploy/nginx.conf."""

    widget = SeveralFilesInput

    def clean(self, data, initial=None):
        if len(data or []) > self.MOST:
            raise ValidationError(f"Choose up to {self.MOST} files. You can add more later")
        self.validate(data)
        checked, refused = [], []
        for file in data or []:
            try:
                checked.append(super().clean(file))
            except ValidationError as refusal:
                refused.append(f"{file.name}: {refusal.messages[0]}")
        if refused and checked:
            refused.append(f"Choose {listed([each.name for each in checked])} again too")
        if refused:
            raise ValidationError(refused)
        return checked


class PictureField(UploadField):
    """A picture for a page. Its value is a documents.pictures.Picture."""

    widget = forms.FileInput({"accept": "image/jpeg,image/png"})

    def __init__(self, **kwargs):
        super().__init__(**{"label": "Picture", "help_text": "JPG or PNG, up to 20 MB", **kwargs})

    def clean(self, data, initial=None):
        upload = super().clean(data, initial)
        return upload and pictures.drawn_anew(upload)


class ChangeForm(SharedForm, forms.ModelForm):
    reach = forms.ChoiceField(label="Who can read it", choices=REACHES, widget=forms.RadioSelect)

    class Meta:
        model = Document
        fields = ["title", "kind", "reach"]
        widgets = {"kind": forms.RadioSelect}


class ReplaceForm(forms.Form):
    """A new version."""

    file = UploadField()
    is_quiet = forms.BooleanField(required=False, label="Don’t tell anyone about it")


class AddForm(ReplaceForm, ChangeForm):
    """A new document with its first file."""

    field_order = ["title", "kind", "reach", "file", "is_quiet"]
