"""The pages of a partnership itself, without JavaScript."""

import re

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import Group
from outbox.models import Email
from partnerships import years
from partnerships.models import FeeScheme, Priority, Question
from tests import factories
from tests.pages import confirm, hidden, queries, send, text, today_in

SET_UP = "/area/801/partnerships/new/"


@pytest.fixture
def officer(cast, sign_in):
    return sign_in(cast.officer)


# --- what it is -------------------------------------------------------------------------------------


def test_its_rules_are_for_everyone_and_nothing_is_folded_away(cast, client, partnership, page):
    partnership.constitution = "# Members\n\nEach school has <b>one</b> vote."
    partnership.save()
    Group.objects.filter(pk=cast.cluster.pk).update(managed_by=partnership)
    Question.objects.create(group=partnership, text="What does it cost?", answer="*Nothing* yet")
    FeeScheme.objects.create(group=partnership, school_pence=150_00)
    factories.document(partnership, cast.lead, "The constitution", reach="public")
    factories.document(partnership, cast.lead, "Minutes of May")

    shown = text(client.get(page("how_we_work")))

    for words in ("North cluster", "What does it cost?", "they pay £150 for each school"):
        assert words in shown
    for markup in ("<em>Nothing</em> yet", "<h3>Members</h3>", "&lt;b&gt;one&lt;/b&gt;", "The constitution (TXT"):
        assert markup in shown
    assert "Minutes of May" not in shown
    assert "<details" not in shown.partition("<main")[2]


@pytest.mark.parametrize("earlier", ["", "members/"])
def test_its_earlier_addresses_lead_to_its_page(client, partnership, earlier):
    moved = client.get(f"/partnerships/{partnership.slug}/{earlier}")

    assert (moved.status_code, moved.url) == (301, partnership.get_absolute_url())


def test_a_closed_partnership_is_not_listed(client, partnership):
    assert "Learning partnership" in text(client.get("/partnerships/"))
    partnership.closed_at = timezone.now()
    partnership.save()

    assert "There are no partnerships yet" in text(client.get("/partnerships/"))


def test_the_list_counts_the_members_of_today(partnership):
    factories.membership(partnership, factories.partner())
    factories.membership(partnership, factories.school(), ends_on="2025-09-01")

    (listed,) = Group.objects.partnerships().for_listing()

    assert (listed.school_count, listed.partner_count) == (2, 1)


# --- setting it up and describing it ----------------------------------------------------------------


def test_an_officer_sets_a_partnership_up(officer, partnership):
    typed = {"name": "Town partnership", "seats": ["head"], "profile": "informal", "organiser_name": "Lead, Town"}

    unnamed = text(send(officer, SET_UP, **typed))
    typed["organiser_email"] = "lead@town.example"
    taken = text(send(officer, SET_UP, **typed | {"name": partnership.name}))
    assert "Enter the email address of the first organiser" in unnamed
    assert "There’s already a group with this name. Choose another name." in taken
    assert 'value="Learning partnership"' in taken

    assert "The partnership is set up, and its organiser is getting an email." in text(send(officer, SET_UP, **typed))
    assert Email.objects.get().address == "lead@town.example"


def test_the_lead_describes_it_with_values_on_lines(lead, partnership, page):
    typed = {"summary": "All phases", "purpose": "To raise standards"}

    send(lead, page("describe"), **typed, values="Trust\r\n\r\n  Candour \r\n")
    many = text(send(lead, page("describe"), **typed, values="\n".join("abcdefghijklmn")))
    long = text(send(lead, page("describe"), **typed, values="x" * 201))

    partnership.refresh_from_db()
    assert (partnership.values, partnership.summary) == (["Trust", "Candour"], "All phases")
    assert "Enter 12 lines or fewer. You entered 14" in many
    assert "Shorten line 1 to 200 characters or fewer" in long


def test_who_was_overtaken_sees_what_changed_and_keeps_their_words(lead, page):
    stale = hidden(lead.get(page("describe")))
    send(lead, page("describe"), summary="", purpose="Theirs", values="Trust")

    shown = text(lead.post(page("describe"), {**stale, "summary": "", "purpose": "Mine", "values": ""}))

    assert "Someone else changed this while you had it open" in shown
    assert "Mine</textarea>" in shown
    assert "Trust</textarea>" in shown


def test_an_officer_chooses_the_clusters_of_the_authority(cast, officer, page):
    assert "It now manages North cluster." in text(send(officer, page("clusters"), clusters=[cast.cluster.pk]))
    assert "It no longer manages North cluster." in text(send(officer, page("clusters")))

    send(officer, page("clusters"), clusters=[cast.foreign_cluster.pk])

    assert not cast.partnership.manages.exists()
    assert page("describe") not in text(officer.get(cast.partnership.get_absolute_url()))


def test_the_lead_starts_a_working_party(cast, lead, page):
    typed = {"name": "Reading network", "schools": [cast.moss_bank.pk], "seats": ["teacher"], "profile": "informal"}

    shown = text(send(lead, page("new_working_party"), **typed))

    assert "Reading network has been set up, and you’re its organiser." in shown
    assert "Reading network" in text(lead.get(cast.partnership.get_absolute_url()))
    assert page("clusters") not in text(lead.get(cast.partnership.get_absolute_url()))


def test_who_only_manages_a_working_party_gets_no_link_that_is_closed_to_them(cast, lead):
    party = factories.working_party(cast.partnership)
    factories.post(factories.person(), party, "clerk")

    shown = text(lead.get(party.get_absolute_url()))

    links = re.findall(r'href="(/posts/[^"]+|/groups/[^"]+/people/new/)', shown)
    assert {lead.get(link).status_code for link in links} == {200}


# --- members ----------------------------------------------------------------------------------------


def test_members_see_who_speaks_for_each_member_and_only_some_end_a_membership(cast, lead, sign_in, page):
    factories.membership(cast.partnership, factories.partner("Ashworth College"))

    to_read, to_change = (text(each.get(page("membership"))) for each in (sign_in(cast.member), lead))

    for shown in (to_read, to_change):
        assert "Head teacher, Moss Bank" in shown
        assert shown.count("Nobody represents it yet") == 1
    for words in ("Add schools", "End<span", "Invite its leader"):
        assert words in to_change
        assert words not in to_read


def test_schools_are_invited_after_a_check(lead, partnership, page):
    school = factories.school("Green Lane Primary School")
    factories.post(factories.person(name="Head teacher, Green Lane"), school)

    assert "Green Lane Primary School" in text(lead.get(page("add_schools")))
    checked = send(lead, page("add_schools"), schools=[school.pk], **today_in("starts_on"))
    assert "Invite 1 school" in text(checked)
    assert not Email.objects.exists()
    done = text(confirm(lead, checked))

    assert "1 school is invited." in done
    assert Email.objects.get().recipient.name == "Head teacher, Green Lane"
    again = send(lead, page("add_schools"), text=str(school.urn), **today_in("starts_on"))
    assert "These schools are already members, or have been invited." in text(again)


def test_adding_a_school_says_that_its_head_teacher_reads_of_it_in_the_summary(officer, partnership, page, news_to):
    school, head = factories.school("Green Lane Primary School"), factories.person()
    factories.post(head, school)

    checked = send(officer, page("add_schools"), schools=[school.pk], **today_in("starts_on"))
    confirm(officer, checked)

    assert (len(news_to(head)), Email.objects.count()) == (1, 0)
    assert "1 person sees this in their daily summary" in text(checked)


def test_ending_a_membership_says_who_is_told(cast, lead, page, told):
    end = page("end_membership", cast.partnership.memberships.get(school=cast.moss_bank))

    assert "<li>Head teacher, Moss Bank</li>" in text(lead.get(end))
    ended = text(send(lead, end, **today_in("ends_on")))

    assert "Moss Bank Primary School is no longer in Learning partnership" in ended
    assert told().keys() == {cast.member.email}


def test_a_membership_of_a_cluster_is_not_ended_here(cast, officer):
    membership = cast.cluster.memberships.get(school=cast.moss_bank)

    assert officer.get(reverse("partnerships:end_membership", args=[membership.pk])).status_code == 404


# --- queries ----------------------------------------------------------------------------------------


@pytest.mark.parametrize("rows", [1, 5])
def test_the_pages_take_few_queries(cast, client, lead, officer, partnership, page, rows):
    for number in range(rows):
        factories.membership(partnership, factories.school())
        factories.membership(partnership, factories.partner(f"College {number}"))
        factories.cluster(managed_by=partnership)
        factories.working_party(partnership)
        factories.document(partnership, cast.lead, f"Paper {number}", reach="public")
        Question.objects.create(group=partnership, text=f"Why {number}?", answer="So")
        priority = Priority.objects.create(group=partnership, title=f"Aim {number}", reason="Why", year=years.year_of())
        factories.partnership()
    FeeScheme.objects.create(group=partnership, school_pence=100)
    membership, question = partnership.memberships.first(), partnership.questions.first()

    assert {name: queries(lead, page(name)) for name in QUERIES} == QUERIES
    assert [queries(lead, page(f"{verb}_priority", priority)) for verb in ("change", "remove")] == [6, 4]
    assert [queries(lead, page(f"{verb}_question", question)) for verb in ("change", "remove")] == [3, 3]
    assert queries(lead, page("end_membership", membership)) == 9
    assert [queries(officer, address) for address in (page("clusters"), SET_UP)] == [4, 3]
    assert [queries(client, address) for address in ("/partnerships/", page("how_we_work"))] == [1, 5]


QUERIES = {
    "how_we_work": 7,
    "membership": 5,
    "describe": 3,
    "constitution": 3,
    "new_working_party": 5,
    "add_schools": 4,
    "questions": 4,
    "new_question": 3,
    "priorities": 4,
    "new_priority": 6,
}


def test_a_working_party_starts_with_no_school_from_outside_the_partnership(cast, lead, page):
    typed = {"name": "Reading network", "schools": [cast.ferndale.pk], "seats": ["teacher"], "profile": "informal"}

    send(lead, page("new_working_party"), **typed)

    assert not Group.objects.filter(name="Reading network").exists()
