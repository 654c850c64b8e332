"""A stolen password alone opens nothing that an officer may do, and nothing that moves a group's money."""

import pytest
from django.urls import reverse

from clusters.permissions.table import Permission
from clusters.permissions.two_step import is_needed
from ledger import actions as ledger
from ledger.models import Fund, SharedInvoice
from meetings.models import CalendarAddress
from partnerships.models import FeeScheme
from tests import factories
from tests.pages import needs_two_step

SET_UP = "/account/2fa/"


@pytest.fixture
def two_step(settings):
    """Switches the requirement on, as in a real installation."""

    def switch_on():
        settings.REQUIRE_SECOND_FACTOR = True

    return switch_on


@pytest.fixture
def invoice(here):
    """A shared invoice of the cluster, not issued yet."""
    invoice = SharedInvoice(group=here.cluster, title="Training", net_pence=10_000, vat_pence=0, split="equal")
    payers = {here.schools[1]: (10_000, 0)}
    return ledger.draft(invoice, parts=dict.fromkeys(here.schools, 1), payers=payers, by=here.organiser)


def test_an_officer_cancels_no_meeting_that_they_booked(here, sign_in, two_step):
    meeting = factories.meeting(here.cluster, here.officer, here.school)
    two_step()

    sign_in(here.officer).post(f"/meetings/{meeting.pk}/cancel/", {"reason": "Nobody needs it"})

    meeting.refresh_from_db()
    assert meeting.cancelled_at is None


@pytest.mark.parametrize("job", ["officer", "adviser"])
def test_another_office_is_no_way_round_it(here, sign_in, two_step, job):
    """Someone works for the council and organises a cluster, which would be enough to cancel its meetings."""
    person = factories.person()
    factories.post(person, here.authority, job)
    factories.post(person, here.cluster)
    meeting = factories.meeting(here.cluster, here.organiser, here.school)
    two_step()

    sign_in(person).post(f"/meetings/{meeting.pk}/cancel/", {"reason": "Nobody needs it"})

    meeting.refresh_from_db()
    assert meeting.cancelled_at is None


def test_an_officer_changes_nothing_of_their_own(here, sign_in, two_step):
    two_step()
    browser = sign_in(here.officer)

    browser.post("/meetings/calendar/")
    browser.post("/account/settings/name/", {"name": "Someone else"})

    here.officer.refresh_from_db()
    assert not CalendarAddress.objects.exists()
    assert here.officer.name != "Someone else"


def test_an_officer_sees_nothing_on_any_page(here, sign_in, two_step):
    """Neither their own pages nor those that show an officer more than the public."""
    own = ["/", "/emails/", "/meetings/", "/account/settings/", "/account/sessions/", "/account/email/"]
    shared = [here.cluster.get_absolute_url(), here.school.get_absolute_url(), here.partnership.get_absolute_url()]
    two_step()
    browser = sign_in(here.officer)

    opened = [page for page in own + shared if browser.get(page).headers.get("Location") != SET_UP]

    assert opened == []


def test_an_officer_may_still_read_how_it_is_set_up_and_sign_out(here, sign_in, two_step):
    two_step()
    browser = sign_in(here.officer)

    assert browser.get(SET_UP).status_code == browser.get("/accessibility/").status_code == 200
    browser.post("/account/logout/")
    assert browser.get(here.cluster.get_absolute_url()).status_code == 200


def test_an_organiser_issues_no_recharge(here, sign_in, two_step, invoice):
    pages = [reverse(f"ledger:{name}", kwargs={"pk": invoice.pk}) for name in ("issue", "change", "ask", "withdraw")]
    two_step()
    browser = sign_in(here.organiser)

    assert [needs_two_step(browser.post(page)) for page in pages] == [True] * 4


@pytest.mark.parametrize("who", ["organiser", "sbm"])
def test_nobody_drafts_a_recharge(here, sign_in, two_step, who):
    person = {"organiser": here.organiser, "sbm": here.sbms[1]}[who]
    two_step()

    response = sign_in(person).get(reverse("ledger:draft", kwargs={"slug": here.cluster.slug}))

    assert response.headers.get("Location") == SET_UP


def test_an_organiser_records_no_payment(here, sign_in, two_step, invoice):
    """Of their own school or another. Every school has agreed its share, and the recharges are issued."""
    organiser = sign_in(here.organiser)
    later = {"answer_by_day": "1", "answer_by_month": "2", "answer_by_year": "2027"}
    organiser.post(reverse("ledger:ask", kwargs={"pk": invoice.pk}), later)
    for head in here.heads:
        for share in invoice.shares.filter(school__posts__user=head):
            agreed = {"answer": "agree", "version": share.invoice.version}
            sign_in(head).post(reverse("ledger:agree", kwargs={"pk": share.pk}), agreed)
    organiser.post(reverse("ledger:issue", kwargs={"pk": invoice.pk}), {"posting_on_day": ""})
    pages = [reverse("ledger:pay", kwargs={"pk": owed.pk}) for owed in invoice.recharges.all()]
    two_step()

    assert len(pages) == 2
    assert [needs_two_step(organiser.post(page, {"reference": "Paid"})) for page in pages] == [True] * 2


def test_nor_on_the_pages_that_list_payments(here, sign_in, two_step):
    pages = [reverse(f"ledger:{name}") for name in ("owed", "match", "to_confirm")]
    pages.append(reverse("ledger:group_owed", args=[here.cluster.slug]))
    two_step()

    assert [needs_two_step(sign_in(here.organiser).post(page)) for page in pages] == [True] * 4
    assert [sign_in(here.heads[1]).get(page).status_code for page in pages] == [200] * 4


def test_nobody_changes_a_schools_bank_details(here, sign_in, two_step):
    two_step()

    response = sign_in(here.heads[1]).post(reverse("ledger:finance", args=[here.schools[1].pk]), {"pay_to": "12-34-56"})

    assert needs_two_step(response)


def test_an_organiser_records_no_contract(here, sign_in, two_step):
    two_step()

    response = sign_in(here.organiser).get(reverse("resources:record_contract", kwargs={"slug": here.cluster.slug}))

    assert response.headers.get("Location") == SET_UP


def test_the_lead_of_a_partnership_sets_no_fee(here, sign_in, two_step):
    two_step()

    page = reverse("partnerships:fee_scheme", kwargs={"slug": here.partnership.slug})
    sign_in(here.organiser).post(page, {"school_pence": "900", "seen": "0"})

    assert not FeeScheme.objects.exists()


def test_an_organiser_cancels_no_invoice_and_changes_no_terms_or_fund(here, sign_in, two_step, invoice):
    fund = Fund.objects.create(group=here.cluster, name="Cluster fund")
    pages = [reverse("ledger:cancel", args=[invoice.pk]), reverse("ledger:terms", args=[here.cluster.slug])]
    pages.append(reverse("ledger:enter_fund", args=[fund.pk]))
    two_step()

    assert [needs_two_step(sign_in(here.organiser).post(page)) for page in pages] == [True] * 3


def test_an_organiser_lets_nobody_else_read_or_manage_the_accounts(here, sign_in, two_step):
    role = here.organiser.posts.get(group=here.cluster)
    pages = [reverse("clusters:grants", args=[here.cluster.slug]), reverse("clusters:hand_over", args=[role.pk])]
    two_step()

    assert [needs_two_step(sign_in(here.organiser).post(page)) for page in pages] == [True] * 2


def test_nothing_but_money_takes_it_of_a_head_teacher(here):
    """Written by hand, like the role matrix, so that it can disagree with the code."""
    money = {"INVOICE_DRAFT", "INVOICE_CHANGE", "INVOICE_ISSUE", "INVOICE_CANCEL", "TERMS_SET", "FINANCE_SET"}
    money |= {"FUND_ENTER", "CONTRACT_RECORD", "PARTNERSHIP_SET_FEE", "FUNDING_SET"}
    letting_others_in = {"GROUP_INVITE_PEOPLE", "JOB_HAND_OVER", "GRANT_GIVE"}

    assert {each.name for each in Permission if is_needed(here.heads[1], each)} == money | letting_others_in


def test_a_head_teacher_who_manages_no_money_needs_none(here, sign_in, two_step, invoice):
    share = invoice.shares.get(school=here.schools[1])
    two_step()
    browser = sign_in(here.heads[1])

    pages = ["/", "/meetings/", reverse("ledger:agree", kwargs={"pk": share.pk})]
    assert [browser.get(page).status_code for page in pages] == [200] * 3
