"""PostgreSQL that is killed while emails go out makes none of them arrive twice or never."""

import time

import pytest

pytestmark = pytest.mark.trial


def test_a_database_that_is_killed_again_and_again_doubles_no_email(own_field, dose):
    emails, kills = dose(150, 1000), dose(3, 20)
    own_field.postgres.durable = True  # what is committed survives
    own_field.postgres.stop()
    own_field.postgres.start()
    own_field.environment["OUTBOX_LEASE_SECONDS"] = "15"
    own_field.seed(emails).wait()
    own_field.start_worker()
    own_field.start_beat()

    for _ in range(kills):
        # Half of each kill's share: more go out until it strikes, and the last one must still find some on their way.
        enough = own_field.states()["sent"] + emails // (2 * kills)
        own_field.wait(lambda enough=enough: own_field.states()["sent"] >= enough, 90, "emails to flow")
        own_field.postgres.kill()
        time.sleep(1)
        own_field.postgres.start()
    own_field.wait_until_settled(emails, seconds=dose(60, 180))

    print(f"{kills} kills of the database, {emails} emails: {len(own_field.duplicates())} duplicates")
    assert own_field.duplicates() == []
    assert own_field.lost() == set()
