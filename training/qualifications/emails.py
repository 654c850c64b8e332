"""Who is told of new qualifications and of renewals: the holder, and the leaders of their school."""

from datetime import datetime, time

from django.urls import reverse
from django.utils import timezone

from clusters.models import School
from clusters.permissions.table import Permission
from common import dates
from outbox import actions as outbox
from training.helpers.emails import who_books


def awarded(qualification, place, *, by):
    """In the daily summary."""
    until = f", to renew by {dates.day(qualification.renew_by)}" if qualification.renew_by else ""
    to = [*who_books([place.school]), *filter(None, [place.person])]
    result = f" with {place.result}%" if place.result is not None else ""
    line = f"{qualification.holder} has a new qualification: {qualification}{result}{until}"
    _tell(line, place.course, to=to, by=by)


def withdrawn(qualification, place, *, by):
    """The same people, if it was given by mistake."""
    to = [*who_books([place.school]), *filter(None, [qualification.user])]
    line = f"The record was corrected: {qualification.holder} doesn’t have the qualification {qualification}"
    _tell(line, place.course, to=to, by=by)


def result(place, *, by):
    """The same people, of a result that brings no new qualification: it's too low, or corrects an earlier pass."""
    to = [*who_books([place.school]), *filter(None, [place.person])]
    if place.has_passed:
        line = f"The result was corrected: {place.who} has {place.result}%"
    else:
        line = f"{place.who} has {place.result}%. The pass mark is {place.course.pass_mark}%"
    _tell(line, place.course, to=to, by=by)


def name_corrected(place, before, *, by):
    """Tell whoever books for the school, who can check the new spelling."""
    line = f"{by} corrected the name {before} to {place.typed_name}"
    _tell(line, place.course, to=who_books([place.school]), by=by)


def _tell(line, course, *, to, by):
    """Most staff can't open the course, so their link leads to their own training and qualifications."""
    may_see = [person for person in to if person.has_perm(Permission.COURSE_VIEW, course)]
    outbox.tell(line, to=may_see, about=course, by=by)
    outbox.tell(line, to=set(to) - set(may_see), about=course, url=reverse("training:list"), by=by)


def renewal(qualification):
    """The holder by email, and each of their schools in its summary: a whole staff may be due on one day."""
    holder = qualification.user
    if holder and not holder.posts.not_ended().exists():
        return  # they have left
    _tell_of_renewal(qualification, _schools_of(qualification))
    outbox.send(
        "training/qualifications/emails/renewal",
        to=[holder] if holder else [],
        about=qualification,
        expires_at=datetime.combine(qualification.renew_by, time(), dates.LONDON),
        qualification=qualification,
        days=(qualification.renew_by - timezone.localdate()).days,
    )


def renewal_at_new_schools(qualification, posts):
    """Only the schools of `posts`, which the holder has taken up since the last reminder."""
    _tell_of_renewal(qualification, _schools_of(qualification).filter(pk__in=posts.values("school")))


def _schools_of(qualification):
    posts = qualification.user.posts.current().exclude(school=None) if qualification.user else []
    return School.objects.filter(pk__in=qualification.counts_at(posts))


def _tell_of_renewal(qualification, schools):
    line = f"{qualification.holder} must renew {qualification} by {dates.day(qualification.renew_by)}"
    for school in schools:
        url = reverse("training:qualifications", args=[school.pk])
        outbox.tell(line, to=set(who_books([school])) - {qualification.user}, about=school, url=url, must_act=True)
