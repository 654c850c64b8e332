"""Clusters and schools as a list: which groups there are, which schools are in each, who organises and manages it."""

from django.db.models import Prefetch

from clusters import members
from clusters.models import Group, Membership

HEADER = ["Authority code", "Authority", "Group", "Kind", "Area", "Managed by", "Governor group", "Matched cluster"]
HEADER += ["Organisers", "URN", "Member", "Phase", "Postcode", "Member’s authority"]


def groups_of(authority):
    """Every group of `authority` that is not closed: clusters first, then governor groups, then what partnerships run.
    Each has its `schools`, its `partners`, `organised_by` (the job titles of its organisers) and, unless they have
    closed, its `manager` and its matched `governors` or `cluster`."""
    related = ("authority", "managed_by", "matched_cluster", "governor_group")
    # A school is in several groups, so it's fetched by itself: joined, it would come once for each.
    rows = Membership.objects.current().prefetch_related("school__authority")
    current = Prefetch("memberships", rows, to_attr="current_memberships")
    groups = Group.objects.active().of_authority(authority).select_related(*related).with_organisers()
    groups = list(groups.prefetch_related(current))
    schools = {each.school for group in groups for each in group.current_memberships}
    titles = members.job_titles({post.user_id for group in groups for post in group.organisers}, schools)
    for group in groups:
        group.current_memberships.sort(key=lambda each: (each.school.name, each.school.urn or 0, each.pk))
        group.schools = [each.school for each in group.current_memberships if not each.school.is_partner]
        group.partners = [each.school for each in group.current_memberships if each.school.is_partner]
        beside = (group.managed_by, getattr(group, "governor_group", None), group.matched_cluster)
        group.manager, group.governors, group.cluster = (each if each and not each.is_closed else "" for each in beside)
        joined = [post for post in group.organisers if post.has_holder]
        group.organised_by = list(dict.fromkeys(titles.get(each.user_id, "Organiser") for each in joined))
    kinds, phases = Group.Kind.values, ["", *Group.Phase.values]
    return sorted(groups, key=lambda group: (kinds.index(group.kind), phases.index(group.phase), group.name))


def rows(authority):
    """The same as rows under HEADER: one for each member, and one for a group that has none yet."""
    for group in groups_of(authority):
        head = [group.authority.code, group.authority.name, group.name, group.full_kind, group.area]
        head += [group.manager, group.governors, group.cluster]
        head.append("; ".join(group.organised_by))
        for school in group.schools:
            yield [*head, school.number, school.plain_name, school.phase, school.postcode, school.authority.name]
        for partner in group.partners:
            yield [*head, "", partner.name, "", "", ""]
        if not group.current_memberships:
            yield [*head, "", "", "", "", ""]
