"""People say what they thought of it the day after, and three months later what has changed."""

import re
from datetime import timedelta
from io import StringIO

import pytest
from django.core.management import call_command

from home.personal_data.export import data_of
from outbox.models import Email
from tests.pages import press, text
from tests.training.changing import name
from tests.training.events.typed import publish
from training import actions, tasks
from training.attendance.actions import record_stand_in
from training.models import Feedback
from training.tickets import actions as tickets


def link_in(email):
    return re.search(r"/answer/feedback/[^)\s]+", email.body.replace("\\", ""))[0]


@pytest.fixture
def asked(now):
    """The addresses that are asked when the day `after` something has come, and the last email to each."""

    def at(moment):
        now.move_to(moment)
        before = Email.objects.count()
        for _ in range(2):
            tasks.ask_how_it_was()
            tasks.ask_what_changed()
        emails = Email.objects.order_by("pk")[before:]
        return {email.address: email for email in emails if "feedback" in email.template}

    return at


def test_those_who_came_to_a_course_are_asked_once(cast, course, session, reserve, asked, client, sign_in):
    first, second = reserve(cast.moss_bank, 2)
    name(first, person=cast.site_manager, by=cast.sbm)
    name(second, typed_name="Caretaker", by=cast.sbm)
    actions.confirm(course, by=cast.organiser)
    assert asked(session.ends_at + timedelta(hours=1)) == {}

    emails = asked(session.ends_at + timedelta(hours=18))
    assert list(emails) == [cast.site_manager.email]
    press(client, client.get(link_in(emails[cast.site_manager.email])))
    assert not Feedback.objects.of_course(course)
    page = press(client, client.get(link_in(emails[cast.site_manager.email])), worth="yes", useful="The checklist")

    assert "Thank you" in text(page)
    assert "Will use: The checklist" in text(sign_in(cast.organiser).get(course.get_absolute_url()))
    assert "The checklist" not in text(sign_in(cast.member).get(course.get_absolute_url()))

    later = asked(session.ends_at + timedelta(days=92))
    press(client, client.get(link_in(later[cast.site_manager.email])), changed="We check every ladder")

    said = Feedback.objects.get()
    assert (said.useful, said.changed) == ("The checklist", "We check every ladder")
    assert ["feedback" in data_of(person) for person in (cast.site_manager, cast.sbm)] == [True, False]


@pytest.mark.parametrize(("task", "days"), [(tasks.ask_how_it_was, 1), (tasks.ask_what_changed, 92)])
def test_sessions_beyond_the_first_batch_are_asked_about_too(cast, now, told, in_batches, task, days):
    for person in (cast.member, cast.sbm):
        event = publish(cast.cluster, by=cast.organiser)
        tickets.book(event, [], by=person)
    now.move_to(event.session.ends_at + timedelta(days=days))
    told()

    in_batches(task)

    assert set(told()) == {cast.member.email, cast.sbm.email}


def test_guests_of_an_event_are_asked_too(cast, asked, client):
    event = publish(cast.cluster, by=cast.organiser, is_public="on")
    guest = {"name": "Pat Rowe", "email": "pat@parents.example"}
    ticket = tickets.confirm(tickets.ask(event, [], **guest))
    tickets.book(event, [], by=cast.member)
    tickets.check_in(ticket, has_come=True, by=cast.organiser)

    emails = asked(event.session.ends_at + timedelta(hours=18))

    assert list(emails) == [guest["email"]]
    link = link_in(emails[guest["email"]])
    assert client.get(link).status_code == 200
    ticket.delete()
    assert client.get(link).status_code == 404


def test_a_guests_address_is_gone_28_days_after_the_event(cast, asked, now):
    event = publish(cast.cluster, by=cast.organiser, is_public="on")
    tickets.confirm(tickets.ask(event, [], name="Pat Rowe", email="pat@parents.example"))
    assert asked(event.session.ends_at + timedelta(hours=18))
    Email.objects.update(state="withdrawn")
    now.move_to(event.session.ends_at + timedelta(days=60))

    call_command("retention", "--apply", stdout=StringIO())

    assert not list(Email.objects.filter(address="pat@parents.example").values_list("template", flat=True))


def test_people_download_their_feedback(cast, asked, client, sign_in):
    event = publish(cast.cluster, by=cast.organiser)
    tickets.book(event, [], by=cast.member)
    email = asked(event.session.ends_at + timedelta(hours=18))[cast.member.email]
    assert "Thank you" in text(press(client, client.get(link_in(email)), worth="yes", useful="The checklist"))

    assert "The checklist" in sign_in(cast.member).get("/your-data.json").content.decode()


def test_someone_who_has_left_is_not_asked_what_has_changed(cast, asked):
    event = publish(cast.cluster, by=cast.organiser)
    for person in (cast.member, cast.sbm):
        tickets.book(event, [], by=person)
    assert len(asked(event.session.ends_at + timedelta(hours=18))) == 2

    cast.sbm.posts.update(ends_on=event.session.ends_at.date() + timedelta(days=30))

    assert list(asked(event.session.ends_at + timedelta(days=92))) == [cast.member.email]


def test_a_stand_in_does_not_get_the_feedback_of_the_person_who_was_booked(
    cast, course, session, reserve, asked, client
):
    (place,) = reserve(cast.moss_bank, 1)
    name(place, person=cast.site_manager, by=cast.sbm)
    actions.confirm(course, by=cast.organiser)
    emails = asked(session.ends_at + timedelta(hours=18))
    press(client, client.get(link_in(emails[cast.site_manager.email])), better="A trainer who listens")

    record_stand_in(place, name=cast.site_manager.name, by=cast.organiser)
    assert "feedback" in data_of(cast.site_manager)
    record_stand_in(place, name=cast.member.name, by=cast.organiser)

    assert data_of(cast.member).get("feedback") is None
    assert "A trainer who listens" in str(data_of(cast.site_manager))
    assert Feedback.objects.of_course(course).get().better == "A trainer who listens"

    emails = asked(session.ends_at + timedelta(days=92))
    press(client, client.get(link_in(emails[cast.member.email])), changed="We check the ladders")
    theirs = str(data_of(cast.member))
    assert "We check the ladders" in theirs
    assert "A trainer who listens" not in theirs

    asked(session.ends_at + timedelta(days=93))
    record_stand_in(place, name=cast.sbm.name, by=cast.organiser)
    assert "We check the ladders" not in str(data_of(cast.sbm))
    assert "A trainer who listens" not in str(data_of(cast.member))
    first = str(data_of(cast.site_manager))
    assert "A trainer who listens" in first
    assert "We check the ladders" not in first


def test_an_organiser_reads_only_what_was_said_of_their_own_course(cast, session, reserve, opened, on, now, sign_in):
    foreign = opened(on(host_school=cast.far_away), group=cast.foreign_cluster, by=cast.outsider)
    Feedback.objects.create(place=reserve(cast.moss_bank)[0], useful="The checklist")
    now.move_to(session.ends_at + timedelta(days=1))

    assert "The checklist" in text(sign_in(cast.organiser).get(session.course.get_absolute_url()))
    assert "The checklist" not in text(sign_in(cast.outsider).get(foreign.get_absolute_url()))
