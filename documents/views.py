"""Pages of a group's documents, and the way every uploaded file is handed out."""

import logging
from urllib.parse import quote

from django.core.exceptions import ValidationError
from django.http import FileResponse, Http404
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.http import require_safe

from clusters.models import Group
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.guards import not_found, public, signed_in
from common.pages import form_page, next_page
from common.pagination import page_of
from documents import actions
from documents.forms import AddForm, ChangeForm, ReplaceForm
from documents.models import Document, Version

logger = logging.getLogger(__name__)

IS_PUBLIC = "This document is public. Anyone can save it without signing in."
NEW_READERS = "Someone has just changed who can read this document. Check that, then choose the file again."


def download(stored, file=None):
    """Answer with a StoredFile, or another `file` of it, to be saved, never to be shown or run in the portal's own
    name."""
    try:
        content = (file or stored.file).open()
    except FileNotFoundError as lost:
        logger.exception("The file of %s %s is not in MEDIA_ROOT", stored._meta.label, stored.pk)
        raise Http404 from lost
    response = FileResponse(content, as_attachment=True, filename=stored.file_name, content_type=stored.content_type)
    response["X-Content-Type-Options"] = "nosniff"
    response["Cache-Control"] = "private, no-store"
    response["Content-Security-Policy"] = "default-src 'none'; sandbox"
    return response


@public
@require_safe
def document(request, pk):
    """The newest version as a file. Nobody learns without signing in whether there is such a document."""
    document = Document.objects.find(pk)
    if document and document.may_be_read_by(request.user):
        return download(document.versions.first())
    return not_found(request)


@requires(Permission.DOCUMENT_MANAGE, on=Version)
def version(request, version):
    """One version as a file, also an earlier one."""
    return download(version)


@signed_in
def for_governors(request):
    """What the groups of one's schools share with governors: documents, minutes, and whole meetings."""
    context = {
        "page": page_of(Document.objects.shared_with_governor(request.user), request),
        "groups": Group.objects.read_by(request.user),
    }
    return render(request, "documents/for_governors.html", context)


@requires(Permission.DOCUMENT_VIEW, on=Group, may_see=Permission.DOCUMENT_VIEW)
def list_(request, group):
    """The documents of a group; for those who look after them also earlier versions and what was withdrawn."""
    may_manage = request.user.has_perm(Permission.DOCUMENT_MANAGE, group)
    context = {
        "group": group,
        "page": page_of(group.documents.not_withdrawn().for_listing(), request),
        "may_manage": may_manage,
        "next_query": f"?next={quote(request.get_full_path())}" if request.GET else "",
        "withdrawn": group.documents.withdrawn().for_listing() if may_manage else [],
    }
    return render(request, "documents/list.html", context)


@requires(Permission.DOCUMENT_MANAGE, on=Group, may_see=Permission.DOCUMENT_VIEW)
def add(request, group):
    """Add a document to a group."""

    def act(form):
        typed = form.cleaned_data
        actions.add(form.instance, typed["file"], is_quiet=typed["is_quiet"], by=request.user)

    return form_page(
        request,
        AddForm(request.POST or None, request.FILES or None, instance=Document(group=group)),
        act,
        title="Add a document",
        happens=["If you choose “Members and governors”, governors see it in their daily summary"],
        told=actions.who_is_told(Document(group=group)),
        in_summary=True,
        button="Add it",
        done="The document has been added.",
        adds="a document",
        back=_list(group),
        back_name="Documents",
    )


@requires(Permission.DOCUMENT_MANAGE, on=Document)
def replace(request, document):
    """Upload a new version; earlier ones are kept."""
    newest = document.versions.first()
    same_readers = request.POST.get("shown", "").endswith(document.reach)

    def act(form):
        typed = form.cleaned_data
        if newest.is_same_as(typed["file"]):
            raise ValidationError("This file is already the newest version.")
        actions.replace(document, typed["file"], seen=newest.number, is_quiet=typed["is_quiet"], by=request.user)

    return form_page(
        request,
        ReplaceForm(request.POST or None, request.FILES or None),
        act,
        title=f"Upload a new version of {document}",
        lead=f"Version {newest.number} ({newest.file_name}) is kept for those who look after the documents.",
        warnings=[IS_PUBLIC] if document.is_public else [],
        shows=(f"{newest.number} {document.reach}", actions.MEANWHILE if same_readers else NEW_READERS),
        told=actions.who_is_told(document),
        in_summary=True,
        button="Upload it",
        done="The new version has been added.",
        back=next_page(request) or _list(document.group),
        back_name="Documents",
    )


@requires(Permission.DOCUMENT_MANAGE, on=Document)
def change(request, document):
    """Change a document's title, kind or readers."""
    newest = document.versions.first()
    return form_page(
        request,
        ChangeForm(request.POST or None, instance=document),
        lambda form: actions.change(form.instance, seen=form.seen, by=request.user),
        title=f"Change {document}",
        lead=f"Nobody gets an email. If it’s public, anyone can save version {newest.number} ({newest.file_name}).",
        back=next_page(request) or _list(document.group),
        back_name="Documents",
    )


@requires(Permission.DOCUMENT_MANAGE, on=Document)
def withdraw(request, document):
    """Hide a document from its readers."""
    return form_page(
        request,
        None,
        lambda _: actions.withdraw(document, by=request.user),
        title=f"Withdraw {document}?",
        happens=[
            "Only those who look after the documents can still read it. People keep the copies they have saved",
            "You can put it back",
            "Nobody gets an email",
        ],
        button="Withdraw it",
        stops=True,
        done=f"“{document}” is withdrawn. You can put it back.",
        back=next_page(request) or _list(document.group),
        back_name="Documents",
    )


@requires(Permission.DOCUMENT_MANAGE, on=Document)
def put_back(request, document):
    """Let a withdrawn document be read again."""
    return form_page(
        request,
        None,
        lambda _: actions.put_back(document, by=request.user),
        title=f"Put {document} back?",
        happens=["The same people as before can read it", "Nobody gets an email"],
        warnings=[IS_PUBLIC] if document.reach == Document.Reach.PUBLIC else [],
        button="Put it back",
        done=f"“{document}” can be read again.",
        back=_list(document.group),
        back_name="Documents",
    )


def _list(group):
    return reverse("documents:list", args=[group.slug])
