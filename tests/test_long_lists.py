"""A list that has no room for everything says so, and the rest can be reached."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import School
from common.todo import AT_MOST
from home import person
from ledger import home as ledger
from ledger.models import SharedInvoice
from meetings import home as meetings
from meetings.answers.actions import answer
from meetings.models import Answer, Followup
from outbox.models import Email
from resources.bookings import actions as bookings
from tests import factories
from tests.funding.conftest import give_money
from tests.ledger.conftest import seven, steward
from tests.pages import day_in, follow, press, queries, text, words
from tests.resources.conftest import draft, minibus, share
from tests.resources.helpers import at
from training import actions as courses
from training.models import Course, Session
from training.places import actions as places

__all__ = ["draft", "minibus", "seven", "share", "steward"]


def course(cast, title, day):
    """A course at Brook Lane on that day of January, with room for many."""
    limits = {"places_per_school": 30, "minimum": 1, "maximum": 40}
    days = {"decide_on": date(2026, 12, 14), "free_until": date(2026, 12, 11)}
    new = Course(group=cast.cluster, title=title, provider="Acme", net_pence=1000, vat_pence=200, **limits, **days)
    session = Session(starts_at=at(day, 9), ends_at=at(day, 16), host_school=cast.brook_lane, room="Hall", capacity=40)
    return courses.open_for_places(courses.commission(new, sessions=[session], by=cast.organiser), by=cast.organiser)


def test_the_eleventh_booking(cast, draft, sign_in):
    client, every = sign_in(cast.sbm), reverse("resources:bookings")
    late = bookings.book(draft(starts_at=at(14, 9).replace(month=5), ends_at=at(14, 11).replace(month=5)), by=cast.sbm)
    assert f'"{every}"' not in text(client.get("/resources/"))
    few = queries(client, every)

    bookings.book(draft(), until=date(2027, 4, 30), by=cast.sbm)

    assert f'"{every}"' in text(client.get("/resources/"))
    assert late.get_absolute_url() in text(client.get(every))
    assert queries(client, every) == few


def test_what_is_free_may_be_on_the_next_page(cast, share, sign_in):
    for number in range(20):
        share(name=f"A room {number}", kind="room", notice_hours=72)
    share(name="The hall", kind="room", notice_hours=0)

    assert "Try the other pages" in words(sign_in(cast.sbm).get("/resources/?day=2026-11-24&part=morning"))


def test_the_earliest_decisions_about_a_budget(cast, sign_in):
    money = give_money(cast)
    first, *_ = [money.award(money.request(100_00), by=cast.organiser) for _ in range(11)]

    page = sign_in(cast.member).get(money.budget.get_absolute_url(), {"page": 2})

    assert f'"{first.get_absolute_url()}"' in text(page)


def test_a_report_says_how_many_decisions_it_leaves_out(cast, sign_in):
    meeting = factories.decision(cast.partnership, cast.lead).meeting
    for number in range(13):
        meeting.decisions.create(text=f"Decision {number}", recorded_by=cast.lead)

    assert "the latest 10 of 14" in words(sign_in(cast.member).get(reverse("report", args=[cast.partnership.slug])))


def test_many_places_on_one_course_hide_no_other(cast, sign_in):
    for title, day, number in (("Phonics", 14, 15), ("First aid", 15, 2)):
        places.reserve(course(cast, title, day), cast.moss_bank, number=number, by=cast.sbm)
    Course.objects.update(confirmed_at=timezone.now())

    page = words(sign_in(cast.sbm).get(reverse("to_do")))

    assert "Moss Bank has 15 places" in page
    assert "First aid" in page


def test_closing_a_school_warns_of_what_is_far_ahead(cast):
    for day in range(11, 23):
        course(cast, f"Course {day}", day)

    assert "Course 22" in person.still_on({date(2027, 1, 22)}, cast.brook_lane, cast.organiser)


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
    for what, day in [*[("Late", in_days(-5))] * AT_MOST, ("Soon", in_days(1))]:
        Followup.objects.create(meeting=meeting, text=what, owner=cast.member, due_on=day, recorded_by=cast.organiser)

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
    second = press(client, first, recharge=first.context["ticked"], reference="J1")

    assert ("more recharges than fit" in words(first), len(first.context["ticked"])) == (True, 4)
    assert ("more recharges than fit" in words(second), len(second.context["ticked"])) == (False, 3)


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


def test_many_overdue_courses_do_not_hide_the_one_to_decide_tomorrow(cast):
    for number in range(AT_MOST):
        course(cast, f"Late {number}", 14)
    Course.objects.update(decide_on=in_days(-5))
    Course.objects.filter(pk=course(cast, "Soon", 15).pk).update(decide_on=in_days(1))

    assert person.to_do_of(cast.organiser)[0].text.startswith("Soon")


def test_many_unwritten_minutes_do_not_hide_the_meeting_that_is_going_on(cast, time_machine):
    for day in range(5, 5 + AT_MOST):
        factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, f"2026-11-{day:02}")
    factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, "2026-11-24", title="Today’s")
    time_machine.move_to("2026-11-24T14:00Z")

    assert person.to_do_of(cast.organiser)[0].detail.startswith("Today’s")


def test_the_places_of_namesakes_without_urns_stay_together(cast):
    first, second = (factories.school("St Mary’s", urn=None, register_number=number) for number in "12")
    for school in first, second:
        factories.membership(cast.cluster, school)
        factories.post(cast.sbm, school, "sbm")
    phonics = course(cast, "Phonics", 14)
    for school in first, second, first:
        places.reserve(phonics, school, number=1, by=cast.sbm)

    assert [place.school for place in phonics.places.by_school()] == [first, first, second]
