"""Readings of the school register's files."""

from django.conf import settings
from django.contrib.postgres.fields import ArrayField
from django.db import models
from django.db.models import Q
from django.urls import reverse
from django.utils import timezone

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission

# What the report calls its parts, what needs a person first.
HEADINGS = {
    "problem": "Rows left out because something is wrong with them",
    "gap": "Schools that wait for their successor",
    "membership": "Schools that leave a group",
    "closed": "Schools that close",
    "changed": "Changes",
    "new": "New",
    "note": "Worth a look",
    "missing": "Not in this file",
}
COUNTED = {
    "new": "New",
    "changed": "Changed",
    "closed": "Closed",
    "unchanged": "Unchanged",
    "asked": "Held by another authority, which must agree",
    "skipped": "Skipped",
    "missing": "Not in this file",
}


class ImportRunQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("authority", "started_by")

    def about_authority(self, code):
        """Runs of the authority with this `code`, and runs that read about its schools, the latest first."""
        return self.filter(Q(authority__code=code) | Q(authority_codes__contains=[code])).order_by("-pk")

    def waiting(self):
        """Runs that no worker has finished: one reads them now, or died."""
        return self.filter(state=ImportRun.State.WAITING)

    def uploaded(self):
        return self.exclude(started_by=None)

    def automatic(self):
        """Runs that nobody started on a page: those of the weekly fetch and of the server's command."""
        return self.filter(started_by=None)

    def imported(self, codes=()):
        """Files of schools that were brought in for any authority of `codes`, or for any at all."""
        done = self.filter(state=ImportRun.State.DONE, is_dry_run=False, kind=ImportRun.Kind.REGISTER)
        return done.filter(Q(authority_codes__overlap=list(codes)) | Q(authority_codes=[])) if codes else done

    def with_old_file(self, until):
        """Runs asked for before `until` whose file is still kept."""
        return self.exclude(file="").filter(asked_at__lt=until)

    def for_listing(self):
        return self.select_related("started_by", "authority").defer("report")


class ImportRun(models.Model):
    """A register file: tried out first, then brought in. It keeps what was found, line by line where something was
    wrong."""

    SCOPE = Scope(authority="authority_id")
    MAY_SEE = Permission.REGISTER_IMPORT

    class Kind(models.TextChoices):
        REGISTER = "register", "Schools (establishments)"
        LINKS = "links", "Successors and predecessors (links)"
        LIST = "list", "Plain list of schools, nurseries or colleges"

    class State(models.TextChoices):
        WAITING = "waiting", "Being read"
        DONE = "done", "Finished"
        REFUSED = "refused", "Refused"
        FAILED = "failed", "Stopped by a fault"

    authority = models.ForeignKey(
        "clusters.LocalAuthority", on_delete=models.PROTECT, null=True, blank=True, related_name="imports"
    )
    authority_codes = ArrayField(models.CharField(max_length=3), default=list, blank=True)
    kind = models.CharField(max_length=10, choices=Kind)
    state = models.CharField(max_length=10, choices=State, default=State.WAITING)
    is_dry_run = models.BooleanField(default=True)
    is_forced = models.BooleanField(default=False, help_text="Read even if the file is older than the last one")
    file = models.FileField(upload_to="register/", blank=True)
    file_name = models.CharField(max_length=255)
    file_on = models.DateField("date of the file", null=True, blank=True)
    started_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, null=True, blank=True, related_name="imports"
    )
    asked_at = models.DateTimeField(default=timezone.now)
    finished_at = models.DateTimeField(null=True, blank=True)
    counts = models.JSONField(default=dict, blank=True, help_text="{what: number of rows}")
    skipped_because = models.JSONField(default=dict, blank=True, help_text="{reason: number of rows}")
    report = models.JSONField(default=list, blank=True, help_text="Lines of {kind, line, urn, what}")
    refusal = models.CharField(max_length=500, blank=True)

    objects = ImportRunQuerySet.as_manager()

    class Meta:
        constraints = [
            models.CheckConstraint(condition=Q(kind__in=["register", "links", "list"]), name="import_kind_is_known"),
            models.CheckConstraint(
                condition=Q(state__in=["waiting", "done", "refused", "failed"]), name="import_state_is_known"
            ),
        ]

    def __str__(self):
        return f"{self.get_kind_display()}: {self.file_name}"

    def get_absolute_url(self):
        return reverse("clusters:register_run", kwargs={"pk": self.pk})

    @property
    def is_finished(self):
        return self.state != self.State.WAITING

    @property
    def is_done(self):
        return self.state == self.State.DONE

    @property
    def has_changes(self):
        """Whether it found something to change: rows, or a closed school that is still in a group."""
        is_counted = any(self.counts.get(what) for what in ("new", "changed", "closed", "asked"))
        return is_counted or any(line["kind"] == "membership" for line in self.report)

    @property
    def figures(self):
        """(label, number) for everything that was counted."""
        return [(label, self.counts[what]) for what, label in COUNTED.items() if self.counts.get(what)]

    @property
    def sections(self):
        """(heading, lines) for each part of the report."""
        lines = {}
        for line in self.report:
            lines.setdefault(line["kind"], []).append(line)
        return [
            (f"{heading} ({sum(line.get('more', 1) for line in lines[kind]):,})", lines[kind])
            for kind, heading in HEADINGS.items()
            if kind in lines
        ]
