"""What a council asks on the form besides what every request says."""

from django.urls import reverse

from clusters.models import LocalAuthority
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.pages import form_page
from funding.models import Question
from funding.questions import actions
from funding.questions.forms import QuestionForm


@requires(Permission.AREA_RUN, on=LocalAuthority)
def questions(request, authority):
    """The questions, and a form for one more."""
    here = reverse("funding:questions", args=[authority.code])
    return form_page(
        request,
        QuestionForm(request.POST or None, instance=Question(authority=authority)),
        lambda form: actions.add(form.instance, by=request.user),
        title="What else do you want to ask schools?",
        lead="Every request already says what is needed, what was tried, the plan and the costs.",
        about="funding/questions/_list.html",
        questions=Question.objects.of_authority(authority),
        button="Add the question",
        done="Schools are asked this from now on.",
        back=here if request.method == "POST" else reverse("funding:area", args=[authority.code]),
    )


@requires(Permission.AREA_RUN, on=Question)
def remove_question(request, question):
    """Ask it no longer."""
    return form_page(
        request,
        None,
        lambda _: actions.remove(question, by=request.user),
        title="Remove this question?",
        lead=f"“{question}”",
        happens=["Schools aren’t asked this any more", "Answers that they gave stay with their requests"],
        button="Remove it",
        stops=True,
        done="The question has been removed.",
        back=reverse("funding:questions", args=[question.authority.code]),
        back_name="Questions",
    )
