"""Ask for help, offer it, accept it, record the days, and write together what changed."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from clusters import history, members
from clusters.models import Group
from common import constraints
from common.markdown import escaped
from common.wording import listed
from partnerships.models import Story
from partnerships.stories import actions as stories
from partnerships.support import emails
from partnerships.support.models import HelpOffer, HelpRequest, Strengths

STOPPED = "You’ve stopped asking for help with this."


@transaction.atomic
def ask(request, schools, *, by):
    """Ask `schools` for the help that `request` describes, and email their head teachers. Nobody else learns of it.
    Raises ValidationError in a closed group, for a school outside it, and where nobody could answer."""
    Group.objects.lock_open(request.group)
    members.refuse_outsiders(request.group, [request.school, *schools], field="schools")
    heads = emails.heads_by_school(schools)
    if missing := [school.short_name for school in schools if not heads[school.pk]]:
        have, them = ("has", "another school") if len(missing) == 1 else ("have", "other schools")
        problem = f"{listed(missing)} {have} no head teacher on the portal yet. Choose {them}."
        raise ValidationError({"schools": problem})
    request.asked_by = by
    constraints.save(request)
    offers = [HelpOffer.objects.create(request=request, school=school) for school in schools]
    emails.asked(request, offers, by=by)
    return request


@transaction.atomic
def offer(offer, *, text, by):
    """Offer help for the school that was asked, and tell who asked. Offered again, the text is replaced."""
    offer = _locked_to_answer(offer)
    if offer.is_to_accept and offer.text == text:
        return offer  # a second press
    offer.text, offer.offered_by, offer.offered_at, offer.declined_at = text, by, timezone.now(), None
    offer.save()
    emails.withdraw(offer)
    emails.offered(offer, by=by)
    return offer


@transaction.atomic
def decline(offer, *, by):
    """Say that the school can't help this time."""
    offer = _locked_to_answer(offer)
    if not offer.declined_at:
        offer.declined_at = timezone.now()
        offer.save()
        emails.withdraw(offer)
        emails.declined(offer, by=by)


@transaction.atomic
def accept(offer, *, by):
    """Accept what a school offers, and put both in touch. Several offers can be accepted."""
    read, offer = offer.text, HelpOffer.objects.locked(offer)
    if offer.accepted_at:
        return offer
    if offer.is_to_accept and read and offer.text != read:
        raise ValidationError(f"{offer.school} has just changed its offer. Please read it again.")
    if offer.request.closed_at:
        raise ValidationError(STOPPED)
    if not offer.is_to_accept:
        raise ValidationError(f"{offer.school} isn’t offering help with this any more.")
    offer.accepted_at = timezone.now()
    offer.save()
    emails.accepted(offer, by=by)
    # The council and all colleagues read the history, so it doesn't say with what, or of whom.
    history.record("agreed that two schools help each other", by=by, school=offer.request.school, about=offer)
    history.record("noted that two schools help each other", by=None, school=offer.school, about=offer)
    return offer


@transaction.atomic
def close(request, *, by):
    """Ask no longer. Schools that haven't answered are told."""
    request = HelpRequest.objects.select_for_update(no_key=True).get(pk=request.pk)
    if request.closed_at:
        return
    request.closed_at = timezone.now()
    request.save()
    offers = request.offers.filter(accepted_at=None, declined_at=None).select_related("school", "request__school")
    emails.closed(request, offers, by=by)


@transaction.atomic
def record_visit(visit, *, by):
    """Record a day on which the schools worked together."""
    _locked_accepted(visit.offer)
    if visit.on > timezone.localdate():
        raise ValidationError({"on": "Record a visit once it has taken place"})
    visit.recorded_by = by
    constraints.save(visit)
    return visit


def remove_visit(visit):
    """Delete a visit that was recorded by mistake."""
    visit.delete()


@transaction.atomic
def write(offer, *, title, changed, figure, school, by):
    """Write for `school`, one of both, what changed. Once the other one sends the same text, it is a story of the
    group; until then it is asked whether the text is right. Returns the offer."""
    offer = _locked_accepted(offer)
    if refusal := why_not_written(offer):
        raise ValidationError(refusal)
    is_same = (offer.title, offer.changed.splitlines(), offer.figure) == (title, changed.splitlines(), figure)
    if is_same and offer.written_for == school:
        return offer  # a second press
    if is_same and offer.written_for:
        offer.story = stories.share(_story_of(offer, by=by), by=by)
        offer.save()
        return offer
    offer.title, offer.changed, offer.figure, offer.written_for = title, changed, figure, school
    offer.save()
    emails.written(offer, by=by)
    return offer


def why_not_written(offer):
    """Why what changed can't be shared (any more); empty while it can."""
    asked = offer.request
    if offer.story:
        return "This has already been shared with the group."
    if gone := {asked.school, offer.school} - set(members.member_schools(asked.group)):
        return f"{gone.pop()} has left {asked.group}, so this can’t be shared there."
    return ""


@transaction.atomic
def keep_private(offer, *, school, by):
    """Say for `school` that what was written last isn't to be shared, whoever wrote it. Either can write it again."""
    offer = _locked_accepted(offer)
    if offer.story:
        raise ValidationError("This has already been shared with the group.")
    if offer.written_for:
        emails.kept_private(offer, school, by=by)
        offer.written_for = None
        offer.save()


def _story_of(offer, *, by):
    """It belongs to the school that it's about, whichever agreed last: only that one knows who may be in a picture."""
    asked = offer.request
    heads = emails.heads_by_school([asked.school])[asked.school_id]
    if not heads:
        raise ValidationError(f"{asked.school} has no head teacher on the portal. You can share this once it has.")
    if asked.group.stories.not_withdrawn().filter(title=offer.title).exists():
        raise ValidationError({"title": "There’s already a story with this title. Choose another one"})
    return Story(
        group=asked.group,
        school=asked.school,
        shared_by=by if by in heads else heads[0],
        kind=Story.Kind.SOLUTION,
        title=offer.title,
        text=escaped(offer.changed) + (f"\n\n**{escaped(offer.figure)}**" if offer.figure else ""),
    )


@transaction.atomic
def set_strengths(school, themes, *, by):
    """Say what `school` can help others with."""
    Strengths.objects.update_or_create(school=school, defaults={"themes": themes})
    text = f"said that the school can help with {', '.join(themes) or 'nothing at the moment'}"
    history.record(text, by=by, school=school, about=school)


def _locked_to_answer(offer):
    offer = HelpOffer.objects.locked(offer)
    if offer.accepted_at:
        raise ValidationError("Your offer has already been accepted.")
    if not offer.can_be_answered:
        raise ValidationError(offer.why_not_answered)
    return offer


def _locked_accepted(offer):
    offer = HelpOffer.objects.locked(offer)
    if not offer.accepted_at:
        raise ValidationError(f"{offer.request.school} hasn’t accepted this offer.")
    return offer
