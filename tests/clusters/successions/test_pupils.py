"""The pupils of a new school that has had no census yet."""

import pytest
from django.utils import timezone

from clusters.models import School, Succession
from clusters.successions.pupils import fill_in_pupils
from ledger import actions as ledger
from ledger.corrections.forms import CorrectionForm
from ledger.forms import InvoiceForm
from ledger.models import SharedInvoice
from ledger.shares.table import key_of
from tests import factories
from tests.closing import converts, follows
from tests.pages import today_in


@pytest.fixture
def merged(db):
    """A school without a census that is confirmed to follow two, of 90 and 240 pupils."""
    new = factories.school(pupils=None)
    for pupils in (90, 240):
        follows(new, factories.school(pupils=pupils))
    Succession.objects.update(confirmed_at=timezone.now())
    return new


def test_it_has_those_of_all_its_old_schools(merged):
    assert list(fill_in_pupils([merged])) == [merged]
    assert merged.pupils == 330


@pytest.mark.parametrize("doubt", ["another follows too", "a split", "undecided", "not counted"])
def test_it_has_none_unless_all_of_them_are_known_to_go_to_it(merged, doubt):
    link = Succession.objects.filter(predecessor__pupils=90)
    if doubt == "another follows too":
        follows(factories.school(), link.get().predecessor)
        link.update(confirmed_at=timezone.now())
    elif doubt == "a split":
        link.update(link_type="Successor - Split School")
    elif doubt == "undecided":
        link.update(confirmed_at=None)
    else:
        School.objects.filter(pupils=90).update(pupils=None)

    assert fill_in_pupils([merged]) == {}
    assert merged.pupils is None


@pytest.fixture
def academy(cast, time_machine):
    """What Moss Bank became some weeks ago."""
    academy = converts(cast.moss_bank, by=cast.officer)
    School.objects.filter(pk=academy.pk).update(pupils=None)
    time_machine.move_to("2027-01-15T09:00Z")
    return academy


def split_by_pupils(cast, *schools):
    typed = {"title": "Coach", "supplier": "Buses", "net": "1000", "vat": "0"}
    typed |= {box: str(number) for box, number in today_in("invoiced_on").items()}
    typed |= {
        "split": "pupils",
        "payer": key_of(cast.brook_lane),
        **{f"takes_{key_of(each)}": "on" for each in schools},
    }
    return InvoiceForm(typed, instance=SharedInvoice(group=cast.cluster))


def test_a_shared_invoice_can_be_split_by_them(cast, academy):
    form = split_by_pupils(cast, cast.brook_lane, academy)

    assert form.errors == {}
    assert form.parts[academy] == cast.moss_bank.pupils
    assert form.instance.weights_source.endswith("(for a new school, those of its old school)")


def test_they_do_not_count_for_the_old_school_too(cast, academy):
    form = split_by_pupils(cast, cast.moss_bank, academy)

    assert form.non_field_errors() == [f"{academy} and its old school have the same pupils. Untick one of them"]


def test_a_correction_offers_them(cast, academy):
    form = split_by_pupils(cast, cast.brook_lane)
    assert form.is_valid()
    invoice = ledger.issue(
        ledger.save_new(form.instance, form.parts, form.payers, by=cast.organiser), by=cast.organiser
    )

    assert CorrectionForm(invoice=invoice).initial[f"figure_{key_of(academy)}"] == cast.moss_bank.pupils
