"""The pages of the yearly fee."""

import pytest
from django.urls import reverse
from django.utils import timezone

from ledger import actions as ledger
from ledger.corrections.actions import correct
from ledger.models import Agreement
from ledger.recharges.actions import remind_school
from ledger.refusals import left_before_the_year
from outbox.models import Email
from partnerships import years
from partnerships.fees import actions
from partnerships.models import FeeScheme
from tests import factories
from tests.closing import LATER, converts
from tests.pages import confirm, press, queries, send, submit, text
from tests.present import NOW

YEAR = years.year_of(NOW)


def test_the_lead_sets_what_members_pay(lead, page):
    nothing = text(send(lead, page("fee_scheme"), school_pence="0", pupil_pence="", partner_pence=""))
    rates = text(send(lead, page("fee_scheme"), school_pence="£1,150", pupil_pence="0.50", partner_pence=""))

    assert "Enter at least one amount." in nothing
    assert "Members pay £1,150 for each school and 50p for each pupil on roll." in rates


def test_the_fee_is_collected_after_a_check_of_each_amount_and_who_is_told(cast, partnership, lead, page, scheme):
    decision = factories.decision(partnership, cast.lead, "Members pay the same as last year.")
    typed = {"year": YEAR, "decision": decision.pk}

    checked = send(lead, page("collect_fee"), **typed)
    for words in (
        "Members pay the same as last year.",
        "£255.00",
        "£455.00",
        "Head teacher, Moss Bank",
        "Invoice it for £300.00 yourself",
        "To undo it, withdraw the invoice",
    ):
        assert words in text(checked)
    assert not Email.objects.exists()
    collected = text(confirm(lead, checked))

    assert "We’re asking members to agree the fee." in collected
    assert "Waiting for replies" in collected
    assert f'value="{YEAR}"' not in text(lead.get(page("collect_fee")))
    assert "The fee for that year has already been collected" in text(lead.post(page("collect_fee"), typed))


def test_there_is_no_form_once_this_year_and_the_next_are_collected(lead, page, collect):
    for year in (YEAR, YEAR + 1):
        collect(year)

    assert "already been asked for this school year’s fee and next year’s." in text(lead.get(page("collect_fee")))


def test_other_rates_with_the_same_total_must_be_checked_again(partnership, lead, page, scheme):
    checked = send(lead, page("collect_fee"), year=YEAR)
    FeeScheme.objects.update(school_pence=227_50, pupil_pence=0)

    again = text(confirm(lead, checked))

    assert "This has changed since you opened the page" in again
    assert "£455.00" in again
    assert not partnership.fees.exists()


def test_a_fee_needs_rates(lead, page):
    assert "Set what members pay first." in text(send(lead, page("collect_fee"), year=YEAR))


@pytest.mark.parametrize("rows", [1, 5])
def test_the_pages_take_few_queries(lead, page, collect, rows):
    for number in range(rows):
        collect(YEAR - number)

    assert [queries(lead, page(name)) for name in ("fee", "fee_scheme", "collect_fee")] == [7, 4, 5]


@pytest.mark.parametrize("rows", [1, 5])
def test_checking_the_fee_takes_few_queries(partnership, lead, page, scheme, django_assert_num_queries, rows):
    for _ in range(rows):
        factories.membership(partnership, factories.school())

    with django_assert_num_queries(11):
        lead.post(page("collect_fee"), {"year": YEAR})


def test_a_new_title_keeps_the_rates_on_the_invoice(cast, collect, sign_in):
    invoice = collect().invoice
    before, client = invoice.weights_source, sign_in(cast.lead)
    press(client, client.get(reverse("ledger:change", args=[invoice.pk])), "save", title="New title")
    invoice.refresh_from_db()
    assert invoice.title == "New title"
    assert invoice.weights_source == before


def test_why_says_what_the_date_of_a_fee_is(cast, collect, sign_in):
    share = collect().invoice.shares.get(school=cast.moss_bank)

    shown = text(sign_in(cast.member).get(share.get_absolute_url()))

    assert "using figures from 15 January 2026" in shown


def test_the_total_of_a_fee_follows_its_corrections(cast, collect, sign_in, partnership):
    def issued(invoice):
        said = {"agreed_at": timezone.now(), "given_by": cast.lead}
        Agreement.objects.bulk_create(
            Agreement(share=s, **said) for s in invoice.shares.needing_agreement().unanswered()
        )
        return ledger.issue(invoice, by=cast.lead)

    invoice = issued(collect().invoice)
    issued(correct(invoice, parts={cast.moss_bank: 25500}, totals=(25500, 0), reason="Brook Lane left", by=cast.lead))
    said = text(sign_in(cast.lead).get(reverse("partnerships:fee", args=[partnership.slug])))
    assert "£255.00" in said


def test_the_check_names_a_school_that_is_left_out_because_it_joins_later(cast, sign_in):
    FeeScheme.objects.get_or_create(group=cast.partnership, defaults={"school_pence": 15_000})
    factories.membership(cast.partnership, factories.school("Newfield Primary School"), starts_on="2027-06-01")

    shown = submit(sign_in(cast.lead), "partnerships:collect_fee", cast.partnership.slug, year="2027")

    assert "haven’t joined yet: Newfield" in text(shown)


def test_no_next_page_is_promised_without_a_fee_to_collect(lead, page, collect):
    for year in (YEAR, YEAR + 1):
        collect(year)

    assert "on the next page" not in text(lead.get(page("collect_fee")))


@pytest.mark.parametrize(("ends_on", "is_warned"), [("2026-11-23", True), ("2027-09-01", True), ("2027-09-02", False)])
def test_issuing_next_years_fee_warns_of_a_school_that_has_given_notice(
    cast, partnership, lead, scheme, ends_on, is_warned
):
    total = actions.bill_of(partnership, YEAR + 1).total_pence
    invoice = actions.collect(partnership, year=YEAR + 1, seen_pence=total, by=cast.lead).invoice
    said = {"agreed_at": timezone.now(), "given_by": cast.lead}
    Agreement.objects.bulk_create(Agreement(share=s, **said) for s in invoice.shares.needing_agreement().unanswered())
    partnership.memberships.filter(school=cast.moss_bank).update(ends_on=ends_on)

    shown = text(lead.get(reverse("ledger:issue", args=[invoice.pk])))

    assert "Issue the recharges</" in shown.replace("\n", "")
    assert (f"{cast.moss_bank} will have left before the year of this fee begins" in shown) == is_warned


def test_a_school_that_becomes_an_academy_has_not_left(cast, partnership, scheme):
    total = actions.bill_of(partnership, YEAR + 1).total_pence
    invoice = actions.collect(partnership, year=YEAR + 1, seen_pence=total, by=cast.lead).invoice

    converts(cast.moss_bank, by=cast.officer)

    assert left_before_the_year(invoice, invoice.shares.all()) == []


@pytest.mark.parametrize("year", [2026, 2027])
def test_whoever_ends_a_membership_is_warned_of_next_years_fee(cast, collect, sign_in, year):
    collect(year)
    membership = cast.partnership.memberships.get(school=cast.moss_bank)

    page = sign_in(cast.lead).get(reverse("partnerships:end_membership", args=[membership.pk]))

    assert ("It has already been asked for the 2027/28 fee" in text(page)) is (year == 2027)
    assert "2026/27 fee" not in text(page)


def test_an_academy_counts_as_asked_for_its_old_schools_fee_but_an_officer_reads_nothing_of_fees(
    cast, collect, sign_in
):
    collect(2027)
    academy = converts(cast.moss_bank, by=cast.officer)

    url = reverse("partnerships:end_membership", args=[cast.partnership.memberships.get(school=academy).pk])

    pages = [text(sign_in(person).get(url)) for person in (cast.lead, cast.officer)]
    assert [("End the membership" in each, "2027/28 fee" in each) for each in pages] == [(True, True), (True, False)]


def test_the_lead_hears_that_a_closed_school_still_owes_its_fee(cast, collect, told, time_machine):
    invoice = collect().invoice
    for share in invoice.shares.needing_agreement().unanswered():
        Agreement.objects.create(share=share, agreed_at=timezone.now(), given_by=cast.lead)
    ledger.issue(invoice, by=cast.lead)
    converts(cast.moss_bank, by=cast.officer)
    time_machine.move_to(LATER)
    told()

    remind_school(cast.moss_bank)

    assert told() == {cast.lead.email: [f"{cast.moss_bank} has closed, and £255.00 is overdue"]}
