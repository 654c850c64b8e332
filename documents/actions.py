"""Add documents to a group, replace, change and withdraw them, and put withdrawn ones back."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history, members
from clusters.models import Group
from common import constraints, editing
from documents.models import Document, Version
from outbox import actions as outbox

MEANWHILE = "Someone added a newer version while you had this page open. Read it, then choose your file again."


@transaction.atomic
def add(document, upload, *, is_quiet=False, by):
    """Add `document` with the checked `upload` as its first version, and tell the group's people unless `is_quiet`.

    Raises ValidationError for a title that is taken, and in a closed group.
    """
    Group.objects.lock_open(document.group)
    constraints.save(document)
    return _add_version(document, upload, number=1, is_quiet=is_quiet, by=by).document


@transaction.atomic
def replace(document, upload, *, seen, is_quiet=False, by):
    """Make the checked `upload` the version after number `seen`, the newest that `by` knew of; earlier ones are kept.

    Raises ValidationError where someone was faster, for a withdrawn document, and in a closed group.
    """
    Group.objects.lock_open(document.group)
    document = Document.objects.locked(document)
    if document.withdrawn_at:
        raise ValidationError("This document is withdrawn. Put it back first.")
    if document.versions.first().number != seen:
        raise ValidationError(MEANWHILE)
    return _add_version(document, upload, number=seen + 1, is_quiet=is_quiet, by=by)


@transaction.atomic
def change(document, *, seen, by):
    """Save the title, kind and readers that `document` carries. Raises ValidationError for a title that is taken, and
    editing.Overtaken if they were changed after version `seen`."""
    before = editing.claim(document, seen=seen)
    constraints.save(document, update_fields=["title", "kind", "reach", "version"])
    changes = [f"changed the document “{before}”"]
    if before.title != document.title:
        changes.append(f"now “{document}”")
        outbox.retitle(about=document)
    if before.reach != document.reach:
        changes.append(f"for {document.get_reach_display().lower()}")
        if document.reach == Document.Reach.MEMBERS:
            outbox.take_back_all(about=document, but=who_is_told(document))  # governors would read its title
    _record(", ".join(changes), document, by=by)


@transaction.atomic
def withdraw(document, *, by):
    """Keep `document` and its versions for those who look after the group's documents alone."""
    document = Document.objects.locked(document)
    if document.withdrawn_at:
        return  # a second press
    document.withdrawn_at, document.withdrawn_by = timezone.now(), by
    document.save(update_fields=["withdrawn_at", "withdrawn_by"])
    outbox.withdraw(about=document)
    _record(f"withdrew the document “{document}”", document, by=by)


@transaction.atomic
def put_back(document, *, by):
    """Let a withdrawn `document` be read again. Raises ValidationError where another has taken its title."""
    document = Document.objects.locked(document)
    if not document.withdrawn_at:
        return  # a second press
    if document.group.documents.not_withdrawn().filter(title=document.title).exists():
        raise ValidationError("Another document has this title now. Rename or withdraw that one first.")
    document.withdrawn_at = document.withdrawn_by = None
    constraints.save(document, update_fields=["withdrawn_at", "withdrawn_by"])
    _record(f"put the document “{document}” back", document, by=by)


def who_is_told(document):
    """Who reads of a new version in their daily summary: the group's people, and governors if it is for them too."""
    governors = members.governors_near(document.group) if document.is_for_governors else []
    return list(dict.fromkeys([*members.who_is_told(document.group), *governors]))


def _add_version(document, upload, *, number, is_quiet, by):
    what = "this document" if number == 1 else f"version {number}"
    _record(f"added “{document}”" if number == 1 else f"added version {number} of “{document}”", document, by=by)
    if not is_quiet:
        outbox.tell(f"{by} added {what} for {document.group}", to=who_is_told(document), about=document, by=by)
    return Version.store(upload, by=by, document=document, number=number)


def _record(text, document, *, by):
    history.record(text, by=by, group=document.group, about=document)
