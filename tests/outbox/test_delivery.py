"""Emails leave through Django's email backend: claimed by one worker, tried again, never lost."""

import re
import threading
from datetime import timedelta

import pytest
import time_machine
from django.core import mail
from django.core.cache import caches
from django.core.exceptions import ValidationError
from django.db import connection
from django.urls import reverse
from django.utils import timezone
from icalendar import Calendar

from clusters.people import actions as people
from clusters.permissions.table import Job
from common import calendars
from outbox import actions as outbox
from outbox.delivery import AWAY, TRIES, deliver, trouble
from outbox.models import Email
from tests import factories
from tests.pages import words

SECRET = "/answer/1:a-Secret/"


@pytest.fixture
def send(template, cast):
    """Put an email with a link that lets its reader in into the outbox."""
    name = template(f"Are you coming?\n\n[Answer]({SECRET})")

    def put(to, **said):
        outbox.send(name, to=to, about=cast.cluster, **said)
        return Email.objects.latest("pk")

    return put


def test_an_email_has_the_councils_name_and_colour(send, reader, settings):
    settings.COUNCIL = {"name": "Ashworth Council", "colours": ["#c8102e", "#5a0b3c", "#fdeef0"], "contact": ""}
    send([reader])

    deliver()

    html = mail.outbox[0].alternatives[0].content
    assert "Ashworth Council" in html
    assert "background:#c8102e" in html


def test_an_email_arrives_as_text_and_html_and_its_secret_is_forgotten(send, reader):
    event = {"UID": ":17", "STATUS": ":CONFIRMED", "ORGANIZER": ":mailto:portal@localhost"}
    invitation = calendars.invitation(event, to=reader)
    email = send([reader], attachments=[invitation])

    deliver()

    (message,) = mail.outbox
    assert message.to == [reader.email]
    assert message.extra_headers["Message-ID"] == f"<{email.message_id}@localhost>"
    assert "List-Unsubscribe" not in message.extra_headers
    assert not {"All", "NDR"} & set(message.extra_headers["X-Auto-Response-Suppress"].split(", "))  # bounces may come
    html, calendar = message.alternatives
    assert SECRET in message.body
    assert SECRET in html.content
    assert "Your emails" in html.content
    assert calendar.mimetype == "text/calendar; method=REQUEST"  # SendGrid refuses a character set here
    types = [part["Content-Type"] for part in message.message().walk() if part.get_content_type() == "text/calendar"]
    assert [each.count("utf-8") for each in types] == [1, 1]
    assert Calendar.from_ical(message.attachments[0].content).walk("VEVENT")[0]["UID"] == "17"
    email.refresh_from_db()
    assert (email.state, email.text) == ("sent", "Answer")


def test_the_daily_summary_can_be_refused_with_one_press(reader, cast, client):
    outbox.tell("Something happened", to=[reader], about=cast.cluster)
    outbox.summarise(reader, until=timezone.now() + timedelta(minutes=1))

    deliver()

    headers = mail.outbox[0].extra_headers
    link = headers["List-Unsubscribe"].strip("<>")
    assert headers["List-Unsubscribe-Post"] == "List-Unsubscribe=One-Click"
    assert link in mail.outbox[0].body
    path = link.removeprefix("http://localhost:8000")
    assert client.get(path).status_code == 200
    outbox.tell("Still told", to=[reader], about=cast.cluster)
    assert client.post(path).status_code == 200
    outbox.tell("Not told", to=[reader], about=cast.cluster)
    outbox.summarise(reader, until=timezone.now() + timedelta(minutes=1))
    assert Email.objects.count() == 1


def test_long_headers_that_programs_read_arrive_as_they_were_written(reader, cast, mail_server, settings):
    settings.DEFAULT_FROM_EMAIL = "portal@school-clusters.a-council-with-a-long-name.example"
    outbox.tell("Something happened", to=[reader], about=cast.cluster)
    outbox.summarise(reader, until=timezone.now() + timedelta(minutes=1))

    deliver()

    arrived = mail_server.bodies_seen[0].decode()
    assert re.search(r"^List-Unsubscribe: <http://localhost:8000/\S{60,}>\r$", arrived, re.MULTILINE)
    assert f"X-Portal-Message-ID: <{Email.objects.get().message_id}@school-clusters." in arrived


def test_an_email_follows_its_reader_to_another_address_and_stops_when_the_account_is_closed(send, reader):
    closed = factories.person()
    send([reader, closed])
    type(reader).objects.filter(pk=reader.pk).update(email="new@schools.example")
    type(reader).objects.filter(pk=closed.pk).update(is_active=False)

    deliver()

    assert [message.to for message in mail.outbox] == [["new@schools.example"]]
    assert Email.objects.to(closed).get().state == "withdrawn"


def test_an_email_that_is_too_late_is_not_sent(send, reader):
    email = send([reader], expires_at=timezone.now() - timedelta(seconds=1))

    deliver()

    email.refresh_from_db()
    assert (mail.outbox, email.state, email.body) == ([], "expired", "")


@pytest.mark.parametrize(
    ("mailbox", "state", "error"),
    [
        ("550", "failed", "550"),
        ("data-554", "failed", "554"),
        ("450", "queued", "450"),
        ("no-relay", "queued", "550"),
        ("daily-limit", "queued", "554"),
        ("hangs-up-after-data", "queued", ""),
    ],
)
def test_one_trouble_holds_up_no_other_email(send, mail_server, mailbox, state, error):
    in_trouble, other = send(f"{mailbox}@schools.example"), send("other@schools.example")

    deliver()

    in_trouble.refresh_from_db()
    other.refresh_from_db()
    assert (in_trouble.state, in_trouble.attempts, other.state) == (state, 1, "sent")
    assert error in in_trouble.last_error
    assert in_trouble.next_try_at > timezone.now()
    assert len(mail_server.taken) == 1


def test_an_email_is_tried_for_two_days_then_its_sender_can_send_it_again(send, mail_server, reader):
    email = send("450@schools.example", by=reader)
    for tries, state in [(TRIES - 2, "queued"), (TRIES - 1, "failed")]:
        Email.objects.update(attempts=tries, next_try_at=timezone.now())
        deliver()
        email.refresh_from_db()
        assert email.state == state

    outbox.send_again(email)
    assert Email.objects.get().state == "queued"
    with pytest.raises(ValidationError, match="can’t be sent again"):
        outbox.send_again(email)


def test_an_email_that_is_never_confirmed_is_tried_less_and_less_often_for_two_days(send, mail_server, reader):
    email = send("hangs-up-after-data@schools.example", by=reader)

    def seconds_after_a_try():
        Email.objects.update(next_try_at=timezone.now())
        deliver()
        return round((Email.objects.get().next_try_at - timezone.now()).total_seconds(), -1)

    waits = [seconds_after_a_try() for _ in range(14)]

    assert (len(mail_server.bodies_seen), Email.objects.get().state) == (13, "failed")
    assert waits[:3] == [40, 80, 160]
    assert sum(waits[:12]) // 3600 == 45
    outbox.send_again(email)
    assert seconds_after_a_try() == 40


def test_an_unconfirmed_email_is_tried_again_before_it_is_too_late(send, mail_server):
    email = send("hangs-up-at-rcpt@schools.example", expires_at=timezone.now() + timedelta(hours=10))
    Email.objects.update(unconfirmed_attempts=10)

    deliver()

    assert timezone.now() + timedelta(hours=1) < Email.objects.get().next_try_at < email.expires_at


def test_a_server_that_confirms_too_late_counts_as_not_confirming_but_a_refusal_does_not(send, mail_server, settings):
    settings.MAILERS["default"]["OPTIONS"]["timeout"] = 1
    send("450@schools.example")
    send("silent-after-data@schools.example")

    deliver()

    assert list(Email.objects.order_by("pk").values_list("attempts", "unconfirmed_attempts")) == [(1, 0), (1, 1)]


def test_only_the_chosen_email_is_sent_again(send):
    chosen, other = send("one@schools.example"), send("other@schools.example")
    Email.objects.update(state="failed")

    outbox.send_again(chosen)

    assert Email.objects.failed().get() == other


def test_a_mail_server_that_is_away_costs_no_try_and_is_named_once_emails_are_late(send, reader, settings):
    settings.MAILERS = {"default": {"OPTIONS": {"host": "127.0.0.1", "port": 1}}}
    email = send([reader])

    deliver()

    email.refresh_from_db()
    assert (email.state, email.attempts) == ("queued", 0)
    assert trouble() == ""
    Email.objects.update(next_try_at=timezone.now() - timedelta(minutes=5))
    late = "An email has been due for 5 minutes. The mail server does not answer: ConnectionRefusedError."
    assert trouble() == late
    caches["notices"].delete(AWAY)


def test_only_one_worker_tries_a_silent_mail_server_again(send, reader, settings, monkeypatch):
    settings.MAILERS, tries = {"default": {"OPTIONS": {"host": "127.0.0.1"}}}, []
    send([reader])

    def hang(address, *_):
        tries.append(address)
        if len(tries) == 2:
            deliver()  # beat's next call
        raise TimeoutError

    monkeypatch.setattr("socket.create_connection", hang)
    deliver()
    deliver()
    assert len(tries) == 2

    settings.MAILERS = {"default": {"BACKEND": "django.core.mail.backends.locmem.EmailBackend"}}
    deliver()
    assert len(mail.outbox) == 1
    assert not caches["notices"].get(AWAY)


def test_strangers_who_type_wrong_addresses_raise_no_alarm(send, mail_server):
    for number in range(6):
        send(f"data-554@{number}.schools.example")

    deliver()

    assert (Email.objects.filter(state="failed").count(), trouble()) == (6, "")


def test_a_mail_server_that_refuses_everyone_is_in_trouble(send, mail_server):
    send("taken@schools.example")
    for number in range(4):
        send([factories.person(f"data-554@{number}.schools.example")])
    deliver()
    assert trouble() == ""

    send([factories.person("data-554@another.schools.example")])
    deliver()
    assert trouble() == "The mail server refuses every email."

    send("taken@schools.example", by=None)
    deliver()
    assert trouble() == ""


def test_an_email_whose_worker_died_is_sent_again_with_the_same_message_id(send, reader, settings):
    email = send([reader])
    assert Email.objects.claim() == email
    assert Email.objects.claim() is None

    with time_machine.travel(timezone.now() + settings.OUTBOX_LEASE):
        deliver()

    assert mail.outbox[0].extra_headers["Message-ID"] == f"<{email.message_id}@localhost>"


@pytest.mark.django_db(transaction=True)
def test_workers_at_once_send_each_email_once(template, reader):
    name = template("Number {{ number }}\n\nBody")
    for number in range(40):
        outbox.send(name, to=[reader], about=reader, number=number)

    def work():
        deliver()
        connection.close()

    workers = [threading.Thread(target=work) for _ in range(4)]
    for worker in workers:
        worker.start()
    for worker in workers:
        worker.join()

    assert sorted(message.subject for message in mail.outbox) == sorted(f"Number {number}" for number in range(40))


def test_an_email_can_be_sent_again_to_someone_whose_offer_of_another_job_was_withdrawn(cast, sign_in):
    who = {"email": cast.member.email, "name": cast.member.name, "by": cast.officer}
    people.withdraw(people.offer(cast.brook_lane, job=Job.SBM, **who), by=cast.officer)
    Email.objects.create(
        recipient=cast.member, address=cast.member.email, sender=cast.officer, subject="Meeting", body="x"
    )
    email = Email.objects.to(cast.member).latest("pk")
    Email.objects.filter(pk=email.pk).update(state="failed")
    page = sign_in(cast.officer).post(reverse("outbox:send_again", args=[email.pk]), follow=True)
    assert "can’t be sent again" not in words(page)


def test_the_email_that_a_job_has_ended_can_be_sent_again(cast, sign_in):
    people.end(cast.member.posts.get(school=cast.moss_bank), by=cast.officer)
    email = Email.objects.to(cast.member).latest("pk")
    Email.objects.filter(pk=email.pk).update(state="failed")
    page = sign_in(cast.officer).post(reverse("outbox:send_again", args=[email.pk]), follow=True)
    assert "can’t be sent again" not in words(page)


def test_a_code_to_sign_in_goes_before_the_emails_that_wait(send, client, reader):
    send("first@schools.example")
    client.post("/account/login/code/", {"email": reader.email})

    deliver()

    assert [message.to for message in mail.outbox] == [[reader.email], ["first@schools.example"]]


def test_a_long_queue_is_no_trouble_while_it_moves(send):
    ahead, _ = send("first@schools.example"), send("second@schools.example")
    Email.objects.update(next_try_at=timezone.now() - timedelta(minutes=5))

    Email.objects.filter(pk=ahead.pk).update(state="sent", sent_at=timezone.now())
    assert trouble() == ""

    Email.objects.filter(pk=ahead.pk).update(sent_at=timezone.now() - timedelta(minutes=4))
    assert trouble().startswith("An email has been due for 5 minutes.")


def test_the_daily_limit_raises_an_alarm_though_a_code_went_first(send, mail_server, client, reader):
    for number in range(6):
        send([factories.person(f"daily-limit@{number}.schools.example")])
    client.post("/account/login/code/", {"email": reader.email})

    for _ in range(5):
        Email.objects.update(next_try_at=timezone.now())
        deliver()

    assert Email.objects.filter(state="sent").count() == 1
    assert trouble() == "The mail server refuses every email."


@pytest.mark.parametrize(
    ("mailbox", "why"),
    [
        ("550", "The address isn’t accepting emails."),
        ("unknown", "The address isn’t accepting emails."),
        ("data-554", "The mail server didn’t take it."),
        ("not-owned", "The mail server didn’t take it."),
        ("sender-unknown", "The mail server didn’t take it."),
        ("listed", "The mail server didn’t take it."),
    ],
)
def test_a_refusal_is_put_in_plain_words(send, mail_server, mailbox, why):
    email = send(f"{mailbox}@schools.example")

    deliver()

    email.refresh_from_db()
    assert email.why_failed == why
