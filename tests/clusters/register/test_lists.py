"""Schools outside England, nurseries and colleges come from a plain list, and a second one doubles nothing."""

from datetime import date
from io import StringIO

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import call_command

from clusters import tasks
from clusters.models import ImportRun, LocalAuthority, Membership, School, Transfer
from tests import factories
from tests.pages import press, send, text
from tests.register_files import said

SCOTTISH = """Seed Code,School Name,LA Name,Phase,Address 1,Town,Post Code,Phone Number,Web,Roll,Status
5239133,Ullapool Primary School,Ashworth Council,Primary,Quay St,Ullapool,iv26 2ue,01854 61231,ullapool.example,180,Open
5239230,Ullapool High School,Ashworth Council,Secondary,Mill Street,Ullapool,IV26 2XE,,,210,Open
5230001,Far Primary School,Elsewhere,Primary,,,,,,40,Open
10007114,West Highland College,Ashworth Council,Further education,,Fort William,PH33 6FF,,,,Open
5239999,Little Stars,Ashworth Council,Nursery,,Ullapool,IV26 2UE,,,24,Open
,No Number School,Ashworth Council,Primary,,,,,,,Open
"""
OPEN = "Name,Number,Status\nUllapool Primary School,5239133,Open\n"
CLOSED = OPEN.replace("Open", "Closed")


@pytest.fixture
def bring_in(cast, tmp_path):
    """Import a list for Ashworth by the command, and give back the run."""

    def import_list(content, *codes):
        path = tmp_path / "schools.csv"
        path.write_text(content)
        call_command("import_register", path, authority=list(codes) or ["801"], stdout=StringIO())
        return ImportRun.objects.latest("pk")

    return import_list


def test_a_second_list_updates_and_doubles_nothing(bring_in):
    run = bring_in(SCOTTISH)

    assert run.counts == {"new": 4, "skipped": 2}
    assert run.skipped_because["In another authority"] == 1
    assert "it has no number, such as a SEED code" in said(run, "problem")[0][2]
    school = School.objects.get(register_number="5239133")
    assert (school.urn, school.phase, school.postcode, school.pupils) == (None, "Primary", "IV26 2UE", 180)
    assert (school.website, school.telephone) == ("https://ullapool.example", "01854 61231")
    assert School.objects.get(name="Little Stars").phase == "Nursery"
    college = School.objects.partners().get()
    assert (college.name, college.kind) == ("West Highland College", "college")

    again = bring_in(SCOTTISH.replace("Ullapool Primary School", "Loch Broom Primary School"))

    assert (again.counts["changed"], again.counts["unchanged"], again.counts.get("new")) == (1, 3, None)
    assert School.objects.get(register_number="5239133").former_names == ["Ullapool Primary School"]


def test_an_officer_tries_a_list_out_on_the_page_of_the_register(cast, sign_in, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    officer, file = sign_in(cast.officer), SimpleUploadedFile("schools.csv", SCOTTISH.encode(), "text/csv")
    page = officer.get("/area/801/register/")
    assert "The file is being read." in text(press(officer, page, file=file))

    run = ImportRun.objects.get()
    for _ in range(2):
        tasks.read_file(run.pk)
        press(officer, officer.get(run.get_absolute_url()))

    assert School.objects.exclude(register_number="").count() == 4


def test_a_college_that_someone_typed_gets_its_number_and_a_school_with_a_urn_stays_one(cast, bring_in):
    college = factories.partner("West Highland College")

    run = bring_in(f"Name,Number,Type\nWest Highland College,10007114,College\n{cast.moss_bank.name},5,Primary\n")

    college.refresh_from_db()
    assert college.register_number == "10007114"
    assert f"with the URN {cast.moss_bank.urn}" in said(run, "problem")[0][2]


def test_a_closed_school_leaves_its_groups(cast, bring_in):
    bring_in(SCOTTISH)
    school = School.objects.get(register_number="5239133")
    factories.membership(cast.cluster, school)

    bring_in(SCOTTISH.replace("180,Open", "180,Closed"))

    assert Membership.objects.get(school=school).ends_on


def test_pages_show_its_own_number_and_find_it_by_that(cast, bring_in, sign_in):
    bring_in(SCOTTISH)
    school = School.objects.get(register_number="5239133")
    factories.post(cast.officer, school)
    officer = sign_in(cast.officer)

    for page in ["/find-a-school/?q=5239133", "/area/801/without-a-cluster/", f"/schools/{school.pk}/"]:
        shown = text(officer.get(page))
        assert "5239133" in shown
        assert "URN None" not in shown
    assert school.get_absolute_url() in text(officer.get("/search/?q=Ullapool"))
    put_in = f"/groups/{cast.cluster.slug}/schools/add/"
    assert "Add 1 school" in text(press(officer, officer.get(put_in), text="5239133 Ullapool Primary School"))


def test_a_school_that_another_council_of_the_nation_has_is_asked_for(cast, sign_in, settings, tmp_path, bring_in):
    bring_in("Name,Number\nFar Primary School,5230001\n", "802")
    assert LocalAuthority.objects.get(schools__register_number="5230001") == cast.elsewhere
    settings.MEDIA_ROOT = tmp_path
    officer = sign_in(cast.officer)
    file = SimpleUploadedFile("schools.csv", b"Name,Number\nFar Primary School,5230001\n", "text/csv")
    press(officer, officer.get("/area/801/register/"), file=file)
    run = ImportRun.objects.latest("pk")

    tasks.read_file(run.pk)
    press(officer, officer.get(run.get_absolute_url()))
    tasks.read_file(run.pk)

    assert Transfer.objects.get().to_authority == cast.ashworth


def test_a_list_without_a_status_reopens_no_school(bring_in):
    bring_in("Name,Number,Status\nA School,1,Closed\n")

    bring_in("Name,Number,Roll\nA School,1,20\n")

    assert School.objects.get(register_number="1").is_closed


def test_post_primary_is_secondary(bring_in):
    bring_in("Name,Number,Phase\nSt Malachy’s College,1,Post Primary\n")

    assert School.objects.values_list("kind", "phase").get(register_number="1") == ("school", "Secondary")


def test_the_report_says_what_is_a_college_only_by_its_name_and_no_list_makes_it_a_school(bring_in):
    first = bring_in("Name,Number\nEast College,1\n")
    for _ in range(2):
        last = bring_in("Name,Number,Phase\nEast College,1,Secondary\n")

    assert "by its name, East College is a college" in str(said(first, "note"))
    assert School.objects.get(register_number="1").is_partner
    assert "changed" not in last.counts


def test_a_reopened_school_of_a_list_closes_again_on_the_new_day(cast, bring_in):
    bring_in(CLOSED)
    bring_in(OPEN)
    found = School.objects.get(register_number="5239133")
    membership = factories.membership(cast.cluster, found, starts_on="2026-12-01")
    with time_machine.travel("2028-07-01 10:00Z"):
        run = bring_in(CLOSED)

    membership.refresh_from_db()
    assert membership.ends_on == date(2028, 7, 2), run.report


def test_an_empty_status_reopens_no_school(cast, bring_in):
    bring_in(CLOSED)
    bring_in(OPEN.replace("Open", ""))

    assert School.objects.get(register_number="5239133").is_closed


@pytest.mark.parametrize("case", ["two campuses", "typed as a trainer", "renumbered", "renamed"])
def test_a_college_whose_name_is_taken_does_not_stop_the_whole_list(bring_in, case):
    rows = "Name,Number,Phase\nUllapool Primary School,5239133,Primary\nWest College,10007114,College\n"
    if case == "two campuses":
        rows += "West College,10007115,College\n"
    elif case == "renamed":
        bring_in("Name,Number,Phase\nOld College,10007114,College\n")
        factories.partner("West College")
    elif case == "renumbered":
        bring_in("Name,Number,Phase\nWest College,77,College\n")
    else:
        factories.partner("West College", kind="trainer")

    run = bring_in(rows)

    assert "another organisation is called West College" in str(run.report)
    assert School.objects.filter(register_number="5239133").exists()


def test_a_college_typed_with_a_plain_apostrophe_is_not_doubled(bring_in):
    factories.partner("St Mary's College")
    bring_in("Name,Number,Phase\nSt Mary's College,10007114,College\n")

    assert School.objects.partners().count() == 1


@pytest.mark.parametrize("phase", ["Nursery, Infants & Juniors", "Primary with nursery"])
def test_a_primary_school_with_a_nursery_is_primary(bring_in, phase):
    bring_in(f'Name,Number,School Type\nYsgol y Bryn,6602130,"{phase}"\n')

    assert School.objects.get(register_number="6602130").phase == "Primary"


@pytest.mark.parametrize(
    "content", [b"\xef\xbb\xbf", b'"Name,Number\n' + b"A School,1\n" * 20_000], ids=["bom", "quote"]
)
def test_a_file_whose_first_line_cannot_be_read_is_refused_by_a_sentence(cast, sign_in, content):
    page = send(sign_in(cast.officer), "/area/801/register/", file=SimpleUploadedFile("list.csv", content))

    assert "The first line can’t be read" in text(page)


def test_a_quotation_mark_left_open_in_a_list_loses_no_school_unsaid(bring_in):
    run = bring_in('Number,Name\n4,Near Primary\n1,"Little Stars\n2,Ullapool Primary\n3,Far Primary\n')

    assert not School.objects.filter(name__contains="2,Ullapool").exists()
    assert "quotation mark" in str(run.report)


def test_empty_cells_leave_the_address_that_a_college_has_typed(bring_in):
    bring_in(SCOTTISH)
    School.objects.partners().update(street="Carmichael Way", town="Inverness", telephone="01397 874000")

    bring_in(SCOTTISH)

    college = School.objects.partners().get()
    assert (college.street, college.town, college.telephone) == ("Carmichael Way", "Fort William", "01397 874000")


@pytest.mark.parametrize(
    ("cells", "read"), [('All age,"1,204"', ("All-through", 1204)), ("Special (small),10", ("", 10))]
)
def test_a_phase_and_a_roll_are_read_as_people_write_them(bring_in, cells, read):
    bring_in(f"Name,Number,Phase,Roll\nUllapool School,1,{cells}\n")

    assert School.objects.values_list("phase", "pupils").get(register_number="1") == read
