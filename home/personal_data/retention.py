"""How long personal data are kept. `manage.py retention` shows what is due, and applies it each night."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta

from django.db.models import Exists, Max, OuterRef, Q
from django.db.models.functions import Greatest, Least
from django.utils import timezone

from accounts.models import ERASED, User
from clusters.models import Grant, GroupRequest, Post
from common.wording import count
from funding.models import FundingRequest
from funding.requests import removing
from home.personal_data.actions import erase
from outbox.models import Email, Text
from training.models import Place, Ticket


@dataclass(frozen=True)
class Period:
    """Rows of one kind are kept for so many years or days, then `forget` deletes or erases each."""

    what: str
    older_than: Callable
    forget: Callable
    years: int = 0
    days: int = 0

    def __str__(self):
        return f"{self.what}: {self.length}"

    @property
    def length(self):
        return count(self.years, "year") if self.years else count(self.days, "day")

    def due(self, on=None):
        """The rows whose time is over on the day `on` (today)."""
        return self.older_than((on or timezone.now()) - timedelta(days=365 * self.years + self.days))


def _left(moment):
    """People whose last job or right to read ended before `moment`, or who never took up an invitation that was sent
    before it. Whoever may still read a group's papers or accounts stays."""
    # Not `accepted()`: support may open a closed account again.
    has_or_is_offered = Q(accepted_at__isnull=False) | Q(offered_at__gte=moment)
    jobs = Post.objects.not_ended().filter(has_or_is_offered, user=OuterRef("pk"))
    people = User.objects.filter(is_staff=False).exclude(email__endswith=ERASED)
    last_job = Max("posts__ends_on", filter=Q(posts__accepted_at__isnull=False))
    last_offer = Max("posts__offered_at__date", filter=Q(posts__accepted_at=None))
    last_read = Max(Least("grants_received__ends_on", "grants_received__group__closed_at__date"))
    left_on = Greatest(last_job, last_offer, last_read)
    people = people.annotate(has_job=Exists(jobs), left_on=left_on)
    reads = Grant.objects.not_ended().filter(to_person=OuterRef("pk"), group__closed_at=None)
    gone = people.filter(~Exists(reads), has_job=False, joined_at__isnull=False, left_on__lt=moment)
    never_came = (
        people.filter(joined_at=None).annotate(asked_at=Max("invitations__sent_at")).filter(asked_at__lt=moment)
    )
    return User.objects.filter(pk__in=gone.values("pk").union(never_came.values("pk")))


def _with_needs(moment):
    """Tickets that say what someone needs, for events that ended at any time on the day of `moment`, or before."""
    return Ticket.objects.filter(event__session__ends_at__date__lte=timezone.localdate(moment)).exclude(needs="")


def _with_notes(moment):
    """Posts with a note for the next person. At a school it's on the post that ended, in a group on the one offered."""
    old = Q(school__isnull=False, ends_on__lt=moment) | Q(group__isnull=False, offered_at__lt=moment)
    return Post.objects.filter(old).exclude(note="")


PERIODS = [
    Period(
        "Dietary and access needs for events",
        days=1,
        older_than=_with_needs,
        forget=lambda ticket: Ticket.objects.filter(pk=ticket.pk).update(needs=""),
    ),
    Period(
        "Event tickets that nobody confirmed by email",
        days=2,
        older_than=lambda moment: Ticket.objects.filter(confirmed_at=None, asked_at__lt=moment),
        forget=lambda ticket: ticket.delete(),
    ),
    Period(
        "Names and addresses of people who came to an event without an account",
        days=28,
        older_than=lambda moment: Ticket.objects.filter(event__session__ends_at__lt=moment),
        forget=lambda ticket: ticket.delete(),
    ),
    Period(
        "Names of people who came to an event without booking",
        days=28,
        older_than=lambda moment: Place.objects.walked_in().filter(session__ends_at__lt=moment),
        forget=lambda place: Place.objects.filter(pk=place.pk).update(typed_name=""),
    ),
    Period(
        "Emails about events to people without an account",
        days=28,
        older_than=lambda moment: Email.objects.older_than(moment).filter(
            recipient=None, template__startswith="training/"
        ),
        forget=lambda email: email.delete(),
    ),
    Period(
        "What schools wrote about pupils when asking for money",
        years=2,
        older_than=FundingRequest.objects.about_pupils_before,
        forget=removing.forget,
    ),
    Period(
        "Texts that the portal sent",
        days=28,
        older_than=Text.objects.older_than,
        forget=lambda text: text.delete(),
    ),
    Period(
        "Emails that the portal sent",
        years=1,
        older_than=Email.objects.older_than,
        forget=lambda email: email.delete(),
    ),
    Period(
        "Requests for a governor group that were decided",
        years=2,
        older_than=lambda moment: GroupRequest.objects.filter(decided_at__lt=moment),
        forget=lambda request: request.delete(),
    ),
    Period(
        "Requests for a governor group that nobody decided",
        years=2,
        older_than=GroupRequest.objects.forgotten_since,
        forget=lambda request: request.delete(),
    ),
    Period(
        "Handover notes",
        years=2,
        older_than=_with_notes,
        forget=lambda post: Post.objects.filter(pk=post.pk).update(note=""),
    ),
    Period("People who have left, and those who never took up an invitation", years=2, older_than=_left, forget=erase),
]
