"""Pages of a signed-in head teacher, each beside the bare list."""

import http.client
import os
import re
import socket
import subprocess
import sys
import time
import uuid
from datetime import timedelta
from itertools import cycle
from urllib.parse import urlencode

from django.contrib.auth import BACKEND_SESSION_KEY, HASH_SESSION_KEY, SESSION_KEY
from django.contrib.sessions.backends.db import SessionStore
from django.urls import reverse
from django.utils import timezone

from accounts.models import User
from bench.load import BARE_PORT, PORTAL_PORT, Figures, Page, ask, measure
from clusters.models import Group
from clusters.permissions.table import Permission
from common import school_days
from home.booking.preview import NO_TERM_DATES
from meetings.models import CalendarAddress, Meeting
from meetings.terms import closures

WARMING = 1
"""Seconds in which the workers plan a page's queries, so that they are not timed while they do."""
TURNS = 10
MOST_GROWTH = 1.3
"""How many times as long as with one borough a page may take with a whole nation."""
HOME, LEAST_SERVED = "signed-in home", 0.6
"""The share of a borough's home pages per second that 16 people at once must get with a whole nation."""
CROWD_SECONDS = 20
"""The shortest time for which that is measured. In one second each person gets about one page, which is too few."""


def run(stack, seconds, password):
    """Serve the portal and the bare list, and measure. Returns a function that measures again, beside that."""
    _serve(stack, PORTAL_PORT, "config.wsgi", "config.settings")
    _serve(stack, BARE_PORT, "bench.bare.wsgi", "bench.bare.settings")
    cookies = [_sign_in(PORTAL_PORT, f"{name}@demo.example", password) for name in ("head", "officer")]
    pages = list(_pages(PORTAL_PORT, *cookies))
    began = timezone.now()
    borough = _measure(pages, seconds, {})
    Meeting.objects.filter(booked_at__gt=began).delete()  # or the nation's pages would show a longer diary
    return lambda: _measure(pages, seconds, borough)


def _measure(pages, seconds, borough):
    """Print a line for each page, beside the `borough`, and return {page: (× bare, requests per s for 16 people)}."""
    bare = Page("bare list of 20 rows", "/", "<h1>Schools</h1>", cookies=f"bare={_session_of('head@demo.example')}")
    measure(BARE_PORT, bare, at_once=4, seconds=WARMING)
    print(
        f"gunicorn 2 × 4, keep-alive off, DEBUG off; {seconds:g} s at each concurrency; p50 / p95 ms / requests per s"
    )
    print(f"{'page':26}{'bare c=1':>10}{'c=1':>20}{'c=4':>22}{'c=16':>24}{'× bare':>8}{'× borough':>11}")
    found, missed = {}, []
    for page in pages:
        measure(PORTAL_PORT, page, at_once=1, seconds=WARMING)
        beside, alone = _in_turns((BARE_PORT, bare), (PORTAL_PORT, page), seconds)
        crowded = max(seconds, CROWD_SECONDS) if page.name == HOME else seconds
        by_load = [alone, *(measure(PORTAL_PORT, page, at_once=at_once, seconds=crowded) for at_once in (4, 16))]
        ratio = alone.p50 / beside.p50
        found[page.name] = ratio, by_load[-1].rate
        growth = ratio / borough[page.name][0] if borough else 1
        missed += [page.name] if ratio > page.target or growth > MOST_GROWTH else []
        cells = "".join(
            f"{f'{figures.p50:.1f} / {figures.p95:.1f} / {figures.rate:.0f}':>{width}}"
            for figures, width in zip(by_load, (20, 22, 24), strict=True)
        )
        print(f"{page.name:26}{beside.p50:>10.1f}{cells}{ratio:>8.2f}{growth:>11.2f}", flush=True)
    if borough:
        served = found[HOME][1] / borough[HOME][1]
        print(f"16 people at once get {served:.0%} of the borough’s home pages per second")
        missed += ["home for 16 people"] if served < LEAST_SERVED else []
    print(f"Targets NOT met by {', '.join(missed)}\n" if missed else "Targets met\n")
    return found


def _in_turns(bare, page, seconds):
    """The Figures of both, each asked one request at a time for `seconds` in all. They take turns, so that what else
    the machine does slows both alike."""
    both = Figures(), Figures()
    for _ in range(TURNS):
        for figures, (port, asked) in zip(both, (bare, page), strict=True):
            turn = measure(port, asked, at_once=1, seconds=seconds / TURNS)
            figures.times += turn.times
            figures.seconds += turn.seconds
    return both


def _pages(port, cookies, officers):
    head = User.objects.get(email="head@demo.example")
    group = Group.objects.where(head, may=Permission.INVOICE_ISSUE).first()
    meeting = group.meetings.upcoming().first()
    school = head.posts.first().school
    booking = f"/groups/{group.slug}/meetings/new/"
    yield Page(HOME, "/", "Good ", cookies=cookies, target=6)
    yield Page("home: to do", reverse("to_do"), cookies=cookies, target=6)
    yield Page("home: dates", reverse("dates"), cookies=cookies, target=6)
    yield Page("front page", "/")
    yield Page("clusters and schools", "/grouping-model/")
    yield Page("events, public", reverse("training:events"), "Anyone can come")
    yield Page("find a school, public", "/find-a-school/?q=moss+bank")
    yield Page("cluster", f"/groups/{group.slug}/", str(group), cookies=cookies)
    yield Page("cluster: gave and got", reverse("give_and_take", args=[school.pk]), "Gave", cookies=cookies)
    yield Page("school", f"/schools/{school.pk}/", str(school.urn), cookies=cookies)
    yield Page("meeting", f"/meetings/{meeting.pk}/", meeting.title, cookies=cookies)
    yield Page("meetings", "/meetings/", meeting.title, cookies=cookies)
    yield Page("find a past meeting", "/meetings/past/?q=meeting", "Search papers", cookies=cookies)
    yield Page("find a school", "/find-a-school/?q=moss+bank", "Primary", cookies=cookies)
    yield Page("find a school, St Mary", "/find-a-school/?q=st+mary", "schools found", cookies=cookies)
    yield Page("search", "/search/?q=training", "<mark>", cookies=cookies)
    yield Page("booking form", booking, "Book a meeting", cookies=cookies)
    yield Page("feed of 50 meetings", f"/calendar/{CalendarAddress.objects.add(head)}.ics", "BEGIN:VCALENDAR")
    yield from _shared(group, school, cookies)
    yield from _partnership(group, school, cookies)
    area = f"/area/{group.authority.code}/"
    yield Page("officer’s home", "/", "Do these first", cookies=officers, target=6)
    yield Page("officer’s area", area, "Governor", cookies=officers)
    yield Page("requests", f"{area}requests/", "Waiting", cookies=officers)
    yield Page("schools × governor groups", f"{area}governor-groups/", "Governor groups", cookies=officers)
    # Last, because each request adds a meeting to the diary that the other pages read.
    yield Page("booking POST", booking, "", 302, cookies, _booking(port, booking, cookies, school), target=6)


def _shared(group, school, cookies):
    """Pages of what a group's schools learn, pay for and lend together."""
    asked = group.invoices.asked().latest("pk")
    course = group.courses.latest("pk")
    room = school.resources.latest("pk")
    cover, contract = group.cover_requests.latest("pk"), group.contracts.latest("pk")
    share = asked.shares.get(school=school)
    week = f"/resources/{room.pk}/?week={timezone.localdate() + timedelta(days=7)}"
    yield Page("courses", "/training/", str(course), cookies=cookies)
    yield Page("course", course.get_absolute_url(), str(course), cookies=cookies)
    yield Page("costs", "/costs/", "Shared invoices", cookies=cookies)
    yield Page("costs of a group", f"/groups/{group.slug}/costs/", "Shared invoices", cookies=cookies)
    yield Page("cost", asked.get_absolute_url(), str(asked), cookies=cookies)
    yield Page("why a share", f"/costs/shares/{share.pk}/why/", str(asked), cookies=cookies)
    statement = f"/schools/{school.pk}/statement/"
    yield Page("statement, 500 costs", statement, str(school), cookies=cookies)
    yield Page("shared resources", "/resources/", str(room), cookies=cookies)
    yield Page("week of a resource", week, str(room), cookies=cookies)
    yield Page("cover of a group", f"/groups/{group.slug}/cover/", str(group), cookies=cookies)
    yield Page("request for cover", cover.get_absolute_url(), str(group), cookies=cookies)
    yield Page("contracts", f"/groups/{group.slug}/contracts/", contract.title, cookies=cookies)
    yield Page("contract", contract.get_absolute_url(), contract.title, cookies=cookies)


def _partnership(group, school, cookies):
    """Pages of a partnership."""
    measured = Group.objects.partnerships().where(
        User.objects.get(email="head@demo.example"), may=Permission.PARTNERSHIP_VIEW
    )
    partnership = measured.filter(audits__isnull=False, measures__isnull=False).first()
    address, audit = partnership.get_absolute_url(), partnership.audits.latest("pk")
    measures = f"/partnerships/{partnership.slug}/measures/"
    yield Page("partnerships", "/partnerships/", str(partnership), cookies=cookies)
    yield Page("partnership, for all", address, str(partnership))
    yield Page("partnership, for members", address, str(partnership), cookies=cookies)
    yield Page("measures", measures, "England", cookies=cookies)
    yield Page("audit of need", audit.get_absolute_url(), str(audit), cookies=cookies)


def _booking(port, path, cookies, school):
    """A maker of bookings, on one school day after another of many years, as the form sends them."""
    _, form = ask(port, Page("", path, cookies=cookies))
    token = re.search(r'name="csrfmiddlewaretoken" value="([^"]+)"', form)[1]
    first, last = (timezone.localdate() + timedelta(days=days) for days in (500, 15_000))
    closed = closures.by_school([school], first, last)[school.pk]
    days = cycle([day for day in school_days.weekdays(first, last) if day not in closed])

    def body():
        return urlencode(
            {
                "csrfmiddlewaretoken": token,
                "form_key": uuid.uuid4(),
                "title": "Head teachers’ meeting",
                "day": next(days),
                "time": "13:30-15:00",
                "where": "school",
                "host_school": school.pk,
                "place": "The hall",
                "agenda": "Welcome\nTraining",
                "warned": NO_TERM_DATES,
                "step": "save",
            }
        )

    return body


def _serve(stack, port, application, settings):
    server = subprocess.Popen(
        [sys.executable, "-m", "gunicorn", "--config", "deploy/gunicorn.conf.py", "--log-level", "error", application],
        env=os.environ | {"WEB_BIND": f"127.0.0.1:{port}", "WEB_PRELOAD": "false", "DJANGO_SETTINGS_MODULE": settings},
    )
    stack.callback(server.wait)
    stack.callback(server.terminate)
    for _ in range(100):
        try:
            socket.create_connection(("127.0.0.1", port), timeout=1).close()
        except OSError:
            time.sleep(0.1)
        else:
            return
    raise RuntimeError(f"{application} does not answer on port {port}.")


def _session_of(email):
    """The key of a session of the bare Django's, in which the person is signed in."""
    user, session = User.objects.get(email=email), SessionStore()
    session[SESSION_KEY], session[HASH_SESSION_KEY] = str(user.pk), user.get_session_auth_hash()
    session[BACKEND_SESSION_KEY] = "django.contrib.auth.backends.ModelBackend"
    session.create()
    return session.session_key


def _sign_in(port, email, password):
    """Sign in through the real form and return the cookies."""
    jar = {}

    def go(method, path, body=None):
        connection = http.client.HTTPConnection("127.0.0.1", port, timeout=30)
        headers = {"Host": "localhost", "Cookie": "; ".join(f"{name}={value}" for name, value in jar.items())}
        if body:
            headers |= {"Content-Type": "application/x-www-form-urlencoded", "Referer": f"http://localhost:{port}/"}
        connection.request(method, path, body, headers)
        response = connection.getresponse()
        for cookie in response.headers.get_all("Set-Cookie") or []:
            name, _, value = cookie.partition(";")[0].partition("=")
            jar[name] = value
        return response.status, response.read().decode()

    _, form = go("GET", "/account/login/")
    token = re.search(r'name="csrfmiddlewaretoken" value="([^"]+)"', form)[1]
    fields = {"csrfmiddlewaretoken": token, "login": email, "password": password}
    status, answer = go("POST", "/account/login/", urlencode(fields))
    if status != 302:
        raise RuntimeError(f"Could not sign in: {status}\n{answer[:2000]}")
    return "; ".join(f"{name}={value}" for name, value in jar.items())
