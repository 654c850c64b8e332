"""Asking for a governor group, for anyone; and what the officers do with what was asked."""

from django.shortcuts import get_object_or_404, redirect, render
from django.utils.html import format_html
from django.views.decorators.cache import never_cache

from accounts import attempts
from clusters import actions as groups
from clusters import members
from clusters.models import Group, GroupRequest, LocalAuthority
from clusters.permissions.guard import requires
from clusters.permissions.table import GOVERNORS, Permission, Profile
from clusters.requests import actions
from clusters.requests.forms import DeclineForm, EstablishForm, MessageForm, RequestForm
from common.guards import public
from common.pages import form_page
from common.pagination import page_of
from common.wording import count, listed


@public
@never_cache
def request_group(request, slug):
    """Ask for a governor group for a cluster, without learning who will read it."""
    related = ("authority", "governor_group")
    cluster = get_object_or_404(Group.objects.clusters().active().select_related(*related), slug=slug)
    user = request.user

    def ask(form):
        asked = form.instance
        attempts.refuse_too_many(request, "ask_group", f"{cluster.pk}:{asked.email}")
        kept = actions.ask(asked, by=user if user.is_authenticated else None)
        return kept if user.is_authenticated else cluster

    refusal = ""
    if group := getattr(cluster, "governor_group", None):
        has = '{} already has a governor group: <a href="{}">{}</a>.'
        if group.is_closed:
            has = '{} has a governor group that is closed: <a href="{}">{}</a>. A governance officer can reopen it.'
        refusal = format_html(has, cluster, group.get_absolute_url(), group)
    return form_page(
        request,
        RequestForm(request.POST or None, instance=GroupRequest(cluster=cluster), user=user),
        ask,
        title=f"Ask for a governor group for {cluster}",
        lead="In a governor group, governors and clerks of the cluster’s schools meet. Anyone can ask for one.",
        happens=[
            "You get an email to confirm your request",
            f"The governance officers of {cluster.authority} read it. They may ask you something",
            "They set up the group and invite representatives, or tell you why not",
        ],
        button="Send the request",
        refusal=refusal,
        done="Your request is on its way. If you don’t get an email in a few minutes, check your junk mail.",
        back=cluster,
    )


@requires(Permission.AREA_RUN, on=LocalAuthority)
def requests(request, authority):
    """Every request of the area, those that wait first."""
    page = page_of(GroupRequest.objects.of_authority(authority).for_listing(), request)
    return render(request, "clusters/requests/requests.html", {"authority": authority, "page": page})


@requires(Permission.REQUEST_VIEW, on=GroupRequest)
def request_(request, asked):
    """One request: what was asked, what was said about it, and how it was decided."""

    def write(form):
        actions.say(asked, form.cleaned_data["text"], by=request.user)
        return asked

    decides = request.user.has_perm(Permission.REQUEST_DECIDE, asked)
    other = asked.name if decides else "the governance officers"
    done, council = f"Your message goes to {other} by email.", asked.cluster.authority
    if not (decides or members.officers_of(council).exists()):
        done = f"Your message is saved. There’s nobody at {council} to read it at the moment."
    return form_page(
        request,
        MessageForm(request.POST or None),
        write,
        title=f"A governor group for {asked.cluster}?",
        about="clusters/requests/_request.html",
        button=f"Write to {other}",
        kind="secondary" if decides else "primary",
        refusal=asked.outcome,
        done=done,
        back=asked.cluster,
        asked=asked,
        messages_so_far=asked.messages.select_related("author", "request"),
    )


@requires(Permission.REQUEST_DECIDE, on=GroupRequest)
def decline_request(request, asked):
    """Decline, with the reason that the asker reads."""
    return form_page(
        request,
        DeclineForm(request.POST or None),
        lambda form: actions.decline(asked, **form.cleaned_data, by=request.user),
        title=f"Decline {asked.name}’s request",
        happens=[
            f"{asked.name} gets an email with your reason, and can ask again later",
            f"The history of {asked.cluster} says that you declined, but not why",
        ],
        button="Decline the request",
        stops=True,
        refusal=asked.outcome,
        done=f"You’ve declined the request. We’re telling {asked.name} why.",
        back=asked,
    )


@requires(Permission.REQUEST_DECIDE, on=GroupRequest)
def establish_request(request, asked):
    """Make the governor group that was asked for; its representatives come next."""
    cluster = asked.cluster
    group = Group(
        kind=Group.Kind.GOVERNORS,
        authority=cluster.authority,
        matched_cluster=cluster,
        seats=GOVERNORS,
        profile=Profile.FORUM,
        state=Group.State.ESTABLISHED,
        name=f"{cluster.name.removesuffix(' cluster')} governors",
    )

    def establish(form):
        groups.establish(form.instance, with_schools=True, asked=asked, by=request.user)
        return redirect(form.instance)

    councils = list(members.member_schools(cluster).not_closed().values_list("authority", flat=True))
    schools = count(len(councils), "school")
    asked_first = ". Schools of other councils are invited first" if set(councils) - {cluster.authority_id} else ""
    return form_page(
        request,
        EstablishForm(request.POST or None, instance=group),
        establish,
        title="Set up a governor group",
        happens=[
            f"The group is matched to {cluster} and has the same {schools}, from today{asked_first}",
            "Your council’s schools that are already due to join or leave the cluster do the same here",
            f"{listed([each.name for each in cluster.requests.waiting()] or ['Nobody'])} asked for it and will be told",
            "Next you invite representatives, school by school, or their head teachers do. Nobody is invited now",
        ],
        told=members.who_is_told(cluster),
        in_summary=True,
        button="Set up the group",
        refusal=asked.outcome,
        done="The governor group is set up. Invite representatives of its schools next.",
        back=asked,
    )
