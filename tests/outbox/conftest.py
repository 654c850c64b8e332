"""What the tests of emails share."""

import pytest

from tests import factories
from tests import mail_server as mail_server_module


@pytest.fixture
def reader(db):
    """Someone who gets emails."""
    return factories.person("reader@schools.example", "Head teacher, Moss Bank")


@pytest.fixture
def template(settings, tmp_path):
    """Write an email template of the test's own: `template("Subject\\n\\nBody")` returns its name."""
    *others, emails = settings.TEMPLATES
    settings.TEMPLATES = [*others, {**emails, "DIRS": [tmp_path, *emails["DIRS"]]}]

    def write(text, name="test"):
        (tmp_path / f"{name}.md").write_text(text)
        return name

    return write


@pytest.fixture
def mail_server(settings):
    """A scripted mail server that the portal sends through."""
    script = mail_server_module.Script()
    controller = mail_server_module.start(script)
    settings.MAILERS = {"default": {"OPTIONS": {"host": "127.0.0.1", "port": controller.port, "timeout": 20}}}
    yield script
    controller.stop()
