"""Certificates that people have already: a school enters them, with their number and file."""

import pytest
from django.core.exceptions import ValidationError
from django.core.files.storage import default_storage
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from clusters.models import HistoryLine, Qualification
from home.personal_data.actions import erase
from home.personal_data.export import data_of
from tests import factories
from tests.pages import follow, pages_in, press, send, text
from tests.resources.helpers import boxes
from training import tasks
from training.models import Certificate, RenewalReminder
from training.qualifications import actions

AWARDED = {"title": "First aid at work", **boxes("awarded_on", "5 3 2024"), **boxes("renew_by", "7 12 2026")}


@pytest.fixture
def add(cast):
    return reverse("training:record_qualification", args=[cast.moss_bank.pk])


@pytest.fixture
def entered(cast, add, sign_in, django_capture_on_commit_callbacks):
    """The site manager's first aid certificate, entered by the school with its number and file."""
    scan = SimpleUploadedFile("first aid.txt", b"Certificate 4711")
    send(sign_in(cast.sbm), add, user=cast.site_manager.pk, number="4711", file=scan, **AWARDED)
    return Qualification.objects.get()


at = pages_in("training")


def test_a_school_enters_what_its_staff_have_and_everyone_is_reminded(cast, entered, sign_in, told):
    shown = text(sign_in(cast.member).get(reverse("training:qualifications", args=[cast.moss_bank.pk])))
    tasks.remind_of_renewals()

    assert "Number 4711" in shown
    assert "Certificate (TXT)" in shown
    assert HistoryLine.objects.get().text == f"recorded a qualification of {cast.site_manager}"
    assert set(told()) == {cast.site_manager.email, cast.sbm.email, cast.member.email}


def test_someone_without_an_account_is_known_by_name(cast, add, sign_in):
    client = sign_in(cast.sbm)

    both = send(client, add, user=cast.site_manager.pk, name="The caretaker", **AWARDED)
    nobody = send(client, add, **AWARDED)
    saved = send(client, add, name="The caretaker", job="Caretaker", **AWARDED)

    assert all("So is the person, if they have an account" in text(page) for page in (nobody, saved))
    assert "Choose someone from the list or enter a name, not both" in text(both)
    assert "Choose who has it, or enter a name" in text(nobody)
    kept = Qualification.objects.get()
    assert (kept.holder, kept.school, kept.job) == ("The caretaker", cast.moss_bank, "Caretaker")


def test_nobody_enters_their_own(cast, add, sign_in):
    client = sign_in(cast.sbm)

    assert "Choose one of the options listed" in text(send(client, add, user=cast.sbm.pk, **AWARDED))
    for name in (str(cast.sbm).upper(), str(cast.sbm).replace(" ", "  ")):
        assert "You can’t enter your own" in text(send(client, add, name=name, **AWARDED))
    own = Qualification.objects.create(user=cast.sbm, title="First aid", awarded_on="2026-01-01")
    assert "You can’t enter your own" in text(client.get(at("correct_qualification", own)))
    with pytest.raises(ValidationError, match="your own"):
        actions.keep(own, school=cast.moss_bank, by=cast.sbm)


def test_a_school_corrects_and_deletes_what_was_entered_but_not_what_a_course_awarded(
    cast, entered, sign_in, django_capture_on_commit_callbacks
):
    client, page = sign_in(cast.member), at("correct_qualification", entered)
    file = Certificate.objects.get().file.name

    press(client, client.get(page), number="4712")
    assert Qualification.objects.get().number == "4712"
    assert Certificate.objects.get().file.name == file

    asked = press(client, client.get(page), instead="yes")
    assert "Its certificate is deleted too" in text(asked)
    sign_in(cast.site_manager).post(f"{page}?delete")
    assert Qualification.objects.exists()
    with django_capture_on_commit_callbacks(execute=True):
        press(client, asked)
    assert not Qualification.objects.exists()
    assert not default_storage.exists(file)

    awarded = Qualification.objects.create(
        user=cast.site_manager, title="Ladders", awarded_on="2026-01-01", source="training.place:17"
    )
    assert client.get(at("correct_qualification", awarded)).status_code == 404


def test_a_file_is_read_by_the_person_and_the_leaders_of_their_school_alone(cast, entered, sign_in):
    def readers(*people):
        return [person for person in people if sign_in(person).get(at("certificate", entered)).status_code == 200]

    people = cast.site_manager, cast.sbm, cast.member, cast.organiser, cast.officer, cast.deputy, cast.governor
    assert readers(*people) == [cast.site_manager, cast.sbm, cast.member]

    cast.site_manager.posts.update(ends_on=timezone.localdate())
    factories.post(cast.site_manager, cast.brook_lane, "site_manager")
    assert readers(*people) == [cast.site_manager, cast.organiser]


def test_a_renewed_one_replaces_the_old(cast, entered, add, sign_in):
    client = sign_in(cast.sbm)

    renewed = AWARDED | {"title": "first aid at work"} | boxes("renew_by", "7 12 2029")
    send(client, add, user=cast.site_manager.pk, **renewed)
    tasks.remind_of_renewals()

    shown = text(client.get(reverse("training:qualifications", args=[cast.moss_bank.pk])))
    assert "7 December 2029" in shown
    assert "7 December 2026" not in shown
    assert not RenewalReminder.objects.exists()

    replaced = follow(client, client.get(at("qualifications", cast.moss_bank)), "Replaced")
    assert "7 December 2029" not in text(replaced)
    assert "Renew soon" not in text(replaced)
    assert "It’s under “Replaced”" in text(press(client, follow(client, replaced, "Correct"), number="4712"))
    corrected = text(press(client, follow(client, replaced, "Correct"), renew_by_year="2030"))
    assert "7 December 2030" in corrected
    assert "It’s under" not in corrected


def test_people_download_the_address_of_their_certificate_and_it_goes_when_they_are_erased(
    cast, entered, django_capture_on_commit_callbacks
):
    assert "certificate files" not in data_of(cast.member)
    (said,) = data_of(cast.site_manager)["certificate files"]
    assert said["name"] == "first aid.txt"
    assert said["address"].endswith(at("certificate", entered))
    file = Certificate.objects.get().file.name
    cast.site_manager.posts.update(ends_on=timezone.localdate())

    with django_capture_on_commit_callbacks(execute=True):
        erase(cast.site_manager)

    assert not Qualification.objects.exists()
    assert not default_storage.exists(file)


def test_no_other_school_changes_or_deletes_it(cast, entered, sign_in):
    """Moss Bank's site manager is a governor of Brook Lane, whose leaders only read it."""
    factories.post(cast.site_manager, cast.brook_lane, "governor")
    client, page = sign_in(cast.organiser), at("correct_qualification", entered)

    assert page not in text(client.get(reverse("training:qualifications", args=[cast.brook_lane.pk])))
    assert client.post(page, {"instead": "yes"}).status_code == 404
    cast.site_manager.posts.filter(school=cast.moss_bank).update(ends_on=timezone.localdate())
    assert client.get(page).status_code == 200


def test_the_page_of_a_school_shows_them_only_to_its_leaders(cast, entered, sign_in, client):
    page = cast.moss_bank.get_absolute_url()

    shown = text(sign_in(cast.sbm).get(page))

    assert "First aid at work" in shown
    assert "Renew soon" in shown
    for other in (client, *map(sign_in, (cast.lender, cast.officer, cast.site_manager))):
        assert "First aid at work" not in text(other.get(page))


def test_one_person_and_one_qualification_are_not_kept_under_two_spellings(cast, add, sign_in):
    client = sign_in(cast.sbm)

    typed = send(client, add, name=str(cast.site_manager).upper(), **AWARDED)
    send(client, add, user=cast.site_manager.pk, **AWARDED | {"title": "First  aid"})

    assert "This person is in the list" in text(typed)
    assert Qualification.objects.get().title == "First aid"


def test_a_school_enters_nothing_for_the_staff_of_another(cast, add, sign_in):
    refused = text(send(sign_in(cast.sbm), add, user=cast.organiser.pk, **AWARDED))

    assert not Qualification.objects.exists()
    assert cast.organiser.name not in refused
