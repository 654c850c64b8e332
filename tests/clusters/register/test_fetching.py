"""The register is fetched once a week from where it is published."""

from datetime import timedelta
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread

import pytest
from django.core.files.storage import default_storage
from django.db.models import F
from django.utils import timezone

from clusters.models import ImportRun, School
from clusters.tasks import read_fetched, read_file, update_register
from tests import factories, register_files, stalling_server
from tests.together import at_once


@pytest.fixture
def publish(tmp_path, settings):
    """Put a file of the register on a web server of its own, as the one of some days ago."""
    handler = partial(SimpleHTTPRequestHandler, directory=tmp_path)
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        settings.REGISTER_URL = f"http://127.0.0.1:{server.server_port}/edubasealldataYYYYMMDD.csv"

        def published(*rows, days_ago):
            day = timezone.localdate() - timedelta(days=days_ago)
            (tmp_path / f"edubasealldata{day:%Y%m%d}.csv").write_bytes(register_files.written(rows))

        yield published
        server.shutdown()


def fetch():
    update_register()
    read_fetched()


def test_the_latest_file_is_brought_in_once_a_week(db, publish):
    factories.school("Old Name", area=factories.authority(), urn=900001)
    fetch()
    assert not ImportRun.objects.exists()  # nothing is published yet

    publish(register_files.school(900001, "New Name"), days_ago=1)
    fetch()
    assert School.objects.get(urn=900001).name == "New Name"

    publish(register_files.school(900001, "Newer Name"), days_ago=0)
    fetch()
    assert School.objects.get(urn=900001).name == "New Name"
    ImportRun.objects.update(file_on=timezone.localdate() - timedelta(days=7))
    fetch()
    assert School.objects.get(urn=900001).name == "Newer Name"


def test_half_a_download_is_not_brought_in(cast, settings):
    with stalling_server.running() as settings.REGISTER_URL, pytest.raises(OSError, match="broke off"):
        update_register()

    assert not ImportRun.objects.exists()


def test_nothing_is_fetched_unless_the_council_turns_it_on(db, publish, settings):
    settings.REGISTER_URL = ""
    factories.school(area=factories.authority())
    publish(register_files.school(900001), days_ago=0)

    fetch()

    assert not ImportRun.objects.exists()


def test_each_council_gets_its_own_report_and_no_school_moves_unasked(cast, publish, sign_in):
    elsewhere = {"LA (code)": "802"}
    rows = [(cast.brook_lane.urn, {}), (cast.moss_bank.urn, elsewhere), (cast.far_away.urn, elsewhere)]
    publish(*[register_files.school(urn, **cells) for urn, cells in rows], days_ago=0)

    fetch()

    assert School.objects.get(pk=cast.moss_bank.pk).authority == cast.ashworth
    report = sign_in(cast.outsider).get(cast.elsewhere.imports.get().get_absolute_url())
    assert "Moss Bank Primary School belongs to Ashworth here" in report.text
    assert cast.ashworth.imports.get().is_done


def test_nothing_is_fetched_for_a_council_that_has_only_a_list_of_its_own(cast, publish):
    School.objects.filter(authority=cast.elsewhere).update(urn=None, register_number=F("urn"))
    publish(register_files.school(cast.moss_bank.urn), days_ago=0)

    fetch()

    assert [run.authority for run in ImportRun.objects.all()] == [cast.ashworth]


def test_a_council_of_which_the_file_says_nothing_waits_a_day(cast, publish):
    publish(register_files.school(cast.moss_bank.urn), days_ago=0)

    for _ in range(2):
        fetch()

    assert cast.elsewhere.imports.get().state == ImportRun.State.REFUSED
    ImportRun.objects.update(asked_at=timezone.now() - timedelta(days=1))
    fetch()
    assert [each.imports.count() for each in (cast.ashworth, cast.elsewhere)] == [1, 2]


def test_a_council_hears_that_its_school_closed_under_another_council(cast, publish):
    elsewhere = {"LA (code)": "802", "EstablishmentStatus (name)": "Closed"}
    rows = register_files.school(cast.brook_lane.urn), register_files.school(cast.moss_bank.urn, **elsewhere)
    publish(*rows, days_ago=0)

    fetch()

    assert "in authority 802 now, as closed" in str(cast.ashworth.imports.get().report)


def test_councils_share_one_file_which_goes_after_the_last(cast, publish, django_capture_on_commit_callbacks):
    rows = register_files.school(cast.moss_bank.urn), register_files.school(cast.far_away.urn, **{"LA (code)": "802"})
    publish(*rows, days_ago=0)
    for _ in range(2):
        update_register()
    first, second = ImportRun.objects.waiting()
    assert first.file.name == second.file.name

    kept = []
    for run in (first, second):
        with django_capture_on_commit_callbacks(execute=True):
            read_file(run.pk)
        kept.append(default_storage.exists(run.file.name))

    assert kept == [True, False]
    assert ImportRun.objects.imported().count() == 2


@pytest.mark.django_db(transaction=True)
def test_two_workers_that_fetch_at_once_make_one_run_for_each_council(cast, publish):
    publish(register_files.school(cast.moss_bank.urn), days_ago=0)

    at_once(update_register, update_register)

    assert [each.imports.count() for each in (cast.ashworth, cast.elsewhere)] == [1, 1]


def test_a_file_that_waited_too_long_is_fetched_again(cast, publish):
    publish(register_files.school(cast.moss_bank.urn), days_ago=0)
    update_register()
    ImportRun.objects.update(asked_at=timezone.now() - timedelta(hours=2))

    read_fetched()

    assert "We’ll fetch it again" in cast.ashworth.imports.get().refusal
    fetch()
    assert cast.ashworth.imports.latest("pk").is_done
