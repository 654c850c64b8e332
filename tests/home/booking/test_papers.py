"""Papers that come with the booking."""

import pytest
from django.urls import reverse

from meetings.models import Meeting, Paper
from tests.documents.files import upload
from tests.pages import press, text


def papers(*names):
    return [upload(name, b"Line 7") for name in names]


@pytest.fixture
def client(cast, sign_in):
    return sign_in(cast.organiser)


@pytest.fixture
def page(cast, client):
    return client.get(reverse("book_meeting", args=[cast.cluster.slug]))


@pytest.mark.parametrize("agenda", ["Buses", "Buses\n2. Papers to read 5 min"])
def test_papers_are_on_the_agenda_once_after_two_presses(cast, sign_in, client, page, emails_to, agenda):
    for _ in range(2):
        press(client, page, "save", agenda=agenda, papers=papers("Routes.txt", "Fares.txt"))

    items = [(item.text, [str(paper) for paper in item.papers.all()]) for item in Meeting.objects.get().agenda.all()]
    assert items == [("Buses", []), ("Papers to read", ["Routes", "Fares"])]
    assert "2. Papers to read" in emails_to(cast.member)[0].body
    assert sign_in(cast.member).get(reverse("meetings:paper", args=[Paper.objects.first().pk])).getvalue() == b"Line 7"


@pytest.mark.parametrize(("typed", "added"), [("Papers to Read", []), ("Papers to read by May", ["Papers to read"])])
def test_a_similar_line_gives_the_same_agenda_in_the_invitation(cast, client, page, emails_to, typed, added):
    press(client, page, "save", agenda=typed, papers=papers("Routes.txt"))

    item = Paper.objects.get().item
    assert [each.text for each in item.meeting.agenda.all()] == [typed, *added]
    assert f"{item.position}. {item}" in emails_to(cast.member)[0].body


@pytest.mark.parametrize(
    ("names", "said"),
    [
        (["Routes.exe", "Fares.exe"], "Fares.exe: "),
        (["Routes.txt", "Fares.exe"], "Choose Routes.txt again too"),
        (["Routes.txt"] * 6, "Choose up to 5 files"),
    ],
)
def test_nothing_is_booked_if_a_paper_is_refused(client, page, names, said):
    assert said in text(press(client, page, "save", papers=papers(*names)))
    assert not Meeting.objects.exists()


def test_papers_that_the_browser_has_lost_are_asked_for_again(client, page):
    refused = press(client, page, "save", title="", papers=papers("Routes.txt", "Fares.txt"))
    next_month = press(client, page, "2027-01", papers=["Routes.txt", "Fares.txt"])
    several = press(client, page, "several", papers=["Routes.txt", "Fares.txt"])

    assert "Choose the files again" in text(refused)
    for shown in (next_month, press(client, refused, "look"), press(client, several, "one")):
        assert "Choose Routes.txt, Fares.txt again" in text(shown)


def test_the_meeting_is_booked_even_if_its_papers_cant_be_stored(client, page, settings, tmp_path):
    (tmp_path / "full").symlink_to(tmp_path / "gone")
    settings.MEDIA_ROOT = tmp_path / "full"

    booked = text(press(client, page, "save", papers=papers("Routes.txt", "Fares.txt")))

    assert "The meeting is booked" in booked
    assert "We couldn’t store Routes.txt and Fares.txt" in booked
    assert not Paper.objects.exists()
