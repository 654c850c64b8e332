"""Book meetings by a pattern: first the dates, then the meetings."""

from datetime import timedelta

from django.core.exceptions import NON_FIELD_ERRORS, ValidationError
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone

from clusters import members
from clusters.models import Group
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import dates
from common.facts import facts
from common.pages import form_page
from common.wording import count
from meetings import clashes
from meetings.invited import invited_to
from meetings.models import Meeting
from meetings.series import actions
from meetings.series.forms import SeriesForm
from meetings.series.pattern import HALF_TERM, MONTH
from meetings.series.plan import Plan

A_YEAR = timedelta(days=366)


def begin_series(request, group, typed):
    """Lead to the form, filled in with what was `typed` on another page. That waits in the session, because an agenda
    is too long for an address, and a link to join too private."""
    request.session[f"series:{group.pk}"] = typed
    return redirect(reverse("meetings:book_series", args=[group.slug], query={"typed": "yes"}))


@requires(Permission.MEETING_SCHEDULE, on=Group)
def book_series(request, group):
    """Show the dates of a pattern, which were left out and why; then book a meeting on each."""
    schools = list(members.member_schools(group))
    last = Meeting.objects.of_group(group).not_cancelled().latest_first().first()
    terms, ahead = list(group.authority.terms.all()), list(group.authority.terms.not_over())
    this_year = [term for term in ahead if term.school_year == ahead[0].school_year]
    initial = {
        "title": f"{group} meeting",
        "each": HALF_TERM if ahead else MONTH,
        "until": this_year[-1].last_day if ahead else timezone.localdate() + A_YEAR,
        "start": dates.in_london(last.starts_at).time() if last else None,
        "end": dates.in_london(last.ends_at).time() if last else None,
    }
    if "typed" in request.GET:
        initial |= request.session.get(f"series:{group.pk}", {})
    return form_page(
        request,
        SeriesForm(request.POST or None, initial=initial, schools=schools),
        lambda form: actions.book(
            Plan(form, group, terms=terms).meetings,
            pattern=form.pattern,
            agenda=form.cleaned_data["agenda"],
            by=request.user,
        ),
        title="Book a series of meetings",
        adds="a series",
        lead=f"For {group}. You’ll see every date before anyone is told.",
        refusal=group.why_closed,
        button="Show the dates",
        check=lambda form: _dates(form, Plan(form, group, terms=terms), by=request.user),
        done="The meetings are booked, and everyone gets one email with all of them.",
        back=group,
    )


def _dates(form, plan, *, by):
    """What the second page says."""
    number = len(plan.meetings)
    left_out = [f"Left out. {sentence}" for sentence in plan.left_out]
    if not number:
        problem = "No dates are left. Choose another week, day or end date"
        raise ValidationError({"until": problem, NON_FIELD_ERRORS: left_out})
    invited = invited_to(Meeting(group=plan.group, booked_by=by))
    hosts = dict.fromkeys(said for meeting in plan.meetings for said in clashes.about_the_host(meeting, invited))
    return {
        "title": str(form.pattern),
        "lead": f"{count(number, 'meeting')}, {plan.meetings[0].hours}. Nobody is told until you book them.",
        "rows": [
            *[(dates.day(meeting.starts_at), meeting.where or "Online") for meeting in plan.meetings],
            *[(f"{fact.label}, each time", fact.value) for fact in facts(plan.meetings[0], but=("when", "where"))],
        ],
        "warnings": [*left_out, *plan.notes, *hosts],
        "happens": ["They’re separate meetings: moving or cancelling one doesn’t affect the others"],
        "told": invited.people,
        "button": f"Book {count(number, 'meeting')}",
    }
