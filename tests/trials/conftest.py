"""The field on which these trials play, and how much of it."""

import os
import secrets
import subprocess
import sys
import time

import boto3
import pytest
from botocore.exceptions import BotoCoreError, ClientError
from django.db import connection

from devtools.install import HOME, install_program
from devtools.services import Services, migrated_template
from tests.ports import free_port
from tests.trials.field import FULL, Field, sql

SEAWEEDFS = "seaweedfs-4.18"


@pytest.fixture(scope="session")
def trial_database(django_db_blocker):
    """A migrated database of the session's own, whose rows are really committed."""
    django_db_blocker.unblock()
    server, _, migrated = os.environ["DATABASE_URL"].rpartition("/")
    name = f"trial_{secrets.token_hex(4)}"
    url = f"{server}/{name}"
    connection.ensure_connection()  # Django looks up types once, and nobody may use a database while it is copied
    connection.close()
    sql(f"{server}/postgres", f"CREATE DATABASE {name} TEMPLATE {migrated}")
    migrate = [sys.executable, "manage.py", "migrate", "--skip-checks", "--verbosity", "0"]
    subprocess.run(migrate, env=os.environ | {"DATABASE_URL": url}, check=True)
    yield url
    sql(f"{server}/postgres", f"DROP DATABASE {name} WITH (FORCE)")
    django_db_blocker.restore()


@pytest.fixture
def field(trial_database, new_valkey, tmp_path):
    """An empty outbox, a broker of its own and a mail server; workers are started by the test."""
    sql(trial_database, "TRUNCATE outbox_email")
    field = Field(trial_database, new_valkey(durable=True), tmp_path, free_port())
    field.start_sink()
    yield field
    field.stop()


@pytest.fixture
def own_field(django_db_blocker, tmp_path):
    """The same with a PostgreSQL of its own, `own_field.postgres`, which the test may stop and kill."""
    with Services(f"test-{os.getpid()}-own", template=migrated_template()) as services, django_db_blocker.unblock():
        field = Field(services.environment["DATABASE_URL"], services.valkey, tmp_path, free_port())
        field.postgres = services.postgres
        field.start_sink()
        yield field
        field.stop()


@pytest.fixture
def bucket(tmp_path):
    """An empty bucket on a server of its own, as settings: MEDIA_BUCKET and what boto3 reads."""
    install_program(SEAWEEDFS)
    account = {"AWS_ACCESS_KEY_ID": "portal", "AWS_SECRET_ACCESS_KEY": secrets.token_hex()}
    parts = ["master", "volume", "filer", "s3"]
    ports = {f"{part}.port{grpc}": free_port() for part in parts for grpc in ("", ".grpc")}
    options = ["-s3", "-ip=127.0.0.1", f"-dir={tmp_path}", *(f"-{name}={port}" for name, port in ports.items())]
    options.append("-s3.port.iceberg=0")  # not needed, and two servers can't both have its usual port
    with (tmp_path / "weed.log").open("wb") as log:
        server = subprocess.Popen(
            [HOME / SEAWEEDFS / "bin" / "weed", "server", *options], env=os.environ | account, stdout=log, stderr=log
        )
    account |= {"AWS_ENDPOINT_URL": f"http://127.0.0.1:{ports['s3.port']}", "AWS_DEFAULT_REGION": "eu-west-2"}
    try:
        _make_bucket(account, tmp_path / "weed.log")
        yield {"MEDIA_BUCKET": "documents", **account}
    finally:
        server.kill()
        server.wait()


def _make_bucket(account, log):
    """Try until the server has started."""
    keys = {"aws_access_key_id": "portal", "aws_secret_access_key": account["AWS_SECRET_ACCESS_KEY"]}
    s3 = boto3.client("s3", endpoint_url=account["AWS_ENDPOINT_URL"], region_name="eu-west-2", **keys)
    until = time.monotonic() + 60
    while True:
        try:
            return s3.create_bucket(Bucket="documents")
        except BotoCoreError, ClientError:
            assert time.monotonic() < until, log.read_text()[-3000:]
            time.sleep(0.5)


@pytest.fixture
def dose():
    """`dose(small, full)`: how much of something; the full amount under `make trials`."""
    return lambda small, full: full if FULL else small
