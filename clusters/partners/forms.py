"""Forms that put partners in groups, and say who leads them and where they are."""

from crispy_forms.layout import Fieldset
from django import forms
from django.core.exceptions import ValidationError
from django.utils import timezone

from clusters import members
from clusters.models import School
from clusters.partners.actions import ADDRESS
from clusters.people.forms import AddressField, NameField
from clusters.schools.forms import refuse_name_of_school
from clusters.schools.search import WHOLE_POSTCODE
from common.editing import SharedForm
from common.forms import Choice, DateField, FormLayout
from common.validators import refuse_account_numbers, refuse_invisible, refuse_links, refuse_unlikely


class LeaderForm(forms.Form):
    """Who leads a partner."""

    name = NameField(help_text="For example, the principal of a college. They invite their colleagues")
    email = AddressField()


class PartnerForm(forms.Form):
    """A partner from the list or, where the portal doesn't know it yet, its name and kind; and who leads it.

    The list is the council's own. A name that a partner of another council has comes back as a question.
    """

    organisation = forms.ModelChoiceField(
        required=False,
        queryset=School.objects.none(),
        empty_label="Another organisation",
        help_text="A college, trust, diocese, council service, health agency or employer",
    )
    name = forms.CharField(
        required=False,
        max_length=200,
        validators=[refuse_links],
        label="Name of another organisation",
        help_text="Only if it isn’t in the list",
    )
    kind = forms.ChoiceField(
        required=False,
        label="What sort of organisation it is",
        choices=[("", "Choose one"), *School.Kind.choices[1:]],
        help_text="Only if it isn’t in the list",
    )
    leader_name = NameField(
        required=False,
        help_text="For example, the principal of a college. Leave this empty if it already uses the portal",
    )
    leader_email = AddressField(required=False)
    starts_on = DateField(
        label="Member from", called="the first day", initial=timezone.localdate, validators=[refuse_unlikely]
    )
    marks_optional = False
    helper = FormLayout(
        "organisation",
        "name",
        "kind",
        Fieldset("Who leads it?", "leader_name", "leader_email"),
        "starts_on",
    )

    def __init__(self, *args, group, **kwargs):
        super().__init__(*args, **kwargs)
        self.group = group
        self.known = School.objects.partners().filter(authority=group.authority_id)
        # One that has given notice can be added again.
        offered = self.known.exclude(pk__in=group.memberships.current().filter(ends_on=None).values("school"))
        field = self.fields["organisation"]
        field.queryset = self.known
        field.choices = [("", field.empty_label), *((partner.pk, str(partner)) for partner in offered)]
        name = " ".join(self.data.get("name", "").replace("\0", "").split())
        self.namesakes = {str(partner.pk): partner for partner in self._elsewhere(name)} if name else {}
        if self.namesakes:
            self._ask_which(name)

    def _elsewhere(self, name):
        """The partners of other councils called `name` that have a leader to ask."""
        return School.objects.partners().called(name).led().outside(self.group.authority).select_related("authority")

    def _ask_which(self, name):
        hint = "It already uses the portal. Its own leader is asked"
        choices = [(pk, Choice(f"{each}, {each.authority}", hint)) for pk, each in self.namesakes.items()]
        self.fields["namesake"] = forms.ChoiceField(
            label=f"Which “{name}” do you mean?",
            choices=[*choices, ("new", "Another organisation with this name")],
            widget=forms.RadioSelect,
            error_messages=dict.fromkeys(["required", "invalid_choice"], "Choose which organisation you mean"),
        )
        self.helper = FormLayout("namesake", *self.helper.layout)

    def clean_name(self):
        """The name without spare spaces, unless a school, a member or the list has it."""
        name = _clean_name(self.cleaned_data["name"], self.group.authority)
        found = name and members.member_schools(self.group).called(name).first()
        if found and self.data.get("namesake") != str(found.pk):  # choosing that member adds it again after notice
            raise ValidationError(f"{found} is already a member")
        refuse_name_of_school(name, members.member_schools(self.group))  # they may be of another council
        if name and self.data.get("namesake") not in self.namesakes and self.known.called(name).exists():
            raise ValidationError("There’s already an organisation with this name. Choose it from the list")
        return name

    def clean(self):
        """Settle `organisation`, which may be a new one, and its `leader`."""
        cleaned = super().clean()
        chosen, name, kind = (cleaned.get(field) for field in ("organisation", "name", "kind"))
        if chosen and name:
            self.add_error("organisation", "Choose an organisation from the list or enter another name, not both")
        elif namesake := self.namesakes.get(cleaned.get("namesake")):
            return cleaned | {"organisation": namesake, "leader_email": ""}
        elif name and not kind and "namesake" not in self.errors:
            self.add_error("kind", "Choose what sort of organisation it is")
        elif name:
            cleaned["organisation"] = School(name=name, kind=kind, authority=self.group.authority)
        elif not chosen and not self.errors:
            self.add_error("organisation", "Choose an organisation, or enter the name of another one")
        leader = cleaned.get("leader_name"), cleaned.get("leader_email")
        if any(leader) and not all(leader) and not self.errors:
            missing = "leader_email" if leader[0] else "leader_name"
            self.add_error(missing, "Enter both the name and the email address")
        return cleaned

    @property
    def settled(self):
        """What `actions.add` takes of a valid form."""
        said = self.cleaned_data
        leader = (said["leader_name"], said["leader_email"]) if said["leader_email"] else None
        return {"partner": said["organisation"], "starts_on": said["starts_on"], "leader": leader}


class NameAndKindForm(SharedForm, forms.ModelForm):
    """What a partner in `group` is called, and what it is."""

    name = forms.CharField(max_length=200, validators=[refuse_links], error_messages={"required": "Enter its name"})
    kind = forms.ChoiceField(label="What sort of organisation it is", choices=School.Kind.choices[1:])

    class Meta:
        model = School
        fields = ["name", "kind"]

    def __init__(self, *args, group, **kwargs):
        super().__init__(*args, **kwargs)
        self.group = group

    def clean_name(self):
        """The name without spare spaces, unless a school, a member or another organisation of its council has it."""
        partner, fellows = self.instance, members.member_schools(self.group)
        name = _clean_name(self.cleaned_data["name"], partner.authority)
        refuse_name_of_school(name, fellows)  # they may be of another council
        others = (fellows, School.objects.of_authority(partner.authority))
        if name != partner.name and any(each.other_than(partner).called(name).exists() for each in others):
            raise ValidationError("There’s already an organisation with this name")
        return name


def _clean_name(typed, authority):
    """The name of a partner without spare spaces. Raises ValidationError if it could mislead."""
    name = " ".join(typed.split())
    refuse_invisible(name)
    refuse_account_numbers(name)
    refuse_name_of_school(name, School.objects.of_authority(authority))
    return name


class PostalAddressForm(SharedForm, forms.ModelForm):
    """Where a partner is. The register says that of schools."""

    marks_optional = False

    class Meta:
        model = School
        fields = ADDRESS
        labels = {"street": "Building and street", "town": "Town or city", "telephone": "Phone number (optional)"}

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        for name in ("street", "town", "telephone"):
            self.fields[name].validators.append(refuse_links)
        for name in ("street", "town"):  # they follow its name if it has a namesake
            self.fields[name].validators += [refuse_account_numbers, refuse_invisible]

    def clean_postcode(self):
        """In capitals, with its one space. An address without one isn't shown."""
        typed = self.cleaned_data["postcode"]
        if found := WHOLE_POSTCODE.fullmatch(typed.upper().replace(" ", "")):
            return f"{found[1]} {found[2]}"
        if typed or self.cleaned_data.get("street") or self.cleaned_data.get("town"):
            raise ValidationError("Enter a full UK postcode, like BL3 4BG")
        return ""
