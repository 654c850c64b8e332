"""The search page."""

from django.shortcuts import render
from django.utils.http import urlencode

from common.guards import signed_in
from home.search.results import MOST_SCHOOLS, Search

STEP, MOST = 10, 200


@signed_in
def search(request):
    """What the person finds for `?q=`; of one kind with `?only=`, in one group with `?group=`, more with `?show=`."""
    typed, only, show, group = (request.GET.get(name, "") for name in ("q", "only", "show", "group"))
    typed, show = typed[:100], min(int(show), MOST) if show.isdecimal() and len(show) < 5 else STEP
    only = only if only.isprintable() else ""
    group = int(group) if group.isdecimal() and len(group) < 10 else 0
    found = Search(request.user, typed, only=only, show=show, group=group)
    asked = {"q": typed, "group": group} if group else {"q": typed}
    in_all = sum(found.numbers.values())
    number = found.numbers.get(only, 0) if only else in_all
    kinds = [("", "Everything", in_all), *((kind, kind, number) for kind, number in found.numbers.items())]
    context = {
        "typed": typed,
        "found": found,
        "group": found.groups.get(group) if group else None,
        "number": number,
        "kinds": [
            (label, "?" + urlencode(asked | {"only": kind}), of_kind, kind == only) for kind, label, of_kind in kinds
        ],
        "more": min(number - show, STEP) if show < MOST else 0,
        "is_cut": number > show or (only in ("", "Schools") and found.numbers.get("Schools") == MOST_SCHOOLS),
        "more_url": "?" + urlencode(asked | {"only": only, "show": show + STEP}) + f"#result-{show + 1}",
    }
    return render(request, "home/search/search.html", context)
