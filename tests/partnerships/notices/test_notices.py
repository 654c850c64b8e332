"""News that a council posts to groups."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import HistoryLine
from partnerships.models import Notice
from partnerships.notices import actions
from tests import factories
from tests.pages import confirm, day_in, press, queries, send, text
from tests.present import NOW

POST = "/area/801/notices/new/"


@pytest.fixture
def officer(cast, sign_in):
    return sign_in(cast.officer)


@pytest.fixture
def post(cast):
    """Post a notice, by default to the cluster and the partnership."""

    def posted(title="Grants for playgrounds", groups=None, **fields):
        notice = Notice(authority=cast.ashworth, title=title, text="Apply by *May*.", **fields)
        return actions.post(notice, groups or [cast.cluster, cast.partnership], by=cast.officer)

    return posted


def in_days(count):
    """What is typed for a day so many days ahead."""
    return day_in("ends_on", NOW + timedelta(days=count))


def test_an_officer_sees_who_is_told_before_a_notice_is_posted(cast, officer):
    offered = text(officer.get(POST))
    assert "North cluster" in offered
    assert "Far cluster" not in offered

    checked = send(officer, POST, title="Grants", text="Apply", groups=[cast.cluster.pk], **in_days(30))
    assert "2 people see this in their daily summary" in text(checked)
    assert not Notice.objects.exists()

    assert "The notice is posted." in text(confirm(officer, checked))
    assert Notice.objects.get().ends_on == timezone.localdate() + timedelta(days=30)


def test_a_notice_reaches_everyone_of_its_groups_once(cast, post, told):
    notice = post()

    line = ["News from Ashworth"]
    assert told() == {cast.member.email: line, cast.organiser.email: line}
    lines = HistoryLine.objects.about(f"partnerships.notice:{notice.pk}").values_list("group", "authority")
    assert set(lines) == {(None, cast.ashworth.pk), (cast.cluster.pk, None), (cast.partnership.pk, None)}


@pytest.mark.parametrize(
    ("typed", "refusal"),
    [
        (in_days(0), "must be tomorrow or later"),
        (in_days(9000), "Check the year"),
        ({"groups": []}, "Answer the question “Which groups is it for?”"),
    ],
)
def test_a_notice_that_nobody_could_read_is_refused(cast, officer, typed, refusal):
    assert refusal in text(send(officer, POST, title="Grants", text="Apply", **{"groups": [cast.cluster.pk], **typed}))


def test_a_title_is_taken_until_its_notice_expires(cast, officer, post):
    post("Grants")

    checked = send(officer, POST, title="Grants", text="Apply", groups=[cast.cluster.pk])

    assert "There’s already a notice with this title." in text(confirm(officer, checked))
    Notice.objects.update(ends_on=timezone.localdate())
    confirm(officer, checked)
    assert Notice.objects.current().get().text == "Apply"


def test_a_notice_is_for_the_people_of_its_groups_alone(cast, sign_in, post):
    notice = post(groups=[cast.governors])

    people = (cast.governor, cast.member, cast.outsider)  # the member is budget holder of a school of the governors
    assert [sign_in(person).get(notice.get_absolute_url()).status_code for person in people] == [200, 200, 404]


def test_news_lists_what_holds_today(cast, sign_in, post):
    post("Holds")
    post("Over", ends_on=timezone.localdate())
    notice = post("Taken down", [cast.cluster])
    for _ in range(2):
        actions.withdraw(notice, by=cast.officer)
    assert HistoryLine.objects.filter(group=cast.cluster, text__startswith="withdrew").count() == 1

    shown = text(sign_in(cast.member).get(reverse("partnerships:notices")))

    assert [title in shown for title in ("Holds", "Over", "Taken down")] == [True, False, False]


def test_a_withdrawn_notice_is_for_officers_alone(cast, sign_in, officer, post, told):
    notice = post()

    send(officer, f"{notice.get_absolute_url()}withdraw/")

    assert "Apply by" in text(officer.get(notice.get_absolute_url()))
    for_member = text(sign_in(cast.member).get(notice.get_absolute_url(), follow=True))
    assert "Ashworth has withdrawn that notice." in for_member
    assert "playgrounds" not in for_member
    assert sign_in(cast.outsider).get(notice.get_absolute_url()).status_code == 404
    assert told() == {}


def test_a_withdrawn_notice_is_posted_again_without_typing_it(cast, officer, post):
    notice = post("Grnats", [cast.cluster], ends_on=timezone.localdate() + timedelta(days=30))
    again = f"{POST}?again={notice.pk}"

    assert f'href="{again}"' in text(send(officer, f"{notice.get_absolute_url()}withdraw/"))
    confirm(officer, press(officer, officer.get(again), title="Grants"))

    new = Notice.objects.current().get()
    assert (new.title, new.text, list(new.groups.all())) == ("Grants", notice.text, [cast.cluster])
    assert new.ends_on == notice.ends_on


def test_an_officer_cannot_start_from_another_councils_notice(cast, officer):
    theirs = Notice.objects.create(authority=cast.elsewhere, title="Secret", text="Apply", posted_by=cast.outsider)

    assert [officer.get(POST, {"again": pk}).status_code for pk in (theirs.pk, "x")] == [404, 404]


@pytest.mark.parametrize("rows", [1, 5])
def test_the_pages_take_few_queries(cast, sign_in, officer, post, django_assert_num_queries, rows):
    groups = [cast.partnership, *(factories.cluster(None, factories.school(), cast.moss_bank) for _ in range(rows))]
    for number in range(rows):
        notice = post(f"Notice {number}", groups)
    member = sign_in(cast.member)

    assert [queries(member, page) for page in ("/notices/", notice.get_absolute_url())] == [3, 4]
    assert [queries(officer, page) for page in (POST, f"{notice.get_absolute_url()}withdraw/")] == [5, 4]
    with django_assert_num_queries(6):
        officer.post(POST, {"title": "Grants", "text": "Apply", "groups": [group.pk for group in groups]})


def test_whoever_goes_back_to_correct_a_notice_is_stopped(cast, officer):
    opened = officer.get(POST)

    for title in ("Grnats", "Grants"):
        shown = confirm(officer, press(officer, opened, title=title, text="Apply", groups=cast.cluster.pk))

    assert "You’ve already saved a notice" in text(shown)
    assert Notice.objects.count() == 1


def test_a_notice_that_could_be_down_before_the_summary_is_emailed_at_once(cast, officer, emails_to, news_to):
    checked = send(officer, POST, title="Snow", text="Stay at home", groups=[cast.cluster.pk], **in_days(3))
    assert "2 people get an email" in text(checked)

    confirm(officer, checked)

    assert (len(emails_to(cast.member)), news_to(cast.member)) == (1, [])
