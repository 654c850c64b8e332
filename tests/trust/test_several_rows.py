"""A form with many rows does to each what its sender saw."""

import pytest
from django.urls import reverse

from clusters.models import Qualification, School
from partnerships import actions as partnerships
from partnerships.tallies import actions as tallies
from tests import factories
from tests.pages import press, submit, words
from tests.present import now
from tests.training.changing import name
from tests.training.conftest import course, draft, on, opened, reserve, session
from tests.training.events.typed import publish
from training.attendance.actions import record_attendance, record_stand_in
from training.tickets import actions as tickets

__all__ = ["course", "draft", "now", "on", "opened", "reserve", "session"]

PROGRAMME = "{}am Phonics, room 4\n10am Maths, room 7\n{}am Autism, room 4\n11am Music, room 7"


def test_whoever_chose_a_workshop_keeps_it_when_two_change_places(cast, sign_in, emails_to):
    event = publish(cast.cluster, by=cast.organiser, programme=PROGRAMME.format(10, 11))
    ticket = tickets.book(event, list(event.items.filter(title="Phonics")), by=cast.member)

    submit(sign_in(cast.organiser), "training:change_event", event.pk, programme=PROGRAMME.format(11, 10))

    assert [(each.item.title, each.item.at.hour) for each in ticket.choices.for_listing()] == [("Phonics", 11)]
    assert "Something that you chose has changed" in emails_to(cast.member)[-1].text


@pytest.mark.parametrize(("page", "field", "typed"), [("attendance", "mark", "absent"), ("results", "number", "A1")])
def test_what_was_typed_for_one_person_doesnt_go_to_their_stand_in(
    cast, session, reserve, now, sign_in, page, field, typed
):
    (place,) = reserve(cast.moss_bank)
    name(place, person=cast.member, by=cast.sbm)
    now.move_to(session.ends_at)
    record_attendance(session, {place: ("attended", "")}, by=cast.organiser)
    organiser = sign_in(cast.organiser)
    form = organiser.get(reverse(f"training:{page}", args=[session.pk]))
    now.shift(60)
    record_stand_in(place, name="Dee Deputy", by=cast.officer)

    response = press(organiser, form, **{f"{field}_{place.pk}": typed})

    assert "the people on this list have changed" in words(response)
    assert [(each.name, each.number) for each in Qualification.objects.all()] == [("Dee Deputy", "")]


def test_a_name_without_a_mark_isnt_thrown_away(cast, session, reserve, now, sign_in):
    (place,) = reserve(cast.moss_bank)
    now.move_to(session.ends_at)

    response = submit(sign_in(cast.organiser), "training:attendance", session.pk, **{f"name_{place.pk}": "Dee Deputy"})

    assert "Choose whether Dee Deputy attended" in words(response)


def test_a_partnership_keeps_a_cluster_that_the_page_didnt_show(cast, sign_in):
    officer = sign_in(cast.officer)
    form = officer.get(reverse("partnerships:clusters", args=[cast.partnership.slug]))
    new = factories.cluster("New", area=cast.ashworth)
    partnerships.manage(cast.partnership, [new], by=cast.officer)

    press(officer, form)

    new.refresh_from_db()
    assert new.managed_by == cast.partnership


def test_a_colleagues_new_line_of_what_schools_count_isnt_overwritten(cast, sign_in):
    organiser = sign_in(cast.organiser)
    form = organiser.get(reverse("partnerships:choose_tallies", args=[cast.cluster.slug]))
    tallies.choose(cast.cluster, ["Club places"], by=cast.officer)

    assert "Choose what to keep" in words(press(organiser, form, titles="Exclusions"))


def test_a_line_that_is_respelt_and_moved_keeps_its_numbers(cast):
    tallies.choose(cast.cluster, ["Suspenions"], by=cast.organiser)
    tally = cast.cluster.tallies.get()

    tallies.choose(cast.cluster, ["Exclusions", "Suspensions"], by=cast.organiser)

    assert cast.cluster.tallies.get(title="Suspensions") == tally


def test_a_list_with_two_head_teachers_for_one_school_is_pointed_out(cast, sign_in):
    factories.school("Hill Top Primary School", area=cast.ashworth, urn=123456)
    text = "123456\tAnn Lee\tann@a.example\n123456\tBob Ray\tbob@b.example"

    response = submit(sign_in(cast.officer), "clusters:invite_all", cast.ashworth.code, text=text)

    assert "two people a role that usually one has, at Hill Top" in words(response)


def test_two_lines_for_one_finance_code_are_refused(cast, sign_in):
    response = submit(
        sign_in(cast.sbm), "ledger:finance", cast.moss_bank.pk, codes="E09, 4310, Teachers\nE09, 4320, Support"
    )

    assert "E09 is in the list twice" in words(response)


def test_a_group_of_350_schools_can_send_the_form_of_a_shared_invoice(cast, sign_in):
    schools = (factories.new_school(f"School {urn}", area=cast.ashworth, urn=urn) for urn in range(500_000, 500_350))
    group = factories.partnership("Big", *School.objects.bulk_create(schools), area=cast.ashworth)
    factories.post(cast.organiser, group)

    response = submit(
        sign_in(cast.organiser), "ledger:draft", group.slug, title="Licence", net="3500", vat="0", payer="school_500000"
    )

    assert "Total £3,500.00" in words(response)
