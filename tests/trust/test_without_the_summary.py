"""What costs a school money reaches its leaders, also those who have stopped the daily summary. And only once."""

from datetime import date

from home import actions as home
from ledger import actions as ledger
from outbox import actions as outbox
from resources import actions as resources
from resources.bookings import actions as bookings
from resources.models import Absence, Gate, Resource
from resources.staff import absences
from tests import factories
from tests.present import now
from tests.resources.conftest import draft, minibus, share, third
from tests.resources.staff.conftest import add, agree, therapist
from tests.trust.test_insiders import agreed

__all__ = ["add", "agree", "draft", "minibus", "now", "share", "therapist", "third"]


def test_the_school_that_paid_the_supplier_hears_that_its_share_rose_or_that_nobody_pays(cast, news_to):
    invoice = agreed(cast, paid_by=cast.moss_bank, net_pence=100_00, by=cast.sbm)
    outbox.choose_summary(cast.member.pk, is_wanted=False)

    invoice.split, parts = "places", {cast.moss_bank: 9, cast.brook_lane: 1}
    ledger.redraft(invoice, parts=parts, payers={cast.moss_bank: (100_00, 0)}, by=cast.organiser)
    assert "from £50.00 to £90.00" in news_to(cast.member)[-1]

    ledger.withdraw(invoice, by=cast.organiser)
    assert "won’t pay you" in news_to(cast.member)[-1]


def test_the_employer_and_the_person_hear_that_a_school_calls_visits_off(cast, therapist, add, agree, told):
    add(cast.moss_bank)
    agree()
    outbox.choose_summary(cast.lender.pk, is_wanted=False)
    told()

    away = Absence(shared=therapist, school=cast.moss_bank, starts_on=date(2027, 1, 14), ends_on=date(2027, 1, 22))
    absences.be_away(away, by=cast.sbm)

    assert {cast.lender.email, therapist.person.email} <= told().keys()


def test_stopping_the_summary_does_not_lose_what_needs_doing(cast, news_to):
    factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, "2027-01-14")
    home.set_closed_days(cast.moss_bank, {date(2027, 1, 14): "INSET"}, by=cast.sbm)

    outbox.choose_summary(cast.organiser.pk, is_wanted=False)

    assert "closed on Thursday 14 January" in news_to(cast.organiser)[-1]


def test_one_email_says_that_the_insurance_runs_out_before_a_term_of_bookings(cast, minibus, draft, emails_to):
    first = bookings.book(draft(), until=date(2027, 2, 4), by=cast.sbm)
    if first.is_asked:
        bookings.approve(first, by=cast.lender)
    before, minibus = len(emails_to(cast.sbm)), Resource.objects.for_guard().get(pk=minibus.pk)

    gates = {Gate.Kind.values[0]: date(2027, 1, 1)}
    resources.change(minibus, groups=[cast.cluster], gates=gates, seen=minibus.version, by=cast.lender)

    [email] = emails_to(cast.sbm)[before:]
    assert "later bookings: Thursday 21 January; Thursday 28 January; Thursday 4 February." in email.text


def test_the_person_is_emailed_at_once_if_tomorrows_visit_is_called_off(cast, therapist, add, agree, now, emails_to):
    add(cast.moss_bank)
    agree()
    now.move_to("2027-01-13T16:30Z")

    away = Absence(shared=therapist, school=cast.moss_bank, starts_on=date(2027, 1, 14), ends_on=date(2027, 1, 15))
    absences.be_away(away, by=cast.sbm)

    assert f"{cast.moss_bank} says: {away}" in emails_to(therapist.person)[-1].text
