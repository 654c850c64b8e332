"""Who is told what about groups and their schools."""

from django.utils import timezone

from clusters import leaving, members
from clusters.models import Post
from clusters.permissions.people import who_can_open
from clusters.permissions.scope import follow
from clusters.permissions.table import Job, Permission
from common import dates
from common.wording import listed
from outbox import actions as outbox
from outbox.models import News
from outbox.outgoing import row_of


def tell_members(line, *, to, about, **options):
    """`outbox.tell` about something of a group. Whoever can't open it, because the group has closed or their school
    has left, gets a link to the group's page."""
    to, can_open = set(to), who_can_open(about)
    outbox.tell(line, to=to & can_open, about=about, **options)
    outbox.tell(line, to=to - can_open, about=about, url=about.group.get_absolute_url(), **options)


def relink_news(group, schools):
    """Link waiting news of `group` to the group's page, for the people of `schools` who can no longer open what it's
    about: the group has closed, or their school has left."""
    posts = Post.objects.current().filter(school__in=schools)
    waiting = News.objects.filter(reader__in=posts.values("user"))
    for label in set(waiting.values_list("about", flat=True)):
        about = row_of(label)
        scope = getattr(about, "SCOPE", None)
        if scope and scope.group and follow(scope.group, about) == group.pk:
            waiting.filter(about=label).exclude(reader__in=who_can_open(about)).update(url=group.get_absolute_url())


def group_established(group, people, *, by):
    """The people of the cluster hear that it has a governor group."""
    line = f"{by} set up this governor group for the schools of {group.matched_cluster}. Say who represents yours"
    outbox.tell(line, to=people, about=group, must_act=True, by=by)


def group_closed(group, *, reason, by):
    outbox.tell(f"{by} closed this group: {reason}", to=members.who_is_told(group), about=group, by=by)


def group_reopened(group, *, by):
    line = f"{by} reopened this group. Meetings that were cancelled stay cancelled"
    outbox.tell(line, to=members.who_is_told(group), about=group, by=by)


def school_invited(invitation, to, *, by):
    """Those who may answer for the school decide whether it joins the group. Whoever invites it does not read their
    names among the emails sent on their behalf."""
    outbox.send(
        "clusters/emails/school_invited",
        to=to,
        about=invitation,
        reply_to=by.email,
        invitation=invitation,
        inviter=by,
        role=members.job_title_of(by),
    )


def school_without_head_invited(invitation, *, by):
    """The officers answer for it. They read it in their summary, because many schools may be invited at once."""
    line = f"{by} invited this school, whose head teacher hasn’t signed up yet. "
    line += f"Please accept or decline by {dates.day(invitation.answer_by)}"
    if invitation.is_to_stay:
        line += ". It’s invited to stay, and leaves the group unless you accept"
    outbox.tell(line, to=members.officers_of(invitation.school.authority), about=invitation, must_act=True, by=by)


def school_accepted(invitation, *, by):
    """Whoever invited the school hears that it joins, and so does its head teacher if someone else accepted."""
    line, to = f"{invitation.school} is joining", set(_who_invited(invitation))
    if invitation.is_to_stay:  # `school_stays` tells the organisers
        line, to = f"{invitation.school} has agreed to stay", to - set(members.organisers(invitation.group))
    outbox.tell(line, to=to, about=invitation.group, by=by)
    _tell_heads(f"{by} accepted this invitation for your school", invitation, by=by)


def school_declined(invitation, *, by):
    """Whoever invited the school hears that it won't join, and so does its head teacher if someone else said that."""
    line = f"{invitation.school} won’t {'stay' if invitation.is_to_stay else 'join'}"
    outbox.tell(line, to=_who_invited(invitation), about=invitation.group, by=by)
    _tell_heads(f"{by} declined this invitation for your school", invitation, by=by)


def school_added_instead(invitation, starts_on, *, by):
    """Its head teacher, who hasn't accepted `invitation`, would otherwise think that the school isn't in the group."""
    line = f"{by} added {invitation.school} to this group from {dates.day(starts_on)}. It can leave on any day"
    _tell_heads(line, invitation, about=invitation.group, by=by)


def _tell_heads(line, invitation, *, about=None, by):
    school = invitation.school
    heads = members.holders_of([Job.HEAD], [school])[school.pk]
    outbox.tell(line, to=heads, about=about or invitation, must_act=True, by=by)


def _who_invited(invitation):
    """Whoever sent `invitation` or, once they have left, the group's organisers or else the officers."""
    person, group = invitation.invited_by, invitation.group
    if person.has_perm(Permission.GROUP_INVITE_SCHOOLS, group):
        return [person]
    return members.organisers(group) or members.officers_of(group.authority)


def school_closed(membership, *, by):
    """Those who organise the group hear that one of its schools has closed."""
    line = f"{membership.school} has closed: its last day was {dates.day(membership.school.closes_on)}"
    _tell_organisers(line, membership, by=by)


def successor_awaited(membership, *, by):
    """The organisers and the school's leaders hear that it drops out of the group until its successor takes over."""
    group, school = membership.group, membership.school
    if not group.is_closed:
        to = {*members.organisers(group), *members.leaders_of(school)}
        outbox.tell(_until_confirmed(membership), to=to, about=group, by=by)


def take_back_successor_awaited(memberships):
    for membership in memberships.select_related("group"):
        outbox.take_back(_until_confirmed(membership), about=membership.group)


def _until_confirmed(membership):
    school, until = membership.school, "the council’s governance officer has confirmed that"
    if membership.group.authority_id != school.authority_id:
        until = "the group has invited that school and it has joined"
    follows = f"The register says that another school follows {school}"
    return f"{follows}. From the day it closes, its people get none of this group’s emails until {until}"


def _tell_organisers(line, membership, *, staying=(), by):
    """The officers hear it where there is no organiser. They also do if the school's people still have roles in the
    group: these may have moved to another school, so a person decides. `staying` are the ids of those known to stay."""
    group = membership.group
    to = members.organisers(group) or members.officers_of(group.authority)
    if offices := leaving.offices_of_school(membership).exclude(user__in=staying):
        names = listed(sorted({str(office.user) for office in offices}))
        line += f". Please check the roles that its staff still have in the group: {names}"
        to = [*to, *members.officers_of(group.authority)]
    if offices or not group.closed_at:
        outbox.tell(line, to=to, about=group, must_act=bool(offices), by=by)


def school_followed(membership, *, successors, moving, by):
    """Those who organise the group hear which schools take the place of one of its own: {school: day}. `moving`
    are the posts whose holders are invited there."""
    old = membership.school
    new = listed([f"{school.name_beside(old)} from {dates.short_day(day)}" for school, day in successors.items()])
    line = f"{old} is followed by {new}. Its course places, panel seats, bookings and awards don’t move"
    line = ". ".join([line, *only_invited(old, successors)])
    if min(successors.values()) < timezone.localdate():
        line += ". If the group has met since, mark in the minutes whether it came"
    there = [*school.posts.not_ended() for school in successors]
    _tell_organisers(line, membership, staying=[post.user_id for post in [*moving, *there]], by=by)


def membership_taken_over(school, old, day, *, by):
    """Those who lead `school` hear that it takes over the membership `old` on `day`. They didn't ask for it, and a
    group may cost money."""
    line = f"Your school takes the place of {old.school} in {old.group} from {dates.day(day)}"
    outbox.tell(line, to=members.leaders_of(school), about=school, must_act=True, by=by)


def school_split_off(school, old, day, *, by):
    """Those who lead `school` and the group's organisers hear that it joins the group of the membership `old`."""
    line = f"{school} splits from {old.school} and joins {old.group} from {dates.short_day(day)}"
    outbox.tell(line, to=members.leaders_of(school), about=school, must_act=True, by=by)
    outbox.tell(line, to=members.organisers(old.group), about=old.group, by=by)


def leaves_as_planned(school, old, last_day, *, by):
    """Those who lead `school` hear that the membership `old`, which it takes over, was going to end."""
    line = f"{old.school} was leaving {old.group}, so your school’s last day there is {dates.day(last_day)}"
    outbox.tell(line, to=members.leaders_of(school), about=school, must_act=True, by=by)


def only_invited(school, successors):
    """A sentence about each of `successors` that isn't simply put into the groups of `school`."""
    others = [each for each in successors if each.authority_id != school.authority_id]
    return [f"{each} belongs to another council, so it may first have to accept an invitation" for each in others]


def own_school_left(membership, seated, *, by):
    """Those who lead the school, and those who were `seated` in the group for it, hear that it leaves."""
    school, group = membership.school, membership.group
    if membership.is_to_come and membership.ends_on == membership.starts_on:
        line = _not_joining(membership)
    else:
        line = f"{by} took {school} out of {group}: its last day there is {dates.day(membership.last_day)}"
        line += f". {_calendar_advice(group)}"
    outbox.tell(line, to={*seated, *members.leaders_of(school)}, about=school, must_act=True, by=by)


def take_back_own_school_left(membership):
    """The school has been added again, with `membership`. If that begins later, it's still out until then."""
    outbox.take_back(_not_joining(membership), about=membership.school)
    if not membership.is_to_come:
        outbox.take_back_ending(_calendar_advice(membership.group), about=membership.school)


def _not_joining(membership):
    return f"{membership.school} won’t be joining {membership.group} after all"


def _calendar_advice(group):
    return f"Check whether you still go to any later meetings of {group} that are in your calendar"


def school_left(membership, *, successors=(), by):
    """Those who organise the group hear that a school leaves it, and which schools take its place."""
    if membership.is_to_come and membership.ends_on == membership.starts_on:
        line = f"{membership.school} won’t be joining after all"
    elif membership.is_over:
        line = f"{membership.school} has left: its last day was {dates.day(membership.last_day)}"
    else:
        line = _line_about_leaving(membership)
    line += "".join(f". {school} takes its place: invite it if it should stay in the group" for school in successors)
    _tell_organisers(line, membership, by=by)


def school_stays(membership, *, by):
    """The organisers and the school's leaders hear that `membership`, which still has its end, won't end after all. So
    do the officers, who say which schools a cluster has."""
    school, group = membership.school, membership.group
    outbox.take_back(_line_about_leaving(membership), about=group)
    to = [*members.organisers(group), *members.leaders_of(school)]
    to += members.officers_of(group.authority) if group.is_cluster else []
    outbox.tell(_line_about_staying(membership), to=to, about=group, must_act=True, by=by)


def take_back_school_stays(membership):
    """It has an end again."""
    outbox.take_back(_line_about_staying(membership), about=membership.group)


def _line_about_staying(membership):
    return f"{membership.school} is staying in the group after all"


def _line_about_leaving(membership):
    return f"{membership.school} is leaving: its last day is {dates.day(membership.last_day)}"
