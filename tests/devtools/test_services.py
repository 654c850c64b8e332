"""The services of trials and tests: private, shared by nobody, and none the worse for being killed."""

import os
import secrets
import shutil
import stat
import subprocess
import sys
import time

import pytest
import redis

from devtools.install import CHECKOUT
from devtools.services import HOME, OWNER, Services, ServicesError, command_of, postgres_program, remove_leftovers

START = """
import sys, time
from devtools.services import Services
with Services(sys.argv[1]):
    print("ready", flush=True)
    time.sleep(60)
"""
TEST_SESSION = "import os, devtools.pytest_plugin; print(os.environ['DATABASE_URL'], os.environ['REDIS_URL'])"


@pytest.fixture
def name():
    return f"test-{os.getpid()}-{secrets.token_hex(2)}"


def ask(services, question):
    psql = [postgres_program("psql"), "-h", services.sockets, "-U", "postgres", "-Atc", question, "portal"]
    return subprocess.run(psql, capture_output=True, text=True, check=True).stdout.strip()


def test_services_are_private_and_offer_what_the_portal_needs(name):
    extensions = "SELECT count(*) FROM pg_available_extensions WHERE name IN ('btree_gist', 'pg_trgm')"
    with Services(name) as services:
        assert ask(services, "SELECT current_database()") == "portal"
        assert ask(services, "SHOW listen_addresses") == ""
        assert ask(services, extensions) == "2"
        assert stat.S_IMODE(services.sockets.stat().st_mode) == 0o700
        assert services.sockets.stat().st_uid == OWNER.pw_uid
        with redis.Redis.from_url(services.environment["REDIS_URL"]) as broker:
            assert broker.config_get("maxmemory-policy") == {"maxmemory-policy": "noeviction"}
        servers = [services.postgres.process.pid, services.valkey.process.pid]

    assert [command_of(pid) for pid in servers] == ["", ""]
    assert not services.folder.exists()
    assert not services.sockets.exists()


def test_a_socket_folder_of_another_user_is_refused(name, tmp_path):
    services = Services(name)
    services.sockets.symlink_to(tmp_path)

    with pytest.raises(ServicesError, match="belongs to another user"):
        services.start()

    services.sockets.unlink()
    services.remove()


@pytest.mark.skipif(shutil.which("setpriv") is None, reason="needs setpriv, which Linux has")
def test_services_start_again_after_their_starter_was_killed(name):
    starter = subprocess.Popen([sys.executable, "-c", START, name], cwd=CHECKOUT, stdout=subprocess.PIPE, text=True)
    assert starter.stdout.readline() == "ready\n"

    starter.kill()
    starter.wait()

    with Services(name) as services:
        assert ask(services, "SELECT 1") == "1"


def test_postgres_starts_although_its_pid_file_names_another_process(name):
    with Services(name) as services:
        services.postgres.kill()
        (services.postgres.data / "postmaster.pid").write_text(f"{os.getpid()}\n")

        services.postgres.create()
        services.postgres.start()

        assert ask(services, "SELECT 1") == "1"


def test_what_killed_sessions_left_is_removed():
    ended = subprocess.run([sys.executable, "-c", "import os; print(os.getpid())"], capture_output=True, text=True)
    left = HOME / f"test-{ended.stdout.strip()}-left"
    left.mkdir()

    remove_leftovers()

    assert not left.exists()
    assert (HOME / os.environ["PORTAL_TEST_SERVICES"]).exists()


def test_valkey_keeps_what_it_was_given_when_it_is_killed(new_valkey):
    valkey = new_valkey(durable=True)
    redis.Redis.from_url(valkey.url).set("kept", "yes")
    time.sleep(1.1)  # it writes its file to disk every second

    valkey.kill()
    valkey.start()

    assert redis.Redis.from_url(valkey.url).get("kept") == b"yes"


def begin_session(**environment):
    """Start a test session of its own, up to where it knows its services."""
    ours = ("DATABASE_URL", "REDIS_URL", "PORTAL_TEST_SERVICES", "PYTEST_XDIST_WORKER")
    environment |= {name: value for name, value in os.environ.items() if name not in ours}
    return subprocess.Popen(
        [sys.executable, "-c", TEST_SESSION], cwd=CHECKOUT, env=environment, stdout=subprocess.PIPE, text=True
    )


def test_test_sessions_share_nothing():
    first, second = [session.communicate(timeout=120)[0].split() for session in [begin_session(), begin_session()]]

    assert len(first) == len(second) == 2
    assert not set(first) & set(second)


def test_services_named_by_the_environment_are_used():
    session = begin_session(DATABASE_URL="postgres://someone@//elsewhere/theirs", REDIS_URL="unix:///x")

    assert session.communicate(timeout=120)[0] == "postgres://someone@//elsewhere/theirs unix:///x\n"
