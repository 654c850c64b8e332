"""What the emails about shared costs say, and to whom."""

from datetime import date

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from clusters.permissions.table import Job
from ledger import actions
from ledger.corrections.actions import correct
from ledger.models import SharedInvoice
from ledger.payments.actions import record
from ledger.shares.actions import agree, query, reply
from outbox.actions import choose_summary
from outbox.models import Email
from tests import factories
from tests.ledger.pages import of


def test_each_school_is_asked_about_its_own_share_alone(seven, emails_to):
    invoice = seven.drafted(
        supplier="Safety First", invoice_reference="SF-88", weights_on=date(2026, 11, 2), invoiced_on=date(2027, 1, 14)
    )

    actions.ask(invoice, answer_by=date(2099, 1, 1), by=seven.organiser)

    (email,) = emails_to(seven.heads[1])
    assert email.subject == "Agree your share of “IOSH Managing Safely” by Thursday 1 January 2099"
    assert "Invoice date: Thursday 14 January 2027" in email.text
    assert "Supplier: Safety First" in email.text
    assert "Total: £1,250.00 plus £250.00 VAT" in email.text
    assert "How it is split: By places booked, 2 November 2026" in email.text
    assert "School 102’s share: £178.58 plus £35.72 VAT" in email.text
    assert "That’s 2 of 14, by places booked" in email.text
    assert "Pay £178.58 to School 101 by journal." in email.text
    assert "It can’t go ahead until School 102 has agreed." in email.text
    assert invoice.get_absolute_url() in email.text
    assert "School 103" not in email.text
    assert "178.57" not in email.text
    assert email.reply_to == "sbm@cluster.example"


def test_head_and_business_manager_are_asked_but_no_teacher_and_nobody_who_has_not_joined(seven, emails_to):
    school = seven.schools[2]
    manager, teacher = factories.person(), factories.person()
    invited = factories.person(joined_at=None, is_active=False)
    former = factories.person()
    factories.post(manager, school, Job.SBM)
    factories.post(teacher, school, Job.TEACHER)
    factories.post(invited, school, Job.SBM)
    factories.post(former, school, Job.SBM, ends_on="2025-08-31")

    seven.asked()

    assert [len(emails_to(person)) for person in (manager, teacher, invited, former)] == [1, 0, 0, 0]


def test_the_head_of_two_schools_gets_one_email_about_both(seven, emails_to):
    factories.post(seven.heads[1], seven.schools[2])

    seven.asked()

    (email,) = emails_to(seven.heads[1])
    assert email.text.count("Agree or ask a question") == 2


def test_a_school_that_pays_nothing_is_not_asked(seven, emails_to):
    actions.ask(seven.drafted(parts={**seven.parts, seven.schools[4]: 0}), by=seven.organiser)

    assert emails_to(seven.heads[4]) == []


def test_agreements_are_in_the_summary_of_those_who_look_after_the_invoice(seven, emails_to, news_to):
    organiser = factories.person("organiser@cluster.example")
    factories.post(organiser, seven.cluster)
    invoice = actions.draft(seven.invoice(), parts=seven.parts, payers=seven.payers, by=seven.heads[0])
    actions.ask(invoice, by=seven.organiser)

    agree(invoice.shares.get(school=seven.schools[1]), by=seven.heads[1])

    for person in (organiser, seven.organiser, seven.heads[0]):
        assert news_to(person) == ["IOSH Managing Safely: School 102 agreed its share"]
    assert emails_to(seven.heads[1])[-1].subject.startswith("Agree your share")


def test_the_last_agreement_says_that_the_recharges_can_be_issued(seven, news_to):
    invoice = seven.asked()

    for share, head in zip(invoice.shares.needing_agreement().by_member(), seven.heads[1:], strict=True):
        agree(share, by=head)

    lines = news_to(seven.organiser)
    assert [line.endswith("the recharges can be issued") for line in lines] == [False] * 6 + [True]


@pytest.mark.parametrize("then", ["raised", "questioned"])
def test_the_summary_no_longer_says_that_every_school_has_agreed(seven, news_to, then):
    invoice = seven.asked()
    for school, head in zip(seven.schools[1:], seven.heads[1:], strict=True):
        agree(invoice.shares.get(school=school), by=head)

    if then == "raised":
        invoice.net_pence, invoice.vat_pence = 200_000, 40_000
        actions.redraft(invoice, parts=seven.parts, payers={seven.schools[0]: (200_000, 40_000)}, by=seven.organiser)
    else:
        query(invoice.shares.get(school=seven.schools[1]), reason="Why?", by=seven.heads[1])

    assert "can be issued" not in str(news_to(seven.organiser))


def test_a_decision_of_the_group_does_not_make_the_first_agreement_the_last(seven, news_to):
    decision = factories.decision(seven.cluster, seven.organiser)
    invoice = actions.ask(seven.drafted(decision=decision), by=seven.organiser)

    agree(invoice.shares.get(school=seven.schools[1]), by=seven.heads[1])

    assert news_to(seven.organiser) == ["IOSH Managing Safely: School 102 agreed its share"]


def test_a_question_that_is_answered_leaves_the_summary(seven, news_to):
    share = query(seven.asked().shares.get(school=seven.schools[1]), reason="Is this ours?", by=seven.heads[1])

    reply(share, text="Yes", by=seven.organiser)

    assert news_to(seven.organiser) == []


def test_questions_wait_for_the_summary_while_there_is_time_to_answer(seven, emails_to, news_to):
    invoice = seven.asked()

    for at, reason in [(1, "We booked one place"), (2, "Is this ours?"), (2, "Is this ours?")]:
        query(invoice.shares.get(school=seven.schools[at]), reason=reason, by=seven.heads[at])

    assert emails_to(seven.organiser) == []
    assert news_to(seven.organiser) == [
        "IOSH Managing Safely: School 102 asked about its share: We booked one place",
        "IOSH Managing Safely: School 103 asked about its share: Is this ours?",
    ]


def test_a_question_reaches_whoever_has_stopped_the_summary(seven, news_to):
    invoice = seven.asked()
    choose_summary(seven.organiser.pk, is_wanted=False)

    query(invoice.shares.get(school=seven.schools[1]), reason="We booked one place", by=seven.heads[1])

    (line,) = news_to(seven.organiser)
    assert "We booked one place" in line


def test_a_question_on_the_last_day_to_answer_is_emailed_with_its_reason(seven, emails_to, news_to):
    invoice = seven.asked()
    SharedInvoice.objects.update(answer_by=timezone.localdate())

    query(invoice.shares.get(school=seven.schools[1]), reason="We booked <one> place", by=seven.heads[1])

    email = emails_to(seven.organiser)[-1]
    assert email.subject == "School 102 has a question about “IOSH Managing Safely”"
    assert "We booked <one> place" in email.text
    assert "The recharges can’t be issued until School 102 has agreed." in email.text
    assert news_to(seven.organiser) == []


def test_issuing_tells_each_school_its_lines_and_what_happens_next(seven, emails_to):
    seven.issued(decision=factories.decision(seven.cluster, seven.organiser))

    debtor, creditor = emails_to(seven.heads[1])[-1], emails_to(seven.heads[0])[-1]
    assert debtor.subject == "Recharges issued: IOSH Managing Safely"
    assert "Pay £178.58 to School 101 by journal." in debtor.text
    assert "School 103" not in debtor.text
    assert "School 102 pays you £178.58 by journal." in creditor.text
    assert "School 107 pays you £178.57 by journal." in creditor.text
    assert "Decision: We share a therapist." in creditor.text


def test_who_paid_and_shares_nothing_is_told_too(seven, emails_to):
    payer = factories.school("School 200", urn=200)
    head = factories.person()
    factories.post(head, payer)

    seven.issued(payers={payer: (125_000, 25_000)})

    (email,) = emails_to(head)
    assert "School 101 pays you £178.57 by journal." in email.text
    assert "School 200’s share" not in email.text


def test_a_fee_says_where_it_goes(seven, emails_to):
    seven.issued(into_fund=seven.fund(), net_pence=70_000, vat_pence=0, split=SharedInvoice.Split.EQUAL)

    email = emails_to(seven.heads[1])[-1]
    assert "Paid into: Training fund" in email.text
    assert "Training fund sends you an invoice for £100.00. Please pay it." in email.text


def test_an_email_that_asked_and_has_not_gone_out_is_overtaken_by_issuing_it(seven, emails_to):
    invoice = seven.agreed()

    actions.issue(invoice, by=seven.organiser)

    assert [email.state for email in emails_to(seven.heads[4])] == ["withdrawn", "queued"]


def test_a_credit_says_why_and_that_nothing_is_owed(seven, emails_to):
    invoice = seven.issued()
    seven.pay(invoice.recharges.get(debtor_school=seven.schools[1]))

    actions.cancel(invoice, reason="Wrong supplier", by=seven.organiser)

    paid, unpaid = emails_to(seven.heads[1])[-1], emails_to(seven.heads[2])[-1]
    assert paid.subject == "Cancelled and credited: IOSH Managing Safely"
    assert "Wrong supplier" in paid.text
    assert "School 102’s share was: £178.58" in paid.text
    assert "School 101 pays you £178.58 back by journal." in paid.text
    assert "School 103 has nothing to pay or collect." in unpaid.text


def test_emails_are_sent_once_for_each_step(seven):
    asked, issued = seven.agreed(title="Asked"), seven.issued(title="Issued")

    for invoice in (asked, issued):
        begins = {asked: "Agree your share", issued: "Recharges issued"}[invoice]
        emails = Email.objects.about(invoice).filter(state="queued", subject__startswith=begins)
        readers = emails.values_list("subject", "recipient")
        assert len(readers) == len(set(readers)) == {asked: 6, issued: 8}[invoice]


def test_a_correction_says_why_to_those_who_pay_more(seven, emails_to):
    invoice = seven.issued()
    six = dict.fromkeys(seven.schools[:6], 2)
    draft = correct(invoice, parts=six, reason="School 107 withdrew", by=seven.organiser)

    actions.ask(draft, by=seven.organiser)

    email = emails_to(seven.heads[1])[-1]
    assert email.text.index("Reason for the correction: School 107 withdrew") < email.text.index("School 102’s")
    assert "School 102’s share changes by £29.76 plus £5.95 VAT" in email.text
    assert "Total:" not in email.text
    assert emails_to(seven.heads[6])[-1].subject.startswith("Recharges issued")


def test_a_school_that_pays_less_after_a_correction_reads_what_is_left(seven, emails_to):
    invoice = seven.issued(vat_pence=0)
    record(invoice.recharges.get(debtor_school=seven.schools[2]), pence=5_000, reference="J1", by=seven.heads[2])
    half = correct(invoice, totals=(62_500, 0), parts=seven.parts, reason="Half the course", by=seven.organiser)

    seven.issued(half)

    email = emails_to(seven.heads[1])[-1]
    assert email.subject == "Corrected: IOSH Managing Safely"
    second, third = (f"for recharge {of(invoice, school).reference}" for school in seven.schools[1:3])
    assert f"Pay £89.29 to School 101 {second}. The total owed is £89.29 less than before." in email.text
    payee, part_paid = (emails_to(seven.heads[number])[-1].text for number in (0, 2))
    assert f"School 102 pays you £89.29 {second}. The total owed is £89.29 less than before." in payee
    assert f"Pay £39.29 to School 101 {third}. The total owed is £89.28 less than before." in part_paid


def test_a_correction_that_lowers_two_recharges_is_not_said_to_come_off_one(seven, emails_to):
    invoice, said = seven.issued(net_pence=70_000, vat_pence=0), {"parts": seven.parts, "reason": "New price"}
    more = seven.issued(correct(invoice, totals=(84_000, 0), **said, by=seven.organiser))
    record(of(invoice, seven.schools[2]), pence=5_000, reference="J1", by=seven.heads[2])

    seven.issued(correct(invoice, totals=(7_000, 0), **said, by=seven.organiser))

    left = f"Pay £10.00 to School 101 for recharge {of(more, seven.schools[1]).reference}."  # which was for £20.00
    assert f"{left} The total owed is £110.00 less than before." in emails_to(seven.heads[1])[-1].text
    first = f"for recharge {of(invoice, seven.schools[1]).reference}."
    assert f"You have nothing left to pay School 101 {first}" in emails_to(seven.heads[1])[-1].text
    assert f"School 102 has nothing left to pay you {first}" in emails_to(seven.heads[0])[-1].text
    part_paid = emails_to(seven.heads[2])[-1].text
    both = " and ".join(of(each, seven.schools[2]).reference for each in (invoice, more))
    assert f"You have nothing left to pay School 101 for recharges {both}." in part_paid
    assert "School 101 pays you £40.00 back by journal." in part_paid


def test_a_school_that_a_correction_leaves_out_reads_that_its_journal_is_not_due(seven, emails_to):
    invoice, others = seven.issued(net_pence=70_000, vat_pence=0), dict.fromkeys(seven.schools[:6], 2)

    seven.issued(correct(invoice, totals=(60_000, 0), parts=others, reason="It withdrew", by=seven.organiser))

    recharge = f"for recharge {of(invoice, seven.schools[6]).reference}."
    assert f"You have nothing left to pay School 101 {recharge}" in emails_to(seven.heads[6])[-1].text
    assert f"School 107 has nothing left to pay you {recharge}" in emails_to(seven.heads[0])[-1].text


def test_a_correction_does_not_fetch_the_payee_again_for_each_school(seven):
    half = correct(seven.issued(vat_pence=0), totals=(62_500, 0), parts=seven.parts, reason="Half", by=seven.organiser)
    seven.agreed(half)

    with CaptureQueriesContext(connection) as queries:
        actions.issue(half, by=seven.organiser)

    assert not [each for each in queries if f'WHERE "clusters_school"."id" = {seven.schools[0].pk} ' in each["sql"]]


def test_a_cancelled_correction_is_not_taken_for_the_whole_share(seven, emails_to):
    invoice = seven.issued(net_pence=70_000, vat_pence=0)
    more = seven.issued(correct(invoice, totals=(84_000, 0), parts=seven.parts, reason="Lunch", by=seven.organiser))

    actions.cancel(more, reason="No lunch", by=seven.organiser)

    text = emails_to(seven.heads[1])[-1].text
    assert "School 102’s share had changed by £20.00" in text
    assert "School 102 has nothing extra to pay or collect because of this." in text  # it still owes £100.00


def test_a_rise_that_is_set_against_a_refund_needs_an_invoice(seven, emails_to):
    academy = seven.schools[6]
    academy.type = "Academy converter"
    academy.save()
    invoice = seven.issued(net_pence=70_000, vat_pence=14_000)
    seven.pay(of(invoice, academy))

    for totals in ((35_000, 7_000), (42_000, 8_400)):
        seven.issued(correct(invoice, totals=totals, parts=seven.parts, reason="New price", by=seven.organiser))

    assert "£12.00 less than before. Send School 107 an invoice for £12.00." in emails_to(seven.heads[0])[-1].text
    assert "School 101 pays you £48.00" in emails_to(seven.heads[6])[-1].text
    assert "It’s already been deducted, so nobody pays it separately." in emails_to(seven.heads[6])[-1].text


def test_an_academy_that_a_correction_leaves_out_gets_a_credit_note(seven, emails_to):
    academy, others = seven.schools[6], dict.fromkeys(seven.schools[:6], 2)
    academy.type = "Academy converter"
    academy.save()
    invoice = seven.issued(net_pence=70_000, vat_pence=14_000)

    seven.issued(correct(invoice, totals=(60_000, 12_000), parts=others, reason="It withdrew", by=seven.organiser))

    assert "Send School 107 a credit note for £120.00. It’s already been" in emails_to(seven.heads[0])[-1].text
    assert "School 101 sends you a credit note for £120.00. It’s already been" in emails_to(seven.heads[6])[-1].text


@pytest.mark.parametrize(("kind", "amount"), [("Community school", "£10.00"), ("Academy", "£10.00 plus £2.00 VAT")])
def test_a_monthly_recharge_shows_vat_only_to_a_school_that_pays_it(seven, emails_to, kind, amount):
    (a, b), head = seven.schools[:2], seven.heads[1]
    b.type = kind
    b.save()
    pence = {"net_pence": 1000, "vat_pence": 200}
    invoice = seven.invoice(split="exact", items=[{"text": "Minibus", **pence}], **pence)
    lines = {"parts": {b: (1000, 200)}, "payers": {a: (1000, 200)}}

    actions.issue_agreed(invoice, **lines, agreed_by={b: head}, by=seven.organiser)
    assert {f"{b}’s share: {amount}", f"Total: {amount}"} <= set(emails_to(head)[-1].text.splitlines())
    more = correct(invoice, totals=(2000, 400), parts={b: (2000, 400)}, reason="Two days", by=seven.organiser)
    seven.agreed(more)
    asked = emails_to(head)[-1]
    actions.issue(more, by=seven.organiser)
    for email in (asked, emails_to(head)[-1]):
        assert {f"{b}’s share changes by {amount}", f"Change to the total: {amount}"} <= set(email.text.splitlines())
    actions.cancel(more, reason="One day", by=seven.organiser)
    actions.cancel(invoice, reason="Not used", by=seven.organiser)
    assert {f"{b}’s share was: {amount}", f"Total: {amount}"} <= set(emails_to(head)[-1].text.splitlines())


def test_answers_to_automatic_recharges_do_not_go_to_someone_who_may_have_left(seven, emails_to):
    a, b = seven.schools[:2]
    gone = factories.person("gone@101.example")
    factories.post(gone, a, Job.SBM, ends_on="2026-11-01")
    invoice = seven.invoice(split="exact", net_pence=1000, vat_pence=0)
    actions.issue_agreed(invoice, parts={b: (1000, 0)}, payers={a: (1000, 0)}, agreed_by={b: seven.heads[1]}, by=gone)
    assert emails_to(seven.heads[1])[-1].reply_to == ""


@pytest.mark.parametrize(
    ("split", "source", "said"),
    [
        ("pupils", "pupils on roll in the school register", "By pupils on roll in the school register"),
        ("use", "hours, days or miles used", "By hours, days or miles used"),
        ("exact", "what both schools agreed", "By exact amounts. What both schools agreed"),
        ("places", "", "By places booked"),
    ],
)
def test_how_it_is_split_is_said_once(split, source, said):
    assert SharedInvoice(split=split, weights_source=source).how_it_is_split == said


def test_an_equal_share_says_how_many_there_are(seven, emails_to):
    invoice = seven.drafted(split="equal", parts=dict.fromkeys(seven.schools, 1))

    actions.ask(invoice, answer_by=date(2099, 1, 1), by=seven.organiser)

    assert "That’s 1 of 7 equal shares" in emails_to(seven.heads[1])[-1].text


def test_a_correction_says_so_if_a_share_stays_the_same(seven, emails_to):
    a, b, c = seven.schools[:3]
    invoice = seven.issued(parts={a: 1, b: 1, c: 3})
    moved = correct(invoice, totals=(125_000, 25_000), parts={a: 1, b: 3, c: 1}, reason="Swapped", by=seven.organiser)
    seven.agreed(moved)

    actions.issue(moved, by=seven.organiser)

    assert f"{a}’s share stays the same" in emails_to(seven.heads[0])[-1].text.splitlines()
