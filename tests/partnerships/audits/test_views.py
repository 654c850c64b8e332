"""The pages of the audit of need: who answers through them, and what they show to whom."""

from datetime import date

import pytest
import time_machine
from django.contrib.auth import get_user
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone
from django.utils.html import escape

from common import dates
from partnerships import years
from partnerships.audits import actions
from partnerships.models import AuditAnswer, NeedsAudit
from tests import factories
from tests.pages import day_in, press, press_after, queries, send, text, today_in, words


@pytest.fixture
def answer_page(audit, page):
    return lambda school: f"{page('answer_audit', audit)}?school={school.pk}"


def test_the_lead_asks_the_schools_what_they_need(lead, page):
    typed = {"themes": "Reading\r\n\r\n Managing  safely \r\nreading", "year": years.year_of(), **today_in("closes_on")}

    shown = text(send(lead, page("open_audit"), **typed))

    assert "The audit of need is open" in shown
    assert [theme.text for theme in NeedsAudit.objects.get().themes.all()] == ["Reading", "Managing safely"]


def test_a_head_chooses_training_priorities_and_can_change_them(cast, sign_in, audit, answer_page):
    client, (reading, safely) = sign_in(cast.member), audit.themes.all()[:2]

    shown = text(send(client, answer_page(cast.moss_bank), choice_1=safely.pk, choice_2=reading.pk, comment="Soon"))
    assert "You answered for Moss Bank Primary School." in shown
    send(client, answer_page(cast.moss_bank), choice_1=reading.pk, choice_2="", comment="")

    given = AuditAnswer.objects.get()
    assert ([ranking.theme for ranking in given.rankings.all()], given.comment) == ([reading], "")


def test_what_cannot_be_is_said_beside_the_field(cast, sign_in, audit, answer_page):
    client, (reading, safely) = sign_in(cast.member), audit.themes.all()[:2]

    for typed, refusal in [
        ({"choice_1": reading.pk, "choice_2": reading.pk}, "You’ve already chosen “Reading”. Choose another theme"),
        ({"choice_1": reading.pk, "choice_3": safely.pk}, "Choose a theme for the previous choice first"),
        ({}, "Choose the theme that you need most"),
        ({"choice_1": reading.pk, "comment": "x" * 2001}, "must be 2000 characters or fewer. It has 2001"),
    ]:
        assert refusal in text(send(client, answer_page(cast.moss_bank), **typed))
    assert not AuditAnswer.objects.exists()


def test_nobody_answers_for_a_school_that_is_not_theirs(cast, sign_in, answer_page):
    assert sign_in(cast.member).get(answer_page(cast.brook_lane)).status_code == 404
    assert sign_in(cast.lead).get(answer_page(cast.moss_bank)).status_code == 403


def test_the_result_is_shown_once_the_audit_is_closed(cast, sign_in, lead, page, answered, answer):
    answer(cast.college, "Reading", by=cast.principal)
    member, address = sign_in(cast.member), page("audit", answered)

    open_page = text(member.get(address))
    assert "3 of 3 members answered" in open_page
    assert "What is needed most" not in open_page
    send(lead, page("close_audit", answered))

    assert "What is needed most" in text(member.get(address))
    # What another school answered is for those who lead the group.
    assert ["Brook Lane" in text(client.get(address)) for client in (member, lead)] == [False, True]


def test_a_school_that_answered_and_left_counts_but_not_one_that_came_later(cast, sign_in, page, answered, run_out):
    member, address = sign_in(cast.member), page("audit", answered)

    cast.partnership.memberships.filter(school=cast.brook_lane).update(ends_on=timezone.localdate())
    assert "2 of 2 schools answered" in text(member.get(address))
    run_out(answered)
    factories.membership(cast.partnership, factories.school(), starts_on=timezone.localdate())

    assert "2 of 2 schools answered" in text(member.get(address))


def test_a_school_that_left_without_answering_does_not_count(cast, sign_in, page, audit, answer):
    answer(cast.moss_bank, "Reading", by=cast.member)

    cast.partnership.memberships.filter(school=cast.brook_lane).update(ends_on=timezone.localdate())

    assert "1 of 1 school answered" in text(sign_in(cast.member).get(page("audit", audit)))


def test_one_press_leads_from_a_theme_to_a_course(cast, lead, page, answered):
    actions.close(answered, by=cast.lead)
    link = f"{reverse('training:commission', args=[cast.partnership.slug])}?title=Managing%20safely"

    assert f'href="{link}"' in text(lead.get(page("audit", answered)))


def test_the_lead_makes_a_theme_a_priority_of_the_audits_year(cast, lead, page, answered, sign_in, answer):
    answer(factories.membership(cast.partnership, factories.school()).school, "Reading", by=cast.lead)
    actions.close(answered, by=cast.lead)
    link = f"{page('new_priority')}?year=2027&title=Managing%20safely"

    assert f'href="{escape(link)}"' in lead.get(page("audit", answered)).text
    press(lead, lead.get(link), reason="Two schools chose it")

    assert list(cast.partnership.priorities.values_list("title", "year")) == [("Managing safely", 2027)]
    for_member = text(sign_in(cast.member).get(page("audit", answered)))
    assert "What is needed most" in for_member
    assert "Make it a priority" not in for_member


def test_groups_of_every_kind_ask_their_schools(cast, sign_in, open_audit, page):
    audit = open_audit(group=cast.cluster)

    send(sign_in(cast.member), page("answer_audit", audit), choice_1=audit.themes.first().pk)

    assert AuditAnswer.objects.get().school == cast.moss_bank


@pytest.mark.parametrize("rows", [1, 5])
def test_the_pages_take_few_queries(cast, sign_in, lead, page, open_audit, run_out, rows):
    for number in range(rows):
        school, head = factories.school(), factories.person()
        factories.post(head, school)
        factories.membership(cast.partnership, school)
        audit = open_audit(year=2027 + number, themes=[f"Theme {each}" for each in range(rows + 1)])
        actions.answer(audit, school, themes=audit.themes.all()[:5], by=head)
    member = sign_in(cast.member)

    assert queries(member, page("answer_audit", audit)) == 6
    assert [queries(lead, page(name)) for name in ("audits", "open_audit")] == [4, 6]
    assert queries(lead, page("close_audit", audit)) == 4
    assert queries(lead, page("audit", run_out(audit))) == 8


def test_an_audit_that_nobody_has_answered_is_withdrawn(cast, lead, page, audit, history):
    assert "has been withdrawn" in text(send(lead, page("close_audit", audit)))
    assert not NeedsAudit.objects.exists()
    actions.withdraw(audit, by=cast.lead)
    assert sum(line.startswith("withdrew the audit") for line in history()) == 1


def test_an_audit_is_not_withdrawn_once_a_school_has_answered(cast, lead, page, audit):
    opened = lead.get(page("close_audit", audit))
    actions.answer(audit, cast.moss_bank, themes=audit.themes.all()[:1], by=cast.member)

    assert "A school has answered since" in text(press(lead, opened))
    with pytest.raises(ValidationError, match="A school has just answered"):
        actions.withdraw(audit, by=cast.lead)
    assert NeedsAudit.objects.get().is_open


def test_the_last_day_can_be_changed_until_there_is_a_result(cast, lead, page, answered, answer, emails_to):
    change, typed = page("change_audit", answered), {"year": 2027, **today_in("closes_on")}
    assert "must be today or later" in text(send(lead, change, **typed | {"closes_on_year": 2025}))

    shown = text(send(lead, change, **typed))

    today = dates.day(timezone.localdate())
    assert f"The last day is {today}" in shown
    assert f"The last day to answer is now {today}" in emails_to(cast.member)[-1].text
    answer(cast.ferndale, "Reading", by=cast.third)
    actions.close(answered, by=cast.lead)
    assert actions.CLOSED in text(lead.get(change))


@pytest.mark.parametrize("day", ["2027-06-14", "2027-09-13"])
def test_an_audit_in_summer_or_early_autumn_is_for_the_year_from_that_september(lead, page, day):
    user = get_user(lead)

    with time_machine.travel(f"{day}T09:00Z"):
        lead.force_login(user)
        assert lead.get(page("open_audit")).context["form"]["year"].value() == 2027


def test_a_governor_neither_reads_nor_changes_what_the_head_teacher_answered(cast, open_audit, sign_in):
    audit, governor = open_audit(group=cast.governors), sign_in(cast.governor)
    form = reverse("partnerships:answer_audit", args=[audit.pk])

    assert (sign_in(cast.member).get(form).status_code, governor.get(form).status_code) == (200, 404)
    assert form not in text(governor.get(audit.get_absolute_url()))


@pytest.mark.parametrize("pasted", ["1. Art\n• 11 plus\nart", "1\tArt\n2\t11 plus", "Art\n11 plus"])
def test_pasted_themes_lose_their_numbers_and_bullets(lead, page, pasted):
    send(lead, page("open_audit"), themes=pasted, year=years.year_of(), **today_in("closes_on"))

    assert [theme.text for theme in NeedsAudit.objects.get().themes.all()] == ["Art", "11 plus"]


def test_a_page_left_open_doesnt_take_back_more_time(cast, sign_in, audit):
    url, later = reverse("partnerships:change_audit", args=[audit.pk]), day_in("closes_on", date(2026, 12, 14))

    asked = press_after(sign_in(cast.lead), sign_in(cast.lead), url, later)

    audit.refresh_from_db()
    assert audit.closes_on == date(2026, 12, 14)
    assert "its last day is Monday 14 December 2026" in words(asked)


def test_a_last_day_that_is_weeks_away_waits_for_the_summary(cast, audit, news_to):
    actions.change(audit, closes_on=date(2026, 12, 14), year=2027, by=cast.lead)

    assert news_to(cast.member)[-1].endswith("The last day to answer is now Monday 14 December 2026")


def test_emptying_a_choice_that_a_colleague_has_changed_asks_what_to_keep(cast, sign_in, audit, answer_page):
    client, url, (first, second, third) = sign_in(cast.member), answer_page(cast.moss_bank), audit.themes.all()[:3]
    send(client, url, choice_1=first.pk, choice_2=second.pk)

    asked = press_after(client, client, url, {"choice_2": third.pk}, choice_2="")

    assert "Someone else changed this while you had it open" in words(asked)


def test_an_audit_that_ran_out_unanswered_makes_room_for_another(cast, audit, run_out, lead, page, news_to):
    actions.close(run_out(audit), by=None)
    assert news_to(cast.lead)[-1].endswith("No school answered")
    assert "Withdraw it, to ask again" in words(lead.get(audit.get_absolute_url()))

    send(lead, page("close_audit", audit))

    assert not NeedsAudit.objects.exists()


def test_an_audit_is_not_closed_for_good_by_a_page_that_said_it_would_not_be(cast, sign_in, answered, answer):
    factories.membership(cast.partnership, cast.ferndale)
    client = sign_in(cast.lead)
    opened = client.get(reverse("partnerships:close_audit", args=[answered.pk]))
    answer(cast.ferndale, "Reading", by=cast.third)

    stopped = press(client, opened)

    assert ("You can’t undo this" in words(stopped), NeedsAudit.objects.get().is_open) == (True, True)


def test_the_themes_of_another_groups_audit_are_not_offered(cast, audit, sign_in, page):
    foreign = cast.foreign_cluster.audits.create(year=2026, closes_on="2026-12-14", opened_by=cast.outsider)
    foreign.themes.create(text="Bullying", position=1)

    shown = text(sign_in(cast.member).get(page("answer_audit", audit)))

    assert "First choice" in shown
    assert "Bullying" not in shown
