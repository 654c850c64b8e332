"""What `make run` and `manage.py` set where neither the environment nor .env says anything: a portal to try out."""

import hashlib
import json
import os
import secrets
import uuid
from contextlib import contextmanager

import environ

from devtools.install import CHECKOUT, LOCAL, POSTGRESQL, digest_of
from devtools.services import Services, postgres_program

LOOPBACK = ("127.0.0.1", "::1", "localhost")
ALL_ADDRESSES = ("0.0.0.0", "::")  # noqa: S104 - only recognised here
COUNCIL = {
    "COUNCIL_NAME": "Northmoor Council",
    "COUNCIL_CONTACT": "the clusters team at the council: 01632 960144 or clusters@northmoor.example",
}
"""Whose portal the demo is."""
TEXTS = f"trial-{uuid.UUID(int=1)}-{uuid.UUID(int=2)}"
"""A key of the form that GOV.UK Notify gives. Here texts go to /inbox/."""


def host_and_port():
    """Where `make run` listens."""
    return os.environ.get("HOST") or "127.0.0.1", os.environ.get("PORT") or "8000"


def set_defaults():
    """Set everything but the addresses of the services."""
    environ.Env.read_env(CHECKOUT / ".env")
    host, port = host_and_port()
    # Passkeys work at localhost, but not at 127.0.0.1.
    name = "localhost" if host in LOOPBACK + ALL_ADDRESSES else f"[{host}]" if ":" in host else host
    defaults = {"DEBUG": "true", "SECRET_KEY": kept_secret("secret-key", 50), "PORTAL_URL": f"http://{name}:{port}"}
    if environ.Env().bool("DEBUG", default=True):
        defaults |= {"REQUIRE_SECOND_FACTOR": "false", "DEMO_PASSWORD": kept_secret("demo-password", 9)}
        defaults |= COUNCIL | {"NOTIFY_URL": defaults["PORTAL_URL"], "NOTIFY_KEY": TEXTS, "NOTIFY_TEMPLATE": TEXTS}
        if host not in LOOPBACK:
            defaults["ALLOWED_HOSTS"] = "*" if host in ALL_ADDRESSES else f"localhost,127.0.0.1,{host}"
    for setting, value in defaults.items():
        os.environ.setdefault(setting, value)


def kept_secret(name, length):
    """A secret that is made once and kept in .local."""
    file = LOCAL / name
    if not file.exists():
        LOCAL.mkdir(exist_ok=True)
        file.touch(mode=0o600)
        file.write_text(secrets.token_urlsafe(length))
    return file.read_text().strip()


@contextmanager
def trial_services():
    """Use the trial's PostgreSQL and Valkey: those that run already, or else our own for as long as this lasts."""
    services = Services("run")
    for setting, value in services.environment.items():
        os.environ.setdefault(setting, value)
    # For `backup`: the machine's own pg_dump, if it has one, refuses a newer server.
    os.environ["PATH"] = os.pathsep.join([str(postgres_program("pg_dump").parent), *os.get_exec_path()])
    if services.postgres.answers():
        yield services
        return
    remove_outdated(services)
    with services:
        (services.folder / "made-by.json").write_text(json.dumps(versions()))
        yield services


def versions():
    """What a trial database is made by, to tell when it no longer fits: the migrations, PostgreSQL, and the checkout,
    which is another one where someone has removed it and made it anew: then the demo's password is new too."""
    migrations = {str(file.relative_to(CHECKOUT)): digest_of(file) for file in CHECKOUT.glob("*/migrations/*.py")}
    checkout = hashlib.sha256(kept_secret("secret-key", 50).encode()).hexdigest()
    return {"PostgreSQL": POSTGRESQL.partition(".")[0], "checkout": checkout, **migrations}


def remove_outdated(services):
    """Remove a trial database that was made by migrations which have been changed or removed since."""
    made_by = services.folder / "made-by.json"
    before = json.loads(made_by.read_text()) if made_by.exists() else {"unknown": ""}
    if services.postgres.data.exists() and not before.items() <= versions().items():
        print(
            "The trial database comes from an older version or copy of the portal, so a new one replaces it.",
            flush=True,
        )
        services.remove()
