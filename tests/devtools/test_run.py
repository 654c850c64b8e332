"""`make run`, as a person meets it: it says where it is, it answers, and nothing of it stays behind."""

import http.client
import os
import shutil
import signal
import subprocess
from contextlib import closing
from pathlib import Path

import pytest

from devtools.install import CHECKOUT, HOME, POSTGRESQL, VALKEY
from devtools.services import command_of
from tests.ports import free_port

LEFT_OUT = shutil.ignore_patterns(".*", "node_modules", "build", "tests", "docs", "__pycache__")
SET_BY_RUN = ["DATABASE_URL", "REDIS_URL", "DEBUG", "SECRET_KEY", "PORTAL_URL", "ALLOWED_HOSTS", "HOST", "PORT"]
SET_BY_RUN += ["REQUIRE_SECOND_FACTOR", "DEMO_PASSWORD", "WEB_BIND", "EMAIL_URL", "PORTAL_TEST_SERVICES"]
SET_BY_RUN += ["DJANGO_SETTINGS_MODULE"]
pytestmark = pytest.mark.trial
PATIENCE = 180
"""Seconds: each of five programs may take 15 to end, and more while other tests keep the machine busy."""


class Portal:
    """A copy of this checkout, with the same packages, that runs beside it."""

    def __init__(self, folder):
        self.folder = folder
        self.port = free_port()
        self.environment = {name: value for name, value in os.environ.items() if name not in SET_BY_RUN}
        self.environment["PORT"] = str(self.port)
        self.home = self.python("-c", "from devtools import services; print(services.HOME)").communicate()[0].strip()

    def python(self, *arguments):
        """Start the copy's Python."""
        command = [str(self.folder / ".venv" / "bin" / "python"), *arguments]
        output = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True}
        return subprocess.Popen(command, cwd=self.folder, env=self.environment, **output)

    def start(self):
        """Run the portal and return what it says until it is ready."""
        self.process = self.python("-m", "devtools.run")
        said = []
        for line in self.process.stdout:
            said.append(line)
            if "Press Ctrl-C" in line:
                return "".join(said)
        raise AssertionError("".join(said))

    def ask(self, path):
        """The status of a page."""
        with closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=20)) as web:
            web.request("GET", path)
            return web.getresponse().status

    def stop(self, request):
        """Send the signal `request`; return the exit code and the last words."""
        self.process.send_signal(request)
        said = self.process.communicate(timeout=PATIENCE)[0]
        return self.process.returncode, said

    def programs(self):
        """The process numbers of everything that runs out of the copy, with their command lines."""
        commands = {int(pid): command_of(pid) for pid in os.listdir("/proc") if pid.isdecimal()}
        return {
            pid: command for pid, command in commands.items() if str(self.folder) in command or self.home in command
        }


@pytest.fixture(scope="module")
def portal(tmp_path_factory):
    """One for all tests, because the first start migrates an empty database and loads the whole demo."""
    folder = tmp_path_factory.mktemp("run") / "portal"
    shutil.copytree(CHECKOUT, folder, ignore=LEFT_OUT)
    (folder / ".venv").symlink_to(CHECKOUT / ".venv")
    (folder / "build").symlink_to(CHECKOUT / "build")
    portal = Portal(folder)
    Path(portal.home).mkdir(parents=True)
    for name in (POSTGRESQL, VALKEY):
        Path(portal.home, name).symlink_to(HOME / name)
    yield portal
    if portal.process.poll() is None:
        portal.stop(signal.SIGTERM)
    shutil.rmtree(portal.home, ignore_errors=True)


def test_make_run_from_its_first_start_to_its_last(portal):
    said = portal.start()
    assert f"The portal is ready at http://localhost:{portal.port}" in said
    assert "head@demo.example" in said
    assert (portal.ask("/"), portal.ask("/readyz")) == (200, 200)

    assert portal.stop(signal.SIGINT) == (0, "Stopped.\n")
    assert portal.programs() == {}

    assert portal.start() == said
    assert portal.stop(signal.SIGTERM) == (0, "Stopped.\n")


@pytest.mark.full_dose
def test_nothing_runs_on_when_a_part_of_it_is_killed(portal):
    said = portal.start()
    portal.process.kill()
    portal.process.communicate()

    assert portal.start() == said
    beat = next(pid for pid, command in portal.programs().items() if " beat " in command)
    os.kill(beat, signal.SIGKILL)
    assert "The portal's beat process has ended. Its log" in portal.process.communicate(timeout=PATIENCE)[0]
    assert portal.process.returncode == 1
    assert portal.programs() == {}
