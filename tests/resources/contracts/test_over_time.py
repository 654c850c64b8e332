"""Contracts whose schools come and go."""

from datetime import UTC, date, datetime

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from clusters.models import School
from ledger.actions import redraft
from ledger.models import Share, SharedInvoice
from resources import home, tasks
from resources.contracts import actions
from resources.models import Contract
from tests import factories
from tests.pages import confirm, day_in, press, submit, text, words
from tests.resources.helpers import page


def test_a_leaver_that_owes_nothing_is_promised_no_invoice(cast, contract, member, sign_in):
    Contract.objects.update(payer=cast.brook_lane)
    contract.members.update(invoiced_until=contract.ends_on)

    checked = submit(sign_in(cast.sbm), "resources:leave_contract", member.pk, **day_in("last_day", date(2026, 12, 31)))

    assert f"School {cast.moss_bank}" in words(checked)
    assert "£0.00" in words(checked)
    assert "add a shared invoice" not in words(checked)


def test_a_school_that_comes_back_is_not_invoiced_twice(cast, draft, join, now, sign_in, in_batches):
    contract = actions.record(draft(payer=cast.brook_lane), schools=[], by=cast.organiser)
    member = join(contract, cast.moss_bank, cast.sbm, starts_on=contract.starts_on, together_pence=60_000)
    in_batches(tasks.invoice_contracts)
    actions.leave(member, last_day=date(2026, 11, 30), by=cast.sbm)
    now.move_to(datetime(2027, 1, 4, 9, tzinfo=UTC))
    sbm = sign_in(cast.sbm)

    confirm(sbm, press(sbm, sbm.get(page("join_contract", contract))))
    tasks.invoice_contracts()

    assert contract.members.filter(school=cast.moss_bank).count() == 2
    assert [share.net_pence for share in Share.objects.filter(school=cast.moss_bank)] == [60_000]


def test_a_change_keeps_a_payer_that_has_left_the_group(cast, draft, sign_in):
    contract = actions.record(draft(payer=cast.ferndale), schools=[], by=cast.organiser)
    cast.ferndale.memberships.update(ends_on="2026-11-20")
    organiser = sign_in(cast.organiser)

    press(organiser, organiser.get(page("change_contract", contract)), note="Ring the help desk")

    assert Contract.objects.values_list("payer", "note").get() == (cast.ferndale.pk, "Ring the help desk")


def test_a_school_that_comes_back_owes_nothing_for_the_days_it_is_in_again(cast, draft, join, now, sign_in, news_to):
    contract = draft(payer=cast.brook_lane, ends_on=date(2028, 9, 1), notice_on=None, renews_on=None)
    actions.record(contract, schools=[], by=cast.organiser)
    member = join(contract, cast.moss_bank, cast.sbm, starts_on=contract.starts_on, together_pence=60_000)
    tasks.invoice_contracts()
    actions.leave(member, last_day=date(2026, 11, 30), by=cast.sbm)
    now.move_to(datetime(2027, 1, 4, 9, tzinfo=UTC))
    join(contract, cast.moss_bank, cast.sbm, starts_on=date(2027, 1, 4), together_pence=60_000)
    now.move_to(datetime(2027, 9, 1, 9, tzinfo=UTC))
    tasks.invoice_contracts()

    said = words(sign_in(cast.organiser).get(contract.get_absolute_url()))

    assert [share.net_pence for share in Share.objects.filter(school=cast.moss_bank)] == [60_000, 60_000]
    assert "Leaving early cost it" not in said
    assert any("credit the days from Monday 4 January 2027" in line for line in news_to(cast.organiser))


def test_whoever_recorded_a_contract_and_left_hears_nothing_of_its_invoice(cast, draft, join, told):
    lender = cast.lender
    contract = actions.record(draft(payer=cast.brook_lane), schools=[], by=cast.organiser)
    join(contract, cast.moss_bank, cast.sbm, starts_on=contract.starts_on)
    cast.organiser.posts.update(ends_on=timezone.localdate())
    told()

    actions.invoice(contract)

    seen = told()
    assert (cast.organiser.email in seen, lender.email in seen) == (False, True)


def test_a_school_that_joins_in_may_is_invoiced_from_may(cast, contract, member, join, now):
    Contract.objects.update(payer=cast.brook_lane)
    tasks.invoice_contracts()
    now.move_to("2027-05-04T09:00Z")
    join(Contract.objects.get(), cast.ferndale, cast.third, starts_on=date(2027, 5, 4))

    tasks.invoice_contracts()

    invoice = SharedInvoice.objects.get(number=2)
    assert invoice.delivered_on == date(2027, 5, 4)
    assert "4 May 2027 to 31 August 2027" in invoice.title


def test_notice_and_the_yearly_invoice_wait_only_for_those_who_manage_the_groups_money(cast, contract, member):
    Contract.objects.update(payer=cast.brook_lane, notice_on=date(2026, 12, 1))
    tasks.invoice_contracts()

    assert sorted(thing.button for thing in home.waiting_for(cast.organiser)) == ["Check", "See"]
    assert home.waiting_for(cast.outsider) == []


def test_cutting_a_contract_short_says_that_it_was_invoiced_for_longer(cast, sign_in, draft, join, news_to):
    contract = actions.record(
        draft(payer=cast.brook_lane, notice_on=None, renews_on=None), schools=[], by=cast.organiser
    )
    join(contract, cast.moss_bank, cast.sbm, starts_on=contract.starts_on)
    tasks.invoice_contracts()

    last_day = day_in("last_day", date(2026, 12, 31))
    client = sign_in(cast.organiser)
    check = submit(client, "resources:change_contract", contract.pk, **last_day)
    assert "Schools were invoiced for longer" in words(check)
    confirm(client, check)
    assert "Schools were invoiced for longer" in news_to(cast.sbm)[-1]


def test_a_contract_that_is_cut_short_does_not_renew_after_its_end(cast, sign_in, contract):
    last_day = day_in("last_day", date(2027, 6, 30))
    refused = submit(sign_in(cast.organiser), "resources:change_contract", contract.pk, **last_day)

    assert "The contract now ends before this day" in words(refused)


def test_whoever_ends_it_at_its_renewal_hears_that_it_still_counts_as_renewing(cast, sign_in, draft, join):
    contract = actions.record(draft(ends_on=date(2028, 9, 1)), schools=[], by=cast.organiser)
    join(contract, cast.moss_bank, cast.sbm)
    last_day = day_in("last_day", date(2027, 8, 31))

    check = submit(sign_in(cast.organiser), "resources:change_contract", contract.pk, **last_day)

    assert "Schools will be told that it renews" in words(check)


def test_a_school_cannot_join_for_a_year_that_would_never_be_invoiced(cast, draft, join, now):
    two_years = draft(payer=cast.brook_lane, ends_on=date(2028, 9, 1), notice_on=None, renews_on=None)
    contract = actions.record(two_years, schools=[], by=cast.organiser)
    now.move_to("2027-09-06T09:00Z")

    with pytest.raises(ValidationError, match="Choose a first day from Wednesday 1 September 2027"):
        join(contract, cast.moss_bank, cast.sbm, starts_on=date(2027, 8, 31))
    join(contract, cast.moss_bank, cast.sbm, starts_on=date(2027, 9, 1))


def test_schools_hear_of_another_first_day(cast, contract, member, news_to):
    contract.starts_on = date(2026, 10, 1)
    actions.change(contract, seen=contract.version, by=cast.organiser)

    assert "1 October" in news_to(cast.sbm)[-1]


@pytest.mark.parametrize(("payer", "is_invoiced"), [("brook_lane", True), ("moss_bank", False), (None, False)])
def test_a_leaver_that_pays_the_supplier_itself_is_not_invoiced(cast, member, sign_in, news_to, payer, is_invoiced):
    Contract.objects.update(payer=payer and getattr(cast, payer))
    sbm = sign_in(cast.sbm)

    checked = submit(sbm, "resources:leave_contract", member.pk, **day_in("last_day", date(2026, 12, 31)))
    left = confirm(sbm, checked)

    assert ("£399.45, which it pays the supplier itself" in words(left)) != is_invoiced
    for said in (words(checked), news_to(cast.organiser)[-1]):
        assert ("add a shared invoice for it" in said) == is_invoiced
        assert ("goes on paying the supplier for the others" in said) == (payer == "moss_bank")


@pytest.mark.parametrize("is_in_group", [True, False])
def test_the_payer_hears_what_changes_its_bill(
    cast, contract, member, third, sign_in, news_to, emails_to, now, is_in_group
):
    Contract.objects.update(payer=cast.ferndale)
    if not is_in_group:
        cast.ferndale.memberships.update(ends_on="2026-11-20")
    organiser, earlier = sign_in(cast.organiser), day_in("last_day", date(2027, 7, 31))
    earlier |= day_in("renews_on", date(2027, 8, 1))

    actions.leave(member, last_day=date(2026, 12, 31), by=cast.sbm)
    actions.stay(member, by=cast.sbm)
    confirm(organiser, submit(organiser, "resources:change_contract", contract.pk, **earlier))
    now.move_to(datetime(2027, 5, 4, 9, tzinfo=UTC))
    tasks.remind_of_contracts()

    heard = " ".join([*news_to(third), *(email.subject for email in emails_to(third))])
    for news in ("is leaving on", "is staying after all", "It now ends on", "Give notice by"):
        assert (news in heard) == is_in_group


@pytest.mark.parametrize("leaves_on", [date(2026, 11, 30), date(2027, 12, 31)])
def test_a_leaver_owes_less_once_the_contract_is_cut_short(cast, contract, member, now, sign_in, news_to, leaves_on):
    Contract.objects.update(payer=cast.brook_lane, ends_on=date(2028, 9, 1))
    tasks.invoice_contracts()
    actions.leave(member, last_day=leaves_on, by=cast.sbm)
    now.move_to(datetime(2027, 1, 4, 9, tzinfo=UTC))
    organiser = sign_in(cast.organiser)

    checked = submit(organiser, "resources:change_contract", contract.pk, **day_in("last_day", date(2027, 8, 31)))
    assert "Moss Bank Primary School now owes less for leaving early" in words(checked)
    saved = confirm(organiser, checked)

    assert "31 December 2027" not in words(saved)
    assert any("now owes less for leaving early" in line for line in news_to(cast.sbm))


@pytest.mark.parametrize(
    ("was", "payer", "news"),
    [
        ("moss_bank", "brook_lane", "to Brook Lane Primary School. Unless it has paid the supplier, an organiser adds"),
        (
            "brook_lane",
            "ferndale",
            "to Ferndale Primary School, except for days that Brook Lane Primary School has already paid",
        ),
        ("brook_lane", "moss_bank", "to the supplier, except for days that Brook Lane Primary School has already paid"),
    ],
)
def test_another_payer_changes_whom_a_leaver_owes(cast, contract, member, now, sign_in, news_to, was, payer, news):
    Contract.objects.update(payer=getattr(cast, was))
    actions.leave(member, last_day=date(2026, 12, 31), by=cast.sbm)
    now.move_to("2027-01-04T09:00Z")
    organiser = sign_in(cast.organiser)

    checked = submit(organiser, "resources:change_contract", contract.pk, payer=getattr(cast, payer).pk)
    assert f"(£399.45) now goes {news}" in words(checked)
    confirm(organiser, checked)

    assert news in news_to(cast.member)[-1]


@pytest.mark.parametrize(("invoiced_until", "pence"), [(None, 6_000), (date(2027, 9, 1), 60_000)])
def test_the_price_of_a_school_that_left_is_lowered_if_it_owes_for_that(
    cast, contract, member, now, sign_in, invoiced_until, pence
):
    actions.leave(member, last_day=date(2026, 12, 31), by=cast.sbm)
    contract.members.update(invoiced_until=invoiced_until)
    now.move_to("2027-01-04T09:00Z")
    organiser = sign_in(cast.organiser)

    shown = submit(organiser, "resources:change_contract", contract.pk, together_pence="60", lowers_prices="on")
    assert ("£60.00 a year, instead of £600.00" in words(shown)) == (not invoiced_until)
    if not invoiced_until:
        assert "Leaving early cost it £39.95" in words(confirm(organiser, shown))

    assert contract.members.get().together_pence == pence


@pytest.mark.parametrize(("is_certain", "owed"), [(True, "£96.99"), (False, "£399.45")])
def test_a_leaver_whose_conversion_is_postponed_owes_only_until_then(cast, contract, member, sign_in, is_certain, owed):
    """£600.00 a year: 59 days of 365, and 243."""
    school = School.objects.filter(pk=cast.moss_bank.pk)
    school.update(status=School.Status.PROPOSED_TO_CLOSE, closes_on="2026-12-31")
    cast.moss_bank.successions.create(successor_urn=140_000, confirmed_at=timezone.now() if is_certain else None)
    actions.leave(member, last_day=date(2026, 12, 31), by=cast.sbm)

    school.update(closes_on="2027-02-28")

    assert f"leaving early costs {owed}" in words(sign_in(cast.organiser).get(contract.get_absolute_url()))


def test_notice_for_a_day_after_the_school_has_closed_costs_nothing(cast, member):
    School.objects.filter(pk=cast.moss_bank.pk).update(status=School.Status.PROPOSED_TO_CLOSE, closes_on="2027-02-28")
    cast.moss_bank.successions.create(successor_urn=140_000, confirmed_at=timezone.now())

    actions.leave(member, last_day=date(2027, 3, 1), by=cast.sbm)

    assert member.contract.members.for_listing().get().owed_for_leaving == 0


def test_no_school_is_listed_as_in_a_postponed_contract_before_it_begins(cast, contract, member, sign_in):
    contract.starts_on = date(2027, 1, 1)
    actions.change(contract, seen=contract.version, by=cast.organiser)

    listed = sign_in(cast.organiser).get(page("contract_csv", contract)).getvalue().decode()

    assert "2027" in listed.splitlines()[1].split(",")[2]


@pytest.mark.parametrize(
    ("closes_on", "news"),
    [
        ("2026-12-31", "so it left on Thursday 31 December 2026. If it was invoiced for leaving early, cancel that"),
        ("2027-02-28", "It owes nothing for days after Sunday 28 February 2027"),
    ],
)
def test_managers_hear_once_that_a_school_has_closed_since_it_left(cast, member, now, news_to, closes_on, news):
    actions.leave(member, last_day=date(2026, 12, 31), by=cast.sbm)
    Contract.objects.update(payer=cast.brook_lane)
    member.contract.members.update(invoiced_until=date(2027, 1, 1))
    School.objects.filter(pk=cast.moss_bank.pk).update(status="closed", closes_on=closes_on)

    for day in (1, 2):
        now.move_to(f"2027-03-0{day}T09:00Z")
        tasks.invoice_contracts()

    (line,) = (line for line in news_to(cast.organiser) if "has closed" in line)
    assert news in line
    assert member.contract.members.get().last_day == date(2026, 12, 31)


def test_managers_hear_once_that_a_school_has_closed_which_had_come_back(cast, contract, member, join, now, news_to):
    actions.leave(member, last_day=date(2026, 11, 30), by=cast.sbm)
    join(contract, cast.moss_bank, cast.sbm, starts_on=date(2027, 1, 4))
    School.objects.filter(pk=cast.moss_bank.pk).update(status="closed", closes_on="2027-02-28")

    for day in (1, 2):
        now.move_to(f"2027-03-0{day}T09:00Z")
        tasks.invoice_contracts()

    assert sum("has closed" in line for line in news_to(cast.organiser)) == 1


def test_managers_hear_once_that_a_school_has_closed_before_it_came_back(cast, contract, member, join, now, news_to):
    actions.leave(member, last_day=date(2026, 11, 30), by=cast.sbm)
    join(contract, cast.moss_bank, cast.sbm, starts_on=date(2027, 4, 1))
    School.objects.filter(pk=cast.moss_bank.pk).update(status="closed", closes_on="2027-02-28")

    for day in (1, 2):
        now.move_to(f"2027-03-0{day}T09:00Z")
        tasks.invoice_contracts()

    assert sum("has closed" in line for line in news_to(cast.organiser)) == 1


def test_whoever_clears_only_the_renewal_day_reads_that_the_reminders_carry_on(cast, contract, sign_in):
    client = sign_in(cast.organiser)
    assert "Given the supplier notice?" in words(client.get(contract.get_absolute_url()))
    form = client.get(page("change_contract", contract))

    checking = press(client, form, **dict.fromkeys(day_in("renews_on", contract.renews_on), ""))

    assert "The reminders to give notice carry on" in words(checking)


def test_a_school_that_only_wants_no_renewal_reads_whom_to_tell(contract, member):
    with pytest.raises(ValidationError, match="If you don’t want it renewed, tell Head teacher of Brook Lane"):
        actions.owed(member, contract.last_day)


def test_whoever_gives_notice_before_the_last_year_reads_that_schools_still_pay(cast, draft, sign_in):
    contract = actions.record(draft(ends_on=date(2029, 9, 1)), schools=[], by=cast.organiser)
    client, days = (
        sign_in(cast.organiser),
        day_in("renews_on", contract.renews_on) | day_in("notice_on", contract.notice_on),
    )

    checking = words(press(client, client.get(page("change_contract", contract)), **dict.fromkeys(days, "")))

    assert "Schools pay until its last day" in checking
    assert "31 August 2029" in checking


@pytest.mark.parametrize("is_added_by_hand", [True, False])
def test_a_school_that_has_a_share_is_not_asked_to_pay_twice(cast, draft, join, news_to, sign_in, is_added_by_hand):
    contract = actions.record(draft(payer=cast.brook_lane), schools=[], by=cast.organiser)
    join(contract, cast.moss_bank, cast.sbm, starts_on=contract.starts_on, together_pence=60_000)
    first, head_of_ferndale = actions.invoice(contract), cast.third
    if is_added_by_hand:
        first.net_pence, parts = 120_000, dict.fromkeys([cast.moss_bank, cast.ferndale], (60_000, 0))
        first.delivered_on = None
        redraft(first, parts=parts, payers={cast.brook_lane: (120_000, 0)}, by=cast.organiser)
    join(contract, cast.ferndale, head_of_ferndale, starts_on=contract.starts_on, together_pence=60_000)

    second = actions.invoice(contract)

    assert second.is_asked != is_added_by_hand
    assert any(f"has a share for {cast.ferndale}" in line for line in news_to(cast.organiser)) == is_added_by_hand
    asking = words(sign_in(cast.organiser).get(reverse("ledger:ask", args=[second.pk])))
    assert (f"{cast.ferndale} also has a share of" in asking) == is_added_by_hand


@pytest.mark.parametrize(
    ("today", "in_group_since", "first_day", "warning"),
    [
        ("2026-12-10", "2026-11-02", "2026-09-01", "too early or late"),
        ("2026-12-10", "2026-11-20", "2026-11-20", "too early or late"),
        ("2026-12-10", "2026-12-01", "2026-12-01", "too early or late"),
        ("2027-01-11", "2024-09-01", "2027-01-11", "If it began earlier"),
    ],
)
def test_a_school_that_answers_the_invitation_joins_for_its_whole_year(
    cast, contract, sign_in, now, today, in_group_since, first_day, warning
):
    cast.cluster.memberships.update(starts_on="2026-10-20")
    cast.moss_bank.memberships.update(starts_on=in_group_since)
    now.move_to(f"{today}T09:00Z")
    sbm = sign_in(cast.sbm)

    checked = press(sbm, sbm.get(page("join_contract", contract)))
    confirm(sbm, checked)

    assert warning in words(checked)
    assert str(contract.members.get().starts_on) == first_day


def test_an_academy_does_not_pay_from_before_it_opened(cast, contract):
    cast.moss_bank.opened_on = date(2026, 11, 1)

    assert contract.usual_first_day([cast.moss_bank]) == date(2026, 11, 1)
    assert contract.usual_first_day([cast.moss_bank, cast.brook_lane]) is None


def test_each_contract_with_a_supplier_is_renewed_by_itself_without_a_payer_that_has_left(cast, draft, contract, now):
    on_last_day = draft(title="Maths", renews_on=date(2027, 8, 31), payer=cast.ferndale)
    maths = actions.record(on_last_day, schools=[], by=cast.organiser)
    now.move_to("2027-09-02T09:00Z")
    assert maths.renewal().payer == cast.ferndale
    cast.ferndale.memberships.update(ends_on="2027-09-01")

    actions.record(contract.renewal(), schools=[], by=cast.organiser)

    assert [thing.text for thing in home.waiting_for(cast.organiser)] == ["Maths: has it renewed?"]
    assert maths.renewal().payer is None


def test_a_renewal_waits_until_the_new_year_is_recorded_from_the_old_one(cast, contract, sign_in, now):
    now.move_to("2027-09-02T09:00Z")
    organiser = sign_in(cast.organiser)
    assert [thing.text for thing in home.waiting_for(cast.organiser)] == ["Phonics software: has it renewed?"]
    assert contract.renewal_url in text(organiser.get(contract.get_absolute_url()))
    assert "Record the new year" not in text(sign_in(cast.sbm).get(contract.get_absolute_url()))

    confirm(organiser, press(organiser, organiser.get(contract.renewal_url), together_pence="630"))

    new = Contract.objects.latest("pk")
    assert (new.title, new.starts_on, new.notice_on) == (contract.title, date(2027, 9, 1), date(2028, 5, 31))
    assert (new.renews_on, new.ends_on, new.together_pence) == (date(2028, 9, 1), date(2028, 9, 1), 63_000)
    assert not home.waiting_for(cast.organiser)
    assert "Record the new year" not in text(organiser.get(contract.get_absolute_url()))


def test_nobody_starts_from_another_groups_contract(cast, contract, sign_in):
    url = reverse("resources:record_contract", args=[cast.foreign_cluster.slug], query={"renews": contract.pk})
    factories.post(cast.member, cast.foreign_cluster)

    assert sign_in(cast.member).get(url.partition("?")[0]).status_code == 200
    assert sign_in(cast.member).get(url).status_code == 404


@pytest.mark.parametrize(
    ("notice_on", "next_year"), [(date(2028, 2, 29), date(2029, 2, 28)), (date(2028, 3, 1), date(2029, 3, 1))]
)
def test_a_renewal_does_not_put_off_the_last_day_to_give_notice(contract, notice_on, next_year):
    contract.ends_on, contract.notice_on = date(2028, 9, 1), notice_on

    assert contract.renewal().notice_on == next_year
