"""What the register says of schools that follow others."""

from datetime import timedelta

from django.apps import apps
from django.conf import settings
from django.db import models
from django.db.models import Exists, OuterRef, Q
from django.urls import reverse
from django.utils import timezone

from clusters.permissions.scope import Scope, ScopedQuerySet
from clusters.permissions.table import Permission
from clusters.schools.models import School, school_names

ONE_DAY = timedelta(days=1)
SPLIT = "Split School"
"""How the register's `link_type` ends where a school splits."""
JUST_BEFORE = timedelta(days=31)
"""A school that opened longer before another's known last day was its neighbour: it didn't open in its place."""
LONG_BEFORE = timedelta(days=365)
"""A school that opened so long before another closed was its neighbour, even if the day of closing is a guess."""


def opens_in_place(school, successor):
    """Whether `successor` is known to be new, and wasn't there beside `school` before."""
    before = JUST_BEFORE if school.closes_on and not school.closing_is_assumed else LONG_BEFORE
    return bool(successor.opened_on) and successor.opened_on > (school.closes_on or timezone.localdate()) - before


def _is_new(school, successor):
    """Whether `successor` opens in place of `school`, or is too young to have been in a census."""
    is_old = successor.opened_on and successor.opened_on <= timezone.localdate() - LONG_BEFORE
    return opens_in_place(school, successor) or (not is_old and successor.pupils is None and school.pupils is not None)


def day_of_move(school, successor):
    """The day on which `successor` takes the place of `school`, or None if the register does not say. One that was
    there before takes it when `school` closes."""
    if opens_in_place(school, successor):
        return successor.opened_on
    return school.closes_on and school.closes_on + ONE_DAY


def _has_earlier_link():
    """Whether the old school of a succession itself follows another."""
    return Exists(Succession.objects.not_dismissed().filter(successor=OuterRef("predecessor")))


class SuccessionQuerySet(ScopedQuerySet):
    def for_guard(self):
        return super().for_guard().select_related("predecessor__authority", "successor", "decided_by")

    def undecided(self):
        return self.filter(confirmed_at=None, dismissed_at=None)

    def confirmed(self):
        return self.filter(confirmed_at__isnull=False)

    def replacing(self):
        """Confirmed ones, without those whose old school splits and stays open: see `leaves_open`."""
        stays_open = Q(predecessor__status=School.Status.OPEN, predecessor__closes_on=None)
        return self.confirmed().exclude(stays_open, link_type__endswith=SPLIT)

    def left_behind_by(self, schools, group):
        """Confirmed ones of `schools` whose new school is neither in `group`, nor going to be, nor among `schools`."""
        inside = group.memberships.not_ended().values("school")
        links = self.replacing().filter(predecessor__in=schools, successor__isnull=False)
        return links.exclude(successor__in=schools).exclude(successor__in=inside).for_listing()

    def completed(self):
        """Confirmed ones whose old school has had its last day."""
        return self.confirmed().filter(predecessor__closes_on__lt=timezone.localdate())

    def dismissed(self):
        return self.filter(dismissed_at__isnull=False)

    def dismissed_lately(self):
        """Those that were dismissed in the last year, the latest first."""
        return self.filter(dismissed_at__gt=timezone.now() - timedelta(days=365)).order_by("-dismissed_at", "pk")

    def not_dismissed(self):
        return self.filter(dismissed_at=None)

    def confirmed_or_passed_over(self):
        """With those from a closed school in the middle of a chain. Confirming the link before passes such a school
        over, so nobody may ever be asked about its own."""
        in_the_middle = Q(_has_earlier_link(), predecessor__status=School.Status.CLOSED)
        return self.not_dismissed().filter(Q(confirmed_at__isnull=False) | in_the_middle)

    def former_schools(self, school_ids):
        """{id of a former school: which of `school_ids` it has become}. One query for each step back."""
        found, step = {}, {pk: pk for pk in school_ids}
        while step:  # an academy may have merged since
            links = self.confirmed_or_passed_over().filter(successor__in=step)
            links = links.exclude(predecessor__in=[*school_ids, *found])
            links = links.annotate(has_earlier=_has_earlier_link()).order_by("pk")
            found |= {link.predecessor_id: step[link.successor_id] for link in links}
            step = {link.predecessor_id: found[link.predecessor_id] for link in links if link.has_earlier}
        return found

    def became(self, school_ids):
        """{one of `school_ids`: the id of the new school that directly replaced it}. Leaves out splits, and mergers
        into an existing school, which can answer for itself. No query without ids."""
        return {link.predecessor_id: link.successor_id for link in self.in_place_of(school_ids) if not link.is_split}

    def in_place_of(self, school_ids):
        """A list of the confirmed ones whose new school has opened in the place of one of `school_ids`."""
        links = self.confirmed().filter(predecessor__in=school_ids, successor__opened_on__lte=timezone.localdate())
        links = links.select_related("predecessor", "successor")
        return [link for link in links if opens_in_place(link.predecessor, link.successor)]

    def added_early(self, schools):
        """Those of `schools` that are confirmed to open in the place of another of them, as a list."""
        links = self.replacing().filter(predecessor__in=schools, successor__in=schools).order_by("successor")
        links = links.select_related("predecessor", "successor")
        return list(dict.fromkeys(link.successor for link in links if _is_new(link.predecessor, link.successor)))

    def with_something_to_move(self):
        """Those whose old school is in a group, or was until it closed, or still has people."""
        memberships = apps.get_model("clusters", "Membership").objects.movable()
        posts = apps.get_model("clusters", "Post").objects.not_ended().accepted()
        old = {"school": OuterRef("predecessor")}
        return self.filter(Exists(memberships.filter(**old)) | Exists(posts.filter(**old)))

    def opposite_to(self, succession):
        """The one between the same two schools that points the other way."""
        return self.filter(predecessor=succession.successor_id, successor=succession.predecessor_id)

    def of_authority(self, authority):
        return self.filter(predecessor__authority=authority)

    def about(self, school):
        """Those from and to `school`, with both schools. Another authority's file says nothing of whom it follows."""
        own = Q(successor=school, predecessor__authority=school.authority_id)
        links = self.filter(Q(predecessor=school) | own).select_related("predecessor", "successor")
        return links.only("successor_urn", *school_names("predecessor", "successor")).order_by("successor_urn", "pk")

    def for_listing(self):
        return self.select_related("predecessor__authority", "successor__authority").order_by("predecessor__name", "pk")


class Succession(models.Model):
    """The register says that one school follows another. A person confirms before memberships move."""

    SCOPE = Scope(authority="predecessor__authority_id")
    MAY_SEE = Permission.REGISTER_IMPORT

    predecessor = models.ForeignKey("clusters.School", on_delete=models.CASCADE, related_name="successions")
    successor_urn = models.PositiveIntegerField()
    successor = models.ForeignKey(
        "clusters.School", on_delete=models.CASCADE, null=True, blank=True, related_name="predecessions"
    )
    link_type = models.CharField(max_length=60)
    linked_on = models.DateField(null=True, blank=True)
    confirmed_at = models.DateTimeField(null=True, blank=True)
    dismissed_at = models.DateTimeField(null=True, blank=True)
    decided_by = models.ForeignKey(
        settings.AUTH_USER_MODEL, on_delete=models.PROTECT, null=True, blank=True, related_name="successions_decided"
    )

    objects = SuccessionQuerySet.as_manager()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["predecessor", "successor_urn"], name="succession_once")]

    def __str__(self):
        return f"{self.predecessor} is followed by {self.successor or self.successor_urn}"

    def get_absolute_url(self):
        return reverse("clusters:succession", kwargs={"pk": self.pk})

    @property
    def new_name(self):
        """The new school's name, told apart from the old one's, or its URN while it isn't in the portal."""
        return self.successor.name_beside(self.predecessor) if self.successor else f"URN {self.successor_urn}"

    @property
    def is_split(self):
        return self.link_type.endswith(SPLIT)

    @property
    def split_off_earlier(self):
        """Whether the new school of a split was open beside the old one, well before that closes."""
        opened_on, closes_on = self.successor.opened_on, self.predecessor.closes_on
        return self.is_split and bool(opened_on and closes_on) and opened_on <= closes_on - JUST_BEFORE

    def leaves_open(self, school):
        """Whether the register says that the old `school`, as it is or was, splits, and nothing of its closing. Other
        links end the old school even while it's shown as open: the register can be months late."""
        return self.is_split and school.status == School.Status.OPEN and not school.closes_on
