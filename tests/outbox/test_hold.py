"""After a restore nobody gets an email, until someone releases them and says what the original has sent."""

from datetime import timedelta
from zoneinfo import ZoneInfo

import pytest
from django.core import mail
from django.core.management import CommandError, call_command
from django.utils import timezone

from common import dates
from outbox import actions as outbox
from outbox.delivery import deliver
from outbox.models import Email, Hold


@pytest.fixture
def held(cast):
    """Emails are on hold: one was queued two hours ago, and one just now."""
    Hold.objects.create()
    outbox.send("outbox/emails/foot", to=[cast.member])
    Email.objects.update(created_at=timezone.now() - timedelta(hours=2), next_try_at=timezone.now())
    outbox.send("outbox/emails/foot", to=[cast.organiser])


def test_nothing_goes_out_and_the_portal_says_so(held, client, sign_in, cast):
    deliver()

    assert mail.outbox == []
    answer = client.get("/readyz")
    assert answer.status_code == 200
    assert "release_emails" in answer.json()["notices"]["emails"]
    assert "no emails go out" in sign_in(cast.officer).get("/to-do/").text
    assert "no emails go out" not in sign_in(cast.member).get("/to-do/").text


def test_what_the_original_has_sent_is_dropped(held, cast):
    an_hour_ago = dates.in_london(timezone.now() - timedelta(hours=1))

    call_command("release_emails", sent_until=an_hour_ago.replace(tzinfo=None))
    deliver()

    assert [email.to for email in mail.outbox] == [[cast.organiser.email]]


def test_a_time_that_names_its_zone_keeps_it(held, cast):
    an_hour_ago = (timezone.now() - timedelta(hours=1)).astimezone(ZoneInfo("Asia/Tokyo"))

    call_command("release_emails", sent_until=an_hour_ago)
    deliver()

    assert [email.to for email in mail.outbox] == [[cast.organiser.email]]


def test_everything_can_be_sent(held):
    call_command("release_emails", all=True)
    deliver()

    assert len(mail.outbox) == 2


def test_only_emails_on_hold_can_be_released(db):
    with pytest.raises(CommandError, match="aren’t on hold"):
        call_command("release_emails", all=True)


def test_of_what_was_queued_since_the_restore_only_reminders_are_dropped(held, cast):
    outbox.send("outbox/emails/foot", to=[cast.sbm], once="a week before")
    outbox.send("outbox/emails/foot", to=[cast.governor], once="asked today", by=cast.member)
    outbox.tell("Something changed", to=[cast.officer], about=cast.cluster, by=cast.member)
    outbox.summarise(cast.officer, until=(soon := timezone.now() + timedelta(minutes=1)))

    call_command("release_emails", sent_until=soon)
    deliver()

    assert {email.to[0] for email in mail.outbox} == {cast.organiser.email, cast.governor.email, cast.officer.email}
