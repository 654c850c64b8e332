"""Several people want the same at the same moment: with real threads on the real database."""

import http.client
import os
import random
import threading
from datetime import UTC, datetime, timedelta
from itertools import pairwise
from urllib.parse import urlencode, urlsplit

import pytest
from django.core.exceptions import ValidationError
from django.core.servers.basehttp import ThreadedWSGIServer, WSGIServer
from pytest_django.live_server_helper import LiveServer

from ledger.models import Recharge, SharedInvoice
from outbox.models import Email
from resources.bookings import actions as bookings
from resources.contracts import actions as contracts
from resources.cover import actions as cover
from resources.models import Booking, Contract, ContractMember, CoverRequest
from resources.uses import actions as uses
from tests import factories
from tests.resources.helpers import at, certify
from tests.together import at_once

pytestmark = pytest.mark.django_db(transaction=True)

ATTEMPTS = 500 if os.environ.get("TRIALS") == "full" else 50
WORKERS = 40
THREADS, BOOKINGS_EACH = 16, 12
SECRET = "a" * 32


def constraints(*jobs):
    """The sentences with which some of `jobs` are refused when all are done at once."""
    return [outcome.messages[0] for outcome in at_once(*jobs) if isinstance(outcome, ValidationError)]


@pytest.fixture
def heads(cast):
    """Head teachers of ten more schools of the cluster, each with a certified caretaker."""
    people = [factories.person() for _ in range(10)]
    for person in people:
        person.school = factories.school()
        factories.membership(cast.cluster, person.school)
        factories.post(person, person.school)
        certify(name="Caretaker", school=person.school)
    return people


def test_a_booking_has_one_outcome(cast, booking, draft, third, now):
    booking.starts_at, booking.ends_at = at(15, 10), at(15, 12)
    rival = draft(day=15, start=11, end=13, school=cast.ferndale)
    assert constraints(lambda: bookings.move(booking, seen=1, by=cast.sbm), lambda: bookings.book(rival, by=third)) == [
        "That slot has just been taken. Choose another time."
    ]

    other = bookings.book(draft(day=18), by=cast.sbm)
    decide = {"reason": "The pool is closed", "by": cast.lender}
    assert len(constraints(lambda: bookings.reject(other, **decide), lambda: bookings.cancel(other, **decide))) == 1


def test_the_first_school_that_accepts_has_the_request(cast, need, site_manager, heads):
    request = cover.ask(need(), by=cast.sbm)
    taken = constraints(
        *[lambda head=head: cover.accept(request, school=head.school, name="Caretaker", by=head) for head in heads[:5]]
    )
    assert taken == ["Another school has already accepted. Nobody else is needed."] * 4


def test_two_workers_charge_what_was_used_once(cast, booking, now):
    bookings.approve(booking, by=cast.lender)
    now.move_to(booking.ends_at)
    assert constraints(*[lambda by=by: uses.state(booking, quantity=2, by=by) for by in (cast.lender, cast.sbm)]) == []
    now.move_to(datetime(2027, 2, 1, 9, tzinfo=UTC))

    at_once(*[lambda: uses.charge(cast.moss_bank)] * 4)

    recharge = Recharge.objects.get()
    assert (recharge.net_pence, Booking.objects.get().recharge) == (2400, recharge)


def test_one_person_covers_at_one_school(cast, need, site_manager, third):
    requests = [cover.ask(need(), by=cast.sbm), cover.ask(need(school=cast.ferndale, start=9), by=third)]
    brook_lane = {"school": cast.brook_lane, "person": site_manager, "by": cast.organiser}

    busy = constraints(*[lambda each=each: cover.accept(each, **brook_lane) for each in requests])

    assert busy == ["This person is covering at another school at that time. Choose someone else."]
    assert CoverRequest.objects.filter(lender__isnull=False).count() == 1


def test_a_contract_is_joined_once_and_told_of_once(cast, now):
    days = {"starts_on": "2026-09-01", "ends_on": "2027-09-01", "notice_on": "2026-12-31"}
    prices = {"alone_pence": 90_000, "together_pence": 60_000}
    contract = Contract.objects.create(
        group=cast.cluster, title="Phonics", recorded_by=cast.organiser, **days, **prices
    )
    contract.refresh_from_db()

    def join():
        member = ContractMember(contract=Contract.objects.get(), school=cast.moss_bank, **prices)
        contracts.join(member, by=cast.sbm)

    assert constraints(join, join) == ["This school is already in the contract on those days."]
    at_once(*[lambda: contracts.remind(contract)] * 2)
    assert Email.objects.to(cast.organiser).count() == 1

    Contract.objects.update(payer=cast.brook_lane)
    assert constraints(*[lambda: contracts.invoice(contract)] * 4) == []
    assert SharedInvoice.objects.count() == 1


@pytest.fixture
def live_server(monkeypatch):
    """A server of the test's own with as many workers as a large one has, at whose door as many may queue as come at
    once."""
    workers, serve = threading.BoundedSemaphore(WORKERS), ThreadedWSGIServer.process_request_thread

    def serve_in_turn(*args):
        with workers:
            serve(*args)

    monkeypatch.setattr(ThreadedWSGIServer, "process_request_thread", serve_in_turn)
    monkeypatch.setattr(WSGIServer, "request_queue_size", ATTEMPTS)
    server = LiveServer("localhost")
    yield server
    server.stop()


@pytest.mark.trial
def test_of_hundreds_who_press_at_once_one_has_the_minibus(minibus, heads, sign_in, live_server):
    address = urlsplit(live_server.url + minibus.get_absolute_url())
    cookies = [sign_in(head).cookies["session"].value for head in heads]
    typed = {"date": "2027-01-14", "start": "10am", "end": "midday", "purpose": "Trip"}
    body = urlencode(typed | {"csrfmiddlewaretoken": SECRET})
    start, answers = threading.Barrier(ATTEMPTS), []

    def press(cookie):
        headers = {"Cookie": f"session={cookie}; csrf={SECRET}", "Content-Type": "application/x-www-form-urlencoded"}
        connection = http.client.HTTPConnection(address.netloc, timeout=600)
        start.wait()
        connection.request("POST", address.path, body, headers)
        answer = connection.getresponse()
        answers.append((answer.status, answer.read().decode()))
        connection.close()

    threads = [threading.Thread(target=press, args=[cookies[number % 10]]) for number in range(ATTEMPTS)]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()

    refused = [shown for status, shown in answers if status == 200]
    assert sorted(status for status, _ in answers) == [200] * (ATTEMPTS - 1) + [302]
    assert all("That slot has just been taken." in shown for shown in refused)
    assert all("The nearest free times" in shown for shown in refused)
    assert Booking.objects.live().count() == 1


@pytest.mark.trial
def test_overlapping_wishes_of_many_never_deadlock_and_never_overlap(minibus, heads):
    refused = set()

    def wish(number):
        """Try some times of one week, one after the other."""
        dice, head = random.Random(number), heads[number % len(heads)]
        for _ in range(BOOKINGS_EACH):
            starts_at = at(dice.randint(11, 15), 8) + timedelta(minutes=15 * dice.randint(0, 30))
            ends_at = starts_at + timedelta(minutes=15 * dice.randint(1, 9))
            wanted = Booking(resource=minibus, school=head.school, purpose="Trip", starts_at=starts_at, ends_at=ends_at)
            try:
                bookings.book(wanted, by=head)
            except ValidationError as refusal:
                refused.add(refusal.messages[0])

    at_once(*[lambda number=number: wish(number) for number in range(THREADS)])

    stored = Booking.objects.live().order_by("starts_at")
    assert refused == {"That slot has just been taken. Choose another time."}
    assert len(stored) > 5
    assert all(one.free_again_at <= other.starts_at for one, other in pairwise(stored))
