"""The pages of a poll."""

import re
from datetime import UTC, date, datetime, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from accounts.models import User
from clusters.permissions.table import Job
from meetings import tasks
from meetings.actions import schedule
from meetings.answers.links import answer_link
from meetings.models import ClosedDay, Meeting, Poll, PollAnswer
from meetings.polls import actions, home
from outbox.models import Email
from outbox.rendering import text_of
from tests import factories
from tests.pages import confirm, hidden, pages_in, press, queries, send, text, words

page = pages_in("meetings")


@pytest.fixture
def link(cast, poll):
    """The address in the email to the head teacher of Moss Bank."""
    return re.search(r"http://localhost:8000(/answer/dates/\S+)", text_of(Email.objects.to(cast.member).get().body))[1]


def test_every_press_from_the_email_is_saved_and_says_so(cast, client, poll, link):
    page = client.get(link)
    assert "3 dates left" in text(page)
    assert not PollAnswer.objects.filter(school=cast.moss_bank).exists()

    for offered in poll.dates.all():
        page = client.post(link, {"date": offered.pk, "answer": "maybe"}, follow=True)
        assert "Saved" in text(page)

    assert "Moss Bank has answered every date" in text(page)
    assert PollAnswer.objects.filter(school=cast.moss_bank, given_by=cast.member, choice="maybe").count() == 3


def test_an_answer_that_names_no_date_saves_nothing(cast, client, link):
    shown = client.post(link, {"answer": "yes", "date": "all"}, follow=True)

    assert "3 dates left" in text(shown)
    assert not PollAnswer.objects.filter(school=cast.moss_bank).exists()


def test_the_home_page_takes_the_answer_and_can_undo_it(cast, poll, sign_in):
    client, (card,) = sign_in(cast.member), home.waiting_for(cast.member)

    answered = client.post(card.url, {"home": "all", "dates": 3}, follow=True)
    assert answered.redirect_chain == [("/", 302)]
    assert "Every date suits Moss Bank" in text(answered)

    assert "All 3 suit" in text(client.post(card.url, {"home": "undo"}, follow=True))
    assert not PollAnswer.objects.filter(school=cast.moss_bank).exists()


def test_a_home_page_that_was_open_does_not_replace_a_colleagues_answers(cast, poll, answer, sign_in):
    (card,) = home.waiting_for(cast.member)
    answer(cast.moss_bank, "no", "no", "maybe", by=cast.sbm)

    refused = sign_in(cast.member).post(card.url, {"home": "all", "dates": 3}, follow=True)

    assert "has just answered for Moss Bank" in text(refused)
    assert not PollAnswer.objects.filter(school=cast.moss_bank, choice="yes").exists()


def test_both_sides_are_warned_of_a_suggested_day_on_which_schools_are_closed(cast, client, poll, link, sign_in):
    cast.ferndale.closed_days.create(day="2027-02-17", reason="INSET")

    checked = send(client, link, date_day=17, date_month=2, date_year=2027, start="1:30pm")
    confirm(client, checked)

    for page in (checked, sign_in(cast.organiser).get(poll.get_absolute_url())):
        assert "Ferndale Primary School is closed on Wednesday 17 February: INSET." in text(page)


def test_nobody_sees_an_email_address(cast, client, sign_in, poll, link):
    pages = [client.get(link), sign_in(cast.member).get(poll.get_absolute_url())]

    assert [address for page in pages for address in re.findall(r"[\w.]+@\w+\.example", text(page))] == []


def test_a_link_works_no_longer_for_who_has_left(cast, client, link):
    cast.member.posts.update(ends_on="2026-11-01")

    assert client.get(link).status_code == 410


def test_another_date_is_suggested_from_the_email(client, poll, link):
    typed = {"date_day": "21", "date_month": "1", "date_year": "2027", "start": "9am"}

    shown = press(client, client.get(link), **typed)

    assert f"{poll.asked_by} then chooses" not in text(shown)  # they may have left
    assert "Whoever is arranging the meeting can now offer your date to everyone" in text(shown)
    assert str(poll.dates.only_suggested().get()) == "Thursday 21 January, 9am"


def test_one_press_chooses_and_a_date_that_a_school_ruled_out_asks_why(cast, sign_in, poll, answer):
    answer(cast.moss_bank, "no", "yes", by=cast.member)
    client, dates = sign_in(cast.organiser), poll.dates.offered()
    choose = reverse("meetings:choose_date", args=[dates[0].pk])

    assert "Enter a reason for choosing this date" not in text(client.post(choose))
    assert "Enter a reason for choosing this date" in text(press(client, client.get(choose)))
    assert not Meeting.objects.exists()
    chosen = client.post(reverse("meetings:choose_date", args=[dates[1].pk]), follow=True)

    assert client.post(reverse("meetings:choose_date", args=[dates[1].pk])).url == chosen.redirect_chain[-1][0]
    assert "The meeting is booked" in text(chosen)
    assert "How the date was chosen" in text(chosen)
    assert "has chosen Thursday 14 January" in text(client.get(poll.get_absolute_url()))


def test_a_poll_waits_on_the_home_page_until_the_school_has_answered(cast, poll, answer):
    assert [todo.detail for todo in home.waiting_for(cast.member)] == ["Say which dates suit Moss Bank"]
    assert [todo.detail for todo in home.waiting_for(cast.organiser)] == []

    answer(cast.moss_bank, "yes", "yes", "yes", by=cast.member)
    answer(cast.ferndale, "yes", "yes", "yes", by=cast.third)

    assert list(home.waiting_for(cast.member)) == []
    assert [todo.button for todo in home.waiting_for(cast.organiser)] == ["Choose a date"]


def test_it_is_named_after_answering_a_meeting_too(cast, client, poll, draft):
    meeting = schedule(draft(), by=cast.organiser)
    link = answer_link(meeting, cast.moss_bank, cast.member).removeprefix("http://localhost:8000")

    assert "You have other invitations to answer" in text(client.post(link, {"answer": "coming"}, follow=True))


@pytest.mark.parametrize("count", [1, 5])
def test_its_pages_take_few_queries(cast, sign_in, poll, link, more_schools, count):
    more_schools(count)
    organiser, member = sign_in(cast.organiser), sign_in(cast.member)
    for client in (organiser, member):
        client.get(poll.get_absolute_url())

    assert queries(organiser, poll.get_absolute_url()) <= 12
    assert queries(member, reverse("meetings:answer_poll", args=[poll.pk])) <= 12


def test_the_same_page_that_books_asks_about_several_dates(cast, sign_in):
    client = sign_in(cast.organiser)
    page = press(client, client.get(reverse("book_meeting", args=[cast.cluster.slug])), "several")
    assert "Ask 2 schools" in text(page)
    assert "1 day chosen" in text(page)

    asked = press(client, page, "save", days=["2027-01-14", "2027-01-21", "2027-02-02"])

    assert "We’re asking the schools" in text(asked)
    assert [str(date) for date in Poll.objects.get().dates.offered()] == [
        f"{day}, 1:30pm" for day in ("Thursday 14 January", "Thursday 21 January", "Tuesday 2 February")
    ]
    assert not Meeting.objects.exists()


@pytest.mark.parametrize(("day", "ticked"), [("2026-11-26", "2026-11-26"), ("2026-11-30", "2026-12-01")])
def test_offering_several_dates_replaces_only_the_day_that_was_suggested(cast, sign_in, day, ticked):
    client = sign_in(cast.organiser)
    one = client.get(reverse("book_meeting", args=[cast.cluster.slug]))
    assert str(one.context["preview"].day) == "2026-11-30"

    several = press(client, one, "several", day=day)

    assert [str(each) for each in several.context["preview"].days] == [ticked]


def test_a_day_that_was_suggested_in_the_usual_holidays_is_replaced_too(cast, sign_in, time_machine):
    time_machine.move_to("2026-12-21 09:00Z")
    client = sign_in(cast.organiser)

    several = press(client, client.get(reverse("book_meeting", args=[cast.cluster.slug])), "several")

    assert [str(each) for each in several.context["preview"].days] == ["2027-01-11"]


def test_the_form_for_several_dates_says_which_schools_cannot_answer(cast, sign_in):
    client, url = sign_in(cast.organiser), reverse("book_meeting", args=[cast.cluster.slug])
    assert "Nobody can answer for" not in text(client.get(url, {"mode": "several"}))

    factories.membership(cast.cluster, factories.school("Whinfield Primary School"))

    assert "Nobody can answer for Whinfield yet" in text(client.get(url, {"mode": "several"}))


def test_unticking_an_early_date_gives_schools_their_week_back(cast, sign_in):
    client, days = sign_in(cast.organiser), ["2027-01-14", "2027-01-21"]
    page = press(client, client.get(reverse("book_meeting", args=[cast.cluster.slug])), "several")
    early = press(client, page, "look", days=["2026-11-25", *days])

    later = press(client, early, "look", days=days)
    chosen = press(client, press(client, later, "look", days=days, answer_by="2026-12-02"), "look", days=days)

    last_days = [str(each.context["preview"].answer_by) for each in (early, later, chosen)]
    assert last_days == ["2026-11-24", "2026-11-30", "2026-12-02"]


def test_the_last_days_to_answer_say_when_schools_are_closed(cast, sign_in):
    client = sign_in(cast.organiser)
    cast.moss_bank.closed_days.create(day="2026-12-02", reason="INSET")
    page = press(client, client.get(reverse("book_meeting", args=[cast.cluster.slug])), "several")

    page = text(press(client, page, "look", days=["2027-01-14", "2027-01-21"]))

    assert ">Wednesday 2 December (1 closed)<" in page
    assert ">Thursday 3 December<" in page


def test_schools_answer_by_a_weekday_and_closed_days_are_no_time_to_answer(cast, sign_in):
    client, days = sign_in(cast.organiser), ["2026-11-30", "2026-12-01"]
    page = press(client, client.get(reverse("book_meeting", args=[cast.cluster.slug])), "several")

    shown = press(client, page, "look", days=days)
    assert str(shown.context["preview"].answer_by) == "2026-11-27"
    assert "closed on every day" not in text(shown)

    factories.membership(cast.cluster, factories.school())  # it's open, but nobody there has signed up
    for school in (cast.moss_bank, cast.brook_lane):
        for day in range(23, 28):
            ClosedDay.objects.create(school=school, day=f"2026-11-{day}", reason="Flood")
    assert "closed on every day on which they can answer" in text(press(client, shown, "save"))
    assert not Poll.objects.exists()
    far = press(client, shown, "look", days=["2027-06-01", "2027-06-02"], month="2027-06", answer_by="2026-11-27")
    assert "closed on every day on which they can answer" in text(far)


def test_a_poll_that_waits_stands_above_one_just_answered(cast, poll, sign_in):
    client, (card,) = sign_in(cast.member), home.waiting_for(cast.member)
    factories.poll(cast.cluster, cast.organiser, "2027-03-01", "2027-03-02", title="Reading week")
    Poll.objects.exclude(pk=poll.pk).update(closes_at=poll.closes_at + timedelta(days=1))

    page = text(client.post(card.url, {"home": "all", "dates": 3}, follow=True))

    assert page.index("Reading week") < page.index("Undo your answer")


def test_whoever_is_signed_in_can_see_when_they_are_busy(cast, sign_in, client, poll, link):
    assert reverse("meetings:busy") in text(sign_in(cast.member).get(reverse("meetings:answer_poll", args=[poll.pk])))
    assert reverse("meetings:busy") not in text(client.get(link))


@pytest.mark.parametrize("date", ["", "first", "9" * 30])
def test_an_answer_to_no_date_of_the_poll_changes_nothing(client, link, date):
    assert client.post(link, {"date": date, "answer": "no"}).status_code == 302
    assert not PollAnswer.objects.filter(choice="no").exists()


def test_no_date_is_suggested_that_is_years_away(client, poll, link):
    typed = {"date_day": "31", "date_month": "12", "date_year": "2035", "start": "11pm"}

    assert "Suggest a date within a year" in text(press(client, client.get(link), **typed))


def test_whoever_chooses_can_see_when_they_are_busy(cast, sign_in, poll):
    assert reverse("meetings:busy") in text(sign_in(cast.organiser).get(poll.get_absolute_url()))


def test_a_date_that_is_taken_is_not_chosen_at_one_press(cast, sign_in, poll, meeting):
    client = sign_in(cast.organiser)

    warned = client.post(reverse("meetings:choose_date", args=[poll.dates.get(starts_at=meeting.starts_at).pk]))

    assert "another meeting at that time on Thursday 14 January: Spring meeting" in text(warned)
    assert "The meeting is booked, and the invitations" in text(press(client, warned))


def test_an_answer_for_a_school_that_has_left_is_not_saved_for_another(cast, poll, answer, sign_in):
    factories.post(cast.member, cast.ferndale)
    answer(cast.moss_bank, "yes", by=cast.member)
    client, url = sign_in(cast.member), f"{page('answer_poll', poll)}?school={cast.ferndale.pk}"
    assert "Which dates suit Ferndale?" in text(client.get(url))
    cast.ferndale.memberships.update(ends_on=timezone.localdate())

    client.post(url, {"date": poll.dates.offered().first().pk, "answer": "no"})

    assert PollAnswer.objects.get(school=cast.moss_bank).choice == "yes"


def test_a_date_can_be_chosen_after_the_host_has_left(cast, draft, times, sign_in):
    poll = actions.ask(draft(host_school=cast.ferndale), times=times, answer_by=date(2027, 1, 6), by=cast.organiser)
    cast.ferndale.memberships.update(ends_on=timezone.localdate())

    client = sign_in(cast.organiser)
    shown = client.get(page("choose_date", poll.dates.offered().first()))
    press(client, shown)

    assert "Ferndale Primary School has left the group" in text(shown)
    assert Meeting.objects.get().place == f"Hall, Ferndale Primary School, {cast.ferndale.postcode}"


def test_all_suit_says_nothing_of_a_date_that_was_added_since(cast, poll, sign_in):
    client = sign_in(cast.member)
    shown = client.get("/")
    assert "All 3 suit" in text(shown)
    assert hidden(shown)["dates"] == "3"
    added = actions.suggest(poll, cast.ferndale, starts_at=datetime(2027, 1, 22, 13, 30, tzinfo=UTC), by=cast.third)
    actions.offer(added, by=cast.organiser)

    client.post(f"{page('answer_poll', poll)}?school={cast.moss_bank.pk}", {**hidden(shown), "home": "all"})

    assert not added.answers.filter(school=cast.moss_bank).exists()


def test_replies_do_not_go_to_someone_who_asked_and_left(cast, draft, times, emails_to):
    assert cast.third
    poll = actions.ask(draft(), times=times, answer_by=date(2027, 1, 6), by=cast.member)
    cast.member.posts.update(ends_on=timezone.localdate())

    actions.remind_schools(poll, by=cast.organiser)

    assert emails_to(cast.third)[-1].reply_to == cast.organiser.email


def test_an_answer_to_a_poll_that_has_just_closed_says_why_in_place(cast, poll, sign_in):
    client, url = sign_in(cast.member), page("answer_poll", poll)
    assert 'hx-select:inherited="#dates > *"' in text(client.get(url))
    actions.choose(poll.dates.offered()[1], by=cast.organiser)
    sent = {"date": poll.dates.offered()[0].pk, "answer": "no"}
    shown = client.post(url, sent, headers={"HX-Request": "true", "HX-Boosted": "true"}, follow=True)
    assert shown.status_code == 200
    assert 'id="dates"' in text(shown)


def test_whoever_chooses_can_tell_two_times_on_one_day_apart(cast, poll, answer, sign_in):
    morning = actions.suggest(poll, cast.moss_bank, starts_at=datetime(2027, 1, 14, 9, tzinfo=UTC), by=cast.member)
    actions.offer(morning, by=cast.organiser)
    answer(cast.ferndale, "yes", by=cast.third)
    answer(cast.moss_bank, "yes", by=cast.member)
    client = sign_in(cast.organiser)
    pages = [words(client.get(url)) for url in (poll.get_absolute_url(), page("choose_date", morning))]
    assert pages[0].count("Thu 14 Jan") == 4
    assert ["9am" in each for each in pages] == [True, True]


def test_a_suggested_date_that_has_gone_is_not_offered(cast, poll, sign_in, now, told):
    soon = actions.suggest(poll, cast.moss_bank, starts_at=datetime(2026, 11, 25, 9, tzinfo=UTC), by=cast.member)
    now.move_to("2026-11-27T10:00Z")
    told()
    assert "has passed" in text(sign_in(cast.organiser).post(page("offer_date", soon), follow=True))
    assert told() == {}


def test_whoever_chooses_a_date_that_has_gone_reads_that_they_can_choose_another(cast, poll, sign_in, now):
    first = poll.dates.first()
    now.move_to(first.starts_at)

    refused = send(sign_in(cast.organiser), page("choose_date", first))

    assert "That date has gone. Choose another." in text(refused)


def test_the_chair_is_told_to_choose_once_whoever_asked_has_left(cast, draft, times, now, told):
    chair = factories.person("chair@governors.example")
    factories.post(chair, cast.governors, "chair")
    factories.post(chair, cast.brook_lane, Job.GOVERNOR)
    actions.ask(draft(group=cast.governors), times=times, answer_by=date(2027, 1, 6), by=cast.governor)
    cast.governor.posts.update(ends_on="2026-12-31")
    now.move_to("2027-01-07T10:00Z")
    told()
    tasks.follow_polls()
    assert Poll.objects.get().told_at
    assert chair.email in told()


def test_a_school_reads_that_another_has_suggested_its_time(cast, poll, sign_in):
    actions.suggest(poll, cast.ferndale, starts_at=datetime(2027, 1, 21, 9, tzinfo=UTC), by=cast.third)
    client = sign_in(cast.member)

    shown = press(client, client.get(page("answer_poll", poll)), date_day=21, date_month=1, date_year=2027, start="9am")

    assert "That time has already been suggested or offered" in words(shown)


def test_nobody_is_reminded_once_all_have_answered(cast, poll, answer, sign_in):
    answer(cast.moss_bank, "yes", "no", "no", by=cast.member)
    answer(cast.ferndale, "yes", "no", "no", by=cast.third)
    client = sign_in(cast.organiser)
    assert "nobody left to remind" in text(client.post(page("remind_poll", poll), follow=True))
    meeting = actions.choose(poll.dates.offered()[0], by=cast.organiser)
    assert "nobody left to remind" in text(client.post(page("remind", meeting), follow=True))


def test_nobody_is_asked_about_a_suggested_date_once_it_has_passed(cast, client, poll, link, answer, time_machine):
    answer(cast.moss_bank, "yes", "no", "yes", by=cast.member)
    soon = actions.suggest(poll, cast.brook_lane, starts_at=timezone.now() + timedelta(days=2), by=cast.organiser)
    actions.offer(soon, by=cast.organiser)
    assert "1 date left" in text(client.get(link))

    time_machine.move_to(soon.ends_at)

    assert "has answered every date. Thank you" in text(client.get(link))
    assert not home.waiting_for(User.objects.get(pk=cast.member.pk))
    actions.remind_schools(poll, by=cast.organiser)
    assert soon.day not in text_of(Email.objects.filter(recipient=cast.third).latest("pk").body)
    actions.say_all_suit(poll, cast.ferndale, seen="3", by=cast.third)
    assert PollAnswer.objects.filter(school=cast.ferndale).count() == 3


def test_the_time_the_place_and_the_last_day_come_before_the_dates(cast, sign_in, client, poll, link):
    overview = words(sign_in(cast.member).get(poll.get_absolute_url())).partition("Say which dates suit")[0]

    assert f"1:30pm to 3:30pm. {poll.where}. Schools can answer until Wednesday 6 January." in overview
    assert f"{poll.where}. Please answer by Wednesday 6 January." in words(client.get(link))


def test_nobody_answers_for_another_school(cast, sign_in, poll):
    url = f"{page('answer_poll', poll)}?school={cast.ferndale.pk}"

    sign_in(cast.member).post(url, {"date": poll.dates.first().pk, "answer": "no"})

    assert not PollAnswer.objects.filter(school=cast.ferndale).exists()


def test_the_poll_of_another_group_is_neither_listed_nor_answered(cast, sign_in, poll):
    theirs = factories.poll(cast.foreign_cluster, cast.outsider, "2027-01-12", title="A grievance")
    client = sign_in(cast.member)

    client.post(page("answer_poll", poll), {"date": theirs.dates.get().pk, "answer": "no"})

    assert not PollAnswer.objects.filter(date__poll=theirs).exists()
    assert "A grievance" not in text(client.get(reverse("meetings:list")))
