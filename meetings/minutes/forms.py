"""The forms of minutes."""

from django import forms
from django.core.exceptions import ValidationError
from django.utils.functional import cached_property

from accounts.models import User
from common import dates
from common.editing import SharedForm, show_instead
from common.forms import DayInput, ReasonField
from common.validators import refuse_unlikely
from documents.forms import UploadField
from documents.text import text_of
from meetings.minutes.merging import merge
from meetings.minutes.models import ConfidentialPart, Correction
from meetings.minutes.reading import MOST_SUGGESTIONS
from meetings.models import AgendaItem, Decision, Followup, Paper

MOST_NOTES = 200
MOST_LINES = 2_000


class LineForm(SharedForm, forms.ModelForm):
    """A decision or an action that is open on the page, with what someone else changed of it meanwhile."""

    prefix = "line"

    def as_stored(self):
        """Empty for a new line and for one that someone has removed: there is nothing to compare it with."""
        return super().as_stored() if self.instance.pk else {}

    def has_changed(self):
        """Whether something was typed here."""
        if self.instance.pk:
            self.is_valid()  # SharedForm takes over what others have changed while it validates
        return bool(set(self.changed_data) - {"opened"})


class DecisionForm(LineForm):
    class Meta:
        model = Decision
        fields = ["text"]
        labels = {"text": "Decision"}
        widgets = {"text": forms.TextInput({"autofocus": True})}


class FollowupForm(LineForm):
    """Who does what, and by when. `people` may be chosen. Who and when can follow until the minutes are sent out."""

    marks_optional = False

    class Meta:
        model = Followup
        fields = ["text", "owner", "due_on"]
        widgets = {"text": forms.TextInput({"autofocus": True}), "due_on": DayInput}

    def __init__(self, *args, people, **kwargs):
        super().__init__(*args, **kwargs)
        self.initial["owner"] = named = self.instance.first_owner_id or self.instance.owner_id
        if named:  # they may have left
            people = User.objects.filter(pk__in=[named, *people.values_list("pk", flat=True)]).by_name()
        self.fields["owner"].queryset, self.fields["owner"].empty_label = people, "Choose"

    def clean_due_on(self):
        day = self.cleaned_data["due_on"]
        if day and day != self.instance.due_on:
            refuse_unlikely(day)
        return day


class NoteTakerForm(SharedForm, forms.Form):
    """Which of the `people` takes the notes."""

    marks_optional = False
    person = forms.ModelChoiceField(None, label="Name", required=False, empty_label="Whoever runs the meeting")

    def __init__(self, *args, people, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["person"].queryset = people


class SendForm(forms.Form):
    """Which of the `items` that the minutes say nothing about go on to the next meeting."""

    held_over = forms.ModelMultipleChoiceField(
        None,
        label="Hold anything over to the next meeting?",
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text="The minutes say nothing about these. Any that you tick move to the next agenda with their papers",
        error_messages={"invalid_choice": "Someone has just written about an item that you ticked. Check the minutes"},
    )

    def __init__(self, *args, items, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["held_over"].queryset = items
        if not items and "held_over" not in self.data:
            del self.fields["held_over"]


class CorrectionForm(forms.ModelForm):
    class Meta:
        model = Correction
        fields = ["text"]
        help_texts = {"text": "Say which item you mean. The person who wrote the minutes will reply"}


class AnswerForm(forms.Form):
    """Whether a correction is right, and why not."""

    marks_optional = False
    answer = forms.ChoiceField(
        choices=[("accept", "Yes, accept it"), ("decline", "No, the minutes are right")], widget=forms.RadioSelect
    )
    reply = ReasonField(
        label="Your reply",
        required=False,
        help_text="Needed if the minutes stay as they are. If you accept, all who read the minutes can see it",
    )


class AgreeForm(forms.Form):
    """At which of the later `meetings` the minutes were agreed."""

    at = forms.ModelChoiceField(label="Which meeting agreed them?", queryset=None, empty_label=None)

    def __init__(self, *args, meetings, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["at"].queryset = meetings
        if meetings and (len(meetings) == 1 or not meetings[0].is_over):
            self.initial["at"] = meetings[0].pk
        else:
            self.fields["at"].empty_label = "Choose a meeting"
        self.fields["at"].label_from_instance = lambda meeting: f"{meeting}, {meeting.when}"


class ConfidentialForm(SharedForm, forms.ModelForm):
    """`people` may be made readers. `before` is the text that the page showed, so that nobody overwrites another."""

    before = forms.CharField(required=False, widget=forms.HiddenInput, strip=False)

    class Meta:
        model = ConfidentialPart
        fields = ["title", "text", "readers"]
        widgets = {"readers": forms.CheckboxSelectMultiple}
        labels = {"text": "What it says", "readers": "Who else can read it?"}
        help_texts = {"readers": "Nobody else will know this part exists"}

    def __init__(self, *args, people, only_readers, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["before"].initial = self.instance.text
        self.seen = self.initial["readers"]  # a part has no version, so the action compares its readers
        if only_readers:
            self.fields = {name: self.fields[name] for name in ("readers", "opened")}
        self.fields["readers"].queryset = people
        self.initial["readers"] = [person for person in self.initial["readers"] if person in people]  # not oneself
        self.fields["readers"].required = self.fields["readers"].marks_optional = False

    def as_stored(self):
        """Without the text, which is merged word by word."""
        return {name: boxes for name, boxes in super().as_stored().items() if name != "text"}

    def clean_text(self):
        """If a colleague has changed it too, show both changes together first: they may contradict each other."""
        before, stored, typed = self.data.get("before", ""), self.initial.get("text", ""), self.cleaned_data["text"]
        merged = merge(before, stored, typed)
        if typed.split() not in (before.split(), merged.split()):
            show_instead(self, before=stored, text=merged)
            raise ValidationError("Someone else changed this too. It now has both changes: check it, then save again")
        return typed


class PasteForm(forms.Form):
    """Notes that were written elsewhere."""

    marks_optional = False
    text = forms.CharField(label="Paste them", required=False, max_length=100_000, widget=forms.Textarea({"rows": 12}))
    file = UploadField(label="Or choose a Word file", required=False, help_text="DOCX or ODT")

    def clean(self):
        """One of the two is needed, and a file that consists of text."""
        cleaned = super().clean()
        file = cleaned.get("file")
        if file and not file.name.endswith((".docx", ".odt")):
            self.add_error("file", "Save it as a Word file (DOCX), or paste the text")
        elif not self.errors and not file and not cleaned.get("text"):
            raise ValidationError("Paste your notes, or choose a file")
        elif file and not self.text_of_file:
            self.add_error("file", "We couldn’t read any text in this file. Copy your notes and paste them instead")
        elif not self.errors and len(self.lines) > MOST_LINES:
            raise ValidationError(f"That’s more than {MOST_LINES:,} lines. Add your notes a part at a time")
        return cleaned

    @cached_property
    def text_of_file(self):
        file = self.cleaned_data["file"]
        return text_of(Paper(file=file.content, file_name=file.name)) if file else ""

    @property
    def lines(self):
        """What was pasted, and the paragraphs of the file, without empty ones."""
        lines = self.cleaned_data["text"].splitlines() + self.text_of_file.splitlines()
        return [line for line in lines if line.strip()]


class FoundForm(forms.Form):
    """A decision or an action that was found in the notes, to be put right or left out."""

    marks_optional = False
    is_wanted = forms.BooleanField(label="Add this", required=False)
    is_action = forms.BooleanField(required=False, widget=forms.HiddenInput)
    text = forms.CharField(max_length=300, required=False)
    owner = forms.ModelChoiceField(None, label="Who", required=False)
    due_on = forms.DateField(label="By", required=False, widget=DayInput, validators=[refuse_unlikely])
    item = forms.ModelChoiceField(AgendaItem.objects.none(), label="Under which item", empty_label=None)

    def __init__(self, *args, items, people, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["item"].queryset, self.fields["owner"].queryset = items, people
        self.fields["owner"].empty_label = "Choose"
        is_action = self["is_action"].value() in (True, "True")
        self.fields["text"].label = "Action" if is_action else "Decision"
        if not is_action:
            del self.fields["owner"], self.fields["due_on"]

    def clean(self):
        """What is wanted needs its words. Who and when can follow until the minutes are sent out."""
        cleaned = super().clean()
        if cleaned.get("is_wanted") and cleaned.get("text") == "":
            self.add_error("text", "Enter what it says, or untick “Add this”")
        due_on, item = cleaned.get("due_on"), cleaned.get("item")
        if cleaned.get("is_wanted") and due_on and item and due_on < dates.in_london(item.meeting.starts_at).date():
            self.add_error("due_on", "Choose a day after the meeting")
        return cleaned

    @property
    def wanted(self):
        """What the action takes that records it; None if it's left out."""
        given = {name: value for name, value in self.cleaned_data.items() if not name.startswith("is_")}
        return given if self.cleaned_data.get("is_wanted") else None


class ReadNoteForm(forms.Form):
    """What the notes say about one item."""

    marks_optional = False
    item = forms.ModelChoiceField(AgendaItem.objects.none(), widget=forms.HiddenInput)
    text = forms.CharField(required=False, max_length=20_000, widget=forms.Textarea({"rows": 5}))

    def __init__(self, *args, items, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["item"].queryset = items
        chosen = self.data.get(self.add_prefix("item")) if self.is_bound else str(self.initial.get("item"))
        if self.is_bound and chosen not in [str(item.pk) for item in items]:
            gone = "This item has left the agenda. Choose another for these notes"
            messages = {"invalid_choice": gone, "required": gone}
            self.fields["item"] = forms.ModelChoiceField(
                items, label="Under which item?", empty_label="Choose an item", error_messages=messages
            )
        self.fields["text"].label = next((item.text for item in items if str(item.pk) == chosen), "Notes")


FoundFormSet = forms.formset_factory(FoundForm, extra=0, absolute_max=MOST_SUGGESTIONS, max_num=MOST_SUGGESTIONS)
ReadNoteFormSet = forms.formset_factory(ReadNoteForm, extra=0, absolute_max=MOST_NOTES, max_num=MOST_NOTES)
