"""The Celery application and the scheduled tasks, which beat starts at intervals; each only looks for what is due."""

import os

from celery import Celery
from celery.schedules import crontab

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "config.settings")
# A worker must start while the database is away, so it skips Django's checks. `migrate` runs them.
os.environ.setdefault("CELERY_SKIP_CHECKS", "true")

app = Celery("portal")
app.config_from_object("django.conf:settings", namespace="CELERY")
app.autodiscover_tasks()
app.conf.beat_schedule = {
    # At night, and in UTC: where clocks change, a crontab skips the repeated hour in October.
    "config-reconcile": {"task": "config.tasks.reconcile", "schedule": crontab(hour=3, minute=0)},
    "config-closures": {"task": "config.tasks.end_roles_after_closures", "schedule": 21600},
    "config-reorganise": {"task": "config.tasks.reorganise", "schedule": 60},
    "accounts-sessions": {"task": "accounts.tasks.forget_ended_sessions", "schedule": 21600},
    "clusters-closed": {"task": "clusters.tasks.empty_closed_schools", "schedule": 3600},
    "clusters-interests": {"task": "clusters.tasks.ask_for_interests", "schedule": 3600},
    "clusters-invited": {"task": "clusters.tasks.remind_invited", "schedule": 3600},
    "clusters-leavers": {"task": "clusters.tasks.relink_news_of_leavers", "schedule": 3600},
    "clusters-namesakes": {"task": "clusters.tasks.tell_namesakes_apart", "schedule": 300},
    "clusters-plans": {"task": "clusters.tasks.tell_of_missed_reorganisations", "schedule": 3600},
    "clusters-register": {"task": "clusters.tasks.sweep", "schedule": 60},
    "clusters-register-fetched": {"task": "clusters.tasks.read_fetched", "schedule": 60},
    "clusters-register-update": {"task": "clusters.tasks.update_register", "schedule": 21600},
    "clusters-terms": {"task": "clusters.tasks.tell_of_terms", "schedule": 3600},
    "common-worker": {"task": "common.tasks.worker_is_here", "schedule": 60},
    "funding-panels": {"task": "funding.tasks.tell_panels", "schedule": 3600},
    "funding-reviews": {"task": "funding.tasks.ask_for_reviews", "schedule": 3600},
    # Other calls of `deliver` expire after 15 seconds. This one lasts, so that emails leave while workers are busy.
    "outbox-deliver": {"task": "outbox.delivery.deliver", "schedule": 15, "options": {"expires": 60}},
    "outbox-texts": {"task": "outbox.texts.delivery.deliver_texts", "schedule": 15},
    "outbox-summaries": {"task": "outbox.tasks.summaries", "schedule": 300},
    "partnerships-audits": {"task": "partnerships.tasks.remind_and_close_audits", "schedule": 600},
    "ledger-late": {"task": "ledger.tasks.remind_of_late_payments", "schedule": 3600},
    "ledger-late-funds": {"task": "ledger.tasks.remind_of_late_funds", "schedule": 3600},
    "ledger-newcomers": {"task": "ledger.tasks.ask_newcomers", "schedule": 3600},
    "ledger-shares": {"task": "ledger.tasks.remind_of_shares", "schedule": 3600},
    "meetings-closed-hosts": {"task": "meetings.tasks.warn_of_closed_hosts", "schedule": 3600},
    "meetings-newcomers": {"task": "meetings.tasks.invite_newcomers", "schedule": 3600},
    "meetings-polls": {"task": "meetings.tasks.follow_polls", "schedule": 600},
    "meetings-replies": {"task": "meetings.tasks.take_replies", "schedule": 60},
    "meetings-papers": {"task": "meetings.tasks.read_papers", "schedule": 60},
    "meetings-remind": {"task": "meetings.tasks.remind", "schedule": 60},
    "resources-charges": {"task": "resources.tasks.charge_for_the_month", "schedule": 3600},
    "resources-closed-schools": {"task": "resources.tasks.withdraw_from_closed_schools", "schedule": 3600},
    "resources-former-groups": {"task": "resources.tasks.withdraw_from_former_groups", "schedule": 3600},
    "resources-contract-invoices": {"task": "resources.tasks.invoice_contracts", "schedule": 3600},
    "resources-cover": {"task": "resources.tasks.widen_cover", "schedule": 300},
    "resources-contracts": {"task": "resources.tasks.remind_of_contracts", "schedule": 3600},
    "resources-qualifications": {"task": "resources.tasks.warn_of_unqualified_cover", "schedule": 3600},
    "resources-closures": {"task": "resources.tasks.warn_of_closures", "schedule": 3600},
    "resources-leavers": {"task": "resources.tasks.withdraw_cover_of_leavers", "schedule": 3600},
    "resources-papers": {"task": "resources.tasks.remind_of_papers", "schedule": 3600},
    "resources-staff": {"task": "resources.tasks.charge_for_shared_staff", "schedule": 3600},
    "training-clear-places": {"task": "training.tasks.clear_places", "schedule": 3600},
    "training-newcomers": {"task": "training.tasks.ask_newcomers", "schedule": 3600},
    "training-remind": {"task": "training.tasks.remind", "schedule": 600},
    "training-renewals": {"task": "training.tasks.remind_of_renewals", "schedule": 600},
    "training-how-it-was": {"task": "training.tasks.ask_how_it_was", "schedule": 600},
    "training-what-changed": {"task": "training.tasks.ask_what_changed", "schedule": 600},
}
