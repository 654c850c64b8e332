"""Two web servers and two workers with one database, one broker and one bucket, as deploy/several-machines.md says.

One of each is killed while people read pages and emails go out.
"""

import os
import signal
import subprocess
import sys
import threading
import time
from collections import Counter
from http.client import HTTPException

import pytest

from tests.documents.files import PDF
from tests.ports import free_port
from tests.programs import installed
from tests.trials.field import answers, ask

pytestmark = [pytest.mark.trial, pytest.mark.full_dose]
NGINX = """
daemon off;
pid {folder}/nginx.pid;
error_log {folder}/nginx.log;
events {{}}
http {{
    access_log off;
    upstream portal {{
        server 127.0.0.1:{first} max_fails=1 fail_timeout=10s;
        server 127.0.0.1:{second} max_fails=1 fail_timeout=10s;
    }}
    server {{
        listen 127.0.0.1:{port};
        proxy_connect_timeout 2s;
        location / {{
            proxy_pass http://portal;
            proxy_set_header Host $host;
        }}
    }}
}}
"""


@pytest.fixture
def balancer(own_field, tmp_path):
    """nginx before two web servers: `balancer(first, second)` returns its port."""
    program = installed("nginx", package="nginx-light")
    started = []

    def start(first, second):
        port, settings = free_port(), tmp_path / "nginx.conf"
        settings.write_text(NGINX.format(folder=tmp_path, first=first, second=second, port=port))
        started.append(subprocess.Popen([program, "-c", settings], stderr=subprocess.DEVNULL))
        own_field.wait(lambda: answers(port), 10, "nginx")
        return port

    yield start
    for nginx in started:
        nginx.terminate()
        nginx.wait()


class Readers:
    """People who read pages all the time. `answers` is {(page, status, whether it was right): how often}."""

    def __init__(self, port, pages, number=6):
        self.port, self.pages, self.answers, self.is_over = port, pages, Counter(), False
        self.threads = [threading.Thread(target=self.read) for _ in range(number)]

    def read(self):
        while not self.is_over:
            for page, expected in self.pages.items():
                try:
                    status, text = ask(self.port, page)
                except (OSError, HTTPException) as fault:
                    status, text = type(fault).__name__, ""
                self.answers[page, status, expected in text] += 1

    def __enter__(self):
        for thread in self.threads:
            thread.start()
        return self

    def __exit__(self, *_):
        self.is_over = True
        for thread in self.threads:
            thread.join()


def test_a_web_server_and_a_worker_that_die_are_not_missed(own_field, bucket, balancer, dose):
    emails = dose(150, 2000)
    own_field.environment |= bucket
    add = [sys.executable, "-m", "tests.trials.document"]
    document = subprocess.run(add, env=own_field.environment, capture_output=True, text=True, check=True).stdout.strip()
    (web, first), (_, second) = own_field.start_web(), own_field.start_web()
    worker, _ = own_field.start_worker(), own_field.start_worker()
    own_field.start_beat()
    port = balancer(first, second)

    with Readers(port, {"/find-a-school/?q=moss": "Moss Bank", document: PDF.decode()}) as readers:
        own_field.seed(emails, seconds=dose(6, 60))
        time.sleep(dose(3, 20))
        for machine in (web, worker.process):
            os.killpg(machine.pid, signal.SIGKILL)
        time.sleep(dose(5, 60))
    own_field.wait(lambda: own_field.states()["sent"] >= emails, 60, "the other worker")

    answers, sent, twice = readers.answers.total(), own_field.states()["sent"], len(own_field.duplicates())
    print(f"two of each, one of each killed: {answers} answers, {sent} emails, {twice} of them twice")
    wrong = [status for _, status, is_right in readers.answers.elements() if (status, is_right) != (200, True)]
    assert set(wrong) <= {"IncompleteRead"}  # nginx can't ask another server once half an answer has gone out
    assert len(wrong) <= len(readers.threads)
    assert twice <= 2  # those in hand
    assert own_field.lost() == set()
