"""What every page must pass in a real browser: accessible, within the policy, usable narrow and by its error links."""

from django.conf import settings

from tests.browser.clicks import stay_and_click

AXE = settings.BASE_DIR / "node_modules" / "axe-core" / "axe.min.js"
RULES = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"]
BROKEN = ["Content Security Policy", "Content-Security-Policy", "Uncaught: "]
DESKTOP, PHONE, NARROWEST = WIDTHS = (1280, 390, 320)


def look(page):
    """What every page must pass, at each width. The window keeps its own."""
    assert page.locator("h1").count() == 1, page.url
    # The policy forbids scripts from elsewhere, so axe comes in through the debugger, not as an element of the page.
    page.evaluate(AXE.read_text())
    for _ in each_width(page):
        assert_fits_here(page)
        assert_accessible_here(page)


def assert_fits(page):
    """At no width does anything on `page` lie out of sight at the side."""
    for _ in each_width(page):
        assert_fits_here(page)


def assert_fits_with_large_text(page):
    """The same in a browser that is set to text of twice the size."""
    debugger = page.context.new_cdp_session(page)
    debugger.send("Page.setFontSizes", {"fontSizes": {"standard": 32}})
    try:
        assert page.evaluate("getComputedStyle(document.documentElement).fontSize") == "32px"
        assert_fits(page)
    finally:
        debugger.send("Page.setFontSizes", {"fontSizes": {"standard": 16}})


def each_width(page):
    """Give the window one width after the other, and its own again."""
    own = page.viewport_size
    for width in WIDTHS:
        page.set_viewport_size({"width": width, "height": 900})
        yield width
    page.set_viewport_size(own)


def assert_fits_here(page):
    """People need not scroll the page sideways. A table may, where its figures are long."""
    assert page.evaluate("document.documentElement.scrollWidth <= window.innerWidth"), page.url


def assert_tables_fit(page):
    """At no width does anything in a table of `page` lie out of sight at the side."""
    tables = "[...document.querySelectorAll('.table')].every((table) => table.scrollWidth <= table.clientWidth)"
    for _ in each_width(page):
        assert page.evaluate(tables), page.url


def assert_accessible_here(page):
    """Axe, which the page has, finds nothing against WCAG 2.2 AA and its advice on good practice."""
    # What else it tells, of all that is well, is long: to hand it over would take longer than to find it.
    options = {"runOnly": RULES, "resultTypes": ["violations"]}
    found = page.evaluate("options => axe.run(document, options).then((found) => found.violations)", options)

    said = [f"{each['id']}: {each['help']}: {[node['html'] for node in each['nodes']]}" for each in found]
    assert not said, "\n".join([page.url, *said])


def listen(page):
    """Remember what the browser complains about on `page`: constraints of the policy, errors, answers of 400 and up."""
    complaints = []
    page.on("console", lambda message: complaints.append(message.text) if message.type == "error" else None)
    page.on("pageerror", lambda error: complaints.append(f"Uncaught: {error}"))
    return complaints


def assert_scripts_ran(complaints):
    """The browser, listened to by `listen`, refused nothing that the Content-Security-Policy forbids, and no script
    broke off with an error that nobody caught."""
    assert [said for said in complaints if any(sign in said for sign in BROKEN)] == []


def assert_summary_links_focus(page):
    """Each link of the error summary moves the focus to a control that people can type in or choose."""
    links = page.locator(".govuk-error-summary__list a")
    assert links.count() > 0, "The page shows no error summary with links"
    for number in range(links.count()):
        stay_and_click(links.nth(number))
        focused = page.evaluate("[document.activeElement.id, document.activeElement.tagName]")

        assert focused[0] == links.nth(number).get_attribute("href")[1:]
        assert focused[1] in {"INPUT", "SELECT", "TEXTAREA"}


def assert_keyboard_reaches_everything(page):
    """Tab goes once through every link, button and field that shows."""
    page.evaluate("document.activeElement.blur(); window.scrollTo(0, 0)")
    expected = page.evaluate(STOPS)
    reached = page.evaluate_handle(REACHED)
    for _ in range(expected + 5):
        page.keyboard.press("Tab")
    page.evaluate("document.activeElement.blur()")

    assert reached.evaluate("reached => reached.size") >= expected


# All that gets the focus from now on.
REACHED = """() => {
  const reached = new Set();
  document.addEventListener("focusin", (event) => reached.add(event.target));
  return reached;
}"""
# How many stops of the Tab key the page has; a group of radios is one.
STOPS = """() => {
  const groups = new Set();
  return [...document.querySelectorAll("a[href], button, input, select, textarea, summary, [tabindex='0']")].filter(
    (one) => {
      if (one.disabled || one.tabIndex < 0 || !one.checkVisibility()) return false;
      if (one.type !== "radio") return true;
      const isNew = !groups.has(one.name);
      groups.add(one.name);
      return isNew;
    },
  ).length;
}"""
