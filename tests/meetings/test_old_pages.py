"""Someone presses the button of a page that was opened before something changed."""

import re

import pytest
from django.urls import reverse

from meetings.agenda import actions as agenda
from meetings.answers.links import answer_link
from meetings.models import AgendaItem, ConfidentialPart, Meeting, View
from tests import factories
from tests.pages import pages_in, press, submit, text, words

page = pages_in("meetings")
TYPED = "We have thought about this for a long time"


@pytest.mark.parametrize("what", ["when", "where"])
def test_one_persons_change_does_not_go_out_mixed_with_anothers(cast, sign_in, meeting, what):
    theirs, mine = {
        "when": ({"day": "2027-01-21"}, {"time": "09:00-11:00"}),
        "where": ({"host_school": cast.moss_bank.pk}, {"place": "Brook Lane library"}),
    }[what]
    client, chair, url = (
        sign_in(cast.organiser),
        sign_in(cast.of_cluster.chair),
        reverse("move_meeting", args=[meeting.pk]),
    )
    opened = client.get(url)
    press(chair, chair.get(url), "save", **theirs)
    version = Meeting.objects.get().version

    stopped = press(client, opened, "save", **mine)

    assert "The time or place has changed since you opened this" in words(stopped)
    assert Meeting.objects.get().version == version
    assert "Change saved" in words(press(client, stopped, "save"))


def test_a_move_of_a_meeting_that_was_cancelled_is_said_not_to_be_saved(cast, sign_in, meeting):
    client = sign_in(cast.organiser)
    opened = client.get(reverse("move_meeting", args=[meeting.pk]))
    submit(sign_in(cast.of_cluster.chair), "cancel_meeting", meeting.pk)

    assert "What you sent wasn’t saved" in words(press(client, opened, "save", day="2027-01-21"))


def test_a_view_is_not_filed_under_words_that_its_writer_has_not_read(cast, sign_in, meeting):
    client, item = sign_in(cast.member), meeting.agenda.first()
    opened = client.get(page("views", meeting))
    submit(sign_in(cast.organiser), "meetings:change_item", item.pk, text="Sell the minibus")

    stopped = press(client, opened, **{str(item.pk): TYPED})

    assert ("The agenda has changed" in words(stopped), View.objects.exists()) == (True, False)
    press(client, stopped)
    assert View.objects.get().text == TYPED


def test_a_view_that_comes_by_email_once_the_meeting_has_begun_can_be_copied(cast, client, meeting, now):
    token = answer_link(meeting, cast.moss_bank, cast.member).split("/")[-2]
    opened = client.get(reverse("meetings:views_by_email", args=[token]))
    now.move_to(meeting.starts_at)

    assert f"Your view {TYPED}" in words(press(client, opened, **{str(meeting.agenda.first().pk): TYPED}))


def test_a_suggestion_that_a_colleague_has_put_off_is_no_missing_page(cast, sign_in, meeting):
    factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2027-03-01")
    item = agenda.add(AgendaItem(meeting=meeting, text="Buses"), by=cast.member)
    agenda.put_off(item, by=cast.of_cluster.chair)

    sent = sign_in(cast.organiser).post(page("arrange", meeting), {"accept": item.pk}, follow=True)

    assert "That item has already been moved or removed" in words(sent)


def test_whoever_is_no_longer_a_reader_can_copy_what_they_typed_and_no_more(cast, sign_in, begun):
    chair, secret = cast.of_cluster.chair, {"title": "Staff", "text": "To be heard."}
    submit(sign_in(cast.organiser), "meetings:add_confidential_part", begun.pk, **secret, readers=chair.pk)
    part, client = ConfidentialPart.objects.get(), sign_in(chair)
    opened = client.get(page("confidential_part", part))
    part.readers.remove(chair)
    ConfidentialPart.objects.update(text="Heard since.")

    sent = press(client, opened, text=TYPED)

    assert (sent.status_code, TYPED in words(sent), "Heard since" in words(sent)) == (404, True, False)


def test_keeping_a_suggestion_for_next_time_twice_gives_no_warning(cast, sign_in, meeting):
    factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2027-03-01")
    item, client = agenda.add(AgendaItem(meeting=meeting, text="Buses"), by=cast.member), sign_in(cast.organiser)
    form = text(client.get(meeting.get_absolute_url())).partition(page("arrange", meeting))[2].partition("</form>")[0]
    sent = {"put_off": item.pk, "form_key": re.search(r'name="form_key" value="(.+?)"', form)[1]}

    client.post(page("arrange", meeting), sent)
    said = words(client.post(page("arrange", meeting), sent, follow=True))

    assert ("“Buses” is now on the agenda of" in said, "already been moved" in said) == (True, False)
