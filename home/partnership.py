"""The page of a partnership: what everyone may read of it, and what its members need first."""

from datetime import date

from clusters.permissions.roles import MAY_ANSWER, roles_of
from clusters.permissions.table import Permission
from clusters.successions.pupils import fill_in_pupils
from meetings.answers.questions import answers_to, questions_for
from meetings.models import Decision, Meeting
from partnerships import years
from partnerships.measures.charts import Picture

NEWEST = 3
"""Stories, documents and decisions that the page names; the rest are on their lists."""


def public_page_of(partnership):
    """What it is for, what it has achieved, who is in it, and who answers for it."""
    members = [membership.school for membership in partnership.memberships.current().with_members()]
    fill_in_pupils(members, count_once=True)
    measure = partnership.measures.public().for_listing().first()
    return {
        "group": partnership,
        "members": members,
        "schools": [member for member in members if not member.is_partner],
        "partners": [member for member in members if member.is_partner],
        "pupils": sum(member.pupils or 0 for member in members),
        "picture": measure and Picture(measure),
        "stories": list(partnership.stories.public().for_listing()[:NEWEST]),
    }


def members_page_of(partnership, user):
    """What waits for `user`, when it meets next, and what the members work on."""
    memberships, year = list(partnership.memberships.current().with_members()), years.year_of()
    roles = roles_of(user)
    own = roles.seats.get(partnership.pk, set()) | roles.budgets.get(partnership.pk, set())
    answers_for = [school for school in own if roles.jobs[school] & MAY_ANSWER]
    page = {
        "group": partnership,
        "memberships": memberships,
        "own": [each.school for each in memberships if each.school_id in own],
        "audit": partnership.audits.open().not_answered_by(answers_for).first() if answers_for else None,
        "school_year": years.label(year),
        "priorities": partnership.priorities.of_year(year).in_order(),
        "managed": partnership.manages.active(),
    }
    if user.has_perm(Permission.DOCUMENT_VIEW, partnership):
        page["documents"] = partnership.documents.not_withdrawn().order_by("-pk")[:NEWEST]
    if user.has_perm(Permission.MEETING_VIEW, partnership):
        answers = answers_to(Meeting.objects.of_group(partnership).upcoming().for_listing()[:1], memberships)
        page["may_see_meetings"] = True
        page["meeting"] = meeting = next(iter(answers), None)
        page["questions"] = questions_for(user, answers) if meeting and meeting.is_open else []
        page["decisions"] = Decision.objects.of_group_since(partnership, date(year, 9, 1))[:NEWEST]
    return page
