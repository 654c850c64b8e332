"""Answer for a school: on the portal, or from an email without signing in."""

import copy

from django.conf import settings
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django_htmx.http import HttpResponseClientRefresh

from clusters.permissions.guard import requires
from clusters.permissions.roles import roles_of
from clusters.permissions.table import Permission
from common.guards import public
from common.pages import form_page, next_page, press
from meetings.answers import actions
from meetings.answers.forms import SubstituteForm
from meetings.answers.links import read_link
from meetings.answers.models import Answer
from meetings.answers.questions import answers_to, questions_for
from meetings.calendars.views import file_of
from meetings.home import waiting_for_reply
from meetings.models import Meeting
from meetings.polls.home import waiting_for as polls_waiting_for


@requires(Permission.MEETING_ANSWER, on=Meeting)
def answer(request, meeting):
    """Save the answer whose button was pressed for the school ?school=, or undo it, and return to the page ?next=."""
    question, back = _asked(request, meeting)

    def act():
        if "undo" in request.POST:
            actions.undo(meeting, question.school, by=request.user)
        else:
            _save(request, question)

    if question and request.method == "POST" and not press(request, act):
        return HttpResponseClientRefresh() if request.htmx else redirect(back.partition("#")[0])
    return redirect(back)


@requires(Permission.MEETING_ANSWER, on=Meeting)
def answer_details(request, meeting):
    """Save who comes instead."""
    question, back = _asked(request, meeting)
    return _details(request, question, back=back) if question and question.answer else redirect(back)


@public
@never_cache
def answer_by_email(request, token):
    """The question, with the answer that was pressed in the email (?answer=) as the large button. Mail scanners open
    every link, so reading the page changes nothing."""
    question, refusal = read_link(token), ""
    if question is None or not question.meeting.is_open:
        return closed(request, question)
    if request.method == "POST":
        try:
            _save(request, question)
            return redirect("meetings:answered", token)
        except ValidationError as error:
            question, refusal = read_link(token), error.messages[0]
            if question is None:
                return closed(request, question)
    chosen = next((option for option in question.options if option[0] == request.GET.get("answer")), None)
    context = {
        "question": question,
        "refusal": refusal,
        "chosen": chosen,
        "options": [option for option in question.options if option != chosen],
        "url": _answer_url(question, token),
    }
    return render(request, "meetings/answers/answer.html", context)


@public
@never_cache
def answered(request, token):
    """What was answered from the email, and what may be added to it."""
    question = read_link(token)
    if question is None or not question.meeting.is_open:
        return closed(request, question)
    if question.answer is None:
        return redirect("meetings:answer_by_email", token)
    this = question.meeting, question.school
    also_waiting = [each for each in waiting_for_reply(question.person) if (each.meeting, each.school) != this]
    return _details(
        request,
        question,
        back=request.path,
        template="meetings/answers/answered.html",
        token=token,
        answer_url=_answer_url(question, token),
        also_waiting=also_waiting,
        polls=list(polls_waiting_for(question.person)),
        # Their names only to who has signed in: the link is for one meeting, and may have been forwarded.
        is_reader=request.user == question.person,
    )


@public
@never_cache
def answered_ics(request, token):
    """The meeting as a file for a calendar program."""
    question = read_link(token)
    if question is None or not question.meeting.is_open:
        return closed(request, question)
    if settings.REPLY_ADDRESS and len(roles_of(question.person).seats[question.meeting.group_id]) > 1:
        # They sign in first: the link is for one school, but the file's reply address answers for all of theirs.
        return redirect("meetings:ics", question.meeting.pk)
    return file_of(question.meeting, question.person)


def _asked(request, meeting):
    """(the Question about the school ?school=, the card to return to on the page ?next=)."""
    questions = questions_for(request.user, answers_to([meeting]))
    question = next((each for each in questions if str(each.school.pk) == request.GET.get("school")), None)
    page = (question and next_page(request)) or meeting.get_absolute_url()
    return question, f"{page}#{question.id}" if question else page


def _answer_url(question, token):
    """Where a page from the email sends an answer, with the version of the time and place that it shows."""
    return reverse("meetings:answer_by_email", args=[token], query={"asked": question.meeting.schedule_version})


def _save(request, question):
    """Save the answer whose button was pressed. Raises ValidationError if it can't be (any more)."""
    version = str(question.meeting.schedule_version)
    if request.GET.get("asked", version) != version:
        raise ValidationError(actions.MOVED_MEANWHILE)
    pressed = {"choice": request.POST.get("answer"), "is_online": "is_online" in request.POST}
    actions.answer(question.meeting, question.school, **pressed, by=question.person)


def _details(request, question, **page):
    if request.method == "POST" and question.answer.choice != Answer.Choice.SENDING:
        messages.warning(request, "Your school’s answer has changed, so the name wasn’t saved.")
        return redirect(page["back"])
    return form_page(
        request,
        SubstituteForm(request.POST or None, instance=copy.copy(question.answer)),
        lambda form: actions.answer(
            question.meeting,
            question.school,
            choice=question.answer.choice,
            substitute=form.cleaned_data["substitute"],
            seen=form.seen,
            by=question.person,
        ),
        title=str(question),
        done="",
        question=question,
        **page,
    )


def closed(request, question, *, typed=()):
    return render(request, "meetings/answers/closed.html", {"question": question, "typed": typed}, status=410)
