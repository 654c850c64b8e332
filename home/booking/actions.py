"""What happens when the green button of the booking page is pressed."""

from django.core.exceptions import ValidationError
from django.db import transaction

from clusters.models import LocalAuthority


@transaction.atomic
def go_ahead(act, preview, *, read):
    """Return what `act` does with the form of `preview`. Raises ValidationError for a warning that isn't among those
    `read`: someone else may have booked meanwhile, and without JavaScript the page doesn't follow each choice."""
    # Of two who book at once in groups of one council, the second sees the first one's meeting.
    LocalAuthority.objects.select_for_update(no_key=True).get(pk=preview.form.instance.group.authority_id)
    if unread := [warning for warning in preview.warnings if warning not in read]:
        raise ValidationError(f"{' '.join(unread)} Nobody has been told yet. To go ahead, press the button again.")
    return act(preview.form)
