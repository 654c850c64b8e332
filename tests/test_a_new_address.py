"""What follows when a person's email address changes, or their mailbox is repaired."""

import re
from datetime import timedelta

import pytest
from allauth.account.models import EmailAddress
from django.core import mail
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from accounts.actions import close_account, free_address, person_at, reopen_account
from clusters.grants import actions as grants
from clusters.models import Grant
from clusters.people import actions as people
from clusters.permissions.table import Job
from meetings import actions
from meetings.calendars import replies
from meetings.models import Meeting
from meetings.tasks import invite_newcomers
from outbox.delivery import deliver
from outbox.models import Email
from outbox.rendering import text_of
from tests import factories
from tests.outbox.test_bounces import REPORT
from tests.pages import submit, words
from tests.together import overlapping

OLD, NEW = "head@mossbank.example", "head@trust.example"


pytestmark = pytest.mark.usefixtures("no_earlier_attempts")


@pytest.fixture
def meeting(cast):
    starts_at = timezone.now() + timedelta(days=30)
    times = {"starts_at": starts_at, "ends_at": starts_at + timedelta(hours=2)}
    return actions.schedule(
        Meeting(group=cast.cluster, title="Heads", host_school=cast.brook_lane, **times), by=cast.organiser
    )


def changes_address(person, new=NEW, code=None):
    """On their own page, with the code that came to the new address. No worker runs meanwhile."""
    person.set_password(factories.PASSWORD)
    person.save()
    EmailAddress.objects.get_or_create(user=person, email=person.email, verified=True, primary=True)
    browser = Client()
    browser.post("/account/login/", {"login": person.email, "password": factories.PASSWORD})
    browser.post("/account/email/", {"email": new, "action_add": ""})
    sent = re.search(r"^# (\S+)", Email.objects.filter(address=new).latest("pk").body, re.M)[1].replace("\\", "")
    page = browser.post("/account/confirm-email/", {"code": code or sent}, follow=True)
    person.refresh_from_db()
    return page


@pytest.fixture
def support_corrects(sign_in):
    def correct(person, new=NEW):
        support = factories.person("support@portal.example", "Support", is_staff=True, is_superuser=True)
        sign_in(support).post(f"/admin/accounts/user/{person.pk}/change/", {"email": new, "name": person.name})
        person.refresh_from_db()
        assert person.email == new

    return correct


@pytest.mark.parametrize("by", ["themselves", "support"])
def test_meetings_ahead_invite_the_new_address_once(cast, meeting, support_corrects, time_machine, by):
    deliver()
    time_machine.move_to(timezone.now() + timedelta(days=10))  # nobody is a newcomer any more
    (changes_address if by == "themselves" else support_corrects)(cast.member)

    invite_newcomers()
    invite_newcomers()

    again = Email.objects.about(meeting).get(address=NEW)
    assert again.attachments
    assert Client().get(re.search(r"/answer/[^\s/]+/", text_of(again.body))[0]).status_code == 200


@pytest.mark.parametrize("by", ["themselves", "support"])
def test_an_email_that_was_waiting_has_no_link_that_no_longer_works(cast, meeting, support_corrects, by):
    (changes_address if by == "themselves" else support_corrects)(cast.member)

    deliver()

    (sent,) = [each for each in mail.outbox if each.to == [NEW] and "Heads" in each.subject]
    assert "/answer/" not in sent.body + sent.alternatives[0].content
    assert sent.body.startswith("Your email address has changed since we wrote this")
    assert "you’ll need to sign in to answer, even if it says otherwise below" in sent.body
    assert meeting.get_absolute_url() in sent.body


def test_an_address_is_free_once_its_invitation_has_been_withdrawn(cast):
    post = people.offer(cast.brook_lane, job=Job.DEPUTY, email=NEW, name="Jo Smith", by=cast.officer)
    people.withdraw(post, by=cast.officer)

    changes_address(cast.member)

    assert cast.member.email == NEW
    assert not cast.member.posts.filter(school=cast.brook_lane).exists()


def test_an_address_is_not_freed_without_the_code(cast):
    post = people.offer(cast.brook_lane, job=Job.DEPUTY, email=NEW, name="Jo Smith", by=cast.officer)
    people.withdraw(post, by=cast.officer)

    changes_address(cast.member, code="WRONG")

    post.user.refresh_from_db()
    assert (cast.member.email, post.user.email) == (OLD, NEW)


def test_an_address_stays_taken_while_its_invitation_can_be_sent_again(cast, time_machine):
    people.offer(cast.brook_lane, job=Job.DEPUTY, email=NEW, name="Jo Smith", by=cast.officer)
    time_machine.move_to(timezone.now() + timedelta(days=40))

    page = changes_address(cast.member)

    assert cast.member.email == OLD
    assert "Ask whoever sent it to withdraw it" in words(page)


def test_an_address_stays_taken_while_something_is_granted_to_it(cast):
    invited = person_at(NEW, "Jo Smith")
    Grant.objects.create(group=cast.cluster, what="accounts", to_person=invited, granted_by=cast.organiser)

    assert not free_address(NEW)


def test_the_address_of_a_closed_account_stays_taken(cast):
    close_account(factories.person(NEW), by=cast.officer)

    changes_address(cast.member)

    assert cast.member.email == OLD


def test_nobody_is_told_to_invite_again_someone_who_has_an_account(cast, meeting, sign_in, emails_to):
    deliver()
    replies.take(REPORT.format(email=emails_to(cast.member)[0], action="failed").encode())

    assert "invite them again with that one" not in words(sign_in(cast.organiser).get(reverse("outbox:sent")))


def test_a_repaired_mailbox_is_no_longer_said_to_take_no_email(cast, sign_in, time_machine):
    school = factories.school("Ferndale Primary School")
    post = people.offer(school, job=Job.HEAD, email="head@ferndale.example", name="New head", by=cast.officer)
    deliver()
    replies.take(REPORT.format(email=Email.objects.about(post).get(), action="failed").encode())
    time_machine.move_to(timezone.now() + timedelta(days=1))

    submit(sign_in(cast.officer), "clusters:invite_again", post.pk)
    deliver()

    assert Email.objects.about(post).latest("pk").state == "sent"
    page = sign_in(cast.officer).get(reverse("clusters:without_head", args=[cast.ashworth.code]))
    assert not any(head.lost_email for each in page.context["page"] for head in each.heads)


def test_a_reopened_account_is_invited_to_what_was_booked_meanwhile(cast, request, time_machine):
    close_account(cast.member, by=cast.officer)
    meeting = request.getfixturevalue("meeting")
    time_machine.move_to(timezone.now() + timedelta(days=10))  # nobody is a newcomer any more
    assert not Email.objects.about(meeting).filter(address=OLD).exists()

    reopen_account(cast.member)
    invite_newcomers()
    invite_newcomers()

    assert Email.objects.about(meeting).get(address=OLD).attachments


@pytest.mark.django_db(transaction=True)
def test_an_invitation_to_an_address_that_is_just_being_freed_goes_to_that_address(cast):
    factories.person(NEW, joined_at=None, is_active=False)

    is_freed, post = overlapping(
        lambda: free_address(NEW),
        lambda: people.offer(cast.brook_lane, job=Job.DEPUTY, email=NEW, name="Jo Smith", by=cast.officer),
    )

    assert is_freed
    assert Email.objects.about(post).get().address == NEW


def test_a_former_reader_whose_address_was_freed_is_listed_without_one(cast, sign_in):
    grant = grants.give(Grant(group=cast.cluster, what="papers"), email=NEW, name="Jo Smith", by=cast.organiser)
    grants.end(grant, by=cast.organiser)
    changes_address(cast.member)

    shown = words(sign_in(cast.organiser).get(reverse("clusters:grants", args=[cast.cluster.slug])))

    assert cast.member.email == NEW
    assert "Jo Smith" in shown
    assert ".invalid" not in shown
