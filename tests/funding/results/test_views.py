"""What the council sees of all its groups."""

from datetime import date

import pytest
import time_machine
from django.urls import reverse

from clusters.models import School
from common.money import pounds
from common.school_days import year_of
from funding.models import Budget, Review
from funding.results.area import Totals
from tests import factories
from tests.funding.conftest import written
from tests.pages import confirm, day_in, pages_in, press, queries, submit, text, words

at = pages_in("funding")


@pytest.mark.parametrize("requests", [1, 5])
def test_the_council_sees_sums_and_no_few_pupils(money, cast, sign_in, requests):
    for _ in range(requests):
        written(money, money.request(pupils=9))
    money.award(money.request(need="autism", pupils=2), by=cast.organiser)
    officer, page = sign_in(cast.officer), f"/area/{cast.ashworth.code}/funding/"

    shown = text(officer.get(page))

    assert "£10,000" in shown
    needs = shown.partition("What it was for")[2].partition("</section>")[0]
    assert "Speech and language" in needs
    assert "Autism" not in needs
    assert "1 of 2 schools hasn’t asked" in shown
    assert queries(officer, page) <= 12


def test_a_head_searches_what_worked(money, cast, sign_in):
    written(money, money.request(pupils=9), text="They sing each morning.")
    head, page = sign_in(cast.member), f"/groups/{cast.cluster.slug}/funding/what-worked/"

    assert "They sing each morning." in text(head.get(page, {"need": "speech", "q": "sing"}))
    assert "They sing each morning." not in text(head.get(page, {"need": "autism"}))


def test_a_search_finds_no_words_that_one_may_not_read(money, cast, sign_in):
    written(money, money.request(kind="pupil", case_reference="2292", plan="He comes from the refuge by taxi."))
    other = factories.cluster("East cluster", cast.ferndale, area=cast.ashworth)
    page = "/groups/{}/funding/what-worked/?q=refuge"

    assert "1 award" in text(sign_in(cast.member).get(page.format(cast.cluster.slug)))
    assert "1 award" not in text(sign_in(cast.third).get(page.format(other.slug)))


@pytest.fixture
def seen_from_outside(cast, sign_in):
    """What the head of another cluster of the council reads about what worked."""
    school = factories.school("Eastfield Primary School")
    other, head = factories.cluster("East cluster", school, area=cast.ashworth), factories.person("head@east.example")
    factories.post(head, school)
    return lambda **search: words(sign_in(head).get(f"/groups/{other.slug}/funding/what-worked/", search))


def test_another_group_cannot_guess_a_plan_by_searching(money, seen_from_outside):
    written(money, money.request(pupils=6, plan="They come from the refuge by taxi."))

    assert "They speak more." in seen_from_outside(q="speak")
    assert "They speak more." not in seen_from_outside(q="refuge")


def test_another_group_cannot_subtract_its_way_to_one_pupil(money, seen_from_outside):
    def one_pupil():
        written(money, money.request(80_000, kind="pupil", case_reference="2292"), reached="no")

    one_pupil()
    assert "Under 5" in seen_from_outside()

    written(money, money.request(90_000, pupils=9))
    assert "1 award, 9 pupils, about £100 a pupil 1 of 1" in seen_from_outside()

    for _ in range(4):
        one_pupil()
    assert "6 awards, 14 pupils, about £350 a pupil 1 of 6" in seen_from_outside()


def test_money_of_a_school_without_a_roll_is_not_spread_over_the_pupils_of_others(money, cast):
    School.objects.update(pupils=100)
    School.objects.filter(pk=cast.moss_bank.pk).update(pupils=None)
    money.award(money.request(500_000), by=cast.organiser)

    (_, by_size), (_, by_phase) = Totals.of_year(cast.ashworth, year_of()).by_school()

    assert [said for *_, said in by_size + by_phase] == ["£0", "£0"]


@pytest.mark.parametrize("said", ["They talk.", "Oliver Smith talks."])
def test_spending_ten_times_the_award_is_checked_before_others_read_it(money, cast, sign_in, said):
    request, head = money.award(money.request(), by=cast.organiser), sign_in(cast.member)
    spent = 10 * request.awarded_pence

    asked = press(head, head.get(at("review", request)), reached="yes", text=said, spent_pence=spent // 100)

    assert f"You entered {pounds(spent)} as spent, and the award was {pounds(request.awarded_pence)}" in text(asked)
    assert ("a child?" in text(asked)) == ("Oliver" in said)
    assert not Review.objects.exists()
    press(head, asked)
    assert Review.objects.get().spent_pence == spent


def test_a_colleagues_review_is_not_replaced_unseen(money, cast, sign_in):
    request = money.award(money.request(), by=cast.organiser)
    head, sbm = sign_in(cast.member), sign_in(cast.sbm)
    opened = sbm.get(at("review", request))
    press(head, head.get(at("review", request)), reached="yes", text="Seven of nine now speak in sentences.")
    assert Review.objects.exists()
    asked = press(sbm, opened, reached="partly", text="All spent.")
    assert "Someone else changed this" in text(asked)
    assert Review.objects.get().text == "Seven of nine now speak in sentences."


def test_money_given_for_next_year_is_shown_at_once(cast, sign_in):
    client, typed = sign_in(cast.officer), {"groups": [cast.cluster.pk], "name": "Next year’s", "per_school": "5000"}
    typed |= day_in("first_day", date(2027, 9, 1)) | day_in("last_day", date(2028, 8, 31))

    done = confirm(client, press(client, client.get(reverse("funding:give", args=[cast.ashworth.code])), **typed))

    assert "North cluster Next year’s" in words(done)


@pytest.mark.parametrize(("last_day", "is_running"), [("2027-08-31", False), ("2028-03-31", True)])
def test_in_september_the_council_still_sees_what_is_running_or_due(cast, money, sign_in, last_day, is_running):
    money.award(money.request(), by=cast.organiser)
    Budget.objects.update(last_day=last_day)

    with time_machine.travel("2027-09-20T10:00Z"):
        shown = words(sign_in(cast.officer).get(reverse("funding:area", args=[cast.ashworth.code])))

    assert "Pay £1,000.00" in shown
    assert ("given to groups" in shown) == is_running
    assert "left to award" not in shown  # that depends on the funds, which officers may not see
    assert ("taken money out of its fund" in shown) == is_running


def test_a_school_that_joins_does_not_change_last_years_figures(cast, money, sign_in):
    Budget.objects.update(first_day=date(2025, 9, 1), last_day=date(2026, 8, 31))
    factories.membership(cast.cluster, factories.school("Newfield Primary School"), starts_on=date(2026, 9, 1))

    shown = words(sign_in(cast.officer).get(reverse("funding:area", args=[cast.ashworth.code]), {"year": 2025}))

    assert "Moss Bank" in shown
    assert "Newfield" not in shown


def test_giving_money_warns_of_a_school_without_pupil_numbers(cast, sign_in):
    factories.membership(cast.cluster, factories.school("Newfield Primary School", pupils=None))

    shown = submit(sign_in(cast.officer), "funding:give", cast.ashworth.code, groups=[cast.cluster.pk], per_pupil="10")

    assert "how many pupils there are at Newfield" in words(shown)


def test_giving_money_names_the_cluster_that_would_get_nothing(cast, sign_in):
    groups = [cast.cluster.pk, factories.cluster("New cluster").pk]

    shown = submit(sign_in(cast.officer), "funding:give", cast.ashworth.code, groups=groups, per_pupil="10")

    assert "Untick New cluster" in words(shown)


def test_giving_money_names_the_cluster_that_has_it_already(cast, money, sign_in):
    typed = {"groups": [cast.cluster.pk], "name": money.budget.name, "per_pupil": "10"}
    client = sign_in(cast.officer)

    shown = press(client, client.get(reverse("funding:give", args=[cast.ashworth.code])), **typed)

    assert "Untick North cluster" in words(shown)


@pytest.mark.parametrize(("given", "missing"), [("before", "after"), ("after", "before")])
def test_one_figure_alone_is_refused_because_nobody_would_see_it(money, cast, sign_in, given, missing):
    request, head = money.award(money.request(), by=cast.organiser), sign_in(cast.member)

    refused = press(head, head.get(at("review", request)), reached="yes", text="They talk", **{given: "2 of 9"})

    assert not Review.objects.exists()
    assert refused.context["form"].errors == {missing: ["Enter both figures, or leave both empty"]}


def test_whoever_awards_the_reserve_is_asked_to_decide_again(money, cast, sign_in, told):
    money.sits(cast.organiser, cast.brook_lane, awards_reserve=True)
    request = money.award(money.request(is_urgent=True), outcome="no", by=cast.organiser)
    head, officer = sign_in(cast.member), sign_in(cast.officer)
    press(head, head.get(at("disagree", request)), text="We need it.")
    told()

    form = officer.get(at("answer_disagreement", request))
    press(officer, form, text="They do.", is_decided_again="yes")

    subjects = told()
    assert "Whoever awards from the reserve decides again" in text(form)
    assert subjects[cast.member.email] == ["Your disagreement: the request will be decided again"]
    assert subjects[cast.organiser.email] == ["Moss Bank asks for £1,000.00, which can’t wait"]


def test_deciding_again_says_that_what_is_promised_can_be_awarded_too(money, cast, sign_in):
    money.sits(cast.organiser, cast.brook_lane, awards_reserve=True)
    request = money.award(money.request(is_urgent=True), outcome="part", pence=600_00, by=cast.organiser)
    head, officer = sign_in(cast.member), sign_in(cast.officer)
    press(head, head.get(at("disagree", request)), text="We need it.")
    press(officer, officer.get(at("answer_disagreement", request)), text="They do.", is_decided_again="yes")
    organiser = sign_in(cast.organiser)

    assert "replaces the £600.00 already promised" in text(organiser.get(at("request", request)))
    history = words(organiser.get(reverse("clusters:group_history", args=[cast.cluster.slug])))
    assert f"{cast.member} disagreed with a decision for {cast.moss_bank}" in history


def test_only_those_who_can_answer_a_disagreement_are_offered_to(money, cast, sign_in):
    request = money.award(money.request(), outcome="no", by=cast.organiser)
    head = sign_in(cast.member)
    done = press(head, head.get(at("disagree", request)), text="We need it.")

    assert "Your disagreement is saved." in text(done)
    assert "Answer by" in text(sign_in(cast.officer).get(request.get_absolute_url()))
    assert "Someone else must answer by" in text(sign_in(cast.organiser).get(request.get_absolute_url()))
