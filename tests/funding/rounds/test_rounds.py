"""Panels are suggested from the council's term dates."""

from datetime import date, timedelta

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.utils import timezone

from clusters.actions import close
from funding.emails import set_up
from funding.models import Budget, Round
from funding.rounds import actions
from funding.rounds.dates import suggested
from funding.tasks import tell_panels
from meetings.actions import cancel
from meetings.models import Term
from tests import factories
from tests.pages import confirm, day_in, press, send, submit, text

TERMS = [
    ("2026-09-02", "2026-10-23"),
    ("2026-11-02", "2026-12-18"),
    ("2027-01-04", "2027-02-12"),
    ("2027-02-22", "2027-03-25"),
    ("2027-04-12", "2027-05-28"),
    ("2027-06-07", "2027-07-21"),
]


def test_a_panel_meets_in_each_term_or_half_term_and_never_in_holidays(cast):
    Term.objects.bulk_create(Term(authority=cast.ashworth, first_day=first, last_day=last) for first, last in TERMS)
    budget = Budget(pk=1, group=cast.cluster, first_day=date(2026, 9, 1), last_day=date(2027, 8, 31))

    with time_machine.travel("2026-09-01T09:00Z"):
        once, twice = (suggested(budget, each_half_term=each) for each in (False, True))

    assert [each.panel_on.month for each in once] == [9, 1, 4]
    assert [each.panel_on.month for each in twice] == [9, 11, 1, 3, 4, 6]
    assert all(each.closes_on < each.panel_on for each in twice)


def test_a_summary_no_longer_asks_for_a_panel_that_has_been_planned(money, cast, news_to):
    chair = cast.of_cluster.chair
    set_up(money.budget, by=cast.organiser)
    assert "Next, plan when a panel meets" in news_to(chair)[1]

    actions.plan(
        [Round(budget=money.budget, closes_on=date(2027, 5, 4), panel_on=date(2027, 5, 11))], by=cast.organiser
    )

    assert news_to(chair) == [
        "SEND money: The group can award £10,000.00",
        "SEND money: A panel meets on Tuesday 11 May",
    ]


def test_the_chair_plans_the_year_at_once(money, cast, sign_in):
    money.round.delete()
    client = sign_in(cast.organiser)

    confirm(client, send(client, f"/funding/{money.budget.pk}/panels/", often="term"))

    assert [each.panel_on.month for each in money.budget.rounds.for_listing()] == [1, 4, 9]


def test_the_panel_is_told_once_to_read_after_the_last_day_to_ask(money, cast, emails_to, in_batches):
    money.sits(cast.organiser, cast.brook_lane)
    money.request()
    tell_panels()
    assert emails_to(cast.organiser) == []

    with time_machine.travel(f"{money.round.closes_on + timedelta(days=1)}T10:00Z"):
        in_batches(tell_panels)
        tell_panels()

    assert [email.subject for email in emails_to(cast.organiser)] == ["1 request to read before Monday 1 February"]


def test_a_panel_on_a_day_on_which_a_school_is_closed_is_checked_first(money, cast, sign_in):
    cast.ferndale.closed_days.create(day="2027-02-17", reason="INSET")
    client, days = (
        sign_in(cast.organiser),
        day_in("closes_on", date(2027, 2, 10)) | day_in("panel_on", date(2027, 2, 17)),
    )

    checked = send(client, f"/funding/{money.budget.pk}/panels/new/", **days)

    assert "Ferndale Primary School is closed on Wednesday 17 February" in text(checked)
    assert "The panel is planned" in text(confirm(client, checked))


def test_a_panel_with_nothing_left_to_read_gets_no_email(money, cast, emails_to):
    money.sits(cast.organiser, cast.brook_lane)
    money.award(money.request(), by=cast.organiser)
    with time_machine.travel(f"{money.round.closes_on + timedelta(days=1)}T10:00Z"):
        tell_panels()
    assert [e.subject for e in emails_to(cast.organiser)] == []


@pytest.mark.parametrize("has_organiser", [True, False])
def test_someone_hears_that_requests_wait_for_a_panel_with_nobody_on_it(cast, money, emails_to, has_organiser):
    money.request()
    reader = cast.organiser if has_organiser else cast.officer
    if not has_organiser:
        cast.cluster.posts.all().delete()

    with time_machine.travel(timezone.now() + timedelta(days=15)):
        tell_panels()

    assert "nobody is on the panel" in emails_to(reader)[-1].text
    assert ("Invite an organiser" in emails_to(reader)[-1].text) != has_organiser


def test_a_round_that_is_extended_is_announced_and_its_panel_is_asked_again(cast, money, told):
    money.sits(cast.lender, cast.brook_lane)
    money.request()
    longer = money.round
    with time_machine.travel(f"{longer.closes_on + timedelta(days=1)}T10:00Z"):
        tell_panels()
        told()
        longer.closes_on, longer.panel_on = (day + timedelta(days=28) for day in (longer.closes_on, longer.panel_on))
        actions.change(longer, by=cast.organiser)
    assert "Changed: a panel meets on" in told()[cast.member.email][0]

    with time_machine.travel(f"{longer.closes_on + timedelta(days=1)}T10:00Z"):
        tell_panels()
    assert cast.lender.email in told()


def test_a_round_of_a_closed_group_is_not_changed(cast, money):
    planned = money.round
    close(cast.cluster, reason="Merged", by=cast.officer)

    with pytest.raises(ValidationError, match="North cluster was closed"):
        actions.change(Round.objects.get(pk=planned.pk), by=cast.organiser)


def test_no_request_goes_to_a_panel_whose_meeting_was_moved_and_is_over(cast, money):
    last_day = money.round.closes_on
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, day=str(last_day - timedelta(days=2)))
    Round.objects.update(meeting=meeting)
    assert Round.objects.open()

    with time_machine.travel(f"{last_day}T10:00Z"), pytest.raises(ValidationError, match="No panel is planned"):
        money.request()


def test_the_panel_is_told_to_read_if_its_meeting_moves_to_before_the_last_day_to_ask(money, cast, told):
    money.sits(cast.lender, cast.brook_lane)
    money.request()
    Round.objects.update(meeting=factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, "2027-01-18"))
    told()
    tell_panels()
    assert told() == {}

    with time_machine.travel("2027-01-15T10:00Z") as clock:
        tell_panels()
        assert told()[cast.lender.email] == ["1 request to read before Monday 18 January"]
        money.request()
        told()
        for _ in range(3):
            clock.shift(timedelta(days=1))
            tell_panels()

    assert told()[cast.lender.email] == ["2 requests to read before Monday 18 January"]


@pytest.mark.parametrize("is_cancelled", [False, True])
def test_a_postponed_panel_is_told_to_read_after_its_original_day(money, cast, told, is_cancelled):
    money.sits(cast.lender, cast.brook_lane)
    money.request()
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, "2027-02-08")
    Round.objects.update(meeting=meeting, panel_on=money.round.closes_on)
    if is_cancelled:
        cancel(meeting, reason="Snow", by=cast.organiser)
    told()

    with time_machine.travel(f"{money.round.closes_on + timedelta(days=1)}T10:00Z"):
        tell_panels()

    assert told() == ({} if is_cancelled else {cast.lender.email: ["1 request to read before Monday 8 February"]})


def test_a_panel_with_requests_is_not_removed_and_its_dates_can_be_changed_instead(money, cast, sign_in):
    money.request()

    refused = text(send(sign_in(cast.organiser), f"/funding/panels/{money.round.pk}/", instead="yes"))

    assert "Change the dates instead." in refused
    assert 'name="closes_on_day"' in refused


def test_nobody_is_asked_to_check_an_empty_list_of_dates(money, cast, sign_in):
    actions.plan(suggested(money.budget, each_half_term=False), by=cast.organiser)

    refused = send(sign_in(cast.organiser), f"/funding/{money.budget.pk}/panels/", often="term")

    assert "We can’t suggest any more dates." in text(refused)


def test_meetings_of_one_title_are_told_apart_by_their_days(money, cast, sign_in):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, "2027-01-18")

    assert f"Monday 18 January: {meeting}" in text(sign_in(cast.organiser).get(f"/funding/panels/{money.round.pk}/"))


def test_a_panel_to_which_nobody_sent_anything_in_time_can_still_be_changed(money, cast, sign_in):
    with time_machine.travel("2027-01-26T10:00Z"):
        shown = text(sign_in(cast.organiser).get(money.budget.get_absolute_url()))

    assert "The last day to ask has passed." in shown
    assert f"/funding/panels/{money.round.pk}/" in shown


def test_whoever_sent_a_request_hears_that_its_panel_has_moved(money, cast, sign_in, told):
    money.request(by=cast.sbm)
    told()

    submit(sign_in(cast.organiser), "funding:change_round", money.round.pk, panel_on_day=3)

    assert "Changed: a panel meets on Wednesday 3 February" in told()[cast.sbm.email][0]


def test_a_last_day_to_ask_that_moves_to_today_does_not_wait_for_the_summary(money, cast, sign_in, emails_to):
    submit(sign_in(cast.organiser), "funding:change_round", money.round.pk, closes_on_day=11)

    assert "with requests by Monday 11 January" in emails_to(cast.member)[-1].text


def test_removing_tomorrows_panel_does_not_wait_for_the_summary(money, cast, sign_in, emails_to):
    Round.objects.update(closes_on="2027-01-08", panel_on="2027-01-12")

    submit(sign_in(cast.organiser), "funding:change_round", money.round.pk, instead="yes")

    assert "no longer meets on Tuesday 12 January" in emails_to(cast.member)[-1].text


def test_nobody_is_told_that_the_panel_meets_at_a_cancelled_meeting(money, cast, sign_in, emails_to):
    money.sits(cast.lender, cast.brook_lane)
    money.request()
    Round.objects.update(meeting=factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, "2027-02-01"))
    cancel(Round.objects.get().meeting, reason="No room", by=cast.organiser)

    said = [text(sign_in(cast.member).get(f"/funding/{money.budget.pk}/{page}")) for page in ("", "ask/")]
    with time_machine.travel("2027-01-26T10:00Z"):
        tell_panels()
        home = text(sign_in(cast.lender).get("/", follow=True))
    email = emails_to(cast.lender)[-1]

    assert "Read and vote on 1 request for money" in home
    assert "1 Feb" not in home
    for each in (*said, email.subject + email.text):
        assert "Monday 1 February" not in each
        assert "The panel meets on a day to be confirmed" in each


def test_no_new_panel_is_planned_for_last_year(money, cast, sign_in):
    days = day_in("closes_on", date(2026, 3, 2)) | day_in("panel_on", date(2026, 3, 9))

    refused = send(sign_in(cast.organiser), f"/funding/{money.budget.pk}/panels/new/", **days)

    assert "The day of the panel must be today or later" in text(refused)


def test_no_panel_is_suggested_before_the_money_begins(money):
    money.round.delete()
    money.budget.first_day, money.budget.last_day = date(2027, 3, 1), date(2028, 2, 28)

    first, *_ = suggested(money.budget, each_half_term=False)

    assert (first.closes_on, first.panel_on) == (date(2027, 3, 10), date(2027, 3, 17))


def test_a_panel_moves_to_a_later_meeting_together_with_its_last_day_to_ask(cast, money, sign_in):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, "2027-03-18")
    client, later = sign_in(cast.organiser), day_in("closes_on", date(2027, 3, 11))

    press(client, client.get(f"/funding/panels/{money.round.pk}/"), meeting=meeting.pk, **later)

    money.round.refresh_from_db()
    assert (money.round.closes_on, money.round.meets_on) == (date(2027, 3, 11), date(2027, 3, 18))


@pytest.mark.parametrize(("days_ago", "is_saved"), [(350, False), (2, False), (1, True)])
def test_a_new_last_day_to_ask_is_yesterday_at_the_earliest(cast, money, sign_in, time_machine, days_ago, is_saved):
    time_machine.move_to("2027-01-13T10:00Z")  # so that the last two days were school days
    day = timezone.localdate() - timedelta(days=days_ago)

    submit(sign_in(cast.organiser), "funding:change_round", money.round.pk, **day_in("closes_on", day))

    assert (Round.objects.get().closes_on == day) == is_saved
