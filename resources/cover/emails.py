"""The emails and texts about cover. Only the two schools and the person learn who it is that covers."""

from datetime import timedelta
from functools import partial

from django.utils import timezone

from clusters import members
from clusters.permissions.people import people_with
from clusters.permissions.table import Role
from common import dates
from common.facts import facts
from common.links import absolute
from common.wording import cut, listed
from meetings.terms import closures
from outbox import actions as outbox
from outbox.models import Email, Text
from outbox.texts import actions as texts
from resources.cover.candidates import asked as schools_asked
from resources.cover.links import answer_link

BOTH_SIDES = {Role.HEAD, Role.SBM, Role.LENDER}
TAKEN = "resources/cover/emails/taken"
NOT_NEEDED = ["resources/cover/emails/withdrawn", "resources/cover/emails/not_you"]
"""The emails that tell someone that they are no longer needed."""


def who_is_told(cover):
    """The leaders of both schools and the person who covers; while nobody has accepted, of the schools that were
    asked."""
    if cover.lender:
        return list(people_with(BOTH_SIDES | {Role.SELF}, on=cover))
    return members.budget_holders(schools_asked(cover))


def schools_asked_again(cover):
    """The schools that are asked if the one that accepted withdraws."""
    return [] if cover.why_not_asked_again else [school for school in schools_asked(cover) if school != cover.lender]


def asked(cover, schools, *, is_again=False, by):
    """Ask `schools` for someone. `is_again`: the school that had accepted can't send anyone after all."""
    people, link = members.school_names_by_budget_holder(schools), partial(answer_link, cover)

    def each(reader):
        return {"answer_url": link(reader), "schools": listed(people[reader])}

    _send("asked", cover, to=people, by=by, is_again=is_again, each=each)
    _text(f"{_name(cover.school)} needs cover: {cover}. Can you send someone?", cover, to=people, link=link, by=by)


def accepted(cover, *, by):
    """Say who comes, when and where; and to the other schools that nobody else is needed."""
    told = who_is_told(cover)
    others = [person.pk for person in members.budget_holders(members.member_schools(cover.group)) if person not in told]
    _send("accepted", cover, to=told, by=by)
    _send("taken", cover, to=Email.objects.about(cover).readers().filter(pk__in=others), by=by)
    asker = [person for person in told if person == cover.asked_by]  # unless they have left the school
    _text(f"{_name(cover.lender)} is sending someone: {cover}.", cover, to=asker, link=_page(cover), by=by)
    thanks = f"{_name(cover.school)} has found someone, so nobody else is needed. Thank you. It was for {cover}."
    _text(thanks, cover, to=Text.objects.about(cover).readers().filter(pk__in=others), by=by)


def someone_else(cover, before, *, by):
    """Say who comes now. Whoever was to come `before` hears only that they aren't needed."""
    told = who_is_told(cover)
    _send("accepted", cover, to=told, by=by, instead_of=before.who)
    if before.person and before.person not in told:
        _send("not_you", cover, to=[before.person], by=by)


def withdrawn(cover, others, *, reason, by):
    """Say that nobody comes after all, and whether there are `others` to ask."""
    told, said = who_is_told(cover), {"reason": reason, "others": others}
    _send("withdrawn", cover, to=told, by=by, each=lambda reader: {"is_freed": reader == cover.person}, **said)
    again = " The request is open again." if others else ""
    body = f"{_name(cover.lender)} can’t send anyone after all: {cover}.{again}"
    _text(body, cover, to=[person for person in told if person == cover.asked_by], link=_page(cover), by=by)


def unqualified(cover):
    _warn("unqualified", cover)


def person_leaves(cover):
    _warn("person_leaves", cover)


def lender_closes(cover):
    _warn("lender_closes", cover)


def school_closes(cover):
    _warn("school_closes", cover)


def ends_early(cover, *, by):
    """Both schools and the person: one school says that it's over before its last day, or both have agreed that."""
    _send("ends_early", cover, to=who_is_told(cover), by=by, may_repeat=True)


def carries_on(cover, *, by):
    """The same people: it hasn't ended early after all."""
    _send("carries_on", cover, to=who_is_told(cover), by=by, may_repeat=True)


def who_waits_for_a_text(cover):
    """The leaders who have had a text about `cover`, and whose next one hasn't gone out: at night it waits until the
    morning."""
    texts_about = Text.objects.about(cover)
    waiting = set(texts_about.readers().filter(pk__in=texts_about.not_sent().values("recipient")))
    leaders = members.budget_holders(members.member_schools(cover.group)) if waiting else []
    return [person for person in leaders if person in waiting]


def cancelled(cover, *, is_still_needed, also_text, by):
    """Say that nobody is needed any more or, if someone `is_still_needed`, only that the request has ended. Schools
    that were only asked get no link: they can't open the request if it ends because the group closes."""
    told = who_is_told(cover)
    _send("cancelled", cover, to=told, by=by, without_link=not cover.lender, is_still_needed=is_still_needed)
    news = "can no longer ask this group for cover" if is_still_needed else "no longer needs cover"
    _text(f"{_name(cover.school)} {news}: {cover}.", cover, to={*told, *also_text}, by=by)


def cancelled_with_group(cover, *, by):
    """The school that asked, which still needs someone."""
    _send("group_closed", cover, to=members.budget_holders([cover.school]), by=by)


def _warn(template, cover):
    """The leaders of both schools, once for each time that the request is accepted."""
    _send(template, cover, to=people_with(BOTH_SIDES, on=cover), by=None, once=f"accepted at {cover.accepted_at}")


def _send(template, cover, *, to, by, **context):
    outbox.send(
        f"resources/cover/emails/{template}",
        to=to,
        about=cover,
        by=by,
        expires_at=None if cover.agreed_at else cover.ends_at,
        day=dates.in_london(cover.starts_at).date(),
        cover=cover,
        facts=facts(cover),
        **context,
    )


def _text(body, cover, *, to, link=None, by):
    """Text it too if the cover begins within a day, or on the next school day. Not to `by`, who did it."""
    is_soon = cover.starts_at < timezone.now() + timedelta(days=1)
    if is_soon or cover.first_day <= closures.next_school_day(cover.school):
        to = [person for person in to if person != by]
        texts.send(body, to=to, about=cover, needed_at=cover.starts_at, expires_at=cover.ends_at, link=link)


def _name(school):
    """Short enough to leave room in a text for the message."""
    return cut(school.short_name, 80)


def _page(cover):
    return lambda _: absolute(cover.get_absolute_url())
