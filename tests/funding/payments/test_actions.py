"""Awards are paid through the ledger, term by term."""

import io
from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone
from pypdf import PdfReader

from clusters.models import Group, School
from funding.models import FundingRequest
from funding.payments import actions
from funding.results.actions import ask_for_review
from ledger import actions as ledger
from ledger.models import Recharge, SharedInvoice
from ledger.payments import actions as payments
from ledger.recharges.document import draw
from meetings.models import Term
from tests.closing import converts
from tests.pages import pages_in, press, send, submit, text, words

at = pages_in("funding")


def test_half_is_paid_now_and_counts_once_the_school_confirms_it(money, cast, emails_to, sign_in):
    request = money.award(money.request(175_001, terms=2), by=cast.organiser)
    assert [each.pence for each in request.instalments.for_listing()] == [175_001, 175_001]

    actions.pay(money.budget, by=cast.organiser)

    owed = Recharge.objects.get()
    assert (owed.payer, owed.payee, owed.payable_pence) == (money.budget.fund, cast.moss_bank, -175_001)
    assert money.budget.fund.balance() == 1_000_000 - 175_001
    assert "SEND money pays you £1,750.01." in emails_to(cast.member)[-1].text
    page = text(sign_in(cast.member).get(owed.invoice.get_absolute_url()))
    assert "SEND money pays £1,750.01 to 1 school." in page
    assert "−£" not in page
    payment = payments.record(owed, reference="J1", by=cast.organiser)
    payments.confirm(payment, by=cast.member)
    assert Recharge.objects.get().is_paid
    with pytest.raises(ValidationError, match="Nothing is due now"):
        actions.pay(money.budget, by=cast.organiser)
    purse = money.budget.purse()
    assert (purse.paid, purse.promised, purse.left) == (175_001, 175_001, 549_998)


@pytest.mark.parametrize(
    ("entered", "today", "due"),
    [
        (("2027-01-04", "2027-02-12"), "2027-03-01", "2027-03-01"),  # only its first half
        (("2027-04-19", "2027-06-25"), "2027-07-05", "2027-09-01"),  # as in Scotland
    ],
)
def test_a_term_is_over_only_if_all_of_it_is(money, cast, time_machine, entered, today, due):
    Term.objects.create(authority=cast.ashworth, first_day=entered[0], last_day=entered[1])
    request = money.request(terms=1)
    time_machine.move_to(f"{today}T09:00Z")

    actions.promise(request, 100_000)

    assert str(request.instalments.get().due_on) == due


def test_what_is_paid_in_the_holidays_is_called_after_the_term_for_which_it_was_due(money, cast, time_machine):
    money.award(money.request(terms=1), by=cast.organiser)
    time_machine.move_to("2027-04-01T09:00Z")

    assert actions.pay(money.budget, by=cast.organiser).title == "SEND money, spring term"


def test_a_project_is_paid_at_once_to_its_first_school(money, cast):
    request = money.request(50_000, kind="project", partners=[cast.brook_lane], terms=3)
    request = money.award(request, by=cast.of_cluster.chair)

    (only,) = request.instalments.all()
    assert (only.school, only.pence, only.due_on) == (cast.moss_bank, 150_000, timezone.localdate())


def test_what_is_left_follows_a_pupil_or_can_be_awarded_again(money, cast, sign_in, emails_to):
    moving, stopping = (money.award(money.request(terms=2), by=cast.organiser) for _ in range(2))
    actions.pay(money.budget, by=cast.organiser)

    actions.move(moving, school=cast.brook_lane, by=cast.of_cluster.chair)
    actions.move(stopping, school=None, by=cast.organiser)

    assert [each.school for each in moving.instalments.for_listing()] == [cast.moss_bank, cast.brook_lane]
    assert [each.pence for each in stopping.instalments.all()] == [100_000]
    assert money.budget.purse().left == 900_000 - 300_000
    ask_for_review(moving)
    assert "Moss Bank was awarded £1,000.00" in emails_to(cast.member)[-1].text
    assert sign_in(cast.member).get(at("review", moving)).context["form"].initial["spent_pence"] == 100_000


def test_what_was_cancelled_can_be_paid_again(money, cast, news_to):
    money.award(money.request(), by=cast.organiser)
    officer, invoice = cast.officer, actions.pay(money.budget, by=cast.organiser)

    ledger.cancel(invoice, reason="The wrong day", by=cast.organiser)

    assert news_to(officer)[-1].endswith("Don’t send any money for it")
    assert (money.budget.purse().paid, money.budget.fund.balance()) == (0, 1_000_000)
    assert actions.pay(money.budget, by=cast.organiser) != invoice
    assert (money.budget.purse().paid, money.budget.fund.balance()) == (100_000, 900_000)


def test_nobody_moves_an_award_to_their_own_school_out_of_the_group_or_once_it_is_paid(money, cast):
    request = money.award(money.request(), by=cast.of_cluster.chair)

    with pytest.raises(ValidationError, match="You work at Brook Lane Primary School, which would get the money"):
        actions.move(request, school=cast.brook_lane, by=cast.organiser)
    with pytest.raises(ValidationError, match=f"{cast.far_away} isn’t in"):
        actions.move(request, school=cast.far_away, by=cast.organiser)
    actions.pay(money.budget, by=cast.organiser)
    with pytest.raises(ValidationError, match="It’s all been paid"):
        actions.move(request, school=cast.ferndale, by=cast.organiser)


def test_an_interest_stops_only_whoever_declared_it_from_moving_an_award(money, cast):
    request, chair = money.award(money.request(), by=cast.organiser), cast.of_cluster.chair
    request.votes.create(person=chair, interest="I know the family", recorded_by=chair)

    with pytest.raises(ValidationError, match="You have an interest"):
        actions.move(request, school=None, by=chair)
    assert actions.move(request, school=None, by=cast.organiser).awarded_pence == 0


def test_an_award_that_was_moved_can_go_back_and_the_school_that_loses_it_is_told(money, cast, sign_in, emails_to):
    request, chair = money.award(money.request(), by=cast.organiser), cast.of_cluster.chair
    actions.move(request, school=cast.brook_lane, by=chair)

    send(sign_in(chair), reverse("funding:move_award", args=[request.pk]), school=cast.moss_bank.pk)

    assert request.instalments.get().school == cast.moss_bank
    assert "now goes from Brook Lane Primary School to Moss Bank" in emails_to(cast.organiser)[-1].text


def test_only_what_was_shown_is_paid(money, cast, sign_in):
    money.award(money.request(), by=cast.organiser)
    client = sign_in(cast.officer)
    opened = client.get(reverse("funding:pay", args=[money.budget.pk]))
    money.award(money.request(500_000), by=cast.organiser)

    again = press(client, opened)

    assert "This has changed since you opened the page" in text(again)
    assert not Recharge.objects.exists()
    assert press(client, again).redirect_chain == [(money.budget.get_absolute_url(), 302)]
    assert Recharge.objects.get().payable_pence == -600_000


def test_nothing_is_due_before_the_budget_begins(money, cast):
    money.budget.first_day = date(2027, 4, 20)
    money.budget.save()

    request = money.award(money.request(), by=cast.organiser)

    assert request.instalments.get().due_on == date(2027, 4, 20)


def test_an_award_that_is_raised_is_still_paid_in_equal_parts(money, cast):
    request = money.award(money.request(terms=3), outcome="part", pence=150_000, by=cast.organiser)
    actions.pay(money.budget, by=cast.organiser)

    actions.promise(request, 300_000)

    assert [each.pence for each in request.instalments.for_listing()] == [50_000, 50_000, 100_000, 100_000]


def test_a_remittance_advice_has_no_minus_sign(money, cast):
    money.award(money.request(), by=cast.organiser)
    actions.pay(money.budget, by=cast.organiser)
    recharge = Recharge.objects.get()

    paper = PdfReader(io.BytesIO(draw(recharge))).pages[0].extract_text()

    assert ("Total £1,000.00" in paper, recharge.how_it_is_paid) == (True, "Bank transfer")


def test_an_award_that_is_decided_again_a_term_later_keeps_its_terms(money, cast, time_machine):
    request = money.award(money.request(terms=3), by=cast.organiser)
    actions.pay(money.budget, by=cast.organiser)
    time_machine.move_to("2027-04-26T09:00Z")

    actions.promise(request, 300_000)

    days = [str(each.due_on) for each in request.instalments.unpaid().for_listing()]
    assert days == ["2027-04-26", "2027-09-01"]


def test_what_was_paid_and_then_cancelled_no_longer_shows_as_paid(money, cast, sign_in):
    money.award(money.request(), by=cast.organiser)
    invoice, client = actions.pay(money.budget, by=cast.organiser), sign_in(cast.member)
    recharge = invoice.recharges.get()
    payments.confirm(payments.record(recharge, reference="J1", by=cast.organiser), by=cast.member)

    credit = ledger.cancel(invoice, reason="Too soon", by=cast.member)

    assert "To pay back" in words(client.get(invoice.get_absolute_url()))
    payments.record(credit.recharges.get(), reference="J2", by=cast.member)
    assert "Paid, then cancelled Why £1,000.00" in words(client.get(invoice.get_absolute_url()))
    assert "Paid, then cancelled" in words(client.get(recharge.get_absolute_url()))
    assert client.get(invoice.get_absolute_url()).text.count('class="is-done"') == 2  # added and issued


def test_a_payment_that_is_cancelled_asks_the_school_for_nothing(money, cast, sign_in):
    money.award(money.request(), by=cast.organiser)
    credit = ledger.cancel(actions.pay(money.budget, by=cast.organiser), reason="Too soon", by=cast.organiser)

    paper = PdfReader(io.BytesIO(draw(credit.recharges.get()))).pages[0].extract_text()

    assert "Cancelled remittance advice" in paper
    shown = sign_in(cast.member).get(credit.recharges.get().get_absolute_url())
    assert "Cancelled remittance advice (PDF)" in words(shown)
    assert "How it is paid Bank transfer" in words(shown)
    assert "how to pay" not in paper


def test_someone_whose_school_is_paid_learns_before_the_button_that_they_cannot_pay(money, cast, sign_in):
    for school in (cast.moss_bank, cast.brook_lane):
        money.award(money.request(school=school), by=cast.of_cluster.chair)

    shown = text(sign_in(cast.organiser).get(at("pay", money.budget)))

    assert "You work at Brook Lane Primary School, which gets some of this money" in shown
    assert "Pay it" not in shown


def test_whoever_pays_is_warned_of_a_school_that_has_closed(money, cast, sign_in):
    money.award(money.request(), by=cast.organiser)
    converts(cast.moss_bank, by=cast.officer)

    assert "Moss Bank Primary School has closed" in text(sign_in(cast.organiser).get(at("pay", money.budget)))


def test_whoever_pays_is_warned_that_the_school_which_held_the_money_has_closed(money, cast, sign_in):
    money.budget.holder = cast.ferndale
    money.budget.save()
    money.award(money.request(), by=cast.organiser)
    converts(cast.ferndale, by=cast.officer)

    shown = words(sign_in(cast.organiser).get(at("pay", money.budget)))

    assert "Ferndale Primary School, which held the money, has closed" in shown
    assert "holds the money" not in shown
    assert "held it, but has closed" in words(sign_in(cast.organiser).get(money.budget.get_absolute_url()))


def test_whoever_may_change_a_budget_is_led_to_replace_a_holder_that_has_closed(money, cast, sign_in):
    money.budget.holder = cast.ferndale
    money.budget.save()
    converts(cast.ferndale, by=cast.officer)
    client, change = sign_in(cast.organiser), at("change_budget", money.budget)
    link = f'<a href="{change}#id_holder">Say who holds it now</a>'

    assert link in text(client.get(at("pay", money.budget)))
    assert link in text(client.get(money.budget.get_absolute_url()))
    assert link not in text(sign_in(cast.member).get(money.budget.get_absolute_url()))
    assert "Ferndale Primary School (closed)" in words(client.get(change))


def test_an_award_is_not_taken_away_by_a_form_on_which_nothing_was_chosen(cast, money, sign_in):
    asks = money.award(money.request(), by=cast.organiser)
    client = sign_in(cast.organiser)
    assert "Choose a school, or none" in words(submit(client, "funding:move_award", asks.pk))
    assert FundingRequest.objects.get().awarded_pence == 100_000

    done = submit(client, "funding:move_award", asks.pk, school="none")
    assert "No longer needed The request was decided on Monday 11 January" in words(done)
    assert FundingRequest.objects.get().awarded_pence == 0


def test_an_award_that_two_people_move_to_one_school_is_moved_once(money, cast, told):
    request = money.award(money.request(), by=cast.organiser)
    actions.move(request, school=cast.brook_lane, by=cast.of_cluster.chair)
    told()

    actions.move(request, school=cast.brook_lane, by=cast.of_cluster.chair)

    assert told() == {}


def test_a_payment_that_is_cancelled_after_a_pupil_moved_can_follow_them(money, cast, sign_in, emails_to):
    request, chair = money.award(money.request(terms=3), by=cast.organiser), sign_in(cast.of_cluster.chair)
    invoice = actions.pay(money.budget, by=cast.organiser)
    actions.move(request, school=cast.brook_lane, by=cast.of_cluster.chair)
    ledger.cancel(invoice, reason="The pupil had left", by=cast.organiser)

    opened = chair.get(at("move_award", request))
    press(chair, opened, school=cast.brook_lane.pk)

    assert {each.school for each in request.instalments.all()} == {cast.brook_lane}
    assert f"still to be paid to {cast.moss_bank} and {cast.brook_lane}." in words(opened)
    assert "£1,000.00 of an award now goes from Moss Bank" in emails_to(cast.member)[-1].text


def test_who_is_told_when_a_school_cancels_what_it_received(money, cast, sign_in, news_to, emails_to):
    money.budget.holder, holder = cast.ferndale, cast.third
    money.budget.save()
    money.award(money.request(), by=cast.organiser)
    invoice = actions.pay(money.budget, by=cast.organiser)
    payments.confirm(payments.record(Recharge.objects.get(), reference="J1", by=cast.organiser), by=cast.member)

    submit(sign_in(cast.member), "ledger:cancel", invoice.pk, reason="Not needed")

    for person in (holder, cast.organiser):
        assert "£1,000.00 was already paid, and is to be refunded" in news_to(person)[-1]
    assert "Pay £1,000.00 back to SEND money." in emails_to(cast.member)[-1].text


@pytest.mark.parametrize("is_closed", [False, True])
def test_a_school_whose_payment_is_cancelled_reads_that_its_award_stands(money, cast, emails_to, is_closed):
    money.award(money.request(), by=cast.organiser)
    invoice = actions.pay(money.budget, by=cast.organiser)
    Group.objects.filter(pk=cast.cluster.pk).update(closed_at=timezone.now() if is_closed else None)

    ledger.cancel(SharedInvoice.objects.get(pk=invoice.pk), reason="Too soon", by=cast.organiser)

    said = " ".join(emails_to(cast.member)[-1].text.split())
    assert "The award stands" in said
    assert ("due to be paid again" in said) is not is_closed
    assert "no longer owed" not in said


def test_an_instalment_that_is_paid_after_the_years_end_is_an_accrual(money, cast, time_machine, sign_in):
    money.award(money.request(terms=1), by=cast.organiser)
    time_machine.move_to("2027-04-06T09:00Z")

    invoice = actions.pay(money.budget, by=cast.organiser)

    page = words(sign_in(cast.member).get(reverse("ledger:statement", args=[cast.moss_bank.pk]), {"year": "2026-04"}))
    assert invoice.title in page.partition("Accruals")[2]


def test_instalments_of_two_financial_years_are_paid_separately(money, cast, time_machine, sign_in):
    money.award(money.request(terms=2), by=cast.organiser)
    time_machine.move_to("2027-04-20T09:00Z")
    client = sign_in(cast.organiser)
    page = client.get(at("pay", money.budget))

    assert "different financial years is paid separately" in words(page)
    press(client, page)

    paid = Recharge.objects.order_by("pk").values_list("invoice__title", "net_pence")
    assert list(paid) == [("SEND money, spring term", -100_000), ("SEND money, summer term", -100_000)]
    statement = sign_in(cast.member).get(reverse("ledger:statement", args=[cast.moss_bank.pk]), {"year": "2026-04"})
    accruals = words(statement).partition("Accruals")[2]
    assert "spring term" in accruals
    assert "summer term" not in accruals
    assert money.budget.fund.balance() == 1_000_000 - 200_000


def test_an_academy_whose_year_goes_on_in_april_is_paid_once(money, cast, time_machine):
    money.award(money.request(terms=2), by=cast.organiser)
    School.objects.filter(pk=cast.moss_bank.pk).update(type="Academy converter")
    time_machine.move_to("2027-04-20T09:00Z")

    assert actions.pay(money.budget, by=cast.organiser).net_pence == -200_000
