"""Who decides about a request, and who takes no part because of an interest."""

from collections import Counter
from dataclasses import dataclass

from clusters.models import Post, School
from clusters.permissions.roles import roles_of
from clusters.permissions.table import Permission
from funding.models import PanelMember, Vote

OWN_SCHOOL = "It’s their school’s request."


@dataclass(frozen=True)
class Seat:
    """One member of the panel, as they stand to one request."""

    member: PanelMember
    vote: Vote | None
    interest: str
    """Why they take no part; empty if they do."""

    @property
    def shape(self):
        """How the row of schools draws it: "yes" for it, "maybe" against it, "no" for who takes no part, or "wait"."""
        if self.interest:
            return "no"
        return {True: "yes", False: "maybe"}.get(self.vote and self.vote.is_for, "wait")

    @property
    def summary(self):
        """ "Moss Bank, from elsewhere"."""
        if self.interest:
            return f"{self.member.school.short_name}. {self.interest}"
        score = f", score {self.vote.score}" if self.vote and self.vote.score else ""
        return f"{self.member.school.short_name}{score}"

    @property
    def vote_in_words(self):
        """What its `vote` says: "Voted for it"."""
        if self.interest:
            return f"Has an interest: {self.interest}"
        return {True: "Voted for it", False: "Voted against it"}.get(self.vote.is_for, "Gave it a score")


def seats_of(request):
    """The Seats of those who accepted to be on the panel. Three queries."""
    panel = list(request.budget.panel.accepted().for_listing())
    votes = {vote.person_id: vote for vote in request.votes.all()}
    staff = set(
        Post.objects.current().filter(school__in=_schools_with_an_interest(request)).values_list("user", flat=True)
    )
    return [
        Seat(member, vote, OWN_SCHOOL if member.person_id in staff else vote.interest if vote else "")
        for member, vote in ((member, votes.get(member.person_id)) for member in panel)
    ]


def who_awards_reserve(request):
    """The people who can decide `request` if it can't wait."""
    return [seat.member.person for seat in seats_of(request) if seat.member.awards_reserve and not seat.interest]


def _schools_with_an_interest(request):
    """The schools of `request`, the academies that any of them has become since and, where it is decided again, those
    to which its money was moved."""
    schools = request.schools
    if request.awarded_pence and not request.decided_at:
        schools += [each.school for each in request.instalments.select_related("school")]
    closing = [school for school in schools if school.closes_on]
    following = School.objects.filter(predecessions__predecessor__in=closing, predecessions__dismissed_at=None)
    return [*schools, *following]


def count_votes(seats):
    """{"yes": how many are for it, "maybe": against it, "no": take no part, "wait": haven't voted}."""
    return Counter(seat.shape for seat in seats)


def count_of_decision(request):
    """How the panel voted on a decided `request`, whoever has left it since. Keyed like `count_votes`."""
    return Counter({True: "yes", False: "maybe"}.get(vote.is_for, "no") for vote in request.votes.all())


def votes_that_count(request, seats):
    """Those of the `seats` or, once `request` is decided, those that decided it, whatever has changed since."""
    if request.decided_at:
        return list(request.votes.select_related("person").order_by("person__name", "pk"))
    return [seat.vote for seat in seats if seat.vote and not seat.interest]


def average_score(votes):
    """Of those that have one; None if none has."""
    scores = [vote.score for vote in votes if vote.score]
    return sum(scores) / len(scores) if scores else None


def why_no_part(user, request):
    """Why `user` takes no part in decisions about `request`; empty if they may."""
    if own := [school.short_name for school in _schools_with_an_interest(request) if school.pk in roles_of(user).jobs]:
        return f"You work at {own[0]}, which would get the money, so someone else must record this."
    if any(vote.interest for vote in request.votes.all() if vote.person_id == user.pk):
        return "You have an interest in this request, so someone else must record this."
    return ""


def may_record(user, request):
    """Whether `user` may write down what others say in the room."""
    return user.has_perm(Permission.FUNDING_RUN, request) and not why_no_part(user, request)


def may_take_back(user, seat, request, *, records):
    """Whether `user` may remove the vote or the interest of `seat`; `records` is what `may_record` says of them.

    Nobody takes back an interest that was recorded about them, nor one that someone else declared for themselves.
    Whoever could then decide alone, before anyone noticed, can't take back their own either."""
    vote, is_own = seat.vote, seat.member.person_id == user.pk
    if vote is None or seat.interest == OWN_SCHOOL:
        return False
    if not vote.interest:
        return is_own or records
    if vote.recorded_by_id != vote.person_id:
        return records and not is_own
    return is_own and not (seat.member.awards_reserve or user.has_perm(Permission.FUNDING_RUN, request))


def why_not_decided_by(user, request):
    """Why `user` can't record what was decided about `request`; empty if they can. What can't wait is decided by those
    whom the group chose for that."""
    if refusal := request.budget.group.why_closed or why_no_part(user, request):
        return refusal
    if request.is_urgent:
        chosen = request.budget.panel.accepted().filter(awards_reserve=True)
        if not chosen.filter(person=user).exists():
            names = ", ".join(str(each) for each in chosen.for_listing())
            return f"Only people chosen by the group can award from the reserve: {names or 'nobody yet'}."
        return ""
    if not user.has_perm(Permission.FUNDING_RUN, request):
        return "The chair or an organiser of the group records what the panel decides."
    return ""


def why_not_answered_by(user, request):
    """Why `user` can't answer a disagreement about `request`; empty if they can."""
    if request.decided_by == user:
        return "You recorded the decision, so someone else must answer."
    return why_no_part(user, request)
