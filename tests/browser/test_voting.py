"""Votes are sent in place while the decision is being typed, however quickly they are pressed."""

import pytest
from playwright.sync_api import expect

from funding.models import FundingRequest, Vote
from tests.browser.axe import look
from tests.browser.clicks import go_by, hold_back, stay_and_click
from tests.funding.conftest import give_money

pytestmark = pytest.mark.django_db(transaction=True)


def test_quick_presses_all_count_and_the_decision_stays(cast, open_page, sign_in_page):
    money = give_money(cast)
    request = money.request()
    first, second = (money.sits(person, cast.brook_lane) for person in (cast.organiser, cast.lender))
    page = sign_in_page(open_page(390), cast.of_cluster.chair)
    page.goto(request.get_absolute_url())
    page.get_by_label("Why?").fill("Half a thought")

    held = []  # the first vote is on its way while the others are pressed
    page.route("**/vote/", lambda route: held.append(route), times=1)
    for button in (f"#against-{first.pk}", f"#against-{second.pk}", f"#for-{first.pk}"):
        stay_and_click(page.locator(button))
    held[0].continue_()

    expect(page.locator("#count")).to_contain_text("1 for, 1 against")
    expect(page.locator(f"#for-{first.pk}")).to_have_attribute("aria-pressed", "true")
    expect(page.get_by_label("Why?")).to_have_value("Half a thought")
    assert dict(Vote.objects.values_list("person", "is_for")) == {cast.organiser.pk: True, cast.lender.pk: False}
    look(page)

    FundingRequest.objects.update(plan="Buy tablets")
    go_by(page.locator(f"#for-{second.pk}"))
    expect(page.get_by_text("Read it again before you vote")).to_be_in_viewport()
    expect(page.get_by_label("Why?")).to_have_value("Half a thought")

    money.award(request, by=cast.organiser)
    go_by(page.locator(f"#for-{second.pk}"))
    expect(page.get_by_text("This has already been decided.")).to_be_visible()


def test_votes_that_wait_their_turn_are_sent_before_the_page_is_left(cast, open_page, sign_in_page):
    money = give_money(cast)
    request = money.request()
    seats = [money.sits(person, cast.brook_lane) for person in (cast.organiser, cast.lender)]
    page = sign_in_page(open_page(390), cast.of_cluster.chair)
    page.goto(request.get_absolute_url())
    held = hold_back(page, 1)

    for seat in seats:
        stay_and_click(page.locator(f"#for-{seat.pk}"))
    with page.expect_event("load"):
        stay_and_click(page.locator("#votes .note a"))
        held[0].continue_()

    assert Vote.objects.count() == 2


def test_a_vote_that_fails_while_a_link_waits_is_said_to_be_lost(cast, open_page, sign_in_page):
    money = give_money(cast)
    request, seat = money.request(), money.sits(cast.organiser, cast.brook_lane)
    page = sign_in_page(open_page(390), cast.of_cluster.chair)
    page.goto(request.get_absolute_url())
    held = hold_back(page, 1)

    stay_and_click(page.locator(f"#for-{seat.pk}"))
    stay_and_click(page.locator("#votes .note a"))
    held[0].abort()

    expect(page.locator("#not-saved")).to_be_visible()


def test_the_decision_stays_when_a_vote_fails(cast, open_page, sign_in_page):
    money = give_money(cast)
    request, seat = money.request(), money.sits(cast.organiser, cast.brook_lane)
    page = sign_in_page(open_page(390), cast.of_cluster.chair)
    page.goto(request.get_absolute_url())
    page.get_by_label("Why?").fill("Half a thought")
    page.route("**/vote/", lambda route: route.abort())

    go_by(page.locator(f"#for-{seat.pk}"))

    expect(page.locator("#not-saved")).to_be_visible()
    expect(page.get_by_label("Why?")).to_have_value("Half a thought")


def test_typing_during_the_reload_does_not_hide_that_a_vote_failed(cast, open_page, sign_in_page):
    money = give_money(cast)
    request, seat = money.request(), money.sits(cast.organiser, cast.brook_lane)
    page = sign_in_page(open_page(390), cast.of_cluster.chair)
    page.goto(request.get_absolute_url())
    page.get_by_label("Why?").evaluate(
        "(box) => addEventListener('beforeunload', () => box.dispatchEvent(new Event('input', {bubbles: true})))"
    )
    page.route("**/vote/", lambda route: route.abort())

    go_by(page.locator(f"#for-{seat.pk}"))

    expect(page.locator("#not-saved")).to_be_visible()


def test_other_peoples_votes_arrive_unless_that_is_paused_or_nobody_is_there(cast, page, sign_in_page):
    money = give_money(cast)
    request, _ = money.request(), money.sits(cast.organiser, cast.brook_lane)
    sign_in_page(page, cast.of_cluster.chair).clock.install()
    page.goto(request.get_absolute_url())
    page.evaluate("asked = 0; addEventListener('htmx:before:request', (event) => event.defaultPrevented || asked++)")

    page.get_by_label("Pause the updates").check()
    page.clock.run_for("00:30")
    assert page.evaluate("asked") == 0

    page.clock.fast_forward("02:01:00")
    page.locator("#paused").evaluate("box => box.checked = false")  # which nobody has touched
    page.clock.run_for("00:30")
    assert page.evaluate("asked") == 0

    page.keyboard.press("Shift")
    page.clock.run_for("00:11")
    assert page.evaluate("asked") > 0
