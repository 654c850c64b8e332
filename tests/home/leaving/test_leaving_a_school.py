"""A head teacher leaves, and whatever they did for groups goes to someone."""

import re
from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import Post
from clusters.people.actions import accept
from clusters.permissions.table import Job, Permission
from home.leaving.actions import leave
from outbox.models import Email
from tests import factories
from tests.pages import day_in, press, send, text, today_in


@pytest.fixture
def chairing(cast):
    """The head teacher of Moss Bank chairs the cluster too."""
    return factories.post(cast.member, cast.cluster, Job.CHAIR)


@pytest.fixture
def action(cast):
    meeting = factories.decision(cast.cluster, cast.organiser).meeting
    due = timezone.localdate() + timedelta(days=30)
    return meeting.followups.create(text="Find a room", owner=cast.member, due_on=due, recorded_by=cast.organiser)


def page_of(person, school):
    return reverse("end_post", args=[person.posts.get(school=school).pk])


def last_day(day):
    return day_in("last_on", day)


def test_leaving_a_school_hands_on_roles_and_actions_and_ends_access_at_once(cast, sign_in, chairing, action):
    client, page = sign_in(cast.member), page_of(cast.member, cast.moss_bank)
    opened = text(client.get(page))
    assert "Who takes over as chair of North cluster?" in opened
    assert "the governance officer confirms it" in opened
    assert "Who does “Find a room” instead?" in opened

    refused = text(send(client, page, **today_in("last_on")))
    assert "Choose a person: who does “Find a room” instead?" in refused
    chosen = {f"office-{chairing.pk}": cast.organiser.pk, f"action-{action.pk}": cast.organiser.pk}
    suggested = {"next_name": "A. Successor", "next_email": "next@mossbank.example"}
    send(client, page, **today_in("last_on"), **chosen, **suggested)

    member = type(cast.member).objects.get(pk=cast.member.pk)
    assert not member.has_perm(Permission.GROUP_EDIT, cast.cluster)
    action.refresh_from_db()
    assert action.owner == cast.organiser
    offered = Post.objects.offered().get(job=Job.CHAIR)
    assert "stops being chair" not in text(sign_in(cast.organiser).get(offered.answer_url))  # that was it already
    accept(offered, by=cast.organiser)
    assert cast.cluster.posts.current().accepted().get(job=Job.CHAIR).user == cast.organiser
    suggestion = Email.objects.get(template="clusters/people/emails/successor")
    assert suggestion.recipient == cast.officer
    assert f"has left {cast.moss_bank}." in suggestion.text
    assert "next%40mossbank.example" in suggestion.text
    assert not Post.objects.filter(user__email="next@mossbank.example").exists()


def test_nobody_is_asked_to_take_over_what_they_do_already(cast, sign_in):
    factories.post(cast.member, cast.cluster, Job.ORGANISER)
    office = cast.member.posts.get(group=cast.cluster)

    leaving = text(sign_in(cast.member).get(page_of(cast.member, cast.moss_bank)))
    handing_over = text(sign_in(cast.member).get(reverse("clusters:hand_over", args=[office.pk])))

    assert "Who takes over as organiser of North cluster?" in leaving
    assert f'<option value="{cast.organiser.pk}">' not in leaving + handing_over


def test_the_next_organiser_is_chosen_from_the_group_and_not_from_all_who_work_at_its_schools(cast, sign_in, chairing):
    teacher, deputy = factories.person("teacher@brooklane.example"), factories.person("deputy@mossbank.example")
    factories.post(teacher, cast.brook_lane, Job.TEACHER)
    factories.post(deputy, cast.moss_bank, Job.DEPUTY)

    page = text(sign_in(cast.member).get(page_of(cast.member, cast.moss_bank)))

    assert f'<option value="{cast.organiser.pk}">' in page
    assert f'<option value="{deputy.pk}">' in page
    assert f'<option value="{teacher.pk}">' not in page


def test_a_head_teacher_does_not_choose_who_runs_the_group_after_a_colleague(cast, sign_in):
    colleague = factories.person("colleague@mossbank.example")
    factories.post(colleague, cast.moss_bank, Job.SBM)
    office = factories.post(colleague, cast.cluster, Job.CLUSTER_SBM)
    client, page = sign_in(cast.member), page_of(colleague, cast.moss_bank)

    assert "Who takes over" not in text(client.get(page))
    send(client, page, **today_in("last_on"), **{f"office-{office.pk}": cast.organiser.pk})

    office.refresh_from_db()
    assert office.is_over
    assert not Post.objects.offered().filter(group=cast.cluster).exists()


def test_an_officer_who_leaves_is_led_to_a_page_that_they_may_open(cast, sign_in):
    factories.post(factories.person(), cast.ashworth, Job.OFFICER)

    left = send(sign_in(cast.officer), reverse("end_post", args=[cast.officer.posts.get().pk]))

    assert left.status_code == 200
    assert "You’re no longer governance officer at Ashworth" in text(left)


def test_who_leaves_later_keeps_the_role_until_then_whoever_accepts_before(cast, sign_in, chairing):
    day = timezone.localdate() + timedelta(days=40)
    last = day - timedelta(days=1)
    typed = day_in("last_on", last)
    office = {f"office-{chairing.pk}": cast.organiser.pk}

    send(sign_in(cast.officer), page_of(cast.member, cast.moss_bank), **typed, **office)
    accept(Post.objects.offered().get(job=Job.CHAIR), by=cast.organiser)

    chairs = cast.cluster.posts.filter(job=Job.CHAIR).order_by("starts_on")
    assert [(each.user, each.ends_on) for each in chairs] == [(cast.member, day), (cast.organiser, None)]
    assert chairs[1].starts_on == day


def test_a_job_at_another_school_of_the_group_keeps_what_one_does_for_it(cast, sign_in, chairing):
    factories.post(cast.member, cast.brook_lane, Job.DEPUTY)
    page = page_of(cast.member, cast.moss_bank)

    assert "Who takes over" not in text(sign_in(cast.officer).get(page))
    send(sign_in(cast.officer), page, **today_in("last_on"))

    chairing.refresh_from_db()
    assert chairing.ends_on is None


def test_the_officer_invites_the_next_head_teacher_on_the_same_page(cast, sign_in):
    suggested = {"next_name": "A. Successor", "next_email": "next@mossbank.example"}

    send(sign_in(cast.officer), page_of(cast.member, cast.moss_bank), **today_in("last_on"), **suggested)

    assert Post.objects.offered().get(school=cast.moss_bank, job=Job.HEAD).name == "A. Successor"


def test_a_head_teacher_has_no_say_in_what_a_colleague_does_for_groups_of_other_schools(cast, sign_in):
    clerk = factories.person("clerk@faraway.example")
    factories.post(clerk, cast.moss_bank, Job.GOVERNORS_CLERK)
    office = factories.post(clerk, cast.foreign_cluster, Job.CLERK)
    meeting = factories.decision(cast.foreign_cluster, cast.outsider).meeting
    meeting.followups.create(text="Tell nobody", owner=clerk, recorded_by=cast.outsider)
    ahead = factories.meeting(cast.foreign_cluster, cast.outsider, cast.far_away, note_taker=clerk)
    officer, page = sign_in(cast.officer), page_of(clerk, cast.moss_bank)

    assert "Tell nobody" not in text(officer.get(page))
    send(officer, page, **today_in("last_on"))

    office.refresh_from_db()
    ahead.refresh_from_db()
    assert clerk.posts.get(school=cast.moss_bank).is_over
    assert (office.ends_on, ahead.note_taker) == (None, clerk)


def test_the_last_day_that_was_saved_stays_when_the_page_is_sent_again(cast, sign_in):
    client, page = sign_in(cast.member), page_of(cast.member, cast.moss_bank)
    last = timezone.localdate() + timedelta(days=100)
    typed = last_day(last) | {"note": "Keys"}
    send(client, page, **typed, next_email="next@mossbank.example")

    opened = client.get(page)
    press(client, opened, note="Keys and alarm")

    post = cast.member.posts.get(school=cast.moss_bank)
    assert opened.context["form"]["note"].value() == "Keys"
    assert (post.last_day, post.note) == (last, "Keys and alarm")
    link = re.search(r"/schools/\S+", Email.objects.get(template="clusters/people/emails/successor").text)[0]
    assert sign_in(cast.officer).get(link).context["form"]["starts_on"].value() == post.ends_on


def test_nobody_else_is_asked_once_a_successor_has_accepted(cast, sign_in, chairing):
    client, page = sign_in(cast.member), page_of(cast.member, cast.moss_bank)
    last = timezone.localdate() + timedelta(days=30)
    typed = day_in("last_on", last)
    send(client, page, **typed, **{f"office-{chairing.pk}": cast.organiser.pk})
    accept(chairing.successors.get(), by=cast.organiser)

    refused = send(client, page, **typed, **{f"office-{chairing.pk}": cast.sbm.pk})

    assert "has already agreed to take over" in text(refused)
    assert chairing.successors.count() == 1


@pytest.mark.parametrize("days", [(7, 14), (14, 7)])
def test_a_role_ends_with_the_last_of_two_jobs_whichever_is_entered_first(cast, sign_in, chairing, action, days):
    factories.post(cast.member, cast.brook_lane, Job.HEAD)
    client, (first, second) = sign_in(cast.member), (timezone.localdate() + timedelta(days=each) for each in days)
    chosen = dict.fromkeys([f"office-{chairing.pk}", f"action-{action.pk}"], cast.organiser.pk)

    send(client, page_of(cast.member, cast.brook_lane), **last_day(first))
    assert not Post.objects.get(pk=chairing.pk).ends_on
    send(client, page_of(cast.member, cast.moss_bank), **last_day(second), **chosen)

    action.refresh_from_db()
    assert action.owner == cast.organiser
    assert Post.objects.get(pk=chairing.pk).last_day == max(first, second)
    assert chairing.successors.get().starts_on == max(first, second) + timedelta(days=1)


def test_a_term_of_office_at_another_school_keeps_what_one_does_only_for_a_group_of_governors(cast, sign_in, chairing):
    factories.post(cast.member, cast.brook_lane, Job.GOVERNOR, ends_on=timezone.localdate() + timedelta(days=900))
    among_governors = factories.post(cast.member, cast.governors, Job.CHAIR)
    elsewhere = factories.post(cast.member, cast.foreign_cluster, Job.CLERK)

    page = text(sign_in(cast.member).get(page_of(cast.member, cast.moss_bank)))

    assert f"Who takes over as {chairing.title}" in page
    assert f"The role as {among_governors.title} continues" in page
    assert elsewhere.title not in page


def test_a_late_last_day_does_not_lengthen_a_role_that_ends_sooner(cast, sign_in, chairing):
    ends_on, last_on = (timezone.localdate() + timedelta(days=days) for days in (10, 300))
    Post.objects.filter(pk=chairing.pk).update(ends_on=ends_on)

    send(sign_in(cast.member), page_of(cast.member, cast.moss_bank), **last_day(last_on))

    assert cast.member.posts.get(school=cast.moss_bank).last_day == last_on
    assert Post.objects.get(pk=chairing.pk).ends_on == ends_on


def test_a_role_in_a_working_party_lasts_as_long_as_a_job_at_any_school_of_its_group(cast, sign_in):
    chair = factories.post(cast.member, factories.working_party(cast.partnership), Job.CHAIR)
    factories.post(cast.member, cast.brook_lane, Job.HEAD)
    client, (sooner, later) = sign_in(cast.member), (timezone.localdate() + timedelta(days=each) for each in (7, 200))

    send(client, page_of(cast.member, cast.brook_lane), **last_day(later))
    send(client, page_of(cast.member, cast.moss_bank), **last_day(sooner))

    assert Post.objects.get(pk=chair.pk).last_day == later


def test_an_action_stays_with_someone_whom_another_job_keeps_in_the_group_until_it_is_due(cast, sign_in, action):
    factories.post(cast.member, cast.brook_lane, Job.TEACHER, ends_on=action.due_on + timedelta(days=1))

    send(sign_in(cast.member), page_of(cast.member, cast.moss_bank), **today_in("last_on"))

    action.refresh_from_db()
    assert cast.member.posts.get(school=cast.moss_bank).is_over
    assert action.owner == cast.member


def test_a_chair_who_leaves_is_not_asked_to_hand_on_the_actions_of_others(cast, sign_in, chairing, action):
    action.meeting.followups.create(text="Order the badges", owner=cast.organiser, recorded_by=cast.organiser)

    shown = text(sign_in(cast.member).get(page_of(cast.member, cast.moss_bank)))

    assert action.text in shown
    assert "Order the badges" not in shown


def test_saving_twice_asks_once_for_someone_to_take_an_action(cast, action, news_to):
    for _ in range(2):
        post = cast.member.posts.get(school=cast.moss_bank)
        leave(post, ends_on=timezone.localdate() + timedelta(days=20), successors={}, owners={}, by=cast.officer)

    assert sum("Choose who does this instead" in line for line in news_to(cast.organiser)) == 1


def test_a_second_next_head_teacher_is_not_invited_beside_the_first(cast, sign_in):
    client, page = sign_in(cast.officer), page_of(cast.member, cast.moss_bank)
    last = last_day(timezone.localdate() + timedelta(days=100))
    send(client, page, **last, next_name="Nia New", next_email="nia@wrong.example")

    opened = client.get(page)
    press(client, opened, next_name="Nia New", next_email="nia@right.example")

    assert "Nia New is invited to be the next one from Thursday 4 March 2027, at nia@wrong.example" in text(opened)
    assert Post.objects.offered().filter(job=Job.HEAD).count() == 1


def test_inviting_the_next_head_teacher_without_a_name_reveals_none(cast, sign_in):
    client, page = sign_in(cast.officer), page_of(cast.member, cast.moss_bank)
    send(client, page, **last_day(timezone.localdate() + timedelta(days=100)), next_email=cast.outsider.email)

    for shown in text(client.get(page)), text(client.get(reverse("clusters:people", args=[cast.moss_bank.pk]))):
        assert (cast.outsider.email in shown, cast.outsider.name in shown) == (True, False)


def test_whoever_removes_an_officer_reads_which_roles_in_groups_end(cast, sign_in):
    colleague = factories.person()
    factories.post(colleague, cast.ashworth, Job.OFFICER)
    factories.post(cast.officer, cast.cluster, Job.ORGANISER)

    page = sign_in(colleague).get(reverse("end_post", args=[cast.officer.posts.get(authority=cast.ashworth).pk]))

    assert "The role as organiser of North cluster ends too" in text(page)


@pytest.mark.parametrize(
    ("days", "news"),
    [
        (0, "is no longer organiser, because they have left {}. The group has no organiser"),
        (8, "last day as organiser is Monday 30 November 2026, because they are leaving {}. The group will have no"),
    ],
)
def test_officers_hear_when_a_groups_only_organiser_leaves_their_school(cast, news_to, days, news):
    post, ends_on = cast.organiser.posts.get(school=cast.brook_lane), timezone.localdate() + timedelta(days=days)

    leave(post, ends_on=ends_on, successors={}, owners={}, by=cast.organiser)

    (line,) = [each for each in news_to(cast.officer) if each.startswith("North cluster")]
    assert news.format(cast.brook_lane) in line


def test_organisers_hear_once_that_a_chair_leaves(cast, chairing, news_to):
    post, ends_on = cast.member.posts.get(school=cast.moss_bank), timezone.localdate() + timedelta(days=8)

    for _ in range(2):
        leave(post, ends_on=ends_on, successors={}, owners={}, by=cast.member)

    assert len([each for each in news_to(cast.organiser) if "last day as chair" in each]) == 1


def test_officers_do_not_hear_of_a_role_that_is_handed_over(cast, chairing, news_to):
    post, ends_on = cast.member.posts.get(school=cast.moss_bank), timezone.localdate() + timedelta(days=8)

    leave(post, ends_on=ends_on, successors={chairing: cast.organiser}, owners={}, by=cast.member)

    assert not [each for each in news_to(cast.officer) if "last day as chair" in each]


def test_the_page_for_a_governor_says_nothing_of_a_head_teachers_handover(cast, sign_in):
    clerk = factories.post(factories.person(), cast.moss_bank, Job.GOVERNORS_CLERK)

    shown = text(sign_in(cast.member).get(reverse("end_post", args=[clerk.pk])))

    assert "What happens" in shown
    assert "what the next person finds" not in shown


def test_someone_who_gives_notice_is_not_said_to_have_left(cast, news_to):
    today, post = timezone.localdate(), cast.member.posts.get(school=cast.moss_bank)
    factories.post(cast.member, cast.cluster, Job.CHAIR, starts_on=today + timedelta(days=60))

    leave(post, ends_on=today + timedelta(days=30), successors={}, owners={}, by=cast.member)

    assert "won’t be chair, because they are leaving Moss Bank" in news_to(cast.organiser)[-1]
