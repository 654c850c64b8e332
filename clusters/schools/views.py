"""The page of a school, its history and its name; finding a school."""

from django.shortcuts import get_object_or_404, render

from clusters import members
from clusters.interests.models import DECLARE
from clusters.models import Group, HistoryLine, School, Succession
from clusters.people.emails import with_bad_address
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission, job_rank
from clusters.schools import actions
from clusters.schools.forms import FindForm, NameForm
from common.guards import public
from common.pages import form_page
from common.pagination import newest_first, page_of

FOUND_AT_A_TIME = 10
MOST_FOUND = 100
"""Hundreds of schools are called St Mary’s, and nobody pages through them."""


@public
def school(request, pk):
    """What the register says of a school, and its groups; for its own people also its posts. Partners have such a page
    too."""
    school = get_object_or_404(School.objects.select_related("authority"), pk=pk)
    memberships = list(school.memberships.with_groups())
    groups = [each for each in memberships if not each.is_over and not each.group.closed_at]
    groups.sort(key=lambda each: each.group.kind != Group.Kind.CLUSTER)  # what most people have come to find
    context = {
        "school": school,
        "groups": groups,
        "links": Succession.objects.not_dismissed().about(school),
        "shows_people": request.user.has_perm(Permission.POST_VIEW, school),
    }
    if context["shows_people"]:
        context["posts"] = posts = _posts_at(school)
        own = [post for post in posts if post.user == request.user and post.is_held]
        context["is_own"], context["is_governor"] = bool(own), any(post.has_term for post in own)
        context["declares"] = any(post.job in DECLARE for post in own)
        context["is_without_head"] = members.is_without_head(posts)
    if request.user.has_perm(Permission.SCHOOL_SEE_HISTORY, school):
        context["past"] = [each for each in memberships if each not in groups and each.ends_on != each.starts_on]
        context["may_see_history"] = True
    return render(request, "clusters/schools/school.html", context)


@requires(Permission.POST_VIEW, on=School)
def people(request, school):
    """Who has which role at the school and until when, with what the reader can do about each."""
    posts = [(post, post.can_be_ended_by(request.user)) for post in _posts_at(school)]
    bad_address = with_bad_address([post for post, may_change in posts if may_change])
    context = {"school": school, "posts": posts, "bad_address": bad_address}
    return render(request, "clusters/schools/people.html", context)


def _posts_at(school):
    return sorted(school.posts.not_ended().by_name(), key=lambda post: job_rank(post.job))


@requires(Permission.SCHOOL_SEE_HISTORY, on=School)
def school_history(request, school):
    """Everything that happened at the school, the newest first."""
    lines = newest_first(HistoryLine.objects.of_school(school), request)
    return render(request, "clusters/history.html", {"place": school, "lines": lines})


@requires(Permission.SCHOOL_EDIT, on=School)
def rename_school(request, school):
    """Correct the name by which people know the school. The register's own name stays beside it."""
    source = "It was added as" if school.is_partner else "The register calls this school"
    return form_page(
        request,
        NameForm(request.POST or None, instance=school),
        lambda form: actions.rename(form.instance, seen=form.seen, by=request.user),
        title="Correct the name",
        lead=f"{source} {school.name}. If people know it by another name, enter that one.",
        done=lambda _: f"It’s now shown as {school}.",
        back=school,
    )


@public
def find(request):
    """A box to type in, and below it the schools that fit."""
    form = FindForm(request.GET if "q" in request.GET else None)
    context = {"form": form, "page": None}
    if form.is_valid():
        ids = list(School.objects.search(form.cleaned_data["q"]).values_list("pk", flat=True)[: MOST_FOUND + 1])
        page = page_of(ids[:MOST_FOUND], request, FOUND_AT_A_TIME)
        schools = School.objects.select_related("authority").with_clusters().with_successors().in_bulk(page.object_list)
        page.object_list = [schools[pk] for pk in page.object_list]
        context |= {"page": page, "has_more": len(ids) > MOST_FOUND}
    return render(request, "clusters/schools/find.html", context)
