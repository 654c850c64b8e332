"""Finding a school by what someone remembers of it."""

import pytest
from django.db import connection

from clusters.models import School, Succession
from clusters.schools.search import telling
from tests import factories
from tests.pages import queries, text

FIND = "/find-a-school/"


@pytest.fixture
def schools(db):
    """A town's worth of names that resemble each other."""
    for name, postcode, urn, former in [
        ("Lostock Primary School", "BL6 4PS", 105174, []),
        ("Eagley Junior School", "BL7 9AT", 105201, []),
        ("St Mary's CofE Primary School", "BL3 4BG", 105202, []),
        ("St Thomas à Becket Primary School", "BL31 4XX", 105203, []),
        ("Sharples School", "BL1 8SN", 105254, ["Sharples School Science Specialist College", "Hill Top School"]),
        ("Little Lever School", "BL3 1BT", 105255, []),
    ]:
        factories.school(name, postcode=postcode, urn=urn, former_names=former)


@pytest.mark.parametrize(
    ("typed", "name"),
    [
        ("lostok primary", "Lostock Primary School"),
        ("losttok", "Lostock Primary School"),
        ("Eagly", "Eagley Junior School"),
        ("junior eagley", "Eagley Junior School"),
        ("st marys", "St Mary's CofE Primary School"),
        ("St. Mary’s C of E", "St Mary's CofE Primary School"),
        ("Thomas a Becket", "St Thomas à Becket Primary School"),
        ("hiltop school", "Sharples School"),
        ("juniors", "Eagley Junior School"),
        (" 105174 ", "Lostock Primary School"),
        ("bl64ps", "Lostock Primary School"),
        ("BL6", "Lostock Primary School"),
        ("bl3 1", "Little Lever School"),
        ("BL3", "Little Lever School"),
        ("Xylophone", None),
        ("999999", None),
        ("9999999999999", None),
        ("ZZ99 9ZZ", None),
        ("%%%", None),
    ],
)
def test_finds_by_name_former_name_urn_and_postcode_with_typos(schools, typed, name):
    found = School.objects.search(typed).first()

    assert (found and found.name) == name


@pytest.mark.parametrize("find", [School.objects.search, School.objects.mentioned_in])
@pytest.mark.parametrize("typed", ["St Mary", "st marys cof e", "st mary prim"])
def test_mary_does_not_find_every_primary_school(schools, find, typed):
    assert [school.name for school in find(typed)] == ["St Mary's CofE Primary School"]


@pytest.mark.parametrize("typed", ["oak primry", "oak prim", "scholes"])
def test_a_word_that_looks_like_a_common_one_does_no_harm(schools, typed):
    school = factories.school("Scholes Oak Primary School")

    assert School.objects.search(typed).first() == school


def test_an_open_school_comes_before_a_closed_one_of_the_same_name(db):
    factories.school("Thames Primary School", urn=1, status="closed", closes_on="2020-08-31")
    factories.school("Thames Primary School", urn=2)

    assert [school.urn for school in School.objects.search("Thames Primary School")] == [2, 1]


def test_the_page_says_where_a_school_is_and_what_it_was_called(client, cast, schools):
    sharples, moss = (text(client.get(FIND, {"q": typed})) for typed in ("Hill Top", "Moss Bank"))

    assert "Formerly Sharples School Science Specialist College, Hill Top School" in sharples
    assert "Primary, Ashworth, BL1 8SN, URN 105254" in sharples
    assert "North cluster" in moss


def test_a_closed_school_points_at_the_one_that_follows(client, cast):
    old, new = factories.school("Washacre Primary School", status="closed"), factories.school("Washacre Academy")
    Succession.objects.create(predecessor=old, successor=new, successor_urn=new.urn)
    Succession.objects.create(predecessor=old, successor_urn=7)

    page = text(client.get(FIND, {"q": str(old.urn)}))

    assert f'Followed by <a href="/schools/{new.pk}/">Washacre Academy</a>' in page
    assert "Followed by URN 7, which isn’t in the portal yet" in page


@pytest.mark.parametrize(
    ("typed", "says"),
    [
        ("", "Enter a name, a URN or a postcode"),
        ("x", "Enter at least two letters or digits"),
        ("Xylophone", "No school found"),
        ("St. Primary School", "Too many schools are called that"),
        ("\0\0", "to put right"),
    ],
)
def test_the_page_says_what_to_do_next(client, db, typed, says):
    assert says in text(client.get(FIND, {"q": typed}))
    assert says not in text(client.get(FIND))


def test_of_very_many_the_likeliest_hundred_show(client, db):
    area = factories.authority()
    names = [f"St Mary’s Catholic Primary School {number}" for number in range(100)]
    School.objects.bulk_create(School(urn=urn, authority=area, name=name) for urn, name in enumerate(names, 500_000))
    assert ">100 schools found" in text(client.get(FIND, {"q": "St Mary"}))
    likeliest = factories.school("St Mary’s", area=area)

    first, last = (client.get(FIND, {"q": "St Mary", "page": number}) for number in (1, 11))

    assert "More than 100 schools found" in text(first)
    assert "search for its postcode" in text(first)
    assert first.context["page"][0] == likeliest
    assert (last.context["page"].number, len(last.context["page"])) == (10, 10)


@pytest.mark.parametrize("rows", [1, 5])
def test_the_page_takes_few_queries(sign_in, cast, rows):
    for number in range(rows):
        school = factories.school(f"Alder Vale {number}", status="closed")
        Succession.objects.create(predecessor=school, successor=cast.moss_bank, successor_urn=cast.moss_bank.urn)

    assert queries(sign_in(cast.member), f"{FIND}?q=Alder+Vale") == 7


@pytest.mark.trial
def test_reads_an_index_and_never_the_whole_table(db):
    """20,000 schools, as PostgreSQL would plan for them."""
    area = factories.authority()
    words = ["Alder", "Ash", "Beck", "Birch", "Brook", "Church", "Dale", "Elm", "Ford", "Green", "Hall", "Hill", "Lane"]
    School.objects.bulk_create(
        [
            School(
                urn=100_000 + number,
                authority=area,
                name=f"{words[number % 13]} {words[number // 13 % 13]} {number} Primary School",
                former_names=[f"{words[number % 11]} County School {number}"],
                postcode=f"BL{number % 90 + 1} {number % 9}{'ABDE'[number % 4]}X",
            )
            for number in range(20_000)
        ],
        batch_size=2000,
    )
    with connection.cursor() as cursor:
        # What autovacuum does in real life: entries that still wait outside the index make it look expensive.
        cursor.execute("SELECT gin_clean_pending_list('school_bare_names_trgm')")
        cursor.execute("ANALYZE clusters_school")

    typed = ["Alder Hill 1052", "Lostock", "123456", "BL3 4AX", "BL3"]
    plans = {each: School.objects.search(each).explain() for each in typed}

    assert [each for each, plan in plans.items() if "Seq Scan on clusters_school" in plan] == []
    assert [each for each, plan in plans.items() if "Index Scan" not in plan] == []


@pytest.mark.parametrize(
    ("typed", "town"),
    [
        ("St Mary Bolton", "Bolton"),
        ("st marys, wigan", "Wigan"),
        ("St Mary’s Catholic Primary School in Newcastle upon Tyne", "Newcastle upon Tyne"),
        ("St Mary’s King’s Lynn", "King's Lynn"),
        ("St Mary Stoke-on-Trent", "Stoke-on-Trent"),
    ],
)
def test_a_town_after_the_name_tells_schools_apart(db, typed, town):
    for each in ("Leeds", town, "York"):
        factories.school("St Mary's Catholic Primary School", town=each)
    factories.school(f"{town} Primary School", town=town)

    found = School.objects.search(typed).first()

    assert (found.name, found.town) == ("St Mary's Catholic Primary School", town)


def test_a_name_that_ends_like_a_town_is_still_found_first(db):
    factories.school("New Road School", town="York")
    school = factories.school("New York Primary School", town="North Shields")

    assert School.objects.search("New York").first() == school


@pytest.mark.parametrize("typed", ["’’’", "___", "½½½"])
def test_signs_alone_find_no_school(cast, client, typed):
    assert telling(typed) == ""
    assert cast.moss_bank.name not in text(client.get(FIND, {"q": typed}))
