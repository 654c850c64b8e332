"""Someone else acts while a page about a meeting is open: nothing is lost, or done unseen."""

import re

import pytest

from meetings.agenda import actions as agenda
from meetings.answers import actions as answers
from meetings.answers.links import answer_link
from meetings.minutes import actions as minutes
from meetings.models import Meeting, Paper
from tests import factories
from tests.meetings.changing import move
from tests.pages import hidden, pages_in, press, submit, text

page = pages_in("meetings")
LAST_WEEK = "2026-11-20"


def meeting_with_item(cast, day="2027-01-14", **fields):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day, **fields)
    meeting = Meeting.objects.get(pk=meeting.pk)
    return meeting, meeting.agenda.create(text="Buses", position=1)


def test_joining_online_does_not_accept_a_new_time(cast, client):
    meeting, _ = meeting_with_item(cast, join_link="https://meet.example/1")
    thanks = client.post(answer_link(meeting, cast.moss_bank, cast.member), {"answer": "coming"}, follow=True)
    form = next(each for each in text(thanks).split("<form") if "Join online instead" in each)
    move(meeting, by=cast.organiser)

    refused = client.post(re.search('action="([^"]*)"', form)[1], {"answer": "coming", "is_online": "on"})

    assert answers.MOVED_MEANWHILE in text(refused)
    assert not meeting.answers.up_to_date().filter(school=cast.moss_bank)


def test_a_substitute_is_not_saved_once_a_colleague_has_declined(cast, client):
    meeting, _ = meeting_with_item(cast)
    opened = client.post(answer_link(meeting, cast.moss_bank, cast.member), {"answer": "sending"}, follow=True)
    answers.answer(meeting, cast.moss_bank, choice="cant_come", by=cast.sbm)

    assert "so the name wasn’t saved" in text(press(client, opened, substitute="Kasia"))
    assert meeting.answers.get().given_by == cast.sbm


def test_a_colleagues_objection_is_shown_before_it_is_replaced(cast, sign_in):
    meeting, item = meeting_with_item(cast, LAST_WEEK)
    decision = meeting.decisions.create(text="We share a bus", item=item, recorded_by=cast.organiser)
    minutes.send(meeting, by=cast.organiser)
    client = sign_in(cast.sbm)
    opened = client.get(page("reply", decision))
    submit(sign_in(cast.member), "meetings:reply", decision.pk, choice="object", reason="Too dear")

    warned = press(client, opened, choice="agree")
    assert "Too dear" in text(warned)
    assert decision.replies.get().is_objection

    press(client, warned)
    assert not decision.replies.get().is_objection


def test_two_views_on_one_item_are_both_shown(cast, sign_in):
    meeting, item = meeting_with_item(cast)
    client = sign_in(cast.sbm)
    opened = client.get(page("views", meeting))
    agenda.give_views(meeting, cast.moss_bank, {item.pk: "Too dear"}, by=cast.member)

    asked = text(press(client, opened, **{str(item.pk): "Good value"}))

    assert all(view in asked for view in ("Too dear", "Good value"))
    assert item.views.get().text == "Too dear"


@pytest.mark.parametrize("button", [{}, {"instead": "yes"}], ids=["remove", "move"])
def test_an_item_is_not_taken_off_the_meeting_that_it_has_moved_to(cast, sign_in, button):
    (_, item), (following, _) = meeting_with_item(cast), meeting_with_item(cast, "2027-02-11")
    factories.paper(item)
    client = sign_in(cast.organiser)
    opened = client.get(page("remove_item", item))
    agenda.put_off(item, by=cast.of_cluster.chair)

    press(client, opened, **button)

    assert Paper.objects.filter(item__meeting=following).exists()


@pytest.mark.parametrize("why", ["item held over", "note too long"])
def test_a_decision_that_cannot_be_saved_is_still_on_the_page(cast, sign_in, why):
    meeting, item = meeting_with_item(cast, LAST_WEEK)
    client, url = sign_in(cast.organiser), page("write_minutes", meeting)
    sent = hidden(client.get(url, {"line": f"decision-{item.pk}"})) | {"do": "save", "line-text": "Hire a coach"}
    if why == "item held over":
        minutes.send(meeting, held_over=[item], by=cast.of_cluster.chair)
    else:
        sent[f"note-{item.pk}"] = "a" * (minutes.LONGEST_NOTE + 1)

    shown = text(client.post(url, sent, follow=True))

    assert "Not saved:" in shown
    assert "Hire a coach" in shown
