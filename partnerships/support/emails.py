"""The emails about help between schools. Only head teachers get them, and whoever made an offer."""

from django.urls import reverse

from clusters import members
from clusters.permissions.table import Job, Permission
from outbox import actions as outbox
from outbox.models import Email


def heads_by_school(schools):
    """{id of a school: its head teachers}."""
    return members.holders_of([Job.HEAD], schools)


def asked(request, offers, *, by):
    """The schools that are asked to help. Whoever leads several of them gets one email."""
    heads, offers_of = heads_by_school([offer.school for offer in offers]), {}
    for offer in offers:
        for head in heads[offer.school_id]:
            offers_of.setdefault(head, []).append(offer)
    for head, theirs in offers_of.items():
        about = theirs[0] if len(theirs) == 1 else request  # one school's answer mustn't withdraw it for the others
        outbox.send("partnerships/support/emails/asked", to=[head], about=about, by=by, asked=request, offers=theirs)


def withdraw(offer):
    """Cancel what hasn't gone out about `offer`, which is answered. An email for several schools waits for them all."""
    outbox.withdraw(about=offer)
    heads = heads_by_school([each.school for each in offer.request.offers.to_answer().select_related("school")])
    still_asked = [head for those in heads.values() for head in those]
    Email.objects.about(offer.request).exclude(recipient__in=still_asked).withdraw()


def offered(offer, *, by):
    """The school that asked: by email or, while another offer waits for it, in the summary."""
    request = offer.request
    outbox.take_back(_cannot_help(offer), about=request)
    if request.offers.to_accept().exclude(pk=offer.pk).exists():
        line, to = f"{offer.school} offers help: {offer.text}", heads_by_school([request.school])[request.school_id]
        url = reverse("partnerships:accept_help", args=[offer.pk])
        outbox.tell(line, to=to, about=offer, url=url, title=str(request), must_act=True, by=by)
    else:
        _send("offered", offer, request.school, by=by)


def declined(offer, *, by):
    """The school that asked. It can open the offer's page even after it has left the group."""
    to = heads_by_school([offer.request.school])[offer.request.school_id]
    outbox.tell(_cannot_help(offer), to=to, about=offer.request, url=offer.get_absolute_url(), must_act=True, by=by)


def _cannot_help(offer):
    return f"{offer.school} can’t help this time"


def accepted(offer, *, by):
    """The school that offered, and its business manager if the offer was theirs."""
    _send("accepted", offer, offer.school, by=by)


def who_offered(offer):
    """Whoever made `offer`, as a list that is empty once they have left."""
    return [offer.offered_by] if offer.offered_by and offer.offered_by.has_perm(Permission.HELP_OFFER, offer) else []


def who_is_told(offer, school):
    """The head teachers of `school`, which is one of the two; at the school that helps, also whoever made `offer`."""
    return [*heads_by_school([school])[school.pk], *(who_offered(offer) if school == offer.school else [])]


def closed(request, offers, *, by):
    """The schools of `offers`, which are still open."""
    Email.objects.about(request).withdraw()
    heads = heads_by_school([offer.school for offer in offers])
    for offer in offers:
        outbox.withdraw(about=offer)
        line = f"{request.school} no longer needs help with this"
        outbox.tell(line, to=heads[offer.school_id], about=offer, title=str(request), by=by)


def written(offer, *, by):
    """The school that didn't write what changed, and is asked whether it's right."""
    asked = offer.other(offer.written_for)
    for school in (asked, offer.written_for):
        outbox.take_back(_keeps_private(school), about=offer)
    _send("written", offer, asked, by=by, may_repeat=True)  # the same words may be sent again after a no


def kept_private(offer, school, *, by):
    """The other school, which wrote it or was asked about it."""
    Email.objects.about(offer).filter(template="partnerships/support/emails/written").withdraw()
    to = who_is_told(offer, offer.other(school))
    outbox.tell(_keeps_private(school), to=set(to), about=offer, must_act=True, by=by)


def _keeps_private(school):
    return f"{school} would rather not share what changed"


def _send(template, offer, school, *, by, **options):
    to = who_is_told(offer, school)
    outbox.send(f"partnerships/support/emails/{template}", to=to, about=offer, by=by, offer=offer, **options)
