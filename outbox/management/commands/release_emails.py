"""Let a restored portal send emails: `manage.py release_emails --sent-until "2027-01-14 12:00"`."""

from datetime import datetime

from django.core.management.base import BaseCommand, CommandError

from common.dates import LONDON
from common.wording import count
from outbox import actions
from outbox.models import Email, Hold


class Command(BaseCommand):
    """Whoever releases them says until when the original portal has sent emails, so that nobody gets one twice."""

    help = "Let emails go out again after a backup was restored."

    def add_arguments(self, parser):
        which = parser.add_mutually_exclusive_group(required=True)
        which.add_argument("--all", action="store_true", help="send everything that waits")
        which.add_argument(
            "--sent-until", type=datetime.fromisoformat, help="drop what was queued before this moment (London’s time)"
        )

    def handle(self, *, sent_until, **options):
        if not Hold.objects.exists():
            raise CommandError("Emails aren’t on hold.")
        dropped = actions.release(sent_until=sent_until and sent_until.replace(tzinfo=sent_until.tzinfo or LONDON))
        waiting = count(Email.objects.due().count(), "email")
        self.stdout.write(f"{waiting} will go out now. {count(dropped, 'email')} won’t: the original has sent them.")
