"""Sharing something, changing what is said of it, no longer sharing it."""

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from clusters.models import HistoryLine, School
from common.editing import Overtaken
from resources import actions, tasks
from resources.bookings import actions as bookings
from resources.models import Resource


def last_line():
    return HistoryLine.objects.latest("pk").text


def test_something_is_shared_with_groups_that_its_school_is_in(cast, share):
    minibus = share(gates={"permit": "2027-01-14", "insurance": None})

    assert list(minibus.shared_with.all()) == [cast.cluster]
    assert minibus.papers == "Section 19 permit, valid until Thursday 14 January 2027"
    assert last_line() == "shared “Minibus” with North cluster"
    with pytest.raises(ValidationError, match="Choose groups that Brook Lane Primary School is in"):
        share(name="Coach", groups=[cast.foreign_cluster])
    with pytest.raises(ValidationError, match="Your school already shares something with this name"):
        share()


def test_the_history_says_what_was_changed(cast, minibus):
    minibus.place, minibus.rate_pence = "Garage", 1500

    actions.change(minibus, groups=[cast.cluster], gates={"permit": "2027-01-14"}, seen=1, by=cast.lender)

    assert last_line() == (
        "changed “Minibus”: “Where it is” is now Garage; “Price” is now £15 an hour; "
        "“Papers” is now Section 19 permit, valid until Thursday 14 January 2027"
    )
    with pytest.raises(Overtaken):
        actions.change(minibus, groups=[cast.cluster], seen=1, by=cast.organiser)


def test_whoever_booked_it_for_later_is_told_once_when_a_paper_runs_out_before(cast, booking, told, emails_to):
    minibus = booking.resource
    told()

    for seen, last_day in enumerate(("2027-01-13", "2027-01-12"), start=minibus.version):
        actions.change(minibus, groups=[cast.cluster], gates={"insurance": last_day}, seen=seen, by=cast.lender)

    assert told() == {cast.sbm.email: ["Can you still have Minibus on Thursday 14 January?"]}
    assert "Insurance, valid until Wednesday 13 January 2027" in emails_to(cast.sbm)[-1].text


def test_when_it_is_no_longer_shared_its_bookings_are_cancelled(cast, booking, draft, share, emails_to):
    cancelled = actions.withdraw(booking.resource, reason="It was sold", by=cast.lender)

    booking.refresh_from_db()
    assert (cancelled, booking.state, booking.reason) == (1, "cancelled", "It was sold")
    assert "It was sold" in emails_to(cast.sbm)[-1].text
    assert "/resources/?day=2027-01-14&part=morning&kind=vehicle" in emails_to(cast.sbm)[-1].text
    for again in (
        lambda: bookings.book(draft(), by=cast.sbm),
        lambda: actions.change(booking.resource, groups=[cast.cluster], seen=2, by=cast.lender),
        lambda: actions.withdraw(booking.resource, reason="It was sold", by=cast.lender),
    ):
        with pytest.raises(ValidationError, match="Brook Lane Primary School stopped sharing Minibus"):
            again()
    assert share().pk  # the name is free again


def test_what_a_closed_school_lent_is_withdrawn_with_its_bookings(cast, booking, emails_to):
    School.objects.filter(pk=cast.brook_lane.pk).update(name="N" * 200, told_apart_by="S" * 150)  # the longest
    School.objects.filter(pk=cast.brook_lane.pk).update(status="closed", closes_on="2026-10-31")

    for _ in range(2):
        tasks.withdraw_from_closed_schools()

    assert not Resource.objects.shared().exists()
    (told,) = [email.text for email in emails_to(cast.sbm) if "has closed" in email.text]
    assert "None" not in told


def test_nothing_stays_shared_with_a_group_that_its_school_has_left(cast, minibus, booking, news_to, sign_in):
    tasks.withdraw_from_former_groups()
    assert list(minibus.shared_with.all()) == [cast.cluster]
    cast.brook_lane.memberships.filter(group=cast.cluster).update(ends_on=timezone.localdate())

    for _ in range(2):
        tasks.withdraw_from_former_groups()

    assert not minibus.shared_with.exists()
    assert sum("No longer shared with North cluster" in line for line in news_to(cast.lender)) == 1
    assert HistoryLine.objects.filter(text__startswith="stopped sharing “Minibus” with North cluster").count() == 1
    assert f'href="{minibus.get_absolute_url()}"' not in sign_in(cast.sbm).get(booking.get_absolute_url()).text
