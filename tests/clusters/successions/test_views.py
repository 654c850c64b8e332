"""The pages on which an officer decides which school follows which."""

from datetime import date

import pytest
from django.urls import reverse

from clusters.models import Post, School, Succession
from outbox.models import Email
from tests import factories
from tests.closing import follows
from tests.clusters.conftest import AUTUMN, SUMMER
from tests.pages import queries, send, submit, text, words

LIST = "/area/801/successions/"


@pytest.fixture
def succession(old, academy):
    return Succession.objects.create(predecessor=old, successor=academy, successor_urn=academy.urn)


def test_the_list_shows_what_waits_for_this_authority(sign_in, succession, cast):
    Succession.objects.create(predecessor=cast.brook_lane, successor_urn=7)
    Succession.objects.create(predecessor=factories.school("In no group"), successor_urn=8)
    Succession.objects.create(predecessor=cast.far_away, successor_urn=9)

    shown = text(sign_in(cast.officer).get(LIST))

    assert [name in shown for name in ("Moss Bank Academy", "Not in the portal yet", "In no group", "Far Away")] == [
        True,
        True,
        False,
        False,
    ]


def test_an_officer_confirms_and_says_who_works_at_the_new_school_too(sign_in, succession, academy, cast):
    client, page = sign_in(cast.officer), succession.get_absolute_url()
    assert "Takes over on Tuesday 1 September 2026" in text(client.get(page))

    confirmed = text(send(client, page, people=[cast.sbm.posts.get().pk]))

    assert "Confirmed. The memberships of Moss Bank Primary School move to the new school." in confirmed
    assert academy.memberships.count() == 2
    assert Post.objects.get(school=academy).user == cast.sbm
    assert "confirmed this on" in text(client.get(page))


def test_an_academy_that_keeps_its_name_is_told_from_the_old_school(sign_in, succession, old, academy, cast):
    School.objects.filter(pk=academy.pk).update(name=old.name)
    client, page = sign_in(cast.officer), succession.get_absolute_url()
    assert f"Is {old} followed by {old} (URN {academy.urn})?" in text(client.get(page))

    send(client, page, people=[cast.sbm.posts.get().pk])

    assert f"{old} becomes a new school with the same name" in Email.objects.get(address=cast.sbm.email).body


def test_an_officer_dismisses_it(sign_in, succession, academy, cast):
    client, page = sign_in(cast.officer), succession.get_absolute_url()

    assert "Dismissed." in text(send(client, page, instead="yes"))

    assert not academy.memberships.exists()
    assert "Nothing was changed" not in text(client.get(LIST))


def test_a_dismissed_link_can_be_confirmed_after_all(sign_in, cast, old, succession, academy, news_to):
    School.objects.filter(pk=old.pk).update(status="closed", closes_on=SUMMER)
    client, page = sign_in(cast.officer), succession.get_absolute_url()
    again = reverse("clusters:reopen_succession", args=[succession.pk])
    assert "This hasn’t been dismissed." in text(client.get(again))
    send(client, page, instead="yes")
    assert "ask the council’s governance officer to decide again" in news_to(cast.member)[-1]
    assert page in text(client.get(LIST))
    assert again in text(client.get(page))

    assert "Is Moss Bank Primary School followed by" in text(send(client, again))
    assert not any("decide again" in line for line in news_to(cast.member))
    send(client, page)

    assert academy.memberships.get(group=cast.cluster).starts_on == AUTUMN
    assert "This hasn’t been dismissed." in text(client.get(again))


@pytest.mark.parametrize("rows", [1, 5])
def test_the_pages_take_few_queries(sign_in, cast, old, rows):
    """The school that follows, from so many groups, was split into so many schools."""
    between = factories.school(status="closed", closes_on=AUTUMN)
    succession = Succession.objects.create(predecessor=old, successor=between, successor_urn=between.urn)
    for _ in range(rows):
        factories.membership(factories.cluster(), old)
        successor = factories.school(opened_on=AUTUMN)
        Succession.objects.create(predecessor=between, successor=successor, successor_urn=successor.urn)
        closed = factories.school(status="closed", closes_on=SUMMER)
        factories.membership(cast.cluster, closed)
        Succession.objects.create(predecessor=closed, successor=successor, successor_urn=successor.urn)

    assert [queries(sign_in(cast.officer), page) for page in (LIST, succession.get_absolute_url())] == [5, 11]


def test_a_school_of_a_split_that_is_not_in_the_portal_can_still_be_confirmed_later(old, academy, cast, sign_in):
    missing = Succession.objects.create(predecessor=old, successor_urn=140_000)
    follows(academy, old)
    assert "Confirmed." in text(submit(sign_in(cast.officer), "clusters:succession", missing.pk))
    assert missing in Succession.objects.undecided()


def test_a_term_that_ends_between_the_days_of_a_split_does_not_stop_it(old, academy, cast, sign_in):
    cast.governor.posts.update(ends_on=date(2027, 4, 1))
    link = follows(academy, old)
    follows(factories.school("Juniors", opened_on=date(2027, 9, 1)), old)
    page = submit(sign_in(cast.officer), "clusters:succession", link.pk, people=[cast.governor.posts.get().pk])
    assert "Confirmed." in words(page), page.context["form"].errors


def test_dismissing_one_school_of_a_split_does_not_say_that_nothing_moves(old, academy, cast, sign_in):
    missing = Succession.objects.create(predecessor=old, successor_urn=140_000)
    follows(academy, old)
    client, page = sign_in(cast.officer), missing.get_absolute_url()

    assert "If you dismiss it, only URN 140000 is left out" in text(client.get(page))
    assert f"Dismissed. Nothing of {old} moves to URN 140000." in text(send(client, page, instead="yes"))


def test_a_school_of_another_council_is_said_to_be_only_invited(old, cast, sign_in, news_to):
    page = text(send(sign_in(cast.officer), follows(cast.far_away, old).get_absolute_url()))

    assert "move to the new school" not in page
    for said in (page, news_to(cast.organiser)[0]):
        assert f"{cast.far_away} belongs to another council, so it may first have to accept an invitation" in said


def test_the_page_says_that_a_role_which_ends_before_the_move_is_left_out(cast, sign_in):
    cast.governor.posts.update(ends_on=date(2027, 9, 1))
    link = follows(factories.school("Academy", opened_on=date(2027, 9, 1)), cast.moss_bank)

    page = text(sign_in(cast.officer).get(link.get_absolute_url()))

    assert f"{cast.governor}, governor until 31 August 2027" in page
    assert "Anyone whose role ends before the move isn’t invited" in page


def test_the_page_asks_for_the_day_if_a_school_joins_an_older_one_and_has_no_closing_date(cast, sign_in):
    link = follows(factories.school("Juniors", opened_on=date(1990, 9, 1)), cast.moss_bank)

    page = words(sign_in(cast.officer).get(link.get_absolute_url()))

    assert "The register doesn’t say when it takes over" in page


def test_the_page_says_who_already_leads_the_school_that_another_joins(cast, sign_in):
    cast.moss_bank.closes_on = date(2027, 3, 31)
    cast.moss_bank.save()
    factories.post(factories.person(name="Leaves first"), cast.brook_lane, "sbm", ends_on=date(2027, 4, 1))
    factories.post(cast.sbm, cast.brook_lane, "sbm")
    factories.post(factories.person(), cast.brook_lane, "governor")

    page = words(sign_in(cast.officer).get(follows(cast.brook_lane, cast.moss_bank).get_absolute_url()))

    assert f"Brook Lane Primary School already has a head teacher, {cast.organiser}." in page
    assert f"If you tick {cast.member} below, it will have two." in page
    assert page.count("If you tick") == 1


@pytest.mark.parametrize("moves", [False, True])
def test_a_group_hears_of_an_organiser_who_does_not_move_to_the_new_school(cast, academy, sign_in, news_to, moves):
    other = factories.post(factories.person(), cast.cluster).user
    ticked = [cast.brook_lane.posts.get().pk] if moves else []

    submit(sign_in(cast.officer), "clusters:succession", follows(academy, cast.brook_lane).pk, people=ticked)

    (line,) = news_to(other)
    assert line.endswith(f"roles that its staff still have in the group: {cast.organiser}") != moves


def test_a_school_that_an_academy_merged_into_takes_over_when_the_academy_closed(old, cast, sign_in):
    between = factories.school("Between", status="closed", opened_on=AUTUMN, closes_on=date(2026, 10, 31))
    neighbour = factories.school("Neighbour", opened_on=date(1990, 9, 1))
    follows(neighbour, between)
    client, page = sign_in(cast.officer), follows(between, old).get_absolute_url()

    assert "Takes over on Sunday 1 November 2026" in words(client.get(page))
    send(client, page)
    assert neighbour.memberships.get(group=cast.cluster).starts_on == date(2026, 11, 1)


def test_a_new_school_that_has_closed_too_is_not_said_to_be_missing(old, cast, sign_in):
    succession = follows(factories.school("Short Lived Academy", status="closed", closes_on=AUTUMN), old)
    client, page = sign_in(cast.officer), succession.get_absolute_url()

    assert f"Short Lived Academy , URN {succession.successor_urn} Closed" in words(client.get(page))
    assert "Short Lived Academy has closed, and no open school follows it" in words(send(client, page))


def test_an_officer_is_not_left_waiting_for_a_school_that_they_cannot_import(old, cast, sign_in):
    page = Succession.objects.create(predecessor=old, successor_urn=7).get_absolute_url()

    assert "You can’t import another council’s school" in words(sign_in(cast.officer).get(page))


def test_the_page_warns_of_a_link_that_points_back(cast, academy, sign_in):
    client, page = sign_in(cast.officer), follows(academy, cast.moss_bank).get_absolute_url()
    back = follows(cast.moss_bank, academy)
    warning = "The register also says that Moss Bank Primary School follows Moss Bank Academy"

    assert warning in words(client.get(page))
    send(client, back.get_absolute_url(), instead="yes")
    assert warning not in words(client.get(page))


def test_the_page_says_who_loses_their_roles_in_groups(sign_in, succession, cast):
    shown = words(sign_in(cast.officer).get(succession.get_absolute_url()))

    assert "if they move, or have another job at one of its schools or its council. Anyone else" in shown
    assert "Anyone else loses them once the old school has closed, after 4 weeks’ notice" in shown


def test_nobody_of_another_school_is_moved(sign_in, succession, old, cast):
    factories.post(factories.person(), old)
    theirs = cast.outsider.posts.get(school=cast.far_away)

    submit(sign_in(cast.officer), "clusters:succession", succession.pk, people=[theirs.pk])

    assert list(cast.outsider.posts.filter(school__isnull=False).values_list("pk", "ends_on")) == [(theirs.pk, None)]
