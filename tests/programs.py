"""Debian's programs that some tests need. Without one they skip, except where CI is set: there they fail."""

import os
import shutil

import pytest


def installed(name, *, package):
    """The path of the program `name`."""
    return shutil.which(name, path=f"{os.environ['PATH']}:/usr/sbin") or missing(name, package=package)


def missing(name, *, package):
    """End the test that needs `name`."""
    end = pytest.fail if os.environ.get("CI") == "true" else pytest.skip
    end(f"There is no {name} here. Run: sudo apt-get install {package}")
