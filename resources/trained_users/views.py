"""Pages for naming someone who can help others with a contract, and for their answer."""

from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.pages import form_page
from resources.models import Contract, TrainedUser
from resources.schools import own_schools
from resources.trained_users import actions
from resources.trained_users.forms import TrainedUserForm


@requires(Permission.CONTRACT_JOIN, on=Contract)
def add_trained_user(request, contract):
    """Say who at one's school can help others with what the contract is for."""
    schools, entry = own_schools(request.user, contract.group), TrainedUser(contract=contract)
    asked = "Thank you. The person you asked will be listed once they agree."
    return form_page(
        request,
        TrainedUserForm(request.POST or None, instance=entry, schools=schools),
        lambda form: actions.ask_trained_user(form.instance, by=request.user) and None,
        title=f"Who can help others with {contract.title}?",
        lead=f"The schools of {contract.group} see their name, school and email address.",
        happens=["Someone else gets an email, and is listed once they agree", "They can stop at any time"],
        button="Add them",
        done=lambda _: "Thank you. You’re listed." if entry.agreed_at else asked,
        back=contract,
    )


@requires(Permission.CONTRACT_HELP, on=TrainedUser)
def trained_user(request, entry):
    """Agree to help others, and stop it. Whoever leads the person's school can take them off too."""
    is_own, contract = entry.person == request.user, entry.contract
    is_asked = is_own and not entry.agreed_at
    return form_page(
        request,
        None,
        lambda _: actions.agree_to_help(entry, by=request.user) if is_asked else actions.remove_trained_user(entry),
        title=f"Can you help others with {contract.title}?" if is_asked else f"Remove {entry.person} from the list?",
        lead=f"{entry.asked_by} says that you know it well." if is_asked else "",
        happens=[f"Schools in {contract.group} see your name and email address, until you stop it here"]
        if is_asked
        else ["Other schools no longer see that they can help"],
        button="Yes, they can ask me" if is_asked else "Remove from the list",
        stops=not is_asked,
        instead=("No, thank you", lambda _: actions.remove_trained_user(entry), "You aren’t listed.")
        if is_asked
        else None,
        done="Thank you. You’re listed." if is_asked else f"{entry.person} isn’t listed any more.",
        back="accounts:settings" if is_own else contract,
    )
