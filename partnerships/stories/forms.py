"""The form of a story."""

from django import forms

from common.editing import SharedForm
from common.forms import Details, FormLayout, MarkdownField
from documents.forms import PictureField
from partnerships.stories.models import Story, StoryPicture


class StoryForm(SharedForm, forms.ModelForm):
    """A story of the whole group, or of one of the `schools` of whoever shares it. Of another school's story nobody
    changes whose it is and who can read it."""

    text = MarkdownField(label="Your story", max_length=20_000)
    field_order = ["kind", "title", "text"]

    class Meta:
        model = Story
        fields = ["kind", "title", "text", "school", "reach"]
        widgets = {"kind": forms.RadioSelect, "reach": forms.RadioSelect}
        help_texts = {
            "reach": "Governance officers can read it either way. A public story mustn’t name any adult or child"
        }

    def __init__(self, *args, schools, **kwargs):
        super().__init__(*args, **kwargs)
        story, school = self.instance, self.fields["school"]
        school.queryset = schools
        school.empty_label = f"{story.group} as a whole"
        if not story.pk and len(schools) == 1:
            self.initial["school"] = schools[0].pk  # so that its head teacher can take it down
        if story.school and story.school not in schools:
            del self.fields["school"], self.fields["reach"]


class PictureForm(forms.ModelForm):
    """A picture for a story, what it shows, and the word that it may be shown."""

    picture = PictureField()
    has_consent = forms.BooleanField(
        label="Nobody can be recognised in it, or we have consent for everyone who can",
        help_text="For a child, from their parent or carer",
        error_messages={"required": "Confirm that you have consent, or choose another picture"},
    )
    field_order = ["picture", "shows", "has_consent"]

    class Meta:
        model = StoryPicture
        fields = ["shows"]


class NewStoryForm(StoryForm):
    """A story to share, with a picture if someone chooses one. Then what PictureForm asks is needed too."""

    helper = FormLayout("kind", "title", "text", "school", "reach", Details("Add a picture", *PictureForm.field_order))

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields |= PictureForm(prefix=self.prefix).fields
        for name in PictureForm.field_order:
            self.fields[name].required = self.fields[name].marks_optional = False

    def clean(self):
        cleaned = super().clean()
        if cleaned.get("shows") and not cleaned.get("picture") and "picture" not in self.errors:
            self.add_error("picture", "Choose the picture, or remove what you wrote about it")
        for name in ("shows", "has_consent") if cleaned.get("picture") else ():
            if not cleaned.get(name) and name not in self.errors:
                self.add_error(name, self.fields[name].error_messages["required"])
        return cleaned
