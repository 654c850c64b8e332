"""Schools × governor groups for officers: who represents each school, how often it comes, what they were trained in."""

from django.shortcuts import render

from clusters.models import LocalAuthority
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates
from common.exports import csv_response
from common.pagination import page_of
from home.governors.forms import GovernorGroupsForm
from meetings.governors import places
from training.qualifications.taken import taken_by

HEADER = [
    *("Group", "School", "URN", "Post", "Type", "Person", "Joined", "Term runs out on"),
    *("Meetings the school attended this year", "The school last attended", "Training", "Needs attention"),
    "Resigned or removed",
]


@requires(Permission.AREA_RUN, on=LocalAuthority)
def governor_groups(request, authority):
    """What needs attention first."""
    form = GovernorGroupsForm(request.GET, groups=places.groups_of(authority))
    page = page_of(places.places(authority, **form.chosen), request)
    context = {"authority": authority, "form": form, "page": page, "places": _with_training(page)}
    return render(request, "home/governors/list.html", context)


@requires(Permission.AREA_RUN, on=LocalAuthority)
def governor_groups_csv(request, authority):
    """The same, all of it, as a file: a row for each representative and each vacancy."""
    form = GovernorGroupsForm(request.GET, groups=places.groups_of(authority))
    rows = _with_training(places.places(authority, **form.chosen))
    return csv_response(f"governor-groups-{authority.code}", HEADER, _cells(rows))


def _with_training(memberships):
    """[(place, [(post, what its person was trained in)])] of `memberships`. An invitation alone shows nothing."""
    found = places.with_people(memberships)
    taken = taken_by({post.user_id for place in found for post in place.posts if post.accepted_at})
    return [(place, [(post, taken.get(post.user_id, [])) for post in place.posts]) for place in found]


def _cells(rows):
    for place, posts in rows:
        begins = [str(place.group), str(place.school), place.school.number]
        last = dates.short_day(place.last_came_at) if place.last_came_at else ""
        needs = ", ".join(text for text, _ in place.needs)
        for post, taken in posts:
            joined = "Yes" if post.accepted_at else "Invited"
            until = dates.short_day(post.last_day) if post.ends_on else ""
            person = [post.job_name, post.get_category_display(), post.holder, joined, until]
            yield [*begins, *person, place.attendance, last, "; ".join(taken), needs, "Yes" if post.notice_at else ""]
        if not posts:
            yield [*begins, "", "", "Vacant", "", "", place.attendance, last, "", needs, ""]
