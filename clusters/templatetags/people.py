"""Who looks after a group, on any page about it."""

from django import template

from clusters import members
from clusters.permissions.table import Job, Permission

register = template.Library()


@register.inclusion_tag("clusters/people/_who_runs_it.html", takes_context=True)
def who_runs_it(context, group, schools=()):
    """Who runs `group`: for its own people by name, with what they can do about it; for others by their job, with a way
    to write to them. A job at one of `schools` is named before others. Two queries."""
    user = context["request"].user
    posts = list(group.posts.held_or_offered().for_listing())
    jobs = members.main_posts([post.user_id for post in posts], schools)
    organisers = [post for post in posts if post.job == Job.ORGANISER and post.has_holder]
    may_change = {post: post.can_be_ended_by(user) for post in posts}
    return {
        "request": context["request"],
        "group": group,
        "shows_people": user.has_perm(Permission.GROUP_SEE_PEOPLE, group),
        "may_invite": user.has_perm(Permission.GROUP_INVITE_PEOPLE, group),
        "posts": [(post, jobs.get(post.user_id), may_change[post]) for post in posts],
        "organisers": list(dict.fromkeys(str(jobs.get(post.user_id, post.job_name)) for post in organisers)),
        "is_short_of_organisers": len(organisers) < members.ENOUGH_ORGANISERS,
    }


@register.filter
def may_give(user, offer):
    """Whether `user` can invite the person of `offer` again."""
    return members.may_give(user, offer)
