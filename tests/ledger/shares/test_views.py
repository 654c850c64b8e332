"""The pages about one school's share: agreeing it, why it is so much, and what no answer means."""

import re

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import HistoryLine, Membership, School
from clusters.permissions.table import Job
from ledger import actions
from ledger.corrections.actions import correct
from ledger.models import Agreement
from ledger.shares.actions import query, set_silence_limit
from tests import factories
from tests.ledger.pages import let_the_day_pass, page, share_of
from tests.pages import follow, hidden, press, press_after, queries, text, words


def test_a_head_teacher_agrees_the_share_of_their_school(seven, sign_in):
    share, client = share_of(seven.asked(), seven.schools[1]), sign_in(seven.heads[1])

    opened = words(client.get(page("agree", share)))
    response = client.post(page("agree", share), {"answer": "agree", "version": 1}, follow=True)

    assert "Cost to your budget £178.58 (£35.72 VAT reclaimed)" in opened
    assert "If it goes ahead: Pay £178.58 to School 101 by journal." in opened
    assert response.redirect_chain == [(share.invoice.get_absolute_url(), 302)]
    assert "School 102 has agreed its share." in words(response)
    assert share_of(share.invoice, seven.schools[1]).agreement.is_agreed


def test_a_school_that_is_asked_can_see_why_it_is_that_much(seven, sign_in):
    invoice, client = seven.asked(), sign_in(seven.heads[1])

    why = re.search(r'href="([^"]+)">Why £', text(client.get(invoice.get_absolute_url())))[1]

    assert why == page("why", share_of(invoice, seven.schools[1]))


def test_a_question_reaches_those_who_manage_the_shared_invoice_and_is_answered(seven, sign_in, emails_to):
    share, client = share_of(seven.asked(), seven.schools[1]), sign_in(seven.heads[1])

    ask = re.search(r'href="([^"]+)">Ask about it', text(client.get(share.invoice.get_absolute_url())))[1]
    assert re.search(r'value="query"[^>]* checked', text(client.get(ask)))
    asks = {"answer": "query", "version": 1}
    refused = client.post(ask, asks | {"reason": ""})
    sent = client.post(page("agree", share), asks | {"reason": "Only one of us came"}, follow=True)

    assert "Enter your question, so that it can be answered" in words(refused)
    assert "(optional)" not in words(refused)
    assert f"{seven.organiser} will hear of your question by the next school day." in words(sent)
    assert "Send the answer" not in words(sent)
    manager = sign_in(seven.organiser)
    shown = words(manager.get(share.invoice.get_absolute_url()))
    assert shown.index("Only one of us came") < shown.index("Who pays what")
    answered = manager.post(page("reply", share.invoice), {"share": share.pk, "reply": "Two were booked"}, follow=True)
    assert "asked the school to agree again" in words(answered)
    assert emails_to(seven.heads[1])[-1].subject == "Your question about “IOSH Managing Safely” has been answered"
    assert "Two were booked" in words(client.get(share.invoice.get_absolute_url()))


def test_an_organiser_is_not_asked_to_answer_their_own_question_but_still_can(seven, sign_in):
    factories.post(seven.heads[1], seven.cluster)
    invoice, client = seven.asked(), sign_in(seven.heads[1])
    query(share_of(invoice, seven.schools[1]), reason="Why two?", by=seven.heads[1])

    shown = client.get(invoice.get_absolute_url())

    assert "Your answer to" not in words(shown)
    assert "Your answer to" in words(sign_in(seven.organiser).get(invoice.get_absolute_url()))
    press(client, follow(client, shown, "add it yourself"), reply="Two were booked")
    assert share_of(invoice, seven.schools[1]).answer.reply == "Two were booked"


def test_a_late_question_is_sent_straight_away(seven, sign_in):
    share, client = share_of(seven.asked(), seven.schools[1]), sign_in(seven.heads[1])
    let_the_day_pass()

    sent = client.post(page("agree", share), {"answer": "query", "version": 1, "reason": "Why?"}, follow=True)

    assert f"Your question has been sent to {seven.organiser}" in words(sent)


def test_nobody_agrees_to_an_amount_that_they_have_not_seen(seven, sign_in):
    invoice, client = seven.asked(), sign_in(seven.heads[1])
    button = re.search(r'action="([^"]+agree/)"', text(opened := client.get(invoice.get_absolute_url())))[1]
    agree = hidden(opened) | {"answer": "agree"}
    actions.redraft(invoice, parts=dict.fromkeys(seven.schools[:2], 1), payers=seven.payers, by=seven.organiser)

    refused = client.post(button, agree)

    assert "This was changed since you opened the page." in words(refused)
    assert "Cost to your budget £625.00" in words(refused)
    assert not Agreement.objects.filter(share__school=seven.schools[1]).exists()
    assert "has agreed its share" in words(client.post(button, hidden(refused) | {"answer": "agree"}, follow=True))


def test_nobody_replaces_a_colleagues_question_that_they_have_not_read(seven, sign_in):
    share, client = share_of(seven.asked(), seven.schools[1]), sign_in(seven.heads[1])
    agree = hidden(client.get(share.invoice.get_absolute_url())) | {"answer": "agree"}
    colleague = factories.person()
    factories.post(colleague, seven.schools[1], Job.SBM)
    query(share, reason="We only sent one", by=colleague)

    refused = client.post(page("agree", share), agree)

    assert "This was changed since you opened the page." in words(refused)
    assert "Question: We only sent one" in words(refused)
    assert Agreement.objects.get(share=share).is_question
    client.post(page("agree", share), hidden(refused) | {"answer": "agree"})
    assert Agreement.objects.get(share=share).is_agreed


def test_a_question_that_comes_too_late_is_shown_to_whoever_typed_it(seven, sign_in):
    share = share_of(seven.issued(), seven.schools[1])

    late = words(sign_in(seven.heads[1]).post(page("agree", share), {"answer": "query", "reason": "Why two places?"}))

    assert late.index("What you sent wasn’t saved. The recharges are issued") < late.index("Cost to your budget")
    assert "Your question Why two places?" in late


def test_a_share_that_cannot_be_answered_says_why(seven, sign_in):
    text = words(sign_in(seven.heads[1]).get(page("agree", share_of(seven.issued(), seven.schools[1]))))

    assert "The recharges are issued, so the answer can’t be changed any more." in text
    assert "Save the answer" not in text


# --- why ----------------------------------------------------------------------------------------------


def test_why_shows_the_working_down_to_the_odd_penny(seven, sign_in):
    text = words(sign_in(seven.heads[1]).get(page("why", share_of(seven.asked(), seven.schools[1]))))

    assert "Why is this £178.58?" in text
    assert "Whole invoice £1,250.00 plus £250.00 VAT" in text
    assert "2 of 14" in text
    assert "Exact share £178.57 and 1/7 of a penny £35.71 and 3/7 of a penny" in text
    assert "Odd penny £0.01 £0.01" in text
    assert "1 penny of the amount without VAT and 3 pennies of the VAT" in text
    assert "this is number 1 of the group" in text


def exact(seven):
    return seven.drafted(split="exact", parts={seven.schools[0]: (25_000, 25_000), seven.schools[1]: (100_000, 0)})


def credited(seven):
    return actions.cancel(seven.issued(), reason="Billed twice", by=seven.organiser)


def helped_by_a_fund(seven):
    return seven.drafted(net_pence=100_000, vat_pence=0, from_fund=seven.fund(), subsidy_net_pence=30_000)


def corrected(seven):
    return correct(seven.issued(), totals=(130_000, 26_000), parts=seven.parts, reason="More", by=seven.organiser)


@pytest.mark.parametrize(
    ("made", "sentences"),
    [
        (lambda seven: seven.drafted(net_pence=70_000, vat_pence=0), ["Every share comes out in whole pence"]),
        (exact, ["The amounts were entered as the schools agreed them: £1,000.00."]),
        (helped_by_a_fund, ["without what Training fund pays £700.00", "Every share comes out in whole pence"]),
        (corrected, ["All differences together come to £60.00."]),
        (credited, ["Why is this −£178.58?", "This credits number 1", "Odd penny £0.01 £0.01"]),
    ],
    ids=["whole pence", "exact", "helped by a fund", "corrected", "credited"],
)
def test_why_of_other_shares(seven, sign_in, made, sentences):
    text = words(sign_in(seven.heads[1]).get(page("why", share_of(made(seven), seven.schools[1]))))

    assert [sentence for sentence in sentences if sentence not in text] == []


@pytest.mark.parametrize("schools", [1, 5])
def test_queries_of_a_share(seven, sign_in, schools):
    Membership.objects.update(accepted_at=timezone.now())  # so that silence can count
    School.objects.update(silence_limit_pence=1_000_000)
    invoice = seven.asked(parts=dict.fromkeys(seven.schools[1 : schools + 1], 2))
    share, client = share_of(invoice, seven.schools[1]), sign_in(seven.heads[1])

    assert [queries(client, page(name, share)) for name in ("why", "agree")] == [4, 8]


# --- no answer ----------------------------------------------------------------------------------------


def test_pages_and_emails_say_whose_silence_counts_and_who_must_answer(seven, sign_in, emails_to):
    seven.cluster.memberships.filter(school=seven.schools[1]).update(accepted_at=timezone.now())
    set_silence_limit(seven.schools[1], 100_000, by=seven.heads[1])
    invoice = seven.asked(parts=dict.fromkeys(seven.schools[1:3], 1))
    client = sign_in(seven.heads[1])

    before = words(client.get(invoice.get_absolute_url()))
    let_the_day_pass()
    after = words(client.get(invoice.get_absolute_url()))

    assert "If you don’t reply, that counts as agreement, up to a total of £1,000.00 in 12 months." in before
    assert after.count("No reply, which counts as agreement") == 1
    assert "that counts as agreement, up to a total of £1,000.00 in 12 months" in emails_to(seven.heads[1])[-1].text
    assert "until School 103 has agreed" in emails_to(seven.heads[2])[-1].text
    assert School.objects.get(silence_limit_pence=100_000) == seven.schools[1]


def test_a_head_teacher_sets_the_limit_of_their_school(seven, sign_in):
    school, client = seven.schools[1], sign_in(seven.heads[1])
    silence = page("silence", school)

    assert 'value="500.00"' in client.get(silence).content.decode()
    assert 'value="a lot"' in client.post(silence, {"limit": "a lot"}).content.decode()
    saved = client.post(silence, {"limit": "120"}, follow=True)
    client.post(silence, {"limit": "120"})

    assert "that counts as agreement, up to a total of £120.00 in 12 months" in words(saved)
    school.refresh_from_db()
    assert school.silence_limit_pence == 12_000
    assert HistoryLine.objects.filter(school=school, text__contains="£120.00").count() == 1


@pytest.mark.parametrize("memberships", [1, 5])
def test_queries_of_the_limit(seven, sign_in, memberships):
    for _ in range(memberships - 1):
        factories.cluster(None, seven.schools[1])

    assert queries(sign_in(seven.heads[1]), page("silence", seven.schools[1])) == 3


def test_a_page_left_open_doesnt_switch_agreeing_by_silence_back_on(cast, sign_in):
    url = reverse("ledger:silence", args=[cast.moss_bank.pk])

    press_after(sign_in(cast.sbm), sign_in(cast.member), url, {"limit": "0"})

    cast.moss_bank.refresh_from_db()
    assert cast.moss_bank.silence_limit_pence == 0


def test_two_people_who_type_the_same_limit_are_not_asked_which_to_keep(cast, sign_in):
    url = reverse("ledger:silence", args=[cast.moss_bank.pk])

    page = press_after(sign_in(cast.sbm), sign_in(cast.member), url, {"limit": "1000"}, limit="1,000")

    assert "The limit is saved" in words(page)


def test_the_school_that_paid_the_supplier_is_not_told_that_its_share_is_nothing(seven, sign_in):
    share = share_of(seven.asked(), seven.schools[0])

    opened = words(sign_in(seven.heads[0]).get(page("agree", share)))

    assert "doesn’t need to agree its share" in opened
    assert "share is £0.00" not in opened


def test_a_question_about_another_invoice_is_neither_shown_nor_answered(seven, sign_in):
    invoice, share = seven.asked(), share_of(seven.asked(title="Choir bus"), seven.schools[1])
    query(share, reason="Why two?", by=seven.heads[1])
    client = sign_in(seven.organiser)

    opened = client.get(page("reply", invoice), {"share": share.pk})
    press(client, opened, reply="Two were booked")

    assert "Why two?" not in words(opened)
    assert not Agreement.objects.get(share=share).reply
