"""What happens when the green button of the booking page is pressed."""

from django.core.exceptions import ValidationError
from django.db import transaction

from clusters.models import Group, LocalAuthority


@transaction.atomic
def go_ahead(act, preview, *, read):
    """Return what `act` does with the form of `preview`. Raises ValidationError for a warning that isn't among those
    `read`: someone else may have booked meanwhile, and without JavaScript the page doesn't follow each choice."""
    # Wait for whoever books here in the same council, or a series or a poll's date in the same group.
    group = preview.form.instance.group
    LocalAuthority.objects.select_for_update(no_key=True).get(pk=group.authority_id)
    Group.objects.lock_open(group)
    if unread := [warning for warning in preview.warnings if warning not in read]:
        raise ValidationError(f"{' '.join(unread)} Nobody has been told yet. To go ahead, press the button again.")
    return act(preview.form)
