"""People's calendars follow their places."""

from datetime import UTC, datetime, timedelta

import pytest

from outbox.delivery import message_of
from tests.training.changing import change_session, fresh, name
from training import actions as courses
from training.places import actions


def test_whoever_moves_up_a_row_isnt_told_to_stay_away(cast, course, reserve, emails_to):
    first, second = reserve(cast.moss_bank, 2)
    name(first, person=cast.site_manager, by=cast.sbm)
    name(second, person=cast.deputy, by=cast.sbm)
    courses.confirm(course, by=cast.organiser)
    before, first, second = emails_to(cast.deputy), fresh(first), fresh(second)
    first.person, second.person = cast.deputy, cast.governor

    actions.name(first, second, by=cast.sbm)

    assert emails_to(cast.deputy) == before
    assert "someone else takes the place" in emails_to(cast.site_manager)[-1].body
    assert emails_to(cast.governor)[-1].subject.startswith("Your place")


def test_the_reason_is_true_where_the_school_decides_later(cast, course, reserve, emails_to):
    first, second = reserve(cast.moss_bank, 2)
    name(first, person=cast.site_manager, by=cast.sbm)
    name(second, person=cast.deputy, by=cast.sbm)
    courses.confirm(course, by=cast.organiser)

    name(first, session=None, by=cast.sbm)
    name(second, person=None, by=cast.sbm)

    assert "your school will choose your session later" in emails_to(cast.site_manager)[-1].text
    assert "your school has taken your name off it" in emails_to(cast.deputy)[-1].text


def test_the_calendar_of_a_head_teacher_who_runs_the_course_follows_too(cast, course, session, reserve, emails_to):
    reserve(cast.brook_lane)
    courses.confirm(course, by=cast.organiser)
    week = timedelta(days=7)

    change_session(session, by=cast.organiser, starts_at=session.starts_at + week, ends_at=session.ends_at + week)

    ((_, _, file),) = emails_to(cast.organiser)[-1].attachments
    assert "DTSTART:20270121" in file


@pytest.fixture
def two_days(cast, opened, on):
    """A confirmed course of two days, on which the site manager has a place."""
    days = [(datetime(2027, 1, day, 9, tzinfo=UTC), datetime(2027, 1, day, 16, tzinfo=UTC)) for day in (14, 21)]
    course = opened(on(14, days=days, ends_at=days[1][1]))
    (place,) = actions.reserve(course, cast.moss_bank, by=cast.sbm)
    name(place, person=cast.site_manager, by=cast.sbm)
    courses.confirm(course, by=cast.organiser)
    return course


def test_an_email_with_several_files_says_to_open_them_all(cast, two_days, emails_to):
    courses.cancel(two_days, reason="Snow", by=cast.organiser)

    assert "Open all of them" in message_of(emails_to(cast.site_manager)[-1]).body
    assert "Open all of them" not in message_of(emails_to(cast.sbm)[-1]).body


def test_the_file_of_each_day_has_a_name_of_its_own(cast, two_days, emails_to):
    files = message_of(emails_to(cast.site_manager)[-1]).attachments

    assert [file.filename for file in files] == ["invite-1.ics", "invite-2.ics"]


def test_the_email_says_that_declining_in_a_calendar_cancels_nothing(cast, two_days, emails_to):
    assert "Declining it in your calendar doesn’t cancel your place" in emails_to(cast.site_manager)[-1].text


def test_leaders_hear_when_their_last_place_moves_out_of_a_session(cast, opened, on, news_to):
    course = opened(on(14), on(21))
    earlier, later = course.sessions.order_by("starts_at")
    first, second = actions.reserve(course, cast.moss_bank, number=2, session=earlier, by=cast.sbm)
    courses.confirm(course, by=cast.organiser)
    line = f"no longer has anyone in the session on {earlier}"

    name(first, session=later, by=cast.sbm)
    assert line not in news_to(cast.member)[-1]

    name(second, session=later, by=cast.sbm)
    assert line in news_to(cast.member)[-1]


def test_leaders_do_not_read_that_they_left_a_session_which_they_are_back_in(cast, opened, on, news_to):
    course = opened(on(14), on(21))
    earlier, later = course.sessions.order_by("starts_at")
    (place,) = actions.reserve(course, cast.moss_bank, session=earlier, by=cast.sbm)
    courses.confirm(course, by=cast.organiser)

    for session in later, earlier:
        name(place, session=session, by=cast.sbm)

    assert f"no longer has anyone in the session on {earlier}" not in str(news_to(cast.member))
