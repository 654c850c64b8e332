"""People and invitations, for support staff. No password is shown or set here."""

import re

from allauth.account.adapter import get_adapter
from django import forms
from django.contrib import admin, messages
from django.contrib.auth.admin import GroupAdmin
from django.contrib.auth.models import Group
from django.core.exceptions import NON_FIELD_ERRORS, ValidationError

from accounts import actions
from accounts.models import ERASED, Invitation, User
from common.admin import ReadOnlyAdmin, SupportAdmin
from common.editing import SharedForm
from outbox.actions import wants_summary


class UserForm(SharedForm, forms.ModelForm):
    """A page that was left open must not bring back an address or a right that has been taken away since."""

    opened = forms.CharField(required=False, widget=forms.HiddenInput)  # the admin shows only declared fields

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        if "name" in self.fields:  # not for support staff who may only look
            self.fields["name"].required = self.instance.has_joined

    def full_clean(self):
        """The admin can't ask which of two values to keep, so such a page is refused until it is opened again."""
        sent = self.data
        super().full_clean()
        if self.both_changed:
            self.data = sent
            del self.errors[NON_FIELD_ERRORS]
            self.add_error(None, "Someone else changed this while you had it open. Open this page again.")


@admin.register(User)
class UserAdmin(SupportAdmin):
    """A person: support corrects name and address, and closes and reopens accounts."""

    list_display = ["email", "name", "id", "joined_at", "is_active", "is_staff", "is_superuser"]
    list_filter = ["is_active", "is_staff", "is_superuser"]
    search_fields = ["email", "name"]
    search_help_text = "Part of a name or an address, or the number of a person in the log"
    form = UserForm
    fields = [
        "email",
        "name",
        "joined_at",
        "last_login",
        "is_active",
        "gets_summary",
        "is_staff",
        "is_superuser",
        "groups",
        "opened",
    ]
    filter_horizontal = ["groups"]
    readonly_fields = ["joined_at", "last_login", "is_active", "gets_summary"]
    actions = ["close_accounts", "reopen_accounts", "sign_out_everywhere", "turn_off_two_step", "reset_accounts"]

    def get_queryset(self, request):
        """Only a superuser sees support staff: whoever changes their address can take over their rights."""
        people = super().get_queryset(request)
        return people if request.user.is_superuser else people.not_support_staff()

    def get_search_results(self, request, queryset, search_term):
        """A number alone means that person, not everyone who has it in their address."""
        if number := re.fullmatch(r"[0-9]{1,18}", search_term.strip()):
            return queryset.filter(pk=number[0]), False
        return super().get_search_results(request, queryset, search_term)

    @admin.display(boolean=True, description="Gets the daily summary")
    def gets_summary(self, user):
        """People can stop it themselves."""
        return user.is_active and wants_summary(user)

    def has_add_permission(self, request):
        """People come by invitation."""
        return False

    def has_delete_permission(self, request, obj=None):
        """What people did stays; their accounts are closed."""
        return False

    def get_readonly_fields(self, request, obj=None):
        """Only a superuser makes others support staff or superusers."""
        reserved = [] if request.user.is_superuser else ["is_staff", "is_superuser", "groups"]
        return [*self.readonly_fields, *reserved]

    def save_model(self, request, obj, form, change):
        """Save the corrections; another address is taken on the word of support, and the earlier one is told."""
        if "email" in form.changed_data:
            actions.correct_address(obj, obj.email)
            obj.refresh_from_db(fields=["email_changed_at", "password"])
            if obj.has_joined:
                earlier = form.initial["email"]
                said = {"from_email": earlier, "to_email": obj.email, "name": obj.name}
                get_adapter(request).send_notification_mail("account/email/email_corrected", obj, said, email=earlier)
                self._warn_of_invitations(request, obj, earlier)
            elif not obj.email.endswith(".invalid"):
                advice = "Nothing goes to the new address until whoever invited them presses “Invite again”. Ask them."
                self.message_user(request, advice, messages.WARNING)
        super().save_model(request, obj, form, change)

    def _warn_of_invitations(self, request, user, earlier):
        """An invitation that was meant for their successor at the `earlier` address stays with this account."""
        for post in user.posts.offered().for_guard():
            warning = (
                f"{post.offered_by} has invited this account to be {post.title}, as “{post.holder}”. "
                f"If that was meant for whoever gets {earlier} now, ask them to withdraw it and invite them again."
            )
            self.message_user(request, warning, messages.WARNING)
        for grant in user.grants_received.not_ended().for_listing():
            warning = (
                f"{grant.granted_by} has let this account read {grant.subject}, as “{grant.reader}”. "
                f"If that was meant for whoever gets {earlier} now, ask them to stop it and give it again."
            )
            self.message_user(request, warning, messages.WARNING)

    @admin.action(description="Close the accounts", permissions=["change"])
    def close_accounts(self, request, chosen):
        """Close each chosen account."""
        for user in chosen:
            try:
                actions.close_account(user, by=request.user)
            except ValidationError as refusal:
                self.message_user(request, refusal.messages[0], messages.ERROR)
            else:
                self.log_change(request, user, "Closed the account")
                self.message_user(request, f"The account of {user} is closed.")

    @admin.action(description="Open the accounts again", permissions=["change"])
    def reopen_accounts(self, request, chosen):
        """Reopen each chosen account that was closed, unless its person was erased."""
        for user in self._with_accounts(request, chosen):
            actions.reopen_account(user)
            self.log_change(request, user, "Opened the account again")
            self.message_user(request, f"The account of {user} is open.")

    @admin.action(description="Sign out everywhere (lost computer)", permissions=["change"])
    def sign_out_everywhere(self, request, chosen):
        """End the sessions of each chosen person."""
        for user in chosen:
            actions.sign_out_everywhere(user)
            self.log_change(request, user, "Signed out everywhere")
            self.message_user(request, f"{user} is signed out everywhere.")

    @admin.action(description="Turn off two-step verification (lost phone or key)", permissions=["change"])
    def turn_off_two_step(self, request, chosen):
        """Let each chosen person set up another, and tell them."""
        for user in chosen:
            if actions.turn_off_two_step(user):
                get_adapter(request).send_notification_mail("mfa/email/two_step_reset", user)
            self.log_change(request, user, "Turned off two-step verification")
            self.message_user(request, f"Two-step verification is off for {user}.")

    @admin.action(description="Reset the accounts (used by someone else)", permissions=["change"])
    def reset_accounts(self, request, chosen):
        """Reset each chosen account, unless its person was erased."""
        for user in self._with_accounts(request, chosen):
            actions.reset(user)
            self.log_change(request, user, "Reset the account")
            done = f"{user} can now only sign in with the address {user.email}."
            self.message_user(request, f"{done} If that isn’t theirs, correct it and do this again.")

    def _with_accounts(self, request, chosen):
        """Those of `chosen` who joined and weren't erased. Support reads why nothing is done for the others."""
        users = list(chosen.who_joined_once().exclude(email__endswith=ERASED))
        for user in chosen:
            if user not in users:
                why = "was erased" if user.email.endswith(ERASED) else "hasn’t joined, and can only be invited again"
                self.message_user(request, f"Nothing was changed: {user} {why}.", messages.WARNING)
        return users


@admin.register(Invitation)
class InvitationAdmin(ReadOnlyAdmin):
    """An invitation, to look at and to withdraw."""

    list_display = ["email", "purpose", "invited_by", "sent_at", "expires_at", "accepted_at", "withdrawn_at"]
    search_fields = ["email", "purpose"]
    exclude = ["token_hash"]
    actions = ["withdraw"]

    def has_withdraw_permission(self, request):
        """Those who may close accounts."""
        return request.user.has_perm("accounts.change_user")

    @admin.action(description="Withdraw the invitations", permissions=["withdraw"])
    def withdraw(self, request, chosen):
        """Withdraw each chosen invitation that is open."""
        for invitation in chosen.open():
            try:
                actions.withdraw(invitation)
            except ValidationError as refusal:
                self.message_user(request, f"{invitation}: {refusal.messages[0]}", messages.WARNING)


admin.site.unregister(Group)


@admin.register(Group)
class SupportGroupAdmin(GroupAdmin):
    """Django's groups, which say what support staff may do."""

    def has_change_permission(self, request, obj=None):
        """Only superusers: anyone else could give their own group every right."""
        return request.user.is_superuser

    has_add_permission = has_delete_permission = has_change_permission
