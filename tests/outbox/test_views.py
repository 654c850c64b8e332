"""A person's own emails."""

import pytest
from django.urls import reverse
from django.utils import timezone

from accounts.actions import correct_address
from meetings.emails import invitation
from outbox import actions as outbox
from outbox.delivery import deliver
from outbox.models import Email, Unsubscribed
from tests import factories


@pytest.fixture
def email(template, reader, cast):
    """One from the organiser to the reader."""
    outbox.send(template("Spring meeting\n\nCome to *us*"), to=[reader], about=cast.cluster, by=factories.person())
    return Email.objects.get()


def test_someone_reads_their_own_emails_and_nobody_elses(email, reader, sign_in):
    page = reverse("outbox:detail", args=[email.pk])

    assert "Spring meeting" in sign_in(reader).get(reverse("outbox:list")).text
    assert "Come to us" in sign_in(reader).get(page).text
    assert sign_in(email.sender).get(page).status_code == 404


def test_the_sender_sees_what_failed_and_sends_it_again(email, reader, sign_in):
    Email.objects.update(state="failed", last_error="No such mailbox")
    again, sender = reverse("outbox:send_again", args=[email.pk]), sign_in(email.sender)
    assert "The mail server didn’t take it" in sender.get(reverse("outbox:sent")).text
    assert sign_in(reader).post(again).status_code == 404

    sender.post(again)
    deliver()

    page = sender.get(reverse("outbox:sent")).text
    assert Email.objects.get().state == "sent"
    assert "Not delivered" not in page
    assert reader.email not in page


def test_an_email_that_is_too_old_is_not_sent_again(email, sign_in):
    Email.objects.update(state="failed", expires_at=timezone.now())

    answer = sign_in(email.sender).post(reverse("outbox:send_again", args=[email.pk]), follow=True)

    assert "can’t be sent again" in answer.text
    assert Email.objects.get().state == "failed"


def test_nothing_is_sent_again_to_someone_whose_account_was_closed_since(email, reader, sign_in):
    Email.objects.update(state="failed")
    reader.is_active = False
    reader.save()

    answer = sign_in(email.sender).post(reverse("outbox:send_again", args=[email.pk]), follow=True)

    assert "can’t be sent again" in answer.text
    assert Email.objects.get().state == "failed"


@pytest.mark.parametrize(("link", "state"), [("/answer/1:signed/", "failed"), ("/meetings/1/", "queued")])
def test_links_that_were_signed_for_an_earlier_address_are_not_sent_again(email, reader, sign_in, link, state):
    Email.objects.update(state="failed", body=f"[Reply]({link})")
    reader.email = "new@schools.example"
    reader.save()

    sign_in(email.sender).post(reverse("outbox:send_again", args=[email.pk]))

    assert Email.objects.get().state == state


def test_the_daily_summary_can_be_stopped_and_started(reader, sign_in):
    page, browser = reverse("outbox:list"), sign_in(reader)

    browser.post(page)
    assert Unsubscribed.objects.filter(user=reader).exists()
    assert "Send me the daily summary" in browser.get(page).text

    browser.post(page, {"wanted": "yes"})
    assert not Unsubscribed.objects.filter(user=reader).exists()


def test_a_link_that_was_cut_short_stops_nothing(client, db):
    answer = client.post(reverse("outbox:unsubscribe", args=["cut-short"]))

    assert answer.status_code == 400
    assert not Unsubscribed.objects.exists()


def test_an_email_whose_links_were_for_an_earlier_address_is_not_offered_again(cast, sign_in):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    meeting.refresh_from_db()
    invitation(meeting, by=cast.organiser)
    Email.objects.to(cast.member).update(state="failed")
    client = sign_in(cast.organiser)
    assert "Send again" in client.get(reverse("outbox:sent")).text

    correct_address(cast.member, "new@mossbank.example")

    page = client.get(reverse("outbox:sent")).text
    assert "They have a new address now. This email can’t be sent to it" in page
    assert "Send again" not in page


def test_nobody_finds_the_emails_of_others_in_their_lists(email, sign_in):
    Email.objects.update(state=Email.State.FAILED)
    stranger = sign_in(factories.person())

    assert "Spring meeting" in sign_in(email.sender).get(reverse("outbox:sent")).text
    for name in ("outbox:list", "outbox:sent"):
        assert "Spring meeting" not in stranger.get(reverse(name)).text
