"""How a partner comes into a group, and who may say who leads it."""

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from clusters import actions as groups
from clusters.home import waiting_for
from clusters.models import Membership, Post, School, SchoolInvitation
from clusters.partners import actions
from clusters.people import actions as posts
from outbox.models import Email
from tests import factories

LEADER = ("Maya Patel", "maya@college.example")


@pytest.fixture
def add(cast):
    """Add a new college to the partnership, or the `partner`, from today."""

    def added(partner=None, *, group=None, by=None, **said):
        college = partner or School(name="South College", kind="college", authority=cast.ashworth)
        return actions.add(
            group or cast.partnership, college, starts_on=timezone.localdate(), by=by or cast.lead, **said
        )

    return added


def test_a_partner_without_people_is_a_member_by_name_once(cast, add):
    (college,) = add().new
    with pytest.raises(ValidationError, match="South College is already in Learning partnership, or has been invited"):
        add(college)

    assert cast.partnership.memberships.get(school=college).accepted_at is None


def test_a_partner_joins_once_its_own_leader_accepts(cast, add, told):
    (college,) = add(leader=LEADER).invited
    post, invitation = Post.objects.get(school=college), SchoolInvitation.objects.get()

    assert told() == {
        "maya@college.example": ["Invitation: principal at South College"],
        cast.officer.email: ["Lead, Learning partnership invited Maya Patel to be principal at South College"],
    }
    for answer in groups.accept, groups.decline:
        with pytest.raises(ValidationError, match="Only its own leader can answer"):
            answer(invitation, by=cast.officer)
    assert not waiting_for(cast.officer)

    type(post.user).objects.filter(pk=post.user_id).update(joined_at=timezone.now(), is_active=True)
    leader = posts.accept(post, by=post.user).user
    assert [todo.detail for todo in waiting_for(leader)] == ["South College is invited"]
    assert groups.accept(invitation, by=leader).accepted_at


def test_a_former_organiser_appoints_no_leader_of_a_partner(cast, add):
    (college,) = add(leader=("A Friend", cast.sbm.email)).invited
    cast.lead.posts.update(ends_on=timezone.localdate())

    with pytest.raises(ValidationError, match="can no longer give this role"):
        posts.accept(college.posts.get(), by=cast.sbm)


def test_whoever_withdraws_a_partners_invitation_no_longer_appoints_its_leader(cast, add):
    (college,) = add(leader=("A Friend", cast.sbm.email)).invited
    groups.withdraw(SchoolInvitation.objects.get(), by=cast.lead)

    with pytest.raises(ValidationError, match="can no longer give this role"):
        posts.accept(college.posts.get(), by=cast.sbm)


def test_a_former_officer_who_organises_one_of_its_groups_appoints_no_leader_of_a_partner(cast):
    office = factories.post(cast.lead, cast.ashworth)
    offered = actions.invite_leader(cast.college, cast.partnership, "A Friend", cast.sbm.email, by=cast.lead)

    posts.end(office, by=cast.officer)

    with pytest.raises(ValidationError, match="can no longer give this role"):
        posts.accept(offered, by=cast.sbm)


def test_only_its_leader_puts_a_partner_in_a_group_at_once(cast, add):
    cast.principal.posts.get().school.memberships.all().delete()

    assert add(cast.college, group=cast.cluster, by=cast.officer).invited == [cast.college]
    assert not Membership.objects.filter(school=cast.college).exists()
    with pytest.raises(ValidationError, match="has been invited"):
        add(cast.college, group=cast.cluster, by=cast.finance_manager)
    assert add(cast.college, group=cast.cluster, by=cast.principal).new == [cast.college]


def test_only_an_officer_names_another_leader_for_a_partner_that_has_one(cast, add):
    college = cast.stranger.posts.get().school

    with pytest.raises(ValidationError, match="West College already uses the portal"):
        add(college, leader=LEADER)

    assert add(college, leader=LEADER, by=cast.officer).invited == [college]
    assert college.posts.offered().get().user.email == "maya@college.example"


def test_a_mistyped_address_is_put_right_by_inviting_again(cast, add):
    (college,) = add(leader=("Maya Patel", "mya@college.example")).invited

    add(college, leader=LEADER)

    assert [post.user.email for post in college.posts.offered()] == ["maya@college.example"]
    assert SchoolInvitation.objects.open().count() == 1


def test_nobody_lets_a_friend_speak_for_a_partner_that_others_know(cast, add):
    """The college is in the cluster too. The one of the partnership alone has someone whom an officer invited."""
    (alone,) = add().new
    posts.offer(alone, job="head", name="Maya Patel", email="maya@college.example", by=cast.officer)

    for college in (cast.college, alone):
        with pytest.raises(ValidationError, match="Ask a governance officer at Ashworth"):
            actions.invite_leader(college, cast.partnership, "A friend", "friend@home.example", by=cast.lead)
        with pytest.raises(ValidationError, match="Ask a governance officer at Ashworth"):
            add(college, leader=LEADER)

    assert actions.invite_leader(cast.college, cast.partnership, *LEADER, by=cast.officer).job == "head"


def test_nobody_leads_a_partner_by_their_own_word(cast, add):
    with pytest.raises(ValidationError, match="You can’t appoint yourself"):
        add(leader=(cast.lead.name, cast.lead.email))

    assert not School.objects.partners().exists()


def test_a_closed_group_takes_no_partner(cast, add):
    cast.partnership.closed_at = timezone.now()
    cast.partnership.save()

    with pytest.raises(ValidationError, match="Learning partnership was closed"):
        add(factories.partner())


def test_nobody_lets_a_friend_speak_for_a_partner_that_was_in_another_group(cast, add):
    """What it paid and is owed there stands in its statement."""
    (college,) = add().new
    factories.membership(cast.cluster, college, ends_on=timezone.localdate())

    with pytest.raises(ValidationError, match="Ask a governance officer at Ashworth"):
        actions.invite_leader(college, cast.partnership, "A friend", "friend@home.example", by=cast.lead)


def test_a_partner_whose_leader_has_left_waits_for_the_next(cast, add):
    college = factories.partner("South College")
    factories.post(factories.person(), college, "sbm")

    assert add(college).invited == [college]


def test_the_email_to_a_partners_leader_says_which_group_it_is_for(cast, add):
    add(leader=LEADER)

    said = " ".join(Email.objects.get(address="maya@college.example").text.split())

    assert f"so that South College can take part in {cast.partnership}" in said
