"""An upload for which there is no room leaves nothing behind, and the next one works again once there is."""

import subprocess

import pytest
from django.db import DatabaseError
from django.urls import reverse

from documents.models import Document, Version
from tests.documents.files import PDF, checked, upload
from tests.pages import send, text


@pytest.fixture
def small_disk(tmp_path, settings):
    """A disk of 4 MB for uploaded files."""
    disk = ["mount", "-t", "tmpfs", "-o", "size=4m", "tmpfs", str(tmp_path)]
    if subprocess.run(disk, capture_output=True, check=False).returncode:
        pytest.skip("Only root can make a small disk.")
    settings.MEDIA_ROOT = tmp_path
    yield tmp_path
    subprocess.run(["umount", str(tmp_path)], check=True)


def files(folder):
    return [file.name for file in folder.rglob("*") if file.is_file()]


@pytest.mark.parametrize("megabytes", [2, 3], ids=["in memory", "in a temporary file"])
def test_a_full_disk_is_explained_and_does_not_stay_full(cast, sign_in, small_disk, megabytes, client):
    organiser, page = sign_in(cast.organiser), reverse("documents:add", args=[cast.cluster.slug])
    filling = small_disk / "filling"
    filling.write_bytes(bytes(3_500_000))
    typed = {"title": "Constitution", "kind": "constitution", "reach": "public"}

    refused = text(send(organiser, page, file=upload(content=PDF + bytes(megabytes * 1_000_000)), **typed))

    assert "can’t store files at the moment" in refused
    assert files(small_disk) == ["filling"]
    assert not Document.objects.exists()
    assert "left for files" in client.get("/readyz").json()["files"]

    filling.unlink()
    send(organiser, page, file=upload(content=PDF + bytes(megabytes * 1_000_000)), **typed)

    assert Version.objects.get().size > megabytes * 1_000_000


def test_a_file_whose_row_the_database_refuses_is_not_kept(cast, tmp_path, settings):
    settings.MEDIA_ROOT = tmp_path

    with pytest.raises(DatabaseError):
        Version.store(checked(), by=cast.organiser, document=Document(pk=1), number=-1)

    assert files(tmp_path) == []
