"""Documents in a bucket of a real S3 server: private, the same for everyone, and refused in words while it is away."""

import socket
import time

import pytest
from django.core.exceptions import ValidationError
from django.db import connection
from django.test import Client
from django.urls import reverse

from common.bucket import Bucket
from common.tasks import delete_from_bucket
from config.celery import app
from config.management.commands import backup
from documents import actions
from documents.models import Document
from meetings.agenda import actions as agenda
from meetings.agenda.pack import pack_of
from meetings.models import AgendaItem, Paper
from meetings.tasks import read_papers
from tests import factories, stalling_server
from tests.documents.files import PDF, checked
from tests.trials.field import ask

pytestmark = [pytest.mark.trial, pytest.mark.django_db]


@pytest.fixture
def storage(bucket, monkeypatch):
    for name, value in bucket.items():
        monkeypatch.setenv(name, value)
    storage = Bucket(bucket_name=bucket["MEDIA_BUCKET"])
    monkeypatch.setattr(Document.versions.rel.related_model.file.field, "storage", storage)
    return storage


def test_a_document_in_a_bucket(cast, bucket, storage):
    document = Document(group=cast.cluster, title="Constitution", kind="constitution", reach="public")
    actions.add(document, checked(), by=cast.organiser)
    version = document.versions.get()

    response = Client().get(document.get_absolute_url())

    assert b"".join(response.streaming_content) == PDF
    assert response["Content-Length"] == str(len(PDF))
    assert storage.trouble() == ""
    assert storage.sizes()[version.file.name] == len(PDF)
    port = int(bucket["AWS_ENDPOINT_URL"].rpartition(":")[2])
    assert ask(port, f"/{bucket['MEDIA_BUCKET']}/{version.file.name}")[0] == 403

    storage.delete(version.file.name)
    assert Client().get(document.get_absolute_url()).status_code == 404


def test_a_bucket_that_is_away(cast, storage, monkeypatch):
    monkeypatch.setenv("AWS_ENDPOINT_URL", "http://127.0.0.1:9")
    storage = Bucket(bucket_name="documents")

    with pytest.raises(ValidationError, match="can’t store files at the moment"):
        storage.save("documents/1.pdf", checked().content)
    assert "does not answer" in storage.trouble()


def test_a_download_says_to_try_again_while_the_bucket_is_away(cast, storage, monkeypatch):
    document = Document(group=cast.cluster, title="Constitution", kind="constitution", reach="public")
    actions.add(document, checked(), by=cast.organiser)
    monkeypatch.setenv("AWS_ENDPOINT_URL", "http://127.0.0.1:9")
    monkeypatch.setattr(Document.versions.rel.related_model.file.field, "storage", Bucket(bucket_name="documents"))

    response = Client(raise_request_exception=False).get(document.get_absolute_url())

    assert response.status_code == 503
    assert "can’t reach its files" in response.content.decode()


def test_a_paper_is_read_later_if_the_bucket_is_away(cast, storage, monkeypatch):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    agenda.add(AgendaItem(meeting=meeting, text="Budget"), paper=checked(), by=cast.organiser)
    monkeypatch.setenv("AWS_ENDPOINT_URL", "http://127.0.0.1:9")
    monkeypatch.setattr(Paper.file.field, "storage", Bucket(bucket_name="documents"))

    read_papers()

    assert Paper.objects.unread().exists()


@pytest.fixture
def paper(cast):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    return agenda.add(AgendaItem(meeting=meeting, text="Budget"), paper=checked(), by=cast.organiser).papers.get()


def bucket_at(url):
    return Bucket(bucket_name="documents", endpoint_url=url, access_key="portal", secret_key="secret")


def test_a_bucket_that_breaks_off_a_file_counts_as_away(cast, paper, sign_in, monkeypatch):
    client = sign_in(cast.organiser)
    client.raise_request_exception = False
    with stalling_server.running() as url:
        monkeypatch.setattr(Paper.file.field, "storage", bucket_at(url))
        read_papers()
        response = client.get(reverse("meetings:paper", args=[paper.pk]))

    assert (response.status_code, Paper.objects.unread().count()) == (503, 1)


@pytest.mark.django_db(transaction=True)
def test_a_paper_stays_unread_while_the_worker_waits_for_the_bucket(paper, monkeypatch):
    """The task's time limit may kill the worker then."""
    unread = []

    def look():
        unread.append(Paper.objects.unread().count())
        connection.close()

    with stalling_server.running(look) as url:
        monkeypatch.setattr(Paper.file.field, "storage", bucket_at(url))
        read_papers()

    assert unread == [1]


def test_a_pack_waits_for_the_bucket_only_once(paper, monkeypatch):
    factories.paper(paper.item, "second.pdf", PDF)
    waits = []
    with stalling_server.running(lambda: waits.append(1)) as url:
        monkeypatch.setattr(Paper.file.field, "storage", bucket_at(url))
        assert pack_of(paper.item.meeting).read().startswith(b"%PDF")

    assert len(waits) == 1


def test_a_pack_goes_on_after_a_file_that_the_bucket_refuses(paper, monkeypatch):
    factories.paper(paper.item, "second.pdf", PDF)
    fetched = []
    with stalling_server.running(lambda: fetched.append(1), refuses=[f"/documents/{paper.file.name}"]) as url:
        monkeypatch.setattr(Paper.file.field, "storage", bucket_at(url))
        pack_of(paper.item.meeting)

    assert len(fetched) == 1


def test_a_paper_is_removed_while_the_bucket_is_away(cast, paper, monkeypatch, django_capture_on_commit_callbacks):
    monkeypatch.setattr(Paper.file.field, "storage", bucket_at("http://127.0.0.1:9"))

    with django_capture_on_commit_callbacks(execute=True):
        agenda.remove_paper(Paper.objects.get(), by=cast.organiser)

    assert not Paper.objects.exists()


@pytest.mark.parametrize(("in_use", "left"), [("documents", 1), ("restored", 4)])
def test_deleting_is_tried_again_unless_the_bucket_was_replaced(monkeypatch, settings, in_use, left):
    answers = [False, False, False, True, True]
    monkeypatch.setitem(app.conf, "task_always_eager", True)
    settings.MEDIA_BUCKET = in_use
    settings.STORAGES = settings.STORAGES | {
        "default": {"BACKEND": "common.bucket.Bucket", "OPTIONS": {"bucket_name": in_use}}
    }
    with stalling_server.running(lambda: answers.pop(0)) as url:
        monkeypatch.setenv("AWS_ENDPOINT_URL", url)
        monkeypatch.setenv("AWS_ACCESS_KEY_ID", "portal")
        monkeypatch.setenv("AWS_SECRET_ACCESS_KEY", "secret")
        bucket_at(url).delete("documents/1.pdf")

    assert len(answers) == left


def test_a_file_that_is_in_use_again_is_not_deleted_later(paper, monkeypatch, settings):
    deleted = []
    settings.MEDIA_BUCKET = "documents"
    settings.STORAGES = settings.STORAGES | {
        "default": {"BACKEND": "common.bucket.Bucket", "OPTIONS": {"bucket_name": "documents"}}
    }
    with stalling_server.running(lambda: deleted.append(True) or True) as url:
        monkeypatch.setenv("AWS_ENDPOINT_URL", url)
        monkeypatch.setenv("AWS_ACCESS_KEY_ID", "portal")
        monkeypatch.setenv("AWS_SECRET_ACCESS_KEY", "secret")
        delete_from_bucket("documents", paper.file.name)

    assert not deleted


def test_readyz_does_not_wait_long_for_a_silent_bucket(monkeypatch):
    with socket.create_server(("127.0.0.1", 0)) as silent:
        monkeypatch.setenv("AWS_ENDPOINT_URL", f"http://127.0.0.1:{silent.getsockname()[1]}")
        monkeypatch.setenv("AWS_ACCESS_KEY_ID", "portal")
        monkeypatch.setenv("AWS_SECRET_ACCESS_KEY", "secret")
        began = time.monotonic()

        assert "ReadTimeoutError" in Bucket(bucket_name="documents").trouble()
        assert time.monotonic() - began < 20


def test_a_backup_fetches_a_file_again_that_broke_off(paper, monkeypatch, tmp_path):
    finishes = iter([False, True])
    with stalling_server.running(lambda: next(finishes)) as url:
        monkeypatch.setattr(backup, "default_storage", bucket_at(url))
        backup.copy_files(tmp_path / "backup", None)

    assert (tmp_path / "backup" / paper.file.name).read_bytes() == b"HalfRest"
