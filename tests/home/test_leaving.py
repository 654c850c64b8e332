"""A school leaves a group, and reads what it still owes there."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.actions import put_in
from clusters.models import Grant
from clusters.permissions.table import Job
from clusters.tasks import relink_news_of_leavers
from ledger import actions
from ledger.models import SharedInvoice
from ledger.shares.actions import agree, query, reply
from meetings.actions import schedule
from meetings.models import Meeting
from outbox import actions as outbox
from outbox.models import News
from tests import factories
from tests.pages import day_in, press, queries, send, submit, text, today_in
from tests.present import NOW, in_days


@pytest.fixture
def membership(cast):
    return cast.cluster.memberships.get(school=cast.moss_bank)


@pytest.fixture
def page(membership):
    return reverse("leave_group", args=[membership.pk])


@pytest.fixture
def draft(cast):
    """Add a shared invoice that Brook Lane paid, and of which Moss Bank owes half."""

    def drafted(title="Training"):
        invoice = SharedInvoice(group=cast.cluster, title=title, net_pence=10_000, vat_pence=2_000, split="equal")
        parts, payers = {cast.moss_bank: 1, cast.brook_lane: 1}, {cast.brook_lane: (10_000, 2_000)}
        return actions.draft(invoice, parts=parts, payers=payers, by=cast.sbm)

    return drafted


@pytest.fixture
def issue(cast, draft):
    def issued():
        invoice = actions.ask(draft(), by=cast.organiser)
        for share in invoice.shares.needing_agreement():
            agree(share, by=cast.member)
        return actions.issue(invoice, by=cast.organiser)

    return issued


def test_a_school_leaves_and_reads_what_it_still_owes(cast, sign_in, membership, page, draft, issue):
    invoice = issue()
    draft("Library van")
    actions.ask(draft("Minibus"), by=cast.organiser)
    client = sign_in(cast.member)

    opened = text(client.get(page))
    left = text(send(client, page, **today_in("ends_on")))

    assert "to Brook Lane Primary School for" in opened
    assert "if the recharges are issued, for" in opened
    assert "Minibus" in opened
    assert all(lost in opened for lost in ("what it lends", "funding panels", "waiting lists"))
    assert "unless a course is also for another group that it’s in" in opened
    assert "Library van" not in opened  # nobody was asked yet
    assert "Moss Bank Primary School is no longer in North cluster from" in left
    membership.refresh_from_db()
    assert membership.is_over
    assert client.get(invoice.get_absolute_url()).status_code == 200


@pytest.mark.parametrize("costs", [1, 5])
def test_the_page_takes_few_queries(cast, sign_in, page, issue, costs):
    for _ in range(costs):
        issue()

    assert queries(sign_in(cast.member), page) == 8


def test_a_school_cannot_leave_on_a_day_that_is_over(cast, sign_in, page):
    assert "must be today or later" in text(send(sign_in(cast.member), page, **day_in("ends_on", in_days(-1))))


def test_roles_in_the_group_carry_on_and_the_officers_are_asked_to_check_them(cast, sign_in, news_to):
    factories.post(cast.member, cast.cluster, "chair")
    client = sign_in(cast.organiser)
    shown = client.get(reverse("leave_group", args=[cast.cluster.memberships.get(school=cast.brook_lane).pk]))

    press(client, shown)

    assert f"{cast.organiser} stays organiser until that role is ended" in text(shown)
    assert f"roles that its staff still have in the group: {cast.organiser}" in news_to(cast.officer)[-1]
    assert f"{cast.member} stays" not in text(shown)


def test_the_page_names_the_working_parties_in_which_the_school_stays(cast, sign_in):
    party = factories.working_party(cast.partnership)
    factories.membership(party, cast.moss_bank)
    page = reverse("leave_group", args=[cast.partnership.memberships.get(school=cast.moss_bank).pk])

    assert f"{cast.moss_bank} stays in {party}" in text(sign_in(cast.member).get(page))


@pytest.mark.parametrize(("who", "name"), [("member", "leave_group"), ("officer", "take_out")])
def test_organisers_hear_of_a_meeting_that_the_school_was_to_host(cast, sign_in, news_to, who, name):
    page = reverse(name, args=[cast.cluster.memberships.get(school=cast.moss_bank).pk])
    at = {"starts_at": NOW + timedelta(days=9), "ends_at": NOW + timedelta(days=9, hours=1)}
    schedule(Meeting(group=cast.cluster, title="Spring", host_school=cast.moss_bank, **at), by=cast.organiser)

    send(sign_in(getattr(cast, who)), page, **today_in("ends_on"))

    assert f"{cast.moss_bank} was to host this" in news_to(cast.organiser)[-1]


def test_organisers_hear_when_the_host_of_a_partnerships_meeting_is_removed(cast, sign_in, news_to):
    page = reverse("partnerships:end_membership", args=[cast.partnership.memberships.get(school=cast.moss_bank).pk])
    at = {"starts_at": NOW + timedelta(days=9), "ends_at": NOW + timedelta(days=9, hours=1)}
    schedule(Meeting(group=cast.partnership, title="Spring", host_school=cast.moss_bank, **at), by=cast.lead)

    send(sign_in(cast.officer), page, **today_in("ends_on"))

    assert f"{cast.moss_bank} was to host this" in news_to(cast.lead)[-1]


@pytest.mark.parametrize(("starts_on", "news"), [("2026-09-01", "has left"), ("2027-09-01", "won’t be joining")])
def test_organisers_read_whether_a_removed_school_had_joined(cast, sign_in, news_to, starts_on, news):
    memberships = cast.cluster.memberships.filter(school=cast.moss_bank)
    memberships.update(starts_on=starts_on)
    client = sign_in(cast.officer)

    press(client, client.get(reverse("take_out", args=[memberships.get().pk])))

    assert f"{cast.moss_bank} {news}" in news_to(cast.organiser)[-1]


def test_the_people_of_a_school_that_is_removed_hear_of_it(cast, sign_in, news_to):
    client, membership = sign_in(cast.officer), cast.cluster.memberships.get(school=cast.moss_bank)

    press(client, client.get(reverse("take_out", args=[membership.pk])))

    assert f"took {cast.moss_bank} out of {cast.cluster}" in news_to(cast.member)[-1]
    put_in(cast.cluster, [cast.moss_bank], starts_on=NOW.date(), by=cast.officer)
    assert not any("out of" in line for line in news_to(cast.member))


@pytest.mark.parametrize("reads_papers", [False, True])
def test_a_head_teacher_does_not_pass_on_actions_of_a_group_they_are_not_in(cast, sign_in, news_to, reads_papers):
    if reads_papers:
        Grant.objects.create(group=cast.governors, what="papers", to_group=cast.cluster, granted_by=cast.officer)
    post = factories.post(factories.person(), cast.moss_bank, Job.GOVERNORS_CLERK)
    meeting = factories.decision(cast.governors, cast.governor).meeting
    action = meeting.followups.create(text="Grievance", owner=post.user, due_on="2027-01-14", recorded_by=cast.officer)
    client = sign_in(cast.member)

    opened = client.get(reverse("end_post", args=[post.pk]))
    press(client, opened, **{f"action-{action.pk}": cast.governor.pk})

    assert "Grievance" not in text(opened)
    assert "we ask the group’s organisers to pass them on" in text(opened)
    assert meeting.followups.get().owner == post.user
    assert f"{action}: {post.user} is leaving {cast.moss_bank}. Choose who does this instead" in news_to(cast.officer)


def test_leaving_keeps_a_note_that_was_saved_in_another_tab(cast, sign_in):
    post, client = cast.member.posts.get(), sign_in(cast.member)
    opened = client.get(reverse("end_post", args=[post.pk]))
    submit(client, "write_note", post.pk, note="Ask the caretaker")

    press(client, opened)

    post.refresh_from_db()
    assert (post.is_over, post.note) == (True, "Ask the caretaker")


def test_news_that_waits_when_a_school_leaves_leads_to_a_page_that_its_head_can_open(cast, sign_in, page):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    outbox.tell("The agenda has changed", to=[cast.member, cast.organiser], about=meeting)
    client = sign_in(cast.member)

    send(client, page, **today_in("ends_on"))

    links = dict(News.objects.filter(line="The agenda has changed").values_list("reader", "url"))
    assert client.get(links[cast.member.pk]).status_code == 200
    assert links[cast.organiser.pk] == meeting.get_absolute_url()


def test_waiting_news_gets_another_link_when_a_school_leaves_on_a_later_day(cast, sign_in, page, time_machine):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    send(sign_in(cast.member), page, **day_in("ends_on", in_days(1)))
    outbox.tell("The agenda has changed", to=[cast.member, cast.organiser], about=meeting)
    news = News.objects.filter(line="The agenda has changed")
    relink_news_of_leavers()
    assert {each.url for each in news.all()} == {meeting.get_absolute_url()}
    time_machine.move_to(timezone.now() + timedelta(days=1))
    assert sign_in(cast.member).get(meeting.get_absolute_url()).status_code == 404

    relink_news_of_leavers()

    assert sign_in(cast.member).get(news.get(reader=cast.member).url).status_code == 200
    assert news.get(reader=cast.organiser).url == meeting.get_absolute_url()


@pytest.mark.parametrize("is_answered", [False, True])
def test_a_share_that_the_school_has_questioned_is_not_said_to_be_owed(cast, sign_in, page, draft, is_answered):
    client = sign_in(cast.member)
    share = actions.ask(draft("Minibus"), by=cast.organiser).shares.get(school=cast.moss_bank)
    before = queries(client, page)
    query(share, reason="We didn’t go", by=cast.member)
    if is_answered:
        reply(share, text="You booked it", by=cast.organiser)

    opened = text(client.get(page))

    assert "if the recharges are issued" not in opened
    assert "Minibus</a> unless your school agrees the share that it questioned" in opened
    assert queries(client, page) == before
