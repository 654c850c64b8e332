"""Where the portal has to choose between two that fit, it asks or says which it took."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.models import Post, Qualification
from meetings.minutes.reading import read
from meetings.models import AgendaItem, Minutes
from meetings.schools import rows_of
from resources.models import Booking
from tests import factories
from tests.funding.conftest import give_money
from tests.pages import day_in, press, submit, words
from tests.present import now
from tests.resources.conftest import share
from tests.training.conftest import course, draft, on, opened, reserve, session
from tests.training.qualifications.test_results import attended, enter

__all__ = ["attended", "course", "draft", "enter", "now", "on", "opened", "reserve", "session", "share"]


@pytest.fixture
def paste(cast, sign_in):
    """Paste a list as the officer; the page that follows."""
    client = sign_in(cast.officer)
    return lambda path, text: press(client, client.get(f"/area/{cast.ashworth.code}/{path}/"), text=text)


@pytest.mark.parametrize(
    ("rows", "said"),
    [
        ("School,Name,Email,Role\nMoss Bank,B. Oak,b@moss.example,", "no role for B. Oak, so they’re invited as head"),
        ("School,Name,Title,Email\nMoss Bank,B. Oak,Site manager,b@moss.example", "B. Oak, site manager"),
        ("School,Name,Email\nMoss Bank,Nadia Khan,head@mossbank.example", "Nadia Khan would go to their account"),
    ],
)
def test_the_officer_reads_who_would_become_head_teacher(cast, paste, rows, said):
    Post.objects.filter(user=cast.member).update(ends_on=date(2026, 9, 1))

    assert said in words(paste("invite", rows))


def test_an_address_that_is_added_in_capitals_is_recognised_too(cast, sign_in):
    Post.objects.filter(user=cast.member).update(ends_on=date(2026, 9, 1))
    client, rows = sign_in(cast.officer), "School,Name,Email\nMoss Bank,Nadia Khan,unknown"
    asked = press(client, client.get(f"/area/{cast.ashworth.code}/invite/"), text=rows)
    (box,) = [name for name in asked.context["form"].fields if name.startswith("email-")]

    checked = press(client, asked, **{box: "Head@MossBank.example"})

    assert "Nadia Khan would go to their account" in words(checked)


def test_the_officer_is_warned_of_each_account_that_one_name_would_go_to(cast, paste):
    rows = f"School,Name,Email\nMoss Bank,Nadia Khan,{cast.member.email}\nBrook Lane,Nadia Khan,{cast.organiser.email}"
    Post.objects.filter(user__in=[cast.member, cast.organiser], group=None).update(ends_on=date(2026, 9, 1))

    assert words(paste("invite", rows)).count("Nadia Khan would go to their account") == 2


@pytest.mark.parametrize(
    ("rows", "said"),
    [
        ("School,School type,Email,Type of governor\nMoss Bank,Foundation school,{},Parent", "Parent governor"),
        ("School,Email,Course 1,Course 2,Completed\nMoss Bank,{},Induction,Safety,1/9/2025", "columns of one kind"),
        ("School,Email,Term ends\nQuarry Hill Academy,{},31/12/2026", "Choose who"),
    ],
)
def test_a_list_of_governors_isnt_misread(cast, paste, rows, said):
    assert said in words(paste("governors/import", rows.format(cast.governor.email)))


@pytest.mark.parametrize(
    ("rows", "said"),
    [("Name\tMark (out of 40)\nJo Hill\t34", "must be in per cent"), ("Jo Hill\t85%\t14/1/2027\tC-1", "says more")],
)
def test_results_that_could_be_misread_are_refused(attended, enter, rows, said):
    assert said in words(enter(pasted=rows))
    assert not Qualification.objects.exists()


def test_a_room_for_a_meeting_names_who_pays_and_belongs_to_the_meetings_group(cast, share, sign_in):
    factories.post(cast.member, cast.partnership)
    room, client = share(kind="room", name="Hall", groups=[cast.cluster, cast.partnership]), sign_in(cast.member)
    for day, group in ((14, cast.cluster), (21, cast.partnership)):
        meeting = factories.meeting(group, cast.member, cast.brook_lane, f"2027-01-{day}")
        page = client.get(reverse("hold_room", args=[meeting.pk]))
        assert "Moss Bank Primary School pays" in words(page)

        press(client, page, room=room.pk)

        assert Booking.objects.latest("pk").group == group


def test_an_action_is_for_whoever_is_named_first(cast):
    for user, name in ((cast.member, "Sam Fox"), (cast.organiser, "Janet Holroyd")):
        user.name = name
        user.save()
    meeting = factories.meeting(cast.cluster, cast.member, cast.brook_lane, "2027-01-14")
    meeting.refresh_from_db()
    lines = ["Action: Sam to send the quotes to Janet", "Action: Sam to book the hall at Brook Lane"]

    found = read(lines, [AgendaItem(pk=1, text="Buses")], rows_of(meeting), day=date(2027, 1, 14))

    assert [each.owner for each in found.suggestions] == [cast.member] * 2


def test_a_column_of_line_managers_isnt_taken_for_roles(paste):
    rows = "School,Name,Line manager,Email,Role\nMoss Bank,B. Oak,Headteacher,b@moss.example,Site manager"

    assert "B. Oak, site manager" in words(paste("invite", rows))


def test_a_day_typed_for_a_panel_that_follows_a_meeting_is_not_ignored(cast, sign_in):
    panel = give_money(cast).round
    panel.meeting = factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, "2026-12-14")
    panel.save()

    page = submit(sign_in(cast.organiser), "funding:change_round", panel.pk, **day_in("panel_on", date(2027, 1, 12)))

    assert "The panel meets when its meeting does" in words(page)


def test_which_of_several_meetings_agreed_the_minutes_is_not_guessed(cast, sign_in):
    first, *_ = (
        factories.meeting(cast.cluster, cast.organiser, cast.moss_bank, f"2026-{month}-10")
        for month in ("09", "10", "11")
    )
    Minutes.objects.create(meeting=first, sent_at=timezone.now(), started_by=cast.organiser)

    submit(sign_in(cast.organiser), "meetings:agree_minutes", first.pk)

    assert not Minutes.objects.get().agreed_at
