"""Schools that weren't there read what they missed, and agree or object."""

import re
from datetime import UTC, date, datetime, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from clusters.models import Post
from common.todo import AT_MOST
from meetings import actions as meetings
from meetings.actions import schedule
from meetings.attendance import actions as attendance
from meetings.decisions import actions
from meetings.minutes import actions as minutes
from meetings.models import Decision, Minutes
from outbox.models import Email, News
from tests import factories
from tests.closing import converts
from tests.pages import hidden, pages_in, press, queries, send, text

page = pages_in("meetings")
THERAPIST = "We share a therapist."


@pytest.fixture
def sent(cast, begun):
    """The meeting, at which Moss Bank wasn't, with its minutes sent out: one decision, and an action for its head."""
    attendance.record(begun, cast.moss_bank, is_here=False, by=cast.organiser)
    actions.record(begun, text=THERAPIST, by=cast.organiser)
    begun.followups.create(
        text="Ask for three quotes", owner=cast.member, due_on=date(2027, 1, 28), recorded_by=cast.organiser
    )
    Email.objects.all().delete()
    minutes.send(begun, by=cast.organiser)
    return begun


@pytest.fixture
def decision(sent):
    return sent.decisions.get()


@pytest.fixture
def link(cast, sent, emails_to):
    """The address behind "Object" in the email to Moss Bank's head teacher."""
    return re.search(r"/answer/decision/[^?\s]+\?reply=object", emails_to(cast.member)[0].body.replace("\\", ""))[0]


def test_absent_schools_get_one_email_with_decisions_and_what_is_asked_of_them(cast, sent, emails_to):
    actions.open_for_replies(sent, by=cast.organiser)  # a second press

    (email,) = emails_to(cast.member)
    for words in (
        "Moss Bank wasn’t there",
        THERAPIST,
        "Ask for three quotes, by Thursday 28 January",
        "never as a yes",
    ):
        assert words in email.text


@pytest.mark.parametrize("away", ["moss_bank", "brook_lane"])
def test_a_head_of_two_schools_is_written_to_as_head_of_the_one_that_was_away(cast, begun, emails_to, away):
    factories.post(cast.member, cast.brook_lane)
    away = getattr(cast, away)
    for school in (cast.moss_bank, cast.brook_lane):
        attendance.record(begun, school, is_here=school != away, by=cast.organiser)
    actions.record(begun, text=THERAPIST, by=cast.organiser)

    minutes.send(begun, by=cast.organiser)

    assert f"you are head teacher of {away.short_name}" in emails_to(cast.member)[-1].text


def test_each_button_names_its_decision_if_there_are_several(cast, begun, emails_to):
    attendance.record(begun, cast.moss_bank, is_here=False, by=cast.organiser)
    for decided in (THERAPIST, "We share a minibus."):
        actions.record(begun, text=decided, by=cast.organiser)

    minutes.send(begun, by=cast.organiser)

    said = emails_to(cast.member)[-1].body
    for words in ("Decision 2: We share a minibus", "[Agree with decision 1](", "[Object to decision 2]("):
        assert words in said


def test_they_have_five_school_days(cast, begun):
    cast.ashworth.terms.create(first_day=date(2027, 1, 4), last_day=date(2027, 1, 15))
    cast.ashworth.terms.create(first_day=date(2027, 1, 25), last_day=date(2027, 3, 25))
    decision = actions.record(begun, text=THERAPIST, by=cast.organiser)

    actions.open_for_replies(begun, by=cast.organiser)

    decision.refresh_from_db()
    assert decision.object_by == date(2027, 1, 28)


def test_a_school_objects_from_the_email_without_signing_in(cast, client, decision, link):
    assert re.search(r'value="object"[^>]* checked', text(client.get(link)))
    assert not decision.replies.exists()

    without_reason = text(send(client, link, choice="object"))
    thanked = text(send(client, link, choice="object", reason="We have our own"))
    actions.reply(decision, cast.moss_bank, choice="object", reason="We have our own", by=cast.sbm)

    assert "Say why you object" in without_reason
    assert "Thank you. Your reply is saved." in thanked
    assert str(decision.replies.get()) == "Moss Bank objects"
    assert News.objects.get(reader=cast.organiser).line == "Moss Bank objects: We have our own"
    assert decision.replies.get().given_by == cast.member


def test_the_reply_of_one_school_is_not_taken_for_that_of_another(cast, client, decision, link):
    send(client, link, choice="agree")

    assert actions.reply_of(cast.moss_bank, to=decision) == decision.replies.get()
    assert actions.reply_of(cast.ferndale, to=decision).pk is None


def test_no_reply_is_shown_as_no_reply_and_can_no_longer_be_given(cast, sign_in, decision, now):
    page = decision.get_absolute_url()
    assert "No reply yet" in text(sign_in(cast.organiser).get(page))
    now.move_to("2027-01-25T09:00Z")

    assert "No reply yet" not in text(sign_in(cast.organiser).get(page))
    with pytest.raises(ValidationError, match="could reply until Thursday 21 January"):
        actions.reply(decision, cast.moss_bank, choice="agree", by=cast.member)


def test_a_school_where_nobody_had_signed_up_is_not_shown_as_no_reply(cast, sign_in, decision, now):
    page = decision.get_absolute_url()
    cast.moss_bank.posts.update(accepted_at=None)
    assert "No reply" not in text(sign_in(cast.organiser).get(page))
    assert "Not signed up" in text(sign_in(cast.organiser).get(page))

    now.move_to("2027-01-25T09:00Z")
    cast.moss_bank.posts.update(accepted_at=timezone.now())

    assert "Not signed up" in text(sign_in(cast.organiser).get(page))


def test_it_is_no_reply_if_someone_who_could_have_replied_has_left(cast, sign_in, decision, now):
    cast.member.posts.update(accepted_at=None)
    cast.sbm.posts.update(ends_on=date(2027, 1, 19))
    now.move_to("2027-01-25T09:00Z")

    assert "No reply" in text(sign_in(cast.organiser).get(decision.get_absolute_url()))


def test_a_school_that_was_there_has_had_its_say(cast, decision):
    with pytest.raises(ValidationError, match="was at the meeting"):
        actions.reply(decision, cast.brook_lane, choice="object", reason="No", by=cast.organiser)


def test_a_reply_is_given_once_and_can_be_changed(cast, sign_in, decision):
    page, reply = decision.get_absolute_url(), reverse("meetings:reply", args=[decision.pk])
    head = sign_in(cast.member)
    assert "Does Moss Bank agree?" in text(head.get(page))
    assert "Reply for your school" in text(head.get("/"))
    assert "Reply for your school" not in text(sign_in(cast.organiser).get("/"))

    for choice in ("agree", "agree", "object"):
        said = text(send(head, f"{reply}?school={cast.moss_bank.pk}", choice=choice, reason="Too far"))

    for words, is_there in {"Objects": True, "Too far": True, "Does Moss Bank agree?": False}.items():
        assert (words in said) == is_there
    assert decision.replies.count() == 1
    assert "Reply for your school" not in text(head.get("/"))


def test_what_a_school_missed_in_other_groups_does_not_hide_a_decision_from_its_governor(cast, sign_in, begun, draft):
    of_governors = draft(group=cast.governors, booked_by=cast.officer)
    of_governors.save()
    for meeting, by, number in ((begun, cast.organiser, AT_MOST), (of_governors, cast.officer, 1)):
        attendance.record(meeting, cast.moss_bank, is_here=False, by=by)
        for each in range(number):
            actions.record(meeting, text=f"Plan {each} of {meeting.group}", by=by)
        minutes.send(meeting, by=by)

    assert "Decided: Plan 0 of North governors" in text(sign_in(cast.governor).get("/"))


@pytest.mark.parametrize("rows", [1, 5])
def test_its_page_takes_few_queries(cast, sign_in, decision, more_schools, rows):
    more_schools(rows)
    assert queries(sign_in(cast.member), decision.get_absolute_url()) <= 12


def test_what_a_school_objects_to_is_put_on_the_next_agenda_once(cast, sign_in, decision, draft):
    organiser, page = sign_in(cast.organiser), decision.get_absolute_url()
    actions.reply(decision, cast.moss_bank, choice="object", reason="Too far", by=cast.member)
    hours = ("starts_at", 13), ("ends_at", 15)
    again = reverse("meetings:discuss_again", args=[decision.pk])
    assert again in text(organiser.get(page))
    assert "No meeting is booked yet" in text(organiser.post(again, follow=True))

    following = schedule(
        draft(**{name: datetime(2027, 2, 11, hour, tzinfo=UTC) for name, hour in hours}), by=cast.organiser
    )
    for _ in range(2):
        organiser.post(again)

    assert [str(item) for item in following.agenda.all()] == [f"Again: {THERAPIST}"]


@pytest.mark.parametrize(("choice", "stays"), [("agree", False), ("object", True)])
def test_a_corrected_decision_is_put_to_absent_schools_again(cast, decision, emails_to, now, choice, stays):
    actions.reply(decision, cast.moss_bank, choice=choice, reason="Too dear", by=cast.member)
    last_day = decision.object_by
    now.move_to(datetime(2027, 2, 1, 9, tzinfo=UTC))

    for _ in range(2):
        actions.change(decision, text="We share two therapists.", by=cast.organiser)

    decision.refresh_from_db()
    assert (decision.text, decision.replies.exists()) == ("We share two therapists.", stays)
    assert decision.object_by > last_day
    _, corrected = emails_to(cast.member)
    assert f"The minutes said: {THERAPIST}" in corrected.text
    assert "reply=object" in corrected.body.replace("\\", "")


def test_nobody_agrees_to_words_that_they_have_not_seen(cast, decision, sign_in):
    client = sign_in(cast.member)
    opened = client.get(reverse("meetings:reply", args=[decision.pk]))
    actions.change(decision, text="We share two therapists.", by=cast.organiser)

    assert "The decision or your school’s reply has just changed" in text(press(client, opened, choice="agree"))
    assert not decision.replies.exists()


def test_an_objection_stays_in_view_when_the_school_is_marked_as_there(cast, sent, decision, sign_in):
    actions.reply(decision, cast.moss_bank, choice="object", reason="Too dear", by=cast.member)

    attendance.record(sent, cast.moss_bank, is_here=True, by=cast.organiser)

    assert "Too dear" in text(sign_in(cast.organiser).get(decision.get_absolute_url()))


def test_a_school_that_is_marked_as_away_later_is_told_what_it_missed(cast, begun, emails_to, now):
    attendance.record(begun, cast.moss_bank, is_here=True, by=cast.organiser)
    actions.record(begun, text=THERAPIST, by=cast.organiser)
    minutes.send(begun, by=cast.organiser)
    now.move_to(datetime(2027, 2, 1, 9, tzinfo=UTC))

    attendance.record(begun, cast.moss_bank, is_here=False, by=cast.organiser)

    assert emails_to(cast.member)[-1].subject.startswith("What you missed")
    assert actions.reply(begun.decisions.get(), cast.moss_bank, choice="agree", by=cast.member)


def test_a_decision_points_to_corrections_of_agreed_minutes(cast, sent, decision, sign_in):
    Minutes.objects.update(agreed_at=timezone.now())
    client = sign_in(cast.organiser)
    correction = minutes.suggest_correction(Minutes.objects.get(), "Two therapists", by=cast.member)
    assert "were corrected" not in text(client.get(decision.get_absolute_url()))

    minutes.accept_correction(correction, by=cast.organiser)

    assert "were corrected after they were agreed" in text(client.get(decision.get_absolute_url()))
    with pytest.raises(ValidationError, match="have been agreed"):
        actions.change(decision, text="We share two therapists.", by=cast.organiser)


def test_no_other_button_than_save_sends_a_correction(cast, sent, decision, sign_in):
    client, page = sign_in(cast.organiser), reverse("meetings:write_minutes", args=[sent.pk])
    typed = {"line": f"decision-{sent.agenda.first().pk}-{decision.pk}", "line-text": "We don’t", "late": "yes"}

    refused = text(client.post(page, typed | {"do": f"here-{cast.moss_bank.pk}"}))

    assert "Save your correction first" in refused
    assert sent.decisions.get().text == THERAPIST
    client.post(page, typed | {"do": "save"})
    assert sent.decisions.get().text == "We don’t"


def test_a_school_withdraws_its_objection(cast, decision, sign_in, news_to):
    client, reply = sign_in(cast.member), reverse("meetings:reply", args=[decision.pk])
    objected = press(client, client.get(reply), choice="object", reason="We can’t afford it")
    assert "Change your reply" in text(objected)
    assert "Change your reply" not in text(sign_in(cast.organiser).get(decision.get_absolute_url()))

    agreed = press(client, client.get(reply), choice="agree")

    assert "afford" not in text(agreed)
    assert news_to(cast.organiser)[-1] == f"{THERAPIST}: Moss Bank no longer objects"


def test_a_reply_is_not_saved_for_the_heads_other_school(cast, begun, sign_in):
    factories.post(cast.member, cast.ferndale)
    decision = actions.record(begun, text="We share a therapist.", by=cast.organiser)
    minutes.send(begun, by=cast.organiser)
    client, url = sign_in(cast.member), f"{page('reply', decision)}?school={cast.moss_bank.pk}"
    actions.reply(Decision.objects.get(), cast.ferndale, choice="object", reason="Too dear", by=cast.member)
    form = client.get(url)
    assert "Does Moss Bank agree?" in text(form)
    attendance.record(begun, cast.moss_bank, is_here=True, by=cast.organiser)

    client.post(url, {**hidden(form), "choice": "agree"})

    assert [str(each) for each in decision.replies.all()] == ["Ferndale objects"]


def test_replies_do_not_go_to_a_booker_who_has_left(cast, draft, now, emails_to):
    assert cast.third
    meeting = meetings.schedule(draft(), by=cast.member)
    cast.member.posts.update(ends_on=timezone.localdate())
    now.move_to(datetime(2027, 1, 14, 14, tzinfo=UTC))
    actions.record(meeting, text="We share a therapist.", by=cast.organiser)

    minutes.send(meeting, by=cast.organiser)

    email = emails_to(cast.third)[-1]
    assert email.template.endswith("missed")
    assert email.reply_to == cast.organiser.email


def sent_with_everyone_there(cast, begun):
    attendance.record(begun, cast.moss_bank, is_here=True, by=cast.organiser)
    decision = actions.record(begun, text="We share a bus.", item=begun.agenda.first(), by=cast.organiser)
    minutes.send(begun, by=cast.organiser)
    return decision


def tap(client, meeting, do):
    assert client.post(reverse("meetings:write_minutes", args=[meeting.pk]), {"do": do}).status_code == 302


def test_a_school_marked_away_a_second_time_is_told_of_its_new_last_day(cast, begun, now, sign_in, told):
    sent_with_everyone_there(cast, begun)
    client = sign_in(cast.organiser)
    tap(client, begun, f"away-{cast.moss_bank.pk}")
    tap(client, begun, f"here-{cast.moss_bank.pk}")
    now.shift(timedelta(days=21))
    told()
    tap(sign_in(cast.organiser), begun, f"away-{cast.moss_bank.pk}")
    assert cast.member.email in told()


@pytest.mark.parametrize(("days_ago", "is_shown"), [(0, True), (1, False)])
def test_the_minutes_give_no_last_day_that_has_passed(cast, sign_in, sent, days_ago, is_shown):
    Minutes.objects.update(correct_by=timezone.localdate() - timedelta(days=days_ago))

    shown = text(sign_in(cast.member).get(page("minutes", sent)))

    assert "Something wrong?" in shown
    assert ("Tell us by" in shown) is is_shown


def test_on_a_statutory_board_a_business_manager_does_not_count_as_signed_up(cast, sign_in):
    board = factories.partnership("Board", cast.moss_bank, cast.brook_lane, profile="statutory")
    decision = factories.decision(board, cast.organiser)
    cast.member.posts.update(accepted_at=None)

    assert sign_in(cast.organiser).get(decision.get_absolute_url()).context["not_signed_up"] == [cast.moss_bank]


@pytest.fixture
def marked_late(cast, begun, now, sign_in):
    """A decision to which Ferndale could reply until 21 January. On 1 February Moss Bank is marked absent."""
    assert cast.third
    decision = sent_with_everyone_there(cast, begun)
    now.move_to(datetime(2027, 2, 1, 9, tzinfo=UTC))
    tap(sign_in(cast.organiser), begun, f"away-{cast.moss_bank.pk}")
    return decision


def test_only_the_school_that_is_marked_as_away_later_gets_more_time(cast, marked_late, sign_in, emails_to):
    late, other, url = sign_in(cast.member), sign_in(cast.third), marked_late.get_absolute_url()

    assert "Reply for your school" not in text(other.get("/"))
    assert "Does Ferndale agree?" not in text(other.get(url))
    assert "could reply until Thursday 21 January" in text(other.get(page("reply", marked_late)))
    with pytest.raises(ValidationError, match="could reply until Thursday 21 January"):
        actions.reply(Decision.objects.get(), cast.ferndale, choice="agree", by=cast.third)

    assert "You can reply until Monday 8 February" in emails_to(cast.member)[-1].text
    assert "You can reply until Monday 8 February" in text(late.get(url))
    assert text(late.get(url)).count("No reply yet") == 1
    assert "Reply for your school" in text(late.get("/"))
    assert "Your reply is saved" in text(send(late, page("reply", marked_late), choice="agree"))


def test_marking_it_as_there_again_leaves_no_more_time_for_anyone(cast, begun, marked_late, sign_in):
    tap(sign_in(cast.organiser), begun, f"here-{cast.moss_bank.pk}")

    assert "No reply yet" not in text(sign_in(cast.organiser).get(marked_late.get_absolute_url()))
    for head in (cast.member, cast.third):
        assert "Reply for your school" not in text(sign_in(head).get("/"))


def test_a_second_press_neither_adds_to_its_time_nor_takes_it_away(cast, begun, marked_late, sign_in, now):
    now.shift(timedelta(days=1))

    tap(sign_in(cast.organiser), begun, f"away-{cast.moss_bank.pk}")

    assert "until Monday 8 February" in text(sign_in(cast.member).get(marked_late.get_absolute_url()))


def test_a_school_that_signed_up_after_its_own_last_day_had_not_signed_up(cast, marked_late, sign_in):
    """Moss Bank's longer time gave Ferndale no chance to reply."""
    Post.objects.filter(school=cast.ferndale).update(accepted_at=datetime(2027, 1, 28, 9, tzinfo=UTC))
    Post.objects.filter(school=cast.moss_bank).update(accepted_at=datetime(2027, 1, 28, 9, tzinfo=UTC))

    assert sign_in(cast.organiser).get(marked_late.get_absolute_url()).context["not_signed_up"] == [cast.ferndale]


def test_an_academy_is_not_shown_as_asked_if_it_opened_after_its_schools_last_day(cast, marked_late, sign_in, now):
    converts(cast.ferndale, by=cast.officer)
    now.shift(timedelta(days=3))

    away = sign_in(cast.organiser).get(marked_late.get_absolute_url()).context["away"]

    assert {school for school, _ in away} == {cast.ferndale, cast.moss_bank}


def test_nobody_replies_for_another_school(cast, sign_in, decision):
    url = f"{page('reply', decision)}?school={cast.moss_bank.pk}"

    send(sign_in(cast.organiser), url, choice="agree")

    assert not decision.replies.exists()
