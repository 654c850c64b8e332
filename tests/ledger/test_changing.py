"""What stays as it is when a shared invoice is changed, and who learns what doesn't."""

from datetime import timedelta

import pytest
from django.db.models import F
from django.utils import timezone

from clusters.models import School
from ledger import actions
from ledger.models import Agreement, SharedInvoice
from ledger.refusals import why_not_issued
from ledger.shares.table import key_of
from tests import factories
from tests.ledger.pages import page, share_of
from tests.pages import press, words


def test_a_new_title_keeps_the_shares_although_the_register_has_changed(seven, sign_in):
    invoice = seven.agreed(split="pupils", parts=dict.fromkeys(seven.schools, 100), weights_on="2025-10-02")
    before, client = [share.net_pence for share in invoice.shares.by_member()], sign_in(seven.organiser)
    School.objects.update(pupils=100, census_on="2026-10-01")
    School.objects.filter(pk=seven.schools[6].pk).update(pupils=90)

    press(client, client.get(page("change", invoice)), "save", title="New title")

    invoice.refresh_from_db()
    assert (invoice.title, str(invoice.weights_on)) == ("New title", "2025-10-02")
    assert ([share.net_pence for share in invoice.shares.by_member()], Agreement.objects.count()) == (before, 6)


def test_a_ticked_school_that_is_no_longer_offered_is_not_dropped_unseen(seven, sign_in):
    client = sign_in(seven.organiser)
    looked = press(client, client.get(page("draft", seven.cluster)), "look", title="Course", net="700")
    seven.cluster.memberships.filter(school=seven.schools[6]).update(ends_on=F("starts_on"))  # added by mistake

    refused = press(client, looked, "save")

    assert "A school that you ticked has left the group" in words(refused)
    assert not SharedInvoice.objects.exists()
    press(client, refused, "save")
    assert SharedInvoice.objects.get().shares.count() == 6


def test_a_school_that_is_taken_off_is_told(seven, told):
    stays, goes = seven.schools[1:3]
    invoice = seven.agreed(split="exact", net_pence=20000, vat_pence=0, parts={stays: 10000, goes: 10000})
    told()

    invoice.net_pence = 10000
    actions.redraft(invoice, parts={stays: 10000}, payers={seven.schools[0]: (10000, 0)}, by=seven.organiser)

    assert told() == {seven.heads[2].email: [f"{goes} no longer shares “{invoice}”: there is nothing to agree or pay"]}


@pytest.mark.parametrize(("days_ago", "is_offered"), [(30, True), (121, False)])
def test_a_school_that_left_lately_is_offered_for_a_late_invoice_but_not_ticked(seven, sign_in, days_ago, is_offered):
    school, left_on = seven.schools[6], timezone.localdate() - timedelta(days=days_ago)
    seven.cluster.memberships.filter(school=school).update(starts_on=left_on - timedelta(days=9), ends_on=left_on)
    client = sign_in(seven.organiser)
    form = client.get(page("draft", seven.cluster))

    press(client, press(client, form, "look", title="Course", net="600"), "save")

    assert (f"{school} (has left)" in words(form)) == is_offered
    assert SharedInvoice.objects.get().shares.count() == 6


def test_a_school_that_left_shares_a_late_invoice_only_by_its_own_answer(seven, sign_in):
    school, client = seven.schools[6], sign_in(seven.organiser)
    seven.cluster.memberships.filter(school=school).update(ends_on=timezone.localdate())
    typed = {"title": "Course", "net": "700", f"takes_{key_of(school)}": "on"}

    press(client, press(client, client.get(page("draft", seven.cluster)), "look", **typed), "save")

    invoice = SharedInvoice.objects.get()
    share = invoice.shares.get(school=school)
    assert share.net_pence == 10_000
    assert "only an answer counts" in why_not_issued(invoice, [share])


def test_a_ticked_school_that_leaves_while_the_form_is_open_keeps_the_share_that_the_page_showed(seven, sign_in):
    client = sign_in(seven.organiser)
    looked = press(client, client.get(page("draft", seven.cluster)), "look", title="Course", net="700")
    seven.cluster.memberships.filter(school=seven.schools[6]).update(ends_on=timezone.localdate())

    press(client, looked, "save")

    invoice = SharedInvoice.objects.get()
    assert [share.net_pence for share in invoice.shares.all()] == [10_000] * 7
    assert f"{seven.schools[6]} (has left)" in words(client.get(page("change", invoice)))


def test_a_closed_school_where_nobody_is_left_is_not_offered(seven, sign_in):
    school, today = seven.schools[6], timezone.localdate()
    School.objects.filter(pk=school.pk).update(status=School.Status.CLOSED, closes_on=today - timedelta(days=1))
    for rows in (school.memberships, school.posts):
        rows.update(ends_on=today)

    assert str(school) not in words(sign_in(seven.organiser).get(page("draft", seven.cluster)))


def test_nobody_agrees_their_own_share_of_a_total_that_they_have_not_seen(seven, sign_in):
    head, school, invoice = seven.heads[1], seven.schools[1], seven.asked()
    factories.post(head, seven.cluster)
    client, organiser = sign_in(head), sign_in(seven.organiser)
    looked = press(client, client.get(page("change", invoice)), "look", **{f"figure_{key_of(school)}": "3"})
    press(organiser, organiser.get(page("change", invoice)), "save", net="12,500", vat="2,500")

    stopped = press(client, looked, "save")

    assert "Your school £2,500.00" in words(stopped)
    assert share_of(invoice, school).answer is None
    press(client, stopped, "save")
    assert (share_of(invoice, school).net_pence, share_of(invoice, school).answer.given_by) == (250_000, head)


def test_a_change_that_comes_after_the_recharges_is_said_to_be_too_late(seven, sign_in):
    invoice, client = seven.agreed(), sign_in(seven.organiser)
    opened = client.get(page("change", invoice))
    actions.issue(invoice, by=seven.organiser)

    assert "What you sent wasn’t saved" in words(press(client, opened, "save", net="1,300"))
