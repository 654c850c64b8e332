"""What a school can do with its request, and what it can't do to others by it."""

from datetime import date
from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from accounts.models import User
from clusters.models import Post
from clusters.permissions.people import people_with
from clusters.permissions.table import Permission, Role
from funding.models import CostLine, Disagreement, FundingRequest
from funding.requests import actions
from funding.results import actions as results
from tests import factories
from tests.funding.conftest import WORDS
from tests.pages import text


@pytest.mark.parametrize("is_urgent", [True, False])
def test_what_is_decided_again_stays_with_the_money_that_it_came_from(money, cast, is_urgent):
    money.sits(cast.organiser, cast.brook_lane, awards_reserve=True)
    request = money.award(money.request(is_urgent=is_urgent), by=cast.organiser)
    results.disagree(request, text="More terms, please", by=cast.member)
    results.answer(Disagreement.objects.get(), text="Yes", is_decided_again=True, by=cast.officer)
    request = FundingRequest.objects.for_guard().get()

    actions.save(request, lines=list(request.lines.all()), is_urgent=not is_urgent, by=cast.member)

    assert FundingRequest.objects.get().is_urgent == is_urgent


def test_a_school_that_another_one_names_hears_of_it(money, cast, told):
    told()

    request = money.request(kind="project", partners=[cast.brook_lane])
    actions.save(request, lines=list(request.lines.all()), partners=[cast.brook_lane], by=cast.member)

    news = "Moss Bank and Brook Lane ask for £1,000.00"
    objects = f"{news}. If Brook Lane doesn’t take part in that, tell the group’s organisers"
    assert told()[cast.organiser.email] == [objects]  # once, though they also run the budget


def test_only_a_project_has_other_schools(money, cast):
    assert money.request(partners=[cast.brook_lane]).schools == [cast.moss_bank]


def test_only_schools_of_the_group_ask_or_take_part(money, cast):
    for fields in {"school": cast.far_away}, {"partners": [cast.far_away]}:
        with pytest.raises(ValidationError, match=f"{cast.far_away} isn’t in"):
            money.request(kind="project", **fields)


def test_who_goes_to_another_school_leaves_the_requests_of_this_one(money, cast, sign_in):
    draft, sent = money.draft(), money.request()
    Post.objects.filter(user=cast.member).update(ends_on=timezone.localdate())
    factories.post(cast.member, cast.brook_lane, "deputy")

    client = sign_in(cast.member)

    assert client.get(draft.get_absolute_url()).status_code == 404
    assert client.get(f"/funding/requests/{sent.pk}/withdraw/").status_code == 404
    assert "Not sent yet" not in client.get(money.budget.get_absolute_url()).content.decode()


def test_a_copy_shows_no_draft_that_one_may_not_read(money, cast, sign_in):
    deputy = factories.person("deputy@mossbank.example", "Deputy head, Moss Bank")
    factories.post(deputy, cast.moss_bank, "deputy")
    client, page = sign_in(deputy), f"/funding/{money.budget.pk}/ask/?copy="

    assert WORDS["plan"] in client.get(f"{page}{money.request().pk}").content.decode()
    assert client.get(f"{page}{money.draft().pk}").status_code == 404
    assert client.get(f"{page}last").status_code == 404


def test_nobody_asks_once_the_budget_has_ended(money, cast, sign_in):
    sent, sent_back = money.request(), actions.send_back(money.request(), question="When?", by=cast.organiser)
    money.budget.last_day = date(2027, 1, 8)
    money.budget.save()

    with pytest.raises(ValidationError, match="SEND money ended on Friday 8 January 2027"):
        money.request(is_urgent=True)

    assert "Ask for money" not in text(sign_in(cast.member).get(money.budget.get_absolute_url()))
    for begun in FundingRequest.objects.filter(pk__in=[sent.pk, sent_back.pk]):
        assert actions.save(begun, lines=list(begun.lines.all()), sends=True, by=cast.member).sent_at


@pytest.mark.parametrize("job", ["governor", "chair_of_governors", "governors_clerk"])
def test_who_stays_only_as_a_governor_loses_what_they_wrote_about_a_pupil(money, cast, sign_in, emails_to, job):
    request = money.request(kind="pupil", case_reference="EH-4471")
    Post.objects.filter(user=cast.member).update(ends_on=timezone.localdate())
    factories.post(cast.member, cast.moss_bank, job)
    author, before = User.objects.get(pk=cast.member.pk), emails_to(cast.member)

    assert sign_in(author).get(request.get_absolute_url()).status_code == 404
    assert sign_in(author).get(f"/funding/requests/{request.pk}/withdraw/").status_code == 404
    assert not FundingRequest.objects.where(author, may=Permission.FUNDING_VIEW)
    assert not people_with({Role.SELF}, on=request)
    money.award(request, by=cast.organiser)
    assert emails_to(author) == before


@pytest.mark.parametrize(("job", "seats"), [("teacher", ["head"]), ("governor", ["head", "governor"])])
def test_staff_and_governors_with_a_seat_keep_what_they_wrote(money, cast, job, seats):
    cast.cluster.seats = seats
    cast.cluster.save()
    author = factories.person()
    factories.post(author, cast.moss_bank, job)
    draft = FundingRequest.objects.get(pk=money.draft(by=author).pk)

    assert author.has_perm(Permission.FUNDING_WRITE, draft)
    assert list(FundingRequest.objects.where(author, may=Permission.FUNDING_WRITE)) == [draft]
    assert list(people_with({Role.SELF}, on=draft)) == [author]


def test_a_school_is_told_each_time_that_its_request_is_sent_back(cast, money, emails_to):
    actions.send_back(money.request(), question="How often?", by=cast.organiser)
    lines = [CostLine(what="Visits", number=Decimal(1), each_pence=100_000)]
    actions.save(FundingRequest.objects.get(), lines=lines, sends=True, by=cast.member)

    actions.send_back(FundingRequest.objects.get(), question="How often?", by=cast.organiser)

    assert len([each for each in emails_to(cast.member) if "How often?" in each.text]) == 2
