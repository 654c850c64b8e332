"""What someone typed into a form that could not be taken, so that they can copy it."""

import re

from django.shortcuts import render

NOT_TYPED = re.compile(
    r".*password.*|csrf.*|code|credential|(.+_)?key|opened|seen(_.+)?|shown(_for)?|month|warned|step|typed_by|.+_which"
    r"|account|do|next|version|(base|sent)-\d+",
    re.DOTALL,  # without this, a long name that ends in a line break is very slow to check
)
"""Names of boxes that hold secrets, and of hidden ones, whole: a cost's "cfr_code" was typed."""


def is_from_another_site(request):
    """Whether the browser says that the form stood on another site's page. A page that hides its address is "null"."""
    origin = request.headers.get("Origin")
    return origin is not None and origin.partition("://")[2] != request.get_host()


def what_was_typed(request):
    """[(the name of a box, its text)] of a form that could not be taken, without what nobody typed or may read. Empty
    for a form of another site, which could put its own words here."""
    boxes = request.POST.lists() if request.method == "POST" and not is_from_another_site(request) else ()
    filled = [(name, text) for name, texts in boxes for text in texts if text.strip() and not NOT_TYPED.fullmatch(name)]
    return [(name.replace("_", " ").replace("-", " ").capitalize(), text) for name, text in filled]


def signed_out_page(request):
    """The page that shows what was sent after the session had ended; None if nothing was typed."""
    typed = what_was_typed(request)
    return render(request, "signed_out.html", {"typed": typed}, status=403) if typed else None
