"""Pages as the people of a partner open them: a college in the cluster and in the partnership, and one in no group."""

from clusters.models import SchoolInvitation
from ledger import actions as ledger
from ledger.models import SharedInvoice
from partnerships.models import NeedsAudit
from tests import factories
from tests.matrix import training
from tests.matrix.outcomes import table

PEOPLE = {
    "anon": "nobody",
    "prin": "principal",
    "fin": "finance_manager",
    "lect": "lecturer",
    "other": "stranger",
    "head": "member",
    "org": "organiser",
    "off": "officer",
}
PAGES = table(
    """
                           anon prin fin lect other head org off
clusters:correct_partner   in   no   no  -    -     no   yes yes
clusters:invite_leader     in   no   no  -    -     no   yes yes
clusters:invite_to_school  in   yes  no  no   no    no   no  yes
clusters:partner_address   in   yes  no  no   no    no   no  yes
clusters:rename_school     in   yes  no  no   no    no   no  yes
clusters:school_history    in   yes  yes yes  no    no   no  yes
clusters:school_invitation in   yes  -   -    -     -    -   yes
keep_in                    in   no   no  -    -     no   yes yes
take_out                   in   no   no  -    -     no   yes yes
leave_group                in   yes  -   -    -     -    -   yes
ledger:agree               in   yes  yes -    -     no   no  -
ledger:finance             in   yes  yes no   no    no   no  no
ledger:statement           in   yes  yes no   no    no   no  no
meetings:answer            in   yes  yes -    -     yes  yes no
meetings:answer_poll       in   yes  yes -    -     yes  yes no
closed_days                in   -    -   -    -     -    -   -
meetings:detail            in   yes  yes -    -     yes  yes yes
meetings:reply             in   yes  yes -    -     yes  yes no
partnerships:answer_audit  in   yes  yes -    -     yes  yes no
partnerships:membership    in   yes  yes -    -     yes  yes yes
resources:offer            in   yes  yes no   no    no   no  no
training:qualifications    in   yes  yes no   no    no   no  no
training:reserve           in   yes  yes -    -     yes  yes no
""",
    PEOPLE,
)


def stage(cast):
    """What the college is asked: to join another cluster, to come, to choose its training and to pay a share."""
    invitation = SchoolInvitation.objects.create(
        group=cast.foreign_cluster,
        school=cast.college,
        starts_on="2027-01-01",
        expires_on="2099-01-01",
        invited_by=cast.outsider,
    )
    assert cast.principal, "someone must agree for the college"
    paid = {"net_pence": 100, "vat_pence": 0, "split": "equal", "invoiced_on": "2026-09-01"}
    invoice = ledger.add(
        SharedInvoice(group=cast.cluster, title="Training", **paid),
        parts={cast.college: 1},
        payers={cast.brook_lane: (100, 0)},
        by=cast.organiser,
    )
    audit = NeedsAudit.objects.create(
        group=cast.partnership, year=2027, closes_on="2030-01-14", opened_by=cast.organiser
    )
    membership = cast.cluster.memberships.get(school=cast.college)
    return {
        "slug": cast.partnership.slug,
        "school": cast.college.pk,
        **dict.fromkeys(
            ["clusters:correct_partner", "clusters:invite_leader", "keep_in", "take_out", "leave_group"], membership.pk
        ),
        "clusters:school_invitation": invitation.pk,
        "ledger:agree": invoice.shares.get(school=cast.college).pk,
        "meetings": factories.meeting(cast.cluster, cast.organiser, cast.brook_lane).pk,
        "meetings:answer_poll": factories.poll(cast.cluster, cast.organiser, "2099-01-14").pk,
        "meetings:reply": factories.decision(cast.cluster, cast.organiser).pk,
        "partnerships:answer_audit": audit.pk,
        "training:reserve": training.stage(cast)["training"],
    }
