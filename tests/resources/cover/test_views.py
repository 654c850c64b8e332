"""The pages about cover."""

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from meetings.terms.models import ClosedDay
from outbox.models import Email
from resources.cover import actions
from resources.models import CoverRequest, SupplyPerson
from tests import factories
from tests.pages import confirm, hidden, press, queries, send, submit, text, words
from tests.resources.helpers import at, boxes, certify, page

TYPED = boxes("date", "14 1 2027") | {
    "work": "caretaker",
    "start": "8am",
    "end": "11:30am",
    "location": "Main entrance",
    "note": "Open up",
    "rate_pence": "15.01",
    "vat_percent": "20",
    "qualification": "IOSH Managing Safely",
}


@pytest.fixture
def ask(cast):
    """The address of the form that asks for a caretaker."""
    return page("ask_cover", cast.cluster)


def test_cover_for_tomorrow_takes_one_page(cast, sign_in, third, emails_to):
    client, ask = sign_in(cast.member), page("ask_cover", cast.cluster)
    shown = client.get(ask)
    assert "2 people get an email" in text(shown)

    sent = press(client, shown, work="caretaker")

    cover = CoverRequest.objects.get()
    assert "You’ll get an email when one accepts." in text(sent)
    assert cover.when == "Tuesday 24 November 2026, 8am to 3:30pm"
    assert emails_to(third)[-1].subject.startswith("Can your school cover at Moss Bank")


def test_an_evening_needs_one_pm_and_a_night_ends_in_the_morning(cast, sign_in, third, ask):
    client, typed = sign_in(cast.member), boxes("date", "14 1 2027") | {"work": "caretaker"}

    assert "Add am or pm" in text(press(client, client.get(ask), **typed, start="6:30", end="8:30"))
    press(client, client.get(ask), **typed, start="7", end="9pm")
    press(client, client.get(ask), **typed, start="10pm", end="8", **boxes("last_day", "15 1 2027"))

    asked = CoverRequest.objects.order_by("pk").values_list("starts_at", "ends_at")
    assert list(asked) == [(at(14, 19), at(14, 21)), (at(14, 22), at(15, 8))]


@pytest.mark.parametrize(
    ("start", "end", "which"),
    [("4pm", "7", "end"), ("10pm", "6", "end"), ("6:30", "3", "start"), ("7", "9pm", "start")],
)
def test_over_several_days_a_time_that_could_be_either_needs_am_or_pm(cast, sign_in, third, ask, start, end, which):
    client, typed = sign_in(cast.member), boxes("date", "12 1 2027") | boxes("last_day", "14 1 2027")

    refused = press(client, client.get(ask), **typed, work="caretaker", start=start, end=end)

    assert f"Add am or pm to the {which} time" in text(refused)
    assert not CoverRequest.objects.exists()
    press(client, refused, start="8", end="11")
    assert CoverRequest.objects.values_list("starts_at", "ends_at").get() == (at(12, 8), at(14, 11))


def test_what_was_entered_is_kept_for_another_of_ones_schools(cast, sign_in, third, ask):
    willow = factories.school("Willow Primary School")
    south = factories.cluster("South cluster", willow, factories.school("Dale Primary School"))
    factories.post(cast.sbm, willow, "sbm")
    client, other = sign_in(cast.sbm), page("ask_cover", south)
    opened = client.get(ask)
    assert f'name="step" value="school" formaction="{other}"' in text(opened)
    typed = boxes("date", "19 1 2027") | {"start": "9", "end": "12", "location": "Office", "note": "Year 2"}
    typed |= {"qualification": "First aid", "school": cast.moss_bank.pk, **boxes("last_day", "20 1 2027")}

    moved = client.post(other, hidden(opened) | typed | {"step": "school"}, follow=True)

    assert moved.wsgi_request.method == "GET"  # so that Back finds it
    assert hidden(moved)["visit_key"] != hidden(opened)["visit_key"]
    assert "Nobody in South cluster is recorded as holding First aid" in words(moved)
    assert "Ask for cover at Willow" in words(moved)
    assert str(moved.context["day"]) == "2027-01-19"
    assert "to put right" not in words(moved)
    assert "has changed" not in words(moved)
    assert not CoverRequest.objects.exists()
    confirm(client, press(client, moved, work="caretaker"))
    asked = CoverRequest.objects.values_list("school", "starts_at", "ends_at", "note").get()
    assert asked == (willow.pk, at(19, 9), at(20, 12), "Year 2")


@pytest.mark.parametrize(("start", "end", "hours"), [("6", "8am", (6, 8)), ("3", "7", (15, 19)), ("5", "6", (17, 18))])
def test_one_time_shows_what_the_other_means(cast, sign_in, third, ask, start, end, hours):
    client = sign_in(cast.member)

    press(client, client.get(ask), **boxes("date", "14 1 2027"), work="caretaker", start=start, end=end)

    assert CoverRequest.objects.values_list("starts_at", "ends_at").get() == tuple(at(14, hour) for hour in hours)


def test_the_address_fills_in_when_someone_is_needed(cast, sign_in, third, ask):
    client = sign_in(cast.member)

    press(client, client.get(f"{ask}?date=2027-01-14&start=9am&end=midday"), work="teacher")
    press(client, client.get(f"{ask}?date=soon&start=9am"), work="teacher")

    tomorrow, wanted = CoverRequest.objects.order_by("starts_at")
    assert wanted.when == "Thursday 14 January 2027, 9am to midday"
    assert tomorrow.when == "Tuesday 24 November 2026, 8am to 3:30pm"


def test_a_specialist_on_the_list_is_suggested_before_all_schools_are_asked(cast, sign_in, ask, third):
    for name, work, day in [("On Tuesday", "specialist", 1), ("On Friday", "specialist", 4), ("Teaches", "teacher", 1)]:
        factories.post(person := factories.person(name=name), cast.brook_lane, "teacher")
        entry = {"group": cast.cluster, "school": cast.brook_lane, "person": person, "work": work, "days": [day]}
        said = {"skills": "Speech therapy", "checked_on": "2026-09-01", "agreed_at": "2026-09-02T09:00Z"}
        SupplyPerson.objects.create(**entry, **said, asked_by=cast.lender)
    client = sign_in(cast.member)
    shown = client.get(ask)
    assert "Supply and specialist staff for Tuesday 24 November" in text(shown)

    checked = press(client, shown, work="specialist")
    asked = press(client, checked, step="save")

    for response in (checked, asked):
        assert "On Tuesday" in text(response)
        assert "On Friday" not in text(response)
        assert "Teaches" not in text(response)
    assert "On Tuesday" not in text(sign_in(third).get(CoverRequest.objects.get().get_absolute_url()))


def test_whoever_leads_two_schools_reads_who_is_asked_once_they_have_chosen_one(cast, sign_in, ask):
    other = factories.school("Quiet Lane Primary School")
    factories.membership(cast.cluster, other)
    factories.post(cast.member, other)
    client = sign_in(cast.member)
    shown = client.get(ask)
    assert "get an email" not in text(shown)

    checked = press(client, shown, work="caretaker", school=str(other.pk))

    assert "Brook Lane Primary School and Moss Bank Primary School are asked at once" in text(checked)
    assert not CoverRequest.objects.exists()


def test_the_schools_that_can_help_are_named_first(cast, sign_in, third, site_manager):
    ClosedDay.objects.create(school=cast.moss_bank, day="2027-01-14", reason="INSET")
    quiet = factories.school("Quiet Lane Primary School")
    factories.membership(cast.cluster, quiet)
    certify(name="Caretaker of Quiet Lane", school=quiet)
    client = sign_in(cast.sbm)

    checked = client.post(page("ask_cover", cast.cluster), TYPED)
    assert "Brook Lane Primary School and Quiet Lane Primary School are asked" in text(checked)
    assert "Quiet Lane Primary School hasn’t signed up yet. Please contact them" in text(checked)
    assert "Head teacher, Brook Lane" in text(checked)
    assert "about £52.54 plus £10.51 VAT" in text(checked)
    assert "Moss Bank Primary School is closed on Thursday 14 January: INSET." in text(checked)
    assert not CoverRequest.objects.exists()
    confirm(client, checked)

    cover = CoverRequest.objects.get()
    assert (cover.school, cover.work, cover.starts_at, cover.vat_percent) == (
        cast.moss_bank,
        "caretaker",
        at(14, 8),
        20,
    )


def test_a_day_on_which_nobody_works_is_pointed_out(ask, sign_in, cast, site_manager):
    typed = TYPED | boxes("date", "27 12 2026")

    assert "Sunday 27 December 2026 is at a weekend." in text(sign_in(cast.sbm).post(ask, typed))


@pytest.mark.parametrize(
    ("work", "chosen", "vat"), [("caretaker", "", 20), ("caretaker", "0", 0), ("teacher", "", None)]
)
def test_the_usual_vat_follows_the_work(cast, sign_in, ask, work, chosen, vat):
    send(sign_in(cast.sbm), ask, **TYPED | {"work": work, "vat_percent": chosen, "qualification": ""})

    assert CoverRequest.objects.get().vat_percent == vat


@pytest.mark.parametrize(
    ("wrong", "sentence"),
    [
        ({"end": "8am"}, "The end must be after the start"),
        (boxes("date", "14 1 2025"), "The start must be in the future"),
        ({"location": ""}, "Enter where to report"),
        (boxes("date", "1 7 2027"), "Nobody at the other schools of North cluster holds"),
        ({"qualification": "Juggling"}, "Choose a qualification from the list"),
    ],
)
def test_what_cannot_be_is_said_on_the_form(cast, sign_in, site_manager, ask, wrong, sentence):
    assert sentence in text(sign_in(cast.sbm).post(ask, TYPED | wrong))


def test_cover_over_several_days_has_no_estimate(cast, sign_in, site_manager, ask):
    checked = text(sign_in(cast.sbm).post(ask, TYPED | boxes("last_day", "15 1 2027")))

    assert "Thursday 14 January 2027, 8am to Friday 15 January 2027, 11:30am" in checked
    assert ": about £" not in checked


def test_whoever_leads_two_schools_says_from_which_someone_comes(cast, need, sign_in, third):
    factories.post(cast.organiser, cast.ferndale)
    cover = actions.ask(need(qualification=""), by=cast.sbm)
    client, typed = sign_in(cast.organiser), {"name": "Relief caretaker", "checks": "on"}

    assert "Answer the question “From which school?”" in text(send(client, page("offer_cover", cover), **typed))
    send(client, page("offer_cover", cover), **typed, school=cast.ferndale.pk)

    cover.refresh_from_db()
    assert (cover.lender, cover.who) == (cast.ferndale, "Relief caretaker")


def test_a_school_sends_someone_certified_whom_it_has_checked(cast, request_, sign_in, site_manager):
    certify(name="Relief caretaker", school=cast.brook_lane)
    certify(name="Lapsed caretaker", school=cast.brook_lane, renew_by="2027-01-01")
    client, offer = sign_in(cast.lender), page("offer_cover", request_)

    choices = client.get(offer).context["form"].fields["who"].choices
    assert [str(label) for _, label in choices] == ["Site manager, Brook Lane", "Relief caretaker"]
    assert "Confirm that your school has made the checks" in text(send(client, offer, who=choices[0][0]))
    assert "Site manager, Brook Lane is covering at" in text(send(client, offer, who=choices[0][0], checks="on"))


def test_who_comes_is_shown_to_the_two_schools_alone(cast, accepted, third, sign_in, site_manager):
    address = accepted.get_absolute_url()

    shown = [
        site_manager.name in text(sign_in(who).get(address)) for who in (cast.sbm, cast.lender, third, cast.officer)
    ]

    assert shown == [True, True, False, False]


def test_a_school_that_cannot_accept_reads_why(cast, request_, third, sign_in, site_manager):
    client, offer = sign_in(third), page("offer_cover", request_)

    assert "nobody there could come" in text(client.get(offer))
    assert "Accept it" not in text(client.get(request_.get_absolute_url()))
    actions.accept(request_, school=cast.brook_lane, person=site_manager, by=cast.lender)
    assert "Another school has already accepted." in text(client.post(offer, {"who": "1:Caretaker", "checks": "on"}))


def test_a_school_sends_someone_else_who_is_qualified(cast, accepted, site_manager, sign_in, third, told, emails_to):
    theirs, url = sign_in(cast.lender), page("send_someone_else", accepted)
    assert url in text(theirs.get(accepted.get_absolute_url()))
    assert "Nobody else at Brook Lane Primary School holds" in text(theirs.get(url))
    certify(name="Sam Caretaker", school=cast.brook_lane)
    opened = theirs.get(url)
    told()

    for _ in range(2):
        done = press(theirs, opened, who=f"{cast.brook_lane.pk}:Sam Caretaker", checks="on")

    emailed = told()
    assert "Sam Caretaker is covering at Moss Bank" in text(done)
    assert f"They come instead of {site_manager}." in emails_to(cast.sbm)[-1].text
    assert (len(emailed[cast.sbm.email]), cast.third.email in emailed) == (1, False)
    assert emailed[site_manager.email][0].startswith("You’re no longer covering")
    with pytest.raises(ValidationError, match="Choose someone at Brook Lane Primary School who holds"):
        actions.send_someone_else(accepted, name="Anyone", by=cast.lender)
    actions.cancel(accepted, reason="The boiler is mended", by=cast.sbm)
    assert emails_to(site_manager)[-1].state == Email.State.QUEUED


def test_a_name_is_corrected_until_the_cover_begins(cast, need, sign_in, now):
    cover = actions.ask(need(qualification=""), by=cast.sbm)
    cover = actions.accept(cover, school=cast.brook_lane, name="Sam Smith", by=cast.lender)

    send(sign_in(cast.lender), page("send_someone_else", cover), name="Sam Smyth", checks="on")

    assert CoverRequest.objects.get().who == "Sam Smyth"
    now.move_to(cover.starts_at)
    with pytest.raises(ValidationError, match="This cover has begun"):
        actions.send_someone_else(cover, name="Sam Smith", by=cast.lender)


def test_withdrawing_says_who_is_emailed_and_like_cancelling_needs_a_reason(cast, accepted, sign_in, third, told):
    theirs, ours = sign_in(cast.lender), sign_in(cast.sbm)

    assert "Enter the reason" in text(send(theirs, page("withdraw_cover", accepted), reason=""))
    certify(name="Caretaker", school=cast.ferndale)
    shown = text(theirs.get(page("withdraw_cover", accepted)))
    assert "Business manager, Moss Bank" in shown
    told()
    send(theirs, page("withdraw_cover", accepted), reason="Ill")
    emailed = told()
    assert cast.third.email in emailed
    assert f"{len(emailed)} other people get an email" in shown
    assert "The boiler is mended" in text(send(ours, page("cancel_cover", accepted), reason="The boiler is mended"))


@pytest.mark.parametrize("count", [1, 5])
def test_the_pages_take_few_queries(cast, need, site_manager, sign_in, count):
    for number in range(count):
        school = factories.school()
        factories.membership(cast.cluster, school)
        factories.post(factories.person(), school)
        certify(name=f"Caretaker {number}", school=cast.brook_lane)
        certify(name="Caretaker", school=school)
        request = actions.ask(need(day=11 + number), by=cast.sbm)
        accepted = actions.ask(need(day=21 + number), by=cast.sbm)
        actions.accept(accepted, school=cast.brook_lane, person=site_manager, by=cast.lender)
        actions.cancel(actions.ask(need(day=26), by=cast.sbm), reason="Dry again", by=cast.sbm)
    ours = [page("cover", cast.cluster), page("ask_cover", cast.cluster)]
    ours += [page("cancel_cover", accepted), page("confirm_cover", accepted)]
    theirs = [page("cover_request", request), page("offer_cover", request), page("withdraw_cover", accepted)]

    assert [queries(sign_in(cast.sbm), url) for url in ours] == [6, 10, 4, 4]
    assert [queries(sign_in(cast.organiser), url) for url in theirs] == [6, 9, 9]


def test_the_only_school_among_partners_reads_that_there_is_nobody_to_ask(cast, sign_in):
    party = factories.partnership("Post-16 link", cast.moss_bank, cast.college)

    assert "nobody to ask" in text(sign_in(cast.member).get(reverse("resources:ask_cover", args=[party.slug])))


def test_a_partner_is_not_asked_and_cannot_accept(cast, sign_in, need):
    client, cover = sign_in(cast.principal), actions.ask(need(qualification=""), by=cast.sbm)

    assert "Can you cover at" not in text(client.get("/"))
    assert "nobody there could come" in text(client.get(reverse("resources:offer_cover", args=[cover.pk])))
    with pytest.raises(ValidationError, match="Only schools"):
        actions.accept(cover, school=cast.college, name="Jo Bloggs", by=cast.principal)


def test_a_head_of_two_schools_is_asked_whether_the_second_can_cover_at_the_first(cast, need, sign_in):
    factories.post(cast.member, cast.ferndale)

    url = reverse("resources:offer_cover", args=[actions.ask(need(qualification=""), by=cast.sbm).pk])

    assert [url in text(sign_in(each).get(reverse("to_do"))) for each in (cast.member, cast.sbm)] == [True, False]


def test_whoever_asks_reads_first_that_no_other_school_has_signed_up(cast, sign_in):
    group = factories.cluster("New cluster", cast.moss_bank, factories.school("Quiet Primary School"))

    shown = submit(sign_in(cast.member), "resources:ask_cover", group.slug, work="teacher")

    assert "Quiet Primary School hasn’t signed up yet" in text(shown)


def test_whoever_said_the_hours_is_offered_to_change_them(cast, accepted, sign_in, now):
    now.move_to(accepted.ends_at)

    shown = text(send(sign_in(cast.sbm), page("confirm_cover", accepted), quantity="3"))

    assert "Say how many hours it was" not in shown
    assert "Change the hours" in shown


def test_withdrawing_twice_does_it_once_and_going_back_leads_to_the_request(cast, accepted, sign_in):
    client = sign_in(cast.lender)
    opened = client.get(page("withdraw_cover", accepted))

    answers = [press(client, opened, reason="Ill") for _ in range(2)]
    back = client.get(page("withdraw_cover", accepted))

    assert all("We’re telling Moss Bank" in text(answer) for answer in answers)
    assert back.status_code == 403
    assert f'<a href="{accepted.get_absolute_url()}">See how things are now' in text(back)
    assert str(accepted) not in words(back)


def test_cover_that_was_accepted_meanwhile_is_not_cancelled_unread(cast, need, site_manager, sign_in):
    cover, client = actions.ask(need(rate=None, vat=None), by=cast.sbm), sign_in(cast.sbm)
    opened = client.get(page("cancel_cover", cover))
    actions.accept(cover, school=cast.brook_lane, person=site_manager, by=cast.lender)

    stopped = press(client, opened, reason="Nobody answered")

    assert f"{cast.brook_lane} has agreed to send someone" in words(stopped)
    assert CoverRequest.objects.get().can_be_cancelled
    press(client, stopped)
    assert "has agreed to send someone" not in words(client.get(page("cancel_cover", cover)))


def test_who_leads_two_schools_cannot_ask_for_a_third(cast, sign_in, ask):
    factories.post(cast.sbm, cast.ferndale, "sbm")
    client = sign_in(cast.sbm)

    checked = press(client, client.get(ask), work="caretaker", school=cast.brook_lane.pk)
    press(client, checked, "save")

    assert not CoverRequest.objects.exists()


def test_someone_who_has_not_agreed_to_be_on_the_list_is_not_suggested(cast, sign_in, ask, site_manager):
    entry = {"group": cast.cluster, "school": cast.brook_lane, "person": site_manager, "work": "caretaker", "days": [1]}
    SupplyPerson.objects.create(**entry, skills="Boilers", checked_on="2026-09-01", asked_by=cast.lender)
    client = sign_in(cast.member)

    shown = client.get(ask)
    asked = press(client, shown, work="caretaker")

    assert CoverRequest.objects.exists()
    for response in (shown, asked):
        assert site_manager.name not in text(response)
