"""Clicks that wait for where they lead.

Playwright's own returns while the old page still shows, so that a test may look at that by mistake; hence no test
calls it (test_clicks.py).
"""

from playwright.sync_api import expect

from tests.factories import PASSWORD


def press(page, name, *, exact=False):
    """Press the button called `name`, and wait for the page that answers."""
    go_by(page.get_by_role("button", name=name, exact=exact))


def follow(page, name, *, exact=False):
    """Follow the link called `name`, and wait for the page it leads to."""
    go_by(page.get_by_role("link", name=name, exact=exact))


def go_by(link_or_button):
    """Click it, and wait for the page it leads to."""
    with link_or_button.page.expect_event("load"):  # `expect_navigation` would also take a note in the history for one
        link_or_button.click()


def stay_and_click(something):
    """Click what changes this page and leads to no other."""
    something.click()


def download(page, name, *, exact=False):
    """What the link called `name` gives to keep: `.path()` and `.suggested_filename`."""
    with page.expect_download() as given:
        page.get_by_role("link", name=name, exact=exact).click()
    return given.value


def sign_in_by_form(page, user):
    """Sign in with the PASSWORD of tests/factories.py."""
    page.goto("/account/login/")
    page.get_by_label("Email address").fill(user.email)
    page.get_by_label("Password", exact=True).fill(PASSWORD)
    press(page, "Sign in", exact=True)
    expect(page.get_by_text(f"Signed in as {user}")).to_be_visible()


def sign_out(page):
    """Open one's own menu and sign out."""
    page.locator("summary", has_text="Signed in as").click()
    press(page, "Sign out", exact=True)


def hold_back(page, number, *, method="POST"):
    """The next `number` presses on `page` stay on their way, as on a slow line, until `.continue_()`."""
    held = []

    def hold(route):
        if route.request.method == method and len(held) < number:
            held.append(route)
        else:
            route.continue_()

    page.route("**/*", hold)
    return held
