"""Pages on which a partnership's questions and answers are kept."""

from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.http import require_POST

from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.pages import form_page, press
from partnerships.models import Partnership
from partnerships.questions import actions
from partnerships.questions.forms import QuestionForm
from partnerships.questions.models import Question


@requires(Permission.PARTNERSHIP_LEAD, on=Partnership)
def questions(request, partnership):
    """The questions in their order, with what can be done with each."""
    context = {"partnership": partnership, "questions": partnership.questions.in_order()}
    return render(request, "partnerships/questions/list.html", context)


@requires(Permission.PARTNERSHIP_LEAD, on=Partnership)
def new_question(request, partnership):
    return form_page(
        request,
        QuestionForm(request.POST or None, instance=Question(group=partnership)),
        lambda form: actions.answer(form.instance, by=request.user),
        title="Answer a question",
        button="Put it on the public page",
        done="The question and its answer are on the public page.",
        back=reverse("partnerships:questions", args=[partnership.slug]),
        back_name="Questions and answers",
    )


@requires(Permission.PARTNERSHIP_LEAD, on=Question)
def change_question(request, question):
    return form_page(
        request,
        QuestionForm(request.POST or None, instance=question),
        lambda form: actions.change(form.instance, seen=form.seen, by=request.user),
        title="Change a question",
        done="Your changes are on the public page.",
        back=reverse("partnerships:questions", args=[question.group.slug]),
        back_name="Questions and answers",
    )


@requires(Permission.PARTNERSHIP_LEAD, on=Question)
@require_POST
def move_question(request, question):
    """Move a question up by one."""
    press(request, lambda: actions.move_up(question))
    return redirect("partnerships:questions", slug=question.group.slug)


@requires(Permission.PARTNERSHIP_LEAD, on=Question)
def remove_question(request, question):
    return form_page(
        request,
        None,
        lambda _: actions.remove(question, by=request.user),
        title="Remove this question?",
        lead=f"“{question}”",
        happens=["The question and its answer are permanently removed from the public page", "Nobody gets an email"],
        button="Remove it",
        stops=True,
        done=f"“{question}” is no longer on the public page.",
        back=reverse("partnerships:questions", args=[question.group.slug]),
        back_name="Questions and answers",
    )
