"""A later file says something else than an earlier one: a school isn't closed after all, or converts on another day."""

from datetime import date

import pytest

from clusters import members
from clusters.models import School, Succession
from clusters.successions import actions as successions
from tests import factories
from tests.closing import follows
from tests.present import now
from tests.register_files import closed, school

__all__ = ["now"]

LATER = "edubasealldata20261120.csv"


@pytest.fixture
def convert(cast, bring_in):
    """Import that Moss Bank is to close and its academy to open; confirm it the first time. Gives back the academy."""

    def said(closes, opens, **file):
        old = {"EstablishmentStatus (name)": "Open, but proposed to close", "CloseDate": closes}
        bring_in(school(cast.moss_bank.urn, "Moss Bank", **old), school(7, "Moss Bank Academy", OpenDate=opens), **file)
        academy = School.objects.get(urn=7)
        link, is_new = Succession.objects.get_or_create(predecessor=cast.moss_bank, successor=academy, successor_urn=7)
        if is_new:
            successions.confirm(Succession.objects.get(pk=link.pk), by=cast.officer)
        return academy

    return said


def test_groups_follow_a_conversion_that_is_put_off(cast, convert, news_to):
    convert("31-12-2026", "01-01-2027")

    academy = convert("31-08-2027", "01-09-2027", name=LATER)

    assert {each.ends_on for each in cast.moss_bank.memberships.all()} == {date(2027, 9, 1)}
    assert {each.starts_on for each in academy.memberships.all()} == {date(2027, 9, 1)}
    for person in (cast.officer, cast.member):
        assert "on 1 September 2027, not on 1 January 2027" in news_to(person)[-1]


def test_nobody_hears_of_a_new_day_while_the_academy_opens_as_planned(cast, convert, news_to):
    convert("18-12-2026", "01-01-2027")

    convert("31-12-2026", "01-01-2027", name=LATER)

    assert "now takes the place" not in " ".join(news_to(cast.officer))


def test_the_old_school_stays_for_longer_even_if_the_academy_was_in_its_groups_already(cast, convert):
    academy = convert("31-12-2026", "01-01-2027")
    academy.memberships.update(starts_on="2026-12-01")

    convert("31-08-2027", "01-09-2027", name=LATER)

    assert {each.ends_on for each in cast.moss_bank.memberships.all()} == {date(2027, 9, 1)}


def test_a_school_that_splits_stays_in_its_groups_if_only_its_closing_is_put_off(cast, convert):
    convert("31-12-2026", "01-01-2027")
    Succession.objects.update(link_type="Successor - Split School")

    convert("31-08-2027", "01-01-2027", name=LATER)

    assert {each.ends_on for each in cast.moss_bank.memberships.all()} == {date(2027, 9, 1)}


def test_a_school_that_was_put_in_again_by_hand_stops_no_import(cast, convert):
    academy = convert("31-12-2026", "01-01-2027")
    factories.membership(cast.cluster, cast.moss_bank, starts_on="2027-01-01")
    factories.membership(cast.foreign_cluster, academy, starts_on="2027-01-01")

    academy = convert("31-08-2027", "01-09-2027", name=LATER)

    assert academy.opened_on == date(2027, 9, 1)
    assert cast.moss_bank.memberships.on(date(2027, 6, 1)).filter(group=cast.cluster).count() == 1
    assert academy.memberships.get(group=cast.foreign_cluster).starts_on == date(2027, 1, 1)


def test_a_school_that_an_academy_has_followed_is_not_said_to_lack_a_cluster(cast, convert):
    convert("31-10-2026", "01-11-2026")

    assert cast.moss_bank not in School.objects.without_cluster()
    assert cast.moss_bank not in School.objects.that_could_join(cast.governors)


def test_groups_follow_a_conversion_that_has_happened_sooner(cast, convert, bring_in):
    academy = convert("31-12-2026", "01-01-2027")

    bring_in(closed(cast.moss_bank.urn, on="31-10-2026"), school(7, academy.name, OpenDate="01-11-2026"), name=LATER)

    assert {each.ends_on for each in cast.moss_bank.memberships.all()} == {date(2026, 11, 1)}
    assert {each.starts_on for each in academy.memberships.all()} == {date(2026, 11, 1)}

    bring_in(school(7, academy.name, OpenDate="01-12-2026"), name="edubasealldata20261121.csv")  # too late to change

    assert {each.starts_on for each in academy.memberships.all()} == {date(2026, 11, 1)}


def test_officers_are_told_of_a_conversion_that_is_called_off(cast, convert, bring_in, news_to):
    convert("31-12-2026", "01-01-2027")

    bring_in(school(cast.moss_bank.urn, "Moss Bank"), name=LATER)

    assert "no longer says that Moss Bank closes" in news_to(cast.officer)[-1]


def test_a_school_that_was_closed_by_mistake_is_back_in_its_groups(cast, bring_in):
    bring_in(closed(cast.moss_bank.urn))
    assert cast.moss_bank not in members.member_schools(cast.cluster)

    run = bring_in(school(cast.moss_bank.urn), name=LATER)

    assert cast.moss_bank in members.member_schools(cast.cluster)
    assert "is back in North cluster" in str(run.report)


@pytest.mark.parametrize(("closes", "opens", "has_passed"), [("31-10", "01-11", True), ("30-12", "31-12", False)])
def test_a_school_hears_what_has_stopped_if_its_conversion_is_put_off_after_the_day(
    cast, convert, news_to, closes, opens, has_passed
):
    convert(f"{closes}-2026", f"{opens}-2026")

    convert("31-08-2027", "01-09-2027", name=LATER)

    for person in (cast.member, cast.organiser):
        assert sum("don’t start again by themselves" in line for line in news_to(person)) == has_passed


def test_organisers_hear_what_has_stopped_if_a_conversion_is_called_off_after_the_day(cast, convert, bring_in, news_to):
    convert("31-10-2026", "01-11-2026")

    bring_in(school(cast.moss_bank.urn, "Moss Bank"), name=LATER)

    assert "don’t start again by themselves" in news_to(cast.organiser)[-1]


def test_a_school_that_was_closed_by_mistake_hears_what_has_stopped(cast, bring_in, news_to):
    bring_in(closed(cast.moss_bank.urn))

    bring_in(school(cast.moss_bank.urn), name=LATER)

    assert "don’t start again by themselves" in news_to(cast.member)[-1]


@pytest.mark.parametrize("closes_on", [None, "2026-12-31"])
def test_an_officer_is_warned_that_charges_go_on_while_the_register_gives_no_last_day(cast, sign_in, closes_on):
    School.objects.filter(pk=cast.moss_bank.pk).update(closes_on=closes_on)
    link = follows(factories.school(opened_on=date(2027, 1, 1)), cast.moss_bank)

    page = sign_in(cast.officer).get(link.get_absolute_url())

    assert ("The register gives no last day" in page.text) is (closes_on is None)


def test_officers_are_told_once_who_of_a_closed_school_still_has_a_role_in_its_group(cast, bring_in, news_to):
    for name in ("edubasealldata20261101.csv", LATER):
        bring_in(closed(cast.brook_lane.urn, "Brook Lane"), name=name)

    (line,) = [line for line in news_to(cast.officer) if line.startswith("North cluster")]
    assert f"Please check the roles that its staff still have in the group: {cast.organiser}" in line


def test_a_school_that_takes_its_old_name_back_was_not_formerly_called_so(db, bring_in):
    for day, name in enumerate(["Alder School", "Birch School", "Alder School"], 1):
        bring_in(school(1, name), name=f"edubasealldata2026110{day}.csv")

    assert School.objects.get(urn=1).former_names == ["Birch School"]


def test_only_the_first_of_two_councils_has_a_link_to_their_import(cast, bring_in, sign_in):
    run = bring_in(school(1), school(2, **{"LA (code)": "802"}), authority=["801", "802"])

    pages = [sign_in(cast.officer).get("/area/801/register/"), sign_in(cast.outsider).get("/area/802/register/")]

    assert [f'href="{run.get_absolute_url()}"' in page.text for page in pages] == [True, False]


@pytest.fixture
def split_off(cast, bring_in):
    """A school that opens in January, and is confirmed to split from Moss Bank, which stays open."""
    bring_in(school(cast.moss_bank.urn, "Moss Bank"), school(7, "Moss Bank Infants", OpenDate="01-01-2027"))
    infants = School.objects.get(urn=7)
    link = cast.moss_bank.successions.create(successor=infants, successor_urn=7, link_type="Successor - Split School")
    successions.confirm(link, by=cast.officer)
    return infants


def test_a_school_that_splits_off_later_joins_its_groups_later(cast, split_off, bring_in, news_to):
    split_off.memberships.filter(group=cast.governors).update(starts_on=date(2027, 4, 1))
    factories.membership(cast.foreign_cluster, split_off, starts_on="2027-01-01")

    bring_in(school(cast.moss_bank.urn, "Moss Bank"), school(7, "Moss Bank Infants", OpenDate="01-09-2027"), name=LATER)

    assert dict(split_off.memberships.values_list("group", "starts_on")) == {
        cast.cluster.pk: date(2027, 9, 1),
        cast.governors.pk: date(2027, 4, 1),
        cast.foreign_cluster.pk: date(2027, 1, 1),
    }
    assert not cast.moss_bank.memberships.exclude(ends_on=None).exists()
    said = "now opens on 1 September 2027, not on 1 January 2027, so it joins North cluster then. Please check"
    assert said in news_to(cast.officer)[-1]


@pytest.mark.parametrize(("was", "day"), [(date(2027, 1, 1), ""), (None, "01-09-2027")])
def test_a_school_that_splits_off_keeps_its_day_if_a_file_gives_none(cast, split_off, bring_in, was, day):
    School.objects.filter(pk=split_off.pk).update(opened_on=was)

    bring_in(school(7, "Moss Bank Infants", OpenDate=day), name=LATER)

    assert {each.starts_on for each in split_off.memberships.all()} == {date(2027, 1, 1)}


def test_a_school_that_split_off_stays_in_its_groups_when_the_old_one_converts(cast, split_off, bring_in, news_to):
    successions.confirm(follows(factories.school("Academy"), cast.moss_bank), on=date(2028, 9, 1), by=cast.officer)
    closing = {"EstablishmentStatus (name)": "Open, but proposed to close", "CloseDate": "31-08-2028"}
    infants = school(7, "Moss Bank Infants", OpenDate="01-01-2027")

    bring_in(school(cast.moss_bank.urn, "Moss Bank", **closing), infants, name=LATER)

    assert {each.starts_on for each in split_off.memberships.all()} == {date(2027, 1, 1)}
    assert {each.ends_on for each in cast.moss_bank.memberships.all()} == {date(2028, 9, 1)}
    assert f"{split_off} now takes the place" not in " ".join(news_to(cast.officer))


@pytest.mark.parametrize("last_day", ["31-12-2026", "31-08-2028"])
def test_organisers_arent_told_to_invite_a_school_that_has_already_split_off(
    cast, split_off, bring_in, news_to, now, last_day
):
    now.move_to("2028-09-04T09:00Z")

    bring_in(closed(cast.moss_bank.urn) | {"CloseDate": last_day}, name="edubasealldata20280904.csv")

    assert "its last day was" in news_to(cast.organiser)[-1]
    assert "invite it" not in news_to(cast.organiser)[-1]


def test_a_school_that_split_off_long_ago_isnt_said_to_take_the_place_of_the_old_one(
    cast, split_off, bring_in, news_to, now
):
    split_off.memberships.all().delete()
    now.move_to("2028-09-04T09:00Z")

    bring_in(closed(cast.moss_bank.urn) | {"CloseDate": "31-08-2028"}, name="edubasealldata20280904.csv")

    assert "has closed: its last day was" in news_to(cast.organiser)[-1]
