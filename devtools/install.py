"""Install what `make run` needs into this checkout. Runs under the system's python3: standard library only.

`--test` installs what `make test` needs as well, `--server` only what a real installation needs. That includes Python,
so this file and conda.py also run under Debian 12's 3.11. A step is skipped when its files haven't changed.
"""

import fcntl
import hashlib
import os
import re
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parent.parent
LOCAL = CHECKOUT / ".local"
VENV = CHECKOUT / ".venv"
PYTHON = VENV / "bin" / "python"
CHECKOUT_ID = hashlib.sha256(str(CHECKOUT).encode()).hexdigest()[:12]
# Where the servers and their data are. PostgreSQL refuses to run as root: there it runs as `nobody`, who can't read a
# checkout below /root.
HOME = Path("/var/lib") / f"portal-{CHECKOUT_ID}" if os.getuid() == 0 else LOCAL / "services"

# Debian 12 has no Python 3.15, so a server gets its own. Releases share it, and the portal's account can read it.
# Raise the number after the last hyphen to install the same Python afresh, with the latest OpenSSL.
SERVER_PYTHON = Path("/opt/portal/python-3.15.1-1")
CERTIFICATES = Path("/etc/ssl/certs/ca-certificates.crt")
POSTGRESQL, VALKEY, NODE = "postgresql-18.6", "valkey-server-9.1.0", "nodejs-26.10.0"

TO_SERVE = ["requirements.txt"]
TO_RUN = ["requirements-local.txt", *TO_SERVE]  # uv, among the first, then installs the others
TO_TEST = [*TO_RUN, "requirements-test.txt"]
# Each list is complete, so nobody needs to look for what a package says it needs.
PIP_INSTALL = ["install", "--quiet", "--require-hashes", "--no-deps", "--only-binary", ":all:"]

# Chromium without its windows takes half the processor's time of the whole one.
HEADLESS = "chromium-headless-shell"
BROWSERS = [HEADLESS, "chromium", "chromium-browser", "google-chrome-stable", "google-chrome"]
PLAYWRIGHT_FOLDERS = ["~/.cache/ms-playwright", "~/Library/Caches/ms-playwright"]
PLAYWRIGHT_BROWSERS = [
    "chromium_headless_shell-*/*/chrome-headless-shell",
    "chromium-*/chrome-linux*/chrome",
    "chromium-*/chrome-mac*/*.app/Contents/MacOS/*",
]


class InstallError(Exception):
    """A step failed; the message says what to do about it."""


def install_python_packages(*requirements):
    """Install the packages listed in `requirements`, checked against their hashes."""
    for name in requirements:
        stamp, digest = VENV / f"{name}.stamp", digest_of(CHECKOUT / name)
        if not is_current(stamp, digest):
            print(f"Installing the Python packages of {name}.", flush=True)
            install = [*PIP_INSTALL, "-r", CHECKOUT / name]
            # uv takes seconds where pip takes a minute, but it doesn't know pip's settings, such as those of a mirror.
            if not works(VENV / "bin" / "uv", "pip", *install, "--python", PYTHON):
                pip = [PYTHON, "-m", "pip", "--disable-pip-version-check"]
                run(pip + install, f"pip could not install {name}: see above.")
            stamp.write_text(digest)


def compile_python_packages():
    """Compile what uv installed. Where PYTHONDONTWRITEBYTECODE is set, as in many containers, every process that a test
    starts would otherwise compile Django again."""
    stamp, digest = VENV / "compiled.stamp", digest_of(*(CHECKOUT / name for name in TO_TEST))
    if not is_current(stamp, digest):
        works(PYTHON, "-m", "compileall", "-qq", "-j", "0", VENV / "lib")  # some packages hold files that don't compile
        stamp.write_text(digest)


def install_program(name):
    """Install a program that pip can't install, such as "postgresql-18.6", from conda-forge."""
    folder = HOME / name
    if not (folder / "installed").exists():
        print(f"Installing {name} from conda-forge.", flush=True)
        run([PYTHON, "-m", "devtools.conda", name, folder], f"{name} could not be installed: see above.")
        (folder / "installed").touch()


def build_front_end():
    """Build styles, icons and scripts from their packages."""
    if subprocess.run([PYTHON, "-m", "devtools.frontend"], cwd=CHECKOUT, check=False).returncode:
        raise InstallError("The front end could not be built: see above.")


def install_server_python():
    """Install SERVER_PYTHON from conda-forge, with the help of the system's older one, and return its path."""
    if not (SERVER_PYTHON / "installed").exists():
        name = SERVER_PYTHON.name.rpartition("-")[0]
        failure = f"{name} could not be installed: see above."
        print(f"Installing {name} from conda-forge.", flush=True)
        # Only this package with its hashes: the others may not exist for the older Python.
        rattler = re.search(r"py-rattler==.*(\n +.*)*", (CHECKOUT / "requirements-local.txt").read_text())[0]
        with tempfile.TemporaryDirectory(dir=LOCAL) as folder:
            helper, needed = Path(folder) / "bin" / "python", Path(folder) / "requirements.txt"
            needed.write_text(rattler)
            run([sys.executable, "-m", "venv", folder], failure)
            run([helper, "-m", "pip", *PIP_INSTALL, "-r", needed], failure)
            run([helper, "-m", "devtools.conda", name, SERVER_PYTHON], failure)
        # Use the server's certificate authorities, which may include the council's own.
        (SERVER_PYTHON / "ssl" / "cert.pem").unlink(missing_ok=True)
        (SERVER_PYTHON / "ssl" / "cert.pem").symlink_to(CERTIFICATES)
        (SERVER_PYTHON / "installed").touch()
    return SERVER_PYTHON / "bin" / "python3"


def make_venv(python):
    """Make .venv with `python`, unless there is one that works and was made with it."""
    if PYTHON.resolve() == Path(python).resolve() and works(PYTHON, "-c", "import pip"):
        return
    if not works(python, "-c", "import ensurepip, venv"):
        apt_install("python3-venv")
    print("Making a virtual environment in .venv.", flush=True)
    shutil.rmtree(VENV, ignore_errors=True)
    run([python, "-m", "venv", VENV], "The virtual environment could not be made.")


def find_chromium():
    """The path of a Chromium that runs here, or None. $CHROMIUM comes first, then the system's, then Playwright's."""
    found = [shutil.which(name) for name in ([os.environ["CHROMIUM"]] if "CHROMIUM" in os.environ else BROWSERS)]
    for folder in filter(None, [os.environ.get("PLAYWRIGHT_BROWSERS_PATH"), *PLAYWRIGHT_FOLDERS]):
        found += [file for pattern in PLAYWRIGHT_BROWSERS for file in Path(folder).expanduser().glob(pattern)]
    return next((str(path) for path in found if path and works(path, "--version")), None)


def install_chromium():
    """Install a Chromium, unless there is one. Without it the browser tests are skipped."""
    tried = VENV / "chromium.stamp"
    if shutil.which(HEADLESS) or (find_chromium() and (tried.exists() or not can_apt())):
        return
    try:
        if can_apt():
            apt_install(HEADLESS, "fonts-liberation", "libatomic1")
        else:
            print("Downloading Chromium for the browser tests.", flush=True)
            download = [PYTHON, "-m", "playwright", "install", "--only-shell", "chromium"]
            run(download, "Playwright could not download Chromium.")
    except InstallError as error:
        print(error, flush=True)
    if not find_chromium():
        print("There is no Chromium, so the browser tests will be skipped. Run: sudo apt-get install chromium")
    tried.touch()


def digest_of(*files):
    """A digest that changes whenever one of `files` does."""
    digest = hashlib.sha256()
    for file in sorted(files):
        digest.update(f"{file.relative_to(CHECKOUT)}\0".encode() + file.read_bytes() + b"\0")
    return digest.hexdigest()


def is_current(stamp, digest):
    """Whether the step that writes the file `stamp` was already done for `digest`."""
    return stamp.exists() and stamp.read_text() == digest


def works(*command):
    """Whether `command` runs without an error."""
    try:
        return subprocess.run([str(part) for part in command], capture_output=True, check=False).returncode == 0
    except OSError:
        return False


def run(command, failure, **kwargs):
    """Run `command`. If it fails, show its output and raise InstallError with the sentence `failure`."""
    done = subprocess.run(
        [str(part) for part in command],
        cwd=CHECKOUT,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        check=False,
        **kwargs,
    )
    if done.returncode:
        sys.stderr.buffer.write(done.stdout)
        raise InstallError(failure)


def can_apt():
    """Whether this is Debian or Ubuntu and we may install its packages."""
    return os.getuid() == 0 and shutil.which("apt-get") is not None


def apt_install(*packages):
    """Install Debian packages."""
    if not can_apt():
        raise InstallError(f"Something is missing here. Run: sudo apt-get install {' '.join(packages)}")
    print(f"Installing {', '.join(packages)} with apt-get.", flush=True)
    quiet = {**os.environ, "DEBIAN_FRONTEND": "noninteractive"}
    run(["apt-get", "update", "-qq"], "apt-get could not read its package lists.", env=quiet)
    install = ["apt-get", "install", "-y", "-qq", "--no-install-recommends", *packages]
    run(install, f"apt-get could not install {' '.join(packages)}.", env=quiet)


def main(arguments):
    """Install everything, one process at a time."""
    if sys.version_info < (3, 15) and "--server" not in arguments:
        sys.exit(f"The portal needs Python 3.15 or later, and python3 is {sys.version.split()[0]}.")
    LOCAL.mkdir(exist_ok=True)
    with (LOCAL / "install.lock").open("a") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        make_venv(install_server_python() if "--server" in arguments else sys.executable)
        install_python_packages(
            *(TO_TEST if "--test" in arguments else TO_SERVE if "--server" in arguments else TO_RUN)
        )
        with ThreadPoolExecutor() as pool:
            front_end = pool.submit(build_front_end)  # while the servers are downloaded
            if "--server" not in arguments:
                install_program(POSTGRESQL)
                install_program(VALKEY)
            front_end.result()
        if "--test" in arguments:
            compile_python_packages()
            install_chromium()


if __name__ == "__main__":
    try:
        main(sys.argv[1:])
    except InstallError as error:
        sys.exit(str(error))
    except PermissionError as error:
        sys.exit(f"{error.filename} belongs to another user. Use a clone of your own.")
    except KeyboardInterrupt:
        sys.exit(130)
