"""What is asked when a job at a school or in a group ends."""

from datetime import timedelta

from django import forms
from django.core.exceptions import ValidationError
from django.utils import timezone

from clusters import leaving, members
from clusters.models import Post
from clusters.people.forms import AddressField, NameField, PersonField
from clusters.permissions.roles import BUDGET_HOLDERS
from clusters.permissions.table import Job, Permission
from common import dates
from common.forms import DateField
from common.validators import FURTHEST_AHEAD
from home.leaving.actions import followups_left_by

CHOSEN_FROM_MEMBERS = {Job.CHAIR, Job.VICE_CHAIR, Job.ORGANISER}
"""Who does these jobs next is one of the group's own people or a colleague of the leaver, such as the deputy."""


class EndForm(forms.Form):
    """Whether a group may be left without an organiser. `leaves_nobody` says why it would be, if it would."""

    leaves_nobody = forms.BooleanField(label="Leave the group without an organiser")

    def __init__(self, *args, leaves_nobody, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["leaves_nobody"].help_text = leaves_nobody
        if not leaves_nobody:
            del self.fields["leaves_nobody"]


class NoteForm(forms.Form):
    """What the next head teacher or business manager reads."""

    note = forms.CharField(
        label="What should the next person know?",
        required=False,
        max_length=4000,
        show_hidden_initial=True,
        widget=forms.Textarea({"rows": 5}),
        help_text="What’s been promised, what’s outstanding and who to ask. They’ll see it on their home page, with "
        "dates, decisions and contacts. We delete it 2 years after you leave",
    )


class LeavingForm(NoteForm):
    """The last day of someone's `post` at a school, who is the next head teacher, and who takes over each
    thing that they did for its groups."""

    last_on = DateField(
        label="When is their last day?",
        called="the last day",
        help_text="If it’s today, the role ends as soon as you press the button",
        initial=timezone.localdate,
    )
    next_name = NameField(required=False, help_text="If you already know")
    next_email = AddressField(label="Their email address", required=False)
    field_order = ["last_on", "next_name", "next_email", "note"]

    def __init__(self, *args, post, by, **kwargs):
        super().__init__(*args, **kwargs)
        # Saved before, or a term that is about to end: today would end it at once.
        if post.ends_on and (not post.has_term or post.term_told_on == post.ends_on):
            self.initial["last_on"] = post.last_day
        self.initial["note"], self.leaver = post.note, post.user
        if post.user == by:
            self.fields["last_on"].label = "When is your last day?"
        self.fields["next_name"].label = f"Who is the next {post.job_in_text}?"
        if post.job != Job.HEAD or next_heads(post):
            del self.fields["next_name"], self.fields["next_email"]
        elif not by.has_perm(Permission.LEADER_INVITE, post.school):
            asks = "If you already know. Your chair of governors or the governance officer confirms it"
            self.fields["next_name"].help_text = asks
        if post.user != by or post.job not in BUDGET_HOLDERS:
            del self.fields["note"]
        self.offices = {f"office-{each.pk}": each for each in leaving.offices_that_end_with(post)}
        to_pass_on = [each for each in followups_left_by(post) if by.has_perm(Permission.FOLLOWUP_ANSWER, each)]
        self.followups = {f"action-{each.pk}": each for each in to_pass_on}
        people, in_office, following = {}, {}, {}
        offices = Post.objects.not_ended().filter(group__in=[office.group_id for office in self.offices.values()])
        for each in offices.select_related("user", "group"):
            in_office.setdefault((each.group_id, each.job), set()).add(each.user_id)
            if each.user.is_active and (each.accepted_at or not each.problem):
                following[each.replaces_id] = each
        colleagues = set(Post.objects.current().filter(school=post.school_id).values_list("user", flat=True))
        for name, office in self.offices.items():
            if not by.has_perm(Permission.JOB_HAND_OVER, office):
                continue  # whoever leads the school doesn't choose who runs the group
            label = f"Who takes over as {office.title}?"
            have_it, successor = in_office[office.group_id, office.job], following.get(office.pk)
            self.fields[name] = self._person(
                people,
                office.group,
                post.user,
                label,
                f"{successor.user} (already asked)" if successor else "Nobody yet",
                but=have_it,
                colleagues=colleagues if office.job in CHOSEN_FROM_MEMBERS else None,
                required=False,
            )
            if successor and successor.accepted_at:
                self.fields[name].choices = [("", f"{successor.user} (has agreed)")]
            elif successor:
                or_day = "" if successor.offered_by_id == by.pk else ", or a new last day,"
                self.fields[name].help_text = f"Choosing someone else{or_day} withdraws the invitation that was sent"
        for name, followup in self.followups.items():
            label = f"Who does “{followup.text}” instead?"
            self.fields[name] = self._person(people, followup.meeting.group, post.user, label, "Choose a person")
            if followup.due_on:
                self.fields[name].help_text = f"By {dates.day(followup.due_on)}"

    @property
    def successors(self):
        """The fields that ask who takes something over."""
        return [self[name] for name in [*self.offices, *self.followups] if name in self.fields]

    def _person(self, people, group, leaver, label, nobody, *, but=(), colleagues=None, required=True):
        """A choice of the people near `group`, who are looked up once, without `but` (their ids). With
        `colleagues`, only they and those in the group are offered, unless there are none."""
        messages = {"required": f"Choose a person: {label[:1].lower()}{label[1:]}"}
        field = PersonField(label=label, empty_label=nobody, required=required, error_messages=messages)
        if group not in people:
            field.offer_people_near(group, but=leaver)
            people[group] = list(field.queryset), field.titles, field.inside
        found, field.titles, field.inside = people[group]
        field.queryset = members.people_near(group).exclude(pk=leaver.pk)
        offered = [person for person in found if person.pk not in but]
        likely = field.inside | colleagues if colleagues is not None else set()
        field.choices = field.choices_of([person for person in offered if person.pk in likely] or offered)
        return field

    def clean_last_on(self):
        """A day that is not over: what someone did until now, they did in that role."""
        day = self.cleaned_data["last_on"]
        if not timezone.localdate() <= day <= timezone.localdate() + FURTHEST_AHEAD:
            raise ValidationError(
                "The last day must be today or later, within the next two years. If it has passed, enter today"
            )
        return day

    def clean(self):
        cleaned = super().clean()
        if cleaned.get("next_name") and cleaned.get("next_email") == "":
            self.add_error("next_email", "Enter their email address, or leave their name out for now")
        elif cleaned.get("next_email", "").lower() == self.leaver.email:
            what_to_do = "Enter the next person’s own, or invite them once support has freed this one"
            self.add_error("next_email", f"{self.leaver} signs in with this address. {what_to_do}")
        return cleaned

    @property
    def settled(self):
        """What `actions.leave` takes."""
        said, last_on = self.cleaned_data, self.cleaned_data["last_on"]
        return {
            "ends_on": _first_day_gone(last_on),
            "successors": {office: said[name] for name, office in self.offices.items() if said.get(name)},
            "owners": {followup: said[name] for name, followup in self.followups.items()},
            "next_name": said.get("next_name", ""),
            "next_email": said.get("next_email", ""),
            "note": said["note"] if "note" in self.changed_data else None,
        }


def _first_day_gone(last_on):
    """The first day without a post whose last day is `last_on`. One that ends today ends at once."""
    return last_on if last_on == timezone.localdate() else last_on + timedelta(days=1)


def next_heads(post):
    """The posts of those who will follow the head teacher of `post`, or can still accept an invitation to."""
    others = Post.objects.not_ended().beside(post).select_related("school")
    return [each for each in others if (each.is_to_come if each.accepted_at else not each.problem)]
