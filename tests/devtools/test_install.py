"""Installing does nothing twice, and packages are the ones whose hashes we know."""

import os
import re
import shutil
import subprocess
import sys
import tomllib
from pathlib import Path

import pytest

from devtools import frontend, install
from devtools.install import CHECKOUT, InstallError

DOWNLOAD = re.compile(r'^--(index-url|find-links)|"resolved"|://\S+\.(whl|tgz|tar\.gz)', re.MULTILINE)


def test_install_does_nothing_twice():
    command = [sys.executable, "-m", "devtools.install", "--test"]
    for _ in range(2):
        done = subprocess.run(command, cwd=CHECKOUT, capture_output=True, text=True, check=True)

    assert done.stdout == ""


def test_every_requirement_is_pinned_by_its_hash():
    for name in install.TO_TEST:
        lines = (CHECKOUT / name).read_text().replace("\\\n", " ").splitlines()

        assert [line for line in lines if line and line[0].isalpha() and "--hash=sha256:" not in line] == []


def test_no_file_records_where_packages_come_from():
    for name in [*install.TO_TEST, "package-lock.json"]:
        assert not DOWNLOAD.search((CHECKOUT / name).read_text())


def test_a_failing_step_shows_its_output(capfd):
    with pytest.raises(InstallError, match="It could not be done"):
        install.run([sys.executable, "-c", "print('because'); raise SystemExit(1)"], "It could not be done")

    assert "because" in capfd.readouterr().err


def test_every_file_asks_for_the_same_python():
    version = (CHECKOUT / ".python-version").read_text().strip()

    assert tomllib.loads((CHECKOUT / "pyproject.toml").read_text())["project"]["requires-python"] == f">={version}"
    assert install.SERVER_PYTHON.name.startswith(f"python-{version}.")
    assert f"--python-version {version} " in (CHECKOUT / "Makefile").read_text()


def test_the_environment_is_made_anew_only_when_python_has_changed(tmp_path, monkeypatch):
    monkeypatch.setattr(install, "VENV", tmp_path)
    monkeypatch.setattr(install, "PYTHON", tmp_path / "bin" / "python")
    install.PYTHON.parent.mkdir()
    install.PYTHON.symlink_to(shutil.which("true"))

    install.make_venv(sys.executable)
    (tmp_path / "kept").touch()
    install.make_venv(sys.executable)

    assert install.PYTHON.resolve() == Path(sys.executable).resolve()
    assert (tmp_path / "kept").exists()


@pytest.mark.parametrize(("release", "will_do"), [(24, False), (26, True), (28, True)])
def test_an_old_node_will_not_do(release, will_do, tmp_path, monkeypatch):
    (tmp_path / "pretend.js").write_text(f"Object.defineProperty(process.versions, 'node', {{value: '{release}.1.0'}})")
    monkeypatch.setenv("NODE_OPTIONS", f"--require {tmp_path / 'pretend.js'}")

    assert frontend.node_works() is will_do


@pytest.mark.trial
def test_a_server_gets_a_python_that_uses_its_certificate_authorities(tmp_path):
    folder = tmp_path / install.SERVER_PYTHON.name
    program = f"from devtools import install as i; i.SERVER_PYTHON = i.Path('{folder}'); i.install_server_python()"
    subprocess.run([shutil.which("python3", path=os.defpath), "-c", program], cwd=CHECKOUT, check=True)

    ask = "import platform, ssl; print(platform.python_version(), ssl.get_default_verify_paths().cafile)"
    version, trusted = subprocess.check_output([folder / "bin" / "python3", "-c", ask], env={}, text=True).split()

    assert folder.name.startswith(f"python-{version}-")
    assert Path(trusted).resolve() == install.CERTIFICATES.resolve()
