"""Anyone writes to the organisers of a group, and learns nobody's name or address by it."""

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import Group, HistoryLine, Post
from outbox.models import Email
from tests import factories
from tests.pages import queries, send, text

pytestmark = pytest.mark.usefixtures("no_earlier_attempts")
MESSAGE = "Which school hosts the spring meeting?"


def page_of(group):
    return reverse("clusters:contact", kwargs={"slug": group.slug})


def typed(**fields):
    """What people type."""
    return {"name": "A parent governor", "email": "parent@home.example", "message": MESSAGE, **fields}


def test_each_organiser_who_joined_gets_an_email_and_the_sender_learns_nobodys_name(cast, sign_in):
    cast.organiser.name = "Someone in person"
    cast.organiser.save()
    second = factories.person("lead@partnership.example", "Partnership lead")
    factories.post(second, cast.cluster)
    factories.post(factories.person(joined_at=None, is_active=False), cast.cluster)
    browser = sign_in(cast.outsider)

    pages = [browser.get(page_of(cast.cluster)), send(browser, page_of(cast.cluster), **typed())]
    pages.append(browser.get(reverse("outbox:sent")))

    assert "Head teacher, Brook Lane Primary School" in text(pages[0])
    assert "Your message is on its way." in text(pages[1])
    assert not any(secret in text(page) for page in pages for secret in (cast.organiser.email, cast.organiser.name))
    emails = Email.objects.order_by("recipient__email")
    assert [(email.recipient, email.reply_to) for email in emails] == [
        (cast.organiser, "parent@home.example"),
        (second, "parent@home.example"),
    ]
    assert emails[0].subject == "Message to North cluster from A parent governor"
    assert MESSAGE in emails[0].text
    line = HistoryLine.objects.get()
    assert (line.actor, line.group) == (None, cast.cluster)
    assert line.text == "passed a message from the contact form on to 2 people"


def test_without_an_organiser_who_joined_the_officers_read_it(cast, client):
    cast.cluster.posts.all().delete()
    factories.post(factories.person(joined_at=None, is_active=False), cast.cluster)

    assert "Governance officer" in text(client.get(page_of(cast.cluster)))
    send(client, page_of(cast.cluster), **typed())

    email = Email.objects.get()
    assert email.recipient == cast.officer
    assert "because nobody organises North cluster at the moment" in email.text


def test_with_nobody_at_all_the_page_says_whom_to_ask(cast, client):
    Post.objects.filter(school=None).delete()
    cast.moss_bank.telephone = "01204 000000"
    cast.moss_bank.save()

    page = text(client.post(page_of(cast.cluster), typed()))

    assert "There’s nobody at North cluster to read your message" in page
    assert "Moss Bank Primary School, 01204 000000" in page
    assert "<textarea" not in page
    assert not Email.objects.exists()


def test_the_fourth_message_within_an_hour_waits_and_is_not_lost(cast, client):
    senders = ["parent@home.example", "Parent@Home.example", "PARENT@HOME.EXAMPLE", "pArent@home.example"]

    pages = [send(client, page_of(cast.cluster), **typed(email=email, message=email)) for email in senders]

    assert Email.objects.count() == 3
    assert "Too many messages came from this email address" in text(pages[3])
    assert "pArent@home.example</textarea>" in text(pages[3])
    send(client, page_of(cast.foreign_cluster), **typed())
    assert Email.objects.count() == 4


def test_one_internet_address_sends_thirty_an_hour(cast, client):
    for number in range(31):
        client.post(page_of(cast.cluster), typed(email=f"person{number}@home.example"))

    assert Email.objects.count() == 30


@pytest.mark.parametrize("field", ["name", "email", "message"])
def test_what_is_missing_is_asked_for(cast, client, field):
    page = send(client, page_of(cast.cluster), **typed(**{field: " "}))

    assert page.context["form"].errors.keys() == {field}
    assert not Email.objects.exists()


def test_who_is_signed_in_need_not_type_who_they_are(cast, sign_in):
    form = sign_in(cast.member).get(page_of(cast.cluster)).context["form"]

    assert (form["name"].value(), form["email"].value()) == (cast.member.name, cast.member.email)


def test_a_closed_group_has_no_contact_page(cast, client):
    cast.cluster.closed_at = "2026-01-05T09:00Z"
    cast.cluster.save()

    assert client.get(page_of(cast.cluster)).status_code == 404


@pytest.mark.parametrize("count", [1, 5])
def test_it_takes_few_queries(cast, client, count):
    for _ in range(count):
        factories.post(factories.person(), cast.cluster)
    nowhere = factories.authority("803", "Nowhere")
    without_readers = factories.cluster(None, *[factories.school(area=nowhere) for _ in range(count)], area=nowhere)

    assert [queries(client, page_of(group)) for group in (cast.cluster, without_readers)] == [4, 4]


def test_a_message_to_a_group_that_has_just_closed_can_be_copied(cast, client):
    Group.objects.filter(pk=cast.cluster.pk).update(closed_at=timezone.now())

    answer = client.post(page_of(cast.cluster), typed())

    assert answer.status_code == 404
    assert MESSAGE in text(answer)
