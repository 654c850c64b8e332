"""A request reaches the right people soon: the nearest schools first, by email and text, and they answer from there."""

from datetime import timedelta

import pytest
from django.utils import timezone

from outbox.models import Email, Mobile, Text
from outbox.texts.actions import MOST_A_DAY
from resources import tasks
from resources.cover import actions
from resources.cover.candidates import AT_FIRST, asked
from resources.cover.links import answer_link
from resources.models import CoverRequest
from tests import factories
from tests.leaving import person_leaves
from tests.pages import press, queries, submit, text
from tests.resources.helpers import page


@pytest.fixture
def partnership(cast):
    """As many schools as are asked at first, each a mile further away; then Brook Lane, and one without a place."""
    schools = []
    for number in range(AT_FIRST):
        schools.append(factories.school(easting=cast.moss_bank.easting + 1700 * number))
        factories.post(factories.person(), schools[-1])
    for school in (cast.moss_bank, cast.brook_lane):
        type(school).objects.filter(pk=school.pk).update(northing=400_000, easting=370_000)
    type(cast.moss_bank).objects.filter(pk__in=[school.pk for school in schools]).update(northing=400_000)
    type(cast.brook_lane).objects.filter(pk=cast.brook_lane.pk).update(easting=500_000)
    nowhere = factories.school("Nowhere Primary School", easting=None, northing=None)
    cast.moss_bank.refresh_from_db()
    return factories.partnership("Town", cast.moss_bank, *schools, cast.brook_lane, nowhere), schools


@pytest.fixture
def tomorrow(cast, need):
    """Moss Bank asks for a caretaker for tomorrow morning; anyone will do."""
    morning = timezone.now().replace(hour=8) + timedelta(days=1)
    return actions.ask(
        need(qualification="", starts_at=morning, ends_at=morning + timedelta(hours=3), group=cast.cluster), by=cast.sbm
    )


@pytest.fixture
def texted(settings):
    """{who: the latest text to them}"""
    settings.NOTIFY_KEY = "a key"

    def latest():
        Text.objects.filter(state="queued").update(state="sent", sent_at=timezone.now())
        return {each.recipient: each.body for each in Text.objects.filter(state="sent").order_by("pk")}

    return latest


def with_mobiles(*people):
    for number, person in enumerate(people):
        Mobile.objects.create(user=person, number=f"+44770090010{number}", confirmed_at=timezone.now())


# --- who is asked ----------------------------------------------------------------------------------


def test_the_nearest_schools_are_asked_first(cast, need, partnership):
    town, schools = partnership

    assert asked(need(qualification="", group=town)) == schools


def test_a_school_where_nobody_has_signed_up_takes_nobodys_turn(cast, need, partnership):
    town, schools = partnership
    schools[0].posts.all().delete()

    assert asked(need(qualification="", group=town)) == [*schools[1:], cast.brook_lane]


def test_among_neighbours_whoever_gave_least_is_asked_first(cast, need, partnership, now):
    town, schools = partnership
    type(schools[0]).objects.filter(pk__in=[school.pk for school in [*schools, cast.brook_lane]]).update(easting=None)
    given = actions.ask(need(qualification="", group=town), by=cast.sbm)
    actions.accept(given, school=schools[0], name="Caretaker", by=cast.organiser)
    said = {"used_quantity": 3, "stated_by": cast.sbm, "stated_for": cast.moss_bank, "agreed_by": cast.lender}
    CoverRequest.objects.update(**said, agreed_at=timezone.now())

    assert schools[0] in asked(need(qualification="", group=town, asked_at=timezone.now()))
    assert schools[0] not in asked(need(qualification="", group=town, asked_at=timezone.now() + timedelta(days=1)))


def test_the_others_follow_after_an_hour_or_one_press(cast, need, partnership, now, sign_in):
    town, _ = partnership
    assert cast.lender.posts.exists()
    waiting, pressed = (actions.ask(need(qualification="", group=town, day=day), by=cast.sbm) for day in (13, 14))
    tasks.widen_cover()
    assert not Email.objects.to(cast.lender).exists()

    assert queries(sign_in(cast.sbm), page("ask_cover", town)) == 12
    shown = sign_in(cast.sbm).get(pressed.get_absolute_url())
    assert "After an hour, but not before 7am, we ask the other 2 too." in text(shown)
    sign_in(cast.sbm).post(page("widen_cover", pressed))
    assert Email.objects.to(cast.lender).count() == 1

    now.shift(timedelta(hours=1, minutes=1))
    for _ in range(2):
        tasks.widen_cover()
    assert Email.objects.to(cast.lender).count() == 2
    assert "ask the other" not in text(sign_in(cast.sbm).get(waiting.get_absolute_url()))


@pytest.mark.parametrize("has_left", [False, True])
def test_the_others_are_not_asked_in_the_name_of_someone_who_has_left(
    cast, need, partnership, now, has_left, in_batches
):
    further_away = cast.lender
    actions.ask(need(qualification="", group=partnership[0]), by=cast.sbm)
    if has_left:
        person_leaves(cast.sbm, cast.moss_bank)
    now.shift(timedelta(hours=1, minutes=1))

    in_batches(tasks.widen_cover)

    email = Email.objects.to(further_away).get()
    assert (email.sender, email.reply_to) == ((None, "") if has_left else (cast.sbm, cast.sbm.email))


# --- texts -----------------------------------------------------------------------------------------


def test_texts_follow_a_request_for_tomorrow(cast, texted, third, need):
    with_mobiles(cast.organiser, third, cast.sbm)
    actions.ask(need(qualification=""), by=cast.sbm)
    assert texted() == {}
    morning = timezone.now().replace(hour=8) + timedelta(days=1)
    cover = need(qualification="", starts_at=morning, ends_at=morning + timedelta(hours=3))

    actions.ask(cover, by=cast.sbm)
    assert texted() == dict.fromkeys(
        [cast.organiser, third],
        "Moss Bank needs cover: Caretaker or other site staff, Tuesday 24 November 2026, 8am to 11am. "
        "Can you send someone?",
    )

    actions.accept(cover, school=cast.brook_lane, name="Caretaker", by=cast.organiser)
    said = texted()
    assert said[cast.sbm].startswith("Brook Lane is sending someone: ")
    assert said[third].startswith("Moss Bank has found someone, so nobody else is needed.")
    assert said[cast.organiser].startswith("Moss Bank needs cover")

    actions.withdraw(cover, reason="Ill", by=cast.organiser)
    assert texted()[cast.sbm].startswith("Brook Lane can’t send anyone after all: ")
    actions.cancel(cover, reason="The school is closed", by=cast.sbm)
    assert texted()[third].startswith("Moss Bank no longer needs cover: ")


def test_closing_the_group_does_not_say_that_cover_is_not_needed(cast, texted, third, tomorrow, sign_in, emails_to):
    with_mobiles(third)

    submit(sign_in(cast.officer), "close_group", cast.cluster.slug, reason="It merges")

    email = emails_to(third)[-1]
    assert "no longer need" not in email.subject + email.text + texted()[third]
    assert "may still need someone" in email.text


def test_nobody_gets_more_than_a_few_texts_a_day(cast, texted, third, tomorrow):
    """Each costs the council money."""
    with_mobiles(cast.organiser, third)
    Text.objects.bulk_create(Text(recipient=third, body="Another request") for _ in range(MOST_A_DAY))

    actions.cancel(tomorrow, reason="Nobody is ill", by=cast.sbm)

    assert texted()[third] == "Another request"
    assert texted()[cast.organiser].startswith("Moss Bank no longer needs cover")


def test_who_leads_two_schools_gets_no_text_about_what_they_did_themselves(cast, texted, need):
    factories.post(cast.member, cast.ferndale)
    with_mobiles(cast.member)
    morning = timezone.now().replace(hour=8) + timedelta(days=1)

    cover = actions.ask(need(qualification="", starts_at=morning, ends_at=morning + timedelta(hours=3)), by=cast.member)
    assert texted() == {}
    actions.accept(cover, school=cast.ferndale, name="Caretaker", by=cast.member)
    assert texted() == {}


def test_whoever_asked_and_has_left_since_gets_no_text(cast, texted, third, tomorrow):
    with_mobiles(cast.sbm)
    cast.sbm.posts.update(ends_on="2026-11-23")

    actions.accept(tomorrow, school=cast.ferndale, name="Caretaker", by=third)

    assert texted() == {}


def test_those_who_were_asked_learn_that_nobody_else_is_needed(cast, third, tomorrow, emails_to):
    Email.objects.filter(recipient=third).update(state="sent", sent_at=timezone.now())

    actions.accept(tomorrow, school=cast.brook_lane, name="Caretaker", by=cast.organiser)

    assert emails_to(third)[-1].subject.startswith("Moss Bank Primary School has found someone: ")


# --- answering without signing in ------------------------------------------------------------------


def test_a_school_accepts_from_the_link(cast, third, tomorrow, client):
    ours, theirs = (
        answer_link(tomorrow, person).removeprefix("http://localhost:8000") for person in (third, cast.lender)
    )
    shown = client.get(ours)
    assert "Cover at Moss Bank Primary School" in text(shown)

    accepted = press(client, shown, name="Relief caretaker", checks="on")

    tomorrow.refresh_from_db()
    assert (tomorrow.lender, tomorrow.accepted_by) == (cast.ferndale, third)
    assert "Ferndale Primary School is sending Relief caretaker. Thank you." in text(accepted)
    assert "Another school has already accepted. Nobody else is needed." in text(client.get(theirs))
    third.posts.update(ends_on="2026-11-01")
    assert client.get(ours).status_code == 410


def test_the_page_behind_a_link_names_nobody_who_is_certified(request_, site_manager, cast):
    assert answer_link(request_, cast.lender).endswith(f"/cover/{request_.pk}/accept/")


def test_the_longest_name_leaves_room_in_a_text_for_the_question_and_the_link(cast, texted, request):
    cast.moss_bank.name, cast.moss_bank.told_apart_by = "N" * 200, "S" * 150
    cast.moss_bank.save()
    with_mobiles(cast.lender)

    request.getfixturevalue("tomorrow")

    assert Text.objects.get().answer_url
    assert texted()[cast.lender].endswith("Can you send someone?")


@pytest.mark.parametrize("has_heard", [False, True])
def test_other_schools_hear_once_that_cover_accepted_at_night_is_not_needed(cast, texted, third, need, now, has_heard):
    with_mobiles(cast.organiser, third)
    afternoon = timezone.now().replace(hour=13) + timedelta(days=1)
    cover = need(qualification="", starts_at=afternoon, ends_at=afternoon + timedelta(hours=2))
    actions.ask(cover, by=cast.sbm)
    texted()
    now.shift(timedelta(hours=13))
    actions.accept(cover, school=cast.brook_lane, name="Caretaker", by=cast.organiser)
    if has_heard:
        texted()

    actions.cancel(cover, reason="He’s better", by=cast.sbm)

    assert texted()[third].startswith("Moss Bank has found someone" if has_heard else "Moss Bank no longer needs cover")
    assert Text.objects.to(third).filter(state="sent").count() == 2
