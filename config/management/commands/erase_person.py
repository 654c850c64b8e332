"""Erase one person who has left. Run it as the owner of the tables."""

from django.core.exceptions import ValidationError
from django.core.management.base import BaseCommand, CommandError

from accounts.models import User
from common.wording import count
from home.personal_data.actions import erase


class Command(BaseCommand):
    help = "Replace a person's name and address everywhere by what they were, and delete what was theirs alone."

    def add_arguments(self, parser):
        parser.add_argument("email")
        parser.add_argument("--apply", action="store_true", help="erase them; without it, only say whose address it is")

    def handle(self, *, email, apply, **options):
        try:
            person = User.objects.get_by_natural_key(email)
        except User.DoesNotExist as missing:
            raise CommandError(f"Nobody here has the address {email}.") from missing
        if not apply:  # an address such as head@ may have passed to someone else
            raise CommandError(f"Nothing was changed. This address belongs to {person}. To erase them, add --apply.")
        try:
            number = erase(person)
        except ValidationError as refusal:
            raise CommandError(refusal.messages[0]) from refusal
        self.stdout.write(f"{count(number, 'place')} changed: it now says “{person.name}”. You can’t undo this.")
        self.stdout.write("Look through uploaded files yourself: the portal changes none of them.")
        self.stdout.write("Their address stays in any payment details. Ask the school or group to change those.")
