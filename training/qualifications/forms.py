"""What people achieved on a course, and what a school enters about the qualifications of its staff."""

import re
from itertools import dropwhile

from django import forms
from django.core.exceptions import ValidationError
from django.utils import timezone

from accounts.models import User
from clusters.models import Qualification
from common.editing import SharedForm
from common.forms import DateField, FormLayout
from common.tables import rows_of
from common.wording import comparable
from documents.forms import UploadField
from training.models import Place


class QualificationForm(SharedForm, forms.ModelForm):
    """A certificate that someone at `school` has; nobody enters their own."""

    file = UploadField(label="Certificate", required=False)

    helper = FormLayout("user", "name", "job", "title", "awarded_by", "awarded_on", "renew_by", "number", "file")

    class Meta:
        model = Qualification
        fields = ["user", "name", "job", "title", "awarded_by", "awarded_on", "renew_by", "number"]
        labels = {"user": "Who has it?", "name": "Someone else’s name"}
        help_texts = {"name": "For someone who isn’t in the list"}
        field_classes = {"awarded_on": DateField, "renew_by": DateField}
        widgets = {"title": forms.TextInput({"list": "titles"})}

    def __init__(self, *args, school, by, **kwargs):
        super().__init__(*args, **kwargs)
        self.school = school
        staff = User.objects.filter(pk__in=school.posts.current().values("user")).exclude(pk=by.pk)
        self.fields["user"].queryset = staff.by_name()
        self.fields["user"].empty_label = "Nobody from the list"
        self.fields["user"].marks_optional = self.fields["name"].marks_optional = False

    def clean_awarded_on(self):
        day = self.cleaned_data["awarded_on"]
        if day and day > timezone.localdate():
            raise ValidationError("It must have been awarded today or earlier. Check the year")
        return day

    def clean(self):
        cleaned = super().clean()
        self.instance.school = self.school
        if cleaned.get("user") and cleaned.get("name"):
            self.add_error("name", "Choose someone from the list or enter a name, not both")
        elif "name" in self.changed_data and self._is_in_list(cleaned.get("name", "")):
            self.add_error("name", "This person is in the list. Choose them there, or add a namesake’s middle name")
        if not cleaned.get("user") and not cleaned.get("name"):
            self.add_error("user", "Choose who has it, or enter a name")
        return cleaned

    def _is_in_list(self, name):
        return bool(name) and any(comparable(str(each)) == comparable(name) for each in self.fields["user"].queryset)


class ResultsForm(forms.Form):
    """A row for each of the `places` whose person attended: the result if the course has a pass mark, the number of the
    certificate and its file. `held` is {place: its qualification}. `own` are the places of whoever fills it in."""

    marks_optional = False

    pasted = forms.CharField(
        label="Paste the list from the training company", required=False, widget=forms.Textarea({"rows": 6})
    )

    def __init__(self, *args, course, places, held, own, **kwargs):
        super().__init__(*args, **kwargs)
        self.places, self.held, self.own_names = places, held, {comparable(place.name_alone) for place in own}
        self.columns, line = {"number": "Certificate number", "file": "Certificate"}, "Ann Lee, C-1234"
        if course.pass_mark:
            self.columns = {"result": f"Result in % (pass mark {course.pass_mark})"} | self.columns
            line = "Ann Lee, 72%, C-1234"
        self.fields["pasted"].help_text = f"One person on each line. For example, {line}"
        for place in places:
            boxes = {
                "result": forms.IntegerField(
                    min_value=0, max_value=100, widget=forms.NumberInput({"class": "govuk-input--width-3"})
                ),
                "number": forms.CharField(max_length=60),
                "file": UploadField(help_text=""),
            }
            for kind, label in self.columns.items():
                box = self.fields[f"{kind}_{place.pk}"] = boxes[kind]
                box.label, box.required = f"{label} of {place.who}", False
                # A colleague may enter others meanwhile: only what was typed here is kept.
                box.show_hidden_initial = kind != "file"
            self.initial[f"result_{place.pk}"] = place.result
            self.initial[f"number_{place.pk}"] = held[place].number if place in held else ""

    @property
    def rows(self):
        """(place, its boxes): each is (column, box, the file that is there)."""
        for place in self.places:
            held = self.held.get(place)
            file = getattr(held, "certificate", None)
            boxes = [
                (label, self[f"{kind}_{place.pk}"], kind == "file" and file) for kind, label in self.columns.items()
            ]
            yield place, boxes

    def clean_pasted(self):
        """{place: what its line says}."""
        by_name, found = {}, {}
        for place in self.places:
            by_name.setdefault(comparable(place.name_alone), []).append(place)
        for line in rows_of(self.cleaned_data["pasted"]):
            name, *said = list(dropwhile(lambda cell: not cell, map(str.strip, line))) or [""]
            if name.casefold() == "name" and re.search(r"out of (?!100\b)\d", " ".join(said), re.IGNORECASE):
                raise ValidationError("The results must be in per cent. Work them out, and delete the heading")
            if name.casefold() in ("", "name"):
                continue  # an empty line, or the heading
            if comparable(name) in self.own_names - set(by_name):
                raise ValidationError(f"You can’t enter your own result. Delete the line of {name}")
            if comparable(name) not in by_name:
                raise ValidationError(f"Nobody called “{name}” attended. Correct the name, or delete the line")
            place, *others = by_name[comparable(name)]
            if others:
                raise ValidationError(f"Several people are called “{name}”. Delete the line, and fill in their boxes")
            if place in found:
                raise ValidationError(f"{name} is in the list twice. Delete one of the lines")
            found[place] = self._read(name, said)
        return found

    def _read(self, name, said):
        """The cell after the name is the result, even if it's empty: a certificate's number mustn't move up."""
        new = {}
        if "result" in self.columns and said and (result := said.pop(0)):
            result = result.removesuffix("%").strip()
            if not result.isdecimal() or len(result) > 3 or int(result) > 100:
                raise ValidationError(f"The result of {name} must be a number from 0 to 100, such as 72")
            new["result"] = int(result)
        number, *more = [*filter(None, said)] or [""]
        if more:
            raise ValidationError(f"The line of {name} says more than we can read. Delete the other columns")
        return new | ({"number": number[:60]} if number else {})

    def clean(self):
        cleaned = super().clean()
        for place, line in cleaned.get("pasted", {}).items():
            for kind, value in line.items():
                box = f"{kind}_{place.pk}"
                if box in self.changed_data and cleaned.get(box) not in (value, None, ""):
                    self.add_error(box, f"The pasted list says {value} for {place.name_alone}. Correct one of the two")
        return cleaned

    @property
    def entered(self):
        """{place: what is new of it}. What is pasted comes before what stands in the boxes."""
        changed, entered = set(self.changed_data), {}
        for place in self.places:
            typed = {kind: f"{kind}_{place.pk}" for kind in self.columns}
            new = {kind: self.cleaned_data[name] for kind, name in typed.items() if name in changed}
            if new := new | self.cleaned_data["pasted"].get(place, {}):
                entered[place] = new
        return entered


class NameForm(forms.Form):
    name = forms.CharField(label="Their name", max_length=Place._meta.get_field("typed_name").max_length)
