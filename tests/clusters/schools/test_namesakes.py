"""Which schools say their town or street after their name."""

import pytest

from clusters import tasks
from clusters.forms import read_lines
from clusters.models import School
from clusters.schools import actions
from clusters.schools.forms import NameForm
from funding.requests.names import known_in, possible_names
from home.search.results import Search
from meetings.calendars.events import event_of
from tests import factories
from tests.pages import words
from tests.together import overlapping

pytestmark = pytest.mark.django_db


def shown(*schools):
    tasks.tell_namesakes_apart()
    return [School.objects.get(pk=school.pk).short_name for school in schools]


@pytest.fixture
def bury():
    return factories.school("St Ann's Primary School", town="Bury", street="Mill Lane", postcode="BL9 1AA")


@pytest.mark.parametrize(
    ("other", "name"),
    [
        ({"town": "Leigh"}, "St Ann's (Bury)"),
        ({"name": "ST. ANN’S PRIMARY SCHOOL"}, "St Ann's (Bury)"),
        ({"name": "Oak Academy", "local_name": "St Ann's"}, "St Ann's (Bury)"),
        ({"town": "BURY"}, "St Ann's (Mill Lane)"),
        ({"town": "Bury", "street": "Mill Lane"}, "St Ann's (BL9 1AA)"),
        ({"name": "St Ann's High School"}, "St Ann's"),
        ({"postcode": "BL9 1AA"}, "St Ann's"),
        ({"status": "closed"}, "St Ann's"),
    ],
)
def test_a_school_says_the_least_that_tells_it_from_a_namesake(bury, other, name):
    factories.school(**{"name": bury.name} | other)

    assert shown(bury) == [name]


def test_a_namesake_in_another_authority_counts_once_it_joins_a_group_here(bury):
    leigh = factories.school(bury.name, town="Leigh", area=factories.authority("359", "Wigan"))
    assert shown(bury, leigh) == ["St Ann's", "St Ann's"]

    factories.partnership("Alliance", leigh)

    assert shown(bury, leigh) == ["St Ann's (Bury)", "St Ann's (Leigh)"]


def test_a_closed_namesake_counts_if_it_was_in_a_group(bury):
    leigh = factories.school(bury.name, town="Leigh", status="closed")
    factories.membership(factories.cluster(), leigh, ends_on="2025-09-01")

    assert shown(bury, leigh) == ["St Ann's (Bury)", "St Ann's (Leigh)"]


def test_a_new_name_takes_the_town_off_both(bury):
    leigh = factories.school(bury.name, town="Leigh")
    tasks.tell_namesakes_apart()
    leigh.refresh_from_db()

    leigh.local_name = "Leigh St Ann's"
    actions.rename(leigh, seen=leigh.version, by=factories.person())

    assert str(School.objects.get(pk=leigh.pk)) == "Leigh St Ann's"
    assert shown(bury) == ["St Ann's"]


@pytest.mark.django_db(transaction=True)
def test_a_school_that_is_renamed_at_the_same_moment_gets_no_town(bury):
    leigh, officer = factories.school(bury.name, town="Leigh"), factories.person()
    leigh.local_name = "Leigh St Ann's"

    done = overlapping(lambda: actions.rename(leigh, seen=leigh.version, by=officer), actions.tell_namesakes_apart)

    assert list(done) == [None, None]
    assert str(School.objects.get(pk=leigh.pk)) == "Leigh St Ann's"


def test_nothing_is_written_while_nothing_changes(bury, django_assert_num_queries):
    factories.school(bury.name, town="Leigh")
    tasks.tell_namesakes_apart()

    with django_assert_num_queries(4):  # two read, and two begin and end the transaction
        tasks.tell_namesakes_apart()


def test_a_calendar_has_the_town_once(cast, bury):
    School.objects.filter(pk=bury.pk).update(told_apart_by="Bury")
    meeting = factories.meeting(cast.cluster, cast.organiser, bury, place="Hall")

    event = event_of(cast.cluster.meetings.get(pk=meeting.pk))

    assert event["LOCATION"] == r":Hall\, St Ann's Primary School\, Mill Lane\, Bury\, BL9 1AA"


def test_a_meetings_place_has_the_postcode_once(cast, bury, sign_in):
    bury.told_apart_by = bury.postcode
    bury.save()
    meeting = factories.meeting(cast.cluster, cast.organiser, bury, place="Hall")

    shown = words(sign_in(cast.organiser).get(meeting.get_absolute_url()))

    assert meeting.where_with_postcode == "Hall, St Ann's Primary School, BL9 1AA"
    assert "Primary School, BL9 1AA" in shown


@pytest.fixture
def victoria(cast):
    """Moss Bank, once it is "St Ann's (Victoria Road North Estate)" and Brook Lane is "St Ann's (Mill Lane)"."""
    for school, street in ((cast.moss_bank, "Victoria Road North Estate"), (cast.brook_lane, "Mill Lane")):
        school.name, school.told_apart_by = "St Ann's Primary School", street
        school.save()
    return cast.moss_bank


def test_a_name_that_is_pasted_as_shown_is_certain(cast, victoria):
    text = f"{victoria}\n{victoria.short_name}\n{victoria.urn} {victoria}\nSt Ann's\nMill Lane"

    assert [line.school for line in read_lines(cast.ashworth, text)] == [victoria, victoria, victoria, None, None]


def test_a_column_for_the_council_isnt_taken_for_the_town(cast, victoria):
    School.objects.filter(pk=victoria.pk).update(told_apart_by="Ashworth")

    [line] = read_lines(cast.ashworth, "St Ann's Primary School\tAshworth")

    assert (line.school, line.candidates) == (None, [victoria, cast.brook_lane])


def test_a_school_is_found_by_its_name_as_shown(cast, sign_in, victoria):
    client, asked = sign_in(cast.organiser), {"q": victoria.short_name}

    assert list(client.get("/find-a-school/", asked).context["page"]) == [victoria]
    assert Search(cast.organiser, victoria.short_name).numbers.keys() == {"Schools", "People"}
    assert "Primary School, Victoria Road" in words(client.get("/search/", {"q": cast.member.name}))


def test_nobody_else_can_take_a_name_as_shown(cast, victoria):
    for other in (cast.ferndale, cast.college):
        for name in (str(victoria), victoria.short_name):
            assert "local_name" in NameForm({"local_name": name, "version": other.version}, instance=other).errors


def test_its_street_isnt_taken_for_a_pupil(cast, victoria):
    assert possible_names(f"We work with {victoria.short_name}.", known_in(cast.cluster)) == []


def test_an_academy_with_a_corrected_postcode_is_no_namesake_of_the_school_it_was(bury):
    old = factories.school(bury.name, town="Bury", street="Mill Lane", postcode="BL9 1AB", status="closed")
    factories.membership(factories.cluster(), old, ends_on="2025-09-01")

    assert shown(bury, old) == ["St Ann's", "St Ann's"]
