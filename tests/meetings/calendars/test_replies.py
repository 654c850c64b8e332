"""Answers that people give with the buttons of their own calendar."""

import io
import os
import re
import time
from datetime import timedelta
from imaplib import IMAP4
from types import SimpleNamespace

import icalendar
import pytest
from django.core.management import CommandError, call_command
from django.utils import timezone

from clusters.permissions.table import Job
from meetings import actions, tasks
from meetings.answers.actions import answer
from meetings.calendars import incoming, replies
from meetings.models import Answer
from meetings.series import actions as series
from outbox.delivery import deliver
from outbox.models import Email, Hold, News
from tests import factories, imap_server, token_server
from tests.meetings.calendars.replying import ENDLESS_ZONE, EXCHANGE, GOOGLE, OUTLOOK_ZONE, THUNDERBIRD
from tests.meetings.changing import change, move
from tests.outbox.test_bounces import REPORT

COMING, SENDING, CANT_COME = Answer.Choice
WEEK = timedelta(weeks=1)


@pytest.fixture(autouse=True)
def address(settings):
    settings.REPLY_ADDRESS = "replies@portal.example"


@pytest.fixture
def pressed(emails_to):
    """The email that the calendar of `person` sends: it answers their first invitation, unless told otherwise."""

    def press(person, status="ACCEPTED", *, program=GOOGLE, invitation=0, ago=0, sender="anyone@example.org", **other):
        invited = event(emails_to(person)[invitation])
        values = {
            "organiser": invited["ORGANIZER"].removeprefix("mailto:"),
            "uid": invited["UID"],
            "sequence": invited["SEQUENCE"],
            "at": timezone.now() - timedelta(minutes=ago),
            "method": "REPLY",
            "zone": OUTLOOK_ZONE,
        }
        text = program.format(status=status, sender=sender, **values | other)
        return text.replace("\n", "\r\n").encode()

    return press


def events(email):
    ((_, _, content),) = email.attachments
    return icalendar.Calendar.from_ical(content).events


def event(email):
    return events(email)[0]


def given():
    """{school: what it answered}, without the school of whoever booked the meeting."""
    return {each.school.short_name: each.choice for each in Answer.objects.exclude(school__name__contains="Brook")}


@pytest.mark.parametrize("program", [GOOGLE, EXCHANGE, THUNDERBIRD])
def test_a_press_answers_for_the_school(cast, meeting, pressed, program):
    replies.take(pressed(cast.member, program=program))
    assert given() == {"Moss Bank": COMING}

    replies.take(pressed(cast.member, "DECLINED", program=program))
    assert given() == {"Moss Bank": CANT_COME}
    assert Answer.objects.get(school=cast.moss_bank).given_by == cast.member


def test_an_invitation_asks_for_replies_only_where_they_are_read(cast, draft, emails_to, settings):
    for address, asks in [("replies@portal.example", "TRUE"), ("", "FALSE")]:
        settings.REPLY_ADDRESS = address
        actions.schedule(draft(title=f"Asks: {asks}"), by=cast.organiser)
        invited = event(emails_to(cast.member)[-1])
        assert invited["ATTENDEE"].params["RSVP"] == asks
        assert ("replies+" in invited["ORGANIZER"]) == bool(address)
        # A mail server refuses longer ones.
        assert len(invited["ORGANIZER"].removeprefix("mailto:").partition("@")[0]) <= 64


def test_the_organiser_stays_the_same_because_calendars_insist_on_it(cast, meeting, emails_to):
    factories.post(cast.member, cast.brook_lane)
    move(meeting, by=cast.organiser)
    actions.cancel(meeting, reason="Snow", by=cast.organiser)

    assert len({str(event(email)["ORGANIZER"]) for email in emails_to(cast.member)}) == 1


def test_the_meetings_of_a_series_ask_for_replies_and_keep_their_organiser(cast, draft, emails_to, pressed):
    days = [draft(), draft(starts_at=draft().starts_at + WEEK, ends_at=draft().ends_at + WEEK)]
    series.book(days, pattern="Second Thursday of each month", by=cast.organiser)
    first, second = events(emails_to(cast.member)[0])
    assert {each["ATTENDEE"].params["RSVP"] for each in (first, second)} == {"TRUE"}

    replies.take(pressed(cast.member, uid=second["UID"], organiser=second["ORGANIZER"].removeprefix("mailto:")))

    assert Answer.objects.get(school=cast.moss_bank).meeting == days[1]
    move(days[1], by=cast.organiser)
    moved = event(emails_to(cast.member)[-1])
    assert (moved["UID"], moved["ORGANIZER"]) == (second["UID"], second["ORGANIZER"])
    assert moved["SEQUENCE"] > second["SEQUENCE"]


def test_whoever_knows_no_address_of_ours_changes_nothing(cast, draft, meeting, pressed, emails_to):
    other = actions.schedule(draft(), by=cast.organiser)
    address = event(emails_to(cast.member)[0])["ORGANIZER"].removeprefix("mailto:")

    for wrong in (
        {"organiser": "replies@portal.example"},
        {"organiser": address.replace(f"-{cast.member.pk}-", f"-{cast.sbm.pk}-")},
        {"organiser": address.replace(f"+{meeting.pk}-", f"+{other.pk}-"), "uid": other.uid},
        {"uid": other.uid},
    ):
        replies.take(pressed(cast.member, sender=cast.member.email, **wrong))
    assert given() == {}

    replies.take(pressed(cast.member, organiser=address.upper()))  # some mail servers change the case
    assert given() == {"Moss Bank": COMING}


def test_someone_who_has_left_the_school_no_longer_answers_for_it(cast, meeting, pressed):
    reply = pressed(cast.member)
    cast.member.posts.update(ends_on="2026-11-01")

    replies.take(reply)

    assert given() == {}


def test_the_last_press_counts_in_whatever_order_they_come(cast, meeting, pressed, now):
    now.shift(timedelta(hours=1))
    first, second = pressed(cast.member, ago=30), pressed(cast.member, "DECLINED", ago=20)
    for reply in (second, first, second, first):
        replies.take(reply)
    assert given() == {"Moss Bank": CANT_COME}

    answer(meeting, cast.moss_bank, choice=SENDING, by=cast.member)
    replies.take(second)
    assert given() == {"Moss Bank": SENDING}


def test_a_reply_to_the_old_time_does_not_count_for_the_new_one(cast, meeting, pressed, emails_to):
    change(meeting, by=cast.organiser, title="Heads")
    replies.take(pressed(cast.member))
    assert given() == {"Moss Bank": COMING}  # only its name is new

    move(meeting, by=cast.organiser)
    for _ in range(2):
        replies.take(pressed(cast.member, "DECLINED"))
    assert given() == {"Moss Bank": COMING}
    *_, moved, asked = emails_to(cast.member)
    assert [email.subject.partition(":")[0] for email in (moved, asked)] == ["Changed", "Reminder"]

    replies.take(pressed(cast.member, "DECLINED", invitation=-2))
    assert given() == {"Moss Bank": CANT_COME}


def test_once_the_meeting_has_begun_or_was_cancelled_nothing_changes(cast, draft, meeting, pressed, now):
    cancelled = pressed(cast.member)
    actions.cancel(meeting, reason="Snow", by=cast.organiser)
    replies.take(cancelled)

    later = actions.schedule(draft(), by=cast.organiser)
    begun = pressed(cast.member, invitation=-1)
    now.move_to(later.starts_at)
    replies.take(begun)

    assert given() == {}


def test_who_declines_for_themselves_leaves_a_colleagues_yes(cast, meeting, pressed):
    answer(meeting, cast.moss_bank, choice=COMING, by=cast.sbm)

    replies.take(pressed(cast.member, "DECLINED"))

    assert given() == {"Moss Bank": COMING}


def test_a_colleague_who_accepted_too_hears_that_the_first_has_declined(cast, draft, pressed, news_to):
    colleague = factories.person()
    factories.post(colleague, cast.moss_bank)
    actions.schedule(draft(), by=cast.organiser)

    for person, status in (cast.member, "ACCEPTED"), (colleague, "ACCEPTED"), (cast.member, "DECLINED"):
        replies.take(pressed(person, status))

    assert given() == {"Moss Bank": CANT_COME}
    assert "Moss Bank is down as not coming" in news_to(colleague)[-1]


def test_who_declines_for_themselves_still_sends_someone(cast, meeting, pressed):
    answer(meeting, cast.moss_bank, choice=Answer.Choice.SENDING, by=cast.member)

    replies.take(pressed(cast.member, "DECLINED"))

    assert given() == {"Moss Bank": Answer.Choice.SENDING}


def test_one_press_answers_for_all_schools_of_a_person(cast, draft, pressed):
    oak = factories.school(name="Oak Primary School")
    factories.membership(cast.cluster, oak)
    factories.post(cast.member, oak)
    actions.schedule(draft(), by=cast.organiser)

    replies.take(pressed(cast.member))

    assert set(given().values()) == {COMING}
    assert len(given()) == 2


def test_perhaps_is_news_and_no_answer(cast, meeting, pressed):
    replies.take(pressed(cast.member, "TENTATIVE"))

    assert given() == {}
    assert [(line.reader, line.line) for line in News.objects.all()] == [(cast.organiser, "Moss Bank may come")]


def test_another_time_that_someone_suggests_is_news_too(cast, meeting, pressed):
    replies.take(pressed(cast.member, "TENTATIVE", program=EXCHANGE, method="COUNTER"))

    assert given() == {}
    assert News.objects.get().line == "Moss Bank suggests Thursday 14 January 2027, 1:30pm instead"


def test_other_emails_do_no_harm(cast, meeting, pressed):
    reply = pressed(cast.member)
    for content in (
        b"",
        b"\xff\x00" * 100,
        b"From: head@example.org\r\nSubject: Automatic reply\r\n\r\nI am away until Monday.",
        pressed(cast.member, method="REFRESH"),
        pressed(cast.member, method="COUNTER").replace(b"DTSTART:20270114T133000Z", b"DTSTART;VALUE=DATE:20270114"),
        pressed(cast.member, "DELEGATED"),
        pressed(cast.member, sequence="many"),
        reply.replace(b"DTSTAMP", b"X-STAMP"),
        reply.replace(b"BEGIN:VEVENT", b"BEGIN:VTODO"),
        reply[: reply.index(b"SEQUENCE")],
        b"".join(b"Content-Type: multipart/mixed; boundary=%d\r\n\r\n--%d\r\n" % (n, n) for n in range(5000)) + reply,
        reply + b" " * replies.LARGEST,
    ):
        replies.take(content)

    assert given() == {}


def test_long_headers_hold_nothing_up(cast, meeting, pressed):
    reply = pressed(cast.member).replace(b"To: ", b"To: " + b"a@example.org, " * 5_000)
    reply = reply.replace(b"; method", b"; a=" * 5_000 + b"; method")
    began = time.process_time()

    incoming.read(reply)
    replies.take(reply)

    assert time.process_time() - began < 2
    assert given() == {"Moss Bank": COMING}


def test_a_mail_server_can_hand_over_one_email(cast, meeting, pressed, monkeypatch):
    monkeypatch.setattr("sys.stdin", SimpleNamespace(buffer=io.BytesIO(pressed(cast.member))))

    call_command("take_reply")

    assert given() == {"Moss Bank": COMING}


def test_a_mail_server_is_asked_to_try_again_while_no_email_can_be_read(monkeypatch):
    monkeypatch.setattr("sys.stdin", SimpleNamespace(buffer=io.BytesIO(b"Subject: Accepted")))
    monkeypatch.setattr("sys.executable", "false")

    with pytest.raises(CommandError) as refusal:
        call_command("take_reply")

    assert refusal.value.returncode == os.EX_TEMPFAIL


@pytest.fixture(scope="module")
def mail_server():
    """A mail server and where it gets its tokens: (port, address)."""
    with token_server.running() as address, imap_server.running(tokens_at=address) as port:
        yield port, address


@pytest.fixture
def mailbox(mail_server, settings):
    """An empty mailbox, which the settings name."""
    port, _ = mail_server
    settings.REPLY_MAILBOX_URL = f"imap://replies:pa%3Ass%2Fword@127.0.0.1:{port}/INBOX"
    with IMAP4("127.0.0.1", port, timeout=20) as server:
        server.login("replies", imap_server.PASSWORD)
        _, (count,) = server.select()
        if int(count):
            server.store("1:*", "+FLAGS", r"(\Deleted)")
            server.expunge()
        yield server


def unread(mailbox):
    mailbox.noop()
    return mailbox.search(None, "UNSEEN")[1][0].split()


def test_a_mailbox_is_read_once_whatever_lies_in_it(cast, meeting, pressed, mailbox):
    for content in (b"Subject: Away\r\n\r\nUntil Monday", pressed(cast.member) + b" " * replies.LARGEST):
        mailbox.append("INBOX", None, None, content)
    mailbox.append("INBOX", None, None, pressed(cast.member))

    tasks.take_replies()

    assert given() == {"Moss Bank": COMING}
    assert unread(mailbox) == []


def test_an_email_that_takes_for_ever_is_given_up_and_the_next_is_read(cast, meeting, pressed, mailbox, caplog):
    for zone in ENDLESS_ZONE, OUTLOOK_ZONE:
        reply = pressed(cast.member, "DECLINED", program=EXCHANGE, method="COUNTER", zone=zone)
        mailbox.append("INBOX", None, None, reply)

    tasks.take_replies()

    assert "was stopped" in caplog.text
    assert given() == {"Moss Bank": CANT_COME}
    assert unread(mailbox) == []


def test_a_reply_goes_ahead_of_strangers_emails(cast, meeting, pressed, mailbox, monkeypatch):
    monkeypatch.setattr(tasks.mailbox, "MOST_SECONDS", 0)  # time for only one
    forged = f"replies+{meeting.pk}-{cast.member.pk}-{'0' * 24}@portal.example"
    junk = [b"Subject: To nobody\r\n\r\n"] * 120
    for email in pressed(cast.member, organiser=forged), pressed(cast.member), *junk:
        mailbox.append("INBOX", None, None, email)

    tasks.take_replies()

    assert given() == {"Moss Bank": COMING}
    assert len(unread(mailbox)) == 121


def test_a_strangers_time_zone_does_not_move_what_others_suggest(cast, meeting, pressed, news_to):
    reply = pressed(cast.member, "TENTATIVE", program=EXCHANGE, method="COUNTER").replace(b"GMT Standard", b"Our Own")
    replies.take(reply.replace(b"replies+", b"").replace(b"+0000", b"+0900"))

    replies.take(reply)

    assert "suggests Thursday 14 January 2027, 1:30pm" in news_to(cast.organiser)[-1]


def test_a_reply_waits_while_the_server_can_read_none(cast, meeting, pressed, mailbox, monkeypatch):
    mailbox.append("INBOX", None, None, pressed(cast.member))
    monkeypatch.setattr("sys.executable", "false")

    tasks.take_replies()

    assert unread(mailbox) == [b"1"]


@pytest.mark.parametrize("line", [b"DTSTAMP", b"DTSTART;"])
def test_a_reply_with_the_year_1_is_ignored(cast, meeting, pressed, line):
    reply = pressed(cast.member, "DECLINED", program=EXCHANGE, method="COUNTER")

    replies.take(re.sub(line + rb"[^\r]*", line.strip(b";") + b":00010101T000000Z", reply))

    assert given() == {}


def test_an_address_loses_what_the_database_cant_store(cast, meeting, pressed):
    reply = pressed(cast.member, sender="any\0one@example.org", program=EXCHANGE)

    assert incoming.read(reply).attendee == "anyone@example.org"


def test_a_run_that_has_had_its_time_leaves_the_rest_to_the_next(db, mailbox, monkeypatch):
    monkeypatch.setattr(tasks.mailbox, "MOST_SECONDS", 0)
    for _ in range(2):
        mailbox.append("INBOX", None, None, b"Subject: Away")

    tasks.take_replies()

    assert unread(mailbox) == [b"2"]


def test_an_email_stays_unread_until_its_answer_is_kept(cast, meeting, pressed, mailbox, monkeypatch):
    mailbox.append("INBOX", None, None, b"Subject: The database goes away")
    mailbox.append("INBOX", None, None, pressed(cast.member))

    def take(content):
        if b"goes away" in content:
            raise OSError
        replies.take(content)

    tasks.mailbox.for_each_new(take, largest=replies.LARGEST, is_expected=lambda _: False)

    assert given() == {"Moss Bank": COMING}
    assert unread(mailbox) == [b"1"]


def test_exchange_online_and_google_want_a_token(
    cast, meeting, pressed, mailbox, mail_server, settings, no_earlier_attempts
):
    port, settings.MAIL_OAUTH_URL = mail_server
    settings.REPLY_MAILBOX_URL = f"imap://replies@127.0.0.1:{port}"
    settings.MAIL_OAUTH_FORM = "client_id=portal"
    mailbox.append("INBOX", None, None, pressed(cast.member))

    tasks.take_replies()

    assert given() == {"Moss Bank": COMING}


def test_a_restored_copy_leaves_the_replies_to_the_portal_that_still_runs(cast, meeting, pressed, mailbox):
    mailbox.append("INBOX", None, None, pressed(cast.member))
    Hold.objects.create()

    tasks.take_replies()

    assert len(unread(mailbox)) == 1


def test_a_mailbox_that_is_away_stops_nothing(db, settings, caplog):
    settings.REPLY_MAILBOX_URL = "imap://replies:secret@127.0.0.1:9/INBOX"

    tasks.take_replies()

    assert "The mailbox for replies can't be read" in caplog.text
    assert "secret" not in caplog.text


def test_only_one_worker_waits_for_a_silent_mailbox(db, settings, monkeypatch):
    settings.REPLY_MAILBOX_URL, tries = "imap://replies:secret@127.0.0.1:9/INBOX", []

    def hang(address, *_):
        tries.append(address)
        if len(tries) == 1:
            tasks.take_replies()  # beat's next call
        raise TimeoutError

    monkeypatch.setattr("socket.create_connection", hang)
    tasks.take_replies()
    assert len(tries) == 1

    tasks.take_replies()
    assert len(tries) == 2


def test_a_new_head_declines_what_the_one_who_left_had_accepted(cast, meeting, pressed, now):
    answer(meeting, cast.moss_bank, choice=COMING, by=cast.member)
    now.shift(timedelta(days=1))
    cast.member.posts.update(ends_on=timezone.localdate())
    new_head = factories.post(factories.person(), cast.moss_bank, starts_on=timezone.localdate()).user
    actions.invite_newcomers(meeting)

    replies.take(pressed(new_head, "DECLINED"))

    assert given() == {"Moss Bank": CANT_COME}


def test_declining_and_proposing_another_time_is_declining(cast, meeting, pressed, now):
    replies.take(pressed(cast.member))
    now.shift(timedelta(hours=1))

    replies.take(pressed(cast.member, "DECLINED", program=EXCHANGE, method="COUNTER"))

    assert given() == {"Moss Bank": CANT_COME}


def test_a_substitute_who_accepts_the_forwarded_invitation_stays_the_substitute(cast, meeting, pressed, now):
    answer(meeting, cast.moss_bank, choice=SENDING, substitute="Dee Deputy", by=cast.member)
    now.shift(timedelta(hours=1))

    replies.take(pressed(cast.member, sender="deputy@mossbank.example", program=EXCHANGE))

    assert given() == {"Moss Bank": SENDING}


def test_what_is_typed_with_a_reply_reaches_the_organiser_once(cast, meeting, pressed, news_to):
    reply = pressed(cast.member, "DECLINED", program=EXCHANGE).replace(b"en-GB:\\n", b"en-GB:Ofsted are in\\n")

    replies.take(reply)
    replies.take(reply)

    assert str(news_to(cast.organiser)).count("for Moss Bank, wrote: “Ofsted are in”") == 1


@pytest.mark.parametrize(("is_fallback", "answers"), [(True, {"Moss Bank": COMING}), (False, {})])
def test_a_reply_outlasts_a_new_secret_key_only_as_a_fallback(cast, meeting, pressed, settings, is_fallback, answers):
    settings.SECRET_KEY, settings.SECRET_KEY_FALLBACKS = "another", [settings.SECRET_KEY] if is_fallback else []

    replies.take(pressed(cast.member))

    assert given() == answers


def with_note(reply, note):
    """A reply from Exchange with what someone typed."""
    return reply.replace(b"en-GB:\\n", b"en-GB:" + note)


def test_the_organiser_hears_that_the_clerk_declined_and_why(cast, draft, pressed, news_to):
    clerk = factories.person()
    factories.post(clerk, cast.cluster, Job.CLERK)
    meeting = actions.schedule(draft(), by=cast.organiser)
    note = f"{meeting}: {clerk} wrote: “In hospital”"
    declined = with_note(pressed(clerk, "DECLINED", program=EXCHANGE, sender=clerk.email), b"In hospital")

    replies.take(declined)
    replies.take(declined)
    assert news_to(cast.organiser) == [f"{meeting}: {clerk} can’t come", note]

    replies.take(pressed(clerk, "TENTATIVE", sender=clerk.email))
    assert news_to(cast.organiser) == [note, f"{meeting}: {clerk} may come"]

    replies.take(pressed(clerk, sender=clerk.email))
    assert news_to(cast.organiser) == [note, f"{meeting}: {clerk} is coming"]

    replies.take(pressed(clerk, "DECLINED", sender="locum@example.org"))
    assert news_to(cast.organiser)[-1] == f"{meeting}: locum@example.org, for {clerk}, can’t come"


def test_a_note_with_a_reply_to_the_old_time_still_reaches_the_organiser(cast, meeting, pressed, emails_to, news_to):
    emails_to(cast.member)
    move(meeting, by=cast.organiser)

    replies.take(
        with_note(pressed(cast.member, "DECLINED", program=EXCHANGE, sender=cast.member.email), b"Off all week")
    )

    assert given() == {}
    assert f"{meeting}: Moss Bank wrote: “Off all week”" in news_to(cast.organiser)


def test_whoever_forwarded_an_invitation_hears_that_it_was_declined_in_their_name(cast, meeting, pressed, news_to):
    replies.take(pressed(cast.member, sender=cast.member.email, ago=5))

    replies.take(pressed(cast.member, "DECLINED", sender="senco@mossbank.example"))

    assert "another email address has declined, so Moss Bank is down as not coming" in news_to(cast.member)[-1]
    answer(meeting, cast.moss_bank, choice=COMING, by=cast.member)
    assert news_to(cast.member) == []


def test_a_colleague_whose_accept_was_not_kept_hears_of_a_no_on_the_portal(cast, draft, pressed, news_to):
    colleague = factories.person()
    factories.post(colleague, cast.moss_bank)
    meeting = actions.schedule(draft(), by=cast.organiser)
    replies.take(pressed(cast.member, sender=cast.member.email, ago=5))
    replies.take(pressed(colleague, sender=colleague.email))

    answer(meeting, cast.moss_bank, choice=CANT_COME, by=cast.member)

    assert news_to(colleague)[-1].endswith("If you’re going, say so")


def test_a_bounced_invitation_is_forgotten_once_it_has_gone_to_a_new_address(cast, meeting):
    deliver()
    replies.take(REPORT.format(email=Email.objects.get(recipient=cast.member), action="failed").encode())
    assert Email.objects.failed().count() == 1
    cast.member.email, cast.member.email_changed_at = "new@mossbank.example", timezone.now()
    cast.member.save()

    actions.invite_newcomers(meeting)
    deliver()

    assert not Email.objects.failed()


@pytest.mark.parametrize("for_the_first", [None, COMING])
@pytest.mark.parametrize(("choice", "substitute"), [(CANT_COME, None), (SENDING, "Sam Fox")])
def test_accept_leaves_what_someone_said_for_their_other_school(
    cast, meeting, pressed, now, for_the_first, choice, substitute
):
    factories.post(cast.member, cast.ferndale)
    answer(meeting, cast.ferndale, choice=choice, substitute=substitute, by=cast.member)
    if for_the_first:
        answer(meeting, cast.moss_bank, choice=for_the_first, by=cast.member)
    now.shift(timedelta(minutes=2))

    replies.take(pressed(cast.member, sender=cast.member.email))

    assert given() == {"Moss Bank": COMING, "Ferndale": choice}


@pytest.mark.parametrize("colleague_comes", [False, True])
def test_accept_takes_back_a_no_that_was_for_all_of_ones_schools(cast, meeting, pressed, now, colleague_comes):
    factories.post(cast.member, cast.ferndale)
    if colleague_comes:
        answer(meeting, cast.moss_bank, choice=COMING, by=cast.sbm)
    replies.take(pressed(cast.member, "DECLINED"))
    now.shift(timedelta(minutes=2))

    replies.take(pressed(cast.member))

    assert given() == {"Moss Bank": COMING, "Ferndale": COMING}


def test_the_organiser_hears_that_the_substitute_for_one_of_two_schools_accepted(cast, meeting, pressed, now, news_to):
    factories.post(cast.member, cast.ferndale)
    answer(meeting, cast.ferndale, choice=SENDING, substitute="Sam Fox", by=cast.member)
    now.shift(timedelta(minutes=2))

    replies.take(pressed(cast.member, sender="sam@ferndale.example"))

    assert "sam@ferndale.example accepted for Ferndale" in " ".join(news_to(cast.organiser))


def test_accept_keeps_the_substitute_where_a_colleague_answered_for_the_other_school(cast, meeting, pressed, now):
    factories.post(cast.member, cast.ferndale)
    answer(meeting, cast.ferndale, choice=SENDING, substitute="Sam Fox", by=cast.member)
    answer(meeting, cast.moss_bank, choice=COMING, by=cast.sbm)
    now.shift(timedelta(minutes=2))

    replies.take(pressed(cast.member, sender=cast.member.email))

    assert given() == {"Moss Bank": COMING, "Ferndale": SENDING}
