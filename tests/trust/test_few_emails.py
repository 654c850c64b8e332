"""One press or one run of a task doesn't flood anyone."""

from datetime import date, timedelta

import pytest

from clusters import actions as groups
from clusters.models import Post, School, SchoolInvitation, Succession
from clusters.successions import actions as successions
from meetings import tasks
from meetings.answers import actions as answers
from meetings.series import actions as series
from tests import factories
from tests.meetings.changing import move
from tests.meetings.conftest import draft
from tests.present import in_days

__all__ = ["draft"]


@pytest.mark.parametrize("moved", [0, 3])
def test_a_newcomer_gets_a_series_in_one_email_and_a_changed_date_in_another(cast, draft, emails_to, moved):
    dates = [draft() for _ in range(4)]
    for weeks, meeting in enumerate(dates):
        meeting.starts_at += timedelta(weeks=weeks)
        meeting.ends_at += timedelta(weeks=weeks)
    series.book(dates, pattern="Weekly", by=cast.organiser)
    move(dates[moved], by=cast.organiser)
    before = emails_to(cast.member)
    groups.put_in(cast.cluster, [school := factories.school()], starts_on=in_days(0), by=cast.officer)
    head = factories.post(factories.person(), school).user
    answers.answer(dates[1], school, choice="cant_come", by=head)

    tasks.invite_newcomers()
    tasks.invite_newcomers()

    files = [email.attachments[0][2] for email in emails_to(head)]
    assert sorted(file.count("BEGIN:VEVENT") for file in files) == [1, 3]
    assert all(str(meeting.uid) in "".join(files) for meeting in dates)
    assert "can’t come. [Change your answer](" in "".join(email.body for email in emails_to(head))
    assert emails_to(cast.member) == before


def test_officers_read_in_their_summary_of_invited_schools_without_a_head_teacher(cast, emails_to, news_to):
    groups.put_in(cast.cluster, [factories.school() for _ in range(4)], starts_on=in_days(0), by=cast.organiser)
    groups.withdraw(SchoolInvitation.objects.first(), by=cast.organiser)
    groups.put_in(cast.cluster, [SchoolInvitation.objects.last().school], starts_on=in_days(0), by=cast.officer)

    assert emails_to(cast.officer) == []
    assert ["accept or decline" in line for line in news_to(cast.officer)] == [True, True]


def test_becoming_an_academy_is_not_announced_as_the_end_of_each_governors_term(cast):
    opens_on = date(2027, 1, 1)
    School.objects.filter(pk=cast.moss_bank.pk).update(closes_on=opens_on)
    academy = factories.school("Moss Bank Academy", opened_on=opens_on)
    Succession.objects.create(predecessor=cast.moss_bank, successor=academy, successor_urn=academy.urn)
    link = Succession.objects.get()

    successions.confirm(link, people=list(successions.plan(link, by=cast.officer).people), by=cast.officer)

    assert cast.governor.posts.get(school=cast.moss_bank).ends_on == opens_on
    assert not Post.objects.with_term_ending()
