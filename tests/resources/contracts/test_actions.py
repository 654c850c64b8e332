"""Contracts: recorded, joined, left, changed, reminded of."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from clusters.actions import close
from clusters.models import HistoryLine, School
from common.editing import Overtaken
from ledger.models import SharedInvoice
from outbox.actions import choose_summary
from outbox.models import Email, News
from resources import tasks
from resources.contracts import actions
from resources.models import Contract, ContractMember
from tests import factories
from tests.resources.helpers import refusal_of

# --- recording, joining, leaving -------------------------------------------------------------------


@pytest.mark.parametrize(("percent", "vat"), [(None, "with no VAT"), (20, "plus 20% VAT")])
def test_the_price_names_the_vat_if_one_school_pays_for_all(cast, draft, percent, vat):
    contract = draft(payer=cast.brook_lane, vat_percent=percent)

    assert contract.usual_price == f"£600.00 a year for each school, {vat}; alone it would be £900.00"


def test_recording_asks_schools_to_join_and_puts_none_in(cast, draft, third, emails_to):
    contract = actions.record(draft(), schools=[cast.moss_bank], by=cast.organiser)

    assert not contract.members.exists()
    for person in (cast.member, cast.sbm):
        (email,) = emails_to(person)
        assert email.subject == "Will Moss Bank Primary School join “Phonics software from Reading Company”?"
        assert "£600.00 a year for each school; alone it would be £900.00" in email.text
    assert emails_to(third) == emails_to(cast.outsider) == []


def test_whoever_leads_two_schools_is_asked_to_join_once(cast, draft, emails_to):
    factories.post(cast.sbm, cast.brook_lane, "sbm")

    actions.record(draft(), schools=[cast.moss_bank, cast.brook_lane], by=cast.organiser)

    (email,) = emails_to(cast.sbm)
    assert f"Will {cast.moss_bank} and {cast.brook_lane} join" in email.text
    assert f"Will {cast.moss_bank} join" in emails_to(cast.member)[0].text


def test_only_schools_of_the_group_are_in_its_contracts(cast, draft, contract, join):
    record = {"schools": [cast.far_away], "by": cast.organiser}

    assert "isn’t in North cluster" in refusal_of(actions.record, draft(), **record)
    assert "isn’t in North cluster" in refusal_of(join, contract, cast.far_away, cast.outsider)


def test_a_school_joins_once_and_within_the_contracts_days(cast, contract, member, join, third, news_to):
    join(contract, cast.ferndale, third)

    assert "Ferndale Primary School joined at £" in news_to(cast.organiser)[-1]
    assert "The usual price is £" in news_to(cast.organiser)[-1]
    already = refusal_of(join, contract, cast.moss_bank, cast.sbm)
    assert already == "This school is already in the contract on those days."
    assert refusal_of(join, contract, cast.ferndale, third, starts_on=date(2027, 9, 1)) == (
        "The contract runs from Tuesday 1 September 2026 to Tuesday 31 August 2027. Choose a first day within it"
    )


@pytest.mark.parametrize(("last_day", "owed"), [(date(2026, 12, 31), "£399.45"), (date(2027, 8, 30), "£1.64")])
def test_a_school_that_leaves_owes_the_days_that_are_left(cast, contract, member, join, news_to, last_day, owed):
    """£600.00 a year: 243 days of 365, and one."""
    actions.leave(member, last_day=last_day, by=cast.sbm)

    member.refresh_from_db()
    assert member.last_day == last_day
    assert "Moss Bank Primary School is leaving on" in news_to(cast.organiser)[-1]
    assert f"It still owes {owed} for the rest of the contract" in news_to(cast.organiser)[-1]
    assert "already" in refusal_of(actions.leave, member, last_day=last_day, by=cast.sbm)


def test_a_school_that_has_not_begun_leaves_at_once_and_owes_nothing(cast, contract, join, third, news_to):
    actions.leave(join(contract, cast.ferndale, third), by=third)

    assert not ContractMember.objects.exists()
    assert news_to(cast.organiser)[-1].endswith("Ferndale Primary School isn’t joining after all")


def test_a_last_day_that_cannot_be_is_refused(cast, member):
    for last_day in (date(2026, 11, 22), date(2027, 9, 1)):
        refusal = refusal_of(actions.leave, member, last_day=last_day, by=cast.sbm)
        assert refusal == "The last day must be in the future, and before the contract ends on Tuesday 31 August 2027"


def test_a_change_keeps_the_schools_prices_and_never_makes_them_stay_longer(cast, contract, member):
    contract.together_pence = 70_000
    actions.change(contract, seen=1, by=cast.organiser)
    contract.ends_on = date(2028, 9, 1)

    member.refresh_from_db()
    assert member.together_pence == 60_000
    prolonged = refusal_of(actions.change, contract, seen=2, by=cast.organiser)
    assert prolonged.startswith("The schools in it have agreed to pay until Tuesday 31 August 2027")
    with pytest.raises(Overtaken):
        actions.change(contract, seen=1, by=cast.organiser)


@pytest.mark.parametrize(
    ("fields", "sentence"),
    [
        ({"ends_on": date(2026, 9, 1)}, "The last day must be on or after the first day."),
        ({"notice_on": date(2026, 8, 31)}, "The last day to give notice must be between the first and the last day."),
        ({"renews_on": date(2026, 9, 1), "notice_on": None}, "The renewal day must be after the first day."),
        ({"renews_on": date(2027, 5, 30)}, "The renewal day must be the same as or after the last day to give notice."),
    ],
)
def test_the_days_must_be_in_order(cast, draft, fields, sentence):
    with pytest.raises(ValidationError) as refusal:
        actions.record(draft(**fields), schools=[], by=cast.organiser)

    assert sentence in refusal.value.messages


# --- reminders -------------------------------------------------------------------------------------


@pytest.fixture
def reminders(now):
    """Let the task run at 9am on these days; how the subjects begin of the reminders that `user` has got."""

    def ran(user, *days):
        for day in days:
            now.move_to(f"{day}T09:00Z")
            tasks.remind_of_contracts()
        emails = Email.objects.to(user).filter(sender=None).order_by("pk")
        return [email.subject.partition(":")[0] for email in emails]

    return ran


NOTICE = "Give notice by Monday 31 May 2027"


def test_people_are_reminded_90_and_30_days_before_notice_and_on_the_renewal_day(cast, member, third, reminders):
    assert reminders(cast.sbm, "2027-03-01") == []
    assert reminders(cast.sbm, "2027-03-02", "2027-03-03", "2027-04-30") == [NOTICE]
    assert reminders(cast.sbm, "2027-05-01", "2027-05-02", "2027-08-31") == [NOTICE, NOTICE]
    everything = [NOTICE, NOTICE, "Renews on Wednesday 1 September 2027"]
    assert reminders(cast.organiser, "2027-09-01", "2027-09-02") == everything
    assert reminders(third) == reminders(cast.outsider) == reminders(cast.governor) == []


def test_the_reminder_says_where_notice_is_recorded(cast, member, reminders, emails_to):
    reminders(cast.organiser, "2027-03-02")

    assert "records it on the contract’s page" in " ".join(emails_to(cast.organiser)[-1].text.split())


def test_a_closed_group_is_not_said_to_add_the_next_contract(cast, member, reminders, emails_to):
    close(cast.cluster, reason="Merged", by=cast.officer)

    reminders(cast.sbm, "2027-09-01")

    assert "The group has closed" in emails_to(cast.sbm)[-1].text
    assert "its organiser adds it" not in emails_to(cast.sbm)[-1].text


def test_a_payer_outside_the_contract_of_a_closed_group_gets_no_link_to_it(
    cast, contract, member, third, reminders, emails_to, sign_in
):
    Contract.objects.update(payer=cast.ferndale)
    close(cast.cluster, reason="Merged", by=cast.officer)
    url = contract.get_absolute_url()

    actions.leave(member, last_day=date(2027, 7, 31), by=cast.sbm)
    reminders(third, "2027-05-01")

    links = dict(News.objects.filter(line__contains="is leaving").values_list("reader", "url"))
    assert sign_in(third).get(links[third.pk]).status_code == 200
    assert links[cast.member.pk] == url
    assert [url in emails_to(person)[-1].text for person in (cast.member, third)] == [True, False]


def test_days_that_move_are_told_anew(cast, contract, reminders):
    reminders(cast.organiser, "2027-05-01")
    contract.refresh_from_db()
    contract.notice_on = date(2027, 5, 20)
    actions.change(contract, seen=1, by=cast.organiser)

    assert reminders(cast.organiser, "2027-05-01") == [NOTICE, "Give notice by Thursday 20 May 2027"]


def test_a_contract_that_is_recorded_late_is_told_of_once(cast, draft, reminders):
    actions.record(draft(notice_on=date(2026, 12, 1)), schools=[], by=cast.organiser)

    assert reminders(cast.organiser, "2026-11-24", "2026-11-25") == ["Give notice by Tuesday 1 December 2026"]


def test_contracts_beyond_the_first_batch_are_told_of_too(cast, draft, reminders, in_batches):
    for day in (1, 2):
        actions.record(draft(notice_on=date(2026, 12, day)), schools=[], by=cast.organiser)

    in_batches(tasks.remind_of_contracts)

    assert len(reminders(cast.organiser)) == 2


def test_nobody_is_reminded_before_seven_or_of_what_is_long_past(cast, contract, reminders, now):
    now.move_to("2027-03-02T06:59Z")
    tasks.remind_of_contracts()

    assert reminders(cast.organiser, "2027-09-09") == []


def test_it_is_todays_schools_and_office_holders_who_are_reminded(cast, member, third, reminders):
    actions.leave(member, last_day=date(2026, 12, 31), by=cast.sbm)
    cast.organiser.posts.filter(group=cast.cluster).update(ends_on="2026-12-31")
    factories.post(third, cast.cluster, "cluster_sbm", starts_on="2026-12-31")

    assert reminders(third, "2027-03-02") == [NOTICE]
    assert reminders(cast.sbm) == reminders(cast.organiser) == []


def test_a_school_that_was_to_join_after_an_early_end_hears_only_of_that(cast, contract, join, reminders, news_to):
    join(contract, cast.moss_bank, cast.sbm, starts_on=date(2027, 7, 1))
    contract.ends_on = date(2027, 7, 1)

    actions.change(contract, seen=1, by=cast.organiser)

    assert "It now ends on" in news_to(cast.sbm)[-1]
    assert (reminders(cast.sbm, "2027-03-02"), cast.moss_bank.contracts.running().count()) == ([], 0)


# --- the yearly invoice ----------------------------------------------------------------------------


@pytest.fixture
def invoices(cast, contract, now):
    """Brook Lane pays the supplier. Let the task run twice on these days; return the shared invoices."""
    Contract.objects.update(payer=cast.brook_lane, vat_percent=20)

    def ran(*days):
        for day in days:
            now.move_to(f"{day}T09:00Z")
            tasks.invoice_contracts()
            tasks.invoice_contracts()
        return list(SharedInvoice.objects.order_by("pk"))

    return ran


def shares_of(invoice):
    return {share.school: (share.net_pence, share.vat_pence) for share in invoice.shares.all()}


def test_a_contract_is_invoiced_once_a_year_and_the_schools_are_asked(cast, member, invoices, emails_to, news_to):
    (invoice,) = invoices("2026-11-23", "2027-08-31", "2027-09-01")

    assert str(invoice) == "Phonics software, 1 September 2026 to 31 August 2027"
    assert (invoice.state, invoice.supplier) == ("Waiting for replies", "Reading Company")
    assert shares_of(invoice) == {cast.moss_bank: (60_000, 12_000)}
    assert [line.school for line in invoice.paid_lines.all()] == [cast.brook_lane]
    assert not invoice.shares.get().answer
    assert "Phonics software" in emails_to(cast.sbm)[-1].subject
    assert any("compare it with the supplier’s invoice" in line for line in news_to(cast.organiser))


def test_schools_that_join_or_leave_within_the_year_pay_their_part(cast, contract, member, join, third, invoices, now):
    join(contract, cast.ferndale, third)
    actions.leave(member, last_day=date(2026, 11, 30), by=cast.sbm)

    first, second = invoices("2026-11-30", "2026-12-01")

    assert shares_of(first) == {cast.moss_bank: (14_959, 2_992)}  # 91 of 365 days of £600
    assert shares_of(second) == {cast.ferndale: (48_795, 9_759)}  # 274 of 365 days of £650


def test_each_further_year_begins_on_the_renewal_day(cast, member, invoices):
    Contract.objects.update(ends_on=date(2029, 9, 1), renews_on=date(2027, 9, 1))

    found = invoices("2026-11-23", "2027-09-03", "2028-08-31", "2028-09-01", "2029-09-01")

    assert [invoice.delivered_on.year for invoice in found] == [2026, 2027, 2028]
    assert {invoice.net_pence for invoice in found} == {60_000}


def test_where_each_school_pays_the_supplier_itself_nothing_is_invoiced(member, invoices):
    Contract.objects.update(payer=None)

    assert invoices("2026-11-23") == []


def test_whoever_leaves_owes_no_day_twice(member, invoices):
    invoices("2026-11-23")
    member.refresh_from_db()

    assert member.owed_after(date(2027, 3, 31)) == 0
    member.contract.ends_on = date(2028, 9, 1)
    assert member.owed_after(date(2027, 8, 31)) == 60_000  # the price of a year, though it has 366 days


def test_a_school_that_has_closed_pays_until_then_and_no_more(cast, contract, member, join, third, invoices):
    join(contract, cast.ferndale, third, starts_on=contract.starts_on)
    School.objects.filter(pk=cast.moss_bank.pk).update(status="closed", closes_on=date(2026, 10, 31))
    Contract.objects.update(ends_on=date(2029, 9, 1))

    first, second = invoices("2026-11-23", "2027-09-01")

    assert shares_of(first)[cast.moss_bank] == (10_027, 2_005)  # 61 of 365 days of £600
    assert list(shares_of(second)) == [cast.ferndale]
    assert contract.members.for_listing().get(school=cast.moss_bank).owed_for_leaving == 0


def test_an_invoice_that_a_partner_cannot_agree_stays_a_draft_and_its_managers_are_told(
    cast, contract, member, join, invoices, news_to
):
    college = factories.partner()
    factories.membership(cast.cluster, college)
    join(contract, college, cast.organiser, starts_on=contract.starts_on)

    (invoice,) = invoices("2026-11-23")

    assert not invoice.is_asked
    choose_summary(cast.organiser.pk, is_wanted=False)
    assert "the schools haven’t been asked" in news_to(cast.organiser)[-1]


def test_a_school_that_converts_after_it_was_invoiced_leaves_and_the_managers_are_told(cast, member, invoices, news_to):
    invoices("2026-11-23")
    School.objects.filter(pk=cast.moss_bank.pk).update(status=School.Status.PROPOSED_TO_CLOSE, closes_on="2027-02-28")
    invoices("2027-03-01")
    assert ContractMember.objects.get().ends_on is None

    cast.moss_bank.successions.create(successor_urn=140_000, confirmed_at=timezone.now())
    invoices("2027-03-02")

    assert ContractMember.objects.get().last_day == date(2027, 2, 28)
    assert sum("in its place, that one gets its own invoice" in line for line in news_to(cast.organiser)) == 1


def test_nobody_is_asked_to_pay_a_school_that_has_closed(cast, member, invoices, news_to):
    School.objects.filter(pk=cast.brook_lane.pk).update(status="closed", closes_on="2026-10-31")

    (invoice,) = invoices("2026-11-23")

    assert not invoice.is_asked
    assert "Brook Lane Primary School has closed" in news_to(cast.organiser)[-1]


@pytest.mark.parametrize("pays", [True, False])
def test_managers_are_asked_for_another_payer_when_theirs_has_closed(cast, member, invoices, news_to, pays):
    Contract.objects.update(payer=cast.moss_bank if pays else cast.brook_lane)
    School.objects.filter(pk=cast.moss_bank.pk).update(status="closed", closes_on="2026-12-31")

    invoices("2027-01-04")

    (line,) = (line for line in news_to(cast.organiser) if "so it left" in line)
    assert ("change who pays" in line) == pays


def test_a_closed_school_leaves_even_if_it_gave_notice_or_had_not_begun(
    cast, contract, member, join, third, invoices, news_to
):
    actions.leave(member, last_day=date(2027, 7, 31), by=cast.sbm)
    join(contract, cast.ferndale, third, starts_on=date(2027, 4, 1))
    stays = join(contract, cast.brook_lane, cast.lender)
    School.objects.filter(pk=cast.brook_lane.pk).update(status=School.Status.PROPOSED_TO_CLOSE, closes_on="2027-07-31")
    School.objects.filter(pk__in=[cast.moss_bank.pk, cast.ferndale.pk]).update(status="closed", closes_on="2026-12-31")

    invoices("2027-01-04", "2027-01-05")

    assert ContractMember.objects.exclude(pk=stays.pk).get().last_day == date(2026, 12, 31)
    assert sum("has closed" in line for line in news_to(cast.organiser)) == 2
    assert ContractMember.objects.get(ends_on=None) == stays


def test_a_school_that_is_sure_to_close_is_invoiced_until_then(cast, member, invoices):
    School.objects.filter(pk=cast.moss_bank.pk).update(status=School.Status.PROPOSED_TO_CLOSE, closes_on="2026-12-31")
    cast.moss_bank.successions.create(successor_urn=140_000, confirmed_at=timezone.now())

    (invoice,) = invoices("2026-11-23", "2027-01-04")

    assert shares_of(invoice) == {cast.moss_bank: (20_055, 4_011)}  # 122 of 365 days of £600


def test_its_schools_hear_of_other_terms(cast, contract, member, news_to):
    contract.payer, contract.supplier, contract.vat_percent = cast.ferndale, "Other Ltd", 5

    actions.change(contract, seen=contract.version, by=cast.organiser)

    assert news_to(cast.sbm)[-1].endswith(
        f"“Payer” is now {cast.ferndale}; “Tax” is now 5% VAT; “Supplier” is now Other Ltd"
    )
    assert HistoryLine.objects.latest("pk").text.endswith(": payer, tax, supplier")


def test_the_managers_hear_when_a_leaver_comes_to_owe_less(cast, contract, member, news_to):
    Contract.objects.update(payer=cast.brook_lane, vat_percent=20)
    actions.leave(member, last_day=date(2027, 3, 31), by=cast.sbm)
    assert "It still owes £251.51 plus 20% VAT" in news_to(cast.organiser)[-1]

    contract.refresh_from_db()
    contract.together_pence = 50_000
    actions.change(contract, seen=contract.version, lowers_prices=True, by=cast.officer)
    assert "now owes less for leaving early" in news_to(cast.organiser)[-1]

    School.objects.filter(pk=cast.moss_bank.pk).update(status="closed", closes_on="2026-11-20")
    actions.end_with_school(member)
    assert "If it was invoiced for leaving early, cancel that invoice" in news_to(cast.organiser)[-1]


def test_no_school_outside_the_group_pays_the_supplier(cast, draft):
    record = {"schools": [], "by": cast.organiser}

    assert "isn’t in North cluster" in refusal_of(actions.record, draft(payer=cast.far_away), **record)
