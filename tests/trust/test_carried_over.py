"""When one thing becomes another, nothing that was said about it is lost."""

import re
from datetime import date, timedelta
from html import unescape

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.models import Document
from funding import actions as funding
from funding.models import Budget
from funding.requests import actions as requests
from meetings import actions as meetings
from meetings.minutes import actions as minutes
from meetings.models import Meeting
from partnerships.fees import actions as fees
from partnerships.models import FeeScheme, Priority
from resources.bookings import actions as bookings
from resources.models import Booking
from tests import factories
from tests.funding.conftest import give_money
from tests.pages import day_in, press, submit, text, words
from tests.present import now
from tests.resources.conftest import minibus, share
from tests.resources.helpers import at
from tests.training.conftest import draft
from training import actions as courses

__all__ = ["draft", "minibus", "now", "share"]


def link(response, part):
    """The first address on the page that has `part` in it."""
    return unescape(re.search(rf'href="([^"]*{part}[^"]*)"', text(response))[1])


def test_a_refresher_course_is_renewed_like_the_last_one(cast, sign_in, draft):
    courses.commission(draft(award="First aid", renew_after_months=36), by=cast.organiser)
    client, url = sign_in(cast.organiser), reverse("training:commission", args=[cast.cluster.slug])

    known, unknown = (client.get(url, {"award": award}) for award in ("First aid", "Lifting"))

    assert known.context["form"]["renew_after_months"].value() == 36
    assert ["it never ends" in words(page) for page in (known, unknown)] == [False, True]


def test_a_course_can_be_for_a_priority_of_next_year(cast, sign_in):
    for year in (2025, 2027):
        Priority.objects.create(group=cast.partnership, title="Reading", year=year, reason="Results")

    page = sign_in(cast.lead).get(reverse("training:commission", args=[cast.partnership.slug]))

    assert [str(label)[:13] for _, label in page.context["form"].fields["priority"].choices] == [
        "None",
        "Reading (2027",
    ]


def test_fees_dont_go_into_money_that_is_to_be_awarded(cast):
    days = {"first_day": timezone.localdate(), "last_day": date(2027, 8, 31)}
    funding.give([Budget(group=cast.partnership, name="SEND", amount_pence=100_000, **days)], by=cast.officer)
    fees.set_scheme(FeeScheme(group=cast.partnership, school_pence=15_000), seen=1, by=cast.lead)

    fee = fees.collect(cast.partnership, year=2026, seen_pence=30_000, by=cast.lead)

    assert fee.invoice.into_fund.name == f"{fee.group} fund"


def test_a_request_that_cant_wait_still_cant_after_the_panels_question(cast, sign_in):
    request = give_money(cast).request(50_000, is_urgent=True)
    requests.send_back(request, question="Which hours?", by=cast.organiser)
    client = sign_in(cast.member)

    press(client, client.get(reverse("funding:write", args=[request.pk])), "save", plan="Mornings only.")

    request.refresh_from_db()
    assert request.is_urgent


def test_a_draft_keeps_that_it_cant_wait(cast, sign_in):
    request = give_money(cast).draft(50_000)

    requests.save(request, lines=list(request.lines.all()), is_urgent=True, by=cast.member)

    assert sign_in(cast.member).get(reverse("funding:write", args=[request.pk])).context["form"]["is_urgent"].value()


def test_a_school_asks_again_in_the_next_years_budget(cast, sign_in, now):
    money = give_money(cast)
    request, day = money.award(money.request(), by=cast.organiser), money.budget.last_day + timedelta(days=1)
    now.move_to(f"{day}T12:00Z")
    client = sign_in(cast.member)
    assert "with a copy" not in words(client.get(request.get_absolute_url()))
    following = Budget(group=cast.cluster, name="Next", first_day=day, last_day=day + timedelta(300), amount_pence=100)
    funding.set_up(following, by=cast.organiser)

    form = client.get(link(client.get(request.get_absolute_url()), "copy=")).context["form"]

    assert (form.instance.budget, form.instance.title) == (following, request.title)


def test_the_nearest_free_time_is_booked_for_as_many_weeks_and_the_same_decision(cast, sign_in, minibus):
    decision, client = factories.decision(cast.cluster, cast.organiser), sign_in(cast.member)
    url = minibus.get_absolute_url()
    page = client.get(url, {"date": "2027-01-14", "start": "10am", "end": "midday", "decision": decision.pk})
    taken = Booking(resource=minibus, school=cast.brook_lane, purpose="Trip", starts_at=at(14, 10), ends_at=at(14, 12))
    bookings.book(taken, by=cast.lender)
    refused = press(client, page, purpose="Swimming", **day_in("until", date(2027, 3, 25)))

    entered = client.get(url + link(refused, "purpose=")).context["form"].cleaned_data

    assert (entered["until"], entered["decision"], entered["purpose"]) == (date(2027, 3, 25), decision, "Swimming")


def test_another_group_is_told_the_postcode_of_the_host(cast):
    cast.moss_bank.postcode = "BL6 5DJ"
    cast.moss_bank.save()
    meeting = factories.meeting(cast.governors, cast.officer, cast.moss_bank)
    meeting.refresh_from_db()

    (copy,) = meetings.repeat_for([factories.governor_group("South", factories.school("X"))], meeting, by=cast.officer)

    assert copy.where.endswith("BL6 5DJ")


@pytest.fixture
def held(cast):
    """Makes a meeting of 12 November whose minutes have gone out."""

    def make():
        meeting = factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, day="2026-11-12")
        meeting.refresh_from_db()
        minutes.send(meeting, by=cast.organiser)
        return meeting

    return make


def test_two_meetings_of_one_day_and_title_share_their_own_minutes(cast, sign_in, held):
    first, second = held(), held()

    for meeting in (first, second, first):
        submit(sign_in(cast.organiser), "meetings:share_minutes", meeting.pk)

    assert [each.shared_minutes.versions.count() for each in Meeting.objects.order_by("pk")] == [2, 1]


def test_shared_minutes_that_were_renamed_are_still_replaced(cast, sign_in, held):
    meeting = held()
    submit(sign_in(cast.organiser), "meetings:share_minutes", meeting.pk)
    Document.objects.update(title="Autumn minutes")

    submit(sign_in(cast.organiser), "meetings:share_minutes", meeting.pk)

    assert Document.objects.get().versions.count() == 2


@pytest.mark.parametrize("times_before", [0, 1])
def test_agreed_minutes_can_be_shared(cast, sign_in, held, times_before):
    meeting, client = held(), sign_in(cast.organiser)
    for _ in range(times_before):
        submit(client, "meetings:share_minutes", meeting.pk)
    later = factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, day="2026-11-19")
    minutes.agree(meeting.minutes, at=later, by=cast.organiser)

    submit(client, "meetings:share_minutes", meeting.pk)

    assert Document.objects.get().versions.count() == times_before + 1
