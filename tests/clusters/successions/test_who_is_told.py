"""What people read when a school closes or becomes an academy."""

from datetime import date, timedelta

import pytest
from django.db import transaction
from django.urls import reverse

from accounts import actions as accounts
from clusters import actions as groups
from clusters import emails
from clusters.models import Group, School
from clusters.people import actions as people
from clusters.permissions.table import Job
from clusters.register.files import Report
from clusters.successions import actions, register
from outbox.models import Email
from tests import factories
from tests.closing import follows
from tests.clusters.conftest import SUMMER
from tests.pages import submit, words
from tests.present import in_days


def governors_of(cluster, cast):
    """A governor group that the officer sets up with the schools of `cluster`."""
    like = {name: getattr(cast.governors, name) for name in ("authority", "kind", "seats", "profile", "state")}
    return groups.establish(Group(name="South", matched_cluster=cluster, **like), with_schools=True, by=cast.officer)


def test_a_head_who_stays_at_an_open_school_is_not_asked_to_carry_on(cast, academy):
    follows(academy, cast.moss_bank)

    people.offer(academy, job=Job.HEAD, name=cast.member.name, email=cast.member.email, by=cast.officer)

    assert "Nothing changes until you accept." in Email.objects.get().text


def test_without_an_organiser_the_officers_hear_the_day_it_closed(cast, old, news_to):
    membership = old.memberships.get(group=cast.governors)
    membership.ends_on = SUMMER + timedelta(days=30)  # it was added from an older file

    emails.school_closed(membership, by=None)

    assert news_to(cast.officer) == [f"North governors: {old} has closed: its last day was Monday 31 August 2026"]


def test_a_governor_group_that_is_set_up_later_gets_the_academy_too(cast):
    school = factories.school(status="closing", closes_on=in_days(59))
    cluster, academy = factories.cluster(None, school), factories.school(opened_on=in_days(60))
    actions.confirm(follows(academy, school), by=cast.officer)

    group = governors_of(cluster, cast)

    periods = set(group.memberships.values_list("school", "starts_on", "ends_on"))
    assert periods == {(school.pk, in_days(0), in_days(60)), (academy.pk, in_days(60), None)}
    groups.take_out(group.memberships.get(school=school), ends_on=in_days(5), by=cast.officer)
    assert not group.memberships.filter(school=academy).exists()  # it was only to take that school's place


def test_a_governor_group_that_is_set_up_later_follows_a_merger(cast):
    schools = [factories.school(status="closing", closes_on=in_days(59)) for _ in range(2)]
    cluster, merged = factories.cluster(None, *schools), factories.school(opened_on=in_days(60))
    for school in schools:
        actions.confirm(follows(merged, school), by=cast.officer)

    group = governors_of(cluster, cast)

    ended = {(school.pk, in_days(0), in_days(60)) for school in schools}
    assert set(group.memberships.values_list("school", "starts_on", "ends_on")) == {
        *ended,
        (merged.pk, in_days(60), None),
    }


def test_someone_who_has_not_accepted_is_named_and_later_told_before_the_form(cast, academy, sign_in, client):
    pat = {"name": "Pat Lee", "email": "pat@mossbank.example", "by": cast.member}
    post = people.offer(cast.moss_bank, job=Job.DEPUTY, **pat)
    _, token = accounts.invite(purpose=post.title, about=post, **pat)
    School.objects.filter(pk=cast.moss_bank.pk).update(status="closed", closes_on=date(2026, 11, 20))

    asked = words(sign_in(cast.officer).get(follows(academy, cast.moss_bank).get_absolute_url()))
    joining = client.get(reverse("clusters:open_invitation", args=[token]), follow=True)

    assert "Pat Lee hasn’t accepted the role of deputy or assistant head yet, so doesn’t move" in asked
    assert f"{cast.moss_bank} is closed." in words(joining)
    assert 'name="password"' not in joining.content.decode()


def test_the_head_of_a_school_in_no_group_moves_across(cast, old, academy, sign_in):
    old.memberships.all().delete()
    link, client = follows(academy, old), sign_in(cast.officer)
    assert str(academy) in words(client.get(reverse("clusters:successions", args=[cast.ashworth.code])))

    done = submit(client, "clusters:succession", link.pk, people=cast.member.posts.get().pk)

    invitation = Email.objects.get(address=cast.member.email)
    assert "The memberships of" not in words(done)
    assert "Your role doesn’t move by itself, so accept to carry on." in invitation.text
    assert "you can ignore it" not in invitation.text


def test_home_and_search_say_which_school_is_the_closed_one(cast, old, sign_in):
    client = sign_in(cast.member)

    found = words(client.get(reverse("search"), {"q": "Moss Bank"}))

    assert f"{old} (closed)" in words(client.get("/"))
    assert f"{old} Closed" in found
    assert "Primary School, now closed" in found


def test_organisers_hear_that_a_school_closed_once_its_conversion_is_dismissed(cast, old, academy, news_to):
    link = follows(academy, old)
    old.memberships.update(ends_on=SUMMER + timedelta(days=1), ended_with_school=True)

    actions.dismiss(link, by=cast.officer)

    assert news_to(cast.organiser) == [f"North cluster: {old} has closed: its last day was Monday 31 August 2026"]


def test_organisers_who_heard_that_a_school_closed_do_not_hear_it_again(cast, old, academy, news_to):
    with transaction.atomic():
        register.end_memberships([old], report=Report(), by=cast.officer)
    heard = news_to(cast.organiser)

    actions.dismiss(follows(academy, old), by=cast.officer)

    assert news_to(cast.organiser) == heard != []


def test_organisers_hear_again_of_a_closure_that_was_taken_back_in_between(cast, old, news_to):
    with transaction.atomic():
        register.end_memberships([old], report=Report(), by=cast.officer)
        School.objects.filter(pk=old.pk).update(status="open", closes_on=None)
        register.follow_changes({old.pk: old}, report=Report(), by=cast.officer)
        old.save()
        register.end_memberships([old], report=Report(), by=cast.officer)

    assert ["has closed" in line for line in news_to(cast.organiser)] == [True, False, False, True]


@pytest.mark.parametrize("decide", [actions.confirm, actions.dismiss])
def test_organisers_hear_that_a_conversion_waits_unless_it_is_decided_first(cast, old, academy, news_to, decide):
    link = follows(academy, old)
    with transaction.atomic():
        for _ in range(2):
            register.end_memberships([old], report=Report(), by=cast.officer)
    assert ["governance officer has confirmed" in line for line in news_to(cast.organiser)] == [True]

    decide(link, by=cast.officer)

    assert ["governance officer has confirmed" in line for line in news_to(cast.organiser)] == [False]


def test_a_group_of_another_council_hears_that_it_must_invite_the_academy(cast, old, academy, news_to):
    group, organiser = factories.cluster("Border cluster", old, area=cast.far_away.authority), factories.person()
    factories.post(organiser, group)
    follows(academy, old)

    with transaction.atomic():
        register.end_memberships([old], report=Report(), by=cast.officer)

    assert news_to(organiser)[-1].endswith("until the group has invited that school and it has joined")


def test_confirming_leaves_the_warning_about_another_councils_group(cast, news_to):
    old, last_day = cast.moss_bank, date(2026, 12, 31)
    School.objects.filter(pk=old.pk).update(status="closed", closes_on=last_day)
    old.refresh_from_db()
    factories.cluster("Border cluster", old, area=cast.far_away.authority)
    link = follows(factories.school("Moss Bank Academy", opened_on=last_day + timedelta(days=1)), old)
    with transaction.atomic():
        register.end_memberships([old], report=Report(), by=cast.officer)

    actions.confirm(link, by=cast.officer)

    [warning] = [line for line in news_to(cast.member) if "none of this group’s emails" in line]
    assert warning.endswith("until the group has invited that school and it has joined")


def test_an_academy_that_takes_a_place_is_no_longer_invited_to_it(cast, old, academy):
    groups.put_in(cast.cluster, [academy], starts_on=date(2027, 1, 1), by=cast.organiser)
    assert academy.group_invitations.open().exists()

    actions.confirm(follows(academy, old), by=cast.officer)

    assert not academy.group_invitations.open().exists()
