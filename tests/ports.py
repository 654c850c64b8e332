"""Ports for the servers that tests start."""

import itertools
import os
import random
import socket
from contextlib import suppress

# A port has to stay free until its server has started. So these lie below 32768, from where the system hands out ports
# by itself, to outgoing connections too; and each test process has its own.
_WORKER = int(os.environ.get("PYTEST_XDIST_WORKER", "gw0").removeprefix("gw"))
_OURS = range(20_000 + _WORKER, 32_768, int(os.environ.get("PYTEST_XDIST_WORKER_COUNT", "1")))
_in_turn = itertools.cycle(random.SystemRandom().sample(_OURS, len(_OURS)))


def free_port():
    """A port that nobody listens on, and that no other test is given."""
    for port in itertools.islice(_in_turn, len(_OURS)):
        with socket.socket() as trial, suppress(OSError):
            trial.bind(("127.0.0.1", port))
            return port
    raise OSError("No port is free.")
