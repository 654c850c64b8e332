"""Answer a poll, on the portal or from an email without signing in, and choose its date."""

from functools import partial

from django.forms import Form
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django_htmx.http import HttpResponseClientRefresh

from clusters import members
from clusters.permissions.guard import requires
from clusters.permissions.roles import roles_of
from clusters.permissions.table import Permission
from clusters.schools.models import in_number
from common import dates
from common.guards import public
from common.pages import form_page, press
from common.wording import listed
from meetings import clashes
from meetings.calendars import busy
from meetings.invited import invited_to
from meetings.links import read_link
from meetings.models import Meeting, Poll, PollDate
from meetings.polls import actions
from meetings.polls.forms import ReasonForm, SuggestForm
from meetings.polls.grid import Grid, ruled_out_before
from meetings.polls.questions import Question
from meetings.terms import closures


@requires(Permission.MEETING_VIEW, on=Poll)
def poll(request, poll):
    """Which dates suit which school; for whoever asked, and for the group's organisers, with a button that chooses."""
    grid = Grid(poll)
    own = roles_of(request.user).seats.get(poll.group_id, ())
    times = [] if poll.meeting else [(column.date.starts_at, column.date.ends_at) for column in grid.columns]
    context = {
        "busy": busy.address(times) if times else "",
        "poll": poll,
        "grid": grid,
        "own": [(school, grid.left(school)) for school in grid.posts if school.pk in own] if poll.is_open else [],
        "may_choose": not poll.meeting
        and not poll.cancelled_at
        and request.user.has_perm(Permission.MEETING_MOVE, poll),
        "ruled_out_before": [] if poll.meeting else ruled_out_before(grid),
        "suggested": [
            (date, closures.warnings(grid.posts, dates.in_london(date.starts_at).date()))
            for date in ([] if poll.meeting else poll.dates.only_suggested())
        ],
    }
    return render(request, "meetings/polls/poll.html", context)


@requires(Permission.MEETING_ANSWER, on=Poll)
def answer_poll(request, poll):
    """Which dates suit the school ?school=, or the first one for which the person answers."""
    own = roles_of(request.user).seats.get(poll.group_id, ())
    schools = [school for school in members.member_schools(poll.group) if school.pk in own]
    if not schools:
        return redirect(poll)
    school = members.one_of(schools, request.GET.get("school"))
    url = f"{reverse('meetings:answer_poll', args=[poll.pk])}?school={school.pk}"
    if pressed := request.POST.get("home"):  # on the home page's card
        act = actions.undo if pressed == "undo" else partial(actions.say_all_suit, seen=request.POST.get("dates"))
        if not press(request, lambda: act(poll, school, by=request.user)) and request.htmx:
            return HttpResponseClientRefresh()  # the whole page says why
        return redirect("home")
    return _answer(request, poll, school, request.user, url=url)


@public
@never_cache
def answer_poll_by_email(request, token):
    """The same for who comes from an email. Mail scanners open every link, so reading the page changes nothing."""
    found = read_link(token, Poll.objects.for_guard())
    if not found:
        return render(request, "meetings/answers/closed.html", status=410)
    return _answer(request, *found, url=request.path)


def _answer(request, poll, school, person, *, url):
    """The page on which each press saves. It also takes a suggestion of another date."""
    if "answer" in request.POST and not poll.why_closed:
        date = next((each for each in poll.dates.offered() if str(each.pk) == request.POST.get("date")), None)
        choice = request.POST["answer"]
        if not date or not press(request, lambda: actions.answer(date, school, choice=choice, by=person)):
            return redirect(url)
        return redirect(f"{url}{'&' if '?' in url else '?'}saved={date.pk}#date-{date.pk}")
    question = Question(poll, school, person)
    times = [(slot.date.starts_at, slot.date.ends_at) for slot in question.slots]
    return form_page(
        request,
        SuggestForm(request.POST or None),
        lambda form: actions.suggest(poll, school, starts_at=form.starts_at, by=person),
        title=f"Which dates suit {school.short_name}?",
        check=lambda form: _check_day(poll, form.starts_at),
        refusal=poll.why_closed,
        done="Whoever is arranging the meeting can now offer your date to everyone.",
        back=url,
        template="meetings/polls/answer.html",
        question=question,
        busy=busy.address(times) if request.user.is_authenticated else "",
        url=url,
        saved=request.GET.get("saved"),
    )


def _check_day(poll, starts_at):
    page = closures.page_to_check(members.member_schools(poll.group), dates.in_london(starts_at).date())
    return page and page | {"button": "Suggest it anyway", "template": "kit/form.html"}


@requires(Permission.MEETING_MOVE, on=PollDate)
def choose_date(request, date):
    """Choose a date, which books the meeting. One that a school ruled out needs a reason."""
    poll = date.poll
    if request.method == "POST" and poll.meeting and poll.meeting.starts_at == date.starts_at:
        return redirect(poll.meeting)  # a second press
    column = next((each for each in Grid(poll).columns if each.date == date), None)
    no = [school.short_name for school in column.no] if column else []
    meeting = Meeting(group=poll.group, starts_at=date.starts_at, ends_at=date.ends_at, booked_by=request.user)
    invited = invited_to(meeting)
    warnings = [] if poll.meeting else clashes.warnings(meeting, invited, by=request.user)
    if not poll.meeting and actions.has_lost_host(poll):
        warnings.append(f"{poll.host_school} has left the group. Check that it still hosts, or move the meeting.")
    # The button on the poll's page chooses at once, unless there is something to read first.
    typed = request.POST if "form_key" in request.POST else None
    form_class = ReasonForm if no else Form
    return form_page(
        request,
        form_class(typed) if no or warnings else None,
        lambda form: actions.choose(date, reason=form.cleaned_data.get("reason", ""), by=request.user),
        title=f"Choose {date.day}?",
        lead=f"{date.hours}. {listed(no)} can’t come then." if no else f"{date.hours}.",
        warnings=warnings,
        happens=["The meeting is booked, and the other dates are dropped"],
        told=invited.people,
        refusal="" if column and not poll.meeting and not poll.cancelled_at else poll.why_closed,
        button=f"Choose {date.day}",
        done="The meeting is booked, and the invitations are on their way.",
        back=poll,
    )


@requires(Permission.MEETING_CANCEL, on=Poll)
def cancel_poll(request, poll):
    """Stop looking for a date."""
    return form_page(
        request,
        None,
        lambda _: actions.cancel(poll, by=request.user),
        title=f"Stop looking for a date for {poll}?",
        happens=["Schools can no longer answer", "What they answered stays on its page"],
        refusal=poll.why_closed if poll.meeting or poll.cancelled_at else "",
        button="Stop looking",
        stops=True,
        done="We’ve stopped asking the schools.",
        back=poll,
    )


@requires(Permission.MEETING_MOVE, on=PollDate)
def offer_date(request, date):
    """Ask all schools about a date that one of them suggested."""
    if request.method == "POST":
        press(request, lambda: actions.offer(date, by=request.user), "We’re asking the schools about this date too.")
    return redirect(date.poll)


@requires(Permission.MEETING_MOVE, on=Poll)
def remind_poll(request, poll):
    """Ask the schools that haven't answered once more."""
    if request.method == "POST":
        schools = in_number([school for school, _ in Grid(poll).waiting])
        said = f"We’re reminding {schools} now, unless we already have today."
        press(
            request,
            lambda: actions.remind_schools(poll, by=request.user),
            lambda people: said if people else "There’s nobody left to remind.",
        )
    return redirect(poll)
