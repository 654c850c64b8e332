"""`make bench`: pages beside a bare Django list, the outbox's claims and the register import, in one run;
then pages and scheduled tasks again with a whole nation of schools, and the ledger.

Every page takes turns with the bare list, so that the ratio survives a noisy machine. The load generator shares
the two cores with everything else: read the ratios, not the milliseconds.
"""

import argparse
import os
import sys
from contextlib import ExitStack

import django

from bench.load import PORTAL_PORT
from devtools.services import Services
lazy from bench import every_page, ledger, nation, outbox, pages, register, stage, tasks  # they need settings

SECRET = "only-for-the-bench-0123456789-0123456789-0123456789-0123456789"  # noqa: S105 - it guards nothing: the bench throws its database away
PASSWORD = "a pass phrase for the bench"  # noqa: S105 - of people who live as long as the bench


def main():
    """Start everything, measure, print."""
    options = argparse.ArgumentParser(description=__doc__)
    options.add_argument("--seconds", type=float, default=8, help="how long each page is asked at each concurrency")
    options.add_argument("only", nargs="*", help="pages, nation, ledger, outbox, register; all of them by default")
    options.add_argument("--authorities", type=int, default=150, help="how large the nation is: 150 is England")
    chosen = options.parse_args()
    services = Services("test-bench")
    services.remove()  # what is left of a run that was killed
    with ExitStack() as stack:
        stack.enter_context(services)
        os.environ.update(
            services.environment,
            DJANGO_SETTINGS_MODULE="config.settings",
            DEBUG="false",
            SECRET_KEY=SECRET,
            ALLOWED_HOSTS="localhost,127.0.0.1",
            PORTAL_URL=f"http://localhost:{PORTAL_PORT}",
            REQUIRE_SECOND_FACTOR="false",
            EMAIL_URL="smtp://127.0.0.1:9",
            MEDIA_ROOT=str(services.folder / "media"),
            LOG_LEVEL="ERROR",
            DEMO_PASSWORD=PASSWORD,
        )
        django.setup()
        stage.prepare()
        if not chosen.only or {"pages", "nation"} & set(chosen.only):
            measure_again = pages.run(stack, chosen.seconds, PASSWORD)
        if "outbox" in chosen.only or not chosen.only:
            outbox.run()
        if "register" in chosen.only or not chosen.only:
            register.run()
        if "nation" in chosen.only or not chosen.only:
            count_again = every_page.run()
            nation.load(chosen.authorities)
            count_again()
            measure_again()
            tasks.run()
        if "ledger" in chosen.only or not chosen.only:  # last, because pages would show its invoices
            ledger.run()


if __name__ == "__main__":
    sys.exit(main())
