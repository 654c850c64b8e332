"""Forms that find schools and correct their names."""

from django import forms
from django.core.exceptions import ValidationError

from clusters import members
from clusters.models import LocalAuthority, School
from clusters.schools.models import NAME_COLUMNS
from clusters.schools.search import telling
from common.editing import SharedForm
from common.validators import refuse_account_numbers, refuse_invisible, refuse_links
from common.wording import comparable

A_FEW = 5


def refuse_name_of_school(name, schools):
    """Refuse a partner the `name` of one of `schools`, which others would take it for and pay."""
    if name and _passes_for(name, schools.schools()):
        raise ValidationError("There is a school with this name. Choose another name")


def _passes_for(name, schools):
    """Whether pages would show `name` like that of one of `schools`, a queryset. Most leave "Primary School" out."""
    schools = schools.only(*NAME_COLUMNS)
    names = {name for each in schools for name in (each.name, each.plain_name, each.display_name, each.short_name)}
    return _as_shown(name) in map(_as_shown, names)


def _as_shown(name):
    return comparable(name).removesuffix(" school").removesuffix(" primary")


class NameForm(SharedForm, forms.ModelForm):
    """The name that people use for a school where it is not the register's."""

    # The register's name and this one are shown together in a line of history, which has room for 400 characters.
    local_name = forms.CharField(
        validators=[refuse_links, refuse_account_numbers],
        label="Name used locally",
        required=False,
        max_length=120,
        help_text="Leave it empty to use the name in the register",
    )

    class Meta:
        model = School
        fields = ["local_name"]

    def clean_local_name(self):
        """Without spare spaces; empty where it is what the register says."""
        name = " ".join(self.cleaned_data["local_name"].split())
        refuse_invisible(name)
        if self.instance.is_partner:
            refuse_name_of_school(name, School.objects.of_authority(self.instance.authority))
        fellows = members.schools_in(self.instance.memberships.not_ended().values("group"))
        is_new = name not in ("", self.instance.name, self.instance.local_name)
        if is_new and _passes_for(name, fellows.other_than(self.instance)):
            raise ValidationError("Another member of its groups has this name. Choose another name")
        return "" if name == self.instance.name else name


class FindForm(forms.Form):
    q = forms.CharField(
        label="Name, former name, URN or postcode",
        min_length=2,
        max_length=100,
        help_text="For example: Moss Bank, 105148 or BL3 4BG. Small spelling mistakes don’t matter",
        error_messages={
            "required": "Enter a name, a URN or a postcode",
            "min_length": "Enter at least two letters or digits",
        },
    )

    def clean_q(self):
        """What was typed, unless it fits thousands of schools."""
        typed = self.cleaned_data["q"]
        if any(map(str.isalpha, typed)) and not telling(typed):
            raise ValidationError("Too many schools are called that. Enter more of the name, the postcode or the URN")
        return typed


class AreaForm(forms.Form):
    """Which authority's area a page shows: the one asked for, else the person's own, else the first of a few. Those
    that a reorganisation added come last. Where the portal serves more, people choose. `ended` is the one asked for, if
    it was reorganised."""

    authority = forms.ChoiceField(label="Local authority")

    def __init__(self, request):
        super().__init__()
        known = {row["code"]: row for row in LocalAuthority.objects.values().with_an_area()}
        own = [known[each.code] for each in LocalAuthority.objects.home_of(request.user) if each.code in known]
        first = sorted(known.values(), key=lambda row: row["is_from_plan"])[:1] if len(known) <= A_FEW else []
        asked = request.GET.get("authority", "")
        ended = LocalAuthority.objects.filter(ended_on__isnull=False)
        self.ended = ended.filter(code=asked[:3]).first() if asked.isalnum() and asked not in known else None
        shown = known.get(asked) or next(iter([*own, *first]), None)
        self.authority = shown and LocalAuthority(**shown)
        prompt = [] if shown else [("", "Choose yours")]
        self.fields["authority"].choices = lambda: [*prompt, *((code, row["name"]) for code, row in known.items())]
        self.initial["authority"] = self.authority and self.authority.code
        self.is_a_choice = len(known) > 1
