"""Signing in with an organisation's account, at a real provider of OpenID Connect on this machine."""

import re
from datetime import timedelta

import pytest
import requests
import time_machine
from allauth.account.models import EmailAddress
from allauth.mfa.models import Authenticator
from allauth.mfa.totp.internal.auth import TOTP, generate_totp_secret
from allauth.socialaccount.models import SocialAccount, SocialLogin
from allauth.socialaccount.providers.oauth2.client import OAuth2Client, OAuth2Error
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from accounts import actions, organisations
from accounts import actions as accounts
from accounts.models import User
from clusters.people import actions as people
from clusters.permissions.table import Job
from outbox.models import Email
from outbox.rendering import text_of
from tests import factories
from tests.accounts.test_signing_in import code_in_the_email
from tests.clusters.permissions.test_two_step import code
from tests.pages import confirm_by_code, text, words
from tests.ports import free_port
from tests.together import overlapping

VOUCHED_FOR = {"email_verified": True}


def press(client, page="/account/login/", sub="17"):
    """Press the organisation's button on `page`, say yes there, and follow the way back."""
    (address,) = re.findall(r'action="(/account/oidc/[^"]+)"', client.get(page).content.decode())
    return go_there_and_back(client, address, sub)


def go_there_and_back(client, address, sub="17", **answer):
    there = client.post(address).context["redirect_to"]
    back = requests.post(there, data={"sub": sub, **answer}, allow_redirects=False, timeout=10).headers["Location"]
    return client.get(back.removeprefix("http://testserver"), follow=True)


@pytest.fixture
def invited(cast):
    """Someone whom the cast's officer invited to be a head teacher."""
    return people.offer(
        cast.brook_lane, job=Job.HEAD, email="new@brooklane.example", name="New head teacher", by=cast.officer
    ).user


def test_someone_who_was_invited_joins_with_the_first_press(client, provider, invited):
    provider(email="New@BrookLane.example", **VOUCHED_FOR)

    page = text(press(client))

    invited.refresh_from_db()
    assert invited.has_joined
    assert not invited.has_usable_password()
    assert "Are you head teacher at Brook Lane Primary School?" in page


def test_someone_whom_two_people_call_differently_has_the_name_that_their_organisation_knows(
    client, cast, provider, invited
):
    people.offer(cast.moss_bank, job=Job.TEACHER, email=invited.email, name="Another name", by=cast.officer)
    provider(email=invited.email, name="A. Tate", **VOUCHED_FOR)

    press(client)

    invited.refresh_from_db()
    assert invited.name == "A. Tate"


@pytest.mark.parametrize(
    "claims",
    [
        {"email": "new@brooklane.example"},
        {"email": "new@brooklane.example", "email_verified": False, "xms_edov": "0"},
        {"email": "other@brooklane.example", **VOUCHED_FOR},
        {**VOUCHED_FOR},
    ],
)
def test_an_address_that_nobody_vouches_for_lets_nobody_in(client, provider, invited, claims):
    provider(**claims)

    assert "You need an invitation" in text(press(client))
    invited.refresh_from_db()
    assert not invited.has_joined


@pytest.mark.parametrize(("domain", "lets_in"), [("BrookLane.example", True), ("mossbank.example", False)])
def test_an_organisation_vouches_for_its_own_domains_alone(client, provider, invited, domain, lets_in):
    provider(domains=[domain], email=invited.email, **VOUCHED_FOR)

    press(client)

    invited.refresh_from_db()
    assert invited.has_joined == lets_in


def test_an_invitation_that_was_withdrawn_lets_nobody_in(client, provider, invited):
    provider(email=invited.email, **VOUCHED_FOR)
    actions.withdraw(invited.invitations.get())

    assert "You need an invitation" in text(press(client))


@pytest.mark.django_db(transaction=True)
def test_an_invitation_that_is_withdrawn_at_the_same_moment_lets_nobody_in(client, provider, invited):
    provider(email=invited.email, **VOUCHED_FOR)

    _, page = overlapping(lambda: actions.withdraw(invited.invitations.get()), lambda: text(press(client)))

    assert "You need an invitation" in page


@pytest.mark.django_db(transaction=True)
def test_someone_who_joins_in_another_tab_at_the_same_moment_is_signed_in(client, provider, invited):
    provider(email=invited.email, **VOUCHED_FOR)

    _, page = overlapping(
        lambda: actions.accept(invited.invitations.get(), name="A. Tate", password=None), lambda: text(press(client))
    )

    assert "Are you head teacher at Brook Lane Primary School?" in page


@pytest.mark.parametrize(("said", "address"), [({}, ""), ({"hd": "mossbank.example"}, "head@mossbank.example")])
def test_a_private_google_account_vouches_for_nothing(said, address):
    """A former head teacher may still have one with the school's address."""
    token = {"iss": "https://accounts.google.com", "email": "head@mossbank.example", **VOUCHED_FOR, **said}
    sociallogin = SocialLogin(account=SocialAccount(extra_data={"id_token": token}))

    assert organisations.address_of(sociallogin) == address


def test_whoever_came_once_is_known_whatever_address_they_have_later(client, head, provider):
    provider(email=head.email, xms_edov="1")
    press(client)
    type(head).objects.update(email="renamed@mossbank.example")
    client.post("/account/logout/")

    press(client)

    assert client.get("/account/settings/").context["user"] == head
    assert SocialAccount.objects.get().user == head


@pytest.mark.parametrize(("amr", "is_enough"), [(["pwd", "mfa"], True), (["pwd"], False)])
@pytest.mark.parametrize("has_own", [True, False])
def test_the_second_factor_of_the_organisation_counts(client, cast, provider, settings, amr, is_enough, has_own):
    settings.REQUIRE_SECOND_FACTOR = True
    EmailAddress.objects.create(user=cast.officer, email=cast.officer.email, verified=True, primary=True)
    cast.officer.set_password(factories.PASSWORD)
    cast.officer.save()
    if has_own:
        Authenticator.objects.create(user=cast.officer, type=Authenticator.Type.TOTP, data={"secret": "x"})
        SocialAccount.objects.create(user=cast.officer, provider="council", uid="17")
    provider(email=cast.officer.email, amr=amr, **VOUCHED_FOR)

    response = press(client)

    assert (response.request["PATH_INFO"] == "/") == is_enough
    # The next person at this computer has confirmed nothing.
    client.post("/account/logout/")
    client.post("/account/login/", {"login": cast.officer.email, "password": factories.PASSWORD})
    assert client.get("/account/settings/").status_code == (403 if is_enough and not has_own else 302)


def test_a_closed_account_stays_closed(client, head, provider):
    provider(email=head.email, **VOUCHED_FOR)
    type(head).objects.update(is_active=False)

    assert "Your account is closed" in text(press(client))


@pytest.mark.parametrize("page", ["password/set", "2fa/totp/activate", "2fa/webauthn/add"])
def test_someone_without_a_password_changes_their_account_with_a_code(client, provider, invited, page):
    provider(email=invited.email, **VOUCHED_FOR)
    press(client)
    assert client.get(f"/account/{page}/").status_code == 200

    with time_machine.travel(timezone.now() + timedelta(minutes=6)):
        asked = client.get(f"/account/{page}/", follow=True)
        assert "Is it you?" in text(asked)
        assert confirm_by_code(client, asked).request["PATH_INFO"] == f"/account/{page}/"


def test_no_organisation_is_connected_at_a_computer_that_was_left(head, provider, sign_in):
    head.set_unusable_password()
    head.save()
    provider(email=head.email, **VOUCHED_FOR)
    browser = sign_in(head)

    asked = text(go_there_and_back(browser, "/account/oidc/council/login/?process=connect"))
    assert "Is it you?" in asked
    assert "then connect it again" in asked
    confirm_by_code(browser, browser.get("/account/2fa/totp/activate/", follow=True))  # the owner is back
    assert not SocialAccount.objects.exists()

    go_there_and_back(browser, "/account/oidc/council/login/?process=connect")
    assert SocialAccount.objects.exists()


@pytest.mark.parametrize("page", ["logout", "logout/callback", "logout/backchannel"])
def test_signing_out_at_the_organisation_is_not_offered(client, db, provider, page):
    provider()

    assert client.post(f"/account/oidc/council/{page}/").status_code == 404


@pytest.mark.parametrize("is_invited_again", [False, True])
def test_a_corrected_address_needs_its_own_invitation(db, client, provider, is_invited_again):
    user, _ = actions.invite("nwe@brooklane.example", "New teacher", purpose="teacher", by=None)
    actions.correct_address(user, "new@brooklane.example")
    if is_invited_again:
        actions.invite("new@brooklane.example", "New teacher", purpose="teacher", by=None)
    provider(email="new@brooklane.example", **VOUCHED_FOR)

    assert press(client).status_code == 200
    assert User.objects.get(pk=user.pk).has_joined == is_invited_again


def test_whoever_cannot_reach_their_organisation_is_told_to_sign_in_another_way(client, db, provider, settings):
    provider()
    settings.ORGANISATIONS[0]["settings"]["server_url"] = f"http://localhost:{free_port()}"

    page = client.post("/account/oidc/council/login/?next=/meetings/", follow=True)

    assert '<a href="/account/login/?next=%2Fmeetings%2F">Sign in another way' in page.text


def test_the_log_says_that_the_client_secret_has_run_out(client, head, provider, monkeypatch, caplog):
    def refuse(*args, **kwargs):
        raise OAuth2Error(f"invalid_client AADSTS7000222: The client secret keys are expired for {head.email}")

    provider(email=head.email, xms_edov=True)
    monkeypatch.setattr(OAuth2Client, "get_access_token", refuse)

    assert "Signing in didn’t work" in text(press(client))
    assert "failed: OAuth2Error invalid_client AADSTS7000222" in caplog.text
    assert head.email not in caplog.text


def test_a_stolen_password_does_not_replace_the_second_factor_of_an_organisation(cast, provider, settings, sign_in):
    settings.REQUIRE_SECOND_FACTOR = True
    EmailAddress.objects.create(user=cast.officer, email=cast.officer.email, verified=True, primary=True)
    provider(email=cast.officer.email, amr=["pwd", "mfa"], **VOUCHED_FOR)
    own = Client()
    press(own)
    thief = sign_in(cast.officer)

    for page in ("/", "/account/2fa/totp/activate/", "/account/2fa/webauthn/add/"):
        assert "Sign in with your organisation’s account" in text(thief.get(page))
    for page in ("/account/2fa/totp/activate/", "/account/3rdparty/", "/account/oidc/council/login/?process=connect"):
        assert thief.post(page).status_code == 403
    assert "Sign in again with your Northmoor Council account" in text(thief.get("/"))
    assert "With your organisation" in text(own.get("/account/settings/"))
    assert own.get("/account/2fa/totp/activate/").status_code == 200

    assert actions.turn_off_two_step(cast.officer)
    assert not SocialAccount.objects.exists()
    assert sign_in(cast.officer).get("/").url == "/account/2fa/"


def test_a_password_is_not_set_at_a_computer_that_was_left(client, head, provider):
    head.set_unusable_password()
    head.save()
    provider(email=head.email, amr=["mfa"], **VOUCHED_FOR)
    press(client)
    TOTP.activate(head, generate_totp_secret())

    with time_machine.travel(timezone.now() + timedelta(minutes=45)):
        assert client.get("/account/password/set/").url.startswith("/account/2fa/reauthenticate/")


def test_a_stolen_password_gets_no_other_organisations_second_factor(head, provider, sign_in):
    """Neither by a new address, nor by a connection that was begun before signing in."""
    provider(email=head.email, amr=["mfa"], **VOUCHED_FOR)
    press(Client())
    thief = sign_in(head)

    assert thief.post("/account/email/", {"email": "thief@school.example", "action_add": ""}).status_code == 403
    assert thief.get("/account/oidc/council/login/callback/?code=1&state=2").status_code == 403


def test_a_stolen_password_invites_no_business_manager(cast, provider, sign_in):
    EmailAddress.objects.create(user=cast.member, email=cast.member.email, verified=True, primary=True)
    provider(email=cast.member.email, amr=["mfa"], **VOUCHED_FOR)
    own, page = Client(), reverse("clusters:invite_to_school", args=[cast.moss_bank.pk])
    press(own)

    assert [browser.get(page).status_code for browser in (own, sign_in(cast.member))] == [200, 403]


def test_whoever_used_their_own_app_may_move_it_to_a_new_phone(client, head, provider, no_earlier_attempts):
    provider(email=head.email, amr=["mfa"], **VOUCHED_FOR)
    press(Client())
    TOTP.activate(head, secret := generate_totp_secret())
    client.post("/account/login/", {"login": head.email, "password": factories.PASSWORD})
    client.post("/account/2fa/authenticate/", {"code": code(secret)})

    client.post("/account/2fa/totp/deactivate/")

    assert not Authenticator.objects.exists()
    assert client.get("/account/2fa/totp/activate/").status_code == 200


@pytest.mark.parametrize("page", ["login", "login/callback"])
def test_an_organisation_with_a_null_character_in_its_name_is_not_found(client, db, page):
    assert client.get(f"/account/oidc/coun%00cil/{page}/").status_code == 404


def change_own_address(client, head, address):
    client.post("/account/email/", {"email": address, "action_add": ""})
    client.post("/account/confirm-email/", {"code": code_in_the_email()})


def let_support_change_it(client, head, address):
    support = Client()
    support.force_login(factories.person(is_staff=True, is_superuser=True))
    support.post(reverse("admin:accounts_user_change", args=[head.pk]), {"email": address, "name": head.name})


@pytest.mark.usefixtures("emails_go_out_at_once")
@pytest.mark.parametrize("change", [change_own_address, let_support_change_it])
def test_whoever_inherits_an_account_at_the_organisation_does_not_get_into_ours(client, head, provider, change):
    provider(email=head.email, **VOUCHED_FOR)
    successor = Client()
    press(client)
    press(successor)
    assert head.email in words(client.get(reverse("socialaccount_connections"))).partition("sign in with")[2]

    change(client, head, "ann@faraway.example")
    assert successor.get("/account/settings/").status_code == 302
    press(successor)

    assert type(head).objects.get(pk=head.pk).email == "ann@faraway.example"
    assert successor.get("/account/settings/").status_code == 302


def test_an_account_that_already_has_the_new_address_stays_connected(client, head, provider):
    provider(email=head.email, **VOUCHED_FOR)
    press(client)
    provider(email="renamed@mossbank.example", **VOUCHED_FOR)
    press(Client())

    accounts.correct_address(head, "renamed@mossbank.example")

    assert SocialAccount.objects.get().user == head


@pytest.mark.usefixtures("emails_go_out_at_once")
@pytest.mark.parametrize("change", [change_own_address, let_support_change_it])
@pytest.mark.parametrize(("amr", "still_works"), [(["pwd", "mfa"], False), (["pwd"], True)])
def test_a_new_address_does_not_leave_a_password_without_its_second_factor(
    client, head, provider, change, amr, still_works
):
    provider(email=head.email, amr=amr, **VOUCHED_FOR)
    press(client)

    change(client, head, "married@mossbank.example")

    head.refresh_from_db()
    assert (head.email, head.check_password(factories.PASSWORD)) == ("married@mossbank.example", still_works)


@pytest.mark.parametrize(
    "claims",
    [
        {"email": "ann@faraway.example", "preferred_username": "head@mossbank.example", **VOUCHED_FOR},
        {"email": "it@mossbank.example", "preferred_username": "ann@faraway.example", **VOUCHED_FOR},
        {"email": "ann@faraway.example"},
    ],
    ids=["its user name is the old address", "only its user name is the new one", "nobody vouches for the new one"],
)
def test_an_account_that_only_seems_to_have_moved_is_disconnected_too(head, provider, claims):
    provider()
    SocialAccount.objects.create(user=head, provider="council", uid="1", extra_data={"id_token": claims})

    accounts.correct_address(head, "ann@faraway.example")

    assert not SocialAccount.objects.exists()


def test_whoever_also_has_an_app_keeps_their_password_with_a_new_address(client, head, provider):
    provider(email=head.email, amr=["pwd", "mfa"], **VOUCHED_FOR)
    press(client)
    TOTP.activate(head, generate_totp_secret())

    accounts.correct_address(head, "married@mossbank.example")

    head.refresh_from_db()
    assert (head.socialaccount_set.exists(), head.has_usable_password()) == (False, True)


@pytest.mark.usefixtures("emails_go_out_at_once")
def test_whoever_loses_their_password_with_their_address_reads_how_to_sign_in(client, head, provider):
    provider(email=head.email, amr=["pwd", "mfa"], **VOUCHED_FOR)
    press(client)
    assert "your password stops working too" in words(client.get("/account/email/"))

    change_own_address(client, head, "married@mossbank.example")

    assert "your password no longer works. Please sign in again" in words(client.get("/", follow=True))


def test_a_successors_new_account_with_the_same_address_does_not_get_in(client, head, provider, caplog):
    provider(email=head.email, **VOUCHED_FOR)
    press(Client())
    provider(sub="18", email=head.email.upper(), amr=["mfa"], **VOUCHED_FOR)

    assert "This account isn’t connected" in text(press(client, sub="18"))
    assert client.get("/account/settings/").status_code == 302
    assert SocialAccount.objects.get().uid == "17"
    assert "because another account is connected" in caplog.text

    actions.turn_off_two_step(head)  # it was the same person after all

    assert press(client, sub="18").context["user"] == head


@pytest.mark.parametrize(
    ("claims", "why"),
    [
        ({}, "the organisation doesn't vouch for the address"),
        ({"domains": ["council.example"], **VOUCHED_FOR}, "the address isn't in the organisation's domains"),
        (VOUCHED_FOR, "there is no invitation"),
    ],
)
def test_a_refusal_names_the_address_and_the_log_says_why(client, db, provider, caplog, claims, why):
    provider(email="alias@brooklane.example", **claims)

    assert "Your organisation knows you as alias@brooklane.example" in text(press(client))
    assert f"because {why}" in caplog.text
    assert "alias@" not in "".join(each.message for each in caplog.records if each.name == "accounts.adapter")


def test_removing_an_account_ends_the_sessions_that_came_by_it(client, head, provider):
    provider(email=head.email, **VOUCHED_FOR)
    other = Client()
    press(other)
    press(client)
    assert "Not connected" not in words(client.get("/account/settings/"))

    client.post(reverse("socialaccount_connections"), {"account": SocialAccount.objects.get().pk})

    assert "Not connected" in words(client.get("/account/settings/"))
    assert other.get("/account/settings/").status_code == 302


def test_a_form_that_needs_the_organisations_second_factor_shows_what_was_typed(cast, provider, sign_in):
    provider(email=cast.member.email, amr=["mfa"], **VOUCHED_FOR)
    press(Client())

    sent = sign_in(cast.member).post(
        reverse("clusters:invite_to_school", args=[cast.moss_bank.pk]), {"name": "A. Tate"}
    )

    assert sent.status_code == 403
    assert "A. Tate" in text(sent)


@pytest.mark.parametrize("is_still_used", [True, False])
def test_an_account_at_another_organisation_keeps_a_second_one_out(client, head, provider, settings, is_still_used):
    provider(email=head.email, **VOUCHED_FOR)
    SocialAccount.objects.create(user=head, provider="trust", uid="5")
    if is_still_used:
        settings.ORGANISATIONS = [*settings.ORGANISATIONS, {"provider_id": "trust"}]

    assert ("This account isn’t connected" in text(press(client))) is is_still_used


def test_someone_without_a_password_reads_what_to_do_before_removing_their_account(client, provider, invited):
    provider(email=invited.email, **VOUCHED_FOR)
    press(client)

    refused = client.post(reverse("socialaccount_connections"), {"account": SocialAccount.objects.get().pk})

    assert "Choose a password first" in text(refused)


def test_a_failure_at_the_organisation_does_not_ask_someone_who_is_signed_in_to_sign_in(head, provider, sign_in):
    provider()
    browser = sign_in(head)

    assert "You’re still signed in" in text(browser.get("/account/oidc/council/login/callback/?code=1&state=2"))
    assert "Go to your account" in text(browser.get(reverse("socialaccount_login_cancelled")))


@pytest.mark.parametrize("amr", [["mfa"], ["pwd"]])
def test_a_successors_account_does_not_go_round_the_app_of_someone_who_has_connected_none(client, head, provider, amr):
    TOTP.activate(head, generate_totp_secret())
    provider(email=head.email, amr=amr, **VOUCHED_FOR)

    for _ in range(2):
        assert press(browser := Client()).request["PATH_INFO"] == "/account/2fa/authenticate/"
        assert browser.get("/account/settings/").status_code == 302
    assert not SocialAccount.objects.exists()


def test_someone_with_an_app_uses_it_once_and_then_their_organisations_second_factor(
    client, head, provider, no_earlier_attempts
):
    TOTP.activate(head, secret := generate_totp_secret())
    provider(email=head.email, amr=["mfa"], **VOUCHED_FOR)
    assert "You only need to do this once" in words(press(client))

    client.post("/account/2fa/authenticate/", {"code": code(secret)})

    assert SocialAccount.objects.get().user == head
    assert press(Client()).context["user"] == head
    assert "support can disconnect it" in Email.objects.get(address=head.email).body


@pytest.mark.parametrize("meanwhile", ["connected", "connected to someone else", "closed", "new address"])
def test_an_account_is_not_connected_if_things_changed_during_the_second_step(
    client, head, provider, no_earlier_attempts, meanwhile
):
    TOTP.activate(head, secret := generate_totp_secret())
    provider(email=head.email, amr=["mfa"], **VOUCHED_FOR)
    press(client)
    if meanwhile == "connected":
        SocialAccount.objects.create(user=head, provider="council", uid="5")
    elif meanwhile == "connected to someone else":
        SocialAccount.objects.create(
            user=User.objects.create_user("other@school.example"), provider="council", uid="17"
        )
    elif meanwhile == "closed":
        User.objects.update(is_active=False)
    else:
        User.objects.update(email="renamed@mossbank.example")

    assert client.post("/account/2fa/authenticate/", {"code": code(secret)}).status_code == 302
    assert not SocialAccount.objects.filter(user=head, uid="17").exists()


def test_whoever_cancels_at_their_organisation_still_gets_to_the_page_they_wanted(client, db, provider):
    provider()

    page = go_there_and_back(client, "/account/oidc/council/login/?next=/meetings/", action="deny")

    assert "You didn’t sign in" in text(page)
    assert 'href="/account/login/?next=%2Fmeetings%2F"' in page.text


def test_the_organisations_button_in_a_second_tab_says_who_is_signed_in(head, provider):
    provider()
    browser = Client(enforce_csrf_checks=True)
    browser.force_login(head)

    assert "You’re already signed in" in words(browser.post("/account/oidc/council/login/", follow=True))


def connect(client, person):
    """Sign in with a password, then connect an account under "Your account"."""
    client.post("/account/login/", {"login": person.email, "password": factories.PASSWORD})
    return go_there_and_back(client, "/account/oidc/council/login/?process=connect")


@pytest.mark.parametrize(("domain", "is_connected"), [("mossbank.example", True), ("trust.example", False)])
def test_an_account_is_connected_only_for_someone_in_the_organisations_domains(
    client, head, provider, domain, is_connected
):
    provider(domains=[domain], email=f"governor@{domain}", **VOUCHED_FOR)

    page = text(connect(client, head))

    assert SocialAccount.objects.exists() is is_connected
    assert (f"Northmoor Council: governor@{domain}" in page) is is_connected
    assert ("which isn’t an address of Northmoor Council" in page) is not is_connected


def test_the_second_factor_that_was_used_to_connect_an_account_counts_at_once(client, head, provider):
    provider(email=head.email, amr=["mfa"], **VOUCHED_FOR)

    connect(client, head)

    assert client.get("/account/email/").status_code == 200


def test_an_account_at_an_organisation_that_was_removed_is_not_offered(client, head, provider):
    provider(email=head.email, **VOUCHED_FOR)
    press(client)
    gone = SocialAccount.objects.create(user=head, provider="trust", uid="5", extra_data={"id_token": {"email": "a@t"}})

    page = client.post(reverse("socialaccount_connections"), {"account": gone.pk})

    assert list(page.context["form"].errors) == ["account"]
    assert "a@t" not in text(page)


@pytest.mark.parametrize(
    "claims",
    [{"email": "thief@private.example", **VOUCHED_FOR}, {"email": "thief@mossbank.example"}],
    ids=["another domain", "nobody vouches"],
)
def test_an_account_that_is_not_the_organisations_own_is_not_connected(client, head, provider, claims, caplog):
    provider(domains=["mossbank.example"], amr=["mfa"], **claims)

    assert "Choose your work account with Northmoor Council" in text(connect(client, head))
    assert not SocialAccount.objects.exists()
    assert f"doesn't vouch for in its domains: person {head.pk}" in caplog.text


def test_the_owner_reads_which_account_was_connected(client, head, provider):
    provider(email="pupil@mossbank.example", **VOUCHED_FOR)

    connect(client, head)

    assert "Northmoor Council account: pupil@mossbank.example" in text_of(Email.objects.get(address=head.email).body)


@pytest.mark.usefixtures("emails_go_out_at_once")
@pytest.mark.parametrize("change", [change_own_address, let_support_change_it])
@pytest.mark.parametrize("known_as", ["a.tate@mossbank.example", "ann@council.example"])
def test_a_schools_directory_does_not_follow_someone_to_the_council(client, head, provider, change, known_as):
    provider(domains=["mossbank.example"], email=head.email, **VOUCHED_FOR)
    press(client)
    provider(domains=["mossbank.example"], email=known_as, **VOUCHED_FOR)  # whoever runs it can say anything
    press(Client())

    change(client, head, "ann@council.example")
    press(at_school := Client())

    assert User.objects.get(pk=head.pk).email == "ann@council.example"
    assert at_school.get("/account/settings/").status_code == 302


def test_connecting_an_account_with_a_second_factor_ends_other_sessions(client, head, provider):
    thief = Client()
    thief.post("/account/login/", {"login": head.email, "password": factories.PASSWORD})
    assert thief.get("/account/settings/").status_code == 200
    provider(email=head.email, amr=["mfa"], **VOUCHED_FOR)

    press(client)

    assert [each.get("/account/settings/").status_code for each in (client, thief)] == [200, 302]


@pytest.mark.usefixtures("emails_go_out_at_once")
def test_a_new_address_is_not_confirmed_once_the_organisation_uses_a_second_factor(head, provider):
    provider(email=head.email, **VOUCHED_FOR)
    press(Client())
    thief = Client()
    thief.post("/account/login/", {"login": head.email, "password": factories.PASSWORD})
    thief.post("/account/email/", {"email": "thief@private.example", "action_add": ""})
    provider(email=head.email, amr=["mfa"], **VOUCHED_FOR)
    press(Client())

    assert thief.post("/account/confirm-email/", {"code": code_in_the_email()}).status_code == 403
    assert User.objects.get(pk=head.pk).email == head.email


def test_the_account_of_someone_else_is_neither_shown_nor_removed(client, head, provider):
    provider(email=head.email, **VOUCHED_FOR)
    press(client)
    claims = {"id_token": {"email": "tate@brooklane.example"}}
    theirs = SocialAccount.objects.create(user=factories.person(), provider="council", uid="5", extra_data=claims)

    page = client.post(reverse("socialaccount_connections"), {"account": theirs.pk}, follow=True)

    assert SocialAccount.objects.contains(theirs)
    assert "tate@" not in text(page)
