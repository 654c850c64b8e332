"""A head teacher asks about a share, and the school's business manager also manages the group's money."""

import pytest

from ledger import actions, home
from ledger.shares.actions import agree, query
from outbox.actions import URGENT_LINE
from outbox.models import Email
from tests import factories


@pytest.fixture
def manager(seven):
    person = factories.person()
    factories.post(person, seven.schools[2], "sbm")
    factories.post(person, seven.cluster)
    return person


@pytest.fixture
def share(seven):
    share = seven.asked().shares.get(school=seven.schools[2])
    return query(share, reason="We never went", by=seven.heads[2])


def test_the_question_waits_for_the_colleague(manager, share):
    assert [thing.text for thing in home.waiting_for(manager)] == ["School 103 has a question"]


def test_the_head_teacher_hears_at_once_that_the_colleague_agreed(seven, manager, share, emails_to):
    agree(share, by=manager)

    assert "which you had asked about" in emails_to(seven.heads[2])[-1].body


def test_the_head_teacher_hears_at_once_that_the_colleague_raised_it(seven, manager, share, emails_to):
    actions.redraft(share.invoice, parts=seven.parts | {share.school: 3}, payers=seven.payers, by=manager)

    assert "which you had asked about" in emails_to(seven.heads[2])[-1].body


def test_the_head_teacher_hears_that_their_question_was_replaced(seven, manager, share, emails_to):
    query(share, reason="Which day?", by=manager)

    assert "has replaced your question" in emails_to(seven.heads[2])[-1].body


def test_issuing_the_recharges_at_once_does_not_stop_that_email(seven, manager, share):
    agree(share, by=manager)

    for other in share.invoice.shares.needing_agreement().unanswered():
        agree(other, by=seven.organiser)
    actions.issue(share.invoice, by=manager)

    assert Email.objects.get(template=URGENT_LINE).state != Email.State.WITHDRAWN
