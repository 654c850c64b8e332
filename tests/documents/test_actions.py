"""Documents keep all their versions, and tell the group's people."""

from functools import partial

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.utils import timezone

from clusters.models import HistoryLine
from documents import actions
from documents.models import Document, Version
from outbox.models import News
from tests import factories
from tests.documents.files import checked
from tests.pages import press, submit
from tests.together import at_once, overlapping


@pytest.fixture
def constitution(cast):
    """A public document of the cluster."""
    document = Document(group=cast.cluster, title="Constitution", kind="constitution", reach="public")
    return actions.add(document, checked(), by=cast.organiser)


def history(group):
    return list(HistoryLine.objects.of_group(group).order_by("pk").values_list("text", flat=True))


def test_adding_keeps_the_file_under_a_name_that_says_nothing_and_tells(cast, constitution, news_to):
    kept = constitution.versions.get()

    assert (kept.number, kept.file_name, kept.content_type) == (1, "constitution.pdf", "application/pdf")
    assert kept.file.name.startswith("documents/")
    assert "constitution" not in kept.file.name
    assert news_to(cast.member) == [
        "Constitution: Head teacher, Brook Lane added this document for North cluster",
    ]


def test_a_new_version_comes_first_and_the_others_are_kept(cast, constitution, news_to):
    actions.replace(constitution, checked("second.pdf"), seen=1, by=cast.organiser)
    actions.replace(constitution, checked("third.pdf"), seen=2, is_quiet=True, by=cast.organiser)

    assert [version.file_name for version in constitution.versions.all()] == [
        "third.pdf",
        "second.pdf",
        "constitution.pdf",
    ]
    assert all(version.file.storage.exists(version.file.name) for version in Version.objects.all())
    assert ["added version 2" in line for line in news_to(cast.member)] == [False, True]


@pytest.mark.django_db(transaction=True)
def test_of_two_new_versions_at_once_one_is_kept(cast, constitution):
    def put(name):
        return lambda: actions.replace(constitution, checked(name), seen=1, by=cast.organiser)

    outcomes = at_once(put("one.pdf"), put("other.pdf"))

    assert sum(isinstance(each, ValidationError) for each in outcomes) == 1
    assert Version.objects.count() == 2


def test_a_withdrawn_document_is_kept_and_can_be_put_back(cast, constitution):
    for _ in range(2):
        actions.withdraw(constitution, by=cast.organiser)
    assert not Document.objects.public().exists()
    assert not News.objects.exists()
    with pytest.raises(ValidationError, match="Put it back first"):
        actions.replace(constitution, checked(), seen=1, by=cast.organiser)

    for _ in range(2):
        actions.put_back(constitution, by=cast.organiser)

    assert Document.objects.public().get() == constitution
    assert history(cast.cluster)[1:] == [
        "withdrew the document “Constitution”",
        "put the document “Constitution” back",
    ]


def test_a_title_is_taken_until_its_document_is_withdrawn(cast, constitution):
    def another():
        return actions.add(Document(group=cast.cluster, title="Constitution"), checked(), by=cast.organiser)

    with pytest.raises(ValidationError, match="There is a document with this title"):
        another()
    actions.withdraw(constitution, by=cast.organiser)
    another()
    with pytest.raises(ValidationError, match="Rename or withdraw that one first"):
        actions.put_back(constitution, by=cast.organiser)


def test_the_history_says_what_changed(cast, constitution):
    constitution.title, constitution.reach = "Rules", "members"

    actions.change(constitution, seen=1, by=cast.organiser)

    assert history(cast.cluster)[-1] == "changed the document “Constitution”, now “Rules”, for members only"


def test_a_closed_group_takes_no_new_file(cast, constitution):
    cast.cluster.closed_at = timezone.now()
    cast.cluster.save()

    with pytest.raises(ValidationError, match="North cluster was closed"):
        actions.add(Document(group=cast.cluster, title="Minutes"), checked(), by=cast.organiser)
    with pytest.raises(ValidationError, match="North cluster was closed"):
        actions.replace(constitution, checked(), seen=1, by=cast.organiser)

    assert Version.objects.count() == 1


@pytest.mark.parametrize("wrong", [{"kind": "secret"}, {"reach": "nobody"}, {"withdrawn_at": "2026-11-01T09:00Z"}])
def test_the_database_keeps_no_other_kind_of_document(cast, wrong):
    with pytest.raises(IntegrityError), transaction.atomic():
        factories.document(cast.cluster, cast.organiser, **wrong)


@pytest.mark.django_db(transaction=True)
def test_a_new_title_at_the_same_moment_does_not_make_it_public_again(cast, constitution, sign_in):
    client = sign_in(cast.organiser)
    save = partial(submit, client, "documents:change", constitution.pk)

    _, refused = overlapping(partial(save, reach="members"), partial(save, title="Rules"))

    assert not Document.objects.get().is_public
    press(client, refused)
    assert Document.objects.values_list("title", "reach").get() == ("Rules", "members")


def test_members_still_hear_of_a_document_that_governors_may_no_longer_read(cast, news_to):
    document = Document(group=cast.cluster, title="Rules", kind="constitution", reach="governors")
    document = actions.add(document, checked(), by=cast.organiser)
    document.reach = "members"

    actions.change(document, seen=document.version, by=cast.organiser)

    assert [len(news_to(reader)) for reader in (cast.member, cast.governor)] == [1, 0]


def test_a_title_in_another_group_does_not_keep_a_document_from_being_put_back(cast, constitution):
    actions.withdraw(constitution, by=cast.organiser)
    actions.add(Document(group=cast.foreign_cluster, title="Constitution"), checked(), by=cast.outsider)

    actions.put_back(constitution, by=cast.organiser)

    assert Document.objects.public().get() == constitution
