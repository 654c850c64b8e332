"""Answering on the portal, and from an email without signing in."""

import re
from datetime import UTC, date, datetime, timedelta
from html import unescape

import pytest
from django.urls import reverse

from clusters.permissions.table import Profile
from home.actions import close_group
from meetings import actions
from meetings.agenda.actions import give_views
from meetings.answers.actions import answer
from meetings.models import Answer, Meeting
from outbox.models import Email
from outbox.rendering import text_of
from outbox.tokens import token_for
from tests import factories
from tests.meetings.changing import move
from tests.pages import confirm, day_in, hidden, send, text, words


def addresses(response):
    """Where the forms of the page lead."""
    return [unescape(found) for found in re.findall(r'method="post" action="([^"]*/answer/[^"]*)"', text(response))]


def press(client, response, choice, **more):
    """Press an answer on the page; the page that follows."""
    return client.post(addresses(response)[0], {"answer": choice, **more}, follow=True)


def on(day):
    """The times of a meeting in January 2027."""
    return {"starts_at": datetime(2027, 1, day, 13, 30, tzinfo=UTC), "ends_at": datetime(2027, 1, day, 15, tzinfo=UTC)}


@pytest.fixture
def link(cast, meeting, emails_to):
    """The path behind the first button in the email to the head of Moss Bank."""
    return re.search(r"http://localhost:8000(/answer/\S+/)\?answer=coming", text_of(emails_to(cast.member)[0].body))[1]


# --- on the portal ---------------------------------------------------------------------------------


def test_one_press_answers_and_leads_back_to_the_card(cast, sign_in, meeting):
    client = sign_in(cast.member)
    page = client.get(meeting.get_absolute_url())
    assert "Is Moss Bank coming?" in text(page)

    saved = press(client, page, "coming")

    assert saved.redirect_chain == [(f"/meetings/{meeting.pk}/#answer-{meeting.pk}-{cast.moss_bank.pk}", 302)]
    assert "You’re coming on Thursday 14 January." in text(saved)
    assert (Answer.objects.get(school=cast.moss_bank).school, Answer.objects.get(school=cast.moss_bank).given_by) == (
        cast.moss_bank,
        cast.member,
    )
    assert "You can’t come on Thursday 14 January." in text(press(client, saved, "cant_come"))


def test_colleagues_read_who_answered_for_their_school(cast, sign_in, meeting):
    answer(meeting, cast.moss_bank, choice="coming", by=cast.sbm)

    page = text(sign_in(cast.member).get(meeting.get_absolute_url()))

    assert "Moss Bank is coming on Thursday 14 January. Business manager, Moss Bank answered." in page
    assert "Undo" not in page


def test_on_the_home_page_what_waits_stands_above_what_was_answered(cast, sign_in, meeting):
    factories.poll(cast.cluster, cast.organiser, "2027-02-01", "2027-02-02", title="Reading week")
    answer(meeting, cast.moss_bank, choice="coming", by=cast.member)

    page = text(sign_in(cast.member).get("/"))

    assert page.index("Reading week") < page.index("You’re coming") < page.index("Undo your answer")


@pytest.mark.parametrize(("next_", "leads_to"), [("/", "/"), ("//evil.example/", "/meetings/")])
def test_an_answer_leads_back_to_any_page_of_ours_and_no_other(cast, sign_in, meeting, next_, leads_to):
    query = {"school": cast.moss_bank.pk, "next": next_}

    response = sign_in(cast.member).post(
        reverse("meetings:answer", args=[meeting.pk], query=query), {"answer": "coming"}
    )

    assert response.url.startswith(leads_to)
    assert Answer.objects.filter(school=cast.moss_bank).exists()


def test_whoever_sends_someone_may_name_them(cast, sign_in, meeting):
    client = sign_in(cast.member)
    saved = press(client, client.get(meeting.get_absolute_url()), "sending")
    assert "You’re sending someone on" in text(saved)

    named = client.post(addresses(saved)[-1], {"substitute": "Kasia Nowak"}, follow=True)

    assert "You’re sending Kasia Nowak on" in text(named)
    assert "Moss Bank, for Head teacher, Moss Bank" in text(named)


def test_of_two_colleagues_who_write_at_once_nothing_is_lost(cast, sign_in, meeting):
    answer(meeting, cast.moss_bank, choice="sending", by=cast.member)
    client = sign_in(cast.member)
    page = client.get(meeting.get_absolute_url())
    answer(meeting, cast.moss_bank, choice="sending", substitute="Theirs", by=cast.sbm)

    shown = client.post(addresses(page)[-1], hidden(page) | {"substitute": "Mine"})

    assert "Someone else changed this while you had it open" in text(shown)
    client.post(addresses(page)[-1], hidden(shown) | {"substitute": "Mine", "keep_substitute": "yours"})
    assert Answer.objects.get(school=cast.moss_bank).substitute == "Mine"


def test_a_school_that_comes_may_join_online(cast, sign_in, draft):
    meeting = actions.schedule(draft(join_link="https://meet.example/spring"), by=cast.organiser)
    client = sign_in(cast.member)
    saved = press(client, client.get(meeting.get_absolute_url()), "coming")
    assert "Join online instead" in text(saved)

    online = press(client, saved, "coming", is_online="on")

    assert "You’re joining online on" in text(online)
    assert "Come in person instead" in text(online)


def test_an_answer_to_the_earlier_date_is_not_taken_for_the_new_one(cast, sign_in, meeting):
    client = sign_in(cast.member)
    page = client.get(meeting.get_absolute_url())
    move(meeting, by=cast.organiser, hours=24 * 7)

    in_place = client.post(addresses(page)[0], {"answer": "coming"}, headers={"HX-Request": "true"})
    shown = press(client, page, "coming")

    assert in_place["HX-Refresh"] == "true"
    assert "The meeting has changed since you opened this page" in text(shown)
    assert "Thursday 21 January" in text(shown)
    assert not Answer.objects.filter(school=cast.moss_bank).exists()


def test_whoever_answers_for_two_schools_answers_for_each_and_for_no_other(cast, sign_in, meeting):
    factories.post(cast.member, cast.brook_lane)
    client = sign_in(cast.member)
    page = client.get(meeting.get_absolute_url())

    client.post(
        addresses(page)[0].replace(f"school={cast.brook_lane.pk}", f"school={cast.far_away.pk}"), {"answer": "coming"}
    )
    assert not Answer.objects.filter(school=cast.moss_bank).exists()
    saved = press(client, page, "coming")

    assert "Brook Lane is coming on" in text(saved)
    assert "Is Moss Bank coming?" in text(saved)


def test_whoever_is_away_answers_all_meetings_of_these_days_at_once(cast, sign_in, draft, meeting):
    later, sent_to, _ = [
        actions.schedule(draft(title=title, **on(day)), by=cast.organiser)
        for title, day in [("Later", 20), ("Sent to", 21), ("After", 22)]
    ]
    answer(sent_to, cast.moss_bank, choice="sending", by=cast.deputy)
    client, away = sign_in(cast.member), reverse("away")
    assert away in text(client.get(reverse("meetings:list")))

    days = {"first_day": 14, "first_month": 1, "first_year": 2027, "last_day": 21, "last_month": 1, "last_year": 2027}
    asked = send(client, away, **days)
    shown = [title for title in ("Spring meeting", "Later", "Sent to", "After") if title in text(asked)]
    assert shown == ["Spring meeting", "Later"]
    assert not Answer.objects.filter(choice="cant_come").exists()
    confirm(client, asked)

    missed = Answer.objects.filter(choice="cant_come", school=cast.moss_bank)
    assert {each.meeting for each in missed} == {meeting, later}
    assert "You’re not expected" in text(send(client, away, **days))


def test_being_away_leaves_what_a_colleague_answered_and_says_so(cast, sign_in, draft, meeting):
    later = actions.schedule(draft(title="Later", **on(20)), by=cast.organiser)
    answer(meeting, cast.moss_bank, choice="coming", by=cast.deputy)
    client, away = sign_in(cast.member), reverse("away")
    days = day_in("first", date(2027, 1, 14)) | day_in("last", date(2027, 1, 20))
    stays = f"Spring meeting, Thursday 14 January: {cast.deputy} has said that Moss Bank is coming."

    asked = send(client, away, **days)
    assert "You’ll miss 1 meeting" in words(asked)
    assert stays in words(asked)
    confirm(client, asked)

    answers = Answer.objects.of_school(cast.moss_bank)
    assert {each.meeting: each.choice for each in answers} == {meeting: "coming", later: "cant_come"}
    assert stays in words(send(client, away, **days))


def test_nobody_is_sent_to_a_statutory_board(cast, sign_in, meeting):
    type(cast.cluster).objects.update(profile=Profile.STATUTORY)

    page = text(sign_in(cast.member).get(meeting.get_absolute_url()))

    assert "Can’t come" in page
    assert "Sending someone" not in page


# --- from an email ---------------------------------------------------------------------------------


def test_the_answer_chosen_in_the_email_is_sent_by_one_press_without_signing_in(cast, client, meeting, link):
    Meeting.objects.update(join_link="https://meet.example/spring")

    page = client.get(f"{link}?answer=cant_come")
    assert "You chose “Can’t come” in the email." in text(page)
    assert "Hall, Brook Lane Primary School, and online" in text(page)

    done = press(client, page, "cant_come")

    assert "You can’t come" in text(done)
    assert (Answer.objects.get(school=cast.moss_bank).school, Answer.objects.get(school=cast.moss_bank).given_by) == (
        cast.moss_bank,
        cast.member,
    )
    assert client.get(meeting.get_absolute_url()).status_code == 302


def test_the_link_of_an_email_says_what_the_school_has_answered_already(cast, client, meeting, link):
    answer(meeting, cast.moss_bank, choice="coming", by=cast.sbm)

    page = text(client.get(f"{link}?answer=cant_come"))

    assert f"{cast.sbm} answered on Monday 23 November: Moss Bank is coming." in page


def test_the_link_of_an_email_undoes_nothing(cast, client, meeting, link):
    client.post(link, {"answer": "coming"})

    client.post(link, {"undo": ""})

    assert meeting.answers.of_school(cast.moss_bank).exists()


@pytest.mark.parametrize("method", ["get", "head", "options"])
def test_a_scanner_that_opens_every_link_answers_nothing(cast, client, link, method):
    for path in (f"{link}?answer=coming", f"{link}done/"):
        getattr(client, method)(path)

    assert not Answer.objects.filter(school=cast.moss_bank).exists()
    assert Email.objects.count() == 2


def test_the_link_in_someone_elses_email_says_whose_answer_it_is(cast, client, sign_in, link):
    notice = "This link came in someone else’s email"

    assert notice in text(sign_in(cast.governor).get(link))
    assert notice not in text(sign_in(cast.member).get(link))
    assert notice not in text(client.get(link))


def test_the_page_is_kept_nowhere_and_shows_nothing_that_other_schools_wrote(client, cast, meeting, link):
    views = {item.pk: "Private" for item in meeting.agenda.all()}
    give_views(meeting, cast.brook_lane, views, by=cast.organiser)

    response = client.get(link)

    assert "no-store" in response["Cache-Control"]
    assert "Private" not in text(response)


def test_only_its_reader_signed_in_sees_what_else_waits(cast, client, sign_in, draft, meeting, link):
    actions.schedule(draft(title="Summer meeting"), by=cast.organiser)
    answer(meeting, cast.moss_bank, choice="coming", by=cast.member)

    assert "Summer meeting" in text(sign_in(cast.member).get(f"{link}done/"))
    assert "You have other invitations to answer." in text(client.get(f"{link}done/"))
    assert "Summer meeting" not in text(client.get(f"{link}done/"))
    assert "Summer meeting" not in text(sign_in(cast.organiser).get(f"{link}done/"))


@pytest.mark.parametrize(("choice", "is_offered"), [("coming", True), ("cant_come", False)])
def test_a_calendar_entry_is_offered_unless_the_school_cannot_come(client, link, choice, is_offered):
    assert ("Add to your calendar" in text(client.post(link, {"answer": choice}, follow=True))) == is_offered


def test_the_link_gives_the_meeting_for_ones_calendar_until_it_is_over(client, link, meeting, now):
    assert b"SUMMARY:Spring meeting" in client.get(f"{link}meeting.ics").content

    now.move_to(meeting.ends_at)

    assert client.get(f"{link}meeting.ics").status_code == 410


def test_a_link_for_one_school_does_not_give_the_reply_address_for_two(cast, client, sign_in, link, settings):
    settings.REPLY_ADDRESS, file = "replies@portal.example", f"{link}meeting.ics"
    assert "mailto:replies+" in text(client.get(file))

    factories.post(cast.member, cast.ferndale)

    assert "mailto:replies+" not in text(client.get(file, follow=True))
    assert "mailto:replies+" in text(sign_in(cast.member).get(file, follow=True))


def end(cast, meeting, how, now):
    if how == "cancelled":
        actions.cancel(meeting, reason="Snow", by=cast.organiser)
    elif how == "begun":
        now.move_to(meeting.starts_at)
    elif how == "post ended":
        cast.member.posts.update(ends_on="2026-11-23")
    elif how == "school left":
        cast.cluster.memberships.filter(school=cast.moss_bank).update(ends_on="2026-11-23")
    else:
        type(cast.member).objects.filter(pk=cast.member.pk).update(is_active=False)


@pytest.mark.parametrize("how", ["cancelled", "begun", "post ended", "school left", "account closed"])
def test_the_link_dies_and_tells_nothing_to_someone_who_left(cast, client, meeting, link, now, how):
    end(cast, meeting, how, now)

    shown, sent = client.get(link), client.post(link, {"answer": "coming"})

    assert [shown.status_code, sent.status_code, client.get(f"{link}done/").status_code] == [410] * 3
    assert ("Spring meeting" in text(shown)) == (how in ("cancelled", "begun"))
    assert not Answer.objects.filter(school=cast.moss_bank).exists()


@pytest.mark.parametrize("token", ["nonsense", "WzEsMSwxXQ:1abc:forged", "W10:1:2"])
def test_a_forged_link_is_gone(client, db, token):
    assert client.get(f"/answer/{token}/").status_code == 410


def test_the_link_of_an_earlier_email_answers_for_the_present_date(cast, client, meeting, link):
    earlier = client.get(link)
    move(meeting, by=cast.organiser, hours=timedelta(days=7) // timedelta(hours=1))

    refused = press(client, earlier, "coming")
    assert "The meeting has changed since you opened this page" in text(refused)
    assert re.search(r'datetime="2027-01-21"', text(refused))
    assert not Answer.objects.filter(school=cast.moss_bank).exists()

    press(client, refused, "coming")
    assert Answer.objects.up_to_date().filter(school=cast.moss_bank).exists()


def test_being_away_counts_meetings_not_schools(cast, meeting, sign_in):
    factories.post(cast.member, cast.ferndale)
    day = date(2027, 1, 14)

    response = send(sign_in(cast.member), reverse("away"), **day_in("first", day), **day_in("last", day))

    assert "miss 1 meeting" in words(response)


def test_an_invitation_on_the_home_page_names_its_group(cast, meeting, sign_in):
    assert f"{meeting.in_short} {cast.cluster}" in words(sign_in(cast.member).get("/"))


def test_the_link_says_it_is_over_when_the_group_closes_while_one_answers(cast, client, link, monkeypatch):
    def too_late(*args, **kwargs):
        close_group(cast.cluster, reason="Merged", by=cast.officer)
        return answer(*args, **kwargs)

    monkeypatch.setattr("meetings.answers.actions.answer", too_late)

    assert client.post(link, {"answer": "coming"}).status_code == 410


def test_a_link_signed_for_another_purpose_or_with_another_key_is_gone(cast, client, meeting, link, settings):
    other = token_for(cast.member, [meeting.pk, cast.moss_bank.pk], purpose="another")

    assert client.get(link).status_code == 200
    assert client.get(f"/answer/{other}/").status_code == 410
    settings.SECRET_KEY = "another"
    assert client.get(link).status_code == 410


def test_days_away_without_a_meeting_can_be_corrected(cast, meeting, sign_in):
    client, day = sign_in(cast.member), date(2026, 1, 14)

    none = send(client, reverse("away"), **day_in("first", day), **day_in("last", day))

    assert "You’re not expected at any meetings on these days" in text(none)
    assert re.search(r'<input[^>]+name="first_year"[^>]+value="2026"', text(none))


def test_a_head_who_is_coming_hears_when_a_colleague_says_that_the_school_cannot(cast, meeting, sign_in, news_to):
    answer(meeting, cast.moss_bank, choice="coming", by=cast.member)
    client = sign_in(cast.sbm)
    page = client.get(meeting.get_absolute_url())

    shown = [words(press(client, page, "cant_come")) for _ in range(2)]

    assert ("Moss Bank can’t come" in shown[0], "You can’t come" in shown[0]) == (True, False)
    line = f"{cast.sbm} has declined, so Moss Bank is down as not coming. If you’re going, say so"
    assert news_to(cast.member) == [f"{meeting}: {line}"]
