"""The command that installs, upgrades and restores a portal: what it refuses before it changes anything."""

import re
from importlib.machinery import SourceFileLoader
from importlib.util import module_from_spec, spec_from_loader
from unittest.mock import Mock

import pytest
from django.conf import settings


@pytest.fixture(scope="module")
def portal():
    loader = SourceFileLoader("portal", str(settings.BASE_DIR / "deploy" / "portal"))
    loader.exec_module(module := module_from_spec(spec_from_loader("portal", loader)))
    return module


def test_a_mistyped_backup_stops_nothing(portal, tmp_path):
    with pytest.raises(portal.Refused, match="is no backup"):
        portal.restore(tmp_path / "portal-2027-01-14")


def test_an_image_holds_neither_settings_nor_backups():
    """compose.yaml keeps them in deploy/, which the image is made from."""
    left_out = (settings.BASE_DIR / ".dockerignore").read_text().splitlines()

    assert {"deploy/.env", "deploy/portal.env", "deploy/backups"} <= {*left_out}


@pytest.mark.parametrize("feature", ["profiles:", "condition:", ":?}", "unless-stopped"])
def test_the_containers_need_nothing_that_podman_in_debian_12_ignores(feature):
    """It would start every job at once, take the name of a password for the password, and stay down after a reboot."""
    assert feature not in (settings.BASE_DIR / "deploy" / "compose.yaml").read_text()


def test_after_a_release_from_a_file_the_next_one_is_asked_for_as_a_file(portal, tmp_path, monkeypatch):
    for name in ("RELEASES", "CURRENT", "PREVIOUS"):
        monkeypatch.setattr(portal, name, tmp_path / name)

    with pytest.raises(portal.Refused, match="came from a file"):
        portal.fetch("9.0.0")


@pytest.mark.parametrize("typed", ["", ".", "..", "...tar.gz"])
def test_an_upgrade_without_the_name_of_a_release_deletes_nothing(portal, tmp_path, monkeypatch, typed):
    running = tmp_path / "releases" / "1.0.0"
    (running / ".git").mkdir(parents=True)
    for name, path in {"RELEASES": running.parent, "CURRENT": running, "PREVIOUS": running}.items():
        monkeypatch.setattr(portal, name, path)

    with pytest.raises(portal.Refused, match="Name a release"):
        portal.fetch(typed)

    assert running.exists()


def test_upgrading_to_the_release_that_one_went_back_from_says_which_one_runs(portal, tmp_path, monkeypatch):
    for name, path in {"RELEASES": tmp_path, "CURRENT": tmp_path / "1.0.0", "PREVIOUS": tmp_path / "1.1.0"}.items():
        monkeypatch.setattr(portal, name, path)

    with pytest.raises(portal.Refused, match=r"runs 1\.0\.0\. `portal back` changes to 1\.1\.0 again"):
        portal.fetch("1.1.0")


def test_a_new_installation_makes_up_a_password_for_redis(portal, tmp_path, monkeypatch):
    for name in ("SETTINGS", "OWNER"):
        monkeypatch.setattr(portal, name, tmp_path / name)

    portal.write_settings(settings.BASE_DIR, "portal.example.org")

    assert re.fullmatch(r"redis://:[0-9a-f]{48}@127\.0\.0\.1:6379/0", portal.setting("REDIS_URL", portal.SETTINGS))


@pytest.mark.parametrize("lacks_tables", [True, False])
def test_going_back_migrates_only_if_that_release_lacks_tables(portal, tmp_path, monkeypatch, lacks_tables):
    migrated = []
    monkeypatch.setattr(portal, "PREVIOUS", tmp_path)
    monkeypatch.setattr(portal, "manage", Mock(side_effect=portal.Refused if lacks_tables else None))
    monkeypatch.setattr(portal, "migrate", migrated.append)
    monkeypatch.setattr(portal, "switch_to", Mock())

    portal.back()

    assert migrated == [tmp_path] * lacks_tables
