"""Files that people upload, and the documents of a group in all their versions."""

import uuid

from django.conf import settings
from django.db import DatabaseError, models
from django.db.models import Case, Prefetch, Q, When
from django.urls import reverse
from django.utils import timezone

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from common.search import searched
from documents import uploads


def stored_name(stored, _):
    """A name on the disk that says nothing, with the ending that the file was checked for."""
    return f"documents/{uuid.uuid4().hex}.{uploads.ending_of(stored.file_name)}"


class StoredFile(models.Model):
    """A file that someone uploaded. What files belong to has a model of its own for them:

        class Paper(StoredFile):
            item = models.ForeignKey("meetings.AgendaItem", on_delete=models.CASCADE, related_name="papers")

    A form takes it with `documents.forms.UploadField`, an action keeps it with `Paper.store(upload, by=by, item=item)`,
    and the view that says who can read it answers with `documents.views.download(paper)`.
    """

    file = models.FileField(upload_to=stored_name)
    file_name = models.CharField(max_length=120, help_text="As people see it when they save it")
    content_type = models.CharField(max_length=100)
    size = models.PositiveIntegerField(help_text="Bytes")
    uploaded_by = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.PROTECT, related_name="+")
    uploaded_at = models.DateTimeField(default=timezone.now, editable=False)

    class Meta:
        abstract = True

    @classmethod
    def store(cls, upload, *, by, **belongs_to):
        """Keep a checked upload. Call it last in an action: if the transaction fails afterwards, the file stays on the
        disk. Raises ValidationError where there is no room for it."""
        stored = cls(
            file=upload.content,
            file_name=upload.name,
            content_type=upload.content_type,
            size=upload.content.size,
            uploaded_by=by,
            **belongs_to,
        )
        try:
            stored.save(force_insert=True)
        except DatabaseError:
            stored.file.storage.delete(stored.file.name)
            raise
        return stored

    def is_same_as(self, upload):
        """Whether a checked upload has the same name and content. After Back, a browser still has the file chosen."""
        if (self.file_name, self.size) != (upload.name, upload.content.size):
            return False
        try:
            with self.file.open() as file:
                return file.read() == b"".join(upload.content.chunks())
        except FileNotFoundError:  # so that a lost file can be uploaded again
            return False

    @property
    def kind(self):
        """ "PDF", as people know it."""
        return uploads.ending_of(self.file_name).upper()


class DocumentQuerySet(ScopedQuerySet):
    def locked(self, document):
        """`document` as it is now, locked until the transaction ends."""
        return self.select_related("group").select_for_update(no_key=True, of=["self"]).get(pk=document.pk)

    def find(self, pk):
        """The document with this number; None where there is none."""
        return self.for_guard().filter(pk=pk).first()

    def not_withdrawn(self):
        return self.filter(withdrawn_at__isnull=True)

    def withdrawn(self):
        return self.filter(withdrawn_at__isnull=False)

    def shared_with_governor(self, user):
        """What groups let `user` read as a governor of one of their schools, the latest first."""
        shared = self.not_withdrawn().exclude(reach=Document.Reach.MEMBERS)
        shared = shared.where(user, may=Permission.DOCUMENT_VIEW_AS_GOVERNOR).select_related("group")
        return shared.for_listing().order_by("-pk")

    def public(self):
        """What everyone may read."""
        return self.not_withdrawn().filter(reach=Document.Reach.PUBLIC)

    def for_listing(self):
        """By kind and title, each with its versions. The latest minutes come first: their titles begin alike."""
        versions = Prefetch("versions", Version.objects.select_related("uploaded_by"))
        latest = Case(When(kind=Document.Kind.MINUTES, then="pk")).desc()
        return self.prefetch_related(versions).order_by("kind", latest, "title", "pk")

    def latest(self):
        """The five that were added last."""
        return self.not_withdrawn().for_listing().order_by("-pk")[:5]


class Document(models.Model):
    """Something that a group keeps for its people or for everyone. Its newest version comes first in `versions`. Once
    it is withdrawn, only those who look after the group's documents can read it."""

    SCOPE = Scope(group="group_id", authority="group__authority_id")
    MAY_SEE = Permission.DOCUMENT_VIEW

    class Kind(models.TextChoices):
        CONSTITUTION = "constitution", "Constitution"
        GROUPING = "grouping", "Clusters and schools"
        MINUTES = "minutes", "Minutes"
        OTHER = "other", "Other document"

    class Reach(models.TextChoices):
        MEMBERS = "members", "Members only"
        GOVERNORS = "governors", "Members and governors"
        PUBLIC = "public", "Everyone"

    group = models.ForeignKey("clusters.Group", on_delete=models.CASCADE, related_name="documents")
    title = models.CharField(max_length=150)
    kind = models.CharField("what it is", max_length=12, choices=Kind, default=Kind.OTHER)
    reach = models.CharField("who can read it", max_length=10, choices=Reach, default=Reach.MEMBERS)
    withdrawn_at = models.DateTimeField(null=True, blank=True, editable=False)
    withdrawn_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, null=True, blank=True, editable=False, related_name="+"
    )
    version = models.PositiveIntegerField(default=1, db_default=1, editable=False)
    """Counts changes to the title, kind and readers, for common.editing. Its files are `versions`."""
    words = searched(title="title")

    objects = DocumentQuerySet.as_manager()

    class Meta:
        constraints = [
            models.CheckConstraint(
                condition=Q(kind__in=["constitution", "grouping", "minutes", "other"]), name="document_kind_is_known"
            ),
            models.CheckConstraint(
                condition=Q(reach__in=["members", "governors", "public"]), name="document_reach_is_known"
            ),
            models.CheckConstraint(
                condition=Q(withdrawn_at__isnull=True, withdrawn_by__isnull=True)
                | Q(withdrawn_at__isnull=False, withdrawn_by__isnull=False),
                name="document_is_withdrawn_by_somebody",
            ),
            models.UniqueConstraint(
                fields=["group", "title"],
                condition=Q(withdrawn_at__isnull=True),
                name="document_title_once_per_group",
                violation_error_code="title",
                violation_error_message="There is a document with this title. Choose another title, or upload the file "
                "as a new version of it.",
            ),
        ]

    def __str__(self):
        return self.title

    def get_absolute_url(self):
        """Where the newest version can be downloaded."""
        return reverse("documents:document", kwargs={"pk": self.pk})

    @property
    def is_public(self):
        """Whether everyone may read it now."""
        return self.reach == self.Reach.PUBLIC and self.withdrawn_at is None

    @property
    def is_for_governors(self):
        """Whether the governors of the group's schools may read it now."""
        return self.reach == self.Reach.GOVERNORS and self.withdrawn_at is None

    def may_be_read_by(self, user):
        if self.is_for_governors and user.has_perm(Permission.DOCUMENT_VIEW_AS_GOVERNOR, self):
            return True
        needed = Permission.DOCUMENT_MANAGE if self.withdrawn_at else Permission.DOCUMENT_VIEW
        return self.is_public or user.has_perm(needed, self)


class Version(StoredFile):
    """One file of a document. Versions are numbered from 1 and kept when a newer one comes."""

    SCOPE = Scope(group="document__group_id", authority="document__group__authority_id")
    MAY_SEE = Permission.DOCUMENT_VIEW

    document = models.ForeignKey(Document, on_delete=models.CASCADE, related_name="versions")
    number = models.PositiveIntegerField()

    objects = ScopedQuerySet.as_manager()

    class Meta:
        ordering = ["-number"]
        constraints = [
            models.UniqueConstraint(fields=["document", "number"], name="version_number_once_per_document"),
        ]

    def __str__(self):
        return f"{self.document}, version {self.number}"

    def get_absolute_url(self):
        return reverse("documents:version", kwargs={"pk": self.pk})
