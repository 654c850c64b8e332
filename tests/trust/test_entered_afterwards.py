"""Busy schools do things first, and tell the portal afterwards."""

from datetime import datetime, timedelta

from clusters.models import Qualification
from funding.models import Round
from funding.rounds import actions as rounds
from meetings import actions as meetings
from meetings.agenda import actions as agenda
from meetings.models import Meeting
from tests.funding.conftest import give_money
from tests.pages import submit
from tests.present import in_days, now
from tests.training.conftest import course, draft, on, opened, reserve
from training import actions
from training.attendance.actions import record_attendance
from training.models import Place
from training.places import actions as places

__all__ = ["course", "draft", "now", "on", "opened", "reserve"]

AFTERWARDS = "2027-01-25T09:00Z"


def test_someone_who_chose_no_session_and_simply_came_is_recorded(cast, opened, on, now, sign_in):
    course = opened(on(14), on(21))
    [came], _ = (places.reserve(course, school, by=cast.organiser) for school in (cast.moss_bank, cast.brook_lane))
    actions.confirm(course, by=cast.organiser)
    now.move_to(AFTERWARDS)
    session = course.sessions.first()

    marks = {f"mark_{came.pk}": "attended", f"name_{came.pk}": "Sam Fox"}
    submit(sign_in(cast.organiser), "training:attendance", session.pk, **marks)

    assert list(Place.objects.order_by("pk").values_list("session", "attendance")) == [
        (session.pk, "attended"),
        (None, ""),
    ]


def test_a_course_that_is_confirmed_after_it_ran_is_not_announced(cast, course, reserve, now, emails_to, news_to):
    reserve(cast.moss_bank)
    now.move_to(AFTERWARDS)
    before = len(emails_to(cast.sbm))

    actions.confirm(course, by=cast.organiser)

    assert len(emails_to(cast.sbm)) == before
    assert "confirmed that it went ahead" in news_to(cast.sbm)[-1]


def test_someone_who_missed_their_session_and_came_to_a_full_one_is_recorded(cast, opened, on, now):
    course = opened(on(14), on(21, capacity=1))
    first, second = course.sessions.order_by("starts_at")
    [missed] = places.reserve(course, cast.moss_bank, session=first, by=cast.organiser)
    places.reserve(course, cast.brook_lane, session=second, by=cast.organiser)
    now.move_to(AFTERWARDS)
    record_attendance(first, {missed: ("absent", "")}, by=cast.organiser)

    record_attendance(second, {missed: ("attended", "Sam Fox")}, by=cast.organiser)

    assert list(second.places.attended()) == [missed]


def book(cast, day, *items):
    starts_at = datetime.fromisoformat(f"{day}T13:30Z")
    times = {"starts_at": starts_at, "ends_at": starts_at + timedelta(hours=1)}
    meeting = Meeting(group=cast.cluster, title=f"On {day}", host_school=cast.brook_lane, **times)
    return meetings.schedule(meeting, agenda=items, by=cast.organiser)


def test_an_item_that_was_put_off_does_not_go_to_an_earlier_meeting(cast):
    agenda.put_off(book(cast, "2027-03-11", "Budget").agenda.get(), by=cast.organiser)

    assert not book(cast, "2026-12-03").agenda.exists()
    assert book(cast, "2027-05-06").agenda.get().text == "Budget"


def test_neither_an_old_certificate_nor_a_short_refresher_hides_the_one_that_holds(cast):
    held = {"user": cast.sbm, "school": cast.moss_bank, "title": "Safeguarding"}
    newer = Qualification.objects.create(awarded_on="2024-01-10", renew_by="2027-01-10", **held)
    Qualification.objects.create(awarded_on="2015-03-01", **held)
    Qualification.objects.create(awarded_on="2025-01-10", renew_by="2026-01-10", **held)

    assert list(cast.sbm.qualifications.not_replaced().exclude(renew_by=None)) == [newer]


def test_a_request_goes_to_the_panel_that_meets_first(cast):
    money = give_money(cast)
    extra = Round(budget=money.budget, closes_on=in_days(16), panel_on=in_days(18))
    rounds.plan([extra], by=cast.organiser)

    assert money.request().round == extra
