"""Agree with a decision or object: on the portal, or from an email without signing in."""

from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache

from clusters.permissions.guard import requires
from clusters.permissions.roles import roles_of
from clusters.permissions.table import Permission
from common import dates
from common.guards import public
from common.pages import checksum, form_page
from meetings.attendance.register import own_last_days, schools_away
from meetings.decisions import actions
from meetings.decisions.forms import ReplyForm
from meetings.decisions.models import Decision, Reply
from meetings.links import read_link, reply_link

NOT_ASKED = "Only schools that the minutes show as away are asked. If yours was away, tell the organiser."


@requires(Permission.MEETING_ANSWER, on=Decision.objects.announced().for_guard())
def reply(request, decision):
    """Agree or object for one's school: the one that ?school= names, if there are several."""
    seats = roles_of(request.user).seats.get(decision.meeting.group_id, ())
    own = [school for school in schools_away(decision.meeting) if school.pk in seats]
    school = next((each for each in own if request.GET.get("school") in (None, str(each.pk))), None)
    return _reply(request, decision, school, request.user, back=decision)


@public
@never_cache
def reply_by_email(request, token):
    """The same from an email. Mail scanners open every link, so reading the page changes nothing."""
    found = read_link(token, Decision.objects.announced().for_guard())
    if found is None:
        return render(request, "meetings/answers/closed.html", {"question": None}, status=410)
    decision, school, person = found
    is_asked = school in schools_away(decision.meeting)
    return _reply(request, decision, school if is_asked else None, person, back=request.path, after=_next)


@requires(Permission.MEETING_MOVE, on=Decision.objects.announced().for_guard())
def discuss_again(request, decision):
    """Put a decision on the agenda of the next meeting. The decision's page has a button that does it at once."""
    return form_page(
        request,
        None,
        lambda _: actions.discuss_again(decision, by=request.user),
        title="Put it on the next agenda",
        lead=f"“{decision}”",
        button="Put it on the next agenda",
        done="It’s on the agenda.",
        back=decision,
    )


def _reply(request, decision, school, person, *, back, after=None):
    """Ask whether `school` agrees. None: it was there. Then open what `after` returns, if anything."""
    meeting = decision.meeting
    given = actions.reply_of(school, to=decision)

    def act(form):
        given = actions.reply(decision, school, **form.cleaned_data, by=person)
        return after(given, person) if after else given.decision

    return form_page(
        request,
        ReplyForm(request.POST or None, instance=given, initial=_chosen(request)),
        act,
        title=f"Does {school.short_name} agree?" if school else str(decision),
        lead=f"“{decision}” {meeting.group} decided this on {dates.near_day(meeting.starts_at)}.",
        happens=[
            "Everyone who can see the meeting sees your reply",
            "The people who run the meetings are told if you object",
        ],
        shows=(checksum(decision.text, given.reason), _warning_of_change(given)),
        refusal=decision.why_closed(own_last_days(meeting).get(school)) or ("" if school else NOT_ASKED),
        button="Send",
        done="Thank you. Your reply is saved.",
        back=back,
    )


def _warning_of_change(given):
    """The warning for when the decision, or the school's objection, has changed since the page was opened."""
    warning = "The decision or your school’s reply has just changed. Please read it again."
    return f"{warning} {given}: “{given.reason}”" if given.is_objection else warning


def _chosen(request):
    """The answer that was pressed in the email or on the decision's page."""
    chosen = request.GET.get("reply")
    return {"choice": chosen} if chosen in Reply.Choice.values else {}


def _next(given, person):
    """The next decision of the meeting that waits for the school's reply."""
    meeting = given.decision.meeting
    own_day, others = own_last_days(meeting).get(given.school), meeting.decisions.without_reply_of(given.school)
    waiting = next((decision for decision in others if not decision.why_closed(own_day)), None)
    return redirect(reply_link(waiting, given.school, person)) if waiting else None
