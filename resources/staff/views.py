"""Pages of shared staff: a group's list, one person's timetable, and what the schools decide about it."""

from datetime import timedelta

from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone

from clusters import members
from clusters.models import Group
from clusters.permissions.guard import requires
from clusters.permissions.roles import BUDGET_HOLDERS, roles_of
from clusters.permissions.table import Permission
from common import dates
from common.money import pounds
from common.pages import check_year, form_page
from common.wording import count, listed
from ledger.models import Recharge
from outbox.models import label_of
from resources.models import Absence, SharedPerson, SharingSchool, WeeklyTime
from resources.prices import amount
from resources.schools import own_schools, schools_that_share
from resources.staff import absences, actions
from resources.staff.forms import (
    AwayForm,
    ChangeLastDayForm,
    LastDayForm,
    NameForm,
    PriceForm,
    ShareForm,
    WeeklyTimeForm,
)
from resources.staff.timetable import AWAY, Total, coming_months, unknown_terms, visits

COMING_UP = 8
CLOSED = "The group has closed, so you can’t agree to this any more. You can still say no."
ASK_AGAIN = "If you’ve already asked the schools, you’ll need to ask them again"
FREE_DAYS = "Holidays, closed days and days when they’re away cost nothing"


@requires(Permission.STAFF_SHARE, on=Group)
def shared_staff(request, group):
    """What kinds of people the schools of a group share. Who it is only those read who share them."""
    staff = SharedPerson.objects.of_group(group)
    context = {
        "group": group,
        "staff": staff,
        "own": staff.where(request.user, may=Permission.STAFF_VIEW).in_bulk(),
        "ended": SharedPerson.objects.ended_in(group).where(request.user, may=Permission.STAFF_VIEW),
    }
    return render(request, "resources/staff/list.html", context)


@requires(Permission.STAFF_SHARE, on=Group)
def share_person(request, group):
    """Share someone of one's own school."""
    return form_page(
        request,
        ShareForm(request.POST or None, instance=SharedPerson(group=group), schools=own_schools(request.user, group)),
        lambda form: actions.share(form.instance, by=request.user),
        title="Share a member of staff",
        lead="For a term or a school year: a therapist, a site manager, a teacher of one subject.",
        happens=["Next you enter their timetable. No school is asked before that"],
        check=check_year("starts_on"),
        button="Continue",
        refusal=group.why_closed,
        done="",
        back=reverse("resources:shared_staff", args=[group.slug]),
        back_name="Shared staff",
    )


@requires(Permission.STAFF_VIEW, on=SharedPerson)
def shared_person(request, shared):
    """The whole timetable, what comes next for the reader's school, and what that school pays."""
    today = timezone.localdate()
    month = max(dates.first_of_next_month(today), shared.starts_on.replace(day=1))
    led, is_theirs = _led_by(request.user), request.user == shared.person
    runs = request.user.has_perm(Permission.STAFF_RUN, shared)
    own = [each for each in shared.schools.all() if runs or each.school_id in led]
    is_concerned = runs or is_theirs or any(each.counts_on(today) for each in own)
    # In any kind of group, this is for its own people: not for those who may only read its papers or accounts.
    sees_timetable = is_concerned or request.user.has_perm(Permission.PARTNERSHIP_VIEW, shared.group)
    days_away = shared.absences.select_related("school") if is_concerned else []
    months = {each: _month_shown(shared, each, month) for each in own if not each.is_employer}
    found = visits(shared, min([today, *filter(None, months.values())]), month + timedelta(days=31))
    ahead = [visit for visit in found if visit.day >= today]
    coming = []
    for visit in ahead:
        theirs = [each for each in visit.schools if (is_theirs or each in own) and each.counts_on(visit.day)]
        if theirs and (why_not := visit.why_not_for(theirs)) in ("", AWAY):
            coming.append((visit, why_not))
    context = {
        "shared": shared,
        "totals": {each: _cost_in(shown, each, found) if shown else "" for each, shown in months.items()},
        "to_answer": [each for each in own if each.waits and each.school_id in led],
        "to_ask": [each for each in own if runs and not (each.asked_at or each.agreed_at)],
        "times": [
            (time, schools, any(each.agreed_at for each in schools))
            for time, schools in shared.times.items()
            if not time.is_over
        ],
        "sees_timetable": sees_timetable,
        "visits": coming[:COMING_UP],
        "absences": [each for each in days_away if each.ends_on > shared.charged_until],
        "too_late": [each for each in days_away if each.is_over and absences.is_from_today(each, by=request.user)],
        "recharges": _recharges(shared, led) if led else [],
        "led": led,
        "runs": runs,
        "takes_part": runs or any(each.agreed_at for each in own),
        "may_change_last_day": runs and not actions.why_last_day_stays(shared),
    }
    return render(request, "resources/staff/detail.html", context)


def _month_shown(shared, sharing, next_month):
    """The first day of `next_month`, or of the last month of `sharing` if that's earlier; None once all is charged."""
    last_day = min(shared.last_day, sharing.last_day or shared.last_day)
    return min(next_month, last_day.replace(day=1)) if shared.charged_until <= last_day else None


def _cost_in(month, sharing, found):
    """ "March: 3 times, £342.00", from the Visits `found`. Past ones count only if the school had agreed."""
    total, today = Total(), timezone.localdate()
    for visit in found:
        counts = visit.day.replace(day=1) == month and (visit.day >= today or sharing.counts_on(visit.day))
        if counts and sharing in visit.schools and visit.takes_place_for(sharing):
            total.add(visit, sharing)
    return f"{month:%B}: {total}"


def _led_by(user):
    """The ids of the schools for which `user` answers."""
    return roles_of(user).places_with("school", BUDGET_HOLDERS)


@requires(Permission.STAFF_RUN, on=SharedPerson)
def correct_name(request, shared):
    """Correct what they do and, if they have no account, their name."""
    return form_page(
        request,
        NameForm(request.POST or None, shared=shared),
        lambda form: actions.correct(shared, **form.cleaned_data, by=request.user),
        title=f"Correct the details of {shared.name}",
        lead="Use this for a mistake. If someone else takes over, stop sharing and start again.",
        happens=[
            "Schools that agreed or were asked see it in their daily summary",
            "Earlier recharges stay as they are",
        ],
        refusal="This has ended." if shared.is_over else "",
        back=shared,
    )


@requires(Permission.STAFF_RUN, on=SharedPerson)
def change_price(request, shared):
    """Correct the price while no school has agreed to it."""
    return form_page(
        request,
        PriceForm(request.POST or None, shared=shared),
        lambda form: actions.change_price(shared, **form.cleaned_data, by=request.user),
        title=f"Change the price for {shared.name}",
        happens=[ASK_AGAIN],
        refusal=actions.PRICE_IS_AGREED if shared.has_agreed_price() else "",
        back=shared,
    )


@requires(Permission.STAFF_RUN, on=SharedPerson)
def change_last_day(request, shared):
    """Correct the last day while no school has agreed to it."""
    return form_page(
        request,
        ChangeLastDayForm(request.POST or None, initial={"last_day": shared.last_day}),
        lambda form: actions.change_last_day(shared, last_day=form.cleaned_data["last_day"], by=request.user),
        title=f"Change the last day for {shared.name}",
        happens=[ASK_AGAIN],
        refusal=actions.why_last_day_stays(shared),
        back=shared,
    )


@requires(Permission.STAFF_RUN, on=SharedPerson)
def add_weekly_time(request, shared):
    """Add one time after the other."""
    times = [
        (time.when, listed([each.school.short_name for each in those]) + _until(time))
        for time, those in shared.times.items()
        if not time.is_over
    ]

    def add(form):
        said = form.cleaned_data
        actions.add_times(form.instance, weekdays=said["weekday"], schools=said["schools"], by=request.user)
        return redirect("resources:add_weekly_time", shared.pk)

    return form_page(
        request,
        WeeklyTimeForm(request.POST or None, instance=WeeklyTime(shared=shared)),
        add,
        title=f"When and where does {shared.name} work?",
        rows=times,
        button="Add this time",
        refusal="This has ended." if shared.is_over else "",
        done="Added. Add the next time, or go back to the timetable and ask the schools, even if you’ve asked before.",
        back=shared,
        back_label="Back to the timetable",
    )


def _until(time):
    return f". Only until {dates.day(time.last_day)}" if time.ends_on < time.shared.ends_on else ""


@requires(Permission.STAFF_RUN, on=SharedPerson)
def ask_to_share(request, shared):
    """Ask the schools that are new in the timetable."""
    schools = [each.school for each in shared.schools.all() if not (each.asked_at or each.agreed_at)]
    leaders = members.budget_holders_by_school(schools)
    told = members.budget_holders(schools)
    own = [school for school, people in leaders if people == [request.user] and not shared.is_free]
    return form_page(
        request,
        None,
        lambda _: actions.ask(shared, by=request.user),
        title=f"Ask {count(len(schools), 'school') if schools else 'the schools'} to agree",
        rows=[("Schools", "\n".join(map(str, schools)))],
        warnings=[
            *members.not_signed_up(leaders),
            *(
                f"Only you can agree for {school}, and not if you ask. Let a colleague at {shared.employer} ask"
                for school in own
            ),
        ],
        happens=[
            "Each school sees its times and what it would pay",
            "Nothing starts, and it pays nothing, until it agrees",
        ],
        told=told,
        button="Ask them",
        refusal=shared.group.why_closed if schools else "All schools in the timetable have been asked.",
        done="We’re asking the schools." if told else members.NOBODY_TOLD,
        back=shared,
    )


@requires(Permission.STAFF_ANSWER, on=SharingSchool)
def agree_to_share(request, sharing):
    """Agree to one's times after reading what they cost, or decline."""
    shared = sharing.shared
    refusal = "" if sharing.asked_at else f"{shared.employer} is still changing the timetable. You’ll get an email."
    asked_at = sharing.asked_at.isoformat() if sharing.asked_at else ""
    months = [(f"{month:%B %Y}", str(total)) for month, total in coming_months(shared, sharing).items()]
    return form_page(
        request,
        None,
        lambda _: actions.agree(sharing, asked_at=asked_at, by=request.user),
        title=f"Will {sharing.school.short_name} share {shared.name}?",
        lead=f"{shared.job_title}, employed by {shared.employer}, until {dates.day(shared.last_day)}.",
        rows=[*_why(shared, sharing), *([] if shared.is_free else months)],
        warnings=[CLOSED] if shared.group.is_closed else unknown_terms(shared, sharing),
        happens=[
            "You pay nothing"
            if shared.is_free
            else f"{FREE_DAYS}. Recharges are issued a week after the end of each month",
            f"You can leave at any time. Notice runs to the end of next month, currently {_last_day_of_notice(shared)}",
        ],
        button="Agree",
        instead=("No, thank you", lambda _: actions.decline(sharing, by=request.user), "You’ve said no."),
        refusal="Your school has agreed to this." if sharing.agreed_at else refusal,
        done=f"{sharing.school} shares {shared.name}.",
        back=shared,
    )


def _why(shared, sharing):
    """(when, where and why it costs so much) for each time of a school."""
    for time, schools in shared.times.items():
        if sharing in schools:
            text, (net, vat) = f"{time.place}, {amount(round(time.hours, 2), 'hour')}", shared.cost_of(time.hours)
            if not shared.is_free:
                text += f" at {shared.price}: {pounds(net)}" + (" without VAT" if vat else "")
            if len(schools) > 1:
                text += f", shared equally by {len(schools)} schools"
            yield time.when, text + _until(time)


def _last_day_of_notice(shared):
    return dates.day(min(actions.day_after_notice(), shared.ends_on) - timedelta(days=1))


@requires(Permission.STAFF_ANSWER, on=SharingSchool)
def leave_shared_person(request, sharing):
    """Stop sharing someone, with notice."""
    shared = sharing.shared
    refusal = "" if sharing.agreed_at and not sharing.ends_on else f"{sharing} is already leaving, or hasn’t agreed."
    return form_page(
        request,
        None,
        lambda _: actions.leave(sharing, by=request.user),
        title=f"Stop sharing {shared.name}",
        rows=[("School", sharing.school), ("Last day", _last_day_of_notice(shared))],
        happens=[
            "You keep your times until then" if shared.is_free else "You pay for the times until then",
            f"{shared.employer} will see this in its daily summary",
            "You can’t undo this",
        ],
        button="Stop sharing",
        stops=True,
        refusal="This has ended." if shared.is_over else refusal,
        done=f"{sharing.school} is leaving.",
        back=shared,
    )


@requires(Permission.STAFF_RUN, on=WeeklyTime)
def end_weekly_time(request, time):
    """End one time of the week."""
    shared = time.shared

    def end(last_day):
        actions.end(shared, [time], last_day=last_day, by=request.user)

    is_agreed = time.schools.agreed().exists()
    deleted = (
        "If this time hasn’t begun by then, it’s deleted"
        if is_agreed
        else "No school has agreed to it, so it’s deleted"
    )
    return _end_page(request, time, end, is_agreed=is_agreed, deleted=deleted, title=f"End {time}", back=shared)


@requires(Permission.STAFF_RUN, on=SharedPerson)
def stop_sharing(request, shared):
    """End the whole timetable."""
    is_in_group = request.user.has_perm(Permission.STAFF_SHARE, shared.group)
    is_agreed = any(each.agreed_at for each in shared.schools.all())
    some = "We delete times that aren’t agreed or start after the last day. If none is left, the price goes too"
    return _end_page(
        request,
        shared,
        lambda last_day: actions.stop(shared, last_day=last_day, by=request.user),
        is_agreed=is_agreed,
        deleted=some if is_agreed else "No school has agreed, so we delete the price and timetable",
        title=f"Stop sharing {shared.name}",
        done=lambda is_kept: "Saved." if is_kept else f"We’ve deleted the price and timetable of {shared.name}.",
        back=reverse("resources:shared_staff", args=[shared.group.slug]) if is_in_group else "home",
    )


def _end_page(request, ending, act, *, is_agreed, deleted, **page):
    """What no school has agreed to is deleted, so no last day is asked for."""
    told = "Schools that agreed get an email, and pay nothing for later days"
    return form_page(
        request,
        LastDayForm(request.POST or None, latest=ending.last_day) if is_agreed else None,
        lambda form: act(form.cleaned_data["last_day"] if is_agreed else timezone.localdate()),
        happens=[*([told] if is_agreed else []), deleted, "You can’t undo this"],
        button="End it",
        stops=True,
        refusal="This has ended." if ending.is_over else "",
        **page,
    )


@requires(Permission.STAFF_ANSWER, on=SharedPerson)
def be_away(request, shared):
    """Say that the person doesn't come: the employer for all schools, another for itself."""
    is_employer = request.user.has_perm(Permission.STAFF_RUN, shared)
    schools = schools_that_share(shared, request.user)
    refusal = "" if schools else "Your school hasn’t agreed to share them."
    absence = Absence(shared=shared, covered_by=shared.covered_by if is_employer else "")
    return form_page(
        request,
        AwayForm(request.POST or None, instance=absence, schools=schools),
        lambda form: absences.be_away(form.instance, by=request.user),
        title=f"{shared.name} is away" if is_employer else f"{shared.name} didn’t come, or isn’t coming",
        happens=[
            "The schools affected are told, and don’t pay for those days"
            if is_employer
            else f"You don’t pay for these days. We’ll tell {shared.employer}"
        ],
        refusal="This has ended and has already been charged." if shared.charged_until >= shared.ends_on else refusal,
        check=_check_past_visits,
        button="Save",
        back=shared,
    )


def _check_past_visits(form):
    """A second page if more than one day's visits that are over would never be charged: a wrong first day does that."""
    lost = absences.lost_for_good(form.instance)
    if len({visit.day for visit in lost}) < 2:
        return None
    return {
        "title": "Check the visits that were missed",
        "rows": [(dates.near_day(visit.day), f"{visit.time.hours_of_day}, {visit.time.place}") for visit in lost],
        "happens": ["Nobody pays for these visits", "You can’t undo this for days that have passed"],
    }


@requires(Permission.STAFF_ANSWER, on=Absence)
def remove_absence(request, absence):
    """Take back that someone is away."""
    from_today = absences.is_from_today(absence, by=request.user)
    count_again = "The days from today on count again" if from_today else "These days count again"
    return form_page(
        request,
        None,
        lambda _: absences.come_after_all(absence, by=request.user),
        title=f"{absence.shared.name} is coming after all?",
        rows=[("Days", dates.near_days(absence.starts_on, absence.last_day))],
        happens=[count_again, "We’ll tell everyone who was told before"],
        button="Yes, coming after all",
        done="Saved.",
        back=absence.shared,
    )


def _recharges(shared, schools):
    recharges = Recharge.objects.about(label_of(shared)).of_schools(schools)
    return recharges.for_listing().select_related("invoice__credit_note")
