"""Support resets an account that a thief has used."""

import re
from datetime import timedelta
from functools import partial

import pytest
from allauth.mfa.totp.internal.auth import TOTP, generate_totp_secret
from allauth.socialaccount.models import SocialAccount
from allauth.socialaccount.providers.oauth2.client import OAuth2Client
from django.core import mail
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from accounts import actions
from accounts.models import User
from clusters.models import Post
from clusters.people import actions as people
from clusters.permissions.table import Job
from meetings.answers.links import answer_link, owner_of_reply_address, reply_address
from meetings.models import CalendarAddress, OwnCalendar
from meetings.tasks import invite_newcomers
from outbox.delivery import deliver
from outbox.models import Email, Mobile, Unsubscribed
from outbox.rendering import text_of
from tests import factories
from tests.accounts.test_organisations import VOUCHED_FOR, connect
from tests.accounts.test_signing_in import code_in_the_email
from tests.pages import words
from tests.test_a_new_address import meeting
from tests.together import at_once, overlapping
from tests.training.events.typed import publish
from training.feedback.links import link_to_answer
from training.tickets import actions as tickets

__all__ = ["meeting"]
pytestmark = pytest.mark.usefixtures("no_earlier_attempts")
THIEFS = "crooked walnut ferry 27"


@pytest.fixture
def head(db):
    return User.objects.create_user("ann@mossbank.example", factories.PASSWORD, name="Ann Tate")


@pytest.fixture
def support_resets(db, sign_in):
    support = sign_in(factories.person("support@portal.example", "Support", is_staff=True, is_superuser=True))

    def choose(user):
        page = support.post(
            "/admin/accounts/user/", {"action": "reset_accounts", "_selected_action": [user.pk]}, follow=True
        )
        user.refresh_from_db()
        return page

    return choose


def test_nothing_that_the_thief_set_up_is_left(head, support_resets, sign_in):
    thief, feed = sign_in(head), reverse("calendar_feed", args=[CalendarAddress.objects.add(head)])
    TOTP.activate(head, generate_totp_secret())
    head.socialaccount_set.create(provider="council", uid="17")
    Mobile.objects.create(user=head, number="+447700900123", confirmed_at=timezone.now())
    OwnCalendar.objects.create(user=head, encrypted=b"theirs")
    Unsubscribed.objects.create(user=head)
    assert Client().get(feed).status_code == 200

    assert f"can now only sign in with the address {head.email}" in words(support_resets(head))

    assert (thief.get("/account/settings/").status_code, Client().get(feed).status_code) == (302, 404)
    assert not head.check_password(factories.PASSWORD)
    assert not head.second_steps()
    assert not any(model.objects.exists() for model in (SocialAccount, Mobile, OwnCalendar, Unsubscribed))


@pytest.mark.usefixtures("emails_go_out_at_once")
def test_the_owner_of_an_account_that_was_closed_meanwhile_signs_in_with_a_code(client, head, support_resets):
    actions.close_account(head, by=None)

    support_resets(head)

    client.post(reverse("account_request_login_code"), {"email": head.email})
    client.post(reverse("account_confirm_login_code"), {"code": code_in_the_email()})
    assert client.get("/account/settings/").context["user"] == head


def test_the_owner_reads_what_was_done_in_their_name_lately(cast, support_resets, emails_to, time_machine):
    people.offer(cast.moss_bank, job=Job.TEACHER, email="al@mossbank.example", name="Al Early", by=cast.member)
    time_machine.move_to(timezone.now() + timedelta(days=29))
    people.offer(cast.moss_bank, job=Job.DEPUTY, email="thief@private.example", name="Dee Puty", by=cast.member)

    support_resets(cast.member)

    said = text_of(emails_to(cast.member)[-1].body)
    assert (f"{cast.moss_bank}: invited Dee Puty" in said, "Al Early" in said) == (True, False)


def test_links_that_the_thief_copied_stop_working(cast, meeting, support_resets, settings):
    settings.REPLY_ADDRESS = "replies@portal.example"
    ticket = tickets.book(publish(cast.cluster, by=cast.organiser), [], needs="", by=cast.member)
    links = [answer_link(meeting, cast.moss_bank, cast.member), ticket.link, link_to_answer(ticket.place)]
    replies_to = reply_address(meeting, cast.member)

    def what_works():
        return [*(Client().get(link).status_code == 200 for link in links), any(owner_of_reply_address(replies_to))]

    assert all(what_works())

    support_resets(cast.member)

    assert not any(what_works())


def test_the_owner_is_invited_again_once_with_links_that_work(cast, meeting, support_resets, time_machine):
    deliver()
    time_machine.move_to(timezone.now() + timedelta(days=10))  # nobody is a newcomer any more
    support_resets(cast.member)

    invite_newcomers()
    invite_newcomers()

    _, again = Email.objects.about(meeting).to(cast.member).order_by("pk")
    assert Client().get(re.search(r"/answer/[^\s/]+/", text_of(again.body))[0]).status_code == 200


def test_an_email_that_was_waiting_has_no_link_that_no_longer_works(cast, meeting, support_resets):
    support_resets(cast.member)

    deliver()

    (sent,) = [each for each in mail.outbox if each.to == [cast.member.email] and "Heads" in each.subject]
    assert sent.body.startswith("Support has reset your account since we wrote this")
    assert "/answer/" not in sent.body


def test_someone_who_never_joined_does_not_get_an_account_by_it(db, support_resets):
    invited, _ = actions.invite("new@brooklane.example", "New teacher", purpose="teacher", by=None)

    assert "New teacher hasn’t joined, and can only be invited again" in words(support_resets(invited))

    assert not User.objects.get(pk=invited.pk).is_active


def test_the_owner_hears_of_each_reset_that_takes_a_password(head, support_resets, emails_to):
    support_resets(head)
    support_resets(head)
    assert len(emails_to(head)) == 1
    head.set_password(factories.PASSWORD)
    head.save()

    support_resets(head)

    assert len(emails_to(head)) == 2


def test_someone_who_has_joined_is_still_reminded_of_a_role(cast, support_resets, time_machine):
    post = people.offer(cast.moss_bank, job=Job.TEACHER, email="al@mossbank.example", name="Al", by=cast.member)
    time_machine.move_to(timezone.now() + timedelta(days=15))  # the link in that email has expired
    actions.invite(post.user.email, "Al", purpose="clerk", by=None)
    al = actions.accept(post.user.invitations.open().get(), name="Al", password=factories.PASSWORD)

    actions.close_account(al, by=None)
    actions.correct_address(al, "al.early@mossbank.example")
    support_resets(al)

    assert post in Post.objects.to_remind()


def test_support_staff_read_what_was_done_in_the_admin(head, support_resets, sign_in, emails_to):
    colleague = factories.person(is_staff=True, is_superuser=True)
    sign_in(colleague).post("/admin/accounts/user/", {"action": "turn_off_two_step", "_selected_action": [head.pk]})

    support_resets(colleague)

    assert "as support, Ann Tate: Turned off two-step verification" in text_of(emails_to(colleague)[-1].body)


@pytest.mark.django_db(transaction=True)
def test_a_new_password_at_the_same_moment_does_not_reopen_the_account(client, head):
    client.post("/account/login/", {"login": head.email, "password": factories.PASSWORD})
    typed = {"oldpassword": factories.PASSWORD, "password1": THIEFS, "password2": THIEFS}

    overlapping(lambda: actions.close_account(head, by=None), lambda: client.post("/account/password/change/", typed))

    assert not User.objects.get(pk=head.pk).is_active


@pytest.mark.django_db(transaction=True)
def test_a_new_password_at_the_same_moment_does_not_outlast_the_reset(client, head):
    client.post("/account/login/", {"login": head.email, "password": factories.PASSWORD})
    typed = {"oldpassword": factories.PASSWORD, "password1": THIEFS, "password2": THIEFS}

    overlapping(lambda: actions.reset(head), lambda: client.post("/account/password/change/", typed))

    head.refresh_from_db()
    assert head.reset_at
    assert not head.has_usable_password()


@pytest.mark.django_db(transaction=True)
@pytest.mark.usefixtures("emails_go_out_at_once")
@pytest.mark.parametrize("order", [1, -1], ids=["owner first", "thief first"])
def test_a_new_password_by_email_wins_over_another_at_the_same_moment(head, order):
    thief, owner, owners = Client(), Client(), "purple otter lantern 91"
    thief.post("/account/login/", {"login": head.email, "password": factories.PASSWORD})
    owner.post(reverse("account_reset_password"), {"email": head.email})
    page = owner.get(re.search(r"/account/password/reset/key/[^\s/]+/", mail.outbox[-1].body)[0])["Location"]
    typed = {"oldpassword": factories.PASSWORD, "password1": THIEFS, "password2": THIEFS}
    presses = [
        lambda: owner.post(page, {"password1": owners, "password2": owners}),
        lambda: thief.post("/account/password/change/", typed),
    ]

    overlapping(*presses[::order])

    assert User.objects.get(pk=head.pk).check_password(owners)
    assert thief.get("/account/settings/").status_code == 302


@pytest.mark.django_db(transaction=True)
def test_whoever_presses_twice_for_a_new_password_stays_signed_in(head):
    first, second, new = Client(), Client(), "purple otter lantern 91"
    for client in first, second:
        client.post("/account/login/", {"login": head.email, "password": factories.PASSWORD})
    typed = {"oldpassword": factories.PASSWORD, "password1": new, "password2": new}

    overlapping(*(partial(client.post, "/account/password/change/", typed) for client in (first, second)))

    assert second.get("/account/settings/").status_code == 200


@pytest.mark.django_db(transaction=True)
def test_an_account_is_not_connected_if_support_reset_ours_while_the_organisation_answered(
    client, head, provider, monkeypatch
):
    """Connecting saves all of the person as they were read. allauth reads the session again first, and finds none."""
    provider(email=head.email, **VOUCHED_FOR)
    get_access_token = OAuth2Client.get_access_token

    def slowly(*args, **kwargs):
        at_once(lambda: actions.reset(head))  # outside this request
        return get_access_token(*args, **kwargs)

    monkeypatch.setattr(OAuth2Client, "get_access_token", slowly)

    connect(client, head)

    head.refresh_from_db()
    assert not head.has_usable_password()
    assert not head.socialaccount_set.exists()


def test_whoever_sent_an_email_that_failed_reads_why_it_cannot_be_sent_again(cast, meeting, support_resets, sign_in):
    Email.objects.to(cast.member).update(state=Email.State.FAILED)

    support_resets(cast.member)

    assert "Its links no longer work" in words(sign_in(cast.organiser).get(reverse("outbox:sent")))
