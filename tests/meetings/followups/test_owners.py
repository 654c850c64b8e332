"""The owner of an action accepts it or passes it on, and does it or says why not."""

from datetime import date
from functools import partial

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from clusters.models import HistoryLine
from meetings.followups import actions
from meetings.models import Minutes
from outbox.actions import choose_summary
from outbox.models import News
from tests.pages import pages_in, press, send, text

page = pages_in("meetings")
QUOTES = "Ask for three quotes"


@pytest.fixture
def followup(cast, begun):
    """An action for the head teacher of Moss Bank, of minutes that are sent out."""
    Minutes.objects.create(meeting=begun, started_by=cast.organiser, sent_at=timezone.now())
    return begun.followups.create(text=QUOTES, owner=cast.member, due_on=date(2027, 1, 28), recorded_by=cast.organiser)


def test_it_waits_on_the_home_page_until_it_is_done_and_that_can_be_undone(cast, sign_in, followup, now):
    head, page = sign_in(cast.member), reverse("meetings:followup", args=[followup.pk])
    assert "North cluster asks you, by Thursday 28 January" in text(head.get("/"))

    send(head, page, owner=cast.member.pk)
    tick = f"{reverse('meetings:tick', args=[followup.pk])}?home"
    home = text(head.get("/"))
    assert tick in home
    assert f'<a href="{page}">{QUOTES}' in home  # to pass it on
    done = text(head.post(tick, {"press": "done"}, follow=True))
    assert "Undo" in done
    assert "Undo" not in text(head.post(tick, {"press": "undo"}, follow=True))
    head.post(tick, {"press": "done"})
    now.shift(3600)

    assert QUOTES not in text(head.get("/"))


def test_it_is_passed_on_to_someone_of_the_group_who_is_told(cast, sign_in, followup):
    head, page = sign_in(cast.member), reverse("meetings:followup", args=[followup.pk])

    refused = text(send(head, page, owner=cast.outsider.pk))
    send(head, page, owner=cast.organiser.pk)

    assert "Choose one of the options listed" in refused
    assert News.objects.get(reader=cast.organiser).line == f"Head teacher, Moss Bank asks you: {QUOTES}"
    assert QUOTES in text(sign_in(cast.organiser).get("/"))
    assert QUOTES not in text(head.get("/"))


def test_it_is_dropped_only_for_a_reason_that_others_read(cast, sign_in, followup):
    head, page = sign_in(cast.member), reverse("meetings:drop", args=[followup.pk])

    assert "Say why it is no longer needed" in text(send(head, page, reason=" "))
    send(head, page, reason="The council pays")

    assert "Dropped: The council pays" in text(sign_in(cast.organiser).get(followup.meeting.get_absolute_url()))


def test_nobody_accepts_it_for_its_owner(cast, sign_in, followup):
    page = reverse("meetings:followup", args=[followup.pk])

    refused = text(send(sign_in(cast.organiser), page, owner=cast.member.pk))

    assert "Only Head teacher, Moss Bank can accept this" in refused
    followup.refresh_from_db()
    assert followup.accepted_at is None


def test_who_has_left_can_give_it_back_but_does_not_learn_who_is_in_the_group(cast, sign_in, followup):
    newcomer, page = str(cast.third), reverse("meetings:followup", args=[followup.pk])
    assert newcomer in text(sign_in(cast.member).get(page))
    cast.member.posts.update(ends_on="2026-12-01")

    head = sign_in(cast.member)
    assert newcomer not in text(head.get(page))
    assert send(head, page, owner=cast.organiser.pk).status_code == 200
    followup.refresh_from_db()
    assert followup.owner == cast.organiser


def test_the_minutes_go_on_naming_who_took_it_on(cast, followup):
    for owner in (cast.organiser, cast.sbm):
        actions.pass_on(followup, owner=owner, by=cast.member)

    followup.refresh_from_db()
    assert (followup.owner, followup.in_minutes) == (cast.sbm, f"{QUOTES}: {cast.member}, by Thursday 28 January")


def test_it_can_be_corrected_after_the_minutes_have_gone_out(cast, followup, news_to):
    for half in {"owner": cast.member}, {"due_on": followup.due_on}:
        with pytest.raises(ValidationError, match="needs a person and a day"):
            actions.change(followup, text=QUOTES, **half, by=cast.organiser)

    for _ in range(2):
        actions.change(followup, text=QUOTES, owner=cast.member, due_on=date(2027, 2, 4), by=cast.organiser)

    assert news_to(cast.member)[-1].endswith(f"corrected the minutes: {QUOTES}: {cast.member}, by Thursday 4 February")
    assert HistoryLine.objects.filter(text__startswith="corrected an action").count() == 1


def test_a_correction_leaves_it_with_whoever_accepted_it_unless_it_names_someone_else(cast, followup, news_to):
    actions.pass_on(followup, owner=cast.sbm, by=cast.member)
    actions.accept(followup, by=cast.sbm)
    said = {"text": "Ask for two quotes", "due_on": followup.due_on, "by": cast.organiser}

    reworded = actions.change(followup, owner=cast.member, **said)
    renamed = actions.change(followup, owner=cast.sbm, **said)

    assert (reworded.owner, reworded.named_owner, renamed.named_owner) == (cast.sbm, cast.member, cast.sbm)
    assert renamed.accepted_at
    assert sum("corrected the minutes" in line for line in news_to(cast.member)) == 2
    assert sum(line.endswith(f"It stays with {cast.sbm}") for line in news_to(cast.member)) == 1


def test_the_owner_is_told_when_an_organiser_passes_their_action_on(cast, followup, news_to):
    for _ in range(2):
        actions.pass_on(followup, owner=cast.third, by=cast.organiser)

    assert news_to(cast.member) == [f"{QUOTES}: {cast.organiser} passed this action on to {cast.third}"]
    assert news_to(cast.third) == [f"{QUOTES}: {cast.organiser} asks you: {QUOTES}"]


def test_an_organiser_drops_an_action_and_undoes_that(cast, followup, sign_in, news_to):
    client, undo = sign_in(cast.organiser), reverse("meetings:tick", args=[followup.pk])

    assert undo in text(send(client, reverse("meetings:drop", args=[followup.pk]), reason="We have one"))
    client.post(undo, {"press": "undo"})

    assert news_to(cast.member) == [
        f"{QUOTES}: {cast.organiser} dropped this action: We have one",
        f"{QUOTES}: {cast.organiser} reopened this action",
    ]


def test_the_action_of_someone_who_has_left_is_not_passed_to_the_first_name(cast, begun, more_schools, sign_in):
    more_schools(8)
    Minutes.objects.create(meeting=begun, started_by=cast.organiser, sent_at=timezone.now())
    followup = begun.followups.create(
        text="Quotes", owner=cast.member, due_on=date(2027, 1, 28), recorded_by=cast.organiser
    )
    cast.member.posts.update(ends_on=timezone.localdate())
    client = sign_in(cast.organiser)

    press(client, client.get(page("followup", followup)))

    followup.refresh_from_db()
    assert followup.owner == cast.member


def test_who_has_left_is_not_told_of_a_corrected_action(cast, begun, news_to):
    Minutes.objects.create(meeting=begun, started_by=cast.organiser, sent_at=timezone.now())
    due = date(2027, 1, 28)
    followup = begun.followups.create(text="Quotes", owner=cast.member, due_on=due, recorded_by=cast.organiser)
    actions.pass_on(followup, owner=cast.third, by=cast.member)
    cast.member.posts.update(ends_on=timezone.localdate())

    actions.change(followup, text="Quotes under £9,000", owner=cast.third, due_on=due, by=cast.organiser)

    assert news_to(cast.member) == []


def test_it_is_not_marked_as_done_while_someone_else_is_chosen(cast, sign_in, followup):
    head = sign_in(cast.member)

    refused = press(head, head.get(page("followup", followup)), owner=cast.third.pk, instead="yes")

    followup.refresh_from_db()
    assert (followup.is_open, followup.owner) == (True, cast.member)
    assert "You also chose someone else to do it" in text(refused)
    press(head, refused, instead="yes")
    followup.refresh_from_db()
    assert followup.done_at


def test_whoever_takes_it_on_themselves_is_not_asked(cast, sign_in, followup, news_to):
    done = send(sign_in(cast.organiser), page("followup", followup), owner=cast.organiser.pk)

    assert not news_to(cast.organiser)
    assert "You’ve taken it on." in text(done)


def test_whoever_stopped_the_summary_hears_whether_an_action_is_theirs_to_do(cast, followup, news_to):
    choose_summary(cast.third.pk, is_wanted=False)

    actions.pass_on(followup, owner=cast.third, by=cast.member)
    actions.drop(followup, reason="We have one", by=cast.organiser)
    actions.reopen(followup, by=cast.organiser)
    actions.change(followup, text="Get four quotes", owner=cast.third, due_on=followup.due_on, by=cast.organiser)

    for said in ("asks you", "dropped this action", "reopened this action", "corrected the minutes"):
        assert said in str(news_to(cast.third))


def test_the_owner_is_told_when_an_organiser_says_that_it_is_done(cast, followup, sign_in, news_to):
    shown = text(send(sign_in(cast.organiser), page("followup", followup), instead="yes"))

    assert page("tick", followup) in shown  # to undo it
    assert news_to(cast.member) == [f"{QUOTES}: {cast.organiser} marked this action as done"]


@pytest.mark.parametrize("close", [actions.finish, partial(actions.drop, reason="Not mine")])
def test_what_the_wrong_person_closed_is_open_for_the_right_one(cast, followup, close):
    close(followup, by=cast.member)
    with pytest.raises(ValidationError, match="already been completed or dropped"):
        actions.pass_on(followup, owner=cast.third, by=cast.member)
    said = {"text": "Ask for two quotes", "due_on": followup.due_on, "by": cast.organiser}

    assert not actions.change(followup, owner=cast.member, **said).is_open
    assert actions.change(followup, owner=cast.third, **said).is_open
