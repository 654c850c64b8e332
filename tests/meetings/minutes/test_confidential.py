"""A confidential part exists only for its readers: every way out of the portal is tried."""

import io
from datetime import timedelta

import pytest
from django.contrib import admin
from django.urls import reverse
from django.utils import timezone
from pypdf import PdfReader

from clusters.models import HistoryLine
from documents.models import Document
from meetings.answers.actions import answer
from meetings.minutes.actions import possible_readers, send, set_readers, write_confidential_part
from meetings.models import CalendarAddress, ConfidentialPart, Minutes
from outbox.models import Email, News
from tests.pages import press, text
from tests.pages import send as fill_in
from tests.together import overlapping

SECRET = "Complaint about Mr Grey"


@pytest.fixture
def part(cast, minutes):
    """Written by the chair for the head teacher of Moss Bank."""
    empty = ConfidentialPart(meeting=minutes.meeting)
    chair = cast.of_cluster.chair
    return write_confidential_part(empty, title=SECRET, text=f"{SECRET}: to be heard.", readers=[cast.member], by=chair)


def test_readers_see_it_in_their_minutes_and_their_pdf_and_nobody_else_does(cast, sign_in, part):
    pages = [reverse(f"meetings:{name}", args=[part.meeting_id]) for name in ("minutes", "minutes_pdf")]

    def seen_by(user):
        page, pdf = [sign_in(user).get(address) for address in pages]
        printed = "".join(sheet.extract_text() for sheet in PdfReader(io.BytesIO(pdf.content)).pages)
        return SECRET in text(page), SECRET in printed

    assert seen_by(cast.of_cluster.chair) == seen_by(cast.member) == (True, True)
    superuser = cast.officer
    superuser.is_staff = superuser.is_superuser = True
    superuser.save()
    for other in (cast.organiser, cast.of_cluster.clerk, cast.sbm, superuser):
        assert seen_by(other) == (False, False)


def test_minutes_that_governors_read_leave_it_out(cast, sign_in, part):
    part.meeting.minutes.sent_at = timezone.now()
    part.meeting.minutes.save()

    fill_in(sign_in(cast.of_cluster.chair), reverse("meetings:share_minutes", args=[part.meeting_id]))

    shared = sign_in(cast.governor).get(Document.objects.get().get_absolute_url())
    printed = "".join(sheet.extract_text() for sheet in PdfReader(io.BytesIO(b"".join(shared))).pages)
    assert "Minutes" in printed
    assert SECRET not in printed


def test_those_who_run_the_group_but_do_not_read_it_find_no_such_page(cast, sign_in, part):
    page = reverse("meetings:confidential_part", args=[part.pk])

    assert sign_in(cast.of_cluster.chair).get(page).status_code == 200
    for other in (cast.organiser, cast.officer, cast.member):
        assert sign_in(other).get(page).status_code == 404


def test_nothing_else_names_it(cast, sign_in, part):
    """No history, email or summary keeps it; no page, search, calendar or export shows it, not even to its readers."""
    for rows in (HistoryLine, Email, News):
        assert not any(SECRET in str(vars(row)) for row in rows.objects.all())
    meeting, readers = part.meeting, (cast.member, cast.of_cluster.chair)
    addresses = [
        *(reverse(f"meetings:{name}", args=[meeting.pk]) for name in ("detail", "write_minutes", "ics")),
        *(reverse("calendar_feed", args=[CalendarAddress.objects.add(reader)]) for reader in readers),
        meeting.group.get_absolute_url(),
        reverse("clusters:group_history", args=[meeting.group.slug]),
        reverse("home"),
        f"{reverse('search')}?q=complaint",
        f"{reverse('search')}?q=Grey",
    ]
    for reader in (*readers, cast.organiser, cast.officer):
        client = sign_in(reader)
        for address in addresses:
            assert "Mr Grey" not in client.get(address).content.decode()
    export = sign_in(cast.officer).get(reverse("governor_groups_csv", args=[cast.ashworth.code]))
    assert "Mr Grey" not in export.content.decode()


def test_support_staff_find_it_nowhere_in_the_admin(part):
    assert not admin.site.is_registered(ConfidentialPart)
    assert SECRET not in str(part)  # which the admin shows of rows that hang on others


def test_the_writer_stays_a_reader_and_the_form_offers_those_who_were_there(cast, sign_in, begun):
    client, page = sign_in(cast.organiser), reverse("meetings:add_confidential_part", args=[begun.pk])

    fill_in(client, page, title=SECRET, text="To be heard.")

    assert list(ConfidentialPart.objects.get().readers.all()) == [cast.organiser]


def test_a_reader_can_be_removed_after_the_minutes_are_agreed(cast, sign_in, part):
    client, page = sign_in(cast.of_cluster.chair), reverse("meetings:confidential_part", args=[part.pk])
    opened = client.get(page)
    Minutes.objects.update(agreed_at=timezone.now())

    assert "have been agreed" in text(press(client, opened, title="Another"))
    fill_in(client, page)

    assert list(part.readers.all()) == [cast.of_cluster.chair]
    assert ConfidentialPart.objects.get().title == SECRET


def test_readers_that_a_colleague_chose_are_kept(cast, sign_in, minutes):
    minutes.meeting.confidential_parts.create(title="Staff", text="For other readers.", changed_by=cast.organiser)
    chair, clerk = cast.of_cluster.chair, cast.of_cluster.clerk
    empty = ConfidentialPart(meeting=minutes.meeting)
    part = write_confidential_part(empty, title="Complaint", text="Heard.", readers=[clerk, cast.organiser], by=chair)
    client = sign_in(chair)
    opened = client.get(reverse("meetings:confidential_part", args=[part.pk]))
    set_readers(part, readers=[chair], seen=part.readers.all(), by=clerk)

    press(client, opened, title="A complaint")

    part.refresh_from_db()
    assert (part.title, set(part.readers.all())) == ("A complaint", {chair, clerk})
    assert part.text == "Heard."


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("is_agreed", [True, False])
def test_a_reader_who_is_removed_at_the_same_moment_stays_removed(cast, sign_in, part, is_agreed):
    Minutes.objects.update(agreed_at=timezone.now() if is_agreed else None)
    client = sign_in(cast.of_cluster.chair)
    opened = client.get(reverse("meetings:confidential_part", args=[part.pk]))

    _, refused = overlapping(lambda: press(client, opened, readers=[]), lambda: press(client, opened))

    assert cast.member not in part.readers.all()
    assert "Saved." in text(press(client, refused))
    assert cast.member not in part.readers.all()


def test_two_changes_to_the_text_are_shown_together_before_they_are_saved(cast, sign_in, part):
    client = sign_in(cast.of_cluster.chair)
    opened = client.get(reverse("meetings:confidential_part", args=[part.pk]))
    press(client, opened, text=f"{SECRET}: to be upheld.")

    both = press(client, opened, text=f"{SECRET}: to be dismissed.")
    assert "It now has both changes" in text(both)
    assert "to be upheld. dismissed." in text(both)

    press(client, both, text=f"{SECRET}: to be dismissed.")
    assert ConfidentialPart.objects.get().text == f"{SECRET}: to be dismissed."


def test_whoever_leaves_the_text_alone_keeps_a_colleagues_change_without_being_asked(cast, sign_in, part):
    client = sign_in(cast.of_cluster.chair)
    opened = client.get(reverse("meetings:confidential_part", args=[part.pk]))
    press(client, opened, text="Upheld.")

    press(client, opened, title="Complaint")

    assert ConfidentialPart.objects.values_list("title", "text").get() == ("Complaint", "Upheld.")


def test_those_who_said_they_would_come_can_be_readers_before_anything_is_saved(cast, meeting, now):
    answer(meeting, cast.moss_bank, choice="coming", by=cast.member)
    now.move_to(meeting.starts_at)

    assert cast.member in possible_readers(ConfidentialPart(meeting=meeting), by=cast.organiser)


def test_only_a_reader_is_warned_that_corrections_are_not_confidential(cast, sign_in, begun, minutes):
    begun.confidential_parts.create(title="A move", changed_by=cast.organiser).readers.add(cast.member)
    url = reverse("meetings:correct_minutes", args=[begun.pk])

    for person in (cast.member, cast.sbm):
        said = text(sign_in(person).get(url))
        assert "correction stays below the minutes" in said
        assert ("confidential" in said) == (person == cast.member)


def test_a_deputy_who_stood_in_can_be_chosen_and_reads_it(cast, sign_in, meeting, now):
    answer(meeting, cast.moss_bank, choice="sending", substitute=str(cast.deputy), by=cast.member)
    now.move_to(meeting.starts_at)
    client = sign_in(cast.organiser)
    form = client.get(reverse("meetings:add_confidential_part", args=[meeting.pk]))
    assert str(cast.deputy) in text(form)

    press(client, form, title=SECRET, text="To be heard.", readers=[cast.deputy.pk])
    send(meeting, by=cast.organiser)

    assert SECRET in text(sign_in(cast.deputy).get(reverse("meetings:minutes", args=[meeting.pk])))


@pytest.mark.parametrize(("choice", "is_offered"), [("sending", True), ("coming", False), ("cant_come", False)])
def test_a_deputy_is_offered_only_if_someone_stood_in_for_their_school(cast, meeting, now, choice, is_offered):
    deputy, cannot_see_it = cast.deputy, cast.site_manager
    answer(meeting, cast.moss_bank, choice=choice, by=cast.member)
    now.move_to(meeting.starts_at)

    offered = possible_readers(ConfidentialPart(meeting=meeting), by=cast.organiser)

    assert (deputy in offered) is is_offered
    assert cannot_see_it not in offered


def test_a_deputy_who_began_after_the_meeting_is_not_offered(cast, meeting, now):
    answer(meeting, cast.moss_bank, choice="sending", by=cast.member)
    now.move_to(meeting.starts_at + timedelta(days=7))
    cast.deputy.posts.update(starts_on=timezone.localdate())

    assert cast.deputy not in possible_readers(ConfidentialPart(meeting=meeting), by=cast.organiser)


@pytest.mark.parametrize("has_other_reader", [True, False])
def test_only_its_last_reader_is_warned_of_it_on_leaving(cast, minutes, sign_in, has_other_reader):
    readers = [cast.member] if has_other_reader else []
    empty = ConfidentialPart(meeting=minutes.meeting)
    part = write_confidential_part(empty, title=SECRET, text="", readers=readers, by=cast.organiser)
    leaving = reverse("end_post", args=[cast.organiser.posts.get(school=cast.brook_lane).pk])
    link = reverse("meetings:confidential_part", args=[part.pk])

    assert (link in text(sign_in(cast.organiser).get(leaving))) != has_other_reader
    assert link not in text(sign_in(cast.officer).get(leaving))


def test_someone_who_was_not_offered_cannot_be_made_a_reader(cast, sign_in, part):
    client = sign_in(cast.of_cluster.chair)
    opened = client.get(reverse("meetings:confidential_part", args=[part.pk]))

    press(client, opened, readers=[cast.member.pk, cast.sbm.pk])

    assert cast.sbm not in part.readers.all()
    assert str(cast.outsider) not in text(opened)
