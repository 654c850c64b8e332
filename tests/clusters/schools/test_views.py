"""The page of a school: the register's facts for anyone, people and history for its own people, and its local name."""

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters import history
from clusters.models import HistoryLine, School, Succession
from clusters.permissions.table import Job
from tests import factories
from tests.pages import hidden, pages_in, queries, text, words


def page_of(client, school):
    return text(client.get(school.get_absolute_url()))


at = pages_in("clusters")


def change(school, **fields):
    School.objects.filter(pk=school.pk).update(**fields)


# --- what anyone reads ----------------------------------------------------------------------------


def test_the_public_reads_the_register_s_facts_and_the_groups_and_nothing_of_people(cast, client):
    facts = {"pupils": 212, "fsm_percent": "17.5", "census_on": "2026-01-15", "low_age": 3, "high_age": 11}
    facts |= {"street": "1 Moss Lane", "town": "Ashworth", "telephone": "01204 000 000", "local_name": "Mossy"}
    change(cast.moss_bank, **facts, website="https://mossbank.example", former_names=["Moss Bank Infant School"])

    shown = page_of(client, cast.moss_bank)

    for fact in (
        "<h1>Mossy</h1>",
        "Moss Bank Primary School",
        str(cast.moss_bank.urn),
        "3 to 11",
        "212<br>on 15 January 2026",
        "17.5%<br>on 15 January 2026",
        "1 Moss Lane, Ashworth, ",
        'href="tel:01204000000"',
        'href="https://mossbank.example"',
        "Moss Bank Infant School",
        cast.cluster.get_absolute_url(),
        cast.governors.get_absolute_url(),
    ):
        assert fact in shown
    for private in (cast.member.name, at("school_history", cast.moss_bank), "Correct the name"):
        assert private not in shown


def test_what_the_register_does_not_say_is_not_known(client, db):
    school = factories.school(pupils=None, postcode="", easting=None)

    shown = page_of(client, school)

    assert shown.count("Not known") == 4
    assert "No group yet" in shown
    assert client.get("/schools/999999999/").status_code == 404


def test_a_school_that_closed_says_when_and_what_follows_it(cast, client):
    change(cast.moss_bank, status="closed", closes_on="2026-08-31", closing_is_assumed=True)
    Succession.objects.create(predecessor=cast.moss_bank, successor=cast.brook_lane, successor_urn=cast.brook_lane.urn)
    Succession.objects.create(predecessor=cast.moss_bank, successor_urn=123456)
    Succession.objects.create(predecessor=cast.moss_bank, successor_urn=123457, dismissed_at=timezone.now())

    shown = page_of(client, cast.moss_bank)

    assert "This school closed on 31 August 2026. The date is assumed, because the register gives none." in shown
    assert f'Followed by <a href="{cast.brook_lane.get_absolute_url()}">' in shown
    assert "URN 123456, which isn’t in the portal yet" in shown
    assert "123457" not in shown
    assert f'Follows <a href="{cast.moss_bank.get_absolute_url()}">' in page_of(client, cast.brook_lane)


# --- what its people see ---------------------------------------------------------------------------


def test_a_colleague_sees_people_of_today_and_later_with_those_who_are_invited(cast, sign_in):
    clerk = factories.person(name="A new clerk", joined_at=None, is_active=False)
    factories.post(clerk, cast.moss_bank, Job.GOVERNORS_CLERK)
    factories.post(factories.person(name="A later head"), cast.moss_bank, starts_on="2099-09-01")
    factories.post(factories.person(name="A former head"), cast.moss_bank, ends_on="2025-09-01")
    sbm = sign_in(cast.sbm)

    shown = page_of(sbm, cast.moss_bank)

    assert "Head teacher, Moss Bank" in shown
    assert "A new clerk<small>Clerk to the governors (hasn’t accepted yet)" in shown
    assert "A later head<small>Head teacher<br>From 1 September 2099" in shown
    assert "A former head" not in shown
    assert "No head teacher on record" not in shown
    assert "Head teacher, Moss Bank" not in page_of(sign_in(cast.outsider), cast.moss_bank)
    cast.member.posts.update(ends_on="2026-01-05")
    assert "No head teacher on record" in page_of(sbm, cast.moss_bank)


def test_people_are_offered_what_they_may_change(cast, sign_in):
    head, invited = factories.person(), factories.person(joined_at=None, is_active=False)
    posts = {"own": cast.member.posts.get(), "sbm": cast.sbm.posts.get(), "head": factories.post(head, cast.moss_bank)}
    posts["invited"] = factories.post(invited, cast.moss_bank, Job.GOVERNORS_CLERK)

    people = at("people", cast.moss_bank)
    pages = {who: text(sign_in(getattr(cast, who)).get(people)) for who in ("sbm", "member", "officer")}

    offered = {who: {name for name, post in posts.items() if at("end_post", post) in pages[who]} for who in pages}
    assert offered == {"sbm": set(), "member": {"own", "sbm", "invited"}, "officer": {"own", "sbm", "head", "invited"}}
    assert pages["officer"].count("Withdraw the invitation<") == 1
    assert "Invite someone" in pages["officer"]
    assert people in page_of(sign_in(cast.sbm), cast.moss_bank)
    change(cast.moss_bank, status="closed")
    assert "Invite someone" not in page_of(sign_in(cast.officer), cast.moss_bank)


def test_groups_it_was_in_are_for_those_who_may_read_its_history(cast, sign_in, client):
    factories.membership(factories.cluster("Former cluster"), cast.moss_bank, ends_on="2025-09-01")
    for number in range(21):
        history.record(f"did thing {number}.", by=cast.officer, school=cast.moss_bank)
    sbm = sign_in(cast.sbm)

    own = page_of(sbm, cast.moss_bank)
    older = sbm.get(at("school_history", cast.moss_bank) + "?before=").context["lines"]

    assert "Former cluster</a>, 1 September 2024 to 31 August 2025" in own
    assert at("school_history", cast.moss_bank) in own
    assert "did thing 20." in text(sbm.get(at("school_history", cast.moss_bank)))
    assert "Former cluster" not in page_of(client, cast.moss_bank)
    assert "did thing 0." in text(sbm.get(at("school_history", cast.moss_bank) + older.next_url))


def test_the_business_manager_is_led_to_what_the_school_owes_and_shares(cast, sign_in):
    own, governor = (page_of(sign_in(who), cast.moss_bank) for who in (cast.sbm, cast.governor))

    for page in ("ledger:statement", "training:qualifications", "resources:offer"):
        link = f'href="{reverse(page, args=[cast.moss_bank.pk])}"'
        assert [link in own, link in governor] == [True, False]


# --- the name used locally -------------------------------------------------------------------------


@pytest.fixture
def rename(cast, sign_in):
    """Open the form of the name as the head teacher and send it with what was typed."""
    client, page = sign_in(cast.member), at("rename_school", cast.moss_bank)

    def renamed(name):
        response = client.post(page, {**hidden(client.get(page)), "local_name": name}, follow=True)
        cast.moss_bank.refresh_from_db()
        return text(response)

    return renamed


def test_the_head_teacher_corrects_the_name(cast, rename):
    assert "It’s now shown as Moss Bank School." in rename("  Moss  Bank School ")
    assert cast.moss_bank.local_name == "Moss Bank School"
    line = HistoryLine.objects.get()
    assert str(line) == (
        "Head teacher, Moss Bank changed the name used locally from “Moss Bank Primary School” to “Moss Bank School”"
    )

    rename("Moss Bank Primary School")
    assert cast.moss_bank.local_name == ""
    rename("")
    assert HistoryLine.objects.count() == 2
    assert "120" in rename("Moss " * 30)


# --- what it costs ---------------------------------------------------------------------------------


@pytest.mark.parametrize("count", [1, 5])
def test_the_pages_take_few_queries(cast, client, sign_in, count):
    for _ in range(count):
        factories.membership(factories.cluster(), cast.moss_bank)
        factories.membership(factories.cluster(), cast.moss_bank, ends_on="2025-09-01")
        factories.post(factories.person(), cast.moss_bank, Job.GOVERNOR)
        Succession.objects.create(predecessor=factories.school(), successor=cast.moss_bank, successor_urn=1)
        history.record("did something", by=cast.officer, school=cast.moss_bank)
    readers = [client, *(sign_in(who) for who in (cast.outsider, cast.member, cast.officer))]
    others = [at(name, cast.moss_bank) for name in ("school_history", "rename_school")]

    assert [queries(reader, cast.moss_bank.get_absolute_url()) for reader in readers] == [5, 9, 12, 9]
    assert [queries(readers[2], page) for page in others] == [4, 3]


def test_a_chair_of_governors_is_offered_no_change_that_would_be_refused(cast, sign_in):
    chair = factories.person("chair@mossbank.example", "Chair of governors, Moss Bank")
    factories.post(chair, cast.moss_bank, Job.CHAIR_OF_GOVERNORS)

    shown = text(sign_in(chair).get(cast.moss_bank.get_absolute_url()))

    assert "Head teacher" in shown
    assert 'href="/posts/' not in shown


def test_the_link_to_correct_the_name_reads_well_aloud(cast, sign_in):
    assert "Correct the name used locally" in words(sign_in(cast.member).get(cast.moss_bank.get_absolute_url()))


def test_a_schools_cluster_stands_before_its_other_groups(client, cast):
    factories.partnership("Ashworth Together", cast.moss_bank)

    page = page_of(client, cast.moss_bank)

    assert page.index("North cluster") < page.index("Ashworth Together") < page.index("North governors")
