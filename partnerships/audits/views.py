"""Pages of the audit of need: opening it, answering it, its ranked result."""

from django.http import Http404
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone

from clusters import members
from clusters.models import Group
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from clusters.schools.models import in_number
from common import dates
from common.pages import form_page
from common.wording import count
from meetings.terms import closures
from partnerships import years
from partnerships.audits import actions, emails
from partnerships.audits.forms import AnswerForm, AuditForm, WhenForm
from partnerships.audits.models import CHOICES, ENOUGH_ANSWERS, AuditAnswer, NeedsAudit


@requires(Permission.PARTNERSHIP_VIEW, on=Group, may_see=Permission.PARTNERSHIP_VIEW)
def audits(request, group):
    """The audits of every year."""
    return render(request, "partnerships/audits/list.html", {"group": group, "audits": group.audits.for_listing()})


@requires(Permission.PARTNERSHIP_VIEW, on=NeedsAudit)
def audit(request, audit):
    """What the person's schools still have to answer and, once the audit is closed, the result: no school should
    follow another."""
    answers = {answer.school: answer for answer in audit.answers.for_listing()}
    asked = {*members.member_schools(audit.group, audit.counted_on), *answers}  # one that left is still in the result
    is_hidden = len(answers) < ENOUGH_ANSWERS and not request.user.has_perm(Permission.AUDIT_SEE_ANSWERS, audit)
    themes = [] if audit.is_open or is_hidden else list(audit.themes.ranked())
    context = {
        "audit": audit,
        "mine": [(school, answers.get(school)) for school in members.schools_answered_for(request.user, audit.group)],
        "answers": answers.values(),
        "answered": f"{len(answers)} of {in_number(asked)}",
        "is_hidden": is_hidden,
        "can_reopen": actions.can_reopen(audit, answers=len(answers)),
        "themes": themes,
        "points": [(theme, theme.points, theme.points) for theme in themes],
    }
    return render(request, "partnerships/audits/detail.html", context)


@requires(Permission.PARTNERSHIP_LEAD, on=Group, may_see=Permission.PARTNERSHIP_VIEW)
def open_audit(request, group):
    """Ask the schools what they need most."""
    audit = NeedsAudit(group=group, year=years.to_plan(), opened_by=request.user)
    told = emails.who_is_asked(group)
    return form_page(
        request,
        AuditForm(request.POST or None, instance=audit),
        lambda form: actions.open_audit(form.instance, form.cleaned_data["themes"], by=request.user),
        title="Ask the schools what they need",
        happens=[
            "You can’t change the themes once the schools are asked",
            *members.not_signed_up(members.budget_holders_by_school(members.member_schools(group))),
        ],
        told=told,
        check=lambda form: _closed_schools(form, group),
        button="Ask the schools",
        done=f"The audit of need is open{', and we’re asking the schools' if told else ''}.",
        back=reverse("partnerships:audits", args=[group.slug]),
        back_name="Audits of need",
    )


@requires(Permission.PARTNERSHIP_LEAD, on=NeedsAudit)
def change_audit(request, audit):
    """Give the schools more time to answer, or less, or correct the year."""
    return form_page(
        request,
        WhenForm(request.POST or None, initial={"year": audit.year, "closes_on": audit.closes_on}),
        lambda form: actions.change(audit, **form.cleaned_data, by=request.user),
        title="Change the year or the last day" if audit.is_open else "Open the audit of need again",
        lead=f"At the moment, it’s about {audit.school_year}, and its last day is {dates.day(audit.closes_on)}.",
        happens=[
            "The answers so far are kept",
            "The schools see the new day in their daily summary, or get an email now if it’s very soon",
            "Those that haven’t answered get a reminder in the last week",
        ],
        refusal="" if actions.can_change(audit) else actions.CLOSED,
        check=lambda form: _closed_schools(form, audit.group),
        button="Save",
        back=audit,
    )


def _closed_schools(form, group):
    day = form.cleaned_data["closes_on"]  # one that is past is refused instead
    return day >= timezone.localdate() and closures.page_to_check(members.member_schools(group), day)


@requires(Permission.AUDIT_ANSWER, on=NeedsAudit)
def answer_audit(request, audit):
    """Answer for one's school; for one of several, ?school= says which."""
    schools, pk = members.schools_answered_for(request.user, audit.group), request.GET.get("school")
    chosen = [school for school in schools if str(school.pk) == pk or (len(schools) == 1 and not pk)]
    if not chosen:
        raise Http404
    school = chosen[0]
    given = audit.answers.of_school(school).first() or AuditAnswer(audit=audit, school=school)

    def answer(form):
        actions.answer(audit, school, **form.answer, by=request.user)

    return form_page(
        request,
        AnswerForm(request.POST or None, instance=given, themes=audit.themes.all()),
        answer,
        title="Choose your training priorities",
        lead=f"Choose up to {CHOICES} themes that {school} needs in {audit.school_year}, the most needed first.",
        happens=[
            f"You or a colleague can change it until {dates.day(audit.closes_on)}",
            "The organisers see your answer. Others see only the combined result, if three or more schools answer",
        ],
        refusal="" if audit.is_open else actions.CLOSED,
        button="Save the answer",
        done=f"You answered for {school}.",
        back=audit,
    )


@requires(Permission.PARTNERSHIP_LEAD, on=NeedsAudit)
def close_audit(request, audit):
    """Close an audit before its last day. One that nobody has answered is withdrawn instead."""
    answers = audit.answers.count()
    shows = (f"{answers > 0} {answers >= ENOUGH_ANSWERS}", "A school has answered since you opened this page.")
    if not answers:
        return form_page(
            request,
            None,
            lambda _: actions.withdraw(audit, by=request.user),
            title=f"Withdraw the {str(audit).lower()}?",
            lead="Nobody has answered yet." if audit.is_open else "Nobody answered.",
            happens=[
                "It’s deleted, and you can open another for that year",
                "The schools see this in their daily summary",
            ],
            shows=shows,
            button="Withdraw it",
            stops=True,
            done="The audit of need has been withdrawn.",
            back=reverse("partnerships:audits", args=[audit.group.slug]),
            back_name="Audits of need",
        )
    return form_page(
        request,
        None,
        lambda _: actions.close(audit, by=request.user),
        title=f"Close the {str(audit).lower()}?",
        lead=f"{count(answers, 'answer has', 'answers have')} come in so far.",
        happens=[
            "Nobody else can answer" + (". You can’t undo this" if answers >= ENOUGH_ANSWERS else ""),
            "The members are told the result" if answers >= ENOUGH_ANSWERS else emails.TOO_FEW,
        ],
        shows=shows,
        button="Close it and tell the members",
        stops=True,
        done="The audit of need is closed, and we’re telling the members.",
        back=audit,
    )
