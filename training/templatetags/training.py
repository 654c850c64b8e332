"""What the pages of groups, areas and schools show of training: the next events, and staff qualifications."""

from django import template

from clusters.models import Qualification
from training.models import Event

register = template.Library()


@register.inclusion_tag("training/events/_coming.html")
def coming_events(group):
    """The next three of a group; nothing where there is none."""
    return {"events": Event.objects.to_come().public().of_group(group).for_listing()[:3]}


@register.simple_tag
def events_in(authority):
    """The next three of all groups of an authority."""
    return Event.objects.to_come().public().of_authority(authority).for_listing()[:3]


@register.inclusion_tag("training/qualifications/_of_school.html")
def staff_qualifications(school):
    """The three that must be renewed first. Only for those who may see the qualifications of `school`."""
    held = Qualification.objects.of_staff_of(school).not_replaced().select_related("user")
    return {"school": school, "qualifications": held.soonest_to_renew()[:3]}
