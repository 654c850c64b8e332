"""What a governance officer's home page shows of their area: what to do first, who has joined, and how its groups are
doing."""

from datetime import timedelta

from django.db.models import Exists, OuterRef, Q, Subquery
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property

import funding.home
from clusters.models import Group, LocalAuthority, Post, Reorganisation, ReorganisationPart, School, Succession
from clusters.permissions.roles import AWARDS_MONEY, roles_of
from clusters.permissions.table import WHO_MAY, Job, Permission
from common import dates
from common.todo import ToDo
from common.wording import count
from funding.models import FundingRequest
from meetings.governors import places
from meetings.models import Meeting, Term

KINDS = [Group.Kind.GOVERNORS, Group.Kind.CLUSTER]
LISTED = 10
"""So many groups of a kind are listed on the home page, which links to all."""
SOON = timedelta(weeks=6)
"""So long before a meeting someone must be found who writes its minutes."""
TERMS_AHEAD = timedelta(weeks=13)
"""People book the autumn's meetings in the summer term, so the next year's dates are needed by then."""


class Area:
    """Two queries, however many schools and groups there are."""

    def __init__(self, authority, officer):
        schools = list(School.objects.of_authority(authority).progress())
        self.authority, self.officer, self.schools = authority, officer, len(schools)
        self.with_head = sum(bool(head) for head, _, _ in schools)
        self.without_head = self.schools - self.with_head
        self.invited = sum(bool(invitation) for head, invitation, _ in schools if not head)
        self.without_cluster = sum(not membership for _, _, membership in schools)
        groups = _with_health(authority)
        self.governor_groups = [group for group in groups if not group.is_cluster]
        self.clusters = [group for group in groups if group.is_cluster]
        self.awards_money = any(AWARDS_MONEY in group.features for group in groups)

    @cached_property
    def to_do(self):
        """What an officer does first: in the first weeks what everything else needs, later what keeps a group from
        meeting well."""
        return list(self._to_do())

    def _to_do(self):
        code = self.authority.code
        if not self.schools:
            # Those of a council that is only planned come from another one.
            if not ReorganisationPart.objects.to_come().filter(authority=self.authority).exists():
                url = reverse("clusters:register", args=[code])
                yield ToDo("Import the school register", "Then you can add clusters and people", "Import", url)
            return
        for plan in self.authority.reorganisations.held_up() if self.authority.has_plan_held_up else ():
            last_day = plan.takes_effect_on - timedelta(days=1)
            yield ToDo(str(plan), "Needs every council’s agreement", "Check", plan.get_absolute_url(), last_day)
        if not self.clusters:
            url, schools = reverse("clusters:new_cluster", args=[code]), count(self.schools, "school")
            yield ToDo("Set up your first cluster", f"{schools} of {self.authority} can join", "Set it up", url)
        if not self.with_head and not self.invited:
            url, heads = reverse("clusters:invite_all", args=[code]), count(self.schools, "head teacher")
            yield ToDo(f"Invite your {heads}", "Paste a list, or upload your spreadsheet", "Invite", url)
        if not self.authority.has_terms:
            url, why = (
                reverse("meetings:terms", args=[code]),
                "Anyone booking a meeting can see when schools are closed",
            )
            yield ToDo("Add the term dates", why, "Add", url)
        if self.authority.has_successors:
            url, why = reverse("clusters:successions", args=[code]), "Until then the new school isn’t in its groups"
            yield ToDo("Check academy conversions and mergers", why, "Check", url)
        if self.authority.has_disagreements:
            yield from funding.home.waiting_in(self.authority, self.officer)
        soon = timezone.now() + SOON
        without_clerk = [group for group in self.governor_groups if not (group.has_help or group.is_asked)]
        urgent = [group for group in without_clerk if group.meets_at and group.meets_at < soon]
        yield from self._about(urgent, "has no clerk", "have no clerk", "Invite a clerk", _invite(Job.CLERK))
        unsent = [group for group in self.governor_groups if group.unsent]
        yield from self._about(unsent, "hasn’t sent its minutes", "haven’t sent their minutes", "See", _minutes)
        dateless = [group for group in self.governor_groups if not group.meets_at]
        yield from self._about(dateless, "has no meeting booked", "have no meeting booked", "Book", _book)
        alone = [cluster for cluster in self.clusters if not (cluster.has_help or cluster.is_asked)]
        yield from self._about(alone, "has no organiser", "have no organiser", "Invite", _invite(Job.ORGANISER))

    def _about(self, groups, one_lacks, several_lack, button, url_of):
        """One thing to do for all `groups` that lack the same; they stand together in the lists further down."""
        if len(groups) == 1:
            (group,) = groups
            meets = f"Meets on {dates.near_day(group.meets_at)}" if group.meets_at else str(self.authority)
            yield ToDo(f"{group} {one_lacks}", meets, button, url_of(group), about=group)
        elif groups:
            noun = "cluster" if groups[0].is_cluster else "governor group"
            names = ", ".join(group.short_name for group in groups[:3]) + (" and others" if len(groups) > 3 else "")
            table = f"{'clusters' if groups[0].is_cluster else 'governor-groups'}-{self.authority.code}"
            page = reverse("health", args=[self.authority.code])
            yield ToDo(f"{count(len(groups), noun)} {several_lack}", names, "See which", f"{page}#{table}")


def areas_of(user):
    """The Area of each authority whose governance officer `user` is."""
    authorities = roles_of(user).places_with("authority", WHO_MAY[Permission.AREA_RUN])
    if not authorities:
        return []
    terms = Term.objects.filter(authority=OuterRef("pk"), last_day__gte=timezone.localdate() + TERMS_AHEAD)
    successors = Succession.objects.undecided().with_something_to_move().filter(predecessor__authority=OuterRef("pk"))
    found = LocalAuthority.objects.filter(pk__in=authorities)
    found = found.annotate(has_terms=Exists(terms), has_successors=Exists(successors))
    found = found.annotate(has_disagreements=Exists(FundingRequest.objects.of_authority(OuterRef("pk")).to_answer()))
    found = found.annotate(has_plan_held_up=Exists(Reorganisation.objects.of_authority(OuterRef("pk")).held_up()))
    return [Area(authority, user) for authority in found]


def governor_groups_in_short(areas):
    """ "10 governor groups. 7 are ready to meet." Ready ones have a clerk and a date. Empty without any groups."""
    groups = [*area.governor_groups for area in areas]
    if not groups:
        return ""
    ready = sum(bool(group.has_help and group.meets_at) for group in groups)
    return f"{count(len(groups), 'governor group')}. {ready or 'None'} {'are' if ready > 1 else 'is'} ready to meet."


def health_of(authority, *, at_most=None):
    """The governor groups and clusters of `authority`, `at_most` so many of each, as `_with_health` gives them, with
    their `school_count` and `vacancies`, the number of schools that nobody represents."""
    groups = _with_health(authority)
    governor_groups = [group for group in groups if not group.is_cluster][:at_most]
    clusters = [group for group in groups if group.is_cluster][:at_most]
    numbers = {group: counted for group, *counted in places.counted([*governor_groups, *clusters])}
    for group in [*governor_groups, *clusters]:
        group.school_count, group.vacancies = numbers.get(group.pk, (0, 0))
    left_out = len(groups) - len(governor_groups) - len(clusters)
    return {"governor_groups": governor_groups, "clusters": clusters, "left_out": left_out}


def _with_health(authority):
    """The governor groups and clusters of `authority`, each with `has_help` (whether a clerk or, for a cluster, an
    organiser has joined), `is_asked` (whether one is invited), `meets_at` and `unsent` (the meeting whose minutes are
    late). Those that lack something come first."""
    helps = Q(job=Job.CLERK) | Q(job=Job.ORGANISER, group__kind=Group.Kind.CLUSTER)
    # Without the authority, PostgreSQL may read every council's posts.
    helpers = Post.objects.filter(helps, group=OuterRef("pk"), group__authority=authority)
    ahead = Meeting.objects.upcoming().filter(group=OuterRef("pk")).values("starts_at")
    unsent = Meeting.objects.with_late_minutes().filter(group=OuterRef("pk")).values("pk")
    groups = Group.objects.active().of_authority(authority).filter(kind__in=KINDS)
    groups = groups.annotate(
        has_help=Exists(helpers.current().accepted()),
        is_asked=Exists(helpers.not_expired()),
        meets_at=Subquery(ahead[:1]),
        unsent=Subquery(unsent[:1]),
    )
    by_name = groups.only("kind", "name", "slug", "features").order_by("name", "pk")
    return sorted(by_name, key=lambda group: group.has_help + bool(group.meets_at) + (not group.unsent))


def _invite(job):
    return lambda group: f"{reverse('clusters:invite_to_group', args=[group.slug])}?job={job}"


def _minutes(group):
    return reverse("meetings:detail", args=[group.unsent])


def _book(group):
    return reverse("book_meeting", args=[group.slug])
