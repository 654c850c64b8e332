"""What documents say of tests is true."""

import re
import tomllib

import pytest
from django.conf import settings

# How many requirements of levels 1 and 2 each section of OWASP ASVS 5.0 has. They come first; those of level 3 follow.
ASVS = """
1.1: 2, 1.2: 9, 1.3: 11, 1.4: 3, 1.5: 2, 2.1: 3, 2.2: 3, 2.3: 4, 2.4: 1, 3.2: 2, 3.3: 4, 3.4: 6, 3.5: 5, 3.7: 2,
4.1: 3, 4.2: 1, 4.3: 2, 4.4: 4, 5.1: 1, 5.2: 3, 5.3: 2, 5.4: 3, 6.1: 3, 6.2: 12, 6.3: 4, 6.4: 4, 6.5: 5, 6.6: 3, 6.8: 4,
7.1: 3, 7.2: 4, 7.3: 2, 7.4: 5, 7.5: 2, 7.6: 2, 8.1: 2, 8.2: 3, 8.3: 1, 8.4: 1, 9.1: 3, 9.2: 4, 10.1: 2, 10.2: 2,
10.3: 4, 10.4: 11, 10.5: 5, 10.6: 2, 10.7: 3, 11.1: 2, 11.2: 3, 11.3: 3, 11.4: 4, 11.5: 1, 11.6: 1, 12.1: 3, 12.2: 2,
12.3: 4, 13.1: 1, 13.2: 5, 13.3: 2, 13.4: 5, 14.1: 2, 14.2: 4, 14.3: 3, 15.1: 3, 15.2: 3, 15.3: 7, 16.1: 1, 16.2: 5,
16.3: 4, 16.4: 3, 16.5: 3, 17.1: 1, 17.2: 4, 17.3: 2
"""


@pytest.mark.parametrize("name", ["meetings.md", "assurance/asvs.md"])
def test_the_tests_that_a_document_names_exist(name):
    document = settings.BASE_DIR / "docs" / name
    named = re.findall(r"\[(test_\w+)\]\((\S+)\)", document.read_text())

    assert named
    assert [name for name, file in named if f"def {name}(" not in (document.parent / file).read_text()] == []


def test_each_requirement_of_asvs_is_answered_once():
    sections = (section.split(":") for section in ASVS.split(","))
    wanted = [f"{name.strip()}.{number}" for name, many in sections for number in range(1, int(many) + 1)]
    answers = re.findall(r"\b\d+\.\d+\.\d+\b", (settings.BASE_DIR / "docs" / "assurance" / "asvs.md").read_text())

    assert len(wanted) == 253
    assert sorted(answers) == sorted(wanted)


@pytest.mark.parametrize("document", ["money.md", "reliability.md"])
def test_the_tests_that_show_how_money_works_and_what_faults_do_exist(document):
    named = re.findall(r"`(tests/\S+\.py)`", (settings.BASE_DIR / "docs" / document).read_text())

    assert named
    assert [file for file in named if not (settings.BASE_DIR / file).exists()] == []


def test_the_guide_installs_this_release():
    version = tomllib.loads((settings.BASE_DIR / "pyproject.toml").read_text())["project"]["version"]
    guide = (settings.BASE_DIR / "deploy/README.md").read_text()

    assert set(re.findall(r"(?:--branch |releases/)(\d[\d.]+)", guide)) == {version}
