"""What follows when someone signs in or out, sets up two-step verification or chooses another password or address."""

from allauth.account.signals import email_changed, login_code_rejected, password_reset, user_logged_in
from allauth.mfa.models import Authenticator
from allauth.mfa.signals import authentication_failed, authenticator_added, authenticator_used
from allauth.socialaccount.signals import social_account_added, social_account_removed
from django.contrib import messages
from django.contrib.auth.signals import user_logged_out
from django.dispatch import receiver
from django.middleware.csrf import rotate_token
from django.utils import timezone

from accounts import actions, attempts, organisations
from accounts.adapter import log_refusal

TWO_STEP_SET_UP = "two_step_set_up"
TWO_STEP_CONFIRMED = "two_step_confirmed"
SIGN_IN_AGAIN = (
    "Your two-step verification came with an organisation’s account that has been disconnected, so your password no "
    "longer works. Please sign in again, with a code by email."
)


@receiver(user_logged_in)
def trust_second_factor_of_organisation(sender, *, request, user, sociallogin=None, **kwargs):
    """Let the session count as having used two-step verification if the person's organisation says that they did."""
    request.session[TWO_STEP_CONFIRMED] = bool(sociallogin) and organisations.has_confirmed_two_steps(sociallogin)


@receiver(user_logged_in)
def connect_first_account(sender, *, request, user, sociallogin=None, **kwargs):
    """Connect the organisation's account with which someone has signed in for the first time. allauth's own setting
    for this would do it before their second step, even if they then fail it."""
    if sociallogin and not sociallogin.account.pk and organisations.is_first_account_of(user, sociallogin):
        sociallogin.connect(request, user)


@receiver(social_account_added)
def trust_second_factor_of_new_account(sender, *, request, sociallogin, **kwargs):
    """Whoever has just used their organisation's second factor to connect an account needn't sign in with it again.

    A session that someone else opened with the password alone ends here."""
    if organisations.has_confirmed_two_steps(sociallogin):
        request.session[TWO_STEP_CONFIRMED] = True
        actions.sign_out_everywhere(sociallogin.user, but=request.session.session_key)


@receiver(user_logged_out)
def refuse_earlier_forms(sender, *, request, **kwargs):
    """Change the CSRF token, so that a form from the browser's history can't be sent again to show what was typed.

    This covers signing out of the admin. See also `accounts.views.sign_out`."""
    rotate_token(request)


@receiver(authenticator_added)
def trust_this_session_alone(sender, *, request, user, authenticator, **kwargs):
    """Let the session in which two-step verification was set up count as having used it, and end the person's others.

    A session that someone else opened with the password alone ends here.
    """
    if authenticator.type == Authenticator.Type.RECOVERY_CODES:
        return
    request.session[TWO_STEP_SET_UP] = True
    actions.sign_out_everywhere(user, but=request.session.session_key)


@receiver(social_account_removed)
def end_other_sessions(sender, *, request, **kwargs):
    """Whoever signed in with the account that was removed may be someone else."""
    actions.sign_out_everywhere(request.user, but=request.session.session_key)


@receiver(authenticator_used)
def count_recovery_codes(sender, *, request, authenticator, **kwargs):
    """Say how many are left. After the last, only the next few minutes allow a change without a second factor."""
    if authenticator.type == Authenticator.Type.RECOVERY_CODES:
        left = len(Authenticator.objects.get(pk=authenticator.pk).wrap().get_unused_codes())  # the one given is stale
        if left:
            said = f"You used a recovery code, and have {left} left. If you’ve lost your phone, set up the new one now"
        else:
            said = "You used your last recovery code. Create new ones now"
        messages.warning(request, f"{said}: go to “Your account”, then “Two-step verification”.")


@receiver(password_reset)
def count_passwords_anew(sender, *, request, user, **kwargs):
    """Let someone who has chosen another password use it at once, however often they tried to remember the old one."""
    attempts.forget(request, "password", user.email)


@receiver(email_changed)
def note_new_address(request, user, from_email_address, to_email_address, **kwargs):
    """Links and calendar entries were signed for the earlier address, so meetings ahead invite the person again."""
    earlier, new = from_email_address and from_email_address.email, to_email_address.email
    if earlier and actions.give_up_address(user, earlier, new=new, session_key=request.session.session_key):
        messages.warning(request, SIGN_IN_AGAIN)
    user.email_changed_at = timezone.now()
    user.save(update_fields=["email_changed_at"])


@receiver(authentication_failed)
def log_wrong_second_step(user, **kwargs):
    """Someone knows the password, so this is the sign of a stolen one."""
    log_refusal(user.email, "for a wrong second step")


@receiver(login_code_rejected)
def log_wrong_code(user, **kwargs):
    """Log whose code from an email was wrong."""
    log_refusal(user.email if user else "", "for a wrong code from an email")
