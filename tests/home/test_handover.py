"""What a new head teacher finds of what the last one knew."""

from django.urls import reverse
from django.utils import timezone

from clusters.models import Post
from clusters.people import actions as people
from clusters.permissions.table import Job
from tests import factories
from tests.leaving import person_leaves, takes_over
from tests.pages import confirm, queries, send, text, today_in


def test_a_new_head_finds_what_the_last_one_knew_on_the_home_page(cast, sign_in):
    factories.decision(cast.cluster, cast.organiser, text="Buy one screening tool together")
    leaving = reverse("end_post", args=[cast.member.posts.get(school=cast.moss_bank).pk])
    client = sign_in(cast.member)
    assert "See what the next person finds on their home page" in text(client.get(leaving))
    send(client, leaving, **today_in("last_on"), note="The minibus key hangs in the office.")

    successor = people.accept(
        people.offer(cast.moss_bank, job=Job.HEAD, email=cast.deputy.email, name="Deputy", by=cast.officer),
        by=cast.deputy,
    ).user
    client = sign_in(successor)
    assert f"You’re new at {cast.moss_bank}" in text(client.get("/"))
    page = text(client.get(reverse("handover", args=[cast.moss_bank.pk])))
    for said in ("The minibus key hangs in the office.", "Buy one screening tool together", cast.organiser.email):
        assert said in page


def test_the_first_head_teacher_of_a_school_takes_over_from_nobody(cast, sign_in):
    assert "You’re new at" not in text(sign_in(cast.member).get("/"))


def test_the_home_page_asks_no_more_for_someone_who_is_new_at_several_schools(cast, sign_in):
    client, today = sign_in(cast.member), timezone.localdate()
    factories.post(cast.member, factories.school(), Job.SBM, starts_on=today)
    client.get("/")
    for_one = queries(client, "/")

    for _ in range(4):
        factories.post(cast.member, factories.school(), Job.SBM, starts_on=today)

    assert queries(client, "/") == for_one


def test_minutes_that_someone_was_to_write_go_to_those_who_run_the_group(cast, sign_in):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2099-01-14")
    type(meeting).objects.update(note_taker=cast.member)

    leaving = reverse("end_post", args=[cast.member.posts.get(school=cast.moss_bank).pk])
    send(sign_in(cast.member), leaving, **today_in("last_on"))

    meeting.refresh_from_db()
    assert meeting.note_taker is None


def test_the_chair_of_governors_confirms_whom_a_leaving_head_suggests(cast, sign_in):
    chair = factories.person("chair@mossbank.example")
    factories.post(chair, cast.moss_bank, Job.CHAIR_OF_GOVERNORS)
    cast.member.posts.filter(school=cast.moss_bank).update(ends_on=timezone.localdate())
    invite = reverse("clusters:invite_to_school", args=[cast.moss_bank.pk])

    typed = {"job": Job.HEAD, "name": "A. Successor", "email": "next@mossbank.example", **today_in("starts_on")}
    client = sign_in(chair)
    confirm(client, send(client, invite, **typed))

    assert Post.objects.offered().get(job=Job.HEAD).offered_by == chair


def test_the_note_reaches_the_next_head_after_an_acting_one(cast, sign_in, time_machine):
    person_leaves(cast.member, cast.moss_bank, note="The minibus key hangs in the office.")
    acting = takes_over(cast.moss_bank, by=cast.officer)
    time_machine.move_to("2026-12-14T10:00Z")
    person_leaves(acting, cast.moss_bank)

    shown = sign_in(takes_over(cast.moss_bank, by=cast.officer)).get(reverse("handover", args=[cast.moss_bank.pk]))

    assert "The minibus key" in text(shown)


def test_a_business_manager_leaves_a_note_for_the_next_one(cast, sign_in):
    post, client = cast.sbm.posts.get(), sign_in(cast.sbm)
    page, successor = reverse("write_note", args=[post.pk]), factories.person()
    assert page in text(client.get(reverse("accounts:settings")))

    send(client, page, note="The journal sheet goes in on the 25th.")
    assert not cast.moss_bank.history.exists()
    send(sign_in(cast.member), reverse("end_post", args=[post.pk]), **today_in("last_on"))

    factories.post(successor, cast.moss_bank, Job.SBM)
    assert "goes in on the 25th" in text(sign_in(successor).get(reverse("handover", args=[cast.moss_bank.pk])))


def test_the_note_for_the_next_head_teacher_is_not_shown_to_the_business_manager(cast, sign_in):
    factories.post(factories.person(), cast.moss_bank, ends_on="2026-09-01", note="Check the office’s figures.")
    url = reverse("handover", args=[cast.moss_bank.pk])

    assert "Check the office’s figures." in text(sign_in(cast.member).get(url))
    assert "Check the office’s figures." not in text(sign_in(cast.sbm).get(url))
