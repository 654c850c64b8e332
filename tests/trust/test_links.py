"""A link in an email does nothing any more once its reader, or its meeting, is no longer what it was."""

import re
from datetime import timedelta

import pytest
from allauth.account.models import EmailAddress
from django.core import mail
from django.core.cache import cache
from django.test import Client
from django.utils import timezone

from meetings import actions
from meetings.models import Answer, Meeting
from outbox.actions import summarise
from outbox.delivery import deliver
from outbox.models import Email, Unsubscribed


@pytest.fixture(autouse=True)
def counts_begin_at_nothing(emails_go_out_at_once):
    cache.clear()


@pytest.fixture
def meeting(here):
    """One of the cluster, in a fortnight, to which everyone was invited by email."""
    starts_at = (timezone.now() + timedelta(days=14)).replace(hour=13, minute=30, second=0, microsecond=0)
    meeting = Meeting(group=here.cluster, title="Spring meeting", starts_at=starts_at, host_school=here.school)
    meeting.ends_at = starts_at + timedelta(hours=2)
    return actions.schedule(meeting, agenda=["Transition"], by=here.organiser)


def link_to(person, path):
    """The address that begins with `path` in the latest email to `person`."""
    text = [email.body for email in mail.outbox if email.to == [person.email]][-1]
    return re.search(rf"{path}[^\s/]+/", text)[0]


def latest_code():
    """The code in the latest email that has one."""
    codes = [re.search(r"^\s*([A-Z0-9]{3,}-?[A-Z0-9]{3,})\s*$", email.body, re.MULTILINE) for email in mail.outbox]
    return [code[1] for code in codes if code][-1]


def answers(link):
    """Whether a stranger who has the link can answer with it."""
    Client().post(link, {"answer": "coming"})
    return Answer.objects.exclude(given_by__posts__job="organiser").exists()


def test_a_link_answers_for_the_school(here, meeting):
    assert answers(link_to(here.heads[1], "/answer/"))


def test_a_mailbox_that_the_person_has_left_answers_nothing(here, meeting, change_address):
    link = link_to(here.heads[1], "/answer/")
    change_address(here.heads[1])

    assert not answers(link)


def test_a_mailbox_that_the_person_has_left_turns_no_emails_off(here, meeting, change_address):
    answers(link_to(here.heads[1], "/answer/"))
    summarise(here.organiser, until=timezone.now())
    link = re.search(r"/emails/unsubscribe/[^\s/]+/", mail.outbox[-1].body)[0]
    change_address(here.organiser)

    Client().post(link)

    assert not Unsubscribed.objects.exists()


def test_a_former_mailbox_chooses_no_new_password(here, change_address):
    head, thief = here.heads[1], Client()
    EmailAddress.objects.create(user=head, email=head.email, verified=True, primary=True)
    thief.post("/account/password/reset/", {"email": head.email})
    link = re.search(r"/account/password/reset/key/[^\s/]+/", mail.outbox[-1].body)[0]
    change_address(head)

    form = thief.get(link, follow=True).request["PATH_INFO"]
    thief.post(form, {"password1": "a long pass phrase", "password2": "a long pass phrase"})

    head.refresh_from_db()
    assert not head.check_password("a long pass phrase")


def test_a_code_that_came_to_a_former_mailbox_signs_nobody_in(here, change_address):
    """They asked for it just before support changed the address, and enter every code that they are sent after it."""
    head, thief = here.heads[1], Client()
    EmailAddress.objects.create(user=head, email=head.email, verified=True, primary=True)
    thief.post("/account/login/code/", {"email": head.email})
    code = latest_code()
    change_address(head)

    thief.post("/account/login/code/confirm/", {"code": code})
    thief.post("/account/confirm-email/", {"code": latest_code()})

    assert thief.get("/account/settings/").status_code == 302
    head.refresh_from_db()
    assert head.email == "new@mossbank.example"


def test_an_email_that_waits_goes_to_the_mailbox_that_the_person_has_now(here, meeting, change_address):
    change_address(here.heads[1])
    mail.outbox.clear()
    Email.objects.about(meeting).update(state=Email.State.QUEUED, next_try_at=timezone.now())

    deliver()

    readers = {reader for email in mail.outbox for reader in email.to}
    assert "new@mossbank.example" in readers
    assert here.heads[1].email not in readers


def test_whoever_has_left_the_school_answers_nothing_for_it(here, meeting):
    link = link_to(here.heads[1], "/answer/")
    here.heads[1].posts.update(ends_on=timezone.localdate())

    assert not answers(link)


def test_a_cancelled_meeting_takes_no_answer(here, sign_in, meeting):
    link = link_to(here.heads[1], "/answer/")
    sign_in(here.organiser).post(f"/meetings/{meeting.pk}/cancel/", {"reason": "Snow"})

    assert not answers(link)


def test_a_meeting_that_is_over_takes_no_answer(here, meeting):
    link = link_to(here.heads[1], "/answer/")
    Meeting.objects.update(starts_at=timezone.now() - timedelta(hours=3), ends_at=timezone.now() - timedelta(hours=1))

    assert not answers(link)


def test_after_a_move_an_earlier_link_shows_the_new_time(here, meeting):
    link, browser = link_to(here.heads[1], "/answer/"), Client()
    meeting = Meeting.objects.get()
    meeting.starts_at, meeting.ends_at = meeting.starts_at.replace(hour=9), meeting.ends_at.replace(hour=11)
    actions.change(meeting, seen=meeting.version, by=here.organiser)

    page = browser.get(link).content.decode()
    browser.post(f"{link}?asked=0", {"answer": "coming"})

    assert "9:30am to 11:30am" in page
    assert "1:30pm" not in page
    assert not Answer.objects.exclude(given_by__posts__job="organiser").exists()
