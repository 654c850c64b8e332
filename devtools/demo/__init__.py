"""A made-up area, built through the front door: every row comes from an action, as if people had done it.

What people did earlier is done with the clock set to that day (`lookup.on`). Days are counted in school days from
today, so that nothing falls on a holiday, whatever today is.
"""

import os
import secrets
from dataclasses import dataclass
from pathlib import Path

from django.conf import settings
from django.db import connection, transaction

from accounts.models import User
from clusters.models import HistoryLine
from devtools.demo import (
    catholic,
    cover,
    decisions,
    events,
    funding,
    governors,
    helping,
    learning,
    money,
    partnerships,
    people,
    places,
    programme,
    sharing,
    staff,
    terms,
    together,
    training,
)
from devtools.demo.lookup import on
from outbox.models import Email, News

PEOPLE = [
    ("head@demo.example", "Ruth Ashworth, head teacher, Moss Bank"),
    ("sbm@demo.example", "Sunita Rao, business manager, Moss Bank and St Brigid’s"),
    ("officer@demo.example", "Amanda Reeves, governance officer, Northmoor"),
    ("governor@demo.example", "Colin Hartley, chair of governors, Moss Bank"),
    ("lead@demo.example", "Marcus Bailey, head teacher, Northmoor High"),
    ("college@demo.example", "Farida Siddiqui, principal, Northmoor College"),
    ("outsider@demo.example", "Catherine Shaw, head teacher, Westfold Primary, in another authority"),
]


class RefusesProduction(Exception):
    """The demo's people have a password that is printed: it has no place among real ones."""


@dataclass
class SignIns:
    """Whom to sign in as. The password is None when the demo was loaded before by someone else."""

    people: list[tuple[str, str]]
    password: str | None


def load():
    """Build the area unless it is there, all of it or nothing, and return the SignIns.

    Raises RefusesProduction outside development. The password is DEMO_PASSWORD, or made up.
    """
    if not settings.DEBUG:
        raise RefusesProduction("The demo is for trying the portal out. It is not loaded where DEBUG is off.")
    password = os.environ.get("DEMO_PASSWORD")
    if not User.objects.filter(email=PEOPLE[0][0]).exists():
        password = password or secrets.token_urlsafe(9)
        _build(password)
    return SignIns(PEOPLE, password)


@transaction.atomic
def _build(password):
    """The whole area in one transaction, so that a run that is killed leaves nothing half made."""
    with on(people.SINCE):
        northmoor, westfold = places.bring_in(Path(__file__).parent / "schools.csv")
        officer, made = people.appoint(northmoor, westfold, password=password)
    with connection.cursor() as cursor:
        cursor.execute("ANALYZE")  # PostgreSQL then knows how many rows there are, and answers sooner
    terms.build(made)
    people.invite_a_newcomer(by=officer)
    governors.build(made, officer=officer, password=password)
    partnerships.build(made, officer=officer)
    learning.build(made, officer=officer, password=password)
    for case in (catholic, together):
        case.build(made, officer=officer)
    terms.build(made)
    programme.book(made, officer=officer)
    decisions.build(made)
    training.build(made, officer=officer)
    events.build(made[together.NAME], made["Northmoor Learning Partnership"])
    money.build(made)
    sharing.build(made)
    cover.build(made)
    staff.build(made["North primary cluster"])
    helping.build(made)
    funding.build(made, officer=officer)
    News.objects.all().delete()  # it came in the daily summaries
    for model, at in (Email, "created_at"), (HistoryLine, "at"):
        _put_in_order(model, at)


def _put_in_order(model, at):
    """Give the rows new ids, the earliest the lowest: lists of them show the newest first by id."""
    rows = list(model.objects.order_by(at, "pk"))
    with connection.cursor() as cursor:
        cursor.execute("SET CONSTRAINTS ALL IMMEDIATE")
        cursor.execute(f"TRUNCATE {model._meta.db_table}")
    for row in rows:
        row.pk = None
    model.objects.bulk_create(rows)
