"""What people typed, however long, makes no page wider than a phone, and a time stays on one line."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from playwright.sync_api import expect

from ledger.corrections.actions import correct
from meetings import actions
from meetings.models import Meeting
from outbox.delivery import message_of
from outbox.models import Email
from tests import factories
from tests.browser.axe import PHONE, assert_fits, each_width
from tests.ledger.conftest import assemble

pytestmark = pytest.mark.django_db(transaction=True)

MINUS_SIGNS_WRAP = """[...new Set(
    [...document.querySelectorAll("main *, td *")]
    .filter(each => [...each.childNodes].some(node => node.data?.includes("−£")))
    .map(each => getComputedStyle(each).whiteSpace)
)]"""


def booked(cast, title, hour=13):
    """A meeting two days from now at 1:30pm, or at half past another hour."""
    starts_at = timezone.localtime(timezone.now()).replace(hour=hour, minute=30) + timedelta(days=2)
    meeting = Meeting(group=cast.cluster, title=title, place="W" * 200, starts_at=starts_at)
    meeting.ends_at = starts_at + timedelta(hours=1)
    return actions.schedule(meeting, agenda=["x" * 300], by=cast.organiser)


def test_a_long_word_widens_no_page(page, sign_in_page, cast):
    meeting = booked(cast, "W" * 150)
    sign_in_page(page, cast.organiser)

    for address in ["/", reverse("meetings:list"), meeting.get_absolute_url(), cast.cluster.get_absolute_url()]:
        page.goto(address)
        assert_fits(page)
    page.goto(reverse("move_meeting", kwargs={"pk": meeting.pk}))
    page.get_by_label("Room or place").fill("V" * 200)
    page.keyboard.press("Tab")
    expect(page.locator("#look")).to_contain_text("V" * 200)
    assert_fits(page)


def test_long_names_make_no_officers_page_scroll_sideways(page, sign_in_page, cast):
    for number in range(2):
        name = f"Horwich St Catherine of Siena Church of England Voluntary Aided {number} {'W' * 40}"
        school = factories.school(name)
        factories.post(factories.person(joined_at=None, is_active=False), school)
    partnership = factories.cluster(f"Blackrod and Westhoughton primary partnership {'W' * 40}", school)
    factories.post(factories.person(name=f"Organiser, {'W' * 40}"), partnership)
    sign_in_page(page, cast.officer)

    page.goto(reverse("clusters:area", kwargs={"code": "801"}))

    expect(page.get_by_role("main")).to_contain_text("W" * 40)
    assert_fits(page)


def test_a_long_welsh_name_leaves_the_shares_of_an_invoice_on_the_screen(page, sign_in_page):
    seven = assemble()
    seven.schools[1].name = "Ysgol Gynradd Llanfairpwllgwyngyll"
    seven.schools[1].save()
    sign_in_page(page, seven.organiser)

    page.goto(seven.asked().get_absolute_url())

    assert_fits(page)


def test_a_minus_sign_stays_with_its_amount(page, sign_in_page):
    seven = assemble()
    less = seven.issued(
        correct(seven.issued(), totals=(700, 140), parts=seven.parts, reason="Less", by=seven.organiser)
    )
    email = Email.objects.filter(recipient=seven.heads[1]).latest("pk")
    sign_in_page(page, seven.organiser)

    for row in (less, less.shares.get(school=seven.schools[1])):
        page.goto(row.get_absolute_url())
        assert page.evaluate(MINUS_SIGNS_WRAP) == ["nowrap"]
    page.goto("about:blank")  # the portal's pages forbid inline styles
    page.set_content(message_of(email).alternatives[0].content)
    assert page.evaluate(MINUS_SIGNS_WRAP) == ["nowrap"]


def test_two_meetings_on_one_day_fit_into_the_month(page, sign_in_page, cast):
    for hour in (11, 13):
        booked(cast, "Head teachers’ meeting", hour=hour)
    sign_in_page(page, cast.organiser)

    page.goto(reverse("meetings:list"))

    for _ in each_width(page):
        upper, lower = [link.bounding_box() for link in page.locator(".cal td a").all()]
        assert upper["y"] + upper["height"] < lower["y"]
        for link in page.locator(".cal td a").all():
            assert link.evaluate("link => link.scrollWidth <= link.clientWidth")
    assert_fits(page)


def test_a_pasted_link_doesnt_make_an_email_wider_than_a_phone(open_page):
    email = Email(address="head@schools.example", body=f"Please fill in https://forms.example/{'a' * 120}")
    page = open_page(PHONE)

    page.set_content(message_of(email).alternatives[0].content)

    assert page.evaluate("document.documentElement.scrollWidth") == PHONE


def test_the_three_answers_of_an_invitation_are_in_one_row_or_one_column(open_page, cast):
    booked(cast, "Heads")
    page = open_page(PHONE)
    page.set_content(message_of(Email.objects.get(recipient=cast.member)).alternatives[0].content)

    for width, rows in {PHONE: 3, 500: 3, 590: 3, 600: 1}.items():
        page.set_viewport_size({"width": width, "height": 800})
        assert len({link.bounding_box()["y"] for link in page.locator("a[style*=min-width]").all()}) == rows
