"""What was used counts once both schools say the same, and becomes one recharge a month."""

from datetime import UTC, date, datetime
from decimal import Decimal

import pytest
from django.db import IntegrityError, transaction

from clusters import actions as clusters
from clusters.models import HistoryLine
from ledger.actions import cancel
from ledger.models import Recharge, SharedInvoice
from ledger.statements.statement import Statement, Year
from ledger.trail import trail
from outbox.actions import choose_summary
from resources import tasks
from resources.bookings import actions as bookings
from resources.cover import actions as cover
from resources.models import Booking, CoverRequest
from resources.uses import actions
from tests.resources.helpers import at, refusal_of

FEBRUARY = datetime(2027, 2, 1, 9, tzinfo=UTC)


def agree(row, quantity, *people):
    for person in people:
        row = actions.state(row, quantity=Decimal(quantity), by=person)
    return row


# --- agreeing --------------------------------------------------------------------------------------


def test_it_counts_once_the_other_school_says_the_same(cast, used, news_to):
    assert agree(used, 2, cast.lender, cast.lender).agreed_at is None
    assert len(news_to(cast.sbm)) == 1
    choose_summary(cast.sbm.pk, is_wanted=False)
    assert "says it was 2 hours for £24.00. Please confirm it" in news_to(cast.sbm)[0]

    assert agree(used, 2, cast.sbm, cast.sbm).agreed_by == cast.sbm
    assert news_to(cast.sbm) == []
    assert "confirmed 2 hours for £24.00" in news_to(cast.lender)[-1]
    assert "Both schools agreed on" in refusal_of(agree, used, 3, cast.lender)


def test_a_correction_needs_the_other_schools_word_again(cast, used):
    corrected = agree(used, 1, cast.lender)
    assert HistoryLine.objects.latest("pk").text.startswith("recorded 1 hour: ")
    corrected = agree(corrected, "1.5", cast.sbm)

    assert (corrected.agreed_at, corrected.used) == (None, "1.5 hours, as Moss Bank Primary School says")
    assert agree(corrected, "1.5", cast.member).agreed_at is None
    assert agree(corrected, "1.5", cast.lender).used == "1.5 hours"


def test_a_number_that_would_cost_over_a_million_is_refused(cast, used):
    assert "Check the number" in refusal_of(agree, used, 99_999, cast.lender)


def test_a_third_school_says_nothing_for_either(cast, used):
    assert refusal_of(agree, used, 2, cast.third) == actions.TWO_SCHOOLS


def test_nobody_agrees_for_both_schools(cast, used):
    cast.sbm.posts.create(school=cast.brook_lane, job="sbm", starts_on="2026-09-01", accepted_at=used.booked_at)
    both = type(cast.sbm).objects.get(pk=cast.sbm.pk)

    stated = agree(used, 2, both, both)
    assert (stated.agreed_at, stated.stated_for) == (None, cast.brook_lane)  # Moss Bank's head can confirm it
    assert agree(agree(used, 1, cast.lender), 2, both).stated_for == cast.moss_bank  # it's that school's turn
    with pytest.raises(IntegrityError, match="booking_use_is_agreed_by_two"), transaction.atomic():
        Booking.objects.update(agreed_by=both, agreed_at=used.booked_at)


def test_hours_are_entered_in_quarters_and_only_afterwards(cast, covered, now):
    assert "in quarters" in refusal_of(agree, covered, "2.1", cast.sbm)
    now.move_to(covered.starts_at)
    assert "You can confirm the hours from" in refusal_of(agree, covered, 2, cast.sbm)


def test_agreed_hours_count_for_the_group(cast, covered):
    agree(covered, 2, cast.sbm)
    assert CoverRequest.objects.hours() == ({}, {})
    agree(covered, 2, cast.lender)

    assert CoverRequest.objects.hours() == ({cast.brook_lane.pk: 2}, {cast.moss_bank.pk: 2})


# --- the monthly recharge --------------------------------------------------------------------------


def test_all_that_two_schools_agreed_in_a_month_is_one_recharge_that_is_issued_at_once(cast, used, covered, now):
    agree(used, 2, cast.lender, cast.sbm)
    agree(covered, "3.25", cast.sbm, cast.lender)
    tasks.charge_for_the_month()
    assert not Recharge.objects.exists()
    now.move_to(FEBRUARY)

    tasks.charge_for_the_month()
    tasks.charge_for_the_month()

    recharge = Recharge.objects.get()
    invoice, (share,) = recharge.invoice, recharge.invoice.shares.all()
    assert (recharge.debtor, recharge.creditor) == (cast.moss_bank, cast.brook_lane)
    assert (recharge.net_pence, recharge.vat_pence) == (2400 + 4878, 976)
    assert (str(invoice), invoice.state) == ("Cover and bookings, January 2027, for Moss Bank", "Issued")
    assert [who for _, who, what, _ in trail(invoice) if what.startswith("agreed")] == [str(cast.sbm)]
    assert share.answer.given_by == cast.sbm
    assert [(item["text"], item["net_pence"], item["vat_pence"]) for item in invoice.items] == [
        ("Cover: Caretaker or other site staff, Thursday 14 January 2027, 8am to 11:30am: 3.25 hours", 4878, 976),
        ("Minibus, Thursday 14 January 2027, 10am to midday: 2 hours", 2400, 0),
    ]
    assert {Booking.objects.get().recharge, CoverRequest.objects.get().recharge} == {recharge}


def test_what_one_school_says_alone_is_never_charged(cast, used, now):
    agree(used, 2, cast.lender)
    now.move_to(datetime(2028, 2, 1, 9, tzinfo=UTC))

    tasks.charge_for_the_month()

    assert not SharedInvoice.objects.exists()


def test_what_was_free_or_did_not_happen_costs_nothing(cast, used, need, now):
    now.move_to(used.booked_at)
    free = cover.ask(need(rate=None, qualification=""), by=cast.sbm)
    cover.accept(free, school=cast.brook_lane, name="Relief caretaker", by=cast.lender)
    now.move_to(at(14, 12))
    agree(used, 0, cast.lender, cast.sbm)
    assert agree(free, 3, cast.sbm).agreed_at
    now.move_to(FEBRUARY)

    tasks.charge_for_the_month()

    assert not SharedInvoice.objects.exists()


def test_what_rounds_to_nothing_does_not_wait_to_be_charged(cast, used, now):
    agree(used, "0.25", cast.lender, cast.sbm)
    now.move_to(FEBRUARY)

    for rate, is_due in ((1, False), (2, True)):
        Booking.objects.update(rate_pence=rate)
        assert Booking.objects.to_charge().exists() == bool(Booking.objects.get().to_be_charged_on) == is_due


def test_what_was_used_is_owed_even_after_the_group_has_closed(cast, used, now):
    agree(used, 2, cast.lender, cast.sbm)
    clusters.close(cast.cluster, reason="Merged", by=cast.organiser)
    now.move_to(FEBRUARY)

    tasks.charge_for_the_month()

    assert Recharge.objects.get().net_pence == 2400


def test_each_school_is_charged_by_each_that_lent_to_it(cast, used, draft, third, now):
    other = bookings.approve(bookings.book(draft(day=15, school=cast.ferndale), by=third), by=cast.lender)
    now.move_to(other.ends_at)
    agree(used, 2, cast.lender, cast.sbm)
    agree(other, 1, cast.lender, third)
    now.move_to(FEBRUARY)

    tasks.charge_for_the_month()

    owed = Recharge.objects.values_list("debtor_school", "net_pence")
    assert set(owed) == {(cast.moss_bank.pk, 2400), (cast.ferndale.pk, 1200)}


def test_what_was_used_in_the_old_year_and_agreed_in_the_new_is_an_accrual(cast, draft, now):
    booked = []
    for starts_at in (datetime(2027, 3, 31, 9, tzinfo=UTC), datetime(2027, 4, 1, 9, tzinfo=UTC)):
        booking = bookings.book(draft(starts_at=starts_at, ends_at=starts_at.replace(hour=15)), by=cast.sbm)
        booked.append(bookings.approve(booking, by=cast.lender))
    now.move_to("2027-04-02T10:00Z")
    for booking in booked:
        agree(booking, 6, cast.lender, cast.sbm)
    now.move_to("2027-05-01T10:00Z")

    assert len(actions.charge(cast.moss_bank)) == 2

    (accrual,) = Statement(cast.moss_bank, Year(date(2026, 4, 1))).accruals
    assert accrual.invoice.title == "Cover and bookings, March 2027, for Moss Bank"
    assert [each.recharge_month for each in Booking.objects.order_by("starts_at")] == ["March", "April"]


def test_cover_that_runs_into_the_new_year_counts_there(cast, need, site_manager, now):
    times = {"starts_at": datetime(2027, 3, 30, 8, tzinfo=UTC), "ends_at": datetime(2027, 5, 28, 15, tzinfo=UTC)}
    request = cover.ask(need(**times), by=cast.sbm)
    cover.accept(request, school=cast.brook_lane, person=site_manager, by=cast.lender)
    now.move_to("2027-05-29T10:00Z")
    agree(request, 240, cast.sbm, cast.lender)
    now.move_to("2027-06-01T10:00Z")

    (invoice,) = actions.charge(cast.moss_bank)

    assert (invoice.title, invoice.delivered_on) == ("Cover and bookings, May 2027, for Moss Bank", None)


def test_the_lender_reads_of_the_months_recharges_in_its_summary(cast, used, now, emails_to, news_to):
    agree(used, 2, cast.lender, cast.sbm)
    now.move_to(FEBRUARY)
    before = emails_to(cast.lender)

    tasks.charge_for_the_month()

    assert emails_to(cast.sbm)[-1].subject.startswith("Recharges issued")
    assert emails_to(cast.lender) == before
    assert "pays you £24.00" in news_to(cast.lender)[-1]
    cancel(SharedInvoice.objects.get(), reason="It was a favour", by=cast.organiser)
    assert "pays you" not in str(news_to(cast.lender))


def test_a_recharge_for_two_kinds_of_cover_has_no_cfr_code(cast, need, now):
    asked = [cover.ask(need(work=work, qualification=""), by=cast.sbm) for work in ("caretaker", "teacher")]
    for request in asked:
        cover.accept(request, school=cast.brook_lane, name=f"Relief {request.work}", by=cast.lender)
    now.move_to(at(14, 12))
    for request in asked:
        agree(request, 3, cast.lender, cast.sbm)
    now.move_to(FEBRUARY)

    (invoice,) = actions.charge(cast.moss_bank)

    assert invoice.cfr_code == ""


def test_what_ended_at_midnight_belongs_to_the_year_that_ended_then(cast, used, now):
    agree(used, 2, cast.lender, cast.sbm)
    midnight = datetime(2027, 3, 31, 23, tzinfo=UTC)
    times = dict.fromkeys(["ends_at", "free_again_at", "agreed_at"], midnight)
    Booking.objects.update(starts_at=midnight.replace(hour=21), **times)
    now.move_to("2027-05-01T10:00Z")

    (invoice,) = actions.charge(cast.moss_bank)

    assert invoice.delivered_on == date(2027, 3, 31)
