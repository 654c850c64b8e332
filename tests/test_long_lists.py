"""A list that is cut keeps what is urgent, says that there is more, and loses no row between its pages."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import School
from common.todo import AT_MOST
from ledger import home as ledger
from ledger.models import SharedInvoice
from meetings import home as meetings
from meetings.answers.actions import answer
from meetings.models import Answer, Followup
from outbox.models import Email
from tests import factories
from tests.ledger.conftest import seven, steward
from tests.pages import day_in, follow, press, words

__all__ = ["seven", "steward"]


def in_days(number):
    return timezone.localdate() + timedelta(days=number)


@pytest.mark.parametrize("page", ["clusters:without_head", "clusters:without_cluster", "governor_groups"])
def test_namesakes_without_urns_are_each_on_one_page(db, sign_in, page):
    area, officer = factories.authority("999", "North"), factories.person()
    factories.post(officer, area)
    schools = School.objects.bulk_create(
        factories.new_school("St Mary’s", area=area, urn=None, register_number=str(number)) for number in range(70)
    )
    factories.governor_group("Governors", *schools, area=area)
    client, url = sign_in(officer), reverse(page, args=[area.code])

    rows = [row for number in range(1, 5) for row in client.get(url, {"page": number}).context["page"]]

    assert [getattr(row, "school", row) for row in rows] == schools


def test_a_meeting_far_ahead_waits_for_a_reply_too(cast, sign_in):
    days = [str(in_days(7 * week)) for week in range(1, meetings.AHEAD + 2)]
    *answered, _ = [factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day) for day in days]
    for meeting in answered:
        answer(meeting, cast.moss_bank, choice=Answer.Choice.COMING, by=cast.member)

    assert "Waiting for your reply 1 " in words(sign_in(cast.member).get("/"))


def test_many_late_actions_do_not_hide_tomorrows(cast):
    meeting = factories.decision(cast.cluster, cast.organiser).meeting
    for text, day in [*[("Late", in_days(-5))] * AT_MOST, ("Soon", in_days(1))]:
        Followup.objects.create(meeting=meeting, text=text, owner=cast.member, due_on=day, recorded_by=cast.organiser)

    assert meetings.waiting_for(cast.member)[0].text == "Soon"


def test_many_late_payments_do_not_hide_tomorrows(seven, time_machine):
    for number in range(AT_MOST):
        seven.issued(title=f"Late {number}")
    time_machine.move_to(in_days(10))
    due_on = seven.issued(title="Soon").recharges.first().due_on
    time_machine.move_to(due_on - timedelta(days=1))

    assert ledger.waiting_for(seven.heads[1])[0].detail.endswith("for Soon")


def test_of_many_shares_costs_lists_those_to_answer_first_and_says_that_there_are_more(seven, sign_in):
    for number in range(AT_MOST + 1):
        invoice = seven.asked(title=f"Thing {number}x")
        SharedInvoice.objects.filter(pk=invoice.pk).update(answer_by=in_days(30 - number))

    page = sign_in(seven.heads[1]).get(reverse("ledger:list"))

    assert page.context["to_do_by_kind"]["Agree your share"][0].detail.endswith(f"Thing {AT_MOST}x")
    assert "Anything else appears here as you deal with these" in words(page)


def test_an_invoice_that_is_longer_than_the_page_is_marked_as_paid_in_two_goes(seven, steward, sign_in, monkeypatch):
    monkeypatch.setattr("ledger.recharges.views.ROWS", 4)
    invoice, client = seven.issued(into_fund=seven.fund(), vat_pence=0), sign_in(steward)
    url = reverse("ledger:group_owed", args=[seven.cluster.slug], query={"invoice": invoice.pk})

    first = client.get(url)
    press(client, first, recharge=first.context["ticked"], reference="J1")
    second = client.get(url)

    assert ("more recharges on the next page" in words(first), len(first.context["ticked"])) == (True, 4)
    assert ("more recharges on the next page" in words(second), len(second.context["ticked"])) == (False, 3)


@pytest.mark.parametrize(("decisions", "is_cut"), [(3, False), (4, True)])
def test_the_search_says_when_it_stops(cast, sign_in, monkeypatch, decisions, is_cut):
    monkeypatch.setattr("home.search.views.MOST", 3)
    meeting = factories.decision(cast.cluster, cast.organiser).meeting
    for number in range(decisions):
        meeting.decisions.create(text=f"Zebras {number}", recorded_by=cast.organiser)

    page = sign_in(cast.member).get(reverse("search"), {"q": "zebras", "show": 3})

    assert ("Add a word to find them" in words(page)) == is_cut


@pytest.mark.parametrize(("failed", "is_cut"), [(2, False), (3, True)])
def test_not_delivered_says_when_it_stops(cast, sign_in, monkeypatch, failed, is_cut):
    monkeypatch.setattr("outbox.views.MOST_FAILED", 2)
    same = {"sender": cast.officer, "subject": "Join", "body": "Please", "state": "failed"}
    for number in range(failed):
        Email.objects.create(
            address=f"head{number}@school.example", expires_at=timezone.now() + timedelta(days=1), **same
        )

    assert ("These are the latest 2" in words(sign_in(cast.officer).get(reverse("outbox:sent")))) == is_cut


def test_setting_a_term_leads_back_to_the_officers_list(cast, sign_in):
    client, url = sign_in(cast.officer), reverse("governor_groups", args=["801"], query={"sort": "school"})

    saved = press(client, follow(client, client.get(url), "Set the term"), **day_in("last_on", date(2028, 8, 31)))

    assert saved.redirect_chain == [(url, 302)]
