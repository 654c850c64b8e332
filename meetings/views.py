"""Pages about meetings: the lists, one meeting. They are booked and moved in home/booking, cancelled in home/rooms."""

from django.shortcuts import render
from django.utils import timezone

from clusters import members
from clusters.forms import GroupsForm
from clusters.models import Group
from clusters.permissions.guard import requires
from clusters.permissions.roles import roles_of
from clusters.permissions.table import Permission
from common.guards import signed_in
from common.pages import form_page
from common.pagination import page_of
from common.templatetags.kit import MOST_MARKS
from common.wording import count, listed
from meetings import actions
from meetings.after import left_behind
from meetings.agenda.listing import Agenda
from meetings.answers.questions import questions_for, roll_of
from meetings.calendars import month
from meetings.forms import CancelForm, FindForm
from meetings.home import replies_to, state_of, unanswered
from meetings.invited import invited_to
from meetings.models import Decision, Meeting, Poll
from meetings.schools import by_answer, by_area, by_attendance, roll_of_attendance, rows_of
from outbox.models import Email


@signed_in
def list_(request):
    """The person's meetings to come, and those they may read; with ?only=waiting those that wait for their reply.
    Beside them the person's own dates in ?month=2027-01."""
    only_waiting = request.GET.get("only") == "waiting"
    mine = Meeting.objects.concerning(request.user).for_listing().not_over()
    own = Meeting.objects.concerning(request.user, to_read=False).for_listing()
    page = page_of(unanswered(own.open(), request.user) if only_waiting else mine, request)
    replies = replies_to(list(page), request.user)
    first = page[0].starts_at if page else timezone.now()
    closed = {"schools": members.schools_of(request.user), "authorities": roles_of(request.user).authority}
    context = {
        **_heading(request.user),
        "is_coming": not only_waiting,
        "only_waiting": only_waiting,
        "page": page,
        "meetings": [(meeting, *state_of(meeting, answers)) for meeting, answers in replies.items()],
        "may_answer": any(replies.values()),
        "month": month.page(own, request.GET.get("month"), near=first, **closed),
        "polls": Poll.objects.concerning(request.user).undecided().for_listing(),
    }
    return render(request, "meetings/list.html", context)


@signed_in
def past(request):
    """The meetings that were, the latest first: all of them, or those that the form asks for."""
    form = FindForm(request.GET, meetings=Meeting.objects.concerning(request.user).past())
    page = page_of(form.found().for_listing().with_minutes_to_check(), request)
    context = {**_heading(request.user), "form": form, "page": page, "meetings": _with_outcomes(page)}
    return render(request, "meetings/past.html", context)


def _heading(user):
    """What stands above each of the person's lists."""
    return {
        "is_asked": any(roles_of(user).seats.values()),
        "may_book": Group.objects.where(user, may=Permission.MEETING_SCHEDULE).active().exists(),
    }


@requires(Permission.MEETING_VIEW, on=Group, may_see=Permission.MEETING_VIEW)
def of_group(request, group):
    """All meetings of one group, the latest first, and the dates that it's looking for. Officers have no other list."""
    page = page_of(Meeting.objects.of_group(group).for_listing().with_minutes_to_check().latest_first(), request)
    context = {
        "group": group,
        "page": page,
        "meetings": _with_outcomes(page),
        "polls": group.polls.undecided().for_listing(),
    }
    return render(request, "meetings/of_group.html", context)


def _with_outcomes(meetings):
    """[(meeting, state, kind of state)]: that its minutes wait to be checked, how many decisions it made, or that it
    was cancelled."""
    numbers = Decision.objects.numbers_in(list(meetings))

    def outcome(meeting):
        if meeting.has_minutes_to_check:
            return "Minutes to check", "wait"
        return (count(numbers[meeting.pk], "decision"), "none") if meeting.pk in numbers else state_of(meeting, {})

    return [(meeting, *outcome(meeting)) for meeting in meetings]


@requires(Permission.MEETING_VIEW, on=Meeting)
def detail(request, meeting):
    """One meeting, and which schools come; for those who run it also how its emails fare."""
    rows = rows_of(meeting)
    answers = {row.school: row.answer for row in rows}
    questions = questions_for(request.user, {meeting: answers}) if meeting.is_open else []
    is_large, may_move = len(rows) > MOST_MARKS, request.user.has_perm(Permission.MEETING_MOVE, meeting)
    context = {
        "meeting": meeting,
        "facts": meeting.facts_shown,
        "agenda": Agenda(meeting, rows, request.user, may_arrange=may_move),
        "rows": rows,
        "schools": by_answer(rows),
        "roll": roll_of(answers),
        "attendance": by_attendance(rows),
        "came": roll_of_attendance(rows),
        "is_large": is_large,
        "areas": by_area(rows) if is_large else [],
        "questions": questions,
        "asked": [question.school for question in questions],
        "last_meeting": Meeting.objects.before(meeting).only("starts_at").first(),
        "after": left_behind(meeting, request.user) if meeting.has_begun else None,
    }
    if may_move:
        context["undelivered"] = Email.objects.about(*meeting.invited_by).failed().in_short()
        context["may_invite"] = roles_of(request.user).may_in_several_groups(Permission.MEETING_SCHEDULE)
    return render(request, "meetings/detail.html", context)


@requires(Permission.MEETING_CANCEL, on=Meeting)
def not_held(request, meeting):
    """Record that a meeting which nobody cancelled here didn't take place."""
    return form_page(
        request,
        CancelForm(request.POST or None, meeting=meeting, following=Meeting.objects.following(meeting).first()),
        lambda form: actions.record_not_held(meeting, **form.cleaned_data, by=request.user),
        title="This meeting didn’t take place",
        lead=f"{meeting}, {meeting.when}",
        happens=[
            "It shows as cancelled, and nobody is asked for its minutes",
            "A room that was booked for it isn’t cancelled",
            "You can’t undo this",
        ],
        told=invited_to(meeting).people,
        in_summary=meeting.is_over,
        refusal=actions.why_it_counts_as_held(meeting),
        button="Record that it didn’t take place",
        stops=True,
        done="The meeting now shows as cancelled.",
        back=meeting,
    )


@requires(Permission.MEETING_MOVE, on=Meeting)
def invite(request, meeting):
    """Book the same meeting for other groups of the same kind."""
    groups = Group.objects.where(request.user, may=Permission.MEETING_SCHEDULE).beside([meeting.group])

    def check(form):
        chosen = form.cleaned_data["groups"]
        return {
            "title": f"Invite {listed([str(group) for group in chosen])}?",
            "lead": "",
            "rows": [("Agenda", agenda)] if (agenda := "\n".join(map(str, meeting.agenda.accepted()))) else [],
            "told": members.who_is_told(*chosen),
            "button": "Invite them",
        }

    return form_page(
        request,
        GroupsForm(request.POST or None, groups=groups),
        lambda form: actions.repeat_for(form.cleaned_data["groups"], meeting, by=request.user) and None,
        title="Invite other groups",
        lead=f"{meeting}, {meeting.when}",
        check=check,
        happens=[
            "Each group gets a meeting of its own at the same time and place, with its own answers and minutes",
            "They get a copy of the agenda, without its papers, and of any link to join",
            "If you move or cancel one, the others stay as they are",
        ],
        refusal=meeting.why_closed or ("" if groups else "There are no other groups you can invite."),
        done="They’ve been invited.",
        back=meeting,
    )
