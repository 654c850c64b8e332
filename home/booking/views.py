"""Book a meeting and move it, on one page that shows who is free and who is told."""

import copy

from django.contrib import messages
from django.core.exceptions import PermissionDenied, ValidationError
from django.shortcuts import redirect
from django.utils import timezone

from clusters import members
from clusters.models import Group
from clusters.permissions.guard import requires
from clusters.permissions.roles import roles_of
from clusters.permissions.table import Permission
from common.guards import signed_in
from common.pages import checksum, form_page, lost_files
from common.wording import listed
from home.booking.actions import go_ahead
from home.booking.forms import GroupForm, MoveForm, SeveralDaysForm, moments
from home.booking.preview import Preview, PreviewOfSeveral
from home.booking.usual import Usual
from home.rooms import actions as rooms
from meetings import actions
from meetings.agenda.actions import PAPERS, add_paper, with_papers_item
from meetings.calendars.month import first_of
from meetings.models import Meeting
from meetings.polls import actions as polls
from meetings.series.views import begin_series
from meetings.terms import closures

MOST_GROUPS = 100
"""Nobody but support looks after more."""
ANOTHER_GROUP = "You chose another group. Check its schools and the place, then send. Nobody has been told yet."


@signed_in
def start_booking(request):
    """Lead to the form for the cluster of the person's own school. Who has none chooses a group first."""
    groups = Group.objects.where(request.user, may=Permission.MEETING_SCHEDULE).active().order_by("name", "pk")
    groups = groups.clusters().joined_by(roles_of(request.user).jobs)[:1] or groups[:MOST_GROUPS]
    if len(groups) == 1:
        return redirect("book_meeting", groups[0].slug)
    return form_page(
        request,
        GroupForm(request.POST or None, groups=groups),
        lambda form: redirect("book_meeting", form.cleaned_data["group"]),
        title="Book a meeting",
        refusal="" if groups else "You can’t book meetings. The organisers of your groups can.",
        button="Continue",
        done="",
        back="home",
    )


@requires(Permission.MEETING_SCHEDULE, on=Group)
def book(request, group):
    """Book a meeting of the group that one came from, or of another that is chosen on the page."""
    others = Group.objects.where(request.user, may=Permission.MEETING_SCHEDULE).active().with_size()[:MOST_GROUPS]
    groups = {group.slug: group} | {each.slug: each for each in others}
    sent, group = _sent(request), groups.get(request.POST.get("group", group.slug))
    if not group:
        raise PermissionDenied
    schools = list(members.member_schools(group).with_whether_led())
    usual = Usual(group, schools)
    if sent and (former := groups.get(sent.get("shown_for"))) not in (None, group):
        _follow(sent, Usual(former, members.member_schools(former).with_whether_led()), usual, by=request.user)
    page = {"refusal": group.why_closed, "back": group, "groups": groups.values(), "usual": usual}
    guessed = {"title": request.GET.get("title", ""), "by": request.user}
    if request.POST.get("step") == "series":
        return begin_series(request, group, usual.form(sent, **guessed).for_a_series())
    if (sent or request.GET).get("mode") == "several":
        in_a_week = closures.school_day_after(timezone.localdate(), 5, authority=group.authority)
        form = usual.form(sent, **guessed, kind=SeveralDaysForm, in_a_week=in_a_week)
        return _page(
            request,
            form,
            lambda form: _ask(form, by=request.user),
            title="Find a date",
            adds="a poll",
            done="We’re asking the schools. You’ll get an email when they’ve all answered.",
            preview=PreviewOfSeveral(form, schools, booked=usual.meetings, by=request.user),
            **page,
        )
    form = usual.form(sent, **guessed, files=request.FILES or None)
    return _page(
        request,
        form,
        lambda form: _schedule(form, by=request.user),
        title="Book a meeting",
        adds="a meeting",
        done="The meeting is booked, and the invitations are on their way.",
        preview=Preview(form, schools, booked=usual.meetings, by=request.user),
        **page,
    )


def _schedule(form, *, by):
    """Book the meeting. The agenda item for its papers is added now, so that the invitation lists it."""
    agenda = form.cleaned_data["agenda"]
    if form.cleaned_data["papers"]:
        agenda = with_papers_item(agenda)
    return actions.schedule(form.instance, agenda=agenda, by=by)


def _add_papers(request, form):
    """Store them after the booking, so that a slow file store doesn't hold up everyone else in the council."""
    papers = form.cleaned_data.get("papers", [])
    for number, paper in enumerate(papers):
        try:
            add_paper(form.instance, paper, by=request.user)
        except ValidationError:
            names = listed([each.name for each in papers[number:]])
            messages.warning(request, f"We couldn’t store {names}. Try again later, under “{PAPERS}” on the agenda.")
            return


def _ask(form, *, by):
    """Ask the schools which of the chosen days suit them."""
    return polls.ask(
        form.instance,
        times=[moments(day, form.times) for day in form.chosen_days],
        answer_by=form.last_to_answer(form.chosen_days[0]),
        agenda=form.cleaned_data["agenda"],
        by=by,
    )


@requires(Permission.MEETING_MOVE, on=Meeting)
def move(request, meeting):
    """Move a meeting, or change what is said of it."""
    schools = list(members.member_schools(meeting.group))
    form = MoveForm(_sent(request), instance=copy.copy(meeting), schools=schools)
    return _page(
        request,
        form,
        lambda form: _change(form, by=request.user),
        title="Move or change the meeting",
        refusal=meeting.why_closed,
        shows=_when_and_where(request, form, meeting),
        done=_what_changed,
        back=meeting,
        preview=Preview(form, schools, before=meeting, by=request.user),
    )


def _when_and_where(request, form, meeting):
    """For `shows`, so that one person's day doesn't go out with another's time. It stops nobody who changes neither."""
    stored = checksum(meeting.when, meeting.where)
    if form.is_valid() and checksum(form.instance.when, form.instance.where) == stored:
        return request.POST.get("shown", stored), ""
    return stored, "The time or place has changed since you opened this. Check both, then press the button again."


def _change(form, *, by):
    """Return the rooms that the meeting has lost."""
    changed, lost = rooms.change(form.instance, seen=form.seen, by=by)
    if not changed:
        raise ValidationError("Choose another day, time or place.")
    return lost


def _what_changed(lost):
    said = "Change saved. We’re telling everyone who’s invited."
    return (
        f"{said} We couldn’t move the booking of {listed([str(room) for room in lost])}. Book a room again."
        if lost
        else said
    )


def _sent(request):
    """What the form sent; None before anything was sent. A button called "step" shows another month ("2027-02"),
    chooses a day ("2027-02-09"), or changes between "one" day and "several"."""
    sent, step = request.POST.copy(), request.POST.get("step", "")
    if first_of(step):
        sent["month"] = step
    elif first_of(step[:7]):
        sent["day"], sent["month"] = step, step[:7]
    elif step == "several":
        sent["mode"], sent["days"] = step, sent.get("day", "")
    elif step == "one":
        sent["mode"], sent["day"] = step, sent.get("days", "")
    return sent or None


def _follow(sent, former, usual, *, by):
    """Where the form still says what the `former` group usually does, let it say the same of the new one."""
    before, after = (each.form(by=by).initial for each in (former, usual))
    names = {"title", "time", "where", "host_school", "place", "join_link"}
    following = {name for name in names if sent.get(name) == str(before[name] or "")}
    venue = {"host_school", "place"}
    if sent.get("host_school") not in ("", *(str(school.pk) for school in usual.schools)):
        following |= venue  # no group meets at another group's school, or in its room
    elif not venue <= following:
        following -= venue  # a room belongs to its host
    for name in following:
        sent[name] = str(after[name] or "")


def _page(request, form, act, *, preview, **page):
    """Only the green button, which sends "save", acts. Whatever else is sent shows the page again, and whoever only
    looks has made no mistake yet."""
    if "papers" in form.fields:
        page["lost_files"] = lost_files(request, form["papers"])
    if request.POST.get("step") != "save":
        form.errors.clear()
    elif request.POST.get("shown_for") not in (None, form.instance.group.slug):  # without JavaScript
        form.add_error(None, ANOTHER_GROUP)
    page |= {"preview": preview, "template": "home/booking/book.html"}

    def save(form):
        result = go_ahead(act, preview, read=request.POST.getlist("warned"))
        _add_papers(request, form)
        return result

    return form_page(request, form, save, check=lambda _: {"preview": preview}, **page)
