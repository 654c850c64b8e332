"""`portal restore`, a build and a change of release, when Ctrl-C is pressed or the connection drops.

The command and the signals are real. The programs that need root and a server are scripts that note what they were
asked, so this shows what happens to the documents and what PostgreSQL is told, but not that it obeys."""

import os
import subprocess
import sys

import pytest
from django.conf import settings

PORTAL = settings.BASE_DIR / "deploy" / "portal"
RUN = """
import os, runpy, signal, sys
from pathlib import Path

main, server = runpy.run_path(sys.argv.pop(1))["main"], Path.cwd()
main.__globals__.update({name: server / name.lower() for name in ("RELEASES", "CURRENT", "OWNER", "DATA")})
main.__globals__["setting"].__defaults__ = (server / "owner",)
os.getuid = lambda: 0
signal.signal(signal.SIGINT, signal.default_int_handler)  # as in a terminal, however the tests were started
signal.signal(signal.SIGHUP, signal.SIG_DFL)
main()
"""
BUILD = """
import runpy, signal, sys

signal.signal(signal.SIGINT, signal.default_int_handler)
build = "trap 'touch stopped; exit' INT; sleep 1; kill -INT $PPID; for _ in $(seq 100); do sleep .1; done"
runpy.run_path(sys.argv[1])["run_apart"]("sh", "-c", build, cwd=".")
"""
SWITCH = """
import runpy, signal, sys
from pathlib import Path

signal.signal(signal.SIGINT, signal.default_int_handler)
switch_to = runpy.run_path(sys.argv[1])["switch_to"]
switch_to.__globals__.update(point=print, look_at=print)
switch_to(Path("new"))
"""
PROGRAM = """#!/bin/sh
asked="$(basename "$0") $*"
case "$asked" in *psql*) asked="$(cat)" ;; esac
echo "$asked" >> "$ASKED"
case "$asked" in
    "SELECT datname"*) echo portal ;;
    "install --directory --mode"*) mkdir "$3" ;;
    *"manage.py restore"*) touch ../data/media/restored.pdf ;;
esac
case "$asked" in *"$WHILE"*) eval "$HAPPENS" ;; esac
case "$asked" in "systemctl start"*) [ -z "$DOES_NOT_START" ] ;; esac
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


def restore(server, backup="backup", **interruption):
    return interrupt(server, RUN, "restore", server / backup, **interruption)


def interrupt(server, script, *arguments, happens, while_, **environment):
    """(what it says, what it asked of other programs) if something `happens` `while_` one of them runs."""
    path = f"{server}/current/.venv/bin:{os.defpath}"
    environment |= {"PATH": path, "ASKED": str(server / "asked"), "WHILE": while_, "HAPPENS": happens}
    command = [sys.executable, "-c", script, PORTAL, *arguments]
    done = subprocess.run(command, cwd=server, env=environment, capture_output=True, text=True, timeout=60, check=False)
    return done.stdout + done.stderr, (server / "asked").read_text().splitlines()


def documents(server):
    return {str(each.relative_to(server / "data")) for each in server.glob("data/*/*")}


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
    assert documents(server) == {"media/minutes.pdf"}
    assert asked[-4].startswith("DROP DATABASE")
    assert asked[-2].endswith("RENAME TO portal")
    assert asked[-1].startswith("systemctl start")


def test_while_it_migrates_the_way_back_is_named(server):
    said, _ = restore(server, happens=CTRL_C, while_="manage.py migrate")

    (kept,) = server.glob("data/portal_until_*/minutes.pdf")
    assert f"`portal restore {kept.parent}` starts it with the data that it had" in said


def test_the_portal_is_started_again_if_its_database_cannot_be_put_aside(server):
    said, asked = restore(server, happens="exit 1", while_="ALTER DATABASE portal RENAME")

    assert "Nothing was restored" in said
    assert documents(server) == {"media/minutes.pdf"}
    assert asked[-1].startswith("systemctl start")


def test_a_failed_return_to_what_was_put_aside_deletes_nothing(server):
    (aside := server / "data" / "portal_until_1").mkdir()
    (aside / "agenda.pdf").touch()

    _, asked = restore(server, aside, happens="exit 1", while_="portal_until_1 RENAME")

    assert documents(server) == {"media/minutes.pdf", "portal_until_1/agenda.pdf"}
    assert not any("DROP" in each for each in asked)


def test_it_goes_on_without_the_connection_and_names_the_way_back_even_if_the_portal_does_not_start(server):
    said, _ = restore(server, happens=CONNECTION_DROPS, while_="manage.py restore", DOES_NOT_START="yes")

    (kept,) = server.glob("data/portal_until_*/minutes.pdf")
    assert "media/restored.pdf" in documents(server)
    assert f"`portal restore {kept.parent}` returns to it" in said
    assert "Emails are on hold" in said


def test_ctrl_c_reaches_a_build_in_its_own_session(tmp_path):
    subprocess.run([sys.executable, "-c", BUILD, PORTAL], cwd=tmp_path, capture_output=True, timeout=60, check=False)

    assert (tmp_path / "stopped").exists()


def test_ctrl_c_while_the_restored_portal_starts_is_answered_with_a_sentence(server):
    said, _ = restore(server, happens=CTRL_C, while_="systemctl start")

    assert "Interrupted during the last step above" in said


def test_ctrl_c_does_not_leave_the_workers_on_another_release_than_web(server):
    (server / "new" / "deploy" / "systemd").mkdir(parents=True)

    _, asked = interrupt(server, SWITCH, happens=CTRL_C, while_="restart portal-web")

    assert asked[-1] == "systemctl restart portal-worker portal-beat"


def test_the_cache_is_emptied_before_the_portal_starts_and_may_be_away(server):
    _, asked = restore(server, happens="exit 1", while_="cache.clear()", DOES_NOT_START="yes")

    assert "cache.clear()" in asked[-2]
    assert asked[-1].startswith("systemctl start")
