"""The pages of a group's documents, and who gets which file."""

import pytest
from django.urls import reverse

from common.pagination import ROWS
from documents import actions
from documents.models import Document
from tests import factories
from tests.documents.files import EXE, PDF, checked, upload
from tests.pages import follow, pages_in, press, queries, send, text


@pytest.fixture
def documents(cast):
    """The page with the documents of the cluster."""
    return reverse("documents:list", args=[cast.cluster.slug])


@pytest.fixture
def organiser(cast, sign_in):
    return sign_in(cast.organiser)


page = pages_in("documents")


def content(response):
    return b"".join(response.streaming_content)


def add(client, documents, file, **typed):
    typed = {"title": "Constitution", "kind": "constitution", "reach": "public", **typed}
    return text(send(client, f"{documents}new/", file=file, **typed))


def test_a_document_is_added_and_anyone_saves_it(cast, organiser, documents, client, told):
    assert "1 other person sees this in their daily summary" in text(organiser.get(f"{documents}new/"))

    assert "Constitution (PDF" in add(organiser, documents, upload())

    response = client.get(Document.objects.get().get_absolute_url())
    assert content(response) == PDF
    assert response["Content-Type"] == "application/pdf"
    assert response["Content-Disposition"] == 'attachment; filename="constitution.pdf"'
    assert response["X-Content-Type-Options"] == "nosniff"
    assert "sandbox" in response["Content-Security-Policy"]
    assert response["Cache-Control"] == "private, no-store"
    assert told().keys() == {cast.member.email}


def test_it_can_be_added_without_telling_anyone(organiser, documents, told):
    add(organiser, documents, upload(), is_quiet="on")

    assert Document.objects.exists()
    assert told() == {}


def test_what_is_wrong_is_said_beside_the_field(organiser, documents):
    disguised = add(organiser, documents, upload(content=EXE))
    add(organiser, documents, upload())
    taken = add(organiser, documents, upload())

    assert "name ends in .pdf, but it is not a PDF file" in disguised
    assert 'href="#id_file"' in disguised
    assert "There is a document with this title" in taken
    assert 'href="#id_title"' in taken


def test_nobody_from_outside_learns_which_other_documents_exist(cast, client, sign_in):
    document = factories.document(cast.cluster, cast.organiser)

    for pk in (document.pk, document.pk + 1):
        address = reverse("documents:document", args=[pk])
        assert client.get(address).url == f"/account/login/?next={address}"
        assert sign_in(cast.outsider).get(address).status_code == 404
    assert sign_in(cast.member).get(document.get_absolute_url()).status_code == 200


def test_the_papers_of_governors_are_not_for_the_head_teachers_of_their_schools(cast, sign_in):
    document = factories.document(cast.governors, cast.officer)

    people = (cast.governor, cast.officer, cast.member)
    assert [sign_in(person).get(document.get_absolute_url()).status_code for person in people] == [200, 200, 404]


def test_no_address_leads_to_the_file_itself(cast, organiser):
    name = factories.document(cast.cluster, cast.organiser).versions.get().file.name

    assert [organiser.get(f"/{folder}{name}").status_code for folder in ("", "media/", "static/")] == [404] * 3


def test_a_file_that_was_lost_is_no_page_and_is_written_down(cast, organiser, caplog):
    document = factories.document(cast.cluster, cast.organiser)
    kept = document.versions.get()
    kept.file.storage.delete(kept.file.name)

    assert organiser.get(document.get_absolute_url()).status_code == 404
    assert f"The file of documents.Version {kept.pk} is not in MEDIA_ROOT" in caplog.text


def test_a_withdrawn_document_is_for_those_who_look_after_them(cast, client, sign_in, organiser, documents):
    document = factories.document(cast.cluster, cast.organiser, title="Rules", reach="public")
    address = document.get_absolute_url()

    send(organiser, page("withdraw", document))
    assert client.get(address).status_code == 302
    assert sign_in(cast.member).get(address).status_code == 404
    assert organiser.get(address).status_code == 200
    assert "Rules" not in text(sign_in(cast.member).get(documents))
    assert page("put_back", document) in text(organiser.get(documents))

    send(organiser, page("put_back", document))
    assert client.get(address).status_code == 200


def test_a_new_version_is_what_readers_get_and_the_organiser_can_read_the_first(cast, organiser, sign_in):
    document = factories.document(cast.cluster, cast.organiser, reach="public")
    first = document.versions.get().get_absolute_url()

    send(organiser, page("replace", document), file=upload())

    assert content(organiser.get(document.get_absolute_url())) == PDF
    assert content(organiser.get(first)) == b"Minutes"
    assert sign_in(cast.member).get(first).status_code == 403


def test_the_same_file_again_is_no_new_version(cast, organiser):
    document = factories.document(cast.cluster, cast.organiser)
    send(organiser, page("replace", document), file=upload())

    refused = send(organiser, page("replace", document), file=upload())

    assert "This file is already the newest version." in text(refused)
    assert document.versions.count() == 2


def test_a_file_that_the_store_has_lost_can_be_uploaded_again(cast, organiser):
    document = factories.document(cast.cluster, cast.organiser)
    send(organiser, page("replace", document), file=upload())
    lost = document.versions.first().file
    lost.storage.delete(lost.name)

    send(organiser, page("replace", document), file=upload())

    assert content(organiser.get(document.get_absolute_url())) == PDF


def test_who_had_not_seen_the_newest_version_replaces_nothing(cast, organiser):
    document = factories.document(cast.cluster, cast.organiser)
    opened = organiser.get(page("replace", document))
    actions.replace(document, checked("theirs.pdf"), seen=1, by=cast.organiser)

    refused = press(organiser, opened, file=upload())

    assert "Someone added a newer version while you had this page open." in text(refused)
    assert document.versions.count() == 2
    press(organiser, refused, file=upload())
    assert document.versions.count() == 3


def test_title_kind_and_readers_can_be_changed(cast, organiser):
    document = factories.document(cast.cluster, cast.organiser)

    send(organiser, page("change", document), title="Rules", kind="other", reach="public")

    document.refresh_from_db()
    assert (document.title, document.kind, document.reach) == ("Rules", "other", "public")


def test_a_page_that_was_open_does_not_make_a_document_public_again(cast, organiser):
    document = factories.document(cast.cluster, cast.organiser)
    send(organiser, page("change", document), title="Rules", kind="other", reach="public")
    opened = organiser.get(page("change", document))
    send(organiser, page("change", document), title="Rules", kind="other", reach="members")

    press(organiser, opened, title="Our rules")

    document.refresh_from_db()
    assert (document.title, document.reach) == ("Our rules", "members")


@pytest.mark.parametrize("rows", [1, 5])
def test_the_pages_take_few_queries(cast, organiser, documents, rows):
    for number in range(rows):
        document = factories.document(cast.cluster, cast.organiser, title=f"Paper {number}")
        actions.replace(document, checked(), seen=1, is_quiet=True, by=cast.organiser)

    assert queries(organiser, documents) == 6
    assert queries(organiser, f"{documents}new/") == 4
    assert [queries(organiser, page(name, document)) for name in ("replace", "change", "document")] == [5, 4, 4]


def test_a_new_version_is_not_uploaded_unasked_to_a_document_that_has_just_become_public(cast, organiser):
    document = factories.document(cast.cluster, cast.organiser)
    Document.objects.update(reach="members")
    form = organiser.get(page("replace", document))
    assert "This document is public" not in text(form)
    Document.objects.update(reach="public")

    again = text(press(organiser, form, file=upload()))

    assert "Someone has just changed who can read this document" in again
    assert "This document is public" in again
    assert document.versions.count() == 1


def test_the_latest_minutes_come_first_and_other_documents_by_title(cast):
    for title, kind in (("Friday", "minutes"), ("Monday", "minutes"), ("Alpha", "other"), ("Beta", "other")):
        Document.objects.create(group=cast.cluster, title=title, kind=kind)

    assert [str(each) for each in Document.objects.for_listing()] == ["Monday", "Friday", "Alpha", "Beta"]


@pytest.mark.parametrize("link", ["Change<", "Withdraw<"])
def test_the_second_page_is_where_one_comes_back_to(cast, organiser, documents, link):
    for number in range(ROWS + 2):
        actions.add(Document(group=cast.cluster, title=f"Paper {number}", kind="other"), checked(), by=cast.organiser)
    second = f"{documents}?page=2"

    done = press(organiser, follow(organiser, organiser.get(second), link))

    assert done.redirect_chain == [(second, 302)]
