"""The pages on which no other walk of this folder stops, each as the person it is for: wide, narrow and by keyboard."""

from datetime import date, timedelta

import pytest
from django.core.cache import cache
from django.urls import reverse
from django.utils import timezone
from playwright.sync_api import expect

from clusters.models import Post, Succession
from clusters.people import actions as posts
from meetings import emails
from outbox import delivery
from outbox.models import Email
from tests import factories
from tests.browser.axe import NARROWEST, STOPS, assert_summary_links_focus, assert_tables_fit, look
from tests.browser.clicks import press

pytestmark = pytest.mark.django_db(transaction=True)

PAGES = {  # who opens it: {address: (heading, (role and name of what it is there for))}
    "nobody": {
        "/find-a-school/?q=horwich": ("2 schools found", ("link", "{old}")),
        "/find-a-school/?q=xylophone": ("Find a school", ("button", "Find")),
        "/grouping-model/": ("Clusters and schools in Ashworth", ("link", "Download as a spreadsheet")),
        "/groups/{cluster.slug}/contact/": ("Contact North cluster", ("button", "Send the message")),
        "{unsubscribe}": ("Stop the daily summary?", ("button", "Stop the daily summary")),
    },
    "member": {
        "/groups/{cluster.slug}/contact/": ("Contact North cluster", ("button", "Send the message")),
        "/posts/{offered.pk}/answer/": ("Will you be organiser of North cluster?", ("button", "Accept")),
        "/groups/{cluster.slug}/history/": ("History of North cluster", ("link", "North cluster")),
        "/emails/": ("Your emails", ("link", "{email.subject}")),
        "/emails/{email.pk}/": ("{email.subject}", ("link", "/meetings/")),
        "/meetings/away/": ("When are you away?", ("button", "Continue")),
        "/meetings/{meeting.pk}/": ("Is Moss Bank coming?", ("button", "Sending someone")),
        "/search/?q=horwich": ("What did we agree about…", ("link", "{old}")),
        "/search/?q=xylophone": ("Nothing mentions “xylophone”", ("searchbox", "Search for")),
        "/schools/{school.pk}/closed-days/": ("When is Moss Bank Primary School closed?", ("button", "Save")),
    },
    "organiser": {
        "/groups/{cluster.slug}/grants/": ("Who else can see this", ("button", "Let them read")),
        "/posts/{organising.pk}/hand-over/": (
            "Withdraw the offer to Head teacher, Moss Bank?",
            ("button", "Withdraw the offer"),
        ),
        "/emails/sent/": ("Emails sent on your behalf", ("button", "Send again to Head teacher, Moss Bank")),
        "/posts/{other.pk}/hand-over/": (
            "Hand over: clerk of North governors",
            ("button", "Ask them to take over"),
        ),
    },
    "officer": {
        "/area/801/terms/": ("Term dates for Ashworth", ("button", "Continue")),
        "/area/801/successions/": ("Academy conversions and mergers", ("link", "{old}")),
        "/area/successions/{succession.pk}/": ("Is {old} followed by {succession.successor}?", ("button", "Confirm")),
        "/groups/{closed.slug}/reopen/": ("Reopen Closed cluster", ("button", "Reopen the group")),
        "/groups/{cluster.slug}/close/": ("Close North cluster", ("button", "Close the group")),
        "/groups/{cluster.slug}/people/new/": ("Invite someone to North cluster", ("button", "Continue")),
        "/area/801/governor-groups/new/": ("Set up a governor group", ("button", "Set up the governor group")),
        "/area/801/without-a-head/": ("Schools with no head teacher on record", ("link", "Invite a head")),
        "/area/801/without-a-cluster/": ("Schools in no cluster", ("link", "Horwich")),
        "/memberships/{membership.pk}/end/": (
            "Remove Moss Bank Primary School from North governors",
            ("button", "Remove it"),
        ),
        "/posts/{organising.pk}/end/": ("Remove Head teacher, Brook Lane as organiser", ("button", "Remove")),
        "/posts/{invited.pk}/invite-again/": ("Invite Jo Smith again", ("button", "Send the invitation again")),
        "/schools/{school.pk}/name/": ("Correct the name", ("button", "Save")),
    },
}


@pytest.fixture
def there(cast):
    """What the addresses and headings above name: an offer that waits, an email that failed, a school that closed."""
    cache.clear()  # It counts the messages of each address, and outlives a test.
    old = factories.school(
        "Horwich St Catherine of Siena Church of England Voluntary Aided Primary School",
        status="closed",
        closes_on=date(2026, 8, 31),
        former_names=["Horwich Parish Church of England Primary School"],
    )
    heir = factories.school("Horwich St Catherine of Siena Academy", phase="Primary", opened_on=date(2026, 9, 1))
    factories.membership(cast.cluster, old)
    organising = cast.organiser.posts.in_groups().get()
    offered = posts.hand_over(organising, cast.member, note="The hall is booked.", by=cast.organiser)
    invited = posts.offer(cast.moss_bank, job="deputy", email="new@schools.example", name="Jo Smith", by=cast.officer)
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    meeting.refresh_from_db()
    emails.invitation(meeting, by=cast.organiser)
    Post.objects.update(offered_at=timezone.now() - timedelta(days=14))
    said = "550 5.1.1 <head@mossbank.example>: Recipient address rejected: User unknown in virtual mailbox table"
    Email.objects.update(state=Email.State.FAILED, last_error=said)
    return {
        "cluster": cast.cluster,
        "closed": factories.cluster("Closed cluster", cast.brook_lane, closed_at=timezone.now()),
        "old": old,
        "succession": Succession.objects.create(
            predecessor=old, successor=heir, successor_urn=heir.urn, link_type="Successor"
        ),
        "organising": organising,
        "offered": offered,
        "invited": invited,
        "other": factories.post(cast.organiser, cast.governors, "clerk"),
        "membership": cast.governors.memberships.get(school=cast.moss_bank),
        "email": Email.objects.get(recipient=cast.member),
        "unsubscribe": delivery.unsubscribe_url(cast.member).removeprefix("http://localhost:8000"),
        "meeting": meeting,
        "school": cast.moss_bank,
    }


@pytest.mark.trial
@pytest.mark.parametrize("who", PAGES)
def test_each_page_at_any_width_and_by_keyboard(there, cast, open_page, sign_in_page, who):
    page = open_page(NARROWEST)
    if who != "nobody":
        sign_in_page(page, getattr(cast, who))

    for address, (heading, (role, name)) in PAGES[who].items():
        page.goto(address.format(**there))

        expect(page.get_by_role("heading", name=heading.format(**there), exact=True)).to_be_visible()
        look(page)
        assert_tables_fit(page)
        skip_to_the_content(page)
        tab_to(page.get_by_role(role, name=name.format(**there)))


def test_long_names_fit_the_narrowest_phone(cast, open_page, sign_in_page):
    cast.member.name, cast.cluster.name = "Venkatanarasimharajuvaripeta", "Horwich, Blackrod and Westhoughton cluster"
    cast.member.save()
    cast.cluster.save()
    page = sign_in_page(open_page(NARROWEST), cast.organiser)

    page.goto(factories.meeting(cast.cluster, cast.organiser, cast.moss_bank).get_absolute_url())

    look(page)
    ends_at = page.locator(".kicker a").evaluate(
        "it => { const text = new Range(); text.selectNodeContents(it); return text.getBoundingClientRect().bottom }"
    )
    assert ends_at <= page.locator("h1").bounding_box()["y"]


def test_a_search_for_nothing_leads_back_to_its_box(page):
    page.goto("/find-a-school/")

    press(page, "Find")

    expect(page.get_by_role("heading", name="to put right")).to_be_visible()
    look(page)
    assert_summary_links_focus(page)


@pytest.mark.trial
def test_anyone_writes_to_a_group_by_keyboard_alone(there, cast, open_page):
    page = open_page(NARROWEST)
    page.goto(reverse("clusters:contact", args=[cast.cluster.slug]))
    skip_to_the_content(page)

    for label in ("Your name", "Your email address", "Your message"):
        tab_to(page.get_by_label(label, exact=True))
        page.keyboard.type("parent@example.org")
    tab_to(page.get_by_role("button", name="Send the message"))
    with page.expect_navigation():
        page.keyboard.press("Enter")

    expect(page.get_by_role("alert")).to_contain_text("Your message is on its way.")
    look(page)


@pytest.mark.trial
def test_a_role_is_taken_over_by_keyboard_alone(there, cast, open_page, sign_in_page):
    page = sign_in_page(open_page(NARROWEST), cast.member)
    page.goto(there["offered"].answer_url)
    skip_to_the_content(page)

    tab_to(page.get_by_role("button", name="Accept"))
    with page.expect_navigation():
        page.keyboard.press("Enter")

    expect(page.get_by_role("alert")).to_contain_text("You’re now organiser of North cluster.")
    look(page)


def skip_to_the_content(page):
    """The first stop of Tab on a page leads past what all pages share."""
    page.keyboard.press("Tab")
    expect(page.get_by_role("link", name="Skip to main content")).to_be_focused()
    page.keyboard.press("Enter")


def tab_to(something):
    """Press Tab until `something` has the focus, and see it."""
    page = something.page
    for _ in range(page.evaluate(STOPS)):
        page.keyboard.press("Tab")
        if something.evaluate("it => it === document.activeElement"):
            break

    expect(something).to_be_focused()
    expect(something).to_be_in_viewport()
