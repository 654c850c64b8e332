"""Pages on which a school lets its cluster's business manager book its training."""

from clusters.models import Membership, Post, School
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.pages import form_page
from training.helpers import actions
from training.helpers.forms import AskForm

THEY_MAY = [
    "They can reserve places for your school, say who goes, swap and cancel places",
    "They see and enter your staff’s qualifications, but can’t see your finances",
    "Your school pays for its places as before, and sees what was booked in the daily summary",
    "It goes with the role, so the same holds for anyone who becomes business manager of that group",
    "You can end it at any time, and so can they",
]


@requires(Permission.TRAINING_LET_BOOK, on=School)
def let_book(request, school):
    """Ask a business manager to book the school's training; once someone was asked, end it."""
    memberships = school.memberships
    if membership := memberships.with_training_help().first():
        return _end(request, membership, f"The business manager of {membership.group} books your training", school)
    if membership := memberships.asking_for_training_help().first():
        return _end(request, membership, f"The business manager of {membership.group} hasn’t answered yet", school)
    posts = Post.objects.business_managers_for(school, but=request.user)
    return form_page(
        request,
        AskForm(request.POST or None, posts=posts),
        lambda form: actions.ask(memberships.current().get(group=form.cleaned_data["post"].group), by=request.user),
        title="Let someone book your training",
        lead="For schools where nobody has the time: the business manager of your cluster can do it for you.",
        happens=["They get an email and agree or decline", *THEY_MAY],
        button="Ask them",
        refusal="" if posts else "None of your groups has a business manager yet.",
        done="We’re asking them.",
        back=school,
    )


@requires(Permission.TRAINING_BOOK_FOR, on=Membership, may_see=Permission.TRAINING_BOOK_FOR)
def book_for(request, membership):
    """The business manager agrees or declines; later they can end it."""
    school = membership.school
    if membership.training_help_accepted_at:
        return _end(request, membership, f"You book training for {school}", "training:list")
    is_asked = Membership.objects.asking_for_training_help().contains(membership)
    return form_page(
        request,
        None,
        lambda _: actions.accept(membership, by=request.user),
        title=f"Book training for {school}?",
        lead="Its head teacher has asked you to.",
        happens=[
            "You can reserve places for the school, say who goes, swap and cancel places",
            "You see and enter its staff’s qualifications, but nothing else about the school",
            "Either of you can end it at any time",
        ],
        button="Agree",
        instead=("Decline", lambda _: actions.end(membership, by=request.user), "You declined."),
        refusal="" if is_asked else f"{school} no longer needs this.",
        done=f"You can now book training for {school}: go to any course’s page.",
        back="training:list",
        back_name="Training",
    )


def _end(request, membership, title, back):
    return form_page(
        request,
        None,
        lambda _: actions.end(membership, by=request.user),
        title=title,
        lead="You can end this. Existing bookings aren’t affected.",
        button="End it",
        stops=True,
        done="It has ended.",
        back=back,
    )
