"""Remove a child's name wherever it stands. History never repeats what people wrote about a request."""

from django.db import transaction
from django.db.models import Q

from clusters import history
from common.replacing import replace, text_fields, with_either_apostrophe
from funding.models import CostLine, Disagreement, FundingRequest, Remark, Review, Vote
from funding.requests.names import INSTEAD, pattern_of
from outbox import actions as outbox


@transaction.atomic
def remove(text, *, group, by):
    """Write "one child" wherever `text` stands in what schools asked of `group`, and in the emails about it. Returns in
    how many places it stood, apart from drafts: only their school may know what they say."""
    requests = FundingRequest.objects.filter(budget__group=group)
    requests.lock_all()  # or someone who is saving one could put the name back
    requests.filter(~Q(not_names=[])).update(not_names=[])
    sent = list(requests.sent().values_list("pk", flat=True))  # read once: a draft may be sent meanwhile
    number = 0
    for name in with_either_apostrophe(text):
        number += _remove_from(requests.filter(pk__in=sent), name)
        _remove_from(requests.exclude(pk__in=sent), name)
        outbox.replace(name, INSTEAD, pattern_of=pattern_of, about=requests)
    history.record("removed a name from what schools asked for", by=by, group=group)
    return number


def _remove_from(requests, text):
    places = [requests, *(model.objects.filter(request__in=requests) for model in (CostLine, Vote, Remark, Review))]
    places.append(Disagreement.objects.filter(request__in=requests))
    number = 0
    for rows in places:
        for field in text_fields(rows.model):
            found = rows.filter(**{f"{field.name}__regex": pattern_of(text)})
            number += replace(found, field, pattern_of(text), INSTEAD)
    return number


@transaction.atomic
def forget(request):
    """Keep of an old request what it was for and what it came to, and nothing of what was written about pupils."""
    request.difficulty = request.tried = request.plan = request.worked_if = ""
    request.case_reference = request.panel_asks = request.reason = request.years = ""
    request.answers, request.not_names = [], []
    request.save()
    request.lines.update(what=CostLine.FORGOTTEN)
    request.votes.exclude(interest="").update(interest=Vote.FORGOTTEN)
    request.remarks.all().delete()
    Disagreement.objects.filter(request=request).delete()
