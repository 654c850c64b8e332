"""A register file says that a school moved to another authority: the one that holds it here decides."""

from datetime import timedelta

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from clusters import tasks
from clusters.models import ImportRun, School, Transfer
from clusters.transfers import actions
from outbox.models import Email
from tests import factories, register_files
from tests.pages import press, send, submit, text


@pytest.fixture
def transfer(cast):
    """Elsewhere asks for Moss Bank."""
    actions.ask([cast.moss_bank], to=cast.elsewhere, by=cast.outsider)
    return Transfer.objects.get()


def test_the_officers_are_asked_once_and_agree(cast, sign_in, transfer, news_to):
    actions.ask([cast.moss_bank], to=cast.elsewhere, by=cast.outsider)
    assert Email.objects.get().recipient == cast.officer
    client = sign_in(cast.officer)
    assert transfer.get_absolute_url() in text(client.get(reverse("to_do")))
    assert transfer.get_absolute_url() not in text(sign_in(cast.outsider).get(reverse("to_do")))

    page = send(client, transfer.get_absolute_url())

    assert "Moss Bank Primary School belongs to Elsewhere now." in text(page)
    school = School.objects.get(pk=cast.moss_bank.pk)
    assert school.authority == cast.elsewhere
    assert school.memberships.not_ended().count() == 2
    assert "It is moving to Elsewhere" in news_to(cast.outsider)[0]
    assert sign_in(cast.outsider).get(reverse("clusters:rename_school", args=[school.pk])).status_code == 200


def test_they_may_keep_the_school(cast, sign_in, transfer, news_to):
    client = sign_in(cast.officer)

    page = send(client, transfer.get_absolute_url(), instead="yes")

    assert "Moss Bank Primary School stays with Ashworth." in text(page)
    assert School.objects.get(pk=cast.moss_bank.pk).authority == cast.ashworth
    assert "It isn’t moving to Elsewhere" in news_to(cast.outsider)[0]
    assert "Governance officer, Ashworth declined on" in text(client.get(transfer.get_absolute_url()))
    with pytest.raises(ValidationError, match="declined on"):
        actions.agree(transfer, by=cast.officer)


def test_a_request_that_expired_says_so_and_is_made_anew(cast, sign_in, transfer):
    Transfer.objects.update(asked_at="2026-01-01T09:00Z")
    assert "This request expired on" in text(send(sign_in(cast.officer), transfer.get_absolute_url()))

    actions.ask([cast.moss_bank], to=cast.elsewhere, by=cast.outsider)

    assert Transfer.objects.open().exists()


def test_the_number_that_its_old_council_gave_it_does_not_move_with_it(cast, transfer, news_to):
    School.objects.filter(pk=cast.moss_bank.pk).update(establishment_number="2002")

    assert [actions.agree(transfer, by=cast.officer) for _ in range(2)] == [True, False]

    assert School.objects.get(pk=cast.moss_bank.pk).dfe_number == ""
    assert "Import the register again to get its new DfE number" in news_to(cast.outsider)[0]


def test_a_school_that_has_moved_is_not_given_away_again(cast, sign_in, transfer):
    third, officer = factories.authority("803", "Third"), sign_in(cast.officer)
    actions.ask([cast.moss_bank], to=third, by=factories.person())
    second = Transfer.objects.get(to_authority=third)
    opened = officer.get(second.get_absolute_url())
    actions.agree(transfer, by=cast.officer)

    assert "has moved to another council" in text(press(officer, opened))
    assert School.objects.get(pk=cast.moss_bank.pk).authority == cast.elsewhere
    assert not Transfer.objects.open().exists()


def test_an_officer_who_has_left_is_not_told_about_a_transfer(cast, sign_in, news_to):
    actions.ask([cast.moss_bank], to=cast.elsewhere, by=cast.outsider)
    colleague = factories.person()
    factories.post(colleague, cast.elsewhere)
    cast.outsider.posts.update(ends_on=timezone.localdate())
    submit(sign_in(cast.officer), "transfer", Transfer.objects.get().pk)
    assert (bool(news_to(cast.outsider)), bool(news_to(colleague))) == (False, True)


def test_a_transfer_that_expired_yesterday_is_asked_again(cast):
    actions.ask([cast.moss_bank], to=cast.elsewhere, by=cast.outsider)
    with time_machine.travel(timezone.now() + timedelta(days=28, hours=-1)):
        assert "A newer register file asks again" in Transfer.objects.get().problem
        actions.ask([cast.moss_bank], to=cast.elsewhere, by=cast.outsider)
        assert not Transfer.objects.latest("pk").problem


def test_nobody_is_said_to_be_asked_at_a_council_without_an_officer(cast, sign_in):
    school, client = factories.school(area=factories.authority("803", "Third")), sign_in(cast.officer)
    rows = register_files.written([register_files.school(school.urn, school.name)])
    send(client, f"/area/{cast.ashworth.code}/register/", file=SimpleUploadedFile("edubasealldata20261101.csv", rows))
    run = ImportRun.objects.get()

    tasks.read_file(run.pk)

    assert "which has no officer to agree that it moves" in text(client.get(run.get_absolute_url()))
