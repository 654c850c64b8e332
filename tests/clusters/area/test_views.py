"""An officer's area: in numbers, its groups, and what is missing in it."""

from datetime import UTC, datetime, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import Post, School, Succession
from clusters.people import actions as posts
from clusters.permissions.table import Job
from outbox.models import BAD_ADDRESS, Email, label_of
from tests import factories
from tests.pages import queries, text

AREA = "/area/801/"


@pytest.fixture
def area_page(sign_in, cast):
    """What the officer reads there."""
    officer = sign_in(cast.officer)
    return lambda: text(officer.get(AREA))


@pytest.fixture
def ours(cast):
    return School.objects.of_authority(cast.ashworth)


def test_officers_are_sent_to_the_desk_of_their_authority_or_choose(cast, sign_in):
    assert sign_in(cast.officer).get("/area/").url == AREA
    assert sign_in(cast.organiser).get("/area/").status_code == 404

    factories.post(cast.officer, cast.elsewhere)
    page = text(sign_in(cast.officer).get("/area/"))
    assert AREA in page
    assert "/area/802/" in page


def test_the_area_in_numbers_and_nothing_of_another(cast, area_page):
    factories.school("Alone Primary School")
    factories.school("Shut Primary School", status="closed")
    factories.school("Foreign Primary School", area=cast.elsewhere)
    Succession.objects.create(predecessor=cast.moss_bank, successor_urn=123456)

    page = area_page()

    for figure in (">3</", "Academy conversions and mergers</a>: 1 to confirm", "Alone Primary School"):
        assert figure in page
    for foreign in ("Foreign Primary School", "Far cluster", "Shut Primary School"):
        assert foreign not in page


def test_an_area_without_schools_begins_with_the_register(cast, sign_in):
    factories.post(cast.officer, factories.authority("803", "Empty"))

    page = text(sign_in(cast.officer).get("/area/803/"))

    assert "Import the school register" in page
    assert "Set up a cluster" not in page


def test_a_school_without_a_head_says_what_is_known_and_what_to_do(cast, area_page):
    alone, waiting = factories.school("Alone Primary School"), factories.school("Waiting Primary School")
    factories.post(factories.person(), factories.school("Next Primary School"), starts_on="2036-09-01")
    invited = factories.person(joined_at=None, is_active=False)
    post = factories.post(invited, waiting, offered_at=datetime(2026, 10, 20, 9, tzinfo=UTC))

    page = area_page()

    assert "Invited on Tuesday 20 October 2026, hasn’t accepted yet" in page
    assert "Begins on Monday 1 September 2036" in page
    assert f'{reverse("clusters:invite_to_school", args=[alone.pk])}?job=head">Invite<' in page
    assert f'{reverse("clusters:invite_again", args=[post.pk])}">Invite again<' in page


def test_a_head_whose_post_ended_or_whose_account_is_closed_is_none(ours):
    left, closed = factories.school("Left Primary School"), factories.school("Parted Primary School")
    factories.post(factories.person(), left, ends_on="2025-09-01")
    factories.post(factories.person(), left, Job.DEPUTY)
    factories.post(factories.person(is_active=False), closed)
    factories.post(factories.person(), factories.school("Led Primary School"))

    assert set(ours.without_head()) == {left, closed}


def test_a_school_that_left_its_cluster_or_is_only_in_other_groups_is_in_none(cast, ours):
    left, orphan, governed = (factories.school(f"{name} Primary School") for name in ("Left", "Orphan", "Governed"))
    factories.membership(cast.cluster, left, ends_on="2025-09-01")
    factories.cluster("Old cluster", orphan, closed_at=timezone.now())
    factories.membership(cast.governors, governed)
    factories.membership(cast.cluster, factories.school("Soon Primary School"), starts_on="2036-09-01")

    assert set(ours.without_cluster()) == {left, orphan, governed}


def test_a_school_in_no_cluster_is_one_press_from_each_cluster(cast, sign_in):
    factories.school("Alone Primary School")
    page = text(sign_in(cast.officer).get(reverse("clusters:without_cluster", args=[cast.ashworth.code])))

    assert reverse("clusters:put_in", args=[cast.cluster.slug]) in page


def test_groups_with_fewer_than_two_organisers_are_pointed_out(cast, area_page):
    factories.post(factories.person(None, "An invited person", joined_at=None, is_active=False), cast.cluster)

    page = area_page()

    assert "An invited person (hasn’t accepted yet)" in page
    assert ">One organiser<" in page
    assert ">No organiser<" in page
    factories.post(cast.member, cast.cluster)
    assert ">One organiser<" not in area_page()


def test_who_has_not_answered_for_two_weeks_is_named(cast, area_page):
    posts.hand_over(cast.organiser.posts.in_groups().get(), cast.member, by=cast.organiser)
    assert "People who haven’t answered" not in area_page()

    Post.objects.offered().update(offered_at=timezone.now() - timedelta(days=20))

    assert "Head teacher, Moss Bank, invited to be organiser on" in area_page()


def test_long_lists_show_their_beginning_and_lead_to_the_whole(cast, area_page, sign_in):
    for number in range(25):
        factories.school(f"Lone {number:02} Primary School")

    page = area_page()

    assert "All 25 schools in no cluster" in page
    assert "All 25 schools with no head teacher on record" in page
    assert "Lone 24 Primary School" in text(sign_in(cast.officer).get(f"{AREA}without-a-cluster/?page=2"))


@pytest.mark.parametrize("rows", [1, 5])
def test_the_pages_take_few_queries(cast, sign_in, rows):
    for _ in range(rows):
        group = factories.cluster()
        organising = factories.post(factories.person(), group)
        factories.post(factories.person(joined_at=None, is_active=False), factories.school())
        factories.post(factories.person(joined_at=None), group, offered_at=timezone.now() - timedelta(days=60))
        factories.post(organising.user, factories.school(), Job.DEPUTY)
    pages = [AREA, f"{AREA}without-a-head/", f"{AREA}without-a-cluster/"]

    assert [queries(sign_in(cast.officer), page) for page in pages] == [12, 6, 5]


def test_an_address_that_takes_no_email_shows_next_to_its_school(cast, sign_in):
    school = factories.school(area=cast.ashworth)
    post = posts.offer(school, job=Job.HEAD, email="wrong@school.example", name="A. Tate", by=cast.officer)
    page, client = f"/area/{cast.ashworth.code}/without-a-head/", sign_in(cast.officer)
    assert "Email didn’t arrive" not in text(client.get(page))

    Email.objects.filter(about=label_of(post)).update(state=Email.State.FAILED, last_error=BAD_ADDRESS)

    said = text(client.get(page))
    assert "Email didn’t arrive" in said
    assert "wrong@school.example isn’t accepting emails" in said
