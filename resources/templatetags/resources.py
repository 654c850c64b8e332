"""What is shared, on any page: `{% lent_by school %}`, empty for who may not book it, and `{% own_supply_lists %}`, the
lists of supply staff on which the reader is, and the timetable of whom several schools share."""

from django import template
from django.db.models import Q

from clusters.permissions.table import Permission
from resources.models import Resource, SharedPerson, SupplyPerson, TrainedUser

register = template.Library()


@register.inclusion_tag("resources/_lent.html", takes_context=True)
def lent_by(context, school):
    """What `school` lends to the reader's groups."""
    user = context["request"].user
    lent = Resource.objects.where(user, may=Permission.RESOURCE_VIEW).shared().lent_by(school)
    lent = lent.only("kind", "name", "capacity", "rate_pence", "rate_unit", "vat_percent")
    return {"school": school, "resources": lent.order_by("name", "pk")}


@register.inclusion_tag("resources/supply/_own.html", takes_context=True)
def own_supply_lists(context):
    """Lines of a summary list; nothing for most people."""
    user = context["request"].user
    return {
        "entries": SupplyPerson.objects.of_person(user),
        "shared": SharedPerson.objects.of_person(user).not_ended(),
        "trained": TrainedUser.objects.of_person(user),
    }


@register.simple_tag(takes_context=True)
def still_shared(context, school, memberships):
    """Whom `school` still shares in the groups of `memberships`, which have ended."""
    staff = SharedPerson.objects.where(context["request"].user, may=Permission.STAFF_VIEW).not_ended()
    staff = staff.filter(Q(employer=school) | Q(schools__school=school)).distinct()
    return staff.filter(group__in=[each.group_id for each in memberships]).order_by("job_title", "pk")
