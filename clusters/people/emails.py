"""Who is told what about posts."""

from datetime import timedelta
from itertools import chain
from urllib.parse import urlencode

from django.conf import settings
from django.urls import reverse
from django.utils import timezone

from clusters import leaving, members
from clusters.models import Post, Succession
from clusters.permissions.people import people_with
from clusters.permissions.roles import BUDGET_HOLDERS
from clusters.permissions.table import OVERSEERS, WHO_MAY, Job, Permission, Role
from common import dates
from outbox import actions as outbox
from outbox.models import Email, label_of


def invitation(post, *, token, by, for_group=None, is_reminder=False):
    """Ask the person whether they accept. `token` is for the link of someone who has not joined, None for others:
    whoever invites them can't tell the two apart, so it goes to the address."""
    has_left = is_reminder and by and not by.posts.current().exists()
    outbox.send(
        "clusters/people/emails/invitation",
        to=post.user.email,
        about=post,
        by=by,
        may_repeat=True,  # someone asked for it to be sent again
        reply_to="" if has_left else None,
        expires_at=timezone.now() + settings.INVITATION_LIFETIME,
        is_reminder=is_reminder,
        has_left=has_left,
        post=post,
        for_group=for_group,
        continues=_continued_by(post),
        part=_part_that_waits_for(post),
        role=members.job_title_of(by),
        portal_name=settings.PORTAL_NAME,
        link=reverse("clusters:open_invitation", kwargs={"token": token}) if token else post.answer_url,
    )


def _part_that_waits_for(post):
    """What the council of an officer's `post` is to take over, and hasn't agreed to."""
    return post.authority.parts.announced().filter(agreed_at=None).first() if post.job == Job.OFFICER else None


def _continued_by(post):
    """The same person's post at the school that the one of `post` follows, if it lasts until `post` begins."""
    if not post.school:
        return None
    held = post.user.posts.accepted().filter(job=post.job).exclude(ends_on__lt=post.starts_on)
    links = Succession.objects.not_dismissed().filter(successor=post.school)
    held = held.exclude(ends_on=None, school__closes_on=None)  # after a split, both schools go on
    return held.filter(school__in=links.values("predecessor")).select_related("school").first()


def handed_over_for_you(post, *, by):
    """Someone else offers what a person does to another, who can object."""
    former = post.replaces
    outbox.send("clusters/people/emails/handed_over", to=[former.user], about=post, by=by, post=post, former=former)


def begins_earlier(post, *, by):
    """Whoever takes `post` over reads in their daily summary that the one before them leaves sooner."""
    line = f"{post.replaces.user} is leaving sooner, so you’d take over as {post.title} on {dates.day(post.starts_on)}"
    outbox.tell(line, to=[post.user], about=post.group, by=by)


def handed_over(post, line, *, by):
    """Everyone involved hears what became of the offer to take over."""
    outbox.tell(line, to=[post.user, post.replaces.user, *_who_offered(post)], about=post.group, by=by)


def _who_offered(post):
    """Whoever offered `post`, in a list that is empty once they could no longer offer it."""
    return [post.offered_by] if post.offered_by and members.may_give(post.offered_by, post) else []


def who_could_invite(post):
    """Whoever offered `post`, and those who can offer it again. Officers only where the school's leaders can't."""
    able = {each for each in people_with(WHO_MAY[Permission.POST_CHANGE], on=post) if post.may_be_changed_by(each)}
    if post.school and post.job not in OVERSEERS:
        leaders = able.intersection(members.budget_holders([post.school]))
        able = leaders or able
    return [each for each in {*able, post.offered_by} if each and members.may_give(each, post)]


def manager_joined(post, *, by):
    """Whoever joins those who see the group's money is known to its organisers and head teachers."""
    heads = members.holders_of([Job.HEAD], members.member_schools(post.group)).values()
    to = {*members.organisers(post.group), *chain.from_iterable(heads)}
    if post.replaces:
        to -= {post.replaces.user, post.offered_by}  # they hear of the handover
    line = f"{post.user} {post.news}, and {'will see' if post.is_to_come else 'sees'} what its schools pay"
    outbox.tell(line, to=to, about=post.group, by=by)


def joined_council(post, *, by):
    """A council's officers check that they know who can now see all its schools and groups."""
    line = f"{post.user} {post.news}" + (f". {post.offered_by} invited them" if post.offered_by else "")
    url = reverse("clusters:officers", args=[post.authority.code])
    outbox.tell(line, to=members.officers_of(post.authority), about=post.authority, url=url, must_act=True, by=by)


def declined(post, *, by):
    """Tell whoever invited the person, and whoever wants to hand over. If either has left, tell those who can invite
    someone else."""
    to = _who_offered(post)
    if not to or (post.replaces and post.replaces.is_over):
        to = who_could_invite(post)
    if post.replaces:
        to.append(post.replaces.user)
    url = reverse("home") if post.authority_id else ""  # whoever plans a new council can't open its pages
    outbox.tell(f"{post.holder} declined to be {post.title}", to=to, about=post.place, url=url, by=by)


def leader_joined(post, to, *, by):
    """Those who lead the school check that they know who joins them."""
    said = {"post": post, "sees_all": post.job in BUDGET_HOLDERS}
    outbox.send("clusters/people/emails/leader_joined", to=to, about=post, by=by, reply_to="", **said)


def ended(post, *, is_called_off=False, next_terms=(), by):
    """The person whose post someone else ended, or called off before it began, learns how that can be undone."""
    heading = f"{'You’re no longer' if post.is_over else 'Your last day as'} {post.title}"
    if is_called_off:
        heading = f"You won’t be {post.title}"
    said = {"post": post, "heading": heading, "is_called_off": is_called_off, "role": members.job_title_of(by)}
    outbox.send("clusters/people/emails/ended", to=[post.user], about=post, by=by, next_terms=next_terms, **said)


def lapses(office, school):
    """The person of `office` and those who look after its group hear that it will end, because `school` has closed."""
    last_day = office.lapses_on - timedelta(days=1)
    said = {"office": office, "school": school, "last_day": last_day}
    said["seats_governors"] = leaving.seats_governors(office.group)
    outbox.send("clusters/people/emails/lapses", to=[office.user], about=office, **said)
    line = f"{school} has closed, so {office.user}’s last day as {office.job_in_text} is {dates.day(last_day)}"
    _tell_who_looks_after(f"{line}, unless they take up a role at one of the group’s schools", office, by=None)


def ended_with_job(office, *, because, by):
    """Those who look after the group hear that `office` ends or won't begin, unless the group is closed."""
    if office.group.is_closed:
        return
    verb = "won’t be" if office.starts_on == office.ends_on else "is no longer"
    line = f"{office.user} {verb} {office.job_in_text}, because {because}"
    if not office.is_over:
        line = f"{office.user}’s last day as {office.job_in_text} is {dates.day(office.last_day)}, because {because}"
    if office.job == Job.ORGANISER and not Post.objects.on(office.ends_on).accepted().beside(office).exists():
        line += f". The group {'has' if office.is_over else 'will have'} no organiser: please invite one"
    _tell_who_looks_after(line, office, by=by)


def _tell_who_looks_after(line, office, *, by):
    group = office.group
    to = {*members.officers_of(group.authority), *members.organisers(group), *people_with({Role.CHAIR}, on=group)}
    outbox.tell(line, to=to - {office.user}, about=group, must_act=True, by=by)


def successor_suggested(post, name, email, *, by):
    """Those who may invite the next head teacher hear whom the school suggests, and invite them at one press."""
    said = urlencode({"job": Job.HEAD, "name": name, "email": email, "starts_on": post.ends_on})
    outbox.send(
        "clusters/people/emails/successor",
        to=people_with(WHO_MAY[Permission.LEADER_INVITE], on=post.school),
        about=post,
        by=by,
        post=post,
        name=name or email,
        link=f"{reverse('clusters:invite_to_school', args=[post.school_id])}?{said}",
    )


def term_ends(post):
    """The person and those who look after the school renew the term or find a successor. An officer has hundreds of
    governors, and reads it in the summary."""
    outbox.send(
        "clusters/people/emails/term",
        to=[post.user, *_head_and_clerk(post)],
        about=post,
        each=lambda person: {"is_own": person == post.user, "records_it": post.can_be_ended_by(person)},
        post=post,
    )
    outbox.tell(_warning_of_term(post), to=members.officers_of(post.school.authority), about=post.school)


def _head_and_clerk(post):
    colleagues = Post.objects.current().accepted().filter(school=post.school, job__in=[Job.HEAD, Job.GOVERNORS_CLERK])
    return [each.user for each in colleagues.for_listing()]


def _warning_of_term(post):
    stays = (f". They stay {each.title} until you remove them" for each in leaving.offices_that_end_with(post))
    return f"{post.user}’s term as {post.job_in_text} ends on {dates.day(post.last_day)}{''.join(stays)}"


def shares_role(post):
    """Someone else has the job of `post` too, and whoever offered it can't remove them. The head teacher hears of it
    if they can, and otherwise the officers."""
    for other in Post.objects.not_ended().accepted().beside(post).exclude(ends_on__lte=post.starts_on):
        if post.offered_by and not other.can_be_ended_by(post.offered_by):
            line = f"{post.user} {post.news}, but {other.user} has this role too. Remove them if they have handed over"
            to = [person for person in members.budget_holders([post.school]) if other.can_be_ended_by(person)]
            outbox.tell(line, to=to or members.officers_of(post.school.authority), about=post.school, must_act=True)


def term_set(post, before, *, by):
    """The person hears until when they hold their post. So do those who were warned of an earlier end."""
    recorded = f"{by} recorded that your term as {post.title} ends on"
    if before.ends_on:
        outbox.take_back(f"{recorded} {dates.day(before.last_day)}", about=post.school, reader=post.user)
    outbox.tell(f"{recorded} {dates.day(post.last_day)}", to=[post.user], about=post.school, by=by)
    if before.ends_on and before.term_told_on:
        for earlier in (_warning_of_term(before), _news_of_term(before)):
            outbox.take_back(earlier, about=post.school)
        outbox.tell(_news_of_term(post), to=set(_head_and_clerk(post)) - {post.user}, about=post.school, by=by)


def _news_of_term(post):
    return f"{post.user}’s term as {post.job_in_text} now ends on {dates.day(post.last_day)}"


def lost_invitations(posts):
    """{post: its last email} for those of `posts` whose last email failed, at their person's present address."""
    emails = Email.objects.about(*posts).order_by("pk").only("about", "address", "state", "last_error")
    last = {email.about: email for email in emails}
    return {
        post: email
        for post in posts
        if (email := last.get(label_of(post)))
        and email.state == Email.State.FAILED
        and email.address == post.user.email
    }


def with_bad_address(posts):
    """Those of `posts` whose last invitation, or whose person's last email, had a bad address. Two queries."""
    last = Email.objects.last_to([post.user_id for post in posts if post.accepted_at])
    people = {email.recipient_id for email in last.only("recipient", "state", "last_error") if email.has_bad_address}
    lost = lost_invitations([post for post in posts if post.is_offered])
    return {post for post in posts if post.user_id in people or (post in lost and lost[post].has_bad_address)}
