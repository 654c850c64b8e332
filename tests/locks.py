"""The order in which an action locks rows, so that two people at the same moment never wait in a circle."""

import re

ORDER = [
    "clusters_localauthority",
    "clusters_transfer",
    "clusters_succession",
    "resources_resource",
    "resources_sharedperson",
    "resources_booking",
    "resources_coverrequest",
    "meetings_poll",
    "funding_budget",
    "funding_fundingrequest",
    "clusters_group",
    "meetings_meeting",
    "partnerships_needsaudit",
    "documents_document",
    "resources_contract",
    "training_course",
    "training_session",
    "training_place",
    "training_ticket",
    "ledger_sharedinvoice",
    "clusters_school",
    "ledger_fund",
    "ledger_recharge",
    "clusters_post",
    "accounts_user",
]
"""Several rows of one table are locked by id. Other tables come after the row that they belong to."""
ROOM = {"resources_resource", "resources_booking"}
"""The exception: a room comes after the meeting or course that holds it."""
HOLDS_A_ROOM = {"meetings_meeting", "training_course"}


class Locks:
    """Watches the statements of a test, in whose transaction each action is a savepoint. It sees in which order
    `select_for_update()` first reaches each table. It doesn't see the order of rows, the lock that an UPDATE takes, or
    tests with `transaction=True`."""

    def __init__(self):
        self.held, self.out_of_order = [], set()
        self.outside_a_transaction = set()
        """The tables that were locked with no transaction but the test's. In the portal, Django refuses that."""
        self.savepoints = []
        """How many tables were held at each."""
        self.own_savepoints = 0
        """How many of them the test itself opens around its actions."""

    def __call__(self, execute, sql, *args):
        if sql.startswith("SAVEPOINT"):
            self.savepoints.append(len(self.held))
        elif sql.startswith("ROLLBACK TO SAVEPOINT"):
            del self.held[self.savepoints[-1] :]
        elif sql.startswith("RELEASE SAVEPOINT"):
            self.savepoints.pop()
            self.held = self.held if len(self.savepoints) > self.own_savepoints else []
        elif " FOR UPDATE" in sql or " FOR NO KEY UPDATE" in sql:
            self._take((re.search(r'UPDATE OF "(\w+)"', sql) or re.search(r'FROM "(\w+)"', sql))[1])
        return execute(sql, *args)

    def _take(self, table):
        if len(self.savepoints) <= self.own_savepoints:
            self.outside_a_transaction.add(table)
            return
        if table in self.held or table not in ORDER or (table in ROOM and HOLDS_A_ROOM.intersection(self.held)):
            return
        self.out_of_order |= {f"{table} after {each}" for each in self.held if ORDER.index(each) > ORDER.index(table)}
        self.held.append(table)
