"""Names: nobody puts words into an email to a stranger by them, and what someone calls a person whom they invite is
read by nobody else and gives way to the person's own name."""

import pytest
from django.urls import reverse

from accounts.models import User
from clusters.models import Group
from outbox.models import Email
from tests.pages import hidden, today_in

EMAIL = "new@elsewhere.example"
BAIT = "evil.example/pay"
LURE = f"Payroll: confirm your salary at {BAIT}"


def invite(browser, school, name):
    """Invite the person at EMAIL to be a teacher at `school`, as `name`; return the school's page."""
    page = reverse("clusters:invite_to_school", kwargs={"pk": school.pk})
    post = {"name": name, "email": EMAIL, "job": "teacher", "step": "save"}
    browser.post(page, post | {"starts_on_day": "1", "starts_on_month": "9", "starts_on_year": "2026"})
    return browser.get(school.get_absolute_url()).content.decode()


def test_a_head_reads_nothing_that_another_head_called_the_person(here, there, sign_in):
    attacker, head = sign_in(here.heads[1]), sign_in(there.heads[1])
    invite(attacker, here.schools[1], "A thief, ask me")

    page = invite(head, there.schools[1], "Jo Marsh")

    assert "A thief" not in page
    assert "Jo Marsh" not in attacker.get(here.schools[1].get_absolute_url()).content.decode()


def test_whoever_has_joined_goes_by_their_own_name(here, there, sign_in):
    User.objects.create_user(EMAIL, name="Jo Marsh")

    invite(sign_in(here.heads[1]), here.schools[1], "A thief, ask me")

    assert User.objects.get(email=EMAIL).name == "Jo Marsh"


def test_an_address_that_may_read_a_groups_papers_does_not_tell_whose_it_is(here, there, sign_in):
    """Nor whether anyone at that address has joined: the organiser may have guessed it."""
    organiser, owner = sign_in(here.organiser), there.heads[1]
    page = reverse("clusters:grants", kwargs={"slug": here.cluster.slug})
    for email in (owner.email, "nobody@elsewhere.example"):
        organiser.post(page, {"reader": "person", "name": "A reader", "email": email, "what": "papers"})

    sent = organiser.get("/emails/sent/").content.decode()

    assert owner.name not in sent
    assert owner.email in sent
    assert sent.count("Invitation: read the papers of") == 2


def rename_oneself(here, browser):
    browser.post(reverse("accounts:name"), {"name": LURE})


def rename_the_school(here, browser):
    page = reverse("clusters:rename_school", args=[here.schools[1].pk])
    browser.post(page, hidden(browser.get(page)) | {"local_name": LURE})


@pytest.mark.parametrize("rename", [rename_oneself, rename_the_school])
def test_no_name_brings_a_link_to_a_stranger(here, sign_in, rename):
    browser = sign_in(here.heads[1])
    rename(here, browser)

    invite(browser, here.schools[1], "Jo Marsh")

    assert BAIT not in Email.objects.get(address=EMAIL).text


def test_no_group_is_called_by_a_link(here, sign_in):
    page = reverse("partnerships:new_working_party", args=[here.partnership.slug])

    sign_in(here.organiser).post(page, {"name": LURE, "seats": ["head"], "profile": "informal"})

    assert not Group.objects.filter(name=LURE).exists()


def test_the_purpose_of_a_partnership_reaches_no_school_that_is_only_invited(here, there, sign_in):
    browser, slug = sign_in(here.organiser), here.partnership.slug
    describe = reverse("partnerships:describe", args=[slug])
    browser.post(describe, hidden(browser.get(describe)) | {"summary": "", "values": "", "purpose": LURE})

    page = reverse("partnerships:add_schools", args=[slug])
    browser.post(page, {"text": str(there.school.urn), **today_in("starts_on"), "step": "save"})

    assert BAIT not in Email.objects.get(recipient=there.heads[0]).text
