"""Plans wait for months, while schools convert, officers leave and colleagues change them."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from clusters import tasks
from clusters.models import Group, LocalAuthority, Reorganisation, School, Succession, Transfer
from clusters.people.actions import decline
from clusters.reorganisations import actions
from clusters.reorganisations.followers import codes_now
from clusters.transfers import actions as transfers
from funding.models import Question
from home.reorganising.actions import take_effect
from outbox.models import Email, News
from tests import factories
from tests.funding.conftest import give_money
from tests.home.reorganising.conftest import agree_for, agreed, join, midnight, split
from tests.pages import press, submit, text, words


def test_a_plan_is_for_a_day_to_come_and_asks_another_council(cast, tomorrow, time_machine):
    for day in timezone.localdate(), tomorrow + timedelta(days=3 * 365):
        with pytest.raises(ValidationError, match="The day must be tomorrow or later"):
            actions.plan(cast.ashworth, takes_effect_on=day, by=cast.officer)
    plan = actions.plan(cast.ashworth, takes_effect_on=tomorrow, by=cast.officer)
    with pytest.raises(ValidationError, match="First choose which council"):
        actions.ask(plan, by=cast.officer)
    actions.give(plan, cast.elsewhere, schools=[cast.moss_bank], by=cast.officer)
    with pytest.raises(ValidationError, match="The plan has changed"):
        actions.agree(plan.parts.get(is_own=False), seen="", by=cast.outsider)

    time_machine.move_to(timezone.now() + timedelta(days=1))

    with pytest.raises(ValidationError, match="The day must be tomorrow or later"):
        actions.ask(plan, by=cast.officer)


def test_nothing_moves_to_a_council_that_has_not_agreed(cast):
    plan = agreed(cast.ashworth, cast.officer, cast.elsewhere, None, schools=[cast.moss_bank])
    Reorganisation.objects.update(takes_effect_on=timezone.localdate())

    take_effect(plan)  # the task had found it just before it was changed

    assert School.objects.get(pk=cast.moss_bank.pk).authority == cast.ashworth


def test_a_council_agrees_once(cast):
    plan = agreed(cast.ashworth, cast.officer, cast.elsewhere, cast.outsider, schools=[cast.moss_bank])
    part, colleague = plan.parts.get(is_own=False), factories.post(factories.person(), cast.elsewhere).user

    actions.agree(part, seen=plan.asked_at.isoformat(), by=colleague)

    assert plan.parts.get(is_own=False).agreed_by == cast.outsider


def test_a_group_whose_schools_no_longer_part_goes_with_them(cast, sign_in):
    plan = agreed(cast.ashworth, cast.officer, cast.elsewhere, None, schools=[cast.moss_bank])
    officer, part, own = sign_in(cast.officer), plan.parts.get(is_own=False), plan.parts.get(is_own=True)
    submit(officer, "place_groups", plan.pk, **{f"group-{cast.cluster.pk}": own.pk})
    press(officer, submit(officer, "change_council", part.pk, text=f"{cast.moss_bank.urn}\n{cast.brook_lane.urn}"))
    assert "The schools of every group stay together" in text(officer.get(reverse("place_groups", args=[plan.pk])))
    client = sign_in(cast.outsider)
    assert "You agreed" in text(submit(client, "reorganisation_part", part.pk))
    midnight()
    assert Group.objects.get(pk=cast.cluster.pk).authority == cast.elsewhere


def test_an_academy_goes_where_the_school_that_it_follows_was_to_go(cast, sign_in):
    agreed(cast.ashworth, cast.officer, cast.elsewhere, cast.outsider, schools=[cast.moss_bank, cast.brook_lane])
    today = timezone.localdate()
    School.objects.filter(pk=cast.moss_bank.pk).update(status="closed", closes_on=today - timedelta(days=1))
    new = factories.school("Moss Bank Academy", opened_on=today)
    link = Succession.objects.create(predecessor=cast.moss_bank, successor=new, successor_urn=new.urn)
    assert "Confirmed." in text(submit(sign_in(cast.officer), "clusters:succession", link.pk))
    midnight()
    new.refresh_from_db()
    assert School.objects.get(pk=cast.moss_bank.pk).authority == cast.elsewhere
    assert new.authority == cast.elsewhere


def test_an_officer_can_agree_after_reading_the_changed_plan(cast, sign_in):
    plan = agreed(cast.ashworth, cast.officer, cast.elsewhere, None, schools=[cast.moss_bank])
    client = sign_in(cast.outsider)
    opened = client.get(plan.parts.get(is_own=False).get_absolute_url())
    actions.give(plan, cast.elsewhere, schools=[cast.moss_bank, cast.brook_lane], by=cast.officer)
    again = press(client, opened)
    assert "Check it again, then agree" in text(again)
    assert "Brook Lane" in text(again)
    assert "You agreed for" in words(press(client, again))


def test_a_council_that_agreed_is_told_when_it_is_left_out(cast, sign_in, told):
    plan = agreed(cast.ashworth, cast.officer, cast.elsewhere, cast.outsider, schools=[cast.moss_bank])
    third = factories.authority("803", "Third")
    factories.post(factories.person(), third)
    actions.give(plan, third, schools=[cast.brook_lane], by=cast.officer)
    part = plan.parts.get(authority=cast.elsewhere)
    told()
    assert "no longer in the plan" in text(submit(sign_in(cast.officer), "change_council", part.pk, instead="yes"))
    assert cast.outsider.email in told()


def test_a_council_that_took_over_in_two_steps_is_named_once(cast, sign_in):
    for takes in ({"schools": [cast.moss_bank]}, {"takes_rest": True}):
        agreed(cast.ashworth, cast.officer, cast.elsewhere, cast.outsider, **takes)
        midnight()
    page = sign_in(cast.outsider).get(reverse("clusters:area", args=["801"]))
    assert page.url == reverse("clusters:area", args=["802"])


def test_afterwards_the_plan_does_not_say_that_the_council_keeps_nothing(cast, sign_in):
    plan = agreed(cast.ashworth, cast.officer, cast.elsewhere, cast.outsider, schools=[cast.moss_bank])
    midnight()
    shown = words(sign_in(cast.officer).get(plan.get_absolute_url()))
    assert "Elsewhere" in shown
    assert "Ashworth keeps" not in shown


def test_a_plan_that_cannot_take_effect_does_not_say_that_it_will(cast, sign_in):
    third, theirs = factories.authority("803", "Third"), factories.person()
    factories.post(theirs, third)
    plan = agreed(cast.ashworth, cast.officer, cast.elsewhere, cast.outsider, schools=[cast.moss_bank])
    agreed(cast.elsewhere, cast.outsider, third, theirs, takes_rest=True)
    midnight(authority=cast.elsewhere)
    assert "Elsewhere no longer exists" in words(sign_in(cast.officer).get(plan.get_absolute_url()))


def test_old_links_work_where_schools_went_there_and_back(cast, client):
    third, theirs = factories.authority("803", "Third"), factories.person()
    factories.post(theirs, third)
    agreed(cast.ashworth, cast.officer, cast.elsewhere, cast.outsider, schools=[cast.moss_bank])
    midnight()
    agreed(cast.elsewhere, cast.outsider, cast.ashworth, cast.officer, takes_rest=True)
    midnight()
    agreed(cast.ashworth, cast.officer, third, theirs, takes_rest=True)
    midnight()
    assert client.get(reverse("clusters:reorganised", args=["801"])).status_code == 200
    assert codes_now()[1] == {"801": "803", "802": "803"}
    assert not News.objects.filter(line__endswith="agreed for Third").exists()  # nobody can open that plan now


def test_a_colleagues_change_to_a_council_is_kept(cast, sign_in):
    plan = agreed(cast.ashworth, cast.officer, cast.elsewhere, None, schools=[cast.moss_bank])
    client, part, ferndale = sign_in(cast.officer), plan.parts.get(is_own=False), cast.ferndale
    opened = client.get(reverse("change_council", args=[part.pk]))
    actions.give(plan, cast.elsewhere, schools=[cast.moss_bank, cast.brook_lane], by=cast.officer)
    assert "Your list would replace theirs" in text(press(client, opened, text=f"{cast.moss_bank.urn}\n{ferndale.urn}"))
    assert cast.brook_lane in part.schools.all()


def test_replies_do_not_go_to_a_planner_who_has_left(cast):
    third, theirs, next_one = factories.authority("803", "Third"), factories.person(), factories.person()
    factories.post(theirs, third)
    factories.post(next_one, cast.elsewhere)
    agreed(cast.elsewhere, cast.outsider, third, theirs, takes_rest=True)
    cast.outsider.posts.filter(authority=cast.elsewhere).update(ends_on=timezone.localdate())
    agreed(cast.ashworth, cast.officer, cast.elsewhere, next_one, schools=[cast.moss_bank])
    midnight(authority=cast.ashworth)
    email = Email.objects.to(theirs).latest("pk")
    assert "agree again" in email.subject
    assert email.reply_to == next_one.email


def test_a_council_that_has_groups_keeps_its_own_funding_form(cast):
    Question.objects.create(authority=cast.ashworth, text="Ashworth cost centre", kind="text", is_needed=True)
    factories.cluster("Hill cluster", area=cast.elsewhere)
    agreed(cast.ashworth, cast.officer, cast.elsewhere, cast.outsider, takes_rest=True)
    midnight()
    assert not Question.objects.of_authority(cast.elsewhere).exists()


@pytest.mark.parametrize("what", ["withdrawn", "left out", "declined"])
def test_whoever_reads_that_a_plan_fell_through_can_open_its_link(county, sign_in, what):
    plan = split(county, date(2027, 4, 1), agreed=what != "declined")
    part = plan.parts.get(authority__name="East Wood")
    post = part.authority.posts.get()
    reader = county.officer if what == "declined" else post.user

    {
        "withdrawn": lambda: actions.withdraw(plan, by=county.officer),
        "left out": lambda: actions.leave_out(part, by=county.officer),
        "declined": lambda: decline(post, by=post.user),
    }[what]()

    assert sign_in(reader).get(News.objects.filter(reader=reader).latest("pk").url, follow=True).status_code == 200


@pytest.mark.parametrize("is_left_out", [True, False])
def test_a_new_councils_officer_is_told_even_before_being_asked(cast, sign_in, tomorrow, news_to, is_left_out):
    plan = actions.plan(cast.ashworth, takes_effect_on=tomorrow, by=cast.officer)
    new = LocalAuthority(name="East", code="991")
    actions.give(plan, new, takes_rest=True, officer=("Officer, East", "officer@991.example"), by=cast.officer)
    officer, client = join(new), sign_in(cast.officer)

    if is_left_out:
        submit(client, "change_council", plan.parts.get().pk, instead="yes")
    else:
        submit(client, "withdraw_reorganisation", plan.pk)

    [line] = news_to(officer)
    assert ("took East out of the plan" if is_left_out else "withdrew the plan") in line


def test_the_only_council_cannot_be_left_out_and_its_form_stays(cast, sign_in):
    plan = agreed(cast.ashworth, cast.officer, cast.elsewhere, None, schools=[cast.moss_bank])
    shown = words(submit(sign_in(cast.officer), "change_council", plan.parts.get(is_own=False).pk, instead="yes"))
    assert "A plan needs at least one other council" in shown
    assert "List of schools" in shown


def test_what_the_council_keeps_has_no_page_to_change_it(cast, sign_in):
    plan = agreed(cast.ashworth, cast.officer, cast.elsewhere, None, schools=[cast.moss_bank])
    page = reverse("change_council", args=[plan.parts.get(is_own=True).pk])

    sent = sign_in(cast.officer).post(page, {"which": "named", "text": cast.brook_lane.urn, "step": "save"})

    assert sent.status_code == 404


def test_a_plan_that_only_waits_for_the_worker_is_still_agreed(cast, sign_in):
    plan = agreed(cast.ashworth, cast.officer, cast.elsewhere, cast.outsider, schools=[cast.moss_bank])
    Reorganisation.objects.update(takes_effect_on=timezone.localdate())
    assert "Everyone has agreed" in text(sign_in(cast.officer).get(plan.get_absolute_url()))


def test_another_day_must_be_agreed_again(cast, sign_in):
    plan = agreed(cast.ashworth, cast.officer, cast.elsewhere, cast.outsider, schools=[cast.moss_bank])
    moved = submit(sign_in(cast.officer), "move_reorganisation", plan.pk, takes_effect_on_year=2027)
    assert "Waiting for Elsewhere to agree" in text(moved)


def test_a_council_that_two_officers_leave_out_is_left_out_once(county, told):
    part = split(county, date(2027, 4, 1)).parts.get(authority__name="East Wood")
    actions.leave_out(part, by=county.officer)
    told()

    actions.leave_out(part, by=county.officer)

    assert told() == {}
    assert part.reorganisation.parts.get(is_own=False).authority.posts.not_ended().exists()


def test_a_council_whose_own_part_stays_the_same_is_not_told_otherwise(cast, emails_to):
    plan = agreed(cast.ashworth, cast.officer, cast.elsewhere, cast.outsider, schools=[cast.moss_bank])

    actions.give(plan, factories.authority("803", "Third"), schools=[cast.ferndale], by=cast.officer)

    assert "The plan has changed since, for your council or another." in emails_to(cast.outsider)[-1].text


def test_a_council_hears_that_a_school_it_agreed_to_has_gone_to_another(cast, sign_in, news_to):
    agreed(cast.ashworth, cast.officer, cast.elsewhere, cast.outsider, schools=[cast.moss_bank])
    third, asks = factories.authority("803", "Third"), factories.person()
    factories.post(asks, third)
    transfers.ask([cast.moss_bank, cast.brook_lane], to=third, by=asks)
    client = sign_in(cast.officer)

    for transfer in Transfer.objects.all():
        page = client.get(transfer.get_absolute_url())
        assert ("Your reorganisation gives it to Elsewhere" in text(page)) == (transfer.school == cast.moss_bank)
        press(client, page)

    (line,) = news_to(cast.outsider)
    assert f"{cast.moss_bank} has moved to Third, so it’s no longer in the plan" in line


def test_both_councils_read_who_pays_what_groups_award(cast, sign_in):
    plan = agreed(cast.ashworth, cast.officer, cast.elsewhere, None, schools=[cast.moss_bank, cast.brook_lane])
    pages = [(cast.officer, plan), (cast.outsider, plan.parts.get(is_own=False))]
    budget = give_money(cast).budget
    said = "Ashworth holds money that these groups award to schools: North cluster. After the move, Elsewhere pays"

    assert all(said in words(sign_in(who).get(row.get_absolute_url())) for who, row in pages)
    budget.holder = cast.moss_bank
    budget.save()
    assert not any(said in words(sign_in(who).get(row.get_absolute_url())) for who, row in pages)


def test_every_council_hears_once_that_nothing_moved(county, tomorrow, sign_in, emails_to):
    plan = split(county, tomorrow, agreed=False)
    east, west = plan.parts.of_others().order_by("pk")
    agreeing, silent = agree_for(east), join(west.authority)
    tasks.tell_of_missed_reorganisations()  # too early
    midnight()

    tasks.tell_of_missed_reorganisations()
    tasks.tell_of_missed_reorganisations()

    for officer in county.officer, agreeing, silent:
        assert sum("hasn’t taken effect" in email.subject for email in emails_to(officer)) == 1
    assert "so nothing has moved" in words(sign_in(agreeing).get(east.get_absolute_url()))


def test_nobody_is_asked_to_agree_until_there_is_another_day(county, tomorrow, emails_to, sign_in):
    plan = split(county, tomorrow, agreed=False)
    east, west = plan.parts.of_others().order_by("pk")
    officer = agree_for(east)
    midnight()
    before = len(emails_to(officer))
    assert "when you choose a new day" in words(
        sign_in(county.officer).get(reverse("move_reorganisation", args=[plan.pk]))
    )

    actions.leave_out(west, by=county.officer)
    assert len(emails_to(officer)) == before

    actions.plan(county.authority, takes_effect_on=tomorrow, by=county.officer)
    assert "Please agree" in emails_to(officer)[-1].subject
