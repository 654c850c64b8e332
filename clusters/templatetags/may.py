"""The button's half of the permission table: `{% may "meetings.cancel" meeting as may_cancel %}`."""

from django import template

from clusters import members
from clusters.models import Post
from clusters.permissions.roles import may_anywhere, roles_of
from clusters.permissions.table import Job, Role
from clusters.schools import models as schools
from common.wording import count

register = template.Library()


@register.simple_tag(takes_context=True)
def may(context, permission, row):
    """Whether the person who reads this page has `permission` on `row`."""
    return context["request"].user.has_perm(permission, row)


@register.simple_tag(takes_context=True, name="may_anywhere")
def reader_may_anywhere(context, permission):
    """Whether the person who reads this page has `permission` on any place at all."""
    user = context["request"].user
    return user.is_authenticated and may_anywhere(user, permission)


@register.simple_tag(takes_context=True)
def seat_to_fill(context, group, school):
    """The job to which the reader can invite someone, so that `school` is represented in `group`; else empty."""
    return members.seat_to_fill(context["request"].user, group, school)


@register.filter
def own_posts(user):
    """What the person does at schools, in groups and at councils, or has agreed to do from a later day."""
    return (
        Post.objects.not_ended()
        .not_called_off()
        .accepted()
        .filter(user=user)
        .select_related("school", "group", "authority")
        .order_by("pk")
    )


@register.filter
def posts_to_come(user):
    return [post for post in own_posts(user) if post.is_to_come]


@register.filter
def has_officer_tabs(user):
    """Whether `user` is an officer with no school of their own. Anyone at a school needs its costs and sharing."""
    roles = roles_of(user)
    return roles.anywhere({Role.OFFICER}) and not roles.schools


@register.filter
def workplace(user):
    """ "Moss Bank", or "2 schools" for who works at several; for an officer without one, the job."""
    if has_officer_tabs(user):
        return Job.OFFICER.label
    names = list(roles_of(user).schools.values())
    return names[0] if len(names) == 1 else count(len(names), "school") if names else ""


@register.filter
def in_number(schools_and_partners):
    """ "16 schools", or "17 members" where some are partners."""
    return schools.in_number(schools_and_partners)
