"""The page of every form: it refuses, checks, acts once and reports."""

import re

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from tests.common.topics import ADDED
from tests.together import at_once

pytestmark = [pytest.mark.django_db, pytest.mark.urls("tests.common.topics")]

HIDDEN = re.compile(r'<input type="hidden" name="([^"]+)" value="([^"]*)"')


@pytest.fixture(autouse=True)
def nothing_is_added_yet():
    ADDED.clear()


def hidden(response):
    """What a browser sends of a page without anyone typing it."""
    return dict(HIDDEN.findall(response.content.decode()))


def titles():
    return [topic["title"] for topic in ADDED]


def test_a_form_is_sent_and_reported(client):
    opened = client.get("/topic/")

    response = client.post("/topic/", {**hidden(opened), "title": "Budget"}, follow=True)

    assert titles() == ["Budget"]
    assert response.redirect_chain == [("/", 302)]
    assert "It’s on the agenda." in response.content.decode()


def test_a_layout_puts_the_fields_in_its_order(client):
    page = client.get("/topic/").content.decode()

    assert page.index('name="on_day"') < page.index('name="title"')
    assert page.count("<form") == page.count("csrfmiddlewaretoken")


def test_what_the_action_refuses_is_said_beside_its_field_or_above(client):
    response = client.post("/topic/", {"title": "The budget of next year"})

    assert response.context["form"].errors == {"title": ["Make it shorter"], "__all__": ["There is no time left"]}
    assert "The budget of next year" in response.content.decode()


def test_a_second_press_is_answered_like_the_first_and_does_nothing(client):
    sent = {**hidden(client.get("/topic/")), "title": "Budget"}

    answers = [client.post("/topic/", sent, follow=True) for _ in range(2)]

    assert titles() == ["Budget"]
    assert all("It’s on the agenda." in answer.content.decode() for answer in answers)


def test_what_two_presses_say_is_shown_once(client):
    sent = {**hidden(client.get("/topic/")), "title": "Budget"}
    client.post("/topic/", sent)

    assert client.post("/topic/", sent, follow=True).text.count("It’s on the agenda.") == 1


def test_a_second_press_is_not_refused_for_what_the_first_did(client):
    sent = {**hidden(client.get("/single/")), "title": "Budget"}

    answers = [client.post("/single/", sent, follow=True) for _ in range(2)]
    another = client.post("/single/", {**sent, "title": "Trips"})

    assert titles() == ["Budget"]
    assert all("It’s on the agenda." in answer.content.decode() for answer in answers)
    assert "The agenda is full." in another.content.decode()


def test_two_presses_at_the_same_moment_act_once(client):
    sent = {**hidden(client.get("/topic/")), "title": "Budget"}

    answers = at_once(*[lambda: Client().post("/topic/", sent)] * 3)

    assert titles() == ["Budget"]
    assert [answer.url for answer in answers] == ["/"] * 3


def test_going_back_and_typing_something_else_is_no_second_press(client):
    opened = hidden(client.get("/topic/"))

    for title in ("Budget", "Trips"):
        client.post("/topic/", {**opened, "title": title})

    assert titles() == ["Budget", "Trips"]


def test_a_refused_form_can_be_sent_again(client):
    sent = {**hidden(client.get("/topic/")), "title": "The budget of next year"}

    answers = [client.post("/topic/", sent) for _ in range(2)]

    assert [answer.status_code for answer in answers] == [200, 200]
    assert [answer.context["form"].errors["title"] for answer in answers] == [["Make it shorter"]] * 2


def test_a_second_page_says_what_happens_and_carries_what_was_typed(client):
    typed = {"title": "Budget", "tags": ["new", "long"], "on_day": "14", "on_month": "1", "on_year": "2027"}

    checked = client.post("/checked/", typed)

    assert ADDED == []
    assert "Everyone gets an email" in checked.content.decode()
    assert [pair for pair in HIDDEN.findall(checked.content.decode()) if pair[0] == "tags"] == [
        ("tags", "new"),
        ("tags", "long"),
    ]
    client.post("/checked/", hidden(checked))
    assert titles() == ["Budget"]


def test_a_second_page_works_though_nothing_was_typed(client):
    checked = client.post("/nothing/", hidden(client.get("/nothing/")))
    assert ADDED == []

    client.post("/nothing/", hidden(checked))

    assert len(ADDED) == 1


def test_the_second_page_leads_back_to_the_form(client):
    checked = client.post("/checked/", {"title": "Budget"})

    form = client.post("/checked/", {**hidden(checked), "step": "edit"}).context["form"]

    assert form["title"].value() == "Budget"
    assert ADDED == []


def test_what_cannot_be_done_is_said_in_place_of_the_form(client):
    page = client.get("/closed/").content.decode()
    client.post("/closed/", {"title": "Budget"})

    assert "The agenda is closed." in page
    assert 'name="title"' not in page
    assert ADDED == []


def test_a_second_button_gives_another_answer_without_the_form(client):
    assert "Leave it out" in client.get("/either/").content.decode()

    response = client.post("/either/", {"title": "", "instead": "yes"}, follow=True)

    assert ADDED == ["nothing"]
    assert "It’s left out." in response.content.decode()


def test_files_are_uploaded(client):
    assert 'enctype="multipart/form-data"' in client.get("/topic/").content.decode()

    client.post("/topic/", {"title": "Budget", "paper": SimpleUploadedFile("budget.txt", b"1,250")})

    assert ADDED[0]["paper"].name == "budget.txt"


def test_nothing_is_done_if_the_page_says_something_else_by_now(client):
    opened = hidden(client.get("/numbered/"))
    ADDED.append({"title": "Someone else’s"})

    again = client.post("/numbered/", {**opened, "title": "Budget"})

    assert "This has changed since you opened the page" in again.text
    assert "It will be item 2" in again.text
    assert 'value="Budget"' in again.text
    client.post("/numbered/", {**hidden(again), "title": "Budget"})
    assert titles() == ["Someone else’s", "Budget"]


def test_the_same_holds_for_the_second_page(client):
    checked = client.post("/numbered/?check", {**hidden(client.get("/numbered/?check")), "title": "Budget"})
    ADDED.append({"title": "Someone else’s"})

    again = client.post("/numbered/?check", hidden(checked))

    assert "This has changed since you opened the page" in again.text
    assert "It will be item 2" in again.text
    answers = [client.post("/numbered/?check", hidden(again)) for _ in range(2)]
    assert [answer.status_code for answer in answers] == [302, 302]
    assert titles() == ["Someone else’s", "Budget"]


def test_a_mistake_in_the_form_does_not_hide_that_the_page_has_changed(client):
    opened = hidden(client.get("/numbered/"))
    ADDED.append({"title": "Someone else’s"})

    assert "This has changed since you opened the page" in client.post("/numbered/", opened | {"title": ""}).text
