"""A decision or an action that was forgotten is added to minutes that have gone out."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from ledger import actions as ledger
from ledger.models import SharedInvoice
from ledger.trail import trail
from meetings.attendance import actions as attendance
from meetings.decisions import actions as decisions
from meetings.followups import actions as followups
from meetings.minutes.actions import send
from meetings.models import Minutes
from outbox.models import Email
from tests.pages import press, words
from tests.together import at_once

MINIBUS = "We share a minibus."


@pytest.fixture
def sent(cast, begun, now):
    """The meeting, at which Moss Bank wasn't, three weeks after its minutes went out."""
    attendance.record(begun, cast.moss_bank, is_here=False, by=cast.organiser)
    send(begun, by=cast.organiser)
    now.shift(timedelta(weeks=3))
    return begun


def new_line(client, meeting, kind):
    page = client.get(reverse("meetings:write_minutes", args=[meeting.pk]))
    return press(client, page, do=f"{kind}-{meeting.agenda.first().pk}")


def test_an_absent_school_is_asked_about_it_and_the_others_hear(cast, sent, sign_in, emails_to, news_to):
    client = sign_in(cast.of_cluster.clerk)
    opened = new_line(client, sent, "decision")
    assert "we’ll tell everyone, and absent schools can reply. You can’t remove it afterwards." in words(opened)

    for _ in range(2):
        press(client, opened, do="save", **{"line-text": MINIBUS})

    (asked,) = [email for email in emails_to(cast.member) if email.subject.startswith("A decision was added")]
    assert "We share a minibus" in asked.body
    assert "added this decision to the minutes" in news_to(cast.organiser)[-1]
    assert decisions.reply(sent.decisions.get(), cast.moss_bank, choice="object", reason="Too dear", by=cast.member)
    assert "after the minutes went out" in words(client.get(reverse("meetings:minutes", args=[sent.pk])))


def test_an_action_needs_a_person_and_a_day_and_its_owner_is_told(cast, sent, sign_in, news_to):
    client = sign_in(cast.organiser)

    refused = press(client, new_line(client, sent, "action"), do="save", **{"line-text": "Ask for quotes"})
    assert "an action needs a person and a day" in words(refused)
    press(client, refused, do="save", **{"line-owner": cast.member.pk, "line-due_on": "2027-03-01"})

    assert list(sent.followups.values_list("text", "owner")) == [("Ask for quotes", cast.member.pk)]
    assert "added to the minutes" in news_to(cast.member)[-1]


def test_a_page_from_before_they_went_out_tells_nobody_without_asking(cast, begun, sign_in):
    client = sign_in(cast.organiser)
    opened = new_line(client, begun, "decision")
    send(begun, by=cast.of_cluster.clerk)

    asked = press(client, opened, do="save", **{"line-text": MINIBUS})

    assert "The minutes have just gone out" in words(asked)
    assert not begun.decisions.exists()
    press(client, asked, do="save")
    assert begun.decisions.get().text == MINIBUS


def test_nothing_is_added_late_to_a_draft(cast, begun):
    with pytest.raises(ValidationError, match="still being written"):
        decisions.add_late(begun, text=MINIBUS, by=cast.organiser)


def test_nothing_is_added_to_agreed_minutes(cast, sent):
    Minutes.objects.update(agreed_at=sent.ends_at)

    with pytest.raises(ValidationError, match="have been agreed"):
        followups.add_late(sent, text="Ask", owner=cast.member, due_on=date(2027, 3, 1), by=cast.organiser)


@pytest.mark.django_db(transaction=True)
def test_two_who_add_the_same_decision_at_once_ask_once(cast, sent):
    at_once(
        *(lambda by=by: decisions.add_late(sent, text=MINIBUS, by=by) for by in (cast.organiser, cast.of_cluster.clerk))
    )

    assert sent.decisions.count() == 1
    assert Email.objects.filter(subject__startswith="A decision was added", recipient=cast.member).count() == 1


def test_an_auditor_reads_who_added_or_reworded_a_decision_later(cast, sent, now):
    decision = decisions.add_late(sent, text=MINIBUS, by=cast.organiser)
    decisions.change(decision, text="We share two.", by=cast.organiser)
    now.shift(timedelta(hours=1))
    paid = {"net_pence": 100, "vat_pence": 0, "split": "equal", "invoiced_on": timezone.localdate()}
    invoice = SharedInvoice(group=cast.cluster, title="Minibus", decision=decision, **paid)
    invoice = ledger.add(invoice, parts={cast.moss_bank: 1}, payers={cast.brook_lane: (100, 0)}, by=cast.organiser)

    changes = [(who, what) for _, who, what, _ in trail(invoice)[1:3]]

    assert changes == [(str(cast.organiser), "added or reworded the decision after the minutes went out")] * 2
    assert MINIBUS not in str(trail(invoice)), "what was corrected stays with those who read the minutes"
