"""A year's fee: what each pays, one invoice into the fund, once."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from clusters import actions as groups
from clusters.models import HistoryLine, School, SchoolInvitation
from clusters.successions import actions as successions
from common.editing import Overtaken
from common.todo import ToDo
from ledger import actions as ledger
from ledger.models import Fund, SharedInvoice
from ledger.shares.actions import agree
from outbox.models import Email
from partnerships import home, years
from partnerships.fees import actions
from partnerships.models import Fee, FeeScheme
from tests import factories
from tests.closing import follows
from tests.pages import words
from tests.together import at_once


def test_the_bill_says_how_each_amount_comes_about(partnership, scheme):
    bill = actions.bill_of(partnership, 2026)

    assert {str(school): (pence, reason) for school, pence, reason in bill.rows} == {
        "Brook Lane Primary School": (20000, "£150.00 and 100 pupils at £0.50"),
        "Moss Bank Primary School": (25500, "£150.00 and 210 pupils at £0.50"),
    }
    assert (bill.total_pence, bill.counted_on) == (45500, date(2026, 1, 15))
    assert [str(organisation) for organisation in bill.left_out] == ["Ashworth College"]


def test_a_college_pays_its_fee_by_invoice_once_its_principal_agreed(cast, partnership, scheme):
    college, principal = School.objects.partners().get(), factories.person()
    factories.post(principal, college)

    fee = actions.collect(partnership, year=2026, seen_pence=75500, by=cast.lead)
    for share in fee.invoice.shares.all():
        agree(share, by=principal if share.school == college else cast.member)
    ledger.issue(fee.invoice, by=cast.lead)

    recharge = fee.invoice.recharges.get(debtor_school=college)
    assert (recharge.payable_pence, recharge.route) == (30000, "invoice")


def test_pupils_must_be_known_only_where_they_count(cast, partnership, scheme):
    cast.moss_bank.pupils = None
    cast.moss_bank.save()
    with pytest.raises(ValidationError, match="no pupil numbers for Moss Bank Primary School"):
        actions.bill_of(partnership, 2026)

    FeeScheme.objects.update(pupil_pence=0)

    assert actions.bill_of(partnership, 2026).total_pence == 30000


def test_without_rates_for_schools_there_is_nothing_to_collect(partnership):
    with pytest.raises(ValidationError, match="Set what members pay first"):
        actions.bill_of(partnership, 2026)
    FeeScheme.objects.create(group=partnership, partner_pence=100)
    with pytest.raises(ValidationError, match="nobody pays anything"):
        actions.bill_of(partnership, 2026)


def test_collecting_makes_one_invoice_into_the_fund_and_asks_each_school(cast, partnership, collect):
    fee = collect()

    invoice = SharedInvoice.objects.get()
    assert (invoice.title, invoice.net_pence, invoice.vat_pence) == ("Fee for 2026/27", 45500, 0)
    assert (invoice.decision.text, invoice.weights_source) == ("We share a therapist.", fee.rates)
    assert invoice.into_fund == Fund.objects.get(group=partnership)
    assert {share.school: share.net_pence for share in invoice.shares.by_member()} == {
        cast.brook_lane: 20000,
        cast.moss_bank: 25500,
    }
    asked = Email.objects.filter(template="ledger/emails/asked")
    assert {email.recipient for email in asked} == {cast.member, cast.sbm, cast.organiser}


def test_a_year_is_collected_once_until_it_is_cancelled(cast, collect):
    first = collect()
    with pytest.raises(ValidationError, match="The 2026/27 fee has already been collected"):
        collect()
    collect(year=2027)
    assert (SharedInvoice.objects.count(), Fund.objects.count()) == (2, 1)

    ledger.withdraw(first.invoice, by=cast.lead)
    second = collect()
    assert (second.pk, second.invoice == first.invoice) == (first.pk, False)
    assert second.collected_at > first.collected_at

    for share in second.invoice.shares.all():
        agree(share, by=cast.member)
    ledger.issue(second.invoice, by=cast.lead)
    assert Fund.objects.get().balance() == 45500
    ledger.cancel(second.invoice, reason="Wrong rates", by=cast.lead)

    assert not collect().is_cancelled


@pytest.mark.django_db(transaction=True)
def test_two_presses_at_once_collect_it_once(cast, collect):
    assert cast.lead

    outcomes = at_once(collect, collect)

    assert sum(isinstance(each, ValidationError) for each in outcomes) == 1
    assert (Fee.objects.count(), SharedInvoice.objects.count()) == (1, 1)


def test_amounts_that_changed_since_they_were_checked_are_refused(collect):
    with pytest.raises(ValidationError, match="Check the amounts again"):
        collect(seen_pence=45400)

    assert not SharedInvoice.objects.exists()


def test_a_fee_keeps_the_rates_it_had(cast, scheme, collect):
    fee = collect()
    scheme.school_pence = 99900
    actions.set_scheme(scheme, seen=1, by=cast.lead)

    fee.refresh_from_db()
    assert fee.school_pence == 15000
    for overtaken in (scheme, FeeScheme(group=cast.partnership, school_pence=1)):
        with pytest.raises(Overtaken):
            actions.set_scheme(overtaken, seen=1, by=cast.lead)


@pytest.mark.parametrize(
    ("rates", "words"),
    [
        ({"school_pence": 15000}, "£150 for each school"),
        (
            {"school_pence": 15000, "pupil_pence": 50, "partner_pence": 30000},
            "£150 for each school, 50p for each pupil on roll and £300 for each organisation",
        ),
    ],
)
def test_rates_are_said_in_words(rates, words):
    assert str(FeeScheme(**rates)) == words


def test_the_home_page_of_the_lead_shows_a_fee_that_is_not_collected(cast, partnership, collect):
    year = years.year_of()
    url = reverse("partnerships:collect_fee", args=[partnership.slug]) + f"?year={year}"
    waits = ToDo(f"Collect the {years.label(year)} fee", "Learning partnership", "Collect", url, about=partnership)
    assert [home.waiting_for(person) for person in (cast.lead, cast.member, cast.outsider)] == [[waits], [], []]

    collect(year + 1)
    other = FeeScheme.objects.create(group=factories.partnership(), school_pence=100)
    assert home.waiting_for(cast.lead) == [waits]

    fee = collect(year)
    assert home.waiting_for(cast.lead) == []
    assert list(FeeScheme.objects.not_collected(year)) == [other]

    ledger.withdraw(fee.invoice, by=cast.lead)
    assert home.waiting_for(cast.lead) == [waits]


def test_next_years_fee_is_delivered_next_year(cast, partnership, scheme):
    this, following = (
        actions.collect(partnership, year=years.year_of() + ahead, seen_pence=45500, by=cast.lead) for ahead in (0, 1)
    )

    assert (this.invoice.delivered_on, following.invoice.delivered_on) == (None, date(following.year, 9, 1))


def test_next_years_fee_leaves_out_a_school_that_will_have_left(cast, partnership, scheme):
    partnership.memberships.filter(school=cast.brook_lane).update(ends_on=date(2027, 4, 1))
    fee = actions.collect(partnership, year=2027, seen_pence=25500, by=cast.lead)
    assert [s.school for s in fee.invoice.shares.all()] == [cast.moss_bank]


def test_stopping_a_fee_twice_is_recorded_once(cast, partnership, scheme):
    for _ in range(2):
        actions.stop_charging(partnership, by=cast.lead)

    assert HistoryLine.objects.filter(text="stopped charging a yearly fee").count() == 1


def test_a_fee_stays_when_another_partnership_stops_charging(cast, scheme):
    other = factories.partnership("Far partnership", cast.far_away)

    actions.stop_charging(other, by=cast.outsider)

    assert FeeScheme.objects.of_partnership(cast.partnership) == scheme
    assert FeeScheme.objects.of_partnership(other) is None


def test_a_member_that_gave_notice_and_was_added_again_pays_next_year(cast, partnership, scheme):
    partnership.memberships.filter(school=cast.moss_bank).update(ends_on="2027-09-01")
    factories.membership(partnership, cast.moss_bank, "2027-09-01")

    bill = actions.bill_of(partnership, 2027)

    assert (bill.amounts[cast.moss_bank], bill.joining) == (25500, [])


def test_an_academy_is_not_called_left_out_while_its_old_school_pays(cast, partnership, scheme):
    School.objects.filter(pk=cast.moss_bank.pk).update(status="closing", closes_on="2027-01-31")
    academy = factories.school(opened_on=date(2027, 2, 1))
    successions.confirm(follows(academy, School.objects.get(pk=cast.moss_bank.pk)), by=cast.officer)

    assert [actions.bill_of(partnership, year).joining for year in (2026, 2027)] == [[], [academy]]


def test_an_academy_that_is_not_confirmed_yet_is_said_to_be_left_out(cast, partnership, scheme):
    partnership.memberships.filter(school=cast.moss_bank).update(ends_on="2026-11-01", ended_with_school=True)
    link = follows(factories.school(opened_on=date(2026, 11, 1)), cast.moss_bank)
    follows(factories.school(status=School.Status.CLOSED), cast.moss_bank)
    assert actions.bill_of(partnership, 2026).joining == [link.successor]

    successions.confirm(link, by=cast.officer)

    bill = actions.bill_of(partnership, 2026)
    assert (bill.joining, link.successor in bill.amounts) == ([], True)


def test_an_academy_without_a_census_pays_for_the_pupils_of_its_old_school(cast, partnership, scheme):
    before = actions.bill_of(partnership, 2026)
    link = follows(factories.school(opened_on=date(2026, 11, 1), pupils=None), cast.moss_bank)
    successions.confirm(link, by=cast.officer)

    assert "as at its old school" in str(actions.bill_of(partnership, 2026).rows)
    fee = actions.collect(partnership, year=2026, seen_pence=before.total_pence, by=cast.lead)

    share = fee.invoice.shares.get(school=link.successor)
    assert (share.net_pence, share.pupils) == (25500, cast.moss_bank.pupils)
    assert School.objects.get(pk=link.successor_id).pupils is None


def test_an_invited_school_reads_the_fee_before_it_joins(cast, partnership, scheme, sign_in):
    head = cast.third
    groups.put_in(partnership, [cast.ferndale], starts_on=date(2027, 1, 1), by=cast.lead)

    page = sign_in(head).get(SchoolInvitation.objects.get().get_absolute_url())

    assert "Its members pay a yearly fee: £150 for each school" in words(page)


@pytest.mark.parametrize("pupil_pence", [50, 0])
def test_why_gives_the_pupils_that_a_school_was_charged_for(cast, collect, sign_in, pupil_pence):
    FeeScheme.objects.update(pupil_pence=pupil_pence)
    share = collect(seen_pence=300_00 + 310 * pupil_pence).invoice.shares.get(school=cast.moss_bank)
    School.objects.update(pupils=999)

    shown = words(sign_in(cast.member).get(share.get_absolute_url()))

    assert ("Pupils counted for the fee 210" in shown) if pupil_pence else ("Pupils counted" not in shown)


def test_a_fee_that_is_changed_by_hand_is_no_longer_for_those_pupils(cast, collect):
    invoice = collect(seen_pence=455_00).invoice
    invoice.net_pence = 445_00

    ledger.redraft(invoice, parts={cast.moss_bank: 245_00, cast.brook_lane: 200_00}, payers={}, by=cast.lead)

    assert dict(invoice.shares.values_list("net_pence", "pupils")) == {245_00: None, 200_00: 100}


@pytest.mark.parametrize("pupils", [99, 101])
def test_no_other_total_is_collected_than_the_one_that_was_checked(cast, collect, pupils):
    School.objects.filter(pk=cast.brook_lane.pk).update(pupils=pupils)

    with pytest.raises(ValidationError, match="Check the amounts again"):
        collect()
