"""The page on which meetings are booked and moved."""

import re
import threading
import time
from datetime import UTC, datetime, timedelta

import pytest
from django.db import transaction
from django.urls import reverse

from clusters.actions import close
from clusters.models import School
from clusters.permissions.table import Job
from meetings.models import ClosedDay, Meeting
from meetings.series import actions as series
from outbox.models import Email
from tests import factories
from tests.closing import converts
from tests.meetings.changing import change, lines
from tests.pages import press, text
from tests.together import at_once
from training.models import Course, Place, Session


@pytest.fixture
def booking(cast):
    return reverse("book_meeting", args=[cast.cluster.slug])


def moving(meeting):
    return reverse("move_meeting", args=[meeting.pk])


def test_a_meeting_is_booked_with_one_press(cast, sign_in, booking):
    client = sign_in(cast.organiser)

    booked = press(client, client.get(booking), "save")

    meeting = Meeting.objects.get()
    assert booked.redirect_chain == [(meeting.get_absolute_url(), 302)]
    assert str(meeting.when) == "Monday 30 November 2026, 1:30pm to 3:30pm"
    assert [str(answer) for answer in meeting.answers.all()] == ["Brook Lane is coming"]


def test_a_closed_group_says_so_before_anything_is_typed(cast, sign_in, booking):
    close(cast.cluster, reason="Merged", by=cast.officer)

    page = sign_in(cast.officer).get(booking)

    assert "so nothing can be added or changed" in text(page)
    assert 'value="save"' not in page.text


@pytest.mark.parametrize("link", ["[Join the meeting](https://meet.example/north)", "[to follow]"])
def test_a_link_in_square_brackets_is_refused(cast, sign_in, booking, link):
    client = sign_in(cast.organiser)

    refused = press(client, client.get(booking), "save", where="online", join_link=link)

    assert "join_link" in refused.context["form"].errors
    assert not Meeting.objects.exists()


def test_the_groups_meeting_within_a_week_is_pointed_out(cast, sign_in, booking):
    factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, day="2027-01-14")
    cast.ashworth.terms.create(first_day="2027-01-04", last_day="2027-02-12")
    client = sign_in(cast.organiser)

    far, near = (press(client, client.get(booking), day) for day in ("2027-01-06", "2027-01-07"))

    assert "already meets" not in text(far)
    assert "This group already meets on Thursday 14 January: Spring meeting" in text(near)
    assert "Close to another meeting" in text(near).partition('id="sum-more"')[2]
    assert "The meeting is booked" in text(press(client, near, "save"))


def test_no_day_within_a_week_of_the_groups_next_meeting_is_proposed(cast, sign_in, booking):
    factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, day="2026-12-03")

    page = sign_in(cast.organiser).get(booking)

    assert str(page.context["preview"].day) == "2026-12-11"
    assert "already meets" not in text(page)


def test_the_first_day_after_holidays_is_not_proposed(cast, sign_in, booking):
    factories.membership(cast.cluster, factories.partner())
    for school in (cast.moss_bank, cast.brook_lane):
        ClosedDay.objects.create(school=school, day="2026-11-30", reason="half term")

    assert str(sign_in(cast.organiser).get(booking).context["preview"].day) == "2026-12-02"


def test_closed_schools_are_named_in_the_month_and_beside_the_button(cast, sign_in, booking):
    client, closed = sign_in(cast.organiser), (cast.moss_bank, cast.ferndale)
    ClosedDay.objects.bulk_create(ClosedDay(school=school, day="2027-01-04", reason="INSET") for school in closed)

    inset, usual = (press(client, client.get(booking), day) for day in ("2027-01-04", "2027-01-05"))

    assert "<small>2 closed</small>" in text(usual)
    assert "2 schools closed: INSET" in text(inset).partition('id="sum-more"')[2]
    assert "closed" not in text(usual).partition('id="sum-more"')[2]


@pytest.mark.parametrize(
    ("day", "is_said"),
    [("2026-12-01", False), ("2026-12-21", False), ("2027-02-15", True), ("2027-05-04", False), ("2027-09-07", True)],
    ids=["in a term", "in its holidays", "where a term is missing", "after that", "after the summer"],
)
def test_it_says_where_it_lacks_the_term_dates(cast, sign_in, booking, day, is_said):
    terms = [("2026-09-02", "2026-12-18"), ("2027-01-04", "2027-01-22"), ("2027-04-12", "2027-07-21")]
    for authority in (cast.ashworth, cast.elsewhere):
        for first_day, last_day in terms:
            authority.terms.create(first_day=first_day, last_day=last_day)
    client = sign_in(cast.organiser)

    shown = text(press(client, client.get(booking), day))

    assert shown.count("<p>We don’t have the term dates") == shown.count("free if it’s term time") == is_said
    assert ("Check it’s term time" in shown.partition('id="sum-more"')[2]) == is_said
    assert ("Some of these days may be in the holidays" in shown) == is_said


def test_it_is_booked_as_filled_in_by_londons_clocks(cast, sign_in, booking):
    client = sign_in(cast.organiser)
    typed = {"time": "other", "start": "2", "end": "3:30pm", "host_school": "", "place": "Hall"}

    press(client, client.get(booking), "save", day="2027-07-14", agenda="Transition\nModeration", **typed)

    meeting = Meeting.objects.get()
    assert (meeting.starts_at, meeting.place) == (datetime(2027, 7, 14, 13, tzinfo=UTC), "Hall")
    assert lines(meeting) == ["Transition", "Moderation"]


def test_any_other_button_only_shows_what_would_happen(cast, sign_in, booking):
    quiet = factories.school("Quiet Lane Primary School")
    factories.membership(cast.cluster, quiet)
    factories.post(factories.person(joined_at=None, is_active=False), quiet)
    factories.membership(cast.cluster, factories.school("Still Lane Primary School"))
    client = sign_in(cast.organiser)

    shown = text(press(client, client.get(booking), "look", day="2027-01-14", title="Heads"))

    assert "4 schools invited, all free" in shown
    assert "Send 2 invitations" in shown
    assert "Quiet Lane<small>Hasn’t signed up yet" in shown
    assert "Still Lane<small>Nobody represents it yet" in shown
    assert '<input type="text" name="title" value="Heads"' in shown
    assert not Meeting.objects.exists()


def test_a_school_is_busy_that_hosts_a_course_or_whose_invited_person_goes_to_one(cast, sign_in, booking):
    day = datetime(2027, 1, 14, 13, tzinfo=UTC)
    course = Course.objects.create(
        group=cast.cluster,
        title="First aid at work",
        places_per_school=4,
        minimum=1,
        maximum=9,
        decide_on=day,
        free_until=day,
        net_pence=0,
        commissioned_by=cast.organiser,
        opened_at=day,
    )
    hours = {"starts_at": day, "ends_at": day + timedelta(hours=3), "capacity": 9}
    session = Session.objects.create(course=course, host_school=cast.brook_lane, **hours)
    place = {"course": course, "session": session, "school": cast.moss_bank, "asked_by": cast.member}
    Place.objects.create(**place, reserved_at=day, typed_name="A teaching assistant")
    Place.objects.create(**place, reserved_at=day)
    client = sign_in(cast.organiser)

    shown = press(client, client.get(booking), "look", day="2027-01-14")
    assert [guest.why_away for guest in shown.context["preview"].guests] == ["Training, 1pm", ""]

    Place.objects.create(**place, reserved_at=day, person=cast.member)
    shown = press(client, shown, "look")
    assert [guest.why_away for guest in shown.context["preview"].guests] == ["Training, 1pm"] * 2


def test_the_preview_names_people_once_and_only_for_schools_that_they_answer_for(cast, sign_in):
    factories.post(cast.governor, cast.moss_bank, Job.CHAIR_OF_GOVERNORS)
    factories.post(cast.governor, cast.brook_lane, Job.GOVERNOR, accepted_at=None)

    page = sign_in(cast.officer).get(reverse("book_meeting", args=[cast.governors.slug]))

    shown = {guest.school: guest.people.count(cast.governor) for guest in page.context["preview"].guests}
    assert shown == {cast.moss_bank: 1, cast.brook_lane: 0}


def test_pressing_twice_books_once(cast, sign_in, booking):
    client = sign_in(cast.organiser)
    page = client.get(booking)

    pressed = [press(client, page, "save") for _ in range(2)]

    assert {each.redirect_chain[0][0] for each in pressed} == {Meeting.objects.get().get_absolute_url()}
    assert Email.objects.count() == 2


def test_of_two_who_book_the_same_time_the_second_is_warned_first(cast, sign_in, booking):
    first, second = sign_in(cast.organiser), sign_in(cast.member)
    page = second.get(booking)
    press(first, first.get(booking), "save")

    warned = press(second, page, "save", title="Attendance")

    assert "another meeting at that time" in warned.context["form"].non_field_errors()[0]
    assert Meeting.objects.count() == 1
    press(second, warned, "save")
    assert Meeting.objects.latest("pk").title == "Attendance"


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("second_one", ["books", "moves", "books for another group"])
def test_of_two_who_take_the_same_time_at_once_one_is_warned(cast, sign_in, booking, second_one):
    first, second, url = sign_in(cast.member), sign_in(cast.organiser), booking
    if second_one == "moves":
        url = moving(factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2027-01-19"))
    elif second_one == "books for another group":
        factories.post(cast.organiser, cast.partnership, Job.ORGANISER)
        url = reverse("book_meeting", args=[cast.partnership.slug])
    pages, same = (first.get(booking), second.get(url)), {"day": "2027-01-12", "time": "13:30-15:30"}

    answers = at_once(lambda: press(first, pages[0], "save", **same), lambda: press(second, pages[1], "save", **same))

    assert Meeting.objects.filter(starts_at__date="2027-01-12").count() == 1
    assert sorted("Nobody has been told yet" in text(answer) for answer in answers) == [False, True]


@pytest.mark.django_db(transaction=True)
def test_whoever_books_while_a_series_is_being_saved_is_warned(cast, sign_in, booking):
    client, is_saving = sign_in(cast.member), threading.Event()
    page = client.get(booking)

    @transaction.atomic
    def book_series():
        starts_at = datetime(2027, 1, 12, 13, 30, tzinfo=UTC)
        times = {"starts_at": starts_at, "ends_at": starts_at + timedelta(hours=2)}
        series.book([Meeting(group=cast.cluster, title="Heads", place="Hall", **times)], pattern="", by=cast.organiser)
        is_saving.set()
        time.sleep(0.5)

    def book():
        assert is_saving.wait(10)
        return press(client, page, "save", day="2027-01-12", time="13:30-15:30")

    _, answer = at_once(book_series, book)

    assert "another meeting at that time" in text(answer)
    assert Meeting.objects.count() == 1


def test_without_javascript_nobody_moves_a_meeting_to_a_closed_day_unwarned(cast, sign_in, meeting):
    ClosedDay.objects.create(school=cast.moss_bank, day="2027-01-04", reason="INSET")
    client = sign_in(cast.organiser)

    warned = press(client, client.get(moving(meeting)), "save", day="2027-01-04")

    assert "is closed on Monday 4 January" in warned.context["form"].non_field_errors()[0]
    assert Meeting.objects.get().starts_at == meeting.starts_at
    press(client, warned, "save")
    assert str(Meeting.objects.get().starts_at.date()) == "2027-01-04"


def test_a_warning_about_one_day_does_not_stand_for_another(cast, sign_in, booking):
    for day in ("2027-01-12", "2027-01-19"):
        factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day=day)
    client = sign_in(cast.organiser)
    warned = press(client, client.get(booking), "2027-01-12")
    assert "another meeting at that time" in text(warned)

    press(client, warned, "save", day="2027-01-19")

    assert Meeting.objects.count() == 2


def test_booking_starts_with_the_cluster_of_ones_own_school(cast, sign_in, booking):
    other = factories.cluster("A cluster elsewhere")
    factories.post(cast.organiser, other, Job.ORGANISER)

    assert sign_in(cast.organiser).get(reverse("start_booking")).url == booking


def test_who_has_no_school_chooses_the_group_first(cast, sign_in, booking):
    client = sign_in(cast.officer)

    asked = client.get(reverse("start_booking"))

    assert "Choose a group" in text(press(client, asked, "save"))
    assert press(client, asked, "save", group=cast.cluster.slug).redirect_chain == [(booking, 302)]
    assert str(cast.foreign_cluster) not in text(asked)
    assert reverse("start_booking") not in text(sign_in(cast.sbm).get(reverse("meetings:list")))


def test_nobody_books_for_a_group_that_is_not_offered(cast, sign_in, booking):
    refused = sign_in(cast.member).post(booking, {"group": cast.governors.slug, "agenda": "School buses"})

    assert refused.status_code == 403
    assert "School buses" in text(refused)


def test_the_page_warns_of_a_host_that_will_have_left_the_group(cast, sign_in, booking):
    cast.cluster.memberships.filter(school=cast.moss_bank).update(ends_on="2027-01-14")
    client = sign_in(cast.organiser)

    for day, is_warned in (("2027-01-13", False), ("2027-01-14", True)):
        looked = press(client, client.get(booking), "look", day=day, host_school=cast.moss_bank.pk)
        assert (f"{cast.moss_bank} will have left the group by then" in text(looked)) == is_warned


def test_a_host_that_only_becomes_an_academy_can_still_host(cast, sign_in, booking):
    converts(cast.moss_bank, by=cast.officer)
    client = sign_in(cast.organiser)

    looked = press(client, client.get(booking), "look", day="2027-01-14", host_school=cast.moss_bank.pk)

    assert looked.context["form"].instance.host_school == cast.moss_bank
    assert "will have left" not in text(looked)


def test_neither_a_college_nor_a_school_at_which_nobody_would_know_is_proposed_as_host(cast, sign_in, booking):
    quiet, college = factories.school("Abbey Primary School"), factories.partner("Abbey College")
    for member in (quiet, college):
        factories.membership(cast.cluster, member)
    factories.post(factories.person(), college)
    client = sign_in(cast.organiser)
    page = client.get(booking)

    warned = press(client, page, "look", day="2027-01-14", host_school=quiet.pk)
    press(client, page, "save")

    assert "Nobody at Abbey Primary School gets an invitation yet." in text(warned)
    assert Meeting.objects.get().host_school == cast.brook_lane


def test_another_group_brings_its_own_schools_and_habits(cast, sign_in, booking):
    other = factories.cluster("South cluster", factories.school("Dale Primary School"))
    factories.post(cast.organiser, other, Job.ORGANISER)
    client = sign_in(cast.organiser)

    shown = press(client, client.get(booking), "look", group=other.slug)
    press(client, shown, "save")

    meeting = Meeting.objects.get()
    assert (meeting.group, str(meeting), str(meeting.host_school)) == (
        other,
        "South cluster meeting",
        "Dale Primary School",
    )


@pytest.mark.parametrize("host", ["moss_bank", "brook_lane", None])
def test_another_group_keeps_a_place_that_was_typed_together_with_its_host(cast, sign_in, booking, host):
    other = factories.partnership("All", factories.school("Abbey Primary School"), cast.moss_bank, cast.brook_lane)
    factories.post(cast.organiser, other, Job.ORGANISER)
    client, host = sign_in(cast.organiser), host and getattr(cast, host)

    shown = press(
        client, client.get(booking), "look", group=other.slug, host_school=host.pk if host else "", place="The library"
    )
    press(client, shown, "save")

    assert Meeting.objects.values_list("group", "host_school", "place").get() == (
        other.pk,
        host and host.pk,
        "The library",
    )


def test_a_room_does_not_follow_to_a_group_that_lacks_its_host(cast, sign_in, booking):
    other = factories.cluster("South cluster", factories.school("Dale Primary School"))
    factories.post(cast.organiser, other, Job.ORGANISER)
    client, typed = sign_in(cast.organiser), {"host_school": cast.moss_bank.pk, "place": "The Ashworth Room"}

    press(client, press(client, client.get(booking), "look", group=other.slug, **typed), "save")

    assert Meeting.objects.values_list("host_school__name", "place").get() == ("Dale Primary School", "")


def test_without_javascript_another_group_is_shown_before_anyone_is_invited(cast, sign_in, booking):
    other = factories.cluster("South cluster", factories.school("Dale Primary School"))
    factories.post(cast.organiser, other, Job.ORGANISER)
    client = sign_in(cast.organiser)

    shown = press(client, client.get(booking), "save", group=other.slug)

    assert "You chose another group" in text(shown)
    assert not Meeting.objects.exists()
    press(client, shown, "save")
    assert Meeting.objects.get().group == other


def test_seven_to_nine_pm_is_an_evening(cast, sign_in, booking):
    client = sign_in(cast.organiser)

    press(client, client.get(booking), "save", day="2027-01-14", time="other", start="7", end="9pm")

    assert Meeting.objects.get().starts_at == datetime(2027, 1, 14, 19, tzinfo=UTC)


def test_errors_are_listed_in_the_order_of_the_page(cast, sign_in, booking):
    client, wrong = (
        sign_in(cast.organiser),
        {"title": "", "host_school": "", "time": "other", "start": "4pm", "end": "3pm"},
    )

    page = text(press(client, client.get(booking), "save", **wrong))

    assert re.findall(r'<li><a href="#id_(\w+)"', page) == ["end", "place", "title"]


@pytest.mark.parametrize("count", [1, 5])
def test_booking_takes_few_queries(cast, sign_in, booking, more_schools, count, django_assert_max_num_queries):
    more_schools(count)
    client = sign_in(cast.organiser)

    with django_assert_max_num_queries(18):
        page = client.get(booking)
    with django_assert_max_num_queries(61):  # the page of the meeting that follows included
        press(client, page, "save")


@pytest.mark.parametrize(
    ("typed", "sentence"),
    [
        ({"time": "other", "start": "3pm", "end": "3pm"}, "The end time must be after the start time"),
        ({"time": "other", "start": "soon", "end": "3pm"}, "Enter the start time like 1:30pm or 13:30"),
        ({"day": "2026-11-20"}, "The meeting must start in the future"),
        ({"day": "other"}, "Enter the date"),
        ({"day": "9999-12-31"}, "The date must be within the next 5 years. Check the year"),
        ({"host_school": ""}, "Choose a host school, or enter the place"),
        ({"host_school": "0"}, "Choose a school that is in North cluster"),
        ({"where": "online"}, "Enter the Teams or Zoom link"),
        ({"title": ""}, "Enter the title"),
        ({"agenda": "x" * 301}, "Shorten line 1 to 300 characters or fewer"),
        ({"agenda": "x\n" * 41}, "Enter 40 lines or fewer. You entered 41"),
    ],
)
def test_what_cannot_be_is_said_and_nobody_is_invited(cast, sign_in, booking, typed, sentence):
    client = sign_in(cast.organiser)

    refused = press(client, client.get(booking), "save", **typed)

    assert sentence in text(refused)
    assert not Meeting.objects.exists()


@pytest.mark.parametrize(
    ("typed", "said", "button"),
    [
        (
            {"time": "other", "start": "2pm", "end": "3pm"},
            "Every other school will be asked to reply again",
            "Move it and tell 2 people",
        ),
        ({"title": "Heads"}, "The schools’ answers stay as they are", "Change it and tell 2 people"),
    ],
)
def test_a_meeting_is_moved_or_changed_with_one_press(cast, sign_in, meeting, typed, said, button):
    client = sign_in(cast.organiser)

    shown = press(client, client.get(moving(meeting)), "look", **typed)
    assert said in text(shown)
    assert button in text(shown)
    assert Meeting.objects.get().version == 1
    saved = press(client, shown, "save")

    assert "Change saved" in text(saved)
    assert Meeting.objects.get().version == 2


def test_a_meeting_keeps_its_address_when_its_host_has_left_the_group(cast, sign_in, meeting):
    Meeting.objects.update(host_school=cast.ferndale, place="Hall")
    cast.ferndale.memberships.update(ends_on="2026-11-01")
    client = sign_in(cast.organiser)

    press(client, client.get(moving(meeting)), "save", title="Another title")

    assert Meeting.objects.get().where.startswith("Hall, Ferndale Primary School")


def test_a_time_that_the_clocks_leave_out_is_refused(cast, sign_in, booking):
    client, typed = sign_in(cast.organiser), {"day": "2027-03-28", "time": "other", "start": "1:30am", "end": "3am"}

    assert "The clocks go forward that night" in text(press(client, client.get(booking), "save", **typed))


def test_a_change_of_nothing_is_not_sent(cast, sign_in, meeting):
    client = sign_in(cast.organiser)

    assert "Choose another day, time or place" in text(press(client, client.get(moving(meeting)), "save"))


def test_of_two_who_change_different_things_nothing_is_lost(cast, sign_in, meeting):
    client = sign_in(cast.organiser)
    page = client.get(moving(meeting))
    change(meeting, by=cast.officer, place="Library")

    press(client, page, "save", title="Heads")

    meeting.refresh_from_db()
    assert (meeting.title, meeting.place) == ("Heads", "Library")


def test_whoever_moves_a_meeting_reads_whether_their_school_counts_as_coming(cast, sign_in, meeting):
    factories.post(cast.officer, cast.cluster, Job.ORGANISER)
    own, other = (
        text(press(client, client.get(moving(meeting)), "look", day="2027-01-19"))
        for client in map(sign_in, [cast.organiser, cast.officer])
    )

    assert "Brook Lane counts as coming. Every other school will be asked to reply again." in own
    assert "Every school will be asked to reply again." in other


def test_a_new_title_leaves_the_answers_where_the_host_has_left(cast, sign_in, meeting):
    School.objects.filter(pk=cast.ferndale.pk).update(postcode="BL6 5DJ")
    Meeting.objects.update(host_school=cast.ferndale, place="Hall")
    cast.ferndale.memberships.update(ends_on="2026-11-01")
    client = sign_in(cast.organiser)

    press(client, client.get(moving(meeting)), "save", title="Another title")

    saved = Meeting.objects.get()
    assert (saved.title, saved.schedule_version) == ("Another title", meeting.schedule_version)
    assert saved.where == "Hall, Ferndale Primary School, BL6 5DJ"


def test_days_that_no_page_offers_are_refused(cast, sign_in):
    sent = {"mode": "several", "days": ["9999-12-31", "0001-01-01"]}

    assert sign_in(cast.organiser).post(reverse("book_meeting", args=[cast.cluster.slug]), sent).status_code == 200


def test_a_poll_of_a_group_without_schools_says_to_add_some(cast, sign_in):
    url = reverse("book_meeting", args=[factories.cluster("New cluster").slug])

    assert "Add schools first" in text(sign_in(cast.officer).get(url, {"mode": "several"}))


def test_nobody_is_called_free_on_a_date_that_is_refused(cast, sign_in, booking):
    client, last_year = sign_in(cast.organiser), {"date_day": 14, "date_month": 1, "date_year": 2026}

    shown = text(press(client, client.get(booking), "look", day="other", **last_year))

    assert "Check the date<br>" in shown
    assert "2 schools invited</h3>" in shown


@pytest.mark.parametrize("mode", ["one", "several"])
def test_an_end_before_the_start_is_pointed_out_before_the_button_is_pressed(cast, sign_in, booking, mode):
    client = sign_in(cast.organiser)

    page = press(client, client.get(booking, {"mode": mode}), "look", time="other", start="4pm", end="3pm")

    assert "the meeting must end after it starts" in text(page)
    assert "Check the times" in text(page).partition('id="sum-more"')[2]
