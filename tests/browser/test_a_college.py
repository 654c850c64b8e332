"""A college is invited to a partnership; its principal answers on a phone, as a head teacher does; with real mail."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from playwright.sync_api import expect

from clusters.models import School
from partnerships import years
from partnerships.audits import actions as audits
from partnerships.fees import actions as fees
from partnerships.models import FeeScheme, NeedsAudit
from tests import factories
from tests.browser import post_office
from tests.browser.axe import PHONE, assert_fits, look
from tests.browser.clicks import follow, press, stay_and_click
from tests.factories import PASSWORD

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db(transaction=True)]
PRINCIPAL = "maya@college.example"


def test_a_college_answers_an_invitation_an_audit_and_a_fee(open_page, sign_in_page, mail, cast):
    phone = open_page(PHONE)

    invite_a_college(sign_in_page(open_page(), cast.lead), cast.partnership)
    join(phone, mail)
    come_to_a_meeting(phone, cast)
    choose_training(phone, mail, cast)
    agree_the_fee(phone, mail, cast)


def invite_a_college(page, partnership):
    page.goto(reverse("partnerships:membership", args=[partnership.slug]))
    press(page, "Add an organisation")
    look(page)
    page.get_by_label("Name of another organisation").fill("East College")
    page.get_by_label("What sort of organisation it is").select_option("College")
    page.get_by_label("Full name").fill("Maya Patel")
    page.get_by_label("Email address").fill(PRINCIPAL)
    press(page, "Add it")

    expect(page.get_by_role("main")).to_contain_text("East College has been invited")
    assert not partnership.memberships.filter(school__name="East College").exists()


def join(page, mail):
    email = mail.wait_for(PRINCIPAL, "Invitation: principal at East College")
    page.goto(post_office.link_in(email, "/account/invitation/"))
    page.get_by_label("Choose a password").fill(PASSWORD)
    press(page, "Accept and join")
    follow(page, "Join Learning partnership?")
    look(page)
    press(page, "Accept")

    expect(page.get_by_role("main")).to_contain_text("East College is joining Learning partnership.")


def come_to_a_meeting(page, cast):
    meeting = factories.meeting(cast.partnership, cast.lead, cast.moss_bank)
    page.goto("/")
    look(page)
    stay_and_click(page.get_by_role("button", name="Coming"))

    expect(page.get_by_role("main")).to_contain_text("You’re coming")
    assert meeting.answers.get().school == School.objects.partners().get()


def choose_training(page, mail, cast):
    day = timezone.localdate() + timedelta(days=30)
    audit = NeedsAudit(group=cast.partnership, year=years.year_of() + 1, closes_on=day, opened_by=cast.lead)
    audits.open_audit(audit, ["Reading", "Managing safely"], by=cast.lead)
    email = mail.wait_for(PRINCIPAL, "Choose your training priorities")
    page.goto(post_office.link_in(email, "/audits/"))
    press(page, "Choose your training priorities")
    page.get_by_label("First choice").select_option("Managing safely")
    press(page, "Save the answer")

    expect(page.get_by_role("main")).to_contain_text("You answered for East College.")
    expect(page.get_by_role("main")).to_contain_text("1 of 3 members answered")


def agree_the_fee(page, mail, cast):
    FeeScheme.objects.create(group=cast.partnership, school_pence=15_000, partner_pence=30_000)
    fees.collect(cast.partnership, year=years.year_of(), seen_pence=60_000, by=cast.lead)
    email = mail.wait_for(PRINCIPAL, "Agree your share of “Fee for")
    page.goto(post_office.link_in(email, "/costs/"))
    assert_fits(page)
    press(page, "Agree £300.00")

    expect(page.get_by_role("main")).to_contain_text("East College has agreed its share.")
