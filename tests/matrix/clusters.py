"""Pages of the area, its groups and its schools."""

from clusters.models import ImportRun, SchoolInvitation, Succession, Transfer
from tests import factories
from tests.matrix.outcomes import table

PAGES = table(
    """
                                  anon out site gov sbm dep head lend org chair vice csbm clerk read audit adv off
clusters:area           in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
clusters:areas                     in   yes -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
clusters:edit_group               in   -   -    -   no  no  no   no   yes yes   no   no   no    no   no    no  yes
clusters:features                 in   -   -    -   no  no  no   no   yes yes   no   no   no    no   no    no  yes
end_post                          in   -   no   no  no  no  yes  no   no  no    no   no   no    -    -     no  yes
end_post@group                    in   -   -    -   no  no  no   no   yes yes   no   no   no    -    -     no  yes
write_note                        in   -   no   no  yes no  no   no   no  no    no   no   no    -    -     no  no
withdraw_invitation               in   -   no   no  no  no  yes  no   no  no    no   no   no    -    -     no  no
clusters:group_history            in   -   -    -   no  no  yes  no   yes yes   yes  yes  yes   no   no    no  yes
clusters:hand_over                in   -   -    -   no  no  no   no   yes no    no   no   no    -    -     no  yes
clusters:invite_again             in   -   no   no  no  no  yes  no   no  no    no   no   no    -    -     no  yes
clusters:invite_again@group       in   -   -    -   no  no  no   no   yes yes   no   no   no    -    -     no  yes
clusters:invite_to_group          in   -   -    -   no  no  no   no   yes yes   no   no   no    no   no    no  yes
clusters:invite_to_school         in   no  no   no  no  no  yes  no   no  no    no   no   no    no   no    no  yes
clusters:invited_schools          in   -   -    -   no  no  no   no   yes yes   no   no   no    no   no    no  yes
clusters:new_cluster              in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
clusters:new_governor_group       in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
clusters:put_in                   in   -   -    -   no  no  no   no   yes yes   no   no   no    no   no    no  yes
clusters:add_partner              in   -   -    -   no  no  no   no   yes yes   no   no   no    no   no    no  yes
clusters:invite_leader            in   -   -    -   no  no  no   no   yes yes   no   no   no    no   no    no  yes
clusters:invite_all               in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
clusters:jobs                     in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
clusters:officers                 in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
clusters:register                 in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
clusters:remind_all               in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
clusters:register_run             in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
clusters:rename_school            in   no  no   no  no  no  yes  no   no  no    no   no   no    no   no    no  yes
clusters:people                   in   no  yes  yes yes yes yes  yes  yes yes   yes  yes  yes   no   no    yes yes
clusters:school_history           in   no  yes  yes yes yes yes  no   no  no    no   no   no    no   no    no  yes
clusters:school_invitation        in   -   -    -   -   -   yes  -    -   -     -    -    -     -    -     -   yes
clusters:write_to_all             in   -   -    -   no  no  yes  no   yes yes   yes  no   yes   no   no    no  yes
clusters:start_network            in   -   -    -   no  no  no   no   yes yes   no   no   no    no   no    no  yes
clusters:reopen_succession        in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
clusters:succession               in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
clusters:successions              in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
take_out                          in   -   -    -   no  no  no   no   no  no    no   no   no    no   no    no  yes
transfer                          in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
clusters:without_cluster          in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
clusters:without_head             in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
"""
)


def stage(cast):
    """What the addresses name: rows of Ashworth, in which the outsider has no part."""
    run = ImportRun.objects.create(authority=cast.ashworth, kind="register", file_name="register.csv")
    succession = Succession.objects.create(predecessor=cast.moss_bank, successor_urn=123456)
    invitation = SchoolInvitation.objects.create(
        group=cast.foreign_cluster,
        school=cast.moss_bank,
        starts_on="2027-01-01",
        expires_on="2099-01-01",
        invited_by=cast.outsider,
    )
    transfer = Transfer.objects.create(
        school=cast.moss_bank, from_authority=cast.ashworth, to_authority=cast.elsewhere, asked_by=cast.outsider
    )
    offered = factories.post(factories.person(), cast.moss_bank, "teacher", accepted_at=None, offered_by=cast.member)
    in_group, at_school = cast.organiser.posts.in_groups().get(), cast.sbm.posts.get()
    return {
        "slug": cast.cluster.slug,
        "school": cast.moss_bank.pk,
        "code": cast.ashworth.code,
        "clusters:invite_leader": cast.cluster.memberships.get(school=cast.college).pk,
        "take_out": cast.cluster.memberships.get(school=cast.moss_bank).pk,
        "end_post": at_school.pk,
        "write_note": at_school.pk,
        "end_post@group": in_group.pk,
        "withdraw_invitation": offered.pk,
        "clusters:hand_over": in_group.pk,
        "clusters:register_run": run.pk,
        "clusters:invite_again": at_school.pk,
        "clusters:invite_again@group": in_group.pk,
        "clusters:school_invitation": invitation.pk,
        "clusters:reopen_succession": succession.pk,
        "clusters:succession": succession.pk,
        "transfer": transfer.pk,
    }
