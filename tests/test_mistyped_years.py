"""In January everyone still types last year. Where that would be hard to undo, a second page asks first."""

from datetime import date, timedelta

import pytest
from django.urls import reverse

from clusters.models import Post, Succession
from common import dates
from resources.contracts import actions as contracts
from resources.models import Contract, Gate, SharedPerson
from tests import factories
from tests.pages import day_in, press, submit, words
from tests.resources.conftest import share
from training.models import Course

__all__ = ["share"]
LAST_APRIL, APRIL, NEXT_APRIL = (date(year, 4, 1) for year in (2026, 2027, 2028))
QUESTION = "Is the year right?"


@pytest.fixture(autouse=True)
def in_january(time_machine):
    time_machine.move_to("2027-01-11T09:00Z")


@pytest.mark.parametrize(
    ("day", "said"),
    [
        (LAST_APRIL, "Wednesday 1 April 2026 was 9 months ago. Is the year right?"),
        (date(2026, 11, 1), ""),
        (date(2027, 10, 1), ""),
        (NEXT_APRIL, "Saturday 1 April 2028 is 1 year away. Is the year right?"),
    ],
)
def test_which_days_are_doubted(day, said):
    assert dates.year_warning(day).split() == said.split()


@pytest.mark.parametrize(
    ("page", "group", "who"),
    [("take_out", "cluster", "officer"), ("partnerships:end_membership", "partnership", "lead")],
)
def test_a_school_is_removed_as_of_last_year_only_at_the_second_press(cast, sign_in, page, group, who):
    membership, client = getattr(cast, group).memberships.get(school=cast.moss_bank), sign_in(getattr(cast, who))

    asked = submit(client, page, membership.pk, **day_in("ends_on", LAST_APRIL))

    membership.refresh_from_db()
    assert (QUESTION in words(asked), membership.ends_on) == (True, None)
    press(client, asked)
    membership.refresh_from_db()
    assert membership.ends_on == LAST_APRIL


def test_the_day_on_which_a_school_leaves_by_itself(cast, sign_in):
    membership = cast.cluster.memberships.get(school=cast.moss_bank)

    asked = submit(sign_in(cast.member), "leave_group", membership.pk, **day_in("ends_on", NEXT_APRIL))

    membership.refresh_from_db()
    assert (QUESTION in words(asked), membership.ends_on) == (True, None)


@pytest.mark.parametrize("day", [LAST_APRIL, APRIL, NEXT_APRIL])
def test_the_day_of_a_conversion(cast, sign_in, day):
    academy, client = factories.school("Moss Bank Academy", opened_on=None), sign_in(cast.officer)
    link = Succession.objects.create(predecessor=cast.moss_bank, successor=academy, successor_urn=academy.urn)

    sent = press(client, client.get(link.get_absolute_url()), **day_in("on", day))

    assert (QUESTION in words(sent), academy.memberships.exists()) == (day != APRIL, day == APRIL)


def test_a_leavers_last_day_is_doubted_and_then_saved_with_the_successor(cast, sign_in):
    post, client = cast.member.posts.get(), sign_in(cast.officer)
    successor = {"next_name": "New Head", "next_email": "new@mossbank.example"}

    asked = submit(client, "end_post", post.pk, **successor, **day_in("last_on", NEXT_APRIL))

    assert (QUESTION in words(asked), Post.objects.get(pk=post.pk).ends_on) == (True, None)
    press(client, asked)
    assert Post.objects.get(user__email="new@mossbank.example").starts_on == NEXT_APRIL + timedelta(days=1)
    assert "the next one from Sunday 2 April 2028" in words(client.get(reverse("end_post", args=[post.pk])))


def test_the_first_day_of_representatives_is_on_the_page_that_checks_them(cast, sign_in):
    membership, seat = cast.governors.memberships.get(school=cast.brook_lane), cast.governors.seats[0]
    typed = {f"{seat}_name": "Al Early", f"{seat}_email": "al@brooklane.example", **day_in("starts_on", NEXT_APRIL)}

    asked = submit(sign_in(cast.officer), "clusters:invite_representatives", membership.pk, **typed)

    assert "From Saturday 1 April 2028" in words(asked)


def test_the_first_day_of_a_shared_person(cast, sign_in):
    typed = {"person_name": "Chloe Barnes", "job_title": "Site manager", "work": "caretaker", "rate_pence": "24"}
    typed |= day_in("starts_on", LAST_APRIL) | day_in("last_day", date(2027, 7, 21))
    client = sign_in(cast.lender)

    asked = submit(client, "resources:share_person", cast.cluster.slug, **typed)

    assert (QUESTION in words(asked), SharedPerson.objects.exists()) == (True, False)
    press(client, asked)
    assert SharedPerson.objects.get().starts_on == LAST_APRIL


@pytest.mark.parametrize(("year", "is_doubted"), [(2026, True), (2027, False)])
def test_the_last_day_of_an_insurance(cast, sign_in, share, year, is_doubted):
    kind = Gate.ASKED_OF["vehicle"][0]
    minibus = share(gates={kind: date(2027, 1, 31)})

    sent = submit(sign_in(cast.lender), "resources:change", minibus.pk, **day_in(kind, date(year, 12, 31)))

    assert (QUESTION in words(sent), minibus.gates.get().valid_until.month) == (is_doubted, 1 if is_doubted else 12)


def test_the_last_day_of_the_insurance_of_a_new_vehicle(cast, sign_in):
    client, url = sign_in(cast.lender), reverse("resources:offer", args=[cast.brook_lane.pk], query={"kind": "vehicle"})
    typed = {"name": "Minibus", "place": "Yard", "shared_with": [cast.cluster.pk], **day_in("insurance", LAST_APRIL)}

    asked = press(client, client.get(url), **typed)

    assert "The last day of the insurance was Wednesday 1 April 2026" in words(asked)
    assert "Minibus is shared" in words(press(client, asked))


@pytest.mark.parametrize(
    ("name", "day", "is_doubted"),
    [("notice_on", LAST_APRIL, True), ("notice_on", APRIL, False), ("renews_on", date(2028, 9, 1), True)],
)
def test_the_days_of_a_contract_that_people_are_reminded_of(cast, sign_in, name, day, is_doubted):
    terms = {"title": "Phonics", "supplier": "Readers", "signed_by": "Ann", "alone_pence": 900, "together_pence": 600}
    terms |= {"starts_on": date(2025, 9, 1), "ends_on": date(2027, 9, 1), "renews_on": date(2027, 9, 1)}
    contract = contracts.record(Contract(group=cast.cluster, **terms), schools=[], by=cast.organiser)

    sent = submit(sign_in(cast.organiser), "resources:change_contract", contract.pk, **day_in(name, day))

    assert (QUESTION in words(sent), getattr(Contract.objects.get(), name) == day) == (is_doubted, not is_doubted)


@pytest.mark.parametrize("day", [1, 5], ids=["a weekday", "a Saturday"])
def test_the_last_day_to_cancel_a_new_course_for_free(cast, sign_in, day):
    typed = {"title": "First aid", "provider": "Trainers", "net_pence": "100", "places_per_school": 2, "minimum": 1}
    typed |= {"maximum": 5, **day_in("decide_on", date(2027, 2, 3)), **day_in("free_until", date(2028, 2, day))}

    asked = submit(sign_in(cast.organiser), "training:commission", cast.cluster.slug, **typed)

    assert (QUESTION in words(asked), Course.objects.exists()) == (True, False)


def test_the_first_day_of_a_partner(cast, sign_in):
    client, typed = (
        sign_in(cast.officer),
        {"name": "Hill College", "kind": "college", **day_in("starts_on", LAST_APRIL)},
    )
    added = cast.cluster.memberships.filter(school__name="Hill College")

    asked = submit(client, "clusters:add_partner", cast.cluster.slug, **typed)

    assert (QUESTION in words(asked), added.exists()) == (True, False)
    press(client, asked)
    assert added.get().starts_on == LAST_APRIL
