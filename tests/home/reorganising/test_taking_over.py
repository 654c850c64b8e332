"""The council that takes schools over, and the schools themselves: what they know and what they can do."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from clusters.models import LocalAuthority, Reorganisation, School
from clusters.people.actions import hand_over, offer
from clusters.permissions.table import Job
from clusters.reorganisations import actions
from clusters.reorganisations.division import Division
from meetings.models import Term
from meetings.terms.actions import IN_HOLIDAYS
from outbox.models import Email, News
from tests import factories
from tests.home.reorganising.conftest import agree_for, agreed, join, midnight, split
from tests.pages import press, submit, text, words
from tests.together import at_once


@pytest.fixture
def plan(cast):
    """Elsewhere has agreed to take over Moss Bank."""
    return agreed(cast.ashworth, cast.officer, cast.elsewhere, cast.outsider, schools=[cast.moss_bank])


@pytest.fixture
def part(plan):
    return plan.parts.get(is_own=False)


def test_the_councils_page_leads_to_a_plan_once_it_was_asked(cast, sign_in, tomorrow):
    plan = actions.plan(cast.ashworth, takes_effect_on=tomorrow, by=cast.officer)
    actions.give(plan, cast.elsewhere, schools=[cast.moss_bank], by=cast.officer)
    client, link = sign_in(cast.outsider), plan.parts.get(is_own=False).get_absolute_url()
    assert link not in text(client.get(cast.elsewhere.get_absolute_url()))

    actions.ask(plan, by=cast.officer)

    assert link in text(client.get(cast.elsewhere.get_absolute_url()))
    assert f"mailto:{cast.officer.email}" in text(client.get(link))


def test_both_sides_know_that_a_plan_waits_for_a_new_councils_officer(cast, sign_in, tomorrow):
    plan = actions.plan(cast.ashworth, takes_effect_on=tomorrow, by=cast.officer)
    new = LocalAuthority(name="East", code="991")
    actions.give(plan, new, takes_rest=True, officer=("Officer, East", "officer@991.example"), by=cast.officer)
    planner, nobody = sign_in(cast.officer), "No governance officer has signed up for East yet"

    assert "Ashworth plans to hand over schools to East" in Email.objects.get(address="officer@991.example").body
    assert nobody in words(planner.get(plan.get_absolute_url()))

    area = words(sign_in(join(new)).get(new.get_absolute_url()))

    assert "See what you take over" in area
    assert "Import the school register" not in area
    assert nobody not in words(planner.get(plan.get_absolute_url()))


def test_an_agreement_can_be_taken_back_and_then_nothing_moves(cast, part, sign_in, emails_to, news_to):
    client = sign_in(cast.outsider)
    assert reverse("take_back_agreement", args=[part.pk]) in text(client.get(part.get_absolute_url()))

    submit(client, "take_back_agreement", part.pk, reason="Brook Lane is missing")
    midnight()

    assert School.objects.get(pk=cast.moss_bank.pk).authority == cast.ashworth
    assert "Brook Lane is missing" in emails_to(cast.officer)[-1].text
    assert news_to(cast.officer) == []


def test_a_council_can_agree_again_but_not_take_it_back_afterwards(cast, part, sign_in):
    client = sign_in(cast.outsider)
    actions.take_back(part, reason="Too soon", by=cast.outsider)

    press(client, client.get(part.get_absolute_url()))
    midnight()

    assert School.objects.get(pk=cast.moss_bank.pk).authority == cast.elsewhere
    with pytest.raises(ValidationError, match="This took effect"):
        actions.take_back(part, reason="Too late", by=cast.outsider)


@pytest.mark.django_db(transaction=True)
def test_two_officers_take_an_agreement_back_once(cast, part):
    officers = [cast.outsider, factories.post(factories.person(), cast.elsewhere).user]

    at_once(*(lambda by=by: actions.take_back(part, reason="Too soon", by=by) for by in officers))

    assert Email.objects.filter(template__endswith="taken_back", recipient=cast.officer).count() == 1


def test_a_colleague_hears_of_it_and_cannot_agree_on_an_earlier_page(cast, sign_in, emails_to):
    plan = agreed(cast.ashworth, cast.officer, cast.elsewhere, None, schools=[cast.moss_bank])
    part, colleague = plan.parts.get(is_own=False), factories.post(factories.person(), cast.elsewhere).user
    client = sign_in(colleague)
    opened = client.get(part.get_absolute_url())
    actions.agree(part, seen=plan.asked_at.isoformat(), by=cast.outsider)
    actions.take_back(part, reason="Cabinet said no", by=cast.outsider)

    assert "Check it again, then agree" in text(press(client, opened))
    assert "Cabinet said no" in emails_to(colleague)[-1].text


def test_a_third_council_keeps_its_agreement_and_is_not_told_the_reason(county, tomorrow, emails_to):
    east, west = split(county, tomorrow).parts.order_by("pk")

    actions.take_back(east, reason="Cabinet said no", by=east.agreed_by)

    said = emails_to(west.agreed_by)[-1].text
    assert "East Wood has taken back its agreement" in said
    assert "Cabinet" not in said
    assert west.reorganisation.parts.get(agreed_at=None) == east

    actions.agree(east, seen=Reorganisation.objects.get().asked_at.isoformat(), by=east.agreed_by)

    assert all("agreed for East Wood" in emails_to(each)[-1].text for each in (west.agreed_by, county.officer))


def test_no_summary_says_that_a_council_has_agreed_once_it_is_asked_again(county, tomorrow):
    plan, agreements = split(county, tomorrow + timedelta(days=30)), News.objects.filter(line__contains=" agreed for ")
    assert agreements.exists()

    actions.plan(plan.authority, takes_effect_on=tomorrow + timedelta(days=31), by=county.officer)

    assert not agreements.exists()


def test_a_plan_whose_day_has_come_is_announced_without_it(cast, part, sign_in):
    Reorganisation.objects.update(takes_effect_on=timezone.localdate())
    client = sign_in(cast.outsider)

    assert "plans to hand over schools to Elsewhere. See" in words(client.get(cast.elsewhere.get_absolute_url()))
    assert "too late" in words(client.get(reverse("take_back_agreement", args=[part.pk])))
    with pytest.raises(ValidationError, match="too late"):
        actions.take_back(part, reason="Too soon", by=cast.outsider)


def test_an_invitation_does_not_give_away_a_draft(cast, tomorrow):
    plan = actions.plan(cast.ashworth, takes_effect_on=tomorrow, by=cast.officer)
    actions.give(plan, cast.elsewhere, schools=[cast.moss_bank], by=cast.officer)

    offer(cast.elsewhere, job=Job.OFFICER, name="New officer", email="new@elsewhere.example", by=cast.outsider)

    assert "plans to hand over" not in Email.objects.get(address="new@elsewhere.example").body


def test_a_council_that_gets_another_first_officer_must_agree_again(county, tomorrow):
    east = split(county, tomorrow).parts.get(authority__name="East Wood")
    east.authority.posts.update(ends_on=timezone.localdate())
    same = {"schools": list(east.schools.all()), "by": county.officer}

    actions.give(east.reorganisation, east.authority, officer=("Another", "another@991.example"), **same)

    assert east.reorganisation.parts.get(pk=east.pk).agreed_at is None
    assert "plans to hand over" in Email.objects.get(address="another@991.example").body


def test_correcting_one_councils_invitation_keeps_the_agreement_of_another(county, tomorrow):
    east, west = split(county, tomorrow, agreed=False).parts.for_guard().order_by("pk")
    agree_for(east)

    officer = ("Officer, West", "right@992.example")
    actions.give(west.reorganisation, west.authority, takes_rest=True, officer=officer, by=county.officer)

    assert west.reorganisation.parts.get(agreed_at=None) == west


def test_saving_the_same_schools_keeps_the_agreement(cast, plan, sign_in):
    actions.give(plan, cast.elsewhere, schools=[cast.moss_bank], by=cast.officer)

    assert "Everyone has agreed" in text(sign_in(cast.officer).get(plan.get_absolute_url()))


def test_councils_agree_again_only_if_a_group_goes_somewhere_else(county, tomorrow):
    plan = split(county, tomorrow)
    placed = {group: group.part for group in Division(plan).divided}

    actions.place_groups(plan, placed, by=county.officer)
    assert not plan.parts.filter(agreed_at=None).exists()

    group = next(iter(placed))
    actions.place_groups(plan, placed | {group: plan.parts.exclude(pk=group.part.pk).get()}, by=county.officer)
    assert plan.parts.filter(agreed_at=None).count() == 2


def test_only_the_leaders_of_a_school_that_moves_read_of_it(cast, plan, news_to):
    moves, stays = (
        factories.post(factories.person(), each, Job.SBM).user for each in (cast.moss_bank, cast.brook_lane)
    )

    midnight()

    [line] = news_to(moves)
    assert "Its council is now Elsewhere" in line
    assert news_to(stays) == []


def test_the_new_officer_is_told_which_invitations_have_stopped_working(cast, plan, emails_to):
    head = cast.moss_bank.posts.get(job=Job.HEAD).user
    for name, school, by in [
        ("Lapsed", cast.moss_bank, cast.officer),
        ("Own", cast.moss_bank, head),
        ("Staying", cast.brook_lane, cast.officer),
    ]:
        offer(school, job=Job.SBM, name=f"{name} Manager", email=f"{name}@school.example", by=by)

    midnight()

    said = emails_to(cast.outsider)[-1].text
    assert "Lapsed Manager, school business manager at Moss Bank" in said
    assert "Own Manager" not in said
    assert "Staying Manager" not in said


def test_the_new_officer_is_told_of_a_handover_that_has_stopped_working(cast, emails_to):
    agreed(cast.ashworth, cast.officer, cast.elsewhere, cast.outsider, takes_rest=True)
    hand_over(cast.cluster.posts.get(user=cast.organiser), cast.member, by=cast.officer)

    midnight()

    assert f"{cast.member}, organiser of" in emails_to(cast.outsider)[-1].text


def test_an_organiser_hears_that_a_meeting_is_now_in_the_holidays(cast, plan, news_to):
    Term.objects.create(authority=cast.ashworth, first_day=date(2099, 1, 5), last_day=date(2099, 2, 13))
    Term.objects.create(authority=cast.elsewhere, first_day=date(2099, 1, 5), last_day=date(2099, 2, 6))
    Term.objects.create(authority=cast.elsewhere, first_day=date(2099, 2, 16), last_day=date(2099, 3, 27))
    factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, day="2099-02-10", title="Moves")
    factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, day="2099-02-03", title="In term")

    midnight()

    [line] = [each for each in news_to(cast.organiser) if IN_HOLIDAYS in each]
    assert "Moves" in line


def test_the_front_page_stays_with_the_council_that_was_there_first(cast, client):
    new = LocalAuthority.objects.create(name="Abbey", code="991", is_from_plan=True)
    factories.cluster("Abbey cluster", area=new)

    assert "Schools that work together in Ashworth" in words(client.get("/"))
