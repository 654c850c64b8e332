"""The pages that invite people to posts, invite again, hand over and end posts."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import Post
from clusters.people import actions
from clusters.permissions.table import Job
from outbox.models import Email
from tests import factories
from tests.clusters.people.conftest import NEW
from tests.pages import confirm, day_in, pages_in, press, queries, send, text, today_in

at = pages_in("clusters")


def filled(**fields):
    """What people type to invite someone."""
    return {"job": Job.DEPUTY, "name": "Jo Smith", "email": NEW, **today_in("starts_on"), **fields}


@pytest.fixture
def at_school(cast):
    return at("invite_to_school", cast.moss_bank)


@pytest.fixture
def in_group(cast):
    return reverse("clusters:invite_to_group", kwargs={"slug": cast.cluster.slug})


# --- inviting --------------------------------------------------------------------------------------


def test_whoever_runs_a_partnership_invites_people_to_its_working_parties(cast, sign_in):
    partnership = factories.partnership("Learning partnership", cast.moss_bank, cast.brook_lane)
    factories.post(cast.organiser, partnership, Job.ORGANISER)
    party = factories.working_party(partnership)
    invite = reverse("clusters:invite_to_group", kwargs={"slug": party.slug})

    assert invite in text(sign_in(cast.organiser).get(party.get_absolute_url()))
    invited = send(sign_in(cast.organiser), invite, **filled(job=Job.CHAIR))
    confirm(sign_in(cast.organiser), invited)

    assert party.posts.get().user.email == NEW
    assert sign_in(cast.member).get(invite).status_code == 404


def test_an_invitation_is_checked_and_then_sent(cast, sign_in, at_school):
    browser = sign_in(cast.member)

    checked = send(browser, at_school, **filled())
    assert "Check the invitation" in text(checked)
    assert NEW in text(checked)
    assert not Email.objects.exists()
    sent = confirm(browser, checked)

    assert sent.request["PATH_INFO"] == cast.moss_bank.get_absolute_url()
    assert "The invitation is on its way." in text(sent)
    assert Email.objects.get().sender == cast.member
    assert Post.objects.get(job=Job.DEPUTY).user.email == NEW


def test_a_type_of_governor_beside_another_role_is_not_dropped(cast, sign_in, at_school):
    browser = sign_in(cast.member)

    assert "Only governors have a type" in text(send(browser, at_school, **filled(job=Job.TEACHER, category="staff")))
    assert "Check the invitation" in text(send(browser, at_school, **filled(job=Job.GOVERNOR, category="staff")))


def test_the_page_does_not_tell_whose_an_address_is(cast, sign_in, at_school):
    browser = sign_in(cast.member)

    checked = send(browser, at_school, **filled(email=cast.outsider.email))

    assert "Jo Smith" in text(checked)
    assert cast.outsider.name not in text(checked)


@pytest.mark.parametrize("by_officer", [False, True])
def test_an_officer_is_asked_to_remove_a_chair_of_governors_who_hands_over(
    cast, sign_in, at_school, news_to, by_officer
):
    chair = factories.post(factories.person(), cast.moss_bank, Job.CHAIR_OF_GOVERNORS).user
    client = sign_in(factories.post(factories.person(), cast.ashworth, Job.OFFICER).user if by_officer else chair)

    checked = send(client, at_school, **filled(job=Job.CHAIR_OF_GOVERNORS, email=cast.governor.email))
    confirm(client, checked)
    actions.accept(Post.objects.offered().get(job=Job.CHAIR_OF_GOVERNORS), by=cast.governor)

    assert ("until you remove them" if by_officer else "until they’re removed") in text(checked)
    assert any(f"but {chair} has this role too" in line for line in news_to(cast.officer)) is not by_officer


def test_the_head_teacher_is_asked_to_remove_a_clerk_who_is_replaced(cast, invite, news_to):
    jobs = (Job.CHAIR_OF_GOVERNORS, Job.GOVERNORS_CLERK)
    chair, clerk = (factories.post(factories.person(), cast.moss_bank, job).user for job in jobs)

    actions.accept(invite(job=Job.GOVERNORS_CLERK, email=cast.governor.email, by=chair), by=cast.governor)

    line = f"but {clerk} has this role too"
    assert [any(line in each for each in news_to(person)) for person in (cast.member, cast.officer)] == [True, False]


def test_who_has_the_role_already_is_pointed_out(cast, sign_in, at_school):
    checked = send(sign_in(cast.officer), at_school, **filled(job=Job.HEAD))

    assert "Head teacher, Moss Bank will have this role too, until you remove them" in text(checked)


def test_a_head_teacher_is_invited_by_an_officer_only(cast, sign_in, at_school):
    head, officer = sign_in(cast.member), sign_in(cast.officer)

    assert [f'value="{Job.HEAD}"' in text(browser.get(at_school)) for browser in (head, officer)] == [False, True]
    assert head.post(at_school, filled(job=Job.HEAD, step="save")).status_code == 403
    assert officer.post(at_school, filled(job=Job.HEAD, step="save")).status_code == 302


@pytest.mark.parametrize(
    ("typed", "error"),
    [
        ({"job": ""}, "Choose a role"),
        ({"email": "deputy"}, "Enter an email address like name@example.sch.uk"),
        ({"starts_on_year": "2206"}, "Check the year"),
        ({"email": "sbm@mossbank.example", "job": Job.SBM}, "This person already has this role on those dates."),
    ],
)
def test_a_mistake_gets_a_sentence_and_nothing_is_lost(cast, sign_in, at_school, typed, error):
    response = sign_in(cast.member).post(at_school, filled(**typed, step="save"))

    assert error in text(response)
    assert "Jo Smith" in text(response)
    assert not Email.objects.exists()


def test_in_a_group_someone_near_it_is_chosen_by_what_they_do(cast, sign_in, in_group):
    browser = sign_in(cast.organiser)
    _, (in_the_group, heads), (_, others) = browser.get(in_group).context["form"].fields["user"].choices
    assert in_the_group == "In the group"
    assert [label for _, label in heads] == [
        "Head teacher, Brook Lane (head teacher, Brook Lane Primary School)",
        "Head teacher, Moss Bank (head teacher, Moss Bank Primary School)",
    ]
    assert [label for _, label in others] == [
        "Business manager, Moss Bank (school business manager, Moss Bank Primary School)",
        "Governor, Moss Bank (governor, Moss Bank Primary School)",
    ]

    confirm(browser, send(browser, in_group, **filled(job=Job.CLERK, user=cast.member.pk, name="", email="")))

    assert Email.objects.get().address == cast.member.email


@pytest.mark.parametrize(
    ("typed", "error"),
    [
        ({}, "Choose a person, or enter the name and email address of someone else"),
        ({"name": "A clerk"}, "Choose a person, or enter the name and email address of someone else"),
        ({"user": "outsider"}, "Choose one of the options listed"),
    ],
)
def test_in_a_group_someone_must_be_named(cast, sign_in, in_group, typed, error):
    if "user" in typed:
        typed["user"] = cast.outsider.pk

    response = send(sign_in(cast.officer), in_group, **filled(job=Job.CLERK, **{"name": "", "email": "", **typed}))

    assert error in text(response)


def test_the_representatives_of_a_school_are_invited_together(cast, sign_in):
    browser = sign_in(cast.officer)
    page = at("invite_representatives", cast.governors.memberships.get(school=cast.brook_lane))
    typed = today_in("starts_on")
    typed |= {"governor_name": "Jo Smith", "governor_email": NEW}
    typed |= {"governor_last_on_day": "31", "governor_last_on_month": "8", "governor_last_on_year": "2030"}
    typed |= {"governor_category": "parent"}

    half = send(browser, page, **typed, governors_clerk_name="A clerk")
    assert "Enter both the name and the email address" in text(half)
    checked = send(browser, page, **typed, governors_clerk_name="A clerk", governors_clerk_email="clerk@b.example")
    confirm(browser, checked)

    held = Post.objects.offered().filter(school=cast.brook_lane).order_by("job")
    assert [(post.job, post.user.email, f"{post.last_day}", post.category) for post in held] == [
        ("governor", NEW, "2030-08-31", "parent"),
        ("governors_clerk", "clerk@b.example", "None", ""),
    ]


def test_an_officer_invites_no_representatives_of_another_councils_school(cast, sign_in):
    membership = factories.membership(cast.governors, cast.far_away)

    assert sign_in(cast.officer).get(at("invite_representatives", membership)).status_code == 403


# --- inviting again, handing over, ending ------------------------------------------------------------


def test_an_invitation_is_sent_again_once(cast, sign_in, post):
    browser = sign_in(cast.officer)
    Post.objects.update(offered_at=timezone.now() - timedelta(minutes=5))
    assert NEW in text(browser.get(at("invite_again", post)))
    assert Email.objects.count() == 1

    pages = [text(send(browser, at("invite_again", post))) for _ in range(2)]

    assert "The invitation is on its way." in pages[0]
    assert "less than a minute ago" in pages[1]
    assert [email.state for email in Email.objects.order_by("pk")] == ["withdrawn", "queued"]


def test_a_post_is_handed_over_and_withdrawn_on_one_page(cast, sign_in, organising):
    browser, page = sign_in(cast.organiser), at("hand_over", organising)

    assert "open invitations to run the group or lead one of its organisations may stop" in text(browser.get(page))
    assert "Choose who takes over" in text(send(browser, page))
    offered = send(browser, page, to=cast.member.pk, note="The hall is promised.")
    assert "The person you chose gets an email." in text(offered)
    assert "Withdraw the offer to Head teacher, Moss Bank?" in text(browser.get(page))
    send(browser, page)

    assert not Post.objects.offered().exists()


def test_a_handover_does_not_keep_someone_beyond_their_last_day(cast, sign_in, organising):
    Post.objects.filter(pk=organising.pk).update(ends_on="2026-12-01")
    browser, page = sign_in(cast.organiser), at("hand_over", organising)

    assert "accepts, but not after Monday 30 November 2026" in text(browser.get(page))
    send(browser, page, to=cast.member.pk)
    assert "last day is still Monday 30 November 2026" in text(browser.get(page))


def test_who_hands_over_a_partnership_is_reminded_of_its_working_parties(cast, sign_in):
    post, party = cast.lead.posts.get(), factories.working_party(cast.partnership)
    factories.post(cast.lead, party)

    page = text(sign_in(cast.lead).get(at("hand_over", post)))

    assert f"Lead, Learning partnership is also organiser of {party}." in page


def test_a_post_ends_at_once(cast, sign_in):
    history = at("school_history", cast.moss_bank)
    post, browser, holder = cast.sbm.posts.get(), sign_in(cast.member), sign_in(cast.sbm)
    assert holder.get(history).status_code == 200

    ended = send(browser, at("end_post", post), **today_in("last_on"))

    assert "We’re telling Business manager, Moss Bank." in text(ended)
    assert holder.get(history).status_code == 403
    assert "This ended on" in text(browser.get(at("end_post", post)))


def test_an_invitation_is_withdrawn_on_the_page_that_ends_posts(cast, sign_in, post):
    page = send(sign_in(cast.officer), at("end_post", post))

    assert "The invitation to Jo Smith has been withdrawn." in text(page)
    assert not post.user.invitations.open().exists()


@pytest.mark.parametrize("days", [-1, 3000])
def test_a_day_that_cannot_be_meant_is_refused(cast, sign_in, days):
    day = timezone.localdate() + timedelta(days=days)
    typed = day_in("last_on", day)

    page = send(sign_in(cast.member), at("end_post", cast.sbm.posts.get()), **typed)

    assert "The last day must be today or later, within the next two years" in text(page)


def test_the_page_warns_where_the_school_would_have_no_head(cast, sign_in):
    officer, page = sign_in(cast.officer), at("end_post", cast.member.posts.get())
    assert "will have no head teacher" in text(officer.get(page))

    factories.post(factories.person(), cast.moss_bank)

    assert "will have no head teacher" not in text(officer.get(page))


@pytest.mark.parametrize("name", ["end_post", "invite_again"])
def test_heads_change_their_own_post_and_no_other_heads(cast, sign_in, name):
    other = factories.post(factories.person(joined_at=None, is_active=False), cast.moss_bank)

    assert sign_in(cast.member).get(at("end_post", cast.member.posts.get())).status_code == 200
    assert sign_in(cast.member).get(at(name, other)).status_code == 403
    assert sign_in(cast.officer).get(at(name, other)).status_code == 200


def test_the_last_organiser_learns_what_to_do_first_and_an_officer_may_mean_it(cast, sign_in, organising):
    page, officer = at("end_post", organising), sign_in(cast.officer)

    shown = text(sign_in(cast.organiser).get(page))
    assert "You’re the last organiser of North cluster" in shown
    assert at("hand_over", organising) in shown
    assert f"{cast.organiser} is the last organiser of North cluster" in text(officer.get(page))

    send(officer, page)
    assert not Post.objects.get(pk=organising.pk).is_over
    send(officer, page, leaves_nobody="on")
    assert Post.objects.get(pk=organising.pk).is_over


@pytest.mark.parametrize("count", [1, 5])
def test_the_pages_take_few_queries(cast, sign_in, organising, at_school, in_group, count):
    for _ in range(count):
        school = factories.school()
        factories.membership(cast.cluster, school)
        factories.post(factories.person(), school)
        factories.post(factories.person(), cast.cluster, Job.CLERK)
        factories.post(factories.person(), cast.moss_bank, Job.GOVERNOR)
        factories.membership(factories.cluster(), cast.moss_bank)
    invited = actions.offer(cast.moss_bank, job=Job.DEPUTY, email=NEW, name="Jo Smith", by=cast.officer)
    pages = [at_school, in_group, at("hand_over", organising), at("end_post", organising), at("invite_again", invited)]
    pages += [at("term", cast.governor.posts.get()), at("invite_representatives", cast.governors.memberships.first())]
    browser = sign_in(cast.officer)

    assert [queries(browser, page) for page in pages] == [3, 7, 9, 4, 3, 3, 4]


def test_officers_appoint_and_remove_fellow_officers_but_never_the_last(cast, sign_in):
    officer, page = sign_in(cast.officer), reverse("clusters:officers", args=[cast.ashworth.code])
    own = at("end_post", cast.officer.posts.get())
    assert "You’re the last governance officer. Invite another one first" in text(send(officer, own))

    assert officer.get(page).context["back_url"] == cast.ashworth.get_absolute_url()
    assert confirm(officer, send(officer, page, **filled(job=Job.OFFICER))).request["PATH_INFO"] == page
    post = Post.objects.offered().get(authority=cast.ashworth)
    assert "Jo Smith, governance officer (hasn’t accepted yet)" in text(officer.get(page))
    actions.accept(post, by=post.user)
    type(post.user).objects.filter(pk=post.user_id).update(is_active=True, joined_at=timezone.now())
    send(officer, at("end_post", post))

    assert Post.objects.get(pk=post.pk).is_over


@pytest.mark.parametrize("job", [Job.HEAD, Job.SBM])
def test_a_chair_of_governors_puts_nobody_beside_the_head_teacher(cast, sign_in, job):
    chair = factories.person()
    factories.post(chair, cast.moss_bank, Job.CHAIR_OF_GOVERNORS)
    page = reverse("clusters:invite_to_school", args=[cast.moss_bank.pk])
    typed = {"job": job, "name": "A friend", "email": "friend@home.example", **today_in("starts_on")}

    sign_in(chair).post(page, {**typed, "step": "save"})

    assert not Post.objects.offered().exists()


@pytest.fixture
def chair(cast):
    chair = factories.person()
    factories.post(chair, cast.moss_bank, Job.CHAIR_OF_GOVERNORS)
    return chair


def test_a_chair_of_governors_withdraws_an_invitation_that_they_sent(cast, sign_in, chair):
    post = actions.offer(cast.moss_bank, job=Job.GOVERNOR, email=NEW, name="Jo Smith", by=chair)
    client = sign_in(chair)
    people = text(client.get(reverse("clusters:people", args=[cast.moss_bank.pk])))
    assert people.count("Withdraw the invitation") == 1
    page = reverse("withdraw_invitation", args=[post.pk])
    assert page in people

    assert "The invitation to Jo Smith has been withdrawn." in text(send(client, page))

    assert not Post.objects.offered().exists()
    assert not post.user.invitations.open().exists()


def test_they_withdraw_nobody_elses_invitation_and_remove_nobody(cast, sign_in, chair):
    others = actions.offer(cast.moss_bank, job=Job.TEACHER, email=NEW, name="Jo Smith", by=cast.member)
    own = actions.offer(cast.moss_bank, job=Job.GOVERNOR, email=cast.sbm.email, name="A colleague", by=chair)
    actions.accept(own, by=cast.sbm)
    client = sign_in(chair)

    assert "Withdraw the invitation" not in text(client.get(reverse("clusters:people", args=[cast.moss_bank.pk])))
    assert client.post(reverse("withdraw_invitation", args=[others.pk])).status_code == 403
    assert "accepted this on" in text(send(client, reverse("withdraw_invitation", args=[own.pk])))
    assert client.post(reverse("end_post", args=[own.pk])).status_code == 403
    assert Post.objects.filter(pk__in=[own.pk, others.pk], ends_on=None).count() == 2


def invite_a_governor(cast, sign_in, **typed):
    page = at("invite_representatives", cast.governors.memberships.get(school=cast.moss_bank))
    typed |= today_in("starts_on") | {"governor_name": "Jo Smith", "governor_email": NEW}
    return text(send(sign_in(cast.officer), page, **typed))


@pytest.mark.parametrize(("name", "said"), [("Al Ray", "this address for Jo Smith"), ("jo smith", "Check the invit")])
def test_two_representatives_cannot_share_an_address(cast, sign_in, name, said):
    assert said in invite_a_governor(cast, sign_in, governors_clerk_name=name, governors_clerk_email=NEW.upper())


def test_a_term_typed_for_nobody_is_not_dropped(cast, sign_in):
    assert "Enter both the name" in invite_a_governor(cast, sign_in, **today_in("governors_clerk_last_on"))


def test_inviting_representatives_says_that_the_present_chair_stays(cast, sign_in):
    cast.governor.posts.update(job=Job.CHAIR_OF_GOVERNORS)

    shown = invite_a_governor(cast, sign_in, chair_of_governors_name="Al Ray", chair_of_governors_email="al@b.example")

    assert f"{cast.governor} will have this role too" in shown


@pytest.mark.parametrize(("holder", "is_warned"), [("member", True), ("outsider", False)])
def test_inviting_to_a_group_warns_that_an_address_is_someone_elses_at_its_schools(cast, sign_in, holder, is_warned):
    client, person = sign_in(cast.organiser), getattr(cast, holder)
    form = client.get(reverse("clusters:invite_to_group", args=[cast.cluster.slug]))
    typed = {"job": "organiser", "name": "Nina New", "email": person.email.capitalize(), **today_in("starts_on")}

    said = text(press(client, form, **typed))

    assert "Check the invitation" in said
    assert (f"someone with another name signs in with {person.email}" in said.lower()) == is_warned
    assert person.name not in said
