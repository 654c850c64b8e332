"""Minutes go out, are corrected, are agreed at the next meeting, and then stay as they are."""

import io
from datetime import UTC, date, datetime, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.urls import reverse
from django.utils import timezone
from pypdf import PdfReader

from clusters.models import Group, HistoryLine
from documents import actions as documents
from meetings import actions as meetings
from meetings.attendance.actions import record
from meetings.decisions import actions as decisions
from meetings.followups import actions as followups
from meetings.minutes.actions import (
    accept_correction,
    agree,
    decline_correction,
    send,
    share_with_governors,
    suggest_correction,
    write,
    write_confidential_part,
)
from meetings.minutes.models import Correction
from meetings.models import ConfidentialPart, Minutes
from tests import factories
from tests.documents.files import PDF
from tests.pages import press, queries, submit, text, words
from tests.pages import send as fill_in
from tests.together import overlapping


@pytest.fixture
def next_meeting(cast, draft, minutes, now):
    """The next meeting of the group, which has just begun."""
    starts_at = datetime(2027, 2, 11, 13, 30, tzinfo=UTC)
    booked = meetings.schedule(
        draft(starts_at=starts_at, ends_at=starts_at.replace(hour=15)), agenda=["Budgets"], by=cast.organiser
    )
    now.move_to(starts_at)
    return booked


def test_the_page_says_who_gets_them_and_until_when(cast, sign_in, begun):
    client, page = sign_in(cast.organiser), reverse("meetings:send_minutes", args=[begun.pk])

    asked = client.get(page)
    fill_in(client, page)

    assert "1 other person gets an email" in text(asked)
    assert "People can send corrections until Thursday 28 January" in text(asked)
    assert begun.minutes.correct_by == date(2027, 1, 28)


def test_the_page_counts_someone_with_an_action_who_was_not_invited(cast, sign_in, begun, told):
    client, page = sign_in(cast.organiser), reverse("meetings:send_minutes", args=[begun.pk])
    followups.record(begun, text="Book the hall", owner=cast.officer, due_on=date(2027, 2, 1), by=cast.organiser)
    told()

    asked = client.get(page)
    fill_in(client, page)

    assert told().keys() == {cast.member.email, cast.officer.email}
    assert "2 other people get an email" in text(asked)


def test_everyone_gets_one_email_and_reads_them_from_then_on(cast, sign_in, begun, told):
    record(begun, cast.moss_bank, is_here=True, by=cast.organiser)
    write(begun, {begun.agenda.first().pk: ("", "Tom spoke.")}, by=cast.organiser)
    page, member = reverse("meetings:minutes", args=[begun.pk]), sign_in(cast.member)
    assert member.get(page).status_code == 404
    told()

    send(begun, by=cast.organiser)
    send(begun, by=cast.organiser)

    assert told() == {cast.member.email: ["Minutes: Spring meeting, Thursday 14 January"]}
    assert "Tom spoke." in text(member.get(page))
    assert HistoryLine.objects.filter(text__startswith="sent out the minutes").count() == 1


def test_whoever_is_about_to_send_empty_minutes_is_warned(cast, begun, sign_in):
    client, page = sign_in(cast.organiser), reverse("meetings:send_minutes", args=[begun.pk])
    assert "no notes, decisions or actions yet" in text(client.get(page))

    decisions.record(begun, text="Share a therapist", by=cast.organiser)

    assert "no notes, decisions or actions yet" not in text(client.get(page))


def test_a_correction_is_accepted_or_gets_an_answer(cast, minutes, news_to):
    other = cast.third
    right, wrong = [suggest_correction(minutes, said, by=cast.member) for said in ("It was Tim.", "It was Wednesday.")]
    assert suggest_correction(minutes, "It was Tim.", by=cast.member) == right
    assert len(news_to(cast.organiser)) == 2

    for _ in range(2):
        accept_correction(right, by=cast.organiser)
    with pytest.raises(ValidationError, match="Say why the minutes are right"):
        decline_correction(wrong, reply="", by=cast.organiser)
    decline_correction(wrong, reply="It was Thursday.", by=cast.organiser)

    assert news_to(cast.member)[-1].endswith("left the minutes as they are: It was Thursday.")
    assert [line.endswith("A correction was added: It was Tim.") for line in news_to(other)] == [True]
    with pytest.raises(ValidationError, match="Someone else has answered"):
        decline_correction(right, reply="No", by=cast.organiser)
    with pytest.raises(ValidationError, match="Someone else has answered"):
        accept_correction(wrong, by=cast.organiser)


def test_the_pdf_has_a_correction_with_its_reply(cast, sign_in, minutes):
    correction = suggest_correction(minutes, "Tim spoke, and Moss Bank pays nothing.", by=cast.member)
    accept_correction(correction, reply="It was Tim, but Moss Bank does pay.", by=cast.organiser)

    pdf = sign_in(cast.member).get(reverse("meetings:minutes_pdf", args=[minutes.meeting_id]))

    printed = " ".join(PdfReader(io.BytesIO(pdf.content)).pages[-1].extract_text().split())
    assert f"pays nothing. {cast.member} Reply. It was Tim, but Moss Bank does pay." in printed


def test_they_are_agreed_at_the_next_meeting_once_corrections_are_answered(cast, sign_in, minutes, next_meeting):
    client = sign_in(cast.organiser)
    correction = suggest_correction(minutes, "It was Tim.", by=cast.member)
    offered = client.get(reverse("meetings:write_minutes", args=[next_meeting.pk]))
    page = reverse("meetings:agree_minutes", args=[minutes.meeting_id])

    assert page in text(offered)
    assert "Answer that first." in text(fill_in(client, page, at=next_meeting.pk))
    accept_correction(correction, by=cast.organiser)
    agreed = fill_in(client, page, at=next_meeting.pk)

    assert agreed.context["meeting"] == next_meeting  # of which the minutes are being written
    assert page not in text(agreed)
    assert "These minutes have already been agreed." in text(client.get(page))
    assert "on Thursday 11 February" in text(client.get(minutes.get_absolute_url()))


def test_only_a_later_meeting_offers_to_agree_them(cast, sign_in, minutes, request):
    client = sign_in(cast.organiser)

    assert "Agree them" not in text(client.get(minutes.get_absolute_url()))

    request.getfixturevalue("next_meeting")
    assert "Agree them" in text(client.get(minutes.get_absolute_url()))


def test_a_draft_is_neither_corrected_nor_agreed(cast, begun):
    write(begun, {begun.agenda.first().pk: ("", "Tom spoke.")}, by=cast.organiser)

    with pytest.raises(ValidationError, match="still being written"):
        suggest_correction(Minutes.objects.get(), "It was Tim.", by=cast.member)
    with pytest.raises(ValidationError, match="Send the minutes out before"):
        agree(Minutes.objects.get(), at=begun, by=cast.organiser)


def test_agreed_minutes_stay_as_they_are_but_for_dated_corrections(cast, sign_in, minutes, next_meeting):
    for _ in range(2):
        agree(minutes, at=next_meeting, by=cast.organiser)
    meeting, item = minutes.meeting, minutes.meeting.agenda.first()

    with pytest.raises(ValidationError, match="These minutes have been agreed"):
        write(meeting, {item.pk: ("Tom spoke.", "No")}, by=cast.organiser)
    with pytest.raises(ValidationError, match="These minutes have been agreed"):
        record(meeting, cast.moss_bank, is_here=True, by=cast.organiser)
    for rows in (item.note, meeting.attendances.first(), meeting.minutes):
        with pytest.raises(IntegrityError, match="Agreed minutes are never changed"), transaction.atomic():
            rows.delete()
    with pytest.raises(IntegrityError, match="Agreed minutes are never changed"), transaction.atomic():
        meeting.decisions.create(text="We buy a bus.", recorded_by=cast.organiser)
    accept_correction(suggest_correction(minutes, "It was Tim.", by=cast.member), by=cast.organiser)

    page = text(sign_in(cast.member).get(reverse("meetings:minutes", args=[meeting.pk])))
    assert "Tom spoke." in page
    assert "<b>11 February 2027.</b> It was Tim." in page


def test_no_minutes_are_agreed_by_the_meeting_itself_or_by_another_group(cast, minutes, next_meeting):
    foreign = factories.meeting(cast.foreign_cluster, cast.outsider, cast.far_away, "2027-02-10")

    for meeting in (minutes.meeting, foreign):
        with pytest.raises(ValidationError, match="at a later meeting"):
            agree(minutes, at=meeting, by=cast.organiser)


def test_the_minutes_take_few_queries_however_much_they_say(cast, sign_in, minutes):
    client, page, item = sign_in(cast.organiser), minutes.get_absolute_url(), minutes.meeting.agenda.first()

    def say(number):
        for each in range(number):
            minutes.meeting.decisions.create(item=item, text=f"Number {each}", recorded_by=cast.organiser)
            minutes.meeting.followups.create(
                item=item, text="Ask", owner=cast.member, due_on="2027-02-01", recorded_by=cast.organiser
            )
            accept_correction(suggest_correction(minutes, f"It was {each}.", by=cast.member), by=cast.organiser)

    say(1)
    few = queries(client, page)
    say(4)
    assert queries(client, page) == few <= 12


def test_a_member_who_booked_the_meeting_answers_corrections_and_changes_what_they_wrote(cast, sign_in, draft, now):
    meeting = meetings.schedule(draft(), agenda=["Transition"], by=cast.member)
    now.move_to(meeting.starts_at)
    correction = suggest_correction(send(meeting, by=cast.member), "It was Tim.", by=cast.organiser)
    part = ConfidentialPart(meeting=meeting)
    write_confidential_part(part, title="Staff", text="To be heard.", readers=[], by=cast.member)
    answer = reverse("meetings:answer_correction", args=[correction.pk])
    secret = reverse("meetings:confidential_part", args=[part.pk])

    assert [sign_in(cast.member).get(page).status_code for page in (answer, secret)] == [200, 200]
    assert [sign_in(cast.organiser).get(page).status_code for page in (answer, secret)] == [200, 404]


def test_minutes_that_are_shared_again_are_open_to_governors_again(cast, minutes, sign_in):
    private = factories.document(cast.cluster, cast.organiser, "A private paper", reach="members")
    client, share = sign_in(cast.organiser), reverse("meetings:share_minutes", args=[minutes.meeting_id])
    fill_in(client, share)
    cast.cluster.documents.update(reach="members")

    fill_in(client, share)

    shared = cast.cluster.documents.exclude(pk=private.pk).get()
    assert sign_in(cast.governor).get(shared.get_absolute_url()).status_code == 200
    assert cast.cluster.documents.get(reach="members") == private


def test_minutes_do_not_go_to_someone_who_has_left(cast, sign_in, begun, now, told):
    followups.record(begun, text="Ask for quotes", owner=cast.member, due_on=date(2027, 3, 1), by=cast.organiser)
    decisions.record(begun, text="We end the contract.", by=cast.organiser)
    now.shift(timedelta(days=5))
    cast.member.posts.update(ends_on=timezone.localdate())
    told()
    submit(sign_in(cast.organiser), "meetings:send_minutes", begun.pk)
    assert cast.member.email not in told()
    assert Minutes.objects.get().sent_at


def test_who_has_left_gets_no_reply_to_their_correction(cast, sign_in, minutes, now, news_to):
    correction = suggest_correction(minutes, "It was £40", by=cast.member)
    now.shift(timedelta(days=5))
    cast.member.posts.update(ends_on=timezone.localdate())
    submit(sign_in(cast.organiser), "meetings:answer_correction", correction.pk, answer="decline", reply="It was £50")
    assert Correction.objects.get().declined_at
    assert "It was £50" not in str(news_to(cast.member))


def test_an_item_that_was_not_reached_moves_to_the_next_meeting_and_the_minutes_say_so(cast, sign_in, begun, draft):
    starts_at = datetime(2027, 2, 11, 13, 30, tzinfo=UTC)
    later = draft(starts_at=starts_at, ends_at=starts_at.replace(hour=15))
    following = meetings.schedule(later, agenda=["Budgets"], by=cast.organiser)
    reached, missed = begun.agenda.accepted()
    write(begun, {reached.pk: ("", "Tom spoke."), missed.pk: ("", "Oops")}, by=cast.organiser)
    write(begun, {missed.pk: ("Oops", "")}, by=cast.organiser)
    client = sign_in(cast.organiser)

    asked = client.get(reverse("meetings:send_minutes", args=[begun.pk]))
    press(client, asked, held_over=missed.pk)

    assert (reached.text in words(asked), missed.text in words(asked)) == (False, True)
    assert [item.text for item in following.agenda.accepted()] == ["Budgets", missed.text]
    minutes = words(sign_in(cast.member).get(reverse("meetings:minutes", args=[begun.pk])))
    assert f"Held over to the next meeting {missed}" in minutes
    assert "after the minutes went out" not in minutes


def test_an_item_that_is_held_over_waits_until_a_meeting_is_booked(cast, begun, draft):
    missed = begun.agenda.last()
    send(begun, held_over=[missed], by=cast.organiser)

    starts_at = datetime(2027, 2, 11, 13, 30, tzinfo=UTC)
    later = draft(starts_at=starts_at, ends_at=starts_at.replace(hour=15))
    assert list(meetings.schedule(later, agenda=[], by=cast.organiser).agenda.accepted()) == [missed]


def test_an_item_that_a_colleague_has_just_written_about_is_not_held_over(cast, sign_in, begun):
    client, item = sign_in(cast.organiser), begun.agenda.last()
    asked = client.get(reverse("meetings:send_minutes", args=[begun.pk]))
    write(begun, {item.pk: ("", "We did get to this.")}, by=cast.organiser)

    assert "Someone has just written about" in words(press(client, asked, held_over=item.pk))
    with pytest.raises(ValidationError, match="Someone has just written about"):
        send(begun, held_over=[item], by=cast.organiser)
    assert not Minutes.objects.get().sent_at


def test_someone_still_typing_about_an_item_that_was_held_over_is_not_told_that_it_is_saved(cast, begun):
    write(begun, {begun.agenda.first().pk: ("", "Tom spoke.")}, by=cast.organiser)
    item = begun.agenda.last()
    send(begun, held_over=[item], by=cast.organiser)

    with pytest.raises(ValidationError, match="Put “We did get to this” under another"):
        write(begun, {item.pk: ("", "We did get to this")}, by=cast.organiser)
    assert begun.agenda.first().note.text == "Tom spoke."


def test_minutes_that_changed_while_the_page_was_open_are_not_agreed(cast, sign_in, begun, minutes, next_meeting):
    client = sign_in(cast.organiser)
    asked = client.get(reverse("meetings:agree_minutes", args=[begun.pk]))
    write(begun, {begun.agenda.first().pk: ("Tom spoke.", "Tom resigned.")}, by=cast.organiser)

    asked_again = press(client, asked)

    assert "The minutes have changed" in words(asked_again)
    assert not Minutes.objects.get().agreed_at
    assert "The minutes are agreed" in words(press(client, asked_again))


def test_minutes_that_changed_while_the_page_was_open_are_not_shared(cast, sign_in, begun, minutes):
    client = sign_in(cast.organiser)
    asked = client.get(reverse("meetings:share_minutes", args=[begun.pk]))
    write(begun, {begun.agenda.first().pk: ("Tom spoke.", "Tom resigned.")}, by=cast.organiser)

    asked_again = press(client, asked)

    assert "The minutes have changed" in words(asked_again)
    assert not cast.cluster.documents.exists()
    press(client, asked_again)
    assert cast.cluster.documents.exists()


@pytest.mark.django_db(transaction=True)
def test_minutes_are_shared_again_while_their_copy_is_renamed(cast, minutes):
    copy = share_with_governors(minutes.meeting, PDF, by=cast.organiser)
    copy.reach = "members"
    copy.save()
    copy.title = "Autumn"

    overlapping(
        lambda: documents.change(copy, seen=1, by=cast.organiser),
        lambda: share_with_governors(minutes.meeting, PDF, by=cast.organiser),
    )

    copy.refresh_from_db()
    assert (copy.title, copy.reach, copy.versions.count()) == ("Autumn", "governors", 2)


def test_whoever_corrects_shared_minutes_reads_that_governors_have_a_copy(cast, minutes, sign_in, next_meeting):
    client, page = sign_in(cast.organiser), reverse("meetings:write_minutes", args=[minutes.meeting_id])
    assert "Governors have a copy" not in words(client.get(page))
    share_with_governors(minutes.meeting, PDF, by=cast.organiser)
    assert "Governors have a copy" in words(client.get(page))
    agree(minutes, at=next_meeting, by=cast.organiser)
    correction = suggest_correction(minutes, "It was Tuesday", by=cast.member)

    answered = press(client, client.get(reverse("meetings:answer_correction", args=[correction.pk])), answer="accept")

    assert "Governors still have the earlier copy" in words(answered)


def test_the_schools_that_count_as_away_are_named_before_the_minutes_go_out(cast, begun, sign_in):
    record(begun, cast.brook_lane, is_here=True, by=cast.organiser)

    page = words(sign_in(cast.organiser).get(reverse("meetings:send_minutes", args=[begun.pk])))

    assert "can object to the decisions: Moss Bank You can" in page


def test_a_closed_group_holds_no_item_over_and_shares_no_minutes(cast, begun):
    Group.objects.update(closed_at=timezone.now())

    with pytest.raises(ValidationError, match="North cluster was closed"):
        send(begun, held_over=[begun.agenda.last()], by=cast.organiser)
    with pytest.raises(ValidationError, match="North cluster was closed"):
        share_with_governors(begun, PDF, by=cast.organiser)


def test_the_meetings_of_other_groups_are_not_offered_to_agree_them(cast, sign_in, minutes, now):
    for group, title in (cast.cluster, "Summer meeting"), (cast.governors, "A grievance"):
        factories.meeting(group, cast.officer, cast.moss_bank, "2027-01-21", title)
    now.move_to("2027-01-22T09:00Z")

    shown = text(sign_in(cast.organiser).get(reverse("meetings:agree_minutes", args=[minutes.meeting_id])))

    assert "Summer meeting" in shown
    assert "A grievance" not in shown


def test_a_draft_is_not_shared_with_governors(cast, sign_in, begun):
    decisions.record(begun, text="We share a bus.", by=cast.organiser)

    submit(sign_in(cast.organiser), "meetings:share_minutes", begun.pk)

    assert not cast.cluster.documents.exists()
