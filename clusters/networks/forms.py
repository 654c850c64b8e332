"""Which people of a cluster's schools meet in a network of their own."""

from django import forms

from clusters.models import Group
from clusters.permissions.table import Job, job_name
from common.validators import refuse_links


class NetworkForm(forms.Form):
    """A network of everyone who has one `job` at the schools of `cluster`."""

    job = forms.ChoiceField(label="Who is the network for?")
    name = forms.CharField(
        label="Name of the network",
        required=False,
        max_length=120,
        validators=[refuse_links],
        help_text="Leave this empty for a name such as “SENCO network of North cluster”",
    )

    def __init__(self, *args, cluster, **kwargs):
        super().__init__(*args, **kwargs)
        self.cluster = cluster
        jobs = [job for job in cluster.authority.school_jobs if job not in {*cluster.seats, Job.OTHER}]
        self.fields["job"].choices = [("", "Choose a role"), *((job, job_name(job)) for job in jobs)]

    def clean(self):
        """Collect the `network`, a Group that isn't saved yet."""
        cleaned = super().clean()
        if self.errors:
            return cleaned
        name = " ".join(cleaned["name"].split()) or f"{job_name(cleaned['job'])} network of {self.cluster}"[:120]
        kind, authority = Group.Kind.NETWORK, self.cluster.authority
        self.network = Group(kind=kind, authority=authority, name=name, seats=[cleaned["job"]], managed_by=self.cluster)
        return cleaned
