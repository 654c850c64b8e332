"""Fill whole tables by SQL, without their indexes, and how much a nation has of each thing."""

import time

from django.db import connection

SCHOOLS, CLUSTERS, GOVERNOR_GROUPS = 160, 16, 8  # of an authority
MEMBERS, MEETINGS, PAST, COSTS = 13, 111, 107, 56  # of a group
BOOKINGS = 17  # of a room
JOBS = "ARRAY['head', 'sbm', 'chair_of_governors', 'governors_clerk', 'governor']"
HEAD, SBM, CHAIR = 0, 1, 2

EMPTY = {"integer": "0", "smallint": "0", "bigint": "0", "boolean": "false", "uuid": "gen_random_uuid()"}
EMPTY |= {"timestamp with time zone": "now()", "date": "current_date", "jsonb": "'[]'"}


def series(name, count):
    """The numbers from 0, in a column called `name`."""
    return f"generate_series(0, {count} - 1) {name}"


class Tables:
    """The tables of the portal's database."""

    def __init__(self):
        self.cursor = connection.cursor()

    def ask(self, sql):
        self.cursor.execute(sql)
        return self.cursor.fetchall()

    def next_id(self, table, column="id"):
        return self.ask(f"SELECT coalesce(max({column}), 0) + 1 FROM {table}")[0][0]

    def fill(self, table, source, /, **columns):
        """Insert a row for each row of `source`. `columns` are SQL expressions; others that must have a value are left
        empty."""
        needed = self.ask(
            f"""SELECT attname, format_type(atttypid, NULL) FROM pg_attribute WHERE attrelid = '{table}'::regclass
            AND attnum > 0 AND NOT attisdropped AND attnotnull AND NOT atthasdef AND attidentity = ''"""
        )
        for name, kind in needed:
            columns.setdefault(name, "'{}'" if kind.endswith("[]") else EMPTY.get(kind, "''"))
        names, begun = ", ".join(f'"{name}"' for name in columns), time.perf_counter()
        indexes = self.drop_indexes(table)
        self.cursor.execute(f"INSERT INTO {table} ({names}) SELECT {', '.join(columns.values())} FROM {source}")
        rows = self.cursor.rowcount
        for definition in indexes:
            self.cursor.execute(definition)
        print(f"  {rows:>9,} {table} ({time.perf_counter() - begun:.0f} s)", flush=True)

    def drop_indexes(self, table):
        """Drop those that enforce no rule: filling them row by row takes longest. Returns what makes them."""
        indexes = self.ask(
            f"""SELECT indexrelid::regclass::text, pg_get_indexdef(indexrelid) FROM pg_index
            WHERE indrelid = '{table}'::regclass AND NOT indisunique
            AND NOT EXISTS (SELECT FROM pg_constraint WHERE conindid = indexrelid)"""
        )
        for name, _ in indexes:
            self.cursor.execute(f"DROP INDEX {name}")
        return [definition for _, definition in indexes]

    def set_next_ids(self):
        """Let new rows get ids after the nation's."""
        for table in connection.introspection.table_names():
            for sequence in connection.introspection.get_sequences(self.cursor, table):
                name, column = f"pg_get_serial_sequence('{table}', '{sequence['column']}')", sequence["column"]
                self.cursor.execute(
                    f"SELECT setval({name}, (SELECT coalesce(max({column}), 0) + 1 FROM {table}), false)"
                )
