"""What pip-audit says becomes passed, failed or skipped."""

import pytest

from devtools.vulnerabilities import SKIPPED, judge

SOUND = {"name": "django", "version": "5.2.19", "vulns": []}
HOLED = {"name": "nh3", "version": "0.1", "vulns": [{"id": "PYSEC-2026-1", "fix_versions": ["0.3"]}]}
UNKNOWN = {"name": "redis", "skip_reason": "Dependency not found on PyPI"}


@pytest.mark.parametrize(
    ("packages", "code", "said"),
    [
        ([SOUND], 0, ""),
        ([SOUND, HOLED], 1, "nh3 0.1: PYSEC-2026-1, fixed in ['0.3']"),
        ([SOUND, UNKNOWN], 1, "Dependency not found on PyPI"),
        ([UNKNOWN], SKIPPED, "This package index doesn't know about vulnerabilities."),
    ],
    ids=["sound", "vulnerable", "one unknown", "all unknown"],
)
def test_a_verdict_is_given_only_where_someone_knows(packages, code, said):
    assert judge(packages) == (code, [said] if said else [])
