"""What can be done with people and invitations: invite, accept, withdraw, send again, close and reopen an account."""

import hashlib
import secrets
from datetime import timedelta

from allauth.account.models import EmailAddress
from allauth.mfa.models import Authenticator
from allauth.usersessions.models import UserSession
from django.conf import settings
from django.contrib.auth.hashers import make_password
from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from accounts import organisations
from accounts.models import ERASED, FREED, Invitation, User
from outbox import actions as outbox
from outbox.models import Email, label_of
from outbox.texts import actions as texts

TOKEN_BYTES = 32
HISTORY_AFTER_RESET = timedelta(days=28)
"""How far back the owner of an account that was reset reads what was done with it."""
NO_LONGER_OPEN = "This invitation can no longer be used."
ALREADY_JOINED = "This person has already joined."


def hash_of(token):
    """What is stored of an invitation's token."""
    return hashlib.sha256(token.encode()).hexdigest()


@transaction.atomic
def invite(email, name, *, purpose, about=None, until=None, by):
    """Find or make the person at `email` and invite them; return (user, token).

    `purpose` is what they are invited to be, such as "head teacher at Moss Bank Primary School", and `about` the row
    that it is for. The token goes into the email alone. It is None for someone who has joined and needs no invitation.
    Every link works until one of them has been used, for two weeks, and no longer than the moment `until`. Raises
    ValidationError if the account was closed.
    """
    user = person_at(email, name)
    if user.has_joined:
        return user, None
    return user, _open_invitation(user, purpose=purpose, about=about, until=until, by=by)


@transaction.atomic
def person_at(email, name):
    """The person at `email`, locked; made if there is none.

    Someone who has joined has their own name. Until then they have the `name` that was typed, or none once someone
    types another, so that nobody reads what another person typed. Raises ValidationError if their account was closed.
    """
    email = User.objects.normalize_email(email)
    if len(email) > User._meta.get_field("email").max_length:
        raise ValidationError("That email address is too long.", code="email")
    if email.endswith((ERASED, FREED)):  # whoever took one could keep a person from being erased
        raise ValidationError("That address can’t receive emails.", code="email")
    # Found and locked in one query: while we wait for the lock, the address may be freed or changed.
    user, _ = User.objects.select_for_update(no_key=True).get_or_create(
        email=email, defaults={"name": name.strip(), "is_active": False, "password": make_password(None)}
    )
    if user.has_joined and not user.is_active:
        raise ValidationError(
            "This person’s account was closed. Ask support to open it again before you invite them, or to free the "
            "address if it has passed to someone else.",
            code="closed",
        )
    if not user.has_joined and user.name != name.strip():
        user.name = ""
        user.save(update_fields=["name"])
    return user


@transaction.atomic
def withdraw(invitation):
    """Take back `invitation`: its link stops working. Raises ValidationError once it has been accepted."""
    _locked(invitation.user_id)
    invitation.refresh_from_db()
    if invitation.accepted_at:
        raise ValidationError(ALREADY_JOINED)
    Invitation.objects.filter(pk=invitation.pk, withdrawn_at=None).update(withdrawn_at=timezone.now())


@transaction.atomic
def accept(invitation, *, name, password):
    """Let the invited person in and return them. Without a `password` they sign in with their organisation's account.

    Their address counts as verified, for the link came to it or their organisation vouches for it; and every open
    invitation of theirs is used up. Raises ValidationError if the invitation was used, withdrawn or replaced meanwhile,
    or if the address has changed since.
    """
    user = _locked(invitation.user_id)
    invitation = user.invitations.filter(pk=invitation.pk).first()  # erasing the person deletes it
    if not (invitation and invitation.is_open):
        raise ValidationError(NO_LONGER_OPEN)
    user.name, user.is_active, user.joined_at = name, True, timezone.now()
    user.set_password(password)
    user.save()
    EmailAddress.objects.update_or_create(user=user, email=user.email, defaults={"verified": True, "primary": True})
    user.invitations.open().update(accepted_at=user.joined_at)
    return user


@transaction.atomic
def correct_address(user, email):
    """Give `user` another email address that support was told. They are signed out everywhere, and invitations sent to
    the earlier one stop working."""
    user, email = _locked(user.pk), User.objects.normalize_email(email)
    Email.objects.filter(address=user.email, recipient=None).withdraw()
    if email != user.email:
        give_up_address(user, user.email, new=email)
        _withdraw_invitations(user)  # or their reminders would bring a new link to whatever address support typed
    user.email, user.email_changed_at = email, timezone.now()
    user.save(update_fields=["email", "email_changed_at"])
    user.emailaddress_set.all().delete()
    if user.has_joined:
        EmailAddress.objects.create(user=user, email=user.email, verified=True, primary=True)
    sign_out_everywhere(user)


@transaction.atomic
def free_address(email):
    """Take `email` from a person who never joined and is no longer invited to anything, so that whoever reads that
    mailbox can have it. Returns whether it did."""
    user = User.objects.select_for_update(no_key=True).filter(email=email, joined_at=None).first()
    if not user or user.invitations.open() or user.posts.not_ended() or user.grants_received.not_ended():
        return False
    user.email = f"{user.pk}{FREED}"
    user.save(update_fields=["email"])
    return True


@transaction.atomic
def give_up_address(user, address, *, new, session_key=None):
    """Disconnect the organisations' accounts of `user`, unless they have the `new` address instead of `address`.
    The person may have left, and one such as head@ may pass to their successor. If the organisation only renamed it,
    their next sign-in there connects it again.

    Their sessions end, except the one with `session_key`. If such an account was their only second factor, their
    password stops working, or whoever stole it could set up another. Returns whether it does: that ends every session.
    """
    connected = organisations.accounts_of(user)
    kept = [each for each in connected if organisations.has_address(each, new, instead_of=address)]
    accounts = [each for each in user.socialaccount_set.all() if each not in kept]
    if not accounts:
        return False
    was_protected = user.has_usable_password() and organisations.has_second_factor(user)
    for account in accounts:
        account.delete()
    sign_out_everywhere(user, but=session_key)
    if not was_protected or organisations.has_second_factor(user) or user.authenticator_set.exists():
        return False
    user.set_unusable_password()
    user.save(update_fields=["password"])
    return True


@transaction.atomic
def close_account(user, *, by):
    """Close `user`'s account: from the next request on they are signed out everywhere and can't sign in. What they did
    stays. Raises ValidationError for one's own account."""
    if by == user:
        raise ValidationError("You can’t close your own account. Ask someone else in support to do it.")
    user = _locked(user.pk)
    user.is_active = False
    user.save(update_fields=["is_active"])
    _withdraw_invitations(user)
    sign_out_everywhere(user)


@transaction.atomic
def reopen_account(user):
    """Let `user`, whose account was closed, sign in again."""
    user = _locked(user.pk)
    user.is_active, user.reopened_at = True, timezone.now()
    user.save(update_fields=["is_active", "reopened_at"])


@transaction.atomic
def turn_off_two_step(user):
    """Remove every authenticator app, key and recovery code of `user`, who has lost them, and disconnect the accounts
    of organisations, one of which may be a thief's; say whether they had any of these.

    They are signed out everywhere, sign in with their password alone, and set it up again if they need it.
    """
    removed, _ = Authenticator.objects.filter(user=user).delete()
    disconnected, _ = user.socialaccount_set.all().delete()
    sign_out_everywhere(user)
    return bool(removed or disconnected)


@transaction.atomic
def reset(user):
    """Give `user` back an account that someone else has used, and reopen it if it was closed meanwhile. The ways in
    that this person may have set up or copied stop working. What they did in groups stays: the owner gets a list."""
    user = _locked(user.pk)
    had_password = user.has_usable_password()
    user.set_unusable_password()
    user.is_active, user.reset_at = True, timezone.now()
    user.save(update_fields=["password", "is_active", "reset_at"])
    turn_off_two_step(user)
    user.calendar_addresses.all().delete()
    if hasattr(user, "own_calendar"):
        user.own_calendar.delete()
    texts.stop(by=user)
    outbox.choose_summary(user.pk, is_wanted=True)
    since = user.reset_at - HISTORY_AFTER_RESET
    outbox.send(
        "accounts/emails/reset",
        to=[user],
        about=user,
        may_repeat=had_password,
        days=HISTORY_AFTER_RESET.days,
        done=user.history.filter(at__gt=since).select_related("group", "school").order_by("-pk"),
        done_as_support=user.logentry_set.filter(action_time__gt=since),
    )


def sign_out_everywhere(user, *, but=None):
    """End every session of `user`, who may sign in again, `but` the one with that key."""
    for session in UserSession.objects.filter(user=user).exclude(session_key=but):
        session.end()


def _withdraw_invitations(user):
    """Once someone has joined, no link of theirs works anyway, and they are still reminded of the roles on offer."""
    if not user.has_joined:
        user.invitations.filter(withdrawn_at=None).update(withdrawn_at=timezone.now())


def _open_invitation(user, *, purpose, about, until, by):
    """The token of a new invitation of `user`."""
    token, now = secrets.token_urlsafe(TOKEN_BYTES), timezone.now()
    Invitation.objects.create(
        user=user,
        email=user.email,
        invited_by=by,
        purpose=purpose,
        about=label_of(about),
        token_hash=hash_of(token),
        sent_at=now,
        expires_at=min(filter(None, [until, now + settings.INVITATION_LIFETIME])),
    )
    return token


def _locked(pk):
    return User.objects.select_for_update(no_key=True).get(pk=pk)
