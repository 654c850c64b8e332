"""Governors declare their interests each school year; those who look after the school read what they declared."""

import re
from datetime import date

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.urls import reverse

from clusters import tasks
from clusters.interests import actions
from clusters.models import Declaration, Post, School, Succession
from clusters.permissions.table import Job
from outbox import actions as outbox
from tests import factories
from tests.pages import press, queries, send, text
from tests.together import at_once

PAGE = "/your-interests/"
FIRM = "Director of Hartley Builders Ltd since 2019"
ASKED = "Your interests as a governor"


@pytest.fixture(autouse=True)
def in_september():
    with time_machine.travel("2026-09-01T08:00Z", tick=False) as now:
        yield now


def declared():
    return [each.interests for each in Declaration.objects.order_by("pk")]


def test_who_has_none_says_so_with_one_press_on_the_home_page(cast, sign_in, in_september):
    client = sign_in(cast.governor)
    assert f"{ASKED}, 2026/27" in text(client.get("/"))

    for _ in range(2):
        after = text(client.post(PAGE, {"press": "nothing"}, follow=True))

    assert "You have nothing to declare" in after
    assert ASKED not in after
    assert declared() == [[]]
    in_september.move_to("2027-09-01T08:00Z")
    assert f"{ASKED}, 2027/28" in text(client.get("/"))


def test_an_interest_says_since_when_and_is_there_to_confirm_next_year(cast, sign_in, news_to, in_september):
    client = sign_in(cast.governor)

    refused = text(send(client, PAGE, interests="Director of Hartley Builders Ltd"))
    send(client, PAGE, interests=FIRM)

    assert "Say since when" in refused
    assert declared() == [[FIRM]]
    assert "made their first entry in the register" in news_to(cast.member)[0]
    in_september.move_to("2027-09-02T08:00Z")
    assert f"Last time: {FIRM}" in text(client.get("/"))
    press(client, client.get(PAGE))
    assert declared() == [[FIRM], [FIRM]]
    assert len(news_to(cast.member)) == 1


def test_nothing_to_declare_takes_what_was_typed_back(cast, sign_in):
    actions.declare([FIRM], by=cast.governor)
    client = sign_in(cast.governor)

    asked = press(client, client.get(PAGE), instead="yes")
    assert "Do you have nothing to declare?" in text(asked)
    back = press(client, asked, step="edit")
    assert 'name="instead"' in text(back)
    assert FIRM in back.context["form"]["interests"].value()
    assert declared() == [[FIRM]]
    press(client, asked)

    assert declared() == [[FIRM], []]
    assert FIRM in text(client.get(PAGE))


def test_who_governs_at_two_schools_answers_once(cast):
    factories.post(cast.governor, cast.brook_lane, Job.CHAIR_OF_GOVERNORS)

    actions.declare([FIRM], by=cast.governor)

    assert {each.school for each in Declaration.objects.all()} == {cast.moss_bank, cast.brook_lane}


def test_two_people_who_declare_the_same_are_both_recorded(cast):
    for person in (cast.governor, cast.member):
        actions.declare([FIRM], by=person)

    assert {each.user for each in Declaration.objects.all()} == {cast.governor, cast.member}


def test_only_those_who_govern_a_school_declare(cast, sign_in):
    with pytest.raises(ValidationError, match="Only governors"):
        actions.declare([], by=cast.sbm)

    client = sign_in(cast.sbm)
    for page in (client.get(PAGE), client.post(PAGE, {"press": "nothing"})):
        assert "Only governors, head teachers and clerks" in text(page)


def test_governors_are_asked_once_a_year_in_their_summary(cast, news_to, in_september):
    for _ in range(2):
        tasks.ask_for_interests()

    (line,) = news_to(cast.governor)
    assert "Do you have any interests to declare as a governor for 2026/27?" in line
    assert news_to(cast.member) == []
    actions.declare([], by=cast.governor)
    in_september.move_to("2027-09-01T08:00Z")
    tasks.ask_for_interests()
    (line,) = news_to(cast.governor)
    assert "for 2027/28?" in line


def test_the_register_lists_who_governs_and_who_did_until_lately(cast, sign_in):
    actions.declare([FIRM], by=cast.governor)
    new, gone, long_gone = (factories.person(name=name) for name in ("Ann New", "Bob Gone", "Cy Longgone"))
    factories.post(new, cast.moss_bank, Job.CHAIR_OF_GOVERNORS, category="parent")
    factories.post(gone, cast.moss_bank, Job.GOVERNOR, ends_on=date(2026, 5, 1))
    factories.post(long_gone, cast.moss_bank, Job.GOVERNOR, ends_on=date(2025, 5, 1))

    page = text(sign_in(new).get(f"/schools/{cast.moss_bank.pk}/interests/"))

    rows = page.partition("<tbody")[2].split("<tr")[1:]
    assert [name for row in rows for name in ("Ann New", "Governor, Moss Bank", "Bob Gone") if name in row] == [
        "Ann New",
        "Governor, Moss Bank",
        "Bob Gone",
    ]
    assert "Not declared this year" in rows[0]
    assert "parent governor" in rows[0]
    assert FIRM in rows[1]
    assert "until 30 April 2026" in rows[2]
    assert "Cy Longgone" not in page
    assert str(cast.moss_bank) in page.partition("</h1>")[2].partition("<table")[0]  # the link above isn't printed
    assert "Head teacher, Moss Bank" not in page.partition("<table")[2].partition("</table")[0]


@pytest.mark.parametrize("number", [1, 5])
def test_the_pages_take_few_queries(cast, sign_in, number):
    for _ in range(number):
        person = factories.person()
        factories.post(person, cast.moss_bank, Job.GOVERNOR)
        actions.declare([FIRM], by=person)
        Post.objects.filter(user=cast.governor).update(job=Job.CHAIR_OF_GOVERNORS)

    client = sign_in(cast.governor)

    assert queries(client, f"/schools/{cast.moss_bank.pk}/interests/") == 5
    assert queries(client, PAGE) == 4


@pytest.mark.parametrize("status", [School.Status.CLOSED, School.Status.PROPOSED_TO_CLOSE])
def test_the_governors_of_a_closed_school_are_not_asked(cast, sign_in, news_to, status):
    School.objects.filter(pk=cast.moss_bank.pk).update(status=status, closes_on="2026-08-31")
    client = sign_in(cast.governor)
    if status != School.Status.CLOSED:  # the register is late
        assert ASKED in text(client.get("/"))
        Succession.objects.create(predecessor=cast.moss_bank, successor_urn=7, confirmed_at="2026-08-01T08:00Z")

    tasks.ask_for_interests()

    assert news_to(cast.governor) == []
    assert ASKED not in text(client.get("/"))
    assert "Your interests are saved" in text(send(client, PAGE, interests=FIRM))


def test_who_types_none_and_presses_nothing_to_declare_can_go_on(cast, sign_in):
    client = sign_in(cast.governor)
    shown = press(client, client.get("/your-interests/"), interests="None", instead="yes")
    assert ("Say since when" in text(shown), 'name="instead"' in text(shown)) == (False, True)


def test_a_home_page_left_open_does_not_wipe_declared_interests(cast, sign_in):
    client = sign_in(cast.governor)
    home = client.get("/")
    form = re.search(r"<form[^>]*your-interests.*?</form>", text(home))[0]
    sent = dict(re.findall(r'name="([^"]+)" value="([^"]*)"', form))
    send(client, "/your-interests/", interests=FIRM)
    client.post("/your-interests/", sent)
    assert Declaration.objects.latest("pk").interests == [FIRM]


def test_a_clerk_is_not_offered_an_invitation_that_is_refused(cast, sign_in):
    clerk = factories.person()
    factories.post(clerk, cast.brook_lane, Job.GOVERNORS_CLERK)
    client, invite = sign_in(clerk), reverse("clusters:invite_to_school", args=[cast.brook_lane.pk])
    shown = text(client.get(f"/schools/{cast.brook_lane.pk}/interests/"))
    assert "None of this school’s governors" in shown
    assert invite not in shown


@pytest.mark.parametrize("number", [1, 5])
def test_all_governors_of_a_council_are_asked_together(cast, news_to, django_assert_num_queries, number):
    posts = [factories.post(factories.person(), factories.school(f"Elm {n}"), Job.GOVERNOR) for n in range(number)]
    outbox.choose_summary(cast.governor.pk, is_wanted=False)

    with django_assert_num_queries(7):
        tasks.ask_for_interests()

    assert news_to(cast.governor) == []
    for post in posts:
        (line,) = news_to(post.user)
        assert line.startswith(f"{post.school}: Do you have any interests")


@pytest.mark.django_db(transaction=True)
def test_two_workers_ask_a_governor_once(cast, news_to):
    at_once(*[lambda: actions.ask(cast.ashworth)] * 4)

    assert len(news_to(cast.governor)) == 1


def test_the_head_teacher_hears_that_a_governor_declares_something_else(cast, news_to):
    actions.declare([], by=cast.governor)
    actions.declare([FIRM], by=cast.governor)

    assert news_to(cast.member)[0].endswith("changed what they declare in the register of interests")


def test_whoever_declares_before_the_summary_goes_is_not_asked_in_it(cast, news_to):
    other = factories.person()
    factories.post(other, cast.moss_bank, Job.GOVERNOR)
    actions.ask(cast.ashworth)
    assert news_to(cast.governor)

    actions.declare([], by=cast.governor)

    assert (len(news_to(cast.governor)), len(news_to(other))) == (0, 1)


def test_a_head_teacher_finds_where_to_declare_interests(cast, sign_in):
    school = cast.moss_bank.get_absolute_url()

    assert [PAGE in text(sign_in(each).get(school)) for each in (cast.member, cast.sbm)] == [True, False]


def test_the_page_for_declaring_shows_nobody_elses_interests(cast, sign_in):
    actions.declare(["Owner of Rowan Ltd since 2019"], by=cast.governor)

    assert "Rowan Ltd" in text(sign_in(cast.governor).get(PAGE))
    assert "Rowan Ltd" not in text(sign_in(cast.outsider).get(PAGE))
