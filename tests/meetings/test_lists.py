"""The lists of meetings: those to come, those that need a reply, and past ones."""

import re
from datetime import UTC, datetime, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import Grant
from common.dates import midnight
from meetings import actions
from meetings.answers.actions import answer
from meetings.decisions.actions import record
from meetings.minutes.actions import send as send_minutes
from meetings.models import Answer, ConfidentialPart, Minutes, Note
from tests import factories
from tests.meetings.changing import move
from tests.pages import queries, text


def listed(client, url="/meetings/past/", **asked):
    """The titles in the list."""
    return [meeting.title for meeting, _, _ in client.get(url, asked).context["meetings"]]


def test_a_meeting_that_one_only_reads_is_not_among_ones_dates(cast, sign_in, meeting):
    Grant.objects.create(group=cast.cluster, what="papers", to_group=cast.governors, granted_by=cast.organiser)

    shown = [text(sign_in(who).get("/meetings/?month=2027-01")) for who in (cast.member, cast.governor)]

    assert [page.count(f'href="{meeting.get_absolute_url()}"') for page in shown] == [2, 1]


def test_the_list_shows_what_is_to_come_and_on_another_page_what_was(cast, sign_in, meeting, now):
    assert re.search("Spring meeting.*Reply", text(sign_in(cast.member).get("/meetings/")), re.DOTALL)
    assert "Spring meeting" not in text(sign_in(cast.member).get("/meetings/past/"))
    assert "Spring meeting" not in text(sign_in(cast.outsider).get("/meetings/"))

    now.move_to(datetime(2027, 2, 1, tzinfo=UTC))

    assert "Spring meeting" not in text(sign_in(cast.member).get("/meetings/"))
    assert "Spring meeting" in text(sign_in(cast.member).get("/meetings/past/"))


@pytest.mark.parametrize(
    ("asked", "shown"), [("", "January 2027"), ("?month=2026-12", "December 2026"), ("?month=x", "January 2027")]
)
def test_beside_it_stands_the_month_of_the_next_meeting_or_the_one_asked_for(cast, sign_in, meeting, asked, shown):
    response = sign_in(cast.member).get(f"/meetings/{asked}")

    month = response.context["month"]
    days = [day.on.day for week in month.weeks for day in week.days if day.meetings]
    assert f"{month.first:%B %Y}" == shown
    assert days == ([14] if shown == "January 2027" else [])


def test_the_lists_say_that_minutes_are_to_be_checked_and_then_count_the_decisions(cast, sign_in, begun, now):
    for decided in ("Share a therapist", "Meet earlier"):
        record(begun, text=decided, by=cast.organiser)
    now.move_to(begun.ends_at)
    client, lists = sign_in(cast.member), ["/meetings/past/", f"/groups/{cast.cluster.slug}/meetings/"]

    def states():
        return [state for url in lists for _, state, _ in client.get(url).context["meetings"]]

    assert states() == ["", ""]

    send_minutes(begun, by=cast.organiser)
    last_day = Minutes.objects.get().correct_by
    now.move_to(midnight(last_day))
    client = sign_in(cast.member)
    assert states() == ["Minutes to check"] * 2

    now.move_to(midnight(last_day + timedelta(days=1)))
    client = sign_in(cast.member)
    assert states() == ["2 decisions"] * 2


@pytest.mark.parametrize("count", [1, 5])
def test_the_list_of_past_meetings_takes_few_queries(cast, sign_in, draft, now, count):
    for _ in range(count):
        meeting = actions.schedule(draft(), by=cast.organiser)
    now.move_to(meeting.ends_at)

    client = sign_in(cast.member)
    assert [queries(client, f"/meetings/past/{asked}") for asked in ("", "?q=spring&year=2026")] == [7, 8]


@pytest.mark.parametrize("count", [1, 5])
def test_the_list_takes_few_queries(cast, sign_in, draft, count, django_assert_num_queries):
    for _ in range(count):
        actions.schedule(draft(), by=cast.organiser)
    client = sign_in(cast.member)

    with django_assert_num_queries(11):
        client.get("/meetings/")


# --- needs your reply ------------------------------------------------------------------------------


def test_a_meeting_needs_a_reply_until_it_is_answered_and_again_once_it_moves(cast, sign_in, meeting, draft):
    cancelled = actions.schedule(draft(title="Cancelled"), by=cast.organiser)
    actions.cancel(cancelled, reason="", by=cast.organiser)
    client = sign_in(cast.member)
    assert listed(client, "/meetings/", only="waiting") == ["Spring meeting"]

    answer(meeting, cast.moss_bank, choice=Answer.Choice.COMING, by=cast.sbm)
    assert "You’re up to date" in text(client.get("/meetings/?only=waiting"))

    move(meeting, by=cast.organiser)
    assert listed(client, "/meetings/", only="waiting") == ["Spring meeting"]


def test_only_those_who_answer_for_a_school_are_offered_the_meetings_that_need_a_reply(cast, sign_in):
    shown = [text(sign_in(who).get("/meetings/")) for who in (cast.member, cast.officer)]

    assert ["?only=waiting" in page for page in shown] == [True, False]


# --- finding a past meeting ------------------------------------------------------------------------


@pytest.fixture
def held(cast):
    """Make a meeting that was."""

    def made(title, day="2026-10-08", group=cast.cluster):
        return factories.meeting(group, cast.organiser, cast.brook_lane, day=day, title=title)

    return made


def test_past_meetings_are_found_by_school_year(cast, sign_in, held):
    held("Summer", "2025-08-31"), held("Autumn", "2025-09-01"), held("Latest")
    client = sign_in(cast.member)

    years = client.get("/meetings/past/").context["form"].fields["year"].choices

    assert [words for _, words in years] == ["All years", "2026/27", "2025/26", "2024/25"]
    assert [listed(client, year=year) for year in (2024, 2025, 2026)] == [["Summer"], ["Autumn"], ["Latest"]]


def test_past_meetings_are_found_by_group_and_no_other_group_is_named(cast, sign_in, held):
    held("Heads"), held("Governors", "2026-10-01", group=cast.governors)
    assert str(cast.governors) not in text(sign_in(cast.member).get("/meetings/past/"))
    assert listed(sign_in(cast.member), group=cast.governors.pk) == ["Heads"]

    Grant.objects.create(group=cast.cluster, what="papers", to_group=cast.governors, granted_by=cast.organiser)

    client = sign_in(cast.governor)
    assert [listed(client), listed(client, group=cast.governors.pk)] == [["Heads", "Governors"], ["Governors"]]


def test_words_are_found_in_the_minutes_only_once_they_have_gone_out(cast, sign_in, held):
    meeting, by = held("Budgets"), cast.organiser
    held("Another")
    Note.objects.create(item=meeting.agenda.create(position=1, text="Swimming"), text="Hire a coach", changed_by=by)
    meeting.agenda.create(position=2, text="Parking", is_unplanned=True)
    meeting.decisions.create(text="Share a therapist", recorded_by=by)
    ConfidentialPart.objects.create(meeting=meeting, title="Grievance", text="Grievance", changed_by=by)
    client = sign_in(cast.member)

    def found():
        words = ["budget", "swim", "coach", "parking", "therapists", "grievance"]
        return [word for word in words if listed(client, q=word) == ["Budgets"]]

    assert found() == ["budget", "swim"]
    Minutes.objects.create(meeting=meeting, started_by=by, sent_at=timezone.now())
    assert found() == ["budget", "swim", "coach", "parking", "therapists"]


@pytest.mark.parametrize(
    ("typed", "found"),
    [
        ("IT", ["IT network"]),
        ("safeg", ["Safeguarding visit"]),
        ("visits", ["Safeguarding visit"]),
        ("vis safeg", ["Safeguarding visit"]),
        ("safeg net", []),
        ("swi £50", ["Budget"]),
        ("(é*\\’", []),
    ],
)
def test_the_start_of_a_word_or_another_form_of_it_is_enough(cast, sign_in, held, typed, found):
    held("IT network"), held("Safeguarding visit")
    held("Budget").agenda.create(position=1, text="Grants", detail="£500 for swimming")

    assert listed(sign_in(cast.member), q=typed) == found


def test_where_nothing_is_found_the_words_stay_and_can_be_searched_for_everywhere(cast, sign_in, held):
    held("Budgets")

    shown = text(sign_in(cast.member).get("/meetings/past/", {"q": "fire drill"}))

    assert all(part in shown for part in ("No meetings found", 'value="fire drill"', "/search/?q=fire%20drill"))


@pytest.mark.parametrize("asked", [{"q": "a\0"}, {"q": "x" * 101}, {"year": "9999"}, {"group": "9" * 30}])
def test_what_is_made_up_counts_as_not_asked(cast, sign_in, held, asked):
    held("Budgets")

    assert listed(sign_in(cast.member), **asked) == ["Budgets"]


def test_the_past_meetings_of_other_groups_are_not_listed(cast, sign_in):
    for group, title in (cast.cluster, "Autumn meeting"), (cast.governors, "A grievance"):
        factories.meeting(group, cast.officer, cast.moss_bank, "2026-10-14", title)

    shown = text(sign_in(cast.member).get(reverse("meetings:past")))

    assert "Autumn meeting" in shown
    assert "A grievance" not in shown
