"""Someone notices, while adding a shared invoice, that it's for another of their groups."""

from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from ledger.models import SharedInvoice
from ledger.shares.table import key_of
from tests import factories
from tests.documents.files import PDF
from tests.ledger.pages import page
from tests.pages import day_in, hidden, press, text, words

TYPED = {"title": "Choir bus", "supplier": "Coaches Ltd", "net": "1,250.50", "vat": "250.10", "cfr_code": "E19"}
TYPED |= day_in("invoiced_on", date(2026, 11, 6))


@pytest.fixture
def other(seven):
    group = factories.partnership("Music partnership", *seven.schools[:2], area=seven.cluster.authority)
    factories.post(seven.organiser, group)
    return group


def choose(client, seven, other, **typed):
    opened = client.get(page("draft", seven.cluster))
    assert f'value="group" formaction="{page("draft", other)}"' in text(opened)
    return client.post(page("draft", other), hidden(opened) | typed | {"step": "group"})


def test_what_the_invoice_says_is_kept_and_the_schools_are_the_other_groups(seven, other, sign_in):
    seven.drafted()
    client = sign_in(seven.organiser)

    moved = choose(client, seven, other, **TYPED, **{f"takes_{key_of(seven.schools[5])}": "on"})

    assert "For Music partnership" in words(moved)
    assert "changed" not in words(moved)
    assert not SharedInvoice.objects.of_group(other).exists()
    press(client, moved, "save", payer=key_of(seven.schools[0]))
    invoice = SharedInvoice.objects.of_group(other).get()
    assert (invoice.title, invoice.supplier, invoice.cfr_code) == ("Choir bus", "Coaches Ltd", "E19")
    assert (invoice.net_pence, invoice.vat_pence, invoice.invoiced_on) == (1250_50, 250_10, date(2026, 11, 6))
    assert {share.school for share in invoice.shares.all()} == set(seven.schools[:2])


def test_nothing_is_a_mistake_yet_and_a_file_is_asked_for_again(seven, other, sign_in):
    moved = choose(sign_in(seven.organiser), seven, other, net="lots", file=SimpleUploadedFile("bus.pdf", PDF))

    assert "to put right" not in words(moved)
    assert "bus.pdf" in words(moved)


def test_the_split_is_kept(seven, other, sign_in):
    client = sign_in(seven.organiser)

    moved = choose(client, seven, other, **TYPED, split="pupils")

    press(client, moved, "save", payer=key_of(seven.schools[0]))
    assert SharedInvoice.objects.get().split == "pupils"


@pytest.mark.parametrize("split", SharedInvoice.Split.values)
def test_what_cannot_be_read_is_kept_as_it_was_typed(seven, other, sign_in, split):
    client = sign_in(seven.organiser)

    moved = choose(client, seven, other, **TYPED | {"vat": "20%", "invoiced_on_month": "13"}, split=split)

    refused = press(client, moved, "save", payer=key_of(seven.schools[0]))
    assert 'value="20%"' in text(refused)
    assert 'value="13"' in text(refused)
    assert not SharedInvoice.objects.exists()
