"""Where the things of an authority are that was reorganised, so that old links and old files lead there."""

from django.shortcuts import redirect
from django.urls import reverse

from clusters.models import LocalAuthority, ReorganisationPart
from clusters.permissions.table import Permission


def followers(authority):
    """The authorities that took over what `authority` had, and others after them, each once."""
    met, ended = [authority], [authority]
    while ended:
        found = LocalAuthority.objects.filter(
            parts__reorganisation__authority__in=ended, parts__reorganisation__done_at__isnull=False
        )
        new = [each for each in found.distinct() if each not in met]
        met, ended = [*met, *new], [each for each in new if each.ended_on]
    return [each for each in met[1:] if not each.ended_on]


def lead_on(request, authority):
    """A redirect from a page of `authority`, which has ended, to the same page of the one that followed it; where there
    are several, to their list."""
    found = followers(authority)
    own = [each for each in found if request.user.has_perm(Permission.AREA_RUN, each)]
    if len(own) == 1:
        return redirect(request.resolver_match.view_name, code=own[0].code)
    return redirect(reverse("clusters:reorganised", args=[authority.code]))


def codes_now():
    """What has become of the codes in older files of the register: {(URN, code): the code of the authority that has the
    school now}, and {code of an authority that has ended: the code for schools that the portal doesn't know}."""
    moved = ReorganisationPart.schools.through.objects.filter(reorganisationpart__reorganisation__done_at__isnull=False)
    then_and_now = ("reorganisationpart__reorganisation__authority__code", "school__authority__code")
    columns = ("school__urn", "school__register_number", *then_and_now)
    schools = {(str(urn or number), then): now for urn, number, then, now in moved.values_list(*columns)}
    rests = ReorganisationPart.objects.filter(is_own=False, takes_rest=True, reorganisation__done_at__isnull=False)
    latest_first, ended = rests.order_by("-reorganisation__done_at"), {}
    for then, after in latest_first.values_list("reorganisation__authority__code", "authority__code"):
        ended[then] = ended.get(after, after)
    return schools, ended
