"""An officer plans in minutes how a county splits, and the new councils agree."""

import re

import pytest
from django.urls import reverse
from django.utils import timezone

from accounts.models import Invitation
from clusters.models import Group, LocalAuthority, Post, Reorganisation
from clusters.people.actions import accept, offer
from clusters.permissions.table import Job
from clusters.reorganisations.actions import give
from outbox.models import Email
from tests import factories
from tests.documents.files import spreadsheet
from tests.home.reorganising.conftest import EAST, build, join, split
from tests.pages import press, queries, text, words


def in_boxes(day):
    return {f"takes_effect_on_{part}": getattr(day, part) for part in ("day", "month", "year")}


def new_council(name, code, **typed):
    officer = {"officer_name": f"Officer, {name}", "officer_email": f"officer@{code}.example"}
    return {"name": name, "code": code, "which": "named", **officer, **typed}


@pytest.fixture
def officer(county, sign_in):
    return sign_in(county.officer)


@pytest.fixture
def plan(county, officer, tomorrow):
    """The page of a plan that has just begun."""
    start = officer.get(reverse("reorganise", args=["990"]))
    return press(officer, start, **in_boxes(tomorrow))


def add(officer, **typed):
    form = officer.get(reverse("add_council", args=[Reorganisation.objects.get().pk]))
    return press(officer, form, **typed)


def test_a_county_is_split_with_a_few_ticks_and_both_sides_agree(county, officer, plan, sign_in):
    assert "Add the first council next." in text(plan)

    checked = add(officer, **new_council("East Wood", "991", areas=EAST))
    assert "240 schools" in text(checked)
    press(officer, checked)
    again = add(officer, **new_council("West Wood", "992", text="990000\n990001\n990399"))
    assert "The plan gives 2 schools on this list to East Wood. If you save, West Wood gets them instead" in text(again)
    planned = press(officer, add(officer, **new_council("West Wood", "992", which="rest")))
    assert "Check where they go" in text(planned)
    assert "Woodshire keeps" not in text(planned)
    asked = press(officer, planned)
    assert "Waiting for East Wood and West Wood to agree." in text(asked)

    for code in ("991", "992"):
        client = sign_in(join(LocalAuthority.objects.get(code=code)))
        (page,) = re.findall(r'href="(/reorganisation-parts/\d+/)"', text(client.get("/to-do/")))
        assert "You agreed for" in text(press(client, client.get(page)))

    assert "Everyone has agreed." in text(officer.get(Reorganisation.objects.get().get_absolute_url()))
    assert Email.objects.filter(template="clusters/people/emails/invitation").count() == 2


def test_a_pasted_list_names_schools_and_areas_and_asks_about_the_rest(county, officer, plan):
    listed = "URN\tSchool\n990000\tWood 0 Primary School\nWood 1 Primary School\nCedar\nWD2\nWood 17 Prim"

    asked = add(officer, **new_council("East Wood", "991", text=listed))
    assert "Which school is “Wood 17 Prim”?" in text(asked)
    (question,) = set(re.findall(r'name="(line-[^"]+)"', text(asked)))
    checked = press(officer, asked, **{question: county.schools[17].pk})

    assert "163 schools" in text(checked)


def test_a_school_listed_after_its_district_doesnt_bring_the_whole_district(officer, plan):
    listed = "District\tSchool\nCedar\tWood 0 Primary School\nCedar\tWood  1\nCedar\tPrimary\tWood 2 Primary School"

    assert re.search(r"\b3 schools", text(add(officer, **new_council("East Wood", "991", text=listed))))


def test_nor_does_an_abbreviated_name_or_a_dfe_number_bring_the_whole_district(county, officer, plan):
    factories.school("Low Fold School", area=county.authority, establishment_number="2001")
    listed = "Cedar\tWood 17 Prim\nCedar\t990/2001\nCedar\t2999\nElm\t80\tEast Wood"

    asked = add(officer, **new_council("East Wood", "991", text=listed))
    assert "Which school is “2999”?" in text(asked)
    checked = press(officer, asked, **{"line-wood-17-prim": county.schools[17].pk, "line-2999": "leave-out"})

    assert "82 schools" in text(checked)


def test_a_district_is_taken_whole_beside_a_council_a_code_or_a_count(officer, plan):
    beside = ["East Wood", "East Wood Council", "Woodshire County Council", "E07000026", "80 schools", "All", "Yes"]
    listed = "\n".join(f"Cedar\t{cell}" for cell in beside)
    existing = LocalAuthority.objects.create(name="East Wood", code="993")

    for council in new_council("East Wood", "991"), new_council("", "991", council=existing.pk) | {"code": ""}:
        checked = words(add(officer, **council, text=listed))

        assert re.findall("Which school is “.*?”", checked) == []
        assert "80 schools" in checked


def test_what_is_wrong_with_a_council_is_said_beside_its_field(officer, plan):
    page = text(add(officer, name="", code="990", which="named", officer_name="", officer_email=""))

    for problem in [
        "Enter the name of the new council",
        "This is the code of Woodshire. Check it",
        "Enter the email address of the first governance officer",
        "Tick an area, or enter a list of schools",
    ]:
        assert problem in page


def test_a_code_is_written_in_ordinary_digits(officer, plan):
    assert "The code must be three digits" in text(add(officer, **new_council("East Wood", "٩٩١")))


def test_a_group_across_the_border_goes_where_someone_decides(county, tomorrow, officer):
    plan = split(county, tomorrow, agreed=False)
    page = officer.get(reverse("place_groups", args=[plan.pk]))
    assert "240 schools to East Wood, 160 schools to West Wood" in text(page)
    everywhere, west = Group.objects.partnerships().get(), plan.parts.get(authority__code="992")

    press(officer, page, **{f"group-{everywhere.pk}": west.pk})

    assert everywhere in west.groups.all()
    assert "Each group goes with most of its schools" in text(officer.get(plan.get_absolute_url()))


def test_a_council_can_be_changed_and_left_out_and_the_plan_withdrawn(county, tomorrow, officer):
    plan = split(county, tomorrow)
    east = plan.parts.get(authority__code="991")
    page = officer.get(reverse("change_council", args=[east.pk]))
    assert len(re.findall(r'name="areas"[^>]*checked', text(page))) == len(EAST)

    press(officer, press(officer, page, areas=EAST[:1]))
    assert east.schools.count() == 80
    press(officer, officer.get(reverse("change_council", args=[east.pk])), instead="yes")
    assert not plan.parts.filter(pk=east.pk).exists()
    assert not Post.objects.not_ended().filter(authority=east.authority).exists()

    press(officer, officer.get(reverse("withdraw_reorganisation", args=[plan.pk])))
    assert "This plan was withdrawn on" in text(officer.get(plan.get_absolute_url()))
    assert not Post.objects.not_ended().filter(authority__code="992").exists()


def test_the_plan_takes_few_queries_however_many_schools_there_are(db, tomorrow, sign_in):
    numbers = []
    for code, number in [("980", 40), ("990", 400)]:
        county = build(number, code)
        plan = split(county, tomorrow, agreed=False)
        numbers.append(queries(sign_in(county.officer), plan.get_absolute_url()))

    assert numbers[0] == numbers[1] <= 20


@pytest.mark.parametrize("make", [factories.school, factories.cluster])
def test_nobody_appoints_the_first_officer_of_another_council_that_has_schools_or_groups(county, officer, plan, make):
    other = factories.authority("802", "Elsewhere")
    make(area=other)
    mine = {"officer_name": "A. Friend", "officer_email": "friend@990.example"}

    checked = add(officer, council=other.pk, which="rest", **mine)

    assert "Nobody at Elsewhere could agree." in text(press(officer, checked))
    assert not other.posts.exists()


def test_nobody_stays_at_a_council_that_there_was_only_in_a_plan(county, tomorrow, officer):
    """Its first officer appoints a friend and starts a group, so that it looks like a council that there is."""
    plan = split(county, tomorrow)
    east = LocalAuthority.objects.get(code="991")
    first = Post.objects.get(authority=east).user
    accept(offer(east, job=Job.OFFICER, email="friend@home.example", name="A friend", by=first), by=factories.person())
    factories.cluster(area=east)

    press(officer, officer.get(reverse("withdraw_reorganisation", args=[plan.pk])))

    assert not Post.objects.not_ended().filter(authority=east).exists()


def test_all_other_schools_and_a_list_are_not_taken_together(officer, plan):
    refused = add(officer, **new_council("East Wood", "991", which="rest", text="990000"))
    checked = press(officer, refused, text="")

    assert "Choose “Some” to give it the schools that you’ve ticked or listed" in text(refused)
    assert "Woodshire keeps no schools, and ends on" in text(checked)


def test_an_existing_council_and_the_details_of_a_new_one_are_not_taken_together(officer, plan):
    other = factories.authority("802", "Elsewhere")
    factories.post(factories.person(), other, Job.OFFICER)

    refused = add(officer, council=other.pk, **new_council("East Wood", "991", which="rest"))
    checked = press(officer, refused, name="", code="", officer_name="", officer_email="")

    assert "Choose “A new council”, or clear the name and code" in text(refused)
    assert "Elsewhere already has a governance officer" in text(refused)
    assert "Check what Elsewhere takes over" in text(checked)


def test_a_new_councils_name_and_officer_can_be_corrected_until_the_officer_accepts(officer, plan):
    press(officer, add(officer, **new_council("East Wod", "991", which="rest")))
    change = reverse("change_council", args=[Reorganisation.objects.get().parts.get().pk])
    typed = {"name": "East Wood", "officer_name": "Another officer", "officer_email": "right@991.example"}

    press(officer, press(officer, officer.get(change), **typed))

    council = LocalAuthority.objects.get(code="991")
    assert (council.name, Post.objects.of_council(council).get().user.email) == ("East Wood", "right@991.example")
    assert Invitation.objects.get(user__email="officer@991.example").withdrawn_at
    Post.objects.of_council(council).update(accepted_at=timezone.now())
    assert not {"name", "officer_email"} & officer.get(change).context["form"].fields.keys()


def test_an_invitation_to_a_council_ends_with_the_plan(officer, plan):
    press(officer, add(officer, **new_council("East Wood", "991", which="rest")))

    press(officer, officer.get(reverse("withdraw_reorganisation", args=[Reorganisation.objects.get().pk])))

    assert Invitation.objects.get(user__email="officer@991.example").withdrawn_at


def test_a_council_that_was_there_before_the_plan_keeps_its_name(county, officer, plan):
    council, made = factories.authority("993", "Real Council"), Reorganisation.objects.get()

    for _ in range(2):
        give(made, council, takes_rest=True, name="Another name", by=county.officer)

    assert LocalAuthority.objects.get(code="993").name == "Real Council"


def test_a_new_council_that_has_got_a_school_keeps_its_name(county, officer, plan):
    press(officer, add(officer, **new_council("East Wood", "991", which="rest")))
    council = LocalAuthority.objects.get(code="991")
    factories.school(area=council)

    give(Reorganisation.objects.get(), council, takes_rest=True, name="Another name", by=county.officer)

    assert LocalAuthority.objects.get(code="991").name == "East Wood"


def test_a_filtered_list_of_schools_gets_a_warning(county, officer, plan):
    file = spreadsheet([[school.urn] for school in county.schools[:3]], hidden=[2, 3])

    warned = add(officer, **new_council("East Wood", "991", file=file))

    assert "hidden or filtered rows" in text(warned)
    assert "We read every visible sheet" in text(warned)
    assert "3 schools" in text(press(officer, warned))


def test_a_plan_whose_day_has_come_says_whether_the_councils_were_asked(officer, plan):
    press(officer, add(officer, **new_council("East Wood", "991", areas=EAST)))
    url = Reorganisation.objects.get().get_absolute_url()

    for asked_at, said in (None, "The councils weren’t asked in time"), (timezone.now(), "Not everyone agreed in time"):
        Reorganisation.objects.update(takes_effect_on=timezone.localdate(), asked_at=asked_at)
        assert said in text(officer.get(url))


def test_closed_schools_move_too_but_are_not_counted(county, officer, plan):
    closed = factories.school("Old School", area=county.authority, district=EAST[0], status="closed")
    assert "81 schools" not in text(add(officer))

    checked = add(officer, **new_council("East Wood", "991", areas=EAST))

    assert "240 schools" in text(checked)
    assert f"{closed} (closed)" in text(checked)
    assert "schools 240" in words(press(officer, checked))
