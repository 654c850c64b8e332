"""The home page, pages that show several apps at once, and those that the footer links to."""

from datetime import date, timedelta

from django.conf import settings
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, render

from clusters import actions as groups
from clusters import leaving, members
from clusters.forms import ClosingForm
from clusters.maps.views import front
from clusters.models import Group, LocalAuthority, Post, School
from clusters.people import actions as posts
from clusters.permissions.guard import requires
from clusters.permissions.roles import roles_of
from clusters.permissions.table import WHO_MAY, Job, Permission, Role
from common import dates, pdf
from common.exports import csv_response
from common.guards import public, signed_in
from common.pages import form_page
from home import actions, person, sharing
from home import area as areas
from home import decision as decisions
from home import handover as handovers
from home import partnership as partnerships
from home import plan as plans
from home import reach as reaches
from home import report as reports
from home.personal_data.retention import PERIODS
from meetings.answers.questions import answers_to, questions_for
from meetings.models import Decision, Followup, Meeting
from meetings.terms.forms import ClosedDaysForm
from partnerships.years import year_of
from resources.models import Booking, CoverRequest, SharedPerson

COUNCIL = {"Governance officers": Role.OFFICER, "Advisers": Role.ADVISER}
MINUTE = 60
WEEK = 7 * 24 * 60 * MINUTE
STAFF_ARE_TOLD = "If this changes visits of shared staff, any other school that it affects gets an email"


@public
def home(request):
    """What waits for this person and what is next; for people who are not signed in, the front page."""
    if not request.user.is_authenticated:
        return front(request)
    template, page = person.page_of(request.user)
    return render(request, template, page | {"taken_over": handovers.schools_taken_over_by(request.user)})


@requires(Permission.SCHOOL_TAKE_OVER, on=School)
def handover(request, school):
    """What the school has agreed, what is open and who can help, for someone who is new there."""
    return render(request, "home/handover.html", handovers.page_of(school, request.user))


@requires(Permission.CLOSED_DAYS_SET, on=School.objects.for_guard().schools())
def closed_days(request, school):
    """Add, change and delete the INSET days and other closed days of a school."""
    return form_page(
        request,
        ClosedDaysForm(request.POST or None, school=school),
        lambda form: actions.set_closed_days(school, **form.cleaned_data, by=request.user),
        title=f"When is {school} closed?",
        lead="Anyone booking a meeting on one of these days gets a warning. School holidays come from the council.",
        happens=[STAFF_ARE_TOLD] if SharedPerson.objects.coming_to(school).exists() else [],
        button="Save",
        check=lambda form: _check_closed_days(school, form),
        done=lambda new: f"The closed days are saved. {person.still_on(new, school, request.user)}".strip(),
        back=school,
    )


def _check_closed_days(school, form):
    """A school that enters its terms here would be closed for all of them, and wouldn't be charged for shared staff."""
    page = _booked_by_others(school, **form.cleaned_data)
    if doubtful := form.like_terms():
        return (page or {"button": "Yes, we’re closed then"}) | {
            "title": f"Is {school} closed on these days?",
            "lead": "List only days when you’re closed, not your terms.",
            "warnings": [f"We would mark you as closed: {each.when} (“{each.why}”)" for each in doubtful],
        }
    return page


def _booked_by_others(school, closed, before):
    """What the page says before anyone gets an email about a new closed day."""
    bookings = list(Booking.objects.of_others_on(closed.keys() - before.keys(), school).order_by("starts_at", "pk"))
    return bookings and {
        "title": "Other schools have booked something of yours",
        "lead": "",
        "rows": [(booking.school, booking) for booking in bookings],
        "happens": ["Their bookings stay. They get an email that asks them to check with you"],
        "button": "Save and tell them",
    }


@requires(Permission.STATEMENT_VIEW, on=School)
def give_and_take(request, school):
    """What a school gave others and got from them, for those who lead it. A group's page loads a short version."""
    template = "home/_gave_and_got.html" if request.htmx else "home/give_and_take.html"
    return render(request, template, sharing.page_of(school, request.GET.get("year", "")))


@signed_in
def to_do(request):
    """What waits for this person besides meetings. The home page fetches it once it has shown what to reply to."""
    return render(request, "home/to_do.html", person.to_do_parts(request.user))


@signed_in
def dates_(request):
    """What is next for this person, beside a month."""
    return render(request, "home/dates.html", person.dates_of(request.user))


@public
def group(request, slug):
    """A group's public facts and schools; for its own people also who is in it, when it meets and what happened."""
    group = get_object_or_404(Group.objects.select_related("authority", "governor_group", "fee_scheme"), slug=slug)
    if group.is_partnership:
        return _partnership(request, group)
    memberships = sorted(group.memberships.not_ended().with_members(), key=lambda each: each.school.is_partner)
    schools = list(dict.fromkeys(each.school for each in memberships))
    context = {"group": group, "members": schools, "has_partners": any(school.is_partner for school in schools)}
    context |= _who_can_see(request.user, group)
    seated = {}
    if context["shows_people"]:
        seated = members.seated_posts(group, schools=schools)
        context["own_schools"] = jobs = roles_of(request.user).jobs
        own = [school for school in schools if school.pk in jobs]
        led = (school for school in own if request.user.has_perm(Permission.STATEMENT_VIEW, school))
        context["own_school"] = next(led, None)
    elif group.kind in (Group.Kind.NETWORK, Group.Kind.GOVERNORS):
        # Whoever leads a school says who represents it.
        own = [school for school in schools if request.user.has_perm(Permission.SCHOOL_INVITE_PEOPLE, school)]
        seated = members.seated_posts(group, schools=own) if own else {}
    if request.user.has_perm(Permission.MEETING_VIEW, group):
        current = [each for each in memberships if not each.is_to_come]
        answers = answers_to(Meeting.objects.of_group(group).upcoming().for_listing()[:1], current)
        context["may_see_meetings"] = True
        context["meeting"] = meeting = next(iter(answers), None)
        context["questions"] = questions_for(request.user, answers) if meeting and meeting.is_open else []
        september = date(year_of(), 9, 1)
        context["decisions"] = decided = list(Decision.objects.of_group_since(group, september)[:3])
        context["year"] = Followup.objects.numbers_since(september, group=group) if decided else None
    context["schools"] = [
        (
            each,
            seated.get(each.school, []),
            Job.HEAD in group.seats and members.is_without_head(seated.get(each.school, [])),
        )
        for each in memberships
    ]
    return render(request, "home/group.html", context)


def _partnership(request, group):
    """What its members need first; they read what everyone reads below it, or at `?public`."""
    is_member = request.user.has_perm(Permission.PARTNERSHIP_VIEW, group)
    if is_member and "public" not in request.GET:
        page = partnerships.members_page_of(group, request.user) | _who_can_see(request.user, group)
        return render(request, "home/partnership/members.html", page)
    page = partnerships.public_page_of(group) | {"is_member": is_member}
    return render(request, "home/partnership/public.html", page)


def _who_can_see(user, group):
    """Whether `user` sees who is in `group`, and what they are told about who else does."""
    if not user.has_perm(Permission.GROUP_SEE_PEOPLE, group):
        return {"shows_people": False}
    return {
        "shows_people": True,
        "of_council": [(people, _allowed_in_groups(role)) for people, role in COUNCIL.items()],
    }


@requires(Permission.PARTNERSHIP_VIEW, on=Group, may_see=Permission.PARTNERSHIP_VIEW)
def plan(request, group):
    """What a group's schools need in a school year, what they do about it, and what has changed."""
    page = plans.page_of(group, request.user, year=request.GET.get("year"), chosen=request.GET.get("priority", ""))
    return render(request, "home/plan.html", page)


@requires(Permission.PARTNERSHIP_VIEW, on=Group, may_see=Permission.PARTNERSHIP_VIEW)
def report(request, group):
    """A group's school year on two pages."""
    return render(request, "home/report.html", reports.page_of(group, request.user, request.GET.get("year", "")))


@requires(Permission.PARTNERSHIP_VIEW, on=Group, may_see=Permission.PARTNERSHIP_VIEW)
def report_pdf(request, group):
    """The same as a PDF."""
    page = reports.page_of(group, request.user, request.GET.get("year", ""))
    drawn = pdf.draw("home/report.typ", **reports.words_of(page))
    return HttpResponse(drawn, content_type="application/pdf", headers={"Cache-Control": "private, no-store"})


@requires(Permission.AREA_RUN, on=LocalAuthority)
def health(request, authority):
    """What the groups of an authority lack. The officer's home page fetches it once it has shown what to do first."""
    groups = areas.health_of(authority, at_most=areas.LISTED if request.htmx else None)
    return render(request, "home/health.html", {"authority": authority, **groups})


@requires(Permission.AREA_RUN, on=LocalAuthority)
def reach(request, authority):
    """How the groups of an authority work."""
    rows = [(group, list(zip(reaches.HEADER[1:], cells, strict=True))) for group, cells in reaches.rows_of(authority)]
    return render(request, "home/reach.html", {"authority": authority, "header": reaches.HEADER, "rows": rows})


@requires(Permission.AREA_RUN, on=LocalAuthority)
def reach_csv(request, authority):
    """The same as a file."""
    rows = ([str(group), *cells] for group, cells in reaches.rows_of(authority))
    return csv_response(f"clusters-{authority.code}", reaches.HEADER, rows)


@requires(Permission.MEETING_VIEW, on=Decision.objects.announced().for_guard())
def decision(request, decision):
    """What a meeting decided, what the schools that weren't there say, and everything that followed."""
    return render(request, "home/decision.html", decisions.page_of(decision, request.user))


def _allowed_in_groups(role):
    """What `role` may do with a group, its meetings and its courses, as the permission table says it."""
    of_groups = (each for each in Permission if each.name.startswith(("GROUP_", "MEETING_", "COURSE_")))
    return [permission.label for permission in of_groups if role in WHO_MAY[permission]]


@requires(Permission.POST_ANSWER, on=Post)
def answer_post(request, post):
    """Accept or decline a post. Whoever takes it over from someone finds here what they need."""
    why_outside = post.replaces and not post.problem and posts.why_outside(post)
    is_handover = post.replaces and (post.is_held or not (post.problem or why_outside))
    offered_by = f"{post.offered_by} invites you" if post.offered_by else "You are invited"
    happens = [f"You can accept until {dates.day(post.last_day_to_accept)}"]
    if post.replaces and not post.replaces.is_given_up_by(post.starts_on):
        happens.append(f"{post.replaces.user} stops being {post.job_in_text} when you accept")
    if post.school:
        officers = ", and the governance officers," if post.has_term else ""
        happens.append(f"The people who lead {post.school} or manage its budget{officers} can see your qualifications")
    why_lapsed = not post.problem and members.why_not_in_force(post)
    warning = why_lapsed or why_outside
    return form_page(
        request,
        None,
        lambda _: posts.accept(post, by=request.user),
        title=post.question,
        lead="" if post.is_over else f"{offered_by} as {post.title}, from {dates.day(post.starts_on)}.",
        warnings=[warning] if warning else _ends_with_job(post),
        happens=happens,
        refusal=post.problem,
        button="Accept",
        instead=(
            "Decline",
            lambda _: posts.decline(post, by=request.user),
            "You’ve declined." if why_lapsed else "You’ve declined. We’ll tell the person who invited you.",
        ),
        done=lambda post: (
            f"From {dates.day(post.starts_on)} you’re {post.title}." if post.is_to_come else f"You’re now {post.title}."
        ),
        back="home",
        about="home/_handover.html" if is_handover else "",
        post=post,
        of_parts=Meeting.objects.of_parts(post.group).upcoming()[:5] if is_handover else [],
        colleagues=post.group.posts.current().for_listing() if is_handover else [],
        schools=members.seated_posts(post.group) if is_handover else {},
    )


def _ends_with_job(offer):
    """A warning if the `offer` of a post in a group would end with a job that its person is leaving."""
    ends_on, place = leaving.end_of_offer(offer) if offer.group_id and not offer.problem else (None, "")
    if not ends_on:
        return []
    return [
        f"This role ends with your job at {place}, on {dates.day(ends_on - timedelta(days=1))}. "
        "If you’re moving to another school in the group, accept that invitation first."
    ]


@requires(Permission.GROUP_CLOSE, on=Group)
def close_group(request, group):
    """Close a group, which cancels its meetings and training."""
    ahead, cover = Meeting.objects.of_group(group).open(), CoverRequest.objects.of_group(group).open().for_listing()
    courses, polls = group.courses.not_begun(), group.polls.undecided()
    joining = ", ".join(str(each.school) for each in group.memberships.to_come().with_members())
    return form_page(
        request,
        ClosingForm(request.POST or None),
        lambda form: actions.close_group(group, **form.cleaned_data, by=request.user),
        title=f"Close {group}",
        lead="Nothing is deleted and you can reopen it, but what is cancelled stays cancelled.",
        warnings=[
            "First send out the last minutes, let the days to object pass, and deal with requests for money, "
            "awards and invoices",
            *(
                [f"{joining} would have joined. If that was a move, call it off in the old group too"]
                if joining
                else []
            ),
        ],
        lists={
            "What is cancelled": [
                *[f"{each}, {dates.near_day(each.starts_at)}" for each in ahead],
                *[f"Finding a date for “{poll}”" for poll in polls],
                *[str(course) for course in courses],
                *[f"Request for cover at {each.school.short_name}: {each}" for each in cover],
            ],
            "What stops": [
                "New meetings, schools and invitations to run it",
                "Adding shared invoices, invoicing contracts and paying awards",
                "Borrowing and asking for cover",
            ],
            "What carries on": [
                "Courses that have begun, schools’ own bookings, accepted cover and shared staff",
                "Unpaid recharges" + (", and costs already shared for cancelled courses" if courses else ""),
                "Sharing a course’s cost and issuing recharges, but only by organisers and cluster business managers",
                *[f"{part} stays open" for part in members.parts_of(group)],
            ],
            "Who sees what": [
                "Anyone affected by a cancellation gets an email. Other members see this in their daily summary",
                "It leaves the map and lists, and its stories are no longer public",
                "Only those who run it and governance officers see its meetings and documents",
                "Public documents stay public, and advisers still see its people",
                "Auditors and groups that were given access can’t read its papers or accounts",
            ],
        },
        button="Close the group",
        stops=True,
        refusal=group.why_closed,
        done=f"{group} is closed. We’re telling its members.",
        back=group,
    )


@requires(Permission.GROUP_CLOSE, on=Group)
def reopen_group(request, group):
    """Open a closed group again. Its meetings were cancelled and stay so."""
    elsewhere = ", ".join(f"{each.school} (now in {each.group})" for each in members.in_other_clusters(group))
    return form_page(
        request,
        None,
        lambda _: groups.reopen(group, by=request.user),
        title=f"Reopen {group}",
        lead=f"It closed on {dates.day(group.closed_at)}." if group.closed_at else "",
        warnings=[f"{elsewhere} will be in two clusters, until you change that."] if elsewhere else [],
        happens=[
            "Its schools and organisers rejoin straight away",
            "Anyone who was given access, such as an auditor, can read it again until their last day",
            "Meetings, courses and events that were cancelled when it closed stay cancelled",
            "Contracts are invoiced again for their current year, but not for a year that ended meanwhile",
        ],
        told=members.who_is_told(group),
        in_summary=True,
        button="Reopen the group",
        refusal="" if group.closed_at else f"{group} is open.",
        done=f"{group} is open again. We’re telling its members.",
        back=group,
    )


@public
def accessibility(request):
    return render(request, "home/accessibility.html", {"dates": settings.ACCESSIBILITY_DATES})


@public
def privacy(request):
    return render(request, "home/privacy.html", {"periods": PERIODS})


@public
def cookies(request):
    """The cookies that the portal saves, by the names and for the time that hold in this installation."""
    saved = {
        "session_cookie": settings.SESSION_COOKIE_NAME,
        "idle_minutes": settings.SESSION_COOKIE_AGE // MINUTE,
        "session_hours": settings.LONGEST_SESSION // timedelta(hours=1),
        "browser_cookie": settings.BROWSER_COOKIE_NAME,
        "form_cookie": settings.CSRF_COOKIE_NAME,
        "form_weeks": settings.CSRF_COOKIE_AGE // WEEK,
        "message_cookie": settings.MESSAGE_COOKIE_NAME,
    }
    return render(request, "home/cookies.html", saved)
