"""Pages that put partners in groups, and say who leads them and where they are."""

from django.utils import timezone

from clusters.models import Group, Membership, School
from clusters.partners import actions
from clusters.partners.forms import LeaderForm, NameAndKindForm, PartnerForm, PostalAddressForm
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from clusters.permissions.two_step import as_strict_as
from common import dates
from common.pages import check_year, form_page


@as_strict_as(Permission.GROUP_INVITE_PEOPLE)
@requires(Permission.GROUP_INVITE_SCHOOLS, on=Group)
def add_partner(request, group):
    """Add a partner, which may be new to the portal, and invite who leads it."""

    def done(plan):
        (partner,) = plan.new or plan.invited or plan.waiting or [each.school for each in plan.already]
        if plan.new and plan.starts_on > timezone.localdate():
            return f"{partner} joins {group} on {dates.day(plan.starts_on)}."
        return f"{partner} is in {group}." if plan.new else f"{partner} has been invited. Its leader can accept."

    return form_page(
        request,
        PartnerForm(request.POST or None, group=group),
        lambda form: actions.add(group, **form.settled, by=request.user),
        title="Add an organisation",
        happens=[
            "If it already uses the portal, or you say who leads it, its leader decides whether to join",
            "If there’s nobody to ask, it’s added straight away",
            "Until someone there signs up, it’s a member in name only: it can’t answer or agree a cost",
        ],
        refusal=group.why_closed,
        check=check_year("starts_on"),
        button="Add it",
        done=done,
        back=group.members_url,
        back_name=str(group),
    )


@as_strict_as(Permission.GROUP_INVITE_PEOPLE)
@requires(Permission.GROUP_INVITE_SCHOOLS, on=Membership.objects.of_partners().for_guard())
def invite_leader(request, membership):
    """Invite whoever leads a partner that is a member by name only."""
    group, partner = membership.group, membership.school
    return form_page(
        request,
        LeaderForm(request.POST or None),
        lambda form: actions.invite_leader(partner, group, **form.cleaned_data, by=request.user),
        title=f"Who leads {partner}?",
        happens=["They get an email. Nothing changes until they accept", f"Then they answer for {partner}"],
        refusal=group.why_closed or actions.why_not_led(partner, group, by=request.user),
        button="Send the invitation",
        done="The invitation is on its way.",
        back=group.members_url,
        back_name=str(group),
    )


@as_strict_as(Permission.GROUP_INVITE_PEOPLE)
@requires(Permission.GROUP_INVITE_SCHOOLS, on=Membership.objects.of_partners().for_guard())
def correct_partner(request, membership):
    """Correct the name or kind of a partner that is a member by name only."""
    group, partner = membership.group, membership.school
    return form_page(
        request,
        NameAndKindForm(request.POST or None, instance=partner, group=group),
        lambda form: actions.correct(form.instance, group, seen=form.seen, by=request.user),
        title=f"Correct the details of {partner}",
        lead="Use this for a mistake. If another organisation takes its place, add that one instead.",
        refusal=group.why_closed or actions.why_not_corrected(partner, group),
        back=group.members_url,
        back_name=str(group),
    )


@as_strict_as(Permission.FINANCE_SET)
@requires(Permission.SCHOOL_EDIT, on=School.objects.partners())
def partner_address(request, partner):
    """Say where a partner is."""
    return form_page(
        request,
        PostalAddressForm(request.POST or None, instance=partner),
        lambda form: actions.change_address(form.instance, seen=form.seen, by=request.user),
        title=f"Where is {partner}?",
        lead="Anyone can see this on its page. It also goes on invoices, and on invitations to meetings there.",
        done="The address is saved.",
        back=partner,
    )
