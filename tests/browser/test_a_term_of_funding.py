"""One term of a cluster of 30 schools that awards money: every pound adds up from the budget to the payment."""

from dataclasses import dataclass
from datetime import timedelta
from decimal import Decimal

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from accounts.models import User
from clusters.models import Group, LocalAuthority, School
from clusters.permissions.table import Job
from common import school_days
from funding.models import Budget, CostLine, FundingRequest, Instalment, Review
from funding.panel import actions as panel
from funding.requests import actions as requests
from funding.results import actions as results
from ledger.models import Recharge
from ledger.payments import actions as payments
from meetings.models import Term
from tests import factories
from tests.browser.axe import PHONE, look
from tests.browser.clicks import follow, press, stay_and_click
from tests.funding.conftest import WORDS

pytestmark = [pytest.mark.trial, pytest.mark.full_dose, pytest.mark.django_db(transaction=True)]
GIVEN, RESERVE = 60_000_00, 4_000_00
KINDS = ["several", "project", "several", "project", "several", "project", "several", "project", "pupil"]
"""Those that schools send besides the five of this test's browser."""


@dataclass
class Cluster:
    """30 schools, each with a head teacher; the first is chair, the second organises the cluster."""

    area: LocalAuthority
    group: Group
    schools: list[School]
    heads: list[User]
    officer: User

    @property
    def budget(self):
        return Budget.objects.get(group=self.group)


@pytest.fixture
def cluster(transactional_db):
    area = factories.authority()
    today = timezone.localdate()
    Term.objects.create(authority=area, first_day=today - timedelta(days=9), last_day=today + timedelta(days=90))
    schools = [factories.school(f"School {number} Primary School", area=area) for number in range(1, 31)]
    heads = [factories.person(f"head{number}@schools.example", f"Head {number}") for number in range(1, 31)]
    for head, school in zip(heads, schools, strict=True):
        factories.post(head, school)
    group = factories.cluster("North cluster", *schools, area=area, features=["funding"])
    factories.post(heads[0], group, Job.CHAIR)
    factories.post(heads[1], group)
    officer = factories.person("officer@council.example", "Officer")
    factories.post(officer, area)
    return Cluster(area, group, schools, heads, officer)


def test_a_term_from_the_budget_to_what_came_of_it(open_page, sign_in_page, cluster):
    office = sign_in_page(open_page(), cluster.officer)
    chair = sign_in_page(open_page(), cluster.heads[0])
    phone = sign_in_page(open_page(PHONE), cluster.heads[8])

    give_money(office, cluster)
    plan_a_panel(chair, cluster)
    choose_nine(chair, phone, cluster)
    asked = [ask(sign_in_page(open_page(), cluster.heads[at]), cluster, kind) for at, kind in enumerate(ASKED, 20)]
    ask_for_the_others(cluster)
    assert FundingRequest.objects.sent().count() == 14

    declare_interests(chair, phone, asked[0])
    vote(chair, phone, cluster, asked[0])
    decide(chair, cluster, asked)
    award_from_the_reserve(chair, cluster)
    pay(office, cluster)
    say_what_came_of_it(sign_in_page(open_page(PHONE), cluster.heads[20]), cluster, asked[0])
    compare_the_figures(office, cluster)


def give_money(page, cluster):
    page.goto(f"/groups/{cluster.group.slug}/funding/")
    follow(page, "Enter the money")
    page.get_by_label("Amount", exact=True).fill("60,000")
    page.get_by_label("Reserve").fill("4000")
    look(page)
    press(page, "Continue")
    press(page, "Save it")

    expect(page.get_by_role("main")).to_contain_text("£56,000")


def plan_a_panel(page, cluster):
    page.goto(cluster.budget.get_absolute_url())
    follow(page, "Plan one more panel")
    closes_on = school_days.after(timezone.localdate(), 5)
    for label, day in ("Last day to ask", closes_on), ("The panel meets on", school_days.after(closes_on, 3)):
        boxes = page.get_by_role("group", name=label)
        for name, number in ("Day", day.day), ("Month", day.month), ("Year", day.year):
            boxes.get_by_label(name).fill(str(number))
    press(page, "Plan it")

    expect(page.get_by_role("main")).to_contain_text("The panel is planned.")


def choose_nine(chair, phone, cluster):
    """The chair belongs to it; the other eight are asked, and the ninth answers on a phone."""
    follow(chair, "Choose who decides")
    look(chair)
    who, reserve = (chair.get_by_role("group", name=name) for name in ("Who decides?", "Which of them can award"))
    for head in cluster.heads[:9]:
        stay_and_click(who.get_by_label(f"{head},"))
    stay_and_click(reserve.get_by_label(f"{cluster.heads[0]},"))
    press(chair, "Save", exact=True)
    for member in cluster.budget.panel.filter(accepted_at=None).exclude(person=cluster.heads[8]):
        panel.accept(member)
    phone.goto("/")
    phone.goto(cluster.budget.panel.get(person=cluster.heads[8]).get_absolute_url())
    look(phone)
    press(phone, "Accept")

    assert cluster.budget.panel.accepted().count() == 9


ASKED = ["several", "pupil", "project", "advice"]


def ask(page, cluster, kind):
    """Send a request of `kind` in the browser. Without money it's only advice, otherwise £1,500.00 a term."""
    page.goto(f"{cluster.budget.get_absolute_url()}ask/")
    labels = {"several": "A group of pupils", "pupil": "One pupil", "project": "A project", "advice": "I only want"}
    stay_and_click(page.get_by_label(labels[kind]))
    page.get_by_label("What kind of need?").select_option("Speech and language")
    page.get_by_label("Which years?").fill("Year 1")
    if kind == "pupil":
        page.get_by_label("The council’s case reference").fill("2291")
    else:
        page.get_by_label("In a few words").fill(f"Talk in year 1: {kind}")
    if kind == "several":
        page.get_by_label("How many?").fill("9")
    page.get_by_label("What do they find hard?").fill("Callum speaks in one or two words.")
    page.get_by_label("What have you tried").fill("Ten minutes of talk a day.")
    page.get_by_label("What will you do?").fill("A therapist shows us how.")
    if kind != "advice":
        page.get_by_label("What kind of support is that?").select_option("Visits by a specialist")
        for label, text in ("what", "Therapist, visits"), ("how many", "10"), ("pounds each", "150"):
            page.get_by_label(f"Line 1: {label}").fill(text)
        page.get_by_label("How will you know").fill("They speak in sentences.")
        expect(page.locator("#look")).to_contain_text("£1,500")
    if kind == "several":
        look(page)
    press(page, "Send to the panel")
    expect(page.get_by_role("main")).to_contain_text("Is “Callum” a child?")
    press(page, "Write “one child”")
    press(page, "Send to the panel")

    expect(page.get_by_role("main")).to_contain_text("The panel has your request.")
    return FundingRequest.objects.latest("pk")


def ask_for_the_others(cluster):
    """Nine more to the panel, and one that can't wait."""
    for at, kind in enumerate([*KINDS, "several"], 10):
        asks = {**WORDS, "kind": kind, "case_reference": "2292" if kind == "pupil" else ""}
        request = FundingRequest(budget=cluster.budget, school=cluster.schools[at], **asks)
        lines = [CostLine(what="Therapist, visits", number=Decimal(at), each_pence=300_01)]
        partners = [cluster.schools[29]] if kind == "project" else []
        is_urgent = at == 19
        if is_urgent:
            lines[0].number = Decimal(10)
        requests.save(request, lines=lines, partners=partners, sends=True, is_urgent=is_urgent, by=cluster.heads[at])


def declare_interests(chair, phone, request):
    """One member for themselves, and the chair for another who says so in the room."""
    phone.goto(f"{request.get_absolute_url()}interest/")
    phone.get_by_label("What’s their interest?").fill("The therapist is my sister")
    press(phone, "Save")
    chair.goto(f"{request.get_absolute_url()}interest/")
    chair.get_by_label("Who?").select_option("Head 8")
    chair.get_by_label("What’s their interest?").fill("Pays the same therapist")
    press(chair, "Save")
    expect(chair.get_by_role("heading", level=1)).to_have_text("Check who has an interest")
    press(chair, "Save")

    expect(chair.get_by_role("main")).to_contain_text("7 still to vote")


def say(page, person, answer):
    """Press a button beside the name of a member of the panel."""
    button = page.locator("#votes li", has_text=str(person)).get_by_role("button", name=answer)
    with page.expect_response(lambda response: response.request.redirected_from):
        stay_and_click(button)
    expect(button).to_have_attribute("aria-pressed", "true")


def vote(chair, phone, cluster, first):
    """In the room, and from elsewhere on a phone."""
    look(chair)
    for head in cluster.heads[:7]:
        say(chair, head, "For")
    expect(chair.get_by_role("main")).to_contain_text("7 for, 0 against")
    others = FundingRequest.objects.undecided().exclude(pk=first.pk).exclude(round=None)
    phone.goto(others[0].get_absolute_url())
    look(phone)
    say(phone, cluster.heads[8], "Against")
    for request in others:
        for head in cluster.heads[:8]:
            panel.vote(request, person=head, is_for=True, by=head)


def decide(chair, cluster, asked):
    """The four in the browser: all, a part, more detail, advice. The others are awarded as they ask."""
    for request, outcome in zip(asked, ["Yes, all of it", "Yes, part of it", "Come back", "Advice given"], strict=True):
        chair.goto(request.get_absolute_url())
        stay_and_click(chair.get_by_label(outcome))
        if "part" in outcome:
            chair.get_by_label("If only part, how much?").fill("1,000.01")
        chair.get_by_label("Why?").fill("We talked about it.")
        press(chair, "Save the decision")
        if "Yes" in outcome:
            expect(chair.get_by_role("heading", level=1)).to_have_text("Check the amount")
            press(chair, "Save the decision")
        expect(chair.get_by_role("main")).to_contain_text("will get an email.")
    for request in FundingRequest.objects.undecided().exclude(round=None):
        panel.decide(request, outcome="all", reason="A clear plan", by=cluster.heads[0])


def award_from_the_reserve(chair, cluster):
    (urgent,) = FundingRequest.objects.undecided()
    chair.goto(urgent.get_absolute_url())
    stay_and_click(chair.get_by_label("Yes, all of it"))
    chair.get_by_label("Why?").fill("It can’t wait.")
    press(chair, "Save the decision")
    press(chair, "Save the decision")

    assert cluster.budget.purse().from_reserve == 3_000_10


def pay(office, cluster):
    """The officer lets the fund pay; the organiser records it, and each head confirms it."""
    office.goto(cluster.budget.get_absolute_url())
    follow(office, "Pay what is due")
    look(office)
    press(office, "Pay it")
    for owed in Recharge.objects.for_listing():
        payment = payments.record(owed, reference="Journal 1", by=cluster.heads[1])
        payments.confirm(payment, by=cluster.heads[cluster.schools.index(owed.payee)])


def say_what_came_of_it(phone, cluster, first):
    phone.goto(first.get_absolute_url())
    follow(phone, "Say what came of it")
    stay_and_click(phone.get_by_label("It worked"))
    phone.get_by_label("What changed?").fill("Seven of nine speak in sentences.")
    look(phone)
    press(phone, "Save")
    for request in FundingRequest.objects.awarded().filter(review=None):
        review = Review(request=request, reached="partly", text="Some of it.", spent_pence=request.awarded_pence)
        results.review(review, by=request.drafted_by)


def compare_the_figures(office, cluster):
    """What was given is what was paid and what is left, for the council, the fund and the schools."""
    awarded = sum(Instalment.objects.values_list("pence", flat=True))
    purse = cluster.budget.purse()

    assert awarded == sum(FundingRequest.objects.values_list("awarded_pence", flat=True)) == purse.paid
    assert awarded == -sum(Recharge.objects.values_list("net_pence", flat=True))
    assert not Recharge.objects.unpaid().exists()
    assert purse.left + purse.reserve_left == GIVEN - awarded == cluster.budget.fund.balance()
    assert purse.reserve_left == RESERVE - 3_000_10

    office.goto(f"/area/{cluster.area.code}/funding/")
    expect(office.get_by_role("main")).to_contain_text("£60,000")
    expect(office.get_by_role("main")).to_contain_text("Seven of nine speak in sentences.")
    look(office)
