"""Who else can see a group's meetings or accounts."""

from django.urls import reverse

from clusters.grants import actions
from clusters.grants.forms import GrantForm, LastDayForm
from clusters.models import Grant, Group
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates
from common.pages import form_page


@requires(Permission.GRANT_GIVE, on=Group)
def grants(request, group):
    """What others can read today and could before, and the form that lets someone read."""
    matched = Group.objects.matched_to(group).first()

    def give(form):
        person = {name: form.cleaned_data[name] for name in ("name", "email")}
        return actions.give(form.instance, **person, by=request.user)

    return form_page(
        request,
        GrantForm(request.POST or None, instance=Grant(group=group), matched=matched),
        give,
        title="Who else can see this",
        lead=f"The meetings and accounts of {group} are for its members. The council’s governance officers can always "
        "read its meetings. You can let others read either.",
        about="clusters/grants/_grants.html",
        happens=[
            "A person gets an email, and a group sees this in its daily summary",
            "They can read it straight away. Meetings come with their links to join online",
            "Your group’s chair and organisers see it in their daily summary",
            "You can stop it here at any time",
        ],
        button="Let them read",
        refusal=group.why_closed,
        done=lambda grant: f"{grant.reader} can now read {grant.subject}. We’re letting them know.",
        back=group,
        grants=group.grants.for_listing(),
    )


@requires(Permission.GRANT_GIVE, on=Grant.objects.to_people().for_guard())
def invite_reader_again(request, grant):
    """Invite a person again. The page is the same whether or not they have joined."""
    return form_page(
        request,
        None,
        lambda _: actions.resend(grant, by=request.user),
        title=f"Invite {grant.reader} again",
        lead=f"They were invited to read {grant.subject}.",
        happens=[f"A new email goes to {grant.address or 'them'}. They should use the link in that one"],
        button="Send the invitation again",
        refusal=f"This ended on {dates.day(grant.ends_on)}." if grant.is_over else grant.group.why_closed,
        done="The invitation is on its way.",
        back=reverse("clusters:grants", args=[grant.group.slug]),
        back_name="Who else can see this",
    )


@requires(Permission.GRANT_GIVE, on=Grant)
def change_grant(request, grant):
    """Let it run longer, or end it sooner."""
    own = actions.NOT_YOUR_OWN if grant.to_person == request.user else ""
    return form_page(
        request,
        LastDayForm(request.POST or None, initial={"last_on": grant.ends_on and grant.last_day}),
        lambda form: actions.change_last_day(grant, ends_on=form.ends_on, by=request.user),
        title=f"Change the last day for {grant.reader}",
        lead=f"They were given access to {grant.subject} {grant.how_long}.",
        happens=[
            "Your group’s chair and organisers see it in their daily summary",
            "So does whoever has the access, if they’ve signed up",
        ],
        refusal=f"This ended on {dates.day(grant.ends_on)}." if grant.is_over else grant.group.why_closed or own,
        back=reverse("clusters:grants", args=[grant.group.slug]),
        back_name="Who else can see this",
    )


@requires(Permission.GRANT_GIVE, on=Grant)
def end_grant(request, grant):
    """Stop it, at once."""
    until = f"until {dates.day(grant.last_day)}" if grant.ends_on else "until their access is removed"
    reads = f"They can read {grant.subject} {until}."
    return form_page(
        request,
        None,
        lambda _: actions.end(grant, by=request.user),
        title=f"Stop {grant.reader} reading",
        lead=f"They were given access to {grant.subject}. {grant.why_paused}" if grant.why_paused else reads,
        happens=[
            "It’s removed from their pages and their calendar straight away",
            "They keep the copies they have saved, and anything they can read in another role",
            "They will be told that you stopped it",
        ],
        button="Stop it",
        stops=True,
        refusal=f"This ended on {dates.day(grant.ends_on)}." if grant.is_over else "",
        done=f"{grant.reader} can no longer read {grant.subject}.",
        back=reverse("clusters:grants", args=[grant.group.slug]),
        back_name="Who else can see this",
    )
