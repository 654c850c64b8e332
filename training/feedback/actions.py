"""Ask people the day after what they thought of it, and three months later what has changed."""

from django.db import transaction
from django.db.models import Exists, OuterRef
from django.utils import timezone

from clusters.models import Post
from outbox import actions as outbox
from training.feedback.links import link_to_answer
from training.models import Feedback, Place, Session


@transaction.atomic
def ask_how_it_was(session):
    """Ask whoever came to `session`, once."""
    if Session.objects.to_ask_how_it_was().filter(pk=session.pk).update(feedback_asked_at=timezone.now()):
        _ask("how_it_was", session)


@transaction.atomic
def ask_what_changed(session):
    """Ask them again, once. Whoever has no account is forgotten by then."""
    if Session.objects.to_ask_what_changed().filter(pk=session.pk).update(change_asked_at=timezone.now()):
        _ask("what_changed", session)


def answer(place, **said):
    """Keep what whoever had `place` says; a later answer takes the place of an earlier one."""
    Feedback.objects.update_or_create(place=place, defaults=said)


def _ask(template, session):
    """Those who are recorded as attended; where nobody is, everyone who had a place. Not those who have left."""
    places = session.places.held().select_related("person", "ticket__user", "course")
    attended = places.attended()
    if hasattr(session, "event"):  # recording a walk-in doesn't mean that those who booked were checked in
        attended = attended.exclude(person=None, ticket=None, asked_by__isnull=False)
    came = attended or places.exclude(attendance=Place.Attendance.ABSENT)
    posts = Post.objects.accepted().filter(user=OuterRef("person"))
    has_left = Exists(posts) & ~Exists(posts.not_ended())
    for place in came.exclude(has_left):
        if to := [place.person] if place.person else place.guest_email:
            outbox.send(
                f"training/feedback/emails/{template}",
                to=to,
                about=place.course,
                once=f"{template} {session.pk}",
                course=place.course,
                link=link_to_answer(place),
            )
