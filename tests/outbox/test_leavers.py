"""The last daily summary of someone who has left."""

from datetime import timedelta

import pytest
from django.utils import timezone

from accounts.models import User
from clusters.people import actions as people
from clusters.permissions.table import Permission
from meetings.followups import actions as followups
from meetings.models import Followup
from outbox import actions as outbox
from outbox.models import SUMMARY, Email, News
from partnerships.models import Story
from partnerships.stories import actions as stories
from tests import factories


@pytest.fixture
def story(cast):
    story = Story(group=cast.partnership, title="Reading at lunchtime", text="It works.", school=cast.brook_lane)
    return stories.share(story, by=cast.organiser)


def summary_of(person):
    outbox.summarise(User.objects.get(pk=person.pk), until=timezone.now() + timedelta(seconds=1))
    return "".join(Email.objects.to(person).filter(template=SUMMARY).values_list("body", flat=True))


def leaves(cast):
    people.leave(cast.member.posts.get(school=cast.moss_bank), successors={}, by=cast.officer)


def test_it_leaves_out_what_they_can_no_longer_open(cast, story):
    outbox.tell("Someone took over from you", to=[cast.member], about=cast.cluster)
    leaves(cast)
    story.title = "A new title"
    stories.change(story, seen=story.version, by=cast.organiser)

    summary = summary_of(cast.member)

    assert "Someone took over from you" in summary
    assert "A new title" not in summary
    assert "shared this story" not in summary


def test_none_is_sent_if_nothing_is_left(cast, story):
    leaves(cast)

    assert summary_of(cast.member) == ""
    assert not News.objects.filter(reader=cast.member).exists()


def test_it_keeps_what_another_job_lets_them_open(cast, story):
    factories.post(cast.member, cast.brook_lane)
    leaves(cast)

    assert "Reading at lunchtime" in summary_of(cast.member)


def test_it_keeps_a_line_that_leads_to_another_page(cast, story):
    leaves(cast)
    outbox.tell("It was withdrawn", to=[cast.member], about=story, url=cast.partnership.get_absolute_url())

    assert "It was withdrawn" in summary_of(cast.member)


def test_it_keeps_what_they_must_act_on(cast):
    meeting = factories.decision(cast.cluster, cast.organiser).meeting
    said = {"text": "Ask for three quotes", "due_on": timezone.localdate() + timedelta(days=9)}
    followup = meeting.followups.create(owner=cast.organiser, recorded_by=cast.organiser, **said)
    followups.pass_on(followup, owner=cast.member, by=cast.organiser)
    leaves(cast)

    assert cast.member.has_perm(Permission.FOLLOWUP_ANSWER, Followup.objects.get())
    assert "asks you" in summary_of(cast.member)
