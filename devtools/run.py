"""`make run`: services, web, worker and beat on this machine, until Ctrl-C or SIGTERM stops them."""

import http.client
import os
import signal
import socket
import subprocess
import sys
import time
from contextlib import ExitStack

import django
from django.conf import settings
from django.core.management import call_command
from django.db import connections

from devtools import environment
from devtools.install import CHECKOUT, LOCAL
from devtools.services import ServicesError, stopping_with_us

LOGS = LOCAL / "log"
CELERY = ["celery", "--app", "config"]
QUIET = ["--without-gossip", "--without-mingle", "--without-heartbeat"]
# In the order in which they start; they stop in the opposite order.
PROGRAMS = {
    "worker": [*CELERY, "worker", "--concurrency", "2", "--loglevel", "INFO", *QUIET],
    "beat": [*CELERY, "beat", "--loglevel", "INFO", "--schedule", str(LOCAL / "beat-schedule"), "--pidfile="],
    "web": ["gunicorn", "--config", str(CHECKOUT / "deploy" / "gunicorn.conf.py")],
}


class RunError(Exception):
    """The portal can't run; the message says why."""


class Program:
    """One of the portal's programs, which writes to a log of its own."""

    def __init__(self, name):
        self.name, self.log = name, LOGS / f"{name}.log"

    def __enter__(self):
        LOGS.mkdir(parents=True, exist_ok=True)
        with self.log.open("wb") as log:
            self.process = subprocess.Popen(
                stopping_with_us([sys.executable, "-m", *PROGRAMS[self.name]], signal.SIGTERM),
                cwd=CHECKOUT,
                env={**os.environ, "PYTHONUNBUFFERED": "1"},
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
        self.output = self.log.open(errors="replace")
        return self

    def __exit__(self, *_):
        """Ask the program to stop; after 15 seconds, or another Ctrl-C, kill it and what it started."""
        self.output.close()
        self.process.terminate()
        try:
            self.process.wait(15)
        except subprocess.TimeoutExpired, KeyboardInterrupt:
            os.killpg(self.process.pid, signal.SIGKILL)
            self.process.wait()

    def check(self):
        """Show the errors logged since the last time. Raises RunError if the program has ended."""
        for line in self.output:
            if "ERROR" in line or "CRITICAL" in line:
                print(f"{self.name}: {line.rstrip()}", flush=True)
        if self.process.poll() is not None:
            end = "\n".join(self.log.read_text(errors="replace").splitlines()[-15:])
            log = self.log.relative_to(CHECKOUT)
            raise RunError(f"The portal's {self.name} process has ended. Its log, {log}, ends:\n\n{end}\n")


def check_port():
    """Raise RunError, with a sentence, if we can't listen on HOST and PORT."""
    host, port = environment.host_and_port()
    try:
        with socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET) as trial:
            trial.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            trial.bind((host, int(port)))
    except (OSError, ValueError, OverflowError) as error:
        raise RunError(f"The portal can't listen on {host}, port {port}: {error}. Try: make run PORT=8001") from error


def prepare():
    """Migrate and, outside development, collect the static files."""
    print("Preparing the database. The first time this takes about a minute.", flush=True)
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "config.settings")
    django.setup()
    call_command("migrate", verbosity=0)
    if not settings.DEBUG:
        call_command("collectstatic", interactive=False, verbosity=0)


def load_demo():
    """Load the demo, which says how to sign in, while the programs start."""
    if settings.DEBUG:
        print("Loading the demo. The first time this takes another minute or two.", flush=True)
        call_command("demo")
    connections.close_all()


def wait_until_ready(programs, seconds=60):
    """Wait until /readyz says that the portal can work."""
    host, port = environment.host_and_port()
    here = {"0.0.0.0": "127.0.0.1", "::": "::1"}.get(host, host)  # noqa: S104 - only recognised here
    until = time.monotonic() + seconds
    while time.monotonic() < until:
        for program in programs:
            program.check()
        try:
            web = http.client.HTTPConnection(here, int(port), timeout=10)
            web.request("GET", "/readyz", headers={"Host": os.environ["PORTAL_URL"].partition("://")[2]})
            if web.getresponse().status < 500:
                return
        except OSError, http.client.HTTPException:
            time.sleep(0.1)
    raise RunError(f"The portal wasn't ready after {seconds} seconds. Its logs are in {LOGS.relative_to(CHECKOUT)}.")


def run():
    """Run the portal until a program ends or someone stops it."""
    environment.set_defaults()
    check_port()
    host, port = environment.host_and_port()
    os.environ["WEB_BIND"] = f"[{host}]:{port}" if ":" in host else f"{host}:{port}"
    with ExitStack() as stack:
        if not {"DATABASE_URL", "REDIS_URL"} <= os.environ.keys():
            stack.enter_context(environment.trial_services())
        prepare()
        programs = [stack.enter_context(Program(name)) for name in PROGRAMS]
        load_demo()
        wait_until_ready(programs)
        print(f"\nThe portal is ready at {os.environ['PORTAL_URL']}")
        if settings.DEBUG and "EMAIL_URL" not in os.environ:
            print(f"The emails it sends are at {os.environ['PORTAL_URL']}/inbox/")
        print(f"Its logs are in {LOGS.relative_to(CHECKOUT)}. Press Ctrl-C to stop.", flush=True)
        while True:
            time.sleep(0.2)
            for program in programs:
                program.check()


if __name__ == "__main__":
    for request in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):  # a script's background job ignores SIGINT at first
        signal.signal(request, signal.default_int_handler)
    try:
        run()
    except KeyboardInterrupt:
        print("Stopped.")
    except (RunError, ServicesError) as error:
        sys.exit(str(error))
