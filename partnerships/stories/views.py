"""Pages of stories."""

from functools import wraps

from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.http import require_POST

from clusters import members
from clusters.models import Group
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.guards import not_found, public
from common.pages import HAS_CHANGED, checksum, form_page, press
from common.pagination import newest_first
from documents.views import download
from partnerships.stories import actions
from partnerships.stories.forms import NewStoryForm, PictureForm, StoryForm
from partnerships.stories.models import Story, StoryPicture


@requires(Permission.PARTNERSHIP_VIEW, on=Group, may_see=Permission.PARTNERSHIP_VIEW)
def stories(request, group):
    """The stories of a group, the newest first."""
    context = {"group": group, "stories": newest_first(group.stories.not_withdrawn().for_listing(), request)}
    return render(request, "partnerships/stories/list.html", context)


def for_readers(view):
    """Call `view` with the story that the address names. Nobody learns without signing in whether there is one that
    only members may read; a withdrawn one is only for those who could withdraw it."""

    @public
    @wraps(view)
    def guarded(request, pk):
        story, user = Story.objects.find(pk), request.user
        if story and (
            story.is_public
            or user.has_perm(Permission.STORY_WITHDRAW, story)
            or (user.has_perm(Permission.PARTNERSHIP_VIEW, story) and not story.withdrawn_at)
        ):
            return view(request, story)
        return not_found(request)

    return guarded


@for_readers
def story(request, story):
    user = request.user
    is_member = user.has_perm(Permission.PARTNERSHIP_VIEW, story)
    tried = list(story.tried_by.all()) if is_member else []  # they told the group, not the public
    own = members.schools_spoken_for(user, story.group) if is_member and not story.withdrawn_at else []
    context = {
        "story": story,
        "may_change": is_member and user.has_perm(Permission.STORY_CHANGE, story),
        "may_withdraw": user.has_perm(Permission.STORY_WITHDRAW, story),
        "is_member": is_member,
        "tried": tried,
        "own": [(school, school in tried) for school in own if school != story.school],
    }
    return render(request, "partnerships/stories/detail.html", context)


@for_readers
def picture(request, story):
    """The picture of a story as it stands on its page."""
    return download(get_object_or_404(StoryPicture, story=story))


@for_readers
def small_picture(request, story):
    """The same for lists."""
    picture = get_object_or_404(StoryPicture, story=story)
    return download(picture, picture.small)


@requires(Permission.AUDIT_ANSWER, on=Story)
@require_POST
def try_story(request, story):
    """Say that one's school tried it too, or take it back."""
    own = members.schools_spoken_for(request.user, story.group)
    school = next((school for school in own if str(school.pk) == request.POST.get("school")), None)
    if school:
        press(request, lambda: actions.try_too(story, school, has_tried="tried" in request.POST, by=request.user))
    return redirect(story)


@requires(Permission.STORY_SHARE, on=Group, may_see=Permission.PARTNERSHIP_VIEW)
def share_story(request, group):
    story = Story(group=group, shared_by=request.user)
    schools = members.member_schools_of(request.user, group)

    def share(form):
        return actions.share(
            form.instance, picture=form.cleaned_data["picture"], shows=form.cleaned_data["shows"], by=request.user
        )

    return form_page(
        request,
        NewStoryForm(request.POST or None, request.FILES or None, instance=story, schools=schools),
        share,
        title="Share a story",
        lead="What did you do, what changed, and what would you do again?",
        told=members.who_is_told(group),
        in_summary=True,
        button="Share it",
        done="Your story is shared.",
        adds="a story",
        back=reverse("partnerships:stories", args=[group.slug]),
        back_name="Stories",
    )


@requires(Permission.STORY_CHANGE, on=Story)
def change_story(request, story):
    is_own, picture = story.shared_by == request.user, getattr(story, "picture", None)
    may_publish = is_own and picture and not story.is_public
    return form_page(
        request,
        StoryForm(request.POST or None, instance=story, schools=members.member_schools_of(request.user, story.group)),
        lambda form: actions.change(form.instance, seen=form.seen, by=request.user),
        title="Change your story" if is_own else "Change the story",
        lead="Nobody gets an email." if is_own else "We’ll tell whoever shared it, unless they’ve left.",
        warnings=[f"If you make it public, anyone can see its picture: {picture.shows}"] if may_publish else [],
        # Its author can make it public, and must know what others wrote into it or added meanwhile.
        shows=(checksum(story.version, picture and picture.pk), HAS_CHANGED) if is_own else None,
        refusal=actions.AGREED_BY_TWO if hasattr(story, "help") else "",
        back=story,
    )


@requires(Permission.STORY_WITHDRAW, on=Story, may_see=Permission.STORY_WITHDRAW)
def withdraw_story(request, story):
    """The school that a story is about can withdraw it even after it has left the group."""
    return form_page(
        request,
        None,
        lambda _: actions.withdraw(story, by=request.user),
        title=f"Withdraw “{story}”?",
        happens=[
            "Only the person who shared it and the leaders of its school and the group can still read it",
            *(["Its picture is deleted"] if hasattr(story, "picture") else []),
            "You can’t put it back, but you can share it again",
            "Nobody gets an email"
            if story.shared_by == request.user
            else "We’ll tell whoever shared it, unless they’ve left",
        ],
        button="Withdraw it",
        stops=True,
        done=f"“{story}” is withdrawn.",
        back=reverse("partnerships:stories", args=[story.group.slug]),
        may_go_back=request.user.has_perm(Permission.PARTNERSHIP_VIEW, story),
        back_name="Stories",
    )


@requires(Permission.STORY_CHANGE, on=Story)
def add_picture(request, story):
    """Add a picture to one's own story, in place of any other."""

    def add(form):
        return actions.add_picture(story, form.cleaned_data["picture"], shows=form.instance.shows, by=request.user)

    return form_page(
        request,
        PictureForm(request.POST or None, request.FILES or None),
        add,
        title=f"Add a picture to “{story}”",
        lead="The portal makes it smaller, and leaves out where and when it was taken.",
        happens=[
            "The story is public, so anyone can see the picture"
            if story.is_public
            else "Anyone who can read the story will see it",
            *(["It replaces the picture that the story has now"] if hasattr(story, "picture") else []),
            "You or the group’s organisers can remove it",
        ],
        button="Add it",
        refusal=story.why_no_picture(request.user),
        done="The picture has been added.",
        back=story,
    )


@requires(Permission.STORY_WITHDRAW, on=Story, may_see=Permission.STORY_WITHDRAW)
def remove_picture(request, story):
    return form_page(
        request,
        None,
        lambda _: actions.remove_picture(story, by=request.user),
        title=f"Remove the picture from “{story}”?",
        happens=["The portal deletes it at once", "Nobody gets an email"],
        button="Remove it",
        stops=True,
        done="The picture has been deleted.",
        back=story,
    )
