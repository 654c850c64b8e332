"""The list of supply and specialist staff: nobody is on it who didn't agree, or who has left."""

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.actions import close
from clusters.models import HistoryLine
from resources.models import SupplyPerson
from resources.supply import actions
from tests import factories
from tests.pages import queries, send, text
from tests.resources.helpers import boxes, page, refusal_of

TYPED = {"work": "caretaker", "skills": "Boilers", "days": ["0", "3"], **boxes("checked_on", "1 9 2026")}


@pytest.fixture
def ask(cast, sign_in, site_manager):
    """Brook Lane asks its site manager to be on the list."""

    def asked(**typed):
        post = site_manager.posts.get().pk
        return text(
            send(sign_in(cast.lender), page("ask_supply_person", cast.cluster), **TYPED | {"post": post} | typed)
        )

    return asked


@pytest.fixture
def read(cast, sign_in):
    """What Moss Bank's business manager finds on the list."""
    return lambda narrowed="": text(sign_in(cast.sbm).get(page("supply", cast.cluster) + narrowed))


def test_others_find_someone_once_they_agree(ask, read, sign_in, site_manager, told):
    assert "We’re asking them." in ask()
    assert told() == {site_manager.email: ["Can you help other schools in North cluster?"]}
    assert "Boilers" not in read()
    entry = SupplyPerson.objects.get()
    assert "What you can do" in text(sign_in(site_manager).get(page("supply_person", entry)))

    agreed = text(send(sign_in(site_manager), page("supply_person", entry), skills="Boilers, keys", days=["3"]))

    assert "You’re on the list." in agreed
    assert entry.get_absolute_url() in agreed  # from the person's account
    assert "you aren’t on it" not in agreed
    for words in (
        "Boilers, keys",
        "Thursday. DBS certificate checked by Brook Lane on 1 September",
        site_manager.email,
    ):
        assert words in read()
    assert "Boilers" in read("?work=caretaker")
    assert "Boilers" not in read("?work=teacher")


@pytest.mark.parametrize("who", ["site_manager", "lender"])
def test_the_person_and_their_school_end_it(cast, ask, sign_in, site_manager, who):
    ask()
    SupplyPerson.objects.update(agreed_at="2026-09-02T09:00Z")
    person = site_manager if who == "site_manager" else cast.lender

    send(sign_in(person), page("remove_supply_person", SupplyPerson.objects.get()))

    assert not SupplyPerson.objects.exists()
    assert not HistoryLine.objects.filter(text__contains=site_manager.name).exists()


def test_adding_and_removing_someone_leaves_the_entries_of_others(cast, ask, site_manager):
    ask()
    site_manager.posts.update(ends_on=timezone.localdate())
    colleague = factories.post(factories.person(), cast.brook_lane, "teacher")
    ask(post=colleague.pk)

    actions.remove(SupplyPerson.objects.of_person(colleague.user).get(), by=cast.lender)

    assert SupplyPerson.objects.get().person == site_manager


def test_someone_declines_with_one_press(ask, sign_in, site_manager):
    ask()

    shown = text(send(sign_in(site_manager), page("supply_person", SupplyPerson.objects.get()), instead="1"))

    assert "You aren’t on the list." in shown
    assert not SupplyPerson.objects.exists()


@pytest.mark.parametrize("ends", ["posts", "memberships"])
def test_who_leaves_the_school_or_whose_school_leaves_is_no_longer_listed(cast, ask, read, sign_in, site_manager, ends):
    ask()
    SupplyPerson.objects.update(agreed_at="2026-09-02T09:00Z")
    assert "Boilers" in read()

    rows = site_manager.posts if ends == "posts" else cast.brook_lane.memberships
    rows.update(ends_on="2026-11-23")

    assert "Boilers" not in read()
    client, own = sign_in(site_manager), page("supply_person", SupplyPerson.objects.get())
    assert "You aren’t on the list of North cluster" in text(client.get(own))
    assert "you aren’t on it" in text(client.get(reverse("accounts:settings")))
    send(client, own)
    assert not SupplyPerson.objects.exists()


def test_a_person_is_asked_once_and_a_check_has_been_made(ask):
    assert "The day must be today or earlier" in ask(**boxes("checked_on", "1 9 2027"))
    ask()
    assert "This person is already on the list, or has been asked." in ask()


@pytest.mark.parametrize("rows", [1, 5])
def test_the_list_takes_few_queries(cast, sign_in, rows):
    for _ in range(rows):
        person = factories.person()
        factories.post(person, cast.brook_lane, "teacher")
        for agreed_at in (None, "2026-09-02T09:00Z"):
            factories.post(person := factories.person(), cast.brook_lane, "teacher")
            SupplyPerson.objects.create(
                group=cast.cluster,
                school=cast.brook_lane,
                person=person,
                work="teacher",
                skills="Maths",
                days=[1],
                checked_on="2026-09-01",
                asked_by=cast.lender,
                agreed_at=agreed_at,
            )

    client = sign_in(cast.lender)
    assert [queries(client, page(name, cast.cluster)) for name in ("supply", "ask_supply_person")] == [5, 4]


def test_someone_who_was_on_the_list_at_their_last_school_can_be_asked_again(cast, ask, site_manager):
    said = {"work": "caretaker", "skills": "Drains", "days": [0], "checked_on": "2026-01-01", "asked_by": cast.sbm}
    SupplyPerson.objects.create(group=cast.cluster, school=cast.moss_bank, person=site_manager, **said)

    ask()

    assert SupplyPerson.objects.get().school == cast.brook_lane


def test_whoever_asked_for_the_supply_list_and_left_hears_no_more(cast, ask, site_manager, news_to):
    ask()
    cast.lender.posts.update(ends_on=timezone.localdate())

    actions.agree(SupplyPerson.objects.get(), skills="Boilers", days=[0], by=site_manager)

    assert not news_to(cast.lender)


@pytest.mark.parametrize("reader", ["member", "officer"])
def test_history_does_not_name_who_was_on_the_list_of_supply_staff(cast, ask, sign_in, site_manager, reader):
    ask()
    entry = page("supply_person", SupplyPerson.objects.get())
    send(sign_in(site_manager), entry, skills="Boilers", days=["3"])
    send(sign_in(site_manager), entry, skills="Boilers", days=["3"], instead="1")
    assert not SupplyPerson.objects.exists()

    history = text(sign_in(getattr(cast, reader)).get(reverse("clusters:group_history", args=[cast.cluster.slug])))

    assert "supply staff" in history
    assert not HistoryLine.objects.filter(actor=site_manager, text__contains="supply staff").exists()


def test_agreeing_does_not_bring_back_someone_whom_the_school_just_took_off(cast, ask, site_manager):
    ask()
    entry = SupplyPerson.objects.get()
    actions.remove(entry, by=cast.lender)

    with pytest.raises(SupplyPerson.DoesNotExist):
        actions.agree(entry, skills="Boilers", days=[3], by=site_manager)


def test_nobody_is_asked_for_a_group_that_their_school_is_not_in_or_that_is_closed(cast, site_manager):
    said = {"work": "caretaker", "skills": "Boilers", "days": [0], "checked_on": timezone.localdate()}
    entry = SupplyPerson(group=cast.foreign_cluster, school=cast.brook_lane, person=site_manager, **said)
    assert "isn’t in Far cluster" in refusal_of(actions.ask, entry, by=cast.lender)

    entry.group = close(cast.cluster, reason="Merged", by=cast.officer)

    assert "North cluster was closed" in refusal_of(actions.ask, entry, by=cast.lender)


def test_a_school_cannot_ask_the_staff_of_another(cast, ask):
    ask(post=cast.site_manager.posts.get().pk)

    assert not SupplyPerson.objects.exists()


def test_only_their_own_school_knows_that_someone_was_asked(cast, ask, read, sign_in, site_manager):
    ask()

    assert site_manager.name in text(sign_in(cast.lender).get(page("supply", cast.cluster)))
    assert site_manager.name not in read()
