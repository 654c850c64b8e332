"""What a council sees of how its clusters work: which meet, on what, and how far they reach."""

from collections import defaultdict
from math import hypot

from django.db.models import Count, F, Max, Min, Q, Sum
from django.db.models.functions import NullIf

from clusters.models import Group, Membership
from common import dates
from common.school_days import first_of_year, year_of
from common.wording import count
from meetings.models import Meeting
from partnerships.models import Priority

HEADER = [
    "Group",
    "Schools",
    "Pupils",
    "Free school meals",
    "Phases",
    "Distance across",
    "Meetings this year",
    "Works on",
]
KINDS = [Group.Kind.CLUSTER, Group.Kind.PARTNERSHIP, Group.Kind.NETWORK]


def rows_of(authority):
    """[(group, the other cells of HEADER)] of `authority`: those that haven't met this year last. Four queries."""
    groups = list(Group.objects.active().of_authority(authority).filter(kind__in=KINDS).order_by("name", "pk"))
    schools = Membership.objects.current().of_schools().filter(group__in=groups).order_by().values("group")
    is_known = Q(school__fsm_percent__isnull=False)
    facts = schools.annotate(
        number=Count("pk"),
        pupils=Sum("school__pupils"),
        meals=Sum(F("school__fsm_percent") * F("school__pupils")) / NullIf(Sum("school__pupils", filter=is_known), 0),
        phases=Count("school__phase", distinct=True, filter=~Q(school__phase="")),
        width=Max("school__easting") - Min("school__easting"),
        height=Max("school__northing") - Min("school__northing"),
    )
    facts = {each["group"]: each for each in facts}
    september = dates.midnight(first_of_year())
    held = Meeting.objects.not_cancelled().past().filter(group__in=groups, starts_at__gte=september).order_by()
    met = dict(held.values_list("group").annotate(Count("pk")))
    works_on = defaultdict(list)
    priorities = Priority.objects.filter(group__in=groups).of_year(year_of()).in_order()
    for group, title in priorities.values_list("group", "title"):
        works_on[group].append(title)
    groups.sort(key=lambda group: group.pk not in met)
    return [
        (group, [*_cells(**facts.get(group.pk, {})), met.get(group.pk, 0), ", ".join(works_on[group.pk])])
        for group in groups
    ]


def _cells(number=0, pupils=None, meals=None, phases=0, width=None, height=None, **_):
    far = "" if width is None else count(round(hypot(width, height) / 1609), "mile")
    return [number, pupils or "", "" if meals is None else f"{meals:.0f}%", phases or "", far]
