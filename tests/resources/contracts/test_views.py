"""The pages about contracts."""

import csv
from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from clusters.models import HistoryLine
from ledger.actions import cancel, issue
from ledger.corrections.actions import correct
from ledger.shares.actions import agree
from resources.contracts import actions
from resources.models import Contract
from tests import factories
from tests.pages import confirm, day_in, hidden, press, queries, send, submit, text, words
from tests.resources.helpers import boxes, page

TYPED = {
    "title": "Phonics",
    "supplier": "Reading Company",
    "signed_by": "Head teacher of Brook Lane",
    "alone_pence": "900",
    "together_pence": "£600.00",
    **boxes("starts_on", "1 9 2026"),
    **boxes("last_day", "31 8 2027"),
    **boxes("notice_on", "31 5 2027"),
    **boxes("renews_on", "1 9 2027"),
}


def test_recording_first_shows_who_is_asked_to_join(cast, sign_in):
    client = sign_in(cast.organiser)

    opened = text(client.get(page("record_contract", cast.cluster)))
    assert opened.count(" checked") == opened.count('name="schools"')
    checked = send(client, page("record_contract", cast.cluster), **TYPED, schools=[cast.moss_bank.pk])
    assert "Business manager, Moss Bank, Moss Bank Primary School" in text(checked)
    assert not Contract.objects.exists()
    recorded = confirm(client, checked)

    contract = Contract.objects.get()
    assert recorded.redirect_chain == [(contract.get_absolute_url(), 302)]
    assert (f"{contract.last_day}", contract.together_pence) == ("2027-08-31", 60_000)


@pytest.mark.parametrize(
    ("wrong", "sentence"),
    [
        ({"together_pence": "1.005"}, "The price together must be in pounds and whole pence"),
        (boxes("last_day", "31 8 2026"), "The last day must be on or after the first day"),
        (boxes("renews_on", "1 5 2027"), "The renewal day must be the same as or after the last day to give notice"),
        ({"supplier": ""}, "Enter the supplier"),
    ],
)
def test_what_cannot_be_is_said_on_the_form(cast, sign_in, wrong, sentence):
    assert sentence in text(send(sign_in(cast.organiser), page("record_contract", cast.cluster), **TYPED | wrong))


def test_a_change_shows_what_a_colleague_changed(cast, contract, sign_in):
    client = sign_in(cast.organiser)
    opened = hidden(client.get(page("change_contract", contract)))
    contract.supplier = "Spelling Company"
    actions.change(contract, seen=1, by=cast.organiser)

    response = client.post(page("change_contract", contract), opened | TYPED | {"supplier": "Number Company"})

    assert "Someone else changed this while you had it open" in text(response)
    assert "Spelling Company" in text(response)


def test_a_school_joins_and_leaves_once_it_has_read_what_it_pays(cast, contract, sign_in):
    client, join = sign_in(cast.sbm), page("join_contract", contract)

    prices = {"alone_pence": "1000", "together_pence": "650"}
    assert "Choose a first day within it" in text(send(client, join, **prices, **boxes("starts_on", "1 9 2027")))
    checked = send(client, join, **prices, **boxes("starts_on", "23 11 2026"))
    assert "£350.00 a year" in text(checked)
    assert "<strong>£350.00</strong> a year in total." in text(confirm(client, checked))
    assert "Your school is already in it" in text(client.get(join))

    leave = page("leave_contract", contract.members.get())
    checked = send(client, leave, **boxes("last_day", "31 12 2026"))
    assert "£432.74" in text(checked)
    assert "until Thursday 31 December 2026; leaving early costs £432.74" in text(confirm(client, checked))


def test_joining_is_offered_to_whoever_leads_a_school_that_is_not_in_it(cast, contract, member, sign_in):
    def is_offered(user):
        return page("join_contract", contract) in text(sign_in(user).get(page("contract", contract)))

    assert is_offered(cast.lender)
    assert not is_offered(cast.sbm)
    assert not is_offered(cast.of_cluster.chair)


def test_a_school_that_left_the_group_sees_only_its_own_part_and_can_leave(cast, contract, member, join, sign_in):
    join(contract, cast.brook_lane, cast.lender, together_pence=77_700)
    cast.moss_bank.memberships.update(ends_on="2026-11-01")
    client = sign_in(cast.sbm)

    assert contract.get_absolute_url() in text(client.get(cast.moss_bank.get_absolute_url()))
    for name in ("contract", "contract_csv"):
        shown = text(client.get(page(name, contract)))
        assert "600.00" in shown
        assert "777.00" not in shown
    checked = send(client, page("leave_contract", member), **boxes("last_day", "31 12 2026"))
    assert "until Thursday 31 December 2026" in text(confirm(client, checked))
    assert client.get(page("contracts", cast.cluster)).status_code in {403, 404}


def test_the_file_has_each_schools_prices(cast, contract, member, sign_in):
    response = sign_in(cast.sbm).get(page("contract_csv", contract))

    rows = list(csv.reader(response.content.decode("utf-8-sig").splitlines()))
    of_moss_bank = ["Moss Bank Primary School", str(cast.moss_bank.urn), "2026-09-01", "", "900.00", "600.00", "300.00"]
    assert rows[1] == of_moss_bank


@pytest.mark.parametrize("count", [1, 5])
def test_the_pages_take_few_queries(cast, contract, member, draft, join, sign_in, count):
    for number in range(count):
        school = factories.school()
        factories.membership(cast.cluster, school)
        join(contract, school, cast.organiser)
        actions.record(draft(title=f"Deal {number}"), schools=[school], by=cast.organiser)
    ours = [page("leave_contract", member), page("contract", contract), page("contract_csv", contract)]
    theirs = [page(name, cast.cluster) for name in ("contracts", "record_contract")]
    theirs += [page(name, contract) for name in ("change_contract", "join_contract")]

    assert [queries(sign_in(cast.sbm), url) for url in ours] == [3, 7, 4]
    assert [queries(sign_in(cast.organiser), url) for url in theirs] == [5, 6, 5, 6]


def test_a_contract_says_which_of_its_invoices_were_withdrawn_or_change_another(cast, draft, join, sign_in):
    contract = actions.record(draft(payer=cast.brook_lane, vat_percent=20), schools=[], by=cast.organiser)
    join(contract, cast.moss_bank, cast.sbm, starts_on=contract.starts_on)
    invoice = actions.invoice(contract)
    agree(invoice.shares.get(), by=cast.sbm)
    less = {"totals": (60_000, 12_000), "parts": {cast.moss_bank: 60_000}, "reason": "Discount"}
    correction = correct(issue(invoice, by=cast.organiser), **less, by=cast.organiser)
    client = sign_in(cast.organiser)
    submit(client, "ledger:withdraw", correction.pk)
    cancel(invoice, reason="Twice", by=cast.organiser)
    said = words(client.get(contract.get_absolute_url())).partition("Shared invoices")[2]
    assert "(correction): −£50.00 and −£10.00 VAT Withdrawn" in said
    assert "(cancellation): −£650.00 and −£130.00 VAT" in said
    cast.moss_bank.memberships.update(ends_on="2026-11-01")
    assert invoice.get_absolute_url() not in text(sign_in(cast.sbm).get(page("contract", contract)))


def test_an_earlier_last_day_is_checked_first_and_the_schools_are_told(cast, contract, member, sign_in, news_to):
    client = sign_in(cast.organiser)
    earlier = day_in("last_day", contract.last_day - timedelta(days=1)) | day_in("renews_on", contract.last_day)

    asked = submit(client, "resources:change_contract", contract.pk, **earlier)
    assert "You can’t make the last day later again" in words(asked)
    assert Contract.objects.get().ends_on == contract.ends_on

    confirm(client, asked)
    assert Contract.objects.get().ends_on == contract.last_day
    assert "It now ends on" in news_to(cast.sbm)[-1]


@pytest.mark.parametrize(("typed", "ticked", "pence"), [("65", "on", 6500), ("65", "", 60_000), ("900", "on", 60_000)])
def test_the_price_of_schools_in_it_can_be_lowered_but_not_raised(cast, member, sign_in, news_to, typed, ticked, pence):
    client = sign_in(cast.organiser)

    shown = submit(client, "resources:change_contract", member.contract_id, together_pence=typed, lowers_prices=ticked)
    if pence == 6500:
        assert "£65.00 a year, instead of £600.00" in words(shown)
        confirm(client, shown)

    member.refresh_from_db()
    assert member.together_pence == pence
    assert any("lowered the price" in line for line in news_to(cast.sbm)) == (pence == 6500)
    assert not HistoryLine.objects.filter(text__contains="£").exists()


def test_a_school_that_gave_notice_by_mistake_can_stay(cast, contract, member, sign_in, news_to):
    actions.leave(member, last_day=date(2027, 3, 31), by=cast.sbm)
    client = sign_in(cast.sbm)
    assert "Stay after all" in words(client.get(contract.get_absolute_url()))

    submit(client, "resources:stay_in_contract", member.pk)
    actions.stay(member, by=cast.sbm)

    member.refresh_from_db()
    assert member.ends_on is None
    assert sum("is staying after all" in line for line in news_to(cast.organiser)) == 1


def test_a_school_that_has_left_must_join_again(cast, member, time_machine):
    actions.leave(member, last_day=date(2027, 3, 31), by=cast.sbm)
    time_machine.move_to("2027-04-01T09:00Z")

    with pytest.raises(ValidationError, match="has already left"):
        actions.stay(member, by=cast.sbm)
    time_machine.move_to("2027-09-01T09:00Z")
    with pytest.raises(ValidationError, match="The contract has ended"):
        actions.stay(member, by=cast.sbm)


def test_a_school_that_is_no_longer_in_the_group_cannot_stay(cast, member):
    actions.leave(member, last_day=date(2027, 3, 31), by=cast.sbm)
    cast.cluster.memberships.filter(school=cast.moss_bank).update(ends_on=date(2026, 11, 23))

    with pytest.raises(ValidationError, match="is no longer in North cluster"):
        actions.stay(member, by=cast.sbm)


def test_prices_of_a_contract_that_has_ended_stay(cast, member, sign_in, time_machine):
    time_machine.move_to("2027-10-01T09:00Z")
    submit(
        sign_in(cast.organiser),
        "resources:change_contract",
        member.contract_id,
        together_pence="55",
        lowers_prices="on",
    )
    member.refresh_from_db()
    assert member.together_pence == 60000


def test_a_contract_that_ends_early_doesnt_count_a_school_that_was_to_join_later(cast, contract, member, join, sign_in):
    join(contract, cast.brook_lane, cast.lender, starts_on=date(2027, 4, 1))
    Contract.objects.update(ends_on=date(2027, 4, 1), notice_on=None, renews_on=None)

    shown = sign_in(cast.organiser).get(contract.get_absolute_url()).context

    assert (shown["members"], shown["saving"]) == ([member], 30_000)
    assert Contract.objects.with_totals().get().member_count == 1


def test_a_contract_is_not_made_longer_after_its_schools_have_left(cast, sign_in, contract, member, now):
    actions.leave(member, last_day=date(2026, 11, 30), by=cast.sbm)
    now.move_to("2026-12-01T09:00Z")
    longer = day_in("last_day", date(2030, 8, 31))

    refused = submit(sign_in(cast.organiser), "resources:change_contract", contract.pk, **longer)

    assert "Record a new contract" in words(refused)


def test_schools_hear_of_a_changed_note_which_hides_no_other_change(cast, sign_in, contract, member, news_to):
    submit(sign_in(cast.organiser), "resources:change_contract", contract.pk, note="Small print. " * 50, vat_percent=20)

    assert news_to(cast.sbm)[-1].endswith("“Tax” is now 20% VAT; “Note” is now different")


def test_an_old_page_keeps_no_school_in_a_contract_that_now_has_vat(cast, sign_in, contract, member):
    actions.leave(member, last_day=date(2026, 11, 30), by=cast.sbm)
    client = sign_in(cast.sbm)
    old = client.get(reverse("resources:stay_in_contract", args=[member.pk]))

    submit(sign_in(cast.organiser), "resources:change_contract", contract.pk, vat_percent=20)

    assert "20% is added" in words(press(client, old))
    assert contract.members.get().ends_on


@pytest.mark.parametrize(
    ("first", "last", "is_lowered"),
    [
        (date(2027, 6, 30), date(2027, 6, 30), True),
        (date(2027, 7, 1), date(2027, 6, 30), False),
        (date(2026, 9, 1), date(2026, 11, 22), False),
    ],
)
def test_the_check_page_lists_only_prices_that_will_be_lowered(cast, contract, join, sign_in, first, last, is_lowered):
    join(contract, cast.moss_bank, cast.sbm, starts_on=first)
    Contract.objects.update(notice_on=None, renews_on=None)
    client = sign_in(cast.organiser)

    asked = submit(client, "resources:change_contract", contract.pk, lowers_prices="on", **day_in("last_day", last))
    confirm(client, asked)

    assert contract.members.get().together_pence == (60_000 if is_lowered else 65_000)
    assert ("instead of £650.00" in words(asked)) == is_lowered


def test_a_school_leaves_before_its_first_day(cast, contract, join, sign_in):
    client, member = sign_in(cast.sbm), join(contract, cast.moss_bank, cast.sbm)

    asked = client.get(page("leave_contract", member))
    press(client, asked)

    assert not contract.members.exists()
    assert "Moss Bank Primary School won’t start on Tuesday 1 December 2026" in text(asked)
    assert "Still owed for days not yet invoiced £0.00" in words(asked)


def test_choosing_a_payer_first_says_that_the_whole_year_is_invoiced(cast, contract, member, sign_in):
    client = sign_in(cast.organiser)

    asked = submit(client, "resources:change_contract", contract.pk, payer=cast.brook_lane.pk)
    assert "for the contract’s year from Tuesday 1 September 2026" in words(asked)
    assert Contract.objects.get().payer is None

    confirm(client, asked)
    assert actions.invoice(contract).delivered_on == date(2026, 9, 1)


def test_choosing_a_payer_again_asks_nothing_if_the_year_is_invoiced(cast, contract, member, sign_in):
    contract.members.update(invoiced_until=date(2027, 9, 1))

    submit(sign_in(cast.organiser), "resources:change_contract", contract.pk, payer=cast.brook_lane.pk)

    assert Contract.objects.get().payer == cast.brook_lane


def test_one_that_was_due_to_renew_may_not_have_ended(cast, sign_in, now):
    client = sign_in(cast.organiser)
    confirm(client, send(client, page("record_contract", cast.cluster), **TYPED))
    now.move_to("2027-09-01T09:00Z")

    shown = words(sign_in(cast.sbm).get(Contract.objects.get().get_absolute_url()))

    assert "Ended It was due to renew on Wednesday 1 September 2027." in shown
    assert "Ask Head teacher of Brook Lane whether it continues." in shown


@pytest.mark.parametrize("typed", [boxes("starts_on", "1 3 2027"), {"vat_percent": "20"}])
def test_whoever_changes_what_was_invoiced_reads_that_the_invoice_stays(cast, contract, member, sign_in, typed):
    Contract.objects.update(payer=cast.brook_lane)
    contract.members.update(invoiced_until=contract.ends_on)
    client = sign_in(cast.organiser)

    assert "Their invoice stays as it is" in words(
        press(client, client.get(page("change_contract", contract)), **typed)
    )


def test_a_renewal_on_the_last_day_begins_no_year_of_its_own(draft):
    contract = draft(renews_on=date(2027, 8, 31))

    assert {contract.year_of(day) for day in (contract.starts_on, contract.last_day)} == {
        (contract.starts_on, contract.ends_on)
    }


def test_whoever_brings_the_first_day_forward_reads_that_schools_keep_theirs(cast, contract, member, sign_in):
    client = sign_in(cast.organiser)

    asked = press(client, client.get(page("change_contract", contract)), starts_on_month=8)

    assert "Schools that have joined keep their own first days" in words(asked)


def test_the_payer_cannot_be_changed_to_a_school_outside_the_group(cast, contract, sign_in):
    refused = submit(sign_in(cast.organiser), "resources:change_contract", contract.pk, payer=cast.far_away.pk)

    assert "One thing to put right" in words(refused)
    assert Contract.objects.get().payer is None
