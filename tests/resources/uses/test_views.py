"""The pages on which two schools agree what was used, and where the monthly recharge is shown."""

import re
from datetime import UTC, datetime
from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from accounts.models import User
from clusters.models import School
from ledger.actions import cancel
from ledger.models import Recharge
from ledger.payments import actions as payments
from resources.bookings.actions import approve, book
from resources.cover import actions as cover
from resources.models import Booking, CoverRequest
from resources.uses import actions
from tests import factories
from tests.pages import confirm, press, queries, send, submit, text
from tests.resources.helpers import at, page
from tests.together import overlapping


def test_one_school_says_how_much_it_was_and_the_other_confirms_with_one_press(cast, used, sign_in):
    theirs, ours = sign_in(cast.lender), sign_in(cast.sbm)
    assert "How many hours was it?" in text(theirs.get(page("used", used)))
    assert "Brook Lane Primary School says" not in text(ours.get(page("used", used)))
    assert "Say how much was used" in text(theirs.get(page("booking", used)))
    assert "Change how much was used" in text(send(theirs, page("used", used), quantity="1.5"))

    shown = text(ours.get(page("booking", used)))
    confirmed = ours.post(page("used", used), {"quantity": "1.50"}, follow=True)

    assert "Was it 1.5 hours?" in shown
    assert "Confirm 1.5 hours" in shown
    assert Booking.objects.get().agreed_by == cast.sbm
    assert "It will be on a recharge issued on 1 February" in text(confirmed)


def test_hours_of_cover_are_corrected_by_the_other_school(cast, covered, sign_in):
    ours, theirs, hours = sign_in(cast.sbm), sign_in(cast.lender), page("confirm_cover", covered)
    assert 'value="3.5"' in text(ours.get(hours))
    assert "Enter the hours in quarters" in text(send(ours, hours, quantity="3.1"))
    send(ours, hours, quantity="3.25")

    corrected = send(theirs, hours, quantity="4")

    assert "Moss Bank Primary School is asked to confirm it" in text(corrected)
    assert "Was it 4 hours?" in text(ours.get(page("cover_request", covered)))
    assert CoverRequest.objects.get().agreed_at is None


@pytest.fixture
def charged(cast, used, covered, now):
    for row in (used, covered):
        for person in (cast.lender, cast.sbm):
            actions.state(row, quantity=2, by=person)
    now.move_to(datetime(2027, 2, 1, 9, tzinfo=UTC))
    actions.charge(cast.moss_bank)
    return Recharge.objects.get()


def test_everything_leads_to_the_monthly_recharge_which_says_what_it_is_for(cast, used, covered, charged, sign_in):
    trail = sign_in(cast.sbm).get(f"{charged.invoice.get_absolute_url()}trail/")
    assert "The portal added the shared invoice" in text(trail)
    for person in (cast.sbm, cast.lender):
        client = sign_in(person)
        for name, row in (("booking", used), ("cover_request", covered)):
            link = f'<a href="{charged.get_absolute_url()}">On the recharge for January</a>'
            assert link in text(client.get(page(name, row)))
        for row in (charged, charged.invoice):
            shown = text(client.get(row.get_absolute_url()))
            assert "Minibus, Thursday 14 January 2027, 10am to midday: 2 hours" in shown


@pytest.mark.parametrize("is_paid", [False, True])
def test_a_cancelled_recharge_is_called_so(cast, used, covered, charged, sign_in, is_paid):
    if is_paid:
        paid = payments.record(charged, reference="J1", by=cast.sbm)
        payments.confirm_several([paid], by=cast.lender)
    cancel(charged.invoice, reason="It was free", by=cast.lender)

    for url in page("booking", used), page("cover_request", covered):
        assert "The recharge for January was cancelled" in text(sign_in(cast.sbm).get(url))


def test_others_in_the_group_do_not_see_it_from_the_request(cast, covered, charged, sign_in):
    assert "On the recharge for" not in text(sign_in(cast.officer).get(page("cover_request", covered)))


def test_the_pages_take_few_queries(cast, used, covered, charged, sign_in):
    client = sign_in(cast.sbm)
    assert [queries(client, page("booking", used)), queries(client, charged.get_absolute_url())] == [8, 5]


def test_far_more_than_was_planned_is_asked_about_and_the_other_school_sees_the_cost(cast, used, sign_in):
    theirs = sign_in(cast.lender)

    asked = send(theirs, page("used", used), quantity="75")
    assert "far more than was planned" in text(asked)
    assert Booking.objects.get().used_quantity is None
    confirm(theirs, asked)

    assert "That comes to £900.00" in text(sign_in(cast.sbm).get(page("booking", used)))


def test_an_odometer_reading_is_checked_and_a_correction_is_not_overwritten(cast, used, sign_in):
    Booking.objects.update(rate_unit="mile", rate_pence=45, vat_percent=None)
    theirs, ours = sign_in(cast.lender), sign_in(cast.sbm)
    checked = send(theirs, page("used", used), quantity="48213")
    assert "48,213 miles" in text(checked)
    assert "£21,695.85" in text(checked)
    confirm(theirs, checked)
    opened = ours.get(page("used", used))
    send(theirs, page("used", used), quantity="42")

    refused = press(ours, opened)

    assert "Someone has changed or confirmed the figure" in text(refused)
    assert "says it was 42 miles. That comes to £18.90" in text(refused)
    assert Booking.objects.get().used_quantity == 42


def test_cover_for_several_days_ends_early_once_both_schools_agree_the_hours(
    cast, need, site_manager, now, sign_in, told
):
    asked = cover.ask(need(ends_at=at(29, 15)), by=cast.sbm)
    cover.accept(asked, school=cast.brook_lane, person=site_manager, by=cast.lender)
    now.move_to(at(15, 16))
    ours, hours = sign_in(cast.sbm), page("confirm_cover", asked)
    assert "It has ended early" in text(ours.get(asked.get_absolute_url()))

    assert "That’s more than 10 hours a day" in text(send(ours, hours, quantity="125"))
    send(ours, hours, quantity="12.5")
    assert not CoverRequest.objects.get().is_over
    theirs = sign_in(cast.lender)
    assert "Cover at Moss Bank: was it 12.5 hours?" in text(theirs.get("/to-do/"))
    assert "The cover then ends early" in text(theirs.get(asked.get_absolute_url()))
    send(theirs, hours, quantity="12.5")

    assert told()[site_manager.email][-1].startswith("Cover has ended early")
    assert CoverRequest.objects.get().ends_at == at(15, 16)


@pytest.mark.parametrize("head_is_first", [True, False])
def test_a_head_of_both_schools_and_one_business_manager_agree_it(cast, draft, now, sign_in, head_is_first):
    factories.post(cast.organiser, cast.ferndale)  # its only leader, and head teacher of the lender too
    booking = book(draft(school=cast.ferndale), by=User.objects.get(pk=cast.organiser.pk))
    approve(booking, by=cast.lender)
    now.move_to(booking.ends_at)
    first, second = (cast.organiser, cast.lender) if head_is_first else (cast.lender, cast.organiser)

    submit(sign_in(first), "resources:used", booking.pk, quantity="2")

    url = reverse("resources:used", args=[booking.pk])
    assert [url in text(sign_in(each).get(reverse("to_do"))) for each in (first, second)] == [False, True]
    assert "Both schools have agreed it" in text(submit(sign_in(second), "resources:used", booking.pk, quantity="2"))


def test_the_other_school_is_not_said_to_have_agreed_free_hours(cast, covered, sign_in):
    CoverRequest.objects.update(rate_pence=None, rate_unit="", vat_percent=None)

    done = send(sign_in(cast.sbm), page("confirm_cover", covered), quantity="3")

    assert CoverRequest.objects.get().agreed_at
    assert "Both schools have agreed" not in text(done)


@pytest.mark.parametrize(
    ("kind", "cost"),
    [("Community school", "£30.02 by journal (no VAT)."), ("Academy converter", "£30.02 plus £6.00 VAT.")],
)
def test_a_school_is_asked_to_confirm_vat_only_if_it_pays_it(cast, covered, sign_in, news_to, kind, cost):
    School.objects.filter(pk=cast.moss_bank.pk).update(type=kind)

    send(sign_in(cast.lender), page("confirm_cover", covered), quantity="2")

    shown = text(sign_in(cast.sbm).get(covered.get_absolute_url()))
    assert f"That comes to {cost}" in shown
    assert re.search(r"about £[\d.]+ (by journal|plus)", shown)[1] in cost
    assert f"2 hours for {cost}" in news_to(cast.sbm)[-1]


def test_a_lender_is_warned_that_nobody_at_a_deserted_school_can_confirm_a_new_figure(cast, used, sign_in):
    send(sign_in(cast.sbm), page("used", used), quantity="3")
    School.objects.filter(pk=cast.moss_bank.pk).update(status=School.Status.CLOSED)
    client, warning = sign_in(cast.lender), "has closed, so nobody there can confirm your own figure"
    assert warning not in text(client.get(page("used", used)))

    cast.moss_bank.posts.update(ends_on="2026-11-01")

    opened = text(client.get(page("used", used)))
    assert warning in opened
    assert "is asked to confirm" not in opened
    assert "If you change it, nothing at all is charged" in opened
    saved = text(send(client, page("used", used), quantity="2"))
    assert warning in saved
    assert "is asked to confirm" not in saved


@pytest.fixture
def said_to_be_over(cast, need, site_manager, now):
    """Cover for a fortnight, which the school that asked says has ended on its second day."""
    asked = cover.ask(need(ends_at=at(29, 15)), by=cast.sbm)
    cover.accept(asked, school=cast.brook_lane, person=site_manager, by=cast.lender)
    now.move_to(at(15, 16))
    return actions.state(asked, quantity=Decimal(12), by=cast.sbm)


@pytest.mark.parametrize("who", ["sbm", "lender"])
def test_either_school_says_that_cover_hasnt_ended_after_all(cast, said_to_be_over, site_manager, sign_in, told, who):
    client, url = sign_in(getattr(cast, who)), page("carry_on_cover", said_to_be_over)
    assert url in text(client.get(said_to_be_over.get_absolute_url()))

    shown = text(press(client, client.get(url)))

    assert "The cover is carrying on." in shown
    assert url not in shown
    assert told()[site_manager.email][-1].startswith("Cover is carrying on")
    assert "was it 12 hours?" not in text(sign_in(cast.lender).get("/to-do/"))


def test_cover_that_is_carrying_on_is_not_ended_from_a_page_that_was_open(cast, said_to_be_over, sign_in):
    client = sign_in(cast.lender)
    opened = client.get(page("confirm_cover", said_to_be_over))
    with pytest.raises(ValidationError, match="of the two schools"):
        actions.carry_on(said_to_be_over, by=cast.third)
    for _ in range(2):
        actions.carry_on(said_to_be_over, by=cast.sbm)

    press(client, opened)

    assert not CoverRequest.objects.get().stated_for


def test_cover_that_both_schools_ended_cannot_carry_on(cast, said_to_be_over):
    actions.state(said_to_be_over, quantity=Decimal(12), by=cast.lender)

    with pytest.raises(ValidationError, match="already ended"):
        actions.carry_on(said_to_be_over, by=cast.sbm)


@pytest.mark.django_db(transaction=True)
def test_one_school_confirms_the_end_while_the_other_carries_on(cast, said_to_be_over):
    def carry_on():
        with pytest.raises(ValidationError, match="already ended"):
            actions.carry_on(said_to_be_over, by=cast.sbm)

    overlapping(lambda: actions.state(said_to_be_over, quantity=Decimal(12), by=cast.lender), carry_on)

    assert CoverRequest.objects.get().used_quantity == 12


@pytest.fixture
def free_and_ended(cast, need, site_manager, now):
    """Free cover for a fortnight, which the school that asked has ended on its second day."""
    asked = cover.ask(need(ends_at=at(29, 15)), by=cast.sbm)
    cover.accept(asked, school=cast.brook_lane, person=site_manager, by=cast.lender)
    CoverRequest.objects.update(rate_pence=None, rate_unit="", vat_percent=None)
    now.move_to(at(15, 16))
    return actions.state(asked, quantity=Decimal(12), by=cast.sbm)


def test_free_cover_that_was_ended_early_carries_on(cast, free_and_ended, site_manager, now, sign_in, told):
    now.move_to(at(16, 9))
    client, url = sign_in(cast.sbm), page("carry_on_cover", free_and_ended)
    assert url in text(client.get(free_and_ended.get_absolute_url()))
    opened = client.get(url)
    assert "29 January" in text(opened)

    for _ in range(2):
        assert "The cover is carrying on." in text(press(client, opened))

    assert CoverRequest.objects.promised().values_list("ends_at", "agreed_at").get() == (at(29, 15), None)
    assert sum(subject.startswith("Cover is carrying on") for subject in told()[site_manager.email]) == 1


def test_free_cover_does_not_carry_on_after_its_last_day(cast, free_and_ended, now):
    now.move_to(at(29, 16))

    with pytest.raises(ValidationError, match="already ended"):
        actions.carry_on(free_and_ended, by=cast.sbm)


def test_free_cover_does_not_carry_on_once_its_person_is_promised_elsewhere(cast, free_and_ended, need, site_manager):
    other = cover.ask(need(day=20), by=cast.sbm)
    cover.accept(other, school=cast.brook_lane, person=site_manager, by=cast.lender)

    with pytest.raises(ValidationError, match="is now booked elsewhere"):
        actions.carry_on(free_and_ended, by=cast.sbm)


@pytest.mark.parametrize(("ends", "other"), [("lender", "sbm"), ("sbm", "lender")])
def test_only_the_school_that_ended_free_cover_takes_that_back(cast, free_and_ended, sign_in, ends, other):
    ends, other, url = getattr(cast, ends), getattr(cast, other), page("carry_on_cover", free_and_ended)
    actions.carry_on(free_and_ended, by=cast.sbm)
    actions.state(free_and_ended, quantity=Decimal(12), by=ends)

    with pytest.raises(ValidationError, match="only that school can"):
        actions.carry_on(free_and_ended, by=other)
    assert url not in text(sign_in(other).get(free_and_ended.get_absolute_url()))
    assert "only that school can" in text(sign_in(other).get(url))

    actions.carry_on(free_and_ended, by=ends)
    assert CoverRequest.objects.promised().get().ends_at == at(29, 15)


def test_the_hours_of_free_cover_are_asked_for_without_a_hint_that_some_are_charged(cast, free_and_ended, sign_in):
    actions.carry_on(free_and_ended, by=cast.sbm)

    opened = text(sign_in(cast.sbm).get(page("confirm_cover", free_and_ended)))

    assert "Enter 0 if it didn’t happen" in opened
    assert "happen, and nothing is charged" not in opened


@pytest.mark.parametrize("kind", ["booking", "cover"])
def test_only_the_lender_replaces_an_agreed_figure_until_it_is_recharged(cast, request, sign_in, now, news_to, kind):
    row = request.getfixturevalue({"booking": "used", "cover": "covered"}[kind])
    form = page({"booking": "used", "cover": "confirm_cover"}[kind], row)
    theirs, ours = sign_in(cast.lender), sign_in(cast.sbm)
    actions.state(row, quantity=Decimal(0), by=cast.sbm)
    opened_before = theirs.get(form)
    actions.state(row, quantity=Decimal(0), by=cast.organiser)
    assert "Someone has changed or confirmed the figure" in text(press(theirs, opened_before, quantity="1"))
    assert f"If that’s wrong, ask {cast.brook_lane} to change it." in text(ours.get(form))
    assert [form in text(each.get(row.get_absolute_url())) for each in (theirs, ours)] == [True, False]
    with pytest.raises(ValidationError, match="Both schools agreed"):
        actions.state(row, quantity=Decimal(1), replaces_agreed=True, by=cast.sbm)

    assert "is asked to confirm it" in text(press(theirs, theirs.get(form), quantity="2"))

    replaced, asked = news_to(cast.sbm)
    assert "no longer thinks that it was 0 hours" in replaced
    assert "says it was 2 hours" in asked
    press(ours, ours.get(form))
    now.move_to(datetime(2027, 2, 1, 9, tzinfo=UTC))
    [invoice] = actions.charge(cast.moss_bank)
    assert invoice.net_pence == row.cost_of(2)[0]
    with pytest.raises(ValidationError, match="Both schools agreed"):
        actions.state(row, quantity=Decimal(1), replaces_agreed=True, by=cast.lender)


def test_an_agreed_nothing_is_final_after_the_next_month(cast, used, now):
    for person in (cast.sbm, cast.lender):
        agreed = actions.state(used, quantity=Decimal(0), by=person)

    now.move_to("2027-02-28T09:00Z")
    assert agreed.may_replace_figure(cast.lender)
    now.move_to("2027-03-01T09:00Z")
    assert not agreed.may_replace_figure(cast.lender)
