"""A governor whose next term of office was entered as a second role."""

from datetime import date
from functools import partial

import pytest
from django.urls import reverse

from clusters.models import HistoryLine, Post
from clusters.people import actions as people
from clusters.permissions.table import Job
from tests import factories
from tests.pages import day_in, press, submit, words
from tests.together import overlapping

RENEWED_ON = date(2027, 1, 1)


@pytest.fixture
def first(cast):
    cast.governor.posts.update(ends_on=RENEWED_ON)
    return cast.governor.posts.get()


@pytest.mark.parametrize("answer", [{}, {"accepted_at": None}])
@pytest.mark.parametrize("last_on", [date(2026, 11, 23), date(2026, 12, 31)])
def test_removing_a_governor_ends_their_next_term_too(cast, first, sign_in, answer, last_on):
    second = factories.post(cast.governor, cast.moss_bank, Job.GOVERNOR, RENEWED_ON, **answer)
    office, client = factories.post(cast.governor, cast.governors, Job.CHAIR), sign_in(cast.officer)
    opened = client.get(reverse("end_post", args=[first.pk]))

    press(client, opened, **day_in("last_on", last_on))

    assert Post.objects.get(pk=second.pk).is_over
    assert Post.objects.get(pk=office.pk).ends_on == Post.objects.get(pk=first.pk).ends_on
    assert "The next term, from Friday 1 January 2027, won’t begin" in words(opened)
    assert "The role as chair of North governors ends too" in words(opened)
    assert "continues" not in words(opened)


def test_calling_off_the_next_term_leaves_the_present_one(cast, first, sign_in):
    second = factories.post(cast.governor, cast.moss_bank, Job.GOVERNOR, RENEWED_ON)

    submit(sign_in(cast.officer), "end_post", second.pk)

    assert list(cast.governor.posts.not_ended()) == [first]


def test_a_term_that_was_offered_after_someone_resigned_stands(cast, first, sign_in):
    client = sign_in(cast.officer)
    submit(client, "end_post", first.pk, **day_in("last_on", date(2026, 12, 18)))
    second = factories.post(cast.governor, cast.moss_bank, Job.GOVERNOR, RENEWED_ON)

    submit(client, "end_post", first.pk, **day_in("last_on", date(2026, 11, 23)))

    assert list(cast.governor.posts.not_ended()) == [second]


@pytest.mark.parametrize("last_on", [date(2026, 11, 23), date(2026, 12, 31)])
def test_one_email_tells_them_of_both_terms(cast, first, sign_in, emails_to, last_on):
    factories.post(cast.governor, cast.moss_bank, Job.GOVERNOR, RENEWED_ON)

    submit(sign_in(cast.officer), "end_post", first.pk, **day_in("last_on", last_on))

    (email,) = emails_to(cast.governor)
    assert "Your next term, from Friday 1 January 2027, won’t begin." in email.text


@pytest.mark.django_db(transaction=True)
def test_two_who_remove_a_governor_at_once_call_off_the_next_term_once(cast, first, emails_to):
    factories.post(cast.governor, cast.moss_bank, Job.GOVERNOR, RENEWED_ON)
    leave = partial(people.leave, first, successors={}, ends_on=RENEWED_ON, by=cast.officer)

    overlapping(leave, leave)

    assert HistoryLine.objects.count() == len(emails_to(cast.governor)) == 1
