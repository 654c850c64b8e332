"""Every address of the portal, by app."""

from django.conf import settings
from django.contrib import admin
from django.urls import include, path, re_path

from accounts.views import (
    back_from_organisation,
    download_codes,
    email,
    second_step,
    set_up_app,
    sign_in_at_organisation,
    sign_in_code,
    sign_out,
    sign_out_at_organisation,
)
from common import components
from config import monitoring, views

handler403 = "config.views.forbidden"
handler500 = "config.faults.server_error"

urlpatterns = [
    path("robots.txt", views.robots, name="robots"),
    path("sitemap.xml", views.sitemap, name="sitemap"),
    path("preview.png", views.preview, name="preview"),
    path("council.css", views.council_colours, name="council_colours"),
    path("healthz", views.healthz, name="healthz"),
    path("readyz", views.readyz, name="readyz"),
    path("metrics", monitoring.metrics, name="metrics"),
    path("", include("home.urls")),
    path("account/email/", email, name="account_email"),
    path("account/login/code/confirm/", sign_in_code, name="account_confirm_login_code"),
    path("account/2fa/authenticate/", second_step, name="mfa_authenticate"),
    path("account/2fa/totp/activate/", set_up_app, name="mfa_activate_totp"),
    path("account/2fa/recovery-codes/download/", download_codes, name="mfa_download_recovery_codes"),
    path("account/logout/", sign_out, name="account_logout"),
    path("account/oidc/<provider_id>/login/", sign_in_at_organisation, name="openid_connect_login"),
    path("account/oidc/<provider_id>/login/callback/", back_from_organisation, name="openid_connect_callback"),
    re_path(r"^account/oidc/(?P<provider_id>[^/]+)/logout/", sign_out_at_organisation, name="openid_connect_logout"),
    path("account/", include("allauth.urls")),
    path("account/", include("accounts.urls")),
    path("emails/", include("outbox.urls")),
    path("", include("clusters.urls")),
    path("", include("documents.urls")),
    path("", include("ledger.urls")),
    path("", include("partnerships.urls")),
    path("", include("resources.urls")),
    path("", include("meetings.urls")),
    path("", include("training.urls")),
    path("", include("funding.urls")),
    path("admin/", admin.site.urls),
]

if settings.DEBUG:
    urlpatterns += [
        path("components/", components.page),
        path("inbox/", include("devtools.inbox.urls")),
        path("v2/", include("devtools.inbox.notify")),
    ]
