"""An officer's area: in numbers, its groups, and where something is missing."""

from datetime import timedelta

from django.http import Http404
from django.shortcuts import redirect, render
from django.utils import timezone

from clusters import members
from clusters.models import Group, LocalAuthority, Post, School, Succession
from clusters.people.emails import lost_invitations
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from clusters.schools.models import NAME_COLUMNS
from common.guards import signed_in
from common.pagination import page_of

# Two weeks leave room for an answer across a half-term holiday; longer, and a group would be without its organiser.
UNANSWERED_AFTER = timedelta(days=14)


@signed_in
def areas(request):
    """The area of the officer's authority; for an officer of several, the choice."""
    authorities = list(LocalAuthority.objects.where(request.user, may=Permission.AREA_RUN))
    if not authorities:
        raise Http404
    if len(authorities) == 1:
        return redirect("clusters:area", code=authorities[0].code)
    return render(request, "clusters/area/areas.html", {"authorities": authorities})


@requires(Permission.AREA_RUN, on=LocalAuthority)
def area(request, authority):
    """The whole area on one page; long lists show their beginning and have a page of their own."""
    schools = School.objects.of_authority(authority).only(*NAME_COLUMNS, "register_number", "phase", "postcode")
    groups = list(Group.objects.active().of_authority(authority).with_organisers().with_size())
    for group in groups:
        group.joined_organisers = sum(post.is_held and post.has_holder for post in group.organisers)
    context = {
        "authority": authority,
        "open_schools": schools.still_open().count(),
        "without_head": list(schools.without_head()),
        "without_cluster": list(schools.without_cluster()),
        "page": page_of(groups, request),
        "clusters": [group for group in groups if group.is_cluster],
        "short_of_organisers": [group for group in groups if group.joined_organisers < members.ENOUGH_ORGANISERS],
        "unanswered": Post.objects.unanswered_in_groups_of(authority, timezone.now() - UNANSWERED_AFTER),
        "parts_to_come": list(authority.parts.announced()),
        "successions": Succession.objects.of_authority(authority).undecided().with_something_to_move().count(),
    }
    return render(request, "clusters/area/area.html", context)


@requires(Permission.AREA_RUN, on=LocalAuthority)
def without_head(request, authority):
    """Every school that has no head teacher on record."""
    page = page_of(School.objects.of_authority(authority).without_head(), request)
    heads = [*school.heads for school in page]
    lost = lost_invitations(heads)
    for head in heads:
        head.lost_email = lost.get(head)
    return render(request, "clusters/area/without_head.html", {"authority": authority, "page": page})


@requires(Permission.AREA_RUN, on=LocalAuthority)
def without_cluster(request, authority):
    """Every school that is in no cluster."""
    page = page_of(School.objects.of_authority(authority).without_cluster(), request)
    clusters = Group.objects.active().of_authority(authority).clusters().order_by("name", "pk")
    context = {"authority": authority, "page": page, "clusters": clusters}
    return render(request, "clusters/area/without_cluster.html", context)
