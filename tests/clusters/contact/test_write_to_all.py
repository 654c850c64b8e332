"""Whoever can call a meeting can also write to everyone in the group."""

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import HistoryLine, Post
from outbox.models import Email
from outbox.rendering import html_of
from tests import factories
from tests.pages import follow, press, queries, send, text

pytestmark = pytest.mark.usefixtures("no_earlier_attempts")
TYPED = {"subject": "Snow", "message": "Who is [open](https://example.org) tomorrow?"}


@pytest.fixture
def page(cast):
    return reverse("clusters:write_to_all", args=[cast.cluster.slug])


def test_the_others_get_the_message_and_reply_to_its_writer(cast, sign_in):
    client = sign_in(cast.member)

    asked = follow(client, client.get(cast.cluster.get_absolute_url()), "Write to everyone")
    sent = press(client, asked, **TYPED)
    press(client, client.get(asked.wsgi_request.path), **TYPED)  # the same again goes to nobody

    assert "1 other person gets an email" in text(asked)
    assert cast.organiser.email not in text(asked)
    assert "Your message is on its way" in text(sent)
    email = Email.objects.exclude(recipient=cast.member).get()
    assert Email.objects.get(recipient=cast.member).body == email.body
    assert (email.recipient, email.reply_to) == (cast.organiser, cast.member.email)
    assert email.subject == f"{cast.cluster}: Snow"
    assert TYPED["message"] in html_of(email.body)
    assert HistoryLine.objects.filter(text="wrote to everyone in the group").count() == 1


def test_the_page_names_the_schools_that_it_wont_reach_with_no_more_queries(cast, sign_in, page):
    client = sign_in(cast.member)
    assert "won’t reach" not in text(client.get(page))
    few = queries(client, page)

    for name in ("Ash", "Beech", "Cedar"):
        factories.membership(cast.cluster, factories.school(f"{name} Primary School"))

    assert "This won’t reach Ash, Beech and Cedar" in text(client.get(page))
    assert queries(client, page) == few <= 12


def test_someone_who_is_alone_in_the_group_is_told_so(cast, sign_in, page):
    Post.objects.filter(user=cast.member).delete()

    assert "Nobody else in this group has signed up yet" in text(send(sign_in(cast.organiser), page, **TYPED))


def test_nobody_writes_to_a_closed_group(cast, sign_in, page):
    cast.cluster.closed_at = timezone.now()
    cast.cluster.save()

    assert TYPED["message"] in text(send(sign_in(cast.officer), page, **TYPED))
    assert not Email.objects.exists()


def test_the_sixth_message_in_an_hour_is_refused_wherever_it_comes_from(cast, sign_in, page):
    client = sign_in(cast.member)

    for number in range(6):
        client.defaults["REMOTE_ADDR"] = f"192.0.2.{number}"
        last = send(client, page, subject="Snow", message=f"{number} inches")

    assert Email.objects.filter(recipient=cast.organiser).count() == 5
    assert "You’ve sent this group too many messages" in text(last)


def test_someone_who_has_lost_the_role_can_copy_what_they_typed(cast, sign_in, page):
    post = factories.post(cast.sbm, cast.cluster)
    client = sign_in(cast.sbm)
    opened = client.get(page)
    post.delete()

    refused = press(client, opened, **TYPED)

    assert refused.status_code == 403
    assert TYPED["message"] in text(refused)
