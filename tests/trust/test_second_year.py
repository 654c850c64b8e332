"""A year later, what is over can still be found, and no longer asks for anything."""

from datetime import date, timedelta

from django.urls import reverse

from clusters.models import Qualification
from funding import actions as funding
from funding.models import Budget
from partnerships.models import Priority
from resources import tasks
from resources.models import SharedPerson
from resources.staff import actions as staff
from tests.funding.conftest import give_money
from tests.pages import submit, text, words
from tests.present import now
from tests.resources.conftest import share
from tests.training.conftest import draft, on, opened
from training import actions as courses
from training.places import actions as places

__all__ = ["draft", "now", "on", "opened", "share"]


def to_do(client):
    return words(client.get(reverse("to_do")))


def following(budget, *, by):
    day = budget.last_day + timedelta(days=1)
    days = {"first_day": day, "last_day": day + timedelta(days=364)}
    return funding.set_up(Budget(group=budget.group, name="Next year", amount_pence=900_000, **days), by=by)


def test_next_years_budget_can_be_found_and_its_panels_planned(cast, sign_in):
    budget, client = give_money(cast).budget, sign_in(cast.organiser)
    later, all_years = following(budget, by=cast.officer), reverse("funding:group", args=[cast.cluster.slug]) + "?all"

    assert all_years in text(client.get(budget.get_absolute_url()))
    assert later.get_absolute_url() in text(client.get(all_years))
    assert "Plan when the panel meets Next year" in to_do(client)


def test_a_draft_can_be_copied_into_next_years_budget_by_its_own_school_alone(cast, sign_in, now):
    money = give_money(cast)
    unsent, later = money.draft(title="Talking group"), following(money.budget, by=cast.officer)
    now.move_to("2027-12-01T10:00Z")
    client, copy = sign_in(cast.member), f"{reverse('funding:ask', args=[later.pk])}?copy={unsent.pk}"

    assert copy in text(client.get(unsent.get_absolute_url()))
    assert "Talking group" in text(client.get(copy))
    assert sign_in(cast.organiser).get(copy).status_code == 404


def test_nobody_is_asked_to_join_the_panel_of_a_budget_that_has_ended(cast, sign_in, now):
    give_money(cast).sits(cast.member, accepted_at=None)
    assert "join the panel" in to_do(sign_in(cast.member))

    now.move_to("2027-12-01T10:00Z")

    assert "join the panel" not in to_do(sign_in(cast.member))


def test_nobody_is_asked_who_goes_once_all_sessions_have_begun(cast, opened, on, sign_in, now):
    course = opened(on(14), on(21), maximum=9, minimum=1)
    places.reserve(course, cast.moss_bank, by=cast.sbm)
    courses.confirm(course, by=cast.organiser)
    asked = []

    for day in (13, 20, 22):
        now.move_to(f"2027-01-{day}T10:00Z")
        asked.append("who’s going" in to_do(sign_in(cast.sbm)))

    assert asked == [True, True, False]


def test_a_school_deletes_what_a_course_gave_someone_without_an_account(cast, sign_in):
    said = {"title": "First aid", "awarded_on": date(2025, 1, 14), "source": "training.place:1"}
    typed = Qualification.objects.create(name="Sam Fox", school=cast.moss_bank, **said)
    own = Qualification.objects.create(user=cast.site_manager, **said | {"source": "training.place:2"})

    for user, each in ((cast.organiser, typed), (cast.sbm, own)):
        assert sign_in(user).post(reverse("training:correct_qualification", args=[each.pk])).status_code == 404
    submit(sign_in(cast.sbm), "training:correct_qualification", typed.pk)

    assert list(Qualification.objects.all()) == [own]


def test_the_owner_hears_once_that_the_insurance_runs_out(cast, share, emails_to, now):
    share(gates=dict.fromkeys(["insurance", "permit"], date(2027, 8, 31)))
    heard = []

    for day in ("07-31", "08-01", "08-02", "08-31", "09-01"):
        now.move_to(f"2027-{day}T10:00Z")
        tasks.remind_of_papers()
        heard.append([email.subject for email in emails_to(cast.lender)])

    assert heard == [[], *[["Papers for Minibus run out on Tuesday 31 August 2027"]] * 4]


def test_someone_who_is_no_longer_shared_is_listed_for_their_schools(cast, sign_in, now):
    days = {"starts_on": date(2027, 7, 1), "ends_on": date(2027, 7, 22)}
    said = {"person_name": "B Hughes", "job_title": "Therapist", "work": "specialist"}
    staff.share(SharedPerson(group=cast.cluster, employer=cast.brook_lane, **days, **said), by=cast.lender)
    now.move_to("2027-07-23T10:00Z")
    url = reverse("resources:shared_staff", args=[cast.cluster.slug])

    assert ["Therapist" in words(sign_in(user).get(url)) for user in (cast.lender, cast.sbm)] == [True, False]


def test_last_years_plan_can_be_read(cast, sign_in, now):
    Priority.objects.create(group=cast.partnership, year=2026, title="Reading", reason="Results")
    now.move_to("2027-09-06T10:00Z")
    client, url = sign_in(cast.lead), reverse("plan", args=[cast.partnership.slug])

    this, last = words(client.get(url)), words(client.get(url, {"year": 2026}))

    assert ("Reading" in this, "Reading" in last, "Plan an event" in last) == (False, True, False)
