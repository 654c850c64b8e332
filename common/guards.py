"""How a view says who may open it. Every view carries one of these marks or `clusters.permissions.requires`."""

from functools import wraps

from django.contrib.auth.decorators import login_not_required
from django.contrib.auth.views import redirect_to_login
from django.http import Http404

from common.typed import signed_out_page


def public(view):
    """Let anyone open `view`, signed in or not."""
    view = login_not_required(view)
    view.guard = "public"
    return view


def not_found(request):
    """What a public page answers for a row that the person may not see: nobody learns without signing in whether there
    is one."""
    if request.user.is_authenticated:
        raise Http404
    return signed_out_page(request) or redirect_to_login(request.get_full_path())


def signed_in(view):
    """Let every signed-in person open `view`; what it shows is the person's own."""

    @wraps(view)
    def guarded(request, *args, **kwargs):
        return view(request, *args, **kwargs)

    guarded.login_required = True
    guarded.guard = "signed_in"
    return guarded
