"""What a stranger types into a public form reaches nobody whose address they typed."""

import uuid

import pytest
from django.core.cache import cache
from django.test import Client
from django.urls import reverse

from clusters.models import GroupRequest
from outbox.models import Email

BAIT = "evil.example"
TYPED = {
    "name": f"Your account is locked, see {BAIT}/name",
    "role": f"Bursar, {BAIT}/role",
    "why": f"Sign in at https://{BAIT}/why",
}
VICTIM = "victim@elsewhere.example"


@pytest.fixture(autouse=True)
def nobody_has_written():
    cache.clear()


@pytest.fixture
def ask(here):
    """Asks for a governor group for the cluster of the first authority, in a browser."""
    page = reverse("clusters:request_group", kwargs={"slug": here.cluster.slug})

    def ask(browser=None, **typed):
        (browser or Client()).post(page, {**TYPED, "email": VICTIM, "key": str(uuid.uuid4()), **typed})
        return GroupRequest.objects.latest("pk")

    return ask


def emails_to(address):
    """All that the emails to `address` say."""
    emails = Email.objects.filter(address=address)
    return [f"{email.subject} {email.body}" for email in emails]


def answered(browser, asked):
    browser.post(asked.get_absolute_url(), {"text": "Which schools?", "key": str(uuid.uuid4())})


def declined(browser, asked):
    browser.post(reverse("clusters:decline_request", kwargs={"pk": asked.pk}), {"reason": "Too few schools"})


def established(browser, asked):
    page = reverse("clusters:establish_request", kwargs={"pk": asked.pk})
    browser.post(page, {"name": "New governors", "seats": ["governor"], "profile": "forum"})


@pytest.mark.parametrize("outcome", [answered, declined, established])
def test_no_email_carries_a_strangers_words_to_the_address_they_typed(here, sign_in, ask, outcome):
    """Neither the confirmation, which a second request doesn't repeat, nor what an officer then decides."""
    asked = ask()
    ask()
    outcome(sign_in(here.officer), asked)

    assert len(emails_to(VICTIM)) == 2
    assert not [email for email in emails_to(VICTIM) if BAIT in email]


def test_nobody_speaks_in_the_name_of_someone_who_signs_in_later(here, sign_in, ask):
    """A stranger asks under a head teacher's address. The head teacher then asks, signed in."""
    head, role = here.heads[1], "Head teacher"
    ask(email=head.email)

    asked = ask(sign_in(head), role=role, why="Our governors want to meet")

    assert (asked.asked_by, asked.name, asked.role, asked.why) == (head, head.name, role, "Our governors want to meet")
    page = sign_in(here.officer).get(asked.get_absolute_url()).content.decode()
    assert f"<strong>{TYPED['name']}" not in page


@pytest.mark.parametrize("page", ["request_group", "contact"])
def test_nobody_uses_up_what_someone_else_may_write(here, page):
    """A stranger writes in the victim's name as often as they may. The victim then writes from elsewhere."""
    page = reverse(f"clusters:{page}", kwargs={"slug": here.cluster.slug})
    typed = {**TYPED, "message": "Hello", "email": VICTIM}
    for _ in range(4):
        Client(REMOTE_ADDR="203.0.113.9").post(page, typed | {"key": str(uuid.uuid4())})

    response = Client(REMOTE_ADDR="198.51.100.7").post(page, typed | {"key": str(uuid.uuid4())})

    assert response.status_code == 302


def test_an_invitation_greets_nobody_by_what_the_inviter_typed(here, sign_in):
    """Nobody at that address has ever heard of them."""
    page = reverse("clusters:invite_to_school", kwargs={"pk": here.school.pk})
    post = {"name": "Ring 0900 100 100 to keep your account", "email": VICTIM, "job": "teacher", "step": "save"}
    post |= {"starts_on_day": "1", "starts_on_month": "9", "starts_on_year": "2026"}

    sign_in(here.heads[0]).post(page, post)

    assert len(emails_to(VICTIM)) == 1
    assert "0900" not in emails_to(VICTIM)[0]
