"""Pages of a partnership itself: the list, what it is, setting it up, and who is in it."""

from django.core.exceptions import ValidationError
from django.shortcuts import get_object_or_404, redirect, render

from clusters import actions as groups
from clusters import leaving
from clusters import members as group_members
from clusters.forms import PutInForm, TakeOutForm
from clusters.models import Group, LocalAuthority, Membership
from clusters.networks import actions as networks
from clusters.permissions.guard import requires
from clusters.permissions.table import Job, Permission
from common import dates
from common.guards import public as open_to_all
from common.pages import check_year, checksum, form_page
from common.pagination import page_of
from common.wording import possessive
from partnerships import actions
from partnerships.forms import ClustersForm, ConstitutionForm, DescribeForm, SetUpForm, WorkingPartyForm
from partnerships.models import Partnership

INVITED = (
    "The head teacher of each invited school gets an email. If they haven’t signed up, we ask its council’s governance "
    "officers. The school joins once one of them accepts"
)


@open_to_all
def list_(request):
    """Every open partnership, for anyone."""
    page = page_of(Partnership.objects.active().for_listing(), request)
    return render(request, "partnerships/list.html", {"page": page})


@open_to_all
def moved(request, slug):
    """Where a partnership had its pages until 1.1.0: it has one now, like every group."""
    return redirect("group", slug=slug, permanent=True)


@open_to_all
def how_we_work(request, slug):
    """A partnership's rules: its constitution, questions, documents, and the groups that it manages."""
    partnership = get_object_or_404(Partnership.objects.select_related("fee_scheme"), slug=slug)
    context = {
        "partnership": partnership,
        "questions": partnership.questions.in_order(),
        "documents": partnership.documents.public().for_listing(),
        "managed": partnership.manages.active(),
    }
    return render(request, "partnerships/how_we_work.html", context)


# --- setting it up and describing it ----------------------------------------------------------------


@requires(Permission.PARTNERSHIP_SET_UP, on=LocalAuthority)
def set_up(request, authority):
    """Set a partnership up; its members come next."""

    def act(form):
        partnership = actions.set_up(form.instance, **form.organiser, by=request.user)
        return redirect("partnerships:membership", slug=partnership.slug)

    return form_page(
        request,
        SetUpForm(request.POST or None, instance=Group(kind="partnership", authority=authority, seats=[Job.HEAD])),
        act,
        title="Set up a partnership",
        lead="Its first organiser then says what it is for and sets its priorities.",
        button="Set up the partnership",
        done="The partnership is set up, and its organiser is getting an email. Add its members next.",
        back=authority,
    )


@requires(Permission.PARTNERSHIP_LEAD, on=Partnership)
def describe(request, partnership):
    """Change its summary, purpose and values."""
    return _describe(request, partnership, DescribeForm, "Purpose and values")


@requires(Permission.PARTNERSHIP_LEAD, on=Partnership)
def constitution(request, partnership):
    return _describe(request, partnership, ConstitutionForm, "Constitution")


def _describe(request, partnership, form_of, title):
    return form_page(
        request,
        form_of(request.POST or None, instance=partnership),
        lambda form: groups.change(form.instance, seen=form.seen, by=request.user),
        title=title,
        lead="Everyone can read it on the public page.",
        back=partnership,
    )


@requires(Permission.PARTNERSHIP_SET_UP, on=Partnership)
def clusters(request, partnership):
    """Choose the clusters that it manages."""

    def said(changes):
        names = [", ".join(cluster.name for cluster in clusters) for clusters in changes]
        sentences = zip(["It now manages", "It no longer manages"], names, strict=True)
        return " ".join(f"{begins} {names}." for begins, names in sentences if names) or "Nothing has changed."

    form = ClustersForm(request.POST if request.method == "POST" else None, partnership=partnership)
    return form_page(
        request,
        form,
        lambda form: actions.manage(partnership, form.cleaned_data["clusters"], by=request.user),
        title=f"Clusters that {partnership} manages",
        lead="Each cluster keeps its own schools and organisers. Nobody gets an email.",
        shows=(
            checksum(*form.managers),
            "Someone has changed who manages a cluster. Check the ticks, then save again.",
        ),
        refusal="" if form.fields["clusters"].choices else "This authority has no cluster yet.",
        done=said,
        back=partnership,
    )


@requires(Permission.PARTNERSHIP_LEAD, on=Partnership)
def new_working_party(request, partnership):
    """Start a working party or network, with oneself as its organiser."""
    party = Group(
        kind=Group.Kind.WORKING_PARTY, authority=partnership.authority, managed_by=partnership, seats=partnership.seats
    )
    schools = group_members.member_schools(partnership)
    return form_page(
        request,
        WorkingPartyForm(request.POST or None, instance=party, schools=schools),
        lambda form: networks.start(form.instance, form.cleaned_data["schools"], by=request.user),
        title="Start a working party or network",
        lead="You become its organiser. Other schools join once they accept: their head teachers get an email.",
        button="Start it",
        refusal="" if schools.exists() else f"{partnership} has no members yet. Invite some first.",
        done=lambda party: f"{party} has been set up, and you’re its organiser.",
        back=partnership,
    )


# --- members ----------------------------------------------------------------------------------------


@requires(Permission.PARTNERSHIP_VIEW, on=Partnership)
def membership(request, partnership):
    """Every member of today and to come and who speaks for it; for those who may, with the way to end it."""
    memberships = list(partnership.memberships.not_ended().with_members())
    members = [membership.school for membership in memberships]
    may_see_people = request.user.has_perm(Permission.GROUP_SEE_PEOPLE, partnership)
    people = group_members.seated_posts(partnership, schools=members) if may_see_people else {}
    rows = [(each, people.get(each.school, [])) for each in memberships]
    context = {
        "partnership": partnership,
        "schools": [row for row in rows if not row[0].school.is_partner],
        "partners": [row for row in rows if row[0].school.is_partner],
    }
    return render(request, "partnerships/membership.html", context)


@requires(Permission.PARTNERSHIP_SET_MEMBERS, on=Partnership)
def add_schools(request, partnership):
    """Add schools, after a page that says which join at once, which are invited, and who is told."""

    def check(form):
        plan = groups.plan(partnership, **form.settled, by=request.user)
        if not plan.button:
            raise ValidationError(plan.why_nothing_changes)
        heads = actions.who_is_told(plan.new)
        rows = [
            (f"Members from {dates.day(plan.starts_on)}", plan.new),
            ("Invited", plan.invited),
            ("Already invited", plan.waiting),
            ("Declined last time", plan.declined),
            ("Already members", plan.members),
            ("Already joining later", plan.joining_later),
            ("Left out", form.left_out),
        ]
        told = [*heads[school.pk] for school in plan.new]
        return {
            "title": "Check before you add schools",
            "lead": "",
            "rows": [(label, "\n".join(map(str, schools))) for label, schools in rows if schools],
            "happens": [INVITED] * bool(plan.invited) + ["To undo it, end a school’s membership"] * bool(plan.new),
            "told": told if plan.new else None,
            "in_summary": True,
            "button": plan.button,
        }

    return form_page(
        request,
        PutInForm(request.POST or None, group=partnership),
        lambda form: actions.add_schools(partnership, **form.settled, by=request.user),
        title="Add schools",
        lead="Tick schools, paste a list, or both. Nobody is told until you have checked it on the next page.",
        refusal=partnership.why_closed,
        check=check,
        done=lambda plan: plan.done,
        back=partnership.members_url,
        back_name="Members of the partnership",
    )


@requires(
    Permission.PARTNERSHIP_SET_MEMBERS,
    on=Membership.objects.of_partnerships().for_guard(),
    may_see=Permission.PARTNERSHIP_VIEW,
)
def end_membership(request, membership):
    """End the membership of a school or an organisation."""
    school, partnership = membership.school, membership.group
    refusal = f"{school} left the partnership on {dates.day(membership.ends_on)}." if membership.is_over else ""
    return form_page(
        request,
        TakeOutForm(request.POST or None, membership=membership),
        lambda form: actions.end_membership(membership, **form.cleaned_data, by=request.user),
        title=f"End {possessive(school)} membership?",
        lead=f"It {'joins' if membership.is_to_come else 'joined'} on {dates.day(membership.starts_on)}.",
        warnings=_fees_ahead(membership, request.user),
        happens=[
            "Once it has left, its people no longer see the partnership’s pages for members",
            *leaving.what_ends_with(membership),
            *leaving.what_stays_after(membership, reader=request.user),
            "Any meetings that it was to host stay booked there until an organiser moves them",
            "Fees and other costs from before stay as they are",
            "Until it has left, you can keep it after all. It may have to accept an invitation to stay",
        ],
        told=actions.who_is_told([school])[school.pk],
        in_summary=True,
        check=check_year("ends_on"),
        button="End the membership",
        stops=True,
        refusal=refusal,
        done=lambda _: f"{school} is no longer in {partnership} from {dates.day(membership.ends_on)}.",
        back=partnership.members_url,
        back_name="Members of the partnership",
    )


def _fees_ahead(membership, user):
    """A warning for each later year's fee that the member was asked for, if `user` looks after fees."""
    if not user.has_perm(Permission.PARTNERSHIP_SET_FEE, membership.group):
        return []
    return [
        f"It has already been asked for the {fee.school_year} fee. If it leaves before that year, withdraw that "
        "invoice and collect the fee again. If the recharges are issued, correct it instead."
        for fee in membership.group.fees.of_later_years_for(membership.school)
    ]
