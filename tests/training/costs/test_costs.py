"""Sharing what a course cost by the schools' places."""

from datetime import UTC, date, datetime

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from home.actions import close_group
from ledger import actions as ledger
from ledger.corrections.forms import CorrectionForm
from ledger.models import PaidLine, SharedInvoice
from ledger.shares.actions import agree
from ledger.shares.table import key_of
from outbox.models import label_of
from tests import factories
from tests.closing import converts
from tests.pages import confirm, press, send, text, today_in
from tests.training.changing import change, change_session, name
from training import actions
from training import actions as courses
from training.attendance.actions import record_attendance
from training.costs.actions import ATTENDED, BOOKED, same_invoices, share_cost
from training.costs.forms import CostForm
from training.models import Course
from training.places import actions as places


@pytest.fixture
def share(cast, course):
    """Share £1,250.00 and £250.00 VAT, which Brook Lane paid."""

    def shared(split=BOOKED, course=course, payer=cast.brook_lane):
        invoice = {"net_pence": 125_000, "vat_pence": 25_000, "invoiced_on": date(2027, 1, 14)}
        return share_cost(course, **invoice, split=split, payer=payer, by=cast.organiser)

    return shared


def shares(invoice):
    return {line.school: (line.weight, line.net_pence, line.vat_pence) for line in invoice.shares.all()}


def test_the_cost_is_split_by_places_also_those_cancelled_too_late(cast, course, reserve, share, now):
    reserve(cast.moss_bank, 2)
    (late,) = reserve(cast.brook_lane)
    now.move_to(datetime(2026, 12, 12, 9, tzinfo=UTC))
    places.cancel(late, by=cast.organiser)

    invoice = share()

    assert shares(invoice) == {cast.moss_bank: (2, 83_333, 16_667), cast.brook_lane: (1, 41_667, 8_333)}
    assert (invoice.about, invoice.supplier, invoice.cfr_code) == (label_of(course), "Safety Trainers", "E09")
    assert invoice.weights_source == "places booked on Managing safely"
    assert [(line.school, line.net_pence) for line in invoice.paid_lines.all()] == [(cast.brook_lane, 125_000)]


def test_seven_schools_with_two_places_each_share_to_the_penny(cast, opened, on, share):
    schools = [factories.school() for _ in range(7)]
    group = factories.cluster("Seven", *schools)
    course = opened(on(host_school=None), group=group, maximum=14, by=cast.officer)
    for school in schools:
        places.reserve(course, school, number=2, by=cast.officer)

    lines = shares(share(course=course, payer=schools[0])).values()

    assert sorted(net for _, net, _ in lines) == [17_857] * 6 + [17_858]
    assert sorted(vat for _, _, vat in lines) == [3_571] * 4 + [3_572] * 3


def test_split_by_places_attended_only_those_who_came_count(cast, session, reserve, share, now):
    (came,), (absent,) = reserve(cast.moss_bank), reserve(cast.brook_lane)
    name(came, typed_name="Caretaker", by=cast.sbm)
    now.move_to(session.ends_at)
    with pytest.raises(ValidationError, match="Nobody is marked as having attended"):
        share(ATTENDED)
    record_attendance(session, {came: ("attended", ""), absent: ("absent", "")}, by=cast.organiser)

    assert shares(share(ATTENDED)) == {cast.moss_bank: (1, 125_000, 25_000)}


def test_a_course_has_one_shared_invoice_and_another_once_that_was_withdrawn(cast, reserve, share):
    with pytest.raises(ValidationError, match="No school has a place"):
        share()
    reserve(cast.moss_bank)
    first = share()

    with pytest.raises(ValidationError, match="already has a shared invoice, number 1"):
        share()
    ledger.withdraw(first, by=cast.organiser)

    assert share().number == 2


# --- the page --------------------------------------------------------------------------------------


def test_the_parts_are_checked_before_the_invoice_is_saved(cast, course, reserve, sign_in):
    client, page = sign_in(cast.sbm), reverse("training:share_cost", args=[course.pk])
    typed = {"net_pence": "1,250.00", "vat_pence": "250", "split": "places", "payer": cast.brook_lane.pk}
    typed |= {"invoiced_on_day": "14", "invoiced_on_month": "1", "invoiced_on_year": "2027", "invoice_reference": "S-1"}

    assert "No school has a place" in text(send(client, page, **typed))
    reserve(cast.moss_bank, 2)
    assert 'value="1250.00"' in text(client.get(page))
    assert "more than a quarter of the cost" in text(send(client, page, **typed | {"vat_pence": "999"}))
    checked = send(client, page, **typed)
    assert "Brook Lane Primary School pays Safety Trainers." in text(checked)
    assert "Moss Bank Primary School" in text(checked)
    assert "2 places" in text(checked)
    assert not SharedInvoice.objects.exists()
    saved = confirm(client, checked)

    invoice = SharedInvoice.objects.get()
    assert saved.redirect_chain == [(invoice.get_absolute_url(), 302)]
    assert (invoice.invoice_reference, invoice.invoiced_on) == ("S-1", date(2027, 1, 14))
    assert client.get(page).url == invoice.get_absolute_url()
    assert [list(same_invoices(course.provider, "S-1", user)) for user in (cast.sbm, cast.outsider)] == [[invoice], []]


@pytest.mark.parametrize(("day", "is_warned"), [(11, True), (12, False)])
def test_the_page_warns_while_places_can_be_cancelled_for_free(cast, course, reserve, sign_in, now, day, is_warned):
    reserve(cast.moss_bank)
    now.move_to(datetime(2026, 12, day, 9, tzinfo=UTC))
    typed = {"net_pence": "1250", "vat_pence": "0", "split": "places", "payer": cast.brook_lane.pk}

    checked = send(
        sign_in(cast.sbm), reverse("training:share_cost", args=[course.pk]), **typed, **today_in("invoiced_on")
    )

    assert "Check the parts" in text(checked)
    assert ("Places can be cancelled for free until Friday 11 December" in text(checked)) == is_warned


@pytest.mark.parametrize("is_shared", [False, True])
def test_a_cancelled_session_promises_no_free_cancelling_once_the_cost_is_shared(
    cast, course, session, reserve, share, sign_in, emails_to, is_shared
):
    reserve(cast.moss_bank)
    actions.confirm(course, by=cast.organiser)
    if is_shared:
        share()
    client, url = sign_in(cast.organiser), reverse("training:cancel_session", args=[session.pk])
    shown = text(client.get(url))

    send(client, url, reason="The trainer is ill")

    for said in (shown, emails_to(cast.sbm)[-1].text):
        assert ("for free" in said, "The cost has already been shared" in said) == (not is_shared, is_shared)


def test_whoever_manages_the_invoice_hears_of_places_that_change_after_it(cast, opened, on, share, news_to):
    course = opened(on(), minimum=1, maximum=2)
    (place,) = places.reserve(course, cast.moss_bank, by=cast.sbm)
    share(course=course)

    places.reserve(course, cast.moss_bank, by=cast.sbm)
    places.reserve(course, cast.brook_lane, by=cast.organiser)
    places.cancel(place, by=cast.sbm)

    after = " after the cost was shared. Check that the shares are still right"
    assert [line.split(": ")[-1].removesuffix(after) for line in news_to(cast.organiser) if after in line] == [
        f"{cast.moss_bank} reserved 1 place",
        f"{cast.brook_lane} moved up from the waiting list",
        f"{cast.moss_bank} cancelled a place",
    ]


def test_a_place_cancelled_too_late_leaves_the_shares_right(cast, reserve, share, news_to, now):
    (late,) = reserve(cast.moss_bank)
    share()
    now.move_to(datetime(2026, 12, 12, 9, tzinfo=UTC))

    places.cancel(late, by=cast.sbm)

    assert not [line for line in news_to(cast.organiser) if "after the cost was shared" in line]


@pytest.mark.parametrize(("net_pence", "is_dearer"), [(125_000, True), (0, False)])
def test_too_few_people_make_a_place_dearer_unless_the_course_is_free(
    cast, opened, on, emails_to, net_pence, is_dearer
):
    course = opened(on(), net_pence=net_pence, vat_pence=0)
    places.reserve(course, cast.moss_bank, number=1, by=cast.sbm)

    actions.confirm(course, by=cast.organiser)

    assert ("each place costs more than planned" in emails_to(cast.sbm)[-1].text) == is_dearer


def test_a_higher_price_gives_no_time_to_cancel_once_recharges_are_issued_without_asking(
    cast, course, reserve, share, now
):
    (place,) = reserve(cast.moss_bank)
    now.move_to(datetime(2026, 12, 14, 9, tzinfo=UTC))
    ledger.issue(share(payer=cast.moss_bank), by=cast.organiser)

    change(course, net_pence=1300_00, by=cast.organiser)

    assert places.cancel(place, by=cast.sbm).still_pays


@pytest.mark.parametrize("is_asked", [False, True])
def test_a_higher_price_gives_time_to_cancel_until_schools_are_asked_for_their_shares(
    cast, course, reserve, share, now, is_asked
):
    (place,) = reserve(cast.moss_bank)
    now.move_to(datetime(2026, 12, 14, 9, tzinfo=UTC))
    invoice = share()
    if is_asked:
        ledger.ask(invoice, by=cast.organiser)

    change(course, net_pence=1300_00, by=cast.organiser)

    assert places.cancel(place, by=cast.sbm).still_pays == is_asked


def test_a_course_that_has_begun_is_not_cancelled_once_its_cost_is_shared(cast, course, session, reserve, share, now):
    reserve(cast.moss_bank)
    share()
    now.move_to(session.starts_at)

    with pytest.raises(ValidationError, match="can no longer be cancelled"):
        courses.cancel(course, reason="Too few", by=cast.organiser)


def test_another_day_gives_no_time_to_cancel_once_the_cost_is_shared(cast, course, session, reserve, share, now, on):
    (place,) = reserve(cast.moss_bank)
    now.move_to(datetime(2026, 12, 14, 9, tzinfo=UTC))
    share()

    change_session(session, starts_at=on(21).starts_at, ends_at=on(21).ends_at, by=cast.organiser)

    assert places.cancel(place, by=cast.sbm).still_pays


def test_whoever_manages_the_invoice_hears_of_a_place_that_is_given_away(cast, reserve, share, news_to):
    (place,) = reserve(cast.moss_bank)
    share()

    places.hand_over(place, cast.ferndale, by=cast.third)

    assert f"took a place over from {cast.moss_bank} after the cost was shared" in news_to(cast.organiser)[-1]


def test_whoever_cancels_a_course_hears_of_its_shared_invoice(cast, course, reserve, sign_in, news_to):
    reserve(cast.moss_bank, 2)
    share_cost(course, net_pence=40_000, vat_pence=0, split=BOOKED, payer=cast.brook_lane, by=cast.organiser)

    assert "shared invoice number 1" in text(sign_in(cast.officer).get(reverse("training:cancel", args=[course.pk])))

    courses.cancel(course, reason="The trainer is ill", by=cast.officer)

    assert "withdraw or credit its shared invoice" in news_to(cast.organiser)[-1]


def test_the_cost_of_a_course_that_took_place_is_shared_after_its_group_has_closed(cast, course, reserve, now):
    reserve(cast.moss_bank, 2)
    now.move_to("2027-01-14T10:00Z")
    close_group(cast.cluster, reason="It merges", by=cast.officer)

    invoice = share_cost(course, net_pence=40_000, vat_pence=0, split=BOOKED, payer=cast.brook_lane, by=cast.organiser)

    assert ledger.ask(invoice, by=cast.organiser).is_asked


def test_sharing_by_attendance_warns_of_sessions_to_come_and_tells_who_came_later(
    cast, opened, on, now, sign_in, news_to
):
    course = opened(on(14), on(21))
    first, second = course.sessions.order_by("starts_at")
    (ann,) = places.reserve(course, cast.moss_bank, number=1, session=first, by=cast.sbm)
    (bob,) = places.reserve(course, cast.brook_lane, number=1, session=second, by=cast.organiser)
    actions.confirm(course, by=cast.organiser)
    now.move_to(first.ends_at)
    record_attendance(first, {ann: ("attended", "Ann")}, by=cast.organiser)
    client, typed = sign_in(cast.organiser), {"net_pence": "1250", "vat_pence": "0", **today_in("invoiced_on")}

    url = reverse("training:share_cost", args=[course.pk])
    checked = send(client, url, **typed, split=ATTENDED, payer=cast.brook_lane.pk)
    assert "Attendance isn’t recorded for 1 place" in text(checked)
    confirm(client, checked)
    now.move_to(second.ends_at)

    record_attendance(second, {bob: ("absent", "")}, by=cast.officer)
    assert "after the cost was shared" not in str(news_to(cast.organiser))
    record_attendance(second, {bob: ("attended", "Bob")}, by=cast.officer)
    assert "Attendance changed after the cost was shared" in str(news_to(cast.organiser))


def test_a_mistyped_cost_does_not_make_the_vat_wrong(cast, opened, on):
    course = Course.objects.with_numbers().get(pk=opened(on(14)).pk)

    errors = CostForm({"net_pence": "1250.000", "vat_pence": "250"}, course=course).errors

    assert ("net_pence" in errors, "vat_pence" in errors) == (True, False)


def test_a_school_of_an_invited_group_that_gets_a_place_later_can_be_added(cast, course, reserve, share, sign_in):
    birch, head = factories.school("Birch School"), factories.person()
    factories.post(head, birch)
    courses.invite(course, [factories.cluster("South cluster", birch, area=cast.ashworth)], by=cast.officer)
    reserve(cast.brook_lane)
    invoice, client, key = share(), sign_in(cast.organiser), key_of(birch)
    change = reverse("ledger:change", args=[invoice.pk])
    assert "Birch" not in text(client.get(change))
    places.reserve(course, birch, by=head)
    assert birch in [row.school for row in CorrectionForm(invoice=invoice).rows]

    press(client, client.get(change), "save", **{f"takes_{key}": "on", f"figure_{key}": "1"})

    assert shares(invoice)[birch] == (1, 62_500, 12_500)


def test_whoever_asks_or_issues_reads_that_the_places_have_changed(cast, course, reserve, share, sign_in):
    (place,) = reserve(cast.moss_bank)
    reserve(cast.brook_lane)
    invoice, client = share(), sign_in(cast.organiser)
    ask, issue = (reverse(name, args=[invoice.pk]) for name in ("ledger:ask", "ledger:issue"))
    assert "isn’t what this invoice says" not in text(client.get(ask))

    places.cancel(place, by=cast.sbm)
    assert "Moss Bank Primary School now has 0 places to pay for" in text(client.get(ask))

    ledger.ask(invoice, by=cast.organiser)
    agree(invoice.shares.get(school=cast.moss_bank), by=cast.sbm)
    courses.cancel(course, reason="The trainer is ill", by=cast.organiser)
    assert "has been cancelled. If nothing is owed for it, withdraw this invoice" in text(client.get(issue))


def test_a_cost_above_the_quote_and_places_that_are_let_off_are_pointed_out(
    cast, course, session, reserve, sign_in, now
):
    (late,), (came,) = reserve(cast.moss_bank), reserve(cast.brook_lane)
    now.move_to(datetime(2026, 12, 12, 9, tzinfo=UTC))
    places.cancel(late, by=cast.sbm)
    assert "Moss Bank cancelled a place too late" in text(sign_in(cast.sbm).get(course.get_absolute_url()))
    course.places.filter(pk=came.pk).update(
        session=session, attendance="attended", marked_at=session.ends_at, marked_by=cast.organiser
    )
    client = sign_in(cast.organiser)
    assert "1 cancelled too late and still paid for" in text(client.get(course.get_absolute_url()))
    typed = {"net_pence": "12500", "split": ATTENDED, "payer": cast.brook_lane.pk}

    shown = text(press(client, client.get(reverse("training:share_cost", args=[course.pk])), **typed))

    assert "That’s more than the £1,250.00 plus £250.00 VAT that schools were told to expect" in shown
    assert "1 place was missed or cancelled too late" in shown


def test_once_the_cost_is_shared_the_course_no_longer_quotes_its_expected_price(cast, course, reserve, share, sign_in):
    reserve(cast.moss_bank)
    invoice, client = share(), sign_in(cast.sbm)
    pages = course.get_absolute_url(), reverse("training:reserve", args=[course.pk])

    for said in (text(client.get(url)) for url in pages):
        assert "The cost has already been shared. Ask the organiser" in said
        assert "cancel for free until" not in said
        assert "as things stand today" not in said

    ledger.withdraw(invoice, by=cast.organiser)
    assert all("You can cancel for free until" in text(client.get(url)) for url in pages)


def test_a_school_that_moves_up_after_the_cost_was_shared_is_not_promised_free_cancelling(
    cast, reserve, share, emails_to
):
    first, _ = reserve(cast.brook_lane, 2)
    reserve(cast.moss_bank, 2)
    share()

    places.cancel(first, by=cast.organiser)

    assert "The cost has already been shared, so ask the organiser" in emails_to(cast.sbm)[-1].body


def test_a_school_that_has_become_an_academy_since_can_be_the_one_that_paid(cast, course, reserve, sign_in, now):
    reserve(cast.brook_lane)
    converts(cast.moss_bank, by=cast.officer)
    now.move_to("2027-01-15T09:00Z")
    client = sign_in(cast.organiser)
    typed = {"net_pence": "1250", "vat_pence": "0", "split": "places", **today_in("invoiced_on")}

    confirm(client, send(client, reverse("training:share_cost", args=[course.pk]), **typed, payer=cast.moss_bank.pk))

    assert [line.school for line in PaidLine.objects.all()] == [cast.moss_bank]


def test_whoever_comes_second_reads_that_their_invoice_was_not_saved(cast, course, reserve, sign_in):
    reserve(cast.moss_bank, 1)
    first, second, url = sign_in(cast.sbm), sign_in(cast.organiser), reverse("training:share_cost", args=[course.pk])
    theirs, mine = (press(each, each.get(url), payer=cast.brook_lane.pk) for each in (first, second))

    for _ in range(2):
        assert "The shared invoice is saved" in text(press(first, theirs))

    assert "What you sent wasn’t saved" in text(press(second, mine))


@pytest.mark.parametrize("step", ["ask", "issue"])
def test_an_old_page_does_not_go_on_with_the_invoice_of_a_cancelled_course(cast, course, reserve, share, sign_in, step):
    reserve(cast.moss_bank, 1)
    invoice, client = share(), sign_in(cast.organiser)
    if step == "issue":
        agree(ledger.ask(invoice, by=cast.organiser).shares.get(school=cast.moss_bank), by=cast.sbm)
    opened = client.get(reverse(f"ledger:{step}", args=[invoice.pk]))
    actions.cancel(Course.objects.get(), reason="The provider has gone", by=cast.organiser)

    stopped = press(client, opened)

    assert (stopped.redirect_chain, "has been cancelled" in text(stopped)) == ([], True)
    assert press(client, stopped).redirect_chain


def test_no_school_from_outside_is_offered_as_the_payer(cast, course, sign_in):
    shown = text(sign_in(cast.sbm).get(reverse("training:share_cost", args=[course.pk])))

    assert [school.name in shown for school in (cast.brook_lane, cast.far_away)] == [True, False]
