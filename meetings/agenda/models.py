"""What a meeting talks about: its items, their papers, and what schools think of them."""

from django.conf import settings
from django.db import models
from django.db.models.functions import Left
from django.utils import timezone

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common.search import searched
from documents.models import StoredFile


class AgendaItemQuerySet(ScopedQuerySet):
    def accepted(self):
        """What the meeting will talk about, in order."""
        return self.filter(position__isnull=False).order_by("position")

    def put_off(self):
        """What waits until the group's next meeting is booked, the first first."""
        return self.filter(put_off_at__isnull=False).order_by("put_off_at", "pk")

    def not_put_off(self):
        """What is accepted, in order, and then what is suggested."""
        return self.filter(put_off_at__isnull=True).order_by("position", "pk")

    def prepared(self):
        """What is accepted, and that someone brought, or added a paper or a view to."""
        has_more = models.Q(papers__isnull=False) | models.Q(views__isnull=False)
        return self.accepted().filter(models.Q(brought_by__isnull=False) | has_more)

    def not_minuted(self):
        """What was planned or suggested, and has no note, decision or action."""
        blank = models.Q(note=None) | models.Q(note__text="")
        return self.not_put_off().filter(blank, is_unplanned=False, decisions=None, followups=None)

    def next_position(self):
        """The number of an item that is put last, on the agenda of one meeting."""
        return (self.aggregate(last=models.Max("position"))["last"] or 0) + 1

    def for_listing(self):
        """What was planned, each with its papers and what schools think of it. Three queries."""
        views = models.Prefetch("views", View.objects.select_related("school", "given_by"))
        return self.filter(is_unplanned=False).select_related("brought_by").prefetch_related("papers", views)


class AgendaItem(models.Model):
    """An item has no position while it is only suggested, or when it is put off until the group's next meeting. Who may
    change the meeting may change its items; so may who brought one."""

    SCOPE = Scope(
        person="brought_by_id",
        author="meeting__booked_by_id",
        group="meeting__group_id",
        authority="meeting__group__authority_id",
        insiders_need=Permission.MEETING_VIEW,
    )
    MAY_SEE = Permission.MEETING_VIEW

    meeting = models.ForeignKey("meetings.Meeting", on_delete=models.CASCADE, related_name="agenda")
    position = models.PositiveSmallIntegerField(null=True, blank=True, editable=False)
    text = models.CharField("item", max_length=300)
    detail = models.TextField("what you want from the meeting", max_length=2000, blank=True)
    minutes = models.PositiveSmallIntegerField("how many minutes?", null=True, blank=True)
    brought_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, null=True, blank=True, related_name="+"
    )
    is_unplanned = models.BooleanField(default=False, editable=False)
    """Added while the minutes were written: only they show it."""
    put_off_at = models.DateTimeField(null=True, blank=True, editable=False)
    version = models.PositiveIntegerField(default=1, editable=False)
    words = searched("detail", title="text")

    objects = AgendaItemQuerySet.as_manager()

    class Meta:
        ordering = ["position", "pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["meeting", "position"], name="agenda_position_once", deferrable=models.Deferrable.DEFERRED
            ),
        ]

    def __str__(self):
        return self.text

    @property
    def is_accepted(self):
        """Whether the meeting will talk about it."""
        return self.position is not None


class PaperQuerySet(ScopedQuerySet):
    def unread(self):
        return self.filter(read_at__isnull=True).order_by("pk")


class PaperManager(models.Manager.from_queryset(PaperQuerySet)):
    def get_queryset(self):
        """Without what only the search needs: it can be as long as the file."""
        return super().get_queryset().defer("text", "words")


class Paper(StoredFile):
    """A file for an item of the agenda. `text` is what it says, for the search; a task reads it soon afterwards."""

    SCOPE = Scope(
        person="item__brought_by_id",
        author="item__meeting__booked_by_id",
        group="item__meeting__group_id",
        authority="item__meeting__group__authority_id",
        insiders_need=Permission.MEETING_VIEW,
    )
    MAY_SEE = Permission.MEETING_VIEW

    item = models.ForeignKey(AgendaItem, on_delete=models.CASCADE, related_name="papers")
    title = models.CharField(max_length=150)
    text = models.TextField(blank=True, editable=False)
    read_at = models.DateTimeField(null=True, blank=True, editable=False)
    words = searched(Left("text", 200_000), title="title")

    objects = PaperManager()

    class Meta:
        ordering = ["pk"]
        indexes = [models.Index(fields=["id"], name="paper_unread", condition=models.Q(read_at__isnull=True))]

    def __str__(self):
        return self.title


class View(models.Model):
    """What a school thinks of an item, such as one that can't come. It is read out, and goes into the minutes."""

    item = models.ForeignKey(AgendaItem, on_delete=models.CASCADE, related_name="views")
    school = models.ForeignKey("clusters.School", on_delete=models.PROTECT, related_name="views")
    text = models.TextField("your view", max_length=2000)
    given_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="+")
    given_at = models.DateTimeField(default=timezone.now, editable=False)

    class Meta:
        ordering = ["given_at"]
        constraints = [models.UniqueConstraint(fields=["item", "school"], name="view_once_per_school")]

    def __str__(self):
        return f"{self.school}: {self.text}"
