"""The officer's page of the register: upload, what would change, bringing in; once, whatever happens."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils import timezone

from clusters import tasks
from clusters.models import ImportRun, School
from clusters.register import actions
from clusters.register.forms import RegisterForm
from tests import register_files
from tests.pages import queries, send, text, today_in
from tests.register_files import closed, school, written
from tests.together import at_once

REGISTER = "/area/801/register/"
TODAY_S = "edubasealldata20261101.csv"


@pytest.fixture(autouse=True)
def files_go_to_a_folder_of_the_test(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path


@pytest.fixture
def officer(cast, sign_in):
    """The browser of Ashworth's officer."""
    return sign_in(cast.officer)


def upload(officer, content, name=TODAY_S, **typed):
    """The page after a file was uploaded."""
    return text(send(officer, REGISTER, file=SimpleUploadedFile(name, content, "text/csv"), **typed))


@pytest.fixture
def run(officer):
    """One uploaded school, of which a worker has found out what would change."""
    upload(officer, written([school(1), school(2, **{"LA (code)": "802"}), school("x")]))
    run = ImportRun.objects.get()
    tasks.read_file(run.pk)
    run.refresh_from_db()
    return run


def test_an_upload_is_tried_out_and_then_brought_in_once(officer, cast):
    assert "The file is being read." in upload(officer, written([school(1), school(2, **{"LA (code)": "802"})]))
    run = ImportRun.objects.get()
    assert "Check again" in text(officer.get(run.get_absolute_url()))
    with pytest.raises(ValidationError):  # nobody has seen yet what it would change
        actions.bring_in(run, by=cast.officer)

    tasks.read_file(run.pk)
    report = text(officer.get(run.get_absolute_url()))
    assert "In another authority: 1" in report
    assert "Import these changes" in report
    assert not School.objects.filter(urn=1).exists()

    for _ in range(2):
        send(officer, run.get_absolute_url())
        tasks.read_file(run.pk)

    assert set(School.objects.filter(urn__in=[1, 2]).values_list("urn", flat=True)) == {1}
    assert "These changes were imported on" in text(officer.get(run.get_absolute_url()))
    run = actions.bring_in(run, by=None)
    assert (run.is_dry_run, run.started_by, bool(run.file)) == (False, cast.officer, False)


@pytest.mark.parametrize("state", ["waiting", "refused", "failed"])
def test_only_an_import_that_is_done_is_said_to_have_changed_anything(officer, run, state):
    ImportRun.objects.update(is_dry_run=False, state=state, refusal="Nothing was changed.")

    report, listed = (text(officer.get(address)) for address in (run.get_absolute_url(), REGISTER))

    assert f"{TODAY_S} changed" not in report
    assert "Imported by" not in listed


def test_a_file_that_closed_schools_leads_on_to_the_file_of_links(officer, cast):
    upload(officer, written([closed(cast.moss_bank.urn)]))
    run = ImportRun.objects.get()
    tasks.read_file(run.pk)
    send(officer, run.get_absolute_url())
    tasks.read_file(run.pk)

    assert "import the links file" in text(officer.get(run.get_absolute_url()))


def test_a_file_that_says_nothing_new_offers_nothing_to_bring_in(officer, run):
    assert "the URN “x” is not a number" in text(officer.get(run.get_absolute_url()))
    actions.bring_in(run, by=None)
    tasks.read_file(run.pk)

    upload(officer, written([school(1)]))
    again = ImportRun.objects.latest("pk")
    tasks.read_file(again.pk)

    assert "so there’s nothing to import" in text(officer.get(again.get_absolute_url()))


def test_a_file_of_links_is_known_by_its_header(officer):
    upload(officer, register_files.links((1, 2, "Successor")), "whatever.csv")

    assert ImportRun.objects.get().kind == "links"


@pytest.mark.parametrize(
    ("name", "content", "typed", "sentence"),
    [
        (TODAY_S, b"date,amount\r\n1,2\r\n", {}, "The file has no column"),
        ("a.csv", written([school(1)]), {}, "Enter the date of the file, because it isn’t in the file name"),
        ("a.csv", written([school(1)]), {}, "Choose the file again: browsers don’t keep it"),
        ("edubasealldata20991101.csv", written([school(1)]), {}, "The date of the file must be today or in the past"),
        (
            TODAY_S,
            written([school(1)]),
            {"file_on_day": "2", "file_on_month": "11", "file_on_year": "2035"},
            "The date of the file must be today or in the past",
        ),
    ],
)
def test_the_wrong_file_or_date_is_refused(officer, name, content, typed, sentence):
    assert sentence in upload(officer, content, name, **typed)
    assert not ImportRun.objects.exists()


def test_a_file_of_100_mb_is_refused(cast):
    file = SimpleUploadedFile(TODAY_S, written([school(1)]))
    file.size = 100_000_000

    assert "Choose one of up to 90 MB" in RegisterForm({}, {"file": file}, authority=cast.ashworth).errors["file"][0]


def test_an_older_file_is_refused_unless_someone_insists(officer, run):
    ImportRun.objects.filter(pk=run.pk).update(file_on="2026-12-01", is_dry_run=False)

    refused = upload(officer, written([school(1)]))
    upload(officer, written([school(1)]), is_forced="on")
    tasks.read_file(ImportRun.objects.latest("pk").pk)

    assert "This file is dated 1 November 2026, but one dated 1 December 2026" in refused
    assert ImportRun.objects.latest("pk").is_done


def test_a_damaged_file_is_refused_and_deleted(officer):
    upload(officer, written([school(urn) for urn in range(1, 50)])[:-80])
    run = ImportRun.objects.get()

    tasks.read_file(run.pk)

    assert "The file is cut short: line 50, the last, ends in the middle." in text(officer.get(run.get_absolute_url()))
    run.refresh_from_db()
    assert not run.file


@pytest.mark.parametrize("reason", ["gone", "stops every worker"])
def test_a_file_that_cannot_be_read_ends_with_a_sentence(officer, reason):
    upload(officer, written([school(1)]))
    run = ImportRun.objects.get()
    if reason == "gone":
        run.file.storage.delete(run.file.name)
    else:
        ImportRun.objects.update(asked_at=timezone.now() - timedelta(hours=2))

    tasks.read_file(run.pk)

    run.refresh_from_db()
    assert (run.state, run.refusal) == ("failed", "We no longer have this file. Upload it again.")


@pytest.mark.django_db(transaction=True)
def test_a_file_is_deleted_once_it_was_brought_in_or_after_a_week(officer, run, tmp_path):
    tasks.sweep()
    assert len(list(tmp_path.rglob("*.csv"))) == 1

    ImportRun.objects.update(asked_at=timezone.now() - timedelta(days=8))
    tasks.sweep()

    assert list(tmp_path.rglob("*.csv")) == []
    assert "We no longer have this file" in text(officer.get(run.get_absolute_url()))
    with pytest.raises(ValidationError, match="We no longer have this file"):
        actions.bring_in(run, by=None)


@pytest.mark.django_db(transaction=True)
def test_two_workers_at_once_bring_a_file_in_once(cast, run, tmp_path):
    actions.bring_in(run, by=cast.officer)

    at_once(*[lambda: tasks.read_file(run.pk)] * 3)

    run.refresh_from_db()
    assert (run.state, run.counts["new"]) == ("done", 1)
    assert list(tmp_path.rglob("*.csv")) == []


@pytest.mark.parametrize("rows", [1, 5, 602])
def test_the_pages_take_few_queries_and_say_how_long_a_part_is(officer, run, rows):
    if rows < 10:
        for _ in range(rows):
            ImportRun.objects.create(authority=run.authority, kind="register", file_name="a.csv", state="done")
    upload(officer, written([school(urn) for urn in range(1, rows + 1)]))
    long = ImportRun.objects.latest("pk")
    tasks.read_file(long.pk)

    assert [queries(officer, page) for page in (REGISTER, long.get_absolute_url())] == [4, 3]
    shown = text(officer.get(long.get_absolute_url()))
    assert f"New ({rows})" in shown
    assert ("and 102 more" in shown) == (rows == 602)


@pytest.mark.parametrize("name", ["???", f"Schools v1.2 {'x' * 100}.csv"], ids=["no letters", "long"])
def test_a_file_may_have_any_name(officer, name):
    page = upload(officer, written([school(1)]), name, **today_in("file_on"))

    assert f"What {name} would change" in page
