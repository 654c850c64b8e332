"""The administration pages: sign-in is the portal's own."""

from allauth.account.decorators import secure_admin_login
from django.contrib.admin import AdminSite
from django.db.models.base import ModelBase
from django.shortcuts import redirect
from django.utils.decorators import method_decorator

from common.guards import public

# Their rows hold keys and addresses that nobody but their owner may see or set.
OWNERS_ALONE = {"account", "mfa", "socialaccount", "usersessions"}


class PortalAdminSite(AdminSite):
    """Django's administration for support staff."""

    site_header = site_title = "Support"
    index_title = "People and records"

    def register(self, model_or_iterable, admin_class=None, **options):
        """Offer the models, except those that are their owner's alone."""
        models = [model_or_iterable] if isinstance(model_or_iterable, ModelBase) else model_or_iterable
        super().register([each for each in models if each._meta.app_label not in OWNERS_ALONE], admin_class, **options)

    def get_urls(self):
        """Without Django's redirect to the page of any row of any model: a ticket's address is its secret link.
        And without autocomplete, which no form here uses and which fails on a hand-made address."""
        left_out = {"view_on_site", "autocomplete"}
        return [each for each in super().get_urls() if getattr(each, "name", "") not in left_out]

    @method_decorator(public)
    @method_decorator(secure_admin_login)
    def login(self, request, extra_context=None):
        """The portal's own sign-in page."""
        return super().login(request, extra_context)

    def password_change(self, request, extra_context=None):
        """The portal's own page, which limits guesses and emails the owner."""
        return redirect("account_change_password")
