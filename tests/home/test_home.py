"""The home page: what waits for a person, and the area for everyone else."""

import re
from datetime import date, timedelta
from html import unescape

import pytest
import time_machine
from django.utils import timezone

from accounts.models import User
from clusters.grants import actions as grants
from clusters.models import Grant, GroupRequest, Succession
from clusters.people import actions as posts
from clusters.permissions.table import Job
from clusters.requests import actions as requests
from home import area
from meetings.models import Minutes
from outbox import actions as outbox
from outbox.models import Email
from tests import factories
from tests.pages import text, words


def an_email_that_failed(*, by, to):
    outbox.send("outbox/emails/foot", to=to, by=by)
    Email.objects.update(state=Email.State.FAILED)


def a_meeting(cast, day):
    return factories.meeting(
        cast.cluster, cast.organiser, cast.brook_lane, day=f"2027-01-{day:02}", title="Head teachers’ meeting"
    )


def test_what_waits_for_an_answer_is_answered_on_the_home_page(cast, sign_in):
    a_meeting(cast, 14)
    client = sign_in(cast.member)
    (asked,) = re.findall(r'action="(/meetings/[^"]+)"', text(client.get("/")))

    page = text(client.post(unescape(asked), {"answer": "coming"}, follow=True))

    assert "You’re coming: " in page
    assert "Waiting for your reply" not in page.partition('id="dates"')[0]


def test_governors_also_find_what_their_cluster_decided_if_it_lets_them_read(cast, sign_in):
    governors, meeting = factories.governor_group(None, cast.moss_bank), a_meeting(cast, 14)
    Minutes.objects.create(meeting=meeting, started_by=cast.organiser, sent_at=timezone.now())
    meeting.decisions.create(text="We share a caretaker", recorded_by=cast.organiser)
    home = "We share a caretaker" in text(sign_in(cast.governor).get("/"))

    grants.give(Grant(group=cast.cluster, what="papers", to_group=governors), by=cast.organiser)

    assert not home
    assert "We share a caretaker" in text(sign_in(User.objects.get(pk=cast.governor.pk)).get("/"))


def test_a_head_teacher_who_governs_another_school_reads_for_which_they_answer(cast, sign_in):
    factories.post(cast.organiser, cast.moss_bank, "governor")
    factories.meeting(cast.governors, cast.officer, cast.brook_lane)
    cast.governors.memberships.exclude(school=cast.moss_bank).delete()

    [question] = sign_in(cast.organiser).get("/").context["questions"]

    assert (question.school, question.is_one_of_several) == (cast.moss_bank, True)


def test_someone_with_two_schools_answers_for_each(cast, sign_in):
    a_meeting(cast, 14)
    factories.post(cast.member, cast.brook_lane)

    page = text(sign_in(cast.member).get("/"))

    for school in (cast.moss_bank, cast.brook_lane):
        assert f"Is {school.short_name} coming?" in page


def test_officers_see_that_emails_do_not_go_out(cast, sign_in):
    outbox.send("outbox/emails/foot", to=[cast.member])
    for user, minutes, is_told in [(cast.officer, 2, False), (cast.officer, 4, True), (cast.member, 4, False)]:
        Email.objects.update(next_try_at=timezone.now() - timedelta(minutes=minutes))
        assert ("Emails aren’t going out" in text(sign_in(user).get("/to-do/"))) == is_told


def test_nothing_of_another_area_is_on_the_home_page(cast, sign_in):
    a_meeting(cast, 14)

    page = text(sign_in(cast.outsider).get("/"))

    assert "Far Away" in page
    assert "Head teachers’ meeting" not in page
    assert "North" not in page


def test_the_home_page_leads_to_the_persons_groups_and_schools(cast, sign_in):
    page = text(sign_in(cast.member).get("/"))

    assert f'href="{cast.cluster.get_absolute_url()}"' in page
    assert f'href="{cast.moss_bank.get_absolute_url()}"' in page


def test_someone_with_many_groups_finds_twelve_and_a_link_to_all(cast, sign_in):
    for _ in range(12):
        factories.cluster(None, cast.moss_bank)

    page = text(sign_in(cast.member).get("/"))

    assert page.partition('id="groups"')[2].count('href="/groups/cluster-') == 12
    assert "See every group" in page


@pytest.mark.parametrize(
    ("who", "starts"),
    [
        ("member", ["Book a meeting", "Ask for cover", "Add an invoice"]),
        ("sbm", ["Ask for cover", "Add an invoice"]),
        ("officer", ["Book a meeting", "Post a notice", "Add a group"]),
        ("governor", []),
        ("site_manager", []),
        ("adviser", []),
    ],
)
def test_people_start_what_they_may(cast, sign_in, who, starts):
    page = text(sign_in(getattr(cast, who)).get("/"))

    _, _, buttons = page.partition('aria-label="Start something"')
    assert re.findall(r"</svg>([^<]+)</a>", buttons.partition("</nav>")[0]) == starts
    assert page.count("btn--go") == bool(starts)


def test_an_officer_sees_what_the_area_lacks(cast, sign_in):
    factories.school("Ferndale Primary School")
    a_meeting(cast, 14)
    factories.meeting(cast.governors, cast.officer, cast.moss_bank, day="2027-01-21")

    page = text(sign_in(cast.officer).get("/"))

    assert "2 of 3 head teachers have joined" in page
    assert "1 school in no cluster" in page
    page = text(sign_in(cast.officer).get("/area/801/health/"))
    row, cluster = re.findall(r"<tr> <th scope=\"row\">.*?</tr>", page)
    # Moss Bank has a governor there, Brook Lane has none.
    for said in ("North governors", "No clerk", "Thursday 21 January", "1 vacant"):
        assert said in row
    assert "North cluster" in cluster
    assert "No organiser" not in cluster


def test_an_officer_hears_of_a_new_school_that_follows_a_closed_one(cast, sign_in):
    new = factories.school("New Moss Bank Primary School")
    Succession.objects.create(predecessor=cast.moss_bank, successor=new, successor_urn=new.urn)

    assert 'href="/area/801/successions/"' in text(sign_in(cast.officer).get("/"))


def test_a_new_council_is_told_its_first_steps_in_order(cast):
    officer = factories.person()
    factories.post(officer, council := factories.authority("803", "New council"), Job.OFFICER)

    def steps():
        (found,) = area.areas_of(User.objects.get(pk=officer.pk))
        return [thing.text for thing in found.to_do]

    assert steps() == ["Import the school register"]
    factories.school("First Primary School", area=council)
    assert steps() == ["Set up your first cluster", "Invite your 1 head teacher", "Add the term dates"]


@pytest.mark.parametrize(("last_day", "is_asked"), [("2026-12-18", True), ("2027-07-21", False)])
def test_an_officer_is_asked_for_term_dates_before_they_run_out(cast, sign_in, last_day, is_asked):
    cast.cluster.authority.terms.create(first_day="2026-11-02", last_day=last_day)

    assert ("Add the term dates" in text(sign_in(cast.officer).get("/"))) == is_asked


def test_an_officer_is_greeted_with_how_many_governor_groups_have_a_clerk_and_a_date(cast, sign_in):
    factories.post(cast.governor, cast.governors, Job.CLERK)
    assert "1 governor group. None is ready to meet." in text(sign_in(cast.officer).get("/"))

    factories.meeting(cast.governors, cast.officer, cast.moss_bank, day="2026-12-10")
    assert "1 governor group. 1 is ready to meet." in text(sign_in(cast.officer).get("/"))


def test_an_officer_reads_first_what_keeps_a_group_from_meeting_well(cast, sign_in):
    factories.meeting(cast.governors, cast.officer, cast.moss_bank, day="2026-12-10")

    assert f"{cast.governors} has no clerk" in text(sign_in(cast.officer).get("/"))
    assert "rows--act" in text(sign_in(cast.officer).get("/")).partition("Do these first")[2].partition("<li")[0]
    factories.post(cast.governor, cast.governors, Job.CLERK, accepted_at=None)
    assert f"{cast.governors} has no clerk" not in text(sign_in(cast.officer).get("/"))
    with time_machine.travel("2026-12-28T09:00Z"):
        page = text(sign_in(cast.officer).get("/"))
    assert f"{cast.governors} hasn’t sent its minutes" in page
    assert f"{cast.governors} has no meeting booked" in page


def test_a_person_without_a_post_learns_how_to_get_into_a_group(db, sign_in):
    page = text(sign_in(factories.person()).get("/"))

    assert "You’re up to date" in page
    assert "You’re not in a group yet" in page


def test_whoever_starts_later_is_told_where_and_when(cast, sign_in):
    person = factories.person()
    factories.post(person, cast.ferndale, starts_on=date(2027, 2, 1))
    client = sign_in(person)

    assert "You become head teacher at Ferndale Primary School on Monday 1 February 2027" in words(client.get("/"))
    assert "not in a group yet" not in words(client.get("/"))
    account = words(client.get("/account/settings/"))
    assert "at Ferndale Primary School, from 1 February 2027" in account
    assert "Leave a note" not in account


def test_people_who_are_not_signed_in_see_the_front_page(cast, client):
    assert "<b>North</b>" in client.get("/").content.decode()


def offer_an_office(cast):
    """Someone offers the head teacher of Moss Bank the office of organiser of one more group."""
    group = factories.cluster(None, cast.moss_bank)
    office = factories.post(factories.person(), group)
    return posts.hand_over(office, cast.member, by=office.user)


def ask_for_a_governor_group(cast):
    """Someone waits for the officers' decision."""
    group = factories.cluster(None, cast.moss_bank)
    asked = GroupRequest(cluster=group, name="A governor", email="governor@home.example", role="Governor", why="Why")
    return requests.ask(asked)


@pytest.mark.parametrize("rows", [1, 5])
def test_the_home_page_takes_the_same_queries_for_few_rows_and_many(cast, sign_in, django_assert_num_queries, rows):
    """Someone of whom everything that the page can show is true at once: most people need far fewer."""
    factories.partnership(None, cast.moss_bank)
    factories.post(cast.member, cast.ashworth)
    for number in range(rows):
        a_meeting(cast, 10 + number)
        an_email_that_failed(by=cast.member, to=f"reader{number}@schools.example")
        ask_for_a_governor_group(cast)
        school = factories.school()
        factories.post(cast.member, school, Job.HEAD)
        factories.post(cast.member, factories.cluster(None, school), job="chair")
        offer_an_office(cast)
    client = sign_in(cast.member)
    client.get("/")

    with django_assert_num_queries(15):
        client.get("/")
    with django_assert_num_queries(30):
        page = text(client.get("/to-do/"))

    assert page.count("<h3>Will you be organiser of") == rows


def test_an_email_that_did_not_arrive_is_to_do_while_it_can_be_sent_again(cast, sign_in):
    an_email_that_failed(by=cast.member, to="reader@schools.example")
    client = sign_in(cast.member)

    assert "1 email didn’t arrive" in text(client.get("/"))

    Email.objects.update(expires_at=timezone.now())
    assert "didn’t arrive" not in text(client.get("/"))


def test_three_things_are_to_do_at_first_and_the_others_wait_behind_a_link(cast, sign_in):
    for _ in range(5):
        offer_an_office(cast)

    page = text(sign_in(cast.member).get("/"))

    first, _, others = page.partition("2 more: the next is due by")
    assert first.count("<h3>Will you be organiser of") == 3
    assert others.count("<h3>Will you be organiser of") == 2


@pytest.mark.parametrize("rows", [1, 5])
def test_an_officers_home_page_takes_the_same_queries_for_few_groups_and_many(
    cast, sign_in, django_assert_num_queries, rows
):
    for _ in range(rows):
        factories.cluster(None, factories.school())
    client = sign_in(cast.officer)
    client.get("/")

    with django_assert_num_queries(5):
        assert "no organiser" in text(client.get("/"))
    with django_assert_num_queries(5):
        assert "No organiser" in text(client.get("/area/801/health/"))


def test_an_officer_can_see_the_groups_that_the_home_page_has_no_room_for(cast, sign_in, monkeypatch):
    monkeypatch.setattr("home.area.LISTED", 0)
    client = sign_in(cast.officer)

    on_home, whole = (text(client.get("/area/801/health/", headers=said)) for said in ({"HX-Request": "true"}, {}))

    assert "more groups" in on_home
    assert str(cast.cluster) not in on_home
    assert str(cast.cluster) in whole
    assert 'id="clusters-801"' in whole
