"""The static half of `make check`: format, lint, layers, migrations and deployment, all of them, then the verdict."""

import os
import subprocess
import sys
import time

from devtools.install import CHECKOUT, VENV
from devtools.services import Services
from devtools.vulnerabilities import SKIPPED

# A real installation's settings, at addresses where nothing listens. `main` adds a database for Django's checks.
INSTALLATION = {
    "DEBUG": "false",
    "SECRET_KEY": "h7Qk2vTz9mXc4LpR8sWdB3nYf6JgE1aUoK5tVxZiMwNqCrHbSyDuAeGj0PlF",  # pragma: allowlist secret
    "ALLOWED_HOSTS": "portal.example.org",
    "PORTAL_URL": "https://portal.example.org",
    "TRUSTED_PROXY_COUNT": "1",
    "DATABASE_URL": "postgres://portal@//nowhere/portal",
    "REDIS_URL": "unix:///nowhere/valkey.sock",
    "EMAIL_URL": "smtp://mail.example.org:25",
}

# Where no secret is looked for: what programs wrote, pictures, and tests, whose secrets are made up.
NO_SECRETS = ["requirements*.txt", "package-lock.json", "*.svg", "*.png", "*.csv", "*/migrations/*", "tests/*"]
MADE_UP = "^(password|pass)$"
# Kinds of secrets not looked for: passwords in code are ruff's to find (S105 to S107), and the portal has none of the
# others. Each kind costs a second.
NOT_OURS = """Keyword Artifactory Cloudant DiscordBotToken IbmCloudIam IbmCosHmac IPPublic Mailchimp Softlayer
    SquareOAuth Stripe TelegramBotToken TwilioKey"""


def checks():
    """Each check's name and its command."""
    tool = f"{VENV}/bin/{{}}".format
    manage = [sys.executable, "manage.py"]
    tracked = ["git", "ls-files", "--", *(f":!{pattern}" for pattern in NO_SECRETS)]
    tracked = subprocess.run(tracked, cwd=CHECKOUT, capture_output=True, text=True, check=True).stdout.splitlines()
    not_ours = [f"--disable-plugin={kind}Detector" for kind in NOT_OURS.split()]
    templates = sorted(str(file.relative_to(CHECKOUT)) for file in (CHECKOUT / "templates").rglob("*.html"))
    return {
        "Python format": [tool("ruff"), "format", "--check", "--quiet", "."],
        "Python lint": [tool("ruff"), "check", "--quiet", "."],
        "templates": [tool("djade"), "--check", "--target-version", "6.1", *templates],
        "layers of imports": [tool("lint-imports"), "--no-cache"],
        "missing migrations": [*manage, "makemigrations", "--check", "--dry-run"],
        "deployment": [*manage, "check", "--deploy", "--fail-level", "WARNING"],
        "secrets": [tool("detect-secrets-hook"), "--no-verify", *not_ours, "--exclude-secrets", MADE_UP, *tracked],
        "known vulnerabilities": [sys.executable, "-m", "devtools.vulnerabilities"],
    }


def main(database_url):
    """Run every check, show what the failing ones say, and answer with an exit code."""
    failed = []
    for name, command in checks().items():
        began = time.monotonic()
        environment = {**os.environ, **INSTALLATION, "DATABASE_URL": database_url}
        done = subprocess.run(command, cwd=CHECKOUT, env=environment, capture_output=True, text=True, check=False)
        verdict = {0: "passed", SKIPPED: "skipped"}.get(done.returncode, "failed")
        print(f"{verdict}  {name} ({time.monotonic() - began:.1f} s)", flush=True)
        if verdict == "skipped":
            print(done.stdout, flush=True)
        if verdict == "failed":
            failed.append(name)
            print(done.stdout + done.stderr, flush=True)
    if failed:
        print(f"make check: {', '.join(failed)} failed.")
    return 1 if failed else 0


if __name__ == "__main__":
    with Services(f"test-{os.getpid()}-check") as services:  # Django's checks ask which PostgreSQL it is
        sys.exit(main(services.environment["DATABASE_URL"]))
