"""The pupils of a new school that has had no census yet."""

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import School, Succession
from clusters.successions.pupils import count_as_before
from tests import factories
from tests.closing import converts, follows


@pytest.fixture
def merged(db):
    """A school without a census that is confirmed to follow two, of 90 and 240 pupils."""
    new = factories.school(pupils=None)
    for pupils in (90, 240):
        follows(new, factories.school(pupils=pupils))
    Succession.objects.update(confirmed_at=timezone.now())
    return new


def test_it_has_those_of_all_its_old_schools(merged):
    assert count_as_before([merged]) == [merged]
    assert merged.pupils == 330


@pytest.mark.parametrize("doubt", ["another follows too", "a split", "undecided", "not counted"])
def test_it_has_none_unless_all_of_them_are_known_to_go_to_it(merged, doubt):
    link = Succession.objects.filter(predecessor__pupils=90)
    if doubt == "another follows too":
        follows(factories.school(), link.get().predecessor)
    elif doubt == "a split":
        link.update(link_type="Successor - Split School")
    elif doubt == "undecided":
        link.update(confirmed_at=None)
    else:
        School.objects.filter(pupils=90).update(pupils=None)

    assert count_as_before([merged]) == []
    assert merged.pupils is None


def test_a_shared_invoice_can_be_split_by_them(cast, sign_in, time_machine):
    academy = converts(cast.moss_bank, by=cast.officer)
    School.objects.filter(pk=academy.pk).update(pupils=None)
    time_machine.move_to("2027-01-15T09:00Z")

    page = sign_in(cast.organiser).get(reverse("ledger:draft", args=[cast.cluster.slug]))

    assert {row.school: row.pupils for row in page.context["form"].rows}[academy] == cast.moss_bank.pupils > 0
