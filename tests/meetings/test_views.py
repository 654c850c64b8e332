"""The pages about one meeting."""

from datetime import UTC, datetime

import pytest
from django.urls import reverse

from clusters.models import School
from meetings import actions
from meetings.answers.actions import answer
from meetings.answers.actions import answer as give_answer
from meetings.emails import reminder
from meetings.models import Answer, Meeting
from tests import factories
from tests.meetings.changing import move
from tests.pages import pages_in, press, send, text

page = pages_in("meetings")


def addresses(meeting):
    """Where it is answered, moved and cancelled."""
    return [
        page("answer", meeting),
        reverse("move_meeting", args=[meeting.pk]),
        reverse("cancel_meeting", args=[meeting.pk]),
    ]


def test_a_meeting_says_who_comes_for_each_school(cast, sign_in, meeting):
    answer(meeting, cast.moss_bank, choice=Answer.Choice.SENDING, substitute="Kasia Nowak", by=cast.sbm)

    shown = text(sign_in(cast.officer).get(meeting.get_absolute_url()))

    assert "2 of 2 schools are coming" in shown
    assert "Kasia Nowak<small>Moss Bank, for Head teacher, Moss Bank</small>" in shown
    assert "Head teacher, Brook Lane<small>Brook Lane, hosting</small>" in shown


@pytest.mark.parametrize(
    ("who", "may_answer", "may_move"), [("member", True, False), ("organiser", True, True), ("officer", False, True)]
)
def test_a_meeting_offers_what_the_reader_may_do(cast, sign_in, meeting, who, may_answer, may_move):
    shown = text(sign_in(getattr(cast, who)).get(meeting.get_absolute_url()))

    offered = [address in shown for address in addresses(meeting)]
    assert offered == [may_answer, may_move, may_move]


def test_a_large_meeting_lists_those_who_have_not_answered_and_counts_by_area(
    cast, sign_in, draft, more_schools, emails_to
):
    more_schools(12)
    network = factories.partnership("Network", *School.objects.all())
    meeting = actions.schedule(draft(group=network), by=cast.officer)
    answer(meeting, cast.moss_bank, choice=Answer.Choice.COMING, by=cast.member)
    client = sign_in(cast.officer)

    shown = client.get(meeting.get_absolute_url())
    reminded = client.post(page("remind", meeting), follow=True)

    assert "1 of 15 schools is coming" in text(shown)
    assert [line[-1] for line in shown.context["areas"]] == ["0 of 1", "1 of 14"]
    assert "Not yet (14)" in text(shown)
    assert "We’re reminding 14 people now, unless we already have today." in text(reminded)
    assert len(emails_to(cast.member)) == 1


def test_a_school_that_sends_someone_unnamed_says_so(cast, sign_in, meeting):
    answer(meeting, cast.moss_bank, choice=Answer.Choice.SENDING, by=cast.member)

    shown = text(sign_in(cast.officer).get(meeting.get_absolute_url()))

    assert "Moss Bank<small>Sending someone</small>" in shown
    assert "Head teacher, Moss Bank<small>" not in shown


def test_once_it_is_over_it_says_so_and_nobody_can_join(cast, sign_in, draft, now):
    meeting = actions.schedule(draft(join_link="https://meet.example/spring"), by=cast.organiser)
    client = sign_in(cast.member)
    assert "Join online" in text(client.get(meeting.get_absolute_url()))

    now.move_to(meeting.ends_at)
    shown = text(sign_in(cast.member).get(meeting.get_absolute_url()))

    assert "This meeting is over" in shown
    assert "Join online" not in shown


@pytest.mark.parametrize("how", ["cancelled", "begun"])
def test_a_meeting_that_is_cancelled_or_has_begun_offers_nothing(cast, sign_in, meeting, now, how):
    if how == "cancelled":
        actions.cancel(meeting, reason="Snow", by=cast.organiser)
    else:
        now.move_to(meeting.starts_at)
    client = sign_in(cast.organiser)

    shown = text(client.get(meeting.get_absolute_url()))
    forms = [text(client.get(address)) for address in addresses(meeting)[1:]]

    assert not any(address in shown for address in addresses(meeting))
    assert all("Snow" in form or "has begun" in form or "was cancelled" in form for form in forms)
    assert not any('name="form_key"' in form for form in forms)


@pytest.mark.parametrize("count", [1, 5])
def test_a_meeting_takes_few_queries(cast, sign_in, draft, more_schools, count, django_assert_num_queries):
    more_schools(count)
    meeting = actions.schedule(draft(), agenda=["Item"] * count, by=cast.organiser)
    for membership in cast.cluster.memberships.select_related("school"):
        answer(meeting, membership.school, choice=Answer.Choice.COMING, by=cast.organiser)
    client = sign_in(cast.organiser)

    with django_assert_num_queries(11):
        client.get(meeting.get_absolute_url())


# --- cancelling ------------------------------------------------------------------------------------


def test_cancelling_asks_for_the_reason_and_says_who_is_told(cast, sign_in, meeting):
    client = sign_in(cast.organiser)

    assert "Cancel and tell 2 people" in text(client.get(reverse("cancel_meeting", args=[meeting.pk])))
    send(client, reverse("cancel_meeting", args=[meeting.pk]), reason="Snow")

    assert Meeting.objects.get().cancel_reason == "Snow"


def test_a_meeting_is_cancelled_without_a_reason(cast, sign_in, meeting, emails_to):
    shown = text(send(sign_in(cast.organiser), reverse("cancel_meeting", args=[meeting.pk])))

    assert "cancelled this meeting on Monday 23 November.</p>" in shown
    assert "on Thursday 14 January 2027, 1:30pm.\n" in emails_to(cast.member)[-1].text


def test_a_cancelled_meeting_offers_another_to_those_who_can_book_it(cast, sign_in, meeting):
    def is_offered(person):
        return "Book another meeting" in text(sign_in(person).get(meeting.get_absolute_url()))

    assert not is_offered(cast.organiser)
    actions.cancel(meeting, reason="Snow", by=cast.organiser)
    cast.cluster.profile = "forum"
    cast.cluster.save()
    assert is_offered(cast.organiser)
    assert not is_offered(cast.member)

    cast.cluster.closed_at = datetime.now(UTC)
    cast.cluster.save()
    assert not is_offered(cast.organiser)


def test_a_meeting_that_was_moved_meanwhile_is_shown_again_before_it_is_cancelled(cast, sign_in, meeting):
    client = sign_in(cast.organiser)
    opened = client.get(reverse("cancel_meeting", args=[meeting.pk]))
    move(meeting, by=cast.officer)

    again = press(client, opened, reason="Snow")

    assert "This has changed since you opened the page" in text(again)
    assert not Meeting.objects.get().cancelled_at
    press(client, again)
    assert Meeting.objects.get().cancel_reason == "Snow"


def test_a_head_of_two_schools_is_named_once_and_sends_a_view_for_each(cast, meeting, sign_in, emails_to):
    factories.post(cast.member, cast.ferndale)
    for school in (cast.moss_bank, cast.ferndale):
        give_answer(meeting, school, choice="coming", by=cast.member)

    reminder(meeting, to=[cast.organiser])

    assert emails_to(cast.organiser)[-1].text.count(str(cast.member)) == 1
    shown = text(sign_in(cast.member).get(meeting.get_absolute_url()))
    assert "Send Moss Bank’s view" in shown
    assert "Send Ferndale’s view" in shown
