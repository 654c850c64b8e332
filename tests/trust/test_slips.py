"""An ordinary mistake can be put right, and leaves no copy."""

from datetime import date, timedelta

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from clusters.models import HistoryLine
from funding.requests import actions as requests
from meetings.agenda import actions as agenda
from meetings.followups import actions as followups
from meetings.models import AgendaItem, Paper
from outbox.models import Email
from partnerships.models import Story
from partnerships.stories import actions as stories
from tests import factories
from tests.documents.files import checked
from tests.funding.conftest import give_money
from tests.ledger.conftest import seven
from tests.pages import confirm, day_in, send, submit, text, words
from tests.present import now

__all__ = ["now", "seven"]

CHRISTMAS = date(2026, 12, 25)


def test_a_wrong_paper_can_be_removed_during_the_meeting(cast, now, sign_in):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2026-11-24")
    item = agenda.add(AgendaItem(meeting=meeting, text="Buses"), paper=checked("Tadeusz.pdf"), by=cast.organiser)
    paper = item.papers.get()
    now.move_to("2026-11-24T17:00Z")
    organiser = sign_in(cast.organiser)
    assert reverse("meetings:remove_paper", args=[paper.pk]) in text(organiser.get(meeting.get_absolute_url()))

    submit(organiser, "meetings:remove_paper", paper.pk)

    assert not Paper.objects.exists()
    assert not HistoryLine.objects.filter(text__contains="Tadeusz")


def test_after_the_meeting_only_those_who_run_it_remove_a_paper(cast, now):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2026-11-24")
    item = agenda.add(AgendaItem(meeting=meeting, text="Buses"), paper=checked(), by=cast.member)
    now.move_to("2026-11-24T17:00Z")

    with pytest.raises(ValidationError, match="Ask its organiser"):
        agenda.remove_paper(item.papers.get(), by=cast.member)


@pytest.mark.parametrize(("day", "is_taken"), [(date(2027, 3, 22), True), (date(2027, 3, 21), False)])
def test_what_was_posted_to_the_wrong_year_is_credited_in_that_year(seven, sign_in, emails_to, day, is_taken):
    with time_machine.travel("2027-03-22T09:00Z"):
        invoice = seven.issued()
    with time_machine.travel("2027-04-22T09:00Z"):
        submit(sign_in(seven.organiser), "ledger:cancel", invoice.pk, reason="Wrong year", **day_in("posting_on", day))

    invoice.refresh_from_db()
    assert (invoice.is_cancelled and invoice.credit_note.posting_on == day) == is_taken
    assert ("posted on Monday 22 March 2027" in emails_to(seven.heads[1])[-1].body) == is_taken


def test_a_last_day_to_answer_in_the_wrong_year_is_refused(seven, sign_in):
    next_year = day_in("answer_by", timezone.localdate() + timedelta(days=380))

    assert "Check the year" in words(submit(sign_in(seven.organiser), "ledger:ask", seven.drafted().pk, **next_year))


def test_a_last_day_to_answer_on_a_holiday_is_checked_first(seven, sign_in):
    client = sign_in(seven.organiser)

    warned = submit(client, "ledger:ask", seven.drafted().pk, **day_in("answer_by", CHRISTMAS))

    assert "closed on Friday 25 December" in words(warned)
    assert "We’re asking the schools to agree" in words(confirm(client, warned))


def test_an_audit_that_closes_on_a_holiday_is_checked_first(cast, sign_in):
    client, typed = sign_in(cast.lead), {"themes": "Reading\nMaths", **day_in("closes_on", CHRISTMAS)}

    warned = submit(client, "partnerships:open_audit", cast.partnership.slug, **typed)

    assert "closed on Friday 25 December" in words(warned)
    assert "The audit of need is open" in words(confirm(client, warned))
    assert cast.partnership.audits.get().themes.count() == 2


def test_a_last_day_to_ask_for_money_on_a_holiday_is_checked_first(cast, sign_in):
    days = day_in("closes_on", CHRISTMAS) | day_in("panel_on", date(2027, 1, 14))

    warned = submit(sign_in(cast.organiser), "funding:new_round", give_money(cast).budget.pk, **days)

    assert "closed on Friday 25 December" in words(warned)


def test_sending_minutes_warns_of_an_action_due_while_its_owners_school_is_closed(cast, sign_in):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, day="2026-11-20")
    day = date(2027, 1, 4)
    cast.moss_bank.closed_days.create(day=day, reason="INSET")
    for owner in (cast.member, cast.organiser):
        followups.record(meeting, text=f"Ask {owner}", owner=owner, due_on=day, by=cast.organiser)

    said = words(sign_in(cast.organiser).get(reverse("meetings:send_minutes", args=[meeting.pk])))

    assert said.count(f"{cast.moss_bank} is closed on Monday 4 January: INSET") == 1


def test_the_emails_of_a_withdrawn_request_keep_nothing_that_the_school_wrote(cast):
    money = give_money(cast)
    money.sits(cast.third, cast.ferndale, awards_reserve=True)
    request = money.request(title="Help for Tadeusz", is_urgent=True)
    email = Email.objects.to(cast.third).get(body__contains="Tadeusz")

    requests.withdraw(request, by=cast.member)

    email.refresh_from_db()
    assert "Tadeusz" not in email.subject + email.body


def test_a_title_that_was_corrected_is_in_no_summary_and_no_schools_history(cast, news_to):
    story = Story(group=cast.partnership, title="Tadeusz reads", text="Every day.", school=cast.moss_bank)
    stories.share(story, by=cast.member)
    story.title = "One child reads"

    stories.change(story, seen=1, by=cast.member)

    assert news_to(cast.organiser)[0].startswith("One child reads")
    assert not cast.moss_bank.history.filter(text__contains="Tadeusz")


def test_a_persons_own_data_hold_no_action_of_draft_minutes(cast, sign_in):
    yesterday = timezone.localdate() - timedelta(days=1)
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, day=yesterday)
    followups.record(meeting, text="Ring the council", owner=cast.member, due_on=date(2027, 1, 4), by=cast.organiser)

    assert "Ring the council" not in sign_in(cast.member).get("/your-data.json").content.decode()


def test_a_paper_of_a_suggested_item_can_be_removed_during_the_meeting(cast, now, sign_in):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2026-11-24")
    item = agenda.add(AgendaItem(meeting=meeting, text="Buses"), paper=checked(), by=cast.member)
    now.move_to("2026-11-24T17:00Z")

    page = text(sign_in(cast.organiser).get(meeting.get_absolute_url()))

    assert reverse("meetings:remove_paper", args=[item.papers.get().pk]) in page


@pytest.mark.parametrize(
    ("day", "problem"), [(date(2027, 12, 15), "today or earlier"), (date(1026, 1, 5), "too long ago")]
)
def test_a_qualification_awarded_in_the_wrong_year_is_refused(cast, sign_in, day, problem):
    typed = {"name": "Ann Lee", "title": "First aid", **day_in("awarded_on", day)}

    page = send(sign_in(cast.member), reverse("training:record_qualification", args=[cast.moss_bank.pk]), **typed)

    assert problem in words(page)
