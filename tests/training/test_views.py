"""The pages about courses and their sessions."""

from datetime import UTC, date, datetime

import icalendar
import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from clusters.models import Qualification
from common.facts import simple_fields
from meetings.terms.models import ClosedDay
from tests import factories
from tests.pages import confirm, day_in, hidden, pages_in, press, send, submit, text, words
from tests.training.changing import change, fresh, name
from training import actions
from training.attendance.actions import record_attendance
from training.models import Course, Session
from training.places import actions as places
from training.sessions import actions as session_actions

page = pages_in("training")


@pytest.fixture
def commissioning(cast):
    return reverse("training:commission", args=[cast.cluster.slug])


@pytest.fixture
def filled():
    """What people type into the form of a course."""

    def typed(**fields):
        return {
            "title": "Managing safely",
            "provider": "Safety Trainers",
            "description": "Risk and how to manage it",
            "award": "IOSH Managing Safely",
            "renew_after_months": "36",
            "places_per_school": "2",
            "minimum": "2",
            "maximum": "3",
            "decide_on_day": "14",
            "decide_on_month": "12",
            "decide_on_year": "2026",
            "free_until_day": "11",
            "free_until_month": "12",
            "free_until_year": "2026",
            "net_pence": "1,250.00",
            "vat_pence": "250",
            **fields,
        }

    return typed


@pytest.fixture
def when(cast):
    """What people type into the form of a session."""

    def typed(**fields):
        return {
            "date_day": "14",
            "date_month": "1",
            "date_year": "2027",
            "start": "9am",
            "end": "4pm",
            "host_school": cast.brook_lane.pk,
            "room": "Hall",
            "capacity": "20",
            **fields,
        }

    return typed


# --- lists and one course --------------------------------------------------------------------------


def test_the_list_shows_what_is_to_come_and_on_another_page_what_was(cast, course, session, sign_in, now):
    client, of_group = sign_in(cast.sbm), reverse("training:group", args=[cast.cluster.slug])
    assert "Managing safely" in text(client.get("/training/"))
    assert "Managing safely" in text(client.get(of_group))
    assert "No past courses yet." in text(client.get("/training/?when=past"))

    now.move_to(session.ends_at)

    client = sign_in(cast.sbm)
    assert "No courses are planned." in text(client.get("/training/"))
    assert "Managing safely" in text(client.get("/training/?when=past"))
    assert "Commission a course" in text(client.get(of_group))


def test_the_list_shows_someone_their_own_places_and_qualifications(cast, reserve, sign_in):
    (place,) = reserve(cast.moss_bank)
    name(place, person=cast.site_manager, by=cast.sbm)
    awarded = {"awarded_on": "2024-01-14", "renew_by": "2027-01-02"}
    Qualification.objects.create(user=cast.site_manager, title="First aid", **awarded)

    shown = text(sign_in(cast.site_manager).get("/training/"))

    assert "Thursday 14 January 2027, 9am to 4pm" in shown
    assert "Runs out on 2 January 2027" in shown
    assert "Staff qualifications" not in shown


def test_a_school_sees_its_own_places_and_not_who_goes_from_others(cast, course, session, reserve, sign_in, now):
    (own,), (theirs,) = reserve(cast.moss_bank), reserve(cast.brook_lane)
    name(own, typed_name="Our caretaker", by=cast.sbm)
    name(theirs, typed_name="Their caretaker", by=cast.organiser)

    mine, all_places = (text(sign_in(each).get(course.get_absolute_url())) for each in (cast.sbm, cast.organiser))
    assert ["Their caretaker" in mine, "Our caretaker" in mine, "Our caretaker" in all_places] == [False, True, True]
    assert "Cancel place" in mine
    assert "That’s enough people" in mine

    now.move_to(session.ends_at)
    record_attendance(session, {own: ("attended", "")}, by=cast.organiser)
    mine = text(sign_in(cast.sbm).get(course.get_absolute_url()))
    assert "Attended" in mine
    assert "Cancel place" not in mine
    assert "enough people" not in mine


def test_a_session_is_full_only_once_no_place_can_go_there(cast, opened, on, sign_in):
    course = opened(on(14), on(21), maximum=2)
    places.reserve(course, cast.moss_bank, number=2, by=cast.sbm)
    client = sign_in(cast.organiser)

    before = text(client.get(course.get_absolute_url()))
    course.places.update(session=course.sessions.first())
    after = text(client.get(course.get_absolute_url()))

    assert [page.count("Room for 20") for page in (before, after)] == [2, 0]
    assert [page.count("Full<") for page in (before, after)] == [1, 3]  # the course itself among them


def test_places_without_a_name_are_counted_and_the_price_reckons_with_enough_people(cast, course, reserve, sign_in):
    reserve(cast.brook_lane, 2)
    Course.objects.filter(pk=course.pk).update(minimum=3)

    client = sign_in(cast.organiser)
    shown = text(client.get(course.get_absolute_url()))

    assert "2 places, nobody named yet" in shown
    assert "a place with VAT, if all are taken" in shown
    confirming = text(client.get(page("confirm", course)))
    assert "It is 1 person short of the minimum of 3." in confirming
    assert "a place with VAT, as things stand today" in confirming
    assert "confirmed or cancelled" not in confirming
    assert "Each person named who has an account gets an email" in confirming


def test_a_further_session_starts_from_the_place_and_hours_of_the_last(cast, course, session, sign_in):
    shown = text(sign_in(cast.organiser).get(page("add_session", course)))

    assert f'<option value="{cast.brook_lane.pk}" selected' in shown
    assert 'value="9am"' in shown


RUN_BY_ORGANISER = ["detail", "open", "change", "confirm", "cancel", "add_session", "reserve", "names"]
OF_SESSION = ["change_session", "cancel_session", "attendance", "everyone", "results"]
OF_PLACE = ["cancel_place", "swap_days", "give_place"]
OF_SCHOOL = ["qualifications", "qualifications_csv", "record_qualification"]


def test_every_page_takes_as_few_queries_for_five_rows_as_for_two(cast, opened, on, sign_in):
    def queries(rows):
        """{page: number of queries}, of so many courses, each with so many sessions and schools."""
        schools = [factories.school() for _ in range(rows)]
        for school in schools:
            factories.membership(cast.cluster, school)
            factories.post(factories.person(), school)
            Qualification.objects.create(user=cast.site_manager, title="Ladders", awarded_on="2026-01-01")
        for _ in range(rows):
            course = opened(*[on(14 + day) for day in range(rows)], maximum=40)
            for school in [*schools, cast.brook_lane, cast.moss_bank]:
                (place,) = places.reserve(course, school, session=course.sessions.first(), by=cast.organiser)
                name(place, typed_name="Caretaker", by=cast.organiser)
        of_group = {"slug": cast.cluster.slug}
        asked = [(cast.organiser, "list", {}), (cast.organiser, "group", of_group), (cast.sbm, "commission", of_group)]
        asked += [(cast.organiser, "group_qualifications", of_group)]
        asked += [(cast.organiser, name, {"pk": course.pk}) for name in RUN_BY_ORGANISER]
        asked += [(cast.organiser, name, {"pk": place.session_id}) for name in OF_SESSION]
        asked += [(cast.sbm, name, {"pk": place.pk}) for name in OF_PLACE]
        asked += [(cast.sbm, name, {"pk": cast.moss_bank.pk}) for name in OF_SCHOOL]
        asked += [(cast.sbm, "share_cost", {"pk": course.pk})]
        numbers = {}
        for user, page, row in asked:
            client = sign_in(user)
            with CaptureQueriesContext(connection) as captured:
                assert client.get(reverse(f"training:{page}", kwargs=row)).status_code == 200
            numbers[page] = len(captured)
        return numbers

    for_two = queries(2)

    assert queries(5) == for_two
    assert max(for_two.values()) <= 12


# --- commissioning, changing and deciding ----------------------------------------------------------


def test_what_is_typed_of_a_course_is_shown_wherever_people_read_of_it(
    cast, commissioning, filled, on, sign_in, emails_to
):
    """Each fact that is typed as text: on its page, in the email about it, in calendars and in the list of changes."""
    organiser, typed = sign_in(cast.organiser), filled()

    saved = send(organiser, commissioning, **typed)
    course = Course.objects.get()
    session_actions.add_session(on(course=course), by=cast.organiser)
    send(organiser, page("open", course))
    (place,) = places.reserve(course, cast.moss_bank, by=cast.sbm)
    name(place, person=cast.site_manager, by=cast.sbm)
    send(organiser, page("confirm", course))

    assert saved.redirect_chain == [(course.get_absolute_url(), 302)]
    assert (course.net_pence, course.vat_pence, course.renew_after_months) == (125_000, 25_000, 36)
    email = emails_to(cast.site_manager)[0]
    (event,) = icalendar.Calendar.from_ical(email.attachments[0][2]).walk("VEVENT")
    texts = [typed[fact] for fact in simple_fields(Course) if fact in typed and not typed[fact].isdigit()]
    assert len(texts) >= 3
    for said in (text(saved), emails_to(cast.sbm)[0].text, email.text, str(event["DESCRIPTION"])):
        assert [each for each in texts if each not in said] == []
    changed = change(
        course, by=cast.organiser, **{fact: "Other" for fact in simple_fields(Course) if typed.get(fact) in texts}
    )
    assert [news.before for news in changed.values()] == texts


@pytest.mark.parametrize(
    ("typed", "sentence"),
    [
        ({"title": ""}, "Enter the name of the course"),
        ({"minimum": "4"}, "The minimum must be 1 or more, and no more than the maximum."),
        ({"places_per_school": "0"}, "Places for each school must be 1 or more, and no more than the maximum."),
        ({"award": ""}, "Enter the qualification that must be renewed, or leave out the months."),
        ({"vat_pence": "1300"}, "The VAT can’t be more than the price without VAT."),
        ({"net_pence": "lots"}, "The expected price must be in pounds, such as 1,250.00"),
        ({"decide_on_year": "2025"}, "The decision date must be today or in the future"),
        ({"decide_on_day": ""}, "The decision date must include a day"),
    ],
)
def test_a_course_that_cannot_be_is_refused_and_nothing_typed_is_lost(
    cast, commissioning, filled, sign_in, typed, sentence
):
    refused = text(send(sign_in(cast.sbm), commissioning, **filled(**typed)))

    assert sentence in refused
    assert "Risk and how to manage it</textarea>" in refused
    assert not Course.objects.exists()


@pytest.mark.parametrize("step", ["open", "confirm"])
def test_the_organiser_is_warned_of_more_places_than_the_sessions_hold(cast, draft, on, sign_in, step):
    course = actions.commission(draft(maximum=12), sessions=[on(14), on(21)], by=cast.organiser)
    if step == "confirm":
        actions.open_for_places(course, by=cast.organiser)
    client = sign_in(cast.organiser)
    course.sessions.update(capacity=6)
    assert "room for only" not in text(client.get(page(step, course)))

    course.sessions.update(capacity=5)

    assert "The course has 12 places, but its sessions have room for only 10." in text(client.get(page(step, course)))


@pytest.mark.parametrize(("capacity", "is_warned"), [(6, False), (5, True)])
def test_the_organiser_is_warned_before_a_session_gets_too_small(cast, draft, on, sign_in, capacity, is_warned):
    course = actions.commission(draft(maximum=12), sessions=[on(14), on(21)], by=cast.organiser)
    first, second = course.sessions.all()
    course.sessions.filter(pk=second.pk).update(capacity=6)
    client = sign_in(cast.organiser)

    answer = press(client, client.get(page("change_session", first)), capacity=capacity)

    assert ("its sessions have room for only 11." in text(answer)) is is_warned
    assert (course.sessions.first().capacity == capacity) is not is_warned


def test_opening_says_first_who_is_told_and_whom_to_contact(cast, draft, sign_in):
    factories.membership(cast.cluster, factories.school("Quiet Lane Primary School"))
    course = actions.commission(draft(), by=cast.organiser)
    client = sign_in(cast.organiser)

    shown = text(client.get(page("open", course)))
    done = text(send(client, page("open", course)))

    assert "2 other people get an email" in shown
    assert "Business manager, Moss Bank" in shown
    assert "Quiet Lane Primary School hasn’t signed up yet. Please contact them" in shown
    assert "None yet. Schools won’t know when the course is" in shown
    assert "The course is open" in done
    assert "This course was opened on Monday 23 November 2026." in text(send(client, page("open", course)))


def test_of_two_who_change_a_course_nothing_is_lost(cast, course, filled, sign_in):
    client, address = sign_in(cast.organiser), page("change", course)
    typed = hidden(client.get(address)) | filled(award=course.award, description="", maximum="9")
    change(course, by=cast.officer, title="Working safely")

    client.post(address, typed)

    course = fresh(course)
    assert (course.title, course.maximum) == ("Working safely", 9)


def test_a_refusal_of_the_action_is_shown_in_the_form(cast, course, reserve, filled, sign_in):
    client = sign_in(cast.organiser)
    assert "No school has a place" in text(send(client, page("confirm", course)))
    reserve(cast.moss_bank, 2)

    few = filled(maximum="1", minimum="1", places_per_school="1")
    assert "Schools already have 2 places. Enter 2 or more." in text(send(client, page("change", course), **few))


def test_a_course_is_cancelled_with_a_reason_and_then_shows_no_form(cast, course, session, sign_in):
    client = sign_in(cast.organiser)

    assert "Enter a reason for cancelling" in text(send(client, page("cancel", course), reason=""))
    shown = send(client, page("cancel", course), reason="Too few")

    rows = {course: ("open", "change", "confirm", "cancel", "add_session", "reserve", "share_cost")}
    rows |= {session: ("change_session", "cancel_session", "attendance")}
    pages = [text(client.get(page(name, row))) for row, names in rows.items() for name in names]
    assert all(
        "This course was cancelled on Monday 23 November 2026: Too few" in each for each in [text(shown), *pages]
    )
    assert not any('name="form_key"' in each for each in pages)


def test_a_course_that_a_colleague_confirmed_meanwhile_is_not_cancelled_unseen(cast, course, reserve, sign_in):
    reserve(cast.moss_bank)
    client = sign_in(cast.officer)
    opened = hidden(client.get(page("cancel", course)))
    send(sign_in(cast.organiser), page("confirm", course))

    shown = client.post(page("cancel", course), {**opened, "reason": "Too few"})

    assert "This course has changed since you opened the page, and is confirmed" in text(shown)
    assert Course.objects.get().cancelled_at is None
    press(client, shown)
    assert Course.objects.get().cancel_reason == "Too few"


# --- sessions --------------------------------------------------------------------------------------


def test_a_session_is_at_the_hour_of_londons_clocks(cast, course, when, sign_in):
    send(sign_in(cast.organiser), page("add_session", course), **when(date_month="6", date_day="10"))

    assert Session.objects.latest("pk").starts_at == datetime(2027, 6, 10, 8, tzinfo=UTC)


@pytest.mark.parametrize(
    ("typed", "sentence"),
    [
        ({"end": "8am"}, "The session must end after it starts"),
        ({"date_year": "2025"}, "The session must start in the future"),
        ({"host_school": "", "room": ""}, "Choose a host school, or enter a place or a link to join online"),
        ({"capacity": "0"}, "The session must have room for at least 1 person."),
        ({"date_day": "2", "date_month": "12", "date_year": "2026"}, "must not be before the decision date"),
        ({"further_days": "13 1 2027"}, "Enter the days in order, each with an end after its start"),
        ({"further_days": "21 1 2027, late"}, "Enter “21 1 2027, late” like 21 1 2027, or like 21 1 2027, 9am to 1pm"),
    ],
)
def test_a_session_that_cannot_be_is_refused(cast, course, when, sign_in, typed, sentence):
    assert sentence in text(send(sign_in(cast.organiser), page("add_session", course), **when(**typed)))
    assert Session.objects.count() == 1


def test_an_evening_needs_no_pm(cast, course, when, sign_in):
    typed = when(start="6", end="8", further_days="21 1 2027, 7 to 9pm")

    send(sign_in(cast.organiser), page("add_session", course), **typed)

    assert [(start.hour, end.hour) for start, end in Session.objects.latest("pk").times] == [(18, 20), (19, 21)]


def test_whoever_picks_a_day_without_school_is_warned_first(cast, course, when, sign_in):
    ClosedDay.objects.create(school=cast.moss_bank, day="2027-01-15", reason="INSET")
    client, add = sign_in(cast.organiser), page("add_session", course)

    warned = send(client, add, **when(date_day="15"))
    assert "Moss Bank Primary School is closed on Friday 15 January: INSET." in text(warned)
    assert course.sessions.count() == 1
    confirm(client, warned)
    assert course.sessions.count() == 2


def test_a_session_is_moved_and_cancelled(cast, course, session, reserve, when, sign_in):
    reserve(cast.moss_bank)
    client = sign_in(cast.organiser)

    moved = text(send(client, page("change_session", session), **when(start="10am")))
    cancelled = text(send(client, page("cancel_session", session), reason="Flooded"))

    assert "Thursday 14 January 2027, 10am to 4pm" in moved
    assert "No session yet." in cancelled


def test_the_decision_of_a_course_is_changed_alone_and_nobody_is_told(cast, course, reserve, sign_in, told):
    reserve(cast.moss_bank)
    decision, client = factories.decision(cast.cluster, cast.organiser), sign_in(cast.organiser)
    told()

    done = press(client, client.get(page("change", course)), decision=str(decision.pk))

    assert "The change is saved" in text(done)
    assert (fresh(course).decision, told()) == (decision, {})


def test_people_named_before_the_only_session_was_added_are_invited_to_it(cast, opened, on, emails_to):
    course, other, session = opened(), opened(on(), title="Another"), on()
    free, busy = places.reserve(course, cast.moss_bank, number=2, by=cast.sbm)
    name(free, person=cast.site_manager, by=cast.sbm)
    for place in (busy, *places.reserve(other, cast.moss_bank, by=cast.sbm)):
        name(place, person=cast.deputy, by=cast.sbm)
    session.course = course
    session_actions.add_session(session, by=cast.organiser)

    actions.confirm(course, by=cast.organiser)

    assert (fresh(free).session, fresh(busy).session) == (session, None)
    assert len(emails_to(cast.site_manager)) == 1


def test_a_change_keeps_a_host_that_has_left_the_group(cast, opened, on, sign_in):
    session = opened(on(host_school=cast.ferndale)).sessions.get()
    cast.ferndale.memberships.update(ends_on="2026-11-20")
    client = sign_in(cast.organiser)

    press(client, client.get(page("change_session", session)), capacity="25")

    assert (fresh(session).capacity, fresh(session).host_school) == (25, cast.ferndale)


def test_a_deadline_on_a_holiday_is_checked_once(cast, filled, sign_in):
    client = sign_in(cast.organiser)

    warned = submit(client, "training:commission", cast.cluster.slug, **filled(decide_on_day="25"))

    assert "closed on Friday 25 December" in words(warned)
    assert "The course is saved" in words(confirm(client, warned))
    course = Course.objects.get()
    assert "The change is saved" in words(submit(client, "training:change", course.pk, maximum="4"))
    warned = submit(client, "training:change", course.pk, free_until_day="12")
    assert "Saturday 12 December 2026 is at a weekend" in words(warned)
    assert "The change is saved" in words(confirm(client, warned))


def test_whoever_decides_reads_the_numbers_before_the_button(cast, course, reserve, sign_in):
    reserve(cast.moss_bank)

    page = words(sign_in(cast.organiser).get(course.get_absolute_url()))

    assert "1 place is taken, and the minimum is 2." in page
    assert "If nobody else comes, a place costs £1,500.00 with VAT. Confirm the course" in page


def test_a_cancelled_course_no_longer_says_how_many_places_are_taken(cast, course, sign_in):
    client = sign_in(cast.organiser)

    assert 'class="tally"' in text(client.get(course.get_absolute_url()))
    assert 'class="tally"' not in text(send(client, page("cancel", course), reason="Too few"))


def test_the_list_says_how_many_places_are_left_until_the_course_begins(cast, course, sign_in, now):
    assert "3 places left" in words(sign_in(cast.sbm).get("/training/"))

    now.move_to("2027-01-14T10:00Z")

    assert "Not confirmed yet" in words(sign_in(cast.sbm).get("/training/"))


def test_whoever_goes_back_to_correct_a_new_session_is_stopped(cast, course, sign_in):
    client = sign_in(cast.organiser)
    opened = client.get(page("add_session", course))
    day = day_in("date", date(2027, 1, 21))

    answers = [press(client, opened, **day, capacity=capacity) for capacity in (10, 12)]

    assert "You’ve already saved a session with this form" in text(answers[1])
    assert course.sessions.count() == 2


def test_a_course_that_nobody_confirmed_is_asked_about_in_the_past(cast, course, sign_in, now):
    assert "Is it going ahead?" in text(sign_in(cast.organiser).get(course.get_absolute_url()))
    now.move_to("2027-10-04T09:00Z")

    shown = text(sign_in(cast.organiser).get(course.get_absolute_url()))

    assert "Did it take place?" in shown
    assert "If nobody else comes, a place" not in shown


@pytest.mark.parametrize(("maximum", "is_warned"), [(11, False), (12, False), (13, True)])
def test_the_organiser_is_warned_before_a_course_gets_more_places_than_its_sessions_hold(
    cast, draft, on, sign_in, maximum, is_warned
):
    course = actions.commission(draft(maximum=12), sessions=[on(14), on(21)], by=cast.organiser)
    course.sessions.update(capacity=5)
    client = sign_in(cast.organiser)

    answer = press(client, client.get(page("change", course)), maximum=maximum)

    assert ("The course has 13 places, but its sessions have room for only 10." in text(answer)) is is_warned
    assert fresh(course).maximum == (12 if is_warned else maximum)
    if is_warned:
        press(client, answer, "save")
        assert fresh(course).maximum == 13


@pytest.mark.parametrize("year", [2026, 2027, 2028, 2037])
def test_the_last_day_to_cancel_for_free_is_not_in_a_mistyped_year(cast, course, sign_in, year):
    day = date(year, 1, 8)

    sent = submit(sign_in(cast.organiser), "training:change", course.pk, **day_in("free_until", day))

    assert (fresh(course).free_until == day, "Check the year" in words(sent)) == (year == 2027, year != 2027)


def test_a_course_is_offered_no_priority_or_decision_of_another_group(cast, course, sign_in):
    cast.foreign_cluster.priorities.create(title="Phonics", year=2026, position=1)
    factories.decision(cast.foreign_cluster, cast.outsider, "We share a bus.")

    shown = text(sign_in(cast.organiser).get(page("change", course)))

    assert "Phonics" not in shown
    assert "We share a bus." not in shown
