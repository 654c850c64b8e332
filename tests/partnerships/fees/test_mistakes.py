"""A fee for the wrong year, at the wrong rate, or of the wrong members."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from ledger.models import Fund
from partnerships import home
from partnerships.actions import add_schools
from tests import factories
from tests.closing import converts
from tests.pages import press, queries, words
from tests.present import in_days, now

__all__ = ["now"]


@pytest.mark.parametrize(
    ("title", "is_refused"),
    [
        ("Fee for 2027/28", True),
        ("Fee for 2027–2028", True),
        ("Fee-2027/28", True),
        ("Fee 2027/28-primary schools", True),
        ("Fee for 2026/27-final (as 2025/26)", False),
        ("Fee for 2026/27, as in 2025/26", False),
        ("Fee, due 10/11/2027", False),
        ("Fee, due 10-11-2026", False),
        ("Fee (minute 14/26)", False),
    ],
)
def test_a_fee_cannot_be_named_after_another_year(collect, lead, title, is_refused):
    form = lead.get(reverse("ledger:change", args=[collect().invoice.pk]))

    assert ("This is the 2026/27 fee" in words(press(lead, form, step="save", title=title))) == is_refused


@pytest.mark.parametrize(("today", "year"), [("2027-05-28", "2026/27"), ("2027-07-05", "2027/28")])
def test_in_summer_the_fee_is_for_the_year_to_come(cast, scheme, sign_in, page, now, today, year):
    now.move_to(f"{today}T09:00Z")
    lead = sign_in(cast.lead)

    assert f"Check the {year} fee" in words(press(lead, lead.get(page("collect_fee"))))


def test_the_check_names_schools_that_are_only_invited(cast, scheme, lead, page):
    add_schools(cast.partnership, [cast.ferndale], starts_on=in_days(0), by=cast.lead)

    assert f"haven’t joined yet: {cast.ferndale}" in words(press(lead, lead.get(page("collect_fee"))))


def test_other_rates_point_to_the_fee_that_is_still_asked_for(collect, lead, page):
    collect()
    assert "earlier rates" not in words(lead.get(page("fee")))

    saved = press(lead, lead.get(page("fee_scheme")), pupil_pence="0.05")

    assert "Members are still asked for the 2026/27 fee at the earlier rates" in words(saved)


def test_a_member_that_leaves_before_the_year_that_it_is_charged_for_is_named(cast, collect, issue, lead, page):
    issue(collect(year=2027).invoice)
    assert "will have left" not in words(lead.get(page("fee")))

    cast.partnership.memberships.filter(school=cast.moss_bank).update(ends_on=date(2027, 9, 1))

    assert f"are charged for it: {cast.moss_bank}." in words(lead.get(page("fee")))


def test_the_to_do_leads_to_the_year_that_it_names(cast, scheme, sign_in, now):
    now.move_to("2027-06-07T09:00Z")
    lead, (to_do,) = sign_in(cast.lead), home.waiting_for(cast.lead)

    assert "Check the 2026/27 fee" in words(press(lead, lead.get(to_do.url)))


def test_the_page_with_all_its_tips_takes_few_queries(cast, collect, lead, page):
    collect()
    collect(year=2027)
    factories.membership(cast.partnership, cast.ferndale, starts_on=in_days(0))
    cast.partnership.memberships.filter(school=cast.moss_bank).update(ends_on=date(2027, 9, 1))

    assert queries(lead, page("fee")) <= 12


def test_a_fee_does_not_go_into_the_fund_of_a_budget_that_was_removed(cast, collect):
    closed = Fund.objects.create(group=cast.partnership, name="SEND money", closed_at=timezone.now())

    assert collect().invoice.into_fund != closed


def test_a_school_that_becomes_an_academy_is_not_named_as_leaving(cast, collect, issue, lead, page):
    issue(collect(year=2027).invoice)

    converts(cast.moss_bank, by=cast.officer)

    assert "will have left" not in words(lead.get(page("fee")))
