"""A list of people to invite, and what must be asked about it."""

import re
from collections import Counter

from django import forms
from django.core.exceptions import ValidationError

from accounts.models import User
from clusters.forms import LEAVE_OUT
from clusters.lists.forms import ListForm, list_says
from clusters.lists.people import role_in
from clusters.members import why_not_in_force
from clusters.models import Post
from clusters.people.forms import NameField
from clusters.permissions.table import BOARD, SOLE, Job, job_name
from common.forms import EmailField
from common.wording import comparable, has_last_name

VACANCY = re.compile(r"\W*(vacant( post)?|vacancy|tb[acd]|n/a|unknown|to be (confirmed|appointed))\W*", re.IGNORECASE)


def _check_name(person):
    """Raises ValidationError if they'd be invited under something that can't be a name, such as "Vacant"."""
    if VACANCY.fullmatch(NameField(required=False).clean(person.name)) and person.has_email:
        raise ValidationError("That isn’t a name. If nobody has the role yet, delete that row")


class InvitationsForm(ListForm):
    """Who is invited to which role at which school."""

    field_order = ["job", "text", "file"]

    job = forms.ChoiceField(
        label="What’s their role?",
        initial=Job.HEAD,
        help_text="If your list has a column of roles, we’ll use that instead",
    )

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["job"].choices = self._jobs

    @property
    def _jobs(self):
        return [(job, job_name(job)) for job in self.authority.school_jobs]

    @property
    def usual_job(self):
        job = self.data.get("job")
        return job if job in self.authority.school_jobs else Job.HEAD

    def ask_about(self, person):
        super().ask_about(person)
        try:
            _check_name(person)
        except ValidationError as error:
            self.fields[f"name-{person.number}"] = NameField(
                label=f"What is the name of {person.email or 'this person'}?",
                help_text=f"{list_says(person.name)}. {error.messages[0]}",
                error_messages={"required": f"Enter a name in place of “{person.name}”, or delete that row"},
            )
        if not person.job:
            self.fields[f"job-{person.number}"] = forms.ChoiceField(
                label=f"What is {person.called}’s role?",
                help_text=list_says(person.said["job"]),
                choices=[("", "Choose a role"), *self._jobs, (LEAVE_OUT, "Leave them out")],
                error_messages={"required": f"Choose {person.called}’s role, or leave them out"},
            )
        if not person.has_email and not VACANCY.fullmatch(person.name):
            name = f"email-{person.number}"
            self.fields[name] = EmailField(
                label=f"What is {person.called}’s email address?",
                required=bool(person.email) and name not in self.data,  # so that a mistyped one is asked about once
                help_text=f"{list_says(person.email)}. Leave it empty to leave them out",
                error_messages={"required": f"Enter {person.called}’s email address, or continue without them"},
            )

    def others_accounts(self):
        """(name in the list, user) where an address such as head@ still belongs to someone else at that school."""
        names = {(each["place"].pk, each["email"]): each["name"] for each in self.invitations if each["name"]}
        posts = Post.objects.accepted().filter(school__in=[pk for pk, _ in names]).select_related("user")
        found = [(names.get((post.school_id, post.user.email)), post.user) for post in posts.order_by("pk")]
        return [(name, user) for name, user in dict.fromkeys(found) if name and not has_last_name(user, name)]

    def named_for_another_role(self):
        """The names under a heading such as "Chair of governors" that are invited to a different role."""
        if not (role := role_in(self.name_heading)):
            return []
        fitting = BOARD if role == Job.GOVERNOR else {role}
        return sorted({each["name"] for each in self.invitations if each["name"] and each["job"] not in fitting})

    def _sort_out(self, found, posts):
        """Split `found`, {(school, job, email): name}, into `invitations` and those who have one of `posts` already.
        An invitation that can no longer be accepted is among the first, and its post is in `to_resend`."""
        taken = {(post.school, post.job, post.user.email): post for post in posts}
        self.invitations, self.known, self.to_resend = [], [], {}
        for key, name in found.items():
            (school, job, email), post = key, taken.get(key)
            if post and (why := _why_left_out(post, name)):
                self.same_address.append(why)
            elif post and not _needs_sending_again(post):
                self.known.append(name or email)
            else:
                self.invitations.append({"place": school, "job": job, "email": email, "name": name})
                if post:
                    self.to_resend[key] = post

    def clean(self):
        """Collect the `invitations`, who is `left_out`, who is `known` to have the role or be invited already, the
        schools where it is `filled` by someone else, and who else is `invited` to it. `same_address` has a sentence
        for each person whose address an earlier row has, or someone else's account."""
        cleaned, found, self.left_out, self.same_address = super().clean(), {}, [], []
        for person in self.people:
            school = self.school_of(person)
            email = cleaned.get(f"email-{person.number}", person.email if person.has_email else "")
            job = person.job or cleaned.get(f"job-{person.number}")
            if not school or not email or job in (None, LEAVE_OUT):
                self.left_out.append(person.called)
                continue
            key = school, job, User.objects.normalize_email(email)
            name = cleaned.get(f"name-{person.number}", person.name)
            if name and found.get(key) and comparable(found[key]) != comparable(name):
                self.same_address.append(f"{name} has the same address as {found[key]}, so is left out")
            else:
                found[key] = name or found.get(key, "")
        posts = Post.objects.not_ended().filter(school__in=[school for school, *_ in found])
        posts = list(posts.select_related("school", "user").prefetch_related("offered_by").order_by("pk"))
        self._sort_out(found, posts)
        sole = Counter((each["place"], each["job"]) for each in self.invitations if each["job"] in SOLE)
        others = [post for post in posts if (post.school, post.job) in sole and post not in self.to_resend.values()]
        self.filled = sorted({str(post.school) for post in others if post.accepted_at})
        self.invited = sorted(f"{post.user.email} ({post.school})" for post in others if not post.accepted_at)
        emails = {each["email"] for each in self.invitations}
        self.no_role = [each.called for each in self.people if each.said.get("job") == "" and each.email in emails]
        self.doubled = sorted({str(school) for (school, _), times in sole.items() if times > 1})
        if not self.invitations and not self.errors:
            known = "Everyone in the list has already joined or been invited. Invite them again on their school’s page"
            if self.left_out or self.known or not self.same_address:
                self.add_error(None, "Nobody is left to invite. Check what each column is" if self.left_out else known)
            for sentence in self.same_address:
                self.add_error(None, sentence)
        return cleaned


def _why_left_out(post, name):
    """A sentence if the account of `post` is closed, or isn't that of `name`, as when head@ has passed on. Otherwise
    empty."""
    holder, email = post.user if post.accepted_at else post, post.user.email
    if post.user.has_joined and not post.user.is_active:
        return f"The account of {email} is closed, so it’s left out. Ask support to open it, or to free the address"
    if not (name and holder.name) or has_last_name(holder, name):
        return ""
    if post.accepted_at:
        return f"{holder.name} signs in with {email}, so {name} is left out"
    return f"{holder.name} was invited at {email}, so {name} is left out. Withdraw that on the school’s page first"


def _needs_sending_again(post):
    """Whether its invitation can no longer be accepted, although a new one could."""
    return not post.accepted_at and (post.has_expired or bool(why_not_in_force(post)))
