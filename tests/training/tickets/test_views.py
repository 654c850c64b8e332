"""People book for themselves, with an account or without, and change or cancel by the link in their ticket."""

import re
from datetime import timedelta

import pytest
from django.contrib.contenttypes.models import ContentType
from django.urls import reverse

from outbox.models import Email
from tests import factories
from tests.pages import press, send, text
from tests.training.events.typed import PROGRAMME, publish
from training.events import actions as events
from training.feedback.links import link_to_answer
from training.models import Place, Ticket
from training.tickets import actions

GUEST = {"name": "Pat Rowe", "email": "Pat@parents.example", "organisation": "Moss Bank parents", "needs": "No nuts"}


def link_in(email):
    return (
        re.search(r"\((http\S+/answer/ticket/\S+?)\)", email.body.replace("\\", ""))[1]
        .partition("//")[2]
        .partition("/")[2]
    )


@pytest.fixture
def book(event, client):
    """Book without an account; the link in the email that follows."""

    def booked(**typed):
        send(client, event.get_absolute_url(), at_1100=str(event.items.get(capacity=12).pk), **GUEST | typed)
        return "/" + link_in(Email.objects.latest("pk"))

    return booked


def test_a_place_counts_once_its_owner_has_read_the_email(event, book, client):
    link = book()
    email = Email.objects.latest("pk")
    assert (email.address, email.subject) == (
        "pat@parents.example",
        "Confirm your place: Every child talks, Thursday 11 March",
    )
    assert "Pat" not in email.body.replace("\\", "").replace(link, "")
    assert not event.session.places.exists()

    page = text(press(client, client.get(link)))

    assert "You have a place" in page
    assert "When a child says nothing" in page
    assert event.session.places.get().school is None
    ticket = Email.objects.latest("pk")
    assert ticket.subject == "Your ticket: Every child talks, Thursday 11 March"
    assert "METHOD:REQUEST" in ticket.attachments[0][2]


def test_nobody_learns_whether_someone_else_comes(event, book, client):
    press(client, client.get(book()))

    page = send(client, event.get_absolute_url(), at_1100=str(event.items.get(capacity=12).pk), **GUEST)

    assert "Nearly done: open the email" in text(page)
    assert Ticket.objects.count() == 1


def test_someone_with_an_account_has_a_ticket_at_once(cast, event, choices, sign_in, now):
    client = sign_in(cast.site_manager)

    page = text(send(client, event.get_absolute_url(), at_1100=str(choices[0].pk)))

    assert "You have a place." in page
    place = Place.objects.get()
    assert (place.person, place.school) == (cast.site_manager, cast.moss_bank)
    assert "See or change your ticket" in text(client.get(event.get_absolute_url()))

    now.move_to(event.session.starts_at)
    assert "See your ticket" in text(sign_in(cast.site_manager).get(event.get_absolute_url()))

    now.move_to(event.session.ends_at)
    client = sign_in(cast.site_manager)
    for page in (text(client.get(each.get_absolute_url())) for each in (event, place.ticket)):
        assert "This event is over." in page
        assert "You have a place" not in page


def test_who_comes_without_signing_in_is_known_by_their_address(cast, event, book, client):
    press(client, client.get(book(email=cast.member.email)))

    assert Place.objects.get().person == cast.member


def test_people_change_and_cancel_by_their_link(event, choices, book, client):
    link = book()
    press(client, client.get(link))

    page = press(client, client.get(link), at_1100=str(choices[0].pk), needs="A ramp")
    assert "Twenty words a week" in text(page)
    assert Ticket.objects.get().needs == "A ramp"

    press(client, client.get(f"{link}cancel/"))
    assert not Ticket.objects.exists()
    assert not Place.objects.exists()
    gone = client.get(link)
    assert (gone.status_code, "This link no longer works" in text(gone)) == (404, True)


def test_few_emails_go_to_one_address(event, book, client):
    for _ in range(3):
        book()

    page = send(client, event.get_absolute_url(), at_1100=str(event.items.get(capacity=12).pk), **GUEST)

    assert "Too many messages came from this email address" in text(page)


def test_on_the_day_each_press_checks_someone_in_or_undoes_it(cast, event, book, client, sign_in, now):
    press(client, client.get(book()))
    organiser, url = sign_in(cast.organiser), reverse("training:guests", args=[event.pk])
    assert "No nuts" in text(organiser.get(url))
    ticket = Ticket.objects.get()
    organiser.post(url, {"come": ticket.pk})
    assert Place.objects.get().attendance == ""

    now.move_to(event.session.starts_at)
    organiser = sign_in(cast.organiser)
    organiser.post(url, {"come": ticket.pk})
    assert "<b>1</b> of 1 is here" in text(organiser.get(url))
    organiser.post(url, {"undo": ticket.pk})

    assert "<b>0</b> of 1 are here" in text(organiser.get(url))
    assert "Pat Rowe" in text(organiser.get(url, {"q": "moss"}))
    assert "Nobody with that name" in text(organiser.get(url, {"q": "brook"}))


def test_organisers_remove_whoever_takes_a_place_from_others(cast, event, sign_in, emails_to):
    ticket = actions.book(event, [], by=cast.member)
    client = sign_in(cast.organiser)
    guests = f"/events/{event.pk}/guests/"
    remove = f"{guests}remove/?ticket={ticket.pk}"
    assert remove in text(client.get(guests))

    removed = [send(client, remove) for _ in range(2)]

    assert not event.tickets.exists()
    assert "Head teacher, Moss Bank has been removed." in text(removed[0])
    assert emails_to(cast.member)[-1].subject.startswith("Your place is cancelled")


def test_organisers_take_someone_off_the_waiting_list(cast, event, sign_in, emails_to):
    *placed, waiting = (actions.book(event, [], by=each) for each in (cast.member, cast.deputy, cast.sbm))
    client, guests = sign_in(cast.organiser), f"/events/{event.pk}/guests/"
    remove = f"{guests}remove/?ticket={waiting.pk}"
    assert remove in text(client.get(guests))

    asked = client.get(remove)
    send(client, remove)

    assert "no longer on the waiting list" in text(asked)
    assert set(event.tickets.all()) == set(placed)
    assert emails_to(cast.sbm)[-1].subject.startswith("The organisers have taken you off the waiting list")


def test_an_address_or_a_link_that_nobody_can_have_is_refused(event, book, client):
    long = f"{'pat' * 20}@{'.'.join(['parents' * 8] * 4)}.example"

    typed = GUEST | {"email": long, "at_1100": str(event.items.get(capacity=12).pk)}
    page = send(client, event.get_absolute_url(), **typed)

    assert (page.status_code, Ticket.objects.exists()) == (200, False)
    for name in ("ticket", "feedback"):
        assert client.get(f"/answer/{name}/{'9' * 5000}:x/").status_code == 404


def test_whoever_confirms_sees_whose_name_others_will_read(book, client):
    """Anyone can type someone else's address, and another name with it."""
    book()

    assert "This is for Someone Else." in text(client.get(book(name="Someone Else")))


def test_who_waits_for_a_workshop_reads_so_and_organisers_see_who_chose_what(cast, event, choices, sign_in):
    small, _ = choices
    _, second = (actions.book(event, [small], by=by) for by in (cast.member, cast.sbm))

    ticket = text(sign_in(cast.sbm).get(second.get_absolute_url()))
    guests = text(sign_in(cast.organiser).get(reverse("training:guests", args=[event.pk])))

    assert "You’re on its waiting list" in ticket
    assert guests.count(f"11am: {small.title}") == 2
    assert guests.count(f"{small.title} (waiting)") == 1


def test_at_the_door_who_waits_takes_the_place_of_someone_who_has_not_come(cast, event, sign_in, emails_to, now):
    absent, present, waiting = (actions.book(event, [], by=by) for by in (cast.member, cast.sbm, cast.site_manager))
    let_in = f"{reverse('training:let_in', args=[event.pk])}?ticket={waiting.pk}"
    assert actions.NOT_UNDER_WAY in text(sign_in(cast.organiser).get(let_in))
    now.move_to(event.session.starts_at)
    actions.check_in(present, has_come=True, by=cast.organiser)
    client = sign_in(cast.organiser)
    assert let_in in text(client.get(reverse("training:guests", args=[event.pk])))
    assert "Choose someone else" in text(send(client, let_in, instead_of=present.pk))

    page = send(client, let_in, instead_of=absent.pk)

    assert "<b>2</b> of 2 are here" in text(page)
    assert list(event.tickets.waiting()) == [absent]
    assert Place.objects.count() == 2
    assert emails_to(cast.member)[-1].subject.startswith("Your place has gone to someone else")
    # A colleague's phone still shows the list as it was.
    stale = client.post(reverse("training:guests", args=[event.pk]), {"come": absent.pk}, follow=True)
    assert "That person no longer has a place, so they aren’t checked in." in text(stale)
    assert "That person is no longer on the waiting list." in text(client.post(let_in, follow=True))


def test_how_many_came_is_known_after_the_names_are_deleted(cast, event, sign_in, now):
    ticket = actions.book(event, [], by=cast.member)
    now.move_to(event.session.ends_at)
    actions.check_in(ticket, has_come=True, by=cast.organiser)

    Ticket.objects.all().delete()

    assert "<b>1</b> of 1 came" in text(sign_in(cast.organiser).get(reverse("training:guests", args=[event.pk])))


@pytest.mark.parametrize(
    ("typed", "said"),
    [
        ({"price": "£45"}, "Price: £45. Before: Free"),
        ({"programme": PROGRAMME.replace("room 4", "room 9")}, "Something that you chose has changed"),
        ({"programme": PROGRAMME.replace("Twenty words a week", "Behaviour")}, "Something that you chose has changed"),
    ],
)
def test_people_are_told_of_a_new_price_and_of_a_part_that_moves(cast, event, choices, sign_in, emails_to, typed, said):
    actions.book(event, choices[:1], by=cast.member)
    client = sign_in(cast.organiser)

    saved = press(client, client.get(reverse("training:change_event", args=[event.pk])), **typed)

    assert "We’re telling everyone it affects." in text(saved)
    assert said in emails_to(cast.member)[-1].text


def test_nobody_is_checked_in_on_the_day_to_which_an_event_moves(cast, event, sign_in):
    actions.check_in(actions.book(event, [], by=cast.member), has_come=True, by=cast.organiser)
    client = sign_in(cast.organiser)

    press(client, client.get(reverse("training:change_event", args=[event.pk])), date_day="18")

    assert not event.session.places.attended().exists()


def test_a_cancelled_event_tells_nobody_that_they_have_a_place(cast, event, sign_in, now):
    ticket, client = actions.book(event, [], by=cast.member), sign_in(cast.member)

    event.items.all().delete()
    events.cancel(event, reason="Snow", by=cast.organiser)

    for page in (text(client.get(each.get_absolute_url())) for each in (event, ticket)):
        assert "Programme to follow" not in page
        assert "Snow" in page
        assert "You have a place" not in page

    now.move_to(event.session.starts_at)
    guests = sign_in(cast.organiser).post(reverse("training:guests", args=[event.pk]), {"come": ticket.pk}, follow=True)
    assert not Place.objects.attended().exists()
    assert "Snow" in text(guests)
    assert 'name="come"' not in text(guests)


def test_a_guest_reads_before_confirming_that_it_is_full(cast, event, client, book):
    link = book()
    assert "you’ll join the waiting list" not in text(client.get(link))
    for by in (cast.member, cast.sbm):
        actions.book(event, [], by=by)

    assert "you’ll join the waiting list" in text(client.get(link))
    assert "Thank you. You’re on the waiting list." in text(press(client, client.get(link)))
    assert "Someone else can have it" not in text(client.get(f"{link}cancel/"))


def test_a_guest_who_confirms_too_late_is_promised_no_waiting_list(cast, event, client, book, now):
    for by in (cast.member, cast.sbm):
        actions.book(event, [], by=by)
    now.move_to(event.session.starts_at - timedelta(minutes=5))
    link = book()
    now.move_to(event.session.starts_at)

    page = text(client.get(link))

    assert "This event has begun" in page
    assert "you’ll join the waiting list" not in page


def test_the_event_as_a_file_has_the_link_to_join_only_for_whoever_has_a_place(cast, plan, sign_in):
    event = plan(join_link="https://teams.example/17")
    ticket = actions.book(event, [], by=cast.member)
    url = reverse("training:event_ics", args=[event.pk])

    own, other = (sign_in(person).get(url).content.decode() for person in (cast.member, cast.sbm))

    assert "https://teams.example/17" in own
    assert "https://teams.example/17" not in other
    assert "X-WR-CALNAME" not in own
    assert ticket.token not in own.replace("\r\n ", "")


def test_a_booking_that_someone_else_retyped_is_shown_again_before_it_counts(event, book, client):
    page = client.get(book())
    assert "Your needs: No nuts" in text(page)
    book(needs="")

    assert "Your needs: none given" in text(press(client, page))
    assert not event.session.places.exists()


@pytest.mark.parametrize("address", ["=?utf-8?q?ann?=@b.org", "a@\u05d0a.org", '"a\\\rb"@b.org'])
def test_an_address_that_no_email_would_reach_is_refused(event, client, address):
    page = send(client, event.get_absolute_url(), **GUEST | {"email": address})

    assert "Enter an email address like" in text(page)


def test_the_link_for_feedback_ends_with_the_account(cast, event, client):
    link = link_to_answer(actions.book(event, [], by=cast.member).place)
    assert client.get(link).status_code == 200

    cast.member.is_active = False
    cast.member.save()

    assert client.get(link).status_code == 404


def test_support_is_not_led_to_the_link_of_a_ticket(event, book, sign_in):
    book()
    support = sign_in(factories.person(is_staff=True, is_superuser=True))
    kind = ContentType.objects.get_for_model(Ticket)

    assert support.get(f"/admin/r/{kind.pk}/{Ticket.objects.get().pk}/").status_code == 404
    assert f'href="{event.get_absolute_url()}"' in support.get(f"/admin/training/event/{event.pk}/change/").text


def test_nobody_who_cancels_is_led_to_an_event_that_is_no_longer_public(cast, event, book, client):
    press(client, client.get(book()))
    guest, outsider = Ticket.objects.get(), actions.book(event, [], by=cast.outsider)
    event.is_public = False
    event.save()
    assert event.get_absolute_url() not in text(client.get(guest.get_absolute_url()))

    for ticket in (guest, outsider):
        page = send(client, reverse("training:cancel_ticket", args=[ticket.token]))

        assert page.request["PATH_INFO"] == reverse("training:events")
        assert "It’s cancelled" in text(page)
        assert "See the event" not in Email.objects.latest("pk").body


def test_an_event_leaves_your_places_even_if_nobody_was_checked_in(cast, event, sign_in, now):
    actions.book(event, [], by=cast.member)

    for moment, is_listed in ((event.session.starts_at, True), (event.session.ends_at, False)):
        now.move_to(moment)
        assert ("Your places" in text(sign_in(cast.member).get(reverse("training:list")))) == is_listed


def test_links_outlast_a_new_secret_key_only_while_the_old_one_is_a_fallback(cast, event, client, settings):
    ticket = actions.book(event, [], by=cast.member)
    links = [ticket.link, link_to_answer(ticket.place)]

    settings.SECRET_KEY, settings.SECRET_KEY_FALLBACKS = "another", [settings.SECRET_KEY]
    assert [client.get(link).status_code for link in links] == [200, 200]

    settings.SECRET_KEY_FALLBACKS = []
    assert [client.get(link).status_code for link in links] == [404, 404]


@pytest.fixture
def foreign_tickets(cast):
    """(a ticket with a place, one that waits) for the event of another council's cluster."""
    foreign = publish(cast.foreign_cluster, by=cast.outsider, is_public="on", maximum="1")
    return [actions.book(foreign, [], by=factories.person(name=name)) for name in ("Hal Holt", "Wyn Waite")]


def test_organisers_neither_see_nor_remove_the_guests_of_another_event(cast, event, foreign_tickets, sign_in):
    client, guests = sign_in(cast.organiser), reverse("training:guests", args=[event.pk])

    assert "Wyn Waite" not in text(client.get(guests))
    send(client, f"{guests}remove/?ticket={foreign_tickets[0].pk}")

    assert Ticket.objects.count() == 2


def test_the_guests_of_another_event_are_not_checked_in_or_let_in(cast, event, foreign_tickets, sign_in, now):
    held, waiting = foreign_tickets
    now.move_to(event.session.starts_at)
    client = sign_in(cast.organiser)

    client.post(reverse("training:guests", args=[event.pk]), {"come": held.pk})
    let_in = client.get(f"{reverse('training:let_in', args=[event.pk])}?ticket={waiting.pk}", follow=True)

    assert not Place.objects.attended().exists()
    assert "Wyn Waite" not in text(let_in)


def test_nobody_is_let_in_instead_of_the_guest_of_another_event(cast, event, foreign_tickets, sign_in, now):
    *_, waiting = (actions.book(event, [], by=by) for by in (cast.member, cast.sbm, cast.site_manager))
    now.move_to(event.session.starts_at)
    let_in = f"{reverse('training:let_in', args=[event.pk])}?ticket={waiting.pk}"

    refused = text(send(sign_in(cast.organiser), let_in, instead_of=foreign_tickets[0].pk))

    assert "Choose someone else" in refused
    assert "Hal Holt" not in refused
