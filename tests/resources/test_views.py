"""The pages about resources."""

import pytest
from django.db.models import CharField, TextField
from django.urls import reverse

from clusters.actions import close
from clusters.models import School
from common.facts import simple_fields
from meetings.terms.models import ClosedDay, Term
from resources.bookings import actions as bookings
from resources.models import Booking, Resource
from tests import factories
from tests.pages import hidden, press, queries, send, submit, text, words
from tests.resources.helpers import at, boxes, page


@pytest.fixture
def typed(cast):
    """What people type into the form of a minibus."""
    return {
        "name": "Minibus",
        "shared_with": [cast.cluster.pk],
        "opens_at": "8am",
        "closes_at": "6pm",
        "gap_minutes": "30",
        "notice_hours": "0",
        "rate_pence": "12.50",
        "rate_unit": "hour",
        "vat_percent": "20",
        **boxes("permit", "14 1 2027"),
    }


# --- the list and the week -------------------------------------------------------------------------


def test_the_list_shows_what_is_shared_with_ones_groups(cast, minibus, share, sign_in):
    share(name="Board room", kind="room", groups=[cast.governors])

    def names(user, **query):
        return [free.resource.name for free in sign_in(user).get("/resources/", query).context["free"]]

    assert names(cast.sbm) == ["Board room", "Minibus"]
    assert names(cast.governor) == ["Board room"]
    assert names(cast.outsider) == []
    assert names(cast.sbm, what="mini BUS") == ["Minibus"]
    assert names(cast.sbm, group=cast.governors.slug) == names(cast.sbm, kind="room") == ["Board room"]


def test_the_list_finds_what_is_free_on_a_day(cast, booking, draft, share, sign_in):
    coach = share(name="Coach", opens_at="10:00", closes_at="12:00")
    bookings.book(draft(resource=coach), by=cast.sbm)
    client = sign_in(cast.member)

    def found(**query):
        return text(client.get("/resources/", {"day": "2027-01-14"} | query))

    assert "Free until 9:30am, from 12:30pm" in found()
    assert "Free all afternoon" not in found(part="afternoon")
    assert "Free all evening" in found(part="evening")
    assert "Free all day" in found(day="2027-01-15", part="day")
    assert "Coach, Brook Lane" not in found()
    assert "Nothing like that is free at that time" in found(day="2027-01-16")  # a Saturday
    assert "Check the year" in found(day="9999-12-31")


def test_on_a_closed_day_only_what_is_lent_at_weekends_is_free(cast, minibus, share, sign_in):
    share(name="Hall", kind="room", at_weekends=True)
    college = factories.partner()
    factories.membership(cast.cluster, college)
    share(name="Theatre", kind="room", owner=college)
    ClosedDay.objects.create(school=cast.brook_lane, day="2027-01-15", reason="INSET")
    client = sign_in(cast.member)

    for day, why, free in (("2026-12-25", "bank holiday", ["Hall"]), ("2027-01-15", "INSET", ["Hall", "Theatre"])):
        page = client.get("/resources/", {"day": day})
        assert [each.resource.name for each in page.context["free"]] == free
        assert f": {why}." in text(page)


def test_the_nearest_come_first(cast, share, sign_in):
    for name, school, easting in (("Coach", cast.brook_lane, 400_000), ("Van", cast.moss_bank, 390_000)):
        School.objects.filter(pk=school.pk).update(easting=easting, northing=400_000)
        share(name=name, owner=school)

    page = text(sign_in(cast.sbm).get("/resources/"))

    assert page.index("Van</a>") < page.index("Coach</a>")
    assert "Brook Lane, 6.2 miles, £12 an hour" in page


def test_others_learn_which_school_has_it_but_not_what_for(cast, booking, third, sign_in):
    address = f"{booking.resource.get_absolute_url()}?week=2027-01-16"

    for person, is_shown in ((cast.sbm, True), (cast.lender, True), (third, False)):
        client = sign_in(person)
        assert ("Swimming" in text(client.get(address))) == is_shown
        assert ("Moss Bank has it" in text(client.get(address))) != is_shown
        assert "from 12:30pm" in text(client.get(address))
        assert client.get(booking.get_absolute_url()).status_code == (200 if is_shown else 404)


@pytest.mark.parametrize("asked", ["", "soon", "2027-02-30", "9999-12-31", "0001-01-01"])
def test_an_address_that_names_no_day_shows_the_next_week_of_school(cast, minibus, sign_in, now, asked):
    now.move_to("2026-12-18T16:00Z")
    for days in (("2026-09-01", "2026-12-18"), ("2027-01-04", "2027-03-25")):
        Term.objects.create(authority=cast.ashworth, first_day=days[0], last_day=days[1])

    shown = text(sign_in(cast.sbm).get(f"{minibus.get_absolute_url()}?week={asked}"))

    assert "4 to 8 January" in shown


def test_who_may_not_book_it_sees_the_week_only(cast, minibus, sign_in):
    client, address = sign_in(cast.deputy), minibus.get_absolute_url()

    assert "Ask Brook Lane" not in text(client.get(address))
    client.post(address, {"date": "2027-01-14", "start": "10am", "end": "midday", "purpose": "Swimming"})

    assert not Booking.objects.exists()


# --- sharing and changing --------------------------------------------------------------------------


def test_something_is_shared_in_two_steps(cast, sign_in, typed):
    client, offer = sign_in(cast.lender), page("offer", cast.brook_lane)

    asked = send(client, offer, kind="vehicle")
    shared = client.post(f"{offer}?kind=vehicle", hidden(asked) | typed, follow=True)

    minibus = Resource.objects.get()
    assert "Last day of the section 19 permit" in text(asked)
    assert "£12.50 an hour plus 20% VAT" in text(shared)
    assert "Section 19 permit, valid until Thursday 14 January 2027" in text(shared)
    assert (minibus.owner, minibus.gap_minutes) == (cast.brook_lane, 30)


@pytest.mark.parametrize(
    ("wrong", "sentence"),
    [
        ({"name": ""}, "Enter the name"),
        ({"shared_with": []}, "Choose the groups that may book it"),
        ({"rate_unit": ""}, "Enter the price and choose what it’s for"),
        ({"rate_pence": "0"}, "The price must be £0.01 or more"),
        ({"closes_at": "8am"}, "The latest booking time must be after the earliest"),
        ({"gap_minutes": "-5"}, "Minutes between bookings must be 0 or more"),
        (boxes("permit", "31 2 2027"), "The last day of the section 19 permit must be a real date"),
    ],
)
def test_what_cannot_be_is_said_on_the_form(cast, sign_in, typed, wrong, sentence):
    response = sign_in(cast.lender).post(f"{page('offer', cast.brook_lane)}?kind=vehicle", typed | wrong)

    assert sentence in text(response)
    assert not Resource.objects.exists()


def test_each_fact_of_a_resource_is_declared_once(cast, minibus, sign_in, typed, emails_to):
    """Whoever adds an optional text to the model and its FACTS finds it in the form, on the page, in the emails about
    bookings and in the history, and here, without another line."""
    texts = {
        name: f"About {name}"
        for name in simple_fields(Resource)
        if isinstance(Resource._meta.get_field(name), (CharField, TextField))
    }
    client = sign_in(cast.lender)

    send(client, page("change", minibus), **typed, **texts)
    time = {"date": "2027-01-14", "start": "10am", "end": "midday"}
    send(sign_in(cast.sbm), minibus.get_absolute_url(), **time, purpose="Swimming")

    history = text(client.get(f"/schools/{cast.brook_lane.pk}/history/"))
    assert {"description", "place"} <= set(texts)
    for said in texts.values():
        assert said in text(client.get(minibus.get_absolute_url()))
        assert said in emails_to(cast.sbm)[-1].text
        assert f"is now {said}" in history


def test_of_two_who_change_it_at_once_both_are_heard(cast, minibus, sign_in, typed):
    client = sign_in(cast.lender)
    opened = hidden(client.get(page("change", minibus)))
    send(sign_in(cast.organiser), page("change", minibus), **typed, place="Garage")

    response = client.post(page("change", minibus), opened | typed | {"place": "Car park"})

    assert "Someone else changed this while you had it open" in text(response)
    assert "Garage" in text(response)


def test_whoever_stops_sharing_reads_which_bookings_are_cancelled(cast, booking, sign_in, share):
    send(sign_in(cast.lender), page("withdraw", share(name="Van")), reason="It broke down")  # cancels no booking
    address = page("withdraw", booking.resource)
    client = sign_in(cast.lender)

    assert f"Moss Bank Primary School’s booking is cancelled: {booking.when}" in text(client.get(address))
    assert "Minibus is no longer shared" in text(send(client, address, reason="It was sold"))


def test_whoever_finds_nothing_can_ask_for_cover_then(cast, sign_in):
    listed = text(sign_in(cast.member).get("/resources/?day=2027-01-14&part=morning"))

    address = f"{page('ask_cover', cast.cluster)}?date=2027-01-14&amp;start=8am&amp;end=1pm"
    assert address in listed
    asked = sign_in(cast.member).get(address.replace("&amp;", "&"))
    assert asked.context["form"].initial["end"] == "1pm"


# --- how many queries ------------------------------------------------------------------------------


@pytest.mark.parametrize("count", [1, 5])
def test_the_pages_take_few_queries(cast, share, draft, sign_in, count):
    halls = [share(name=f"Hall {n}", kind="room", gates={"insurance": at(20, 0).date()}) for n in range(count)]
    for day, hall in enumerate(halls, start=11):
        bookings.book(draft(resource=hall), by=cast.sbm)
        bookings.book(draft(resource=halls[0], day=day, start=8, end=9), by=cast.sbm)

    pages = [
        "/resources/",
        "/resources/?kind=room&day=2027-01-14",
        f"{halls[0].get_absolute_url()}?week=2027-01-14",
        page("change", halls[0]),
        page("withdraw", halls[0]),
        f"{page('offer', cast.brook_lane)}?kind=vehicle",
    ]

    assert [queries(sign_in(cast.organiser), url) for url in pages] == [11, 11, 10, 7, 6, 5]


@pytest.mark.parametrize("has_open_group", [True, False])
def test_a_change_keeps_a_closed_group_for_when_it_reopens(cast, sign_in, share, has_open_group):
    groups = [cast.cluster, cast.partnership] if has_open_group else [cast.cluster]
    bus = share(groups=groups)
    close(cast.cluster, reason="It merges", by=cast.officer)

    submit(sign_in(cast.lender), "resources:change", bus.pk, place="Car park")

    assert set(Resource.objects.get(place="Car park").shared_with.all()) == set(groups)


def test_someone_who_can_book_nothing_is_not_told_to_try_another_day(cast, minibus, sign_in):
    teacher = factories.person()

    assert "There’s nothing for you to book" in words(sign_in(teacher).get(reverse("resources:list")))


def test_a_price_keeps_the_capitals_of_vat(cast, share, sign_in):
    bus, client = share(capacity=16, rate_pence=1250, rate_unit="hour", vat_percent=20), sign_in(cast.sbm)

    for address in bus.get_absolute_url(), reverse("resources:list") + "?date=2027-01-14":
        assert ", £12.50 an hour plus 20% VAT" in words(client.get(address))


def test_pence_a_mile_are_not_taken_for_pounds(cast, share, sign_in):
    bus, lender = share(rate_pence=40, rate_unit="mile"), sign_in(cast.lender)

    assert "For 45p, enter 0.45" in words(submit(lender, "resources:change", bus.pk, rate_pence="45"))
    submit(lender, "resources:change", bus.pk, rate_pence="0.45")

    bus.refresh_from_db()
    assert bus.rate_pence == 45


def test_emptying_the_price_makes_it_free(cast, share, sign_in):
    bus = share(rate_pence=1250, rate_unit="hour", vat_percent=20)

    submit(sign_in(cast.lender), "resources:change", bus.pk, rate_pence="")

    bus.refresh_from_db()
    assert (bus.rate_pence, bus.rate_unit, bus.vat_percent) == (None, "", None)


def test_the_page_of_a_school_shows_what_it_lends_only_to_those_it_lends_to(cast, minibus, sign_in):
    for person, sees in [(cast.member, True), (cast.outsider, False)]:
        assert ("Minibus" in text(sign_in(person).get(cast.brook_lane.get_absolute_url()))) == sees


def test_whoever_goes_back_to_correct_a_name_is_stopped(cast, sign_in, typed):
    client = sign_in(cast.lender)
    opened = client.get(f"{page('offer', cast.brook_lane)}?kind=vehicle")

    for name in ("Minibsu", "Minibus"):
        shown = press(client, opened, **typed | {"name": name})

    assert "You’ve already saved a vehicle" in text(shown)
    assert Resource.objects.count() == 1


@pytest.mark.parametrize(("week", "is_said"), [("2027-01-04", False), ("2027-01-11", True), ("2027-01-18", True)])
def test_the_page_says_which_paper_runs_out(cast, minibus, sign_in, week, is_said):
    minibus.gates.update_or_create(kind="insurance", defaults={"valid_until": "2027-01-13"})

    shown = words(sign_in(cast.sbm).get(f"{minibus.get_absolute_url()}?week={week}"))

    assert ("Insurance, valid until Wednesday 13 January 2027. Later days can’t be booked" in shown) == is_said
