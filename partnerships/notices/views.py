"""Pages of notices: for their readers, and for the officers who post them."""

from django.contrib import messages
from django.shortcuts import get_object_or_404, redirect, render

from clusters import members
from clusters.models import LocalAuthority
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates
from common.guards import signed_in
from common.pages import form_page
from common.pagination import id_in, newest_first
from outbox import actions as outbox
from partnerships.notices import actions
from partnerships.notices.forms import NoticeForm
from partnerships.notices.models import Notice


@signed_in
def notices(request):
    """What councils tell the person's groups, the newest first."""
    current = Notice.objects.where(request.user, may=Permission.NOTICE_VIEW).current().for_listing()
    return render(request, "partnerships/notices/list.html", {"notices": newest_first(current, request)})


@requires(Permission.NOTICE_VIEW, on=Notice)
def notice(request, notice):
    """One notice; a withdrawn one only for officers."""
    may_withdraw = request.user.has_perm(Permission.NOTICE_POST, notice)
    if notice.withdrawn_at and not may_withdraw:
        messages.info(request, f"{notice.authority} has withdrawn that notice.")
        return redirect("partnerships:notices")
    return render(request, "partnerships/notices/detail.html", {"notice": notice, "may_withdraw": may_withdraw})


@requires(Permission.NOTICE_POST, on=LocalAuthority)
def post_notice(request, authority):
    """Post a notice to groups, after a page that says who is told. The form starts from the earlier notice ?again=."""

    def check(form):
        groups, notice = form.cleaned_data["groups"], form.instance
        until = f"until the start of {dates.day(notice.ends_on)}" if notice.ends_on else "until you withdraw it"
        return {
            "title": "Check before you post it",
            "lead": "",
            "about": "partnerships/notices/_preview.html",
            "happens": [f"It’s listed for {', '.join(map(str, groups))} {until}"],
            "told": members.who_is_told(*groups),
            "in_summary": not outbox.is_urgent(notice.ends_on),
            "button": "Post it",
        }

    new = Notice(authority=authority, posted_by=request.user)
    form = NoticeForm(request.POST or None, instance=new, initial=_as_before(request, authority))
    return form_page(
        request,
        form,
        lambda form: actions.post(form.instance, form.cleaned_data["groups"], by=request.user),
        title="Post a notice",
        adds="a notice",
        lead="Nobody is told until you have checked it on the next page.",
        check=check,
        refusal="" if form.fields["groups"].queryset.exists() else "A notice goes to groups. Set one up first.",
        done="The notice is posted.",
        back=authority,
    )


def _as_before(request, authority):
    if "again" not in request.GET:
        return None
    earlier = get_object_or_404(authority.notices, pk=id_in(request.GET["again"]))
    ends_on = None if earlier.has_ended else earlier.ends_on
    return {"title": earlier.title, "text": earlier.text, "groups": list(earlier.groups.all()), "ends_on": ends_on}


@requires(Permission.NOTICE_POST, on=Notice)
def withdraw_notice(request, notice):
    return form_page(
        request,
        None,
        lambda _: actions.withdraw(notice, by=request.user),
        title=f"Withdraw “{notice}”?",
        happens=[
            "Only governance officers can still read it",
            "You can’t put it back, but you can post it again",
            "Nobody gets an email",
        ],
        button="Withdraw it",
        stops=True,
        done=f"“{notice}” is withdrawn.",
        back=notice,
    )
