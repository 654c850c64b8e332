"""A school leaves a group, or a person their school."""

from django.utils import timezone

from clusters import actions as groups
from clusters.people import actions as people
from clusters.permissions.table import Job
from tests import factories


def school_leaves(school, group, *, by):
    """`school` is no longer in `group` from today."""
    groups.leave(group.memberships.not_ended().get(school=school), ends_on=timezone.localdate(), by=by)


def person_leaves(person, school, *, note=None):
    """`person` no longer works at `school`."""
    people.leave(person.posts.current().get(school=school), successors={}, note=note, by=person)


def takes_over(school, person=None, *, starts_on=None, by):
    """`person`, or someone new, accepts to be head teacher of `school`. Returns them, with their new roles."""
    person = person or factories.person()
    offer = people.offer(school, job=Job.HEAD, email=person.email, name=person.name, starts_on=starts_on, by=by)
    people.accept(offer, by=person)
    return type(person).objects.get(pk=person.pk)
