"""An officer's governor groups: each school's representatives, their training and terms, vacancies and attendance."""

import csv
from datetime import UTC, date, datetime, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import Qualification
from clusters.permissions.table import Job
from home.governors.views import HEADER
from meetings.governors import places
from meetings.models import Attendance, Meeting
from tests import factories
from tests.pages import press, text, words


@pytest.fixture
def page(cast):
    return reverse("governor_groups", kwargs={"code": cast.ashworth.code})


@pytest.fixture
def held(cast):
    """Makes a meeting of the governor group on a day of October 2026, to which `came` came."""

    def meeting_on(day, *came, absent=()):
        starts_at = datetime(2026, 10, day, 17, tzinfo=UTC)
        meeting = Meeting.objects.create(
            group=cast.governors,
            title="Autumn meeting",
            starts_at=starts_at,
            ends_at=starts_at + timedelta(hours=1),
            place="Town hall",
            booked_by=cast.officer,
        )
        for state, schools in (("present", came), ("absent", absent)):
            for school in schools:
                Attendance.objects.create(meeting=meeting, school=school, state=state, recorded_by=cast.officer)
        return meeting

    return meeting_on


def schools(authority, **chosen):
    return [each.school for each in places.places(authority, **chosen)]


def places_of(authority):
    return places.with_people(places.places(authority))


def test_each_school_of_each_group_has_a_line(cast, held):
    held(1, cast.moss_bank, cast.brook_lane)
    held(8, cast.moss_bank, absent=[cast.brook_lane])

    brook_lane, moss_bank = places_of(cast.ashworth)

    assert (brook_lane.school, brook_lane.posts, brook_lane.is_vacant) == (cast.brook_lane, [], True)
    assert brook_lane.last_came_at == datetime(2026, 10, 1, 17, tzinfo=UTC)
    assert ([post.user for post in moss_bank.posts], moss_bank.is_vacant) == ([cast.governor], False)
    assert moss_bank.last_came_at == datetime(2026, 10, 8, 17, tzinfo=UTC)


def test_other_authorities_and_heads_clusters_are_not_on_it(cast):
    far = factories.governor_group("Far governors", cast.far_away, area=cast.elsewhere)

    assert {line.group.pk for line in places_of(cast.ashworth)} == {cast.governors.pk}
    assert {line.group.pk for line in places_of(cast.elsewhere)} == {far.pk}


def test_a_school_that_left_and_a_closed_group_are_not_on_it(cast):
    cast.governors.memberships.filter(school=cast.brook_lane).update(ends_on=timezone.localdate())
    assert schools(cast.ashworth) == [cast.moss_bank]

    cast.governors.closed_at = timezone.now()
    cast.governors.save()
    assert schools(cast.ashworth) == []


def test_vacant_means_that_nobody_who_joined_represents_the_school(cast):
    factories.post(factories.person(joined_at=None, is_active=False), cast.brook_lane, Job.GOVERNORS_CLERK)

    assert schools(cast.ashworth, only="vacant") == [cast.brook_lane]
    assert [len(line.posts) for line in places_of(cast.ashworth)] == [1, 1]


def test_a_post_without_a_seat_in_the_group_represents_nobody(cast):
    cast.governors.seats = [Job.GOVERNORS_CLERK]
    cast.governors.save()

    assert schools(cast.ashworth, only="vacant") == [cast.brook_lane, cast.moss_bank]


def test_terms_that_run_out_within_ninety_days(cast):
    post = cast.governor.posts.get()
    post.ends_on = timezone.localdate() + timedelta(days=91)
    post.save()
    assert schools(cast.ashworth, only="ending") == []

    post.ends_on = timezone.localdate() + timedelta(days=90)
    post.save()
    assert schools(cast.ashworth, only="ending") == [cast.moss_bank]


def test_who_neither_answers_nor_comes_twice_has_not_been_heard_from(cast, held):
    held(1, cast.moss_bank, absent=[cast.brook_lane])
    assert schools(cast.ashworth, only="silent") == []

    second = held(8, cast.moss_bank, absent=[cast.brook_lane])

    assert schools(cast.ashworth, only="silent") == [cast.brook_lane]
    second.answers.create(school=cast.brook_lane, choice="cant_come", given_by=cast.organiser, schedule_version=0)
    assert schools(cast.ashworth, only="silent") == []


def test_what_needs_attention_comes_first(cast, held):
    for day in (1, 8):
        held(day, absent=[cast.moss_bank])
    ferndale = factories.school("Ferndale Primary School")
    factories.membership(cast.governors, ferndale)
    factories.post(factories.person(), ferndale, Job.GOVERNOR, ends_on=timezone.localdate() + timedelta(days=9))
    held(9, ferndale, absent=[cast.moss_bank])

    rows = places_of(cast.ashworth)

    assert [(place.school, place.attendance, [text for text, _ in place.needs]) for place in rows] == [
        (cast.brook_lane, "", ["Vacant", "Not heard from"]),
        (cast.moss_bank, "0 of 3", ["Not heard from"]),
        (ferndale, "1 of 1", ["Term ends soon"]),
    ]
    assert schools(cast.ashworth, sort="school") == [cast.brook_lane, ferndale, cast.moss_bank]


def test_training_stands_beside_each_person(cast, sign_in, page):
    Qualification.objects.create(user=cast.governor, title="Safer recruitment", awarded_on="2026-10-03")
    Qualification.objects.create(
        user=cast.governor, title="Data protection", awarded_on="2020-10-03", renew_by="2021-10-03"
    )

    shown = sign_in(cast.officer).get(page).content.decode()

    assert "Safer recruitment, 3 October 2026" in shown
    assert "Data protection" not in shown


def test_one_group_can_be_chosen(cast, sign_in, page):
    other = factories.governor_group("South governors", cast.brook_lane)

    shown = sign_in(cast.officer).get(page, {"group": other.pk})

    assert [place.group.pk for place, _ in shown.context["places"]] == [other.pk]


def test_what_nobody_could_choose_counts_as_nothing(cast, sign_in, page):
    shown = sign_in(cast.officer).get(page, {"group": "x", "only": "999", "page": "77"})

    assert len(shown.context["places"]) == 2


def test_the_page_offers_to_invite_where_nobody_is(cast, sign_in, page):
    text = sign_in(cast.officer).get(page).content.decode()

    vacant = cast.governors.memberships.get(school=cast.brook_lane)
    assert reverse("clusters:invite_representatives", kwargs={"pk": vacant.pk}) in text
    assert "Vacant" in text


@pytest.mark.parametrize("resigned", ["", "Yes"])
def test_the_file_has_a_row_for_each_person_and_each_vacancy(cast, sign_in, held, resigned):
    held(8, cast.moss_bank)
    post = cast.governor.posts.get()
    post.notice_at = timezone.now() if resigned else None
    post.ends_on = date(2030, 9, 1)
    post.save()
    cast.governor.name = "=1+1"
    cast.governor.save()

    response = sign_in(cast.officer).get(reverse("governor_groups_csv", kwargs={"code": cast.ashworth.code}))

    rows = list(csv.reader(response.content.decode("utf-8-sig").splitlines()))
    urns = [str(cast.brook_lane.urn), str(cast.moss_bank.urn)]
    assert rows == [
        HEADER,
        ["North governors", "Brook Lane Primary School", urns[0], "", "", "Vacant", "", "", "", "", "", "Vacant", ""],
        [
            "North governors",
            "Moss Bank Primary School",
            urns[1],
            "Governor",
            "",
            "'=1+1",
            "Yes",
            "31 August 2030",
            "1 of 1",
            "8 October 2026",
            "",
            "",
            resigned,
        ],
    ]


def test_the_file_follows_the_filters(cast, sign_in):
    page = reverse("governor_groups_csv", kwargs={"code": cast.ashworth.code})

    text = sign_in(cast.officer).get(page, {"only": "vacant"}).content.decode()

    assert "Brook Lane" in text
    assert "Moss Bank" not in text


@pytest.mark.parametrize("count", [1, 5])
@pytest.mark.parametrize(("name", "queries"), [("governor_groups", 8), ("governor_groups_csv", 7)])
def test_they_take_few_queries(cast, sign_in, held, django_assert_num_queries, name, queries, count):
    for number in range(count):
        school = factories.school()
        group = factories.governor_group(None, school)
        factories.post(factories.person(), school, Job.GOVERNOR)
        factories.membership(cast.governors, school)
        held(number + 1, school)
        assert group
    browser = sign_in(cast.officer)

    with django_assert_num_queries(queries):
        browser.get(reverse(name, kwargs={"code": cast.ashworth.code}))


def test_an_invitation_alone_shows_nothing_of_someones_training(cast, sign_in, page):
    Qualification.objects.create(user=cast.outsider, title="Safer recruitment", awarded_on="2026-10-03")
    factories.post(cast.outsider, cast.moss_bank, Job.GOVERNOR, accepted_at=None)
    officer = sign_in(cast.officer)

    for address in (page, reverse("governor_groups_csv", args=[cast.ashworth.code])):
        assert "Safer recruitment" not in officer.get(address).content.decode()


def test_a_heading_that_is_changed_as_the_page_says_counts(cast, sign_in):
    client, url = sign_in(cast.officer), f"/area/{cast.ashworth.code}/governors/import/"
    row = f"{cast.governor.email},31/8/2029"
    refused = press(client, client.get(url), text=f"Email,Expires\n{row}")
    assert "change the column’s heading to “Term ends”" in text(refused)
    assert "Until 31 August 2029" in words(press(client, refused, text=f"Email,Term ends\n{row}"))


def test_another_list_is_read_by_its_own_headings(cast, sign_in):
    client, url = sign_in(cast.officer), f"/area/{cast.ashworth.code}/governors/import/"
    email = cast.governor.email
    refused = press(client, client.get(url), text=f"Email,Course,Provider,Date\n{email},Safeguarding,NGA,soon")
    press(client, press(client, refused, text=f"Email,Provider,Course,Date\n{email},NGA,Safeguarding,1/10/2026"))
    assert Qualification.objects.get().title == "Safeguarding"
