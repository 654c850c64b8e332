"""A head teacher asks about a share, and the school's business manager also manages the group's money."""

import pytest

from ledger import actions, home
from ledger.shares.actions import agree, query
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
