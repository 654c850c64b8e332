"""Fetch what lies at an address that someone typed, and let nobody reach the portal's own network that way.

Only https and port 443. A name is looked up once, and the connection goes to the very address that was checked, also
after each redirect. No proxy, no cookies, no passwords.
"""

import ipaddress
import socket
import ssl
import time
from contextlib import closing
from http.client import HTTPException, HTTPSConnection
from urllib.parse import urljoin, urlsplit

MOST_SECONDS = 8
MOST_BYTES = 5_000_000
MOST_REDIRECTS = 3
INTERNET = ipaddress.ip_network("2000::/3")
"""Where all of IPv6's public addresses are. Those that stand for IPv4 ones in disguise are elsewhere, but for 6to4."""


class CannotFetchError(Exception):
    """Whatever the reason: saying it would tell which machines and names there are in the portal's own network."""


def fetch(url):
    """The bytes at `url`. Raises CannotFetchError if they are not public, too many, or take too long."""
    until = time.monotonic() + MOST_SECONDS
    try:
        for _ in range(1 + MOST_REDIRECTS):
            with closing(_Connection(url, until)) as connection:
                response = connection.ask()
                if response.status == 200:
                    return _body_of(response)
                if response.status not in {301, 302, 303, 307, 308}:
                    break
                url = urljoin(url, response.headers["Location"])
    except (OSError, ValueError, HTTPException) as problem:
        raise CannotFetchError from problem
    raise CannotFetchError


def _body_of(response):
    body = bytearray(MOST_BYTES + 1)
    size = response.readinto(body)  # read() forgets its limit if the server gives a chunk a negative size
    if size > MOST_BYTES:
        raise CannotFetchError
    return bytes(body[:size])


def is_public(address):
    """Whether the IP `address` is one of the internet: not private, local, reserved or for many receivers."""
    address = ipaddress.ip_address(address)
    if address.version == 6:
        if address.ipv4_mapped:
            return is_public(address.ipv4_mapped)
        if address not in INTERNET or address.sixtofour:
            return False
    return address.is_global and not address.is_multicast


class _Socket(ssl.SSLSocket):
    """Gives up at the moment `until`, even if something arrives all the time."""

    until = 0

    def recv_into(self, *args, **kwargs):
        self.settimeout(_left(self.until))
        return super().recv_into(*args, **kwargs)


class _Connection(HTTPSConnection):
    """A connection for one request, which must be over at the moment `until`."""

    def __init__(self, url, until):
        self.url, self.until = urlsplit(url), until
        if self.url.scheme != "https" or self.url.port not in {None, 443} or "@" in self.url.netloc:
            raise CannotFetchError
        self.security = ssl.create_default_context()
        self.security.sslsocket_class = _Socket
        super().__init__(self.url.hostname or "", 443, context=self.security)

    def connect(self):
        """Go to the machine of that name, if all of its addresses are public."""
        addresses = {each[4][0] for each in socket.getaddrinfo(self.host, 443, type=socket.SOCK_STREAM)}
        if not all(map(is_public, addresses)):
            raise CannotFetchError
        address = min(addresses, key=lambda each: ipaddress.ip_address(each).version)  # not every server has IPv6
        self.sock = socket.create_connection((address, 443), timeout=_left(self.until))
        self.sock.settimeout(_left(self.until))
        self.sock = self.security.wrap_socket(self.sock, server_hostname=self.host)
        self.sock.until = self.until

    def ask(self):
        """The response to the request."""
        path = f"{self.url.path or '/'}{'?' if self.url.query else ''}{self.url.query}"
        self.request("GET", path, headers={"Accept": "text/calendar, */*", "User-Agent": "School clusters portal"})
        return self.getresponse()


def _left(until):
    """The seconds until then. Raises TimeoutError if it has passed."""
    if (left := until - time.monotonic()) <= 0:
        raise TimeoutError
    return left
