"""A group's plan: from what schools need to what changed."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from outbox.models import label_of
from partnerships import years
from partnerships.models import Measure, NeedsAudit, Priority
from tests.ledger.conftest import assemble
from tests.pages import follow, press, queries, text, words
from training.models import Course, Feedback


@pytest.fixture
def page(cast):
    return reverse("plan", args=[cast.cluster.slug])


def test_schools_say_what_they_work_on_and_see_where_it_overlaps(cast, sign_in, page):
    own = reverse("partnerships:enter_plan", args=[cast.cluster.slug])
    first, second = sign_in(cast.member), sign_in(cast.organiser)
    press(first, first.get(own), own="Attendance\nSchool garden")

    press(second, second.get(own), shared="Attendance")

    shown = text(first.get(page))
    assert '<span>2<span class="hide"> of 2</span></span>' in shown.partition("Attendance")[2].partition("</tr>")[0]
    assert '<span>1<span class="hide"> of 2</span></span>' in shown.partition("School garden")[2].partition("</tr>")[0]
    assert text(first.get(own)).count('value="School garden"') == 1


def test_no_school_follows_another_while_an_audit_of_need_is_open(cast, sign_in, page):
    audit = NeedsAudit.objects.create(
        group=cast.cluster, year=years.year_of(), closes_on="2099-01-01", opened_by=cast.organiser
    )
    theme = audit.themes.create(text="Phonics", position=1)
    for school in (cast.moss_bank, cast.brook_lane, cast.ferndale):
        audit.answers.create(school=school, given_by=cast.organiser).rankings.create(theme=theme, place=1)
    head, pages = sign_in(cast.member), [page, reverse("partnerships:ask_for_help", args=[cast.cluster.slug])]
    assert ["Phonics" in text(head.get(each)) for each in pages] == [False, False]

    NeedsAudit.objects.update(closed_at=timezone.now())

    assert ["Phonics" in text(head.get(each)) for each in pages] == [True, True]


@pytest.fixture
def priority(cast):
    """Attendance, which has risen since last year."""
    measure = Measure.objects.create(group=cast.cluster, title="Attendance", unit="%", decimals=1, source="Registers")
    ours = measure.comparators.create(name="Ours", is_ours=True)
    for year, value in (years.year_of() - 1, "91.1"), (years.year_of(), "92.4"):
        ours.figures.create(year=year, value=value)
    fields = {"title": "Attendance", "reason": "One in eleven is away", "year": years.year_of()}
    return Priority.objects.create(group=cast.cluster, measure=measure, **fields)


def test_one_line_leads_from_need_to_impact(cast, sign_in, page, priority):
    today, now = timezone.localdate(), timezone.now()
    course = Course.objects.create(
        group=cast.cluster,
        priority=priority,
        title="Leads’ morning",
        provider="Us",
        places_per_school=2,
        minimum=1,
        maximum=9,
        decide_on=today,
        free_until=today,
        net_pence=0,
        commissioned_by=cast.organiser,
    )
    session = course.sessions.create(starts_at=now - timedelta(hours=3), ends_at=now, room="Hall", capacity=9)
    who = {"school": cast.moss_bank, "person": cast.member, "asked_by": cast.member}
    came = {"session": session, "attendance": "attended", "marked_at": now, "reserved_at": now}
    Feedback.objects.create(place=course.places.create(**came, **who), changed="We phone on the first day")
    others = [course.places.create(**came, school=cast.brook_lane, typed_name=name) for name in ("Ann", "Ben")]
    assert "We phone" not in text(sign_in(cast.member).get(page))  # nobody else was asked, so it's known who said it
    for place, person in zip(others, (cast.organiser, cast.sbm), strict=True):
        course.places.filter(pk=place.pk).update(person=person, typed_name="")

    shown = text(sign_in(cast.member).get(page))

    for said in (
        "3 people came to 1 event",
        "We phone on the first day",
        "Attendance: from 91.1%",
        "Our work is one of several things that affect this",
    ):
        assert said in shown

    assemble().issued(about=label_of(course))
    assert "They cost £1,250.00" in text(sign_in(cast.member).get(page))
    assert "They cost" not in text(sign_in(cast.officer).get(page))


def test_figures_from_before_a_priority_are_not_its_result(cast, sign_in, page, priority):
    ours = priority.measure.comparators.get()
    ours.figures.filter(year=priority.year).update(year=priority.year - 2)
    ours.figures.update(status="provisional")

    assert "Attendance: we start from 91.1% (2025/26, provisional)" in text(sign_in(cast.member).get(page))


@pytest.mark.parametrize("rows", [1, 5])
def test_the_plan_takes_the_same_queries_for_few_priorities_and_many(cast, sign_in, page, rows):
    for number in range(rows):
        Priority.objects.create(group=cast.cluster, title=f"Theme {number}", reason="Why", year=years.year_of())
    client = sign_in(cast.member)
    client.get(page)

    assert queries(client, page) == 9


def test_the_plan_does_not_give_away_what_a_school_answered_when_it_leaves(cast, sign_in, page, priority):
    audit = NeedsAudit.objects.create(group=cast.cluster, year=2026, closes_on="2026-10-01", opened_by=cast.organiser)
    theme = audit.themes.create(text="Attendance", position=1)
    for school in (cast.moss_bank, cast.brook_lane, cast.ferndale):
        audit.answers.create(school=school, given_by=cast.organiser).rankings.create(theme=theme, place=1)
    cast.ferndale.memberships.update(ends_on="2026-11-01")

    shown = words(sign_in(cast.member).get(page))

    assert "Attendance 3 of 3" in shown
    assert "out of the 3 who answered" in shown
    assert "3 of the 3 who answered asked for it" in shown


@pytest.mark.parametrize("is_new", [True, False])
def test_a_reworded_priority_still_shows_how_many_schools_need_it(cast, sign_in, page, priority, is_new):
    cast.moss_bank.plan_items.create(year=priority.year, text="attendance")
    client, form = sign_in(cast.organiser), reverse("partnerships:change_priority", args=[priority.pk])
    if is_new:
        priority.delete()
        form = reverse("partnerships:new_priority", args=[cast.cluster.slug], query={"title": "attendance"})

    press(client, client.get(form), title="Every child in school", reason="One in eleven is away")

    shown = client.get(page)
    assert [need.priority.title for need in shown.context["needs"].rows] == ["Every child in school"]
    assert "1 of 2 schools have it in their own plan" in text(shown)


def test_next_year_is_planned_without_changing_this_one(cast, sign_in, page):
    client, next_year = sign_in(cast.organiser), years.year_of() + 1
    plan = follow(client, client.get(page), years.label(next_year))

    plan = press(client, follow(client, plan, "Add Brook Lane"), own="Oracy")
    plan = press(client, follow(client, plan, "Choose<"), title="Talking well", reason="We all need it")

    assert f"Our plan for {years.label(next_year)}" in text(plan)
    assert "1 of 2 schools have it in their own plan" in text(plan)
    assert "Plan an event" in text(plan)
    assert Priority.objects.get().year == next_year
    assert "Oracy" not in text(client.get(page))


def test_a_schools_plan_for_a_year_that_is_over_cant_be_changed(cast, sign_in):
    own = reverse("partnerships:enter_plan", args=[cast.cluster.slug], query={"year": years.year_of() - 1})

    assert f"priorities for {years.label(years.year_of())}" in text(sign_in(cast.member).get(own))


@pytest.mark.parametrize(("day", "term"), [("2027-04-01", "Spring"), ("2027-04-27", "Summer")])
def test_summer_term_begins_in_april(cast, sign_in, page, time_machine, day, term):
    time_machine.move_to(f"{day}T09:00Z")

    assert sign_in(cast.member).get(page).context["now"] == term


def test_without_an_audit_the_plan_does_not_say_that_nobody_needs_a_priority(cast, sign_in, page, priority):
    assert "top three" not in words(sign_in(cast.member).get(page))


def test_the_plan_lists_needs_in_the_order_of_the_audit(cast, sign_in, page):
    audit = NeedsAudit.objects.create(group=cast.cluster, year=2026, closes_on="2026-10-01", opened_by=cast.organiser)
    texts = ["Phonics", "Attendance", "Behaviour", "Chess", "Unwanted"]
    themes = [audit.themes.create(text=each, position=position) for position, each in enumerate(texts)]
    for school, chosen in (cast.moss_bank, [0, 1]), (cast.brook_lane, [0, 2, 1]), (cast.ferndale, [2, 3, 1, 0]):
        answer = audit.answers.create(school=school, given_by=cast.organiser)
        for place, number in enumerate(chosen, 1):
            answer.rankings.create(theme=themes[number], place=place)
    cast.moss_bank.plan_items.create(year=2026, text="Woodwork")
    client = sign_in(cast.member)

    in_audit = [theme.text for theme in client.get(audit.get_absolute_url()).context["themes"]]
    in_plan = [(need.text, need.among_first) for need in client.get(page).context["needs"].rows]

    assert in_audit == texts[:4]
    assert in_plan == [*zip(in_audit, [2, 3, 2, 1], strict=True), ("Woodwork", 0), ("Unwanted", 0)]
