"""Emails that come back after a mail server has taken them."""

from uuid import uuid4

import pytest
from django.urls import reverse
from django.utils import timezone

from accounts.actions import correct_address
from accounts.models import User
from clusters.people import actions as people
from clusters.permissions.table import Job
from meetings.calendars import replies
from outbox import bounces
from outbox.delivery import deliver, message_of, trouble
from outbox.models import BAD_ADDRESS, Email
from tests import factories
from tests.pages import text, words

REPORT = """From: postmaster@schools.example
To: clusters@council.example
Subject: Undeliverable
Content-Type: multipart/report; report-type=delivery-status; boundary="part"

--part
Content-Type: text/plain

Your message couldn't be delivered.
--part
Content-Type: message/delivery-status

Reporting-MTA: dns;mail.schools.example

Final-Recipient: rfc822;head@schools.example
Action: {action}
Status: 5.1.10
--part
Content-Type: message/rfc822

Subject: Will you join?
Message-ID: <{email.message_id}@council.example>

Hello
--part--
"""


@pytest.fixture
def sent(cast):
    """An email that the officer caused and that a mail server took."""
    email = Email.objects.create(
        recipient=cast.member, sender=cast.officer, address=cast.member.email, subject="Will you join?", body="Hello"
    )
    deliver()
    return email


def test_an_email_that_comes_back_is_shown_to_whoever_caused_it(sent, cast, sign_in):
    replies.take(REPORT.format(email=sent, action="failed").encode())

    officer = sign_in(cast.officer)
    page = text(officer.get(reverse("outbox:sent")))
    assert "The address isn’t accepting emails." in page
    assert "another way, and ask them to check their email address" in page
    officer.post(reverse("outbox:send_again", args=[sent.pk]))
    sent.refresh_from_db()
    assert sent.state == Email.State.FAILED, "Its links are gone, so a copy would help nobody."


def test_a_bounce_is_not_counted_once_the_same_has_gone_to_a_new_address(sent):
    replies.take(REPORT.format(email=sent, action="failed").encode())
    Email.objects.create(recipient=sent.recipient, address="new@schools.example", subject=sent.subject, body="Hello")
    assert Email.objects.delivery() == {"failed": 1, "queued": 1}

    deliver()

    assert Email.objects.delivery() == {"sent": 1}


def test_a_report_is_read_though_it_quotes_a_control_character(sent):
    replies.take(REPORT.format(email=sent, action="failed\nDiagnostic-Code: smtp; 550 No\fsuch user").encode())

    sent.refresh_from_db()
    assert sent.state == Email.State.FAILED


def test_an_email_that_is_only_late_still_counts_as_sent(sent):
    replies.take(REPORT.format(email=sent, action="delayed").encode())

    sent.refresh_from_db()
    assert sent.state == Email.State.SENT


@pytest.mark.parametrize("head", ["Content-Type: multipart/report", 'Content-Type: multipart/report; boundary="part"'])
def test_a_report_that_is_none_changes_nothing_and_stops_nothing(sent, head):
    """Anyone can write to the address. What fails would be tried again each minute, for ever."""
    replies.take(f"{head}\n\ndelivery-status {sent.message_id}\n".encode())

    sent.refresh_from_db()
    assert sent.state == Email.State.SENT


def test_one_that_came_back_is_never_said_not_to_have_been_sent_in_time(sent):
    replies.take(REPORT.format(email=sent, action="failed").encode())
    Email.objects.update(expires_at=timezone.now())

    deliver()

    assert Email.objects.get().state == Email.State.FAILED


def test_emails_that_came_back_are_no_sign_that_the_mail_server_refuses_them(db):
    emails = [Email.objects.create(address=f"{name}@typo.example", subject="Join", body="Hello") for name in "abcde"]
    deliver()

    for email in emails:
        replies.take(REPORT.format(email=email, action="failed").encode())

    assert (Email.objects.filter(state="failed").count(), trouble()) == (5, "")


def test_an_email_is_known_though_the_mail_server_gave_it_another_message_id(sent):
    ours = f"X-Portal-Message-ID: {message_of(sent).message()['X-Portal-Message-ID']}"
    report = REPORT.replace("{email.message_id}", str(uuid4())).replace("Subject: Will you join?", ours)

    replies.take(report.format(action="failed").encode())

    sent.refresh_from_db()
    assert sent.state == Email.State.FAILED


def test_an_email_that_fails_dmarc_is_not_blamed_on_the_address(sent, cast, sign_in):
    replies.take(REPORT.format(email=sent, action="failed").replace("5.1.10", "5.7.509").encode())

    page = text(sign_in(cast.officer).get(reverse("outbox:sent")))

    assert "doesn’t trust the portal’s emails. Tell your IT team." in page
    assert "check their email address" not in page


def test_an_invitation_that_fails_dmarc_is_not_blamed_on_the_heads_address(cast, sign_in):
    school = factories.school("Hill Top", area=cast.ashworth)
    people.offer(school, job=Job.HEAD, email="nia@hilltop.example", name="Nia New", by=cast.officer)
    deliver()
    email = Email.objects.get(address="nia@hilltop.example")
    replies.take(REPORT.format(email=email, action="failed").replace("5.1.10", "5.7.509").encode())

    page = words(sign_in(cast.officer).get(reverse("clusters:without_head", args=[cast.ashworth.code])))

    assert "Tell your IT team" in page
    assert "invite them at the right address" not in page


@pytest.mark.parametrize(
    "report",
    [
        "X-Failed-Recipients: head@schools.example\n\nA permanent error.\nMessage-ID: <{}@council.example>\n",
        "From: postmaster@gateway.example\nIn-Reply-To: <{}@council.example>\n\n550 Invalid Recipient\n",
    ],
)
def test_a_mail_server_that_sends_no_standard_report_is_understood(sent, report):
    replies.take(report.format(sent.message_id).encode())

    sent.refresh_from_db()
    assert sent.came_back


def test_a_delay_notice_with_a_phone_number_is_no_failure(sent):
    notice = (
        f"From: postmaster@gateway.example\nIn-Reply-To: <{sent.message_id}@council.example>\n\nDelayed. Ring 555 123"
    )

    assert not bounces.read(notice.encode())


def test_a_report_whose_parts_are_damaged_still_counts():
    ours = uuid4()
    report = f"X-Failed-Recipients: a@b.org\nContent-Type: multipart/report; boundary=x\n\nMessage-ID: <{ours}@b.org>\n"

    assert bounces.read(report.encode()).message_ids == [str(ours)]


def people_page(cast, client):
    return text(client.get(reverse("clusters:people", args=[cast.moss_bank.pk])))


def test_an_officer_sees_that_a_head_teachers_address_fails_until_an_email_arrives(sent, cast, sign_in):
    officer, warning = sign_in(cast.officer), "Their address isn’t accepting emails"
    assert warning not in people_page(cast, officer)

    replies.take(REPORT.format(email=sent, action="failed").encode())

    assert people_page(cast, officer).count(warning) == 1
    assert warning not in people_page(cast, sign_in(cast.sbm))
    assert "Your address isn’t accepting emails" in people_page(cast, sign_in(cast.member))
    Email.objects.create(recipient=cast.member, address=cast.member.email, subject="Again", body="Hello")
    deliver()
    assert warning not in people_page(cast, officer)


def test_a_head_teacher_sees_that_an_invitation_came_back(cast, sign_in):
    people.offer(cast.moss_bank, job=Job.DEPUTY, email="dep@mosbank.example", name="Deputy", by=cast.member)
    deliver()

    replies.take(REPORT.format(email=Email.objects.get(address="dep@mosbank.example"), action="failed").encode())

    assert "dep@mosbank.example isn’t accepting emails. Withdraw" in people_page(cast, sign_in(cast.member))
    correct_address(User.objects.get(email="dep@mosbank.example"), "private@home.example")
    assert "accepting emails" not in people_page(cast, sign_in(cast.member))


def test_an_officer_reads_that_an_invited_heads_address_is_wrong_only_if_it_is(cast, sign_in):
    school = factories.school("Headless Primary School", authority=cast.ashworth)
    post = people.offer(school, job=Job.HEAD, email="head@headless.example", name="Head", by=cast.officer)
    officer, page = sign_in(cast.officer), reverse("clusters:without_head", args=[cast.ashworth.code])

    Email.objects.update(state=Email.State.FAILED, last_error="553 5.7.1 Sender address rejected")
    assert "The mail server didn’t take it" in text(officer.get(page))
    Email.objects.update(last_error=BAD_ADDRESS)
    assert "head@headless.example isn’t accepting emails" in text(officer.get(page))
    correct_address(post.user, "private@home.example")
    Email.objects.update(state=Email.State.FAILED)
    assert "accepting emails" not in text(officer.get(page))
