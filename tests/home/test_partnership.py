"""The page of a partnership: what everyone reads, and what its members find first."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from partnerships import years
from partnerships.audits import actions as audits
from partnerships.models import Comparator, Figure, Measure, NeedsAudit, Priority, Story
from tests import factories
from tests.pages import queries, text
from training.models import Course, Event


@pytest.fixture
def partnership(cast):
    cast.partnership.purpose, cast.partnership.values = "To raise standards", ["Trust", "Candour"]
    cast.partnership.save()
    return cast.partnership


def measured(partnership, **more):
    """A measure with one figure of the partnership's own."""
    measure = Measure.objects.create(group=partnership, source="The register", **more)
    line = Comparator.objects.create(measure=measure, name="Ashworth", is_ours=True)
    Figure.objects.create(comparator=line, year=2024, value="93.10")
    return measure


def share(partnership, by, title, reach):
    return Story.objects.create(group=partnership, title=title, text="We *read* daily.", reach=reach, shared_by=by)


def hold(partnership, by, title, **fields):
    """An event next week for which people can book."""
    now, today = timezone.now(), timezone.localdate()
    numbers = {"places_per_school": 2, "minimum": 1, "maximum": 9, "net_pence": 0}
    course = Course.objects.create(
        group=partnership, title=title, commissioned_by=by, opened_at=now, decide_on=today, free_until=today, **numbers
    )
    starts_at = now + timedelta(days=7)
    session = course.sessions.create(
        starts_at=starts_at, ends_at=starts_at + timedelta(hours=1), room="Hall", capacity=9
    )
    return Event.objects.create(course=course, session=session, kind="Conference", **fields)


def test_everyone_reads_what_it_is_for_and_what_it_achieves_but_no_names(cast, client, partnership):
    measured(partnership, title="Attendance", unit="%", is_public=True)
    measured(partnership, title="Exclusions")
    share(partnership, cast.member, "Ten minutes a day", "public")
    share(partnership, cast.member, "Boys in year 9", "members")
    hold(partnership, cast.lead, "Every child talks", is_public=True)
    hold(partnership, cast.lead, "Heads’ day")
    factories.meeting(partnership, cast.lead, cast.moss_bank)
    Priority.objects.create(group=partnership, title="Reading in year 3", reason="Results", year=years.year_of())

    shown = text(client.get(partnership.get_absolute_url()))

    for words in ("To raise standards", "Candour", "Moss Bank Primary School", "Attendance", "Ashworth 93.10%"):
        assert words in shown
    for words in (
        "Ten minutes a day",
        "We read daily.",
        "Every child talks",
        "They pay no fee",
        "Send a message to the organisers",
    ):
        assert words in shown
    for words in (
        "Exclusions",
        "Boys in year 9",
        "Heads’ day",
        "Spring meeting",
        "Reading in year 3",
        "Lead, Learning partnership",
    ):
        assert words not in shown


def test_members_find_first_what_waits_for_them(cast, sign_in, partnership):
    audit = NeedsAudit(group=partnership, year=2030, closes_on=timezone.localdate() + timedelta(days=9))
    audit.opened_by = cast.lead
    audits.open_audit(audit, ["Reading", "Maths"], by=cast.lead)
    factories.meeting(partnership, cast.lead, cast.moss_bank)
    factories.document(partnership, cast.lead, "Minutes of May")
    party = factories.working_party(partnership)
    Priority.objects.create(group=partnership, title="Reading in year 3", reason="Results", year=years.year_of())
    member = sign_in(cast.member)

    shown = text(member.get(partnership.get_absolute_url()))

    order = ["What does your school need most?", "Spring meeting", "Reading in year 3", "Minutes of May"]
    assert sorted(order, key=shown.index) == order
    assert party.name in shown
    assert "Candour" not in shown
    assert "Candour" in text(member.get(f"{partnership.get_absolute_url()}?public"))
    assert "Reading in year 3" not in text(sign_in(cast.outsider).get(partnership.get_absolute_url()))

    audits.answer(audit, cast.moss_bank, themes=[audit.themes.first()], by=cast.member)
    assert "What does your school need most?" not in text(member.get(partnership.get_absolute_url()))


def test_a_business_manager_sees_no_meetings_documents_or_people_of_a_statutory_board(cast, sign_in):
    board = factories.partnership("Board", cast.moss_bank, cast.brook_lane, profile="statutory")
    factories.meeting(board, cast.officer, cast.moss_bank)
    factories.document(board, cast.officer, "Minutes of May")
    urls = board.get_absolute_url(), reverse("partnerships:membership", args=[board.slug])

    head, sbm = ("".join(text(client.get(url)) for url in urls) for client in map(sign_in, (cast.member, cast.sbm)))

    for words in ("Spring meeting", "Minutes of May", str(cast.organiser)):
        assert words in head
        assert words not in sbm
    assert "Nobody represents it yet" not in sbm
    assert reverse("book_meeting", args=[board.slug]) not in sbm


def test_a_closed_or_empty_partnership_says_so(client, partnership):
    empty = text(client.get(factories.partnership(name="New partnership").get_absolute_url()))
    partnership.closed_at = timezone.now()
    partnership.save()

    assert "It has no members yet." in empty
    assert "This partnership closed on" in text(client.get(partnership.get_absolute_url()))


@pytest.mark.parametrize("rows", [1, 5])
def test_it_takes_few_queries(cast, client, sign_in, partnership, rows):
    for number in range(rows):
        factories.membership(partnership, factories.school())
        factories.membership(partnership, factories.partner(f"College {number}"))
        factories.working_party(partnership)
        factories.document(partnership, cast.lead, f"Paper {number}", reach="public")
        factories.meeting(partnership, cast.lead, cast.moss_bank)
        measured(partnership, title=f"Measure {number}", is_public=True)
        share(partnership, cast.member, f"Story {number}", "public")
        hold(partnership, cast.lead, f"Event {number}", is_public=True)
        Priority.objects.create(group=partnership, title=f"Aim {number}", reason="Why", year=years.year_of())
    page, member = partnership.get_absolute_url(), sign_in(cast.member)

    assert [queries(client, page), queries(member, page), queries(member, f"{page}?public")] == [9, 11, 11]


def test_a_measure_for_members_is_not_shown_where_none_is_public(client, partnership):
    measured(partnership, title="Exclusions")

    assert "Exclusions" not in text(client.get(partnership.get_absolute_url()))


def test_a_withdrawn_document_is_not_named(cast, sign_in, partnership):
    factories.document(partnership, cast.lead, "Sent by mistake", withdrawn_at=timezone.now(), withdrawn_by=cast.lead)

    assert "Sent by mistake" not in text(sign_in(cast.member).get(partnership.get_absolute_url()))
