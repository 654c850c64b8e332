"""What `make run` and `manage.py` set, and that a real installation needs none of it."""

import json
import os
import shutil
import subprocess
import sys

import pytest
from django.core.management import CommandError, call_command

from devtools import environment
from devtools.check import INSTALLATION
from devtools.install import CHECKOUT
from devtools.services import Services, postgres_program

SET = ["HOST", "PORT", "DEBUG", "SECRET_KEY", "PORTAL_URL", "ALLOWED_HOSTS", "REQUIRE_SECOND_FACTOR", "DEMO_PASSWORD"]


@pytest.fixture(autouse=True)
def nothing_set(monkeypatch, tmp_path):
    """An environment that says nothing, and a folder of our own for secrets."""
    monkeypatch.setattr(environment, "LOCAL", tmp_path / ".local")
    monkeypatch.setattr(environment, "CHECKOUT", tmp_path)
    for name in SET:
        monkeypatch.setenv(name, "")  # so that it is put back afterwards, set before or not
        monkeypatch.delenv(name)


def defaults(**given):
    """The environment once `make run` has added its defaults to what the user has `given`."""
    os.environ.update(given)
    environment.set_defaults()
    return {name: os.environ.get(name) for name in SET}


@pytest.mark.parametrize(
    ("host", "url", "allowed"),
    [
        ("", "http://localhost:8123", None),
        ("0.0.0.0", "http://localhost:8123", "*"),  # noqa: S104 - nothing is bound
        ("10.1.2.3", "http://10.1.2.3:8123", "localhost,127.0.0.1,10.1.2.3"),
        ("fd00::7", "http://[fd00::7]:8123", "localhost,127.0.0.1,fd00::7"),
    ],
)
def test_host_and_port_are_honoured(host, url, allowed):
    found = defaults(HOST=host, PORT="8123")

    assert (found["PORTAL_URL"], found["ALLOWED_HOSTS"]) == (url, allowed)


def test_secrets_are_made_once_and_kept_private(tmp_path):
    first = defaults()
    del os.environ["SECRET_KEY"], os.environ["DEMO_PASSWORD"]

    assert defaults() == first
    assert len(first["SECRET_KEY"]) >= 50
    assert {file.stat().st_mode & 0o777 for file in (tmp_path / ".local").iterdir()} == {0o600}


def test_the_environment_comes_first_and_then_the_env_file(tmp_path):
    (tmp_path / ".env").write_text("PORTAL_URL=https://from.file\nREQUIRE_SECOND_FACTOR=true\n")

    found = defaults(PORTAL_URL="https://from.environment")

    assert (found["PORTAL_URL"], found["REQUIRE_SECOND_FACTOR"]) == ("https://from.environment", "true")


def test_without_debug_there_is_no_demo():
    found = defaults(DEBUG="false")

    assert (found["REQUIRE_SECOND_FACTOR"], found["DEMO_PASSWORD"]) == (None, None)


@pytest.mark.parametrize(
    ("made_by", "is_kept"),
    [
        ({"accounts/migrations/0001_initial.py": "as it is now"}, True),
        ({"accounts/migrations/0001_initial.py": "as it was"}, False),
        ({"accounts/migrations/0002_removed_since.py": "as it was"}, False),
        (None, False),
    ],
)
def test_a_trial_database_that_older_migrations_made_is_removed(monkeypatch, capsys, made_by, is_kept):
    versions = {"accounts/migrations/0001_initial.py": "as it is now", "accounts/migrations/0002_new.py": "new"}
    monkeypatch.setattr(environment, "versions", lambda: versions)
    services = Services(f"test-{os.getpid()}-outdated")
    services.postgres.data.mkdir(parents=True)
    if made_by:
        (services.folder / "made-by.json").write_text(json.dumps(made_by))

    environment.remove_outdated(services)

    assert services.folder.exists() == is_kept
    assert ("comes from an older version" in capsys.readouterr().out) != is_kept
    services.remove()


def test_the_trial_database_is_backed_up_with_its_own_pg_dump(monkeypatch):
    monkeypatch.setattr(environment, "Services", lambda name: Services(f"test-{os.getpid()}-{name}"))
    monkeypatch.setenv("PATH", os.environ["PATH"])  # so that it is put back afterwards

    with environment.trial_services():
        assert shutil.which("pg_dump") == str(postgres_program("pg_dump"))


def test_a_real_installation_never_imports_these_tools():
    program = """
import json, runpy, sys
import config.wsgi, config.celery, config.urls
config.celery.app.loader.import_default_modules()
sys.argv = ["manage.py", "check"]
runpy.run_path("manage.py", run_name="__main__")
print(json.dumps(sorted(name for name in sys.modules if name.partition(".")[0] in {"devtools", "bench", "tests"})))
"""
    environment = {**os.environ, **INSTALLATION, "DJANGO_SETTINGS_MODULE": "config.settings"}
    environment["DATABASE_URL"] = os.environ["DATABASE_URL"]  # Django's checks ask it
    run = [sys.executable, "-c", program]
    done = subprocess.run(run, cwd=CHECKOUT, env=environment, capture_output=True, text=True)

    assert done.returncode == 0, done.stderr
    assert json.loads(done.stdout.splitlines()[-1]) == []


def test_web_and_workers_start_while_the_database_is_away():
    program = "import config.wsgi, config.celery, config.urls; config.celery.app.loader.import_default_modules()"
    environment = {**os.environ, **INSTALLATION, "DJANGO_SETTINGS_MODULE": "config.settings"}
    environment.pop("CELERY_SKIP_CHECKS", None)  # set when this process imported config.celery

    subprocess.run([sys.executable, "-c", program], cwd=CHECKOUT, env=environment, check=True)


def test_the_demo_is_refused_in_production(settings):
    settings.DEBUG = False

    with pytest.raises(CommandError, match="not loaded where DEBUG is off"):
        call_command("demo")
