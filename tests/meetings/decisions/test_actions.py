"""What a meeting decides goes into the draft of its minutes, and stays in them once they have gone out."""

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from clusters.models import HistoryLine
from meetings.decisions.actions import change, record, remove
from meetings.models import Decision, Minutes


def test_a_decision_is_recorded_once_however_often_it_is_pressed(cast, begun):
    item = begun.agenda.first()

    first = record(begun, text="We share a therapist.", item=item, by=cast.organiser)
    again = record(begun, text="We share a therapist.", item=item, by=cast.organiser)

    assert (first, first.item, first.recorded_by) == (again, item, cast.organiser)
    assert Minutes.objects.get().meeting == begun


def test_it_is_added_and_removed_only_while_the_minutes_are_a_draft(cast, begun):
    kept, dropped = [record(begun, text=text, by=cast.organiser) for text in ("We share a bus.", "We don’t.")]

    change(kept, text="We share a therapist.", by=cast.organiser)
    remove(dropped, by=cast.organiser)
    assert not HistoryLine.objects.filter(text__contains="therapist")  # members can't read a draft
    begun.minutes.sent_at = timezone.now()
    begun.minutes.save()

    for act in (lambda: record(begun, text="No", by=cast.organiser), lambda: remove(kept, by=cast.organiser)):
        with pytest.raises(ValidationError, match="The minutes have gone out"):
            act()
    assert Decision.objects.get().text == "We share a therapist."


def test_before_the_meeting_nothing_is_decided(cast, meeting):
    with pytest.raises(ValidationError, match="The meeting starts on Thursday 14 January"):
        record(meeting, text="We share a therapist.", by=cast.organiser)
