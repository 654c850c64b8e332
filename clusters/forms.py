"""Forms that make, change and close groups, and say which schools are in them."""

import re
from dataclasses import dataclass, field

from django import forms
from django.core.exceptions import ValidationError
from django.db.models import Q
from django.utils import timezone
from django.utils.text import slugify

from clusters.models import Group, School, SchoolInvitation
from clusters.permissions.table import Profile, job_name
from clusters.schools.search import CLOSE_ENOUGH, telling
from common import dates
from common.editing import SharedForm
from common.forms import Choice, DateField, ReasonField
from common.validators import FURTHEST_AHEAD, refuse_unlikely
from common.wording import comparable

PROFILES = [
    (
        Profile.INFORMAL,
        Choice("Informal cluster", "Any member may book a meeting, and a school may send someone else"),
    ),
    (Profile.FORUM, Choice("Forum run by an officer", "Only officers and those who run the group book meetings")),
    (Profile.STATUTORY, Choice("Statutory board", "No substitutes: only its members may answer for a school")),
]
LEAVE_OUT = "leave-out"
MOST_LINES = 300
MOST_SHOWN = 200
URN = re.compile(r"\b(?:\d{5,7}|\d{3}-\d{4})\b")
"""Or the number of a school outside England: 5239133 in Scotland, 6602001 in Wales, 123-4567 in Northern Ireland."""


class GroupForm(SharedForm, forms.ModelForm):
    """What every kind of group has. `for_officer=False` leaves out what only the authority decides."""

    OFFICERS_ONLY = ("name", "phase", "state", "matched_cluster", "managed_by", "seats", "profile")

    seats = forms.MultipleChoiceField(
        label="Members",
        widget=forms.CheckboxSelectMultiple,
        help_text="People who have one of these jobs at a school in the group are its members. They can read its "
        "earlier meetings and documents too",
    )
    profile = forms.ChoiceField(label="Rules", choices=PROFILES, widget=forms.RadioSelect)

    class Meta:
        model = Group
        fields = ["name", "purpose", "managed_by", "seats", "profile"]
        widgets = {"purpose": forms.Textarea({"rows": 4})}
        help_texts = {"purpose": "Why the group meets, in a few sentences. Anyone can read this"}

    def __init__(self, *args, for_officer=True, **kwargs):
        super().__init__(*args, **kwargs)
        # What is saved stays a choice, even if the council has dropped that job or closed that group.
        group = self.instance
        self.fields["seats"].choices = {job: job_name(job) for job in [*group.authority.school_jobs, *group.seats]}
        saved = Group.objects.filter(pk__in=[group.managed_by_id, group.matched_cluster_id])
        others = (Group.objects.active().filter(authority=group.authority_id) | saved).exclude(pk=group.pk)
        if "managed_by" in self.fields:
            self.fields["managed_by"].queryset = others
            self.fields["managed_by"].empty_label = "No other group"
        if "matched_cluster" in self.fields:
            self.fields["matched_cluster"].queryset = others.clusters()
            self.fields["matched_cluster"].empty_label = "No cluster"
            hint = "Changing it moves no school. Add and remove schools on the group’s page. "
            hint += "Any access between it and its old cluster ends"
            self.fields["matched_cluster"].help_text = hint if group.pk else ""
        if not for_officer:
            for name in self.OFFICERS_ONLY:
                self.fields.pop(name, None)

    def clean_name(self):
        """Without spare spaces, so that one space more makes no other name."""
        return " ".join(self.cleaned_data["name"].split())


class ClusterForm(GroupForm):
    phase = forms.ChoiceField(choices=Group.Phase, widget=forms.RadioSelect)

    class Meta(GroupForm.Meta):
        fields = ["name", "phase", "area", "purpose", "managed_by", "seats", "profile"]
        help_texts = {**GroupForm.Meta.help_texts, "area": "The part of the authority, such as “North” or a town"}


class GovernorGroupForm(GroupForm):
    state = forms.ChoiceField(label="Status", choices=Group.State, widget=forms.RadioSelect, initial="established")

    class Meta(GroupForm.Meta):
        fields = ["name", "matched_cluster", "state", "purpose", "seats", "profile"]


class NewGovernorGroupForm(GovernorGroupForm):
    with_schools = forms.BooleanField(
        required=False,
        initial=True,
        label="Add the schools of the matched cluster, from today",
        help_text="Your council’s schools that are due to join or leave it do the same here. You can change this later",
    )


FORM_OF = {Group.Kind.CLUSTER: ClusterForm, Group.Kind.GOVERNORS: GovernorGroupForm}
"""The form that changes a group, by its kind; GroupForm changes all others."""


class GroupsForm(forms.Form):
    """Which other `groups` are invited to a course or a meeting."""

    groups = forms.ModelMultipleChoiceField(
        Group.objects.none(),
        label="Which groups?",
        widget=forms.CheckboxSelectMultiple,
        error_messages={"required": "Choose at least one group"},
    )

    def __init__(self, *args, groups, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["groups"].queryset = groups


class FeaturesForm(SharedForm, forms.Form):
    """What a group uses."""

    features = forms.MultipleChoiceField(
        label="What do you want to use?",
        choices=Group.Feature,
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text="Anything else is hidden from your group’s page. You can change this at any time",
    )
    marks_optional = False

    def __init__(self, *args, group, **kwargs):
        super().__init__(*args, initial={"features": group.features}, **kwargs)
        if group.is_partnership:
            self.fields["features"].choices = [(Group.Feature.FUNDING.value, Group.Feature.FUNDING.label)]
            self.fields["features"].help_text = "A partnership already uses everything else"


class ClosingForm(forms.Form):
    reason = ReasonField(
        label="Why are you closing the group?",
        help_text="Its members will see this, and it goes on record",
        missing="Enter a reason for closing the group",
    )


@dataclass(frozen=True)
class PastedLine:
    """What a pasted line says: the school it names for certain, or else the reason and the schools it may mean."""

    text: str
    school: School | None = None
    problem: str = ""
    candidates: list[School] = field(default_factory=list)

    @property
    def question(self):
        """The name of the field that asks which school it means."""
        return f"line-{slugify(self.text, allow_unicode=True)}"


def question_about(line):
    """The field that asks which school `line` means, where that isn't certain."""
    choices = [(str(each.pk), Choice(str(each), _describe(each))) for each in line.candidates]
    return forms.ChoiceField(
        label=f"Which school is “{line.text[:100]}”?",
        help_text=line.problem,
        choices=[*choices, (LEAVE_OUT, "Leave this line out")],
        widget=forms.RadioSelect,
        error_messages={"required": f"Choose a school for “{line.text[:100]}”, or leave the line out"},
    )


def school_meant(line, answers):
    """The school that `line` names, or that was chosen for it in `answers`, the form's cleaned data; None if it is left
    out."""
    by_id = {str(school.pk): school for school in line.candidates}
    return line.school or by_id.get(answers.get(line.question))


def as_read(line):
    """`line` with single spaces, and at most 1,000 characters of it: a very long one takes minutes to read."""
    return " ".join(line.split())[:1_000].strip()


def read_lines(authority, text, *, most=MOST_LINES):
    """The PastedLines of `text`, each once. A line names a school for certain if it holds its URN and no other name,
    or a name (present, local or former) or a part of one that exactly one open school of the authority has. One line
    more than `most` is read, so that the form can refuse too many."""
    lines = [" ".join(line.split()) for line in text.replace("\0", "").splitlines()]
    lines = dict.fromkeys(each for line in lines if line for each in urns_alone_in(line) or [as_read(line)])
    numbers = set(URN.findall(text))
    with_number = Q(urn__in=[int(each) for each in numbers if each.isdecimal()])
    with_number |= Q(register_number__in=numbers, authority=authority)
    by_number = {school.number: school for school in School.objects.schools().with_successors().filter(with_number)}
    by_name, schools = {}, School.objects.of_authority(authority).open()
    as_shown = {_plain(name): each for each in schools if each.told_apart_by for name in (str(each), each.short_name)}
    for school in schools:
        for name in _names_of(school):
            by_name.setdefault(name, []).append(school)
    threes_of = {name: _threes(name) for name in by_name}

    def read(line):
        words = re.sub(r"^\d{1,3}[.)] |\bURN\b", "", URN.sub("", line), flags=re.IGNORECASE)  # Word numbers its lists
        urn, name = URN.search(line), _plain(words)
        school = by_number.get(urn[0]) if urn else None
        shown = as_shown.get(name) if "(" in line else None  # without brackets, "Bury" may be the council's column
        if shown and (school == shown or not urn):
            return PastedLine(line, shown)
        if school and school.is_closed:
            successors = [link.successor for link in school.followed_by if link.successor]
            return PastedLine(line, None, f"{school} is closed", [each for each in successors if not each.is_closed])
        if school:
            is_certain = not name or name in _names_of(school) or school in called(name)
            return (
                PastedLine(line, school)
                if is_certain
                else PastedLine(line, None, f"This is the URN of {school}", [school])
            )
        same = beginning_with(name) if name in by_name else called(name)
        if len(same) == 1 and not urn:
            return PastedLine(line, same[0])
        if same:
            return PastedLine(line, None, f"{len(same)} schools have this name", same)
        without_place = called(name.rpartition(" ")[0])[:5]  # "St Peter's Farnworth"
        return PastedLine(line, None, "No school matches exactly", list(dict.fromkeys([*without_place, *like(name)])))

    def beginning_with(name):
        """The register tells some schools of one name apart by adding their place, and leaves one without."""
        longer = [*by_name[known] for known in by_name if known.startswith(f"{name} ")]
        return list(dict.fromkeys([*by_name[name], *longer]))

    def called(name):
        """The schools with the words of `name`, such as "low fold", in one of theirs."""
        names = [known for known in by_name if f" {name} " in f" {known} " and telling(name)]
        return list(dict.fromkeys(school for known in names for school in by_name[known]))

    def like(name):
        """The five schools whose names hold most of the letters that tell in `name`, in threes."""
        whole, wanted = _threes(name), _threes(telling(name).casefold() or name)
        likeness = {
            known: (len(wanted & threes) / len(wanted), len(whole & threes) / len(whole | threes))
            for known, threes in threes_of.items()
        }
        names = [known for known in by_name if likeness[known][0] > CLOSE_ENOUGH]
        best = sorted(names, key=likeness.get, reverse=True)
        return list(dict.fromkeys(school for known in best for school in by_name[known]))[:5]

    return [read(line) for line in list(lines)[: most + 1]]


def urns_alone_in(line):
    """The URNs of a `line` that says nothing else. A number of another length beside a URN is its DfE number."""
    found, rest = URN.findall(line), re.findall(r"\w+", URN.sub("", line))
    return found if len(found) > 1 and len(set(map(len, found))) == 1 and set(rest) <= {"and"} else []


def _threes(name):
    return {name[start : start + 3] for start in range(max(len(name) - 2, 1))}


def _names_of(school):
    return {_plain(name) for name in (school.name, school.local_name, *school.former_names)} - {""}


def _plain(text):
    """`text` to compare, with CofE for CE and Church of England."""
    return re.sub(r"\b(ce|c of e|church of england)\b", "cofe", comparable(text))


def _describe(school, memberships=()):
    """What tells a school from others of its name: "Primary, BL1 2AB, URN 105148, in East cluster"."""
    clusters = [f"in {membership.group}" for membership in memberships]
    return ", ".join(filter(None, [school.phase, school.postcode, school.number_in_words, *clusters]))


class PutInForm(forms.Form):
    """Which schools join a group, by ticking, by pasting, or both. A pasted line that is not certain comes back as a
    question."""

    marks_optional = False

    schools = forms.ModelMultipleChoiceField(
        School.objects.none(),
        required=False,
        widget=forms.CheckboxSelectMultiple({"class": "govuk-checkboxes--small"}),
    )
    text = forms.CharField(
        required=False,
        label="Other schools",
        help_text="One URN or name on each line, such as a column of a spreadsheet",
        widget=forms.Textarea({"rows": 6, "spellcheck": "false"}),
    )
    starts_on = DateField(
        label="When do they join the group?",
        help_text="Until that day they aren’t invited to its meetings, even to later ones",
        called="the start date",
        initial=timezone.localdate,
        validators=[refuse_unlikely],
    )

    def __init__(self, *args, group, **kwargs):
        super().__init__(*args, **kwargs)
        field, offered = self.fields["schools"], School.objects.that_could_join(group).with_clusters()
        schools = list(offered[: MOST_SHOWN + 1])
        field.queryset = offered
        field.label = f"Schools of {group.authority}" + (" in no cluster" if group.is_cluster else "")
        field.choices = [
            (each.pk, Choice(str(each), _describe(each, each.cluster_memberships))) for each in schools[:MOST_SHOWN]
        ]
        if len(schools) > MOST_SHOWN:
            field.help_text = f"These are the first {MOST_SHOWN}. Enter others in the box below"
        if not field.choices:
            del self.fields["schools"]
        self.lines = read_lines(group.authority, self.data.get("text", "")) if self.is_bound else []
        for line in self.lines:
            if not line.school:
                self.fields[line.question] = question_about(line)

    def clean(self):
        """Collect the schools that are meant."""
        cleaned = super().clean()
        if len(self.lines) > MOST_LINES:
            self.add_error("text", f"Paste {MOST_LINES} lines or fewer at a time")
        chosen = [*cleaned.get("schools", ()), *(school_meant(line, cleaned) for line in self.lines)]
        self.chosen = list(dict.fromkeys(filter(None, chosen)))
        if not self.chosen and not self.errors:
            self.add_error(None, "Tick at least one school, or enter a URN or a name")
        return cleaned

    @property
    def settled(self):
        """What a valid form says: which schools, from which day."""
        return {"schools": self.chosen, "starts_on": self.cleaned_data["starts_on"]}

    @property
    def left_out(self):
        """The lines that are not to count."""
        return [line.text for line in self.lines if self.cleaned_data.get(line.question) == LEAVE_OUT]


class TakeOutForm(forms.Form):
    """From which day a school is no longer in the group."""

    ends_on = DateField(
        label="From which day is it no longer in the group?",
        called="the day",
        help_text="Enter today to remove it straight away. If it leaves later, enter the day after its last day",
    )

    def __init__(self, *args, membership, **kwargs):
        super().__init__(*args, **kwargs)
        self.membership = membership
        self.fields["ends_on"].initial = membership.ends_on or max(timezone.localdate(), membership.starts_on)
        if membership.is_to_come:
            self.fields["ends_on"].help_text = f"Enter {dates.short_day(membership.starts_on)} if it won’t join at all"

    def clean_ends_on(self):
        day = self.cleaned_data["ends_on"]
        if day < self.membership.starts_on:
            raise ValidationError(f"The day must be {dates.day(self.membership.starts_on)} or later")
        if day > timezone.localdate() + FURTHEST_AHEAD:
            raise ValidationError("Check the year: the day must be within the next two years")
        return day


class LeaveForm(TakeOutForm):
    """The same on a school's own word. Only whoever runs the group corrects the past."""

    def clean_ends_on(self):
        if self.cleaned_data["ends_on"] < timezone.localdate():
            raise ValidationError("The day must be today or later")
        return super().clean_ends_on()


class WithdrawForm(forms.Form):
    """Which of the open `invitations` of schools is withdrawn."""

    invitation = forms.ModelChoiceField(
        SchoolInvitation.objects.none(),
        label="Do you want to withdraw an invitation?",
        empty_label=None,
        widget=forms.RadioSelect,
    )

    def __init__(self, *args, invitations, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["invitation"].queryset = invitations
        self.fields["invitation"].label_from_instance = lambda invitation: str(invitation.school)
