"""What a search finds, and for whom."""

import random
import re
from datetime import date
from html import unescape

import pytest
import time_machine
from django.core.files.base import ContentFile
from django.urls import reverse
from django.utils import timezone
from django.utils.html import strip_tags

from clusters.models import Grant, Post
from clusters.permissions.table import GROUP_JOBS, SCHOOL_JOBS, Permission
from documents import uploads
from home.search.results import START, Search
from ledger import actions as ledger
from ledger.models import SharedInvoice
from meetings.agenda.actions import read_paper
from meetings.models import ConfidentialPart, Decision, Followup, Minutes, Note, Paper
from partnerships.stories.models import Story
from tests import factories
from tests.ledger.conftest import seven
from tests.pages import queries, text
from tests.training.events.typed import publish
from training.models import Course, Event

__all__ = ["seven"]


def results(user, typed):
    return Search(user, typed, show=100).results


def names(user, typed):
    """[(kind, title)] of what `user` finds."""
    return [(result.kind, str(result)) for result in results(user, typed)]


def meeting_about(group, by, school, about, *, day="2026-06-11", is_sent=True):
    """A meeting with minutes, which decided something."""
    meeting = factories.meeting(group, by, school, day=day, title="Heads’ meeting")
    Minutes.objects.create(meeting=meeting, started_by=by, sent_at=timezone.now() if is_sent else None)
    item = meeting.agenda.create(position=1, text="Any other business")
    Note.objects.create(item=item, text=f"We talked about {about}.", changed_by=by)
    Decision.objects.create(meeting=meeting, text=f"We share {about}.", recorded_by=by)
    Followup.objects.create(meeting=meeting, text=f"Ask for {about}", owner=by, due_on=date(2026, 7, 1), recorded_by=by)
    return meeting


def fill(group, by, school):
    """{(kind, address)} of a row of every kind about zebras in `group`."""
    meeting = meeting_about(group, by, school, "a zebra")
    file = uploads.check(ContentFile(b"Quotes", "quotes.txt"))
    paper = Paper.store(file, by=by, item=meeting.agenda.get(), title="Quotes", text="A zebra costs more.")
    invoice = SharedInvoice(group=group, title="A zebra", net_pence=100, vat_pence=0, split="equal")
    course = Course(group=group, title="Riding a zebra", provider="A trainer", net_pence=100, commissioned_by=by)
    course.places_per_school = course.minimum = course.maximum = 1
    course.decide_on = course.free_until = date(2026, 6, 1)
    course.save()
    rows = {
        "Costs": ledger.draft(invoice, parts={school: 1}, payers={school: (100, 0)}, by=by),
        "Training": course,
        "Stories": Story.objects.create(group=group, title="Our zebra", text="It worked.", shared_by=by),
        "Documents": factories.document(group, by, title="Zebra policy"),
        "Meetings": meeting.minutes,
        "Actions": meeting,
        "Decisions": meeting.decisions.get(),
    }
    pages = {(kind, row.get_absolute_url()) for kind, row in rows.items()}
    return pages | {("Papers", reverse("meetings:paper", args=[paper.pk]))}


@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.trial) for seed in range(1, 4))])
def test_people_find_what_they_may_open_and_nothing_else(cast, sign_in, seed):
    """Whoever they are: their jobs and what was granted to them are drawn by lot."""
    draw = random.Random(seed)
    schools = [cast.moss_bank, cast.brook_lane, cast.far_away]
    groups = [cast.cluster, cast.governors, cast.foreign_cluster, cast.partnership]
    pages = set().union(*(fill(group, cast.organiser, draw.choice(schools)) for group in groups))
    people = [factories.person(name=f"Zebra {number}") for number in range(8)]
    for person in people:
        for place in draw.sample([*schools, *groups, cast.ashworth], draw.randint(0, 2)):
            jobs = {"school": SCHOOL_JOBS, "group": GROUP_JOBS}.get(place._meta.model_name, ["officer", "adviser"])
            factories.post(person, place, draw.choice(jobs))
    for what in ("papers", "accounts"):
        reader = {"to_person": draw.choice(people)} if what == "accounts" else {"to_group": draw.choice(groups[1:])}
        Grant.objects.create(group=groups[0], what=what, granted_by=cast.organiser, **reader)

    numbers = set()
    for person in people:
        client, found = sign_in(person), results(person, "zebras")
        may_open = {(kind, url) for kind, url in pages if client.get(url).status_code == 200}
        posts = [post for post in Post.objects.filter(authority=None) if post.user in people]
        may_see = [post for post in posts if person.has_perm(Permission.POST_VIEW, post)]

        assert {(result.kind, result.url) for result in found if result.kind != "People"} == may_open
        assert len(found) == len(may_open) + len(may_see)
        numbers.add(len(found))
    assert len(numbers) > 2


def test_a_decision_of_last_june_comes_first(cast):
    june = meeting_about(cast.cluster, cast.organiser, cast.brook_lane, "one speech therapist")
    june.agenda.create(position=2, text="Speech therapy in our schools")

    assert names(cast.member, "speech therapy")[0] == ("Decisions", "We share one speech therapist.")


def test_drafts_and_confidential_parts_are_never_found(cast):
    meeting = meeting_about(cast.cluster, cast.organiser, cast.brook_lane, "a zebra", is_sent=False)
    part = ConfidentialPart.objects.create(
        meeting=meeting, title="A secret zebra", text="A zebra", changed_by=cast.organiser
    )
    part.readers.add(cast.organiser)

    assert names(cast.organiser, "zebra") == []


def test_a_typing_error_does_no_harm(cast):
    meeting_about(cast.cluster, cast.organiser, cast.brook_lane, "one speech therapist")

    assert Search(cast.member, "speach therepist").meant == "speech therapist"
    assert names(cast.member, "speach therepist") == names(cast.member, "speech therapist") != []
    assert Search(cast.outsider, "speach therepist").meant == ""


def test_people_are_found_by_what_they_do_and_schools_by_number(cast):
    assert ("People", str(cast.principal)) in names(cast.organiser, "principal east college")
    assert ("People", str(cast.member)) in names(cast.organiser, "head teacher moss bank")
    assert names(cast.outsider, str(cast.moss_bank.urn)) == [("Schools", str(cast.moss_bank))]


def test_the_page_marks_the_words_and_escapes_the_rest(cast, sign_in):
    meeting_about(cast.cluster, cast.organiser, cast.brook_lane, "one <b>speech</b> therapist")

    page = text(sign_in(cast.member).get("/search/", {"q": "speech"}))

    assert "We share one &lt;b&gt;<mark>speech</mark>&lt;/b&gt; therapist." in page


def test_the_page_counts_each_kind_and_shows_one_of_them(cast, sign_in):
    for day in range(10, 21):
        meeting_about(cast.cluster, cast.organiser, cast.brook_lane, "a zebra", day=f"2026-06-{day}")

    page = text(sign_in(cast.member).get("/search/", {"q": "zebra", "only": "Decisions"}))

    assert 'Everything <span class="small">33</span>' in page
    assert 'aria-current="true">Decisions <span class="small">11</span>' in page
    assert "Ask for" not in page
    assert "Show 1 more" in page


@time_machine.travel("2026-07-01T12:00Z", tick=False)
def test_a_group_leads_to_all_its_decisions_the_latest_first(cast, sign_in):
    factories.membership(cast.foreign_cluster, cast.moss_bank)
    for group, about in (cast.cluster, "a bus"), (cast.cluster, "a therapist"), (cast.foreign_cluster, "a zebra"):
        meeting_about(group, cast.organiser, cast.brook_lane, about, day=f"2026-06-{10 + len(about)}")
    client = sign_in(cast.member)
    (link,) = re.findall(r'href="(/search/\?group=[^"]+)"', text(client.get(cast.cluster.get_absolute_url())))

    page = text(client.get(unescape(link)))

    assert re.findall(r">We share ([a-z ]+)\.</a>", page) == ["a therapist", "a bus"]
    assert f"Only in {cast.cluster}." in page
    assert "a bus" not in text(client.get(unescape(link) + "&q=therapist"))
    assert "We share" not in text(sign_in(cast.outsider).get(unescape(link)))


def test_queries(cast, sign_in):
    client = sign_in(cast.member)
    client.get("/")
    fill(cast.cluster, cast.organiser, cast.brook_lane)
    one = queries(client, "/search/?q=zebra")
    for day in range(12, 16):
        meeting_about(cast.cluster, cast.organiser, cast.brook_lane, "a zebra", day=f"2026-06-{day}")

    assert queries(client, "/search/?q=zebra") == one <= 9
    assert queries(client, "/search/?q=nothing+of+that+kind") <= 11
    assert queries(client, f"/search/?q=zebra&group={cast.cluster.pk}") == one - 1  # none for schools


@pytest.mark.parametrize("typed", ["", " ", "&|!", "'", "the", "a:*", "%00", "\0", "x" * 5000, "-1", "9" * 99])
def test_anything_can_be_typed(cast, sign_in, typed):
    assert sign_in(cast.member).get("/search/", {"q": typed}).status_code == 200


def test_a_mark_that_someone_typed_stops_no_search(cast, sign_in):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    meeting.agenda.create(position=1, text="A zebra", detail=START)

    assert "zebra" in text(sign_in(cast.member).get("/search/", {"q": "zebra"}))


def test_a_kind_that_cannot_be_is_ignored(cast, sign_in):
    assert sign_in(cast.member).get("/search/?q=moss&only=%00").status_code == 200


@pytest.mark.parametrize(
    ("title", "typed"),
    [
        *((title, title) for title in ["Budget 2026/27", "Budget 2026-27", "SEND/EAL review", "Policy 1.5", "Re-do"]),
        ("Invoice INV-204", "inv 204"),
        ("Invoice INV-204", "204"),
        ("Years 5 and 6", "years 5/6"),
    ],
)
def test_words_that_are_joined_by_a_sign_are_found(cast, title, typed):
    for each in (title, "Budget 2025/26"):
        factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, title=each)

    assert names(cast.member, typed) == [("Meetings", title)]


def test_a_partner_is_found_by_its_name(cast, sign_in):
    page = cast.college.get_absolute_url()

    assert page in text(sign_in(cast.organiser).get(reverse("search"), {"q": "East College"}))


def test_a_person_is_found_without_the_accents_of_their_name(cast):
    for name in ("Siân Glyndŵr", "Sian Smith"):
        factories.post(factories.person(name=name), cast.moss_bank, "teacher")

    for typed in ("Sian", "Siân", "sian glyndwr"):
        assert ("People", "Siân Glyndŵr") in names(cast.member, typed)


def test_a_school_is_found_without_the_accents_of_its_name(cast, client):
    school = factories.school("Ysgol Glan-y-Môr")

    assert names(cast.member, "Glan y Mor") == [("Schools", school.name)]
    assert school.name in text(client.get("/find-a-school/", {"q": "Glan y Mor"}))


@pytest.mark.parametrize("typed", ["What did we agree about spelling?", "when was spelling agreed?"])
def test_a_question_finds_the_decision_although_the_minutes_have_its_very_words(cast, typed):
    meeting_about(cast.cluster, cast.organiser, cast.brook_lane, "spelling")
    Note.objects.update(text="We agreed how to mark spelling.")

    assert names(cast.member, typed)[0] == ("Decisions", "We share spelling.")
    assert Search(cast.member, typed).meant == ""


def test_the_subject_of_a_question_is_searched_once(cast, django_assert_max_num_queries):
    with django_assert_max_num_queries(12) as asked:
        Search(cast.member, "What did we agree about spelling?")

    assert len({query["sql"] for query in asked}) == len(asked)


def test_a_question_without_another_subject_is_searched_as_it_was_typed(cast):
    meeting_about(cast.cluster, cast.organiser, cast.brook_lane, "spelling")
    Decision.objects.update(text="The minutes were agreed.")

    assert ("Decisions", "The minutes were agreed.") in names(cast.member, "When did we agree the minutes?")


def test_without_words_no_other_spelling_is_looked_for(cast, django_assert_num_queries):
    with django_assert_num_queries(6):
        assert Search(cast.member, "", group=cast.cluster.pk).results == []


def test_public_documents_are_found_only_of_ones_own_groups(cast):
    factories.document(cast.cluster, cast.organiser, title="Zebra policy", reach="public")
    factories.document(cast.foreign_cluster, cast.outsider, title="Zebra rules", reach="public")

    for reader in cast.member, cast.site_manager, cast.governor, cast.officer:
        assert names(reader, "zebra") == [("Documents", "Zebra policy")]


@pytest.mark.parametrize("typed", ["maths", "history", "moderation maths", "History/maths"])
def test_a_word_beside_a_slash_is_found(cast, typed):
    meeting_about(cast.cluster, cast.organiser, cast.moss_bank, "History/maths moderation")

    assert {kind for kind, _ in names(cast.member, typed)} == {"Decisions", "Actions", "Meetings"}


def test_an_event_is_found_by_those_whom_it_invites(cast, sign_in):
    event = publish(cast.cluster, by=cast.organiser)

    (found,) = results(cast.site_manager, "child talks")

    assert sign_in(cast.site_manager).get(found.url, follow=True).wsgi_request.path == event.get_absolute_url()
    assert names(cast.outsider, "child talks") == []
    event.course.other_groups.add(cast.foreign_cluster)
    teacher = factories.post(factories.person(), cast.far_away, "teacher").user
    assert names(teacher, "child talks") == [("Training", "Every child talks")]


@pytest.mark.parametrize("why", ["for other jobs", "not published", "the school has left", "the school joins later"])
def test_an_event_is_not_found_by_those_who_cannot_open_it(cast, sign_in, why):
    event, memberships = publish(cast.cluster, by=cast.organiser), cast.moss_bank.memberships
    if why == "for other jobs":
        Event.objects.update(jobs=["teacher"])
        factories.post(cast.site_manager, cast.far_away, "teacher")
    elif why == "not published":
        Course.objects.update(opened_at=None, confirmed_at=None)
    elif why == "the school has left":
        memberships.update(ends_on=timezone.localdate())
    else:
        memberships.update(starts_on="2027-09-01")

    assert sign_in(cast.site_manager).get(event.get_absolute_url()).status_code == 404
    assert names(cast.site_manager, "child talks") == []


@pytest.mark.parametrize("typed", ["english", "English/maths", "2026/27", "HR/POL/014", "www.gov.uk/guidance/exams"])
def test_what_has_a_slash_is_found_in_a_paper_and_quoted_as_it_was_written(cast, typed):
    item = factories.meeting(cast.cluster, cast.organiser, cast.moss_bank).agenda.create(position=1, text="Results")
    read_paper(factories.paper(item, content=b"English/maths in 2026/27: see HR/POL/014 or www.gov.uk/guidance/exams"))

    (found,) = results(cast.member, typed)

    assert found.kind == "Papers"
    assert "<mark>" in found.text
    assert typed.lower() in strip_tags(found.text).lower()
    assert " / " not in found.text


def test_a_word_beside_a_slash_is_marked(cast, sign_in):
    meeting_about(cast.cluster, cast.organiser, cast.moss_bank, "English/maths moderation")

    page = text(sign_in(cast.member).get("/search/", {"q": "maths"}))

    assert "We share English/<mark>maths</mark> moderation." in page
    assert "talked about English/<mark>maths</mark> moderation" in page


@pytest.mark.parametrize("typed", ["0042", "2027/0042", "LB 2027 0042", "LB/2027/0042"])
def test_an_invoice_is_found_by_a_part_of_its_number(seven, typed):
    seven.drafted(invoice_reference="LB/2027/0042")
    seven.drafted(invoice_reference="LB/2027/0043", title="Another")

    assert names(seven.organiser, typed) == [("Costs", "IOSH Managing Safely")]


def test_a_recharge_is_found_by_its_reference_if_one_may_open_it(seven, cast):
    recharge = seven.issued().recharges.get(debtor_school=seven.schools[1])

    for person in seven.heads[:2]:
        assert [result.url for result in results(person, recharge.reference)] == [recharge.get_absolute_url()]
    assert results(cast.outsider, recharge.reference) == []


def test_a_correction_is_told_from_its_invoice(seven):
    invoice = seven.issued()
    SharedInvoice.objects.filter(pk=seven.drafted().pk).update(corrects=invoice, reason="A credit note")

    assert {result.state for result in results(seven.organiser, "IOSH")} == {"Shared invoice", "Correction"}


@pytest.mark.parametrize(("typed", "meant"), [("Mrs Nair", "Nair"), ("headteacher Nair", "head teacher Nair")])
def test_people_are_found_as_schools_call_them(cast, typed, meant):
    type(cast.member).objects.filter(pk=cast.member.pk).update(name="Priya Nair")

    found = Search(cast.organiser, typed)

    assert (found.meant, [str(result) for result in found.results]) == (meant, ["Priya Nair"])


@pytest.mark.parametrize(("title", "typed"), [("Minutes of May", "minibus"), ("Room 250", "£1250")])
def test_another_word_or_number_is_not_taken_for_a_typing_error(cast, title, typed):
    factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, title=title)

    assert names(cast.member, typed) == []


def test_what_was_withdrawn_is_not_found(cast):
    fill(cast.cluster, cast.organiser, cast.brook_lane)
    assert {"Stories", "Documents"} <= set(dict(names(cast.member, "zebra")))

    cast.cluster.stories.update(withdrawn_at=timezone.now())
    cast.cluster.documents.update(withdrawn_at=timezone.now(), withdrawn_by=cast.organiser)

    assert not {"Stories", "Documents"} & set(dict(names(cast.member, "zebra")))


def test_a_governor_finds_only_the_documents_that_are_for_governors(cast):
    factories.document(cast.cluster, cast.organiser, title="Zebra policy", reach="governors")
    factories.document(cast.cluster, cast.organiser, title="Zebra complaint")

    assert names(cast.governor, "zebra") == [("Documents", "Zebra policy")]


def test_nobody_is_found_who_is_only_invited_or_has_left(cast):
    for name, fields in ("Here", {}), ("Invited", {"accepted_at": None}), ("Gone", {"ends_on": timezone.localdate()}):
        post = factories.post(factories.person(name=f"Zebra {name}"), cast.moss_bank, "teacher")
        Post.objects.filter(pk=post.pk).update(**fields)

    assert names(cast.member, "zebra") == [("People", "Zebra Here")]
