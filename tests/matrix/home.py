"""The home page, and pages about several apps at once."""

from clusters.people import actions as posts
from tests import factories
from tests.matrix.outcomes import table

PAGES = table(
    """
             anon out site gov sbm dep head lend org chair vice csbm clerk read audit adv off
answer_post  in   -   -    -   no  no  yes  no   no  no    no   no   no    -    -     no  no
away         in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
book_meeting in   -   -    -   no  no  yes  no   yes yes   yes  no   yes   no   no    no  yes
close_group  in   -   -    -   no  no  no   no   no  no    no   no   no    no   no    no  yes
closed_days  in   no  no   no  yes no  yes  no   no  no    no   no   no    no   no    no  no
decision     in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   yes  -     -   yes
give_and_take in   no  no   no  yes no  yes  no   no  no    no   no   no    no   no    no  no
handover     in   no  no   no  yes no  yes  no   no  no    no   no   no    no   no    no  no
home         yes  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
leave_group  in   -   -    -   -   -   yes  -    -   -     -    -    -     -    -     -   yes
move_meeting in   -   -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
hold_room in   -   -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
cancel_meeting in   -   -    -   no  no  no   no   yes yes   yes  no   yes   no   -     -   yes
plan         in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes
health       in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
reach        in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
reach_csv    in   -   -    -   -   -   -    -    -   -     -    -    -     -    -     -   yes
reopen_group in   -   -    -   no  no  no   no   no  no    no   no   no    no   no    no  yes
report       in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes
report_pdf   in   -   -    -   yes yes yes  yes  yes yes   yes  yes  yes   -    -     -   yes
search       in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
to_do        in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
dates        in   yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
start_booking in  yes yes  yes yes yes yes  yes  yes yes   yes  yes  yes   yes  yes   yes yes
"""
)


def stage(cast):
    """The heads' cluster in Ashworth, which its organiser hands over to the head of Moss Bank, and a meeting."""
    offered = posts.hand_over(cast.organiser.posts.in_groups().get(), cast.member, by=cast.organiser)
    meeting = factories.meeting(cast.cluster, cast.organiser, cast.brook_lane, day="2099-01-14")
    membership = cast.cluster.memberships.get(school=cast.moss_bank)
    ids = {
        "answer_post": offered.pk,
        "leave_group": membership.pk,
        **dict.fromkeys(["move_meeting", "hold_room", "cancel_meeting"], meeting.pk),
    }
    ids["school"] = cast.moss_bank.pk
    ids["decision"] = factories.decision(cast.cluster, cast.organiser).pk
    return {"slug": cast.cluster.slug, "code": cast.ashworth.code, **ids}
