"""What people say who come to an event."""

from django import forms
from django.utils.text import capfirst

from accounts.models import User
from common import dates
from common.forms import OWN_EMAIL, OWN_NAME, Choice, EmailField
from common.validators import refuse_invisible, refuse_links
from common.wording import count


class TicketForm(forms.Form):
    """What someone chooses of the day, and what they need. `day` is the programme with a field for each
    choice."""

    needs = forms.CharField(
        label="Dietary or access needs",
        required=False,
        max_length=300,
        help_text="Only the organisers and governance officers see this. We delete it the day after",
    )

    def __init__(self, *args, event, ticket=None, **kwargs):
        super().__init__(*args, **kwargs)
        chosen = dict(ticket.choices.values_list("item", "is_waiting")) if ticket else {}
        self.initial["needs"] = ticket.needs if ticket else ""
        self.day, self.options, self.kept = [], {}, []
        for at, items in event.programme():
            name = f"at_{at:%H%M}" if len(items) > 1 else ""
            if name:
                self.options |= {str(item.pk): item for item in items}
                self.fields[name] = forms.ChoiceField(
                    label=f"Choose one at {dates.clock(at)}",
                    choices=[(str(item.pk), Choice(item.title, _about(item, chosen, items))) for item in items],
                    initial=next((str(item.pk) for item in items if item.pk in chosen), None),
                    widget=forms.RadioSelect,
                    error_messages={"required": f"Choose what you want to do at {dates.clock(at)}"},
                )
            elif items[0].pk in chosen:  # it was one of several
                self.kept += items
            self.day.append((at, items, self[name] if name else None))
        self.full = {pk for pk, item in self.options.items() if item.is_full and item.pk not in chosen}
        self.order_fields([name for name in self.fields if name.startswith("at_")])

    def clean(self):
        if any(name.startswith("at_") and name not in self.fields for name in self.data):
            raise forms.ValidationError("The programme has just changed. Check it, then press the button again")

    @property
    def items(self):
        """What was chosen."""
        return self.kept + [self.options[value] for name, value in self.cleaned_data.items() if name.startswith("at_")]


class GuestForm(TicketForm):
    """The same for someone without an account."""

    name = forms.CharField(
        label="Your name", max_length=120, widget=OWN_NAME, validators=[refuse_links, refuse_invisible]
    )
    email = EmailField(
        label="Email address",
        max_length=254,
        widget=OWN_EMAIL,
        help_text="We’ll email you a link to confirm your place. Each person needs their own address",
    )
    organisation = forms.CharField(
        label="School or organisation",
        max_length=150,
        required=False,
        widget=forms.TextInput({"autocomplete": "organization"}),
    )
    field_order = ["name", "email", "organisation", "needs"]

    def clean_email(self):
        return User.objects.normalize_email(self.cleaned_data["email"])


def _about(item, chosen, at_same_time):
    """ "Kasia Nowak, room 4. 14 places left". `chosen` is {id of an item: whether they wait for it}."""
    held = next((each for each in at_same_time if chosen.get(each.pk) is False), None)
    if item.capacity is None:
        left = ""
    elif item.is_full and item.pk in chosen:
        left = "You’re on its waiting list" if chosen[item.pk] else "Yours"
    elif item.is_full and held:
        left = f"Full: you give up “{held}” and join its waiting list"
    elif item.is_full:
        left = "Full: you join its waiting list"
    else:
        left = f"{count(item.capacity - item.taken, 'place')} left"
    return ". ".join(filter(None, [capfirst(item.detail), left]))


class LetInForm(forms.Form):
    instead_of = forms.ModelChoiceField(
        None,
        label="Whose place do they take?",
        empty_label="Choose a person",
        help_text="These people haven’t been checked in",
        error_messages={
            "required": "Choose someone who hasn’t come",
            "invalid_choice": "That person has been checked in or has no place. Choose someone else",
        },
    )

    def __init__(self, *args, event, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["instead_of"].queryset = event.tickets.not_checked_in()


class WalkInForm(forms.Form):
    """Who came to an event without booking, from one of its `schools` or from none."""

    name = forms.CharField(label="Their name", max_length=120, validators=[refuse_links, refuse_invisible])
    school = forms.ModelChoiceField(
        None,
        label="Which school are they from?",
        required=False,
        empty_label="None of these",
        help_text="If the cost is shared, their place counts for that school",
    )
    marks_optional = False

    def __init__(self, *args, schools, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["school"].queryset = schools
