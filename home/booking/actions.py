"""What happens when the green button of the booking page is pressed."""

from django.core.exceptions import ValidationError
from django.db import transaction

from clusters.models import Group


@transaction.atomic
def go_ahead(act, preview, *, read):
    """Return what `act` does with the form of `preview`. Raises ValidationError for a warning that isn't among those
    `read`: someone else may have booked meanwhile, and without JavaScript the page doesn't follow each choice."""
    Group.objects.lock_open(preview.form.instance.group)  # of two at once, the second sees the first one's meeting
    if unread := [warning for warning in preview.warnings if warning not in read]:
        raise ValidationError(f"{' '.join(unread)} Nobody has been told yet. To go ahead, press the button again.")
    return act(preview.form)
