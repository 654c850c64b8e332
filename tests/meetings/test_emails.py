"""What the emails about meetings say, and the events that they bring into calendars."""

import re
from datetime import UTC, datetime

import icalendar
import pytest
from django.core import mail
from django.urls import reverse
from django.utils import timezone

from meetings import actions, tasks
from meetings.answers.actions import answer
from meetings.invited import invited_to
from meetings.models import Answer, Meeting
from outbox.delivery import deliver
from outbox.models import Email
from outbox.rendering import text_of
from tests import factories
from tests.meetings.changing import change, move


def event(email):
    """(content type, event) of the calendar file that an email brings."""
    ((name, content_type, content),) = email.attachments
    assert name == "invite.ics"
    (found,) = icalendar.Calendar.from_ical(content).walk("VEVENT")
    return content_type, found


def test_an_invitation_asks_whether_the_school_is_coming(cast, meeting, emails_to):
    (email,) = emails_to(cast.member)

    assert email.subject == "Spring meeting, Thursday 14 January: is Moss Bank coming?"
    assert email.reply_to == cast.organiser.email
    links = re.findall(r"^(.+): http://localhost:8000/answer/\S+/\?answer=(\w+)$", text_of(email.body), re.MULTILINE)
    assert links == [("Coming", "coming"), ("Sending someone", "sending"), ("Can’t come", "cant_come")]
    for lines in (
        "Thursday 14 January, 1:30pm to 3pm\nHall, Brook Lane Primary School, ZZ",
        "Is Moss Bank coming?",
        "1. Transition\n2. Moderation",
        "Head teacher, Brook Lane\nHead teacher of Brook Lane, for North cluster",
        "You get this because you are head teacher of Moss Bank.",
    ):
        assert lines in email.text


def test_the_reader_is_asked_about_each_of_their_schools(cast, draft, emails_to):
    factories.post(cast.member, cast.brook_lane)

    actions.schedule(draft(), by=cast.officer)

    (email,), (own,) = emails_to(cast.member), emails_to(cast.officer)
    assert email.subject.endswith(": are Brook Lane and Moss Bank coming?")
    assert text_of(email.body).count("Coming: http") == 2
    assert text_of(email.body).count("It’s at your school.") == 1
    assert own.subject == "Spring meeting, Thursday 14 January: invitation"
    assert "coming?" not in own.text


def test_a_change_says_what_it_was_and_asks_again(cast, meeting, emails_to):
    answer(meeting, cast.moss_bank, choice=Answer.Choice.COMING, by=cast.member)
    move(meeting, by=cast.officer, hours=7 * 24)

    email = emails_to(cast.member)[-1]
    assert email.subject == "Changed: Spring meeting, Thursday 21 January: is Moss Bank coming?"
    assert (
        "When: Thursday 21 January 2027, 1:30pm to 3pm. Before: Thursday 14 January 2027, 1:30pm to 3pm" in email.text
    )


def test_whoever_comes_is_named(cast, meeting, emails_to):
    answer(meeting, cast.moss_bank, choice=Answer.Choice.SENDING, substitute="Kasia Nowak", by=cast.member)
    answer(meeting, cast.brook_lane, choice=Answer.Choice.COMING, by=cast.organiser)

    change(meeting, by=cast.organiser, title="Heads")

    assert "Head teacher, Brook Lane and Kasia Nowak are coming so far." in emails_to(cast.member)[-1].text


def test_a_cancellation_says_why(cast, meeting, emails_to):
    actions.cancel(meeting, reason="Snow", by=cast.officer)

    email = emails_to(cast.member)[-1]
    assert email.subject == "Cancelled: Spring meeting, Thursday 14 January 2027, 1:30pm"
    assert "on Thursday 14 January 2027, 1:30pm: Snow" in email.text


def test_the_day_before_it_says_what_the_school_answered(cast, meeting, emails_to, now):
    answer(meeting, cast.moss_bank, choice=Answer.Choice.COMING, by=cast.member)
    now.move_to(datetime(2027, 1, 13, 13, 30, tzinfo=UTC))

    tasks.remind()

    assert "Moss Bank is coming. Change the answer: http" in (text_of(emails_to(cast.member)[-1].body))


def test_an_invitation_brings_the_meeting_into_the_calendar(cast, draft, emails_to):
    actions.schedule(draft(join_link="https://meet.example/spring"), agenda=["Transition"], by=cast.organiser)

    content_type, found = event(emails_to(cast.member)[0])

    assert content_type == "text/calendar; method=REQUEST"
    assert (found.start, found.end) == (
        datetime(2027, 1, 14, 13, 30, tzinfo=UTC),
        datetime(2027, 1, 14, 15, tzinfo=UTC),
    )
    assert found["SUMMARY"] == "Spring meeting (North cluster)"
    assert found["LOCATION"].startswith("Hall, Brook Lane Primary School, ZZ")
    assert found["DESCRIPTION"] == "Teams or Zoom link: https://meet.example/spring\n1. Transition"
    assert found["ATTENDEE"] == f"mailto:{cast.member.email}"
    assert found["ORGANIZER"] == "mailto:portal@localhost"


def test_a_changed_or_cancelled_meeting_replaces_the_same_event(cast, meeting, emails_to):
    change(meeting, by=cast.organiser, title="Heads")
    actions.cancel(meeting, reason="Snow", by=cast.organiser)

    events = [event(email) for email in emails_to(cast.member)]

    assert [found["UID"] for _, found in events] == [str(meeting.uid)] * 3
    assert [found["SEQUENCE"] for _, found in events] == [0, 1, 2]
    assert (events[2][0], events[2][1]["STATUS"]) == ("text/calendar; method=CANCEL", "CANCELLED")


@pytest.mark.parametrize("name", ["A\r\nATTENDEE:mailto:b@example.org", 'Head "teacher"; acting, Moss Bank'])
def test_no_name_adds_a_line_to_a_calendar(cast, draft, emails_to, name):
    cast.member.name, cast.cluster.name = name, name
    cast.member.save()
    cast.cluster.save()

    actions.schedule(draft(title=name), agenda=[name], by=cast.organiser)

    (email,) = emails_to(cast.member)
    assert event(email)[1]["ATTENDEE"] == f"mailto:{cast.member.email}"
    assert email.attachments[0][2].count("\r\nATTENDEE") == 1


def test_square_brackets_stay_in_the_copy_of_an_email(cast, draft, sign_in):
    actions.schedule(draft(title="Budget [draft] review"), agenda=[], by=cast.organiser)
    deliver()
    email = Email.objects.to(cast.member).get()
    assert email.text.splitlines()[0] == "Budget [draft] review", email.text


def test_an_email_is_not_sent_again_to_someone_who_has_left(cast, draft, sign_in):
    actions.schedule(
        draft(join_link="https://meet.example/secret"), agenda=["Complaint about a head"], by=cast.organiser
    )
    email = Email.objects.to(cast.member).get()
    Email.objects.filter(pk=email.pk).update(state="failed")
    deliver()
    mail.outbox.clear()
    cast.member.posts.update(ends_on=timezone.localdate())
    sign_in(cast.organiser).post(reverse("outbox:send_again", args=[email.pk]))
    deliver()
    assert [m.to for m in mail.outbox] == []


def test_a_leaver_who_may_still_read_the_papers_no_longer_hears_the_answers(cast, draft, news_to):
    meeting = actions.schedule(draft(), by=cast.member)
    cast.member.posts.update(ends_on=timezone.localdate())
    cast.cluster.grants.create(what="papers", to_person=cast.member, granted_by=cast.organiser)
    meeting, head = Meeting.objects.for_guard().get(pk=meeting.pk), cast.third

    answer(meeting, cast.ferndale, choice="cant_come", by=head)

    assert (len(news_to(cast.organiser)), news_to(cast.member)) == (1, [])
    assert cast.member not in invited_to(meeting).people
