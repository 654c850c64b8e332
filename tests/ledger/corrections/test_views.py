"""The pages on which an issued invoice is shared anew."""

import re

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from clusters.models import School
from common.money import pounds
from ledger.actions import ask, cancel, withdraw
from ledger.corrections.actions import add, correct
from ledger.models import SharedInvoice
from ledger.payments.actions import confirm as confirm_payment
from ledger.payments.actions import record
from ledger.refusals import why_not_issued
from ledger.shares.actions import query
from outbox.models import Email
from tests.ledger.pages import page, row_of
from tests.pages import confirm, most_joins_around_a_union, press, queries, submit, text, words


@pytest.fixture
def invoice(seven):
    """The course of two places for each of seven schools."""
    return seven.issued()


@pytest.fixture
def typed(seven, late):
    """Two places for each of eight."""
    data = {"reason": "School 108 joined the course", "net": "1,250", "vat": "250"}
    for school in [*seven.schools, late]:
        data |= {f"takes_school_{school.urn}": "on", f"figure_school_{school.urn}": "2"}
    return data


def test_the_form_opens_with_the_shares_as_they_are(seven, sign_in, invoice, late):
    seven.cluster.memberships.filter(school=seven.schools[6]).update(ends_on=timezone.localdate())

    response = sign_in(seven.organiser).get(page("correct", invoice))

    assert text(response).count('value="2"') == 7
    assert row_of(response, "School 102") == "School 102 Shares £178.58 now Places of School 102"
    assert row_of(response, "School 107").startswith("School 107 Shares £178.57 now")
    assert row_of(response, "School 108") == "School 108 Shares nothing now Places of School 108"
    assert len(re.findall(r'name="takes_school_\d+"[^>]* checked', text(response))) == 7
    assert "Total places: 14." in text(response)


def test_each_difference_is_checked_before_who_pays_more_is_asked(seven, sign_in, invoice, typed):
    client = sign_in(seven.organiser)
    del typed["takes_school_107"]

    checked = client.post(page("correct", invoice), typed)

    assert row_of(checked, "School 102") == "School 102 2 places Share now £178.58, then £178.58 £0.00"
    assert row_of(checked, "School 107") == "School 107 0 places Share now £178.57, then £0.00 −£178.57"
    assert row_of(checked, "School 108").startswith("School 108 2 places Share now £0.00, then £178.5")
    assert SharedInvoice.objects.count() == 1

    saved = confirm(client, checked)

    change = SharedInvoice.objects.get(corrects=invoice)
    assert saved.redirect_chain == [(change.get_absolute_url(), 302)]
    assert "Reason for the correction School 108 joined the course" in words(saved)
    assert "This corrects number 1" in words(saved)
    original = words(client.get(invoice.get_absolute_url()))
    assert "Corrected by number 2 : School 108 joined the course Waiting for replies" in original
    assert [email.address for email in Email.objects.about(change)] == ["head@108.example"]


@pytest.mark.parametrize(
    ("net", "vat", "is_asked"), [("1250.00", "250", False), ("1,000", "200", False), ("1,100", "250.00", True)]
)
def test_vat_that_stays_when_the_cost_changes_is_pointed_out(seven, sign_in, invoice, typed, net, vat, is_asked):
    client = sign_in(seven.organiser)

    checked = client.post(page("correct", invoice), typed | {"net": net, "vat": vat})

    assert ("The cost has changed, but the VAT is still £250.00" in words(checked)) == is_asked
    assert "The correction is saved" in words(confirm(client, checked))


def test_a_corrected_invoice_shows_what_each_school_shares_now(seven, sign_in, invoice, late):
    parts = dict.fromkeys([*seven.schools, late], 2)
    seven.issued(correct(invoice, totals=(100_000, 20_000), parts=parts, reason="A discount", by=seven.organiser))

    shown = sign_in(seven.organiser).get(invoice.get_absolute_url())

    assert row_of(shown, "School 102").endswith("£125.00 was £178.58")
    assert row_of(shown, "School 108") == "School 108 To pay £125.00"
    assert "The whole invoice, without VAT £1,000.00" in words(shown)


def test_a_school_that_left_reads_of_no_correction_between_other_schools(seven, sign_in):
    first, second, gone = seven.schools[1:4]
    invoice = seven.issued(parts={first: 1, second: 2, gone: 1})
    correct(invoice, parts={first: 2, second: 1, gone: 1}, reason="Swapped a place", by=seven.organiser)
    gone.memberships.update(ends_on=timezone.localdate())

    shown = words(sign_in(seven.heads[3]).get(invoice.get_absolute_url()))

    assert str(invoice) in shown
    assert "Swapped a place" not in shown


def test_what_is_refused_keeps_all_that_was_typed(seven, sign_in, invoice, typed):
    client = sign_in(seven.organiser)
    typed |= {"figure_school_103": "5"}

    refused = client.post(page("correct", invoice), {**typed, "figure_school_101": "many", "reason": ""})
    del typed["takes_school_108"], typed["figure_school_108"]
    unchanged = client.post(page("correct", invoice), {**typed, "figure_school_103": "2"})

    assert 'name="figure_school_103" value="5"' in text(refused)
    assert 'value="many"' in text(refused)
    assert "Enter a reason for the correction" in words(refused)
    assert "don’t change any shares" in words(unchanged)


def test_a_correction_issued_meanwhile_is_checked_anew(seven, sign_in, invoice, late, typed):
    client = sign_in(seven.organiser)
    checked = press(client, client.get(page("correct", invoice)), **typed | {"figure_school_108": "4"})
    seven.issued(correct(invoice, parts={**seven.parts, late: 2}, reason="Late", by=seven.organiser))

    assert "This has been corrected since you opened the page." in words(confirm(client, checked))
    assert SharedInvoice.objects.filter(corrects=invoice).count() == 1


def test_a_credit_note_issued_while_the_form_is_open_is_not_undone_unawares(seven, sign_in, invoice, typed):
    client = sign_in(seven.organiser)
    opened = client.get(page("correct", invoice))
    seven.issued(correct(invoice, parts=seven.parts, totals=(1150_00, 230_00), reason="Credit", by=seven.organiser))

    stopped = press(client, opened, **typed)
    assert "since you opened the page. It now costs £1,150.00 plus £230.00 VAT" in words(stopped)
    confirm(client, press(client, stopped, net="1,150", vat="230"))

    assert (invoice.corrections.latest("pk").reason, invoice.corrections.latest("pk").net_pence) == (typed["reason"], 0)


def test_pupils_stay_as_they_were_when_the_cost_was_shared(seven, sign_in, late):
    invoice = seven.issued(split=SharedInvoice.Split.PUPILS, parts=dict.fromkeys(seven.schools, 200))
    late.pupils = 100
    late.save()

    html = text(sign_in(seven.organiser).get(page("correct", invoice)))

    assert html.count('value="200"') == 7
    assert 'name="figure_school_108" value="100"' in html
    assert "Total pupils: 1,400." in html


def test_exact_amounts_are_shared_anew_up_to_the_same_total(seven, sign_in, late):
    first, second = seven.schools[:2]
    invoice = seven.issued(split=SharedInvoice.Split.EXACT, parts={first: 75_000, second: 50_000}, vat_pence=0)
    client, typed = sign_in(seven.organiser), {"reason": "Late", "net": "1250", "vat": "0"}
    for urn, amount in ((101, "750.00"), (102, "400"), (108, "100")):
        typed |= {f"takes_school_{urn}": "on", f"figure_school_{urn}": amount}

    checked = client.post(page("correct", invoice), typed)
    refused = client.post(page("correct", invoice), {**typed, "figure_school_108": "99"})

    assert 'name="figure_school_101" value="750.00"' in text(client.get(page("correct", invoice)))
    assert row_of(checked, "School 102") == "School 102 Share now £500.00, then £400.00 −£100.00"
    assert "£1,249.00 of £1,250.00 so far: £1.00 still to share out." in words(refused)


def test_what_cannot_be_corrected_says_why_and_offer_no_form(seven, sign_in):
    response = sign_in(seven.organiser).get(page("correct", seven.drafted()))

    assert "The recharges haven’t been issued yet, so change the shared invoice itself." in words(response)
    assert "Continue" not in words(response)


@pytest.mark.parametrize("schools", [1, 5])
def test_queries_of_correcting(seven, sign_in, late, schools, django_assert_num_queries):
    parts, client = dict.fromkeys(seven.schools[1 : 1 + schools], 1), sign_in(seven.organiser)
    invoice = seven.issued(parts=parts)
    assert queries(client, page("correct", invoice)) == 10

    seven.issued(correct(invoice, parts=parts, totals=(700, 140), reason="Less", by=seven.organiser))
    with django_assert_num_queries(13) as captured:
        client.get(invoice.get_absolute_url())
    assert most_joins_around_a_union(captured) <= 6


def test_a_figure_for_a_school_that_is_not_ticked_is_pointed_out(seven, sign_in, invoice, typed):
    del typed["takes_school_108"]

    refused = sign_in(seven.organiser).post(page("correct", invoice), typed | {"net": "1,400"})

    assert "Tick School 108, or remove its figure" in text(refused)


def test_a_share_that_falls_is_not_called_nothing_to_pay(seven, sign_in, invoice, late):
    parts = dict.fromkeys([*seven.schools, late], 2)
    change = correct(invoice, totals=(125_000, 25_000), parts=parts, reason="One more", by=seven.organiser)

    assert "No need to agree" in row_of(sign_in(seven.organiser).get(change.get_absolute_url()), "School 102")


def test_the_check_says_that_the_school_which_refunds_the_others_is_asked(seven, sign_in, steward, invoice, typed):
    client = sign_in(steward)
    del typed["takes_school_108"], typed["figure_school_108"]

    checked = client.post(page("correct", invoice), typed | {"net": "700", "vat": "140"})
    confirm(client, checked)

    assert [share.school for share in invoice.corrections.get().shares.needing_agreement()] == [seven.schools[0]]
    assert "We ask School 101 to agree" in words(checked)


def test_the_school_that_paid_is_told_that_its_share_rises(seven, sign_in, steward, invoice, typed, news_to):
    client = sign_in(steward)
    del typed["takes_school_108"], typed["figure_school_108"]

    checked = client.post(page("correct", invoice), typed | {"net": "1,320", "vat": "264"})
    confirm(client, checked)

    assert "We ask School 102, School 103, School 104, School 105, School 106 and School 107 to" in words(checked)
    assert "School 101 settles with the supplier, so it isn’t asked" in words(checked)
    assert "We tell it that its share rises by £10.00" in words(checked)
    assert "A correction would add £10.00 to the share of School 101" in news_to(seven.heads[0])[-1]
    withdraw(invoice.corrections.get(), by=steward)
    assert "The correction was withdrawn" in news_to(seven.heads[0])[-1]


def test_the_check_says_if_the_school_that_paid_cannot_be_told(seven, sign_in, steward):
    invoice = seven.issued(payers={seven.schools[6]: (125_000, 25_000)})
    seven.schools[6].posts.all().delete()

    said = words(submit(sign_in(steward), "ledger:correct", invoice.pk, net="1,320", reason="It rose"))

    assert ("School 107 hasn’t signed up" in said, "We tell it" in said) == (True, False)


def test_why_of_a_cancelled_correction_only_gives_the_difference(seven, sign_in, steward):
    fee = seven.issued(into_fund=seven.fund(), net_pence=70_000, vat_pence=0)
    six = dict.fromkeys(seven.schools[:6], 2)
    left = seven.issued(correct(fee, parts=six, totals=(60_000, 0), reason="Left", by=steward), by=steward)
    share = cancel(left, reason="It stays", by=steward).shares.get()

    said = words(sign_in(steward).get(share.get_absolute_url()))

    assert "The share of School 107 goes back to what it was before. Difference £100.00" in said


def test_why_shows_the_split_that_a_correction_made_whatever_came_later(seven, sign_in, steward, invoice, late):
    eight, by = dict.fromkeys([*seven.schools, late], 2), seven.organiser
    cancel(seven.issued(correct(invoice, parts=eight | {late: 6}, reason="Six", by=by)), reason="Wrong", by=steward)
    joined = seven.issued(correct(invoice, parts=eight, totals=(160_000, 0), reason="Joined", by=by))
    more = seven.issued(correct(invoice, parts=eight | {late: 6}, reason="More", by=by))
    for correction in (more, joined):
        cancel(correction, reason="Wrong", by=steward)
    head = sign_in(late.posts.get().user)

    first, second = (words(head.get(each.shares.get(school=late).get_absolute_url())) for each in (joined, more))

    assert "All shares, once corrected £1,600.00 How it is split By places booked This share 2 of 16" in first
    assert "New share £200.00 Share before £0.00 Difference £200.00" in first
    assert "This share 6 of 20 New share £480.00 Share before £200.00 Difference £280.00" in second


def test_a_reason_is_shown_back_if_a_colleagues_correction_came_first(seven, late, sign_in):
    invoice, client = seven.issued(), sign_in(seven.organiser)
    opened = client.get(reverse("ledger:correct", args=[invoice.pk]))
    correct(invoice, parts={**seven.parts, late: 2}, reason="Joined", by=seven.organiser)

    refused = words(press(client, opened, reason="The supplier gave a discount"))

    assert "Another correction isn’t finished yet" in refused
    assert "The supplier gave a discount" in refused


def test_refunds_of_several_corrections_add_up_and_a_newcomer_shows_that_it_owes(seven, sign_in, late):
    invoice, school = seven.issued(vat_pence=0), seven.schools[1]
    payment = record(invoice.recharges.get(debtor_school=school), reference="J1", by=seven.heads[1])
    client, refund = sign_in(seven.organiser), 0
    for places in (2, 4):
        change = correct(invoice, parts={**seven.parts, late: places}, reason="Joined", by=seven.organiser)
        refund -= change.shares.get(school=school).net_pence
        seven.issued(change)
    confirm_payment(payment, by=seven.organiser)

    shown = client.get(invoice.get_absolute_url())

    assert f"Still to receive: {pounds(refund)}" in row_of(shown, "School 102")
    assert row_of(shown, "School 108") == "School 108 £277.77 left £277.77"


def test_whoever_issues_a_refund_is_warned_of_a_payment_that_is_not_confirmed(seven, sign_in):
    invoice = seven.issued(vat_pence=0)
    record(invoice.recharges.get(debtor_school=seven.schools[1]), reference="J1", by=seven.heads[1])
    change = correct(invoice, parts=seven.parts, totals=(100_000, 0), reason="Credit note", by=seven.organiser)
    seven.agreed(change)

    with CaptureQueriesContext(connection) as captured:
        warned = words(sign_in(seven.organiser).get(page("issue", change)))

    assert most_joins_around_a_union(captured) <= 6
    assert re.findall(r"A payment by (.+?) hasn’t been confirmed", warned) == ["School 102"]


@pytest.mark.parametrize(
    ("kind", "button"), [("Academy converter", "Agree to pay or credit £36.00"), ("Community school", "Agree the VAT")]
)
def test_a_school_reads_what_it_agrees_when_only_the_vat_is_corrected(seven, sign_in, kind, button):
    School.objects.filter(pk=seven.schools[1].pk).update(type=kind)
    change = seven.asked_about_vat()

    shown = words(sign_in(seven.heads[1]).get(change.get_absolute_url()))

    assert f"only by VAT that it can reclaim: £36.00. {button}" in shown


def test_nobody_is_said_to_have_agreed_when_nobody_was_asked(seven, sign_in):
    invoice, by = seven.issued(vat_pence=0), seven.organiser
    change = ask(correct(invoice, totals=(125_000, 25_200), parts=seven.parts, reason="VAT", by=by), by=by)

    assert "No school needs to agree." in words(sign_in(seven.heads[1]).get(change.get_absolute_url()))
    assert "No school needs to agree." in words(sign_in(by).get(page("issue", change)))


def test_a_school_that_only_shares_the_correction_and_leaves_is_not_led_nowhere(seven, sign_in, invoice, late):
    parts = dict.fromkeys([*seven.schools, late], 2)
    change = ask(correct(invoice, parts=parts, reason="Joined late", by=seven.organiser), by=seven.organiser)
    seven.cluster.memberships.filter(school=late).update(ends_on=timezone.localdate())
    share, link = change.shares.get(school=late), f'href="{invoice.get_absolute_url()}"'
    head, organiser = sign_in(late.posts.get().user), sign_in(seven.organiser)

    for address in (change.get_absolute_url(), reverse("ledger:why", args=[share.pk])):
        assert "number 1" in words(head.get(address))
        assert (link in text(head.get(address)), link in text(organiser.get(address))) == (False, True)
    assert why_not_issued(change, [share]).endswith("withdraw this correction, make it again and leave it out.")


@pytest.mark.parametrize(
    ("net", "said"), [(1000_00, "each school about its credit."), (1500_00, "each school what it owes and who to pay.")]
)
def test_issuing_says_that_schools_owe_only_if_they_do(seven, sign_in, invoice, net, said):
    change = correct(invoice, parts=seven.parts, totals=(net, net // 5), reason="Price", by=seven.organiser)
    if change.shares.needing_agreement():
        seven.agreed(change)

    issued = submit(sign_in(seven.organiser), "ledger:issue", change.pk)

    assert f"We’re telling {said}" in words(issued)


@pytest.mark.parametrize(
    ("payer_part", "asked", "total", "button"),
    [
        (0, 2, 1_000, "Agree to pay or credit £90.00"),
        (1, 2, 1_000, "Agree to pay or credit £45.00"),
        (1, 1, 12_000, "Agree £10.00"),
    ],
)
def test_the_button_names_what_a_school_would_pay_if_that_is_more_than_its_share(
    seven, sign_in, payer_part, asked, total, button
):
    parts = {seven.schools[2]: payer_part, seven.schools[1]: 1}
    invoice = seven.issued(net_pence=10_000, vat_pence=0, parts=parts, payers={seven.schools[2]: (10_000, 0)})
    change = ask(
        correct(invoice, totals=(total, 0), parts=parts, reason="Misprint", by=seven.organiser), by=seven.organiser
    )

    client = sign_in(seven.heads[asked])
    shown = words(client.get(change.get_absolute_url()))

    assert f"{button} Ask about it" in shown
    assert ("School 103 pays or credits" in shown) == (asked == 2)
    share = change.shares.get(school=seven.schools[asked])
    for said in Email.objects.to(seven.heads[asked]).last().text, words(client.get(page("agree", share))):
        assert ("the refund comes off what it owes" in said) == (asked == 2)


@pytest.mark.parametrize(
    ("asked", "own_places", "net", "vat", "shares_it", "button"),
    [
        (2, 9, "50,000", "10,000", 104, "£5,000.00"),
        (2, 5, "50,000", "10,000", 104, "£8,333.33"),  # as much as the VAT on its own share
        (1, 9, "45,000", "9,000", 102, "£400.00"),
    ],
)
def test_vat_that_a_correction_adds_does_not_hide_what_a_school_would_pay(
    seven, sign_in, asked, own_places, net, vat, shares_it, button
):
    """The school that paid refunds one that drops out. An academy's lower share comes to more with VAT."""
    School.objects.filter(pk=seven.schools[1].pk).update(type="Academy converter")
    parts, payers = {seven.schools[1]: 1, seven.schools[2]: own_places}, {seven.schools[2]: (5_000_000, 0)}
    invoice, client = (
        seven.issued(net_pence=5_000_000, vat_pence=0, parts=parts, payers=payers),
        sign_in(seven.organiser),
    )
    typed = {"reason": "VAT was left out", "net": net, "vat": vat}
    for urn, places in ((103, own_places), (shares_it, 1)):
        typed |= {f"takes_school_{urn}": "on", f"figure_school_{urn}": places}
    confirm(client, client.post(page("correct", invoice), typed))

    shown = words(sign_in(seven.heads[asked]).get(invoice.corrections.get().get_absolute_url()))

    assert f"Agree to pay or credit {button} Ask about it" in shown


@pytest.mark.parametrize(
    ("net", "places", "said"),
    [("100", 0, "£900.00 to others"), ("1,000", 1, "£500.00 to others. Its own share rises by £250.00")],
)
def test_whoever_corrects_reads_what_their_own_school_would_refund(seven, sign_in, net, places, said):
    invoice = seven.issued(net_pence=100_000, vat_pence=0, parts={seven.schools[0]: 0, seven.schools[1]: 2})
    typed = {"net": net, "figure_school_101": places, "figure_school_103": places}
    typed |= {"takes_school_101": "on", "takes_school_103": "on", "reason": "Misprint"}

    checked = submit(sign_in(seven.organiser), "ledger:correct", invoice.pk, **typed)

    assert f"By saving, you agree that School 101 pays or credits {said}" in words(checked)


@pytest.mark.parametrize("question", ["", "Why?"])
def test_a_school_that_leaves_reads_what_a_correction_would_have_it_refund(seven, sign_in, question):
    payer, parts = seven.schools[2], {seven.schools[1]: 1}
    invoice = seven.issued(net_pence=10_000, vat_pence=0, parts=parts, payers={payer: (10_000, 0)})
    client = sign_in(seven.organiser)
    confirm(client, submit(client, "ledger:correct", invoice.pk, net="10", reason="Misprint"))
    if question:
        query(invoice.corrections.get().shares.get(school=payer), reason=question, by=seven.heads[2])

    leaving = reverse("leave_group", args=[seven.cluster.memberships.get(school=payer).pk])

    assert ("questioned (£90.00 to pay or credit)" if question else "£90.00 to pay or credit if") in words(
        sign_in(seven.heads[2]).get(leaving)
    )


def test_a_refund_that_equals_the_schools_own_share_with_vat_is_named(seven, sign_in):
    payer, other = seven.schools[2], seven.schools[1]
    invoice = seven.issued(
        net_pence=1200_00, vat_pence=240_00, parts={payer: 1, other: 1}, payers={payer: (1200_00, 240_00)}
    )
    change = add(invoice, totals=(1100_00, 220_00), parts={payer: 1}, reason="Dropped out", by=seven.organiser)

    assert "Agree to pay or credit £600.00" in words(sign_in(seven.heads[2]).get(change.get_absolute_url()))


def test_what_a_school_has_paid_the_supplier_is_not_still_owed(seven, sign_in):
    payer, other = seven.schools[2], seven.schools[1]
    invoice = seven.issued(net_pence=1000_00, vat_pence=0, parts={payer: 9, other: 1}, payers={payer: (1000_00, 0)})
    add(invoice, totals=(1500_00, 0), parts={payer: 1}, reason="Dearer", by=seven.organiser)

    leaving = reverse("leave_group", args=[seven.cluster.memberships.get(school=payer).pk])

    assert "£100.00 to pay or credit if" in words(sign_in(seven.heads[2]).get(leaving))


def test_a_school_that_leaves_owes_nothing_for_vat_that_it_is_not_charged(seven, sign_in):
    change = seven.asked_about_vat()

    leaving = reverse("leave_group", args=[seven.cluster.memberships.get(school=seven.schools[1]).pk])

    shown = words(sign_in(seven.heads[1]).get(leaving))
    assert f"Nothing for the correction of {change}" in shown
    assert "£0.00" not in shown


def test_whoever_cancels_a_correction_reads_what_was_paid_for_it(seven, sign_in, invoice):
    change = seven.issued(
        correct(invoice, totals=(1600_00, 320_00), parts=seven.parts, reason="Dearer", by=seven.organiser)
    )
    seven.pay(change.recharges.first())

    shown = words(sign_in(seven.heads[0]).get(page("cancel", change)))

    assert "School 101 has already been paid £50.00 for this." in shown
    assert "Anything already paid for the correction must be refunded" in shown
