"""A fee that is changed, corrected or cancelled."""

from datetime import timedelta

from django.utils import timezone

from ledger import actions as ledger
from ledger.corrections import actions as corrections
from ledger.payments import actions as payments
from ledger.shares.table import key_of
from partnerships.models import FeeScheme
from tests import factories
from tests.closing import converts
from tests.pages import pages_in, press, text, words

at = pages_in("ledger")


def test_a_change_adds_no_vat_to_a_fee(collect, lead):
    fee = collect().invoice
    form = lead.get(at("change", fee))

    press(lead, form, step="save", title="Subscription", vat="91")

    fee.refresh_from_db()
    assert (fee.title, fee.vat_pence) == ("Subscription", 0)
    assert 'name="vat"' not in text(form)


def test_a_correction_adds_no_vat_to_a_fee(collect, lead, issue, correct):
    fee = issue(collect().invoice)
    assert 'name="vat"' not in text(lead.get(at("correct", fee)))

    correct(fee, vat="91")

    assert fee.into_fund.balance() == 35_500
    assert "gets £455.00 from 2 schools, since corrected to £355.00." in words(lead.get(fee.get_absolute_url()))


def test_vat_that_a_fee_already_has_can_be_taken_off(cast, collect, lead, issue):
    fee, parts = issue(collect().invoice), {cast.moss_bank: 25_500, cast.brook_lane: 20_000}
    issue(corrections.add(fee, totals=(45_500, 9_100), parts=parts, reason="With VAT", by=cast.lead))
    form = lead.get(at("correct", fee))
    assert 'name="vat"' in text(form)

    press(lead, press(lead, form, reason="A fee has no VAT", vat=""))
    issue(fee.corrections.open().get())

    assert fee.into_fund.balance() == 45_500


def test_the_fund_says_which_line_corrects_or_cancels_a_fee(cast, collect, lead, issue, correct):
    fee = issue(collect().invoice)
    ledger.cancel(correct(fee), reason="A mistake", by=cast.lead)

    said = words(lead.get(at("fund", fee.into_fund)))

    assert "Cancellation, 23 November 2026" in said
    assert "Correction, 23 November 2026. Since cancelled" in said


def test_a_fund_that_owes_a_refund_is_not_counted_as_a_member(cast, collect, lead, issue, correct):
    fee = issue(collect().invoice)
    payment = payments.record(fee.recharges.get(debtor_school=cast.brook_lane), reference="J1", by=cast.organiser)
    payments.confirm(payment, by=cast.lead)
    correct(fee)

    assert "owed by 1 school and 1 fund £355.00" in words(lead.get(at("group_owed", cast.partnership)))


def test_the_lead_sees_who_joined_later_until_they_are_charged(cast, collect, lead, page, issue, correct, time_machine):
    fee = issue(collect().invoice)
    converts(cast.moss_bank, by=cast.officer)
    time_machine.move_to(timezone.now() + timedelta(days=1))
    factories.membership(cast.partnership, cast.ferndale, starts_on=timezone.localdate())

    said = words(lead.get(page("fee")))
    assert f"haven’t been charged: {cast.ferndale}. To charge them, correct" in said

    key = key_of(cast.ferndale)
    correct(fee, net="505", **{f"takes_{key}": "on", f"figure_{key}": "150"})
    assert "been charged" not in words(lead.get(page("fee")))


def test_a_member_without_a_rate_is_not_missed(cast, scheme, collect, lead, page):
    FeeScheme.objects.update(partner_pence=0)
    collect()
    factories.membership(cast.partnership, factories.partner("The diocese"), starts_on=timezone.localdate())

    assert "been charged" not in words(lead.get(page("fee")))


def test_a_member_that_leaves_before_the_year_of_a_fee_is_not_missed(cast, collect, lead, page):
    collect(2027)
    factories.membership(cast.partnership, cast.ferndale, starts_on=timezone.localdate(), ends_on="2027-04-01")

    assert "been charged" not in words(lead.get(page("fee")))
