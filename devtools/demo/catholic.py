"""The demo's Catholic schools: a partnership across two authorities, three areas, a business manager for each."""

from clusters import actions as groups
from clusters.models import Group, School
from clusters.permissions.table import Job
from devtools.demo.lookup import appointed, heads, holder, join, on, put_in_post, school, schools
from devtools.demo.partnerships import found, officer_authority
from devtools.demo.people import SINCE
from partnerships import actions as partnerships

AREAS = {
    "St Oswald’s area": [990023, 990009, 990017, 990050, 990051, 990060, 990061],
    "Christ the King area": [990063, 990030, 990031, 990040, 990041, 990065, 990066],
    "St Ambrose area": [990064, 990035, 990036, 990045, 990046, 990055, 990056],
}
"""Each area is a secondary school, which comes first, and the primary schools around it."""
MEMBERS = [urn for urns in AREAS.values() for urn in urns]
BUSINESS_MANAGERS = {"St Oswald’s area": 990009, "Christ the King area": 990063, "St Ambrose area": 990064}
"""The school whose business manager looks after an area's money."""
OTHER_BUSINESS_MANAGERS = {990063: "Geraldine Foley", 990064: "Adam Piotrowski"}
"""St Brigid's shares one with Moss Bank already; the two secondary schools have their own."""
SITE_STAFF = {
    990009: "Ray Tomlinson",
    990017: "Carol Whitehead",
    990023: "Delroy Campbell",
    990030: "Mick Gorman",
    990063: "Arjun Menon",
}
"""The site managers who use the portal."""
PURPOSE = (
    "Twenty-one Catholic schools in Northmoor and Westfold buy together what none could afford alone, train their "
    "staff together, and help each other out when someone is missing."
)
VALUES = ["Faith lived in service", "Fair shares for small schools", "Help first, then the invoice"]
NAME = "Catholic Schools Partnership"


def build(made, *, officer):
    """Found the partnership with its three areas; `made` gets all four by name."""
    partnership = Group(
        kind=Group.Kind.PARTNERSHIP,
        name=NAME,
        summary="Sixteen primary and three secondary schools in Northmoor, and two primary schools in Westfold.",
        purpose=PURPOSE,
        values=VALUES,
        seats=[Job.HEAD],
    )
    diocese = [("Diocese of Northmoor", School.Kind.DIOCESE, None)]
    made[NAME] = found(partnership, made, schools(MEMBERS), organisers=[990023, 990031], partners=diocese, by=officer)
    with on(SINCE):
        for urn, name in OTHER_BUSINESS_MANAGERS.items():
            put_in_post(school(urn), f"sbm.{urn}@demo.example", name, Job.SBM, by=officer)
        for name, urns in AREAS.items():
            made[name] = _area(name, urns, made, by=officer)
        partnerships.manage(partnership, [made[name] for name in AREAS], by=officer)
        for urn in BUSINESS_MANAGERS.values():
            appointed(partnership, holder(urn, "sbm"), Job.CLUSTER_SBM, by=officer)
        for at, head in heads(SITE_STAFF):
            put_in_post(at, f"site.{at.urn}@demo.example", SITE_STAFF[at.urn], Job.SITE_MANAGER, by=head)


def _area(name, urns, made, *, by):
    purpose = "A secondary school and its primary schools: transition, transport and one business manager."
    cluster = Group(
        kind=Group.Kind.CLUSTER,
        authority=officer_authority(made),
        name=name,
        phase="all",
        area=name.removesuffix(" area"),
        purpose=purpose,
    )
    cluster.seats = [Job.HEAD, Job.SBM]
    groups.create(cluster, by=by)
    join(cluster, School.objects.filter(urn__in=urns), since=SINCE, by=by)
    appointed(cluster, holder(urns[0]), Job.ORGANISER, by=by)
    appointed(cluster, holder(urns[1]), Job.ORGANISER, by=by)
    appointed(cluster, holder(BUSINESS_MANAGERS[name], "sbm"), Job.CLUSTER_SBM, by=by)
    return cluster
