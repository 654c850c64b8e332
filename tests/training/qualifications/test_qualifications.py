"""The qualifications of a school's staff, and reminders to renew them."""

import re
from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import Qualification
from outbox.models import Email, News
from tests import factories
from tests.pages import text
from tests.present import in_days
from tests.together import at_once
from training import tasks
from training.qualifications.actions import months_later, remind


@pytest.fixture
def qualified(cast):
    """Make a qualification of the site manager that runs out in so many days."""

    def until(days, **fields):
        today = timezone.localdate()
        holder = {} if "school" in fields else {"user": cast.site_manager}
        awarded = {"awarded_by": "Safety Trainers", "awarded_on": today - timedelta(days=1000)}
        renew_by = today + timedelta(days=days)
        return Qualification.objects.create(
            **{"title": "First aid", "renew_by": renew_by, **awarded, **holder, **fields}
        )

    return until


@pytest.fixture
def reminded(cast):
    """Who was reminded to renew something, by email or in their summary."""
    names = {cast.member.email: "head", cast.sbm.email: "sbm", cast.organiser.email: "organiser"}

    def found():
        emails = Email.objects.filter(template="training/qualifications/emails/renewal").order_by("pk")
        addresses = [email.address for email in emails] + [news.reader.email for news in News.objects.all()]
        return sorted(names.get(address, "holder") for address in addresses)

    return found


def test_holder_and_school_are_reminded_60_and_14_days_ahead(qualified, reminded, now):
    start, _ = timezone.now(), qualified(61)

    for days_left, rounds in ((61, 0), (60, 1), (15, 1), (14, 2), (1, 2), (0, 2)):
        now.move_to(start + timedelta(days=61 - days_left))
        for _ in range(2):
            tasks.remind_of_renewals()
        assert reminded() == sorted(["head", "holder", "sbm"] * rounds)


def test_a_reminder_says_when_it_runs_out(cast, qualified, emails_to, news_to, in_batches):
    qualified(14)

    in_batches(tasks.remind_of_renewals)

    mine, (theirs,) = emails_to(cast.site_manager)[0], news_to(cast.sbm)
    assert "Your qualification runs out in 14 days, on Monday 7 December 2026." in mine.text
    assert theirs.endswith(f"{cast.site_manager} must renew First aid by Monday 7 December 2026")
    assert emails_to(cast.sbm) == []


def test_what_was_renewed_or_has_run_out_needs_no_reminder(cast, qualified, reminded):
    qualified(30)
    qualified(1000, title="FIRST AID")
    qualified(-5, title="Ladders")
    tasks.remind_of_renewals()
    assert reminded() == []

    qualified(30, title="Ladders")
    qualified(1000, title="Ladders", user=cast.member)
    tasks.remind_of_renewals()
    assert reminded() == ["head", "holder", "sbm"]


def test_the_school_is_told_of_someone_without_an_account_and_a_head_of_their_own_once(cast, qualified, reminded):
    qualified(30, school=cast.moss_bank, name="The caretaker")
    tasks.remind_of_renewals()
    assert reminded() == ["head", "sbm"]

    qualified(30, user=cast.member)
    tasks.remind_of_renewals()
    assert reminded() == ["head", "head", "sbm", "sbm"]


def test_a_qualification_goes_with_its_holder_to_the_next_school(cast, qualified, reminded):
    cast.site_manager.posts.update(ends_on=timezone.localdate())
    factories.post(cast.site_manager, cast.brook_lane, "site_manager")
    qualified(30)

    tasks.remind_of_renewals()

    assert reminded() == ["holder", "organiser"]


@pytest.mark.parametrize("starts_in", [4, 0], ids=["starts later", "accepts later"])
def test_a_school_that_the_holder_joins_after_the_last_reminder_is_told_once(cast, qualified, reminded, now, starts_in):
    qualified(14)
    job = cast.site_manager, cast.brook_lane, "site_manager", in_days(starts_in)
    factories.post(*job, accepted_at=timezone.now() if starts_in else None)
    tasks.remind_of_renewals()
    assert reminded() == ["head", "holder", "sbm"]
    now.shift(timedelta(days=4))
    cast.site_manager.posts.filter(accepted_at=None).update(accepted_at=timezone.now())

    for _ in range(2):
        tasks.remind_of_renewals()

    assert reminded() == ["head", "holder", "organiser", "sbm"]


@pytest.mark.django_db(transaction=True)
def test_four_workers_at_once_remind_once(qualified, reminded):
    qualification = qualified(30)

    at_once(*[lambda: remind(qualification)] * 4)

    assert reminded() == ["head", "holder", "sbm"]


@pytest.mark.parametrize(
    ("day", "months", "later"),
    [
        (date(2027, 1, 14), 36, date(2030, 1, 14)),
        (date(2027, 11, 30), 3, date(2028, 2, 29)),
        (date(2026, 12, 1), 1, date(2027, 1, 1)),
    ],
)
def test_months_later(day, months, later):
    assert months_later(day, months) == later


# --- the pages -------------------------------------------------------------------------------------


def test_a_school_sees_and_downloads_the_qualifications_of_its_staff(cast, qualified, sign_in):
    qualified(40)
    qualified(-22, school=cast.moss_bank, name="=Caretaker", title="Ladders")
    qualified(100, user=cast.organiser, title="Elsewhere")
    client, address = sign_in(cast.sbm), [cast.moss_bank.pk]

    shown = text(client.get(reverse("training:qualifications", args=address)))
    lines = client.get(reverse("training:qualifications_csv", args=address)).content.decode().splitlines()

    assert re.search(rf"Caretaker.*Out of date.*{cast.site_manager}.*2 January 2027 .*Renew soon", shown)
    assert "Elsewhere" not in shown
    assert lines[1:] == [
        "'=Caretaker,Ladders,Safety Trainers,2024-02-27,2026-11-01,",
        f'"{cast.site_manager}",First aid,Safety Trainers,2024-02-27,2027-01-02,',
    ]
