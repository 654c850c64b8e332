"""Two years after a budget ended, nothing is left of what schools wrote about pupils."""

from decimal import Decimal
from io import StringIO

import time_machine
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from funding.models import CostLine, FundingRequest
from funding.panel import actions as panel
from funding.requests import actions
from tests.pages import words


def test_what_it_was_for_stays_and_what_pupils_need_goes(money, cast, sign_in):
    request = money.award(money.request(), by=cast.organiser)

    with time_machine.travel("2030-09-01T03:00Z"):
        call_command("retention", "--apply", stdout=StringIO())

    request.refresh_from_db()
    assert (request.difficulty, request.tried) == ("", "")
    assert (request.title, request.awarded_pence) == ("Talking groups for reception", 100_000)
    client = sign_in(cast.organiser)
    shown = words(client.get(request.get_absolute_url()))
    assert request.title in shown
    assert "Tried" not in shown
    assert "it works if" not in words(sign_in(cast.member).get(reverse("funding:review", args=[request.pk])))
    assert "The panel’s reason, questions and advice, and any disagreement" in words(client.get("/privacy/"))


def test_retention_forgets_the_plan_for_one_pupil(money, cast):
    request = money.award(
        money.request(
            kind="pupil",
            case_reference="EH-1",
            plan="An adult stays with him since his mother died.",
            worked_if="He stops hurting himself.",
        ),
        by=cast.organiser,
    )
    with time_machine.travel("2030-09-01T03:00Z"):
        call_command("retention", "--apply", stdout=StringIO())
    request.refresh_from_db()
    assert (request.plan, request.worked_if) == ("", "")


def test_retention_forgets_words_that_looked_like_names(money):
    request = money.request(plan="Callum gets more time with an adult.", not_names=["Callum"])

    with time_machine.travel("2030-09-01T03:00Z"):
        call_command("retention", "--apply", stdout=StringIO())

    request.refresh_from_db()
    assert request.not_names == []


def test_retention_forgets_a_draft_that_only_has_costs(money, cast):
    line = CostLine(what="An adult for his seizures", number=Decimal(1), each_pence=100)
    draft = actions.save(FundingRequest(budget=money.budget, school=cast.moss_bank), lines=[line], by=cast.member)

    with time_machine.travel("2030-09-01T03:00Z"):
        call_command("retention", "--apply", stdout=StringIO())
        assert not FundingRequest.objects.about_pupils_before(timezone.now())

    assert draft.lines.get().what == "Support"


def test_retention_forgets_what_is_added_to_a_request_that_it_has_already_emptied(money, cast):
    discussed, refused = money.request(), money.request()

    with time_machine.travel("2030-09-01T03:00Z"):
        call_command("retention", "--apply", stdout=StringIO())
        panel.remark(discussed, text="Does he still have seizures?", by=cast.organiser)
        money.award(refused, outcome="no", reason="He has been excluded.", by=cast.organiser)
        call_command("retention", "--apply", stdout=StringIO())
        assert not FundingRequest.objects.about_pupils_before(timezone.now())

    refused.refresh_from_db()
    assert (refused.reason, discussed.remarks.count()) == ("", 0)
