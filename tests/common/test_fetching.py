"""Fetching what people typed the address of."""

import itertools
import time
import tracemalloc

import pytest

from common import fetching
from common.fetching import CannotFetchError, fetch, is_public
from tests.internet import PUBLIC

ADDRESS = "https://calendar.example/me.ics"
INSIDE = """
    127.0.0.1 10.1.2.3 172.16.0.1 192.168.0.1 169.254.169.254 100.64.0.1 0.0.0.0 224.0.0.1 255.255.255.255 ::1 ::
    fe80::1 fe80::1%eth0 fd00::1 ff02::1 ::ffff:127.0.0.1 ::ffff:a00:1 64:ff9b::a00:1 2002:a00:1:: 2001:db8::1
"""


@pytest.fixture(autouse=True)
def page(internet):
    internet.pages["/me.ics"] = (200, {}, [b"BEGIN:", b"VCALENDAR"])


def refused(url):
    with pytest.raises(CannotFetchError) as refusal:
        fetch(url)
    return str(refusal.value) == ""


def test_it_is_asked_for_by_name_and_without_anything_that_says_who_asks(internet, monkeypatch):
    monkeypatch.setenv("HTTPS_PROXY", "http://10.0.0.1:3128")

    assert fetch(ADDRESS) == b"BEGIN:VCALENDAR"

    assert internet.reached == [(PUBLIC, 443)]
    (asked,) = internet.asked
    assert asked["Host"] == "calendar.example"
    assert asked.keys() == {"Host", "Accept", "Accept-Encoding", "User-Agent"}


@pytest.mark.parametrize("address", INSIDE.split())
def test_no_address_but_a_public_one_is_connected_to(internet, address):
    internet.names["calendar.example"] = [address]

    assert refused(ADDRESS)
    assert not is_public(address)
    assert internet.reached == []


def test_public_addresses_are():
    assert all(map(is_public, [PUBLIC, "2606:4700:4700::1111", f"::ffff:{PUBLIC}"]))


def test_a_name_that_leads_elsewhere_the_second_time_changes_nothing(internet):
    internet.names["calendar.example"] = [PUBLIC, "127.0.0.1"]

    fetch(ADDRESS)

    assert internet.reached == [(PUBLIC, 443)]
    assert refused(ADDRESS)


@pytest.mark.parametrize(
    "url",
    [
        "http://calendar.example/me.ics",
        "file:///etc/passwd",
        "https://calendar.example:8443/me.ics",
        "https://me:secret@calendar.example/me.ics",
        "https:///me.ics",
        "https://calendar.example/me.ics\r\nX: 1",
        "https://[broken",
        "https://calendar.example/missing.ics",
        "https://unknown.example/me.ics",
        "",
    ],
)
def test_what_is_refused(url):
    assert refused(url)


def test_a_redirect_is_followed_and_checked(internet):
    internet.pages["/moved"] = (302, {"Location": "https://other.example/me.ics"}, [])
    internet.pages["/round"] = (302, {"Location": "/round"}, [])
    internet.pages["/down"] = (302, {"Location": "http://other.example/me.ics"}, [])

    assert fetch("https://calendar.example/moved") == b"BEGIN:VCALENDAR"
    assert refused("https://calendar.example/round")
    assert refused("https://calendar.example/down")
    internet.reached.clear()
    internet.names["other.example"] = ["10.0.0.1"]
    assert refused("https://calendar.example/moved")
    assert internet.reached == [(PUBLIC, 443)]


def test_a_certificate_for_another_name_is_refused(internet):
    internet.names["stranger.example"] = [PUBLIC]

    assert refused("https://stranger.example/me.ics")
    assert internet.asked == []


@pytest.mark.parametrize("size", [b"-1", b"-ffffffffffffffffffff"])
def test_a_chunk_of_negative_size_gets_no_more_memory(internet, size):
    internet.pages["/me.ics"] = (200, {"Transfer-Encoding": "chunked"}, [size + b"\r\n", *[b"." * 1_000_000] * 50])

    tracemalloc.start()
    try:
        assert refused(ADDRESS)
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()

    assert peak < 4 * fetching.MOST_BYTES


def test_what_never_ends_is_given_up(internet, monkeypatch):
    def slowly():
        for _ in range(100):
            time.sleep(0.05)
            yield b"."

    internet.pages["/large"] = (200, {}, itertools.repeat(b"." * 100_000))
    internet.pages["/slow"] = (200, {}, slowly())

    assert refused("https://calendar.example/large")
    monkeypatch.setattr(fetching, "MOST_SECONDS", 0.5)
    began = time.monotonic()
    assert refused("https://calendar.example/slow")
    assert time.monotonic() - began < 2
