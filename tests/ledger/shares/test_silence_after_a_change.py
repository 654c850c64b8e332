"""When no answer counts as agreement, once the shared invoice was changed: only as the school was told."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from clusters.models import HistoryLine, Membership, Post
from clusters.permissions.table import Job
from ledger import actions
from ledger.models import Share, SharedInvoice
from ledger.shares.actions import agree, ask_newcomers, query, remind_in_time, reply
from outbox.delivery import deliver
from outbox.models import Email
from tests import factories
from tests.ledger.conftest import VAT
from tests.ledger.pages import row_of, share_of
from tests.pages import text


@pytest.fixture(autouse=True)
def joined(seven):
    Membership.objects.update(accepted_at=timezone.now() - timedelta(days=9))
    Post.objects.update(accepted_at=timezone.now() - timedelta(days=9))


def asks(person):
    return Email.objects.filter(recipient=person, template="ledger/emails/asked", once="").order_by("pk")


def exact(seven, pounds):
    parts = {seven.schools[n]: each * 100 for n, each in pounds.items()}
    return parts, sum(parts.values())


def ask(seven, pounds, **when):
    parts, net = exact(seven, pounds)
    return actions.ask(seven.drafted(parts=parts, net_pence=net, vat_pence=0), by=seven.organiser, **when)


def change(seven, pounds):
    invoice = SharedInvoice.objects.get()
    parts, invoice.net_pence = exact(seven, pounds)
    return actions.redraft(invoice, parts=parts, payers={seven.schools[0]: (invoice.net_pence, 0)}, by=seven.organiser)


def go_past(time_machine):
    day = SharedInvoice.objects.get().answer_by + timedelta(days=1)
    time_machine.move_to(f"{day}T10:00Z")


def row(seven, sign_in, name):
    return row_of(sign_in(seven.organiser).get(SharedInvoice.objects.get().get_absolute_url()), name)


def test_a_change_for_another_school_does_not_bring_the_last_day_forward(seven, time_machine, sign_in):
    promised = timezone.localdate() + timedelta(days=60)
    ask(seven, {1: 100, 2: 100}, answer_by=promised)
    deliver()
    invoice = change(seven, {1: 100, 2: 150})
    deliver()
    agree(share_of(invoice, seven.schools[2]), by=seven.heads[2])
    time_machine.move_to(timezone.now() + timedelta(days=20))

    assert "counts as agreement" not in row(seven, sign_in, "School 102")


def test_silence_does_not_count_where_the_email_said_that_it_cannot_go_ahead(seven, time_machine, sign_in):
    ask(seven, {1: 600})
    deliver()
    assert "It can’t go ahead until School 102 has agreed" in asks(seven.heads[1]).get().body
    go_past(time_machine)
    before = Email.objects.count()

    change(seven, {1: 500})

    assert Email.objects.count() == before
    assert "counts as agreement" not in row(seven, sign_in, "School 102")


def test_silence_does_not_count_for_a_school_that_accepted_its_place_after_its_email(seven, time_machine, sign_in):
    Membership.objects.filter(school=seven.schools[1]).update(accepted_at=None)
    ask(seven, {1: 100, 2: 100})
    deliver()
    assert "It can’t go ahead until School 102 has agreed" in asks(seven.heads[1]).get().body
    time_machine.move_to(timezone.now() + timedelta(days=1))
    Membership.objects.filter(school=seven.schools[1]).update(accepted_at=timezone.now())
    time_machine.move_to(timezone.now() + timedelta(days=1))
    change(seven, {1: 100, 2: 150})
    deliver()
    go_past(time_machine)

    assert "counts as agreement" not in row(seven, sign_in, "School 102")


@pytest.mark.parametrize("first", ["failed", "queued"])
def test_an_email_about_one_school_does_not_ask_the_other_school_of_its_head(seven, time_machine, sign_in, first):
    seven.heads[1].posts.all().delete()
    factories.post(seven.heads[2], seven.schools[1], Job.HEAD)
    Post.objects.update(accepted_at=timezone.now() - timedelta(days=9))
    ask(seven, {1: 100, 2: 100})
    Email.objects.update(state=first)
    change(seven, {1: 100, 2: 150})
    deliver()
    assert "School 102" not in asks(seven.heads[2]).get(state="sent").body
    go_past(time_machine)

    assert "counts as agreement" not in row(seven, sign_in, "School 102")


def test_a_reminder_or_a_reply_does_not_make_up_for_the_email_that_did_not_arrive(seven):
    factories.post(seven.heads[2], seven.schools[1], Job.SBM)
    invoice = ask(seven, {1: 100, 2: 100})
    Email.objects.update(state="failed")
    remind_in_time(invoice)
    questioned = query(share_of(invoice, seven.schools[2]), reason="What is it for?", by=seven.heads[2])
    reply(questioned, text="The course", by=seven.organiser)
    deliver()
    assert not share_of(invoice, seven.schools[1]).must_answer

    assert share_of(change(seven, {1: 100, 2: 150}), seven.schools[1]).must_answer


def test_asking_a_head_again_changes_nothing_for_other_invoices_or_for_schools_that_they_do_not_lead(seven):
    factories.post(seven.heads[2], seven.schools[1], Job.SBM)
    factories.post(seven.heads[2], seven.schools[3], "teacher")
    ask(seven, {1: 100})
    invoice = ask(seven, {1: 100, 2: 100, 3: 100})
    outdated = asks(seven.heads[2]).last()
    parts, invoice.net_pence = exact(seven, {1: 100, 2: 150, 3: 100})

    actions.redraft(invoice, parts=parts, payers={seven.schools[0]: (350_00, 0)}, by=seven.organiser)

    assert list(Share.objects.filter(must_answer=True)) == [share_of(invoice, seven.schools[1])]
    assert list(Email.objects.exclude(state="queued")) == [outdated]


def test_a_school_that_was_never_emailed_is_not_asked_by_its_acting_heads_own_email(seven, time_machine, sign_in):
    seven.heads[1].posts.update(ends_on=timezone.localdate())
    ask(seven, {1: 100, 2: 100, 3: 100})
    deliver()
    time_machine.move_to(timezone.now() + timedelta(days=1))
    post = factories.post(seven.heads[2], seven.schools[1], Job.HEAD, starts_on=timezone.localdate())
    Post.objects.filter(pk=post.pk).update(accepted_at=timezone.now())
    time_machine.move_to(timezone.now() + timedelta(days=1))
    change(seven, {1: 100, 2: 100, 3: 150})
    deliver()
    assert not Email.objects.filter(body__contains="School 102")
    go_past(time_machine)

    assert "counts as agreement" not in row(seven, sign_in, "School 102")


def test_a_school_that_had_to_answer_still_must_when_it_is_asked_again(seven, time_machine, sign_in):
    ask(seven, {1: 600})
    change(seven, {1: 100})
    change(seven, {1: 200})
    deliver()
    go_past(time_machine)

    assert "that counts" not in asks(seven.heads[1]).get(state="sent").body
    assert "counts as agreement" not in row(seven, sign_in, "School 102")


def test_silence_counts_where_the_email_that_arrived_said_so(seven, time_machine, sign_in):
    seven.heads[1].posts.all().delete()
    factories.post(seven.heads[2], seven.schools[1], Job.HEAD)
    Post.objects.update(accepted_at=timezone.now() - timedelta(days=9))
    ask(seven, {1: 100, 2: 100})
    change(seven, {1: 110, 2: 110})
    deliver()
    assert "If School 102 doesn’t answer by then, that counts" in asks(seven.heads[2]).get(state="sent").body
    change(seven, {1: 110, 2: 150})
    deliver()
    go_past(time_machine)
    assert "counts as agreement" in row(seven, sign_in, "School 102")


@pytest.mark.parametrize("meanwhile", [[{2: 100}], [{1: 0, 2: 100}], [{2: 100}, {1: 90, 2: 100}]])
def test_a_school_that_is_left_out_and_put_back_must_answer(seven, time_machine, meanwhile):
    invoice = ask(seven, {1: 100, 2: 100})
    query(share_of(invoice, seven.schools[1]), reason="We never ordered this", by=seven.heads[1])
    for shares in meanwhile:
        change(seven, shares)
    invoice = change(seven, {1: 100, 2: 100})
    agree(share_of(invoice, seven.schools[2]), by=seven.heads[2])
    deliver()
    go_past(time_machine)

    with pytest.raises(ValidationError, match=f"Wait for {seven.schools[1]}"):
        actions.issue(invoice, by=seven.organiser)


@pytest.mark.parametrize("meanwhile", [{1: 100, 2: 100}, {2: 100}, {1: 0, 2: 100}])
def test_adding_the_invoice_again_does_not_get_round_an_objection(seven, time_machine, meanwhile):
    first = ask(seven, {1: 100, 2: 100})
    query(share_of(first, seven.schools[1]), reason="We never ordered this", by=seven.heads[1])
    actions.withdraw(change(seven, meanwhile), by=seven.organiser)
    second = ask(seven, {1: 99, 2: 100})
    deliver()
    time_machine.move_to(second.answer_by + timedelta(days=2))

    assert "It can’t go ahead until School 102 has agreed" in asks(seven.heads[1]).last().body
    with pytest.raises(ValidationError, match="Wait for School 102 to agree"):
        actions.issue(second, by=seven.organiser)


def test_a_question_also_stops_a_copy_of_the_invoice_that_was_added_before(seven, time_machine, sign_in):
    first, copy = ask(seven, {1: 100}), ask(seven, {1: 100})
    deliver()
    query(share_of(first, seven.schools[1]), reason="We never ordered this", by=seven.heads[1])
    time_machine.move_to(copy.answer_by + timedelta(days=2))
    agree(share_of(first, seven.schools[1]), by=seven.heads[1])

    with pytest.raises(ValidationError, match="Wait for School 102 to agree"):
        actions.issue(copy, by=seven.organiser)
    for page in ("/", "/costs/", f"/groups/{seven.cluster.slug}/costs/"):  # they fetch only some of its columns
        assert sign_in(seven.organiser).get(page).status_code == 200


@pytest.mark.parametrize("why", ["it agreed", "it raised its own share", "a year passed", "another group asks"])
def test_silence_counts_again_after_a_question(seven, time_machine, why):
    first = ask(seven, {1: 100})
    query(share_of(first, seven.schools[1]), reason="What is it for?", by=seven.heads[1])
    if why == "it agreed":
        agree(share_of(first, seven.schools[1]), by=seven.heads[1])
    elif why == "it raised its own share":
        parts, first.net_pence = exact(seven, {1: 110})
        actions.redraft(first, parts=parts, payers={seven.schools[0]: (110_00, 0)}, by=seven.heads[1])
    elif why == "a year passed":
        time_machine.move_to(timezone.now() + timedelta(days=366))
    else:
        seven.cluster = factories.partnership("Learning partnership", *seven.schools)
        Membership.objects.update(accepted_at=timezone.now())

    ask(seven, {1: 50})

    assert "that counts as agreement" in asks(seven.heads[1]).last().body


def test_a_question_stays_when_another_school_or_another_invoice_is_agreed(seven):
    questioned, other = ask(seven, {1: 100, 2: 100}), ask(seven, {1: 100})
    query(share_of(questioned, seven.schools[1]), reason="What is it for?", by=seven.heads[1])

    agree(share_of(questioned, seven.schools[2]), by=seven.heads[2])
    agree(share_of(other, seven.schools[1]), by=seven.heads[1])
    parts, other.net_pence = exact(seven, {1: 110})
    actions.redraft(other, parts=parts, payers={seven.schools[0]: (110_00, 0)}, by=seven.heads[1])
    ask(seven, {1: 50})

    assert "It can’t go ahead until School 102 has agreed" in asks(seven.heads[1]).last().body


def test_a_questioned_share_that_is_lowered_agreed_and_raised_again_needs_an_answer(seven, time_machine):
    query(share_of(ask(seven, {1: 400}), seven.schools[1]), reason="That’s too much", by=seven.heads[1])
    agree(share_of(change(seven, {1: 1}), seven.schools[1]), by=seven.heads[1])
    invoice = change(seven, {1: 400})
    deliver()
    go_past(time_machine)

    with pytest.raises(ValidationError, match="Wait for School 102 to agree"):
        actions.issue(invoice, by=seven.organiser)


@pytest.mark.parametrize("ask_again", [remind_in_time, ask_newcomers])
@pytest.mark.parametrize(
    ("state", "has_left", "days", "counts"),
    [
        pytest.param("sent", True, 8, True, id="arrived"),
        pytest.param("failed", True, 1, False, id="bounced"),
        pytest.param("failed", False, 1, True, id="can be sent again"),
        pytest.param("queued", False, 1, True, id="still waits"),
        pytest.param("queued", False, 8, False, id="held up for over a week"),
    ],
)
def test_a_later_email_says_that_silence_counts_only_if_it_still_can(
    seven, time_machine, emails_to, ask_again, state, has_left, days, counts
):
    invoice = ask(seven, {1: 100})
    asks(seven.heads[1]).update(state=state, sent_at=timezone.now() if has_left else None)
    time_machine.move_to(timezone.now() + timedelta(days=days))
    newcomer = factories.person()
    factories.post(newcomer, seven.schools[1], Job.SBM)

    ask_again(invoice)

    (email,) = emails_to(newcomer)
    assert ("counts as agreement" in email.text, "It can’t go ahead until" in email.text) == (counts, not counts)


@pytest.mark.parametrize(("state", "counts"), [("sent", True), ("failed", False)])
def test_pages_say_that_silence_counts_only_if_the_email_did_not_bounce(seven, sign_in, state, counts):
    invoice, client = ask(seven, {1: 100}), sign_in(seven.heads[1])
    asks(seven.heads[1]).update(state=state, sent_at=timezone.now())
    share = invoice.shares.get(school=seven.schools[1])

    pages = [client.get(url) for url in (invoice.get_absolute_url(), reverse("ledger:agree", args=[share.pk]))]

    assert ["that counts as agreement" in text(page) for page in pages] == [counts, counts]


def test_whoever_issues_reads_why_a_school_that_has_left_holds_it_up(seven):
    invoice = ask(seven, {1: 100})
    Membership.objects.filter(school=seven.schools[1]).update(ends_on=timezone.localdate())

    with pytest.raises(ValidationError, match=r"School 102 isn’t in .*, so only an answer counts"):
        actions.issue(invoice, by=seven.organiser)


def test_a_school_that_is_asked_again_has_ten_school_days_again(seven, time_machine):
    ask(seven, {1: 100})
    time_machine.move_to("2027-01-12T09:00Z")

    change(seven, {1: 150})

    assert str(SharedInvoice.objects.get().answer_by) == "2027-01-26"


def test_a_school_that_is_added_by_a_change_must_answer(seven):
    ask(seven, {1: 0, 2: 100})

    assert share_of(change(seven, {1: 100, 2: 100}), seven.schools[1]).must_answer


def test_whoever_asks_agrees_only_the_share_of_their_own_school(seven):
    factories.post(seven.organiser, seven.schools[1], Job.SBM)

    invoice = ask(seven, {1: 100, 2: 100})

    assert [bool(share_of(invoice, school).answer) for school in seven.schools[1:3]] == [True, False]
    assert HistoryLine.objects.filter(text="agreed School 102’s share of “IOSH Managing Safely”").exists()


def test_a_change_by_someone_else_does_not_end_a_question(seven):
    query(share_of(ask(seven, {1: 100}), seven.schools[1]), reason="What is it for?", by=seven.heads[1])
    change(seven, {1: 110})

    assert share_of(ask(seven, {1: 50}), seven.schools[1]).must_answer


def test_a_change_adds_no_partner_where_nobody_has_joined(seven):
    ask(seven, {1: 100})
    seven.schools.append(factories.partner("East College"))

    with pytest.raises(ValidationError, match="East College can’t agree costs here yet"):
        change(seven, {1: 100, 7: 100})
    assert change(seven, {1: 110, 7: 0}).net_pence == 110_00


def test_a_school_is_asked_again_if_only_the_vat_that_it_reclaims_rises(seven):
    invoice = seven.agreed(vat_pence=0)
    invoice.vat_pence = VAT

    actions.redraft(invoice, parts=seven.parts, payers=seven.payers, by=seven.organiser)

    assert not share_of(invoice, seven.schools[1]).answer


@pytest.mark.parametrize(("lowered", "is_kept"), [(0, False), (2, True)])
def test_a_lower_fee_keeps_the_answers_of_others_unless_it_is_ones_own(seven, lowered, is_kept):
    parts, net = exact(seven, {0: 100, 1: 100, 2: 100})
    fee = seven.agreed(into_fund=seven.fund(), parts=parts, net_pence=net, vat_pence=0)
    parts, fee.net_pence = exact(seven, {0: 100, 1: 100, 2: 100, lowered: 50})

    actions.redraft(fee, parts=parts, payers={}, by=seven.organiser)

    assert bool(share_of(fee, seven.schools[1]).answer) == is_kept


def test_lowering_ones_own_share_of_a_suppliers_invoice_keeps_the_answers_of_others(seven):
    factories.post(seven.organiser, seven.schools[2], Job.SBM)
    agree(share_of(ask(seven, {1: 100, 2: 100}), seven.schools[1]), by=seven.heads[1])

    assert share_of(change(seven, {1: 100, 2: 50}), seven.schools[1]).answer
