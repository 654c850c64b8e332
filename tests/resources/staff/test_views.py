"""The pages of shared staff, as the employer, the schools and the person read them."""

from datetime import UTC, date, datetime

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from clusters.actions import close
from clusters.models import School
from clusters.permissions.table import Job
from ledger.models import Recharge
from meetings.models import CalendarAddress
from outbox.models import News
from resources import home
from resources.models import SharedPerson, SharingSchool, WeeklyTime
from resources.staff import actions
from resources.tasks import charge_for_shared_staff, withdraw_from_closed_schools
from tests import factories
from tests.closing import LATER, converts
from tests.leaving import school_leaves
from tests.pages import day_in, press, press_after, queries, send, submit, text, words
from tests.resources.helpers import boxes, page

TYPED = {
    "person_name": "Chloe Barnes",
    "job_title": "Site manager",
    "work": "caretaker",
    "rate_pence": "24",
    **boxes("starts_on", "4 1 2027"),
    **boxes("last_day", "24 3 2027"),
}


def test_from_the_first_form_to_the_first_week(cast, sign_in, third):
    employer, school = sign_in(cast.lender), sign_in(cast.sbm)
    send(employer, page("share_person", cast.cluster), **TYPED)
    shared = SharedPerson.objects.get()
    assert shared.price == "£24 an hour plus 20% VAT"

    added = send(
        employer,
        page("add_weekly_time", shared),
        weekday="0",
        starts="8am",
        ends="10:30am",
        schools=[cast.moss_bank.pk, cast.ferndale.pk],
        weeks="every",
        **boxes("starts_on", "4 1 2027"),
    )
    assert "Mondays, 8am to 10:30am" in text(added)
    assert "2 schools haven’t been asked yet" in text(employer.get(page("shared_person", shared)))
    send(employer, page("ask_to_share", shared))

    (asked,) = home.waiting_for(type(cast.sbm).objects.get(pk=cast.sbm.pk))
    costs = text(school.get(asked.url))
    assert "2.5 hours at £24 an hour plus 20% VAT: £60.00 without VAT, shared equally by 2 schools" in costs
    assert "4 times, £120.00<" in costs
    assert "Moss Bank Primary School shares Chloe Barnes." in text(send(school, asked.url))
    assert home.waiting_for(type(cast.sbm).objects.get(pk=cast.sbm.pk)) == []


def test_a_school_reads_when_fortnightly_and_later_times_begin(cast, add, therapist, sign_in, emails_to):
    add(cast.moss_bank, weekday=0, weeks="second")
    add(cast.moss_bank, weekday=1, starts_on=date(2027, 2, 1))
    add(cast.moss_bank, weeks="first", starts_on=date(2027, 1, 14))  # which is in a second week
    actions.ask(therapist, by=cast.lender)
    school, employer = sign_in(cast.sbm), sign_in(cast.lender)

    form = words(employer.get(page("add_weekly_time", therapist)))
    question = words(school.get(page("agree_to_share", SharingSchool.objects.get())))
    timetable = words(school.get(page("shared_person", therapist)))

    for shown in (timetable, question, form, emails_to(cast.sbm)[-1].text):
        for day in ("21 January", "11 January", "2 February"):
            assert f"from {day} 2027" in shown
    assert "The first is the week of 4 January 2027" in form


def test_the_same_hours_on_several_days_take_one_form(cast, sign_in, therapist):
    typed = {"starts": "7", "ends": "9pm", "schools": [cast.moss_bank.pk], "weeks": "every"}

    send(
        sign_in(cast.lender),
        page("add_weekly_time", therapist),
        weekday=["0", "2"],
        **typed,
        **boxes("starts_on", "4 1 2027"),
    )

    assert list(WeeklyTime.objects.order_by("weekday").values_list("weekday", flat=True)) == [0, 2]
    assert {(each.starts.hour, each.ends.hour) for each in WeeklyTime.objects.all()} == {(19, 21)}


def test_hours_that_could_be_before_or_after_school_need_am_or_pm(cast, sign_in, therapist):
    client, url = sign_in(cast.lender), page("add_weekly_time", therapist)
    typed = {"weekday": "0", "schools": [cast.moss_bank.pk], "weeks": "every", **boxes("starts_on", "4 1 2027")}

    assert "Add am or pm" in text(send(client, url, starts="6:30", ends="8:30", **typed))
    assert not WeeklyTime.objects.exists()
    assert "6:30am to 8:30am" in text(send(client, url, starts="6:30am", ends="8:30", **typed))
    for weekday, ends, hour in ((1, "8:30am", 6), (2, "15:00", 6), (3, "8:30pm", 18)):
        send(client, url, starts="6:30", ends=ends, **typed | {"weekday": weekday})
        assert WeeklyTime.objects.get(weekday=weekday).starts.hour == hour


def test_each_school_reads_its_own_cost_and_everyones_timetable(cast, add, agree, therapist, sign_in, now):
    add(cast.moss_bank)
    add(cast.ferndale, weekday=0, ends=10)
    agree()
    now.move_to(datetime(2027, 1, 4, 8, tzinfo=UTC))
    ours, employers, own = (
        text(sign_in(each).get(page("shared_person", therapist))) for each in (cast.sbm, cast.lender, therapist.person)
    )

    for shown in (ours, employers, own):
        assert '<th scope="row">Monday</th>' in shown
        assert '<th scope="row">Thursday</th>' in shown
    assert "February: 4 times, £456.00" in ours
    assert "£152.00" not in ours
    assert "£152.00" in employers
    assert "£" not in own

    therapist.schools.filter(school=cast.ferndale).update(ends_on=date(2027, 2, 10))
    for day in "2027-03-05", "2027-03-30", "2027-04-05":
        now.move_to(day)
        shown = text(sign_in(cast.lender).get(page("shared_person", therapist)))
        assert "March: 3 times, £342.00" in shown
        assert "February: 2 times, £76.00" in shown
        assert ("Coming up" in shown) == (day == "2027-03-05")
    SharedPerson.objects.update(charged_until=date(2027, 4, 1))
    assert " times" not in words(sign_in(cast.lender).get(page("shared_person", therapist)))


def test_a_school_says_that_nobody_came_and_takes_it_back(cast, add, agree, therapist, sign_in, now, emails_to):
    add(cast.moss_bank)
    agree()
    now.move_to(datetime(2027, 1, 14, 15, tzinfo=UTC))
    client = sign_in(cast.sbm)

    said = text(send(client, page("be_away", therapist), **boxes("starts_on", "14 1 2027")))
    assert "Away Thursday 14 January, says Moss Bank" in said
    assert "Moss Bank Primary School says: away Thursday 14 January" in emails_to(cast.lender)[-1].text
    send(client, page("remove_absence", therapist.absences.get()))

    assert not therapist.absences.exists()


def test_the_person_has_it_in_their_own_calendar(cast, add, agree, therapist, client, now):
    add(cast.moss_bank)
    add(cast.ferndale, weekday=0)
    agree()
    add(cast.moss_bank, weekday=4)
    now.move_to(datetime(2027, 1, 4, 8, tzinfo=UTC))
    address = reverse("calendar_feed", args=[CalendarAddress.objects.add(therapist.person)])
    first = client.get(address)
    assert first.content.count(b"SUMMARY:Speech therapist: Moss Bank Primary School") == 8
    assert client.get(address, headers={"If-None-Match": first["ETag"]}).status_code == 304

    days = {"starts_on": "2027-01-07", "ends_on": "2027-01-08"}
    therapist.absences.create(school=cast.brook_lane, said_by=cast.lender, **days)

    changed = client.get(address, headers={"If-None-Match": first["ETag"]})
    assert changed.content.count(b"SUMMARY:Speech therapist: Moss Bank Primary School") == 7


def test_a_school_says_no_and_agrees_later(cast, add, therapist, sign_in):
    add(cast.moss_bank)
    send(sign_in(cast.lender), page("ask_to_share", therapist))
    client, agree = sign_in(cast.sbm), page("agree_to_share", SharingSchool.objects.get())

    assert "You’ve said no." in text(send(client, agree, instead="yes"))
    send(client, agree)

    assert SharingSchool.objects.get().status == ("Agreed", "yes")


def test_other_schools_of_the_group_read_what_is_shared_but_not_whom(cast, therapist, add, sign_in):
    shown = text(sign_in(cast.sbm).get(page("shared_staff", cast.cluster)))

    assert "Speech therapist" in shown
    assert "Bronwen" not in shown
    assert therapist.get_absolute_url() not in shown


@pytest.mark.parametrize("count", [1, 5])
def test_the_pages_take_few_queries(cast, therapist, add, sign_in, count):
    for number in range(count):
        school = factories.school()
        factories.membership(cast.cluster, school)
        add(cast.moss_bank, school, weekday=number)
        therapist.absences.create(
            school=cast.brook_lane, starts_on="2027-01-04", ends_on="2027-01-05", said_by=cast.lender
        )
    client = sign_in(cast.lender)
    client.get("/")
    pages = [page(name, therapist) for name in ("shared_person", "add_weekly_time", "ask_to_share", "be_away")]

    assert [queries(client, url) for url in [page("shared_staff", cast.cluster), *pages]] == [6, 10, 7, 7, 6]


def test_only_schools_that_agreed_know_and_say_when_someone_is_away(cast, add, agree, therapist, sign_in, third):
    """Moss Bank agreed, and is asked for more. Ferndale said no."""
    add(cast.moss_bank)
    agree()
    add(cast.moss_bank, weekday=4)
    add(cast.ferndale, weekday=0)
    actions.decline(actions.ask(therapist, by=cast.lender).schools.get(school=cast.ferndale), by=third)
    days = {"starts_on": "2027-01-14", "ends_on": "2027-01-15"}
    therapist.absences.create(school=cast.brook_lane, said_by=cast.lender, **days)

    def reads(user, name):
        return text(sign_in(user).get(page(name, therapist)))

    assert "Away Thursday 14 January" in reads(cast.sbm, "shared_person")
    assert "Away Thursday 14 January" not in reads(third, "shared_person")
    assert "You don’t pay for these days." in reads(cast.sbm, "be_away")
    assert "Your school hasn’t agreed to share them." in reads(third, "be_away")


def test_a_school_shares_none_of_its_governors(cast, sign_in):
    """They may work at another school, which shares them itself."""
    governor = factories.post(cast.member, cast.brook_lane, "governor")

    shown = send(sign_in(cast.lender), page("share_person", cast.cluster), **TYPED, post=governor.pk)

    assert not SharedPerson.objects.exists()
    assert str(cast.member) not in text(shown)


def test_nobody_is_shared_for_ever(cast, sign_in):
    """The timetable is worked out day by day."""
    typed = TYPED | boxes("last_day", "24 3 9999")

    assert "Check the year" in text(send(sign_in(cast.lender), page("share_person", cast.cluster), **typed))


def test_the_price_can_be_corrected_until_a_school_agrees(cast, therapist, add, agree, sign_in):
    add(cast.moss_bank)
    actions.ask(therapist, by=cast.lender)
    SharedPerson.objects.update(work="caretaker")
    client, change = sign_in(cast.lender), page("change_price", therapist)

    shown = text(send(client, change, rate_pence="18.50"))

    assert "£18.50 an hour plus 20% VAT" in shown
    assert "1 school hasn’t been asked yet" in shown
    agree()
    assert actions.PRICE_IS_AGREED in text(client.get(change))


@pytest.mark.parametrize(("kind", "has_vat"), [("Community school", False), ("Academy converter", True)])
def test_vat_is_quoted_only_to_a_school_that_pays_it(cast, therapist, add, sign_in, kind, has_vat):
    SharedPerson.objects.update(vat_percent=20)
    School.objects.filter(pk=cast.moss_bank.pk).update(type=kind)
    add(cast.moss_bank)
    sharing = actions.ask(therapist, by=cast.lender).schools.get()

    shown = text(sign_in(cast.sbm).get(page("agree_to_share", sharing)))

    assert (".00 plus £" in shown) == has_vat
    assert "3 hours at £38 an hour plus 20% VAT: £114.00 without VAT" in shown


def test_an_academy_can_share_the_person_whom_the_old_school_shared(cast, therapist, add, agree, now, sign_in):
    SharedPerson.objects.update(ends_on=date(2027, 7, 22))
    therapist.refresh_from_db()
    add(cast.moss_bank)
    agree()
    academy = converts(cast.brook_lane, by=cast.officer)
    now.move_to(LATER)
    withdraw_from_closed_schools()
    post = academy.posts.get(user=therapist.person)
    typed = {"post": post.pk, "job_title": "Speech therapist", "work": "specialist", "rate_pence": "38"}
    typed |= day_in("starts_on", date(2027, 4, 19)) | day_in("last_day", date(2027, 7, 21))

    submit(sign_in(cast.lender), "resources:share_person", cast.cluster.slug, **typed)

    assert SharedPerson.objects.filter(employer=academy).exists()


def test_ending_one_of_two_times_says_that_the_other_goes_on(cast, add, agree, now, sign_in, emails_to):
    tuesday, _ = add(cast.moss_bank, weekday=1), add(cast.moss_bank)
    agree()

    send(sign_in(cast.lender), page("end_weekly_time", tuesday), **day_in("last_day", date(2027, 1, 31)))

    assert "the timetable changes" in emails_to(cast.sbm)[-1].subject
    assert "Any other times go on as before" in emails_to(cast.sbm)[-1].text
    now.move_to("2027-02-01T09:00Z")
    form = words(sign_in(cast.lender).get(page("add_weekly_time", tuesday.shared)))
    assert ("Tuesdays" in form, "Thursdays" in form) == (False, True)


def test_the_timetable_of_someone_who_never_came_is_not_linked(cast, therapist, add, agree, sign_in, emails_to):
    add(cast.moss_bank, starts_on=date(2027, 2, 1))
    agree()

    send(sign_in(cast.lender), page("stop_sharing", therapist), **day_in("last_day", date(2027, 1, 15)))

    assert "See the timetable" not in emails_to(cast.sbm)[-1].text
    assert not News.objects.filter(url=therapist.get_absolute_url()).exists()


def test_removing_a_shared_person_says_that_their_timetable_goes(cast, therapist, add, agree, sign_in):
    add(cast.moss_bank)
    agree()
    client, post = sign_in(cast.organiser), therapist.person.posts.get()
    page = client.get(reverse("end_post", args=[post.pk]))
    said = words(page).split("What happens")[1].split("Go back")[0]
    press(client, page)
    assert not SharedPerson.objects.exists()
    assert "The timetable shared with other schools ends too" in said


def test_ending_one_of_two_jobs_at_a_school_does_not_say_that_the_timetable_ends(cast, therapist, add, agree, sign_in):
    add(cast.moss_bank)
    agree()
    post = factories.post(therapist.person, therapist.employer, Job.SAFEGUARDING)
    client = sign_in(cast.organiser)
    page = client.get(reverse("end_post", args=[post.pk]))
    press(client, page)
    post.refresh_from_db()
    assert post.ends_on
    assert SharedPerson.objects.get().ends_on == therapist.ends_on
    assert "The timetable shared with other schools ends too" not in words(page)


def test_a_school_that_declined_sees_the_timetable_until_it_leaves_the_group(cast, add, therapist, sign_in, third):
    add(cast.ferndale, weekday=0)
    actions.decline(actions.ask(therapist, by=cast.lender).schools.get(school=cast.ferndale), by=third)
    add(cast.moss_bank, weekday=4)
    assert "Moss Bank" in words(sign_in(third).get(therapist.get_absolute_url()))

    school_leaves(cast.ferndale, cast.cluster, by=third)

    shown = words(sign_in(third).get(therapist.get_absolute_url()))
    assert "Moss Bank" not in shown
    assert "you can’t see the timetable" in shown


def test_a_school_is_not_said_to_have_left_a_group_that_has_closed(cast, add, therapist, sign_in, third):
    add(cast.ferndale, weekday=0)
    actions.decline(actions.ask(therapist, by=cast.lender).schools.get(school=cast.ferndale), by=third)

    close(cast.cluster, reason="Merged", by=cast.officer)

    assert "This group has closed, so you can’t see" in words(sign_in(third).get(therapist.get_absolute_url()))


def test_a_school_that_declined_is_shown_no_cost_and_no_absence_to_report(cast, add, therapist, sign_in, third):
    add(cast.ferndale, weekday=0)
    asked = actions.ask(therapist, by=cast.lender).schools.get(school=cast.ferndale)
    assert "January: 4" in words(sign_in(third).get(therapist.get_absolute_url()))

    actions.decline(asked, by=third)

    shown = words(sign_in(third).get(therapist.get_absolute_url()))
    assert "January: 4" not in shown
    assert "They didn’t come" not in shown


def test_the_person_does_not_download_what_schools_pay_for_them(therapist, sign_in):
    (row,) = sign_in(therapist.person).get("/your-data.json").json()["shared member of staff: person"]

    assert row["job_title"] == "Speech therapist"
    assert "rate_pence" not in row


def test_days_before_the_sharing_starts_are_not_called_charged(cast, therapist, sign_in):
    refused = submit(sign_in(cast.lender), "resources:be_away", therapist.pk, **boxes("starts_on", "1 12 2026"))

    assert "Choose days from Monday 4 January 2027" in text(refused)
    assert "already been charged" not in text(refused)


def test_going_back_to_the_timetable_does_not_sound_like_losing_it(cast, sign_in, therapist):
    shown = text(sign_in(cast.lender).get(page("add_weekly_time", therapist)))

    assert f'href="{therapist.get_absolute_url()}">Back to the timetable<' in shown


def test_no_day_before_the_sharing_starts_is_suggested_as_a_day_away(cast, add, agree, therapist, sign_in):
    add(cast.moss_bank)
    agree()

    shown = sign_in(cast.lender).get(page("be_away", therapist))

    assert shown.context["form"]["starts_on"].value() == therapist.starts_on


def test_a_later_last_day_is_not_ignored(cast, add, agree, therapist, sign_in):
    time, client = add(cast.moss_bank), sign_in(cast.lender)
    agree()

    for url in (page("end_weekly_time", time), page("stop_sharing", therapist)):
        send(client, url, **boxes("last_day", "29 1 2027"))
        assert "is already Friday 29 January" in words(send(client, url, **boxes("last_day", "26 2 2027")))


def test_cover_is_offered_only_while_the_group_is_open(cast, add, agree, therapist, sign_in, emails_to):
    add(cast.moss_bank)
    agree()
    employer, school = sign_in(cast.lender), sign_in(cast.sbm)
    submit(employer, "resources:be_away", therapist.pk, **boxes("starts_on", "14 1 2027"))
    assert "ask for cover" in words(school.get(therapist.get_absolute_url()))

    close(cast.cluster, reason="Merged", by=cast.officer)
    submit(employer, "resources:be_away", therapist.pk, **boxes("starts_on", "21 1 2027"))

    assert school.get(page("ask_cover", cast.cluster)).status_code in (403, 404)
    assert "ask for cover" not in words(school.get(therapist.get_absolute_url()))
    assert "Ask for cover" not in emails_to(cast.sbm)[-1].text


def test_no_school_is_asked_in_a_closed_group_where_it_cannot_agree(cast, add, therapist, sign_in):
    add(cast.moss_bank)
    asked = actions.ask(therapist, by=cast.lender).schools.get()
    add(cast.ferndale, weekday=0)

    close(cast.cluster, reason="Merged", by=cast.officer)

    assert "was closed on" in words(send(sign_in(cast.lender), page("ask_to_share", therapist)))
    assert "you can’t agree to this any more" in words(sign_in(cast.sbm).get(page("agree_to_share", asked)))


def test_only_the_school_is_offered_to_take_back_a_past_absence(cast, add, agree, therapist, sign_in, now):
    add(cast.moss_bank)
    agree()
    now.move_to(datetime(2027, 1, 15, 9, tzinfo=UTC))

    done = submit(sign_in(cast.sbm), "resources:be_away", therapist.pk, **boxes("starts_on", "14 1 2027"))

    assert "Coming after all" in words(done)
    assert "Coming after all" not in words(sign_in(cast.lender).get(therapist.get_absolute_url()))


def test_a_page_left_open_keeps_the_price_that_a_colleague_has_corrected(cast, sign_in, therapist):
    url = reverse("resources:change_price", args=[therapist.pk])

    press_after(sign_in(cast.lender), sign_in(cast.organiser), url, {"rate_pence": "45"}, vat_percent="20")

    therapist.refresh_from_db()
    assert (therapist.rate_pence, therapist.vat_percent) == (45_00, 20)


def test_nobody_is_asked_about_a_lesson_that_has_ended(cast, therapist, add, sign_in, now):
    lesson = add(cast.brook_lane, cast.moss_bank)
    actions.ask(therapist, by=cast.lender)
    now.move_to("2027-01-11T09:00Z")
    actions.end(therapist, [lesson], last_day=date(2027, 1, 11), by=cast.lender)
    (asked,) = SharingSchool.objects.to_answer([cast.moss_bank])
    page = sign_in(cast.sbm).get(reverse("resources:agree_to_share", args=[asked.pk]))
    assert "Only until Monday 11 January 2027" in words(page)

    now.move_to("2027-01-12T09:00Z")

    assert not SharingSchool.objects.to_answer([cast.moss_bank])


def test_being_a_governor_does_not_let_someone_be_shared_beyond_their_job(cast):
    person = factories.person()
    factories.post(person, cast.brook_lane, "teacher", ends_on=date(2027, 1, 1))
    factories.post(person, cast.brook_lane, "governor", ends_on=date(2029, 1, 1))
    days = {"starts_on": date(2026, 12, 1), "ends_on": date(2027, 7, 20)}
    shared = SharedPerson(
        group=cast.cluster, employer=cast.brook_lane, person=person, job_title="Music", work="teacher", **days
    )

    with pytest.raises(ValidationError, match="will have left"):
        actions.share(shared, by=cast.lender)


def test_a_last_day_before_the_first_is_the_only_thing_said_to_be_wrong(cast, sign_in):
    typed = TYPED | boxes("last_day", "24 3 2026")

    refused = send(sign_in(cast.lender), page("share_person", cast.cluster), **typed)

    assert refused.context["form"].errors == {"last_day": ["The last day must be on or after the first day"]}


def test_the_timetable_says_which_school_of_a_lesson_declined(cast, add, therapist, sign_in, third):
    add(cast.moss_bank, cast.ferndale)
    actions.ask(therapist, by=cast.lender)
    actions.decline(SharingSchool.objects.get(school=cast.ferndale), by=third)

    assert "Ferndale (declined)" in words(sign_in(cast.lender).get(page("shared_person", therapist)))


def test_a_school_that_declined_is_offered_to_agree_after_all(cast, therapist, add, sign_in):
    add(cast.moss_bank)
    sharing = actions.ask(therapist, by=cast.lender).schools.get()
    actions.decline(sharing, by=cast.sbm)

    pages = [text(sign_in(reader).get(therapist.get_absolute_url())) for reader in (cast.sbm, cast.lender)]

    assert ["Agree for Moss Bank after all" in page for page in pages] == [True, False]


def test_leave_to_read_papers_does_not_show_a_former_member_the_timetable(cast, add, therapist, sign_in):
    head = cast.third
    add(cast.ferndale, weekday=0)
    actions.decline(actions.ask(therapist, by=cast.lender).schools.get(school=cast.ferndale), by=head)
    school_leaves(cast.ferndale, cast.cluster, by=head)
    add(cast.moss_bank, weekday=4)
    cast.cluster.grants.create(what="papers", to_person=head, granted_by=cast.organiser)

    assert "Friday" not in words(sign_in(head).get(page("shared_person", therapist)))


def test_who_leads_two_schools_shares_nobody_in_the_name_of_a_third(cast, sign_in):
    factories.post(cast.sbm, cast.ferndale, Job.SBM)

    send(sign_in(cast.sbm), page("share_person", cast.cluster), **TYPED, employer=cast.brook_lane.pk)

    assert not SharedPerson.objects.exists()


def test_who_leads_two_schools_cannot_call_off_visits_as_the_employer(cast, add, agree, therapist, sign_in):
    factories.post(cast.sbm, cast.ferndale, Job.SBM)
    add(cast.moss_bank, cast.ferndale)
    agree()

    send(sign_in(cast.sbm), page("be_away", therapist), **boxes("starts_on", "14 1 2027"), school=cast.brook_lane.pk)

    assert not therapist.absences.exists()


def test_a_school_finds_only_its_own_recharges(cast, add, agree, therapist, sign_in, now):
    add(cast.moss_bank, cast.ferndale)
    agree()
    now.move_to("2027-02-08T09:00Z")
    charge_for_shared_staff()

    shown = text(sign_in(cast.sbm).get(therapist.get_absolute_url()))

    listed = {each.debtor: each.get_absolute_url() in shown for each in Recharge.objects.all()}
    assert listed == {cast.moss_bank: True, cast.ferndale: False}
