"""The decorator that fetches a row for a view and checks the permission."""

import logging
from functools import wraps

from django.core.exceptions import ObjectDoesNotExist, PermissionDenied
from django.db import IntegrityError
from django.db.models import QuerySet
from django.http import Http404
from django.shortcuts import render

from clusters.models import LocalAuthority
from clusters.reorganisations.followers import lead_on
from common.pages import answered_before
from common.typed import what_was_typed

logger = logging.getLogger(__name__)


def requires(permission, *, on, may_see=None):
    """Call the view with the row of `on` that the address names, if the person has `permission` on it.

    `on` is a model or a queryset. The address captures one value, which looks the row up. If the person may not even
    see the row, the page is 404, as if it did not exist; otherwise 403. `may_see` is the permission to see it, where
    that isn't the model's MAY_SEE. A page of an authority that was reorganised leads to the one that followed it.
    """

    def decorate(view):
        @wraps(view)
        def guarded(request, **lookup):
            ((field, value),) = lookup.items()
            rows = on if isinstance(on, QuerySet) else on.objects.for_guard()
            try:
                row = rows.get(**{field: value})
            except rows.model.DoesNotExist:
                return gone_or_hidden(request)
            if isinstance(row, LocalAuthority) and row.ended_on:
                return lead_on(request, row)
            needed = may_see or row.MAY_SEE
            if not request.user.has_perm(needed or permission, row):
                if needed is None:
                    raise PermissionDenied
                return gone_or_hidden(request)
            if not request.user.has_perm(permission, row):
                return _refuse(request, row)
            try:
                return view(request, row)
            except (ObjectDoesNotExist, IntegrityError) as error:
                if rows.filter(**{field: value}).exists():
                    raise
                logger.warning("%s was deleted while its view was working: %s", request.path, type(error).__name__)
                return gone_or_hidden(request)

        guarded.guard = permission
        return guarded

    return decorate


def _refuse(request, row):
    """403 for someone who may only see `row`. Withdrawing cover, say, ends one's part in it, so a form that is sent
    twice gets the answer to its first press instead."""
    page = {"typed": what_was_typed(request), "row": row}
    return answered_before(request) or render(request, "403.html", page, status=403)


def gone_or_hidden(request):
    """The same answer for a row that is gone and a hidden one. Whoever sent a form can copy what they typed."""
    if answer := answered_before(request):
        return answer
    if typed := what_was_typed(request):
        return render(request, "404.html", {"typed": typed}, status=404)
    raise Http404
