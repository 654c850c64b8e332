from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from clusters.models import HistoryLine
from common.editing import Overtaken
from meetings import actions as meetings
from meetings.actions import repeat_for, schedule
from meetings.agenda import actions
from meetings.models import AgendaItem, View
from outbox.models import News
from tests import factories
from tests.meetings.changing import change, lines, move
from tests.pages import press, send, text
from tests.together import at_once, overlapping


def suggest(meeting, text, *, by):
    return actions.add(AgendaItem(meeting=meeting, text=text), by=by)


def following(draft, meeting, **fields):
    """The next meeting, a month later."""
    later = {"starts_at": meeting.starts_at + timedelta(days=28), "ends_at": meeting.ends_at + timedelta(days=28)}
    return draft(title="Next meeting", **later, **fields)


@pytest.mark.parametrize(
    ("line", "text", "minutes"),
    [
        ("Training 10 min", "Training", 10),
        ("Training, 5 mins", "Training", 5),
        ("Training (90 minutes)", "Training", 90),
        ("Training: 2027 plans", "Training: 2027 plans", None),
        ("10 min", "10 min", None),
    ],
)
def test_a_line_may_end_in_minutes(cast, draft, line, text, minutes):
    meeting = meetings.schedule(draft(), agenda=[line], by=cast.organiser)

    assert [(item.text, item.minutes) for item in meeting.agenda.all()] == [(text, minutes)]


def test_members_suggest_and_organisers_accept(cast, meeting):
    item = suggest(meeting, "Buses", by=cast.member)
    assert lines(meeting) == ["Transition", "Moderation"]
    assert "suggested “Buses”" in News.objects.get(reader=cast.organiser).line

    actions.accept(item, by=cast.organiser)
    actions.accept(item, by=cast.organiser)

    assert lines(meeting) == ["Transition", "Moderation", "Buses"]
    assert News.objects.get(reader=cast.member).line == "“Buses” is on the agenda"


def test_whoever_suggested_an_item_hears_that_it_was_removed(cast, meeting):
    item = suggest(meeting, "Buses", by=cast.member)
    actions.accept(item, by=cast.organiser)

    actions.remove(item, by=cast.organiser)

    assert News.objects.filter(reader=cast.member).latest("pk").line == "“Buses” won’t be on the agenda"


def test_what_an_organiser_adds_is_on_the_agenda(cast, meeting):
    suggest(meeting, "Buses", by=cast.organiser)

    assert lines(meeting) == ["Transition", "Moderation", "Buses"]


def test_an_item_moves_to_the_next_meeting_with_what_hangs_on_it(cast, draft, meeting):
    next_meeting = meetings.schedule(following(draft, meeting), agenda=["Welcome"], by=cast.organiser)
    item = meeting.agenda.get(text="Transition")
    factories.paper(item)
    actions.give_views(meeting, cast.moss_bank, {item.pk: "Not on a Monday"}, by=cast.member)

    assert actions.put_off(item, by=cast.organiser) == next_meeting
    assert actions.put_off(item, by=cast.organiser) is None

    assert (lines(meeting), lines(next_meeting)) == (["Moderation"], ["Welcome", "Transition"])
    moved = next_meeting.agenda.get(text="Transition")
    assert (moved.papers.count(), moved.views.count()) == (1, 1)


def test_while_no_next_meeting_is_booked_it_waits_for_one(cast, draft, meeting):
    item = suggest(meeting, "Buses", by=cast.member)
    for _ in range(2):
        actions.put_off(item, by=cast.organiser)
    assert HistoryLine.objects.filter(text__startswith="moved “Buses”").count() == 1
    assert lines(meeting) == ["Transition", "Moderation"]

    next_meeting = meetings.schedule(following(draft, meeting), agenda=["Welcome"], by=cast.organiser)

    assert lines(next_meeting) == ["Welcome", "Buses"]
    assert not AgendaItem.objects.put_off().exists()


@pytest.mark.parametrize(
    ("ticked", "carried"), [({}, []), ({"moves_agenda": "on"}, ["Transition", "Moderation", "Buses"])]
)
def test_the_agenda_of_a_cancelled_meeting_can_wait_for_the_next(cast, draft, meeting, sign_in, ticked, carried):
    suggest(meeting, "Buses", by=cast.member)
    send(sign_in(cast.organiser), reverse("cancel_meeting", args=[meeting.pk]), reason="Snow", **ticked)

    next_meeting = meetings.schedule(following(draft, meeting), agenda=["Welcome"], by=cast.organiser)

    meeting.refresh_from_db()
    assert meeting.cancelled_at
    assert lines(next_meeting) == ["Welcome", *carried]


def test_by_default_an_agenda_that_people_have_prepared_is_kept(cast, draft, meeting, sign_in):
    actions.accept(suggest(meeting, "Buses", by=cast.member), by=cast.organiser)
    next_meeting = meetings.schedule(following(draft, meeting), by=cast.organiser)

    client = sign_in(cast.organiser)
    press(client, client.get(reverse("cancel_meeting", args=[meeting.pk])))

    assert lines(next_meeting) == ["Transition", "Moderation", "Buses"]


@pytest.mark.parametrize(("days", "taken"), [(1, []), (35, ["Budget"])])
def test_a_meeting_that_moves_to_become_the_next_takes_what_waits(cast, draft, meeting, days, taken):
    cancelled = meetings.schedule(following(draft, meeting), agenda=["Budget"], by=cast.organiser)
    meetings.cancel(cancelled, reason="Snow", moves_agenda=True, by=cast.organiser)

    move(meeting, by=cast.organiser, hours=24 * days)

    assert lines(meeting) == ["Transition", "Moderation", *taken]


@pytest.mark.parametrize("is_booked", [True, False])
@pytest.mark.parametrize("has", ["paper", "view", "detail", "owner"])
def test_an_agenda_that_moves_leaves_out_only_bare_repeats(cast, draft, meeting, emails_to, is_booked, has):
    def book():
        return meetings.schedule(following(draft, meeting), agenda=["Transition", "moderation"], by=cast.organiser)

    item = meeting.agenda.filter(text="Transition")
    {
        "paper": lambda: factories.paper(item.get()),
        "view": lambda: actions.give_views(meeting, cast.moss_bank, {item.get().pk: "Too soon"}, by=cast.member),
        "detail": lambda: item.update(detail="Agree a date"),
        "owner": lambda: item.update(brought_by=cast.member),
    }[has]()
    booked = is_booked and book()

    meetings.cancel(meeting, reason="Snow", moves_agenda=True, by=cast.organiser)

    assert "Its agenda moves to the next meeting." in emails_to(cast.member)[-1].text
    assert lines(booked or book()) == ["Transition", "moderation", "Transition"]
    assert not AgendaItem.objects.put_off().exists()


@pytest.mark.parametrize("is_booked", [True, False])
def test_a_line_that_an_agenda_has_twice_moves_twice(cast, draft, is_booked):
    meeting = meetings.schedule(draft(), agenda=["Break", "Buses", "Break"], by=cast.organiser)
    booked = is_booked and meetings.schedule(following(draft, meeting), by=cast.organiser)

    meetings.cancel(meeting, reason="Snow", moves_agenda=True, by=cast.organiser)

    booked = booked or meetings.schedule(following(draft, meeting), by=cast.organiser)
    assert lines(booked) == ["Break", "Buses", "Break"]


def test_cancelling_says_to_which_meeting_the_agenda_would_go(cast, draft, meeting, sign_in):
    client, url = sign_in(cast.organiser), reverse("cancel_meeting", args=[meeting.pk])
    opened = client.get(url)
    assert "Keep its agenda for the next meeting that is booked" in text(opened)
    booked_meanwhile = meetings.schedule(following(draft, meeting), by=cast.organiser)

    again = press(client, opened, moves_agenda="on")

    assert "Move its agenda to the meeting on Thursday 11 February" in text(again)
    assert lines(booked_meanwhile) == []
    press(client, again)
    assert lines(booked_meanwhile) == ["Transition", "Moderation"]


def test_a_line_that_two_cancelled_meetings_had_moves_once(cast, draft, meeting):
    later = meetings.schedule(following(draft, meeting), agenda=["Transition", "Buses"], by=cast.organiser)
    for each in (later, meeting):
        meetings.cancel(each, reason="Snow", moves_agenda=True, by=cast.organiser)

    booked = meetings.schedule(following(draft, later), by=cast.organiser)

    assert sorted(lines(booked)) == ["Buses", "Moderation", "Transition"]


@pytest.mark.django_db(transaction=True)
def test_what_waits_goes_to_one_meeting_if_one_is_moved_while_another_is_booked(cast, draft, meeting):
    cancelled = meetings.schedule(following(draft, meeting), agenda=["Budget"], by=cast.organiser)
    meetings.cancel(cancelled, reason="Snow", moves_agenda=True, by=cast.organiser)

    _, booked = overlapping(
        lambda: move(meeting, by=cast.organiser, hours=24 * 35),
        lambda: meetings.schedule(following(draft, cancelled), by=cast.organiser),
    )

    assert (lines(meeting)[-1], lines(booked)) == ("Budget", [])


@pytest.mark.django_db(transaction=True)
def test_nothing_stays_behind_that_is_added_while_the_agenda_moves(cast, meeting):
    at_once(
        lambda: meetings.cancel(meeting, reason="Snow", moves_agenda=True, by=cast.organiser),
        lambda: [suggest(meeting, f"Buses {number}", by=cast.organiser) for number in range(5)],
    )

    assert lines(meeting) == []


@pytest.mark.django_db(transaction=True)
def test_an_agenda_moves_to_a_meeting_while_someone_adds_to_it(cast, draft, meeting):
    next_meeting = meetings.schedule(following(draft, meeting), by=cast.organiser)

    at_once(
        lambda: meetings.cancel(meeting, reason="Snow", moves_agenda=True, by=cast.organiser),
        lambda: [suggest(next_meeting, f"Buses {number}", by=cast.organiser) for number in range(5)],
    )

    assert [item.position for item in next_meeting.agenda.all()] == [1, 2, 3, 4, 5, 6, 7]


def test_an_item_that_is_reworded_and_moved_keeps_what_hangs_on_it(cast, meeting):
    item = meeting.agenda.get(text="Moderation")
    factories.paper(item)
    item.text = "Moderation of writing"

    actions.change(item, place=1, seen=1, by=cast.organiser)

    assert lines(meeting) == ["Moderation of writing", "Transition"]
    assert meeting.agenda.first().papers.count() == 1
    with pytest.raises(Overtaken):
        actions.change(item, seen=1, by=cast.member)


def test_an_item_on_which_a_school_gave_its_view_is_not_removed(
    cast, meeting, settings, django_capture_on_commit_callbacks
):
    first, second = meeting.agenda.all()
    paper = factories.paper(first)
    actions.give_views(meeting, cast.moss_bank, {second.pk: "Yes"}, by=cast.member)

    with django_capture_on_commit_callbacks(execute=True):
        actions.remove(first, by=cast.organiser)
    with pytest.raises(ValidationError, match="can only be moved"):
        actions.remove(second, by=cast.organiser)

    assert lines(meeting) == ["Moderation"]
    assert not paper.file.storage.exists(paper.file.name)


def test_a_view_stays_when_the_meeting_moves_and_an_empty_text_takes_it_back(cast, meeting):
    item = meeting.agenda.first()
    actions.give_views(meeting, cast.moss_bank, {item.pk: "Not on a Monday"}, by=cast.member)
    assert "Moss Bank sent its view on 1 item" in News.objects.get(reader=cast.organiser).line

    move(meeting, by=cast.organiser)
    assert View.objects.get().text == "Not on a Monday"

    actions.give_views(meeting, cast.moss_bank, {item.pk: " "}, by=cast.sbm)
    assert not View.objects.exists()


def test_once_the_meeting_has_begun_nothing_changes(cast, begun):
    item = begun.agenda.first()
    attempts = [
        lambda: suggest(begun, "Buses", by=cast.member),
        lambda: actions.put_off(item, by=cast.organiser),
        lambda: actions.remove(item, by=cast.organiser),
        lambda: actions.give_views(begun, cast.moss_bank, {item.pk: "Yes"}, by=cast.member),
    ]

    for attempt in attempts:
        with pytest.raises(ValidationError, match="has begun"):
            attempt()


def test_a_suggestion_stays_in_the_summary_when_the_meeting_moves(cast, meeting, news_to):
    actions.add(AgendaItem(meeting=meeting, text="Shared minibus"), by=cast.member)

    change(meeting, by=cast.officer, place="Library")

    assert any("Shared minibus" in line for line in news_to(cast.organiser))


def test_an_agenda_that_is_pasted_loses_its_own_numbers_and_bullets(meeting):
    meeting.agenda.all().delete()

    actions.write(meeting, ["1. Apologies", "2) Budget (10 mins)", "• Any other business", "11 plus", "1.5 days"])

    texts = [item.text for item in meeting.agenda.accepted()]
    assert texts == ["Apologies", "Budget", "Any other business", "11 plus", "1.5 days"]


def test_minutes_that_belong_to_the_words_stay_there_also_for_other_groups(cast, draft):
    lines = ["Extend the school day by 15 minutes", "What to look out for, 10 min"]
    meeting = schedule(draft(), agenda=lines, by=cast.organiser)

    (copy,) = repeat_for([factories.cluster("South cluster", factories.school())], meeting, by=cast.officer)

    assert list(copy.agenda.accepted().values_list("text", "minutes")) == [
        (lines[0], None),
        ("What to look out for", 10),
    ]
