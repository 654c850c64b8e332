"""What schools answer about their share, and when no answer counts as agreement."""

from datetime import UTC, date, datetime, timedelta

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.db.models import F
from django.utils import timezone

from clusters.models import HistoryLine, Membership, Post
from common.money import pounds
from ledger import actions
from ledger.corrections.actions import correct
from ledger.models import Share, SharedInvoice
from ledger.shares.actions import agree, query, remind, remind_in_time, reply, set_silence_limit
from ledger.shares.models import with_silence
from ledger.tasks import remind_of_shares
from meetings.terms.models import Term
from outbox.models import Email, label_of
from tests import factories
from tests.ledger.pages import let_the_day_pass, share_of
from tests.pages import text

# --- answering ----------------------------------------------------------------------------------------


def test_a_school_agrees_once(seven):
    invoice = seven.asked()

    share = agree(agree(share_of(invoice, seven.schools[1]), by=seven.heads[1]), by=seven.heads[1])

    assert share.answer.is_agreed
    assert share.answer.given_by == seven.heads[1]
    lines = HistoryLine.objects.about(label_of(invoice)).filter(text__startswith="agreed")
    assert [line.text for line in lines] == ["agreed School 102’s share of “IOSH Managing Safely”"]


def test_a_question_and_an_agreement_take_each_others_place(seven):
    share = query(share_of(seven.asked(), seven.schools[1]), reason=" We booked one place. ", by=seven.heads[1])
    assert str(share.answer) == "Question: We booked one place."

    assert str(agree(share, by=seven.heads[1]).answer) == "Agreed"

    assert not query(share, reason="We booked one place", by=seven.heads[1]).answer.is_agreed
    with pytest.raises(ValidationError, match="Enter your question"):
        query(share, reason="  ", by=seven.heads[1])


def test_only_an_open_question_is_answered_and_the_school_can_ask_it_again(seven):
    share = share_of(seven.asked(), seven.schools[1])
    with pytest.raises(ValidationError, match="no longer has a question"):
        reply(share, text="Yes", by=seven.organiser)
    share = query(share, reason="Is VAT included?", by=seven.heads[1])

    reply(share, text="See the invoice", seen=share.version, by=seven.organiser)

    with pytest.raises(ValidationError, match="no longer has a question"):
        reply(share, text="Yes", by=seven.heads[0])
    assert query(share, reason="Is VAT included?", by=seven.heads[1]).answer.is_question


def test_nobody_answers_before_they_are_asked_for_nothing_or_once_it_is_issued(seven):
    nothing = seven.asked(parts=dict(zip(seven.schools, (1, 0, 1, 1, 1, 1, 1), strict=True)))
    withdrawn = actions.withdraw(seven.asked(), by=seven.organiser)

    for invoice, problem in [
        (seven.drafted(), "haven’t been asked yet"),
        (nothing, "This share is £0.00"),
        (withdrawn, "was withdrawn"),
        (seven.issued(), "The recharges are issued"),
    ]:
        share = share_of(invoice, seven.schools[1])
        with pytest.raises(ValidationError, match=problem):
            agree(share, by=seven.heads[1])
        with pytest.raises(ValidationError, match=problem):
            query(share, reason="No", by=seven.heads[1])


def test_an_answer_to_a_share_that_was_changed_meanwhile_is_refused(seven):
    invoice = seven.asked()
    seen = Share.objects.for_guard().get(invoice=invoice, school=seven.schools[1])
    actions.redraft(invoice, parts=seven.parts, payers=seven.payers, by=seven.organiser)

    with pytest.raises(ValidationError, match="was changed since you opened the page"):
        agree(seen, by=seven.heads[1])


def test_schools_that_have_not_answered_are_asked_again_once_a_day(seven, emails_to):
    invoice = seven.asked()
    agree(share_of(invoice, seven.schools[1]), by=seven.heads[1])
    query(share_of(invoice, seven.schools[2]), reason="We booked one place.", by=seven.heads[2])
    before = [len(emails_to(head)) for head in seven.heads]

    assert remind(invoice, by=seven.organiser) == 4
    with pytest.raises(ValidationError, match="They were reminded today"):
        remind(invoice, by=seven.organiser)
    remind_in_time(invoice)

    assert [len(emails_to(head)) for head in seven.heads] == [each + (at > 2) for at, each in enumerate(before)]
    assert emails_to(seven.heads[3])[-1].subject.startswith("Reminder: agree your share of “IOSH Managing Safely” by ")


def test_a_reminder_after_the_last_day_names_no_day(seven, emails_to):
    invoice = seven.asked()
    let_the_day_pass()

    remind(invoice, by=seven.organiser)

    reminder = emails_to(seven.heads[3])[-1]
    assert reminder.subject == "Reminder: agree your share of “IOSH Managing Safely”"
    assert "Please answer today. It can’t go ahead until School 104 has agreed." in reminder.body


def test_schools_are_reminded_once_before_the_last_day_and_not_at_a_weekend(seven, emails_to):
    with time_machine.travel(datetime(2027, 1, 12, 9, tzinfo=UTC)):
        invoice = seven.asked()
    assert str(invoice.answer_by) == "2027-01-26"
    before = len(emails_to(seven.heads[3]))

    for day, reminders in [(22, 0), (23, 0), (25, 1), (26, 1)]:
        with time_machine.travel(datetime(2027, 1, day, 8, tzinfo=UTC)):
            remind_of_shares()
        assert len(emails_to(seven.heads[3])) == before + reminders

    # Whoever is asked again, because the share has grown, is also reminded again.
    actions.redraft(invoice, parts={seven.schools[3]: 1}, payers=seven.payers, by=seven.organiser)
    assert SharedInvoice.objects.get().reminded_at is None


def test_nobody_is_reminded_who_need_not_answer(seven, told):
    for invoice, problem in [
        (seven.drafted(), "There are no schools left to remind"),
        (seven.issued(), "The recharges are issued"),
    ]:
        with pytest.raises(ValidationError, match=problem):
            remind(invoice, by=seven.organiser)

    withdrawn = actions.withdraw(seven.asked(), by=seven.organiser)
    told()
    remind_in_time(withdrawn)  # the task had found it just before
    assert told() == {}


# --- when no answer counts ----------------------------------------------------------------------------


@pytest.fixture
def invoice(seven):
    """£500.00 for the second school alone, which accepted its place in the group and was asked."""
    seven.cluster.memberships.update(accepted_at=timezone.now())
    return seven.asked(parts={seven.schools[1]: 1}, net_pence=41_667, vat_pence=8_333)


def test_silence_doesnt_count_if_the_email_was_held_up_for_over_a_week(seven, invoice):
    let_the_day_pass()
    Email.objects.update(created_at=F("sent_at") - timedelta(days=8))

    with pytest.raises(ValidationError, match="Wait for School 102 to agree"):
        actions.issue(invoice, by=seven.organiser)


def test_silence_counts_once_the_last_day_is_over(seven, invoice):
    with pytest.raises(ValidationError, match="Wait for School 102 to agree"):
        actions.issue(invoice, by=seven.organiser)
    assert not SharedInvoice.objects.ready_to_issue()

    let_the_day_pass()

    assert SharedInvoice.objects.ready_to_issue() == [invoice]
    assert actions.issue(invoice, by=seven.organiser).is_issued


def test_the_last_day_itself_is_left_to_the_school_and_to_its_email(seven, invoice, time_machine):
    def is_ready(sent_at):
        Email.objects.update(state="sent", sent_at=sent_at, created_at=sent_at - timedelta(weeks=1))
        return bool(SharedInvoice.objects.ready_to_issue())

    time_machine.move_to(f"{invoice.answer_by}T23:00Z")
    on_the_last_day = timezone.now()
    assert not is_ready(on_the_last_day)

    time_machine.shift(timedelta(hours=2))
    assert is_ready(on_the_last_day)
    assert not is_ready(timezone.now())


def test_silence_counts_only_if_a_budget_holder_had_joined_when_the_school_was_asked(seven, invoice):
    factories.post(factories.person(), seven.schools[1], "teacher")
    factories.post(factories.person(), seven.schools[1], "sbm")
    let_the_day_pass()
    posts = seven.schools[1].posts
    posts.update(accepted_at=invoice.asked_at)

    for job, counts in ("sbm", True), ("head", False):
        posts.filter(job=job).update(accepted_at=timezone.now() + timedelta(seconds=1))
        assert bool(SharedInvoice.objects.ready_to_issue()) == counts


SILENCE_DOES_NOT_COUNT = {
    "not accepted": lambda seven, invoice: seven.cluster.memberships.update(accepted_at=None),
    "accepted since": lambda seven, invoice: seven.cluster.memberships.update(accepted_at=timezone.now()),
    "left": lambda seven, invoice: seven.cluster.memberships.update(ends_on=timezone.localdate()),
    "above the limit": lambda seven, invoice: set_silence_limit(seven.schools[1], 49_999, by=seven.heads[1]),
    "always answers": lambda seven, invoice: set_silence_limit(seven.schools[1], 0, by=seven.heads[1]),
    "nobody there": lambda seven, invoice: seven.heads[1].posts.update(ends_on=timezone.localdate()),
    "question": lambda seven, invoice: query(invoice.shares.get(), reason="Why?", by=seven.heads[1]),
}


@pytest.mark.parametrize("reason", SILENCE_DOES_NOT_COUNT)
def test_silence_does_not_count(seven, invoice, reason):
    SILENCE_DOES_NOT_COUNT[reason](seven, invoice)
    let_the_day_pass()

    assert not SharedInvoice.objects.ready_to_issue()
    with pytest.raises(ValidationError, match="School 102"):
        actions.issue(invoice, by=seven.organiser)


def test_silence_does_not_count_for_a_school_that_was_asked_between_two_heads(seven, invoice, time_machine):
    seven.heads[1].posts.update(starts_on=timezone.localdate() + timedelta(days=42))
    Email.objects.update(state="sent", sent_at=timezone.now())

    time_machine.move_to(timezone.now() + timedelta(days=42))

    assert not SharedInvoice.objects.ready_to_issue()


def silent(seven, **fields):
    """An invoice about which the second school didn't answer in time, and the first agreed."""
    invoice = seven.asked(parts=dict.fromkeys(seven.schools[:2], 1), vat_pence=0, **fields)
    let_the_day_pass()
    return invoice


def test_the_limit_is_for_all_that_12_months_bring_and_credits_make_no_room(seven):
    seven.cluster.memberships.update(accepted_at=timezone.now())
    first, second = silent(seven, net_pence=60_000), silent(seven, net_pence=60_000)
    credit = silent(seven, net_pence=-60_000, payers={seven.schools[1]: (-60_000, 0)})
    agree(share_of(credit, seven.schools[1]), by=seven.heads[1])

    for invoice in (first, credit):
        actions.issue(invoice, by=seven.organiser)
    with pytest.raises(ValidationError, match="Wait for School 102 to agree"):
        actions.issue(second, by=seven.organiser)

    with time_machine.travel(timezone.now() + timedelta(days=366)):
        assert actions.issue(second, by=seven.organiser).is_issued


@pytest.mark.parametrize("own_part", [0, 1])
def test_a_school_that_would_pass_on_a_credit_must_answer(seven, own_part):
    """Its own share is nothing or less, however much it would pay."""
    seven.cluster.memberships.update(accepted_at=timezone.now())
    parts, payers = {seven.schools[0]: 1, seven.schools[1]: own_part}, {seven.schools[1]: (-5_000_000, 0)}
    credit = seven.asked(parts=parts, payers=payers, net_pence=-5_000_000, vat_pence=0)
    let_the_day_pass()

    with pytest.raises(ValidationError, match="Wait for School 102 to agree"):
        actions.issue(credit, by=seven.organiser)


def test_an_open_invitation_and_the_question_of_another_school_change_nothing(seven, invoice):
    factories.post(factories.person(), seven.schools[1], "sbm", accepted_at=None)
    query(seven.asked(parts={seven.schools[2]: 1}).shares.get(), reason="Why?", by=seven.heads[2])
    let_the_day_pass()

    assert SharedInvoice.objects.ready_to_issue() == [invoice]


def test_what_a_school_agreed_and_the_silence_of_another_use_up_none_of_its_limit(seven, invoice):
    earlier = seven.asked(parts=dict.fromkeys(seven.schools[1:3], 1), net_pence=2_000, vat_pence=0)
    agree(share_of(earlier, seven.schools[1]), by=seven.heads[1])
    let_the_day_pass()

    actions.issue(earlier, by=seven.organiser)

    assert actions.issue(invoice, by=seven.organiser).is_issued


def test_what_was_cancelled_uses_up_none_of_the_limit(seven):
    seven.cluster.memberships.update(accepted_at=timezone.now())
    first, second = silent(seven, net_pence=60_000), silent(seven, net_pence=60_000)

    actions.cancel(actions.issue(first, by=seven.organiser), reason="Entered twice", by=seven.organiser)

    assert actions.issue(second, by=seven.organiser).is_issued


def test_a_correction_always_needs_an_answer(seven):
    """Else many small changes, none of them answered, would come to more than the limit."""
    invoice = seven.issued(parts=dict.fromkeys(seven.schools[:2], 1), net_pence=2_000, vat_pence=0)
    seven.cluster.memberships.update(accepted_at=timezone.now())
    change = correct(invoice, parts={seven.schools[1]: 1}, reason="One withdrew", by=seven.organiser)
    actions.ask(change, by=seven.organiser)
    let_the_day_pass()

    with pytest.raises(ValidationError, match="Wait for School 102 to agree"):
        actions.issue(change, by=seven.organiser)


def test_facts_about_shares_take_no_queries(seven, django_assert_num_queries):
    Membership.objects.update(accepted_at=timezone.now())  # so that silence can count
    seven.asked()

    with django_assert_num_queries(3):
        for share in with_silence(Share.objects.needing_agreement().with_answers().select_related("invoice"))[1:]:
            assert not share.is_agreed


def add_to_invoice(seven, pence):
    invoice = SharedInvoice.objects.get()
    invoice.net_pence += pence
    payers = {seven.schools[0]: (invoice.net_pence, invoice.vat_pence)}
    return actions.redraft(invoice, parts=seven.parts, payers=payers, by=seven.organiser)


@pytest.mark.parametrize("changes", [[700], [700, 1400], [-700, 1400]])
def test_a_school_with_a_question_is_not_taken_to_be_silent_once_its_share_has_risen(seven, changes):
    Membership.objects.update(accepted_at=timezone.now() - timedelta(days=9))
    Post.objects.update(accepted_at=timezone.now() - timedelta(days=9))
    query(share_of(seven.asked(), seven.schools[1]), reason="We booked one place", by=seven.heads[1])

    for pence in changes:
        invoice = add_to_invoice(seven, pence)
    let_the_day_pass()

    share = share_of(invoice, seven.schools[1])
    assert share.answer.reply == f"Your share is now {pounds(share.net_pence)}."
    with pytest.raises(ValidationError, match=str(seven.schools[1])):
        actions.issue(SharedInvoice.objects.get(), by=seven.organiser)
    agree(share_of(invoice, seven.schools[1]), by=seven.heads[1])
    assert actions.issue(SharedInvoice.objects.get(), by=seven.organiser).is_issued


def test_a_written_reply_stays_when_the_share_rises(seven):
    share = query(share_of(seven.asked(), seven.schools[1]), reason="We booked one place", by=seven.heads[1])
    reply(share, text="It is shared equally", by=seven.organiser)

    invoice = add_to_invoice(seven, 700)

    assert share_of(invoice, seven.schools[1]).answer.reply == "It is shared equally"


EMAILS = {
    "arrived": lambda: Email.objects.update(state="sent", sent_at=timezone.now()),
    "still waits": lambda: None,
    "came back": lambda: Email.objects.update(state="failed", sent_at=timezone.now()),
    "arrived too late": lambda: Email.objects.update(state="sent", sent_at=timezone.now() + timedelta(days=19)),
    "was only a reminder": lambda: Email.objects.update(state="sent", sent_at=timezone.now(), once="reminder"),
    "was never written": lambda: Email.objects.all().delete(),
    "was another": lambda: Email.objects.update(state="sent", sent_at=timezone.now(), template="ledger/emails/other"),
}


@pytest.mark.parametrize("email", EMAILS)
def test_silence_counts_only_if_the_email_arrived_by_the_last_day(seven, invoice, time_machine, sign_in, email):
    EMAILS[email]()
    assert "our email didn’t reach" not in text(sign_in(seven.organiser).get(invoice.get_absolute_url()))

    time_machine.move_to(timezone.now() + timedelta(days=20))

    assert bool(SharedInvoice.objects.ready_to_issue()) == (email == "arrived")
    shown = text(sign_in(seven.organiser).get(invoice.get_absolute_url()))
    assert ("our email didn’t reach" in shown) == (email != "arrived")


def test_the_days_to_answer_skip_august_where_term_dates_are_missing(seven, time_machine):
    time_machine.move_to("2027-08-01T09:00Z")

    assert seven.asked().answer_by == date(2027, 9, 14)


def test_a_school_of_another_council_has_ten_of_its_own_school_days(seven, time_machine):
    other = factories.authority("803", "Earlyshire")
    factories.membership(seven.cluster, factories.school("Early School", area=other))
    for authority, last, first in (seven.cluster.authority, 23, date(2027, 9, 2)), (other, 9, date(2027, 8, 16)):
        Term.objects.create(authority=authority, first_day=date(2027, 6, 7), last_day=date(2027, 7, last))
        Term.objects.create(authority=authority, first_day=first, last_day=date(2027, 10, 15))
    time_machine.move_to("2027-07-09T15:00Z")

    assert seven.asked().answer_by == date(2027, 8, 27)
