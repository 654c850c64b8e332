"""Declare one's interests; the register of interests of a school."""

from django.shortcuts import redirect, render

from clusters.interests import actions
from clusters.interests.forms import InterestsForm
from clusters.interests.models import Declaration, register_of
from clusters.models import School
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common import school_days
from common.guards import signed_in
from common.pages import form_page, press
from common.wording import listed

NOTHING = "You have nothing to declare. Thank you."


@signed_in
def declare(request):
    """Declare one's interests as a governor. The home page has a button for those who have none."""
    schools = actions.schools_governed_by(request.user)
    earlier = list(Declaration.objects.of_person(request.user).select_related("school"))
    last = earlier[0] if earlier else None
    if schools and "press" in request.POST:
        if last and last.interests:  # declared since the home page was opened
            return redirect("clusters:declare")
        press(request, lambda: actions.declare([], by=request.user), NOTHING)
        return redirect("home")
    nothing = ("Nothing to declare", lambda _: actions.declare([], by=request.user), NOTHING)
    would_delete = "instead" in request.POST and request.POST.get("interests", "").strip()
    asks_first = would_delete and request.POST.get("step") != "save"
    return form_page(
        request,
        InterestsForm(
            request.POST or None, initial={"interests": last.interests if last else []}, are_kept=not asks_first
        ),
        lambda form: actions.declare(form.cleaned_data["interests"], by=request.user),
        title="Your interests as a governor",
        lead=f"For {listed([str(school) for school in schools])}, {school_days.year_in_words()}." if schools else "",
        about="clusters/interests/_about.html",
        earlier=earlier,
        happens=[
            "The head teacher, the chair, the clerk and the governance officers can read it",
            "Your school publishes it, as every school must",
            "You’re asked once a year, in September. You can change it here whenever something changes",
        ],
        refusal="" if schools else "Only governors, head teachers and clerks declare interests.",
        button="Save" if not last or last.is_of_this_year else "This is right for this year",
        instead=None if asks_first and "step" not in request.POST else nothing,
        check=_before_deleting if asks_first else None,
        done="Your interests are saved.",
        back="home",
    )


def _before_deleting(form):
    rows = [("No longer declared", "\n".join(form.cleaned_data["interests"]))]
    return {"title": "Do you have nothing to declare?", "rows": rows, "button": "Yes, nothing to declare"}


@requires(Permission.INTERESTS_VIEW, on=School)
def interests(request, school):
    """What the governors of a school have declared, to be printed or copied to its website."""
    rows = register_of(school)
    earlier = [(post.user, each) for post, declared in rows for each in declared[1:]]
    may_invite = request.user.has_perm(Permission.SCHOOL_INVITE_PEOPLE, school)
    context = {"school": school, "rows": rows, "earlier": earlier, "may_invite": may_invite}
    return render(request, "clusters/interests/register.html", context)
