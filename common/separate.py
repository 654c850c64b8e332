"""Read an untrusted file in a separate process, which is stopped if it takes too much time or memory (ADR 37)."""

import logging
import pickle
import resource
import subprocess
import sys
from contextlib import redirect_stdout

from django.conf import settings
from django.core.exceptions import ValidationError

logger = logging.getLogger(__name__)

MOST_MEMORY = 2**29


class StoppedError(Exception):
    """The process ran out of time or memory, or failed in another way."""


def call(function, *args, seconds, memory=MOST_MEMORY):
    """Return `function(*args)`, or raise its ValidationError. Raises StoppedError if it fails otherwise.

    Django isn't set up in that process, so the module of `function` can't import models.
    """
    command = [sys.executable, "-m", __name__, str(seconds), str(memory)]
    options = {"cwd": settings.BASE_DIR, "capture_output": True, "check": True, "timeout": seconds}
    try:
        done = subprocess.run(command, input=pickle.dumps((function, args)), **options)  # noqa: S603 - our own program
    except subprocess.SubprocessError as problem:
        logger.warning("%s.%s was stopped: %s", function.__module__, function.__name__, problem)
        raise StoppedError from problem
    result, failure = pickle.loads(done.stdout)  # noqa: S301 - written by `_answer`
    if failure:
        logger.warning("%s.%s was stopped: %s", function.__module__, function.__name__, failure)
        raise StoppedError
    if isinstance(result, ValidationError):
        raise result
    return result


def _answer():
    """(result, name of the exception). An exception's text could quote the file, so it's kept out of the log."""
    try:
        function, args = pickle.load(sys.stdin.buffer)  # noqa: S301 - written by `call`
        with redirect_stdout(sys.stderr):  # openpyxl prints some of its complaints
            return function(*args), ""
    except ValidationError as refusal:
        return refusal, ""
    except Exception as problem:  # whatever it is, `call` logs it and raises StoppedError
        return None, type(problem).__name__


if __name__ == "__main__":
    seconds, memory = map(int, sys.argv[1:])
    resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds))  # in case the caller is killed first
    resource.setrlimit(resource.RLIMIT_AS, (memory, memory))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))  # a crash must leave no copy of the file on disk
    pickle.dump(_answer(), sys.stdout.buffer)
