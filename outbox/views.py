"""A person's own emails: those sent to them, and those sent on their behalf."""

from django.core import signing
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST

from common.guards import public, signed_in
from common.pages import press
from common.pagination import newest_first
from outbox import actions
from outbox.delivery import UNSUBSCRIBE
from outbox.models import Email
from outbox.tokens import read_token

MOST_FAILED = 100


@signed_in
def listing(request):
    """The emails sent to this person, and whether they want the daily summary."""
    if request.method == "POST":
        is_wanted = "wanted" in request.POST
        press(request, lambda: actions.choose_summary(request.user.pk, is_wanted=is_wanted), "Your choice is saved.")
        return redirect("outbox:list")
    page = newest_first(Email.objects.to(request.user).for_listing(), request)
    return render(request, "outbox/list.html", {"page": page, "wants_summary": actions.wants_summary(request.user)})


@signed_in
def detail(request, pk):
    """One email to this person."""
    return render(request, "outbox/detail.html", {"email": get_object_or_404(Email.objects.to(request.user), pk=pk)})


@signed_in
def sent(request):
    """The emails that went out because of what this person did; those that failed come first."""
    emails = Email.objects.sent_by(request.user)
    page = newest_first(emails.for_listing(), request)
    failed = list(emails.failed_for_listing()[: MOST_FAILED + 1])
    context = {"page": page, "failed": failed[:MOST_FAILED], "more_failed": len(failed) > MOST_FAILED}
    return render(request, "outbox/sent.html", context)


@require_POST
@signed_in
def send_again(request, pk):
    """Send an email that failed once more."""
    email = get_object_or_404(Email.objects.sent_by(request.user).select_related("recipient"), pk=pk)
    press(request, lambda: actions.send_again(email), f"We’re sending the email to {email.reader} again.")
    return redirect("outbox:sent")


# A mail program posts here when its reader presses "Unsubscribe" (RFC 8058): it has no cookie and no form token.
# The signed token in the address is the authority, and all it can do is to end one person's daily summaries.
@csrf_exempt
@public
def unsubscribe(request, token):
    """End the daily summaries: GET asks, POST does it. Nobody is signed in by it."""
    try:
        user, _ = read_token(token, purpose=UNSUBSCRIBE)
    except signing.BadSignature:
        return render(request, "outbox/unsubscribe.html", {"is_broken": True}, status=400)
    if request.method == "POST":
        actions.choose_summary(user.pk, is_wanted=False)
    return render(request, "outbox/unsubscribe.html", {"is_done": request.method == "POST"})
