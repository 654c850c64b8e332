"""Who knows what a contract is for: nobody is listed who didn't agree, or who has left."""

import pytest
from django.utils import timezone

from resources.contracts import actions as contracts
from resources.models import TrainedUser
from resources.trained_users import actions
from tests import factories
from tests.closing import LATER, converts
from tests.pages import send, submit, text
from tests.resources.contracts.conftest import contract, draft
from tests.resources.helpers import page, refusal_of

__all__ = ["contract", "draft"]


@pytest.fixture
def add(cast, contract, sign_in):
    """Brook Lane's business manager adds someone of her school."""

    def added(person):
        post = person.posts.get(school=cast.brook_lane).pk
        return text(send(sign_in(cast.lender), page("add_trained_user", contract), post=post))

    return added


@pytest.fixture
def read(cast, contract, sign_in):
    """What Moss Bank reads on the page of the contract."""
    return lambda: text(sign_in(cast.sbm).get(contract.get_absolute_url()))


def test_neighbours_find_someone_once_they_agree(cast, add, read, sign_in, site_manager, told):
    told()
    add(site_manager)
    assert told() == {site_manager.email: ["Can you help other schools with Phonics software?"]}
    assert site_manager.email not in read()
    entry = TrainedUser.objects.get()

    assert "You’re listed" in text(send(sign_in(site_manager), entry.get_absolute_url()))
    assert site_manager.email in read()
    assert entry.get_absolute_url() in text(sign_in(site_manager).get("/account/settings/"))

    site_manager.posts.update(ends_on="2026-11-23")
    factories.post(site_manager, cast.moss_bank, "site_manager")
    assert site_manager.email not in read()


def test_whoever_adds_themselves_is_listed_at_once_and_ends_it(cast, add, read, sign_in, told):
    told()
    add(cast.lender)
    assert cast.lender.email in read()
    assert told() == {}
    assert "This person is already listed" in add(cast.lender)

    send(sign_in(cast.lender), TrainedUser.objects.get().get_absolute_url())

    assert cast.lender.email not in read()


def test_someone_declines_and_their_head_cannot_agree_for_them(cast, add, sign_in, site_manager):
    add(site_manager)
    send(sign_in(cast.organiser), TrainedUser.objects.get().get_absolute_url())
    assert not TrainedUser.objects.exists()

    add(site_manager)
    assert "You aren’t listed" in text(
        send(sign_in(site_manager), TrainedUser.objects.get().get_absolute_url(), instead="1")
    )
    assert not TrainedUser.objects.exists()


def test_only_those_who_lead_the_groups_schools_read_who_it_is(cast, contract, add, read, sign_in):
    add(cast.lender)
    assert cast.lender.email not in text(sign_in(cast.of_cluster.auditor).get(contract.get_absolute_url()))

    cast.cluster.memberships.filter(school=cast.brook_lane).update(ends_on="2026-11-23")
    assert cast.lender.email not in read()


def test_a_trained_user_can_be_listed_again_for_the_academy(cast, contract, now, sign_in, draft):
    colleague = TrainedUser.objects.create(
        contract=contract, school=cast.brook_lane, person=cast.lender, asked_by=cast.organiser
    )
    other = contracts.record(draft(title="Other"), schools=[], by=cast.organiser)
    kept = actions.ask_trained_user(TrainedUser(contract=other, school=cast.moss_bank, person=cast.sbm), by=cast.sbm)
    actions.ask_trained_user(TrainedUser(contract=contract, school=cast.moss_bank, person=cast.sbm), by=cast.sbm)
    academy = converts(cast.moss_bank, by=cast.officer)
    now.move_to(LATER)
    assert not TrainedUser.objects.agreed()

    submit(sign_in(cast.sbm), "resources:add_trained_user", contract.pk, post=academy.posts.get(user=cast.sbm).pk)

    assert TrainedUser.objects.agreed().get().school == academy
    assert TrainedUser.objects.of_person(cast.lender).get() == colleague
    assert TrainedUser.objects.get(contract=other) == kept


def test_whoever_named_a_trained_user_and_left_hears_no_more(cast, add, site_manager, news_to):
    add(site_manager)
    cast.lender.posts.update(ends_on=timezone.localdate())

    actions.agree_to_help(TrainedUser.objects.get(), by=site_manager)

    assert not news_to(cast.lender)


def test_agreeing_does_not_bring_back_someone_whom_the_school_just_took_off(add, site_manager):
    add(site_manager)
    entry = TrainedUser.objects.get()
    actions.remove_trained_user(TrainedUser.objects.get())

    with pytest.raises(TrainedUser.DoesNotExist):
        actions.agree_to_help(entry, by=site_manager)


def test_only_someone_else_is_said_to_be_asked(cast, add, site_manager):
    assert "Thank you. You’re listed." in add(cast.lender)
    assert "The person you asked will be listed" in add(site_manager)


def test_a_school_outside_the_group_lists_nobody(cast, contract):
    entry = TrainedUser(contract=contract, school=cast.far_away, person=cast.outsider)

    assert "isn’t in North cluster" in refusal_of(actions.ask_trained_user, entry, by=cast.outsider)


def test_a_school_cannot_name_the_staff_of_another(cast, contract, sign_in):
    send(sign_in(cast.lender), page("add_trained_user", contract), post=cast.site_manager.posts.get().pk)

    assert not TrainedUser.objects.exists()
