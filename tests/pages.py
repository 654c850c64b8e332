"""Pages as a browser without JavaScript sends and shows them."""

import re
from html import unescape
from html.parser import HTMLParser
from urllib.parse import urljoin

from django.core import mail
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from clusters.models import LocalAuthority

HIDDEN = re.compile(r'<input type="hidden" name="(?P<name>[^"]+)" value="(?P<value>[^"]*)"')


def pages_in(app):
    """A function that gives the address of a row's page in `app`: `page("cancel", meeting)`."""

    def page(name, row):
        key = row.code if isinstance(row, LocalAuthority) else getattr(row, "slug", row.pk)
        return reverse(name if name == "end_post" else f"{app}:{name}", args=[key])  # that one spans all apps

    return page


def text(response):
    """The page's HTML, with single spaces."""
    return " ".join(response.content.decode().split())


def words(response):
    """What the page says, without its markup."""
    return " ".join(re.sub(r"<[^>]+>", " ", text(response)).split())


def hidden(response):
    """What the page's form sends without anyone typing it."""
    return {name: unescape(value) for name, value in HIDDEN.findall(response.content.decode())}


class _Fields(HTMLParser):
    """{name: value} of every field on a page, as a browser sends it if nobody touches anything."""

    def __init__(self, html):
        super().__init__()
        self.sent, self._select, self._textarea = {}, None, None
        self.feed(html)

    def handle_starttag(self, tag, attrs):
        attrs = dict(attrs)
        name, value = attrs.get("name"), attrs.get("value", "on" if attrs.get("type") == "checkbox" else "")
        if tag == "select":
            self._select = name
        elif tag == "option" and (self._select not in self.sent or "selected" in attrs):
            self.sent[self._select] = value
        elif tag == "textarea":
            self._textarea, self.sent[name] = name, ""
        elif tag == "input" and (attrs.get("type") not in ("radio", "checkbox") or "checked" in attrs):
            # Several boxes of one name send a list.
            earlier = self.sent.get(name, [])
            self.sent[name] = [*(earlier if isinstance(earlier, list) else [earlier]), value] if earlier else value

    def handle_data(self, data):
        if self._textarea:
            self.sent[self._textarea] += data

    def handle_endtag(self, tag):
        if tag == "textarea":
            self.sent[self._textarea] = self.sent[self._textarea].removeprefix("\n")  # as browsers do
            self._textarea = None


def press(client, response, step=None, **typed):
    """On the page that `response` shows, fill in what is `typed` and press a button, called "step" if it has a value;
    the page that follows."""
    sent = _Fields(response.content.decode()).sent | ({"step": step} if step else {}) | typed
    return client.post(response.wsgi_request.get_full_path(), sent, follow=True)


def press_after(client, colleague, url, theirs, **typed):
    """Open the form at `url`, let the client `colleague` save `theirs` there, and only then fill in what is `typed` and
    press the button; the page that follows."""
    opened = client.get(url)
    assert press(colleague, colleague.get(url), **theirs).redirect_chain, "The colleague's form was refused"
    return press(client, opened, **typed)


def follow(client, response, begins):
    """On the page that `response` shows, follow the first link whose text `begins` so."""
    href = re.search(rf'href="([^"]*)"[^>]*>{re.escape(begins)}', text(response))[1]
    return client.get(urljoin(response.wsgi_request.path, unescape(href)))


def send(client, url, **typed):
    """Open the form at `url`, fill in what is `typed` and press its button; the page that follows."""
    form = client.get(url)
    return client.post(url, {**hidden(form), **typed}, follow=True)


def confirm(client, response):
    """Press the button of the page that says what will happen; the page that follows."""
    url = f"{response.request['PATH_INFO']}?{response.request['QUERY_STRING']}"
    return client.post(url, hidden(response), follow=True)


def day_in(name, day):
    """The day, in the three boxes of the date field `name`."""
    return {f"{name}_day": day.day, f"{name}_month": day.month, f"{name}_year": day.year}


def today_in(name):
    """Today, in the three boxes of the date field `name`."""
    return day_in(name, timezone.localdate())


def queries(client, url):
    """How many queries the page at `url` takes."""
    with CaptureQueriesContext(connection) as captured:
        assert client.get(url).status_code == 200
    return len(captured)


def most_joins_around_a_union(captured):
    """How many tables the `captured` queries join to rows that `any_of()` finds. Its docstring says why."""
    halves = [query["sql"].partition(" IN ((SELECT ") for query in captured]
    return max((before.count(" JOIN ") for before, found, _ in halves if found), default=0)


def submit(client, name, key, /, **typed):
    """Open the page `name` of the row `key`, change only what is `typed`, and press its button."""
    return press(client, client.get(reverse(name, args=[key])), **typed)


def needs_two_step(response):
    """Whether a form was stopped because its sender must set up two-step verification first."""
    return response.status_code == 403 and "Set up two-step verification first" in text(response)


def confirm_by_code(client, response):
    """On "Is it you?", which `response` shows, ask for a code and enter it from the email; the page that follows."""
    sent = press(client, response)
    code = re.search(r"\b[A-Z0-9]{4}-[A-Z0-9]{4}\b", mail.outbox[-1].body)[0]
    return press(client, sent, code=code, action="")  # the page's other form would send a new code
