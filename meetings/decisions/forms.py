"""What a school says to a decision; and in any form, which decision something comes from."""

from django import forms

from common import dates
from meetings.models import Decision, Reply


class ReplyForm(forms.ModelForm):
    marks_optional = False  # an objection needs a reason

    class Meta:
        model = Reply
        fields = ["choice", "reason"]
        labels = {"choice": "Your reply", "reason": "If you object: why?"}
        widgets = {"choice": forms.RadioSelect, "reason": forms.Textarea({"rows": 4})}
        error_messages = {"choice": {"required": "Choose whether you agree"}}

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["choice"].choices = Reply.Choice.choices

    def clean(self):
        cleaned = super().clean()
        if cleaned.get("choice") == Reply.Choice.OBJECT and not cleaned.get("reason"):
            self.add_error("reason", "Say why you object")
        if cleaned.get("choice") == Reply.Choice.AGREE and cleaned.get("reason") and "reason" in self.changed_data:
            self.add_error("reason", "This isn’t sent if you agree. Clear it, or choose to object")
        return cleaned


class DecisionField(forms.ModelChoiceField):
    """Which decision something comes from; the form calls `ask_which_decision`."""

    def __init__(self, **kwargs):
        usual = {"queryset": Decision.objects.none(), "required": False, "label": "Which decision is it from?"}
        super().__init__(**usual | kwargs)


def ask_which_decision(form, decisions):
    """Let `form` offer `decisions` and the one that was chosen before; without any it doesn't ask."""
    field, found = form.fields["decision"], list(decisions)
    chosen = getattr(form.instance, "decision", None) if isinstance(form, forms.ModelForm) else None
    if chosen and chosen not in found:
        found.append(chosen)
    if found:
        field.queryset = Decision.objects.filter(pk__in=[each.pk for each in found])
        offered = [(each.pk, f"{each} ({dates.short_day(each.meeting.starts_at)})") for each in found]
        field.choices = [("", "None"), *offered]
    else:
        del form.fields["decision"]
