"""manage.py demo: an area made through actions, once, and never in production."""

import io
from collections import Counter
from datetime import UTC, datetime, timedelta

import pytest
import time_machine
from django.apps import apps
from django.core.management import call_command
from django.db import transaction
from django.test import override_settings
from django.urls import resolve
from django.utils import timezone

import config.urls  # noqa: F401 - before DEBUG is on, so that other tests find the addresses of production
from accounts.models import User
from clusters import members
from clusters.models import Group, Qualification, School
from common import dates
from devtools import demo
from home.area import areas_of
from home.person import to_do_of
from ledger.models import Recharge, SharedInvoice, with_status
from meetings import home
from meetings.models import Decision, Followup, Meeting
from meetings.terms import closures
from partnerships.models import NeedsAudit
from resources.models import Booking, Contract, CoverRequest
from training.models import Course, Session

pytestmark = [pytest.mark.trial, pytest.mark.django_db]
PASS_PHRASE = "a pass phrase for the demo"
IN_THE_HOLIDAYS = datetime(2026, 12, 28, 11, tzinfo=UTC)
"""What waits differs by season: in August most of it is overdue. test_run.py loads the demo on the real day."""
OURS = ("accounts", "outbox", "clusters", "ledger", "partnerships", "resources", "meetings", "training", "funding")


@pytest.fixture(scope="module")
def loaded(django_db_setup, django_db_blocker, tmp_path_factory):
    """What the command said when it loaded the demo, which is there for all tests of this file."""
    said = io.StringIO()
    media = tmp_path_factory.mktemp("media")
    today = time_machine.travel(IN_THE_HOLIDAYS)
    with today, pytest.MonkeyPatch.context() as patch, django_db_blocker.unblock(), transaction.atomic():
        patch.setenv("DEMO_PASSWORD", PASS_PHRASE)
        with override_settings(DEBUG=True, MEDIA_ROOT=media):
            call_command("demo", stdout=said)
        yield said.getvalue()
        transaction.set_rollback(True)


def person(name):
    return User.objects.get(email=f"{name}@demo.example")


WAITING = {
    "head": [
        "ledger:detail",
        "ledger:detail",
        "ledger:detail",
        "ledger:issue",
        "ledger:recharge",
        "ledger:to_confirm",
        "meetings:followup",
        "meetings:reply",
        "meetings:tick",
        "resources:offer_cover",
        "training:detail",
    ],
    "sbm": [
        "ledger:detail",
        "ledger:detail",
        "ledger:detail",
        "ledger:issue",
        "ledger:recharge",
        "ledger:to_confirm",
        "meetings:reply",
        "partnerships:answer_audit",
        "resources:decide",
        "resources:offer_cover",
        "resources:offer_cover",
    ],
    "officer": [
        "book_meeting",
        "clusters:invite_to_group",
        "clusters:invite_to_group",
        "clusters:request",
        "training:detail",
    ],
    "governor": ["clusters:declare"],
    "lead": ["meetings:followup", "meetings:write_minutes", "partnerships:answer_audit", "resources:decide"],
    "college": ["ledger:detail", "partnerships:answer_audit"],
    "outsider": ["meetings:followup", "resources:decide"],
}
"""The pages on which people do what waits for them."""
MEETINGS = {
    "head": [
        "Head teachers’ meeting, Moss Bank Primary School",
        "Moderation afternoon, Moss Bank Primary School",
        "Termly meeting, Moss Bank Primary School",
    ],
    "sbm": [
        "Head teachers’ meeting, Moss Bank Primary School",
        "Moderation afternoon, Moss Bank Primary School",
        "Termly meeting, Moss Bank Primary School",
    ],
    "officer": [],
    "governor": ["Governors’ briefing, Moss Bank Primary School"],
    "lead": [
        "Secondary heads’ meeting, Northmoor High School",
        "Partnership board, Northmoor High School",
        "General meeting, Northmoor High School",
    ],
    "college": ["Partnership board, Northmoor College", "General meeting, Northmoor College"],
    "outsider": ["Head teachers’ meeting, Westfold Primary School"],
}


def to_answer_by(name):
    """The meetings that wait for a person's answer, and for which school."""
    return [f"{each.meeting}, {each.school}" for each in home.waiting_for_reply(person(name))]


@pytest.mark.parametrize("name", WAITING)
def test_work_waits_on_the_home_page_of_each(loaded, name):
    first = (thing for area in areas_of(person(name)) for thing in area.to_do)
    pages = [resolve(thing.url.partition("?")[0]).view_name for thing in [*first, *to_do_of(person(name))]]
    assert sorted(pages) == WAITING[name]


@pytest.mark.parametrize("name", MEETINGS)
def test_meetings_wait_for_the_answer_of_each(loaded, name):
    assert to_answer_by(name) == MEETINGS[name]


def test_nothing_is_booked_decided_or_due_on_a_day_without_school(loaded):
    booked = (model.objects.values_list("starts_at", flat=True) for model in (Meeting, Session, Booking, CoverRequest))
    days = {dates.in_london(moment).date() for moments in booked for moment in moments}
    in_a_year = timezone.localdate() + timedelta(days=365)
    days.update(
        Course.objects.values_list("decide_on", flat=True),
        NeedsAudit.objects.values_list("closes_on", flat=True),
        Followup.objects.values_list("due_on", flat=True),
        Recharge.objects.exclude(due_on=None).values_list("due_on", flat=True),
        Qualification.objects.filter(renew_by__lt=in_a_year).values_list("renew_by", flat=True),
        *Contract.objects.exclude(renews_on=None).values_list("notice_on", "renews_on"),
    )
    closed = set().union(*closures.by_school(School.objects.schools(), min(days), max(days)).values())

    assert [day for day in sorted(days) if day in closed or day.weekday() > 4] == []


def test_no_two_meetings_decided_the_same(loaded):
    assert set(Counter(Decision.objects.values_list("text", flat=True)).values()) == {1}


def test_no_reminder_to_decide_is_left_over_from_before_the_holidays(loaded):
    assert not Course.objects.to_remind().filter(decide_on__lt=timezone.localdate())


def test_shared_invoices_are_in_every_state(loaded):
    states = {invoice.status for invoice in with_status(SharedInvoice.objects.for_listing())}

    assert states == {"Draft", "Waiting for replies", "Question", "Agreed", "Issued", "Paid", "Cancelled", "Credit"}


def test_what_schools_of_two_authorities_own_together(loaded):
    partnership = Group.objects.partnerships().get(name="Catholic Schools Partnership")
    schools = members.member_schools(partnership).schools()

    assert sorted(Counter((each.authority.name, each.phase) for each in schools).items()) == [
        (("Northmoor", "Primary"), 16),
        (("Northmoor", "Secondary"), 3),
        (("Westfold", "Primary"), 2),
    ]
    assert [group.name for group in partnership.manages.order_by("name")] == [
        "Christ the King area",
        "St Ambrose area",
        "St Oswald’s area",
    ]


def test_forty_two_places_in_three_sessions(loaded):
    course = Course.objects.with_numbers().get(title="IOSH Managing Safely")

    assert (course.held, course.waiting) == (42, 0)
    assert [session.taken for session in course.sessions.for_listing()] == [14, 14, 14]


def test_each_share_of_the_course_for_seven_schools(loaded):
    shares = SharedInvoice.objects.get(title="First aid at work").shares

    assert sorted(shares.values_list("net_pence", flat=True)) == [178_57] * 6 + [178_58]
    assert sorted(shares.values_list("vat_pence", flat=True)) == [35_71] * 4 + [35_72] * 3


def test_it_says_how_to_sign_in(loaded):
    assert "head@demo.example" in loaded
    assert PASS_PHRASE in loaded


def test_everyone_it_names_can_sign_in(loaded, client):
    for email, _ in demo.PEOPLE:
        client.logout()

        client.post("/account/login/", {"login": email, "password": PASS_PHRASE})

        assert client.get("/").wsgi_request.user.email == email


def test_a_second_run_changes_nothing(loaded, settings):
    settings.DEBUG = True
    before = counted()

    demo.load()

    assert counted() == before


def counted():
    """{model: how many rows} of all our apps."""
    models = [model for app in OURS for model in apps.get_app_config(app).get_models()]
    return {model._meta.label: model._default_manager.count() for model in models}
