"""Pages of a group's supply and specialist staff."""

from django.shortcuts import render
from django.urls import reverse

from clusters.models import Group
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates
from common.pages import form_page
from common.pagination import page_of
from resources.models import SupplyPerson, Work
from resources.schools import own_schools
from resources.supply import actions
from resources.supply.forms import AskForm, DaysForm


@requires(Permission.COVER_ASK, on=Group)
def supply(request, group):
    """Whom the schools of a group can ask, for those who look for someone; `?work=` narrows it to one kind of work."""
    people, work = SupplyPerson.objects.of_group(group), request.GET.get("work")
    context = {
        "group": group,
        "picks": [("Everyone", "?", work not in Work.values)]
        + [(each.label, f"?work={each}", work == each) for each in Work],
        "page": page_of(people.agreed().who_do(work), request),
        "asked": people.asked_by_schools(own_schools(request.user, group)),
    }
    return render(request, "resources/supply/list.html", context)


@requires(Permission.COVER_OFFER, on=Group)
def ask_supply_person(request, group):
    """Ask someone of one's own school to be on the list."""
    return form_page(
        request,
        AskForm(request.POST or None, instance=SupplyPerson(group=group), schools=own_schools(request.user, group)),
        lambda form: actions.ask(form.instance, by=request.user) and None,
        title="Add someone to the list",
        lead=f"Head teachers and business managers in {group} can then ask for them.",
        happens=["The person gets an email, and is on the list once they agree", "They can leave it at any time"],
        button="Ask them",
        refusal=group.why_closed,
        done="We’re asking them.",
        back=reverse("resources:supply", args=[group.slug]),
        back_name="Supply and specialist staff",
    )


@requires(Permission.SUPPLY_ANSWER, on=SupplyPerson)
def supply_person(request, entry):
    """Agree to be on the list, change what it says of oneself, or leave it."""
    group = entry.group
    if not SupplyPerson.objects.of_group(group).contains(entry):
        return _no_longer_listed(request, entry)
    return form_page(
        request,
        DaysForm(request.POST or None, instance=entry),
        lambda form: actions.agree(entry, **form.cleaned_data, by=request.user),
        title=f"You’re on the list of {group}" if entry.agreed_at else f"Can you help other schools in {group}?",
        lead="" if entry.agreed_at else f"{entry.asked_by} would like to put you on the list of supply staff.",
        happens=[
            f"Head teachers and business managers in {group} see your name, email address, days and what you can do",
            f"They also see that {entry.school} checked your DBS certificate on {dates.day(entry.checked_on)}",
            "You can always say no, and leave the list here at any time",
        ],
        button="Save" if entry.agreed_at else "Put me on the list",
        instead=(
            "Take me off the list" if entry.agreed_at else "No, thank you",
            lambda _: actions.remove(entry, by=request.user),
            "You aren’t on the list.",
        ),
        done="You’re on the list.",
        back="accounts:settings",
        back_name="Your account",
    )


def _no_longer_listed(request, entry):
    return form_page(
        request,
        None,
        lambda _: actions.remove(entry, by=request.user),
        title=f"You aren’t on the list of {entry.group}",
        lead=f"Either you’ve left {entry.school}, or it has left the group. Other schools can’t see your details.",
        happens=["The portal deletes what the list says about you", "A school in the group can ask you again"],
        button="Delete my details",
        stops=True,
        done="Your details are deleted from the list.",
        back="accounts:settings",
        back_name="Your account",
    )


@requires(Permission.SUPPLY_REMOVE, on=SupplyPerson)
def remove_supply_person(request, entry):
    """Take someone of one's school off the list."""
    return form_page(
        request,
        None,
        lambda _: actions.remove(entry, by=request.user),
        title=f"Remove {entry.person} from the list?",
        happens=["The portal deletes what the list says about them", "Nobody gets an email"],
        button="Remove from the list",
        stops=True,
        done=f"{entry.person} isn’t on the list any more.",
        back=reverse("resources:supply", args=[entry.group.slug]),
        may_go_back=request.user.has_perm(Permission.COVER_ASK, entry.group),
        back_name="Supply and specialist staff",
    )
