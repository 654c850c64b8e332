"""Who owes what: the lists, paying several at once, reminders, small amounts, and recharges on paper."""

import io
import re
from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone
from pypdf import PdfReader

from clusters.models import HistoryLine, School
from clusters.tasks import tell_namesakes_apart
from common import dates
from common.money import pounds
from home.actions import close_group
from ledger import actions
from ledger.corrections.actions import correct
from ledger.models import FinanceSettings, OwnCode, Payment, PaymentTerms, Recharge
from ledger.payment_terms.actions import set_terms
from ledger.payments.actions import confirm as confirm_payment
from ledger.payments.actions import record
from ledger.recharges import views
from ledger.recharges.actions import remind, remind_school
from ledger.recharges.document import draw
from ledger.tasks import remind_of_late_payments
from tests import factories
from tests.ledger.pages import page
from tests.pages import day_in, hidden, press, queries, text, words
from tests.present import NOW
from tests.together import at_once

PAID = {"reference": "Bank 17", **day_in("paid_on", NOW)}


def let_it_be_late(days=3):
    Recharge.objects.unpaid().update(due_on=timezone.localdate() - timedelta(days=days))


def test_a_school_sees_who_owes_it_what_and_marks_several_as_paid(seven, sign_in):
    seven.issued()
    let_it_be_late()
    client, owed = sign_in(seven.heads[0]), reverse("ledger:owed")

    said = words(client.get(owed))
    recharges = Recharge.objects.unpaid().filter(debtor_school__in=seven.schools[1:3])
    sent = hidden(client.get(owed)) | PAID | {"recharge": [recharge.pk for recharge in recharges]}
    presses = [client.post(owed, sent, follow=True) for _ in range(2)]

    assert "Owed to School 101 6" in said
    assert "owed by 6 schools £1,071.43" in said
    assert "to pay £0.00 to receive £1,071.43" in words(client.get(reverse("ledger:list")))
    assert said.count("3 days late") == 6
    assert all("£357.15 is marked as paid." in words(paid) for paid in presses)
    assert Payment.objects.count() == 2
    assert "School 102 owes 1" in words(sign_in(seven.heads[1]).get(owed))


def test_nothing_is_marked_for_others_or_without_a_reference(seven, sign_in):
    recharge = seven.issued().recharges.get(debtor_school=seven.schools[1])
    owed = reverse("ledger:owed")

    sign_in(seven.heads[2]).post(owed, PAID | {"recharge": recharge.pk})
    said = words(sign_in(seven.heads[1]).post(owed + "?show=owe", PAID | {"recharge": recharge.pk, "reference": ""}))

    assert "Enter the journal or bank reference" in said
    assert not Payment.objects.exists()


def test_a_second_press_of_remind_is_answered_like_the_first(seven, sign_in):
    seven.issued()
    let_it_be_late()
    client, late = sign_in(seven.heads[0]), Recharge.objects.unpaid().get(debtor_school=seven.schools[1])
    sent = hidden(client.get(reverse("ledger:owed"))) | {"remind": late.pk}

    said = [words(client.post(reverse("ledger:owed"), sent, follow=True)) for _ in range(2)]

    assert ["We’re reminding School 102." in page for page in said] == [True, True]
    assert "Nothing was marked as paid" not in said[0]
    ticked = client.post(reverse("ledger:owed"), sent | {"recharge": late.pk, "reference": "J1"}, follow=True)
    assert "Nothing was marked as paid" in words(ticked)


def test_a_late_payer_is_reminded_once_a_day_with_one_email(seven, sign_in, emails_to, time_machine):
    time_machine.move_to(timezone.now().replace(hour=12))  # nobody is reminded at night
    seven.issued()
    seven.issued(title="First aid")
    let_it_be_late()
    late = list(Recharge.objects.unpaid().filter(debtor_school=seven.schools[1]).order_by("pk"))

    said = [sign_in(seven.heads[0]).post(reverse("ledger:owed"), {"remind": late[0].pk}, follow=True) for _ in range(2)]
    remind_of_late_payments()
    remind_of_late_payments()

    assert "We’re reminding School 102." in words(said[0])
    assert "were reminded in the last day" in words(said[1])
    reminders = [email for email in emails_to(seven.heads[1]) if "is overdue" in email.subject]
    assert ["First aid" in email.text for email in reminders] == [False, True]
    assert reminders[-1].text.count("from School 102 to School 101 for") == 2
    assert emails_to(seven.heads[2])[-1].text.count("from School 103 to School 101 for") == 2
    assert remind(late) == []


def test_whoever_is_owed_by_a_closed_school_hears_once_that_nobody_is_reminded(seven, told):
    seven.issued()
    seven.issued(title="First aid")
    let_it_be_late()
    School.objects.filter(pk=seven.schools[1].pk).update(status=School.Status.CLOSED)
    told()
    remind_school(seven.schools[1])
    assert list(told()) == [seven.heads[1].email]
    seven.schools[1].posts.update(ends_on=timezone.localdate())

    for _ in range(2):
        Recharge.objects.update(reminded_at=None)
        remind_school(seven.schools[1])

    leaders = (seven.heads[0].email, "sbm@cluster.example")
    assert told() == {address: ["School 102 has closed, and £357.15 is overdue"] for address in leaders}


def test_they_hear_again_when_more_of_a_closed_schools_debt_is_late(seven, told, time_machine):
    seven.issued()
    let_it_be_late()
    seven.issued(title="First aid")
    School.objects.filter(pk=seven.schools[1].pk).update(status=School.Status.CLOSED)
    seven.schools[1].posts.update(ends_on=timezone.localdate())
    remind_school(seven.schools[1])
    told()
    time_machine.move_to("2027-03-01T12:00Z")

    remind_school(seven.schools[1])

    assert told()[seven.heads[0].email] == ["School 102 has closed, and £357.15 is overdue"]


@pytest.mark.django_db(transaction=True)
def test_two_workers_remind_a_school_once(seven):
    seven.issued()
    let_it_be_late()

    reminded = at_once(*[lambda: remind_school(seven.schools[1])] * 2)

    assert sorted(map(len, reminded)) == [0, 1]


def test_nobody_is_reminded_to_pay_at_the_weekend(seven, time_machine):
    seven.issued()
    let_it_be_late()
    time_machine.move_to("2026-11-28T12:00Z")

    remind_of_late_payments()

    assert not Recharge.objects.exclude(reminded_at=None).exists()
    time_machine.move_to("2026-11-30T12:00Z")
    remind_of_late_payments()
    assert Recharge.objects.exclude(reminded_at=None).exists()


def test_a_school_that_must_give_money_back_owes_it_and_is_reminded(seven, emails_to, time_machine):
    time_machine.move_to(timezone.now().replace(hour=12))
    invoice, (first, second, *_) = seven.issued(net_pence=70_000, vat_pence=0), seven.schools
    assert Recharge.objects.left_for([second]) == (0, 10_000)
    assert Recharge.objects.left_for([first, second]) == (60_000, 10_000)
    seven.pay(invoice.recharges.get(debtor_school=second))
    actions.cancel(invoice, reason="It didn’t take place", by=seven.organiser)
    let_it_be_late()

    remind_of_late_payments()

    assert [Recharge.objects.left_for([school]) for school in (first, second)] == [(0, 10_000), (10_000, 0)]
    assert ["is overdue" in emails_to(head)[-1].subject for head in seven.heads[:2]] == [True, False]


def test_late_payers_beyond_the_first_batch_are_reminded_too(seven, time_machine, in_batches):
    time_machine.move_to(timezone.now().replace(hour=12))
    seven.issued()
    let_it_be_late()

    in_batches(remind_of_late_payments)

    assert Recharge.objects.filter(reminded_at__isnull=False).count() == 6


def test_small_amounts_wait_for_the_next_recharge_if_the_group_agreed(seven, sign_in):
    decision = factories.decision(seven.cluster, seven.organiser)
    terms = PaymentTerms(group=seven.cluster, small_up_to_pence=500, decision=decision)
    set_terms(terms, seen=1, by=seven.organiser)
    small = seven.issued(net_pence=1_400, vat_pence=0).recharges.get(debtor_school=seven.schools[1])
    assert small.status == "With the next recharge"

    following = seven.issued().recharges.get(debtor_school=seven.schools[1])

    assert following.left_pence == 17_857 + 200
    assert Recharge.objects.get(pk=small.pk).included_in == following
    client = sign_in(seven.heads[1])
    assert "Added £2.00 from other recharges Left to pay £180.57" in words(client.get(following.get_absolute_url()))
    assert "Deducted" not in words(client.get(small.get_absolute_url()))
    with pytest.raises(ValidationError, match=f"This is paid with {following.reference}"):
        record(small, reference="J1", by=seven.heads[1])
    with pytest.raises(ValidationError, match="Choose the decision"):
        set_terms(PaymentTerms(group=factories.cluster(), small_up_to_pence=500), seen=1, by=seven.organiser)


def test_the_rest_of_a_small_amount_that_is_carried_forward_is_not_called_deducted(seven, sign_in):
    decision = factories.decision(seven.cluster, seven.organiser)
    set_terms(PaymentTerms(group=seven.cluster, small_up_to_pence=500, decision=decision), seen=1, by=seven.organiser)
    small = seven.issued(net_pence=1_400, vat_pence=0).recharges.get(debtor_school=seven.schools[1])
    confirm_payment(record(small, pence=180, reference="J1", by=seven.heads[1]), by=seven.heads[0])

    seven.issued()

    shown = words(sign_in(seven.heads[1]).get(small.get_absolute_url()))
    assert "Paid with" in shown
    assert "Deducted" not in shown


def test_a_credit_that_a_debt_has_outgrown_is_not_called_deducted():
    assert Recharge(route="journal", net_pence=-500, left_pence=10).added_by_others([]) == 0


def test_a_small_amount_that_is_cancelled_comes_off_the_recharge_that_included_it(seven, emails_to):
    decision = factories.decision(seven.cluster, seven.organiser)
    set_terms(PaymentTerms(group=seven.cluster, small_up_to_pence=500, decision=decision), seen=1, by=seven.organiser)
    small = seven.issued(net_pence=1_400, vat_pence=0)
    assert "£2.00 is settled with the next recharge" in emails_to(seven.heads[1])[-1].text
    seven.issued(net_pence=70_000, vat_pence=0)
    assert "That includes £2.00 from earlier" in emails_to(seven.heads[1])[-1].text

    actions.cancel(small, reason="Twice", by=seven.organiser)

    assert Recharge.objects.unpaid().get(debtor_school=seven.schools[1]).left_pence == 10_000


def test_a_small_amount_that_was_paid_with_another_is_paid_back_only_if_the_payee_says_so(seven, steward):
    decision = factories.decision(seven.cluster, seven.organiser)
    set_terms(PaymentTerms(group=seven.cluster, small_up_to_pence=500, decision=decision), seen=1, by=seven.organiser)
    small = seven.issued(net_pence=1_400, vat_pence=0)
    seven.pay(seven.issued().recharges.get(debtor_school=seven.schools[1]))

    with pytest.raises(ValidationError, match="Ask the business manager of School 101 to cancel it"):
        actions.cancel(small, reason="Wrong supplier", by=steward)


def test_nothing_is_issued_into_a_closed_period_or_the_future(seven):
    yesterday = timezone.localdate() - timedelta(days=1)
    set_terms(PaymentTerms(group=seven.cluster, closed_until=yesterday), seen=1, by=seven.organiser)
    invoice = seven.agreed()

    with pytest.raises(ValidationError, match="The books are closed up to"):
        actions.issue(invoice, posting_on=yesterday, by=seven.organiser)
    with pytest.raises(ValidationError, match="The posting date can’t be in the future"):
        actions.issue(invoice, posting_on=timezone.localdate() + timedelta(days=1), by=seven.organiser)
    assert actions.issue(invoice, by=seven.organiser).posting_on == timezone.localdate()


def test_the_history_says_when_the_books_are_closed_and_reopened(seven):
    terms = PaymentTerms(group=seven.cluster)
    for day, said in [
        (date(2026, 3, 31), "closed the books up to Tuesday 31 March 2026"),
        (date(2026, 8, 31), "closed the books up to Monday 31 August 2026"),
        (date(2026, 8, 31), "changed how recharges are paid"),
        (date(2026, 3, 31), "reopened the books after Tuesday 31 March 2026"),
        (None, "reopened the books"),
    ]:
        terms.closed_until = day
        set_terms(terms, seen=terms.version, by=seven.organiser)
        assert HistoryLine.objects.latest("pk").text == said


def test_recharges_are_numbered_without_gaps_and_come_as_a_pdf(seven, sign_in):
    seven.issued()
    seven.issued()

    assert sorted(Recharge.objects.values_list("number", flat=True)) == list(range(1, 13))
    recharge = Recharge.objects.first()
    assert recharge.reference == "101-0001"
    response = sign_in(seven.heads[1]).get(page("recharge_pdf", recharge))
    assert response.content.startswith(b"%PDF")


def test_a_credit_names_what_it_belongs_to_on_paper(seven, sign_in):
    first = seven.issued().recharges.order_by("number").first()
    actions.cancel(first.invoice, reason="Twice", by=seven.organiser)
    credit = Recharge.objects.get(included_in=first)
    client = sign_in(seven.heads[1])

    paper = PdfReader(io.BytesIO(client.get(page("recharge_pdf", credit)).content)).pages[0].extract_text()

    assert f"Corrects {first.reference}, {dates.day(first.invoice.posting_on)}" in paper
    assert f"Deducted from {first.reference}" in words(client.get(page("recharge", credit)))


def test_a_manager_sees_all_that_a_group_owes(seven, sign_in):
    seven.issued()

    assert "To be paid 6" in words(sign_in(seven.organiser).get(page("group_owed", seven.cluster)))
    saved = sign_in(seven.organiser).post(
        page("terms", seven.cluster), {"days_to_pay": "14", "remind_every": "7", "small_up_to_pence": "0"}, follow=True
    )
    assert "Saved." in words(saved)
    assert PaymentTerms.objects.get().days_to_pay == 14


def test_the_schools_of_a_shared_invoice_are_listed_by_name(seven, sign_in):
    School.objects.filter(urn=107).update(name="Abbey School")
    seven.issued()

    shown = words(sign_in(seven.heads[0]).get(reverse("ledger:owed")))

    assert shown.index("Abbey") < shown.index("School 102") < shown.index("School 106")


def test_the_payments_of_one_shared_invoice_are_ticked_at_first(seven, sign_in):
    first, _ = seven.issued(), seven.issued()
    client, url = sign_in(seven.organiser), page("group_owed", seven.cluster)

    assert [text(client.get(url, query)).count(" checked") for query in ({}, {"invoice": first.pk}, {"all": 1})] == [
        0,
        6,
        12,
    ]


@pytest.mark.parametrize("costs", [1, 5])
def test_queries_of_who_owes_what(seven, sign_in, costs):
    for _ in range(costs):
        seven.issued()

    assert queries(sign_in(seven.heads[1]), reverse("ledger:owed")) == 6
    assert queries(sign_in(seven.organiser), page("group_owed", seven.cluster)) == 5


def test_a_long_list_has_pages_and_its_figures_are_of_all(seven, sign_in, monkeypatch):
    monkeypatch.setattr(views, "ROWS", 6)
    first, second = seven.issued(), seven.issued()
    first.recharges.update(due_on=timezone.localdate() - timedelta(days=3))
    client, url = sign_in(seven.heads[0]), reverse("ledger:owed")

    def ticked(**asked):
        return {int(pk) for pk in re.findall(r'id="r(\d+)" checked', text(client.get(url, asked)))}

    said, late = words(client.get(url)), sum(each.left_pence for each in first.recharges.all())
    assert f"owed by 6 schools {pounds(sum(each.left_pence for each in Recharge.objects.all()))}" in said
    assert f"of it is overdue {pounds(late)}" in said
    assert ticked(all=1) == {each.pk for each in first.recharges.all()}
    assert ticked(all=2, page=2) == ticked(invoice=second.pk) == {each.pk for each in second.recharges.all()}
    assert ticked(all=1, page=2) == ticked(invoice="9" * 5000) == set()


def test_what_has_moved_to_another_page_is_still_marked_as_paid(seven, sign_in, monkeypatch):
    monkeypatch.setattr(views, "ROWS", 4)
    recharge = seven.issued().recharges.for_ticking().first()

    response = sign_in(seven.heads[0]).post(f"{reverse('ledger:owed')}?page=2", {"recharge": recharge.pk, **PAID})

    assert Payment.objects.get().recharge == recharge
    assert response.url.endswith("&page=2")


def test_schools_of_one_name_are_told_apart_by_their_towns(seven, sign_in):
    for school, town in zip(seven.schools[1:3], ["Bury", "Leigh"], strict=True):
        school.name, school.town = "Sacred Heart Primary School", town
        school.save()
    tell_namesakes_apart()
    invoice = seven.issued()

    for url in (reverse("ledger:owed"), invoice.get_absolute_url()):
        said = words(sign_in(seven.heads[0]).get(url))
        assert "Sacred Heart (Bury)" in said
        assert "Sacred Heart (Leigh)" in said


def test_others_do_not_read_a_schools_own_codes(seven, sign_in):
    recharge = seven.issued(cfr_code="E09").recharges.get(debtor_school=seven.schools[1])
    OwnCode.objects.create(school=seven.schools[1], cfr_code="E09", code="4310", cost_centre="Staff")

    own, other = (sign_in(head).get(page("recharge_csv", recharge)).content for head in seven.heads[1:3])

    assert b"4310,Staff" in own
    assert b"4310" not in other
    assert b"178.58" in other


def test_a_school_neither_gets_nor_changes_the_finance_settings_of_another(seven, sign_in):
    recharge = seven.issued(cfr_code="E09").recharges.get(debtor_school=seven.schools[1])
    FinanceSettings.objects.create(school=seven.schools[2], pay_to="Sort code 65-43-21")
    theirs = OwnCode.objects.create(school=seven.schools[2], cfr_code="E09", code="4310", cost_centre="Staff")
    client = sign_in(seven.heads[1])

    press(client, client.get(page("finance", seven.schools[1])), vat_number="GB123")

    assert FinanceSettings.objects.get(school=seven.schools[1]).pay_to == ""
    assert OwnCode.objects.get() == theirs
    assert b"4310,Staff" not in client.get(page("recharge_csv", recharge)).content


def on_paper(recharge):
    return " ".join(PdfReader(io.BytesIO(draw(Recharge.objects.get(pk=recharge.pk)))).pages[0].extract_text().split())


@pytest.fixture
def invoiced(seven):
    """What an academy owes: £100.00 and £20.00 VAT."""
    School.objects.filter(pk=seven.schools[1].pk).update(type="Academy converter")
    return seven.issued(net_pence=70_000, vat_pence=14_000).recharges.get(debtor_school=seven.schools[1])


def test_an_invoice_stays_as_it_was_issued_and_a_credit_note_is_a_document_of_its_own(seven, invoiced, sign_in):
    lower = correct(invoiced.invoice, totals=(35_000, 7_000), parts=seven.parts, reason="Half", by=seven.organiser)

    credit = seven.issued(lower).recharges.get(debtor_school=seven.schools[1])

    assert "Total £120.00" in on_paper(invoiced)
    assert "After credits and payments, £60.00 is left to pay" in on_paper(invoiced)
    assert f"Total {pounds(-6_000)}" in on_paper(credit)
    file = sign_in(seven.heads[1]).get(page("recharge_csv", invoiced))
    assert credit.reference not in file.getvalue().decode()


def test_the_credit_note_is_for_the_whole_invoice_even_if_only_part_was_paid(seven, invoiced, emails_to):
    confirm_payment(record(invoiced, pence=1_000, reference="B1", by=seven.heads[1]), by=seven.heads[0])

    actions.cancel(invoiced.invoice, reason="Twice", by=seven.organiser)

    said = "a credit note for £120.00, including £20.00 VAT. £10.00 of it is left to pay back."
    assert said in " ".join(emails_to(seven.heads[1])[-1].text.split())


def test_the_page_of_an_invoice_says_where_to_pay_until_it_is_paid(seven, sign_in):
    fee = seven.issued(into_fund=seven.fund(), vat_pence=0).recharges.get(debtor_school=seven.schools[1])
    PaymentTerms.objects.create(group=seven.cluster, pay_to="Sort code 12-34-56")
    client = sign_in(seven.heads[1])
    assert "Where to pay Sort code 12-34-56" in words(client.get(page("recharge", fee)))
    assert queries(client, page("recharge", fee)) <= 12

    confirm_payment(record(fee, reference="B1", by=seven.heads[1]), by=seven.organiser)

    assert "Where to pay" not in words(client.get(page("recharge", fee)))
    PaymentTerms.objects.update(pay_to="")
    assert "how to pay" not in on_paper(fee)


def test_the_invoice_for_a_fee_says_how_to_pay(seven, steward, emails_to):
    PaymentTerms.objects.create(group=factories.cluster(), pay_to="Sort code 65-43-21")
    fee = seven.issued(into_fund=seven.fund(), vat_pence=0).recharges.first()
    assert "Ask the organisers of East cluster how to pay." in on_paper(fee)

    seven.schools[1].memberships.update(ends_on=timezone.localdate())
    set_terms(PaymentTerms(group=seven.cluster, pay_to="Sort code 12-34-56"), seen=1, by=seven.organiser)

    assert "Sort code 12-34-56" in on_paper(fee)
    for person in (steward, seven.heads[1]):
        assert emails_to(person)[-1].subject == "East cluster has changed how you pay it"


def test_who_owes_a_fee_is_not_sent_the_bank_details_of_another_group(seven, told):
    seven.issued(into_fund=seven.fund(), vat_pence=0)
    other = factories.partnership("Learning partnership", seven.schools[0])
    told()

    set_terms(PaymentTerms(group=other, pay_to="Sort code 65-43-21"), seen=1, by=seven.organiser)

    assert told().keys() == {seven.heads[0].email, seven.organiser.email}


def test_a_page_that_was_open_puts_no_old_bank_details_back(seven, sign_in):
    client = sign_in(seven.organiser)
    opened = client.get(page("terms", seven.cluster))
    set_terms(PaymentTerms(group=seven.cluster, pay_to="Sort code 12-34-56"), seen=1, by=seven.organiser)

    press(client, opened, days_to_pay=14)

    assert PaymentTerms.objects.values_list("days_to_pay", "pay_to").get() == (14, "Sort code 12-34-56")


def test_whoever_owes_a_school_is_told_when_its_bank_details_change(seven, invoiced, sign_in, emails_to):
    client = sign_in(seven.organiser)

    press(client, client.get(page("finance", seven.schools[0])), pay_to="Sort code 12-34-56")

    told = [any("has changed how you pay it" in each.subject for each in emails_to(head)) for head in seven.heads[:3]]
    assert told == [True, True, False]  # the third pays by journal


def test_the_chair_of_governors_is_told_too_for_a_head_teacher_may_be_alone(seven, sign_in, emails_to):
    chair, client = factories.person(), sign_in(seven.heads[0])
    factories.post(chair, seven.schools[0], "chair_of_governors")

    press(client, client.get(page("finance", seven.schools[0])), pay_to="Sort code 12-34-56")

    assert "has changed how you pay it" in emails_to(chair)[-1].subject


def test_a_reminder_lists_all_that_is_late(seven, emails_to, time_machine):
    time_machine.move_to(timezone.now().replace(hour=12))
    first, _ = seven.issued(), seven.issued(title="First aid")
    let_it_be_late()
    first.recharges.update(reminded_at=timezone.now() - timedelta(days=3))

    remind_of_late_payments()

    assert emails_to(seven.heads[2])[-1].text.count("School 101 for") == 2


def test_a_journal_sheet_says_who_pays_and_that_it_was_cancelled(seven):
    recharge = seven.issued().recharges.get(debtor_school=seven.schools[1])

    actions.cancel(recharge.invoice, reason="Twice", by=seven.organiser)

    assert "From School 102" in on_paper(recharge)
    assert "Nothing is to be paid, and anything that was paid is refunded." in on_paper(recharge)
    assert "To be paid by" not in on_paper(recharge)


def test_the_sheets_of_a_paid_recharge_that_was_cancelled_say_what_goes_back(seven):
    recharge = seven.issued().recharges.get(debtor_school=seven.schools[1])
    seven.pay(recharge)

    refund = actions.cancel(recharge.invoice, reason="Twice", by=seven.organiser).recharges.unpaid().get()

    assert "Anything that was paid is refunded." in on_paper(recharge)
    assert "goes back the other way" in on_paper(refund)


def test_a_part_payment_shows_before_it_is_confirmed_and_does_not_make_a_cancelled_recharge_paid(seven, sign_in):
    recharge = seven.issued().recharges.get(debtor_school=seven.schools[1])
    payment = record(recharge, pence=10_000, reference="J1", by=seven.heads[1])
    assert "£100.00 of it is paid, not yet confirmed" in words(sign_in(seven.heads[1]).get(reverse("ledger:owed")))
    confirm_payment(payment, by=seven.heads[0])

    actions.cancel(recharge.invoice, reason="Twice", by=seven.heads[0])

    recharge.refresh_from_db()
    assert (recharge.status, Recharge.objects.unpaid().get().left_pence) == ("Cancelled", -10_000)


def test_a_journal_that_gives_money_back_says_how_much_is_left_of_it(seven):
    invoice = seven.issued(net_pence=210_000, vat_pence=0)
    payment = record(
        invoice.recharges.get(debtor_school=seven.schools[1]), pence=25_000, reference="J1", by=seven.heads[1]
    )
    confirm_payment(payment, by=seven.heads[0])
    change = seven.issued(correct(invoice, totals=(140_000, 0), parts=seven.parts, reason="Less", by=seven.organiser))

    paper = PdfReader(io.BytesIO(draw(change.recharges.get(debtor_school=seven.schools[1])))).pages[0].extract_text()

    assert "Settled with other recharges £50.00" in paper
    assert "To be moved −£50.00" in paper.replace("-£", "−£")


@pytest.mark.parametrize("is_confirmed", [False, True])
def test_the_pages_of_a_recharge_and_its_credit_say_what_was_set_against_the_other(seven, sign_in, is_confirmed):
    invoice, client = seven.issued(net_pence=210_000, vat_pence=0), sign_in(seven.heads[1])
    recharge = invoice.recharges.get(debtor_school=seven.schools[1])
    payment = record(recharge, pence=28_000, reference="J1", by=seven.heads[1])
    if is_confirmed:
        confirm_payment(payment, by=seven.heads[0])
    assert "Deducted" not in words(client.get(recharge.get_absolute_url()))

    change = seven.issued(correct(invoice, totals=(140_000, 0), parts=seven.parts, reason="Less", by=seven.organiser))

    credit = change.recharges.get(debtor_school=seven.schools[1])
    deducted = "Deducted £20.00, settled with other recharges"
    assert f"Amount £300.00 {deducted}" in words(client.get(recharge.get_absolute_url()))
    assert f"Amount £100.00 {deducted} Left to pay £80.00" in words(client.get(credit.get_absolute_url()))


def test_a_page_that_was_open_does_not_reopen_books_that_were_closed_meanwhile(seven, sign_in):
    client, yesterday = sign_in(seven.organiser), timezone.localdate() - timedelta(days=1)
    opened = client.get(page("terms", seven.cluster))
    set_terms(PaymentTerms(group=seven.cluster, closed_until=yesterday), seen=1, by=seven.organiser)

    saved = press(client, opened, days_to_pay="45")

    assert f"Saved. The books are closed up to {dates.day(yesterday)}." in words(saved)
    assert PaymentTerms.objects.values_list("days_to_pay", "closed_until").get() == (45, yesterday)


def test_no_other_sum_is_marked_as_paid_than_the_list_showed(seven, sign_in):
    recharge, client = seven.issued().recharges.get(debtor_school=seven.schools[1]), sign_in(seven.heads[1])
    opened = client.get(reverse("ledger:owed"))
    record(recharge, pence=15_000, reference="J1", by=seven.organiser)

    refused = press(client, opened, recharge=recharge.pk, **PAID)

    assert "£28.58 is left to pay" in text(refused)
    assert Payment.objects.count() == 1


def test_a_third_school_marks_nothing_as_paid_in_the_list_of_the_group(seven, sign_in):
    recharge = seven.issued().recharges.get(debtor_school=seven.schools[1])
    url = reverse("ledger:group_owed", args=[seven.cluster.slug])

    for head, payments in [(seven.heads[2], 0), (seven.heads[1], 1)]:
        sign_in(head).post(url, {"recharge": recharge.pk, **PAID})
        assert Payment.objects.count() == payments


def test_finance_settings_that_were_left_open_keep_a_colleagues_codes(seven, sign_in):
    url, head, sbm = page("finance", seven.schools[0]), sign_in(seven.heads[0]), sign_in(seven.organiser)
    left_open = head.get(url)
    press(sbm, sbm.get(url), codes="E09, 4310, Staff")

    assert "The settings are saved" in words(press(head, left_open, pay_to="Bank 1"))
    assert OwnCode.objects.get().code == "4310"


def test_members_of_a_closed_group_hear_of_new_bank_details_before_its_last_fee(seven, emails_to):
    fee = seven.agreed(into_fund=seven.fund(), vat_pence=0)
    close_group(seven.cluster, reason="Merged", by=seven.organiser)

    set_terms(PaymentTerms(group=seven.cluster, pay_to="Sort code 12-34-56"), seen=1, by=seven.organiser)

    assert "Sort code 12-34-56" in on_paper(actions.issue(fee, by=seven.organiser).recharges.first())
    assert "East cluster has changed how you pay it" in [each.subject for each in emails_to(seven.heads[1])]


def test_a_recharge_says_who_owes_whom_until_nothing_is_left(seven, sign_in):
    invoice = seven.issued()
    client, url = sign_in(seven.heads[1]), invoice.recharges.get(debtor_school=seven.schools[1]).get_absolute_url()
    assert "School 102 owes School 101" in words(client.get(url))

    actions.cancel(invoice, reason="Entered twice", by=seven.organiser)

    assert "School 102 to School 101" in words(client.get(url))


def test_small_amounts_cannot_wait_while_the_group_has_decided_nothing(seven, sign_in):
    client = sign_in(seven.organiser)

    refused = words(press(client, client.get(page("terms", seven.cluster)), small_up_to_pence="5"))

    assert ("Record that in the minutes, or enter 0" in refused, "Choose the decision" in refused) == (True, False)


def test_a_credit_note_says_where_the_refund_goes(seven, sign_in):
    School.objects.filter(pk=seven.schools[1].pk).update(type="Academy converter")
    for school, account in zip(seven.schools, ["11-11-11", "22-22-22"], strict=False):
        FinanceSettings.objects.create(school=school, pay_to=account)
    seven.schools[1].refresh_from_db()
    invoice = seven.issued()
    seven.pay(invoice.recharges.get(debtor_school=seven.schools[1]))
    credit = actions.cancel(invoice, reason="Twice", by=seven.organiser).recharges.get(debtor_school=seven.schools[1])

    pdf = sign_in(seven.heads[0]).get(page("recharge_pdf", credit)).content

    paper = " ".join(PdfReader(io.BytesIO(pdf)).pages[0].extract_text().split())
    assert "Pay the refund to School 102: 22-22-22" in paper
    assert "11-11-11" not in paper
    confirm_payment(record(credit, reference="BACS", by=seven.heads[0]), by=seven.heads[1])
    pdf = sign_in(seven.heads[0]).get(page("recharge_pdf", credit)).content
    assert "11-11-11" not in PdfReader(io.BytesIO(pdf)).pages[0].extract_text()
