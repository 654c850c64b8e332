"""The built front end: small, complete, and built again only when its sources change."""

import gzip
import os
import re

import pytest
from django.contrib.staticfiles.storage import staticfiles_storage
from django.core.management import call_command

from devtools import frontend
from devtools.install import CHECKOUT

STATIC_TAG = re.compile(r"""\{% static ['"]([^'"]+)['"]""")
GZIP_LEVEL = 9
"""WhiteNoise's."""


@pytest.fixture(scope="module")
def built(tmp_path_factory):
    """A front end built in a folder of its own, while others use the checkout's."""
    folder = tmp_path_factory.mktemp("build")
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(frontend, "BUILT", folder / "static")
        patch.setattr(frontend, "STAMP", folder / "static.stamp")
        frontend.build()
        yield folder / "static"


def test_it_is_built_again_only_when_needed(built, capsys):
    frontend.build()
    assert capsys.readouterr().out == ""

    os.rename(built, built.with_name("away"))
    frontend.build()
    assert capsys.readouterr().out == "Building the front end.\n"


def test_what_templates_name_is_served_under_a_hashed_name(built, settings):
    settings.STATICFILES_DIRS = [built]
    settings.STATIC_ROOT = built.with_name("collected")
    hashing = {"BACKEND": "whitenoise.storage.CompressedManifestStaticFilesStorage"}
    settings.STORAGES = {**settings.STORAGES, "staticfiles": hashing}
    templates = "".join(file.read_text() for file in (CHECKOUT / "templates").rglob("*.html"))

    call_command("collectstatic", interactive=False, verbosity=0)

    for name in set(STATIC_TAG.findall(templates)):
        assert (settings.STATIC_ROOT / staticfiles_storage.stored_name(name)).exists()
        assert staticfiles_storage.stored_name(name) != name


def test_styles_and_scripts_of_every_page_stay_small(built):
    files = ["portal.css", "portal.js", "idle.js", "supported.js", "govuk-frontend.js"]

    assert sum(len(gzip.compress((built / name).read_bytes(), GZIP_LEVEL)) for name in files) < 35_000
    assert sum(len(gzip.compress(file.read_bytes(), GZIP_LEVEL)) for file in built.glob("*.*s")) < 60_000


def test_styles_ask_for_no_file_that_is_not_there(built):
    css = (built / "portal.css").read_text()

    asked = re.findall(r"""url\(["']?([^)"']+)""", css)
    assert [url for url in asked if not (built / url).is_file()] == []
    assert not re.search("@import|GDS Transport|crown|crest", css)


def test_the_font_stays_small(built):
    assert (built / "schibsted-grotesk.woff2").stat().st_size < 50_000


def test_icons_that_templates_name_are_in_the_sprite(built):
    drawn = re.findall('symbol id="([^"]+)"', (built / "icons.svg").read_text())

    assert {"m-moss", "i-search", "i-chevron-left"} <= set(drawn)
