"""A county of 400 schools becomes two councils, at midnight and once."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from clusters.actions import change
from clusters.models import Group, HistoryLine, ImportRun, LocalAuthority, Post, Reorganisation, School, Transfer
from clusters.people import actions as people
from clusters.permissions.table import Job
from clusters.register import actions as register
from clusters.reorganisations import actions
from clusters.reorganisations.division import Division
from common.editing import Overtaken
from config.tasks import reorganise
from home.reorganising.actions import take_effect
from meetings.models import Term
from meetings.tasks import invite_newcomers
from outbox.models import Email
from partnerships.models import Notice
from tests import factories
from tests.home.reorganising.conftest import agree_for, build, midnight, split
from tests.pages import text
from tests.register_files import school, written
from tests.together import at_once

CARRIED = {
    "groups",
    "history",  # its lines are never changed, and its groups and schools keep theirs
    "imports",
    "notices",
    "parts",
    "posts",
    "reorganisations",
    "schools",
    "terms",
    "transfers",
    "transfers_out",
}


def merge(cast, day):
    """Plan that Ashworth joins Elsewhere on `day`, which agrees."""
    plan = actions.plan(cast.ashworth, takes_effect_on=day, by=cast.officer)
    actions.give(plan, cast.elsewhere, takes_rest=True, by=cast.officer)
    plan = actions.ask(plan, by=cast.officer)
    actions.agree(plan.parts.get(), seen=plan.asked_at.isoformat(), by=cast.outsider)


def test_everything_moves_on_its_day_and_once(county, tomorrow):
    plan = split(county, tomorrow)
    reorganise()
    assert School.objects.of_authority(county.authority).count() == 400
    School.objects.filter(pk=county.schools[-1].pk).update(status="closed")

    midnight()
    lines = HistoryLine.objects.count()
    reorganise()

    assert HistoryLine.objects.count() == lines
    east, west = LocalAuthority.objects.filter(code__in=["991", "992"])
    assert (east.schools.count(), west.schools.count()) == (240, 160)
    assert not Group.objects.of_authority(county.authority).exists()
    assert Group.objects.get(name="Wood governors").authority == east
    moved = HistoryLine.objects.of_school(county.schools[0]).latest("pk")
    assert str(moved) == "The portal moved it from Woodshire to East Wood, because councils were reorganised"
    emails = Email.objects.filter(template__contains="reorganisations").order_by("pk")
    told = dict(emails.values_list("address", "subject"))
    assert told["officer@991.example"] == "East Wood has taken over 240 schools of Woodshire"
    assert told["officer@992.example"] == "West Wood has taken over 159 schools of Woodshire"
    assert told[county.officer.email] == "The reorganisation of Woodshire has taken effect"
    assert plan.parts.get(authority=west).schools.count() == 160


def test_a_large_county_takes_as_many_queries_as_a_small_one(db, tomorrow):
    numbers = []
    for code, number in [("980", 40), ("990", 400)]:
        split(build(number, code), tomorrow)
        with CaptureQueriesContext(connection) as captured:
            midnight()
        numbers.append(len(captured))

    assert numbers == [82, 82]


def test_everything_that_belongs_to_an_authority_is_thought_of():
    """Whoever adds something says here that home/reorganising takes care of it."""
    assert {relation.related_name for relation in LocalAuthority._meta.related_objects} == CARRIED


def test_a_plan_that_may_miss_its_day_is_on_its_officers_home_page(db, tomorrow, sign_in):
    county = build(number=20)
    plan = split(county, tomorrow + timedelta(weeks=2), agreed=False)
    client, needs = sign_in(county.officer), "Needs every council’s agreement"
    assert needs not in text(client.get("/"))

    Reorganisation.objects.update(takes_effect_on=tomorrow - timedelta(days=1))
    assert f"{needs}, was due on" in text(client.get("/"))

    Reorganisation.objects.update(takes_effect_on=tomorrow)
    assert f"{needs}, by today" in text(client.get("/"))
    for part in plan.parts.filter(is_own=False):
        agree_for(part)
    assert needs not in text(client.get("/"))


def test_nothing_moves_until_everyone_has_agreed_and_a_change_asks_again(county, tomorrow):
    plan = split(county, tomorrow, agreed=False)
    east, west = plan.parts.filter(is_own=False).order_by("pk")
    officer = agree_for(east)
    midnight()
    assert School.objects.of_authority(county.authority).count() == 400
    with pytest.raises(ValidationError, match="The day has passed"):
        agree_for(west)

    Reorganisation.objects.update(takes_effect_on=tomorrow)
    before = east.reorganisation.asked_at.isoformat()
    actions.give(plan, west.authority, schools=county.schools[300:], by=county.officer)

    east.refresh_from_db()
    assert east.agreed_at is None
    assert Email.objects.to(officer).latest("pk").subject == "The plan has changed: please agree again"
    with pytest.raises(ValidationError, match="The plan has changed since"):
        actions.agree(east, seen=before, by=officer)


def test_a_council_joins_another_that_has_things_of_the_same_name(cast, tomorrow):
    LocalAuthority.objects.filter(pk=cast.ashworth.pk).update(added_jobs=["Mental health lead"])
    twin = factories.cluster("north Cluster", area=cast.elsewhere)
    factories.partner("Diocese", "diocese")
    factories.partner("Diocese", "diocese", area=cast.elsewhere)
    ours, theirs = cast.ashworth, cast.elsewhere
    for authority, day in [(ours, "2026-10-23"), (ours, "2027-10-22"), (theirs, "2026-10-16")]:
        Term.objects.create(authority=authority, first_day=f"{day[:4]}-09-01", last_day=day)
    for authority, group in [(cast.ashworth, cast.cluster), (cast.elsewhere, twin)]:
        notice = Notice.objects.create(authority=authority, title="Snow", text="Closed", posted_by=cast.officer)
        notice.groups.add(group)
    wanted = factories.school(area=factories.authority("803", "Third"))
    Transfer.objects.create(
        school=cast.moss_bank, from_authority=cast.ashworth, to_authority=wanted.authority, asked_by=cast.outsider
    )
    merge(cast, tomorrow)

    midnight()

    told = Email.objects.to(cast.outsider).latest("pk").text
    assert "North cluster is now called North cluster (Ashworth)" in told
    cast.cluster.refresh_from_db()
    cast.elsewhere.refresh_from_db()
    assert cast.elsewhere.added_jobs == ["Mental health lead"]
    assert (cast.cluster.name, cast.cluster.authority) == ("North cluster (Ashworth)", cast.elsewhere)
    assert set(School.objects.partners().values_list("name", flat=True)) == {"Diocese", "Diocese (Ashworth)"}
    assert [str(term.last_day) for term in cast.elsewhere.terms.all()] == ["2026-10-16", "2027-10-22"]
    assert set(cast.elsewhere.notices.values_list("title", flat=True)) == {"Snow", "Snow (Ashworth)"}
    assert Transfer.objects.get().from_authority == cast.elsewhere


@pytest.mark.parametrize("moves_back", [False, True])
def test_a_request_for_a_school_that_has_since_changed_council_is_not_reopened(cast, tomorrow, moves_back):
    former = cast.elsewhere if moves_back else factories.authority("803", "Third")
    asking = factories.authority("804", "Fourth")
    Transfer.objects.create(school=cast.moss_bank, from_authority=former, to_authority=asking, asked_by=cast.outsider)
    assert not Transfer.objects.open().exists()
    merge(cast, tomorrow)

    midnight()

    assert not Transfer.objects.open().exists()


def test_a_register_file_with_the_old_codes_moves_nothing_back_and_asks_nobody(cast, tomorrow, tmp_path):
    merge(cast, tomorrow)
    midnight()
    path = tmp_path / "edubasealldata20261101.csv"
    path.write_bytes(written([school(cast.moss_bank.urn), school(1, "New Primary School")]))

    for codes in ([], ["802"]):
        run = register.read_at_once(path, kind=ImportRun.Kind.REGISTER, codes=codes)

        assert run.is_done, run.refusal
        assert set(School.objects.values_list("authority__code", flat=True)) == {"802"}
    assert not Transfer.objects.exists()


@pytest.mark.django_db(transaction=True)
def test_two_workers_carry_it_out_once(cast, tomorrow):
    merge(cast, tomorrow)
    Reorganisation.objects.update(takes_effect_on=timezone.localdate())

    at_once(reorganise, reorganise)

    assert HistoryLine.objects.of_school(cast.moss_bank).filter(text__startswith="moved it").count() == 1
    assert School.objects.of_authority(cast.elsewhere).count() == 3


def test_a_planned_council_gets_no_schools_from_the_register(cast, tomorrow, tmp_path):
    """Its code may be that of a council that hasn't joined yet, and its officer the friend of someone elsewhere."""
    plan = actions.plan(cast.ashworth, takes_effect_on=tomorrow, by=cast.officer)
    planned, friend = LocalAuthority(name="Real", code="990"), ("A friend", "friend@home.example")
    actions.give(plan, planned, schools=[cast.moss_bank], officer=friend, by=cast.officer)
    path = tmp_path / "edubasealldata20261101.csv"
    path.write_bytes(written([school(1, "Real Primary School") | {"LA (code)": "990"}]))

    run = register.read_at_once(path, kind=ImportRun.Kind.REGISTER, codes=["990"])

    assert not planned.schools.exists()
    assert "only planned" in run.refusal


def test_what_a_council_takes_over_goes_no_further_before_everyone_agrees_again(cast, tomorrow):
    """Elsewhere was to join a third council, which agreed to one school."""
    third = factories.authority("803", "Third")
    factories.post(factories.person(), third)
    plan = actions.plan(cast.elsewhere, takes_effect_on=tomorrow, by=cast.outsider)
    actions.give(plan, third, takes_rest=True, by=cast.outsider)
    plan = actions.ask(plan, by=cast.outsider)
    actions.agree(plan.parts.get(), seen=plan.asked_at.isoformat(), by=third.posts.get().user)
    merge(cast, tomorrow)
    Reorganisation.objects.filter(authority=cast.ashworth).update(takes_effect_on=timezone.localdate())
    reorganise()

    midnight()

    assert set(School.objects.values_list("authority__name", flat=True)) == {"Elsewhere"}


def test_the_new_officer_is_invited_to_governors_meetings_that_are_booked(cast, tomorrow, emails_to):
    factories.meeting(cast.governors, cast.officer, cast.moss_bank, day=str(tomorrow + timedelta(days=9)))
    officer = factories.person()
    factories.post(officer, cast.elsewhere, Job.OFFICER)
    Post.objects.update(accepted_at="2026-09-01T09:00Z")
    merge(cast, tomorrow)

    midnight()
    invite_newcomers()

    assert [email for email in emails_to(officer) if email.template == "meetings/emails/invitation"]


def test_a_school_loses_its_number_only_where_another_has_it(cast, tomorrow):
    School.objects.filter(pk__in=[cast.moss_bank.pk, cast.far_away.pk]).update(establishment_number="2002")
    School.objects.filter(pk=cast.brook_lane.pk).update(establishment_number="2003")
    merge(cast, tomorrow)
    midnight()

    reorganise()

    numbered = School.objects.exclude(establishment_number="")
    assert {school: school.establishment_number for school in numbered} == {
        cast.far_away: "2002",
        cast.brook_lane: "2003",
    }


def test_two_councils_exchange_schools_on_one_day(cast, tomorrow):
    sides = [(cast.ashworth, cast.officer, cast.moss_bank), (cast.elsewhere, cast.outsider, cast.far_away)]
    for (own, by, given), (other, agrees, _) in (sides, reversed(sides)):
        plan = actions.plan(own, takes_effect_on=tomorrow, by=by)
        plan = actions.ask(actions.give(plan, other, schools=[given], by=by), by=by)
        actions.agree(plan.parts.get(is_own=False), seen=plan.asked_at.isoformat(), by=agrees)
    midnight()

    reorganise()

    assert cast.far_away in cast.ashworth.schools.all()
    assert cast.moss_bank in cast.elsewhere.schools.all()


def test_the_officer_of_a_planned_council_cannot_keep_it_alive_with_a_plan_of_its_own(cast, tomorrow):
    plan, new = actions.plan(cast.ashworth, takes_effect_on=tomorrow, by=cast.officer), factories.person()
    planned = LocalAuthority(name="North Ashworth", code="991")
    actions.give(plan, planned, takes_rest=True, officer=(new.name, new.email), by=cast.officer)
    people.accept(new.posts.get(), by=new)

    with pytest.raises(ValidationError, match="only planned"):
        actions.plan(planned, takes_effect_on=tomorrow, by=new)


def test_withdrawing_a_plan_dismisses_nobody_at_a_council_that_it_did_not_make(cast, tomorrow):
    cast.outsider.posts.update(offered_by=factories.person())
    plan = actions.plan(cast.ashworth, takes_effect_on=tomorrow, by=cast.officer)
    actions.give(plan, cast.elsewhere, takes_rest=True, by=cast.officer)

    actions.withdraw(plan, by=cast.officer)

    assert cast.elsewhere.posts.current().get().user == cast.outsider
    with pytest.raises(ValidationError, match="This plan was withdrawn"):
        actions.ask(plan, by=cast.officer)


def test_a_partner_goes_to_the_council_that_takes_its_only_cluster(county):
    college = factories.partner("Alder College", area=county.authority)
    factories.membership(county.clusters[1], college)

    parts = Division(split(county, date(2027, 4, 1), agreed=False)).parts

    (part,) = [part for part in parts if college in part.its_partners]
    assert county.clusters[1] in part.its_groups
    assert not part.takes_rest


def test_only_the_register_files_of_the_council_that_ends_move(cast, tomorrow):
    for council in (cast.ashworth, factories.authority("803", "Third")):
        ImportRun.objects.create(authority=council, kind="register", file_name=council.name)

    merge(cast, tomorrow)
    midnight()

    assert dict(ImportRun.objects.values_list("file_name", "authority__code")) == {"Ashworth": "802", "Third": "803"}


def test_an_edit_begun_before_does_not_move_a_group_back(cast, tomorrow):
    merge(cast, tomorrow)
    midnight()

    with pytest.raises(Overtaken):
        change(cast.cluster, seen=1, by=cast.organiser)


def test_an_adviser_is_told_that_their_role_has_ended_with_the_council(db, emails_to, time_machine):
    county, adviser = build(20), factories.person()
    factories.post(adviser, county.authority, "adviser")
    plan = split(county, timezone.localdate() + timedelta(days=1))
    time_machine.move_to(timezone.now() + timedelta(days=1))

    take_effect(plan)

    assert "has ended" in emails_to(adviser)[-1].text
