"""Texts leave through GOV.UK Notify's own client, to a number that its owner has confirmed."""

import socket
from datetime import UTC, datetime, timedelta

import pytest
import time_machine
from django.utils import timezone
from notifications_python_client import NotificationsAPIClient

from outbox import actions as outbox
from outbox.models import Mobile, Text
from outbox.texts import actions as texts
from outbox.texts import delivery
from outbox.texts.forms import MobileForm
from tests import factories, notify_server
from tests.pages import press, text
from tests.together import overlapping

MOBILE = "/emails/mobile/"


@pytest.fixture
def taken(settings):
    """The texts that Notify took."""
    settings.NOTIFY_KEY, settings.NOTIFY_TEMPLATE = notify_server.KEY, notify_server.TEMPLATE
    with notify_server.running(pause=0.5) as (settings.NOTIFY_URL, taken):
        yield taken


@pytest.fixture
def send(reader):
    """Text someone at this number."""

    def sent(number="+447700900123", *, needed_in=5, **said):
        Mobile.objects.update_or_create(user=reader, defaults={"number": number, "confirmed_at": timezone.now()})
        needed_at = timezone.now() + timedelta(hours=needed_in)
        texts.send("Can you come?", to=[reader], about=reader, needed_at=needed_at, expires_at=needed_at, **said)
        return Text.objects.latest("pk")

    return sent


def try_again():
    Text.objects.update(next_try_at=timezone.now())
    delivery.deliver_texts()


def test_a_text_ends_in_a_link_of_its_readers_own(send, taken, reader):
    sent = send(link=lambda user: f"https://portal.example/answer/{user.pk}/")

    delivery.deliver_texts()

    (arrived,) = taken
    assert arrived["phone_number"] == "+447700900123"
    assert arrived["personalisation"] == {"text": f"Can you come? https://portal.example/answer/{reader.pk}/"}
    sent.refresh_from_db()
    assert (sent.state, sent.answer_url) == ("sent", "")


@pytest.mark.parametrize(
    ("ending", "state", "number", "goes_on"),
    [("400", "failed", 0, True), ("429", "queued", 0, True), ("500", "queued", 0, True), ("000", "queued", 0, False)],
)
def test_one_trouble_holds_up_no_other_text(send, taken, ending, state, number, goes_on, cast):
    in_trouble = send(f"+447700900{ending}")
    Mobile.objects.create(user=cast.member, number="+447700900124", confirmed_at=timezone.now())
    soon = timezone.now() + timedelta(hours=5)
    texts.send("Me too", to=[cast.member], about=cast.member, needed_at=soon, expires_at=soon)

    delivery.deliver_texts()

    in_trouble.refresh_from_db()
    assert (in_trouble.state, in_trouble.attempts) == (state, 1)
    assert in_trouble.last_error
    assert len(taken) == goes_on
    delivery.deliver_texts()
    assert len(taken) == 1


def test_a_text_that_notify_took_without_saying_so_is_not_sent_twice(send, taken, monkeypatch):
    sent = send("+447700900111")
    with monkeypatch.context() as briefly:
        briefly.setattr(delivery, "PATIENCE", 0.2)
        delivery.deliver_texts()
    sent.refresh_from_db()
    assert sent.state == "queued"

    try_again()

    sent.refresh_from_db()
    assert (sent.state, len(taken)) == ("sent", 1)


@pytest.mark.parametrize(("ending", "state"), [("123", "sent"), ("999", "failed")])
def test_it_is_known_whether_a_text_reached_a_phone(send, taken, ending, state):
    earlier = send()
    Text.objects.withdraw()
    sent = send(f"+447700900{ending}")
    delivery.deliver_texts()

    try_again()

    sent.refresh_from_db()
    assert sent.state == state
    assert not Text.objects.on_their_way().exists()
    assert Text.objects.get(state="withdrawn") == earlier


def test_the_worker_stops_asking_about_texts_when_notify_is_silent(send, taken, settings, monkeypatch):
    for _ in range(3):
        send()
    delivery.deliver_texts()
    monkeypatch.setattr(delivery, "PATIENCE", 0.2)

    with socket.create_server(("127.0.0.1", 0)) as silent:
        settings.NOTIFY_URL = f"http://127.0.0.1:{silent.getsockname()[1]}"
        try_again()

    assert Text.objects.on_their_way().count() == 2


def test_only_one_worker_waits_for_a_silent_notify(send, taken, monkeypatch):
    send()
    send()

    def hang(*_, **__):
        delivery.deliver_texts()  # another worker
        raise TimeoutError

    with monkeypatch.context() as briefly:
        briefly.setattr("urllib3.util.connection.create_connection", hang)
        delivery.deliver_texts()
    assert sorted(Text.objects.values_list("attempts", flat=True)) == [0, 1]

    try_again()
    assert len(taken) == 2


def test_a_new_text_does_not_wait_until_notify_was_asked_about_all_earlier_ones(send, taken, monkeypatch):
    send()
    send()
    delivery.deliver_texts()
    ask, taken_by_then = NotificationsAPIClient.get_all_notifications, []

    def ask_while_a_text_is_written(notify, **about):
        taken_by_then.append(len(taken))
        send()
        return ask(notify, **about)

    monkeypatch.setattr(NotificationsAPIClient, "get_all_notifications", ask_while_a_text_is_written)
    try_again()

    assert taken_by_then == [2, 3]


def test_it_gives_up_when_it_is_too_late_or_something_changed(send, taken, reader):
    Text.objects.filter(pk=send().pk).update(expires_at=timezone.now())
    send()
    delivery.deliver_texts()
    assert len(taken) == 1
    send(link=lambda user: "https://portal.example/answer/secret/")
    outbox.withdraw(about=reader)
    send()
    texts.stop(by=reader)

    try_again()

    assert len(taken) == 1
    assert set(Text.objects.values_list("state", flat=True)) == {"expired", "sent", "withdrawn"}
    assert not Text.objects.exclude(answer_url="").exists()


@pytest.mark.parametrize(
    ("asked_at", "needed_in", "leaves_at"),
    [(20, 12, 20), (23, 9, 23), (23, 30, 31), (5, 3, 5), (5, 26, 7)],
)
def test_nobody_is_woken_for_what_can_wait(send, taken, asked_at, needed_in, leaves_at):
    monday = datetime(2027, 1, 11, tzinfo=UTC)
    with time_machine.travel(monday + timedelta(hours=asked_at), tick=False):
        assert send(needed_in=needed_in).next_try_at == monday + timedelta(hours=leaves_at)


def test_someone_chooses_texts_by_pressing_the_link_in_the_first(reader, taken, sign_in, client):
    account = sign_in(reader)
    assert "Enter a UK mobile number" in text(press(account, account.get(MOBILE), number="01204 333333"))
    assert "Open the link" in text(press(account, account.get(MOBILE), number="+44 (0)7700 900123"))
    delivery.deliver_texts()
    assert not Mobile.objects.get().confirmed_at

    link = taken[0]["personalisation"]["text"].rpartition("http://localhost:8000")[2]
    assert "You’ll now get texts at 07700 900123." in text(press(client, client.get(link)))

    assert Mobile.objects.get().confirmed_at
    assert "07700 900123" in text(account.get("/account/settings/"))
    assert "You already get texts at this number." in text(press(account, account.get(MOBILE)))
    assert "You won’t get any more texts." in text(press(account, account.get(MOBILE), instead="yes"))
    assert not Mobile.objects.exists()
    assert "This link no longer works" in text(client.get(link))


def test_two_people_with_one_number_each_confirm_and_stop_their_own(reader, taken, client):
    other = factories.person()
    Mobile.objects.create(user=reader, number="+447700900123")
    texts.choose("+447700900123", by=other)

    press(client, client.get(Text.objects.get().answer_url))
    assert Mobile.objects.get(confirmed_at=None).user == reader

    texts.choose("+447700900123", by=reader)
    texts.stop(by=reader)
    assert Mobile.objects.get().user == other


def test_a_strangers_number_is_tried_a_few_times_a_day(reader, taken):
    for number in range(texts.TRIES_A_DAY):
        texts.choose(f"+44770090012{number}", by=reader)

    with pytest.raises(Exception, match="try again tomorrow"):
        texts.choose("+447700900129", by=reader)


def test_without_a_key_there_are_no_texts(sign_in, reader, send):
    with pytest.raises(Text.DoesNotExist):
        send()
    texts.stop(by=reader)  # a number that is still saved is shown, to be removed
    assert "Texts" not in text(sign_in(reader).get("/account/settings/"))


def test_a_number_may_have_the_invisible_marks_of_an_iphones_contacts():
    assert MobileForm({"number": "\u202d07700 900123\u202c"}).is_valid()


def test_stopping_the_texts_on_a_page_left_open_does_not_save_the_number_again(taken, reader, sign_in):
    account = sign_in(reader)
    press(account, account.get(MOBILE), number="07700 900123")
    first, left_open = account.get(MOBILE), account.get(MOBILE)

    for _ in range(2):
        assert "You won’t get any more texts." in text(press(account, first, instead="yes"))
    late = press(account, left_open, instead="yes")

    assert not Mobile.objects.exists()
    assert "nothing was done" in text(late)


@pytest.mark.django_db(transaction=True)
def test_of_two_numbers_that_are_entered_at_once_the_later_one_stays(reader):
    overlapping(lambda: texts.choose("+447700900123", by=reader), lambda: texts.choose("+447700900456", by=reader))

    assert Mobile.objects.get().number == "+447700900456"
    assert list(Text.objects.order_by("pk").values_list("state", flat=True)) == ["withdrawn", "queued"]


def test_the_link_that_confirms_a_number_works_for_three_days(reader, taken, client):
    texts.choose("+447700900123", by=reader)
    delivery.deliver_texts()
    link = taken[-1]["personalisation"]["text"].split()[-1]
    assert "If you didn’t ask for this, close this page" in text(client.get(link))

    with time_machine.travel(timezone.now() + timedelta(days=3, minutes=1)):
        assert "This link no longer works" in text(client.get(link))
