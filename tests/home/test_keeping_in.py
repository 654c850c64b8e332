"""A member that was to leave its group stays after all."""

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from clusters import actions
from clusters.home import waiting_for
from clusters.models import School, SchoolInvitation
from clusters.successions import actions as successions
from common.todo import AT_MOST
from outbox.rendering import text_of
from tests import factories
from tests.closing import follows
from tests.pages import follow, press, queries, words
from tests.present import in_days, now

__all__ = ["now"]


def leaving(group, school, *, by):
    membership = group.memberships.get(school=school)
    actions.leave(membership, ends_on=in_days(30), by=by)
    return membership


def test_an_officer_keeps_a_school_that_they_removed_by_mistake(cast, sign_in, news_to):
    membership, client = leaving(cast.cluster, cast.moss_bank, by=cast.officer), sign_in(cast.officer)
    form = follow(client, client.get(cast.cluster.get_absolute_url()), "Keep it after all")
    assert queries(client, reverse("keep_in", args=[membership.pk])) <= 12

    for _ in range(2):
        kept = press(client, form)
        assert f"{cast.moss_bank} is staying in {cast.cluster}" in words(kept)

    assert cast.cluster.memberships.get(school=cast.moss_bank).ends_on is None
    assert "Keep it after all" not in words(kept)
    assert news_to(cast.member) == [f"{cast.cluster}: {cast.moss_bank} is staying in the group after all"]
    assert news_to(cast.organiser) == news_to(cast.member)


def test_an_organiser_cannot_keep_a_school_against_its_will(cast, sign_in, emails_to):
    membership, client = leaving(cast.partnership, cast.moss_bank, by=cast.member), sign_in(cast.lead)
    form = follow(client, client.get(cast.partnership.members_url), "Keep it after all")

    assert "has been invited to stay" in words(press(client, form))

    assert cast.partnership.memberships.get(school=cast.moss_bank).ends_on == in_days(30)
    assert "has already been invited to stay" in words(client.get(reverse("keep_in", args=[membership.pk])))
    assert emails_to(cast.member)[-1].subject == f"Will {cast.moss_bank} stay in {cast.partnership}?"
    head = sign_in(cast.member)
    assert "is staying in" in words(press(head, head.get(SchoolInvitation.objects.get().get_absolute_url())))
    assert cast.partnership.memberships.get(school=cast.moss_bank).ends_on is None


def test_the_page_warns_if_the_school_was_moving_to_another_cluster(cast, sign_in):
    membership, south = (
        leaving(cast.cluster, cast.moss_bank, by=cast.officer),
        factories.cluster("South", cast.ferndale),
    )
    actions.put_in(south, [cast.moss_bank], starts_on=in_days(30), by=cast.officer)

    assert "It will be in South too" in words(sign_in(cast.officer).get(reverse("keep_in", args=[membership.pk])))


def test_one_that_has_left_or_closes_cannot_be_kept(cast, now):
    membership = leaving(cast.cluster, cast.moss_bank, by=cast.officer)
    cast.cluster.memberships.filter(pk=membership.pk).update(ended_with_school=True)
    with pytest.raises(ValidationError, match="because it closes"):
        actions.keep_in(membership, by=cast.officer)

    now.move_to(in_days(31))

    with pytest.raises(ValidationError, match="has already left"):
        actions.keep_in(membership, by=cast.officer)


def test_an_earlier_end_withdraws_the_invitation_to_stay(cast):
    membership = leaving(cast.partnership, cast.moss_bank, by=cast.member)
    actions.keep_in(membership, by=cast.lead)

    actions.take_out(membership, ends_on=in_days(10), by=cast.lead)

    assert not SchoolInvitation.objects.open().exists()


def test_the_page_warns_that_an_academy_no_longer_takes_its_place(cast, sign_in):
    membership = leaving(cast.cluster, cast.moss_bank, by=cast.officer)
    School.objects.filter(pk=cast.moss_bank.pk).update(closes_on=in_days(59))
    link = follows(factories.school("Moss Academy", opened_on=in_days(60)), School.objects.get(pk=cast.moss_bank.pk))
    successions.confirm(link, people=[], by=cast.officer)

    said = words(sign_in(cast.officer).get(reverse("keep_in", args=[membership.pk])))

    assert f"Moss Academy follows {cast.moss_bank}. It won’t join unless you add it" in said


def test_an_invitation_to_stay_asks_for_an_answer_before_the_school_leaves(cast, sign_in, emails_to, news_to):
    invitation, head = invited_to_stay(cast, cast.moss_bank), sign_in(cast.member)

    form = head.get(invitation.get_absolute_url())

    assert "Please answer by Wednesday 25 November" in text_of(emails_to(cast.member)[-1].body)
    assert "You can answer until Wednesday 25 November" in words(form)
    (to_do,) = [each for each in waiting_for(cast.member) if each.text == f"Stay in {cast.partnership}?"]
    assert to_do.due == in_days(2)
    press(head, form)
    assert news_to(cast.lead) == [f"{cast.partnership}: {cast.moss_bank} is staying in the group after all"]


def test_nobody_reads_that_it_stays_once_it_leaves_on_another_day(cast, news_to):
    membership = leaving(cast.cluster, cast.moss_bank, by=cast.officer)
    actions.keep_in(membership, by=cast.officer)

    actions.leave(membership, ends_on=in_days(60), by=cast.officer)

    assert "is staying" not in str(news_to(cast.organiser))


def invited_to_stay(cast, school):
    membership = cast.partnership.memberships.get(school=school)
    actions.take_out(membership, ends_on=in_days(3), by=cast.lead)
    actions.keep_in(membership, by=cast.lead)
    return SchoolInvitation.objects.get(school=school)


def test_the_organiser_reads_the_same_last_day_as_the_school(cast, sign_in):
    invited_to_stay(cast, cast.moss_bank)

    page = sign_in(cast.lead).get(reverse("clusters:invited_schools", args=[cast.partnership.slug]))

    assert "It can accept until Wednesday 25 November" in words(page)


def test_an_officer_who_answers_for_the_school_reads_that_it_would_leave(cast, news_to):
    school = factories.school("Hill Top", authority=cast.ashworth)
    factories.membership(cast.partnership, school)

    invited_to_stay(cast, school)

    assert any("leaves the group unless you accept" in line for line in news_to(cast.officer))


def test_many_invitations_to_join_do_not_hide_one_to_stay(cast):
    schools = [factories.school(f"School {number}", authority=cast.ashworth) for number in range(AT_MOST)]
    actions.put_in(cast.partnership, schools, starts_on=in_days(0), by=cast.lead)

    invited_to_stay(cast, cast.moss_bank)

    assert f"Stay in {cast.partnership}?" in [each.text for each in waiting_for(cast.officer)]


def test_an_invitation_to_stay_that_was_accepted_does_not_ask_the_school_to_join(cast, sign_in):
    invitation = invited_to_stay(cast, cast.moss_bank)
    actions.accept(invitation, by=cast.member)

    page = words(sign_in(cast.member).get(invitation.get_absolute_url()))

    assert "accepted this invitation" in page
    assert f"join {cast.partnership}?" not in page
