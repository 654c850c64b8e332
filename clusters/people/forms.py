"""Forms that invite people to posts, hand posts over, set terms of office and end posts."""

from datetime import timedelta

from crispy_forms.layout import Fieldset
from django import forms
from django.core.exceptions import ValidationError
from django.utils import timezone

from accounts.models import User
from clusters import members
from clusters.lists.people import JOBS
from clusters.models import Group, Post
from clusters.people.models import Category
from clusters.permissions.table import BOARD, Job, job_name
from common.editing import SharedForm
from common.forms import DateField, EmailField, FormLayout, LinesField
from common.validators import refuse_invisible, refuse_links, refuse_unlikely
from common.wording import comparable, lower_first

LONGEST_TERM = timedelta(days=10 * 366)


def refuse_unlikely_term(day):
    """Refuse a last `day` of a term that has gone, or whose year must be mistyped."""
    if day < timezone.localdate():
        raise ValidationError("The last day of the term must be today or later")
    if day > timezone.localdate() + LONGEST_TERM:
        raise ValidationError("Check the year: a term of office ends within the next ten years")


class NameField(forms.CharField):
    def __init__(self, **kwargs):
        super().__init__(
            max_length=120, validators=[refuse_links, refuse_invisible], **{"label": "Full name", **kwargs}
        )

    def to_python(self, value):
        """With plain spaces, whichever kind was pasted."""
        return " ".join(super().to_python(value).split())


class AddressField(EmailField):
    def __init__(self, **kwargs):
        widget = forms.EmailInput({"autocomplete": "off", "spellcheck": "false"})
        hint = "Use their own address, not a shared inbox: they’ll sign in with it"
        super().__init__(widget=widget, **{"label": "Email address", "help_text": hint, "max_length": 254, **kwargs})


class TermField(DateField):
    """The last day of a term of office."""

    def __init__(self, **kwargs):
        options = {"label": "Last day of the term of office", "called": "the last day of the term"}
        super().__init__(validators=[refuse_unlikely_term], **{**options, **kwargs})


class CategoryField(forms.ChoiceField):
    """Parent governor, co-opted governor and so on."""

    def __init__(self, **kwargs):
        choices = [("", "Not known"), *Category.choices]
        super().__init__(choices=choices, required=False, **{"label": "Type of governor", **kwargs})


class PersonField(forms.ModelChoiceField):
    """Someone near a group, shown with what they do: names alone are easily mixed up."""

    def __init__(self, **kwargs):
        super().__init__(User.objects.none(), **kwargs)

    def offer_people_near(self, group, *, but=None, job=None):
        """Let people near `group` be chosen, those in it first; not `but`, nor those who have `job` there already."""
        have_it = Post.objects.not_ended().filter(group=group, job=job).values("user")
        self.queryset = members.people_near(group).exclude(pk=but and but.pk).exclude(pk__in=have_it)
        self.titles = members.job_titles(self.queryset.order_by(), members.member_schools(group))
        self.inside = set(members.who_is_told(group).values_list("pk", flat=True))
        self.choices = lambda: self.choices_of(self.queryset)

    def choices_of(self, people):
        """A long list in two parts: who takes over is mostly in the group already."""
        inside, others = [], []
        for person in people:
            (inside if person.pk in self.inside else others).append((person.pk, self.label_from_instance(person)))
        parts = [("In the group", inside), ("At its schools", others)]
        return [("", self.empty_label), *(part for part in parts if part[1])]

    def label_from_instance(self, person):
        """ "Name (head teacher, Moss Bank Primary School)"."""
        title = self.titles.get(person.pk)
        return f"{person} ({lower_first(title)})" if title else str(person)


class InvitationForm(forms.Form):
    """Who is invited to which of `jobs` at `place`: in a group someone near it, or anyone by their email address."""

    job = forms.ChoiceField(label="Role")
    user = PersonField(label="Who", required=False, empty_label="Someone else")
    name = NameField()
    email = AddressField()
    category = CategoryField(help_text="Only if you invite a governor")
    starts_on = DateField(
        label="From", called="the start date", initial=timezone.localdate, validators=[refuse_unlikely]
    )

    def __init__(self, *args, place, jobs, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["job"].choices = [("", "Choose a role"), *[(job, Post.at(place, job=job).job_name) for job in jobs]]
        if isinstance(place, Group):
            self.marks_optional = False  # of the three fields that name a person some must be filled in
            self.fields["user"].offer_people_near(place)
            for name, label in (("name", "Full name of someone else"), ("email", "Email address of someone else")):
                self.fields[name].required, self.fields[name].label = False, label
        else:
            del self.fields["user"]
        if Job.GOVERNOR not in jobs:
            del self.fields["category"]

    def clean(self):
        """Take the name and address of whoever was chosen."""
        cleaned = super().clean()
        if cleaned.get("category") and "job" in cleaned and cleaned["job"] not in BOARD:
            self.add_error("category", "Only governors have a type. Change the role, or choose “Not known”")
        if person := cleaned.pop("user", None):
            if cleaned.get("email", "").lower() not in ("", person.email):
                self.add_error("user", "Choose a person or enter someone else’s email address, not both")
            return cleaned | {"name": person.name, "email": person.email}
        if not self.errors and not (cleaned["name"] and cleaned["email"]):
            self.add_error("user", "Choose a person, or enter the name and email address of someone else")
        return cleaned


class RepresentativesForm(forms.Form):
    """Who represents a school in `group`: a name and an address for each of its seats. Empty ones are left alone."""

    marks_optional = False

    starts_on = DateField(
        label="From", called="the start date", initial=timezone.localdate, validators=[refuse_unlikely]
    )

    def __init__(self, *args, group, **kwargs):
        super().__init__(*args, **kwargs)
        self.seats = group.seats
        for seat in self.seats:
            self.fields[f"{seat}_name"] = NameField(required=False)
            self.fields[f"{seat}_email"] = AddressField(required=False)
            self.fields[f"{seat}_last_on"] = TermField(
                required=False, help_text="Leave this empty if there’s no end date"
            )
            if seat in BOARD:
                self.fields[f"{seat}_category"] = CategoryField()
        names = ("name", "email", "last_on", "category")
        self.helper = FormLayout(
            *(
                Fieldset(job_name(seat), *(f"{seat}_{name}" for name in names if f"{seat}_{name}" in self.fields))
                for seat in self.seats
            )
        )

    def clean(self):
        """Collect the `invitations`, each as `actions.offer` takes it."""
        cleaned, self.invitations = super().clean(), []
        names = {}
        for seat in self.seats:
            name, email, last_on = (cleaned.get(f"{seat}_{name}") for name in ("name", "email", "last_on"))
            if name and email:
                first = names.setdefault(email.lower(), name)
                if comparable(first) != comparable(name):
                    self.add_error(f"{seat}_email", f"You’ve entered this address for {first}. {name} needs their own")
                term = {"starts_on": cleaned.get("starts_on"), "ends_on": last_on and last_on + timedelta(days=1)}
                category = cleaned.get(f"{seat}_category", "")
                self.invitations.append({"job": seat, "name": name, "email": email, "category": category, **term})
            elif name or email or last_on or cleaned.get(f"{seat}_category"):
                self.add_error(f"{seat}_{'email' if name else 'name'}", "Enter both the name and the email address")
        if not self.invitations and not self.errors:
            self.add_error(None, "Enter at least one person")
        return cleaned


class JobsForm(SharedForm, forms.Form):
    """What people do at the schools of an authority besides the jobs that every school has."""

    jobs = LinesField(
        label="Other roles at your schools",
        required=False,
        longest=60,
        most=30,
        widget=forms.Textarea({"rows": 6}),
        help_text="One on each line, such as “Attendance lead”. If you remove one, people who have it keep it",
    )

    def clean_jobs(self):
        """Without those that there are anyway, by whatever name. Nobody passes for a head teacher."""
        known = {*Job.values, *map(str.casefold, Job.labels), *JOBS}
        jobs = list({job.casefold(): job for job in self.cleaned_data["jobs"]}.values())
        for job in jobs:
            if job.casefold() in known:
                raise ValidationError(f"“{job}” is already listed: delete that line")
        return jobs


class HandOverForm(forms.Form):
    """Who takes over, and what they should know."""

    to = PersonField(
        label="Who takes over?",
        empty_label="Choose a person",
        help_text="People who have joined and are in the group or work at one of its schools",
        error_messages={"required": "Choose who takes over"},
    )
    note = forms.CharField(
        label="What the next person should know",
        required=False,
        max_length=4000,
        widget=forms.Textarea({"rows": 8}),
        help_text="What’s been promised, what’s outstanding and who to ask. We add dates and contacts automatically. "
        "The note is deleted after 2 years",
    )

    def __init__(self, *args, post, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["to"].offer_people_near(post.group, but=post.user, job=post.job)


class TermForm(SharedForm, forms.Form):
    last_on = TermField(help_text="For example, 31 8 2030. It’s their last day in this role")
    category = CategoryField()

    def __init__(self, *args, post, **kwargs):
        super().__init__(*args, initial={"last_on": post.last_day, "category": post.category}, **kwargs)
        if post.job not in BOARD:
            del self.fields["category"]
