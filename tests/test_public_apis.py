"""Ruff refuses to read or import what a library keeps private. This refuses to override it, or to pass it as an
argument."""

import ast
from importlib import import_module
from inspect import isclass
from pkgutil import walk_packages

from django import forms
from django.conf import settings

PACKAGES = ["accounts", "clusters", "common", "config", "documents", "funding", "home", "ledger", "meetings", "outbox"]
PACKAGES += ["partnerships", "resources", "training"]
DOCUMENTED = {"_save"}
"""Django tells whoever writes a storage to override it."""


def is_ours(cls):
    return cls.__module__.partition(".")[0] in (*PACKAGES, "tests")


def private_overrides(cls):
    """The private methods of libraries that `cls` replaces."""
    own = [name for name, value in vars(cls).items() if callable(value) and name[0] == "_" and name[-1] != "_"]
    of_libraries = [base for base in cls.__mro__ if not is_ours(base)]
    return [name for name in set(own) - DOCUMENTED if any(callable(vars(base).get(name)) for base in of_libraries)]


def test_an_override_is_noticed():
    class Form(forms.Form):
        def _post_clean(self):
            pass

    assert private_overrides(Form) == ["_post_clean"]


def test_no_class_overrides_a_private_method_of_a_library():
    names = [each.name for app in PACKAGES for each in walk_packages([str(settings.BASE_DIR / app)], f"{app}.")]
    modules = [import_module(name) for name in names if name != "config.wsgi"]  # which would change this process
    classes = {each for module in modules for each in vars(module).values() if isclass(each) and is_ours(each)}

    assert len(classes) > 100
    assert {cls: found for cls in classes if (found := private_overrides(cls))} == {}


def test_no_call_passes_a_private_argument():
    files = [file for app in PACKAGES for file in (settings.BASE_DIR / app).rglob("*.py")]
    files = [file for file in files if file.parent.name != "migrations"]  # Django writes `Q(_connector=…)` there
    nodes = [(file, node) for file in files for node in ast.walk(ast.parse(file.read_text()))]
    arguments = [(file, node.arg) for file, node in nodes if isinstance(node, ast.keyword) and node.arg]

    assert len(arguments) > 1000
    assert [(file, name) for file, name in arguments if name.startswith("_")] == []
