"""One row that fails holds up no other."""

from collections import defaultdict

import pytest
from django.db import transaction

from accounts.models import User
from common import tasks
from config.celery import app
from tests import factories

pytestmark = pytest.mark.django_db


def test_each_row_is_attended_to_with_what_else_is_known():
    people, told = [factories.person(), factories.person()], []

    def tell(person, *, of):
        told.append((person, of))

    tasks.for_each(people, tell, of="a deadline")

    assert told == [(person, "a deadline") for person in people]


def test_a_row_that_fails_is_written_down_and_the_next_one_has_its_turn(caplog):
    first, second = factories.person(), factories.person()
    addresses = {first: second.email, second: "second@portal.example"}

    @transaction.atomic
    def move(person):
        User.objects.filter(pk=person.pk).update(email=addresses[person])

    tasks.for_each([first, second], move)

    second.refresh_from_db()
    assert second.email == "second@portal.example"
    assert f"move of accounts.User {first.pk} failed; the next run tries again." in caplog.text
    assert "duplicate key value" in caplog.text


@pytest.mark.parametrize(("limit", "value", "batches"), [("BATCH_ROWS", 2, [2, 2, 1]), ("BATCH_SECONDS", 0, [1] * 5)])
def test_a_long_task_queues_the_rest_and_gets_past_rows_that_fail(monkeypatch, limit, value, batches):
    monkeypatch.setitem(app.conf, "task_always_eager", True)
    monkeypatch.setattr(tasks, limit, value)
    people, tried = [factories.person() for _ in range(5)], defaultdict(list)

    def refuse(person, *, batch):
        tried[batch].append(person)
        raise ValueError

    @app.task(name=f"tests.{limit}", shared=False)
    def try_all(after=0):
        tasks.in_batches(User.objects.order_by("-pk"), refuse, task=try_all, after=after, batch=after)

    try_all()

    assert [person for batch in tried.values() for person in batch] == people
    assert [len(batch) for batch in tried.values()] == batches


def test_a_task_does_not_begin_again_while_its_next_batch_waits(monkeypatch):
    monkeypatch.setattr(tasks, "BATCH_ROWS", 2)
    people, seen = [factories.person() for _ in range(3)], []

    @app.task(shared=False)
    def see_all(after=0):
        tasks.in_batches(User.objects.all(), seen.append, task=see_all, after=after)

    monkeypatch.setattr(see_all, "delay", lambda after: None)  # no worker takes it
    see_all()
    see_all()
    assert seen == people[:2]

    see_all(after=people[1].pk)
    see_all()
    assert seen == [*people, *people[:2]]


def test_every_task_is_scheduled_unless_a_page_starts_it():
    app.autodiscover_tasks(force=True)
    ours = {name for name in app.tasks if not name.startswith(("celery.", "tests."))}
    scheduled = {entry["task"] for entry in app.conf.beat_schedule.values()}

    assert ours ^ scheduled == {"clusters.tasks.read_file", "common.tasks.delete_from_bucket"}
