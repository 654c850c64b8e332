"""The application's account works with the portal's tables and can't change what is kept, whatever it tries."""

import pytest
from django.core.management import CommandError, call_command
from django.db import IntegrityError, ProgrammingError, connection, transaction

from clusters.models import HistoryLine
from tests.ledger.conftest import assemble

ACCOUNT = "portal_of_a_test"


def run(sql):
    with transaction.atomic(), connection.cursor() as cursor:
        cursor.execute(sql)


@pytest.fixture
def as_the_application(db):
    """Until the end of the test, the application's account asks the database."""
    run(f"CREATE ROLE {ACCOUNT}")
    call_command("grant", ACCOUNT)
    run(f"SET LOCAL ROLE {ACCOUNT}")


@pytest.mark.parametrize(
    "sql",
    [
        "UPDATE clusters_historyline SET text = ''",
        "DELETE FROM clusters_historyline",
        "UPDATE clusters_declaration SET interests = '{}'",
        "DELETE FROM ledger_recharge",
        "TRUNCATE outbox_email",
        "ALTER TABLE ledger_share DISABLE TRIGGER ALL",
        "DROP TRIGGER invoice_stays_once_issued ON ledger_sharedinvoice",
        "SET session_replication_role = replica",
        "CREATE TEMP TABLE ledger_sharedinvoice (id bigint, issued_at timestamptz)",
        "CREATE TABLE another (id bigint)",
    ],
)
def test_the_application_can_not_get_round_the_rules(as_the_application, sql):
    with pytest.raises(ProgrammingError, match=r"permission denied|must be owner"):
        run(sql)


def test_the_application_issues_money_and_can_not_change_it_afterwards(as_the_application, sign_in):
    seven = assemble()
    invoice = seven.issued()
    seven.pay(invoice.recharges.first())

    assert sign_in(seven.organiser).get(invoice.get_absolute_url()).status_code == 200
    assert HistoryLine.objects.exists()
    with pytest.raises(IntegrityError, match="never changed"):
        run("UPDATE ledger_sharedinvoice SET net_pence = 1")


def test_the_owner_is_no_account_for_the_application(db):
    with pytest.raises(CommandError, match="must be another"):
        call_command("grant", connection.settings_dict["USER"])


def test_a_table_that_an_administrator_left_in_the_database_is_passed_over(db):
    run(f"CREATE ROLE {ACCOUNT}")
    run("CREATE ROLE owner_of_a_test")
    for table in connection.introspection.table_names():
        run(f"ALTER TABLE {table} OWNER TO owner_of_a_test")
    run("CREATE TABLE copy_of_schools (id serial)")
    run("SET LOCAL ROLE owner_of_a_test")

    call_command("grant", ACCOUNT)

    run(f"SET LOCAL ROLE {ACCOUNT}")
    assert not HistoryLine.objects.exists()
    with pytest.raises(ProgrammingError, match="permission denied"):
        run("SELECT * FROM copy_of_schools")
