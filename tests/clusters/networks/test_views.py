"""A network of the people who have one role at a cluster's schools."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters import actions as groups
from clusters.models import Group, Post, School, SchoolInvitation
from clusters.people import actions as people
from outbox.models import News
from tests import factories
from tests.pages import confirm, press, send, text, today_in


def started(cast, browser, **typed):
    return send(browser, reverse("clusters:start_network", args=[cast.cluster.slug]), **typed)


def test_sencos_of_a_cluster_meet_as_its_head_teachers_do(cast, sign_in):
    form = sign_in(cast.organiser).get(reverse("clusters:start_network", args=[cast.cluster.slug]))
    assert "Its head teacher answers, or else the governance officer" in text(form)
    page = started(cast, sign_in(cast.organiser), job="senco")
    network = Group.objects.get(kind="network")
    assert f"{network} has been set up, and you’re its organiser." in text(page)
    assert (str(network), network.managed_by) == (f"SENCO network of {cast.cluster}", cast.cluster)

    head = sign_in(cast.member)
    invitation = SchoolInvitation.objects.get(group=network, school=cast.moss_bank)
    invite = press(head, head.get(reverse("clusters:school_invitation", args=[invitation.pk])))
    checked = press(head, invite, name="Sam Okoro", email=cast.site_manager.email, **today_in("starts_on"))
    assert "SENCO" in text(checked)
    confirm(head, checked)
    post = Post.objects.get(job="senco")
    people.accept(post, by=post.user)

    assert str(network) in text(sign_in(cast.site_manager).get(reverse("book_meeting", args=[network.slug])))
    assert f"SENCO at {cast.moss_bank}" == post.title


def test_an_officer_brings_the_schools_along(cast, sign_in):
    School.objects.filter(pk=cast.brook_lane.pk).update(status=School.Status.PROPOSED_TO_OPEN)  # the register is late
    started(cast, sign_in(cast.officer), job="safeguarding", name="Keeping children safe")

    network = Group.objects.get(name="Keeping children safe")
    assert network.memberships.current().count() == 2
    news = News.objects.get(reader=cast.member)
    assert news.line == "Say who the designated safeguarding lead at your school is"
    assert news.must_act
    said = text(sign_in(cast.member).get(news.url))
    assert "No designated safeguarding lead yet" in said
    assert f"/schools/{cast.moss_bank.pk}/people/new/?job=safeguarding" in said


def test_a_head_teacher_is_not_sent_to_invite_a_chair_of_governors(cast, sign_in):
    started(cast, sign_in(cast.officer), job="chair_of_governors", name="Chairs")

    news = News.objects.get(reader=cast.member)
    assert news.line == "Tell your governance officer who the chair of governors at your school is"
    assert "Say who it is" not in text(sign_in(cast.member).get(news.url))
    assert "Say who it is" in text(sign_in(cast.officer).get(news.url))


def test_a_name_that_is_taken_is_refused(cast, sign_in):
    page = started(cast, sign_in(cast.organiser), job="teacher", name=cast.cluster.name.upper())

    assert "There’s already a group with this name." in text(page)


def test_the_name_of_a_closed_network_is_refused_with_the_reason(cast, sign_in):
    started(cast, sign_in(cast.organiser), job="teacher", name="Maths leads")
    groups.close(Group.objects.get(name="Maths leads"), reason="Nobody came", by=cast.officer)

    page = started(cast, sign_in(cast.organiser), job="teacher", name="maths leads")

    assert "“Maths leads” is a group that has closed. Choose another name, or ask a governance officer" in text(page)


@pytest.fixture
def offered(cast):
    """An invitation to run a working party of the cluster, in which the cluster's organiser has no role."""
    party = factories.working_party(cast.cluster)
    return people.offer(party, job="organiser", email="sam@example.org", name="Sam Okoro", by=cast.officer)


def test_whoever_manages_a_working_party_can_withdraw_an_invitation_to_run_it(cast, sign_in, offered):
    manager, withdraw = sign_in(cast.organiser), reverse("end_post", args=[offered.pk])
    assert withdraw in text(manager.get(offered.group.get_absolute_url()))
    assert sign_in(cast.member).get(withdraw).status_code == 404

    send(manager, withdraw)

    offered.refresh_from_db()
    assert offered.is_over


def test_a_cluster_that_another_group_manages_keeps_its_people_to_itself(cast, sign_in, offered):
    Group.objects.filter(pk=offered.group_id).update(kind="cluster", phase="primary")

    assert sign_in(cast.organiser).get(reverse("end_post", args=[offered.pk])).status_code == 404


def test_whoever_has_given_notice_organises_a_new_network_only_until_they_leave(cast, sign_in):
    job, gone = cast.organiser.posts.get(school=cast.brook_lane), timezone.localdate() + timedelta(days=30)
    people.leave(job, successors={}, ends_on=gone, by=cast.organiser)

    started(cast, sign_in(cast.organiser), job="senco")

    assert Post.objects.get(group__kind="network").ends_on == gone
