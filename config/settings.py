"""The portal's settings. What differs between installations comes from the environment: see .env.example."""

import tomllib
from datetime import timedelta
from email.utils import formataddr, parseaddr
from pathlib import Path

import environ
from django.conf import global_settings
from django.core.exceptions import ImproperlyConfigured
from django.utils.csp import CSP
from django_guid.integrations import CeleryIntegration
from redis.backoff import NoBackoff
from redis.retry import Retry

from config.colours import readable
from config.logs import to_console

BASE_DIR = Path(__file__).resolve().parent.parent
env = environ.Env()
VERSION = tomllib.loads((BASE_DIR / "pyproject.toml").read_text())["project"]["version"]

DEBUG = env.bool("DEBUG", default=False)
SECRET_KEY = env.str("SECRET_KEY")
SECRET_KEY_FALLBACKS = env.list("SECRET_KEY_FALLBACKS", default=[])

PORTAL_NAME = env.str("PORTAL_NAME", default="School clusters")
# Whose portal it is: a name, three colours (for bars, for the foot of a page, for pale surfaces), whom people can ask.
COUNCIL = {
    "name": env.str("COUNCIL_NAME", default=""),
    "colours": readable(env.list("COUNCIL_COLOURS", default=[])),
    "contact": env.str("COUNCIL_CONTACT", default=""),
}
# The days on which the accessibility statement was prepared and last reviewed.
ACCESSIBILITY_DATES = env.list("ACCESSIBILITY_DATES", default=[])
PORTAL_URL = env.str("PORTAL_URL", default="http://localhost:8000").rstrip("/")
ALLOWED_HOSTS = env.list("ALLOWED_HOSTS", default=[])
CSRF_TRUSTED_ORIGINS = [PORTAL_URL]
# A shared invoice sends four fields for each school, and a course a certificate for each person.
DATA_UPLOAD_MAX_NUMBER_FIELDS, DATA_UPLOAD_MAX_NUMBER_FILES = 5000, 300
FILE_UPLOAD_HANDLERS = ["config.uploads.ReadLittleUnlessSignedIn", *global_settings.FILE_UPLOAD_HANDLERS]

INSTALLED_APPS = [
    "config",
    "funding",
    "training",
    "meetings",
    "resources",
    "partnerships",
    "ledger",
    "documents",
    "clusters",
    "accounts",
    "outbox",
    "common",
    "config.apps.PortalAdminConfig",
    "django.contrib.auth",
    "django.contrib.contenttypes",
    "django.contrib.humanize",
    "django.contrib.messages",
    "django.contrib.postgres",
    "django.contrib.sessions",
    "django.contrib.sitemaps",
    "django.contrib.staticfiles",
    "django.forms",
    "allauth",
    "allauth.account",
    "allauth.mfa",
    "allauth.socialaccount",
    "allauth.socialaccount.providers.openid_connect",
    "allauth.usersessions",
    "crispy_forms",
    "django_guid",
    "django_htmx",
]
if DEBUG:
    INSTALLED_APPS.append("devtools")  # manage.py demo

MIDDLEWARE = [
    "config.middleware.AnswerMachines",
    "config.middleware.IgnoreCharset",
    "django_guid.middleware.guid_middleware",
    "config.monitoring.CountRequests",
    "django.middleware.security.SecurityMiddleware",
    "whitenoise.middleware.WhiteNoiseMiddleware",
    "django.middleware.csp.ContentSecurityPolicyMiddleware",
    "django.contrib.sessions.middleware.SessionMiddleware",
    "django.middleware.common.CommonMiddleware",
    "django.middleware.csrf.CsrfViewMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
    "config.middleware.KeepPrivate",
    "config.middleware.AskToSignIn",
    "django.contrib.messages.middleware.MessageMiddleware",
    "django.middleware.clickjacking.XFrameOptionsMiddleware",
    "allauth.account.middleware.AccountMiddleware",
    "clusters.permissions.two_step.RequireTwoStepVerification",
    "accounts.middleware.CacheAwayMiddleware",
    "accounts.middleware.ForgetUnconfirmedForms",
    "django_htmx.middleware.HtmxMiddleware",
    "config.middleware.NotFoundPageInDebug",
]

ROOT_URLCONF = "config.urls"
WSGI_APPLICATION = "config.wsgi.application"

TEMPLATES = [
    {
        "BACKEND": "django.template.backends.django.DjangoTemplates",
        "DIRS": [BASE_DIR / "templates"],
        "APP_DIRS": True,
        "OPTIONS": {
            "context_processors": [
                "django.template.context_processors.request",
                "django.contrib.auth.context_processors.auth",
                "django.contrib.messages.context_processors.messages",
                "config.context.portal",
            ],
            "builtins": ["common.templatetags.kit", "common.templatetags.portal", "clusters.templatetags.may"],
        },
    },
    {
        "NAME": "emails",
        "BACKEND": "django.template.backends.django.DjangoTemplates",
        "DIRS": [BASE_DIR / "templates"],
        "OPTIONS": {
            "loaders": [("django.template.loaders.cached.Loader", ["outbox.rendering.Loader"])],
            "builtins": ["common.templatetags.portal", "outbox.rendering"],
        },
    },
]
FORM_RENDERER = "common.renderer.GovukRenderer"
CRISPY_ALLOWED_TEMPLATE_PACKS = ["govuk"]
CRISPY_TEMPLATE_PACK = "govuk"
URLIZE_ASSUME_HTTPS = True

# --- the database, the broker and the cache -------------------------------------------------------

DATABASES = {"default": env.db("DATABASE_URL")}
# Opening a connection takes longer than most queries, so each is used for an hour.
DATABASES["default"].update(CONN_MAX_AGE=3600, CONN_HEALTH_CHECKS=True)
# A cursor on the server asks twice more for every list of options, and pgbouncer would lose it.
DATABASES["default"]["DISABLE_SERVER_SIDE_CURSORS"] = True
# A machine that is gone is noticed within half a minute, and one that doesn't take a connection within five seconds.
DATABASES["default"].setdefault("OPTIONS", {}).update(
    connect_timeout=5, keepalives_idle=10, keepalives_interval=5, keepalives_count=3, tcp_user_timeout=30_000
)
if DATABASES["default"]["ENGINE"] != "django.db.backends.postgresql":
    raise ImproperlyConfigured("DATABASE_URL must name a PostgreSQL database: the portal's rules live in it.")

REDIS_URL = env.str("REDIS_URL")
# A cache that is away is found out at once, never waited for.
CACHE = {
    "LOCATION": REDIS_URL,
    "KEY_PREFIX": "portal",
    "OPTIONS": {"retry": Retry(NoBackoff(), 0), "socket_connect_timeout": 1, "socket_timeout": 1},
}
CACHES = {
    "default": {"BACKEND": "django.core.cache.backends.redis.RedisCache", **CACHE},
    "sessions": {"BACKEND": "accounts.sessions.ForgivingCache", **CACHE},
    "template_fragments": {"BACKEND": "accounts.sessions.ForgivingCache", **CACHE},
    "forms": {"BACKEND": "accounts.sessions.ForgivingCache", **CACHE},
    "notices": {"BACKEND": "accounts.sessions.ForgivingCache", **CACHE},
    # Menus and other parts of base.html that change only with a release: each process draws them once.
    "frame": {"BACKEND": "django.core.cache.backends.locmem.LocMemCache", "OPTIONS": {"MAX_ENTRIES": 1000}},
}

CELERY_BROKER_URL = REDIS_URL.replace("unix://", "redis+socket://", 1)
# A worker and beat look for a broker that is away until it is back, however long that takes.
CELERY_BROKER_CONNECTION_RETRY_ON_STARTUP = True
CELERY_BROKER_CONNECTION_MAX_RETRIES = None
# A line on which nothing comes back for so many seconds is dead, even if nobody hung up.
CELERY_BROKER_TRANSPORT_OPTIONS = {
    "socket_connect_timeout": 5,
    "max_retries": 0,  # nobody who books a meeting waits until a broker that is away is back
    "socket_timeout": 5,
    "health_check_interval": 5,
    "socket_keepalive": not REDIS_URL.startswith("unix://"),
    "visibility_timeout": 3600,
    "unacked_restore_interval": 2,
    "unacked_restore_throttle": 1,
}
# A request that only hurries an email along must never wait for a broker that is away.
CELERY_TASK_PUBLISH_RETRY = False
CELERY_TASK_IGNORE_RESULT = True
CELERY_TASK_ACKS_LATE = True
CELERY_TASK_REJECT_ON_WORKER_LOST = True
CELERY_TASK_TIME_LIMIT = 1800
CELERY_WORKER_PREFETCH_MULTIPLIER = 1
# Asked to leave by SIGQUIT, a worker gives what it is doing these seconds and hands the rest back to the broker.
CELERY_WORKER_SOFT_SHUTDOWN_TIMEOUT = 20
# Beat runs in UTC: a crontab where clocks change skips the repeated hour in October.
CELERY_TIMEZONE = "UTC"

# Where the school register is published, with YYYYMMDD for the day. Without it officers upload the file.
REGISTER_URL = env.str("REGISTER_URL", default="")

# --- files -----------------------------------------------------------------------------------------

STATIC_URL = "/static/"
STATIC_ROOT = BASE_DIR / "build" / "collected"
# The council's own moor.svg and icon.svg come before the portal's.
STATICFILES_DIRS = [*env.list("COUNCIL_DRAWINGS", default=[]), BASE_DIR / "build" / "static"]
# Several machines share a bucket instead of MEDIA_ROOT. boto3 finds it by the AWS_… variables of the environment.
MEDIA_BUCKET = env.str("MEDIA_BUCKET", default="")
MEDIA_ROOT = env.path("MEDIA_ROOT", default=str(BASE_DIR / ".local" / "media"))
# ClamAV's socket. Without one, uploads are checked for what they are and hold, but not for known viruses.
CLAMAV_SOCKET = env.str("CLAMAV_SOCKET", default="")
STORAGES = {
    "default": {"BACKEND": "common.bucket.Bucket", "OPTIONS": {"bucket_name": MEDIA_BUCKET}}
    if MEDIA_BUCKET
    else {"BACKEND": "common.storage.Folder"},
    "staticfiles": {
        "BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"
        if DEBUG
        else "whitenoise.storage.CompressedManifestStaticFilesStorage"
    },
}
WHITENOISE_USE_FINDERS = DEBUG

# --- language and time -----------------------------------------------------------------------------

LANGUAGE_CODE = "en-gb"
TIME_ZONE = "Europe/London"
# One language, and no time spent on every page looking for words in another.
USE_I18N = False
USE_TZ = True

# --- emails ----------------------------------------------------------------------------------------

DEFAULT_FROM_EMAIL = env.str("DEFAULT_FROM_EMAIL", default=formataddr((PORTAL_NAME, "portal@localhost")))
# A name with a full stop, such as St. Helens, needs quotation marks.
SERVER_EMAIL = DEFAULT_FROM_EMAIL = formataddr(parseaddr(DEFAULT_FROM_EMAIL))
INBOX_FOLDER = BASE_DIR / ".local" / "inbox"
# How django-anymail sends through a provider's own interface, if EMAIL_BACKEND names it. What a provider can't take,
# such as an invitation's calendar beside the text, is left out: it's attached as a file too.
ANYMAIL = {"IGNORE_UNSUPPORTED_FEATURES": True, **env.dict("ANYMAIL", default={})}
if "EMAIL_BACKEND" in env.ENVIRON:
    mailer = {"BACKEND": env.str("EMAIL_BACKEND")}
elif "EMAIL_URL" in env.ENVIRON or not DEBUG:
    mail_server = env.email("EMAIL_URL", default="smtp://localhost:25")
    wants_token = mail_server["EMAIL_HOST_USER"] and not mail_server["EMAIL_HOST_PASSWORD"]
    mailer = {
        "BACKEND": "outbox.oauth.EmailBackend" if wants_token else mail_server["EMAIL_BACKEND"],
        "OPTIONS": {
            "host": mail_server["EMAIL_HOST"],
            "port": mail_server["EMAIL_PORT"],
            "username": mail_server["EMAIL_HOST_USER"],
            "password": mail_server["EMAIL_HOST_PASSWORD"],
            "use_tls": mail_server.get("EMAIL_USE_TLS"),
            "use_ssl": mail_server.get("EMAIL_USE_SSL"),
            "timeout": 20,
        },
    }
else:
    mailer = {"BACKEND": "devtools.inbox.InboxBackend"}
MAILERS = {"default": mailer}
# Where a token comes from that replaces a password in EMAIL_URL or REPLY_MAILBOX_URL, and what is sent there.
MAIL_OAUTH_URL = env.str("MAIL_OAUTH_URL", default="")
MAIL_OAUTH_FORM = env.str("MAIL_OAUTH_FORM", default="")
# A worker that is not heard of for so long has died, and its emails are sent again.
OUTBOX_LEASE = timedelta(seconds=env.int("OUTBOX_LEASE_SECONDS", default=300))

# GOV.UK Notify's key and template, where the council sends texts through it.
NOTIFY_KEY = env.str("NOTIFY_KEY", default="")
NOTIFY_TEMPLATE = env.str("NOTIFY_TEMPLATE", default="")
NOTIFY_URL = env.str("NOTIFY_URL", default="https://api.notifications.service.gov.uk")

# Where calendar programs send what people answer to invitations, and how to read it. Without an address, invitations
# don't ask for replies.
REPLY_ADDRESS = env.str("REPLY_ADDRESS", default="")
REPLY_MAILBOX_URL = env.str("REPLY_MAILBOX_URL", default="")

# --- people ----------------------------------------------------------------------------------------

AUTH_USER_MODEL = "accounts.User"
AUTHENTICATION_BACKENDS = [
    "allauth.account.auth_backends.AuthenticationBackend",
    "clusters.permissions.backend.TableBackend",
]
PASSWORD_HASHERS = [
    "accounts.hashers.OwaspArgon2",
    "django.contrib.auth.hashers.PBKDF2PasswordHasher",
]
AUTH_PASSWORD_VALIDATORS = [
    {
        "NAME": "django.contrib.auth.password_validation.UserAttributeSimilarityValidator",
        "OPTIONS": {"user_attributes": ["name", "email"]},
    },
    {"NAME": "django.contrib.auth.password_validation.MinimumLengthValidator", "OPTIONS": {"min_length": 12}},
    {"NAME": "accounts.validators.StolenPasswordValidator"},
]
LOGIN_URL = "account_login"
LOGIN_REDIRECT_URL = "home"
ACCOUNT_LOGOUT_REDIRECT_URL = "home"

ACCOUNT_ADAPTER = "accounts.adapter.AccountAdapter"
ACCOUNT_LOGIN_METHODS = {"email"}
ACCOUNT_USER_MODEL_USERNAME_FIELD = None
ACCOUNT_SIGNUP_FIELDS = ["email*", "password1*"]
ACCOUNT_EMAIL_VERIFICATION = "mandatory"
ACCOUNT_EMAIL_VERIFICATION_BY_CODE_ENABLED = True
ACCOUNT_LOGIN_BY_CODE_ENABLED = True
ACCOUNT_LOGIN_BY_CODE_SUPPORTS_RESEND = True
ACCOUNT_EMAIL_VERIFICATION_SUPPORTS_RESEND = True
ACCOUNT_PREVENT_ENUMERATION = True
ACCOUNT_EMAIL_UNKNOWN_ACCOUNTS = False
ACCOUNT_SESSION_REMEMBER = False
ACCOUNT_CHANGE_EMAIL = True
ACCOUNT_EMAIL_NOTIFICATIONS = True
ACCOUNT_EMAIL_SUBJECT_PREFIX = ""
ACCOUNT_LOGIN_BY_CODE_TIMEOUT = 10 * 60
PASSWORD_RESET_TIMEOUT = 24 * 60 * 60
ACCOUNT_REAUTHENTICATION_REQUIRED = True
ACCOUNT_FORMS = {
    "request_login_code": "accounts.forms.CodeForm",
    "reset_password": "accounts.forms.ResetForm",
    "confirm_email_verification_code": "accounts.forms.NewAddressCodeForm",
}
# All schools of a council may sign in from one address at nine o'clock: addresses have room, accounts have little.
ACCOUNT_RATE_LIMITS = {
    "login": None,  # nginx counts these; here, people from one address would wait for each other's counting
    "request_login_code": "3000/m/ip",
    "reset_password": "3000/m/ip",
    "reset_password_from_key": "3000/m/ip",
    # Wrong passwords, and emails with a code or a link to sign in with; the key is the person and who tries to be them.
    "password": "10/10m/key",
    "email": "10/10m/key",
    "change_password": "10/10m/user",
    "reauthenticate": "10/10m/user",
    # Wrong codes of the second step, of whoever knows the password; the key is the person.
    "login_failed": "5/5m/key",
    # Messages to the organisers of a group; the key is the group, the address that was typed and where from.
    "contact": "30/h/ip,3/h/key",
    # Messages to everyone in a group; the key is the group and the writer.
    "write_to_all": "5/h/key",
    # Requests for a governor group; the key is the cluster, the address that was typed and where from.
    "ask_group": "30/h/ip,3/h/key",
    # Places at an event for people without an account; the key is the event, the address and where from. All schools of
    # a council may book from one connection.
    "book_event": "1000/h/ip,3/h/key",
}
MFA_ADAPTER = "accounts.adapter.TwoStepAdapter"
MFA_FORMS = {"activate_totp": "accounts.forms.ActivateAppForm", "add_webauthn": "accounts.forms.AddKeyForm"}
MFA_RATE_LIMITS = {"webauthn_login": "3000/m/ip"}
MFA_SUPPORTED_TYPES = ["totp", "webauthn", "recovery_codes"]
MFA_PASSKEY_LOGIN_ENABLED = True
MFA_TOTP_ISSUER = PORTAL_NAME
# The code before and the one after count too: the clocks of phones are not exact.
MFA_TOTP_TOLERANCE = 1
SOCIALACCOUNT_ADAPTER = "accounts.adapter.SocialAccountAdapter"
SOCIALACCOUNT_FORMS = {"disconnect": "accounts.forms.DisconnectForm"}
# Organisations whose accounts people sign in with, through OpenID Connect. deploy/sign-in.md explains the settings.
ORGANISATIONS = [
    {
        "provider_id": name.lower(),
        "name": env.str(f"OIDC_{name}_NAME"),
        "client_id": env.str(f"OIDC_{name}_CLIENT_ID"),
        "secret": env.str(f"OIDC_{name}_CLIENT_SECRET"),
        "settings": {
            "server_url": env.str(f"OIDC_{name}_URL"),
            "oauth_pkce_enabled": True,
            "two_steps": env.str(f"OIDC_{name}_TWO_STEPS", default="amr=mfa"),
            "domains": [domain.strip() for domain in env.list(f"OIDC_{name}_DOMAINS", default=[])],
        },
    }
    for name in (each.strip().upper() for each in env.list("OIDC", default=[]))
]
SOCIALACCOUNT_PROVIDERS = {"openid_connect": {"APPS": ORGANISATIONS}}
ALLAUTH_TRUSTED_PROXY_COUNT = env.int("TRUSTED_PROXY_COUNT", default=0)
# Two-step verification for officers and whoever manages money. The demo turns this off, and a banner says so.
REQUIRE_SECOND_FACTOR = env.bool("REQUIRE_SECOND_FACTOR", default=True)
# Whoever hasn't joined gets a new link after one week and after three.
INVITATION_LIFETIME = timedelta(days=14)

SESSION_ENGINE = "accounts.sessions"
SESSION_CACHE_ALIAS = "sessions"
# Seconds without a page; what someone was typing is shown to them when they send it.
SESSION_COOKIE_AGE = 60 * 60
# WCAG 2.2.1 allows a limit that can't be extended only above 20 hours; NIST SP 800-63B-4 advises 24 at most.
LONGEST_SESSION = timedelta(hours=24)
SESSION_EXPIRE_AT_BROWSER_CLOSE = True

# --- security --------------------------------------------------------------------------------------

HTTPS = PORTAL_URL.startswith("https://")
SECURE_SSL_REDIRECT = HTTPS
SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https") if ALLAUTH_TRUSTED_PROXY_COUNT else None
SECURE_HSTS_SECONDS = 31_536_000 if HTTPS else 0
SECURE_HSTS_INCLUDE_SUBDOMAINS = HTTPS
SECURE_HSTS_PRELOAD = HTTPS
SECURE_REFERRER_POLICY = "same-origin"
SESSION_COOKIE_SECURE = CSRF_COOKIE_SECURE = HTTPS
SESSION_COOKIE_NAME = "__Host-session" if HTTPS else "session"
CSRF_COOKIE_NAME = "__Host-csrf" if HTTPS else "csrf"
MESSAGE_COOKIE_NAME = "__Host-messages" if HTTPS else "messages"
MESSAGE_STORAGE = "common.messages.Messages"
BROWSER_COOKIE_NAME = "__Host-browser" if HTTPS else "browser"
CSRF_COOKIE_HTTPONLY = True
CSRF_FAILURE_VIEW = "config.views.csrf_failure"
X_FRAME_OPTIONS = "DENY"
SECURE_CSP = {
    "default-src": [CSP.SELF],
    "object-src": [CSP.NONE],
    "base-uri": [CSP.NONE],
    "frame-ancestors": [CSP.NONE],
    "form-action": [CSP.SELF],
}

# --- monitoring ------------------------------------------------------------------------------------

# What Prometheus sends to read /metrics. Without it there is no such page.
METRICS_TOKEN = env.str("METRICS_TOKEN", default="")
# Each request has an id, which nginx may give it. The tasks that it starts have the same.
DJANGO_GUID = {"GUID_HEADER_NAME": "X-Request-ID", "INTEGRATIONS": [CeleryIntegration(use_django_logging=True)]}
LOGGING = to_console("line" if DEBUG else "json", level=env.str("LOG_LEVEL", default="INFO"))
