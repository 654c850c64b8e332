"""Sending, telling and withdrawing."""

from datetime import UTC, datetime, timedelta

import pytest
import time_machine
from django.db import transaction
from django.utils import timezone

from outbox import actions as outbox
from outbox.models import Email, News
from outbox.tasks import last_end_of_school_day, summaries
from tests import factories


def to_whom():
    return sorted(Email.objects.values_list("address", flat=True))


def test_an_email_is_written_once_to_each_reader(template, reader, cast):
    name = template("Cancelled: {{ meeting }}\n\n{{ by }} has cancelled it.")
    other, closed = factories.person(), factories.person(is_active=False)
    by = factories.person(name="Organiser")

    for _ in range(2):
        outbox.send(name, to=[reader, other, closed, by], about=cast.cluster, by=by, meeting="Spring meeting")

    assert to_whom() == sorted([reader.email, other.email])
    email = Email.objects.to(reader).get()
    assert (email.subject, email.text) == ("Cancelled: Spring meeting", "Organiser has cancelled it.")
    assert (email.sender, email.reply_to, email.state) == (by, by.email, "queued")


def test_the_same_words_are_sent_again_after_other_words(template, reader, cast):
    name = template("{{ state }}\n\nBody")

    for state in ("Closed", "Open", "Closed"):
        outbox.send(name, to=[reader], about=cast.cluster, state=state)

    assert Email.objects.count() == 3


def test_a_reminder_is_sent_once_however_often_it_is_asked_for(template, reader, cast):
    name = template("{{ days }} days left\n\nBody")

    for days in (60, 59, 58):
        outbox.send(name, to=[reader], about=cast.cluster, once="60 days", days=days)
    outbox.send(name, to=[reader], about=cast.cluster, once="14 days", days=14)

    assert set(Email.objects.values_list("subject", flat=True)) == {"60 days left", "14 days left"}


def test_each_reader_gets_links_and_files_of_their_own(template, reader, cast):
    name = template("Answer\n\n[Answer]({{ link }})")
    by = factories.person()

    outbox.send(
        name,
        to=[reader, by],
        about=cast.cluster,
        by=by,
        include_by=True,
        each=lambda user: {
            "link": f"/answer/{user.pk}/",
            "attachments": [("invite.ics", "text/calendar; method=REQUEST", str(user))],
        },
    )

    for user in (reader, by):
        email = Email.objects.to(user).get()
        assert email.attachments == [["invite.ics", "text/calendar; method=REQUEST", str(user)]]
        assert f"answer\\/{user.pk}" in email.body


def test_someone_without_an_account_is_written_to_by_address(template, cast):
    outbox.send(template("Hello\n\nBody"), to="someone@council.example", about=cast.cluster)

    assert to_whom() == ["someone@council.example"]


@pytest.mark.django_db(transaction=True)
def test_an_email_exists_only_if_its_news_does(template, reader):
    name = template("Hello\n\nBody")

    with transaction.atomic():
        outbox.send(name, to=[reader], about=reader)
        transaction.set_rollback(True)

    assert not Email.objects.exists()


def test_what_has_not_gone_out_can_be_withdrawn(template, reader, cast):
    name = template("{{ word }}\n\nBody")
    for word, state in {"sent": "sent", "came back": "failed", "failed": "failed", "queued": "queued"}.items():
        outbox.send(name, to=[reader], about=cast.cluster, word=word)
        sent_at = timezone.now() if word in ("sent", "came back") else None
        Email.objects.filter(subject=word).update(state=state, sent_at=sent_at)
    outbox.send(name, to=[reader], about=reader, word="other")
    outbox.tell("Something happened", to=[reader], about=cast.cluster)

    outbox.withdraw(about=cast.cluster)

    assert dict(Email.objects.values_list("subject", "state")) == {
        "sent": "sent",
        "came back": "failed",
        "failed": "withdrawn",
        "queued": "withdrawn",
        "other": "queued",
    }
    assert not Email.objects.failed().exists()
    assert not News.objects.exists()


# --- the daily summary -----------------------------------------------------------------------------


def test_what_many_did_in_a_day_arrives_as_one_summary(reader, cast):
    by = factories.person()
    with time_machine.travel("2027-01-14T10:00Z", tick=False):
        for number in range(38):
            outbox.tell(f"School {number} agreed its share", to=[reader, by], about=cast.cluster, by=by)
        outbox.tell("*New* school", to=[reader], about=cast.moss_bank)
    with time_machine.travel("2027-01-14T15:59Z", tick=False):
        summaries()
    assert not Email.objects.exists()

    with time_machine.travel("2027-01-14T16:05Z", tick=False):
        summaries()
        summaries()

    email = Email.objects.get()
    assert email.recipient == reader
    assert email.text.count("agreed its share") == 38
    assert "- *New* school" in email.text
    assert str(cast.cluster) in email.text
    assert not News.objects.exists()


def test_a_summary_leaves_the_news_of_others_for_them(reader, cast):
    outbox.tell("Mine", to=[reader], about=cast.cluster)
    outbox.tell("Theirs", to=[cast.member], about=cast.cluster)

    outbox.summarise(reader, until=timezone.now() + timedelta(minutes=1))

    assert "Theirs" not in Email.objects.get().text
    assert News.objects.get().line == "Theirs"


def test_a_summary_begins_with_what_must_be_acted_on(reader, cast):
    outbox.tell("A school joined", to=[reader], about=cast.cluster)
    outbox.tell("Please check its address", to=[reader], about=cast.moss_bank, must_act=True)

    outbox.summarise(reader, until=timezone.now() + timedelta(minutes=1))

    assert Email.objects.get().subject == f"Today: {cast.moss_bank} and 1 more"


def test_news_about_something_else_is_neither_renamed_nor_taken_back(reader, cast):
    for about in (cast.cluster, cast.governors):
        outbox.tell("A school joined", to=[reader], about=about)

    outbox.retitle(about=cast.cluster)
    outbox.take_back("A school joined", about=cast.cluster)

    assert News.objects.get().title == "North governors"


def test_whoever_stopped_the_summary_gets_one_email_with_what_they_must_act_on(reader, cast):
    outbox.choose_summary(reader.pk, is_wanted=False)
    outbox.tell("A story was shared", to=[reader], about=cast.cluster)
    for number in range(30):
        outbox.tell(f"Teacher {number} must renew", to=[reader], about=cast.moss_bank, must_act=True, by=cast.sbm)

    with time_machine.travel(timezone.now() + timedelta(days=1)):
        summaries()

    email = Email.objects.get()
    assert (email.subject, email.sender) == (f"Please check: {cast.moss_bank}", None)
    assert email.text.count("must renew") == 30
    assert "A story" not in email.text
    assert not email.can_be_refused


def test_whoever_wants_no_summary_gets_none(reader, cast):
    outbox.tell("Before", to=[reader], about=cast.cluster)
    outbox.choose_summary(reader.pk, is_wanted=False)
    outbox.tell("After", to=[reader], about=cast.cluster)
    assert not News.objects.exists()

    outbox.choose_summary(reader.pk, is_wanted=True)
    outbox.tell("Again", to=[reader], about=cast.cluster)

    assert News.objects.get().line == "Again"


def test_a_choice_about_the_summary_is_ones_own(reader, cast):
    outbox.tell("Before", to=[reader], about=cast.cluster)

    outbox.choose_summary(cast.member.pk, is_wanted=False)
    outbox.choose_summary(reader.pk, is_wanted=True)

    assert News.objects.get().reader == reader
    assert not outbox.wants_summary(cast.member)


@pytest.mark.parametrize(
    ("now", "end"),
    [
        ("2027-01-14T15:59Z", "2027-01-13T16:00Z"),
        ("2027-01-14T16:00Z", "2027-01-14T16:00Z"),
        ("2027-01-17T20:00Z", "2027-01-15T16:00Z"),
        ("2027-07-14T15:00Z", "2027-07-14T15:00Z"),
    ],
)
def test_a_school_day_ends_at_four_on_londons_clocks(now, end):
    assert last_end_of_school_day(datetime.fromisoformat(now)).astimezone(UTC) == datetime.fromisoformat(end)


def test_after_a_month_an_email_is_not_worth_sending(template, reader):
    outbox.send(template("Hello\n\nBody"), to=[reader], about=reader)

    assert Email.objects.get().expires_at > timezone.now() + timedelta(days=29)


def test_a_summary_does_not_end_with_what_an_urgent_line_has_corrected(reader, cast, news_to):
    outbox.tell("Closed", to=[reader], about=cast.cluster)

    outbox.tell("Open after all", to=[reader, cast.sbm], about=cast.cluster, day=timezone.localdate())

    assert to_whom() == sorted([reader.email, cast.sbm.email])
    assert news_to(reader) == ["North cluster: Closed", "North cluster: Open after all"]
    assert news_to(cast.sbm) == []


@pytest.mark.parametrize("is_wanted", [True, False])
def test_a_later_line_of_a_summary_keeps_its_own_link(reader, cast, is_wanted):
    outbox.choose_summary(reader.pk, is_wanted=is_wanted)
    for url in ("/bookings/1/", "/bookings/2/", "/bookings/1/"):
        outbox.tell("What you booked has changed", to=[reader], about=cast.cluster, url=url, must_act=True)

    outbox.summarise(reader, until=timezone.now() + timedelta(minutes=1))

    said = Email.objects.get().text
    assert (said.count("/bookings/1/"), said.count("/bookings/2/")) == (1, 1)


def test_a_typed_line_break_starts_no_header(template, reader):
    outbox.send(template("{{ typed }}\n\nBody"), to=[reader], about=reader, typed="Hello\r\nBcc: thief@evil.example")

    assert Email.objects.get().subject == "Hello Bcc: thief@evil.example"
