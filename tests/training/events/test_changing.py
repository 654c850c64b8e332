"""What people have chosen stays when an event is changed, and their own school pays."""

from clusters.people import actions as people
from clusters.permissions.table import Job
from outbox.models import Email
from tests import factories
from tests.pages import confirm, press, submit, words
from tests.training.events.typed import PROGRAMME, publish
from training.costs import actions as costs
from training.events import actions
from training.models import Event, Ticket
from training.tickets import actions as tickets


def test_an_event_keeps_a_role_that_the_council_took_off_its_list(cast, sign_in):
    people.set_jobs(cast.ashworth, ["Attendance lead"], by=cast.officer)
    event = publish(cast.cluster, by=cast.organiser, jobs=["Attendance lead"])
    submit(sign_in(cast.officer), "clusters:jobs", cast.ashworth.code, jobs="")
    page = submit(sign_in(cast.organiser), "training:change_event", event.pk, title="Attendance day")
    assert "Saved" in words(page)
    assert Event.objects.get().jobs == ["Attendance lead"]


def test_a_programme_that_is_left_alone_does_not_stop_another_change(cast, sign_in):
    event, client = publish(cast.cluster, by=cast.organiser), sign_in(cast.organiser)
    event.items.filter(title="Tea and toast").update(capacity=20)  # as an earlier release allowed

    assert "Saved" in words(submit(client, "training:change_event", event.pk, room="Town hall"))
    changed = submit(client, "training:change_event", event.pk, programme="11am Twenty words a week (1 place)")
    assert "Nothing else starts at 11am" in words(changed)


def test_a_line_that_is_left_alone_is_not_read_in_another_way(cast, sign_in):
    event, client = publish(cast.cluster, by=cast.organiser), sign_in(cast.organiser)
    event.items.filter(title="Tea and toast").update(title="Tour (max 20)")  # as an earlier release read it

    assert "Saved" in words(submit(client, "training:change_event", event.pk, room="Town hall"))
    assert event.items.get(title="Tour (max 20)").capacity is None


def test_saying_what_one_needs_keeps_the_workshop(cast, sign_in):
    event = publish(cast.cluster, by=cast.organiser, is_public="on")
    ticket = tickets.book(event, [event.items.get(title="Twenty words a week")], by=cast.member)
    programme = "11am When a child says nothing\n1pm Twenty words a week"
    submit(sign_in(cast.organiser), "training:change_event", event.pk, programme=programme)
    assert ticket.choices.count() == 1
    client = sign_in(cast.member)
    press(client, client.get(ticket.get_absolute_url()), needs="Vegan")
    assert Ticket.objects.get().needs == "Vegan"
    assert ticket.choices.count() == 1


def test_booking_a_workshop_that_has_just_gone_says_so(cast, sign_in):
    event = publish(cast.cluster, by=cast.organiser, is_public="on")
    chosen, client = event.items.get(title="Twenty words a week"), sign_in(cast.member)
    opened = client.get(event.get_absolute_url())
    programme = "11am When a child says nothing"
    submit(sign_in(cast.organiser), "training:change_event", event.pk, programme=programme)
    page = press(client, opened, at_1100=chosen.pk)
    assert "The programme has just changed" in words(page)
    assert not Ticket.objects.exists()


def test_the_organiser_is_warned_before_people_lose_their_workshop(cast, sign_in):
    event, client = publish(cast.cluster, by=cast.organiser, is_public="on"), sign_in(cast.organiser)
    ticket = tickets.book(event, [event.items.get(title="Twenty words a week")], by=cast.member)
    programme = "11:15am Ten words a week\n11:15am When a child says nothing"

    warned = submit(client, "training:change_event", event.pk, programme=programme)
    assert "1 person will lose their place in “Twenty words a week”." in words(warned)
    assert ticket.choices.exists()

    confirm(client, warned)
    assert not ticket.choices.exists()


def test_a_workshop_never_has_more_people_than_places(cast, sign_in):
    event = publish(cast.cluster, by=cast.organiser, is_public="on", maximum="9")
    big = event.items.get(title="When a child says nothing")
    for person in (cast.member, cast.sbm):
        tickets.book(event, [big], by=person)
    programme = "11am Twenty words a week (1 place)\n11am When a child says nothing (1 place)"
    refused = submit(sign_in(cast.organiser), "training:change_event", event.pk, programme=programme)
    assert "2 people already have a place in “When a child says nothing”" in words(refused)
    assert event.items.get(pk=big.pk).capacity == 12


def test_a_place_is_for_the_school_where_one_works(cast, sign_in):
    event = publish(cast.cluster, by=cast.organiser)
    factories.post(cast.member, cast.brook_lane, Job.GOVERNOR)
    client = sign_in(cast.member)
    opened = client.get(event.get_absolute_url())
    press(client, opened, at_1100=event.items.get(title="Twenty words a week").pk)
    assert dict(costs.places_by_school(event.course, costs.BOOKED)) == {cast.moss_bank: 1}


def test_people_with_a_ticket_are_told_of_a_new_workshop(cast, sign_in, emails_to):
    event, client = publish(cast.cluster, by=cast.organiser), sign_in(cast.organiser)
    tickets.book(event, [event.items.get(title="Twenty words a week")], by=cast.member)

    programme = f"{PROGRAMME}\n12pm Lunch"
    assert "We’re telling" not in words(submit(client, "training:change_event", event.pk, programme=programme))
    submit(client, "training:change_event", event.pk, programme=f"{programme}\n11am Rhymes\n1pm Art\n1pm Music")

    told = emails_to(cast.member)[-1].text
    assert "You can now choose “Rhymes” at 11am." in told
    assert "You can now choose “Art” at 1pm." in told
    assert told.count("You can now choose") == 3


def test_someone_whose_two_workshops_move_to_one_time_is_asked_to_keep_one(cast, sign_in, emails_to):
    event = publish(cast.cluster, by=cast.organiser, programme="11am Rhymes\n11am Signs\n1pm Art\n1pm Music")
    ticket = tickets.book(event, list(event.items.filter(title__in=["Rhymes", "Art"])), by=cast.member)

    programme = "11am Rhymes\n11am Signs\n11am Art\n1pm Music"
    submit(sign_in(cast.organiser), "training:change_event", event.pk, programme=programme)

    assert "at the same time, please keep only one" in emails_to(cast.member)[-1].text
    client = sign_in(cast.member)
    press(client, client.get(ticket.get_absolute_url()), at_1100=event.items.get(title="Art").pk)
    assert ticket.choices.get().item.title == "Art"


def test_whoever_is_invited_through_a_second_group_is_not_told_again(cast, emails_to):
    event, newcomer = publish(cast.cluster, by=cast.organiser), factories.post(factories.person(), factories.school())
    factories.membership(cast.partnership, newcomer.school)
    Email.objects.all().delete()

    actions.invite(event, [cast.partnership], by=cast.organiser)

    assert [len(emails_to(person)) for person in (cast.member, newcomer.user)] == [0, 1]


def test_the_invoice_of_an_event_names_who_is_paid(cast, sign_in):
    event, client = publish(cast.cluster, by=cast.organiser), sign_in(cast.organiser)
    tickets.book(event, [], by=cast.member)
    typed = {"net_pence": "900", "supplier": "Town Hall Ltd", "payer": cast.brook_lane.pk}

    checked = submit(client, "training:share_cost", event.course_id, **typed)
    confirm(client, checked)

    assert "pays Town Hall Ltd." in words(checked)
    assert costs.invoice_of(event.course).supplier == "Town Hall Ltd"
