"""Pages of meetings."""

from datetime import date

from django.utils import timezone

from meetings.models import Meeting, Minutes
from tests import factories
from tests.matrix.outcomes import table

PAGES = table(
    """
                       anon out site gov sbm dep head lend org chair vice csbm clerk read audit adv off
meetings:add_item      in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   no   -     -   yes
meetings:answer        in   -   -    -   yes yes yes  yes  yes no    no   no   no    no   -     -   no
meetings:answer_details in  -   -    -   yes yes yes  yes  yes no    no   no   no    no   -     -   no
meetings:arrange       in   -   -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
meetings:change_item   in   -   -    -   no  no  yes  no   yes yes   yes  no   yes   no   -     -   yes
meetings:detail        in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   yes  -     -   yes
meetings:busy          in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
meetings:calendar_settings in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
meetings:own_calendar  in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
meetings:ics           in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   yes  -     -   yes
meetings:not_held      in   -   -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
meetings:invite        in   -   -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
meetings:list          in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
meetings:past          in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
meetings:of_group      in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   yes  -     -   yes
meetings:discuss_again in   -   -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
meetings:drop          in   -   -    -   -   -   yes  -    yes yes   yes  -    yes   -    -     -   yes
meetings:followup      in   -   -    -   -   -   yes  -    yes yes   yes  -    yes   -    -     -   yes
meetings:tick          in   -   -    -   -   -   yes  -    yes yes   yes  -    yes   -    -     -   yes
meetings:reply         in   -   -    -   yes yes yes  yes  yes no    no   no   no    no   -     -   no
meetings:pack          in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   yes  -     -   yes
meetings:paper         in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   yes  -     -   yes
meetings:remind        in   -   -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
meetings:remove_item   in   -   -    -   no  no  yes  no   yes yes   yes  no   yes   no   -     -   yes
meetings:remove_paper  in   -   -    -   no  no  yes  no   yes yes   yes  no   yes   no   -     -   yes
meetings:add_confidential_part in - - -    no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
meetings:agree_minutes in   -   -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
meetings:answer_correction in - -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
meetings:confidential_part in - -    -   -   -   -    -    -   yes   -    -    -     -    -     -   -
meetings:correct_minutes in -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   no   -     -   yes
meetings:minutes       in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   yes  -     -   yes
meetings:minutes@draft in   -   -    -   -   -   -    -    yes yes   yes  -    yes   -    -     -   yes
meetings:minutes_pdf   in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   yes  -     -   yes
meetings:note_taker    in   -   -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
meetings:notes_from_word in -   -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
meetings:send_minutes  in   -   -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
meetings:share_minutes in   -   -    -   no  no  no   no   yes yes   no   no   no    no   -     -   no
meetings:write_minutes in   -   -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
meetings:write_minutes@theirs in - - -   no  no  yes  no   yes yes   yes  no   yes   no   -     -   yes
meetings:send_minutes@theirs in - -  -   no  no  yes  no   yes yes   yes  no   yes   no   -     -   yes
meetings:minutes@theirs in  -   -    -   -   -   yes  -    yes yes   yes  -    yes   -    -     -   yes
meetings:agree_minutes@theirs in - - -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
meetings:note_taker@theirs in - -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
meetings:poll          in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   yes  -     -   yes
meetings:answer_poll   in   -   -    -   yes yes yes  yes  yes no    no   no   no    no   -     -   no
meetings:remind_poll   in   -   -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
meetings:cancel_poll   in   -   -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
meetings:choose_date   in   -   -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
meetings:offer_date    in   -   -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
meetings:book_series   in   -   -    -   no  no  yes  no   yes yes   yes  no   yes   no   no    no  yes
meetings:terms         in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
meetings:views         in   -   -    -   yes yes yes  yes  yes no    no   no   no    no   -     -   no
"""
)
BY_NOTE_TAKER = ["write_minutes", "send_minutes", "minutes", "agree_minutes", "note_taker"]
"""Pages that are also tried with a meeting at which the head teacher takes the notes: "@theirs"."""


def stage(cast):
    """A meeting of the heads' cluster in Ashworth, in which the outsider has no part. The school is Moss Bank, whose
    head teacher brings an item with a paper."""
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2027-01-14")
    decision = meeting.decisions.create(text="We share a therapist.", recorded_by=cast.organiser)
    followup = meeting.followups.create(
        text="Ask for three quotes", owner=cast.member, due_on=date(2027, 1, 28), recorded_by=cast.organiser
    )
    item = meeting.agenda.create(text="Transition", position=1, brought_by=cast.member)
    paper = factories.paper(item)
    minutes = Minutes.objects.create(
        meeting=meeting, started_by=cast.organiser, sent_at=timezone.now(), correct_by=date(2027, 1, 28)
    )
    correction = minutes.corrections.create(text="It was Tuesday.", made_by=cast.member)
    secret = meeting.confidential_parts.create(title="A complaint", changed_by=cast.of_cluster.chair)
    secret.readers.add(cast.of_cluster.chair)
    draft = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2027-01-21")
    Minutes.objects.create(meeting=draft, started_by=cast.organiser)
    theirs = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2026-01-14")
    Meeting.objects.filter(pk=theirs.pk).update(note_taker=cast.member)
    Minutes.objects.create(meeting=theirs, started_by=cast.organiser)
    poll = factories.poll(cast.cluster, cast.organiser, "2099-01-14", "2099-01-21")
    offered = poll.dates.first().pk
    return {
        "meetings:poll": poll.pk,
        "meetings:answer_poll": poll.pk,
        "meetings:remind_poll": poll.pk,
        "meetings:cancel_poll": poll.pk,
        "meetings:choose_date": offered,
        "meetings:offer_date": offered,
        "meetings:answer_correction": correction.pk,
        "meetings:confidential_part": secret.pk,
        "meetings:minutes@draft": draft.pk,
        **{f"meetings:{page}@theirs": theirs.pk for page in BY_NOTE_TAKER},
        "slug": cast.cluster.slug,
        "code": cast.ashworth.code,
        "meetings": meeting.pk,
        **dict.fromkeys(["meetings:discuss_again", "meetings:reply"], decision.pk),
        **dict.fromkeys(["meetings:drop", "meetings:followup", "meetings:tick"], followup.pk),
        **{f"meetings:{page}": item.pk for page in ("change_item", "remove_item")},
        **{f"meetings:{page}": paper.pk for page in ("paper", "remove_paper")},
        "school": cast.moss_bank.pk,
    }
