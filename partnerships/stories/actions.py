"""Share a story, change it, withdraw it."""

from functools import partial

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history, members
from clusters.models import Group
from clusters.permissions.table import Permission
from common import constraints, editing
from outbox import actions as outbox
from partnerships.stories.models import Story, StoryPicture
from partnerships.support.models import HelpOffer

AGREED_BY_TWO = "Two schools agreed these words, so they can’t be changed. Withdraw the story, then write it again."


@transaction.atomic
def share(story, *, picture=None, shows="", by):
    """Share `story` with the people of its group, and tell them; `picture` and `shows` are as in `add_picture`. Raises
    ValidationError in a closed group."""
    Group.objects.lock_open(story.group)
    if not story.shared_by_id:
        story.shared_by = by
    constraints.save(story)
    _record("shared", story, by=by)
    line = f"{story.shared_by} shared this story with {story.group}"
    outbox.tell(line, to=members.who_is_told(story.group), about=story, by=by)
    if picture:
        add_picture(story, picture, shows=shows, by=by)
    return story


@transaction.atomic
def change(story, *, seen, by):
    """Save what was changed on `story`. Whoever shared it hears of what others change, and alone can make it public.

    Raises common.editing.Overtaken if it was changed after version `seen`, and ValidationError once it is withdrawn, or
    if two schools wrote it together.
    """
    before = editing.claim(story, seen=seen)
    if before.withdrawn_at:
        raise ValidationError("This story is withdrawn, so it can no longer be changed.")
    if hasattr(story, "help"):
        raise ValidationError(AGREED_BY_TWO)
    is_published = story.reach == Story.Reach.PUBLIC and before.reach != story.reach
    if is_published and by != story.shared_by:
        raise ValidationError({"reach": f"Only {story.shared_by}, who shared it with members, can make it public"})
    constraints.save(story)
    outbox.retitle(about=story)
    _record("published" if is_published else "changed", story, by=by)
    if any(getattr(story, name) != getattr(before, name) for name in ("kind", "title", "text", "school_id", "reach")):
        _tell_author(f"{by} changed your story", story, must_act=True, by=by)


@transaction.atomic
def withdraw(story, *, by):
    """Hide `story` from everyone but whoever shared it and those who lead the group."""
    if Story.objects.not_withdrawn().filter(pk=story.pk).update(withdrawn_at=timezone.now()):
        _forget_picture(story)
        HelpOffer.objects.filter(story=story).update(story=None, written_for=None)  # they can write it again
        outbox.withdraw(about=story)
        _record("withdrew", story, by=by)
        _tell_author(f"{by} withdrew your story", story, must_act=True, by=by)


@transaction.atomic
def try_too(story, school, *, has_tried, by):
    """Say that `school` did what `story` tells, or take that back. Raises ValidationError once the story is withdrawn,
    and for the school that it is about."""
    if story.withdrawn_at:
        raise ValidationError("This story is withdrawn.")
    if has_tried and school == story.school:
        raise ValidationError(f"This story is about {school}. Only other schools can say that they tried it too.")
    if story.tried_by.filter(pk=school.pk).exists() == has_tried:
        return  # a second press
    line = f"{school} tried it too"
    if has_tried:
        story.tried_by.add(school)
        _tell_author(line, story, by=by)
    else:
        story.tried_by.remove(school)
        outbox.take_back(line, about=story)


@transaction.atomic
def add_picture(story, picture, *, shows, by):
    """Show `picture`, a documents.pictures.Picture, in `story` in place of any other. By calling this, `by` confirms
    that every child who can be recognised in it may be shown. Raises ValidationError once the story is withdrawn, and
    if only someone else can know that."""
    if refusal := Story.objects.select_for_update().get(pk=story.pk).why_no_picture(by):
        raise ValidationError(refusal)
    _forget_picture(story)
    _record("confirmed the consent for a picture and added it to", story, by=by)
    StoryPicture.store(picture.large, by=by, story=story, small=picture.small, shows=shows)
    return story


@transaction.atomic
def remove_picture(story, *, by):
    """Delete the picture of `story`."""
    if _forget_picture(story):
        _record("removed the picture from", story, by=by)


def _forget_picture(story):
    """Delete the picture of `story` and its files. Returns whether there was one."""
    pictures = StoryPicture.objects.filter(story=story)
    for picture in pictures:
        for file in (picture.file, picture.small):
            transaction.on_commit(partial(file.storage.delete, file.name))
    return pictures.delete()[0] > 0


def _tell_author(line, story, *, must_act=False, by):
    if story.shared_by.has_perm(Permission.PARTNERSHIP_VIEW, story):  # they may have left
        outbox.tell(line, to=[story.shared_by], about=story, must_act=must_act, by=by)


def _record(verb, story, *, by):
    history.record(f"{verb} the story “{story}”", by=by, group=story.group, about=story)
