"""Anyone asks for a governor group; an officer and the asker write to each other; the officer decides."""

import pytest
from django.urls import reverse

from clusters.models import Group, GroupRequest, HistoryLine, Post
from clusters.permissions.table import GOVERNORS
from outbox.models import Email
from tests import factories
from tests.clusters.requests.conftest import STRANGER, WHY
from tests.pages import pages_in, queries, send, text

pytestmark = pytest.mark.usefixtures("no_earlier_attempts")


@pytest.fixture
def page(south):
    return reverse("clusters:request_group", kwargs={"slug": south.slug})


at = pages_in("clusters")


def test_a_stranger_asks_and_gets_an_email_and_so_do_the_officers(cast, client, south, page):
    shown = text(client.get(page)) + text(send(client, page, **STRANGER, why=WHY))

    assert "Your request is on its way." in shown
    assert cast.officer.email not in shown
    asked = GroupRequest.objects.get()
    assert (asked.cluster, asked.email, asked.asked_by, asked.is_waiting) == (south, "parent@home.example", None, True)
    to_officer, to_stranger = Email.objects.order_by("recipient")
    assert (to_officer.recipient, to_officer.reply_to) == (cast.officer, "parent@home.example")
    assert to_officer.subject == "Request for a governor group: South cluster"
    assert "we haven’t checked who the sender is" in " ".join(to_officer.text.split())
    assert (to_stranger.subject, to_stranger.reply_to) == ("Your request: a governor group for South cluster", "")
    assert cast.officer.email not in to_stranger.text
    assert str(HistoryLine.objects.get()) == "The portal passed on a request for a governor group for South cluster"


def test_a_member_need_not_say_who_they_are_and_sees_the_request(cast, client, sign_in, page):
    asked = send(sign_in(cast.member), page, role="Head teacher, Moss Bank", why=WHY)

    request = GroupRequest.objects.get()
    assert asked.request["PATH_INFO"] == request.get_absolute_url()
    assert (request.asked_by, request.email, request.name) == (cast.member, cast.member.email, cast.member.name)
    assert WHY in text(asked)
    assert str(HistoryLine.objects.get()).startswith("The portal passed on a request")
    assert client.get(request.get_absolute_url()).status_code == 302
    for other in (cast.organiser, cast.governor, cast.outsider):
        assert sign_in(other).get(request.get_absolute_url()).status_code == 404


def test_where_nobody_can_decide_nothing_is_asked(cast, client, south, page):
    has_one = reverse("clusters:request_group", kwargs={"slug": cast.cluster.slug})
    assert "North cluster already has a governor group" in text(client.get(has_one))

    Post.objects.filter(authority=cast.ashworth).delete()
    refused = text(send(client, page, **STRANGER, why=WHY))
    assert "There’s nobody at Ashworth to read your request at the moment" in refused
    assert WHY in refused

    south.closed_at = "2026-01-05T09:00Z"
    south.save()
    assert client.get(page).status_code == 404


def test_the_fourth_request_within_an_hour_waits_and_is_not_lost(client, page):
    pages = [send(client, page, **STRANGER, why=f"Reason {number}") for number in range(4)]

    assert "Too many messages" in text(pages[3])
    assert "Reason 3" in text(pages[3])


def test_an_officer_writes_and_the_stranger_answers_by_email(cast, sign_in, ask):
    asked = ask()

    shown = text(send(sign_in(cast.officer), asked.get_absolute_url(), text="Which schools support it?"))

    page = text(sign_in(cast.officer).get(asked.get_absolute_url()))
    assert "mailto:parent@home.example" in page
    assert page.count("btn--go") == 1
    assert "Your message goes to A parent governor by email." in shown
    assert "A governor group for South cluster?" in shown  # still the same page
    email = Email.objects.filter(address="parent@home.example").latest("pk")
    assert email.subject == "About your request: a governor group for South cluster"
    assert email.reply_to == cast.officer.email
    assert "Which schools support it?" in email.text


def test_an_officer_writes_and_the_member_answers_on_the_page(cast, sign_in, ask):
    asked = ask(by=cast.member)
    send(sign_in(cast.officer), asked.get_absolute_url(), text="Which schools support it?")
    email = Email.objects.filter(recipient=cast.member).latest("pk")

    answered = send(sign_in(cast.member), asked.get_absolute_url(), text="All of them")

    assert email.reply_to == ""
    assert asked.get_absolute_url() in email.text
    latest = Email.objects.filter(recipient=cast.officer).latest("pk")
    assert latest.subject == "Head teacher, Moss Bank writes about South cluster"
    assert [message.is_from_asker for message in asked.messages.all()] == [False, True]
    assert "mailto:" not in text(sign_in(cast.member).get(asked.get_absolute_url()))
    assert "Your message goes to the governance officers" in text(answered)


def test_an_officer_declines_with_a_reason(cast, sign_in, ask):
    browser, asked = sign_in(cast.officer), ask()

    assert "says that you declined, but not why" in text(browser.get(at("decline_request", asked)))
    assert "Enter why the request is declined" in text(send(browser, at("decline_request", asked)))
    declined = text(send(browser, at("decline_request", asked), reason="Too few schools"))

    assert "We’re telling A parent governor why." in declined
    assert "Governance officer, Ashworth declined this request on" in declined


def test_an_officer_makes_the_group_that_was_asked_for(cast, sign_in, south, ask):
    browser, page = sign_in(cast.officer), at("establish_request", ask())
    shown = text(browser.get(page))
    assert "has the same 2 schools" in shown
    assert "2 people see this in their daily summary" in shown

    typed = {"seats": GOVERNORS, "profile": "forum"}
    taken = text(send(browser, page, name="North cluster", **typed))
    made = send(browser, page, name="South governors", **typed)

    assert "There’s already a group with this name." in taken
    group = Group.objects.get(matched_cluster=south)
    assert (group.name, group.seats, group.state) == ("South governors", GOVERNORS, "established")
    assert made.request["PATH_INFO"] == group.get_absolute_url()
    assert f'href="{group.get_absolute_url()}"' in text(browser.get(at("request", south.requests.get())))


@pytest.mark.parametrize("count", [1, 5])
def test_the_pages_take_few_queries(cast, client, sign_in, south, page, ask, count):
    for number in range(count):
        factories.membership(south, factories.school())
        asked = ask(email=f"parent{number}@home.example")
        asked.messages.create(text="Hello", author=cast.officer)
    browser, listed = sign_in(cast.officer), reverse("clusters:requests", args=["801"])
    pages = [listed, *(at(name, asked) for name in ("request", "decline_request", "establish_request"))]

    assert queries(client, page) == 1
    assert [queries(browser, url) for url in pages] == [4, 4, 3, 6]
