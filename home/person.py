"""What the home page shows to someone who is signed in."""

from django.utils import timezone

import clusters.home
import funding.home
import ledger.home
import meetings.home
import meetings.polls.home
import outbox.home
import partnerships.home
import resources.home
import training.home
from clusters import members
from clusters.models import Group, Post
from clusters.permissions.roles import roles_for, roles_of
from clusters.permissions.table import WHO_MAY, Permission, Role
from common import dates, todo
from common.wording import listed, names_of
from home import area
from meetings.calendars import month
from meetings.models import Decision, Meeting
from resources.models import Booking

DATES = 5
TO_DO = 3
DECISIONS = 3
GROUPS = 12
STARTS = {
    "meeting": Permission.MEETING_SCHEDULE,
    "cover": Permission.COVER_ASK,
    "invoice": Permission.INVOICE_DRAFT,
}
"""What people may start from here: in a cluster of theirs, or where they have none in another group."""


def page_of(user):
    """The template, and all that it needs."""
    areas, roles = area.areas_of(user), roles_of(user)
    if areas and not roles.jobs and not roles.group:
        # An officer without a school or group of their own has no meetings to answer and no dates.
        return "home/officer.html", _officer(user, areas)
    return "home/home.html", _member(user, areas)


def _officer(user, areas):
    starts = {"meeting": any(each.clusters or each.governor_groups for each in areas)}
    is_free = not any(each.to_do for each in areas)
    return {
        "greeting": greeting(user),
        "today": timezone.localdate(),
        "areas": areas,
        "starts": starts,
        "is_free": is_free,
        "summary": area.governor_groups_in_short(areas),
    }


def _member(user, areas):
    ahead = meetings.home.open_meetings(user)
    questions = meetings.home.questions(user, ahead)
    polls = sorted(meetings.polls.home.cards_for(user), key=lambda each: each.press == "undo")
    groups = list(Group.objects.where(user, may=Permission.GROUP_SEE_PEOPLE).active().own_first(user)[: GROUPS + 1])
    may_read, is_governor = WHO_MAY[Permission.MEETING_VIEW], roles_of(user).anywhere({Role.GOVERNOR})
    # Governors also read what the cluster shares with their group; nobody else is looked up for it.
    roles = roles_for(user, may_read) if is_governor else roles_of(user)
    decisions = Decision.objects.recent_in(roles.places_with("group", may_read)).with_groups()
    waiting = sum(answer is None for replies in ahead.values() for answer in replies.values())
    return {
        "greeting": greeting(user),
        "today": timezone.localdate(),
        "questions": questions,
        "polls": polls,
        "waiting": waiting + sum(each.press != "undo" for each in polls),
        "also_waiting": max(sum(map(meetings.home.is_waiting, ahead.values())) - meetings.home.CARDS, 0),
        "starts": {
            name: next((group for group in groups if user.has_perm(permission, group)), None)
            for name, permission in STARTS.items()
        },
        "change_of_term": _weeks_ahead(user).next_change(_schools_with_terms(user)),
        "decisions": decisions[:DECISIONS],
        "groups": groups[:GROUPS],
        "has_more_groups": len(groups) > GROUPS,
        "reads_accounts": not groups and roles_for(user, {Role.AUDITOR}).anywhere({Role.AUDITOR}),
        "reads_papers": not groups and roles_for(user, {Role.READER}).anywhere({Role.READER}),
        "schools": members.schools_of(user),
        "boards": Post.objects.as_governor(user) if is_governor else [],
        "areas": areas,
        **({} if questions or polls else to_do_parts(user)),
    }


def dates_of(user):
    """What is next, and the weeks in which it is. The home page fetches it once it has shown what to reply to."""
    diary = _diary(user)
    return {"diary": diary[:DATES], "month": _weeks_ahead(user, diary)}


def _diary(user, **how_many):
    ahead = meetings.home.next_meetings(user, **how_many)
    diary = [*meetings.home.diary(ahead), *training.home.diary(user, **how_many)]
    return sorted(diary, key=lambda entry: entry.starts_at)


def still_on(days, school, user):
    """ "Still booked: Moderation (Wednesday 10 February)": what `user` and `school` have on `days`, which are closed
    now; empty without anything."""
    if not days:
        return ""
    going = [entry for entry in _diary(user, at_most=None) if entry.kind in ("yes", "wait")]
    things = [(str(entry), entry.starts_at) for entry in going if dates.in_london(entry.starts_at).date() in days]
    hosted = Meeting.objects.where(user, may=Permission.MEETING_VIEW).hosted_on(days, school)
    things += [each for meeting in hosted if (each := (str(meeting), meeting.starts_at)) not in things]
    things += [(str(booking.resource), booking.starts_at) for booking in Booking.objects.of_school_on(days, school)]
    named = [f"{name} ({dates.near_day(starts_at)})" for name, starts_at in things]
    return f"Still booked: {listed(named)}." if named else ""


def _weeks_ahead(user, diary=()):
    places = members.schools_of(user)  # someone at a college meets schools too
    authorities = {*roles_of(user).authority, *(each.authority_id for each in places)}
    return month.ahead(diary, schools=_schools_with_terms(user), authorities=authorities)


def _schools_with_terms(user):
    return [each for each in members.schools_of(user) if not each.is_partner]


def greeting(user):
    """ "Good morning, Ruth", or "Good morning, Mrs Tate" where no first name is known."""
    hour, names = dates.in_london(timezone.now()).hour, names_of(user)
    is_first_name = len(names) > 1 and names[0][0].isupper() and names[0][-1].islower()  # not "de", "JA" or "Tate,"
    name = names[0] if is_first_name else user
    return f"Good {'morning' if hour < 12 else 'afternoon' if hour < 18 else 'evening'}, {name}"


def to_do_parts(user):
    """What the person reads first of all that there is to do, and the rest. Officers also learn if no emails go out."""
    is_officer = roles_of(user).anywhere({Role.OFFICER})
    to_do, warning = to_do_of(user), outbox.home.why_none_go_out() if is_officer else ""
    return {
        "to_do": to_do[:TO_DO],
        "more_to_do": to_do[TO_DO:],
        "more_in_words": _more(to_do),
        "is_cut": len(to_do) == todo.AT_MOST,
        "is_roomy": is_officer,
        "warning": warning,
    }


def to_do_of(user):
    """What waits for `user` in all apps, the soonest first, but for meetings to answer and what an officer's area
    lacks."""
    return todo.soonest(
        [
            *clusters.home.waiting_for(user),
            *funding.home.waiting_for(user),
            *ledger.home.waiting_for(user),
            *meetings.home.waiting_for(user),
            *outbox.home.waiting_for(user),
            *partnerships.home.waiting_for(user),
            *resources.home.waiting_for(user),
            *training.home.waiting_for(user),
        ]
    )


def _more(to_do):
    """ "4 more: the next is due by Thursday 14 January"."""
    number = "More to do" if len(to_do) == todo.AT_MOST else f"{len(to_do) - TO_DO} more"
    following = to_do[TO_DO].due_in_words if len(to_do) > TO_DO else ""
    if following.startswith("by"):
        return f"{number}: the next is due {following}"
    return f"{number}: the next {following}" if following else number
