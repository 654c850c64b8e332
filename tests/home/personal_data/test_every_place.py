"""A name goes from every kind of column, and nothing else is lost by that."""

from datetime import timedelta
from io import StringIO

import pytest
import time_machine
from django.contrib.admin.models import CHANGE, LogEntry
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from accounts.models import User
from clusters import history
from clusters.models import HistoryLine, Qualification
from clusters.people import actions as people
from clusters.permissions.table import Job
from clusters.qualifications import actions as qualifications
from home.personal_data.actions import erase
from meetings import actions as meetings
from meetings.models import Meeting
from outbox.models import Email
from tests import factories
from tests.home.personal_data.test_erasing import whole_database
from tests.pages import press, text
from tests.training.events.typed import publish

LONG_AGO = {"starts_on": "2020-09-01", "ends_on": "2023-08-31"}


def left(cast, name, email=None, job=Job.GOVERNOR):
    person = factories.person(email, name)
    factories.post(person, cast.moss_bank, job, **LONG_AGO)
    return person


def night():
    call_command("retention", "--apply", stdout=StringIO())


def test_two_former_governors_with_like_documents_do_not_stop_the_nightly_erasure(cast):
    leavers = [left(cast, name) for name in ("Ann Lee", "Bob Ray", "Cy Dale")]
    for each in leavers[:2]:
        factories.document(cast.cluster, cast.organiser, title=f"Pen portrait: {each.name}")

    night()

    assert not User.objects.filter(name__in=["Ann Lee", "Bob Ray", "Cy Dale"]).exists()


def test_a_decision_keeps_its_end_when_a_name_in_it_is_replaced(cast):
    leaver = left(cast, "Ann Lee", job=Job.HEAD)
    said = (
        "Ann Lee will ask three speech and language therapists for quotes, and Ann Lee will sign with the cheapest for"
        " one day a week from January, shared between the schools by pupil numbers and reviewed in July, but only if"
        " it costs less than £12,000 a year."
    )
    made = factories.decision(cast.cluster, cast.organiser, text=said)

    erase(leaver)

    made.refresh_from_db()
    assert made.text.endswith("less than £12,000 a year.")


@pytest.mark.parametrize(
    ("name", "written"),
    [
        ("Ann Quibble-Jones", "Ann Quibble-Jones"),
        ("Ann O'Quibble", "Ann O'Quibble"),
        ("Ann O'Quibble", "Ann O’Quibble"),
        ("Ann O’Quibble", "Ann O'Quibble"),
        ("Ann Lee", "quibble@schools.example"),
    ],
)
def test_an_address_or_a_name_with_punctuation_goes_from_emails_to_others(cast, name, written):
    leaver = left(cast, name, "quibble@schools.example")
    start = timezone.now() + timedelta(days=20)
    meeting = Meeting(
        group=cast.cluster,
        title="Spring",
        starts_at=start,
        ends_at=start + timedelta(hours=1),
        host_school=cast.brook_lane,
    )
    meetings.schedule(meeting, agenda=[f"Thanks to {written} first"], by=cast.organiser)
    assert Email.objects.filter(body__icontains="quibble").exists()

    erase(leaver)

    assert not Email.objects.filter(body__icontains="quibble").exists()


def test_a_name_goes_from_the_agenda_of_a_poll(cast):
    leaver = left(cast, "Zelda O'Quibble")
    poll = factories.poll(cast.cluster, cast.organiser, "2099-01-14")
    poll.agenda = ["Farewell to Zelda O’Quibble"]
    poll.save()

    erase(leaver)

    assert not [row for row in whole_database() if "Quibble" in row]


def test_a_speaker_who_was_erased_goes_from_the_public_page_of_the_event(cast, client):
    leaver = left(cast, "Zelda Quibble")
    event = publish(cast.cluster, by=cast.organiser, is_public="on", speakers="Zelda Quibble, Governor at Moss Bank")
    assert "Zelda Quibble" in text(client.get(event.get_absolute_url()))

    erase(leaver)

    assert "Quibble" not in text(client.get(event.get_absolute_url()))


def test_history_forgets_the_name_that_someone_had_before(cast, sign_in):
    leaver = left(cast, "Zelda Quibble")
    history.record("booked the hall", by=leaver, group=cast.cluster)
    client = sign_in(leaver)
    press(client, client.get(reverse("accounts:name")), name="Zelda Married")
    leaver.refresh_from_db()
    assert leaver.name == "Zelda Married"

    erase(leaver)

    assert HistoryLine.objects.get(text="booked the hall").actor_name == leaver.name


def test_erasing_someone_called_governor_takes_no_job_from_a_colleague(cast):
    leaver = left(cast, "Governor", job=Job.CHAIR_OF_GOVERNORS)
    post = factories.post(factories.person(), cast.moss_bank, Job.GOVERNOR, offered_by=leaver)

    erase(leaver)

    post.refresh_from_db()
    assert post.job == Job.GOVERNOR


def test_a_name_goes_from_the_typed_job_of_someone_else(cast):
    leaver = left(cast, "Zelda Quibble")
    row = Qualification.objects.create(
        school=cast.moss_bank, name="Bob Ray", job="PA to Zelda Quibble", title="First aid", awarded_on="2025-01-01"
    )
    erase(leaver)
    row.refresh_from_db()
    assert "Quibble" not in row.job


@pytest.mark.parametrize(("typed", "colleague"), [("Zelda", "Bob Ray"), ("Mrs Quibble", "Zelda Quibble")])
def test_the_whole_name_goes_from_the_history_of_their_own_roles_and_qualifications(cast, typed, colleague):
    factories.person(name=colleague)
    leaver = factories.person(name="Zelda Quibble")
    post = people.offer(cast.moss_bank, job=Job.GOVERNOR, email=leaver.email, name=typed, by=cast.member)
    people.accept(post, by=leaver)
    first_aid = Qualification(user=leaver, title="First aid", awarded_on="2025-01-01")
    qualifications.record(first_aid, school=cast.moss_bank, by=cast.member)
    people.end(post, by=cast.member)

    erase(leaver)

    assert not list(HistoryLine.objects.filter(text__regex="Zelda|Quibble").values_list("text"))


@pytest.mark.parametrize("namesake", [factories.person, factories.school])
def test_a_name_that_others_have_with_another_apostrophe_goes_only_where_it_is_the_persons(cast, namesake):
    namesake(name="Ann O’Neil")
    leaver = left(cast, "Ann O'Neil")
    lines = [history.record("thanked Ann O’Neil", by=each, group=cast.cluster) for each in (leaver, cast.member)]

    erase(leaver)

    assert ["Neil" in HistoryLine.objects.get(pk=line.pk).text for line in lines] == [False, True]


def test_the_log_of_support_forgets_someone_who_never_signed_up(cast):
    post = people.offer(cast.moss_bank, job=Job.TEACHER, email="zq@x.example", name="Zelda Quibble", by=cast.member)
    LogEntry.objects.log_actions(cast.officer.pk, [post.user, cast.member], CHANGE)

    erase(post.user)

    assert {entry.object_repr for entry in LogEntry.objects.all()} == {"Someone who has left", cast.member.name}


@pytest.mark.parametrize(("days", "is_kept"), [(729, True), (732, False)])
def test_an_unanswered_invitation_counts_from_when_it_was_sent_not_from_the_end_of_its_term(cast, days, is_kept):
    leaver, ends_on = left(cast, "Zelda Quibble"), timezone.localdate() + timedelta(days=4 * 365)
    people.offer(cast.moss_bank, job=Job.GOVERNOR, email=leaver.email, name="", ends_on=ends_on, by=cast.member)

    with time_machine.travel(timezone.now() + timedelta(days=days)):
        night()

    assert User.objects.filter(email=leaver.email).exists() is is_kept


@pytest.mark.parametrize("name", ["November", "November 2026", "Moss Bank", "Removed Zelda Quibble As Governor"])
def test_a_name_that_someone_chose_does_not_rewrite_what_others_did_about_their_role(cast, name):
    leaver = factories.person(name="Zelda Quibble")
    people.end(factories.post(leaver, cast.moss_bank, Job.GOVERNOR), by=cast.member)
    line = HistoryLine.objects.latest("pk")
    leaver.name = name
    leaver.save()

    erase(leaver)

    assert HistoryLine.objects.get(pk=line.pk).text == line.text


@pytest.mark.parametrize("name", ["Head Teacher", "the Library", "Reading first"])
def test_someone_who_signed_up_under_ordinary_words_does_not_take_them_out_of_decisions(cast, name):
    made = factories.decision(cast.cluster, cast.organiser, text=f"We agreed: {name}.")
    User.objects.filter(name__startswith="Head teacher").update(name="Ann Lee")  # so that nobody else has the name

    erase(left(cast, name))

    made.refresh_from_db()
    assert name in made.text


def test_the_typed_name_goes_from_an_invitation_that_they_withdrew_themselves(cast, sign_in):
    head, client = cast.member, sign_in(cast.member)
    post = people.offer(cast.moss_bank, job=Job.GOVERNOR, email=head.email, name="Mrs Quibble", by=cast.officer)
    press(client, client.get(reverse("end_post", args=[post.pk])))
    assert HistoryLine.objects.filter(actor=head, text__contains="Quibble")
    head.posts.update(**LONG_AGO)

    erase(head)

    assert not HistoryLine.objects.filter(text__contains="Quibble")
