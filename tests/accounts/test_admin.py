"""What support staff can do with people and invitations."""

from datetime import timedelta

import pytest
import time_machine
from allauth.account.models import EmailAddress
from allauth.mfa.models import Authenticator
from allauth.mfa.totp.internal.auth import TOTP, generate_totp_secret
from django.contrib.admin.models import LogEntry
from django.contrib.auth.models import Group, Permission
from django.core import mail
from django.utils import timezone

from accounts import actions
from accounts.models import Invitation, User
from clusters.models import Grant, Post
from clusters.people import actions as people
from clusters.permissions.table import Job
from clusters.tasks import remind_invited
from home.personal_data.actions import erase
from outbox.models import Email, Unsubscribed
from tests import factories
from tests.factories import PASSWORD


@pytest.fixture
def superuser(db):
    return factories.person("support@portal.example", "Support", is_staff=True, is_superuser=True)


@pytest.fixture
def support(db):
    """Support staff who may change people and see invitations, and are no superuser."""
    user = factories.person("helper@portal.example", "Support helper", is_staff=True)
    names = ["view_user", "change_user", "view_invitation"]
    user.user_permissions.set(Permission.objects.filter(codename__in=names))
    return user


def page_of(user):
    return f"/admin/accounts/user/{user.pk}/change/"


def test_no_password_is_shown(sign_in, superuser, head):
    page = sign_in(superuser).get(page_of(head)).content.decode()

    assert head.password not in page
    assert "argon2" not in page


def test_people_are_neither_made_nor_deleted_here(sign_in, superuser, head):
    browser = sign_in(superuser)

    assert browser.get("/admin/accounts/user/add/").status_code == 403
    assert browser.get(f"/admin/accounts/user/{head.pk}/delete/").status_code == 403


def test_closing_an_account_signs_the_person_out(sign_in, superuser, head, client):
    client.post("/account/login/", {"login": head.email, "password": PASSWORD})

    sign_in(superuser).post("/admin/accounts/user/", {"action": "close_accounts", "_selected_action": [head.pk]})

    assert client.get("/account/settings/").status_code == 302
    assert not User.objects.get(pk=head.pk).is_active


def test_someone_who_lost_a_computer_is_signed_out_and_may_sign_in_again(sign_in, superuser, head, client):
    client.post("/account/login/", {"login": head.email, "password": PASSWORD})

    sign_in(superuser).post("/admin/accounts/user/", {"action": "sign_out_everywhere", "_selected_action": [head.pk]})

    assert client.get("/account/settings/").status_code == 302
    client.post("/account/login/", {"login": head.email, "password": PASSWORD})
    assert client.get("/account/settings/").status_code == 200


def test_support_cannot_close_their_own_account(sign_in, superuser):
    words = {"action": "close_accounts", "_selected_action": [superuser.pk]}
    response = sign_in(superuser).post("/admin/accounts/user/", words, follow=True)

    assert "You can’t close your own account." in response.content.decode()
    assert User.objects.get(pk=superuser.pk).is_active


def test_reopening_leaves_people_who_never_joined_as_they_are(sign_in, superuser, head):
    actions.close_account(head, by=superuser)
    invited, _ = actions.invite("new@moss.example", "Head teacher", purpose="head teacher", by=superuser)

    words = {"action": "reopen_accounts", "_selected_action": [head.pk, invited.pk]}
    sign_in(superuser).post("/admin/accounts/user/", words)

    assert User.objects.get(pk=head.pk).is_active
    assert not User.objects.get(pk=invited.pk).is_active


def test_a_corrected_address_is_the_one_to_sign_in_with(sign_in, support, head):
    sign_in(support).post(page_of(head), {"email": "Right@mossbank.example", "name": head.name})

    assert EmailAddress.objects.get().email == "right@mossbank.example"
    assert User.objects.get(pk=head.pk).email == "right@mossbank.example"
    notice = Email.objects.get(address=head.email).text
    assert f"Support has changed it from {head.email} to right@mossbank.example" in notice
    assert "127.0.0.1" not in notice  # the internet address of whoever gives support


def test_support_cannot_make_superusers(sign_in, support, head):
    words = {"email": head.email, "name": "Head", "is_superuser": "on", "is_staff": "on"}
    sign_in(support).post(page_of(head), words)

    head.refresh_from_db()
    assert (head.name, head.is_staff, head.is_superuser) == ("Head", False, False)


def test_support_cannot_change_a_superuser(sign_in, support, superuser):
    words = {"email": "mine@portal.example", "name": "Support"}

    assert sign_in(support).post(page_of(superuser), words, follow=True).redirect_chain == [("/admin/", 302)]
    superuser.refresh_from_db()
    assert superuser.email == "support@portal.example"


def test_support_cannot_take_over_a_colleagues_account(sign_in, support):
    colleague = factories.person(is_staff=True)
    TOTP.activate(colleague, generate_totp_secret())
    browser = sign_in(support)

    browser.post(page_of(colleague), {"email": "mine@portal.example", "name": "Support"})
    browser.post("/admin/accounts/user/", {"action": "turn_off_two_step", "_selected_action": [colleague.pk]})

    assert Authenticator.objects.get().user.email == colleague.email


def test_only_a_superuser_changes_what_support_may_do(sign_in, support, superuser):
    team = Group.objects.create(name="Help desk")
    support.user_permissions.set(Permission.objects.filter(content_type__app_label="auth"))
    page, words = f"/admin/auth/group/{team.pk}/change/", {"name": "All", "permissions": [Permission.objects.last().pk]}

    assert [sign_in(who).post(page, words).status_code for who in (support, superuser)] == [403, 302]


def test_only_a_superuser_deletes_or_adds_a_group_of_rights(sign_in, support, superuser):
    team = Group.objects.create(name="Help desk")
    support.user_permissions.set(Permission.objects.filter(content_type__app_label="auth"))

    for page, words in [(f"{team.pk}/delete", {"post": "yes"}), ("add", {"name": "Help desk"})]:
        answers = [sign_in(who).post(f"/admin/auth/group/{page}/", words) for who in (support, superuser)]
        assert [each.status_code for each in answers] == [403, 302]


def test_support_who_may_only_look_cannot_close_accounts(sign_in, support, head):
    support.user_permissions.set(Permission.objects.filter(codename="view_user"))

    sign_in(support).post("/admin/accounts/user/", {"action": "close_accounts", "_selected_action": [head.pk]})

    assert User.objects.get(pk=head.pk).is_active


def test_two_step_verification_is_turned_off_and_the_person_told(sign_in, superuser, head):
    TOTP.activate(head, generate_totp_secret())

    words = {"action": "turn_off_two_step", "_selected_action": [head.pk, superuser.pk]}
    sign_in(superuser).post("/admin/accounts/user/", words)

    assert not Authenticator.objects.exists()
    assert [email.to for email in mail.outbox] == [[head.email]]
    entry = LogEntry.objects.get(object_id=head.pk)
    assert (entry.user, entry.change_message) == (superuser, "Turned off two-step verification")


def test_others_keep_their_two_step_verification_and_stay_signed_in(head, client):
    client.post("/account/login/", {"login": head.email, "password": PASSWORD})
    TOTP.activate(head, generate_totp_secret())

    actions.turn_off_two_step(factories.person())

    assert Authenticator.objects.get().user == head
    assert client.get("/account/settings/").status_code == 200


def test_keys_and_sessions_are_not_shown(sign_in, superuser):
    browser = sign_in(superuser)

    for address in [
        "mfa/authenticator",
        "usersessions/usersession",
        "socialaccount/socialtoken",
        "account/emailaddress",
    ]:
        assert browser.get(f"/admin/{address}/").status_code == 404


def test_an_invitation_is_withdrawn_and_never_shows_its_token(sign_in, superuser):
    actions.invite("new@moss.example", "Head teacher", purpose="head teacher", by=superuser)
    invitation = Invitation.objects.get()
    browser = sign_in(superuser)

    page = browser.get(f"/admin/accounts/invitation/{invitation.pk}/change/").content.decode()
    browser.post("/admin/accounts/invitation/", {"action": "withdraw", "_selected_action": [invitation.pk]})

    assert invitation.token_hash not in page
    assert Invitation.objects.get().problem == "withdrawn"


def test_support_who_may_only_look_cannot_withdraw_an_invitation(sign_in, support, superuser):
    support.user_permissions.set(Permission.objects.filter(codename="view_invitation"))
    actions.invite("new@moss.example", "Head teacher", purpose="head teacher", by=superuser)

    words = {"action": "withdraw", "_selected_action": [Invitation.objects.get().pk]}
    sign_in(support).post("/admin/accounts/invitation/", words)

    assert Invitation.objects.open().exists()


def invited_head(cast, email):
    return people.offer(cast.brook_lane, job=Job.HEAD, email=email, name="New head", by=cast.officer)


@pytest.mark.parametrize(("page", "action"), [("user", "close_accounts"), ("invitation", "withdraw")])
def test_no_reminder_lets_in_someone_whom_support_has_shut_out(cast, sign_in, support, page, action):
    post, other = invited_head(cast, "stranger@else.example"), invited_head(cast, "next@brooklane.example")
    chosen = post.user if page == "user" else post.user.invitations.get()

    sign_in(support).post(f"/admin/accounts/{page}/", {"action": action, "_selected_action": [chosen.pk]})

    with time_machine.travel(timezone.now() + timedelta(days=8)):
        assert list(Post.objects.to_remind()) == list(Post.objects.unanswered_heads_of(cast.ashworth)) == [other]


def test_an_invitation_is_not_sent_again_to_an_address_that_support_corrected(cast, sign_in, support):
    post = invited_head(cast, "nwe@brooklane.example")
    Email.objects.update(state="failed")

    sign_in(support).post(page_of(post.user), {"email": "new@brooklane.example", "name": "New head"})

    assert not Email.objects.failed().exists()


@pytest.mark.parametrize("is_staff", [True, False])
def test_support_signs_out_anyone_but_a_colleague(sign_in, support, head, client, is_staff):
    User.objects.filter(pk=head.pk).update(is_staff=is_staff)
    client.post("/account/login/", {"login": head.email, "password": PASSWORD})

    sign_in(support).post("/admin/accounts/user/", {"action": "sign_out_everywhere", "_selected_action": [head.pk]})

    assert client.get("/account/settings/").status_code == (200 if is_staff else 302)


def test_a_page_that_was_left_open_brings_back_no_address_and_no_right(sign_in, superuser, support):
    client = sign_in(superuser)
    opened = client.get(page_of(support)).context["adminform"].form["opened"].value()
    User.objects.filter(pk=support.pk).update(email="right@portal.example", is_staff=False)

    client.post(page_of(support), {"opened": opened, "email": support.email, "name": "Ann Lee", "is_staff": "on"})

    support.refresh_from_db()
    assert (support.name, support.email, support.is_staff) == ("Ann Lee", "right@portal.example", False)


def test_an_erased_account_is_not_opened_again(sign_in, superuser, cast):
    gone = factories.person("gone@mossbank.example", "Gina Gone")
    erase(gone)

    sign_in(superuser).post("/admin/accounts/user/", {"action": "reopen_accounts", "_selected_action": [gone.pk]})

    assert not User.objects.get(pk=gone.pk).is_active


def test_what_two_people_changed_is_refused_however_often_it_is_saved(sign_in, superuser, support):
    client = sign_in(superuser)
    page = client.get(page_of(support))
    User.objects.filter(pk=support.pk).update(name="Ann Theirs", is_superuser=True)

    for _ in range(2):
        opened = page.context["adminform"].form["opened"].value()
        page = client.post(page_of(support), {"opened": opened, "email": support.email, "name": "Ann Mine"})
        assert "Open this page again" in page.text
        assert not page.context["adminform"].form["is_superuser"].value()  # or it would count as ticked here

    assert User.objects.get(pk=support.pk).name == "Ann Theirs"


def test_a_number_from_the_log_finds_that_person_alone(sign_in, support, head):
    factories.person(f"head.{head.pk}@school.example", "Someone else")

    found = sign_in(support).get("/admin/accounts/user/", {"q": f" {head.pk}"}).context["cl"].result_list

    assert list(found) == [head]


def test_support_sees_who_has_stopped_the_daily_summary(sign_in, support, head):
    client = sign_in(support)
    before = client.get(page_of(head)).text.count("icon-no.svg")

    Unsubscribed.objects.create(user=head)

    assert client.get(page_of(head)).text.count("icon-no.svg") == before + 1


def test_erasing_someone_deletes_the_emails_to_the_address_that_they_gave_up(cast, sign_in, superuser):
    post = people.offer(cast.moss_bank, job=Job.SBM, name="Ann Leaver", email="sbm@moss.example", by=cast.officer)
    User.objects.filter(pk=post.user_id).update(joined_at=timezone.now(), is_active=True)
    sign_in(superuser).post(page_of(post.user), {"email": "left_1@school.invalid", "name": "Ann Leaver"})
    assert Email.objects.filter(address="sbm@moss.example").count() == 2
    people.offer(cast.brook_lane, job=Job.SBM, name="Next Manager", email="sbm@moss.example", by=cast.officer)

    erase(User.objects.get(pk=post.user_id))

    assert "Brook Lane" in Email.objects.get(address="sbm@moss.example").subject


def test_erasing_someone_keeps_the_notice_to_whoever_had_their_address_before(sign_in, superuser, head):
    shared = head.email
    sign_in(superuser).post(page_of(head), {"email": "moved@brook.example", "name": head.name})

    erase(factories.person(shared, "Next Head"))

    assert Email.objects.filter(template="account/email/email_corrected").exists()


def test_support_reads_that_a_successors_invitation_stays_with_the_freed_account(cast, sign_in, support):
    earlier = cast.member.email
    invited_head(cast, earlier)

    page = sign_in(support).post(page_of(cast.member), {"email": "left@left.invalid", "name": "Ann Lee"}, follow=True)

    assert f"If that was meant for whoever gets {earlier} now, ask them to withdraw it" in page.text
    notice = Email.objects.get(template="account/email/email_corrected").text
    assert "This is for Ann Lee. If the mailbox has passed to you, ignore it" in notice


def test_support_reads_that_access_stays_with_the_freed_account(cast, sign_in, support):
    earlier = cast.member.email
    Grant.objects.create(group=cast.governors, what="accounts", to_person=cast.member, granted_by=cast.officer)

    page = sign_in(support).post(page_of(cast.member), {"email": "left@left.invalid", "name": "Ann Lee"}, follow=True)

    assert f"If that was meant for whoever gets {earlier} now, ask them to stop it" in page.text


def test_a_superuser_who_is_not_staff_can_be_found(sign_in, superuser, head):
    hidden = factories.person(is_superuser=True)

    page = sign_in(superuser).get("/admin/accounts/user/", {"is_superuser__exact": "1"})

    assert set(page.context["cl"].result_list) == {superuser, hidden}


def test_an_invitation_goes_to_a_corrected_address_only_when_it_is_sent_again(cast, sign_in, support, time_machine):
    post = people.offer(cast.brook_lane, job=Job.SBM, email="nina@brooklane.example", name="Nina", by=cast.officer)
    sign_in(support).post(page_of(post.user), {"email": "other@private.example", "name": "Nina"})
    time_machine.move_to(timezone.now() + timedelta(days=7, hours=1))

    remind_invited()
    assert not Email.objects.filter(address="other@private.example").exists()

    people.resend(post, by=cast.officer)
    assert Email.objects.filter(address="other@private.example").exists()


@pytest.mark.parametrize(("email", "is_advised"), [("ann@mossbank.example", True), ("gone@mossbank.invalid", False)])
def test_support_changes_the_address_of_someone_who_has_no_name_yet(sign_in, support, email, is_advised):
    for name in "Ann Tate", "Bo Tate":
        invited, _ = actions.invite("head@mossbank.example", name, purpose="head teacher", by=None)

    saved = sign_in(support).post(page_of(invited), {"email": email, "name": ""}, follow=True)

    assert User.objects.get(pk=invited.pk).email == email
    assert ("Invite again" in saved.text) == is_advised


def test_support_who_may_only_look_sees_the_person(sign_in, support, head):
    support.user_permissions.set(Permission.objects.filter(codename="view_user"))

    assert head.name in sign_in(support).get(page_of(head)).text
