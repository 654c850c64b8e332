"""Start a network: the SENCOs of a cluster, say, who meet as its head teachers do."""

from clusters import members
from clusters.models import Group
from clusters.networks import actions
from clusters.networks.forms import NetworkForm
from clusters.permissions.guard import requires
from clusters.permissions.table import Permission
from common.pages import form_page


@requires(Permission.GROUP_START_NETWORK, on=Group)
def start(request, cluster):
    """Start a network of the people who have one role at the schools of a cluster."""
    schools = members.member_schools(cluster).not_closed()
    agreeing = [school for school in schools if request.user.has_perm(Permission.SCHOOL_JOIN_GROUP, school)]
    if len(agreeing) == len(schools):
        joining = "Every school of the cluster is in it from today"
    else:
        joining = "Each other school is invited. Its head teacher answers, or else the governance officer"
    return form_page(
        request,
        NetworkForm(request.POST or None, cluster=cluster),
        lambda form: actions.start(form.network, schools, by=request.user),
        title="Start a network",
        lead=f"People with the same role at the schools of {cluster} meet, as its head teachers do.",
        happens=[
            joining,
            "Head teachers are asked who has this role at their school. Whoever they name is invited by email",
            "You organise the network. You can hand over or invite others to help",
        ],
        button="Start the network",
        done=lambda network: f"{network} has been set up, and you’re its organiser.",
        refusal=cluster.why_closed,
        back=cluster,
    )
