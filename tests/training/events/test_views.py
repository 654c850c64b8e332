"""An organiser plans an event on one page, publishes it, and changes or cancels it."""

import io
import subprocess
from datetime import UTC, datetime
from unittest import mock

import pytest
from django.core.cache import caches
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone
from pypdf import PdfReader

from tests import factories
from tests.pages import confirm, press, queries, send, submit, text, words
from tests.training.events.typed import EVENT, publish
from training.costs.actions import BOOKED, places_by_school
from training.events import actions
from training.models import Course, Event, Session
from training.tickets import actions as tickets


@pytest.fixture
def plan(cast, sign_in):
    """Plan an event of the cluster as its organiser; the page that follows."""
    url = reverse("training:plan_event", args=[cast.cluster.slug])
    return lambda **typed: send(sign_in(cast.organiser), url, **EVENT | typed)


@pytest.fixture
def event(plan):
    plan()
    return Event.objects.get()


def test_one_form_makes_the_page_that_others_will_see(cast, plan, sign_in, client):
    page = text(plan())

    event = Event.objects.get()
    assert "Nobody has been told yet" in page
    assert "Northmoor College, Station Road" in page
    assert "<h3>Hassan Ali</h3>" in page
    assert [(str(item), item.detail, item.capacity) for item in event.items.with_taken()][1:4] == [
        ("What talking does for reading", "Beth Lawson, main hall", None),
        ("Twenty words a week", "Kasia Nowak, room 4", 1),
        ("When a child says nothing", "Hassan Ali, room 7", 12),
    ]
    assert sign_in(cast.site_manager).get(event.get_absolute_url()).status_code == 404
    assert client.get(event.get_absolute_url()).status_code == 302


def test_a_programme_that_cannot_be_read_says_which_line(plan):
    page = text(plan(programme="9am Tea\nLunch"))

    assert "Start line 2 with a time" in page
    assert "Shorten line 1, or put a comma after its title" in text(plan(programme=f"9am {'Tea ' * 50}"))
    assert "Nothing else starts at 11am" in text(plan(programme="9am Tea\n11am Phonics (5 places)"))
    assert not Event.objects.exists()


def test_an_evening_needs_no_pm(plan):
    assert "must end after it starts" in text(plan(start="6pm", end="8am"))

    assert "6pm to 8pm" in text(plan(start="6", end="8", programme="11 Setting up\n6 Tea\n7.15 Quiz"))
    assert [item.line for item in Event.objects.get().items.with_taken()] == [
        "11am Setting up",
        "6pm Tea",
        "7:15pm Quiz",
    ]


def test_a_breakfast_event_needs_only_one_am(plan):
    assert "6:30am to 8:30am" in text(plan(start="6:30", end="8:30am", programme="6:30 Tea\n7.15 Talk"))
    assert [item.line for item in Event.objects.get().items.with_taken()] == ["6:30am Tea", "7:15am Talk"]


def test_publishing_tells_those_it_is_for(cast, event, sign_in, told):
    told()
    client, url = sign_in(cast.organiser), reverse("training:publish_event", args=[event.pk])
    people = [person.email for person in event.invited() if person != cast.organiser]

    assert f"{len(people)} other people get an email" in text(client.get(url))
    send(client, url)

    subject = "Book your place: Every child talks, Thursday 11 March"
    assert told() == {person: [subject] for person in people}
    assert sign_in(cast.site_manager).get(event.get_absolute_url()).status_code == 200
    assert sign_in(cast.outsider).get(event.get_absolute_url()).status_code == 404


def test_booking_after_the_session_has_ended_loses_nothing_and_shows_nothing_of_the_event(cast, event, client):
    actions.publish(event, by=cast.organiser)

    booked = client.post(event.get_absolute_url(), {"needs": "No nuts"})
    missing = client.post(reverse("training:event", args=[event.pk + 1]), {"needs": "No nuts"})

    assert (booked.status_code, missing.status_code) == (403, 403)
    assert "No nuts" in words(booked)
    assert words(booked) == words(missing)


def test_an_event_for_some_jobs_invites_only_them(cast, plan):
    invited = cast.site_manager
    plan(jobs=["site_manager"])
    event = Event.objects.get()

    assert list(event.invited()) == [invited]
    assert event.school_of(cast.site_manager) == cast.moss_bank
    assert event.school_of(cast.member) is None
    assert list(Event.objects.inviting(cast.site_manager)) == [event]
    assert not Event.objects.inviting(cast.member).exists()


def test_an_event_keeps_its_priority_when_it_changes_in_the_next_school_year(cast, event, sign_in):
    event.course.priority = cast.cluster.priorities.create(title="Early language", reason="Results", year=2025)
    event.course.save()
    client, url = sign_in(cast.organiser), reverse("training:change_event", args=[event.pk])

    press(client, client.get(url), room="The town hall")

    assert Course.objects.get().priority


def test_an_event_is_for_someone(plan):
    assert "Enter 1 or more" in text(plan(maximum="0"))


def test_a_job_at_one_school_invites_nobody_to_events_of_another(cast, plan):
    other = factories.school()
    factories.cluster("South cluster", other)
    factories.post(cast.member, other, "site_manager")
    plan(jobs=["site_manager"])

    assert Event.objects.get().school_of(cast.member) is None
    assert not Event.objects.inviting(cast.member).exists()


def test_nothing_is_published_in_a_closed_group(cast, event):
    cast.cluster.closed_at = timezone.now()
    cast.cluster.save()

    with pytest.raises(ValidationError, match="North cluster was closed"):
        actions.publish(event, by=cast.organiser)


def test_changing_keeps_what_was_typed_and_each_part_of_the_day(cast, event, sign_in):
    client, url = sign_in(cast.organiser), reverse("training:change_event", args=[event.pk])
    before = {item.title: item.pk for item in event.items.all()}
    typed = EVENT["programme"].replace("Twenty words", "Twenty new words").replace("2:30pm", "2pm")

    press(client, client.get(url), programme=typed, room="The town hall")

    event.refresh_from_db()
    after = {item.title: item.pk for item in event.items.all()}
    assert after["Twenty new words a week"] == before["Twenty words a week"]
    assert after["What we’ll do on Monday"] == before["What we’ll do on Monday"]
    assert event.session.where == "The town hall"
    assert event.speakers == ["Beth Lawson, reads with children", "Hassan Ali"]


def test_a_cancelled_event_says_why(cast, event, sign_in):
    page = send(sign_in(cast.organiser), reverse("training:cancel_event", args=[event.pk]), reason="Snow")

    assert "This event was cancelled on Monday 23 November 2026: Snow" in text(page)
    programme = sign_in(cast.organiser).get(reverse("training:programme", args=[event.pk]))
    assert "Cancelled Snow" in PdfReader(io.BytesIO(programme.content)).pages[0].extract_text()


def test_the_address_of_its_course_leads_to_the_event(cast, event, sign_in):
    assert sign_in(cast.organiser).get(Course.objects.get().get_absolute_url()).url == event.get_absolute_url()


def test_the_search_calls_it_an_event(cast, event, sign_in):
    found = sign_in(cast.organiser).get(reverse("search"), {"q": "child talks"})

    assert "North cluster Event" in words(found)


def test_public_events_are_listed_for_everyone(cast, plan, sign_in, client):
    plan(is_public="on")
    event = Event.objects.get()
    assert "Every child talks" not in text(client.get(reverse("training:events")))
    assert "page is public" not in text(sign_in(cast.organiser).get(reverse("training:cancel_event", args=[event.pk])))

    send(sign_in(cast.organiser), reverse("training:publish_event", args=[event.pk]))

    for address in (reverse("training:events"), reverse("home")):
        assert event.get_absolute_url() in text(client.get(address))
    assert "SUMMARY:Every child talks" in client.get(reverse("training:events_ics")).content.decode()
    assert "DTSTART:20270311T090000Z" in client.get(reverse("training:event_ics", args=[event.pk])).content.decode()
    assert client.get(reverse("training:programme", args=[event.pk])).content.startswith(b"%PDF")
    assert 'content="Conference on early language, Thursday 11 March' in text(client.get(event.get_absolute_url()))
    assert queries(client, event.get_absolute_url()) <= 12


@pytest.fixture
def real_cache(settings):
    settings.CACHES = {**settings.CACHES, "template_fragments": settings.CACHES["forms"]}


def test_everyone_shares_a_copy_of_the_next_events(cast, client, real_cache):
    caches["template_fragments"].clear()
    publish(cast.cluster, by=cast.organiser, is_public="on")
    page, file = reverse("training:events"), reverse("training:events_ics")
    assert all("Every child talks" in client.get(address).text for address in (page, file))

    Course.objects.update(title="Every child reads")

    assert all("Every child talks" in client.get(address).text for address in (page, file))
    assert [queries(client, page), queries(client, file)] == [0, 0]
    assert "Every child reads" in client.get(f"{page}?page=2").text


def test_a_programme_is_drawn_again_only_when_it_changes(cast, plan, sign_in, real_cache):
    plan()
    event, client = Event.objects.get(), sign_in(cast.organiser)
    address = reverse("training:programme", args=[event.pk])

    with mock.patch("subprocess.run", wraps=subprocess.run) as started:
        first, second = client.get(address), client.get(address)
        submit(client, "training:change_event", event.pk, title="Every child reads")
        changed = client.get(address)

    assert first.content == second.content != changed.content
    assert started.call_count == 2


def test_a_programme_that_fails_is_not_tried_for_each_visitor(cast, plan, sign_in, real_cache):
    plan()
    client, address = sign_in(cast.organiser), reverse("training:programme", args=[Event.objects.get().pk])

    with mock.patch("subprocess.run", side_effect=subprocess.TimeoutExpired("python", 15)) as started:
        pages = [text(client.get(address, follow=True)) for _ in range(2)]

    assert all("You can print this page instead" in page for page in pages)
    assert started.call_count == 1


def test_the_browser_keeps_no_copy_of_a_guests_form(cast, plan, sign_in, client):
    plan(is_public="on")
    event = Event.objects.get()
    send(sign_in(cast.organiser), reverse("training:publish_event", args=[event.pk]))

    assert "no-store" in client.get(event.get_absolute_url())["Cache-Control"]


def test_other_groups_are_invited_and_their_people_told(cast, event, sign_in, told):
    client, school, head = sign_in(cast.officer), factories.school(), factories.person("head@south.example")
    factories.post(head, school)
    other = factories.cluster("South cluster", school)
    send(client, reverse("training:publish_event", args=[event.pk]))
    told()
    assert "Far cluster" not in text(client.get(reverse("training:invite_groups", args=[event.pk])))

    send(client, reverse("training:invite_groups", args=[event.pk]), groups=[str(other.pk)])

    assert told() == {head.email: ["Book your place: Every child talks, Thursday 11 March"]}
    assert Event.objects.get().school_of(head) == school
    assert list(Event.objects.inviting(head)) == [event]


def test_the_groups_page_names_events_that_everyone_can_go_to(cast, client, plan, sign_in):
    for typed in ({"title": "For everyone", "is_public": "on"}, {"title": "For us"}):
        page = plan(**typed)
        send(sign_in(cast.organiser), page.request["PATH_INFO"] + "publish/")

    page = text(client.get(cast.cluster.get_absolute_url()))

    assert "For everyone" in page
    assert "For us" not in page


def test_its_cost_is_shared_by_the_schools_whose_people_came(cast, plan):
    plan(is_public="on")
    event = actions.publish(Event.objects.get(), by=cast.organiser)
    tickets.book(event, [], by=cast.member)
    tickets.confirm(tickets.ask(event, [], name="Pat", email="pat@parents.example"))

    assert places_by_school(event.course, BOOKED) == {cast.moss_bank: 1}


@pytest.mark.parametrize("rows", [1, 5])
def test_its_pages_take_few_queries(cast, client, sign_in, rows):
    events = [publish(cast.cluster, by=cast.organiser, title=f"Day {row}", is_public="on") for row in range(rows)]
    Session.objects.update(host_school=cast.moss_bank)
    choices = list(events[0].items.all())[2:3]
    for _ in range(rows):
        tickets.book(events[0], choices, by=factories.person())
    page, guests = events[0].get_absolute_url(), reverse("training:guests", args=[events[0].pk])
    organiser, member = sign_in(cast.organiser), sign_in(cast.member)

    assert [queries(reader, page) for reader in (client, member, organiser)] == [3, 6, 8]
    assert [queries(client, reverse("training:events")), queries(organiser, guests)] == [1, 7]
    assert queries(client, reverse("training:events_ics")) == 1


def test_an_event_starts_in_the_future(plan, now):
    now.move_to(datetime(2027, 3, 12, tzinfo=UTC))

    assert "The event must start in the future" in text(plan())


@pytest.mark.parametrize(
    ("name", "typed", "said"),
    [("change", {"date_month": "5"}, "Saved."), ("cancel", {"reason": "No time"}, "The event is cancelled.")],
)
def test_an_event_that_was_never_published_is_not_over(cast, event, sign_in, now, name, typed, said):
    now.move_to(event.session.ends_at)
    client = sign_in(cast.organiser)

    assert "Change it first" in text(client.get(reverse("training:publish_event", args=[event.pk])))
    with pytest.raises(ValidationError, match="Change it first"):
        actions.publish(event, by=cast.organiser)
    assert said in text(submit(client, f"training:{name}_event", event.pk, **typed))


def test_a_day_on_which_a_school_is_closed_is_checked_first(cast, plan, sign_in):
    cast.ferndale.closed_days.create(day="2027-03-11", reason="INSET")

    checked = plan()

    assert "Ferndale Primary School is closed on Thursday 11 March" in text(checked)
    assert "Nobody has been told yet" in text(confirm(sign_in(cast.organiser), checked))
    assert Event.objects.get().items.count() == 5


@pytest.mark.parametrize(
    ("line", "title"),
    [
        ("9:30am - 10 ways to read", "10 ways to read"),
        ("9:30am - 1:1 tutoring", "1:1 tutoring"),
        ("9:30am - 11-16 curriculum", "11-16 curriculum"),
        ("9:30am Keeping children safe (2026)", "Keeping children safe (2026)"),
        ("9:30am - 10:15 Welcome", "Welcome"),
        ("9:30am - 10 am Welcome", "Welcome"),
        ("9:30am - 12 noon Welcome", "Welcome"),
        ("9:30 - 10 Welcome", "Welcome"),
        ("9:30 - 1:1 tutoring", "1:1 tutoring"),
        ("10am - 12, Workshops", "Workshops"),
        ("10am - 12 - Workshops", "Workshops"),
        ("9:30am - 2027 priorities", "2027 priorities"),
        ("9:30am - 10-minute talks", "10-minute talks"),
    ],
)
def test_a_number_in_a_title_is_neither_a_time_nor_a_limit(plan, line, title):
    plan(programme=line)

    assert [(item.title, item.capacity) for item in Event.objects.get().items.all()] == [(title, None)]


def test_an_event_that_is_not_public_stays_hidden_once_people_have_booked(cast, client, sign_in):
    event = publish(cast.cluster, by=cast.organiser)
    tickets.book(event, [], by=cast.member)

    for name in ("training:events", "training:events_ics"):
        assert "Every child talks" not in client.get(reverse(name)).text
    assert sign_in(cast.outsider).get(event.get_absolute_url()).status_code == 404
