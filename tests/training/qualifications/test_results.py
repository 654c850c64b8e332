"""Results against a pass mark, and the certificates of a whole session on one page."""

import re

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from clusters.models import Qualification
from outbox.models import News
from tests.pages import press, send, text
from tests.together import overlapping
from tests.training.changing import change, fresh, name
from training import home
from training.attendance.actions import record_everyone
from training.models import Certificate, Course, Place
from training.qualifications import actions
from training.qualifications.actions import correct_name


@pytest.fixture
def attended(cast, course, session, reserve, now):
    """The site manager and the caretaker of Moss Bank attended a course with a pass mark."""
    change(course, pass_mark=60, by=cast.organiser)
    first, second = reserve(cast.moss_bank, 2)
    name(first, person=cast.site_manager, by=cast.sbm)
    name(second, typed_name="Jo Hill", job="Caretaker", by=cast.sbm)
    now.move_to(session.ends_at)
    record_everyone(session, by=cast.organiser)
    return fresh(first), fresh(second)


@pytest.fixture
def enter(cast, session, sign_in):
    """Fill in the page as the organiser and save it; the page that follows."""
    client, page = sign_in(cast.organiser), reverse("training:results", args=[session.pk])
    return lambda **typed: press(client, client.get(page), **typed)


def test_whoever_reaches_the_pass_mark_gets_the_qualification(cast, attended, enter, told):
    first, second = attended
    assert not Qualification.objects.exists()
    assert "Managing safely: who passed?" in [thing.text for thing in home.waiting_for(cast.organiser)]
    told()

    enter(**{f"result_{first.pk}": "60", f"result_{second.pk}": "59"})

    assert Qualification.objects.get().user == cast.site_manager
    assert "Jo Hill, Caretaker has 59%. The pass mark is 60%" in told()[cast.sbm.email]
    assert "Managing safely: who passed?" not in [thing.text for thing in home.waiting_for(cast.organiser)]
    enter(pasted="Jo Hill, 59", **{f"result_{first.pk}": "90"})
    line = [f"The result was corrected: {cast.site_manager} has 90%"]
    assert told() == {each.email: line for each in (cast.site_manager, cast.member, cast.sbm)}
    enter(**{f"result_{first.pk}": "6"})
    assert not Qualification.objects.exists()


def test_numbers_and_files_are_entered_for_a_whole_session(cast, attended, enter, sign_in):
    first, second = attended
    scan = SimpleUploadedFile("jo.txt", b"Certificate")

    early = enter(**{f"number_{first.pk}": "C-1"})
    enter(pasted="Name\tResult\tNumber\nsite_manager, Moss Bank Primary School\t72%\tC-1\nJO HILL\t80\tC-2")
    enter(**{f"file_{second.pk}": scan})

    assert "hasn’t passed, so there is no certificate yet" in text(early)
    assert [each.number for each in Qualification.objects.order_by("pk")] == ["C-1", "C-2"]
    file = reverse("training:certificate", args=[Certificate.objects.get().qualification_id])
    people = cast.organiser, cast.sbm, cast.site_manager, cast.governor
    assert [sign_in(person).get(file).status_code for person in people] == [200, 200, 404, 404]
    shown = text(sign_in(cast.organiser).get(reverse("training:results", args=[first.session_id])))
    assert file in shown
    assert "its certificate are deleted" in shown


@pytest.mark.parametrize(
    ("line", "sentence"),
    [
        ("Joe Hill, 72", "Nobody called “Joe Hill” attended"),
        ("Jo Hill, passed", "The result of Jo Hill must be a number from 0 to 100"),
        pytest.param(f"Jo Hill, {'9' * 4400}", "must be a number from 0 to 100", id="too long for int()"),
    ],
)
def test_a_list_that_is_unclear_is_refused(attended, enter, line, sentence):
    assert sentence in text(enter(pasted=line))
    assert not Qualification.objects.exists()


def test_a_list_replaces_a_saved_result_but_not_one_that_was_just_typed(attended, enter):
    box = f"result_{attended[1].pk}"

    assert "The pasted list says 50 for Jo Hill" in text(enter(pasted="Jo Hill, 50", **{box: "80"}))
    enter(pasted="Jo Hill, 80", **{box: "80"})
    assert fresh(attended[1]).result == 80
    enter(pasted="Jo Hill, 50")
    assert fresh(attended[1]).result == 50


def test_a_list_doesnt_choose_between_two_of_one_name(attended, enter):
    type(attended[0]).objects.filter(pk=attended[0].pk).update(person=None, typed_name="Jo Hill")

    assert "Several people are called “Jo Hill”" in text(enter(pasted="Jo Hill, 72, C-1"))


def test_a_school_sees_its_own_results_and_the_group_no_others(cast, course, attended, enter, sign_in):
    enter(**{f"result_{attended[0].pk}": "72"})

    shown = {who: "72%" in text(sign_in(who).get(course.get_absolute_url())) for who in (cast.sbm, cast.lender)}

    assert shown == {cast.sbm: True, cast.lender: False}


def test_nobody_enters_their_own_result(cast, course, session, reserve, sign_in, now):
    (own,) = reserve(cast.brook_lane)
    name(own, person=cast.organiser, by=cast.organiser)
    now.move_to(session.ends_at)
    record_everyone(session, by=cast.officer)

    page = sign_in(cast.organiser).get(reverse("training:results", args=[session.pk]))

    assert actions.OWN_RESULT in text(page)
    assert f"number_{own.pk}" not in text(page)
    with pytest.raises(ValidationError, match="your own result"):
        actions.enter(session, {own: {"result": 100}}, by=cast.organiser)


def test_ones_own_line_in_a_pasted_list_is_named_as_such(cast, course, session, reserve, sign_in, now):
    cast.organiser.name = "Ann Lee"
    cast.organiser.save()
    name(*reserve(cast.brook_lane), person=cast.organiser, by=cast.organiser)
    name(*reserve(cast.moss_bank), typed_name="Jo Hill", by=cast.sbm)
    now.move_to(session.ends_at)
    record_everyone(session, by=cast.officer)

    url = reverse("training:results", args=[session.pk])
    page = send(sign_in(cast.organiser), url, pasted="Ann Lee, C-1\nJo Hill, C-2")

    assert "You can’t enter your own result. Delete the line of Ann Lee" in text(page)


def test_qualifications_follow_a_corrected_course_and_none_is_taken_away(cast, course, attended, enter, sign_in):
    page = text(sign_in(cast.organiser).get(course.get_absolute_url()))
    assert "Change the course" in page
    other = Qualification.objects.create(user=cast.outsider, title="First aid", awarded_on="2026-01-01")
    enter(**{f"result_{attended[0].pk}": "70"})

    change(fresh(course), award="Working safely", renew_after_months=12, by=cast.organiser)

    assert Qualification.objects.get(title="First aid") == other
    held = Qualification.objects.exclude(pk=other.pk).get()
    assert (held.title, held.renew_by.year) == ("Working safely", held.awarded_on.year + 1)
    with pytest.raises(ValidationError, match="the pass mark can’t change"):
        change(fresh(course), pass_mark=72, by=cast.organiser)
    Course.objects.update(pass_mark=None)
    with pytest.raises(ValidationError, match="Enter its name"):
        change(course, award="", renew_after_months=None, by=cast.organiser)


def test_a_misspelt_name_is_corrected_on_the_qualification_too(cast, attended, enter, sign_in, news_to):
    place = attended[1]
    enter(**{f"result_{place.pk}": "70"})
    client, page = (
        sign_in(cast.organiser),
        f"{reverse('training:correct_name', args=[place.session_id])}?place={place.pk}",
    )
    assert "You can’t enter your own result" in text(send(client, page, name=str(cast.organiser).replace(" ", "  ")))

    assert page in text(send(client, page, name="Jo Hall"))

    for each in attended:  # one has an account, and the other is called that now
        correct_name(each, name="Jo Hall", by=cast.organiser)
    assert Qualification.objects.get().holder == "Jo Hall"
    assert news_to(cast.sbm)[-1].endswith("corrected the name Jo Hill to Jo Hall")


def test_nobody_changes_the_qualification_or_the_name_of_their_own_place(cast, course, attended):
    Place.objects.filter(pk=attended[1].pk).update(typed_name=str(cast.organiser))

    with pytest.raises(ValidationError, match="You attended this course"):
        change(fresh(course), award="Paediatric first aid", by=cast.organiser)
    with pytest.raises(ValidationError, match="your own result"):
        correct_name(attended[1], name=f"{cast.organiser}.", by=cast.organiser)
    with pytest.raises(ValidationError, match="your own result"):
        correct_name(attended[1], name="Jo Hall", by=cast.organiser)


def test_a_change_brings_back_no_qualification_that_was_deleted(cast, course, attended, enter):
    enter(**{f"result_{attended[0].pk}": "70"})
    Qualification.objects.all().delete()

    change(fresh(course), award="Working safely", by=cast.organiser)

    assert not Qualification.objects.exists()


@pytest.mark.parametrize("result", ["60", "59"])
def test_the_summary_leads_everyone_to_a_page_that_they_can_open(cast, course, attended, enter, sign_in, result):
    News.objects.all().delete()

    enter(**{f"result_{attended[0].pk}": result})

    assert News.objects.get(reader=cast.sbm).url == course.get_absolute_url()
    page = sign_in(cast.site_manager).get(News.objects.get(reader=cast.site_manager).url)
    assert page.status_code == 200
    assert ("IOSH Managing Safely" in text(page)) == (result == "60")


def test_a_certificates_number_is_not_taken_for_a_missing_result(attended, enter):
    assert "hasn’t passed, so there is no certificate yet" in text(enter(pasted="\tJo Hill\t\t087"))
    assert not Qualification.objects.exists()


@pytest.mark.parametrize(("who", "status"), [("lender", 200), ("adviser", 404)])
def test_who_commissioned_it_reads_certificates_while_they_can_open_it(cast, attended, enter, sign_in, who, status):
    person, place = getattr(cast, who), attended[0].pk
    Course.objects.update(commissioned_by=person)
    enter(**{f"result_{place}": "80", f"file_{place}": SimpleUploadedFile("jo.txt", b"Certificate")})

    file = reverse("training:certificate", args=[Certificate.objects.get().qualification_id])

    assert sign_in(person).get(file).status_code == status
    assert (person in Course.objects.get().organisers()) == (status == 200)


@pytest.mark.django_db(transaction=True)
def test_a_number_does_not_bring_back_a_qualification_that_is_being_deleted(cast, session, attended):
    actions.enter(session, {attended[1]: {"result": 80}}, by=cast.organiser)

    overlapping(
        lambda: actions.remove(Qualification.objects.get(), school=cast.moss_bank, by=cast.sbm),
        lambda: actions.enter(session, {attended[1]: {"number": "C-2"}}, by=cast.organiser),
    )

    assert not Qualification.objects.exists()


@pytest.mark.parametrize("action", ["change the course", "fail", "correct", "remove"])
def test_a_qualification_is_locked_before_its_reminders_are_deleted(cast, course, session, attended, action):
    """Otherwise two of these at once can deadlock. tests/locks.py doesn't see the lock that a DELETE takes."""
    actions.enter(session, {attended[1]: {"result": 80}}, by=cast.organiser)
    qualification = Qualification.objects.get()
    act = {
        "change the course": lambda: change(fresh(course), renew_after_months=7, by=cast.organiser),
        "fail": lambda: actions.enter(session, {attended[1]: {"result": 8}}, by=cast.organiser),
        "correct": lambda: actions.keep(qualification, school=cast.moss_bank, by=cast.sbm),
        "remove": lambda: actions.remove(qualification, school=cast.moss_bank, by=cast.sbm),
    }[action]

    with CaptureQueriesContext(connection) as asked:
        act()

    before, deleted, _ = "\n".join(each["sql"] for each in asked).partition('DELETE FROM "training_renewalreminder"')
    assert deleted
    assert re.search('FROM "clusters_qualification".* FOR (NO KEY )?UPDATE', before)


def test_who_runs_another_course_neither_reads_nor_corrects_these_names(cast, opened, on, reserve, now, sign_in):
    foreign = opened(on(host_school=cast.far_away), group=cast.foreign_cluster, by=cast.outsider).sessions.get()
    place = name(reserve(cast.moss_bank)[0], typed_name="Jo Hill", by=cast.sbm)
    now.move_to(foreign.ends_at)
    record_everyone(place.session, by=cast.organiser)
    client = sign_in(cast.outsider)

    send(client, f"{reverse('training:correct_name', args=[foreign.pk])}?place={place.pk}", name="Jo Hall")

    assert fresh(place).typed_name == "Jo Hill"
    assert "Jo Hill" not in text(client.get(reverse("training:results", args=[foreign.pk])))


def test_other_schools_on_the_course_cannot_open_a_certificate(cast, attended, enter, sign_in):
    place = attended[1]
    enter(**{f"result_{place.pk}": "70", f"file_{place.pk}": SimpleUploadedFile("jo.txt", b"Certificate")})

    file = reverse("training:certificate", args=[Certificate.objects.get().qualification_id])

    assert sign_in(cast.third).get(file).status_code == 404
