"""Until its first census, an academy counts with the pupils of its old school."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import Group, School, Succession
from clusters.successions import actions as successions
from clusters.successions.pupils import fill_in_pupils
from funding.models import Budget
from partnerships.fees import actions as fees
from partnerships.models import FeeScheme
from tests import factories
from tests.closing import converts, follows
from tests.pages import day_in, press, submit, words

FORMULA = {"name": "SEND", "per_pupil": "10", "per_disadvantaged": "100"}
FORMULA |= day_in("first_day", date(2026, 9, 1)) | day_in("last_day", date(2027, 8, 31))


@pytest.fixture(autouse=True)
def academy(cast, time_machine):
    """In the cluster and the partnership. Every other school has 300 pupils, 60 of them with free school meals."""
    assert cast.cluster
    assert cast.partnership
    academy = converts(cast.moss_bank, by=cast.officer)
    School.objects.update(pupils=300, fsm_percent=20)
    School.objects.filter(pk=academy.pk).update(pupils=None, fsm_percent=None)
    time_machine.move_to("2027-01-15T09:00Z")
    return School.objects.get(pk=academy.pk)


def each_school_gets(cast):
    return Budget.objects.get().amount_pence / cast.cluster.memberships.current().of_schools().count()


def test_in_the_money_for_several_clusters(cast, sign_in):
    client = sign_in(cast.officer)

    asked = press(client, client.get(reverse("funding:give", args=["801"])), groups=cast.cluster.pk, **FORMULA)
    press(client, asked)

    assert f"the pupils of {cast.moss_bank} count for it" in words(asked)
    assert each_school_gets(cast) == 9_000_00


def test_in_the_budget_of_one_group(cast, sign_in):
    Group.objects.filter(pk=cast.cluster.pk).update(features=[Group.Feature.FUNDING])
    client = sign_in(cast.officer)

    press(client, submit(client, "funding:new_budget", cast.cluster.slug, **FORMULA))

    assert each_school_gets(cast) == 9_000_00


def test_on_a_partnerships_public_page(cast, client):
    assert "learn in our schools 600" in words(client.get(cast.partnership.get_absolute_url()))


def test_not_while_its_old_school_is_counted_too(cast, academy):
    schools = [academy, School.objects.get(pk=cast.moss_bank.pk)]

    assert (fill_in_pupils(schools, count_once=True), academy.pupils) == ({}, None)


def test_a_formula_without_pupils_says_nothing_of_them(cast, sign_in):
    client, typed = sign_in(cast.officer), FORMULA | {"per_school": "500", "per_pupil": "", "per_disadvantaged": ""}

    asked = press(client, client.get(reverse("funding:give", args=["801"])), groups=cast.cluster.pk, **typed)

    assert ("schools at £500.00" in words(asked), "census" in words(asked)) == (True, False)


@pytest.mark.parametrize("rates", [{"school_pence": 0, "pupil_pence": 100}, {"school_pence": 300_00, "pupil_pence": 0}])
@pytest.mark.parametrize("opens_on", [date(2027, 4, 1), date(2026, 11, 1), None])
def test_an_academy_that_is_added_early_pays_no_fee_beside_its_old_school(cast, sign_in, rates, opens_on):
    early = factories.school("Brook Lane Academy", opened_on=opens_on, pupils=None)
    factories.membership(cast.partnership, early, starts_on=date(2027, 1, 15))
    School.objects.filter(pk=cast.brook_lane.pk).update(closes_on=date(2027, 3, 31))
    successions.confirm(follows(early, cast.brook_lane), by=cast.officer)
    FeeScheme.objects.create(group=cast.partnership, partner_pence=0, **rates)

    asked = submit(sign_in(cast.lead), "partnerships:collect_fee", cast.partnership.slug, year=2026)

    assert "Brook Lane Academy isn’t charged, because its old school is still a member" in words(asked)
    this_year, next_year = (fees.bill_of(cast.partnership, year).amounts for year in (2026, 2027))
    assert (this_year[cast.brook_lane], early in this_year) == (300_00, False)
    assert (next_year[early], cast.brook_lane in next_year) == (300_00, False)


def test_an_old_neighbour_without_pupil_numbers_pays_beside_the_school_that_it_takes_in(cast):
    neighbour = factories.school("Willow Primary School", opened_on=date(1990, 9, 1), pupils=None)
    factories.membership(cast.partnership, neighbour)
    School.objects.filter(pk=cast.brook_lane.pk).update(closes_on=date(2027, 8, 31))
    Succession.objects.filter(pk=follows(neighbour, cast.brook_lane).pk).update(confirmed_at=timezone.now())
    FeeScheme.objects.create(group=cast.partnership, partner_pence=0, school_pence=300_00, pupil_pence=0)

    assert {neighbour, cast.brook_lane} <= fees.bill_of(cast.partnership, 2026).amounts.keys()
