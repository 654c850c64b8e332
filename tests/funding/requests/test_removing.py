"""A child's name that someone wrote in spite of all goes everywhere at once."""

import time

import pytest
from django.db import connection, transaction

from clusters.models import HistoryLine
from funding.models import FundingRequest, Remark, Review
from funding.panel.actions import move_up
from funding.requests import removing
from outbox.models import Email, News
from tests.funding.conftest import written
from tests.pages import press, text
from tests.together import at_once, overlapping


def test_the_chair_removes_a_name_from_requests_questions_and_emails(money, cast, sign_in):
    request = money.request(title="Help for Tadeusz", plan="Tadeusz gets a coach.", answers=[["Who?", "Tadeusz"]])
    Remark.objects.create(request=request, text="How old is Tadeusz?", person=cast.organiser)
    money.award(request, by=cast.organiser, reason="Tadeusz needs it.")
    chair = sign_in(cast.of_cluster.chair)

    page = press(chair, chair.get(f"/groups/{cast.cluster.slug}/funding/remove-name/"), text="tadeusz")

    assert "We’ve removed it from 5 places." in text(page)
    request.refresh_from_db()
    assert (request.title, request.answers) == ("Help for one child", [["Who?", "one child"]])
    emails = Email.objects.values_list("subject", "body")
    everything = [*emails, *HistoryLine.objects.values_list("text"), *News.objects.values_list("title", "line")]
    assert "Tadeusz" not in str(everything)


@pytest.mark.parametrize("plan", ["-Tadeusz gets a coach", "He hits out.Tadeusz gets a coach", "Tadeusz-led play"])
def test_a_name_that_is_said_to_be_removed_is_gone(money, cast, plan):
    request = money.request(plan=plan)
    assert removing.remove("Tadeusz", group=cast.cluster, by=cast.organiser) == 1
    request.refresh_from_db()
    assert "Tadeusz" not in request.plan


@pytest.mark.parametrize(("written_as", "typed"), [("O'Neil", "O’Neil"), ("O’Neil", "O'Neil")])
def test_a_name_goes_whichever_apostrophe_it_has(money, cast, written_as, typed):
    request = money.request(plan=f"{written_as} gets a coach.")
    money.award(request, by=cast.organiser, reason=f"{written_as} needs it.")
    assert Email.objects.filter(body__contains="Neil").exists()

    removing.remove(typed, group=cast.cluster, by=cast.organiser)

    request.refresh_from_db()
    assert request.plan == "one child gets a coach."
    assert not Email.objects.filter(body__contains="Neil").exists()


def test_removing_will_leaves_the_verb_in_other_requests(money, cast):
    money.request(plan="Will gets a coach.")
    other = money.request(school=cast.ferndale, plan="We will train two assistants.")
    assert removing.remove("Will", group=cast.cluster, by=cast.organiser) == 1
    other.refresh_from_db()
    assert other.plan == "We will train two assistants."


@pytest.mark.parametrize(
    ("name", "plan", "after"),
    [
        ("Mo", "Mo’s coach sees MO most Mondays for 6 mo.", "one child’s coach sees one child most Mondays for 6 mo."),
        ("An", "Ann and An get an hour.", "Ann and one child get an hour."),
    ],
)
def test_a_name_of_two_letters_goes_but_no_other_word(money, cast, sign_in, name, plan, after):
    request, chair = money.request(plan=plan), sign_in(cast.of_cluster.chair)

    press(chair, chair.get(f"/groups/{cast.cluster.slug}/funding/remove-name/"), text=name)

    request.refresh_from_db()
    assert request.plan == after


def test_a_name_goes_from_the_start_of_a_line_in_an_answer(money, cast):
    request = money.request(answers=[["Who?", "Two children:\r\nTadeusz and one more"]])

    removing.remove("Tadeusz", group=cast.cluster, by=cast.organiser)

    request.refresh_from_db()
    assert request.answers == [["Who?", "Two children:\r\none child and one more"]]
    assert removing.remove("None", group=cast.cluster, by=cast.organiser) == 0  # JSON writes "\none"


@pytest.mark.parametrize(
    ("name", "plan", "after"),
    [
        ("Ann", "Pupil-Ann, ann.lee@moss.example, aNn", "Pupil-one child, ann.lee@moss.example, one child"),
        ("grace", "grace needs a coach", "one child needs a coach"),
        ("mia o’neil", "Mia O’Neil and MIA O’NEIL", "one child and one child"),
    ],
)
def test_a_name_goes_in_any_capitals_but_not_from_an_address(money, cast, name, plan, after):
    request = money.request(plan=plan)

    removing.remove(name, group=cast.cluster, by=cast.organiser)

    request.refresh_from_db()
    assert request.plan == after


def test_a_name_goes_from_a_draft_without_saying_that_it_was_there(money, cast, sign_in):
    draft, chair = money.draft(plan="Tadeusz gets a coach."), sign_in(cast.of_cluster.chair)
    draft.lines.update(what="Coach for Tadeusz")

    page = press(chair, chair.get(f"/groups/{cast.cluster.slug}/funding/remove-name/"), text="Tadeusz")

    assert "We couldn’t find that name" in text(page)
    draft.refresh_from_db()
    assert "Tadeusz" not in draft.plan + draft.lines.get().what


@pytest.mark.django_db(transaction=True)
def test_saving_at_the_same_moment_does_not_put_a_name_back(money, cast, sign_in):
    reviewed, sent = written(money, money.request(), text="Now tadeusz talks."), money.request(plan="Help zbyszek.")
    head = sign_in(cast.member)

    def save_while_removing(name, url, **typed):
        opened = head.get(url)
        return overlapping(
            lambda: removing.remove(name, group=cast.cluster, by=cast.organiser),
            lambda: press(head, opened, "save", **typed),
        )[1]

    refused = save_while_removing("tadeusz", f"/funding/requests/{reviewed.pk}/review/", reached="partly")
    save_while_removing("zbyszek", f"/funding/requests/{sent.pk}/write/", terms="2")

    sent.refresh_from_db()
    assert (Review.objects.get().text, sent.plan) == ("Now one child talks.", "Help one child.")
    press(head, refused)
    assert Review.objects.values_list("text", "reached").get() == ("Now one child talks.", "partly")


@pytest.mark.django_db(transaction=True)
def test_removing_a_name_and_changing_the_order_do_not_wait_for_each_other(money, cast):
    first, second = money.request(), money.request()
    first.save()  # an UPDATE of both now reaches it last
    with connection.cursor() as cursor:
        cursor.execute("ANALYZE funding_fundingrequest")

    @transaction.atomic
    def remove_slowly():
        FundingRequest.objects.locked(first)
        time.sleep(0.5)
        return removing.remove("Tadeusz", group=cast.cluster, by=cast.organiser)

    assert at_once(remove_slowly, lambda: move_up(second)) == [0, None]
