"""The portal behind Debian's pgbouncer, set as deploy/README.md says, and what /readyz says of a wrong setting."""

import re
import subprocess
from urllib.parse import unquote

import pytest
from django.conf import settings

from clusters.schools.search import CLOSE_ENOUGH
from devtools.services import AS_OWNER, make_private
from tests.ports import free_port
from tests.programs import installed
from tests.trials.field import Field, ask, sql

pytestmark = pytest.mark.trial
CONNECT_QUERY = re.search("connect_query='.*'", (settings.BASE_DIR / "deploy/README.md").read_text())[0]
# With server_lifetime = 0 each transaction gets a new connection, so nothing that the portal has set lasts by luck.
SETTINGS = """
[databases]
portal = host={host} dbname={name} user=postgres {connect_query}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = {port}
pool_mode = {mode}
server_lifetime = 0
ignore_startup_parameters = options
unix_socket_dir =
auth_type = any
"""


@pytest.fixture
def pooled(trial_database, new_valkey, tmp_path):
    """An installation whose database is behind a pgbouncer: `pooled(mode)`."""
    program, started = installed("pgbouncer", package="pgbouncer"), []

    def start(mode):
        host, name = unquote(trial_database).removeprefix("postgres://postgres@/").rsplit("/", 1)
        port, valkey = free_port(), new_valkey()
        ini = make_private(valkey.data.with_suffix(".pooler")) / "pgbouncer.ini"
        ini.write_text(SETTINGS.format(host=host, name=name, port=port, mode=mode, connect_query=CONNECT_QUERY))
        ini.chmod(0o644)
        pooler = subprocess.Popen([program, "--quiet", ini], **AS_OWNER)
        field = Field(f"postgres://postgres@127.0.0.1:{port}/portal", valkey, tmp_path, free_port())
        started.extend([field.stop, pooler.kill, pooler.wait])
        return field

    yield start
    for stop in started:
        stop()


def test_the_portal_works_behind_a_pooler_in_transaction_mode(pooled):
    field = pooled("transaction")
    _, port = field.start_web()

    assert [ask(port, path)[0] for path in ("/readyz", "/find-a-school/?q=moss")] == [200, 200]
    assert sql(field.database_url, "SHOW statement_timeout") == [("10s",)]
    likeness = "SELECT current_setting('pg_trgm.word_similarity_threshold', true)"
    assert sql(field.database_url, likeness) == [(str(CLOSE_ENOUGH),)]


def test_readyz_notices_a_pooler_that_keeps_no_transaction_together(pooled):
    _, port = pooled("statement").start_web()

    status, text = ask(port, "/readyz")

    assert status == 503
    assert "pool_mode = transaction" in text
