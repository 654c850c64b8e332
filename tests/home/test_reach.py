"""What a council sees of how its clusters work."""

from datetime import timedelta

from django.urls import reverse
from django.utils import timezone

from clusters.models import School
from common.school_days import year_of
from meetings.models import Meeting
from partnerships.models import Priority
from tests import factories
from tests.pages import queries, text


def test_an_officer_sees_what_groups_do_and_nothing_of_a_school(cast, sign_in):
    factories.meeting(cast.cluster, cast.organiser, cast.brook_lane)
    now = timezone.now()
    Meeting.objects.update(starts_at=now - timedelta(hours=3), ends_at=now - timedelta(hours=1))
    Priority.objects.create(group=cast.cluster, title="Attendance", reason="Why", year=year_of())
    School.objects.filter(pk=cast.moss_bank.pk).update(pupils=200, easting=370000, northing=409000)
    School.objects.filter(pk=cast.brook_lane.pk).update(pupils=100, easting=373000, northing=413000)
    cast.cluster.memberships.filter(school=cast.moss_bank).update(ends_on=now + timedelta(days=9))  # still in it
    cast.cluster.memberships.filter(school=cast.ferndale).update(starts_on=now + timedelta(days=9))
    officer, page = sign_in(cast.officer), reverse("reach", args=[cast.ashworth.code])

    shown = text(officer.get(page))

    for heading, cell in [("Schools", 2), ("Pupils", 300), ("Distance across", "3 miles"), ("Works on", "Attendance")]:
        assert f'data-th="{heading}">{cell}</td>' in shown
    assert "Moss Bank" not in shown
    assert queries(officer, page) <= 12
    file = officer.get(reverse("reach_csv", args=[cast.ashworth.code])).content.decode("utf-8-sig")
    assert f"{cast.cluster},2,300," in file


def test_a_phase_that_is_not_known_is_not_counted(cast, sign_in):
    assert cast.cluster
    School.objects.filter(pk=cast.moss_bank.pk).update(phase="")

    assert 'data-th="Phases">1' in text(sign_in(cast.officer).get(reverse("reach", args=[cast.ashworth.code])))
