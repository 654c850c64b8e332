"""Numbers that schools count together, without a word about a child."""

from datetime import date

import pytest

from clusters.permissions.table import Job
from clusters.successions import actions as successions
from common.school_days import year_of
from partnerships.tallies import actions
from tests import factories
from tests.pages import pages_in, press, send, text

at = pages_in("partnerships")


@pytest.fixture
def counted(cast, sign_in):
    """Moss Bank enters three suspensions, Brook Lane four."""
    organiser, member = sign_in(cast.organiser), sign_in(cast.member)
    send(organiser, at("choose_tallies", cast.cluster), titles="Suspensions")
    tally = cast.cluster.tallies.get()
    for client, number in (member, 3), (organiser, 4):
        send(client, at("enter_numbers", cast.cluster), **{f"number_{tally.pk}_autumn": number})
    return tally


def test_the_groups_own_people_see_each_school(cast, counted, sign_in):
    page = text(sign_in(cast.member).get(at("numbers", cast.cluster)))

    assert '<th scope="row">Moss Bank</th><td class="num">3</td>' in page
    assert '<th scope="row">Total so far</th><td class="num"><b>7</b></td>' in page


def a_third_school_has_none(cast, tally):
    tally.numbers.create(school=cast.ferndale, year=year_of(), term="autumn", number=0)


def test_others_see_no_school_and_no_small_number(cast, counted, sign_in):
    officer = sign_in(cast.officer)
    assert "<b>too few schools</b>" in text(officer.get(at("numbers", cast.cluster)))
    a_third_school_has_none(cast, counted)
    page = text(officer.get(at("numbers", cast.cluster)))
    assert "Moss Bank" not in page
    assert "<b>about 5</b>" in page

    counted.numbers.filter(school=cast.brook_lane).update(number=0)

    assert "fewer than 5" in text(officer.get(at("numbers", cast.cluster)))


def test_a_term_of_which_nobody_has_said_anything_has_no_number(cast, counted, sign_in):
    total = text(sign_in(cast.officer).get(at("numbers", cast.cluster))).partition("Total so far")[2]

    assert total.count("<b>–</b>") == 2


def test_who_leads_two_schools_enters_the_numbers_of_each_and_of_last_year(cast, counted, sign_in):
    factories.post(cast.member, cast.brook_lane, Job.HEAD)
    head, page = sign_in(cast.member), at("numbers", cast.cluster)
    assert "Enter numbers for Brook Lane" in text(head.get(page))
    which = f"?school={cast.brook_lane.pk}&year={year_of() - 1}"

    send(head, at("enter_numbers", cast.cluster) + which, **{f"number_{counted.pk}_summer": 31})

    assert '<th scope="row">Brook Lane</th>' in text(head.get(f"{page}?year={year_of() - 1}"))
    assert "31" not in text(head.get(page)).partition("<table")[2].partition("</table>")[0]


def test_numbers_for_another_year_or_group_replace_none(cast, counted):
    other = cast.partnership.tallies.create(title="Late arrivals", position=1)

    actions.enter(cast.partnership, cast.moss_bank, {(other, "autumn"): 9}, year=year_of(), by=cast.member)
    actions.enter(cast.cluster, cast.moss_bank, {(counted, "autumn"): 8}, year=year_of() - 1, by=cast.member)

    assert counted.numbers.get(school=cast.moss_bank, year=year_of()).number == 3


def test_what_is_no_longer_counted_comes_back_with_its_numbers(cast, counted, sign_in):
    organiser, page = sign_in(cast.organiser), at("choose_tallies", cast.cluster)
    press(organiser, organiser.get(page), titles="Breakfast club places")
    assert "Suspensions" not in text(organiser.get(at("numbers", cast.cluster)))

    press(organiser, organiser.get(page), titles="Suspensions")

    assert "<b>7</b>" in text(organiser.get(at("numbers", cast.cluster)))


@pytest.mark.parametrize("number", ["-1", "many", "10000"])
def test_only_numbers_are_kept(cast, counted, sign_in, number):
    page = send(sign_in(cast.member), at("enter_numbers", cast.cluster), **{f"number_{counted.pk}_spring": number})

    assert "put right" in text(page)
    assert not counted.numbers.filter(term="spring").exists()


def test_others_learn_no_schools_number_by_subtraction(cast, counted, sign_in):
    officer, page = sign_in(cast.officer), at("numbers", cast.cluster)
    a_third_school_has_none(cast, counted)
    counted.numbers.filter(school=cast.brook_lane).update(number=9)
    assert "<b>about 10</b>" in text(officer.get(page))

    counted.numbers.filter(school=cast.moss_bank).update(number=1)

    assert "<b>about 10</b>" in text(officer.get(page))


def test_two_colleagues_enter_different_numbers(cast, counted, sign_in):
    head, sbm, page = sign_in(cast.member), sign_in(cast.sbm), at("enter_numbers", cast.cluster)
    opened = sbm.get(page)
    press(head, head.get(page), **{f"number_{counted.pk}_spring": 12})

    press(sbm, opened, **{f"number_{counted.pk}_summer": 5})

    stored = counted.numbers.filter(school=cast.moss_bank).values_list("term", "number")
    assert dict(stored) == {"autumn": 3, "spring": 12, "summer": 5}


@pytest.mark.parametrize(("title", "keeps"), [("Suspension", True), ("Unsuspensions", False), ("Suspensions 2", False)])
def test_a_title_whose_spelling_is_corrected_keeps_its_numbers(cast, counted, sign_in, title, keeps):
    cast.foreign_cluster.tallies.create(title="Late arrivals", position=1)
    send(sign_in(cast.organiser), at("choose_tallies", cast.cluster), titles=title)

    assert cast.cluster.tallies.current().get(title=title).numbers.exists() == keeps
    assert cast.foreign_cluster.tallies.get().title == "Late arrivals"


def test_last_years_number_can_be_corrected_when_it_is_no_longer_counted(cast, counted, sign_in):
    counted.numbers.update(year=year_of() - 1)
    actions.choose(cast.cluster, [], by=cast.organiser)
    head, last_year = sign_in(cast.member), f"?year={year_of() - 1}"
    assert last_year in text(head.get(at("numbers", cast.cluster)))

    page = send(head, at("enter_numbers", cast.cluster) + last_year, **{f"number_{counted.pk}_autumn": 5})

    assert "<b>9</b>" in text(page)


def test_a_school_that_splits_off_isnt_told_that_its_numbers_are_entered_already(cast, counted, sign_in):
    infants = factories.school("Moss Bank Infants", opened_on=date(2026, 9, 1))
    head = factories.post(factories.person(), infants, "head").user
    link = cast.moss_bank.successions.create(
        successor=infants, successor_urn=infants.urn, link_type="Successor - Split School"
    )
    successions.confirm(link, by=cast.officer)

    page = text(sign_in(head).get(at("enter_numbers", cast.cluster)))

    assert "Numbers of Moss Bank Infants" in page
    assert "Don’t enter them again" not in page


@pytest.mark.parametrize(
    ("before", "now", "keeps"),
    [
        ("Attendance <90%", "Attendance >90%", False),
        ("CiN", "CiC", False),
        ("Exclusions", "Examinations", False),
        ("Afterschool club places", "After-school club places", True),
        ("Number of EHCPs", "Number of EHCAs", False),
        ("Number of EHCP", "Number of EHCPs", True),
        ("PERSISTANT ABSENCE", "PERSISTENT ABSENCE", True),
        ("Pupils with Send", "Pupils with SEND", True),
    ],
)
def test_another_sign_or_abbreviation_is_no_spelling_mistake(cast, counted, before, now, keeps):
    cast.cluster.tallies.update(title=before)

    actions.choose(cast.cluster, [now], by=cast.organiser)

    assert cast.cluster.tallies.current().get(title=now).numbers.exists() == keeps


def test_nobody_enters_the_numbers_of_another_school(cast, counted, sign_in):
    theirs = f"{at('enter_numbers', cast.cluster)}?school={cast.brook_lane.pk}"

    assert send(sign_in(cast.member), theirs, **{f"number_{counted.pk}_autumn": 40}).status_code == 403
    assert counted.numbers.get(school=cast.brook_lane).number == 4
