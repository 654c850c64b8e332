"""The folder of uploaded files."""

import os

import pytest
from django.core.exceptions import SuspiciousFileOperation
from django.core.files.storage import default_storage


def test_a_link_in_the_folder_leads_to_nothing_outside(tmp_path, settings):
    """Whoever took over the portal's account could otherwise have root copy any file into a backup."""
    settings.MEDIA_ROOT = tmp_path / "media"
    (tmp_path / "media" / "documents").mkdir(parents=True)
    (tmp_path / "owner.env").write_text("secret")
    (tmp_path / "media" / "documents" / "paper").symlink_to(tmp_path / "owner.env")

    with pytest.raises(SuspiciousFileOperation):
        default_storage.open("documents/paper")


def test_the_folder_itself_may_be_a_link_unless_another_account_made_it(tmp_path, settings, monkeypatch):
    (tmp_path / "owner.env").write_text("secret")
    (link := tmp_path / "media").symlink_to(tmp_path)
    settings.MEDIA_ROOT = link
    assert default_storage.size("owner.env") == 6

    if os.geteuid() == 0:
        os.lchown(link, 1, 1)
    monkeypatch.setattr(os, "geteuid", lambda: 0)

    with pytest.raises(SuspiciousFileOperation):
        default_storage.delete("owner.env")
