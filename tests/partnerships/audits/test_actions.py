"""The audit of need: one answer for each school, a result that ranks, reminders, and an end of its own."""

from datetime import timedelta

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.db import IntegrityError, connection, transaction
from django.utils import timezone

from common.editing import Overtaken
from outbox.models import Email
from partnerships import home
from partnerships.audits import actions
from partnerships.models import AuditAnswer, NeedsAudit, Ranking
from partnerships.tasks import remind_and_close_audits
from tests.together import at_once


def test_opening_asks_every_schools_head_and_business_manager(cast, audit, history):
    emails = Email.objects.about(audit)

    assert {email.recipient for email in emails} == {cast.member, cast.organiser, cast.sbm}
    assert {email.expires_at for email in emails} == {audit.closes_at}
    assert history()[0].startswith("opened the audit of need for 2027/28, until")


@pytest.mark.parametrize(
    ("wrong", "refusal"),
    [
        ({"year": 2027}, "already an audit of need for that year"),
        ({"themes": ["Reading"]}, "Enter 2 to 15 themes"),
        ({"themes": [f"Theme {number}" for number in range(16)]}, "Enter 2 to 15 themes"),
        ({"closes_in": -1}, "must be today or later"),
    ],
)
def test_an_audit_that_cannot_be_answered_is_refused(open_audit, audit, wrong, refusal):
    with pytest.raises(ValidationError, match=refusal):
        open_audit(**{"year": 2028, **wrong})


def test_a_school_can_change_its_answer_but_not_one_that_it_never_saw(cast, answer):
    answer(cast.moss_bank, "Reading", by=cast.member)
    answer(cast.moss_bank, "Attendance", "Reading", seen=1, by=cast.sbm)
    with pytest.raises(Overtaken):
        answer(cast.moss_bank, "Reading", by=cast.member)

    given = AuditAnswer.objects.get()
    assert [ranking.theme.text for ranking in given.rankings.all()] == ["Attendance", "Reading"]
    assert (given.given_by, given.version) == (cast.sbm, 2)


@pytest.mark.django_db(transaction=True)
def test_of_two_colleagues_at_once_one_answers(cast, answer):
    outcomes = at_once(
        lambda: answer(cast.moss_bank, "Reading", by=cast.member),
        lambda: answer(cast.moss_bank, "Attendance", by=cast.sbm),
    )

    assert sum(isinstance(outcome, Overtaken) for outcome in outcomes) == 1
    assert AuditAnswer.objects.count() == 1


def test_an_audit_that_has_run_out_takes_no_answer(cast, audit, answer, run_out):
    run_out(audit)

    with pytest.raises(ValidationError, match="closed"):
        answer(cast.moss_bank, "Reading", by=cast.member)


@pytest.mark.parametrize("place", [0, 1, 2, 6])
def test_the_database_keeps_each_theme_and_each_place_once(cast, audit, answer, place):
    given = answer(cast.moss_bank, "Reading", by=cast.member)
    theme = audit.themes.get(text="Reading" if place == 2 else "Attendance")

    with pytest.raises(IntegrityError), transaction.atomic():
        Ranking.objects.create(answer=given, theme=theme, place=place)


def test_the_result_ranks_by_points_then_first_choices(answered):
    ranked = [(theme.text, theme.points, theme.firsts, theme.schools) for theme in answered.themes.ranked()]

    assert ranked == [
        ("Managing safely", 9, 1, 2),
        ("Attendance", 5, 1, 1),
        ("Reading", 4, 0, 1),
    ]


def test_closing_tells_the_schools_the_result_once(cast, answered, answer, news_to, history):
    answer(cast.college, "Managing safely", by=cast.principal)
    for _ in range(2):
        actions.close(answered, by=cast.lead)

    for person in (cast.member, cast.organiser, cast.sbm):
        (line,) = news_to(person)
        assert "What is needed most: 1. Managing safely; 2. Attendance" in line
    assert sum(line.startswith("closed the audit") for line in history()) == 1


@pytest.mark.parametrize(("closes_in", "reminded"), [(7, 1), (8, 0)])
def test_schools_that_have_not_answered_are_reminded_once_a_week_before(cast, audit, answer, closes_in, reminded):
    answer(cast.moss_bank, "Reading", by=cast.member)
    NeedsAudit.objects.update(closes_on=timezone.localdate() + timedelta(days=closes_in))

    for _ in range(2):
        remind_and_close_audits()
    if reminded:
        actions.remind(audit)  # a second worker

    reminders = Email.objects.filter(subject__startswith="Reminder")
    assert [email.recipient for email in reminders] == [cast.organiser] * reminded


def test_an_audit_that_is_open_for_a_week_needs_no_reminder(open_audit):
    open_audit(closes_in=7)

    remind_and_close_audits()

    assert not Email.objects.filter(subject__startswith="Reminder").exists()


@pytest.mark.parametrize("has_left", [False, True])
def test_reminders_come_from_whoever_opened_the_audit_unless_they_have_left(cast, audit, has_left):
    NeedsAudit.objects.update(closes_on=timezone.localdate())
    cast.lead.posts.update(ends_on=timezone.localdate() if has_left else None)

    remind_and_close_audits()

    senders = {email.sender for email in Email.objects.filter(subject__startswith="Reminder")}
    assert senders == {None if has_left else cast.lead}


def test_nobody_is_asked_once_it_is_closed(cast, answered):
    actions.close(answered, by=cast.lead)

    assert {email.state for email in Email.objects.about(answered)} == {Email.State.WITHDRAWN}


def test_an_audit_that_has_run_out_closes_by_itself(answered, run_out, history):
    run_out(answered)

    remind_and_close_audits()

    answered.refresh_from_db()
    assert answered.closed_at is not None
    assert history()[-1] == "closed the audit of need for 2027/28"


REFUSE_ONE_AUDIT = """
CREATE FUNCTION refuse_one_audit() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF NEW.id = {} THEN RAISE EXCEPTION 'This one cannot be written'; END IF;
    RETURN NEW;
END $$;
CREATE TRIGGER refuse_one_audit BEFORE UPDATE ON partnerships_needsaudit
FOR EACH ROW EXECUTE FUNCTION refuse_one_audit();
"""


@pytest.mark.parametrize(("closes_in", "done"), [(3, "reminded_at"), (-1, "closed_at")])
def test_an_audit_that_cannot_be_written_holds_up_no_other(open_audit, caplog, closes_in, done):
    failing, other = open_audit(), open_audit(year=2028)
    NeedsAudit.objects.update(closes_on=timezone.localdate() + timedelta(days=closes_in))
    with connection.cursor() as cursor:
        cursor.execute(REFUSE_ONE_AUDIT.format(failing.pk))

    remind_and_close_audits()

    assert NeedsAudit.objects.get(**{f"{done}__isnull": False}) == other
    assert f"of partnerships.NeedsAudit {failing.pk} failed" in caplog.text


def test_a_closed_group_opens_and_closes_no_audit_and_nobody_there_is_written_to(cast, partnership, open_audit, audit):
    partnership.closed_at = timezone.now()
    partnership.save()
    Email.objects.all().delete()

    for attempt in (
        lambda: open_audit(year=2028),
        lambda: actions.close(audit, by=cast.lead),
        lambda: actions.change(audit, closes_on=audit.closes_on + timedelta(days=7), year=2027, by=cast.lead),
        lambda: actions.withdraw(audit, by=cast.lead),
    ):
        with pytest.raises(ValidationError, match="Learning partnership was closed"):
            attempt()
    for days in (3, -1):
        NeedsAudit.objects.update(closes_on=timezone.localdate() + timedelta(days=days))
        remind_and_close_audits()

    assert not Email.objects.exists()
    assert waiting(cast.member) == []


def waiting(user):
    """What waits for `user` on the home page, with today's roles."""
    vars(user).pop("roles_today", None)
    return [(thing.text, thing.detail) for thing in home.waiting_for(user)]


def test_an_open_audit_waits_for_a_school_until_anyone_there_answers(cast, audit, answer, run_out):
    text = "Choose your training priorities"
    assert waiting(cast.member) == waiting(cast.sbm) == [(text, "Learning partnership, for Moss Bank in 2027/28")]
    assert waiting(cast.governor) == waiting(cast.outsider) == []

    answer(cast.moss_bank, "Reading", by=cast.sbm)
    assert waiting(cast.member) == []
    assert waiting(cast.organiser) == [(text, "Learning partnership, for Brook Lane in 2027/28")]

    run_out(audit)
    assert waiting(cast.organiser) == []


def test_an_audit_that_nobody_answered_has_no_result(cast, audit, run_out, news_to):
    actions.close(run_out(audit))
    assert news_to(cast.member)[-1].endswith("No school answered")


def test_nobody_is_reminded_of_an_audit_at_night(audit):
    for moment, is_reminded in [("2026-11-30T00:05Z", False), ("2026-11-30T09:00Z", True)]:
        with time_machine.travel(moment):
            remind_and_close_audits()
        assert Email.objects.filter(subject__startswith="Reminder").exists() == is_reminded
