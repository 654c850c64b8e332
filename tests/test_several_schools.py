"""Executive heads and shared business managers act for the school that they mean."""

from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from home.rooms import actions as rooms
from ledger.payments import actions as payments
from meetings.answers.links import answer_link
from meetings.attendance.actions import record
from meetings.decisions import actions as decisions
from meetings.models import ClosedDay, Minutes
from partnerships.audits import actions as audits
from partnerships.models import NeedsAudit
from resources.cover import actions as cover
from resources.models import SharedPerson
from tests import factories
from tests.funding.conftest import give_money
from tests.ledger.conftest import seven
from tests.pages import day_in, press, submit, text, words
from tests.present import now
from tests.resources.conftest import need, share, third
from tests.resources.staff.conftest import add, agree, therapist
from tests.training.conftest import draft, on, opened
from tests.training.events.typed import publish
from training.places import actions as places

__all__ = ["add", "agree", "draft", "need", "now", "on", "opened", "seven", "share", "therapist", "third"]


def test_the_bank_file_of_one_school_does_not_tick_the_same_debt_of_the_other(seven, sign_in):
    seven.schools[0].name = "Holme Primary School"
    seven.schools[0].save()
    paid, unpaid = list(seven.issued().recharges.for_listing())[2:4]
    manager = factories.person()
    for recharge in paid, unpaid:
        factories.post(manager, recharge.payer, "sbm")
    payments.record(paid, reference="J77", by=manager)
    line = f"{timezone.localdate():%d/%m/%Y},HOLME PRIMARY,-{unpaid.left_pence / 100:.2f}"
    file = SimpleUploadedFile("bank.csv", f"Date,Description,Amount\n{line}\n".encode())

    page = sign_in(manager).post(reverse("ledger:match"), {"file": file})

    assert "The same amount is already recorded as paid" in words(page)


def test_an_employer_can_call_off_a_visit_to_their_other_school_only(cast, sign_in, therapist, add, agree, told):
    add(cast.moss_bank)
    add(cast.ferndale, starts=13, ends=15)
    agree()
    factories.post(cast.organiser, cast.moss_bank, "sbm")
    told()

    away = day_in("starts_on", date(2027, 1, 14))
    submit(sign_in(cast.organiser), "resources:be_away", therapist.pk, school=cast.moss_bank.pk, **away)

    assert therapist.absences.get().school == cast.moss_bank
    assert cast.third.email not in told()


def test_someone_is_shared_by_the_school_where_they_work(cast, sign_in):
    factories.post(cast.member, cast.ferndale)
    post = factories.post(factories.person(), cast.ferndale, "teacher")
    typed = {"employer": cast.moss_bank.pk, "post": post.pk, "job_title": "Music", "work": "teacher"}
    typed |= day_in("starts_on", date(2027, 1, 4)) | day_in("last_day", date(2027, 3, 4))

    submit(sign_in(cast.member), "resources:share_person", cast.cluster.slug, **typed)

    assert SharedPerson.objects.get().employer == cast.ferndale


def test_asking_for_cover_names_the_school_and_leads_to_the_other(cast, sign_in):
    willow = factories.school("Willow Primary School")
    south = factories.cluster("South cluster", willow, factories.school("Yew Primary School"))
    factories.post(cast.member, willow)

    page = sign_in(cast.member).get(reverse("resources:ask_cover", args=[cast.cluster.slug]))

    assert "Ask for cover at Moss Bank" in words(page)
    assert reverse("resources:ask_cover", args=[south.slug]) in text(page)
    assert "Willow: ask South cluster" in words(page)


def test_the_host_pays_for_the_room_of_a_meeting(cast, share):
    factories.post(cast.member, cast.ferndale)
    meeting = factories.meeting(cast.cluster, cast.member, cast.moss_bank, "2027-01-14")

    booking = rooms.hold(meeting, share(kind="room", name="Hall"), by=cast.member)

    assert booking.school == cast.moss_bank


def test_a_head_teacher_books_training_as_the_governor_of_another_school(cast, sign_in, on, opened):
    factories.post(cast.member, cast.brook_lane, "governor")
    course = opened(on(), group=cast.governors, by=cast.officer)

    places.reserve(course, cast.moss_bank, by=cast.member)
    client = sign_in(cast.member)
    assert "Book my place" in words(client.get(course.get_absolute_url()))

    submit(client, "training:take", course.pk)

    taken = {place.school: place.person for place in course.places.all()}
    assert taken == {cast.moss_bank: None, cast.brook_lane: cast.member}


def test_an_event_says_for_which_school_a_place_counts(cast, sign_in):
    event = publish(cast.cluster, by=cast.organiser, programme="")
    factories.post(cast.sbm, cast.brook_lane, "sbm")

    assert "Your place counts for Brook Lane" in words(sign_in(cast.sbm).get(event.get_absolute_url()))


def test_a_business_manager_asks_for_money_as_the_senco_of_another_school(cast, sign_in):
    budget = give_money(cast).budget
    factories.post(cast.sbm, cast.brook_lane, "senco")
    cast.cluster.seats = ["head", "senco"]
    cast.cluster.save()

    page = sign_in(cast.sbm).get(reverse("funding:ask", args=[budget.pk], query={"school": cast.brook_lane.pk}))

    assert f"For {cast.brook_lane}" in words(page)


def test_after_answering_for_one_school_the_other_is_still_waiting(cast, client):
    factories.post(cast.member, cast.ferndale)
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, "2027-01-14")

    page = client.post(answer_link(meeting, cast.ferndale, cast.member), {"answer": "coming"}, follow=True)

    assert "Also waiting for your reply" in words(page)
    client.force_login(cast.member)
    assert "Reply for Moss Bank" in words(client.get(page.request["PATH_INFO"]))


def test_whoever_takes_over_two_schools_is_led_to_both(cast, sign_in):
    head, today = factories.person(joined_at=timezone.now()), timezone.localdate()
    for school, former in (cast.moss_bank, cast.member), (cast.brook_lane, cast.organiser):
        former.posts.filter(school=school).update(ends_on=today)
        factories.post(head, school, starts_on=today)

    assert words(sign_in(head).get("/")).count("You’re new at") == 2


@pytest.fixture
def head(cast):
    """Of Moss Bank and Ferndale."""
    factories.post(cast.member, cast.ferndale)
    return cast.member


def test_the_home_page_counts_a_reply_for_each_school(cast, head, sign_in):
    for day in range(11, 15):
        factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, f"2027-01-{day}")

    said = words(sign_in(head).get("/"))

    assert "Waiting for your reply 8" in said
    assert "1 more in your meetings" in said


def test_a_course_comes_back_to_the_school_whose_place_was_reserved_or_cancelled(cast, head, sign_in, opened, on):
    course, client = opened(on()), sign_in(head)
    form = client.get(reverse("training:reserve", args=[course.pk], query={"school": cast.moss_bank.pk}))

    assert "Who is going from Moss Bank?" in words(press(client, form, number="2"))
    assert "Who is going from Moss Bank?" in words(submit(client, "training:cancel_place", course.places.first().pk))


def test_whoever_accepts_cover_reads_which_school_sends_someone(cast, head, sign_in, need, emails_to):
    asked = cover.ask(need(qualification=""), by=cast.sbm)

    assert "Can Ferndale send someone?" in emails_to(head)[-1].text
    assert f"You’re answering for {cast.ferndale}" in words(
        sign_in(head).get(reverse("resources:offer_cover", args=[asked.pk]))
    )


def test_the_reminder_of_an_audit_names_the_school_that_has_not_answered(cast, head, emails_to):
    factories.membership(cast.partnership, cast.ferndale)
    audit = NeedsAudit(group=cast.partnership, year=2027, opened_by=cast.lead, closes_on=date(2026, 12, 18))
    audits.open_audit(audit, ["Reading", "Maths"], by=cast.lead)
    audits.answer(audit, cast.moss_bank, themes=list(audit.themes.all()), by=head)

    audits.remind(audit)

    assert "There’s no answer from Ferndale yet" in emails_to(head)[-1].text


def test_a_late_decision_names_the_school_that_was_not_there(cast, head, emails_to, time_machine):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, "2027-01-14")
    time_machine.move_to(meeting.ends_at)
    record(meeting, cast.moss_bank, is_here=True, by=cast.organiser)
    record(meeting, cast.ferndale, is_here=False, by=cast.organiser)
    Minutes.objects.update(sent_at=timezone.now())

    decision = decisions.add_late(meeting, text="Share a bus", by=cast.organiser)
    decisions.change(decision, text="Share a van", by=cast.organiser)

    added, corrected = emails_to(head)[-2:]
    assert "Ferndale wasn’t there" in added.text
    assert "Please reply for Ferndale by" in corrected.text


def test_who_owes_what_says_which_of_ones_schools_owes(seven, sign_in):
    payers, manager = [each.payer for each in seven.issued().recharges.for_listing()][2:4], factories.person()
    for school in payers:
        factories.post(manager, school, "sbm")

    said = words(sign_in(manager).get(reverse("ledger:owed")))

    assert [f"From {school}." in said for school in payers] == [True, True]


def test_stopping_a_shared_person_names_the_school(cast, head, sign_in, therapist, add, agree):
    add(cast.moss_bank)
    add(cast.ferndale, starts=13, ends=15)
    agree()
    client, sharing = sign_in(head), therapist.schools.get(school=cast.ferndale)

    asked = client.get(reverse("resources:leave_shared_person", args=[sharing.pk]))

    assert f"School {cast.ferndale}" in words(asked)
    assert f"{cast.ferndale} is leaving." in words(press(client, asked))


def test_a_booking_warns_of_the_closed_days_of_each_school_until_one_is_chosen(cast, head, sign_in, share):
    ClosedDay.objects.create(school=cast.moss_bank, day="2027-01-14", reason="INSET")

    page = sign_in(head).get(share().get_absolute_url(), {"week": "2027-01-11"})

    assert f"{cast.moss_bank} is closed on Thursday 14 January" in words(page)


def test_requests_for_help_name_the_school_that_is_asked(cast, head, sign_in):
    factories.membership(cast.partnership, cast.ferndale)
    asking, both = sign_in(cast.organiser), [cast.moss_bank.pk, cast.ferndale.pk]
    check = submit(asking, "partnerships:ask_for_help", cast.partnership.slug, theme="Maths", text="X", schools=both)
    assert f"For {cast.brook_lane}." in words(check)
    press(asking, check)
    client = sign_in(head)

    assert "Brook Lane asks Ferndale" in words(client.get(reverse("to_do")))
    assert "Brook Lane asks Ferndale" in words(
        client.get(reverse("partnerships:support", args=[cast.partnership.slug]))
    )


def test_an_offered_place_leads_back_to_the_school_that_offers_it(cast, head, sign_in, opened, on):
    course = opened(on())
    (place,) = places.reserve(course, cast.moss_bank, by=head)

    offered = submit(sign_in(head), "training:give_place", place.pk, chosen=f"{cast.brook_lane.pk}-")

    assert offered.redirect_chain == [(course.url_for(cast.moss_bank), 302)]
