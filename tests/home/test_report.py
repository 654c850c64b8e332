"""A group's year on two pages, from its own records."""

import io
import re
from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from pypdf import PdfReader

from common.school_days import year_of
from home.report import page_of
from ledger.corrections.actions import correct
from meetings.models import Attendance, Meeting
from partnerships.models import HelpDay, HelpRequest, Measure, Priority, Story
from tests import factories
from tests.ledger.conftest import assemble
from tests.pages import queries, text


@pytest.fixture
def page(cast):
    return reverse("report", args=[cast.cluster.slug])


@pytest.fixture
def met(cast):
    """The cluster met yesterday, and one of two schools came."""
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    now = timezone.now()
    Meeting.objects.update(starts_at=now - timedelta(days=1), ends_at=now - timedelta(hours=22))
    for school, state in (cast.moss_bank, "present"), (cast.brook_lane, "apologies"):
        Attendance.objects.create(meeting=meeting, school=school, state=state, recorded_by=cast.organiser)


def test_the_year_is_written_from_what_happened(cast, sign_in, page, met):
    asked = HelpRequest.objects.create(
        group=cast.cluster, school=cast.moss_bank, theme="Maths", text="Tables", asked_by=cast.member
    )
    offer = asked.offers.create(school=cast.brook_lane)
    HelpDay.objects.create(offer=offer, on=timezone.localdate(), days=2, recorded_by=cast.member)

    shown = text(sign_in(cast.member).get(page))

    assert "meeting, with 50% attendance by schools" in shown
    assert "places attended on courses" not in shown  # there were none
    brook_lane = shown.partition("<span>Brook Lane</span></span></th>")[2].partition("</tr>")[0]
    assert 'data-th="Help given">2</td>' in brook_lane
    cast.brook_lane.memberships.update(ends_on=timezone.localdate())
    assert "<span>Brook Lane</span></span></th>" in text(sign_in(cast.member).get(page))


def test_only_stories_of_what_went_well_are_said_to_have(cast, sign_in, page):
    for kind in Story.Kind:
        cast.cluster.stories.create(kind=kind, title=f"About {kind}", text="Told", shared_by=cast.member)

    shown = text(sign_in(cast.member).get(page))

    assert "About solution" in shown
    assert "About problem" not in shown


def test_attendance_of_a_half_per_cent_is_rounded_up(cast, sign_in, page, met):
    for _ in range(6):
        away = factories.school(area=cast.ashworth)
        Attendance.objects.create(
            meeting=Meeting.objects.get(), school=away, state="apologies", recorded_by=cast.organiser
        )

    assert "with 13% attendance" in text(sign_in(cast.member).get(page))


def test_a_fee_is_not_something_bought(db, sign_in):
    seven = assemble()
    fee = {"into_fund": seven.fund(), "net_pence": 70_000, "vat_pence": 0}
    seven.issued()
    seven.issued(**fee)

    shown = text(sign_in(seven.organiser).get(reverse("report", args=[seven.cluster.slug])))

    assert "£1,250.00" in shown


def test_what_was_bought_is_only_for_those_who_see_the_accounts(db):
    seven = assemble()
    seven.issued()
    clerk = factories.post(factories.person(), seven.cluster, "clerk").user

    assert page_of(seven.cluster, clerk)["figures"] == []


def test_last_year_stays_as_it_was(cast, sign_in, page, met):
    last = f"{page}?year={year_of() - 1}"

    assert "50% attendance" not in text(sign_in(cast.member).get(last))


def test_it_is_a_pdf_too(cast, sign_in, met):
    measure = Measure.objects.create(group=cast.cluster, title="Absence", source="Registers")
    measure.comparators.create(name="Ours", is_ours=True).figures.create(year=year_of(), value=17)
    for title, measured_by in ("Attendance", measure), ("Reading", None):
        said = {"title": title, "reason": f"{title} fell.", "year": year_of()}
        Priority.objects.create(group=cast.cluster, measure=measured_by, **said)

    answer = sign_in(cast.member).get(reverse("report_pdf", args=[cast.cluster.slug]))

    printed = PdfReader(io.BytesIO(answer.content)).pages[0].extract_text()
    assert re.search(r"Attendance fell\.\s+Absence.*17.*Reading fell", printed, re.DOTALL)


@pytest.mark.parametrize("rows", [1, 5])
def test_the_report_takes_the_same_queries_for_few_priorities_and_many(cast, sign_in, page, met, rows):
    for number in range(rows):
        measure = Measure.objects.create(group=cast.cluster, title=f"Measure {number}", source="Registers")
        measure.comparators.create(name="Ours", is_ours=True).figures.create(year=year_of(), value=1)
        said = {"title": f"Theme {number}", "reason": "Why", "year": year_of()}
        Priority.objects.create(group=cast.cluster, measure=measure, **said)
    client = sign_in(cast.member)
    client.get(page)

    assert queries(client, page) == 21


def test_a_correction_counts_in_the_year_of_what_it_corrects(db, time_machine):
    seven = assemble()
    invoice = seven.issued()
    time_machine.move_to("2027-09-10T10:00Z")

    seven.issued(correct(invoice, totals=(70_000, 0), parts=seven.parts, reason="Credit note", by=seven.organiser))

    figures = [list(page_of(seven.cluster, seven.organiser, year)["figures"]) for year in ("2026", "2027")]
    assert figures == [[("£700.00", "bought together, without VAT")], []]


def test_the_schools_are_drawn_unless_there_are_many(cast, sign_in, page):
    client, drawing = sign_in(cast.member), f'role="img" aria-label="{cast.moss_bank.short_name}"'
    assert drawing in text(client.get(page))

    for number in range(12):
        factories.membership(cast.cluster, factories.school(f"School {number}"))

    assert drawing not in text(client.get(page))
