"""What the home page shows of emails: those that the person caused and that did not arrive, and whether any go out."""

from django.db.models import Count, Min
from django.urls import reverse

from common.todo import ToDo
from common.wording import count
from outbox import delivery
from outbox.models import Email, Hold

ON_HOLD = "This portal was restored from a backup, so no emails go out until your IT team releases them."
TROUBLE = "Emails aren’t going out at the moment. They’ll be sent once this is fixed. Please tell your IT team."


def waiting_for(user):
    """One ToDo for all of them, due while they can still be sent again."""
    found = Email.objects.sent_by(user).failed().aggregate(number=Count("pk"), until=Min("expires_at"))
    if found["number"]:
        text, detail = f"{count(found['number'], 'email')} didn’t arrive", "Sent on your behalf"
        yield ToDo(text, detail, "See", reverse("outbox:sent"), found["until"])


def why_none_go_out():
    """Why no emails go out, for an officer; empty while they do."""
    if Hold.objects.exists():
        return ON_HOLD
    return TROUBLE if delivery.trouble() else ""
