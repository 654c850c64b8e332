"""An officer convenes several groups at once."""

from django.urls import reverse

from meetings import actions
from meetings.models import Meeting
from tests import factories
from tests.pages import hidden, send, text


def test_several_governor_groups_meet_at_the_same_time_and_place(cast, sign_in, emails_to):
    meeting = factories.meeting(cast.governors, cast.officer, cast.moss_bank, title=f"{cast.governors} meeting")
    meeting.agenda.create(text="Safeguarding", minutes=20, position=1)
    south = factories.governor_group("South governors", cast.brook_lane, area=cast.ashworth)
    west = factories.governor_group("West governors", cast.moss_bank, area=cast.ashworth)
    client, page = sign_in(cast.officer), reverse("meetings:invite", args=[meeting.pk])
    assert page in text(client.get(meeting.get_absolute_url()))

    checked = send(client, page, groups=[south.pk, west.pk])
    assert "Invite South governors and West governors?" in text(checked)
    for _ in range(2):
        client.post(page, {**hidden(checked), "groups": [south.pk, west.pk], "step": "save"})

    meeting.refresh_from_db()
    booked = Meeting.objects.exclude(pk=meeting.pk).order_by("group__name")
    assert [(each.title, each.starts_at, each.where) for each in booked] == [
        ("South governors meeting", meeting.starts_at, f"Moss Bank Primary School, {cast.moss_bank.postcode}"),
        ("West governors meeting", meeting.starts_at, "Moss Bank Primary School"),
    ]
    assert [(item.text, item.minutes) for each in booked for item in each.agenda.all()] == [("Safeguarding", 20)] * 2
    assert len(emails_to(cast.governor)) == 1


def test_a_fact_that_is_added_to_meetings_goes_to_the_other_groups(cast, monkeypatch):
    monkeypatch.setattr(Meeting, "FACTS", [*Meeting.FACTS, "cancel_reason"])  # stands for any further text
    meeting = factories.meeting(cast.governors, cast.officer, cast.moss_bank, cancel_reason="Behind the gym")
    meeting.refresh_from_db()

    (other,) = actions.repeat_for([factories.governor_group("South", cast.moss_bank)], meeting, by=cast.officer)

    assert other.cancel_reason == "Behind the gym"


def test_there_may_be_no_other_group(cast, sign_in):
    meeting = factories.meeting(cast.governors, cast.officer, cast.moss_bank)
    factories.governor_group("Far governors", cast.far_away, area=cast.elsewhere)
    page = reverse("meetings:invite", args=[meeting.pk])

    assert "There are no other groups you can invite" in text(sign_in(cast.officer).get(page))


def test_who_runs_one_group_is_not_offered_others(cast, sign_in):
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.moss_bank)

    page = text(sign_in(cast.organiser).get(meeting.get_absolute_url()))

    assert "Move or change the meeting" in page
    assert reverse("meetings:invite", args=[meeting.pk]) not in page
