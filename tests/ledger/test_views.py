"""The pages of shared invoices, as people meet them in a browser without JavaScript."""

import io
import re
from datetime import date

import openpyxl
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils import timezone

from clusters.models import Grant
from clusters.permissions.table import Job
from ledger import actions
from ledger.corrections.actions import correct
from ledger.models import SharedInvoice
from ledger.shares.actions import agree, query
from ledger.vat import cost_of
from outbox.models import Email
from tests import factories
from tests.documents.files import PDF
from tests.ledger.pages import let_the_day_pass, page, share_of
from tests.pages import day_in, hidden, press, queries, text, words


@pytest.fixture
def typed(seven):
    """What people type: the course of two places for each of seven schools."""
    data = {"title": "IOSH Managing Safely", "net": "1,250.00", "vat": "250", "payer": "school_101"}
    data |= {"invoiced_on_day": "14", "invoiced_on_month": "1", "invoiced_on_year": "2027", "split": "places"}
    for school in seven.schools:
        data |= {f"takes_school_{school.urn}": "on", f"figure_school_{school.urn}": "2"}
    return data


# --- adding a shared invoice --------------------------------------------------------------------------


def look_of(response):
    """What the page says each school pays."""
    return words(response).partition("Who pays what")[2]


def test_each_share_is_shown_to_the_penny_before_anyone_is_told(seven, sign_in, typed):
    client = sign_in(seven.organiser)
    seven.heads[3].posts.update(ends_on="2026-01-01")

    looked = look_of(client.post(page("draft", seven.cluster), typed))

    assert "School 101 Your school £178.57" in looked
    assert f"School 102 {seven.heads[1]} £178.58" in looked
    assert "School 104 Hasn’t signed up yet £178.57" in looked
    assert "Total £1,250.00" in looked
    assert "Ask 6 schools to agree" in looked
    assert "£1,250.00 7 schools" in looked
    without_places = typed | {"figure_school_106": "0", "figure_school_107": "0"}
    assert "£1,250.00 5 schools" in look_of(client.post(page("draft", seven.cluster), without_places))
    assert not SharedInvoice.objects.exists()


def test_in_a_large_group_all_ticks_are_taken_away_at_once(seven, sign_in, typed):
    for _ in range(4):
        factories.membership(seven.cluster, factories.school())
    client = sign_in(seven.organiser)
    assert "untick all 11" in words(client.get(page("draft", seven.cluster)))

    shown = client.post(page("draft", seven.cluster), typed | {"step": "none"})

    assert not any(row.takes_part.value() for row in shown.context["form"].rows)
    assert "to put right" not in words(shown)


@pytest.mark.parametrize(("urn", "said"), [(101, "No other school has to agree"), (104, "Nobody was told")])
def test_it_says_so_if_nobody_is_asked(seven, sign_in, typed, urn, said):
    client, url = sign_in(seven.organiser), page("draft", seven.cluster)
    seven.heads[3].posts.update(ends_on="2026-01-01")
    only_one = {f"figure_school_{school.urn}": "0" for school in seven.schools if school.urn != urn}

    saved = client.post(url, hidden(client.get(url)) | typed | only_one | {"step": "save"}, follow=True)

    assert said in words(saved)


def test_one_press_saves_it_and_asks_the_schools_and_a_second_does_nothing(seven, sign_in, typed):
    client = sign_in(seven.organiser)
    shown = hidden(client.get(page("draft", seven.cluster))) | typed | {"step": "save"}

    saved = [client.post(page("draft", seven.cluster), shown, follow=True) for _ in range(2)]

    invoice = SharedInvoice.objects.get()
    assert [response.redirect_chain for response in saved] == [[(invoice.get_absolute_url(), 302)]] * 2
    assert invoice.is_asked
    assert [share.gross_pence for share in invoice.shares.by_member()][:3] == [21428, 21430, 21429]
    assert Email.objects.count() == 6


def test_a_cancelled_one_is_added_again_from_what_was_entered(seven, sign_in):
    invoice, client = seven.issued(title="Fire doors"), sign_in(seven.organiser)
    credit = actions.cancel(invoice, reason="Wrong amount", by=seven.organiser)

    (url,) = re.findall(r'href="([^"]*again=\d+)"', text(client.get(credit.get_absolute_url())))
    again = text(client.get(url))

    assert [f'value="{entered}"' in again for entered in ("Fire doors", "1250.00", "250.00")] == [True] * 3
    assert again.count('value="2"') == 7
    assert "Fire doors" not in text(client.get(url + "0"))


def test_a_draft_tells_nobody_and_keeps_the_suppliers_invoice(seven, sign_in, typed):
    client, pdf = sign_in(seven.organiser), SimpleUploadedFile("SF-88.pdf", PDF, "application/pdf")

    client.post(page("draft", seven.cluster) + "?draft", typed | {"step": "save", "file": pdf})

    invoice = SharedInvoice.objects.get()
    assert not invoice.is_asked
    assert not Email.objects.exists()
    file = invoice.files.get().get_absolute_url()
    assert file in text(client.get(invoice.get_absolute_url()))
    assert client.get(file).status_code == 200


@pytest.mark.parametrize("step", ["edit", "look"])  # after Back, and without JavaScript
def test_an_invoice_added_meanwhile_makes_people_check_the_odd_pennies_again(seven, sign_in, typed, step):
    client, draft = sign_in(seven.organiser), page("draft", seven.cluster)
    shown = hidden(client.get(draft)) | typed
    seven.drafted()

    refused = press(client, client.post(draft, shown | {"step": step}), "save")

    assert "Another shared invoice has just been added to this group" in words(refused)
    assert SharedInvoice.objects.count() == 1
    press(client, refused, "save")
    added = SharedInvoice.objects.get(number=2)
    saved = {share.school: cost_of(share) for share in added.shares.all()}
    assert {school: cost for school, _, cost in refused.context["preview"].lines} == saved


def test_whatever_is_refused_keeps_all_that_was_typed(seven, sign_in, typed):
    client, draft = sign_in(seven.organiser), page("draft", seven.cluster)

    looked = client.post(draft, {**typed, "title": "Heads & deputies"})
    refused = client.post(draft, {**typed, "split": "exact", "step": "save"})

    assert 'value="Heads &amp; deputies"' in text(looked)
    assert "Total places: 14." in text(looked)
    assert "Error: " not in text(looked)
    assert "£14.00 of £1,250.00 so far: £1,236.00 still to share out." in text(refused)
    assert text(looked).count('value="2"') == text(refused).count('value="2"') == 7


def test_the_button_still_says_whom_it_asks_after_a_refusal(seven, sign_in, typed):
    college = factories.partner("Ashworth College")
    factories.membership(seven.cluster, college)
    partner = {f"takes_organisation_{college.pk}": "on", f"figure_organisation_{college.pk}": "2", "step": "save"}

    refused = sign_in(seven.organiser).post(page("draft", seven.cluster), typed | partner)

    assert "Ashworth College can’t agree costs here yet" in words(refused)
    assert "Ask 7 members to agree" in look_of(refused)


def test_the_form_opens_with_ones_own_school_as_the_payer(seven, sign_in):
    assert '<option value="school_103" selected>' in text(sign_in(seven.heads[2]).get(page("draft", seven.cluster)))


def test_a_group_without_schools_says_so(db, sign_in):
    organiser, cluster = factories.person(), factories.cluster()
    factories.post(organiser, cluster)

    assert "No schools in this group yet" in words(sign_in(organiser).get(page("draft", cluster)))


@pytest.mark.parametrize(("field", "name"), [("invoiced_on", "invoice date"), ("delivered_on", "delivery date")])
def test_a_date_in_the_wrong_year_is_pointed_out(seven, sign_in, typed, field, name):
    response = sign_in(seven.organiser).post(page("draft", seven.cluster), typed | day_in(field, date(2016, 1, 5)))

    assert f"The {name} is 5 January 2016. Is the year right?" in words(response)


def test_an_invoice_that_is_there_already_is_named_to_those_who_may_see_it(seven, sign_in, typed, cast):
    invoice = {"supplier": "Safety First", "invoice_reference": "SF-88"}
    seven.drafted(title="Ladders", **invoice)
    actions.withdraw(seven.drafted(title="Paint", **invoice), by=seven.organiser)
    typed |= {"invoice_reference": "sf 88"}
    typed |= {f"takes_school_{cast.far_away.urn}": "on", f"figure_school_{cast.far_away.urn}": "2"}
    organiser, outsider = sign_in(seven.organiser), sign_in(cast.outsider)
    theirs = typed | {"payer": f"school_{cast.far_away.urn}", "supplier": "Safety First"}

    same = words(organiser.post(page("draft", seven.cluster), typed | {"supplier": "SAFETY-FIRST"}))
    others = [
        words(organiser.post(page("draft", seven.cluster), typed | {"supplier": "Another"})),
        words(outsider.post(page("draft", cast.foreign_cluster), theirs)),
    ]

    assert "This invoice may have been added already:" in same
    assert "It may have been added already" in same  # beside the button, which is all that a phone shows
    assert "Ladders" in same
    assert "Paint" not in same
    for said in others:
        assert "Total £1,250.00" in said
        assert "may have been added already" not in said


@pytest.mark.parametrize("schools", [1, 5])
def test_queries_of_adding(seven, sign_in, typed, schools, django_assert_max_num_queries):
    for _ in range(schools):
        school = factories.school()
        factories.membership(seven.cluster, school)
        factories.post(factories.person(), school)
    client = sign_in(seven.organiser)

    assert queries(client, page("draft", seven.cluster)) == 9
    with django_assert_max_num_queries(19):  # 4 of them savepoints, because the test is a transaction
        client.post(page("draft", seven.cluster), typed)


# --- changing it --------------------------------------------------------------------------------------


def test_a_change_says_who_is_asked_again(seven, sign_in, typed):
    invoice, client = seven.asked(), sign_in(seven.organiser)
    agree(share_of(invoice, seven.schools[1]), by=seven.heads[1])
    shown = hidden(client.get(page("change", invoice))) | typed

    more = look_of(client.post(page("change", invoice), shown | {"net": "1,400"}))
    less = client.post(page("change", invoice), shown | {"net": "700", "vat": "0"})
    client.post(page("change", invoice), shown | {"net": "700", "vat": "0", "step": "save"})

    assert "Ask 6 schools again" in more
    assert "Save the change" in look_of(less)
    assert share_of(invoice, seven.schools[1]).answer.is_agreed


def test_a_fee_is_changed_without_naming_who_paid_a_supplier(seven, sign_in, typed):
    fee, client = seven.drafted(into_fund=seven.fund()), sign_in(seven.organiser)
    opened = client.get(page("change", fee))

    client.post(page("change", fee), hidden(opened) | typed | {"net": "700", "vat": "0", "step": "save"})

    assert "paid the supplier" not in words(opened)
    fee.refresh_from_db()
    assert (fee.net_pence, fee.paid_lines.count()) == (70_000, 0)


def test_what_someone_else_changed_meanwhile_is_shown(seven, sign_in, typed):
    invoice, client = seven.drafted(), sign_in(seven.organiser)
    opened, theirs = client.get(page("change", invoice)), SharedInvoice.objects.get()
    theirs.supplier = "Someone else Ltd"
    actions.redraft(theirs, parts=seven.parts, payers=seven.payers, by=seven.heads[0])

    said = words(
        client.post(page("change", invoice), hidden(opened) | typed | {"supplier": "Ours Ltd", "step": "save"})
    )

    assert "Someone else changed this while you had it open" in said
    assert "Someone else Ltd" in said


def test_a_change_to_a_draft_is_not_saved_unread_once_the_schools_have_been_asked(seven, sign_in, typed):
    invoice, client = seven.drafted(), sign_in(seven.organiser)
    more = typed | {"net": "1,400", "step": "save"}
    opened = client.get(page("change", invoice))
    actions.ask(invoice, by=seven.organiser)

    stopped = client.post(page("change", invoice), hidden(opened) | more)

    assert SharedInvoice.objects.get().net_pence == 125_000
    assert "The schools have been asked, or the invoice changed, since you opened this" in words(stopped)
    assert 'value="1,400"' in text(stopped)
    client.post(page("change", invoice), hidden(stopped) | more)
    assert SharedInvoice.objects.get().net_pence == 140_000


# --- one shared invoice -------------------------------------------------------------------------------


def test_member_schools_see_each_others_shares_and_questions(seven, sign_in):
    invoice = seven.asked()
    query(share_of(invoice, seven.schools[2]), reason="We are short of money", by=seven.heads[2])

    said = words(sign_in(seven.heads[1]).get(invoice.get_absolute_url()))

    assert "School 102’s share is £178.58" in said
    assert "We are short of money" in said
    assert "The whole invoice, without VAT £1,250.00" in said


def test_those_who_manage_it_see_every_share_and_what_to_do_next_and_auditors_only_read(seven, sign_in):
    invoice, auditor = seven.asked(), factories.person()
    Grant.objects.create(group=seven.cluster, what="accounts", to_person=auditor, granted_by=seven.organiser)

    managed, read = (words(sign_in(who).get(invoice.get_absolute_url())) for who in (seven.organiser, auditor))

    for said in (managed, read):
        assert "School 107" in said
        assert said.count("No reply yet") == 6
    assert "Withdraw the invoice" in managed
    assert "Remind 6 schools" in managed
    assert "Ask the schools to agree" not in managed
    assert "Withdraw the invoice" not in read
    assert "Remind" not in read
    assert "Agree or ask a question" not in read


def test_one_press_reminds_the_schools_and_says_so(seven, sign_in):
    invoice = seven.asked()
    client = sign_in(seven.organiser)

    assert "We’re reminding 6 people now." in text(client.post(page("remind", invoice), follow=True))

    actions.withdraw(invoice, by=seven.organiser)
    assert "This was withdrawn." in text(client.post(page("remind", invoice), follow=True))


def test_only_those_who_may_cancel_it_are_offered_to(seven, sign_in):
    invoice = seven.issued()

    payee, payer = (words(sign_in(head).get(invoice.get_absolute_url())) for head in seven.heads[:2])

    assert "Cancel and credit it" in payee
    assert "Cancel and credit it" not in payer


def test_whoever_is_about_to_cancel_it_reads_who_can_correct_it_instead(seven, sign_in):
    invoice, client = seven.issued(), sign_in(seven.heads[0])
    assert "whoever added it or manages the group’s money can correct it" in words(client.get(page("cancel", invoice)))

    actions.cancel(invoice, reason="Twice", by=seven.organiser)

    assert "can correct it" not in words(client.get(page("cancel", invoice)))


def made(seven):
    """{status: a shared invoice of two schools that has it}."""
    two = dict.fromkeys(seven.schools[:2], 1)
    question, paid, cancelled = seven.asked(parts=two), seven.issued(parts=two), seven.issued(parts=two)
    query(share_of(question, seven.schools[1]), reason="Why?", by=seven.heads[1])
    seven.pay(paid.recharges.get())
    return {
        "Draft": seven.drafted(parts=two),
        "Waiting for replies": seven.asked(parts=two),
        "Question": question,
        "Agreed": seven.agreed(parts=two),
        "Issued": seven.issued(parts=two),
        "Paid": paid,
        "Credit": actions.cancel(cancelled, reason="Twice", by=seven.organiser),
        "Cancelled": cancelled,
        "Withdrawn": actions.withdraw(seven.drafted(parts=two), by=seven.organiser),
    }


def test_a_tag_says_how_far_each_has_come(seven, sign_in):
    invoices, client = made(seven), sign_in(seven.organiser)
    accounts = text(client.get(page("accounts", seven.cluster)))

    for status, invoice in invoices.items():
        row = accounts[accounts.rindex(f'{invoice.get_absolute_url()}"') :]
        assert re.search(r'class="state[^"]*">(?:<svg.*?</svg>)?([^<]+)<', row)[1] == status
        assert f"Number {invoice.number} {invoice} {status} " in words(client.get(invoice.get_absolute_url()))


@pytest.mark.parametrize("schools", [1, 5])
def test_queries_of_one(seven, sign_in, schools):
    invoice = seven.issued(parts=dict.fromkeys(seven.schools[1 : schools + 1], 1))

    assert [queries(sign_in(who), invoice.get_absolute_url()) for who in (seven.organiser, seven.heads[1])] == [8, 8]


# --- steps --------------------------------------------------------------------------------------------


def test_asking_says_who_gets_an_email_before_it_is_sent(seven, sign_in):
    invoice, client = seven.drafted(), sign_in(seven.organiser)
    factories.post(factories.person("sbm@102.example", "Business manager, School 102"), seven.schools[1], Job.SBM)
    seven.heads[3].posts.update(ends_on="2026-01-01")

    opened = words(client.get(page("ask", invoice)))
    answer = {"answer_by_day": "1", "answer_by_month": "2", "answer_by_year": "2027"}
    asked = client.post(page("ask", invoice), answer, follow=True)

    assert "6 people get an email" in opened
    assert "Business manager, School 102" in opened
    assert "School 104 hasn’t signed up yet. Please contact them" in opened
    assert "0 of 6, by 1 February 2027" in words(asked)
    assert Email.objects.count() == 6


def test_asking_does_not_count_the_school_of_whoever_asks(seven, sign_in):
    invoice, client = seven.drafted(), sign_in(seven.organiser)
    factories.post(seven.organiser, seven.schools[1], Job.SBM)

    opened = client.get(page("ask", invoice))
    press(client, opened)

    assert Email.objects.count() == 5
    assert "5 people get an email" in words(opened)


def test_schools_are_not_asked_about_shares_that_changed_while_the_page_was_open(seven, sign_in):
    invoice, client = seven.drafted(), sign_in(seven.organiser)
    opened = client.get(page("ask", invoice))
    actions.redraft(invoice, parts=seven.parts | {seven.schools[1]: 9}, payers=seven.payers, by=seven.heads[0])

    stopped = press(client, opened)

    assert not Email.objects.exists()
    assert "Something about this shared invoice has just changed." in words(stopped)
    press(client, stopped)
    assert SharedInvoice.objects.get().is_asked


def test_what_cannot_be_done_yet_says_why_and_offers_no_button(seven, sign_in):
    invoice, client = seven.asked(), sign_in(seven.organiser)

    for response in (client.get(page("issue", invoice)), client.post(page("issue", invoice))):
        assert "Wait for School 102, School 103" in words(response)
        assert "Issue the recharges</button>" not in text(response)
    assert not SharedInvoice.objects.issued().exists()


def test_issuing_names_the_schools_whose_silence_counts_and_tells_whoever_paid_too(seven, sign_in):
    """The first school paid for two others: it gets the same emails as they do."""
    seven.cluster.memberships.update(accepted_at=timezone.now())
    invoice, client = (
        seven.asked(parts=dict.fromkeys(seven.schools[1:3], 1), net_pence=10_000),
        sign_in(seven.organiser),
    )
    let_the_day_pass()

    opened = words(client.get(page("issue", invoice)))
    issued = client.post(page("issue", invoice), {"posting_on_day": ""}, follow=True)
    cancelling = words(client.get(page("cancel", invoice)))

    assert "School 102 and School 103 didn’t answer by" in opened
    trail = words(client.get(page("trail", invoice)))
    for school in seven.schools[1:3]:
        assert f"The portal counted {school}’s share of “{invoice}” as agreed: it didn’t answer by" in trail
    assert "The recharges have been issued." in words(issued)
    emails = Email.objects.filter(subject__startswith="Recharges issued").select_related("recipient")
    told = {str(email.recipient) for email in emails}
    assert told == {str(person) for person in (*seven.heads[:3], seven.organiser)}
    for said in (opened, cancelling):
        assert "3 other people get an email" in said
        assert str(seven.organiser) not in said.partition("Who gets an email")[2]


def test_whoever_cancels_reads_how_much_has_been_paid(seven, sign_in):
    invoice, client = seven.issued(net_pence=700_00, vat_pence=140_00), sign_in(seven.heads[0])
    assert "already been paid" not in words(client.get(page("cancel", invoice)))

    for recharge in invoice.recharges.all()[:2]:
        seven.pay(recharge)

    assert "School 101 has already been paid £200.00 for this." in words(client.get(page("cancel", invoice)))


def test_a_school_that_cannot_cancel_does_not_read_what_others_have_paid(seven, sign_in):
    invoice = seven.issued()
    seven.pay(invoice.recharges.get(debtor_school=seven.schools[2]))

    shown = words(sign_in(seven.heads[1]).get(page("cancel", invoice)))

    assert "Ask the business manager of School 101 to cancel it" in shown
    assert "£" not in shown


def test_withdrawing_and_cancelling_are_confirmed_first(seven, sign_in):
    drafted, issued, client = seven.drafted(), seven.issued(title="First aid"), sign_in(seven.organiser)

    assert "You can’t undo this." in words(client.get(page("withdraw", drafted)))
    assert "Enter a reason for cancelling" in words(client.post(page("cancel", issued), {"reason": ""}))
    client.post(page("withdraw", drafted))
    response = client.post(page("cancel", issued), {"reason": "Billed twice"}, follow=True)

    assert "This cancels and credits number 2 : Billed twice" in words(response)
    drafted.refresh_from_db()
    assert drafted.is_withdrawn


@pytest.mark.parametrize("schools", [1, 5])
def test_queries_of_each_step(seven, sign_in, schools):
    parts, client = dict.fromkeys(seven.schools[1 : schools + 1], 1), sign_in(seven.organiser)
    drafted, agreed, issued = seven.drafted(parts=parts), seven.agreed(parts=parts), seven.issued(parts=parts)

    steps = [("change", drafted), ("ask", drafted), ("withdraw", drafted), ("issue", agreed), ("cancel", issued)]
    assert [queries(client, page(name, invoice)) for name, invoice in steps] == [12, 7, 5, 7, 8]


def test_an_auditor_follows_a_decision_to_its_last_payment_on_one_page_and_in_one_file(seven, sign_in):
    invoice = seven.agreed(decision=factories.decision(seven.cluster, seven.organiser))
    invoice = actions.issue(invoice, by=seven.organiser)
    seven.pay(invoice.recharges.get(debtor_school=seven.schools[1]))
    correct(invoice, parts=dict.fromkeys(seven.schools[:6], 2), reason="One withdrew", by=seven.organiser)
    auditor = factories.person()
    Grant.objects.create(group=seven.cluster, what="accounts", to_person=auditor, granted_by=seven.organiser)
    client = sign_in(auditor)

    said = words(client.get(page("trail", invoice)))
    sheet = openpyxl.load_workbook(io.BytesIO(client.get(page("trail_xlsx", invoice)).content)).active

    steps = ["decided: We share a therapist", "agreed School 102’s share", "issued the recharges"]
    steps += ["confirmed the payment of £178.58", "drafted a correction"]
    assert [said.index(step) for step in steps] == sorted(said.index(step) for step in steps)
    assert "confirmed the payment of £178.58" in str([cell.value for cell in sheet["C"]])


def test_a_posting_date_with_a_mistyped_year_is_refused(seven, sign_in):
    invoice = seven.agreed()
    typed = {"posting_on_day": 1, "posting_on_month": 3, "posting_on_year": 2019}

    refused = sign_in(seven.organiser).post(page("issue", invoice), typed)

    assert "Check the year" in refused.context["form"].errors["posting_on"][0]
    assert not invoice.recharges.exists()


def test_a_school_that_gets_its_money_back_is_not_said_to_pay(seven, sign_in):
    invoice = seven.issued()
    seven.pay(invoice.recharges.get(debtor_school=seven.schools[1]))
    actions.cancel(invoice, reason="Refunded", by=seven.heads[0])

    credit = SharedInvoice.objects.get(cancels=invoice)

    assert "Still to receive" in words(sign_in(seven.heads[1]).get(credit.get_absolute_url()))


def test_a_school_that_has_paid_and_left_does_not_read_that_all_have_paid(seven, sign_in):
    invoice, school = seven.issued(), seven.schools[3]
    seven.pay(invoice.recharges.get(debtor_school=school))
    school.memberships.update(ends_on=timezone.localdate())

    assert "Not all paid yet" in words(sign_in(seven.heads[3]).get(invoice.get_absolute_url()))
