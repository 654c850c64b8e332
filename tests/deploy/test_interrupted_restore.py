"""`portal restore` when Ctrl-C is pressed or the connection drops.

The command and the signals are real. The programs that need root and a server are scripts that note what they were
asked, so this shows what happens to the documents and what PostgreSQL is told, but not that it obeys."""

import os
import subprocess
import sys

import pytest
from django.conf import settings

RUN = """
import os, runpy, signal, sys
from pathlib import Path

main, server = runpy.run_path(sys.argv.pop(1))["main"], Path.cwd()
main.__globals__.update({name: server / name.lower() for name in ("RELEASES", "CURRENT", "OWNER", "DATA")})
os.getuid = lambda: 0
signal.signal(signal.SIGINT, signal.default_int_handler)  # as in a terminal, however the tests were started
signal.signal(signal.SIGHUP, signal.SIG_DFL)
main()
"""
PROGRAM = """#!/bin/sh
asked="$(basename "$0") $*"
case "$asked" in *psql*) asked="$(cat)" ;; esac
echo "$asked" >> "$ASKED"
case "$asked" in
    *"$WHILE"*) eval "$HAPPENS" ;;
    "SELECT datname"*) echo portal ;;
    "install --directory --mode"*) mkdir "$3" ;;
esac
"""
CTRL_C, CONNECTION_DROPS = "kill -INT $PPID", "kill -HUP $PPID"


@pytest.fixture
def server(tmp_path):
    """A folder with the portal's data, which have one document, and a backup."""
    programs = tmp_path / "current" / ".venv" / "bin"
    for folder in (programs, tmp_path / "data" / "media", tmp_path / "backup" / "database"):
        folder.mkdir(parents=True)
    for name in ("python", "systemctl", "runuser", "install", "chown"):
        (programs / name).write_text(PROGRAM)
        (programs / name).chmod(0o700)
    (tmp_path / "owner").write_text("DATABASE_URL=postgres://portal_owner@127.0.0.1/portal\n")
    (tmp_path / "data" / "media" / "minutes.pdf").touch()
    return tmp_path


def restore(server, *, happens, while_):
    """(its last words, what it asked of other programs) if something `happens` `while_` one of them runs."""
    path = f"{server}/current/.venv/bin:{os.defpath}"
    environment = {"PATH": path, "ASKED": str(server / "asked"), "WHILE": while_, "HAPPENS": happens}
    command = [sys.executable, "-c", RUN, settings.BASE_DIR / "deploy" / "portal", "restore", server / "backup"]
    done = subprocess.run(command, cwd=server, env=environment, capture_output=True, text=True, timeout=60, check=False)
    return done.stderr, (server / "asked").read_text().splitlines()


@pytest.mark.parametrize(
    ("happens", "while_"),
    [
        (CTRL_C, "systemctl stop"),
        (CTRL_C, "ALTER DATABASE portal RENAME"),
        (CTRL_C, "manage.py restore"),
        (f"{CONNECTION_DROPS}; exit 1", "manage.py restore"),
    ],
)
def test_the_former_data_are_put_back_and_the_portal_is_started(server, happens, while_):
    said, asked = restore(server, happens=happens, while_=while_)

    assert "Nothing was restored" in said
    assert [str(each.relative_to(server)) for each in server.glob("data/*/*")] == ["data/media/minutes.pdf"]
    assert asked[-2].endswith("RENAME TO portal")
    assert asked[-1].startswith("systemctl start")


def test_while_it_migrates_the_way_back_is_named(server):
    said, _ = restore(server, happens=CTRL_C, while_="manage.py migrate")

    (kept,) = server.glob("data/portal_until_*/minutes.pdf")
    assert f"`portal restore {kept.parent}` starts it with the data that it had" in said
