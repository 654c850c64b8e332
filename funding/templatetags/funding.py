"""What a school has asked for, on its own page."""

from django import template

from clusters.models import Group
from clusters.permissions.table import Permission
from funding.models import FundingRequest

register = template.Library()


@register.simple_tag(takes_context=True)
def earlier_requests(context, school, memberships):
    """Its latest requests to the groups of `memberships`, which have ended: no page of those groups leads to them."""
    own = FundingRequest.objects.where(context["request"].user, may=Permission.FUNDING_WRITE).of_schools([school])
    groups = [each.group for each in memberships if Group.Feature.FUNDING in each.group.features]
    return own.sent().filter(budget__group__in=groups).order_by("-pk")[:20]
