"""Take one email to the address for replies: `manage.py take_reply < EMAIL`, for the pipe of a mail server."""

import sys

from django.core.management.base import BaseCommand, CommandError
from django.db import DatabaseError

from common.separate import StoppedError
from meetings.calendars import replies

TRY_AGAIN = 75
"""By this exit status, EX_TEMPFAIL, a mail server knows to keep the email and bring it later."""


class Command(BaseCommand):
    help = "Keep what the email on standard input answers to an invitation. Any other email is ignored."

    def handle(self, **options):
        try:
            replies.take(sys.stdin.buffer.read(replies.LARGEST + 1))
        except DatabaseError as error:
            raise CommandError("The database is away.", returncode=TRY_AGAIN) from error
        except StoppedError as error:
            raise CommandError("No email can be read now.", returncode=TRY_AGAIN) from error
