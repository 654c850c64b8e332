"""Pages of minutes: to write them, to read them, to correct and agree them."""

from django.core.exceptions import ValidationError
from django.http import Http404, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone

from clusters import members
from clusters.permissions.guard import gone_or_hidden, requires
from clusters.permissions.table import Permission
from common import dates, pdf
from common.pages import checksum, form_page, press
from common.wording import listed
from meetings.attendance.register import was_there
from meetings.invited import takes_part
from meetings.minutes import actions, emails, printed, reading, writing
from meetings.minutes.drafts import why_not_written
from meetings.minutes.forms import (
    AgreeForm,
    AnswerForm,
    ConfidentialForm,
    CorrectionForm,
    FoundFormSet,
    NoteTakerForm,
    PasteForm,
    ReadNoteFormSet,
    SendForm,
)
from meetings.minutes.models import ConfidentialPart, Correction
from meetings.minutes.parts import add_objections, parts_of
from meetings.models import Meeting
from meetings.schools import rows_of

NO_ITEMS = "There is nothing on the agenda yet. Add what you talked about to the minutes first."
REMOVED = "Someone has removed the open line. Press “Save” to keep it, or “Remove it”."
REMOVED_FOR_GOOD = "Someone has removed the open line, and the minutes have gone out. Press “Remove it” to go on."
JUST_GONE_OUT = "The minutes have just gone out, so people will be told of this. Press “Save” if you still want it."
HAVE_CHANGED = "The minutes have changed since you opened this page, so nothing was done. Read them again first."
NOTHING_WRITTEN = "These minutes have no notes, decisions or actions yet. Write them before you send them."
GROUP_HAS_CLOSED = "The group has closed, so its schools can’t open the minutes or object. They can ask you for a copy"
SHARE_AGAIN = " Governors still have the earlier copy, so please share them again."
CORRECTION_IS_SHOWN = "An accepted correction stays below the minutes, word for word. All who read them can see it"
NOT_CONFIDENTIAL = "Corrections aren’t confidential. About a confidential part, talk to whoever wrote it instead."
WITH_MINUTES = Meeting.objects.for_guard().with_minutes()


@requires(Permission.MEETING_RECORD, on=WITH_MINUTES)
def write(request, meeting):
    """Write the minutes while the meeting runs, or afterwards. Whatever is pressed, the notes are saved as well; a
    script also sends them alone, as they are typed."""
    if why_not_written(meeting) and not writing.is_typed(request.POST):  # what was typed is shown with the refusal
        return redirect(meeting)
    minutes = getattr(meeting, "minutes", None)
    line, refusal, notes = None, "", {}
    if request.method == "POST":
        notes, do = writing.notes_in(request.POST), request.POST.get("do")
        line = do and writing.line_of(meeting, request.POST.get("line", ""), request.POST)
        try:
            if actions.write(meeting, notes, unanswered=writing.unanswered_in(request.POST), by=request.user):
                writing.note_down(meeting, request.user)
            notes = {}  # they are saved, whatever else is refused
            if do and do != "remove" and not line and (lost := request.POST.get("line-text")):
                raise ValidationError(actions.ITEM_HAS_MOVED.format(lost))
            if do == "remove" and line:
                line.remove(by=request.user)
                writing.add_typed(meeting, request.POST, by=request.user)
                return redirect(f"{request.path}#item-{line.item.pk}")
            if line:
                _check_may_be_saved(line, do, minutes)
            if do and (not line or not line.form.has_changed() or line.save(by=request.user)):
                address = writing.follow_button(meeting, request.POST, by=request.user)
                return redirect(address + line.query_and_anchor if line and address == request.path else address)
        except ValidationError as error:
            refusal = error.messages[0]
    line = line or writing.line_of(meeting, request.GET.get("line", ""))
    if minutes and minutes.agreed_at and not refusal:
        return redirect(minutes)
    parts = parts_of(meeting)
    context = {
        "meeting": meeting,
        "minutes": minutes,
        "parts": [(part, *notes.get(part.item.pk, (part.text, part.text))) for part in parts if part.item],
        "line": line,
        "form": line and line.form,
        "rows": rows_of(meeting),
        "sent_a_view": {view.school for part in parts for view in part.views},
        "refusal": refusal,
        "saved_at": max((part.note.changed_at for part in parts if part.note), default=None),
        "today": timezone.now(),
        "is_shared": minutes and minutes.sent_at and actions.shared_copy_of(meeting),
        "also_writing": writing.others(meeting, request.user),
    }
    return render(request, "meetings/minutes/write.html", context)


def _check_may_be_saved(line, do, minutes):
    """Any button saves the open `line`, unless that would surprise whoever pressed it."""
    is_sent = minutes and minutes.sent_at
    if line.was_removed and (is_sent or do != "save"):
        raise ValidationError(REMOVED_FOR_GOOD if is_sent else REMOVED)
    if line.is_a_correction and do != "save":
        raise ValidationError("Save your correction first, or press “Leave it as it is”.")
    if line.is_a_correction and not line.has_late_warning:
        raise ValidationError(JUST_GONE_OUT)


@requires(Permission.MEETING_MOVE, on=Meeting)
def note_taker(request, meeting):
    """Ask someone who is invited to take the notes."""
    people = members.who_is_told(meeting.group)
    return form_page(
        request,
        NoteTakerForm(request.POST or None, people=people, initial={"person": meeting.note_taker_id}),
        lambda form: actions.name_note_taker(meeting, form.cleaned_data["person"], by=request.user),
        title="Who takes the notes?",
        lead="They get an email, and can write and send out the minutes of this meeting.",
        refusal=meeting.why_closed if meeting.cancelled_at else "",
        back=meeting,
    )


@requires(Permission.MEETING_RECORD, on=WITH_MINUTES)
def send(request, meeting):
    """Finish the minutes and send them out for corrections."""
    last_day, unfinished = actions.last_day_to_correct(meeting.group), meeting.followups.unfinished()
    is_sent = hasattr(meeting, "minutes") and meeting.minutes.sent_at
    seated = members.seated_posts(meeting.group)
    signed_up = [(school, any(post.accepted_at for post in posts)) for school, posts in seated.items()]
    refusal = why_not_written(meeting) or ("The minutes have already gone out." if is_sent else "")
    due_day_warnings = {} if refusal else writing.due_day_warnings(meeting.followups.all(), seated)
    to_hold_over = meeting.agenda.none() if meeting.group.is_closed else meeting.agenda.not_minuted()
    if not request.user.has_perm(Permission.MEETING_MOVE, meeting):
        to_hold_over = to_hold_over.accepted()  # only organisers put suggestions on an agenda
    replies = [f"People can send corrections until {dates.near_day(last_day)}"]
    if away := [school.short_name for school, came in was_there(meeting).items() if not came]:
        replies.append(f"Schools that weren’t there can object to the decisions: {listed(away)}")
    return form_page(
        request,
        SendForm(request.POST if request.method == "POST" else None, items=to_hold_over),
        lambda form: actions.send(meeting, **form.cleaned_data, by=request.user),
        title="Send the minutes?" if meeting.group.is_closed else "Send the minutes for corrections?",
        warnings=[
            *([] if refusal or actions.is_anything_minuted(meeting) else [NOTHING_WRITTEN]),
            *(f"Check when “{followup}” is due. {why}" for followup, why in due_day_warnings.items()),
        ],
        happens=[
            *([GROUP_HAS_CLOSED] if meeting.group.is_closed else replies),
            "You can correct the minutes until they’re agreed, but not remove decisions or actions",
            *members.not_signed_up(signed_up),
        ],
        told=emails.who_is_told(meeting),
        rows=[(each, f"Still needs {each.missing}") for each in unfinished],
        refusal=refusal or (actions.FINISH_ACTIONS if unfinished else ""),
        button="Send them",
        done="The minutes are on their way.",
        back=reverse("meetings:write_minutes", args=[meeting.pk]),
        back_name="Minutes",
    )


def contents(meeting, user):
    """What `user` may read of the minutes of `meeting`, on the page and as a PDF. Raises Http404 for a draft, except to
    those who write it."""
    minutes = getattr(meeting, "minutes", None)
    may_write = user.has_perm(Permission.MEETING_RECORD, meeting)
    if not minutes or not (minutes.sent_at or may_write):
        raise Http404
    corrections = list(minutes.corrections.select_related("made_by"))
    attendances = sorted(meeting.attendances.for_listing(), key=lambda each: str(each.school))
    parts = parts_of(meeting)
    add_objections(parts)
    return {
        "meeting": meeting,
        "minutes": minutes,
        "may_write": may_write,
        "parts": parts,
        "came": [each for each in attendances if each.state == each.State.PRESENT],
        "apologies": [each for each in attendances if each.state == each.State.APOLOGIES],
        "missed": [each for each in attendances if each.state == each.State.ABSENT],
        "confidential": meeting.confidential_parts.read_by(user) if takes_part(user, meeting) else [],
        "corrections": [each for each in corrections if each.accepted_at],
        "to_answer": [each for each in corrections if not each.accepted_at and not each.declined_at],
    }


@requires(Permission.MEETING_VIEW, on=WITH_MINUTES)
def minutes(request, meeting):
    """The minutes, to read and to print."""
    context = contents(meeting, request.user)
    is_open = meeting.minutes.sent_at and not meeting.minutes.agreed_at
    may_agree = is_open and request.user.has_perm(Permission.MEETING_MOVE, meeting)
    context["may_agree"] = may_agree and Meeting.objects.begun_after(meeting).exists()
    return render(request, "meetings/minutes/minutes.html", context)


@requires(Permission.MEETING_VIEW, on=WITH_MINUTES)
def minutes_pdf(request, meeting):
    """The minutes as a PDF, for this reader alone."""
    drawn = pdf.draw("meetings/minutes/minutes.typ", **printed.words(**contents(meeting, request.user)))
    day = dates.in_london(meeting.starts_at).date()
    headers = {"Content-Disposition": f'inline; filename="minutes-{day}.pdf"', "Cache-Control": "private, no-store"}
    return HttpResponse(drawn, content_type="application/pdf", headers=headers)


@requires(Permission.DOCUMENT_MANAGE, on=WITH_MINUTES)
def share(request, meeting):
    """Let the governors of the group's schools read the minutes."""
    minutes, earlier = contents(meeting, request.user), actions.shared_copy_of(meeting)
    is_public = earlier and earlier.reach == earlier.Reach.PUBLIC
    words = printed.words(**minutes | {"confidential": []})

    def act(_):
        drawn = pdf.draw("meetings/minutes/minutes.typ", **words)
        actions.share_with_governors(meeting, drawn, by=request.user)

    return form_page(
        request,
        None,
        act,
        title="Share the minutes with governors?",
        warnings=["The earlier copy was made public, so anyone can read this one too."] if is_public else [],
        happens=[
            "The governors and clerks of the group’s schools can read them as they are now",
            "Confidential parts are left out",
            "They’ll see this in their daily summary",
            "You can withdraw them from the group’s documents page",
        ],
        refusal="" if minutes["minutes"].sent_at else "These minutes are still being written.",
        shows=(checksum(words, is_public), HAVE_CHANGED),
        button="Share them",
        done="Governors can read the minutes.",
        back=minutes["minutes"],
    )


@requires(Permission.AGENDA_SUGGEST, on=WITH_MINUTES)
def correct(request, meeting):
    """Say what is wrong in the minutes, also after they are agreed."""
    page = contents(meeting, request.user)
    minutes = page["minutes"]
    return form_page(
        request,
        CorrectionForm(request.POST or None),
        lambda form: actions.suggest_correction(minutes, form.cleaned_data["text"], by=request.user) and None,
        title="What needs correcting in the minutes?",
        warnings=[NOT_CONFIDENTIAL] if page["confidential"] else [],
        happens=[CORRECTION_IS_SHOWN],
        refusal="" if minutes.sent_at else "These minutes are still being written.",
        button="Send it",
        done="Thank you. The person who wrote the minutes will look at it.",
        back=minutes,
    )


@requires(Permission.MEETING_RECORD, on=Correction)
def answer_correction(request, correction):
    """Accept a correction, or leave the minutes as they are and say why."""
    minutes = correction.minutes

    def act(form):
        if form.cleaned_data["answer"] == "decline":
            actions.decline_correction(correction, reply=form.cleaned_data["reply"], by=request.user)
            return minutes
        actions.accept_correction(correction, reply=form.cleaned_data["reply"], by=request.user)
        return minutes if minutes.agreed_at else redirect("meetings:write_minutes", minutes.meeting_id)

    def done(page):
        said = "Saved." if correction.made_by == request.user else f"{correction.made_by} gets your answer."
        if page != minutes:
            return f"{said} Now correct the minutes: “{correction}”"
        is_accepted = request.POST.get("answer") != "decline"
        return said + (SHARE_AGAIN if is_accepted and actions.shared_copy_of(minutes.meeting) else "")

    return form_page(
        request,
        AnswerForm(request.POST or None),
        act,
        title="Is this correction right?",
        rows=[(str(correction.made_by), correction.text)],
        happens=[CORRECTION_IS_SHOWN, "If it says something confidential, answer no and explain that in your reply"],
        refusal="Someone has already answered it." if correction.accepted_at or correction.declined_at else "",
        button="Answer",
        done=done,
        back=minutes,
    )


@requires(Permission.MEETING_MOVE, on=WITH_MINUTES)
def agree(request, meeting):
    """Close the minutes, because a later meeting agreed them."""
    read = contents(meeting, request.user)
    minutes, later = read["minutes"], Meeting.objects.begun_after(meeting)
    too_early = "" if later else "Minutes are agreed at the next meeting, and there hasn’t been one yet."

    def act(form):
        at = form.cleaned_data["at"]
        actions.agree(minutes, at=at, by=request.user)
        return minutes if at.is_over else redirect("meetings:write_minutes", at.pk)  # which someone is writing

    return form_page(
        request,
        AgreeForm(request.POST or None, meetings=later),
        act,
        title=f"Agree the minutes of {dates.near_day(meeting.starts_at)}?",
        happens=["They can’t be changed after this", "Later corrections are added below them, with their date"],
        refusal="These minutes have already been agreed." if minutes.agreed_at else too_early,
        shows=(checksum(printed.words(**read)), HAVE_CHANGED),
        button="Agree them",
        done=lambda _: f"The minutes are agreed.{SHARE_AGAIN if actions.shared_copy_of(meeting) else ''}",
        back=minutes,
    )


@requires(Permission.MEETING_RECORD, on=Meeting)
def add_confidential_part(request, meeting):
    """Write something that only some people may read."""
    return _confidential_part(request, ConfidentialPart(meeting=meeting))


@requires(Permission.MEETING_RECORD, on=ConfidentialPart)
def confidential_part(request, part):
    """Change it. For those who aren't its readers it doesn't exist, whatever else they may do."""
    if not ConfidentialPart.objects.read_by(request.user).contains(part):
        return gone_or_hidden(request)
    return _confidential_part(request, part)


def _confidential_part(request, part):
    # Text from a page opened before the minutes were agreed is refused by the action, not dropped.
    only_readers = bool(part.pk and part.meeting.minutes.agreed_at) and "text" not in request.POST
    people = actions.possible_readers(part, by=request.user)

    def act(form):
        save = actions.set_readers if only_readers else actions.write_confidential_part
        save(part, **form.cleaned_data, seen=form.seen, by=request.user)
        return redirect("meetings:minutes", part.meeting_id)

    return form_page(
        request,
        ConfidentialForm(request.POST or None, instance=part, people=people, only_readers=only_readers),
        act,
        title="Confidential part",
        lead="Only the people you choose see it, in their own minutes and their own PDF. It appears nowhere else.",
        warnings=["The minutes are agreed, so you can only change who reads this."] if only_readers else [],
        refusal=why_not_written(part.meeting),
        happens=["Nobody gets an email"],
        back=reverse("meetings:write_minutes", args=[part.meeting_id]),
        back_name="Minutes",
    )


@requires(Permission.MEETING_RECORD, on=Meeting)
def notes_from_word(request, meeting):
    """Take notes over that were written elsewhere. What looks like a decision or an action waits to be confirmed."""
    items, people = meeting.agenda.accepted(), members.who_is_told(meeting.group)
    page = {"meeting": meeting, "refusal": why_not_written(meeting) or ("" if items else NO_ITEMS)}
    if "found-TOTAL_FORMS" in request.POST:
        found = FoundFormSet(request.POST, prefix="found", form_kwargs={"items": items, "people": people})
        notes = ReadNoteFormSet(request.POST, prefix="notes", form_kwargs={"items": items})
        if found.is_valid() and notes.is_valid():
            texts = {}
            for note in filter(None, notes.cleaned_data):  # two may be for one item, if the other has gone
                texts[note["item"]] = f"{texts.get(note['item'], '')}\n{note['text']}".strip()
            wanted = [form.wanted for form in found if form.wanted]
            if press(request, lambda: actions.take_over(meeting, texts, wanted, by=request.user)):
                return redirect("meetings:write_minutes", meeting.pk)
        return render(request, "meetings/minutes/found.html", page | {"forms": [found, notes]})
    form = PasteForm(request.POST or None, request.FILES or None)
    if form.is_valid() and not page["refusal"]:
        read = reading.read(form.lines, list(items), rows_of(meeting), day=dates.in_london(meeting.starts_at).date())
        found = FoundFormSet(
            prefix="found",
            initial=[each.as_typed for each in read.suggestions],
            form_kwargs={"items": items, "people": people},
        )
        notes = ReadNoteFormSet(
            prefix="notes",
            initial=[{"item": item.pk, "text": "\n".join(lines)} for item, lines in read.about.items()],
            form_kwargs={"items": items},
        )
        page["may_be_confidential"] = any("confidential" in line.lower() for line in form.lines)
        page["lists_attendance"] = any(reading.ATTENDANCE.match(line) for line in form.lines)
        return render(request, "meetings/minutes/found.html", page | {"forms": [found, notes]})
    return form_page(
        request,
        form,
        None,
        title="Take notes from Word or an email",
        lead="Lines such as “Agreed: …” or “Action: Moss Bank, by 15 January” become suggestions. You check them next.",
        button="Continue",
        back=reverse("meetings:write_minutes", args=[meeting.pk]),
        back_name="Minutes",
        refusal=page["refusal"],
    )
