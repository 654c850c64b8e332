"""Links in emails by which a person replies for their school without signing in."""

from django.core import signing
from django.urls import reverse

from clusters.models import School, Succession
from clusters.permissions.roles import roles_of
from clusters.permissions.scope import follow
from common.links import absolute
from outbox.tokens import read_token, token_for


def reply_link(row, school, person):
    """The address of the page on which `person` replies to `row`, a decision or a poll, for `school`. It signs nobody
    in."""
    token = token_for(person, [row.pk, school.pk], purpose=row.REPLY_PAGE)
    return absolute(reverse(row.REPLY_PAGE, args=[token]))


def read_link(token, rows):
    """(the one of `rows`, the school, the person) of such a link; None for one that we never wrote, or whose reader no
    longer answers for the school, nor for the academy that it has become."""
    try:
        person, (row, school) = read_token(token, purpose=rows.model.REPLY_PAGE)
    except signing.BadSignature:
        return None
    row = rows.filter(pk=row).first()
    if not (row and person.is_active and person.has_joined):
        return None
    own = roles_of(person).seats.get(follow(row.SCOPE.group, row), ())
    if school not in own:
        school = Succession.objects.became([school]).get(school)
    return (row, School.objects.get(pk=school), person) if school in own else None
