"""Asking for cover, accepting, withdrawing, cancelling, confirming the hours."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.urls import reverse
from django.utils import timezone

from clusters.models import HistoryLine, Qualification, School
from home.actions import close_group
from outbox.models import Email
from resources.cover import actions
from resources.cover.candidates import asked, candidates
from resources.models import CoverRequest
from resources.tasks import warn_of_closures, warn_of_unqualified_cover, withdraw_from_closed_schools
from tests import factories
from tests.closing import IN_MAY, LATER, converts
from tests.pages import press, text
from tests.resources.helpers import at, certify, refusal_of


def subjects(emails):
    return [email.subject.partition(":")[0] for email in emails]


# --- asking ----------------------------------------------------------------------------------------


def test_schools_with_someone_certified_are_asked(cast, request_, third, emails_to):
    (email,) = emails_to(cast.organiser)
    assert email.subject == (
        "Can your school cover at Moss Bank Primary School? "
        "Caretaker or other site staff, Thursday 14 January 2027, 8am"
    )
    assert "Someone at Brook Lane holds IOSH Managing Safely" in email.text
    assert "Payment: £15.01 an hour plus 20% VAT: about £52.54 plus £10.51 VAT" in email.text
    assert emails_to(third) == emails_to(cast.member) == emails_to(cast.outsider) == []


def test_without_a_qualification_every_other_school_is_asked(cast, need, third):
    assert asked(need(qualification="")) == [cast.brook_lane, cast.ferndale]


@pytest.mark.parametrize(("renew_by", "is_asked"), [(None, True), ("2027-01-15", True), ("2027-01-14", False)])
def test_a_qualification_counts_until_it_must_be_renewed(cast, need, third, renew_by, is_asked):
    certify(name="Caretaker of Ferndale", school=cast.ferndale, renew_by=renew_by)

    assert asked(need()) == ([cast.ferndale] if is_asked else [])


def test_people_count_where_they_work_on_the_day_and_have_accepted_their_post(cast, need, third):
    leaver, invited = factories.person(), factories.person(joined_at=None, is_active=False)
    factories.post(leaver, cast.ferndale, "site_manager", ends_on="2027-01-14")
    factories.post(invited, cast.ferndale, "site_manager")
    certify(leaver)
    certify(invited)

    assert asked(need(day=13)) == [cast.ferndale]
    assert refusal_of(actions.ask, need(day=14), by=cast.sbm) == (
        "Nobody at the other schools of North cluster holds “IOSH Managing Safely” until Thursday 14 January 2027"
    )
    assert not CoverRequest.objects.exists()


def test_a_school_that_is_alone_in_its_group_has_nobody_to_ask(cast, need):
    alone = need(group=cast.foreign_cluster, school=cast.far_away, qualification="")

    assert "There is no other school in Far cluster" in refusal_of(actions.ask, alone, by=cast.outsider)


def test_a_school_outside_the_group_does_not_ask(cast, need):
    assert "isn’t in North cluster" in refusal_of(actions.ask, need(school=cast.far_away), by=cast.outsider)


def test_a_time_that_has_gone_or_is_far_ahead_is_refused(cast, need, site_manager):
    far = {"starts_at": at(15, 8).replace(year=2029), "ends_at": at(15, 9).replace(year=2029)}

    assert "within the next 2 years" in refusal_of(actions.ask, need(**far), by=cast.sbm)
    assert "in the future" in refusal_of(actions.ask, need(starts_at=at(14, 8).replace(year=2026)), by=cast.sbm)


# --- accepting -------------------------------------------------------------------------------------


def test_accepting_tells_both_schools_and_the_person(cast, accepted, site_manager, emails_to):
    for person in (cast.member, cast.sbm, site_manager, cast.organiser):
        email = emails_to(person)[-1]
        assert email.subject.startswith("Brook Lane Primary School is covering at Moss Bank Primary School")
        assert "Site manager, Brook Lane from Brook Lane Primary School is covering" in email.text
        assert "safeguarding checks" in email.text
    assert emails_to(cast.organiser)[0].state == "withdrawn"
    lines = HistoryLine.objects.of_group(cast.cluster)
    assert not any(site_manager.name in line.text for line in lines)


def test_only_the_first_school_of_the_group_has_it(cast, accepted, third):
    def accept(cover, school, by):
        return refusal_of(actions.accept, cover, school=school, name="Caretaker", by=by)

    assert accept(accepted, cast.ferndale, third) == "Another school has already accepted. Nobody else is needed."
    opened = actions.withdraw(accepted, reason="Ill", by=cast.lender)
    assert "isn’t in North cluster" in accept(opened, cast.far_away, cast.outsider)


def test_only_someone_with_the_qualification_can_come(cast, request_):
    uncertified = factories.person()
    factories.post(uncertified, cast.brook_lane, "site_manager")

    for who in ({"person": uncertified}, {"name": "Someone"}):
        refusal = refusal_of(actions.accept, request_, school=cast.brook_lane, by=cast.lender, **who)
        assert refusal == "Choose someone at Brook Lane Primary School who holds “IOSH Managing Safely”."


def test_without_a_qualification_a_name_is_enough(cast, need):
    cover = actions.ask(need(qualification=""), by=cast.sbm)

    assert refusal_of(actions.accept, cover, school=cast.brook_lane, by=cast.lender) == "Say who will come."
    assert "its own request" in refusal_of(actions.accept, cover, school=cast.moss_bank, name="Me", by=cast.sbm)
    assert actions.accept(cover, school=cast.brook_lane, name="Caretaker", by=cast.lender).who == "Caretaker"


def test_nobody_can_be_at_two_places_at_a_time(cast, accepted, need, third, site_manager):
    overlapping = actions.ask(need(school=cast.ferndale, start=11, end=12), by=third)
    following = actions.ask(need(school=cast.ferndale, start=11.5, end=12), by=third)
    free = [actions.ask(need(school=cast.ferndale, qualification=""), by=third) for _ in range(2)]
    busy = "This person is covering at another school at that time. Choose someone else."
    brook_lane = {"school": cast.brook_lane, "by": cast.lender}

    assert refusal_of(actions.accept, overlapping, person=site_manager, **brook_lane) == busy
    actions.accept(following, person=site_manager, **brook_lane)
    actions.accept(free[0], name="Relief caretaker", **brook_lane)
    assert refusal_of(actions.accept, free[1], name="relief CARETAKER", **brook_lane) == busy
    actions.cancel(following, reason="The hall stays shut", by=third)
    actions.cancel(accepted, reason="The hall stays shut", by=cast.sbm)
    assert actions.accept(overlapping, person=site_manager, **brook_lane).person == site_manager


# --- withdrawing, cancelling -----------------------------------------------------------------------


def test_when_nobody_can_come_after_all_the_other_schools_are_asked_again(cast, accepted, third, emails_to):
    certify(name="Caretaker of Ferndale", school=cast.ferndale)

    opened = actions.withdraw(accepted, reason="Ill", by=cast.lender)

    email, (again,) = emails_to(cast.sbm)[-1], emails_to(third)
    assert email.subject.startswith("Brook Lane Primary School can’t cover at Moss Bank Primary School after all")
    assert "Ill" in email.text
    assert "can’t send anyone after all." in again.text
    assert "Ill" not in again.text
    assert not HistoryLine.objects.filter(text__contains="Ill").exists()
    assert actions.accept(opened, school=cast.ferndale, name="Caretaker of Ferndale", by=third).lender == cast.ferndale


def test_once_it_has_begun_it_is_neither_withdrawn_nor_cancelled(cast, accepted, now):
    now.move_to(accepted.starts_at)

    assert "has begun" in refusal_of(actions.withdraw, accepted, reason="Ill", by=cast.lender)
    assert "has begun" in refusal_of(actions.cancel, accepted, reason="Dry", by=cast.sbm)


def test_cancelling_tells_those_who_were_asked(cast, request_, third, emails_to):
    actions.cancel(request_, reason="The boiler is mended", by=cast.sbm)

    assert "The boiler is mended" in emails_to(cast.organiser)[-1].text
    assert emails_to(third) == []
    late = refusal_of(actions.accept, request_, school=cast.brook_lane, name="Anyone", by=cast.lender)
    assert late == "This request was cancelled on Monday 23 November 2026: The boiler is mended"


@pytest.mark.parametrize(
    ("fields", "constraint"),
    [
        ({"lender": None}, "cover_accepted_with_one_person"),
        ({"reason": "No"}, "cover_says_why_cancelled"),
        ({"used_quantity": 4}, "coverrequest_use_is_stated_for_a_school"),
        ({"rate_unit": "mile"}, "cover_is_paid_by_the_hour"),
        ({"ends_at": at(14, 8)}, "cover_ends_after_it_starts"),
    ],
)
def test_the_database_keeps_a_request_whole(accepted, fields, constraint):
    with pytest.raises(IntegrityError, match=constraint), transaction.atomic():
        CoverRequest.objects.filter(pk=accepted.pk).update(**fields)


def test_cover_that_a_closed_school_promised_is_open_again(cast, need, now, emails_to):
    asked = actions.ask(need(qualification="", **IN_MAY), by=cast.sbm)
    actions.accept(asked, school=cast.brook_lane, name="Sam Reed", by=cast.lender)
    converts(cast.brook_lane, by=cast.officer)
    now.move_to(LATER)

    withdraw_from_closed_schools()

    assert list(CoverRequest.objects.open()) == [asked]
    assert "Brook Lane Primary School has closed" in emails_to(cast.sbm)[-1].text


@pytest.mark.parametrize(
    ("last_day", "today", "advice"),
    [(13, 11, "we’ll ask the other schools"), (15, 18, "need to find someone else"), (21, 11, None), (8, 11, None)],
)
def test_both_schools_are_warned_once_if_the_lender_closes_before_the_cover_ends(
    cast, need, now, emails_to, last_day, today, advice
):
    asked = actions.ask(need(qualification="", ends_at=at(21, 12)), by=cast.sbm)
    actions.accept(asked, school=cast.brook_lane, name="Sam Reed", by=cast.lender)
    School.objects.filter(pk=cast.brook_lane.pk).update(status="closed", closes_on=at(last_day, 12).date())
    now.move_to(at(today, 9))

    for _ in range(2):
        warn_of_closures()
        withdraw_from_closed_schools()

    for person in (cast.sbm, cast.lender):
        warnings = [email.text for email in emails_to(person) if email.subject.startswith("Check who is covering")]
        assert len(warnings) == bool(advice)
        assert all(advice in each for each in warnings)


def test_the_lender_hears_once_that_the_school_closes_and_withdraws_without_asking_others(
    cast, third, need, told, emails_to, sign_in
):
    cover = actions.ask(need(qualification="", **IN_MAY), by=cast.sbm)
    actions.accept(cover, school=cast.brook_lane, name="Sam Reed", by=cast.lender)
    converts(cast.moss_bank, by=cast.officer)
    told()

    for _ in range(2):
        warn_of_closures()

    (subject,) = told()[cast.lender.email]
    assert subject.startswith("Check whether Moss Bank Primary School still needs cover")

    client, nobody = sign_in(cast.lender), "Moss Bank Primary School has closed, so no other school is asked"
    page = client.get(reverse("resources:withdraw_cover", args=[cover.pk]))
    press(client, page, reason="It has closed")

    assert third.email not in told()
    assert nobody in text(page)
    assert nobody in emails_to(cast.organiser)[-1].text
    assert CoverRequest.objects.get().cancelled_at


def test_nobody_covers_at_a_school_that_has_closed(cast, need):
    asked = actions.ask(need(qualification="", **IN_MAY), by=cast.sbm)
    converts(cast.moss_bank, by=cast.officer)

    assert not CoverRequest.objects.open().exists()
    with pytest.raises(ValidationError, match="has closed"):
        actions.accept(asked, school=cast.brook_lane, name="Sam Reed", by=cast.lender)


def test_a_head_who_has_left_is_not_told_that_someone_was_found(cast, third, need, told):
    asked = actions.ask(need(qualification=""), by=cast.sbm)
    Email.objects.update(state="sent", sent_at=timezone.now())
    assert third.email in told()
    third.posts.update(ends_on=timezone.localdate())

    actions.accept(asked, school=cast.brook_lane, name="Jo", by=cast.lender)

    assert third.email not in told()


def test_a_second_worker_leaves_cover_that_another_school_has_accepted(cast, third, need, now):
    asked = actions.ask(need(qualification="", **IN_MAY), by=cast.sbm)
    seen = actions.accept(asked, school=cast.brook_lane, name="Sam Reed", by=cast.lender)
    converts(cast.brook_lane, by=cast.officer)
    now.move_to(LATER)
    withdraw_from_closed_schools()
    actions.accept(asked, school=cast.ferndale, name="Jo", by=third)

    actions.withdraw_with_school(seen)

    assert CoverRequest.objects.get().lender == cast.ferndale


def test_nobody_is_asked_again_where_both_schools_have_closed(cast, third, need, now, told):
    asked = actions.ask(need(qualification="", **IN_MAY), by=cast.sbm)
    actions.accept(asked, school=cast.brook_lane, name="Sam Reed", by=cast.lender)
    for school in (cast.brook_lane, cast.moss_bank):
        converts(school, by=cast.officer)
    now.move_to(LATER)
    told()

    withdraw_from_closed_schools()

    assert not told()


def test_a_request_that_nobody_accepted_is_cancelled_when_its_group_closes(cast, need, site_manager, emails_to):
    cover = actions.ask(need(), by=cast.sbm)

    close_group(cast.cluster, reason="It merges", by=cast.officer)

    assert "North cluster has closed" in CoverRequest.objects.get(pk=cover.pk).why_closed
    assert "Please find cover another way" in emails_to(cast.sbm)[-1].text


def test_requests_and_meetings_stay_when_another_group_closes(cast, need, site_manager):
    actions.ask(need(), by=cast.sbm)
    factories.meeting(cast.cluster, cast.organiser, cast.moss_bank)

    close_group(cast.foreign_cluster, reason="It merges", by=cast.outsider)

    assert not CoverRequest.objects.get().cancelled_at
    assert not cast.cluster.meetings.get().cancelled_at


def test_nobody_is_asked_again_in_a_group_that_has_closed(cast, need, site_manager, third, emails_to):
    cover = actions.accept(
        actions.ask(need(), by=cast.sbm), school=cast.brook_lane, person=site_manager, by=cast.lender
    )
    certify(cast.third, renew_by="2027-07-01")
    close_group(cast.cluster, reason="It merges", by=cast.officer)

    assert actions.withdraw(cover, reason="He is ill", by=cast.lender).cancelled_at

    assert "no other school is asked" in emails_to(cast.sbm)[-1].text
    assert not emails_to(cast.third)


@pytest.mark.parametrize("has_account", [True, False])
def test_both_schools_hear_once_that_whoever_comes_has_lost_the_qualification(
    cast, request_, site_manager, third, told, sign_in, has_account
):
    by_name = certify(name="Sam Roe", school=cast.brook_lane)
    certify(name="Sam Roe", school=cast.ferndale)
    who = {"person": site_manager} if has_account else {"name": "Sam Roe"}
    page = actions.accept(request_, school=cast.brook_lane, **who, by=cast.lender).get_absolute_url()
    told()
    warn_of_unqualified_cover()
    assert told() == {}
    assert "no longer shows" not in text(sign_in(cast.sbm).get(page))

    (Qualification.objects.get(user=site_manager) if has_account else by_name).delete()
    warn_of_unqualified_cover()
    warn_of_unqualified_cover()

    leaders = [cast.member, cast.sbm, cast.organiser, cast.lender]
    assert {address: len(said) for address, said in told().items()} == {each.email: 1 for each in leaders}
    assert "no longer shows" in text(sign_in(cast.sbm).get(page))
    assert "no longer shows" not in text(sign_in(third).get(page))


def test_someone_still_hears_that_they_need_not_come_if_the_next_school_withdraws_too(
    cast, need, site_manager, emails_to
):
    cover = actions.ask(need(qualification=""), by=cast.sbm)
    actions.accept(cover, school=cast.brook_lane, person=site_manager, by=cast.lender)
    actions.withdraw(cover, reason="Ill", by=cast.lender)
    actions.accept(cover, school=cast.ferndale, name="Sam Roe", by=cast.third)

    actions.withdraw(cover, reason="Ill too", by=cast.third)

    last = emails_to(site_manager)[-1]
    assert ("no longer needed" in last.text, last.state) == (True, Email.State.QUEUED)


def test_other_schools_still_hear_that_nobody_is_needed_if_accepted_cover_is_cancelled(cast, need, third, emails_to):
    cover = actions.ask(need(qualification=""), by=cast.sbm)
    Email.objects.update(state=Email.State.SENT, sent_at=timezone.now())
    actions.accept(cover, school=cast.brook_lane, name="Sam Roe", by=cast.lender)

    actions.cancel(cover, reason="Ours is back", by=cast.sbm)

    last = emails_to(third)[-1]
    assert ("Nobody else is needed" in last.text, last.state) == (True, Email.State.QUEUED)


@pytest.mark.parametrize("then", [None, actions.withdraw, actions.cancel])
def test_emails_in_a_closed_group_link_to_the_request_only_for_those_who_can_open_it(
    cast, request_, site_manager, emails_to, sign_in, then
):
    lender, page = cast.lender, request_.get_absolute_url()
    if then:
        actions.accept(request_, school=cast.brook_lane, person=site_manager, by=lender)

    close_group(cast.cluster, reason="It merges", by=cast.officer)
    if then:
        then(request_, reason="Plans have changed", by=cast.sbm if then == actions.cancel else cast.organiser)

    assert (page in emails_to(lender)[-1].text) == (sign_in(lender).get(page).status_code == 200)


@pytest.fixture
def week_of_cover(cast, need):
    """A request for 11 to 15 January, and the one person at Brook Lane who is qualified for it."""
    person = factories.person()
    factories.post(person, cast.brook_lane, "site_manager")
    certify(person, renew_by="2027-07-01")
    cover = need(day=11)
    cover.ends_at += timedelta(days=4)
    return actions.ask(cover, by=cast.sbm), person


@pytest.mark.parametrize(("starts_on", "is_there"), [("2027-01-11", True), ("2027-01-12", False)])
def test_only_who_works_at_the_school_from_the_first_day_can_cover(cast, week_of_cover, starts_on, is_there):
    cover, person = week_of_cover
    person.posts.update(starts_on=starts_on)

    assert bool(candidates(cover, [cast.brook_lane])) == is_there
    assert CoverRequest.objects.coverable_by([cast.brook_lane.pk], groups=[cast.cluster.pk]).exists() == is_there


def test_whoever_gets_another_job_at_their_school_meanwhile_can_cover(cast, week_of_cover):
    cover, person = week_of_cover
    person.posts.update(ends_on="2027-01-13")
    factories.post(person, cast.brook_lane, "sbm")
    person.posts.filter(job="sbm").update(starts_on="2027-01-13")

    assert [each.user for each in candidates(cover, [cast.brook_lane])] == [person]
    assert CoverRequest.objects.coverable_by([cast.brook_lane.pk], groups=[cast.cluster.pk]).exists()


def test_a_school_is_not_left_waiting_where_no_other_can_be_asked(cast, third, accepted, emails_to):
    actions.withdraw(accepted, reason="He is ill", by=cast.lender)

    assert emails_to(third) == []
    assert "needs to find cover another way" in emails_to(cast.sbm)[-1].text
