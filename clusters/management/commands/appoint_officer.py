"""Make the first officer of an authority: `manage.py appoint_officer EMAIL CODE --name "Governance officer"`. Officers
appoint further ones on the portal's pages."""

import re

from django.core.exceptions import ValidationError
from django.core.management.base import BaseCommand, CommandError
from django.core.validators import validate_email
from django.db import transaction
from django.urls import reverse

from accounts import actions as accounts
from accounts.models import User
from clusters.models import LocalAuthority, Post
from clusters.people import actions as posts
from clusters.permissions.table import Job
from common.links import absolute
from common.wording import listed


class Command(BaseCommand):
    """The email goes out as always; its link is printed too, for an installation that can't send emails yet.

    Run again for someone who has not accepted, it prints a new link.
    """

    help = "Appoint a governance officer of an authority and print the link of the invitation."

    def add_arguments(self, parser):
        parser.add_argument("email")
        parser.add_argument("code", help="the authority's three digits, such as 350")
        parser.add_argument("--name", required=True, help="the person's full name")
        parser.add_argument("--authority", help="the authority's name, where no register file has been brought in yet")
        parser.add_argument("--nation", choices=LocalAuthority.Nation.values, help="where it is, if not in England")

    @transaction.atomic
    def handle(self, *, email, code, name, authority, nation, **options):
        try:
            validate_email(email)
            authority = self._authority(code, authority)
            offered = Post.objects.offered().filter(authority=authority, job=Job.OFFICER)
            waiting = offered.filter(user__email=User.objects.normalize_email(email)).first()
            post = posts.renew(waiting) if waiting else posts.offer(authority, job=Job.OFFICER, email=email, name=name)
        except ValidationError as refusal:
            raise CommandError(" ".join(refusal.messages)) from refusal
        if nation:
            authority.nation = nation
            authority.save(update_fields=["nation"])
        user, token = accounts.invite(post.user.email, name, purpose=post.title, about=post, by=None)
        page = reverse("clusters:open_invitation", kwargs={"token": token}) if token else post.answer_url
        others = Post.objects.current().accepted().filter(authority=post.authority, job=Job.OFFICER).for_listing()
        if names := [f"{each.user} (invited by {each.offered_by or 'this command'})" for each in others]:
            self.stdout.write(f"{post.authority} has governance officers already: {listed(names)}.")
        if addresses := [each.user.email for each in offered.exclude(pk=post.pk).select_related("user")]:
            officers = absolute(reverse("clusters:officers", args=[authority.code]))
            withdraw = f"If that’s a mistake, an officer or a superuser should withdraw it at {officers}"
            self.stdout.write(f"An invitation has also gone to {listed(addresses)}. {withdraw}")
        self.stdout.write(f"{user.email} is invited to be {post.title}, and can accept here:\n{absolute(page)}")

    def _authority(self, code, name):
        if not re.fullmatch("[0-9]{3}", code):
            raise CommandError(f"“{code}” is not the code of an authority: that is three digits, such as 350.")
        found = LocalAuthority.objects.filter(code=code).first()
        if not found and not name:
            raise CommandError(
                f"There is no authority {code} yet. Bring in a register file first, or give its name with --authority."
            )
        if found and name and found.name.casefold() != name.casefold():
            raise CommandError(f"{code} is the code of {found}. Choose another code, or leave out --authority.")
        return found or LocalAuthority.objects.create(code=code, name=name)
