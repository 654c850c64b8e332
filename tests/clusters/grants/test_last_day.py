"""The last day of someone's access is changed."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError

from clusters.actions import close
from clusters.grants import actions
from clusters.models import Grant
from outbox.models import Email
from tests import factories
from tests.pages import day_in, queries, submit, words
from tests.present import in_days, now

__all__ = ["now"]

NO_DAY = {"last_on_day": "", "last_on_month": "", "last_on_year": ""}


@pytest.fixture
def grant(cast):
    """The governor may read the cluster's accounts for ten more days."""
    grant = Grant(group=cast.cluster, what="accounts", ends_on=in_days(10))
    return actions.give(grant, email=cast.governor.email, name="An auditor", by=cast.organiser)


@pytest.mark.parametrize("days", [0, 30, None])
def test_it_ends_sooner_later_or_never(cast, grant, sign_in, news_to, days):
    chair, typed = cast.of_cluster.chair, NO_DAY if days is None else day_in("last_on", in_days(days))

    submit(sign_in(cast.organiser), "clusters:change_grant", grant.pk, **typed)

    assert Grant.objects.get().ends_on == (None if days is None else in_days(days + 1))
    assert f"You can now read the accounts of {cast.cluster}" in news_to(cast.governor)[-1]
    assert "let someone from outside the group read its accounts" in news_to(chair)[-1]


def test_a_day_that_has_passed_is_refused(cast, grant, sign_in):
    refused = submit(sign_in(cast.organiser), "clusters:change_grant", grant.pk, **day_in("last_on", in_days(-1)))

    assert "must be today or later" in words(refused)


def test_nobody_extends_their_own_access(cast, grant):
    factories.post(cast.governor, cast.cluster)

    with pytest.raises(ValidationError, match="your own access"):
        actions.change_last_day(grant, ends_on=None, by=cast.governor)


def test_access_that_was_stopped_stays_stopped(cast, grant):
    actions.end(grant, by=cast.organiser)

    with pytest.raises(ValidationError, match="already ended"):
        actions.change_last_day(grant, ends_on=None, by=cast.organiser)


def test_the_invitation_can_be_sent_again_at_once(cast, grant, now):
    now.shift(timedelta(hours=1))
    actions.change_last_day(grant, ends_on=None, by=cast.organiser)

    actions.resend(grant, by=cast.organiser)

    assert Email.objects.about(grant).count() == 2


def test_a_reader_whose_access_has_run_out_reads_why_their_home_page_is_empty(cast, sign_in, now):
    auditor, grant = factories.person(), Grant(group=cast.cluster, what=Grant.What.ACCOUNTS, ends_on=in_days(2))
    actions.give(grant, email=auditor.email, by=cast.organiser)
    has_ended = f"Your access to the accounts of {cast.cluster} has ended"
    assert has_ended not in words(sign_in(auditor).get("/"))

    now.move_to(in_days(2))

    said = words(sign_in(auditor).get("/"))
    assert (has_ended in said, "not in a group yet" in said) == (True, False)
    assert queries(sign_in(auditor), "/") <= 12


def test_a_reader_of_a_closed_group_does_not_read_that_their_access_has_ended(cast, sign_in):
    auditor = factories.person()
    papers, _ = (
        actions.give(Grant(group=cast.cluster, what=what), email=auditor.email, by=cast.organiser)
        for what in ("papers", "accounts")
    )
    actions.end(papers, by=cast.organiser)

    close(cast.cluster, reason="Merged", by=cast.officer)

    assert f"You can’t read the accounts of {cast.cluster} while it’s closed" in words(sign_in(auditor).get("/"))
