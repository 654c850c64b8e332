"""Councils in Scotland, Wales and Northern Ireland."""

from datetime import date, timedelta
from io import StringIO

import pytest
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from clusters.models import LocalAuthority, School
from clusters.schools.actions import tell_namesakes_apart
from ledger.allocation import split
from ledger.models import SharedInvoice
from ledger.statements.statement import years
from meetings.terms import closures
from tests import factories
from tests.home.reorganising.conftest import midnight
from tests.home.reorganising.test_taking_effect import merge
from tests.pages import confirm, day_in, press, submit, words


@pytest.fixture
def bring_in(db, tmp_path):
    def import_list(content, *codes):
        (path := tmp_path / "schools.csv").write_text(content)
        call_command("import_register", path, authority=list(codes), stdout=StringIO())

    return import_list


@pytest.fixture
def scotland(cast):
    LocalAuthority.objects.filter(pk=cast.ashworth.pk).update(nation="SCT")
    cast.ashworth.refresh_from_db()


def listed_school(name, number):
    return factories.school(name, urn=None, register_number=number)


def save_terms(client, text):
    check = submit(client, "meetings:terms", "801", text=text)
    press(client, check, "save")
    return words(check)


def test_a_scottish_council_set_up_as_the_guide_says_has_scotlands_holidays_and_year(bring_in):
    call_command(
        "appoint_officer", "o@highland.example", "270", name="O", authority="Highland", nation="SCT", stdout=StringIO()
    )
    bring_in("Seed Code,School Name,Post Code\n5239133,Ullapool Primary School,IV26 2UE\n", "270")
    school = School.objects.get()
    assert (closures.warnings([school], date(2027, 8, 30)), years(school, date(2026, 11, 23))[0].starts_on.month) == (
        [],
        4,
    )


def test_a_scottish_list_puts_no_school_into_the_english_council_with_the_same_code(bring_in):
    bolton = factories.authority("350", "Bolton")
    factories.school(area=bolton)
    factories.authority("035", "Renfrewshire")
    bring_in("Seed Code,LA Code,LA Name,School Name\n8620334,350,Renfrewshire,Paisley Grammar School\n")
    assert School.objects.get(register_number="8620334").authority.name == "Renfrewshire"


def test_easter_monday_in_a_scottish_councils_term_dates_is_not_dropped(cast, scotland, sign_in):
    save_terms(sign_in(cast.officer), "Term 3: 5 January to 2 April 2027\nEaster Monday 29 March 2027")
    assert cast.ashworth.terms.exists()
    assert closures.warnings([cast.moss_bank], date(2027, 3, 29))


def test_scottish_schools_are_open_on_st_andrews_day_in_term(cast, scotland, sign_in):
    save_terms(sign_in(cast.officer), "Term 2: 19 October to 22 December 2026")
    assert cast.ashworth.terms.exists()
    assert closures.warnings([cast.moss_bank], date(2026, 11, 30)) == []


def test_a_start_without_an_end_is_pointed_out(cast, scotland, sign_in):
    lines = ["All resume Tuesday 13 April 2027", "All resume Tuesday 25 May 2027", "Term ends Friday 25 June 2027"]
    said = save_terms(sign_in(cast.officer), "\n".join(lines))
    assert "Say when the term that starts on that day ends" in said


def test_without_terms_ten_school_days_do_not_pass_in_scotlands_summer_holidays(cast, scotland):
    assert closures.school_day_for_all(date(2027, 6, 30), 10, group=cast.cluster) > date(2027, 8, 10)


@pytest.mark.parametrize(
    "row", ["8012130\tYsgol Glan y Môr", "101-0012\tSt Malachy’s Primary School"], ids=["wales", "ni"]
)
def test_a_pasted_school_or_its_number_is_no_part_of_a_persons_name(cast, sign_in, row):
    number, name = row.split("\t")
    factories.membership(cast.cluster, listed_school(name, number))
    client = sign_in(cast.officer)
    confirm(client, submit(client, "clusters:invite_all", "801", text=f"{row}\tAnn Bell\tann@school.example"))
    assert School.objects.get(register_number=number).posts.get().user.name == "Ann Bell"


@pytest.mark.parametrize("heading", ["Number", "School Number", "Seed Code"])
def test_a_list_of_people_finds_a_school_by_its_own_number(cast, sign_in, heading):
    listed_school("Ullapool Primary School", "5239133")
    text = f"{heading}\tName\tEmail\n5239133\tAnn Bell\tann@school.example"
    assert "No school is given" not in words(submit(sign_in(cast.officer), "clusters:invite_all", "801", text=text))


def test_a_formula_says_that_free_school_meals_are_not_known(cast, sign_in):
    School.objects.update(fsm_percent=None)  # as after any plain list
    page = words(
        press(
            officer := sign_in(cast.officer),
            officer.get(reverse("funding:give", args=["801"])),
            groups=cast.cluster.pk,
            name="ASN",
            per_pupil="10",
            per_disadvantaged="300",
            **day_in("first_day", date(2026, 9, 1)),
            **day_in("last_day", date(2027, 8, 31)),
        )
    )
    assert "Give it" in page
    assert "doesn’t say how many pupils are eligible for free school meals at Brook Lane and Moss Bank" in page


def test_the_search_finds_a_school_by_its_northern_irish_number(cast, sign_in):
    factories.membership(cast.cluster, school := listed_school("St Malachy’s Primary School", "101-0012"))
    assert school.get_absolute_url() in sign_in(cast.officer).get("/search/", {"q": "101-0012"}).content.decode()


@pytest.mark.parametrize(
    ("row", "is_the_same"),
    [
        ("Rhyl Primary,2001,", False),
        ("Ysgol Glan y Mor,2001,LL18 1AA", False),
        ("Ysgol Glan y Mor,2001,", True),
        ("Ysgol Newydd,2001,LL53 5NU", True),
    ],
)
def test_another_councils_school_with_the_same_number(cast, bring_in, row, is_the_same):
    bring_in("Name,Number,Postcode\nYsgol Glan y Mor,2001,LL53 5NU\n", "801")

    bring_in(f"Name,Number,Postcode\n{row}\n", "802")

    assert School.objects.filter(register_number="2001").count() == (1 if is_the_same else 2)


def test_namesakes_without_an_address_are_told_apart_by_their_numbers(cast, bring_in):
    bring_in("Name,Number,Town\nSt Mary’s,101-0012,Newry\nSt Mary’s,203-0456,Newry\n", "801")

    tell_namesakes_apart()

    assert {str(each) for each in School.objects.filter(town="Newry")} == {
        "St Mary’s (101-0012)",
        "St Mary’s (203-0456)",
    }


@pytest.mark.parametrize("number", ["EY123456", "3AB-0045", "664/2001", "801/EY123456"])
def test_a_school_is_found_by_a_number_with_letters_or_a_stroke(db, number):
    school = listed_school("Little Acorns", number)

    assert list(School.objects.search(number.lower())) == [school]


def test_a_school_whose_id_is_anothers_urn_has_a_share_of_its_own(cast):
    listed = factories.school("Little Acorns", urn=None, register_number="1", id=cast.moss_bank.urn)
    invoice = SharedInvoice(net_pence=90_00, vat_pence=0, split="equal", number=1)

    assert split(invoice, {cast.moss_bank: 1, listed: 1}) == dict.fromkeys([cast.moss_bank, listed], (1, 45_00, 0))


def test_a_school_moves_to_a_council_where_its_number_is_taken(cast):
    moving = listed_school("Ysgol Glan y Mor", "2001")
    factories.school("Rhyl Primary", urn=None, register_number="2001", area=cast.elsewhere)

    School.objects.filter(pk=moving.pk).move_to(cast.elsewhere)

    assert School.objects.search("801/2001").get().authority == cast.elsewhere


def test_a_list_from_before_a_merger_finds_the_school_whose_number_was_taken(cast, bring_in):
    bring_in("Name,Number\nYsgol Glan y Mor,2001\n", "801")
    bring_in("Name,Number\nRhyl Primary,2001\n", "802")
    merge(cast, timezone.localdate() + timedelta(days=1))
    midnight()

    bring_in("Name,Number,LA (code)\nYsgol Glan y Mor,2001,801\n", "802")

    numbers = dict(School.objects.filter(urn=None).values_list("name", "register_number"))
    assert numbers == {"Ysgol Glan y Mor": "801/2001", "Rhyl Primary": "2001"}
